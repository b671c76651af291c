//! Compares the answers of a released version with today's. Every field must still exist with the same value; there
//! may be new fields.
//!
//! Some fields change as time passes; [`TIME`] lists them all.

use serde_json::{Value, json};

/// How a field may change, and the paths of the fields that may change in this way. `**` matches any part of a path.
pub type AllowedChange = (AllowedDifference, &'static [&'static str]);

pub enum AllowedDifference {
    /// Any value is allowed if the function returns true for the earlier value.
    From(fn(&Value) -> bool),
    /// The field may have a value for which the function returns true.
    To(fn(&Value) -> bool),
    /// The field may be missing.
    Gone,
    /// A list may have more items at its end.
    Appended,
    /// A list may have more items at its beginning.
    Prepended,
}

/// The fields that change while the cluster runs.
pub const TIME: &[AllowedChange] = &[
    // A proposal that was open closes at its deadline, and an approved one is carried out.
    (AllowedDifference::From(is_on_its_way), &["proposals/**/status"]),
    // Open proposals close, and approved ones are executed.
    (
        AllowedDifference::From(|then| then.is_null() || then == false),
        &[
            "proposals/**/certified",
            "proposals/**/closed_at",
            "proposals/**/executed_at",
            "proposals/**/outcome",
            "proposals/**/winner",
        ],
    ),
    // Less time is left until the end of a meeting.
    (AllowedDifference::From(Value::is_u64), &["meetings/**/unnoticed_vote_max_s"]),
    // A closed vote adds a round, and a decision.
    (AllowedDifference::Appended, &["proposals/**/rounds"]),
    // The newest decision is the first in its list.
    (AllowedDifference::Prepended, &["decisions/decisions"]),
    // The audit log grows.
    (AllowedDifference::Appended, &["audit/entries"]),
    // These describe the end of the audit log. Its entries are compared above.
    (AllowedDifference::From(|_| true), &["audit/verify/entries", "audit/verify/head"]),
    // Closed votes change the reputation of agents.
    (
        AllowedDifference::From(|_| true),
        &["agents/**/accuracy", "agents/**/behaviour", "agents/**/reputation", "analysis/summary/health/reputation/**"],
    ),
    // The analysis includes newly closed votes.
    (
        AllowedDifference::From(|_| true),
        &[
            "analysis/agreement/**",
            "analysis/summary/clusters/**",
            "analysis/summary/conflicts/**",
            "analysis/summary/deadlocks/**",
            "analysis/summary/lateness/**",
            "analysis/summary/open_ms_median",
            "analysis/summary/text",
            "analysis/summary/turnout/**",
        ],
    ),
    // The committee certifies closed votes, and may have another primary.
    (
        AllowedDifference::From(|_| true),
        &[
            "committee/certified_through",
            "committee/changing_view",
            "committee/joint_keys/**",
            "committee/members/**/committed",
            "committee/members/**/node",
            "committee/primary",
            "committee/stable_checkpoint",
            "committee/view",
            "committee/watermarks/**",
            "status/committee/certified",
            "status/committee/primary",
            "status/committee/silent_seats",
            "status/committee/uncertified",
            "status/committee/view",
        ],
    ),
    // The present state of the node.
    (
        AllowedDifference::From(|_| true),
        &[
            "status/alarms",
            "status/applied_index",
            "status/backup/saved_at",
            "status/committed_index",
            "status/free_bytes",
            "status/last_index",
            "status/leader",
            "status/ledger_time",
            "status/level/kept_back",
            "status/level/known",
            "status/level/rises_in_s",
            "status/members/**/lag",
            "status/members/**/last_contact_ms",
            "status/members/**/state",
            "status/proposals/**",
            "status/role",
            "status/term",
            "status/version",
        ],
    ),
];

/// Old data rises to level 9 before it is served.
pub const RAISE: &[AllowedChange] = &[
    (AllowedDifference::To(|now| now == 9), &["status/level/number"]),
    // These policies have newer defaults at that level.
    (AllowedDifference::Appended, &["status/level/older_policies"]),
];

/// Version 0.5.0 counted abstentions in a majority of those present, but said that it did not.
pub const CORRECTED: &[AllowedChange] = &[(
    AllowedDifference::To(|now| now == true),
    &["proposals/prop_44/results/abstain_in_threshold", "proposals/prop_45/results/abstain_in_threshold"],
)];

/// The fields that a restore changes as well. The restored cluster has a new incarnation, and one member at first.
/// The waiting time of the deciders' new keys begins again.
pub const RESTORE: &[AllowedChange] = &[(
    AllowedDifference::From(|_| true),
    &["status/deciders/new_keys/**/counts_from", "status/incarnation", "status/members"],
)];

/// The fields that a restore changes in the data of the fourth release.
pub const RESTORE_OF_FOURTH: &[AllowedChange] = &[
    // The majority of the standing vote must last anew, since ballots may be lost.
    (
        AllowedDifference::To(Value::is_string),
        &["proposals/prop_31/passing_since", "proposals/proposals/**/passing_since"],
    ),
    // A snapshot has no shares, so the open secret vote must be repeated, and the signer loses its key.
    (AllowedDifference::To(|now| now == "void"), &["proposals/prop_27/secret_round/stage"]),
    (AllowedDifference::To(|now| now == "restore"), &["proposals/prop_27/secret_round/repeated"]),
    (
        AllowedDifference::To(|now| now.as_array().is_some_and(Vec::is_empty)),
        &["proposals/prop_27/secret_round/without_share", "signers/deploy/jwks/keys"],
    ),
    (AllowedDifference::To(Value::is_null), &["signers/deploy/joint_key", "signers/deploy/public_key"]),
    (AllowedDifference::Gone, &["committee/joint_keys/has_signing_key"]),
];

/// The fields that a restore also changes in the data of the fifth release, and of later ones.
pub const RESTORE_OF_FIFTH: &[AllowedChange] = &[
    // Deletions wait for seven days again.
    (
        AllowedDifference::To(Value::is_string),
        &["erasures/erasures/0/due_at", "erasures/erasures/1/due_at", "spaces/cellar/deletion/due_at"],
    ),
    // Only node 1 is restored.
    (AllowedDifference::To(|now| *now == json!([2, 3, 4])), &["status/removed_members"]),
    // The second signer loses its key too.
    (AllowedDifference::To(Value::is_null), &["signers/jump/joint_key", "signers/jump/public_key"]),
];

/// The fields that a restore also changes in the data of the eighth release, and of later ones.
pub const RESTORE_OF_EIGHTH: &[AllowedChange] = &[
    (AllowedDifference::To(|now| now != 0 && now != "0"), &["parameters/**/incarnation", "verdicts/incarnation"]),
    // This appeal window begins again.
    (AllowedDifference::To(Value::is_string), &["proposals/prop_62/results/final_at"]),
    // The new node has no backup yet.
    (AllowedDifference::Gone, &["status/backup"]),
];

/// From level 3 on, the ledger deletes the removed guests of a removed host. The data of level 2 has two.
pub fn drop_removed_guests(answer: &mut Value) {
    if let Some(Value::Array(agents)) = answer.get_mut("agents") {
        agents.retain(|it| {
            !(it["status"] == "removed" && it["agent_id"].as_str().unwrap().starts_with("import-103f0e74:"))
        });
    }
}

/// Version 0.7.0 had a second list for the policy of panels. Today, one list has all policies by their names.
pub fn join_policies(answer: &mut Value) {
    if let Some(Value::Array(more)) = answer.as_object_mut().and_then(|it| it.remove("record_policies")) {
        let policies = answer["policies"].as_array_mut().unwrap();
        policies.extend(more);
        policies.sort_by_key(|policy| policy["name"].to_string());
    }
}

/// Returns true if a proposal with this status can get another one without anybody's action.
fn is_on_its_way(status: &Value) -> bool {
    let moving = ["draft", "review", "voting", "approved", "implementation", "executed", "monitoring"];
    moving.iter().any(|moving| status == moving)
}

/// Returns a line for each field that is missing or has another value, unless `changes` allows the change.
pub fn lost(path: &str, then: &Value, now: &Value, changes: &[&[AllowedChange]]) -> Vec<String> {
    let how = allowed(path, changes);
    match (then, now, how) {
        (Value::Object(then), Value::Object(now), _) => then
            .iter()
            .flat_map(|(name, then)| {
                let path = format!("{path}/{name}");
                match (now.get(name), allowed(&path, changes)) {
                    (Some(now), _) => lost(&path, then, now, changes),
                    (None, Some(AllowedDifference::Gone)) => Vec::new(),
                    (None, _) => vec![format!("{path} is gone")],
                }
            })
            .collect(),
        (_, _, Some(AllowedDifference::From(holds))) if holds(then) => Vec::new(),
        (_, _, Some(AllowedDifference::To(holds))) if holds(now) => Vec::new(),
        (Value::Array(then), Value::Array(now), _) => {
            let more = now.len().checked_sub(then.len());
            let skipped = match (more, how) {
                (Some(0), _) | (Some(_), Some(AllowedDifference::Appended)) => 0,
                (Some(more), Some(AllowedDifference::Prepended)) => more,
                _ => return vec![format!("{path} had {} items: {now:?}", then.len())],
            };
            let pairs = then.iter().zip(&now[skipped..]).enumerate();
            pairs.flat_map(|(at, (then, now))| lost(&format!("{path}/{at}"), then, now, changes)).collect()
        }
        _ if then == now => Vec::new(),
        _ => vec![format!("{path} was {then} and is {now}")],
    }
}

/// Returns the first of the `changes` that applies to a field.
fn allowed<'a>(path: &str, changes: &[&'a [AllowedChange]]) -> Option<&'a AllowedDifference> {
    let mut changes = changes.iter().copied().flatten();
    let change = changes.find(|(_, members)| members.iter().any(|member| covers(member, path)));
    change.map(|(how, _)| how)
}

/// Whether the path of a field matches an entry of an [`AllowedChange`].
fn covers(entry: &str, path: &str) -> bool {
    match entry.split_once("**") {
        Some((begin, end)) => path.starts_with(begin) && path.ends_with(end),
        None => entry == path,
    }
}

#[test]
fn only_fields_that_change_with_time_may_differ() {
    let then = json!({"proposals": [
        {"status": "voting", "outcome": null, "votes": {"for": 1}},
        {"status": "rejected", "outcome": "rejected", "votes": {"for": 2}},
    ]});
    let with = |pointer: &str, value: Value| {
        let mut now = then.clone();
        *now.pointer_mut(pointer).unwrap() = value;
        lost("proposals", &then, &now, &[TIME])
    };
    let nothing: [&str; 0] = [];
    assert_eq!(with("/proposals/0/status", json!("approved")), nothing);
    assert_eq!(with("/proposals/0/outcome", json!("approved")), nothing);
    assert_eq!(with("/proposals/0/votes", json!({"for": 1, "new": 0})), nothing);
    for (pointer, value, expected) in [
        ("/proposals/1/status", json!("voting"), "/1/status was \"rejected\" and is \"voting\""),
        ("/proposals/1/outcome", json!(null), "/1/outcome was \"rejected\" and is null"),
        ("/proposals/0/votes/for", json!(2), "/0/votes/for was 1 and is 2"),
        ("/proposals/1/votes", json!({}), "/1/votes/for is gone"),
        ("/proposals", json!([]), " had 2 items: []"),
    ] {
        assert_eq!(with(pointer, value), [format!("proposals/proposals{expected}")]);
    }
}
