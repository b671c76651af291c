//! Commands of real projects behave as they do without `aegis gate`, or are refused before anybody is asked.

use std::fs::{self, File, Permissions};
use std::os::unix::fs::{PermissionsExt as _, symlink};

use super::*;

/// A folder with a project in it.
struct Project(tempfile::TempDir);

impl Project {
    fn new(files: &[(&str, &str)]) -> Self {
        let project = Self(tempfile::tempdir().unwrap());
        for (name, text) in files {
            project.write(name, text);
        }
        project
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    /// Writes a file, which is executable if it names an interpreter.
    fn write(&self, name: &str, text: &str) {
        let path = self.path(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, text).unwrap();
        let mode = if text.starts_with("#!") { 0o755 } else { 0o644 };
        fs::set_permissions(path, Permissions::from_mode(mode)).unwrap();
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap_or_default()
    }

    fn prepare(&self, command: &str, bound: &[&str], copies_program: bool) -> Result<Action, ActionError> {
        let words: Vec<_> = command.split(' ').map(str::to_owned).collect();
        let bound: Vec<_> = bound.iter().map(PathBuf::from).collect();
        Action::prepare(CommandRequest {
            words: &words,
            folder: self.0.path(),
            bound: &bound,
            environment: &Environment::take(&[], &[])?,
            copies_program,
            start: CommandStart::Now,
        })
    }

    fn action(&self, command: &str) -> Action {
        self.prepare(command, &[], false).unwrap()
    }
}

async fn run(action: &Action) -> Result<FinishedCommand, ActionError> {
    action.run(std::future::pending).await
}

async fn code(action: &Action) -> u8 {
    run(action).await.unwrap().code
}

#[tokio::test]
async fn programs_find_the_files_in_their_own_folder() {
    let project = Project::new(&[
        ("app/deploy.sh", "#!/bin/sh\ncd \"$(dirname \"$0\")\" && . ./lib.sh && deploy \"$1\"\n"),
        ("app/lib.sh", "deploy() { echo \"$1\" >../out; }\n"),
        ("app/main.py", "import sys\nimport helper\nhelper.deploy(sys.argv[1])\n"),
        ("app/helper.py", "def deploy(what):\n    print(what, file=open('out', 'w'))\n"),
        ("app/main.js", "require('./lib').deploy(process.argv[2]);\n"),
        ("app/lib.js", "exports.deploy = what => require('fs').writeFileSync('out', what + '\\n');\n"),
        ("Makefile", "include app/settings.mk\ndeploy:\n\t@echo $(VERSION) >out\n"),
        ("app/settings.mk", "VERSION = 4f2a\n"),
        ("package.json", r#"{"name": "app", "scripts": {"deploy": "node app/main.js 4f2a"}}"#),
        ("repository/.git/HEAD", "4f2a\n"),
    ]);
    for command in [
        "./app/deploy.sh 4f2a",
        "bash app/deploy.sh 4f2a",
        "python3 app/main.py 4f2a",
        "node app/main.js 4f2a",
        "make deploy",
        "npm --silent run deploy",
        "cp repository/.git/HEAD out",
    ] {
        assert_eq!(code(&project.action(command)).await, 0, "{command}");
        assert_eq!(project.read("out"), "4f2a\n", "{command}");
        fs::remove_file(project.path("out")).unwrap();
    }
    assert_eq!(code(&project.action("git init --quiet made")).await, 0);
    assert!(project.path("made/.git/HEAD").exists());
}

/// A private copy of the script would mirror the almost empty folder for copies, and so delete the files in the target.
#[tokio::test]
async fn a_script_can_mirror_its_own_folder() {
    let project = Project::new(&[
        ("app/deploy.sh", "#!/bin/sh\ncd \"$(dirname \"$0\")\"\nrm -r ../target/*\ncp -r . ../target\n"),
        ("app/index.html", "new"),
        ("target/index.html", "old"),
    ]);
    assert_eq!(code(&project.action("app/deploy.sh")).await, 0);
    assert_eq!(project.read("target/index.html"), "new");
    // The script also runs in its own folder if `--bind` names it.
    project.write("app/index.html", "newer");
    let action = project.prepare("timeout 60 app/deploy.sh", &["app/deploy.sh"], false);
    assert_eq!(code(&action.unwrap()).await, 0);
    assert_eq!(project.read("target/index.html"), "newer");
}

#[tokio::test]
async fn a_program_that_changes_while_people_decide_does_not_run() {
    for (command, file, text) in [
        ("./deploy.sh", "deploy.sh", "#!/bin/sh\ntouch out\n"),
        ("bash deploy.sh", "deploy.sh", "touch out\n"),
        ("python3 -u x.py", "x.py", "open('out', 'w')\n"),
        ("make", "Makefile", "all:\n\ttouch out\n"),
        ("./through-own", "own", "#!/bin/sh\n. \"$1\"\n"),
    ] {
        let project = Project::new(&[(file, text)]);
        let interpreter = project.path("own").display().to_string();
        project.write("through-own", &format!("#!{interpreter}\ntouch out\n"));
        project.write("own", "#!/bin/sh\n. \"$1\"\n");
        let action = project.action(command);
        project.write(file, &format!("{text}\n"));
        let failure = run(&action).await.unwrap_err();
        assert!(matches!(failure, ActionError::Changed(_)), "{command}");
        assert!(failure.to_string().contains("has changed since it was approved"), "{failure}");
        assert!(!project.path("out").exists(), "{command}");
        // With its original content the program runs.
        project.write(file, text);
        assert_eq!(code(&action).await, 0, "{command}");
    }
}

#[tokio::test]
async fn a_changed_symbolic_link_counts_as_another_program() {
    let script = "#!/bin/sh\ncat \"$(dirname \"$0\")/version\" >out\n";
    let project =
        Project::new(&[("1/deploy.sh", script), ("1/version", "1"), ("2/deploy.sh", script), ("2/version", "2")]);
    symlink("1", project.path("current")).unwrap();
    let action = project.action("./current/deploy.sh");
    let found = action.shown.found_at.get("./current/deploy.sh").unwrap();
    assert!(found.ends_with("/1/deploy.sh"), "{found}");
    fs::remove_file(project.path("current")).unwrap();
    symlink("2", project.path("current")).unwrap();
    let said = run(&action).await.unwrap_err().to_string();
    assert!(said.contains("now leads to"), "{said}");
    assert_eq!(code(&project.action("./current/deploy.sh")).await, 0);
    assert_eq!(project.read("out"), "2");
}

#[tokio::test]
async fn a_command_gets_its_name_and_arguments_and_returns_its_exit_code() {
    let project =
        Project::new(&[("tools", "#!/bin/sh\necho \"$0 $# $*\" >out\nexit 7\n"), ("ended", "#!/bin/sh\nkill $$\n")]);
    symlink("tools", project.path("greet")).unwrap();
    assert_eq!(code(&project.action("./greet a  b")).await, 7);
    assert_eq!(project.read("out"), "./greet 3 a  b\n");
    // Shells report 143 for a command that SIGTERM ended.
    assert_eq!(code(&project.action("./ended")).await, 143);
}

#[tokio::test]
async fn a_script_without_an_interpreter_runs_in_a_shell() {
    let project = Project::new(&[("deploy", "echo \"$0 $1\" >out\n")]);
    fs::set_permissions(project.path("deploy"), Permissions::from_mode(0o755)).unwrap();
    let action = project.action("./deploy 4f2a");
    assert!(action.shown.files.contains_key("/bin/sh"));
    assert_eq!(code(&action).await, 0);
    assert_eq!(project.read("out"), "./deploy 4f2a\n");
}

#[tokio::test]
async fn arguments_that_name_changeable_files_are_listed_but_not_read() {
    let project = Project::new(&[("prod.db", ""), ("plan", "")]);
    let huge = File::create(project.path("huge")).unwrap();
    huge.set_len(1 << 42).unwrap();
    let made = Command::new("mkfifo").arg(project.path("pipe")).status();
    assert!(made.unwrap().success());
    // Opening the pipe or the device would block for ever.
    let action = project.action("true prod.db --plan=plan huge pipe /dev/zero 4f2a /dev/null");
    let expected = ["prod.db", "--plan=plan", "huge", "pipe", "/dev/zero"];
    assert_eq!(action.shown.not_fixed, expected);
    project.write("prod.db", "changed");
    assert_eq!(code(&action).await, 0);
    for refused in ["/dev/zero", "."] {
        let failure = project.prepare("true", &[refused], false).unwrap_err();
        assert!(
            matches!(&failure, ActionError::Io { source, .. } if source.to_string() == "not a regular file"),
            "{failure:?}"
        );
    }
}

#[tokio::test]
async fn a_bound_file_keeps_the_content_that_approvers_saw() {
    let project = Project::new(&[("plan", "approved")]);
    let named = project.prepare("cp plan out", &["plan"], false).unwrap();
    let found = project.prepare("true", &["plan"], false).unwrap();
    assert_eq!(named.shown.files["plan"], Digest::of("approved"));
    project.write("plan", "another");
    assert_eq!(code(&named).await, 0);
    assert_eq!(project.read("out"), "approved");
    // No argument names this file, so the command would read the changed original.
    let failure = run(&found).await.unwrap_err();
    assert!(matches!(failure, ActionError::Changed(_)));
}

#[tokio::test]
async fn a_private_copy_keeps_the_content_that_approvers_saw() {
    let script = "#!/bin/sh\ncat \"$1\" >out\n";
    let project = Project::new(&[("deploy.sh", script), ("plan", "approved")]);
    let action = project.prepare("./deploy.sh plan", &["plan"], true).unwrap();
    assert_eq!(action.shown.files["./deploy.sh"], Digest::of(script));
    project.write("deploy.sh", "#!/bin/sh\nexit 9\n");
    project.write("plan", "another");
    assert_eq!(code(&action).await, 0);
    assert_eq!(project.read("out"), "approved");
}

#[tokio::test]
async fn a_program_that_changes_while_it_runs_is_reported() {
    let project = Project::new(&[("deploy.sh", "#!/bin/sh\necho '# later' >>\"$0\"\n")]);
    let ended = run(&project.action("./deploy.sh")).await.unwrap();
    assert_eq!(ended.code, 0);
    let said = ended.to_string();
    assert!(said.contains("while it ran: ./deploy.sh has changed"), "{said}");
}

/// Prepares a command for a later run, as approvers saw it.
fn later(project: &Project, command: &str, on_any_machine: bool) -> CommandDescription {
    let words: Vec<_> = command.split(' ').map(str::to_owned).collect();
    let action = Action::prepare(CommandRequest {
        words: &words,
        folder: project.0.path(),
        bound: &["plan".into()],
        environment: &Environment::take(&[], &[]).unwrap(),
        copies_program: false,
        start: CommandStart::Later { on_any_machine },
    });
    action.unwrap().shown
}

#[tokio::test]
async fn a_later_run_is_refused_if_anything_has_changed() {
    let project = Project::new(&[("plan", "one"), ("apply.sh", "#!/bin/sh\ncat \"$1\" >>ran\n")]);
    let again = |shown: &CommandDescription| {
        let action = Action::again(shown, &["plan".into()], project.0.path());
        action.map_err(|failure| failure.to_string())
    };
    let mut approved = later(&project, "./apply.sh plan", false);
    assert_eq!(code(&again(&approved).unwrap()).await, 0);
    assert_eq!(project.read("ran"), "one");
    project.write("plan", "two");
    let refusal = again(&approved).unwrap_err();
    assert!(refusal.contains("plan has changed since it was approved"), "{refusal}");

    project.write("plan", "one");
    approved.machine = "build-7".to_owned();
    let refusal = again(&approved).unwrap_err();
    assert!(refusal.contains("for the machine build-7"), "{refusal}");
    approved.user = "nobody-here".to_owned();
    approved.machine = ANY_MACHINE.to_owned();
    let refusal = again(&approved).unwrap_err();
    assert!(refusal.contains("for the user nobody-here"), "{refusal}");

    let anywhere = later(&project, "./apply.sh plan", true);
    assert_eq!(anywhere.machine, ANY_MACHINE);
    let ended = run(&again(&anywhere).unwrap()).await.unwrap().to_string();
    assert_eq!(ended, format!("the command ended with exit code 0 on {}", machine().unwrap()));
    let elsewhere = CommandDescription { folder: "/".to_owned(), ..anywhere };
    let refusal = again(&elsewhere).unwrap_err();
    assert!(refusal.contains("approved for the folder /, but"), "{refusal}");
}
