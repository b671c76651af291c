//! The parts of the API's answers that a model reads, without signatures, keys or digests.

use aegis_answers::agents::Agent;
use aegis_answers::approvals::ApprovalDetails;
use aegis_answers::proposals::Proposal;
use aegis_answers::votes::VoteEntry;
use aegis_answers::{Time, exact_json};
use aegis_explain::{ElectionOutcome, SECRET_VOTE};
use aegis_language::Text;
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{AgentId, Standing};
use serde_json::{Map, Value, json, to_string};

/// Returns the fields of an object, except those that are empty.
pub(super) fn filled(object: Value) -> Map<String, Value> {
    let Value::Object(mut fields) = object else {
        return Map::new();
    };
    fields.retain(|_, value| match value {
        Value::Null => false,
        Value::String(text) => !text.is_empty(),
        Value::Array(items) => !items.is_empty(),
        Value::Object(members) => !members.is_empty(),
        Value::Bool(_) | Value::Number(_) => true,
    });
    fields
}

/// An agent in a list.
pub(super) fn agent(agent: &Agent) -> Map<String, Value> {
    filled(json!({
        "id": agent.agent_id,
        "name": agent.name,
        "type": agent.r#type,
        "status": Some(&agent.status).filter(|status| **status != Standing::Active),
        "attested": (!agent.attested).then_some(false),
    }))
}

/// An agent by itself.
pub(super) fn whole_agent(agent: &Agent) -> Map<String, Value> {
    filled(json!({
        "id": agent.agent_id,
        "name": agent.name,
        "type": agent.r#type,
        "status": agent.status,
        "role": agent.role,
        "groups": agent.groups,
        "attested": agent.attested,
        "reputation": agent.reputation,
    }))
}

/// A proposal in a list.
pub(super) fn proposal(proposal: &Proposal) -> Map<String, Value> {
    let state = &proposal.state;
    let is_open = state.outcome.is_none();
    let votes = match (state.hidden, &proposal.options) {
        (true, _) => {
            json!({"total": state.votes.total, "answers": "hidden until voting has ended"})
        }
        (false, None) => json!(state.votes),
        (false, Some(_)) => Value::Null,
    };
    filled(json!({
        "id": proposal.proposal_id,
        "title": proposal.title,
        "status": proposal.status,
        "author": proposal.author,
        "winner": state.winner,
        "elected": (state.seats() > 1).then_some(&state.elected),
        "tied": state.tied,
        "result": ElectionOutcome::of(proposal).map(|outcome| Text::paragraph(outcome.sentences())),
        "passing_since": state.passing_since.filter(|_| is_open),
        "opens_at": state.opens_at.filter(|_| is_open),
        "until": state.voting_deadline.filter(|_| is_open),
        "ballots": state.secret.then_some(SECRET_VOTE),
        "votes": votes,
    }))
}

/// A proposal by itself, with the votes of its present round.
pub(super) fn whole_proposal(
    whole: &Proposal,
    votes: &[VoteEntry],
    more_votes: bool,
) -> serde_json::Result<Map<String, Value>> {
    let state = &whole.state;
    let mut shown = proposal(whole);
    shown.append(&mut filled(json!({
        "description": Some(&whole.description).filter(|text| **text != whole.title),
        "type": whole.r#type,
        "content": exact_json(whole.content.get())?,
        "options": whole.options,
        "budget": whole.budget,
        "method": whole.method,
        "counting": filled(json!(state.counting)),
        "action": whole.action,
        "target": whole.target,
        "justification": whole.justification,
        "evidence": exact_json(&to_string(&whole.evidence)?)?,
        "impact": exact_json(&to_string(&whole.impact)?)?,
        "outcome": state.outcome,
        "round": state.round,
        "may_vote": state.electorate_size,
        "author_chose_electors": whole.electorate.is_some().then_some(true),
        "more_have_voted": more_votes.then_some(true),
    })));
    let votes = votes.iter().filter(|vote| vote.round == state.round);
    shown.insert("voted".to_owned(), votes.map(vote).collect());
    Ok(shown)
}

fn vote(vote: &VoteEntry) -> Map<String, Value> {
    let answers = [json!(vote.vote), json!(vote.approvals), json!(vote.ranking), json!(vote.allocation)];
    let answer = answers.into_iter().find(|answer| !answer.is_null());
    filled(json!({"voter": vote.voter, "answer": answer, "reason": vote.justification}))
}

/// The action of an approval. A number that JSON readers would round is a string.
pub(super) fn action(approval: &ApprovalDetails) -> Value {
    let fields = approval.action_fields();
    fields.map_or_else(|_| approval.action.get().into(), Value::Object)
}

/// An approval, with who has answered and why.
pub(super) fn approval(approval: &ApprovalDetails) -> Value {
    let answered = |ids: &[AgentId]| -> Vec<Value> {
        let ids = ids.iter();
        ids.map(|id| Value::Object(filled(json!({"id": id, "reason": approval.reasons.get(id)})))).collect()
    };
    let shown = json!({
        "id": approval.approval_id,
        "status": approval.status,
        "title": approval.title,
        "reason": approval.description,
        "requester": approval.requester,
        "requester_removed": approval.requester_removed.then_some(true),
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
