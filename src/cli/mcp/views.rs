//! The parts of the API's answers that a model reads, without signatures, keys or digests.

use aegis_answers::Time;
use aegis_answers::approvals::ApprovalDetails;
use aegis_explain::SECRET_VOTE;
use aegis_ledger::AgentId;
use aegis_ledger::query::ApprovalStatus;
use serde_json::{Map, Value, json};

/// Copies the named fields of an object, except those that are empty. The name `id=agent_id` renames `agent_id` to
/// `id`.
fn pick(object: &Value, names: &[&str]) -> Map<String, Value> {
    let mut picked = Map::new();
    for name in names {
        let (shown, name) = name.split_once('=').unwrap_or((name, name));
        let value = &object[name];
        let is_empty = match value {
            Value::Null => true,
            Value::String(text) => text.is_empty(),
            Value::Array(items) => items.is_empty(),
            Value::Object(members) => members.is_empty(),
            Value::Bool(_) | Value::Number(_) => false,
        };
        if !is_empty {
            picked.insert(shown.to_owned(), value.clone());
        }
    }
    picked
}

/// An agent in a list.
pub(super) fn agent(agent: &Value) -> Value {
    let mut shown = pick(agent, &["id=agent_id", "name", "type"]);
    if agent["status"] != "active" {
        shown.insert("status".to_owned(), agent["status"].clone());
    }
    if agent["attested"] == false {
        shown.insert("attested".to_owned(), false.into());
    }
    Value::Object(shown)
}

/// An agent by itself.
pub(super) fn whole_agent(agent: &Value) -> Value {
    let names = [
        "id=agent_id",
        "name",
        "type",
        "status",
        "role",
        "groups",
        "attested",
        "reputation",
    ];
    Value::Object(pick(agent, &names))
}

/// A proposal in a list.
pub(super) fn proposal(proposal: &Value) -> Value {
    let is_open = proposal["outcome"].is_null();
    let mut shown = pick(
        proposal,
        &["id=proposal_id", "title", "status", "author", "winner"],
    );
    if is_open {
        shown.append(&mut pick(proposal, &["opens_at", "until=voting_deadline"]));
    }
    if proposal["secret"] == true {
        shown.insert("ballots".to_owned(), json!(SECRET_VOTE));
    }
    if proposal["hidden"] == true {
        let voted = &proposal["votes"]["total"];
        let votes = json!({"total": voted, "answers": "hidden until voting has ended"});
        shown.insert("votes".to_owned(), votes);
    } else if proposal["options"].is_null() {
        shown.append(&mut pick(proposal, &["votes"]));
    }
    Value::Object(shown)
}

/// A proposal by itself, with the votes of its present round.
pub(super) fn whole_proposal(document: &Value, votes: &[Value], more_votes: bool) -> Value {
    let names = [
        "description",
        "type",
        "content",
        "options",
        "budget",
        "method",
        "action",
        "target",
        "justification",
        "evidence",
        "impact",
        "outcome",
        "round",
        "may_vote=electorate_size",
    ];
    let Value::Object(mut shown) = proposal(document) else {
        return Value::Null;
    };
    shown.append(&mut pick(document, &names));
    if !document["electorate"].is_null() {
        shown.insert("author_chose_electors".to_owned(), true.into());
    }
    if shown.get("description") == shown.get("title") {
        shown.remove("description");
    }
    let votes = votes
        .iter()
        .filter(|vote| vote["round"] == document["round"]);
    let votes: Vec<_> = votes.map(vote).collect();
    shown.insert("voted".to_owned(), votes.into());
    if more_votes {
        shown.insert("more_have_voted".to_owned(), true.into());
    }
    Value::Object(shown)
}

fn vote(vote: &Value) -> Value {
    let names = [
        "voter",
        "answer=vote",
        "answer=approvals",
        "answer=ranking",
        "answer=allocation",
        "reason=justification",
    ];
    Value::Object(pick(vote, &names))
}

/// The action of an approval. It is a string with the exact text if a number in it is too large to parse.
pub(super) fn action(approval: &ApprovalDetails) -> Value {
    let fields = approval.action_fields();
    fields.map_or_else(|_| approval.action.get().into(), Value::Object)
}

/// An approval, with who has answered and why.
pub(super) fn approval(approval: &ApprovalDetails) -> Value {
    let answered = |ids: &[AgentId]| -> Vec<Value> {
        let ids = ids.iter();
        ids.map(|id| {
            Value::Object(pick(
                &json!({"id": id, "reason": approval.reasons.get(id)}),
                &["id", "reason"],
            ))
        })
        .collect()
    };
    let shown = json!({
        "id": approval.approval_id,
        "status": approval.status,
        "title": approval.title,
        "reason": approval.description,
        "requester": approval.requester,
        "action": action(approval),
        "need": approval.need,
        "approved_by": answered(&approval.approved_by),
        "refused_by": answered(&approval.refused_by),
        "awaits": approval.awaits,
        "until": approval.until.timestamp(),
        "use_until": approval.use_until.map(Time::timestamp),
    });
    let Value::Object(mut shown) = shown else {
        return Value::Null;
    };
    // The action is shown even if it is empty.
    let is_pending = approval.status == ApprovalStatus::Pending;
    shown.retain(|name, value| match name.as_str() {
        "awaits" | "until" => is_pending,
        "use_until" => !value.is_null(),
        "reason" | "approved_by" | "refused_by" => *value != "" && *value != json!([]),
        _ => true,
    });
    Value::Object(shown)
}
