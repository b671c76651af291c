//! A request for approval, with exactly the action that is to be approved.

use aegis_answers::approvals::{self, ApprovalDetails};
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{AgentId, Lapse, NamedRule, ProposalNo};
use askama::Template;
use jiff::Timestamp;
use serde_json::{Map, Value};

use super::proposal::{SignedTexts, signed_members};
use crate::api::{Api, ApiError, read};
use crate::moment::{Moment, time_left};
use crate::page::{HtmlPage, Shell};
use crate::scripts::Script;

/// The most important fields of an action. The page shows them before all others, in this order.
const FIRST: [&str; 5] = ["program", "arguments", "folder", "machine", "user"];
/// The long and less important fields of an action, which the page shows last.
const LAST: [&str; 2] = ["environment", "PATH"];

#[derive(Template)]
#[template(path = "approval.html")]
struct ApprovalPage {
    shell: Shell,
    id: ProposalNo,
    title: String,
    description: String,
    requester: String,
    mark: &'static str,
    state: &'static str,
    progress: String,
    until: Option<(Moment, String)>,
    use_until: Option<Moment>,
    rule: Option<NamedRule>,
    action: Vec<(String, String)>,
    people: Vec<ApproverRow>,
    is_pending: bool,
    /// The reader's own answer, or why the reader is not asked.
    own_answer: Option<OwnAnswer>,
    can_approve: bool,
    can_refuse: bool,
    /// The members of the document that approvers sign.
    signed: Vec<(String, String)>,
    /// The voting digest, which identifies the document and the terms.
    digest: String,
}

struct OwnAnswer {
    heading: &'static str,
    detail: String,
}

struct ApproverRow {
    name: String,
    mark: &'static str,
    answer: String,
    reason: Option<String>,
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    id: ProposalNo,
) -> Result<HtmlPage, ApiError> {
    let approval = read(api, approvals::READ.of(id)).await?;
    let action = approval.action_fields();
    let action =
        action.map_err(|error| ApiError::unreadable("the action of an approval", &error))?;
    let now = Timestamp::now();
    let is_pending = approval.status == ApprovalStatus::Pending;
    let (mark, state) = match approval.status.known() {
        Some(ApprovalStatus::Pending) => ("is off", "Waits for answers"),
        Some(ApprovalStatus::Approved) => ("is", "Approved, and not used yet"),
        Some(ApprovalStatus::Used) => ("is", "Approved and used"),
        _ if approval.withdrawn => ("is no", "Withdrawn before it was used"),
        _ => ("is no", "Not approved"),
    };
    let approved = approval.valid_approvals();
    let reader = shell.reader.as_deref();
    let is_among =
        |ids: &[AgentId]| reader.is_some_and(|reader| ids.iter().any(|id| id.as_str() == reader));
    let can_approve = is_pending && is_among(&approval.awaits);
    let can_refuse = is_pending && (can_approve || is_among(&approval.approved_by));
    let voting = match can_refuse {
        true => Some(SignedTexts::read(api, id, false).await?),
        false => None,
    };
    let (signed, digest) = match &voting {
        Some(voting) => (
            signed_members(voting, &["title", "description"])?,
            voting.digest(),
        ),
        None => Default::default(),
    };
    let script = match can_refuse && !shell.signs {
        true => Script::Voting,
        false => Script::Reading,
    };
    let own_answer = reader.and_then(|reader| own_answer(&approval, reader));
    let until = approval.until.timestamp();
    let page = ApprovalPage {
        people: people(&approval),
        action: fields(&action),
        mark,
        state,
        progress: format!("{approved} of {} approvals so far.", approval.need),
        until: is_pending.then(|| (Moment(until), time_left(until, now))),
        use_until: approval.use_until.map(Moment::from),
        rule: approval.rule.map(NamedRule::from),
        id,
        title: approval.title,
        description: approval.description,
        requester: approval.requester,
        is_pending,
        own_answer,
        can_approve,
        can_refuse,
        signed,
        digest,
        shell,
    };
    Ok(HtmlPage::render(200, &page, script, None))
}

/// Says what the reader has answered, and what that means.
fn own_answer(approval: &ApprovalDetails, reader: &str) -> Option<OwnAnswer> {
    let is_among = |ids: &[AgentId]| ids.iter().any(|id| id.as_str() == reader);
    let approved = approval.valid_approvals();
    let missing = usize::try_from(approval.need)
        .unwrap_or(usize::MAX)
        .saturating_sub(approved);
    if is_among(&approval.refused_by) {
        return Some(OwnAnswer {
            heading: "You have refused",
            detail: "That is final.".to_owned(),
        });
    }
    if is_among(&approval.approved_by) {
        return Some(OwnAnswer {
            heading: "You have approved",
            detail: match missing {
                _ if approval.status != ApprovalStatus::Pending => String::new(),
                0 => "Enough people have approved.".to_owned(),
                1 => "One more person has to approve. Until then you can take it back.".to_owned(),
                more => {
                    format!("{more} more people have to approve. Until then you can take it back.")
                }
            },
        });
    }
    (approval.requester == reader && approval.status == ApprovalStatus::Pending).then(|| {
        OwnAnswer {
            heading: "You asked for this",
            detail: "Others decide.".to_owned(),
        }
    })
}

fn people(approval: &ApprovalDetails) -> Vec<ApproverRow> {
    let answers = [
        (&approval.approved_by, "is", "approved"),
        (&approval.refused_by, "is no", "refused"),
        (&approval.awaits, "is off", "has not answered"),
    ];
    let people = answers.into_iter().flat_map(|(ids, mark, answer)| {
        ids.iter().map(move |id| ApproverRow {
            name: id.to_string(),
            mark,
            answer: match approval.lapsed.get(id) {
                None => answer.to_owned(),
                Some(lapse) => format!(
                    "{answer}, which does not count: {}",
                    why_lapsed(lapse.known())
                ),
            },
            reason: approval.reasons.get(id).cloned(),
        })
    });
    people.collect()
}

/// Explains why an approval no longer counts.
fn why_lapsed(lapse: Option<Lapse>) -> &'static str {
    match lapse {
        Some(Lapse::Removed) => "the agent was removed",
        Some(Lapse::Suspended) => "the agent is suspended",
        Some(Lapse::Reader) => "the agent is only a reader now",
        Some(Lapse::LeftGroup) => "the agent has left the groups of the rule",
        Some(Lapse::KeyEnded) => "the key that signed has ended",
        None => "its reason has a newer version",
    }
}

/// The fields of an action, the most important ones first.
fn fields(action: &Map<String, Value>) -> Vec<(String, String)> {
    let rank = |name: &str| match FIRST.iter().position(|first| *first == name) {
        Some(rank) => rank,
        None if LAST.contains(&name) => usize::MAX,
        None => FIRST.len(),
    };
    let mut fields: Vec<_> = action.iter().collect();
    fields.sort_by_key(|(name, _)| rank(name));
    let fields = fields.into_iter();
    fields
        .map(|(name, value)| (name.clone(), written(value)))
        .collect()
}

/// Writes a value without quotes if it is a text, and otherwise as JSON with a line for each part.
fn written(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(parts) if parts.iter().all(Value::is_string) => {
            parts.iter().map(written).collect::<Vec<_>>().join("\n")
        }
        value => serde_json::to_string_pretty(value).unwrap_or_else(|_| value.to_string()),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_program_comes_first_and_the_environment_last() {
        let action = json!({
            "environment": {"STAGE": "x"}, "files": {}, "arguments": ["a b", "c"], "program": "./deploy",
        });
        let fields = fields(action.as_object().unwrap());
        let names: Vec<_> = fields.iter().map(|(name, _)| name.as_str()).collect();
        assert_eq!(names, ["program", "arguments", "files", "environment"]);
        assert_eq!(fields[1].1, "a b\nc");
    }
}
