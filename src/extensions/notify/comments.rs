//! Tells people about comments and suggestions on their drafts and proposals, and about replies to their comments.
//!
//! A message has only numbers and a link. It has no title, name or word of a comment, since a mail cannot be erased, and
//! the nodes give the notifier none. This module sends to the addresses in the configuration; `members` sends to the others.

mod inbox;

use std::time::Duration;

use aegis_answers::comments::{self, RecentComment};
use aegis_answers::plain;
use aegis_client::{Client, ClientError};
use aegis_crypto::Hasher;
use aegis_probes::WatchedTask;
use jiff::Timestamp;
use tokio::sync::mpsc;

use crate::addresses::{Address, AddressBook};
use crate::cluster::NotifyingCluster;
use crate::config::NotifyConfig;
use crate::error::NotifyError;
use crate::notes::Notes;
use crate::notice::Notice;
use crate::schedule::{PAUSES, Retries};
pub(crate) use inbox::{CommentInbox, CommentNews};

/// The shortest time between two requests, since each keystroke in a draft can end a node's wait.
const ASKING_PAUSE: Duration = Duration::from_secs(2);

/// Passes on the recent comments, and then each new one, until the receiver ends. Comments can repeat.
pub(crate) async fn forward_comments(
    client: &Client,
    notes: &Notes,
    task: WatchedTask,
    sender: mpsc::Sender<Vec<RecentComment>>,
) -> Result<(), NotifyError> {
    let (wait, mut after) = (format!("{}s", client.held_for().as_secs()), None);
    let mut setback = None;
    loop {
        let target = comments::RECENT.target().with_some("after", after.as_ref());
        let pause = match client.read(&target.with("wait", &wait)).await {
            Ok(answer) => {
                task.record(&mut setback, false);
                let recent = answer.value;
                after = Some(recent.next);
                if !recent.items.is_empty() && sender.send(recent.items).await.is_err() {
                    return Ok(());
                }
                ASKING_PAUSE
            }
            Err(error) if error.is_unanswered() => PAUSES.0,
            // A notifier without a token may not use the route.
            Err(ClientError::Refused(problem)) if problem.status == 401 => PAUSES.1,
            Err(error) => {
                task.record(&mut setback, true);
                notes.say(format!("cannot read new comments: {error}")).await?;
                PAUSES.1
            }
        };
        tokio::time::sleep(pause).await;
    }
}

pub(crate) struct CommentNotifier {
    addresses: AddressBook,
    cluster: NotifyingCluster,
    inbox: CommentInbox,
    retries: Retries,
}

impl CommentNotifier {
    pub(crate) fn open(
        config: &NotifyConfig,
        cluster: NotifyingCluster,
        task: WatchedTask,
    ) -> Result<Self, NotifyError> {
        Ok(Self {
            addresses: Address::book(config, config.people())?,
            cluster,
            inbox: CommentInbox::open(config.dir.join("comments.json"))?,
            retries: Retries::new(task),
        })
    }

    /// Sends messages until the process ends.
    pub(crate) async fn run(mut self, client: &Client, notes: &Notes) -> Result<(), NotifyError> {
        let (sender, comments) = mpsc::channel(1);
        tokio::select! {
            failed = forward_comments(client, notes, self.retries.task.clone(), sender) => failed,
            failed = self.take_turns(comments, notes) => failed,
        }
    }

    async fn take_turns(
        &mut self,
        mut comments: mpsc::Receiver<Vec<RecentComment>>,
        notes: &Notes,
    ) -> Result<(), NotifyError> {
        loop {
            tokio::select! {
                Some(comments) = comments.recv() => self.inbox.add(&comments, Timestamp::now(), |agent, _| {
                    Ok(self.addresses.get(agent.as_str()).map_or(0, Vec::len))
                })?,
                news = self.inbox.next() => {
                    let again = self.send(&news, notes).await?;
                    self.inbox.settle(&news, again, Timestamp::now())?;
                }
            }
        }
    }

    /// Returns the time of the next attempt if the message could not be sent.
    async fn send(&mut self, news: &CommentNews, notes: &Notes) -> Result<Option<Timestamp>, NotifyError> {
        let addresses = self.addresses.get(news.recipient.as_str());
        let Some(address) = addresses.and_then(|all| all.get(news.address)) else {
            // The configuration no longer has the address.
            return Ok(None);
        };
        let subject = format!("[{}] {}", plain(&self.cluster.name), news.heading());
        let notice = Notice::new(&subject, &news.sentence().to_string(), &news.command());
        let notice = notice.linked(self.cluster.page(&news.page()));
        let id = Hasher::tagged("aegis/comments/1").digest(&self.cluster.id).bytes(news.occasion().as_bytes()).finish();
        let attempt = (news.name(), String::new());
        let Err(error) = address.send(&notice, &id, None).await else {
            self.retries.succeed(&attempt);
            return Ok(None);
        };
        let pause = self.retries.fail(attempt, &error);
        let (who, again) = (&news.recipient, pause.as_secs());
        let note = format!("cannot tell {who} about comments: {error}; next attempt in {again} s");
        notes.say(note).await?;
        Ok(Some(Timestamp::now() + pause))
    }
}
