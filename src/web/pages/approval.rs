//! A request for approval, with exactly the action that is to be approved.

use aegis_answers::ApprovalDetails;
use aegis_ledger::NamedRule;
use askama::Template;
use jiff::Timestamp;
use serde_json::{Map, Value};

use super::proposal::{SignedTexts, signed_members};
use crate::api::{Api, ApiError, read, segment};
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
    id: String,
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

pub(super) async fn page(api: &dyn Api, shell: Shell, id: &str) -> Result<HtmlPage, ApiError> {
    let approval: ApprovalDetails = read(api, &format!("/approvals/{}", segment(id))).await?;
    let now = Timestamp::now();
    let is_pending = approval.status == "pending";
    let (mark, state) = match approval.status.as_str() {
        "pending" => ("is off", "Waits for answers"),
        "approved" => ("is", "Approved, and not used yet"),
        "used" => ("is", "Approved and used"),
        _ if approval.withdrawn => ("is no", "Withdrawn before it was used"),
        _ => ("is no", "Not approved"),
    };
    let approved = approval
        .approved_by
        .len()
        .saturating_sub(approval.lapsed.len());
    let reader = shell.reader.as_deref();
    let is_among = |ids: &[String]| reader.is_some_and(|reader| ids.iter().any(|id| id == reader));
    let can_approve = is_pending && is_among(&approval.awaits);
    let can_refuse = is_pending && (can_approve || is_among(&approval.approved_by));
    let voting: Option<SignedTexts> = match can_refuse {
        true => Some(read(api, &format!("/proposals/{}/voting", segment(id))).await?),
        false => None,
    };
    let (signed, digest) = match &voting {
        Some(voting) => (
            signed_members(voting, &["title", "description"])?,
            voting.digest()?,
        ),
        None => Default::default(),
    };
    let script = match can_refuse && !shell.signs {
        true => Script::Voting,
        false => Script::Reading,
    };
    let own_answer = reader.and_then(|reader| own_answer(&approval, reader));
    let page = ApprovalPage {
        people: people(&approval),
        action: fields(&approval.action),
        mark,
        state,
        progress: format!("{approved} of {} approvals so far.", approval.need),
        until: is_pending.then(|| (Moment(approval.until), time_left(approval.until, now))),
        use_until: approval.use_until.map(Moment),
        rule: approval.rule,
        id: approval.approval_id,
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
    let is_among = |ids: &[String]| ids.iter().any(|id| id == reader);
    let approved = approval
        .approved_by
        .len()
        .saturating_sub(approval.lapsed.len());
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
                _ if approval.status != "pending" => String::new(),
                0 => "Enough people have approved.".to_owned(),
                1 => "One more person has to approve. Until then you can take it back.".to_owned(),
                more => {
                    format!("{more} more people have to approve. Until then you can take it back.")
                }
            },
        });
    }
    (approval.requester == reader && approval.status == "pending").then(|| OwnAnswer {
        heading: "You asked for this",
        detail: "Others decide.".to_owned(),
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
            name: id.clone(),
            mark,
            answer: match approval.lapsed.get(id).map(String::as_str) {
                None => answer.to_owned(),
                Some(lapse) => format!("{answer}, which does not count: {}", why_lapsed(lapse)),
            },
            reason: approval.reasons.get(id).cloned(),
        })
    });
    people.collect()
}

/// Explains why an approval no longer counts.
fn why_lapsed(lapse: &str) -> &'static str {
    match lapse {
        "removed" => "the agent was removed",
        "suspended" => "the agent is suspended",
        "reader" => "the agent is only a reader now",
        "left_group" => "the agent has left the groups of the rule",
        "key_ended" => "the key that signed has ended",
        _ => "its reason has a newer version",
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
