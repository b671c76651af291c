//! `aegis notify` with a real cluster: webhooks get every event in order, no matter which process is killed, and
//! approvers are told about pending approvals.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::net::{TcpListener, TcpStream};
use std::os::unix::fs::PermissionsExt as _;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use aegis_mailing::{MailFolder, MailSubscription};
use aegis_testkit::secret;
use serde_json::{Value, json};

use crate::extensions::approvals::{Gate, ended};
use crate::support::clock::WrongClock;
use crate::support::cluster::{Cluster, bin, eventually};
use crate::support::files::project;
use crate::support::files::write_secret;
use crate::support::probes::{ON_A_FREE_PORT, Probes};
use crate::support::running::Running;

/// A cluster, the `aegis notify` that follows it, and its receivers.
struct NotifySetup {
    cluster: Cluster,
    folder: PathBuf,
    ports: [u16; 2],
    public_key: String,
    receiver: Option<Running>,
    notify: Option<Running>,
}

/// The public address of the clusters in these tests.
const PUBLIC_URL: &str = "https://aegis.example.org";

/// Returns ports that are free now.
fn free_ports() -> [u16; 2] {
    let listeners = [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").unwrap());
    listeners.map(|listener| listener.local_addr().unwrap().port())
}

impl NotifySetup {
    async fn new(nodes: u8, more: &str) -> Self {
        let mut cluster = Cluster::init(nodes);
        for id in cluster.ids() {
            let config = cluster.node_dir(id).join("node.toml");
            let text = fs::read_to_string(&config).unwrap();
            let api = format!("[api]\npublic_url = \"{PUBLIC_URL}\"");
            fs::write(&config, text.replacen("[api]", &api, 1)).unwrap();
        }
        cluster.start_all();
        cluster.ready().await;
        let folder = cluster.dir.path().join("notify");
        fs::create_dir(&folder).unwrap();
        let ports = free_ports();
        let [port, mail] = ports;
        let config = format!("[[webhook]]\nname = \"all\"\nurl = \"http://127.0.0.1:{port}/\"\nprivate = true\n{more}");
        let file = folder.join("notify.toml");
        fs::write(&file, config.replace("PORT", &port.to_string()).replace("MAIL", &mail.to_string())).unwrap();
        fs::set_permissions(&file, fs::Permissions::from_mode(0o600)).unwrap();
        let mut told = Self { cluster, folder, ports, public_key: String::new(), receiver: None, notify: None };
        // This creates the secret that the receiver needs.
        let status = told.aegis(&["status"]);
        let key = status.split("public key: ").nth(1).unwrap();
        told.public_key = key.trim().to_owned();
        told.receive();
        told.notify();
        told.began().await;
        told
    }

    fn command(&self, words: &[&str]) -> Command {
        let mut command = Command::new(bin());
        command.arg("notify").args(words).current_dir(&self.folder).env("AEGIS_ENDPOINT", self.cluster.endpoints());
        command
    }

    fn aegis(&self, words: &[&str]) -> String {
        let output = self.command(words).output().unwrap();
        let said = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(output.status.success(), "{words:?}: {said}");
        said
    }

    fn receive(&mut self) {
        self.receiver = None;
        let mut child = Command::new("node")
            .arg(project("tests/clients/receiver.mjs"))
            .arg(self.folder.join("received"))
            .arg(self.folder.join("notify/webhooks/all/secret"))
            .arg(&self.public_key)
            .args(self.ports.map(|port| port.to_string()))
            .spawn()
            .unwrap();
        while TcpStream::connect(("127.0.0.1", self.ports[1])).is_err() {
            assert_eq!(child.try_wait().unwrap(), None, "the receiver has ended");
            std::thread::yield_now();
        }
        self.receiver = Some(Running(child));
    }

    fn notify(&mut self) {
        self.notify_with(|_| {});
    }

    fn notify_with(&mut self, alter: impl FnOnce(&mut Command)) {
        self.notify = None;
        let notes = fs::File::options().create(true).append(true).open(self.folder.join("notes")).unwrap();
        let mut command = self.command(&["serve"]);
        alter(&mut command);
        let child = command.stdout(Stdio::null()).stderr(notes).spawn().unwrap();
        self.notify = Some(Running(child));
    }

    /// Waits until `aegis notify` has printed this text.
    async fn noted(&self, text: &str) {
        eventually(&format!("`aegis notify` has printed {text:?}"), || async {
            let notes = fs::read_to_string(self.folder.join("notes")).unwrap();
            notes.contains(text).then_some(())
        })
        .await;
    }

    /// Makes the receivers refuse everything with this status. With `None`, they accept everything again.
    fn refuse(&self, status: Option<&str>) {
        let file = self.folder.join("received.refuses");
        match status {
            Some(status) => {
                let new = file.with_extension("new");
                fs::write(&new, status).unwrap();
                fs::rename(new, file).unwrap();
            }
            None => fs::remove_file(file).unwrap(),
        }
    }

    /// Asks `a1` and `a2` for an approval.
    async fn ask(&self, title: &str, seconds: u32) {
        let document = json!({
            "type": "approval", "title": title, "description": "",
            "electorate": ["a1", "a2"], "quorum": "2/2", "voting_period_s": seconds,
            "content": {
                "requester": "administrator", "run_sha256": "0".repeat(64), "action": {"deploy": "4f2a"},
            },
        });
        let (status, body) = self.cluster.post(1, "/approvals", &document).await;
        assert_eq!(status, 201, "{body}");
    }

    /// Waits until the webhook has stored the position at which it begins.
    async fn began(&self) {
        let place = self.folder.join("notify/webhooks/all/next");
        eventually("the webhook has stored its position", || async { place.exists().then_some(()) }).await;
    }

    fn received(&self) -> Vec<Value> {
        let lines = fs::read_to_string(self.folder.join("received")).unwrap_or_default();
        let lines = lines.lines().filter_map(|line| serde_json::from_str(line).ok());
        lines.collect()
    }

    async fn wait_for(&self, what: &str, is_it: impl Fn(&Value) -> bool) -> Value {
        eventually(what, || async { self.received().into_iter().find(&is_it) }).await
    }
}

/// Returns the received events by their positions. Fails if one arrived out of order, or was different when it was
/// repeated.
fn in_order(received: &[Value]) -> BTreeMap<(u64, u64), Value> {
    let mut told = BTreeMap::new();
    // The second message of an event has the position of the first.
    for event in received.iter().filter(|event| !event["id"].as_str().unwrap().ends_with("_2")) {
        let (id, data) = (event["id"].as_str().unwrap(), &event["data"]);
        let place = (data["index"].as_u64().unwrap(), data["ordinal"].as_u64().unwrap());
        let cluster = &event["cluster_id"].as_str().unwrap()[..16];
        assert_eq!(id, format!("evt_{}_{}_{cluster}", place.0, place.1));
        match told.get(&place) {
            Some(before) => assert_eq!(before, event),
            None => {
                let newest = told.last_key_value().map(|(place, _)| *place);
                assert!(newest < Some(place), "{place:?} came after {newest:?}");
                told.insert(place, event.clone());
            }
        }
    }
    told
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_event_arrives_in_order_even_if_a_process_is_killed() {
    aegis_testkit::needs!("node_modules");
    let mut told = NotifySetup::new(3, "").await;
    told.cluster.register(1, 41).await;
    let ballot = told.cluster.propose(1, "To be told").await;
    for voter in 1..=40 {
        match voter {
            10 => told.receive(),
            20 => told.notify(),
            30 => {
                let leader = told.cluster.leader().await;
                told.cluster.kill(leader);
                told.cluster.ready().await;
            }
            _ => {}
        }
        let node = told.cluster.leader().await;
        let (status, body) = told.cluster.post(node, "/votes", &ballot.vote(voter, "for")).await;
        assert_eq!(status, 201, "{body}");
    }
    told.wait_for("the receiver has the event of the last vote", |event| event["data"]["voter"] == "a40").await;
    let events = in_order(&told.received());
    let kinds = events.values().map(|event| event["type"].as_str().unwrap());
    let votes = kinds.filter(|kind| *kind == "vote.cast").count();
    assert_eq!(votes, 40);
    assert_eq!(events.first_key_value().unwrap().1["type"], "proposal.created");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_receiver_can_be_unreachable_and_can_end_its_subscription() {
    aegis_testkit::needs!("node_modules");
    let mut told = NotifySetup::new(1, "events = [\"proposal.created\"]\n").await;
    told.cluster.register(1, 1).await;
    told.receiver = None;
    let next = told.folder.join("notify/webhooks/all/next");
    let start = fs::read_to_string(&next).unwrap();
    told.cluster.propose(1, "While nobody listens").await;
    told.receive();
    let first = told.wait_for("the receiver gets events again", |event| event["type"] == "proposal.created").await;
    eventually("the delivery is recorded", || async { (fs::read_to_string(&next).unwrap() != start).then_some(()) })
        .await;
    let place = format!("{}.{}", first["data"]["index"], first["data"]["ordinal"]);
    let again = told.aegis(&["resend", "all", &place]);
    assert!(again.contains("was accepted"), "{again}");
    assert_eq!(told.received(), [first.clone(), first.clone()]);

    // This file marks an event that was refused for too long, before this process started.
    let aside = told.folder.join("notify/webhooks/all/refused").join(&place);
    let set_aside = || {
        fs::write(&aside, "it answers 500").unwrap();
        fs::set_permissions(&aside, fs::Permissions::from_mode(0o600)).unwrap();
    };
    set_aside();
    let listed = told.aegis(&["status"]);
    assert!(listed.contains("it answers 500"), "{listed}");
    told.aegis(&["resend", "all"]);
    assert!(!aside.exists());
    assert_eq!(told.received(), vec![first.clone(); 3]);

    set_aside();
    told.notify();
    eventually("the refused event is sent again automatically", || async { (!aside.exists()).then_some(()) }).await;
    assert_eq!(told.received(), vec![first.clone(); 4]);

    told.refuse(Some("410"));
    told.cluster.propose(1, "Once too often").await;
    let ended = told.folder.join("notify/webhooks/all/ended");
    eventually("the subscription has ended", || async { ended.exists().then_some(()) }).await;
    assert!(told.aegis(&["status"]).contains("ended"));
    assert_eq!(told.received().len(), 4);
}

/// After a power failure, for example, the processes may start in any order.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn notify_waits_for_a_cluster_that_starts_later() {
    aegis_testkit::needs!("node_modules");
    let mut told = NotifySetup::new(1, "").await;
    told.cluster.register(1, 1).await;
    told.cluster.kill(1);
    told.notify();
    told.noted("waiting for the cluster").await;
    told.cluster.start_node(1);
    told.cluster.ready().await;
    told.cluster.propose(1, "After the power cut").await;
    told.wait_for("the receiver gets events again", |event| event["type"] == "proposal.created").await;
}

const PEOPLE: &str = r#"
[mail]
server = "smtp://127.0.0.1:MAIL"
from = "aegis@example.org"
[[approver]]
agent = "a1"
mail = "ann@example.org"
[[approver]]
agent = "a2"
chat = "http://127.0.0.1:PORT/chat"
chat_kind = "slack"
private = true
"#;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_notifier_is_not_ready_while_receivers_fail_or_the_cluster_has_no_leader() {
    aegis_testkit::needs!("node_modules");
    let mut told = NotifySetup::new(2, PEOPLE).await;
    told.cluster.register(1, 3).await;
    told.notify_with(|command| {
        command.args(ON_A_FREE_PORT);
    });
    let probes = Probes::in_log(&told.folder.join("notes")).await;
    probes.until_ready().await;
    told.receiver = None;
    told.ask("Deploy", 600).await;
    probes.until_behind(&["approvers", "webhook:all"]).await;
    told.receive();
    probes.until_ready().await;
    // The other node still answers, but without a majority.
    told.cluster.kill(2);
    probes.until_behind(&["cluster"]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_approver_is_notified_at_once_and_reminded_later() {
    aegis_testkit::needs!("node_modules");
    let told = NotifySetup::new(1, PEOPLE).await;
    told.cluster.register(1, 3).await;
    told.ask("<!channel> Deploy", 12).await;
    let mail = told.wait_for("a mail has arrived", |line| !line["mail"].is_null()).await;
    let mail = mail["mail"].as_str().unwrap();
    let page = format!("{PUBLIC_URL}/prop_1");
    for part in ["To: ann@example.org", "Message-ID: <", "4f2a", "aegis approval approve prop_1", &page] {
        assert!(mail.contains(part), "{part}: {mail}");
    }
    let chat = told.wait_for("the chat has a message", |line| !line["chat"].is_null()).await;
    let chat = chat["chat"]["text"].as_str().unwrap();
    assert!(chat.contains("&lt;!channel&gt; Deploy"), "{chat}");
    assert!(chat.contains(&page), "{chat}");
    eventually("both approvers are reminded", || async {
        let received = told.received();
        let of = |kind| received.iter().filter(|line| !line[kind].is_null()).count();
        (of("mail") == 2 && of("chat") == 2).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn everybody_involved_is_notified_once_how_a_request_ended() {
    aegis_testkit::needs!("node_modules");
    let requester = "[[approver]]\nagent = \"a3\"\nmail = \"cid@example.org\"\n";
    let mut told = NotifySetup::new(1, &format!("{PEOPLE}{requester}")).await;
    told.cluster.register(1, 3).await;
    let key = |n| {
        let path = told.folder.join(format!("a{n}.pem"));
        write_secret(&path, &secret(n).to_pem());
        path.to_str().unwrap().to_owned()
    };
    let mut command = Command::new(bin());
    command
        .args(["gate", "--need", "1", "--of", "a1,a2", "--accept-uncertified"])
        .args(["--agent", "a3", "--key", &key(3), "--", "sh", "-c", "exit 7"])
        .env("AEGIS_ENDPOINT", told.cluster.endpoints());
    let gate = Gate::begin(&mut command);
    let approve = ["approvals", "approve", &gate.id, "--yes", "--agent", "a1"];
    told.cluster.cli_ok(&[&approve[..], &["--key", &key(1)]].concat());
    let (code, said) = gate.end();
    assert_eq!(code, Some(7), "{said}");
    // Counts the lines that announce this result of an approval: two mails and a chat message.
    let count = |told: &NotifySetup, text: &str| {
        let received = told.received();
        let is_told = |line: &&Value| {
            let words = [&line["mail"], &line["chat"]["text"]];
            words.iter().any(|words| words.as_str().is_some_and(|words| words.contains(text)))
        };
        received.iter().filter(is_told).count()
    };
    let ran = "prop_1 has failed. The requester reports: the command ended with exit code 7";
    eventually("everybody is notified how the request ended", || async { (count(&told, ran) == 3).then_some(()) })
        .await;
    let record = told.folder.join("notify/approvals.json");
    eventually("all sent messages are recorded", || async {
        (fs::read_to_string(&record).unwrap() == "{}").then_some(())
    })
    .await;
    told.notify();
    told.ask("Nobody answers", 1).await;
    eventually("both approvers are notified that the request has ended", || async {
        (count(&told, "prop_2 has expired") == 2).then_some(())
    })
    .await;
    assert_eq!(count(&told, ran), 3);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_who_have_not_voted_are_reminded_once() {
    aegis_testkit::needs!("node_modules");
    let mut told = NotifySetup::new(1, &PEOPLE.replace("approver", "voter")).await;
    told.cluster.register(1, 3).await;
    let document = json!({
        "title": "Benches", "description": "", "type": "decision", "content": {}, "open": true, "voting_period_s": 10,
    });
    let (status, body) = told.cluster.post(1, "/proposals", &document).await;
    assert_eq!(status, 201, "{body}");
    let ballot = told.cluster.ballot(1, "prop_1").await;
    let (status, body) = told.cluster.post(1, "/votes", &ballot.vote(1, "for")).await;
    assert_eq!(status, 201, "{body}");
    let chat = told.wait_for("the other voter is reminded", |line| !line["chat"].is_null()).await;
    let chat = chat["chat"]["text"].as_str().unwrap();
    assert!(chat.contains("aegis proposal show prop_1"), "{chat}");
    assert!(chat.contains(&format!("{PUBLIC_URL}/prop_1")), "{chat}");
    let record = told.folder.join("notify/votes.json");
    eventually("the reminders are recorded", || async {
        let record = fs::read_to_string(&record).unwrap_or_default();
        record.contains("1 a2 0").then_some(())
    })
    .await;
    // A new process still knows who was reminded.
    told.notify();
    told.wait_for("voting has ended", |line| line["type"] == "proposal.updated" && line["data"]["status"] != "voting")
        .await;
    let received = told.received();
    let of = |kind| received.iter().filter(|line| !line[kind].is_null()).count();
    assert_eq!((of("mail"), of("chat")), (0, 1));
}

const MEMBERS: &str = r#"
[mail]
server = "smtp://127.0.0.1:MAIL"
from = "aegis@example.org"
[members]
registrar = "registrar"
"#;

impl NotifySetup {
    /// Starts a cluster whose members `a1` to `a<count>` have confirmed their addresses.
    async fn with_members(count: u32) -> Self {
        Self::with_members_and(count, "").await
    }

    async fn with_members_and(count: u32, receivers: &str) -> Self {
        let told = Self::new(1, &format!("{MEMBERS}{receivers}")).await;
        told.cluster.register(1, count).await;
        let folder = MailFolder::of_registrar(&told.folder.join("registrar"));
        folder.prepare(PUBLIC_URL).unwrap();
        let space = folder.space(None);
        space.set_limit(3 * count).unwrap();
        for member in (1..=count).map(|number| format!("a{number}")) {
            let subscription = MailSubscription {
                confirmed: format!("{member}@example.org").parse().ok(),
                ..MailSubscription::default()
            };
            space.save(&member.parse().unwrap(), &subscription).unwrap();
        }
        let place = told.folder.join("notify/members/next");
        eventually("the position is stored", async || place.exists().then_some(())).await;
        told
    }

    /// The members who got a mail with this text, in the order of the mails.
    fn mailed(&self, text: &str) -> Vec<String> {
        let recipient = |line: Value| {
            let mail = line["mail"].as_str().filter(|mail| mail.contains(text))?;
            Some(mail.split_once("\nTo: ")?.1.split_once('@')?.0.to_owned())
        };
        self.received().into_iter().filter_map(recipient).collect()
    }

    async fn has_mailed(&self, text: &str, member: &str) {
        eventually(&format!("{member} gets the mail {text:?}"), || async {
            self.mailed(text).contains(&member.to_owned()).then_some(())
        })
        .await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_member_gets_a_mail_twice_if_notify_is_killed() {
    aegis_testkit::needs!("node_modules");
    // This is more than one turn of the notifier. Members get their mails in the order of their ids.
    let (count, first, last) = (120, "a1", "a99");
    let mut told = NotifySetup::with_members(count).await;
    told.cluster.propose(1, "Benches").await;
    told.has_mailed("A vote is open", first).await;
    told.notify();
    told.has_mailed("A vote is open", last).await;
    let mailed = told.mailed("A vote is open");
    assert_eq!(mailed.len(), BTreeSet::from_iter(&mailed).len());
    assert!(mailed.len() + 1 >= count as usize, "{mailed:?}");

    told.notify = None;
    told.cluster.cli_ok(&["agent", "remove", first]);
    told.cluster.cli_ok(&["proposals", "cancel", "prop_1"]);
    told.notify();
    told.has_mailed("A vote has ended", last).await;
    assert_eq!(told.mailed("A vote has ended").len() + 1, count as usize);
    assert_eq!(told.mailed("A vote is open"), mailed);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_electors_whose_vote_is_missing_are_reminded() {
    aegis_testkit::needs!("faketime", "node_modules");
    let mut told = NotifySetup::with_members(3).await;
    // The mail server is down when the vote opens.
    told.receiver = None;
    let document = json!({
        "title": "Benches", "description": "", "type": "decision", "content": {}, "open": true,
        "voting_period_s": 3 * 86_400, "electorate": ["a2", "a3"],
    });
    let (status, body) = told.cluster.post(1, "/proposals", &document).await;
    assert_eq!(status, 201, "{body}");
    told.noted("cannot send mail to members").await;
    told.receive();
    assert!(told.aegis(&["test"]).contains("members: mail server"));
    told.has_mailed("A vote is open", "a3").await;
    let ballot = told.cluster.ballot(1, "prop_1").await;
    let (status, body) = told.cluster.post(1, "/votes", &ballot.vote(2, "for")).await;
    assert_eq!(status, 201, "{body}");
    let clock = WrongClock::new();
    clock.set("+49h");
    // The receiver would reject the webhooks of a notifier whose clock is ahead.
    told.refuse(Some("503"));
    told.notify_with(clock.rule());
    told.has_mailed("still missing", "a3").await;
    assert_eq!(told.mailed("still missing"), ["a3"]);
    assert_eq!(told.mailed("A vote is open"), ["a2", "a3"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_author_is_reminded_of_a_report_even_if_notify_did_not_run() {
    aegis_testkit::needs!("node_modules");
    let chat = "[[approver]]\nagent = \"a2\"\nchat = \"http://127.0.0.1:PORT/chat\"\nprivate = true";
    let mut told = NotifySetup::with_members_and(2, chat).await;
    told.notify = None;
    told.cluster.carry_out_decisions_at_once();
    let key = told.folder.join("a2.pem");
    write_secret(&key, &secret(2).to_pem());
    let as_author = |cluster: &Cluster, words: &str| {
        let signer = ["--agent", "a2", "--key", key.to_str().unwrap()];
        cluster.cli_ok(&Vec::from_iter(words.split(' ').chain(signer)))
    };
    let propose = "propose --title Roof --expect Dryness --review-in 1s --open";
    as_author(&told.cluster, propose);
    let ballot = told.cluster.ballot(1, "prop_1").await;
    let votes = json!({"votes": [ballot.vote(1, "for"), ballot.vote(2, "for")]});
    told.cluster.post(1, "/votes/batch", &votes).await;
    told.notify();

    let due = "Your report on a decision is due";
    told.has_mailed(due, "a2").await;
    assert_eq!(told.mailed(due), ["a2"]);
    let is_reminder = |line: &Value| line["chat"].to_string().contains("You expected: Dryness");
    let chat = told.wait_for("the author is reminded", is_reminder).await["chat"].to_string();
    let outcomes = told.cluster.cli_ok(&["analysis", "outcomes"]);
    assert!(outcomes.contains("OVERDUE") && outcomes.contains("Roof"), "{outcomes}");
    for command in ["proposal execute prop_1", "proposal report prop_1"] {
        assert!(chat.contains(&format!("aegis {command}")), "{chat}");
    }
    as_author(&told.cluster, "proposals execute prop_1");
    as_author(&told.cluster, "proposal report prop_1 Dry");
    let record = told.folder.join("notify/reports.json");
    eventually("the decision is forgotten", || async {
        let record = fs::read_to_string(&record).unwrap();
        (!record.contains("prop_1")).then_some(())
    })
    .await;
    let reminders = told.received().into_iter().filter(is_reminder).count();
    assert_eq!((reminders, told.mailed(due).len()), (1, 1));
    let outcomes = told.cluster.cli_ok(&["analysis", "outcomes"]);
    let row = outcomes.lines().nth(1).unwrap().split_whitespace();
    assert_eq!(Vec::from_iter(row), ["standard", "1", "1", "0", "0", "0"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_author_is_told_of_a_question_without_its_words() {
    aegis_testkit::needs!("node_modules");
    let chat = "[[voter]]\nagent = \"a2\"\nchat = \"http://127.0.0.1:PORT/chat\"\nprivate = true";
    let mut told = NotifySetup::with_members_and(2, chat).await;
    let token = told.cluster.token_file();
    told.notify_with(|notify| {
        notify.env("AEGIS_TOKEN_FILE", token);
    });
    for (n, words) in [(2, "propose --title Roof --open"), (1, "proposal comment prop_1 Leaky?")] {
        let (agent, key) = (format!("a{n}"), told.folder.join(format!("a{n}.pem")));
        write_secret(&key, &secret(n).to_pem());
        let signer = ["--agent", &agent, "--key", key.to_str().unwrap()];
        told.cluster.cli_ok(&Vec::from_iter(words.split(' ').chain(signer)));
    }
    let news = "Others have added 1 comment to prop_1.";
    told.has_mailed(news, "a2").await;
    let is_news = |line: &Value| line["chat"].to_string().contains(news);
    let chat = told.wait_for("the author is told", is_news).await["chat"].to_string();
    assert!(chat.contains(&format!("{PUBLIC_URL}/prop_1/questions")), "{chat}");
    assert!(!Value::from(told.received()).to_string().contains("Leaky"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn removal_and_erasure_delete_addresses() {
    aegis_testkit::needs!("faketime", "node_modules");
    let mut told = NotifySetup::with_members(3).await;
    told.cluster.cli_ok(&["agent", "remove", "a1"]);
    told.cluster.cli_ok(&["erasure", "erase-texts", "a2"]);
    told.has_mailed("will be erased", "a2").await;
    let clock = WrongClock::new();
    clock.set("+8d");
    told.cluster.kill(1);
    told.cluster.start_with(1, clock.rule());
    told.cluster.ready().await;
    eventually("the order is carried out", async || {
        // Each entry carries out a part of the order.
        told.cluster.cli_ok(&["propose", "--title", "Later"]);
        let (_, order) = told.cluster.get(1, "/erasures/erasure_1").await;
        (order["status"] == "done").then_some(())
    })
    .await;
    let key = told.cluster.data().join("operator/registrar.pem");
    let _registrar = Running::start(
        Command::new(bin())
            .args(["registrar", "serve", "--listen", "127.0.0.1:0"])
            .current_dir(&told.folder)
            .env("AEGIS_ENDPOINT", told.cluster.endpoints())
            .env("AEGIS_TOKEN_FILE", told.cluster.token_file())
            .env("AEGIS_REGISTRAR_KEY", key),
    );
    let space = MailFolder::of_registrar(&told.folder.join("registrar")).space(None);
    eventually("only the third address is left", async || {
        (space.members().unwrap() == ["a3".parse().unwrap()]).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_member_is_told_of_a_new_key_even_if_notify_did_not_run() {
    aegis_testkit::needs!("node_modules");
    let mut told = NotifySetup::new(1, &PEOPLE.replace("approver", "voter")).await;
    told.cluster.register(1, 2).await;
    let record = told.folder.join("notify/keys.json");
    eventually("the position is stored", async || record.exists().then_some(())).await;
    told.notify = None;
    let key = told.folder.join("new.pem").display().to_string();
    crate::support::cluster::aegis_ok(&["keygen", &key]);
    told.cluster.cli_ok(&["agent", "add-key", "a2", "--new-key", &key]);
    told.notify();
    let event = told.wait_for("the webhook is told", |line| line["type"] == "key.added");
    let event = event.await["data"].take();
    assert_eq!(event["by"], "administrator");
    let chat = told.wait_for("the member is told", |line| !line["chat"].is_null());
    let chat = chat.await["chat"]["text"].to_string();
    let kid = event["kid"].as_str().unwrap();
    assert!(chat.contains("aegis agent revoke-key a2") && chat.contains(kid), "{chat}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn everybody_is_notified_of_an_override() {
    aegis_testkit::needs!("node_modules");
    let told = NotifySetup::new(1, PEOPLE).await;
    told.cluster.register(1, 2).await;
    for words in [
        &["space", "group", "ops", "a1", "a2"][..],
        &["approval", "set-rule", "production", "ops", "2", "--overriders", "ops"],
    ] {
        told.cluster.cli_ok(words);
    }
    let key = told.folder.join("a1.pem");
    write_secret(&key, &secret(1).to_pem());
    let mut command = Command::new(bin());
    command
        .args(["gate", "--rule", "production", "--override", "The site is down"])
        .args(["--agent", "a1", "--key", key.to_str().unwrap(), "--genesis"])
        .arg(told.cluster.data().join("genesis.json"))
        .args(["--", "true"])
        .current_dir(&told.folder)
        .env("AEGIS_ENDPOINT", told.cluster.endpoints());
    let (code, said) = ended(&mut command);
    assert_eq!(code, Some(0), "{said}");
    let expected = "a1 has acted without the approvals that the rule production";
    for member in ["mail", "chat"] {
        told.wait_for("everybody is notified of the override", |line| line[member].to_string().contains(expected))
            .await;
    }
    told.wait_for("the webhook has the event of the override", |line| {
        line["type"] == "approval.overridden" && line["data"]["reason"] == "The site is down"
    })
    .await;
}

/// A mail server that accepts the connection and stays silent, and a chat that refuses.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_failing_receiver_does_not_delay_the_others() {
    aegis_testkit::needs!("node_modules");
    let silent = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = silent.local_addr().unwrap().port().to_string();
    let told = NotifySetup::new(1, &PEOPLE.replace("MAIL", &port)).await;
    told.cluster.register(1, 3).await;
    told.refuse(Some("404"));
    told.ask("Deploy", 3_600).await;
    told.noted("cannot notify a2: the chat answers 404 Not Found: no_service").await;
    told.refuse(None);
    told.wait_for("the chat has a message", |line| !line["chat"].is_null()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_test_message_shows_every_receivers_answer() {
    aegis_testkit::needs!("node_modules");
    let told = NotifySetup::new(1, PEOPLE).await;
    told.cluster.register(1, 2).await;
    let answers = told.aegis(&["test"]);
    for (receiver, answer) in [
        ("webhook all", "yes       204 No Content"),
        ("a1: mail to ann@example.org", "yes       250 taken"),
        ("a2: chat (Slack)", "yes       200 OK: ok"),
    ] {
        let line = answers.lines().find(|line| line.starts_with(receiver));
        let line = line.unwrap_or_else(|| panic!("{receiver}: {answers}"));
        assert!(line.contains(answer), "{answers}");
    }
    assert_eq!(told.received().len(), 3);

    told.refuse(Some("403"));
    let output = told.command(&["test", "-o", "json"]).output().unwrap();
    assert_eq!(output.status.code(), Some(5));
    let answers: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(
        answers["receivers"][2],
        json!({"receiver": "a2: chat (Slack)", "taken": false, "answer": "the chat answers 403 Forbidden: no_service"})
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_agent_or_a_space_that_the_cluster_lacks_is_named() {
    aegis_testkit::needs!("node_modules");
    let more = format!("verdicts = [\"default\", \"shopp\"]\n{}", PEOPLE.replace("\"a2\"", "\"A2\""));
    let told = NotifySetup::new(1, &more).await;
    told.cluster.register(1, 2).await;
    told.noted("warning: A2: there is no agent A2").await;
    let output = told.command(&["test", "-o", "json"]).output().unwrap();
    assert_eq!(output.status.code(), Some(5));
    let answers: Value = serde_json::from_slice(&output.stdout).unwrap();
    let refused = answers["receivers"].as_array().unwrap().iter().filter(|it| it["taken"] == false);
    assert_eq!(Vec::from_iter(refused.map(|it| &it["receiver"])), ["A2", "verdicts of shopp"]);
}
