//! Answers of the API for tests.

use aegis_answers::proposals::Proposal;
use aegis_crypto::Digest;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

/// Returns an open proposal with some fields changed.
pub(super) fn proposal(changes: &Value) -> Proposal {
    let body = json!({
        "proposal_id": "prop_7", "status": "voting", "author": "ann", "created_at": "2026-12-31T00:00:00Z",
        "digest": Digest::ZERO, "title": "Tea", "description": "", "type": "decision", "content": {},
        "category": "standard", "method": "simple_majority", "policy": {"name": "standard", "version": 1},
        "round": 1, "electorate_size": 10, "voting_deadline": "2027-01-02T00:00:00Z",
        "votes": {"for": 0, "against": 0, "abstain": 0, "total": 0}, "certified": false,
    });
    changed(body, changes)
}

/// Reads an answer with some fields changed.
pub(super) fn changed<A: DeserializeOwned>(mut body: Value, changes: &Value) -> A {
    merge(&mut body, changes);
    serde_json::from_str(&body.to_string()).unwrap()
}

fn merge(into: &mut Value, changes: &Value) {
    match (into, changes) {
        (Value::Object(into), Value::Object(changes)) => {
            for (name, change) in changes {
                merge(into.entry(name).or_insert(Value::Null), change);
            }
        }
        (into, change) => *into = change.clone(),
    }
}
