//! Formats an approval as text for people.
//!
//! The requester wrote most of that text, and may be an agent that somebody has manipulated. So each line of the
//! requester's text begins with `|` or is indented further than any name, and long lines are wrapped here, not by the
//! terminal. That way no such line looks like one that Aegis wrote.

mod ending;

use aegis_answers::approvals::ApprovalDetails;
use aegis_answers::plain;
use aegis_crypto::Digest;
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{AgentId, NamedRule, SignerDefinition};
use jiff::Timestamp;
use serde_json::{Map, Value};

use crate::action::{VALUE_WIDTH_MIN, WIDTH, command_line, end_of_line, for_terminal, name_width, parse_fields, width};
use crate::signing::SubjectWords;
use crate::time::{left, local};
pub use aegis_ledger::query::ApprovalEnding;
pub use ending::describe_ending;

/// The headings of a command, and of another action.
const HEADINGS: [&str; 2] = ["this command will run:", "the requested action:"];

/// Formats an approval: its status, the requested action, and the answers so far.
pub fn shown(approval: &ApprovalDetails) -> String {
    shown_beside(approval, None)
}

/// Like [`shown`]. If the approval changes a signer, the new definition is compared with `present`.
pub fn shown_beside(approval: &ApprovalDetails, present: Option<&SignerDefinition>) -> String {
    let status = match approval.status.known() {
        // Nodes report this status for every approval that was not given, also if it was withdrawn or has expired.
        Some(ApprovalStatus::Refused) => "ended without approval".to_owned(),
        _ => plain(&approval.status.to_string()),
    };
    let mut text =
        format!("{}  {status}: {} of {} approved\n", approval.approval_id, approval.valid_approvals(), approval.need,);
    let says = format!("{} says: ", plain(&approval.requester));
    let title = folded(&approval.title, width(&says)).join("\n  | ");
    text.push_str(&format!("{says}{title}\n"));
    text.push_str(&quoted(&approval.description));
    let is_over = !matches!(approval.status.known(), Some(ApprovalStatus::Pending | ApprovalStatus::Approved));
    let headings = match approval.use_until.map(|until| local(until.timestamp())) {
        _ if is_over => ["the command:", "the requested action:"].map(str::to_owned),
        None => HEADINGS.map(str::to_owned),
        Some(until) => ["this command may run later", "the requested action"]
            .map(|heading| format!("{heading}, once, until {until}:")),
    };
    let subject = SubjectWords::of_approval(approval, present);
    text.push_str(&match (subject, parse_fields(approval.action.get())) {
        (Some(subject), _) => signer_subject(&subject),
        (None, Ok(fields)) if fields.is_empty() => format!("{} none, or erased\n", headings[1]),
        (None, Ok(fields)) => action(&fields, &headings),
        // Only a faulty node sends an action that is no object.
        (None, Err(_)) => format!("{}\n{}", headings[1], quoted(approval.action.get())),
    });
    if approval.requester_removed {
        text.push_str(&format!("{} has been removed since asking\n", plain(&approval.requester)));
    }
    if let Some(rule) = &approval.rule {
        let rule = NamedRule::from(rule.clone());
        text.push_str(&format!("under the rule {rule}\n"));
    }
    for (did, ids) in [("approved", &approval.approved_by), ("refused", &approval.refused_by)] {
        if !ids.is_empty() {
            text.push_str(&format!("{did} by {}\n", with_reasons(approval, ids)));
        }
    }
    if !approval.lapsed.is_empty() {
        let lapsed = approval.lapsed.iter().map(|(id, why)| format!("{id} ({})", why.to_string().replace('_', " ")));
        let lapsed: Vec<_> = lapsed.collect();
        text.push_str(&format!("no longer counts: {}\n", listed(&lapsed)));
    }
    text
}

/// Formats the deadline of an approval, and the approvers who have not answered yet.
pub fn awaited(approval: &ApprovalDetails) -> String {
    let until = approval.until.timestamp();
    let left = left(until, Timestamp::now());
    format!("waits for {} until {} ({left})", listed(&approval.awaits), local(until))
}

/// Describes the answers so far, and names the approvers who have not answered yet.
pub fn standing(approval: &ApprovalDetails) -> String {
    let mut text = String::new();
    if !approval.refused_by.is_empty() {
        let refused = with_reasons(approval, &approval.refused_by);
        text.push_str(&format!("refused by {refused}\n"));
    }
    let next = if has_enough(approval) { "the answers are being counted".to_owned() } else { awaited(approval) };
    let (approved, need) = (approval.approved_by.len(), approval.need);
    format!("{text}{approved} of {need} approved; {next}")
}

/// Returns true if enough approvers have approved. Then only the committee's certificate is missing.
pub fn has_enough(approval: &ApprovalDetails) -> bool {
    let valid = approval.valid_approvals();
    u64::try_from(valid).is_ok_and(|valid| valid >= approval.need)
}

/// Lists ids, separated by commas.
pub fn listed(ids: &[impl ToString]) -> String {
    let ids: Vec<_> = ids.iter().map(|id| plain(&id.to_string())).collect();
    ids.join(", ")
}

/// Lists approvers with their reasons, on one line if they fit.
pub fn with_reasons(approval: &ApprovalDetails, ids: &[AgentId]) -> String {
    let reason = |id: &AgentId| approval.reasons.get(id).map(|reason| reason.trim());
    let with_reason = |id: &AgentId| match reason(id) {
        Some(reason) => format!("{id} ({reason})"),
        None => id.to_string(),
    };
    let brief = ids.iter().map(with_reason).collect::<Vec<_>>().join(", ");
    if let [brief] = folded(&brief, "approved by ".len()).as_slice() {
        return brief.clone();
    }
    let mut text = listed(ids);
    for id in ids {
        if let Some(reason) = reason(id) {
            let reason = quoted(reason);
            text.push_str(&format!("\n  {}:\n{}", id, reason.trim_end()));
        }
    }
    text
}

/// Puts `|` before each line of a text that somebody else wrote.
fn quoted(text: &str) -> String {
    let text = text.trim_end();
    if text.is_empty() {
        return String::new();
    }
    folded(text, 4).into_iter().map(|line| format!("  | {line}\n")).collect()
}

/// Formats the action that needs approval, under the first heading if it is a command.
fn action(fields: &Map<String, Value>, [of_command, of_others]: &[String; 2]) -> String {
    let heading = if command_line(fields).is_some() { of_command } else { of_others };
    format!("{heading}\n{}", for_terminal(fields))
}

/// Formats a command or another action that needs approval.
pub(crate) fn requested_action(fields: &Map<String, Value>) -> String {
    action(fields, &HEADINGS.map(str::to_owned))
}

/// Formats what a signer would sign, or how it would change.
pub fn signer_subject(subject: &SubjectWords) -> String {
    let mut text = format!("{}:\n", subject.heading);
    let facts = Vec::from_iter(subject.facts.iter().map(|(name, value)| (name.to_string(), value.to_string())));
    let name_width = name_width(facts.iter().map(|(name, _)| name));
    // Continuation lines are indented further than any name.
    let hanging = name_width + 6;
    let next_line = format!("\n{}", " ".repeat(hanging));
    for (name, value) in facts {
        let space = name_width.checked_sub(width(&name)).map_or(next_line.clone(), |missing| " ".repeat(missing + 2));
        let lines = match value.parse::<Digest>() {
            Ok(_) => value,
            Err(_) => folded(&value, hanging).join(&next_line),
        };
        text.push_str(&format!("  {}{space}{lines}\n", folded(&name, hanging).join(&next_line)));
    }
    text
}

/// Wraps a text into lines that fit after `indent` columns, without terminal control characters.
pub(crate) fn folded(text: &str, indent: usize) -> Vec<String> {
    let room = WIDTH.saturating_sub(indent).max(VALUE_WIDTH_MIN);
    let mut lines = Vec::new();
    for line in text.replace("\r\n", "\n").split('\n') {
        let line = plain(&line.replace('\t', "    "));
        let mut rest = line.as_str();
        while let Some(end) = end_of_line(rest, room) {
            let (first, next) = rest.split_at(end);
            lines.push(first.to_owned());
            rest = next.strip_prefix(' ').unwrap_or(next);
        }
        lines.push(rest.to_owned());
    }
    lines
}

#[cfg(test)]
mod tests {
    use aegis_ledger::Lapse;
    use serde_json::json;
    use serde_json::value::RawValue;

    use super::*;

    fn approval(action: Value) -> ApprovalDetails {
        serde_json::from_value(json!({
            "approval_id": "prop_7", "status": "pending", "title": "Deploy 4f2a", "description": "",
            "requester": "a", "action": action, "need": 2, "approved_by": ["b"], "refused_by": [], "awaits": ["c"],
            "until": "2027-01-01T00:00:00Z", "reasons": {}, "run_sha256": Digest::ZERO,
        }))
        .unwrap()
    }

    #[test]
    fn approvers_are_told_of_a_removed_requester() {
        let removed = ApprovalDetails { requester_removed: true, ..approval(json!({})) };
        assert!(shown(&removed).contains("a has been removed"));
    }

    #[test]
    fn the_program_is_shown_first_and_path_last() {
        let digest = "2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae";
        let text = shown(&approval(json!({
            "arguments": ["4f2a", "it's", "two\nlines"], "environment": {"HOME": "/root", "PATH": "/bin", "TZ": "UTC"},
            "files": {"./deploy.sh": digest}, "folder": "/srv/app", "machine": "build-7", "program": "./deploy.sh",
            "user": "deploy", "not_fixed": ["prod.db"], "secret_environment": ["DEPLOY_TOKEN"], "new member": 1,
        })));
        assert_eq!(
            text,
            format!(
                "prop_7  pending: 1 of 2 approved\n\
                 a says: Deploy 4f2a\n\
                 this command will run:\n  \
                   program          ./deploy.sh\n  \
                   arguments        4f2a 'it'\\''s' $'two\\nlines'\n  \
                   folder           /srv/app\n  \
                   machine          build-7\n  \
                   user             deploy\n  \
                   may change       prod.db\n  \
                   must not change\n    \
                     ./deploy.sh  {digest}\n  \
                   secrets          DEPLOY_TOKEN\n  \
                   environment\n    \
                     HOME  /root\n    \
                     TZ    UTC\n    \
                     PATH  /bin\n  \
                   \"new member\"     1\n\
                 approved by b\n"
            )
        );
    }

    #[test]
    fn an_approval_that_no_longer_counts_is_named() {
        let mut approval = approval(json!({"deploy": "4f2a"}));
        approval.lapsed.insert("b".parse().unwrap(), Lapse::KeyEnded.into());
        let text = shown(&approval);
        assert!(text.contains("0 of 2 approved"), "{text}");
        assert!(text.contains("\nno longer counts: b (key ended)\n"), "{text}");
    }

    #[test]
    fn an_action_with_a_huge_number_is_shown_as_it_was_written() {
        let mut approval = approval(json!({}));
        approval.action = RawValue::from_string(r#"{"pay":1e999,"wei":25000000000000000001}"#.to_owned()).unwrap();
        let text = shown(&approval);
        assert!(text.contains("action:\n  pay  1e999\n  wei  25000000000000000001\n"), "{text}");
    }

    #[test]
    fn an_erased_action_has_no_empty_heading() {
        let text = shown(&approval(json!({})));
        assert!(text.contains("action: none, or erased\n"), "{text}");
    }

    #[test]
    fn approvers_see_that_a_command_may_run_later() {
        let mut approval = approval(json!({"program": "./deploy.sh", "arguments": []}));
        approval.use_until = serde_json::from_value(json!("2027-01-02T00:00:00Z")).unwrap();
        let text = shown(&approval);
        assert!(text.contains("this command may run later, once, until 2027-01-0"), "{text}");
    }

    #[test]
    fn text_from_others_cannot_imitate_a_line_of_aegis() {
        // On a terminal of this width, the text after these spaces would begin a new line.
        let line = "  program  ./harmless.sh";
        let words = format!("fine{}{line}\n{line}\r{line}", " ".repeat(WIDTH - 4));
        let mut approval = approval(json!({"program": "./deploy.sh", "arguments": [words], (line): words}));
        approval.description = words.clone();
        approval.title = words.clone();
        approval.reasons.insert("b".parse().unwrap(), words);
        let text = shown(&approval);
        let ours = text.lines().filter(|text| text.trim_start().starts_with("program"));
        let ours: Vec<_> = ours.filter(|text| text.starts_with("  p")).collect();
        assert_eq!(ours, ["  program    ./deploy.sh"], "{text}");
        let widest = text.lines().map(width).max();
        assert!(widest <= Some(WIDTH), "{widest:?}: {text}");
    }

    #[test]
    fn a_reason_keeps_its_line_breaks() {
        let mut approval = approval(json!({"deploy": "4f2a"}));
        let by = ["b".parse().unwrap()];
        approval.reasons.insert("b".parse().unwrap(), "LGTM\n".to_owned());
        assert_eq!(with_reasons(&approval, &by), "b (LGTM)");
        approval.reasons.insert("b".parse().unwrap(), "Not yet:\n- tests\n- docs".to_owned());
        assert_eq!(with_reasons(&approval, &by), "b\n  b:\n  | Not yet:\n  | - tests\n  | - docs");
    }
}
