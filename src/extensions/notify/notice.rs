//! Messages to approvers, by email or in a chat.

use aegis_answers::approvals::ApprovalDetails;
use aegis_answers::plain;
use aegis_explain::action::parse_fields;
use aegis_explain::approval::shown;
use aegis_explain::time::local;
use serde_json::value::to_raw_value;
use serde_json::{Map, Value};

use crate::cluster::NotifyingCluster;

/// The most characters and lines of the title, and of the description. The limit leaves room for the command below
/// them.
const WORDS_MAX: (usize, usize) = (200, 5);
/// The most characters of one value or list of the action. The limit leaves room for the other arguments.
const VALUE_CHARS_MAX: usize = 300;
/// The most characters in one line of a message.
const LINE_CHARS_MAX: usize = 500;
/// The most lines of a message.
const LINES_MAX: usize = 60;
/// Marks the place where text was left out.
const MORE: &str = "[...]";

/// A message to a person.
#[derive(Debug)]
pub(crate) struct Notice {
    pub(crate) subject: String,
    /// The body, which may contain text by the requester. It is shortened if it is too long.
    text: String,
    /// Instructions for answering, which are never shortened.
    answer: String,
    /// The URL of the page that shows the proposal or approval.
    pub(crate) link: Option<String>,
}

impl Notice {
    pub(crate) fn new(subject: &str, text: &str, answer: &str) -> Self {
        Self { subject: subject.to_owned(), text: text.to_owned(), answer: answer.to_owned(), link: None }
    }

    pub(crate) fn linked(self, link: impl Into<Option<String>>) -> Self {
        Self { link: link.into(), ..self }
    }

    /// Asks for an answer to an approval.
    pub(crate) fn of(approval: &ApprovalDetails, cluster: &NotifyingCluster) -> Self {
        let id = approval.approval_id;
        let subject =
            format!("[{}] {} asks for your approval ({id})", plain(&cluster.name), plain(&approval.requester),);
        let text = summary(approval);
        let until = local(approval.until.timestamp());
        let answer = format!(
            "You can answer until {until}. Without enough approvals the action will not happen.\n\
             Approve:    aegis approval approve {id}\n\
             Refuse:     aegis approval refuse {id} --reason '...'\n\
             Details:    aegis approval show {id}"
        );
        Self::new(&subject, &text, &answer).linked(cluster.page_of(*id))
    }

    /// Says how a request ended, for example that it "was refused", and more in `details`.
    pub(crate) fn ending(approval: &ApprovalDetails, cluster: &NotifyingCluster, ending: &str, details: &str) -> Self {
        let id = approval.approval_id;
        let subject =
            format!("[{}] the request of {} {ending} ({id})", plain(&cluster.name), plain(&approval.requester),);
        let text = format!("{id} {ending}. {details}\n\n{}", summary(approval));
        let answer = format!("You do not need to do anything. Details: aegis approval show {id}");
        Self::new(&subject, &text, &answer).linked(cluster.page_of(*id))
    }

    /// Says that somebody has acted without the approvals that a rule asks for.
    pub(crate) fn overridden(cluster: &NotifyingCluster, agent: &str, rule: &str, reason: &str) -> Self {
        let (agent, rule) = (plain(agent), plain(rule));
        let subject = format!("[{}] {agent} has overridden the rule {rule}", plain(&cluster.name));
        let (chars, lines) = WORDS_MAX;
        let reason = shortened(&plain(reason), chars, lines);
        let text = format!("{agent} has acted without the approvals that the rule {rule} asks for.\nReason: {reason}");
        let answer = "You do not need to do anything. Details: aegis approval overrides";
        Self::new(&subject, &text, answer)
    }

    /// Creates a test message, which asks for no answer.
    pub(crate) fn test(cluster: &NotifyingCluster) -> Self {
        let name = plain(&cluster.name);
        Self::new(
            &format!("[{name}] Test of aegis notify"),
            &format!("This is a test message by `aegis notify test` for the cluster {name}."),
            "Messages about approvals and votes will arrive here. You do not need to do anything now.",
        )
    }

    /// The body and the instructions in at most `chars_max` UTF-16 code units, which is how chats count characters.
    pub(crate) fn text(&self, chars_max: usize) -> String {
        let answer = format!("\n{}\n", self.answer);
        let room = chars_max.saturating_sub(chars(&answer));
        shortened(&self.text, room, LINES_MAX) + "\n" + &answer
    }
}

/// An approval as text, with its long parts shortened.
fn summary(approval: &ApprovalDetails) -> String {
    let (chars, lines) = WORDS_MAX;
    let action = parse_fields(approval.action.get()).and_then(|fields| to_raw_value(&brief(&fields)));
    shown(&ApprovalDetails {
        title: shortened(&approval.title, chars, lines),
        description: shortened(&approval.description, chars, lines),
        action: action.unwrap_or_else(|_| approval.action.clone()),
        ..approval.clone()
    })
}

/// Shortens the long texts and lists of an action.
fn brief(members: &Map<String, Value>) -> Map<String, Value> {
    members.iter().map(|(name, value)| (name.clone(), brief_value(value))).collect()
}

fn brief_value(value: &Value) -> Value {
    match value {
        Value::Object(members) => brief(members).into(),
        Value::String(text) if chars(text) > VALUE_CHARS_MAX => shortened(text, VALUE_CHARS_MAX, LINES_MAX).into(),
        Value::Array(items) => {
            let mut room = VALUE_CHARS_MAX;
            let fits = items.iter().take_while(|item| {
                let fits = room > 0;
                room = room.saturating_sub(chars(&item.to_string()));
                fits
            });
            let mut short: Vec<_> = fits.map(brief_value).collect();
            if short.len() < items.len() {
                short.push(MORE.into());
            }
            short.into()
        }
        other => other.clone(),
    }
}

fn chars(text: &str) -> usize {
    text.encode_utf16().count()
}

/// The beginning of a line, and whether this is the whole line.
fn beginning(line: &str, chars_max: usize) -> (&str, bool) {
    let mut room = chars_max;
    let end = line.char_indices().find(|(_, char)| {
        let fits = char.len_utf16() <= room;
        room = room.saturating_sub(char.len_utf16());
        !fits
    });
    match end {
        Some((end, _)) => (line.split_at(end).0, false),
        None => (line, true),
    }
}

/// The beginning of a text, and of each of its lines.
fn shortened(text: &str, chars_max: usize, lines_max: usize) -> String {
    // Leave room for the last line, and for the mark that may end each line.
    let reserve = 2 * (chars(MORE) + 2);
    let (mut short, mut room) = (Vec::new(), chars_max.saturating_sub(reserve));
    for line in text.lines() {
        if short.len() == lines_max || room == 0 {
            short.push(MORE.to_owned());
            break;
        }
        let (begun, is_whole) = beginning(line, room.min(LINE_CHARS_MAX));
        let line = if is_whole { begun.to_owned() } else { format!("{begun} {MORE}") };
        room = room.saturating_sub(chars(&line) + 1);
        short.push(line);
    }
    short.join("\n")
}

#[cfg(test)]
mod tests {
    use aegis_crypto::Digest;
    use serde_json::json;

    use super::*;
    use crate::cluster::tests::cluster;

    fn approval(title: &str, description: &str, action: serde_json::Value) -> ApprovalDetails {
        serde_json::from_value(json!({
            "approval_id": "prop_7", "status": "pending", "title": title, "description": description,
            "requester": "deployer", "action": action, "need": 1, "approved_by": [],
            "refused_by": [], "awaits": ["alice"], "until": "2027-01-01T00:00:00Z",
            "reasons": {}, "run_sha256": Digest::ZERO,
        }))
        .unwrap()
    }

    #[test]
    fn a_long_request_still_shows_the_program_and_how_to_answer() {
        let long = "word \u{1f600}\n".repeat(9_000);
        let action = json!({
            "arguments": vec!["x".repeat(99); 900], "program": "./deploy.sh", "folder": "/srv",
            "environment": {"A": "x".repeat(9_000)}, "unknown": {"later": long},
        });
        let approval = approval(&long, &long, action);
        let notice = Notice::of(&approval, &cluster("prod"));
        assert_eq!(notice.subject, "[prod] deployer asks for your approval (prop_7)");
        for chars_max in [2_000, 4_000] {
            let text = notice.text(chars_max);
            assert!(chars(&text) <= chars_max, "{}: {text}", chars(&text));
            for part in ["./deploy.sh", "/srv", "aegis approval approve prop_7"] {
                assert!(text.contains(part), "{part}: {text}");
            }
        }
    }

    #[test]
    fn a_short_text_is_not_shortened() {
        let text = "what it is\n  about\n";
        let notice = Notice::new("", text, "Approve").text(4_000);
        assert_eq!(notice, "what it is\n  about\n\nApprove\n");
        assert_eq!(shortened("1\n2\n3\n4", 90, 2), "1\n2\n[...]");
    }
}
