//! Mail to the members whose addresses a registrar keeps: invitations, confirmations, warnings, announcements
//! of votes and their results, and news of comments.
//!
//! One task sends all of it, in turns of a limited size, so a large space does not hold up a small one. Each mail is
//! recorded before it is sent, and the record is undone if the server refuses it. So a crash can lose one mail, and
//! cannot repeat any. For warnings and comments it is the other way round.

mod announcement;
mod comments;
mod letters;
mod post;
mod queued;
mod records;
mod votes;

use std::sync::Arc;
use std::time::Duration;

use aegis_answers::comments::RecentComment;
use aegis_answers::events::EventDetails;
use aegis_answers::looks;
use aegis_answers::proposals::ProposalQuery;
use aegis_client::follow::{self, EventFollower, FollowedEvent};
use aegis_client::{Client, until_answered};
use aegis_ledger::{DEFAULT_SPACE, EventPosition, Status};
use aegis_mailing::{MailFolder, MailWarning};
use aegis_probes::WatchedTask;
use jiff::Timestamp;
use tokio::sync::mpsc;
use tokio::time::MissedTickBehavior;

use crate::cluster::NotifyingCluster;
use crate::comments::{CommentInbox, forward_comments};
use crate::config::{MemberSettings, NotifyConfig};
use crate::error::NotifyError;
use crate::events;
use crate::mail::Mailer;
use crate::notes::Notes;
use crate::schedule::Schedule;
use crate::voters::opened;
use post::Post;
use records::MemberRecords;
use votes::VoteAnnouncer;

/// The interval at which the outboxes are read.
const OUTBOX_INTERVAL: Duration = Duration::from_secs(1);
/// The interval at which the cluster's title is read, since no event says that it has changed.
const TITLE_INTERVAL: Duration = Duration::from_secs(60);
/// The most events that wait to be handled.
const EVENTS_MAX: usize = 256;
/// The position among the events is saved at the latest after this many ballots.
const BALLOTS_MAX: u32 = 1_000;

pub(crate) struct MemberNotifier {
    folder: MailFolder,
    records: MemberRecords,
    announcer: VoteAnnouncer,
    comments: CommentInbox,
    post: Post,
    cluster_name: String,
}

impl MemberNotifier {
    pub(crate) fn open(
        config: &NotifyConfig,
        members: &MemberSettings,
        mailer: Arc<Mailer>,
        cluster: NotifyingCluster,
        notes: Notes,
        task: WatchedTask,
    ) -> Result<Self, NotifyError> {
        let folder = MailFolder::of_registrar(&members.registrar);
        let records = MemberRecords::open(&config.dir)?;
        Ok(Self {
            cluster_name: cluster.name.clone(),
            announcer: VoteAnnouncer {
                folder: folder.clone(),
                records: records.clone(),
                before: config.reminders.before(),
            },
            comments: CommentInbox::open(records.comments_file())?,
            post: Post::new(mailer, cluster, records.clone(), notes, task)?,
            folder,
            records,
        })
    }

    /// Sends mail until the process ends.
    pub(crate) async fn run(mut self, client: &Client) -> Result<(), NotifyError> {
        if self.post.cluster.page("").is_none() {
            let note = "mails to members have no links to their votes: set `api.public_url` on the nodes, and restart";
            self.post.notes.say(note.to_owned()).await?;
        }
        // The position is read before the list, so that no vote that opens in between is missed.
        let from = match self.records.place()? {
            Some(place) => place,
            None => until_answered(|| follow::now(client)).await?,
        };
        self.records.keep_place(from)?;
        let query = ProposalQuery::of_status(Status::Voting);
        let open = until_answered(|| client.all_proposals(&query)).await?;
        let open = open.iter().map(|vote| vote.proposal_id.to_string());
        let schedule = Schedule::new(open.chain(self.records.votes()?));
        // The events come through a channel, since a timer would interrupt every slow attempt to connect.
        let (sender, events) = mpsc::channel(EVENTS_MAX);
        let notes = self.post.notes.clone();
        let (comment_sender, comments) = mpsc::channel(1);
        tokio::select! {
            failed = forward_events(client, from, sender) => failed,
            failed = forward_comments(client, &notes, self.post.retries.task.clone(), comment_sender) => failed,
            failed = self.take_turns(client, schedule, events, comments) => failed,
        }
    }

    async fn take_turns(
        &mut self,
        client: &Client,
        mut schedule: Schedule,
        mut events: mpsc::Receiver<FollowedEvent>,
        mut recent_comments: mpsc::Receiver<Vec<RecentComment>>,
    ) -> Result<(), NotifyError> {
        let mut outboxes = tokio::time::interval(OUTBOX_INTERVAL);
        outboxes.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut titles = tokio::time::interval(TITLE_INTERVAL);
        titles.set_missed_tick_behavior(MissedTickBehavior::Delay);
        titles.tick().await;
        self.read_title(client).await?;
        loop {
            let mut received = Vec::new();
            tokio::select! {
                _ = titles.tick() => self.read_title(client).await?,
                _ = events.recv_many(&mut received, EVENTS_MAX) => {
                    for event in &received {
                        if let Some(id) = self.handle(client, event).await? {
                            schedule.set(id, Some(Timestamp::now()));
                        }
                    }
                    if let Some(last) = received.last() {
                        self.records.keep_place(last.at.next())?;
                    }
                }
                _ = outboxes.tick() => {
                    for space in self.folder.spaces()? {
                        queued::send(&self.folder, &space, &mut self.post).await?;
                    }
                }
                Some(recent) = recent_comments.recv() => self.comments.add(&recent, Timestamp::now(), |member, comment| {
                    comments::wants(&self.folder, member, comment).map(usize::from)
                })?,
                news = self.comments.next() => {
                    let again = comments::send(&self.folder, &news, &mut self.post).await?;
                    self.comments.settle(&news, again, Timestamp::now())?;
                }
                id = schedule.next() => {
                    let again = self.announcer.announce(client, &id, &mut self.post).await?;
                    schedule.set(id, again);
                }
            }
            self.post.hang_up().await;
        }
    }

    /// Lets mails name the cluster as its pages do. While no node answers, they keep the last name.
    async fn read_title(&mut self, client: &Client) -> Result<(), NotifyError> {
        match client.read(&looks::READ.of(DEFAULT_SPACE)).await {
            Ok(looks) => {
                let title = looks.value.cluster.title;
                self.post.cluster.name = title.unwrap_or_else(|| self.cluster_name.clone());
                Ok(())
            }
            Err(error) if error.is_unanswered() => Ok(()),
            Err(error) => {
                let note = format!("cannot read the cluster's title: {error}");
                self.post.notes.say(note).await
            }
        }
    }

    /// Records the mails that an event calls for. Returns the id of a vote that needs a turn now.
    async fn handle(&self, client: &Client, event: &FollowedEvent) -> Result<Option<String>, NotifyError> {
        let (member, warning) = match events::details(event) {
            Ok(EventDetails::ConsensusReached { proposal_id, outcome, .. }) => {
                let id = proposal_id.to_string();
                self.announcer.record_result(client, &id, &outcome).await?;
                return Ok(Some(id));
            }
            Ok(EventDetails::MeetingCalled { meeting_id, .. }) => {
                let id = meeting_id.to_string();
                self.records.journal(&id, votes::NOTICE)?;
                return Ok(Some(id));
            }
            Ok(EventDetails::KeyAdded { agent_id, .. }) => (agent_id, MailWarning::KeyAdded),
            Ok(EventDetails::KeyRequested { agent_id, .. }) => (agent_id, MailWarning::KeyRequested),
            Ok(EventDetails::ErasureOrdered { erasure_id, .. }) => {
                let order = until_answered(|| client.erasure(*erasure_id)).await?.value.erasure;
                match (order.agent_id, order.proposal_id) {
                    (Some(agent), None) => (agent, MailWarning::ErasureOrdered),
                    _ => return Ok(None),
                }
            }
            // A report can be due once a decision is final.
            Ok(EventDetails::ProposalUpdated { proposal_id, status, .. }) if status != Status::Voting => {
                let id = proposal_id.to_string();
                return Ok(self.records.has_vote(&id).then_some(id));
            }
            _ => return Ok(opened(event)),
        };
        queued::warn(&self.folder, member, warning)?;
        Ok(None)
    }
}

/// Passes on all events except most ballots, of which a large vote has thousands.
async fn forward_events(
    client: &Client,
    from: EventPosition,
    sender: mpsc::Sender<FollowedEvent>,
) -> Result<(), NotifyError> {
    let mut follower = EventFollower::new(client, from);
    let mut ballots = 0;
    loop {
        let event = follower.next().await?;
        let is_ballot = matches!(events::details(&event), Ok(EventDetails::VoteCast { .. }));
        ballots = if is_ballot { (ballots + 1) % BALLOTS_MAX } else { 0 };
        if ballots == 0 && sender.send(event).await.is_err() {
            return Ok(());
        }
    }
}
