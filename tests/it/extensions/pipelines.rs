//! The steps for CI in `examples/ci`. Their shell commands run as the CI services run them, against a real cluster.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use aegis_crypto::Digest;

use crate::extensions::approvals::{Gate, answer};
use crate::support::cluster::{aegis_ok, bin};
use crate::support::files::read;
use crate::support::four::Four;

const TOKEN: &str = "hunter2";

/// The file of a pipeline.
struct Pipeline(String);

impl Pipeline {
    fn new(name: &str) -> Self {
        Self(read(&format!("examples/ci/{name}")))
    }

    /// Returns the steps that run `aegis gate`.
    fn gates(&self) -> Vec<String> {
        let mut steps = self.steps();
        steps.retain(|step| step.contains("aegis gate"));
        steps
    }

    /// Returns the shell commands of each step, which are in a block of their own.
    fn steps(&self) -> Vec<String> {
        let indent = |line: &str| line.len() - line.trim_start().len();
        let lines: Vec<_> = self.0.lines().collect();
        let begins = |line: &str| line.trim() == "- |" || line.trim() == "run: |";
        let starts = lines.iter().enumerate().filter(|(_, line)| begins(line));
        let block = |(start, line): (usize, &&str)| {
            let inside = lines.iter().skip(start + 1);
            let inside = inside.take_while(|next| indent(next) > indent(line));
            inside.map(|line| format!("{}\n", line.trim_start())).collect()
        };
        starts.map(block).collect()
    }

    /// The variables that the file sets. `given` has the values of the service's secrets and variables.
    fn variables(&self, given: &BTreeMap<&str, String>) -> BTreeMap<String, String> {
        let pairs = self.0.lines().filter_map(|line| line.trim().split_once(": "));
        let is_name =
            |name: &str| name.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit() || byte == b'_');
        let variables = pairs.filter(|(name, _)| is_name(name));
        let value = |text: &str| match text.strip_prefix("${{ ") {
            Some(wanted) => {
                let (_, name) = wanted.trim_end_matches(" }}").split_once('.').unwrap();
                given.get(name).cloned().unwrap_or_default()
            }
            None => text.to_owned(),
        };
        variables.map(|(name, text)| (name.to_owned(), value(text))).collect()
    }
}

/// A cluster, and a project that a runner has checked out.
struct Runner {
    four: Four,
    project: PathBuf,
}

impl Runner {
    async fn new() -> Self {
        let four = Four::start().await;
        for agent in ["deployer", "alice", "bob", "carol"] {
            let key = four.path(&format!("{agent}.pem"));
            aegis_ok(&["keygen", &key]);
            let registrar = four.path("c/operator/registrar.pem");
            let words = ["agent", "register", agent, "--key", &key];
            four.ok(&[&words[..], &["--registrar-key", &registrar]].concat());
        }
        let project = PathBuf::from(four.path("project"));
        fs::create_dir(&project).unwrap();
        fs::copy(four.path("c/genesis.json"), project.join("genesis.json")).unwrap();
        fs::copy(four.path("c/ca.pem"), project.join("ca.pem")).unwrap();
        let script = project.join("deploy.sh");
        fs::write(&script, "#!/bin/sh\necho \"$1 $DEPLOY_TOKEN\" >deployed\n").unwrap();
        fs::set_permissions(&script, fs::Permissions::from_mode(0o755)).unwrap();
        Self { four, project }
    }

    /// A step, with the environment that its service gives it. Its output goes to the log.
    fn step(&self, pipeline: &Pipeline, step: usize) -> Command {
        let key = fs::read_to_string(self.four.path("deployer.pem")).unwrap();
        let endpoints = self.four.endpoints().join(",");
        let given = BTreeMap::from([
            ("AEGIS_ENDPOINT", endpoints.replace("http:", "https:")),
            ("DEPLOYER_KEY", key.trim_end().to_owned()),
            ("DEPLOY_TOKEN", TOKEN.to_owned()),
        ]);
        let script = self.four.path("step.sh");
        fs::write(&script, &pipeline.gates()[step]).unwrap();
        let programs = Path::new(bin()).parent().unwrap().display();
        let path = format!("{programs}:{}", std::env::var("PATH").unwrap());
        let mut command = Command::new("bash");
        command
            .args(["-eo", "pipefail", &script])
            .current_dir(&self.project)
            .env_clear()
            .envs([("PATH", path.as_str()), ("HOME", "/"), ("DEPLOY_TOKEN", TOKEN)])
            .env("AEGIS_ENDPOINT", &given["AEGIS_ENDPOINT"])
            .envs(pipeline.variables(&given))
            .env("RUNNER_TEMP", self.four.path("."))
            .envs(["GITHUB_SHA", "CI_COMMIT_SHA"].map(|name| (name, "4f2a")))
            .envs(["GITHUB_REF_NAME", "CI_COMMIT_REF_NAME"].map(|name| (name, "v1.2.0")))
            .stdout(File::options().create(true).append(true).open(self.log()).unwrap());
        command
    }

    fn log(&self) -> PathBuf {
        self.four.path("log").into()
    }

    fn approve(&self, id: &str) {
        for who in ["alice", "bob"] {
            answer(&self.four, "approve", who, id);
        }
    }

    fn deployed(&self) -> String {
        fs::read_to_string(self.project.join("deployed")).unwrap_or_default()
    }

    /// Fails if the log contains one of the secrets.
    fn check_log(&self, stderr: &str) {
        let log = fs::read_to_string(self.log()).unwrap() + stderr;
        let key = fs::read_to_string(self.four.path("deployer.pem")).unwrap();
        let key = key.lines().nth(1).unwrap();
        assert!(!log.contains(TOKEN) && !log.contains(key), "{log}");
    }

    /// Asks for an approval in one step, and deploys in another one after the approval.
    fn deploy_later(&self, pipeline: &Pipeline, prepare: impl Fn(&mut Command)) {
        let run_with = |step, alter: &dyn Fn(&mut Command)| {
            let mut command = self.step(pipeline, step);
            prepare(&mut command);
            alter(&mut command);
            let output = command.output().unwrap();
            let stderr = String::from_utf8(output.stderr).unwrap();
            self.check_log(&stderr);
            (output.status.code(), stderr)
        };
        let run = |step| run_with(step, &|_| {});
        let (code, stderr) = run(0);
        assert_eq!(code, Some(0), "{stderr}");
        let id = stderr.split(' ').next().unwrap();
        // A downloaded artifact has this mode.
        let ticket = self.project.join("ticket.json");
        fs::set_permissions(&ticket, fs::Permissions::from_mode(0o644)).unwrap();
        let (code, stderr) = run(1);
        assert_eq!((code, self.deployed().as_str()), (Some(123), ""), "{stderr}");
        self.approve(id);

        // The job was started for another commit, whose deploy.sh is the same.
        let (code, stderr) = run_with(1, &|command| {
            command.envs(["GITHUB_SHA", "CI_COMMIT_SHA"].map(|name| (name, "9c1e")));
        });
        assert_eq!((code, self.deployed().as_str()), (Some(122), ""), "{stderr}");
        assert!(stderr.contains("commit.txt has changed"), "{stderr}");

        // The runner has checked out the project in another folder.
        fs::write(self.project.join("commit.txt"), "4f2a\n").unwrap();
        let other = self.four.path("other");
        let copied = Command::new("cp").arg("-a").arg(&self.project).arg(&other).status();
        assert!(copied.unwrap().success());
        let (code, stderr) = run_with(1, &|command| {
            command.current_dir(&other);
        });
        assert_eq!((code, self.deployed().as_str()), (Some(122), ""), "{stderr}");
        assert!(stderr.contains("approved for the folder"), "{stderr}");

        let (code, stderr) = run(1);
        assert_eq!((code, self.deployed().as_str()), (Some(0), "4f2a hunter2\n"), "{stderr}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_job_on_github_deploys_what_was_approved() {
    aegis_testkit::needs!("jq");
    let runner = Runner::new().await;
    let pipeline = Pipeline::new("github.yml");
    let gate = Gate::begin(&mut runner.step(&pipeline, 0));
    runner.approve(&gate.id);
    let (code, said) = gate.end();
    assert_eq!((code, runner.deployed().as_str()), (Some(0), "4f2a hunter2\n"), "{said}");
    runner.check_log(&said);

    // Cancelling a job withdraws its request.
    let gate = Gate::begin(&mut runner.step(&pipeline, 0));
    gate.terminate();
    let (code, said) = gate.end();
    assert_eq!(code, Some(122), "{said}");
    assert!(said.contains("was withdrawn"), "{said}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_later_run_on_github_deploys_what_was_approved() {
    aegis_testkit::needs!("jq");
    let runner = Runner::new().await;
    runner.deploy_later(&Pipeline::new("github-later.yml"), |_| {});
}

#[tokio::test(flavor = "multi_thread")]
async fn a_later_job_on_gitlab_deploys_what_was_approved() {
    aegis_testkit::needs!("jq");
    let runner = Runner::new().await;
    // A variable of the type File is a file that everybody may read.
    let key = runner.four.path("variable");
    fs::copy(runner.four.path("deployer.pem"), &key).unwrap();
    fs::set_permissions(&key, fs::Permissions::from_mode(0o666)).unwrap();
    runner.deploy_later(&Pipeline::new("gitlab.yml"), |command| {
        command.env("DEPLOYER_KEY", &key);
    });
}

#[test]
fn every_job_on_github_installs_aegis_if_the_checksum_is_right() {
    aegis_testkit::needs!("jq");
    let folder = tempfile::tempdir().unwrap();
    let release = folder.path().join("aegis-1.0.0-x86_64-linux");
    fs::create_dir(&release).unwrap();
    fs::write(release.join("aegis"), "the program").unwrap();
    let mut tar = Command::new("tar");
    tar.args(["-czf", "release.tar.gz", "aegis-1.0.0-x86_64-linux"]);
    assert!(tar.current_dir(&folder).status().unwrap().success());
    let tarball = folder.path().join("release.tar.gz");
    let right = Digest::of(fs::read(&tarball).unwrap());

    for name in ["github.yml", "github-later.yml"] {
        let pipeline = Pipeline::new(name);
        let steps = pipeline.steps();
        assert_eq!(steps.len(), 2 * pipeline.gates().len(), "{name}");
        for install in steps.iter().step_by(2) {
            for (checksum, expected) in [(right, Some("the program")), (Digest::ZERO, None)] {
                let temp = tempfile::tempdir().unwrap();
                let path = temp.path().join("path");
                let given = BTreeMap::from([
                    ("TARBALL_URL", format!("file://{}", tarball.display())),
                    ("TARBALL_SHA256", checksum.to_string()),
                ]);
                let output = Command::new("bash")
                    .args(["-ec", install])
                    .envs(pipeline.variables(&given))
                    .envs([("RUNNER_TEMP", temp.path()), ("GITHUB_PATH", &path)])
                    .output()
                    .unwrap();
                let installed = fs::read_to_string(&path)
                    .ok()
                    .map(|added| fs::read_to_string(Path::new(added.trim_end()).join("aegis")).unwrap());
                assert_eq!(installed.as_deref(), expected, "{name}: {output:?}");
                assert_eq!(output.status.success(), expected.is_some(), "{name}");
            }
        }
    }
}
