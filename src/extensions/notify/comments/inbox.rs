//! Collects comments into one message for each address and each draft or proposal.
//!
//! The first comment is told at once, and later ones together after a pause. The file has only ids, numbers and times.

use std::collections::BTreeMap;
use std::path::PathBuf;

use aegis_answers::comments::RecentComment;
use aegis_answers::plain;
use aegis_files::state;
use aegis_language::{Text, t};
use aegis_ledger::AgentId;
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

use crate::error::NotifyError;
use crate::schedule::Schedule;

/// The shortest time between two messages to an address about one draft or proposal.
const MESSAGE_PAUSE: SignedDuration = SignedDuration::from_hours(1);
/// Nodes list a comment for seven days, so it is remembered for longer. An older message is not sent any more.
const REMEMBERED_FOR: SignedDuration = SignedDuration::from_hours(8 * 24);

/// The comments and suggestions about which an address has not been told.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct CommentNews {
    pub(crate) recipient: AgentId,
    /// The number of the address among those of the recipient.
    pub(crate) address: usize,
    /// The id of the draft or the proposal.
    subject: String,
    is_draft: bool,
    comments: u32,
    suggestions: u32,
    /// The time at which the newest of them was written.
    written_at: Timestamp,
}

#[derive(Default, Serialize, Deserialize)]
struct InboxFile {
    /// The comments that were counted, each with the time when it was written.
    seen: BTreeMap<String, Timestamp>,
    waiting: BTreeMap<String, CommentNews>,
    /// The time at which each message was last sent, until its pause has ended.
    sent: BTreeMap<String, Timestamp>,
}

pub(crate) struct CommentInbox {
    path: PathBuf,
    file: InboxFile,
    schedule: Schedule,
}

impl CommentNews {
    /// Tells the message apart from the others that wait.
    pub(crate) fn name(&self) -> String {
        format!("{} {} {}", self.subject, self.recipient, self.address)
    }

    /// Tells the message apart from all earlier ones too.
    pub(crate) fn occasion(&self) -> String {
        format!("{} {}", self.name(), self.written_at)
    }

    pub(crate) fn heading(&self) -> Text {
        let id = &self.subject;
        match (self.comments, self.suggestions, self.is_draft) {
            (_, 0, true) => t!("letter-draft-comments-subject", id),
            (_, 0, false) => t!("letter-comments-subject", id),
            (0, _, true) => t!("letter-draft-suggestions-subject", id),
            (0, _, false) => t!("letter-suggestions-subject", id),
            (_, _, true) => t!("letter-draft-both-subject", id),
            (_, _, false) => t!("letter-both-subject", id),
        }
    }

    pub(crate) fn sentence(&self) -> Text {
        let (id, comments, suggestions) = (&self.subject, self.comments, self.suggestions);
        match (comments, suggestions, self.is_draft) {
            (_, 0, true) => t!("letter-draft-comments-added", comments, id),
            (_, 0, false) => t!("letter-comments-added", comments, id),
            (0, _, true) => t!("letter-draft-suggestions-added", suggestions, id),
            (0, _, false) => t!("letter-suggestions-added", suggestions, id),
            (_, _, true) => t!("letter-draft-both-added", comments, suggestions, id),
            (_, _, false) => t!("letter-both-added", comments, suggestions, id),
        }
    }

    /// The path of the page that shows the comments.
    pub(crate) fn page(&self) -> String {
        if self.is_draft { format!("drafts/{}", self.subject) } else { format!("{}/questions", self.subject) }
    }

    /// Says how to read the comments in a terminal.
    pub(crate) fn command(&self) -> String {
        if self.is_draft {
            format!("Read and answer: aegis draft show {}", self.subject)
        } else {
            format!("Read and answer: aegis proposal comment {}", self.subject)
        }
    }
}

impl CommentInbox {
    pub(crate) fn open(path: PathBuf) -> Result<Self, NotifyError> {
        let mut inbox = Self { file: state::read_json(&path)?.unwrap_or_default(), schedule: Schedule::new([]), path };
        for name in inbox.file.waiting.keys() {
            let at = inbox.file.earliest(name);
            inbox.schedule.set(name.clone(), Some(at));
        }
        Ok(inbox)
    }

    /// Counts the comments that are new. `addresses` gives the number of a recipient's addresses that want a comment.
    pub(crate) fn add(
        &mut self,
        comments: &[RecentComment],
        now: Timestamp,
        addresses: impl Fn(&AgentId, &RecentComment) -> Result<usize, NotifyError>,
    ) -> Result<(), NotifyError> {
        let mut is_changed = false;
        for comment in comments {
            let proposal = comment.proposal_id.map(|id| id.to_string());
            let Some(subject) = comment.draft_id.as_deref().map(plain).or(proposal) else {
                continue;
            };
            let (key, written_at) = (format!("{subject} {}", comment.id), comment.created_at.timestamp());
            if self.file.seen.contains_key(&key) || now.duration_since(written_at) >= REMEMBERED_FOR {
                continue;
            }
            for recipient in &comment.recipients {
                for address in 0..addresses(recipient, comment)? {
                    let news = CommentNews {
                        recipient: recipient.clone(),
                        address,
                        subject: subject.clone(),
                        is_draft: comment.draft_id.is_some(),
                        comments: 0,
                        suggestions: 0,
                        written_at,
                    };
                    self.count(news, comment.is_suggestion);
                    self.file.seen.insert(key.clone(), written_at);
                    is_changed = true;
                }
            }
        }
        if is_changed { self.keep(now) } else { Ok(()) }
    }

    fn count(&mut self, empty: CommentNews, is_suggestion: bool) {
        let (name, written_at) = (empty.name(), empty.written_at);
        if !self.file.waiting.contains_key(&name) {
            let at = self.file.earliest(&name);
            self.schedule.set(name.clone(), Some(at));
        }
        let news = self.file.waiting.entry(name).or_insert(empty);
        news.written_at = news.written_at.max(written_at);
        if is_suggestion { news.suggestions += 1 } else { news.comments += 1 }
    }

    /// Waits until a message is due. The call is cancel-safe.
    pub(crate) async fn next(&self) -> CommentNews {
        let name = self.schedule.next().await;
        let news = self.file.waiting.get(&name).cloned();
        news.expect("only messages that wait are scheduled")
    }

    /// Records an attempt to send a message. `again` is the time of the next attempt, if there must be one.
    pub(crate) fn settle(
        &mut self,
        news: &CommentNews,
        again: Option<Timestamp>,
        now: Timestamp,
    ) -> Result<(), NotifyError> {
        let again = again.filter(|at| at.duration_since(news.written_at) < REMEMBERED_FOR);
        self.schedule.set(news.name(), again);
        if again.is_some() {
            return Ok(());
        }
        self.file.waiting.remove(&news.name());
        self.file.sent.insert(news.name(), now);
        self.keep(now)
    }

    fn keep(&mut self, now: Timestamp) -> Result<(), NotifyError> {
        let InboxFile { seen, sent, .. } = &mut self.file;
        seen.retain(|_, at| now.duration_since(*at) < REMEMBERED_FOR);
        sent.retain(|_, at| now.duration_since(*at) < MESSAGE_PAUSE);
        Ok(state::write_json(&self.path, &self.file)?)
    }
}

impl InboxFile {
    /// The time from which a message may be sent.
    fn earliest(&self, name: &str) -> Timestamp {
        let sent_at = self.sent.get(name);
        sent_at.map_or(Timestamp::UNIX_EPOCH, |at| *at + MESSAGE_PAUSE)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn comment(id: &str) -> RecentComment {
        let comment = json!({
            "id": id, "is_suggestion": id.starts_with('s'), "space": "default", "draft_id": "d-1", "proposal_id": null,
            "author": "cy", "created_at": "2027-01-01T00:00:00.000Z", "recipients": ["ann", "bob"],
        });
        serde_json::from_str(&comment.to_string()).unwrap()
    }

    #[tokio::test]
    async fn each_comment_is_told_once_and_later_ones_wait_also_after_a_restart() {
        let dir = tempfile::tempdir().unwrap();
        let open = || CommentInbox::open(dir.path().join("comments.json")).unwrap();
        let now: Timestamp = "2027-01-01T00:01:00Z".parse().unwrap();
        let add = |ids: &[&str]| {
            let comments: Vec<_> = ids.iter().map(|id| comment(id)).collect();
            let only_ann = |agent: &AgentId, _: &_| Ok(usize::from(agent.as_str() == "ann"));
            open().add(&comments, now, only_ann).unwrap();
        };
        add(&["c1", "c1"]);
        let mut inbox = open();
        let first = inbox.next().await;
        assert_eq!(first.sentence(), "Others have added 1 comment to the draft d-1.");
        inbox.settle(&first, None, now).unwrap();

        add(&["c1", "c2", "c3", "s1"]);
        let file = open().file;
        let waiting: Vec<_> = file.waiting.values().map(CommentNews::sentence).collect();
        assert_eq!(waiting, ["Others have added 2 comments and 1 suggestion to the draft d-1."]);
        assert_eq!(file.earliest(&first.name()), now + MESSAGE_PAUSE);
    }
}
