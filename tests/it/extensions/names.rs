//! Agents and spaces that are renamed, and guests of an imported election that are forgotten.

use serde_json::{Value, json};

use crate::support::cluster::{Cluster, eventually};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn agents_and_spaces_can_be_renamed() {
    let cluster = Cluster::start(1).await;
    let key = cluster.dir.path().join("bea.pem");
    let key = key.to_str().unwrap();
    cluster.cli_ok(&["keygen", key]);
    cluster.cli_ok(&["space", "create", "board", "--members", "9"]);
    let in_board = |words: &[&str]| cluster.cli(&[&["--space", "board"][..], words].concat());
    let ok = |words: &[&str]| {
        let output = in_board(words);
        let text = [output.stdout, output.stderr].concat();
        let text = String::from_utf8(text).unwrap();
        assert!(output.status.success(), "{words:?}: {text}");
        text
    };
    ok(&["agent", "register", "bea", "--type", "human", "--key", key]);
    ok(&["space", "role", "bea", "owner"]);
    ok(&["space", "group", "cooks", "bea"]);
    ok(&["agent", "rename", "bea", "Beatrice"]);
    let members = ok(&["space", "members", "board"]);
    let bea = members.lines().nth(1).unwrap();
    for word in [".bea ", " owner ", " cooks ", " human ", " Beatrice"] {
        assert!(bea.contains(word), "{word}: {members}");
    }
    // In the space, every command completes a short id.
    let by = ["--agent", "bea", "--key", key];
    let propose = ["propose", "--quiet", "--open", "--title", "Tea?"];
    let proposed = ok(&[&propose[..], &by, &["--electorate", "bea"]].concat());
    let vote = ["vote", proposed.trim(), "for"];
    let voted = ok(&[&vote[..], &by].concat());
    assert!(voted.contains(".bea votes for"), "{voted}");
    let waiting = ok(&["approvals", "--agent", "bea"]);
    assert!(waiting.contains(".bea"), "{waiting}");

    let warned = ok(&["space", "role", "bea", "member"]);
    assert!(warned.contains("bea is the last owner"), "{warned}");
    assert!(warned.contains("bea now has the role member"), "the role was not changed without a terminal: {warned}");

    cluster.cli_ok(&["space", "rename", "board", "council"]);
    let shown = cluster.cli_ok(&["space", "show", "council"]);
    assert!(shown.contains("\nmembers         1 (of 9)\n"), "{shown}");
    let gone = cluster.cli(&["space", "show", "board"]);
    assert_eq!(gone.status.code(), Some(3), "the space still has its old name");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_voters_of_an_imported_election_are_forgotten() {
    let cluster = Cluster::start(1).await;
    let file = cluster.dir.path().join("tea.blt");
    let election = "2 1\n20 1 2 0\n10 2 1 0\n0\n\"Tea\"\n\"Coffee\"\n\"What to drink\"\n";
    std::fs::write(&file, election).unwrap();
    let registrar = cluster.data().join("operator/registrar.pem");
    let by = ["--registrar-key", registrar.to_str().unwrap()];
    let import = ["election", "import", file.to_str().unwrap()];
    let imported = cluster.cli_ok(&[&import[..], &by].concat());
    let results = ["-o", "json", "results", imported.trim()];
    let before = cluster.cli_ok(&results);
    assert_eq!(cluster.cli_ok(&["agent", "list"]).lines().count(), 1, "the heading");
    eventually("only the host of the imported voters is left", async || {
        // Each write makes the ledger forget some of the removed guests.
        let draft = json!({"title": "T", "description": "", "type": "decision", "content": {}});
        cluster.post(1, "/proposals", &draft).await;
        let agents: Value = serde_json::from_str(&cluster.cli_ok(&["-o", "json", "agent", "list"])).unwrap();
        (agents["agents"].as_array().unwrap().len() == 1).then_some(())
    })
    .await;
    assert_eq!(cluster.cli_ok(&results), before);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_election_is_not_imported_if_no_opinion_would_change_its_result() {
    let cluster = Cluster::start(1).await;
    let file = crate::support::files::project("tests/data/tables/no-opinion.csv");
    let registrar = cluster.data().join("operator/registrar.pem");
    let import = [
        "election",
        "import",
        file.to_str().unwrap(),
        "--method",
        "condorcet",
        "--registrar-key",
        registrar.to_str().unwrap(),
    ];
    let refused = String::from_utf8(cluster.cli(&import).stderr).unwrap();
    assert!(refused.contains("add --no-opinion-last"), "{refused}");
    cluster.cli_ok(&[&import[..], &["--no-opinion-last", "--yes"]].concat());
}
