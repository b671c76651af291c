//! An export may become the only copy. It never shrinks, and has what a deletion removes.

use std::collections::BTreeMap;
use std::fs;
use std::ops::ControlFlow;

use aegis_crypto::{Digest, SecretKey};
use aegis_ledger::{Archive as _, BallotRecord, Record as _, ScanOrder, Table, VerdictRecord};
use aegis_simulation::cluster::Cluster;
use aegis_testkit::files::files_with;

use crate::support::{act_as, begun, minutes, seconds, with_store};

const VERIFY: &str = "verify --export out --genesis c/genesis.json";

fn is_exported(cluster: &Cluster, folder: &str, text: &str) -> bool {
    !files_with(&cluster.world.path(folder), text).is_empty()
}

fn rows(cluster: &mut Cluster) -> BTreeMap<(Table, Vec<u8>), Vec<u8>> {
    cluster.settled();
    cluster.stop(1);
    let mut rows = BTreeMap::new();
    with_store(cluster, 1, |store| {
        for table in Table::ALL {
            let mut keep = |key: &[u8], value: &[u8]| {
                rows.insert((table, key.to_vec()), value.to_vec());
                ControlFlow::Continue(())
            };
            store.view().scan(table, &[], None, ScanOrder::Ascending, &mut keep).unwrap();
        }
    });
    cluster.start(1);
    cluster.ready();
    rows
}

/// Returns texts that the files of a proposal must have in place of a deleted row.
fn copies(table: Table, value: &[u8]) -> Vec<String> {
    match table {
        Table::Ballots => vec![BallotRecord::decode(value).unwrap().jws],
        Table::Texts | Table::Documents => str::from_utf8(value).unwrap().lines().map(str::to_owned).collect(),
        Table::Electorates | Table::SharedElectorates | Table::ElectorateParts => {
            [".ann", ".bob", ".absent"].map(str::to_owned).into()
        }
        Table::Verdicts => vec![serde_json::to_string(&VerdictRecord::decode(value).unwrap().0).unwrap()],
        Table::Proposals | Table::Closings | Table::Tallies | Table::Rounds => {
            vec!["Roof".to_owned(), "approved".to_owned()]
        }
        // These repeat the tables above, or serve only a running cluster.
        Table::VotesByVoter
        | Table::Answers
        | Table::Events
        | Table::PartUses
        | Table::SpaceIndex
        | Table::ProposalIndex
        | Table::EventIndex
        | Table::Conduct
        | Table::Requests
        | Table::RequestExpiry
        | Table::BallotRetention
        | Table::VerdictLogs
        | Table::VerdictSubtrees
        | Table::SignedHeads
        | Table::Open => Vec::new(),
        _ => panic!("a deletion removes rows of {table:?}: does an export have them?"),
    }
}

#[test]
fn an_export_has_what_a_deletion_removes() {
    for cluster in [Cluster::of(1), Cluster::with_committee()] {
        let cluster = &mut begun(cluster);
        let attested = "--space board --registrar-key c/operator/registrar.pem";
        cluster.cli_ok("space create board");
        for name in ["ann", "bob", "absent"] {
            cluster.cli_ok(&format!("keygen {name}.pem"));
            cluster.cli_ok(&format!("agent register {name} --key {name}.pem {attested}"));
        }
        cluster.cli_ok("keygen phone.pem");
        cluster.cli_ok(&format!("agent add-key ann --new-key phone.pem {attested}"));
        cluster.cli_ok("propose --open --title Roof --space board");
        for voter in ["ann --key phone.pem", "bob --key bob.pem"] {
            cluster.cli_ok(&format!("vote prop_1 for --reason It-leaks --space board --agent {voter}"));
        }
        assert_eq!(cluster.cli("space delete board").code, Some(1));
        let said = cluster.cli("space delete board --yes").stderr;
        assert!(said.contains("still vote on prop_1"), "{said}");
        assert!(cluster.cli_ok("space list").contains("to be deleted by erasure_1"));
        assert!(cluster.cli_ok("erasure list").contains("space board"));
        cluster.cli_ok("erasure withdraw erasure_1");
        let let_orders_act = |cluster: &mut Cluster| {
            for _ in 0..3 {
                cluster.skip(minutes(8 * 24 * 60));
                cluster.run_for(seconds(5));
            }
        };
        let_orders_act(cluster);
        cluster.cli_ok("draft create --title Cellar --space board --agent bob --key bob.pem");
        cluster.cli_ok("space export board --dir out");
        assert!(is_exported(cluster, "out/drafts", "Cellar"));
        cluster.cli_ok("space record-export board --dir out");
        assert!(cluster.read("out/members.csv").contains(".absent,"));
        assert!(cluster.read("out/decisions.csv").contains("\nprop_1,Roof,approved,"));
        let phone = SecretKey::from_pem(&cluster.read("phone.pem")).unwrap();
        let phone = serde_json::json!(aegis_crypto::Jwk::from(phone.public()));
        assert!(is_exported(cluster, "out", phone["x"].as_str().unwrap()));
        assert!(cluster.cli_ok(VERIFY).contains("verdicts: 1 are signed") || cluster.ids().len() == 1);
        let verdict = "verify out/proposals/prop_1/verdict.json --genesis c/genesis.json --accept-uncertified";
        assert!(cluster.cli_ok(verdict).contains("prop_1 is final: yes, by the members"));

        let before = rows(cluster);
        for (order, removed) in
            [("erasure set-ballot-retention board --days 7", Table::Ballots), ("space delete board", Table::Documents)]
        {
            cluster.cli_ok(order);
            let_orders_act(cluster);
            let after = rows(cluster);
            assert!(after.keys().all(|(table, _)| *table != removed));
            for ((table, _), value) in before.iter().filter(|(key, _)| !after.contains_key(key)) {
                for text in copies(*table, value) {
                    assert!(is_exported(cluster, "out/proposals", &text), "{table:?}: {text}");
                }
            }
        }
    }
}

#[test]
fn an_export_keeps_the_ballots_and_decisions_that_a_restore_loses() {
    for (cluster, voters) in
        [(Cluster::of(1), 2..=5), (Cluster::with_committee(), 2..=3), (Cluster::with_committee(), 2..=5)]
    {
        let cluster = &mut begun(cluster);
        let terms = cluster.propose(1, "Roof");
        cluster.vote(1, &terms, 1, "against").is(201);
        cluster.cli_ok("snapshot save before");
        for voter in voters {
            cluster.vote(1, &terms, voter, "for").is(201);
        }
        cluster.run_for(seconds(3));
        let ballots = cluster.list("/proposals/prop_1/votes", "votes");
        cluster.cli_ok("space export default --dir out");
        let decided = cluster.read("out/decisions.jsonl").lines().count();

        cluster.restore("before");
        let said = cluster.cli("space export default --dir out").stderr;
        assert!(said.contains("the node no longer has"), "{said}");
        for voter in 2..=5 {
            cluster.vote(1, &terms, voter, "against").is(201);
        }
        cluster.run_for(seconds(3));
        cluster.cli_ok("space export default --dir out");
        for ballot in ballots {
            assert!(is_exported(cluster, "out", ballot["signature"].as_str().unwrap()));
        }
        assert_eq!(cluster.read("out/decisions.jsonl").lines().count(), decided + 1);
        cluster.cli_ok(VERIFY);
        cluster.cli_ok("space record-export default --dir out");
    }
}

#[test]
fn a_changed_answer_is_found_without_a_committee() {
    let cluster = &mut begun(Cluster::of(1));
    cluster.decide(1, "Roof");
    cluster.cli_ok("space export default --dir out");
    assert!(cluster.cli_ok(VERIFY).contains("5 have valid signatures"));
    let name = "out/proposals/prop_1/votes.jsonl";
    let votes = cluster.read(name);
    let forged = votes.replacen(r#""vote":"for""#, r#""vote":"against""#, 1);
    let [old, new] = [&votes, &forged].map(|text| Digest::of(text).to_string());
    let manifest = cluster.read("out/SHA256SUMS").replace(&old, &new);
    fs::write(cluster.world.path(name), forged).unwrap();
    fs::write(cluster.world.path("out/SHA256SUMS"), manifest).unwrap();
    let refused = cluster.cli(VERIFY);
    assert!(refused.code == Some(5) && refused.stderr.contains("signed something else"), "{refused:?}");
}

#[test]
fn every_proof_verifies_after_appeals_and_a_restore() {
    let cluster = &mut begun(Cluster::with_committee());
    let decided = cluster.decide(1, "Roof");
    cluster.certificate(1, &decided);
    for (agent, decision) in [(1, "Trivial"), (2, "--revote Rushed")] {
        act_as(cluster, agent, &format!("proposal appeal create {decided} Unheard"));
        cluster.cli_ok(&format!("proposal appeal decide {decided} {decision}"));
    }
    assert_eq!(cluster.get(1, "/proposals/prop_1/appeals").is(200)["dismissed"][0]["decision"]["reason"], "Trivial");
    cluster.cli_ok("snapshot save before");
    cluster.restore("before");
    let terms = cluster.ballot(1, &decided);
    cluster.approve(1, &terms);
    cluster.shown(1, "/proposals/prop_1", |it| it["round"] == 2 && it["certified"] == true);
    let votes = cluster.list("/proposals/prop_1/votes", "votes");
    assert_eq!(votes.len(), 10);
    for vote in votes {
        cluster.get(1, &format!("/votes/{}/proof", vote["vote_id"].as_str().unwrap())).is(200);
    }
    cluster.cli_ok("space export default --dir out");
    cluster.cli_ok(VERIFY);
}
