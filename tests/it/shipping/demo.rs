//! The output of `make run`, including the commands that it prints for the user to paste.

use std::fs::File;
use std::path::Path;
use std::process::{Child, Command, Output, Stdio};

use rustix::process::Signal;

use crate::support::cluster::{aegis, bin, eventually, read};
use crate::support::files::project;
use crate::support::network::Network;
use crate::support::running::send;

const VOTES: &str = "tests/data/house-votes-84.csv";

/// A demonstration that runs until it is told to stop.
struct RunningDemo(Child);

impl Drop for RunningDemo {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

impl RunningDemo {
    fn start(folder: &Path, host: &str) -> Self {
        let create = |name| File::create(folder.join(name)).unwrap();
        let child = Command::new(bin())
            .current_dir(folder)
            .args(["demo", "--data", "data", "--host", host])
            .stdin(Stdio::null())
            .stdout(create("out"))
            .stderr(create("err"))
            .spawn()
            .unwrap();
        Self(child)
    }

    /// Waits until the cluster is running, and returns the output. The whole replay can take minutes on a busy machine, so
    /// only the time between two lines of output is limited.
    async fn is_up(&mut self, folder: &Path) -> String {
        let mut seen = [String::new(), String::new()];
        while !seen[0].contains("Press Ctrl-C to stop") {
            let what = format!("the demonstration goes on after:\n{}", seen[1]);
            seen = eventually(&what, || {
                let ended = self.0.try_wait().unwrap();
                let now = ["out", "err"].map(|name| read(&folder.join(name)));
                assert!(ended.is_none(), "it ended: {}", now[1]);
                std::future::ready((now != seen).then_some(now))
            })
            .await;
        }
        let [out, _] = seen;
        out
    }

    async fn interrupt(&mut self) {
        send(Signal::INT, &self.0);
        let status =
            eventually("the demonstration has stopped", || std::future::ready(self.0.try_wait().unwrap())).await;
        assert!(status.success(), "{status}");
    }
}

fn once(folder: &Path, words: &[&str]) -> Output {
    let data = folder.join("data");
    let fixed = ["demo", "--once", "--data", data.to_str().unwrap()];
    aegis(&fixed.iter().chain(words).copied().collect::<Vec<_>>())
}

/// Returns the table of outcomes without the times of the proposals.
fn outcomes(text: &str) -> Vec<String> {
    let table = text.lines().skip_while(|line| !line.starts_with("PROPOSAL")).take(17);
    table.map(|line| line.trim_end_matches(|last: char| !last.is_ascii_lowercase()).to_owned()).collect()
}

fn stdout(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).unwrap()
}

fn stderr(output: &Output) -> String {
    String::from_utf8(output.stderr.clone()).unwrap()
}

fn shell_blocks(page: &str) -> impl Iterator<Item = &str> {
    page.split("```").filter_map(|block| block.strip_prefix("sh\n"))
}

/// Runs a script in the folder of the demonstration, and returns its output.
fn paste(folder: &Path, script: &str) -> String {
    let shell = Command::new("bash").current_dir(folder).args(["-euc", script]).output().unwrap();
    let text = stdout(&shell);
    assert!(shell.status.success(), "{text}\n{}", stderr(&shell));
    text
}

#[tokio::test]
async fn the_demo_replays_real_votes_and_continues_with_its_data() {
    aegis_testkit::needs!("curl", "jq", "openssl", "python3-cryptography");
    let folder = tempfile::tempdir().unwrap();
    let network = Network::reserve();
    let host = network.host();
    let mut demo = RunningDemo::start(folder.path(), &host);
    let out = demo.is_up(folder.path()).await;
    assert!(out.contains("All figures match the file, and the 4 nodes have the same audit log"), "{out}");
    assert!(out.contains("16 certificates are valid, verified with data/genesis.json alone"), "{out}");
    assert!(out.contains(&format!("http://{host}:8033/cluster\n")), "{out}");
    let output = read(&folder.path().join("err"));
    assert!(output.contains("16 certificates: median "), "{output}");
    let decided = outcomes(&out);
    assert_eq!(decided.len(), 17);
    assert!(decided[16].contains("export-administration-act-south-africa  269       62      104     145  approved"));

    let pasted: String =
        out.lines().filter_map(|line| line.strip_prefix("  ")).map(|line| format!("{line}\n")).collect();
    assert!(pasted.lines().count() <= 7, "{pasted}");
    let (readme, tour) = (read(&project("README.md")), read(&project("docs/tour.md")));
    let setup = String::from_iter(pasted.split_inclusive('\n').take(3));
    let vote = shell_blocks(&readme).find(|block| block.contains("curl")).unwrap().replace("127.0.0.1", &host);
    let verify = String::from_iter(readme.split_inclusive('\n').filter_map(|line| line.strip_prefix("$ ")));
    let text = paste(folder.path(), &pasted) + &paste(folder.path(), &[vote, setup.clone(), verify].concat());
    for shown in ["\"approved\"", "is final: yes, by the members", "50  (version 1, by prop_"] {
        assert!(readme.contains(shown) && text.contains(shown), "{text}");
    }
    let text = text + &paste(folder.path(), &(setup + &String::from_iter(shell_blocks(&tour))));
    for expected in [
        "vote_19_1 recorded: demo-1 votes for on prop_19",
        "prop_22  approved",
        "the audit log is valid",
        "  decision  rejected",
        "prop_1, round 1, closing 1 of cluster ",
        "ok   count: 187 for, 236 against, 12 abstain make it rejected",
        "ok   inclusion: ",
        "prop_19 is approved",
        "certified: ",
    ] {
        assert!(text.contains(expected), "{text}");
    }
    eventually("the end of a node is reported", || {
        std::future::ready(read(&folder.path().join("err")).contains("was killed by signal 9").then_some(()))
    })
    .await;
    let busy = once(folder.path(), &[]);
    assert_eq!(busy.status.code(), Some(1));
    assert!(stderr(&busy).contains("is in use by process"), "{}", stderr(&busy));
    demo.interrupt().await;

    let again = once(folder.path(), &[]);
    assert!(again.status.success(), "{}", stderr(&again));
    assert_eq!(outcomes(&stdout(&again)), decided);
    assert!(stderr(&again).contains("every ballot was cast in an earlier run"));
    assert!(stdout(&again).contains("16 certificates are valid"));
}

#[tokio::test]
async fn the_demo_reports_a_wrong_figure() {
    let folder = tempfile::tempdir().unwrap();
    let network = Network::reserve();
    let host = network.host();
    let votes: String = read(Path::new(VOTES)).lines().take(20).map(|line| format!("{line}\n")).collect();
    let file = folder.path().join("votes.csv");
    std::fs::write(&file, &votes).unwrap();
    let words = ["--host", &host, "--votes", file.to_str().unwrap()];
    let first = once(folder.path(), &words);
    assert!(first.status.success(), "{}", stderr(&first));
    // The cluster does not know that the first vote in the file was changed.
    std::fs::write(&file, votes.replacen(",n,", ",y,", 1)).unwrap();
    let second = once(folder.path(), &words);
    assert_eq!(second.status.code(), Some(5));
    let output = stderr(&second);
    assert!(output.contains("handicapped-infants (prop_1): for is "), "{output}");
}
