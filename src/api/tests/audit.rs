//! The audit log and its proofs over HTTP.

use aegis_crypto::Digest;
use aegis_crypto::merkle::{leaf_hash, verify_consistency, verify_inclusion};
use aegis_ledger::Table;
use serde_json::{Value, json};

use crate::support::world::*;
use crate::votes::walk;

async fn world_with_history() -> ApiWorld {
    let world = ApiWorld::with_agents(2).await;
    for _ in 0..3 {
        let proposal = world.propose().await;
        world.cast(1, &proposal, "for").await;
        world.cast(2, &proposal, "against").await;
    }
    world
}

#[tokio::test]
async fn audit_entries_are_paged_by_cursor_or_number() {
    let world = world_with_history().await;
    let walked = walk(&world, "/audit?limit=4", "entries", 4).await;
    // There is one entry for each command and one for each closing.
    assert_eq!(walked.len(), 2 + 3 * 4);
    for (seq, pair) in walked.windows(2).enumerate() {
        assert_eq!(pair[0]["seq"], seq);
        assert_eq!(pair[1]["previous"], pair[0]["hash"]);
    }
    assert_eq!(walked[0]["previous"], "0".repeat(64));
    let command = &walked[1];
    assert_eq!(command["kind"], "register_agents");
    assert_eq!(command["principal"], "administrator");
    assert_eq!(command["outcome"], "ok");
    let from = world.read("/audit?from=5&limit=2").await;
    assert_eq!(from["entries"], json!(walked[5..7]));
    let rest = world.read("/audit?from=5").await;
    assert_eq!((&rest["entries"], &rest["next_cursor"]), (&json!(walked[5..]), &json!(null)));
    let cursor = from["next_cursor"].as_str().unwrap();
    let both = world.get(&format!("/audit?from=1&cursor={cursor}")).send().await;
    both.problem(400, "invalid_query");
}

#[tokio::test]
async fn verification_finds_a_changed_entry() {
    let world = world_with_history().await;
    let verdict = world.read("/audit/verify").await;
    let head = world.read("/audit?from=13").await["entries"][0]["hash"].clone();
    assert_eq!(verdict, json!({"valid": true, "entries": 14, "head": head}));
    world.node.state.lock().unwrap().tables.alter(Table::Audit, &4_u64.to_be_bytes(), |entry| {
        // A byte in the digest of the command.
        let offset = entry.len() - 70;
        entry[offset] ^= 1;
    });
    let verdict = world.read("/audit/verify").await;
    assert_eq!(verdict["valid"], false);
    assert_eq!(verdict["entries"], 4);
    assert!(verdict["fault"].as_str().unwrap().contains("entry 4"), "{verdict}");
}

#[tokio::test]
async fn an_export_has_one_line_for_each_entry() {
    let world = ApiWorld::with_agents(1).await;
    let proposal = world.propose().await;
    world.cast(1, &proposal, "for").await;
    for _ in 0..1_200 {
        world.node.apply(aegis_ledger::Entry {
            principal: aegis_ledger::Principal::System,
            request: None,
            command: aegis_ledger::Command::Tick,
        });
    }
    let export = world.get("/audit/export").token(ADMIN).send().await;
    assert_eq!(export.header("content-type"), "application/x-ndjson");
    let text = String::from_utf8(export.body.to_vec()).unwrap();
    let entries: Vec<Value> = text.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!(entries.len(), 1_205);
    assert_eq!(entries[1_204]["hash"], world.read("/audit/verify").await["head"]);
    let walked = walk(&world, "/audit?limit=1000", "entries", 1_000).await;
    assert_eq!(entries, walked);
}

fn digest(value: &Value) -> Digest {
    serde_json::from_value(value.clone()).unwrap()
}

fn digests(value: &Value) -> Vec<Digest> {
    serde_json::from_value(value.clone()).unwrap()
}

/// Checks the proofs for the transparency log at each size: that it contains each entry, and that it only grew until
/// each later size. Does this with and without a committee.
#[tokio::test]
async fn inclusion_and_consistency_proofs_are_valid() {
    let world = world_with_history().await;
    let entries = walk(&world, "/audit?limit=1000", "entries", 1_000).await;
    let mut roots = vec![Digest::of([])];
    for size in 1..=14 {
        for entry in 0..size {
            let path = format!("/audit/proof?entry={entry}&size={size}");
            let proof = world.read(&path).await;
            let hash = digest(&entries[usize::try_from(entry).unwrap()]["hash"]);
            let leaf = leaf_hash(hash.as_bytes());
            assert_eq!(digest(&proof["leaf_hash"]), leaf);
            let (nodes, root) = (digests(&proof["proof"]), digest(&proof["root"]));
            verify_inclusion(&leaf, entry, size, &nodes, &root).unwrap();
            assert_eq!((&proof["entry"], &proof["size"]), (&json!(entry), &json!(size)));
            if entry == 0 {
                roots.push(root);
            }
            assert_eq!(roots.last(), Some(&root));
        }
    }
    for (to, new) in (0..).zip(&roots) {
        for (from, old) in (0..=to).zip(&roots) {
            let path = format!("/audit/consistency?from={from}&to={to}");
            let proof = world.read(&path).await;
            assert_eq!((digest(&proof["from_root"]), digest(&proof["to_root"])), (*old, *new));
            verify_consistency(from, old, to, new, &digests(&proof["proof"])).unwrap();
        }
    }
    // Without `size`, the tree of all entries is used.
    let newest = world.read("/audit/proof?entry=4&size=14").await;
    assert_eq!(world.read("/audit/proof?entry=4").await, newest);
    let newest = world.read("/audit/consistency?from=5&to=14").await;
    assert_eq!(world.read("/audit/consistency?from=5").await, newest);
}

#[tokio::test]
async fn proofs_outside_the_tree_are_refused() {
    let world = world_with_history().await;
    for (path, expected) in [
        ("/audit/proof?entry=14", "0 to 13"),
        ("/audit/proof?entry=5&size=5", "0 to 4"),
        ("/audit/proof?entry=0&size=15", "0 to 14"),
        ("/audit/proof?entry=0&size=0", "a log with 0 entries"),
        ("/audit/proof?entry=18446744073709551615", "0 to 13"),
        ("/audit/proof?entry=0&size=18446744073709551615", "0 to 14"),
        ("/audit/consistency?from=15", "0 to 14"),
        ("/audit/consistency?from=6&to=5", "0 to 5"),
        ("/audit/consistency?from=0&to=15", "0 to 14"),
    ] {
        let refused = world.get(path).send().await;
        let detail = refused.problem(422, "out_of_range");
        assert!(detail.contains(expected), "{path}: {detail}");
        assert_eq!(refused.index(), world.node.index());
    }
    for (path, expected) in [
        ("/audit/proof", "`entry` is missing"),
        ("/audit/proof?size=3", "`entry` is missing"),
        ("/audit/proof?entry=", "`entry` is missing"),
        ("/audit/proof?entry=-1", "`entry` is `-1`"),
        ("/audit/proof?entry=1e2", "`entry` is `1e2`"),
        ("/audit/proof?entry=18446744073709551616", "not the number"),
        ("/audit/proof?entry=1&entry=2", "given twice"),
        ("/audit/proof?entry=1&to=2", "not a parameter"),
        ("/audit/consistency?to=5", "`from` is missing"),
        ("/audit/consistency?from=0&to=x", "`to` is `x`"),
        ("/audit/consistency?from=0&size=1", "not a parameter"),
    ] {
        let detail = world.get(path).send().await.problem(400, "invalid_query");
        assert!(detail.contains(expected), "{path}: {detail}");
    }
}
