//! Tests that the command line and the clients keep the threshold of a category, and that everybody sees if the author
//! chose the electors.

use std::fs;
use std::process::Command;
use std::time::Duration;

use serde_json::{Value, json};

use crate::extensions::approvals::has_line;
use crate::extensions::examples::Dev;
use crate::support::cluster::client;
use crate::support::files::project;
use crate::support::four::Four;
use crate::support::server::serve_all;

#[tokio::test(flavor = "multi_thread")]
async fn the_command_line_adds_what_the_policy_of_a_space_needs() {
    aegis_testkit::needs!("python3-cryptography");
    let four = Four::start().await;
    let propose = ["propose", "--title", "Close", "--category", "critical", "--quiet"];
    let weighted = [&propose[..], &["--method", "confidence_weighted"]].concat();
    let settings = |space: &str| {
        let id = four.ok(&[&["--space", space], &weighted[..]].concat());
        let shown = four.ask(&["-o", "json", "proposals", "show", id.trim()]).unwrap();
        json!([shown["consensus_threshold"], shown["max_rounds"]])
    };
    assert_eq!(settings("default"), json!([0.9, 3]));
    four.ok(&["space", "create", "board"]);
    four.ok(&["space", "policy", "board", "critical", "significant"]);
    assert_eq!(settings("board"), json!([null, 3]));

    for (words, expected) in [
        ([&weighted[..], &["--threshold", "0.6"]].concat(), "needs the threshold 0.9"),
        ([&weighted[..], &["--rounds", "4"]].concat(), "to at most 3"),
        (
            [&propose[..], &["--method", "plurality", "--options", "close,stay"]].concat(),
            "an option can win without the threshold",
        ),
    ] {
        let refused = String::from_utf8(four.run(&words).stderr).unwrap();
        assert!(refused.contains(expected), "{words:?}: {refused}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn results_pages_and_proofs_say_that_the_author_chose_the_electors() {
    aegis_testkit::needs!("node_modules", "python3-cryptography");
    let four = Four::start().await;
    let (http, [node, ..]) = (client(Duration::from_secs(30)), four.endpoints());
    let page = async |id: &str| {
        let answer = http.get(format!("{node}/{id}")).header("accept", "text/html");
        answer.send().await.unwrap().text().await.unwrap()
    };
    let (key, genesis) = (four.path("a.pem"), four.path("c/genesis.json"));
    let signer = ["--agent", "a", "--key", &key];
    let propose = ["propose", "--title", "Close", "--category", "critical", "--quiet"];
    let id = four.ok(&[&propose[..], &["--open", "--electorate", "a"], &signer].concat());
    let id = id.trim();
    let shown = four.ok(&["proposals", "show", id]);
    assert!(has_line(&shown, "chosen by the author"), "{shown}");
    // A page may be a moment behind the log, but this node has answered the request above.
    assert!(page(id).await.contains("The author chose who votes on this."));
    four.ok(&[&["vote", id, "for"], &signer[..]].concat());

    let (everybody, _) = four.decide("Tea");
    for (id, is_chosen) in [(id, true), (everybody.as_str(), false)] {
        let (file, bundle) = (four.path("decision"), four.path("bundle"));
        let certificate = ["proposals", "certificate", id, "--wait", "--with-result"];
        fs::write(&file, four.ok(&certificate)).unwrap();
        fs::write(&bundle, four.ok(&["proposals", "bundle", id])).unwrap();
        for (text, member) in [(four.ok(&["results", id]), "elector"), (page(id).await, "voter")] {
            let chosen = format!("The author chose the only {member}.");
            assert_eq!(text.contains(&chosen), is_chosen, "{text}");
        }
        for proof in [&[file.as_str()][..], &["--bundle", &bundle]] {
            let text = four.ok(&[&["verify", "--genesis", &genesis], proof].concat());
            let row = "electors 1, chosen by the author";
            assert_eq!(has_line(&text, row), is_chosen, "{text}");
        }
        for words in [&["results", id][..], &["verify", "--bundle", &bundle]] {
            let found = four.ask(&[&["-o", "json"], words].concat()).unwrap();
            assert_eq!(found["author_chose_electors"], is_chosen, "{found}");
        }
    }
}

#[test]
fn clients_keep_thresholds_and_rules() {
    aegis_testkit::needs!("node_modules", "python3-cryptography");
    let dev = Dev::start();
    for line in [
        "space group ops demo-2 demo-3",
        "approval set-rule pay ops 1",
        "policy set-tiers payments content.action.amount --rule pay --over 500=2",
        "policy set-tiers spending content.amount --over 1000=critical+1/3",
    ] {
        dev.aegis(&line.split(' ').collect::<Vec<_>>());
    }
    let liar = serve_all(|_, _, _| {
        let request = json!({"request": {"electorate": ["demo-2"], "quorum": "1/1"}});
        Some(("200 OK", "", request.to_string()))
    });
    // Only the system's own Python finds the packages of the distribution.
    for (interpreter, program) in [("/usr/bin/python3", "rules.py"), ("node", "rules.mjs")] {
        let output = Command::new(interpreter)
            .arg(project("tests/clients").join(program))
            .args([dev.text("endpoint"), dev.text("dir"), &liar])
            .env("PYTHONDONTWRITEBYTECODE", "1")
            .output()
            .unwrap();
        assert!(output.status.success(), "{program}: {output:?}");
        let expected = json!({
            "standard": [null, null], "significant": [null, 3], "critical": ["0.9", 3],
            "own": 3, "lower": "policy_violation", "liar": "Mismatch",
            "tier": ["critical", "1/3", 86_400], "same": true, "payment": "2/2",
            "review": {"expect": "No leaks", "after_s": 60},
        });
        let told: Value = serde_json::from_slice(&output.stdout).unwrap();
        assert_eq!(told, expected, "{program}");
    }
}
