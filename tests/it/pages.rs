//! People use the pages of a node, and of `aegis ui`, in real browsers.
//!
//! The programs in `tests/clients/pages` fail if a page has a barrier for people with disabilities, breaks its content
//! security policy, is too large, or does not fit on a phone.

use std::io::{BufRead as _, BufReader, Lines, Write as _};
use std::net::SocketAddr;
use std::process::{ChildStdin, ChildStdout, Command, Stdio};

use tokio::io::copy_bidirectional;
use tokio::net::{TcpListener, TcpStream};

use crate::cluster::{BIN, Cluster, read};
use crate::monitoring::project;
use crate::running::Running;

/// `aegis dev`, as a newcomer starts it.
struct Trial {
    _process: Running,
    /// The link with which a newcomer joins.
    link: String,
    folder: String,
}

impl Trial {
    fn start() -> Self {
        let (process, output) = Running::start(Command::new(BIN).args(["dev", "--free-ports"]));
        let mut lines = output.lines().map(Result::unwrap);
        let mut value_after = |start: &str| {
            let line = lines.find(|line| line.trim_start().starts_with(start));
            line.unwrap_or_else(|| panic!("no line begins with {start:?}"))
        };
        let folder = value_after("folder ");
        let folder = folder.split_whitespace().nth(1).unwrap().to_owned();
        let link = value_after("http").trim().to_owned();
        // The process must be able to print the rest.
        std::thread::spawn(move || lines.for_each(drop));
        Self {
            _process: process,
            link,
            folder,
        }
    }

    /// A command that acts as one of the demo agents.
    fn command_of(&self, agent: &str) -> Command {
        let mut command = Command::new(BIN);
        command
            .env("AEGIS_ENDPOINT", self.endpoint())
            .env(
                "AEGIS_TOKEN_FILE",
                format!("{}/operator/admin.token", self.folder),
            )
            .env("AEGIS_GENESIS", format!("{}/genesis.json", self.folder))
            .env("AEGIS_AGENT", agent)
            .env("AEGIS_KEY_FILE", format!("{}/{agent}.pem", self.folder));
        command
    }

    fn endpoint(&self) -> &str {
        self.link.split_once("/join").unwrap().0
    }
}

/// The command for a program in `tests/clients/pages`.
pub fn journey(name: &str, words: &[&str]) -> Command {
    let mut command = Command::new("node");
    command
        .arg(project("tests/clients/pages").join(name))
        .args(words);
    command
}

/// Runs a journey to its end. It must print exactly these lines.
pub fn completes(command: &mut Command, expected: &[&str]) {
    let output = command.output().unwrap();
    let [shown, errors] =
        [output.stdout, output.stderr].map(|text| String::from_utf8(text).unwrap());
    assert!(output.status.success(), "{shown}{errors}");
    assert_eq!(shown.lines().collect::<Vec<_>>(), expected);
}

#[test]
fn a_newcomer_joins_votes_and_sees_the_proof() {
    let trial = Trial::start();
    completes(
        &mut journey("newcomer.mjs", &[&trial.link]),
        &[
            "joined: 2 things wait for you",
            "changed page: nothing was signed",
            "offline: Not sent yet.",
            "voted: Approved, You voted for it.",
            "proven: This result is proven",
            "ranked: Courtyard wins",
            "nothing left: Nothing waits for you",
        ],
    );
}

#[test]
fn a_newcomer_votes_in_firefox() {
    let trial = Trial::start();
    completes(
        &mut journey("firefox.mjs", &[&trial.link]),
        &["This result is proven"],
    );
}

#[test]
fn a_member_proposes_votes_of_every_kind_and_delegates() {
    let trial = Trial::start();
    completes(
        &mut journey("methods.mjs", &[&trial.link]),
        &[
            "For or against: You voted against it.",
            "Choose one option: Tea",
            "Choose several options: Tea, Müsli <b>",
            "Rank options: 1 Cocoa, 2 Tea",
            "Share credits between options: Cocoa: 4, Tea: 9",
            "Share a budget between options: Cocoa",
            "delegated: demo-1 votes for you on everything",
            "ended: nobody votes for you",
            "erasure: ordered",
            "search: found",
        ],
    );
}

#[test]
fn a_member_adds_devices_and_revokes_a_lost_one() {
    let trial = Trial::start();
    completes(
        &mut journey("devices.mjs", &[&trial.link, BIN, &trial.folder]),
        &[
            "a code with 26 characters waits",
            "recovered: 2 things wait for you",
            "another device: This device has to wait for a day.",
            "refused: You could not join",
            "after the approval: 2 things wait for you",
            "revoked: 3 of 4 keys are left",
        ],
    );
}

#[test]
fn somebody_approves_a_command() {
    let trial = Trial::start();
    let mut gate = trial.command_of("demo-1");
    gate.args(["gate", "--need", "1", "--of", "demo-voter"])
        .args(["--reason", "Deploy the shop", "--", "/bin/echo"])
        .args(["a b", "<b>"]);
    let (mut gate, mut output) = Running::start(&mut gate);
    completes(
        &mut journey("approval.mjs", &[&trial.link]),
        &[
            "asked: demo-1 asks to do this, once",
            r#"arguments: "a b\n<b>""#,
            "answered: You have approved",
        ],
    );
    let mut printed = String::new();
    output.read_line(&mut printed).unwrap();
    assert_eq!(printed, "a b <b>\n");
    assert!(gate.0.wait().unwrap().success());
}

#[test]
fn aegis_ui_signs_and_recounts_on_the_voters_machine() {
    let trial = Trial::start();
    let (_ui, output) = Running::start(trial.command_of("demo-1").arg("ui"));
    let mut lines = output.lines().map(Result::unwrap);
    let link = lines.find(|line| line.trim_start().starts_with("http"));
    let link = link.expect("there is no link");
    completes(
        &mut journey("ui.mjs", &[link.trim(), "demo-1"]),
        &[
            "opened: Nothing waits for you",
            "the same link again: 403 this link was opened before; run `aegis ui` again",
            "a form of another page: this browser has not opened the link of `aegis ui`; run the command again",
            "Rank options: Cocoa wins. Your computer has counted the only ballot again",
            "For or against: Approved. Your computer has counted the only ballot again",
        ],
    );
}

/// One address for all nodes, like a load balancer. It forwards each connection to the first node that accepts it.
async fn one_address(nodes: Vec<SocketAddr>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(async move {
        while let Ok((mut client, _)) = listener.accept().await {
            let nodes = nodes.clone();
            tokio::spawn(async move {
                for node in nodes {
                    if let Ok(mut node) = TcpStream::connect(node).await {
                        // Either side may end the connection at any time.
                        copy_bidirectional(&mut client, &mut node).await.ok();
                        return;
                    }
                }
            });
        }
    });
    address
}

/// A journey that waits for a line after each step.
struct Steps {
    process: Running,
    input: ChildStdin,
    output: Lines<BufReader<ChildStdout>>,
}

impl Steps {
    fn start(command: &mut Command) -> Self {
        let command = command.stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut process = command.spawn().unwrap();
        Self {
            input: process.stdin.take().unwrap(),
            output: BufReader::new(process.stdout.take().unwrap()).lines(),
            process: Running(process),
        }
    }

    /// Waits for the end of a step.
    fn reaches(&mut self, step: &str) {
        assert_eq!(
            self.output.next().expect("the journey failed").unwrap(),
            step
        );
    }

    fn go_on(&mut self, line: &str) {
        writeln!(self.input, "{line}").unwrap();
    }

    /// Waits for the end of the journey, which must be successful.
    fn ends(mut self) {
        drop(self.input);
        assert!(self.process.0.wait().unwrap().success());
    }
}

/// Creates the private space `board` and starts its registrar. Returns the registrar, and a link for each name.
fn invite_to_board<const N: usize>(
    cluster: &Cluster,
    address: &str,
    names: [&str; N],
) -> (impl Sized + use<N>, [String; N]) {
    cluster.cli_ok(&["space", "create", "board"]);
    let registrar = |words: &[&str]| {
        let mut command = Command::new(BIN);
        command
            .args(["registrar"])
            .args(words)
            .args(["--space", "board"])
            .current_dir(cluster.dir.path())
            .env("AEGIS_ENDPOINT", address)
            .env("AEGIS_TOKEN_FILE", cluster.token_file())
            .env(
                "AEGIS_REGISTRAR_KEY",
                cluster.data().join("operator/registrar.pem"),
            );
        command
    };
    let (process, mut output) =
        Running::start(&mut registrar(&["serve", "--listen", "127.0.0.1:0"]));
    output.read_line(&mut String::new()).unwrap();
    let invite = |name| {
        let invited = registrar(&["invite", "--name", name]).output().unwrap();
        assert!(invited.status.success(), "{invited:?}");
        String::from_utf8(invited.stdout).unwrap().trim().to_owned()
    };
    ((process, output), names.map(invite))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_member_of_a_private_space_proposes() {
    let cluster = Cluster::start(1).await;
    let address = one_address(vec![(cluster.ip(1), 8003).into()]).await;
    let (_registrar, [link]) = invite_to_board(&cluster, &address, ["Ann Müller"]);
    completes(
        &mut journey("space.mjs", &[&link]),
        &[
            "proposed: A new roof",
            "a stranger: There is nothing here that you can see",
        ],
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_vote_in_a_private_space_while_nodes_fail() {
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    let nodes = cluster.ids().into_iter();
    let nodes: Vec<SocketAddr> = nodes.map(|id| (cluster.ip(id), 8003).into()).collect();
    let address = one_address(nodes).await;
    let (_registrar, [ann, ben]) = invite_to_board(&cluster, &address, ["Ann", "Ben"]);
    let mut people = Steps::start(&mut journey("together.mjs", &[&ann, &ben]));

    people.reaches("both have joined");
    let propose = [
        "propose", "--space", "board", "--quiet", "--open", "--title",
    ];
    let proposal = cluster.cli_ok(&[&propose[..], &["A new roof"]].concat());
    people.go_on(proposal.trim());
    people.reaches("Ann has clicked");
    let leader = cluster.leader().await;
    cluster.kill(leader);
    people.go_on("");
    people.reaches("Ben has seen that Ann has voted");
    cluster.start_node(leader);
    cluster.ready().await;
    let serving = cluster.ids()[0];
    cluster.kill(serving);
    people.go_on("");
    people.reaches("both have the proof");
    people.ends();

    // Nothing that opens a door stands in a log.
    for id in cluster.ids() {
        assert!(!read(&cluster.log(id)).contains("eyJ"), "node {id}");
    }
}
