//! Drafts on real nodes: without a majority, after crashes and damage, and in erasures and backups.

use std::fs;
use std::path::Path;

use aegis_crypto::{Typ, jws};
use aegis_testkit::files::files_with;
use aegis_testkit::secret;
use reqwest::{Client, Method};
use serde_json::{Value, json};

use crate::support::clock::WrongClock;
use crate::support::cluster::{Cluster, PATIENCE, client, eventually, read};
use crate::support::four::Four;

const CANARY: &str = "canary-91c4e07b";

/// An agent with a token, or a browser with a draft pass.
struct DraftWriter {
    http: Client,
    authorization: String,
}

impl DraftWriter {
    fn new(scheme: &str, credential: &str) -> Self {
        Self { http: client(PATIENCE), authorization: format!("{scheme} {}", credential.trim()) }
    }

    /// Sends a request once. Returns `None` if the node cannot serve it yet.
    async fn ask(&self, root: &str, path: &str, body: &Value) -> Option<Value> {
        let url = format!("{root}/api/v1/consensus{path}");
        let request = match body {
            Value::Null => self.http.request(Method::GET, url),
            body => self.http.request(Method::POST, url).json(body),
        };
        let answer = request.header("authorization", &self.authorization).send();
        let answer = answer.await.ok()?;
        answer.status().is_success().then_some(())?;
        answer.json().await.ok()
    }

    /// Repeats a write until the node acknowledges it.
    async fn post(&self, root: &str, path: &str, body: Value) -> Value {
        let what = format!("{root} accepts {body} at {path}");
        eventually(&what, || self.ask(root, path, &body)).await
    }

    /// Waits until an answer has this value.
    async fn sees(&self, root: &str, path: &str, pointer: &str, value: Value) {
        eventually(&format!("{root}{path} has {value} at {pointer}"), async || {
            let answer = self.ask(root, path, &Value::Null).await?;
            (answer.pointer(pointer) == Some(&value)).then_some(())
        })
        .await;
    }
}

async fn is_in_no_file(dir: &Path) {
    eventually(&format!("{dir:?} has no deleted text"), async || files_with(dir, CANARY).is_empty().then_some(()))
        .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn edits_of_lone_nodes_survive_kills_and_damage_and_merge_later() {
    let mut cluster = Cluster::start(3).await;
    cluster.register(1, 2).await;
    let terms = cluster.propose(1, "A bench?").await;
    let (_, issued) = cluster.post(1, "/tokens", &json!({"agent_id": "a1"})).await;
    let agent = DraftWriter::new("Bearer", issued["token"].as_str().unwrap());
    let now = jiff::Timestamp::now().as_second();
    let claims = json!({"aud": terms.aud, "sub": "a2", "iat": now, "exp": now + 3_600, "origin": ""});
    let pass = jws::sign(Typ::DRAFT_PASS, &secret(2), &claims).unwrap();
    let browser = DraftWriter::new("DraftPass", &pass);
    let roots = [1, 2, 3].map(|id| cluster.root(id));
    let folders = [1, 2, 3].map(|id| cluster.node_dir(id).join("store/drafts"));
    assert!(folders.iter().all(|folder| !folder.exists()));

    let new = json!({"id": "1", "text": format!("oak {CANARY} pine"), "editors": ["a2"]});
    let created = agent.post(&roots[0], "/drafts", new).await;
    let draft = format!("/drafts/{}", created["id"].as_str().unwrap());
    let thread = format!("/proposals/{}/comments", terms.proposal);
    let asked = agent.post(&roots[0], &thread, json!({"id": "2", "text": CANARY})).await;
    for root in &roots {
        agent.sees(root, &thread, "/comments/0/text", json!(CANARY)).await;
        agent.sees(root, &draft, "/text", created["text"].clone()).await;
    }

    let edit = |old: &str, new: &str| json!({"id": "5", "field": "text", "old": old, "new": new});
    let count = |id| json!({"id": id, "type": "g_counter", "increment": 1});
    let edits = format!("{draft}/edits");
    cluster.kill(2);
    cluster.kill(3);
    assert_eq!(agent.post(&roots[0], &edits, edit(CANARY, "elm")).await["copies"], 1);
    agent.post(&roots[0], &format!("{thread}/delete"), json!({"comment": asked["id"]})).await;
    agent.post(&roots[0], "/shared/visits", count("3")).await;
    cluster.kill(1);
    cluster.start_node(2);
    browser.post(&roots[1], &edits, edit("pine", "pine fir")).await;
    browser.post(&roots[1], "/shared/visits", count("4")).await;
    cluster.kill(2);
    for file in fs::read_dir(&folders[2]).unwrap() {
        let path = file.unwrap().path();
        let content = [&[0xff], &fs::read(&path).unwrap()[..]].concat();
        fs::write(path, content).unwrap();
    }

    cluster.start_all();
    for (root, folder) in roots.iter().zip(&folders) {
        agent.sees(root, &draft, "/text", json!("oak elm pine fir")).await;
        agent.sees(root, &thread, "/comments", json!([])).await;
        browser.sees(root, "/shared/visits", "/value", json!(2)).await;
        is_in_no_file(folder).await;
    }
    cluster.logged(3, "a file of drafts is damaged").await;
    cluster.metric_is(3, "aegis_drafts_differing_nodes", 0.0).await;
    let vote = terms.vote(1, "for");
    eventually("the node with the damaged files accepts a vote", async || {
        let (status, _) = cluster.post(3, "/votes", &vote).await;
        status.is_success().then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restore_brings_drafts_back_without_what_was_deleted_or_erased() {
    aegis_testkit::needs!("faketime");
    let clock = WrongClock::new();
    let mut four = Four::start_with(clock.rule()).await;
    let [a, b] = ["a", "b"].map(|agent| {
        let file = four.path(&format!("{agent}.token"));
        four.ok(&["token", "create", "--agent", agent, "--out", &file]);
        DraftWriter::new("Bearer", &read(Path::new(&file)))
    });
    let roots = four.endpoints();
    let created = a.post(&roots[0], "/drafts", json!({"id": "1", "text": "oak"})).await;
    let draft = format!("/drafts/{}", created["id"].as_str().unwrap());
    let comments = format!("{draft}/comments");
    a.post(&roots[0], &comments, json!({"id": "2", "text": "Stays"})).await;
    b.post(&roots[0], &comments, json!({"id": "3", "text": CANARY})).await;
    let unwanted = b.post(&roots[0], "/drafts", json!({"id": "4", "text": CANARY})).await;
    let unwanted = unwanted["id"].as_str().unwrap();
    for root in &roots {
        a.sees(root, &draft, "/comments/1/text", json!(CANARY)).await;
        a.sees(root, &format!("/drafts/{unwanted}"), "/text", json!(CANARY)).await;
    }
    let backups = four.path("backups");
    fs::create_dir(&backups).unwrap();
    let old = four.path("backups/old.snapshot");
    four.ok(&["snapshot", "save", &old, "--", "cat"]);
    assert!(files_with(Path::new(&backups), CANARY).contains("old.snapshot"));

    let key = four.path("b.pem");
    four.ok(&["draft", "delete", unwanted, "-y", "--agent", "b", "--key", &key]);

    // The order erases no text of the ledger, and one node is away when it takes effect.
    four.ok(&["erasure", "erase-texts", "b"]);
    four.kill(4);
    clock.set("+8d");
    eventually("the order is carried out", async || {
        // The leader's timer does not notice that the clock was set, but each entry carries out a part of the order.
        four.run(&["propose", "--title", "Later"]);
        let receipt = four.ask(&["-o", "json", "erasure", "show", "erasure_1"])?;
        (receipt["status"] == "done").then_some(())
    })
    .await;
    four.start_node(4);
    let folders = [1, 2, 3, 4].map(|id| four.node(id).join("store/drafts"));
    for folder in &folders {
        is_in_no_file(folder).await;
    }
    four.ok(&["snapshot", "save", "--into", &backups, "--drafts"]);

    let keys = four.lose_everything(&[1, 2, 3, 4], 1);
    let operator = four.path("c/operator");
    let mut words = vec!["restore", &old, "--operator", &operator, "--host", four.host()];
    words.extend(keys.iter().flat_map(|key| ["--seat-key", key.as_str()]));
    let refused = four.run(&[&words[..], &["--drafts", &old]].concat());
    let stderr = String::from_utf8(refused.stderr).unwrap();
    assert!(stderr.contains("it is not a backup of drafts"), "{stderr}");
    let output = four.ok(&words);
    assert!(output.contains("shared objects restored: 1."), "{output}");
    for folder in &folders {
        assert_eq!(files_with(folder, CANARY), "");
        assert_ne!(files_with(folder, "Stays"), "");
    }
    four.start_all().await;
    a.sees(&roots[3], &draft, "/comments/0/text", json!("Stays")).await;
}
