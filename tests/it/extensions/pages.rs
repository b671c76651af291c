//! People use the pages of a node, and of `aegis ui`, in real browsers.
//!
//! The programs in `tests/clients/pages` fail if a page has a barrier for people with disabilities, breaks its content
//! security policy, is too large, or does not fit on a phone.

mod drafts;
mod site;

use std::io::{BufRead as _, BufReader, Lines, Write as _};
use std::process::{ChildStdin, ChildStdout, Command, Stdio};

use crate::support::cluster::{Cluster, bin, read};
use crate::support::files::project;
use crate::support::running::Running;
use site::Site;

/// `aegis dev`, as a newcomer starts it.
struct Trial {
    _process: Running,
    /// The link with which a newcomer joins.
    link: String,
    folder: String,
    /// A killed process cannot remove its files.
    _files: tempfile::TempDir,
}

impl Trial {
    fn start() -> Self {
        Self::with_options(&[])
    }

    fn with_options(options: &[&str]) -> Self {
        let files = tempfile::tempdir().unwrap();
        let mut command = Command::new(bin());
        command.env("TMPDIR", files.path());
        let (process, output) = Running::start(command.args(["dev", "--free-ports"]).args(options));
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
        Self { _process: process, link, folder, _files: files }
    }

    /// A command that acts as one of the demo agents.
    fn command_of(&self, agent: &str) -> Command {
        let mut command = Command::new(bin());
        command
            .env("AEGIS_ENDPOINT", self.endpoint())
            .env("AEGIS_TOKEN_FILE", format!("{}/operator/admin.token", self.folder))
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
    command.arg(project("tests/clients/pages").join(name)).args(words);
    command
}

/// Runs a journey to its end. It must print exactly these lines.
pub fn completes(command: &mut Command, expected: &[&str]) {
    let output = command.output().unwrap();
    let [shown, errors] = [output.stdout, output.stderr].map(|text| String::from_utf8(text).unwrap());
    assert!(output.status.success(), "{shown}{errors}");
    assert_eq!(shown.lines().collect::<Vec<_>>(), expected);
}

#[test]
fn a_newcomer_joins_votes_and_sees_the_proof() {
    aegis_testkit::needs!("chromium", "node_modules", "tzdata");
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
    aegis_testkit::needs!("firefox", "node_modules", "tzdata");
    let trial = Trial::start();
    completes(&mut journey("firefox.mjs", &[&trial.link]), &["This result is proven"]);
}

#[test]
fn a_member_proposes_votes_of_every_kind() {
    aegis_testkit::needs!("chromium", "node_modules", "tzdata");
    let trial = Trial::with_options(&["--agents", "5"]);
    completes(
        &mut journey("methods.mjs", &[&trial.link]),
        &[
            "For or against: You voted against it.",
            "Choose one option: Tea",
            "Choose several options: Tea, Müsli <b>",
            "Rank options: 1 Cocoa, 2 Tea",
            "Share credits between options: Tea: 9, Cocoa: 4",
            "Share a budget between options: Cocoa",
            "secret: Your answer is encrypted.",
            "erasure: ordered",
            "search: found",
        ],
    );
}

#[test]
fn aegis_ui_signs_and_recounts_on_the_voters_machine() {
    aegis_testkit::needs!("chromium", "node_modules", "tzdata");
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
        assert_eq!(self.output.next().expect("the journey failed").unwrap(), step);
    }

    fn go_on(&mut self) {
        writeln!(self.input).unwrap();
    }

    /// Waits for the end of the journey, which must be successful.
    fn ends(mut self) {
        drop(self.input);
        assert!(self.process.0.wait().unwrap().success());
    }
}

/// Declares a test for each journey that stops no node. These journeys contain their own assertions.
macro_rules! journeys {
    ($($test:ident: $program:literal,)+) => {$(
        #[tokio::test]
        async fn $test() {
            aegis_testkit::needs!("caddy", "chromium", "node_modules", "tzdata");
            let site = Site::start().await;
            let output = site.journey($program).output().unwrap();
            eprint!("{}", String::from_utf8_lossy(&output.stdout));
            assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        }
    )+};
}

journeys! {
    owners_invite_and_replace_keys_without_an_operator: "owners.mjs",
    an_owner_invites_and_looks_after_members: "members.mjs",
    people_answer_requests_for_approval: "approval.mjs",
    members_follow_votes_and_read_results: "results.mjs",
    a_member_of_a_private_space_proposes: "space.mjs",
    members_propose_with_settings_cancel_and_appeal: "proposing.mjs",
    members_write_a_proposal_together_and_ask_questions: "drafts.mjs",
    members_elect_a_board_and_hold_a_run_off: "election.mjs",
    a_member_proposes_a_large_amount_as_a_standing_vote: "standing.mjs",
    an_owner_gives_a_space_its_own_look: "look.mjs",
    members_recover_add_and_revoke_keys_and_share_a_browser: "devices.mjs",
    members_confirm_their_addresses_get_mail_and_unsubscribe: "mail.mjs",
    members_take_part_in_german_and_arabic: "languages.mjs",
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cooperative_runs_itself_for_a_year_while_nodes_fail() {
    aegis_testkit::needs!("caddy", "chromium", "node_modules", "tzdata");
    let mut site = Site::start().await;
    let mut year = Steps::start(&mut site.journey("year.mjs"));

    year.reaches("a vote is on its way");
    let leader = site.cluster.leader().await;
    site.cluster.kill(leader);
    year.go_on();
    year.reaches("others have seen the vote");
    site.start_node(leader);
    site.cluster.ready().await;
    site.cluster.kill(1);
    year.go_on();
    year.reaches("the summer break");
    site.restore(&site.back_up()).await;
    year.go_on();
    year.reaches("the year is over");
    site.cluster.kill(1);
    site.cluster.kill(2);
    year.go_on();
    year.ends();

    // No log contains a token or a signature.
    for id in site.cluster.ids() {
        assert!(!read(&site.cluster.log(id)).contains("eyJ"), "node {id}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_open_page_stays_true_through_an_outage_and_a_restore() {
    aegis_testkit::needs!("caddy", "chromium", "node_modules", "tzdata");
    let mut site = Site::start().await;
    let mut pages = Steps::start(&mut site.journey("outage.mjs"));

    pages.reaches("everything exists");
    let backup = site.back_up();
    pages.go_on();
    pages.reaches("all pages are open");
    site.cluster.kill(1);
    site.cluster.kill(2);
    pages.go_on();
    pages.reaches("all pages are marked");
    site.start_node(1);
    site.start_node(2);
    pages.go_on();
    pages.reaches("the marks are gone");
    site.restore(&backup).await;
    pages.go_on();
    pages.ends();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_form_keeps_its_entries_and_signs_what_it_shows() {
    aegis_testkit::needs!("caddy", "chromium", "node_modules", "tzdata");
    let site = Site::start().await;
    completes(&mut site.journey("forms.mjs"), &[]);
}

#[tokio::test]
async fn an_author_reports_on_the_effect_of_a_decision() {
    aegis_testkit::needs!("caddy", "chromium", "node_modules", "tzdata");
    let site = Site::start().await;
    completes(&mut site.journey("outcomes.mjs"), &[]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_club_holds_its_general_meeting() {
    aegis_testkit::needs!("caddy", "chromium", "node_modules", "tzdata");
    let site = Site::start().await;
    completes(&mut site.journey("meeting.mjs"), &[]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_visitor_watches_the_log_and_the_committee_while_nodes_fail() {
    aegis_testkit::needs!("chromium", "node_modules", "tzdata");
    async fn decide(cluster: &Cluster, title: &str) {
        let ballot = cluster.propose(1, title).await;
        for voter in 1..=3 {
            assert!(cluster.post(1, "/votes", &ballot.vote(voter, "for")).await.0.is_success());
        }
    }
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(3).await;
    cluster.lead(3).await;
    let mut visit = Steps::start(&mut journey("cluster.mjs", &[&cluster.root(1), &cluster.root(3)]));

    visit.reaches("the leader's page is open");
    decide(&cluster, "Lunch").await;
    visit.go_on();
    visit.reaches("the decision is certified");
    cluster.kill(3);
    visit.go_on();
    visit.reaches("another node leads");
    cluster.kill(4);
    decide(&cluster, "Dinner").await;
    visit.go_on();
    visit.reaches("a decision waits");
    cluster.kill(2);
    visit.go_on();
    visit.reaches("a result is possibly old");
    cluster.signal(1, rustix::process::Signal::STOP);
    visit.go_on();
    visit.ends();
}
