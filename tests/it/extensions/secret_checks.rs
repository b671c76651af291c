//! Tests the messages about a secret vote when seats fail, keys are stolen, or the cluster is restored.

use serde_json::Value;

use crate::support::cluster::{aegis, aegis_ok, eventually, read};
use crate::support::four::Four;

const VOTERS: [&str; 5] = ["a", "b", "c", "d", "e"];

impl Four {
    /// Registers the voters that a secret vote needs, and allows such votes.
    fn allow_secret_votes(&self) {
        self.ok(&["act", "allow-secret-votes"]);
        for agent in ["d", "e"] {
            let key = self.path(&format!("{agent}.pem"));
            aegis_ok(&["keygen", &key]);
            self.as_registrar(&["agent", "register", agent, "--type", "human", "--key", &key]);
        }
    }

    fn as_registrar(&self, words: &[&str]) {
        let registrar = self.path("c/operator/registrar.pem");
        self.ok(&[words, &["--registrar-key", &registrar]].concat());
    }

    /// Returns the exit code of a command, and everything that it writes.
    fn told(&self, words: &[&str]) -> (i32, String) {
        let output = self.run(words);
        let text = String::from_utf8([output.stdout, output.stderr].concat());
        (output.status.code().unwrap(), text.unwrap())
    }

    /// Waits until a command writes this text, and returns its output.
    async fn tells(&self, words: &[&str], text: &str) -> String {
        eventually(&format!("{words:?} says {text:?}"), async || {
            let (_, told) = self.told(words);
            told.contains(text).then_some(told)
        })
        .await
    }

    /// Opens a secret vote as soon as a key is ready. Returns its id, and what the command has written.
    async fn propose_secret(&self, options: &[&str]) -> (String, String) {
        let words = ["propose", "--open", "--secret", "--title", "Chair"];
        let told = self.tells(&[&words, options].concat(), " voting\n").await;
        (told.split(' ').next().unwrap().to_owned(), told)
    }

    fn vote_with(&self, agent: &str, key: &str, proposal: &str, answer: &str) -> (i32, String) {
        let key = self.path(&format!("{key}.pem"));
        self.told(&["vote", "--agent", agent, "--key", &key, proposal, answer])
    }

    /// Returns the code of the ballot.
    fn vote_secretly(&self, agent: &str, proposal: &str, answer: &str) -> String {
        let (exit, told) = self.vote_with(agent, agent, proposal, answer);
        assert_eq!(exit, 0, "{told}");
        let mut lines = told.lines();
        let code = lines.find_map(|line| line.strip_prefix("code "));
        code.unwrap().to_owned()
    }

    /// Saves the bundle of a vote once it is certified.
    fn bundle_of(&self, proposal: &str) -> String {
        let (certificate, bundle) = (self.path("certificate"), self.path("bundle"));
        self.ok(&[
            "proposals",
            "certificate",
            proposal,
            "--wait",
            "--out",
            &certificate,
        ]);
        self.ok(&["proposals", "bundle", proposal, "--out", &bundle]);
        bundle
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn after_a_restore_voters_learn_that_their_ballots_do_not_count() {
    let mut four = Four::start().await;
    four.allow_secret_votes();
    let (proposal, _) = four.propose_secret(&[]).await;
    let void = four.vote_secretly("a", &proposal, "for");
    let find = ["ballot", "find", &proposal, "--agent", "a", "--code"];
    let snapshot = four.path("backup");
    four.ok(&["snapshot", "save", &snapshot]);
    let keys = four.lose_everything(&[1, 2, 3, 4], 1);
    let restored = four.restore(&snapshot, &keys);
    assert!(
        restored.contains(&format!("vote again:\n  {proposal}\n")),
        "{restored}"
    );
    four.start_all().await;

    let shown = four
        .tells(&["proposals", "show", &proposal], "voting, round 2")
        .await;
    assert!(shown.contains("restored from a backup"), "{shown}");
    let (exit, told) = four.told(&[&find[..], &[&void]].concat());
    assert!(
        exit == 5 && told.contains("restored from a backup"),
        "{told}"
    );

    let replaced = four.vote_secretly("a", &proposal, "against");
    let codes = VOTERS.map(|voter| four.vote_secretly(voter, &proposal, "for"));
    let (bundle, genesis) = (four.bundle_of(&proposal), four.path("c/genesis.json"));
    let appeal = ["act", "appeal", &proposal, "Too early", "--agent", "a"];
    four.ok(&[&appeal[..], &["--key", &four.path("a.pem")]].concat());
    let decide = ["act", "decide", &proposal, "--revote", "True"];
    let (exit, told) = four.told(&decide);
    assert!(
        exit == 0 && told.contains("reveals their choices"),
        "{told}"
    );

    // The bundle needs no node.
    four.kill_all();
    let short = &codes[0][..24];
    for (code, expected) in [(&*codes[0], 0), (short, 0), (&replaced, 5), (&void, 5)] {
        let offline = [code, "--bundle", &bundle, "--genesis", &genesis];
        let (exit, told) = four.told(&[&find[..], &offline].concat());
        assert_eq!(exit, expected, "{told}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vote_that_waits_for_a_seat_says_so() {
    let mut four = Four::start().await;
    four.kill(4);
    four.allow_secret_votes();
    let (proposal, told) = four.propose_secret(&[]).await;
    assert!(told.contains("made without node-4"), "{told}");
    four.kill(3);
    four.start_node(4);
    let codes = VOTERS.map(|voter| four.vote_secretly(voter, &proposal, "for"));

    let waits = "waits for node-3 to decrypt";
    let shown = four.tells(&["proposals", "show", &proposal], waits).await;
    assert!(!shown.contains("aegis vote"), "{shown}");
    four.tells(&["results", &proposal], waits).await;
    let (_, late) = four.vote_with("a", "a", &proposal, "against");
    assert!(late.contains("is over (no result yet)"), "{late}");
    let alarmed = four
        .tells(&["-o", "json", "status"], "undecrypted_vote")
        .await;
    assert!(alarmed.contains("node-3"), "{alarmed}");

    // One node is too few to find a ballot.
    four.kill(2);
    four.kill(4);
    let (exit, told) = four.told(&[
        "ballot", "find", &proposal, "--agent", "a", "--code", &codes[0],
    ]);
    assert!(exit == 1 && told.contains("too few nodes"), "{told}");

    four.start_node(2);
    four.start_node(3);
    four.tells(&["results", &proposal], "5 of 5 voted for it")
        .await;
    let status = four.ask(&["-o", "json", "status"]).unwrap();
    assert!(
        !status["alarms"].to_string().contains("undecrypted_vote"),
        "{status}"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn results_and_bundles_show_ballots_with_keys_that_the_registrar_has_added() {
    let four = Four::start().await;
    four.allow_secret_votes();
    let (secret, _) = four.propose_secret(&["--period", "40s"]).await;
    let open = four.ok(&[
        "propose", "--open", "--quiet", "--title", "Tea", "--period", "40s",
    ]);
    let open = open.trim();
    four.vote_secretly("a", &secret, "for");
    for voter in ["a", "b", "c", "d"] {
        assert_eq!(four.vote_with(voter, voter, open, "for").0, 0);
    }
    // The time in an attestation has whole seconds.
    let proposal: Value = four
        .ask(&["-o", "json", "proposals", "show", open])
        .unwrap();
    let opened_at: jiff::Timestamp = proposal["voting_opened_at"]
        .as_str()
        .unwrap()
        .parse()
        .unwrap();
    let is_later =
        async || (jiff::Timestamp::now().as_second() > opened_at.as_second()).then_some(());
    eventually("the next second has begun", is_later).await;
    for voter in ["a", "e"] {
        let stolen = format!("stolen-{voter}");
        let key = four.path(&format!("{stolen}.pem"));
        aegis_ok(&["keygen", &key]);
        four.as_registrar(&["agent", "add-key", voter, "--new-key", &key]);
        let (exit, told) = four.vote_with(voter, &stolen, open, "abstain");
        assert_eq!(exit, 0, "{told}");
    }
    let (exit, told) = four.vote_with("a", "stolen-a", &secret, "abstain");
    assert!(exit != 0 && told.contains("replaces no ballot"), "{told}");
    let results = four.ok(&["results", open]);
    assert!(
        results.contains("vote: 2, of which 1 replaced"),
        "{results}"
    );

    four.tells(&["results", open], "Closed ").await;
    let (bundle, genesis) = (four.bundle_of(open), four.path("c/genesis.json"));
    let verified = aegis_ok(&["verify", "--bundle", &bundle, "--genesis", &genesis]);
    for remark in [
        "after voting had opened: 2, of a, e;",
        "with another key: 1, of a;",
        "closing: the deadline had passed",
    ] {
        assert!(verified.contains(remark), "{verified}");
    }
    let results = four.tells(&["results", &secret], "Not decrypted").await;
    assert!(!results.contains("nobody voted"), "{results}");
}

#[test]
fn nodes_can_make_their_own_seat_keys() {
    let dir = tempfile::tempdir().unwrap();
    let path = |name: &str| dir.path().join(name).display().to_string();
    let keys = ["1", "2", "3", "4"].map(|node| {
        let made = aegis_ok(&["-o", "json", "keygen", &path(node)]);
        serde_json::from_str::<Value>(&made).unwrap()["jwk"].take()
    });
    let (cluster, texts) = (path("c"), keys.each_ref().map(Value::to_string));
    let mut words = vec!["init", "--committee", "--dir", &cluster];
    words.extend(texts.iter().flat_map(|key| ["--seat-public-key", key]));
    assert_eq!(aegis(&words[..10]).status.code(), Some(2));
    aegis_ok(&words);
    let genesis = std::fs::read(path("c/genesis.json")).unwrap();
    let genesis: Value = serde_json::from_slice(&genesis).unwrap();
    for (seat, key) in keys.iter().enumerate() {
        assert_eq!(genesis["committee"][seat]["public_key"], *key);
        let node = dir.path().join(format!("c/node-{}", seat + 1));
        assert!(!node.join("seat-key.pem").exists());
        assert!(read(&node.join("node.toml")).contains("seat-key.pem"));
    }
}
