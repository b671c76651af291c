//! Deciders, as operators of several departments use them: with the commands alone, and with a committee.

use crate::support::four::Four;

/// Starts a cluster with another space, and with three members of `default` who joined before it.
async fn departments() -> Four {
    let four = Four::start().await;
    four.ok(&["space", "create", "board"]);
    four
}

fn as_agent(four: &Four, agent: &str) -> [String; 4] {
    let key = four.path(&format!("{agent}.pem"));
    ["--agent".to_owned(), agent.to_owned(), "--key".to_owned(), key]
}

#[tokio::test(flavor = "multi_thread")]
async fn later_members_of_the_default_space_do_not_become_deciders() {
    let four = departments().await;
    let seat = ["committee", "rotate-key", "node-2", "--public-key"];
    let key = four.path("seat.pem");
    let made = crate::support::cluster::aegis_ok(&["-o", "json", "keygen", &key]);
    let made: serde_json::Value = serde_json::from_str(&made).unwrap();
    let public = made["jwk"].to_string();
    let change = [&seat[..], &[&public]].concat();
    assert!(
        four.ok(&["status"])
            .contains("that were members of the space default before there were other spaces (at least 2 must vote)")
    );
    four.ok(&["cluster", "name-deciders", "a,b"]);
    assert!(four.ok(&["status"]).contains("deciders   a, b (at least 2 must vote)"));
    let output = four.ok(&change);
    let proposal = output.split_whitespace().find(|word| word.starts_with("prop_")).unwrap();
    let vote = |agent: &str| {
        let by = as_agent(&four, agent);
        let words = ["vote", proposal, "for"].map(str::to_owned);
        let words: Vec<_> = words.into_iter().chain(by).collect();
        four.run(&words.iter().map(String::as_str).collect::<Vec<_>>())
    };
    let refused = vote("c");
    let output = String::from_utf8_lossy(&refused.stderr).into_owned();
    assert!(!refused.status.success() && output.contains("deciders"), "{output}");
    for agent in ["a", "b"] {
        let voted = vote(agent);
        assert!(voted.status.success(), "{voted:?}");
    }
    // Another list of deciders is proposed, and the current deciders refuse it.
    four.ok(&["cluster", "name-deciders", "c"]);
    assert!(four.ok(&["status"]).contains("DECIDERS   from "));
    for agent in ["a", "b"] {
        let by = as_agent(&four, agent);
        let words: Vec<_> = ["cluster", "refuse-deciders"].into_iter().chain(by.iter().map(String::as_str)).collect();
        four.ok(&words);
    }
    assert!(!four.ok(&["status"]).contains("DECIDERS"));
}
