//! Sends the events of a webhook, and repeats those that the receiver did not accept.
//!
//! Events go out in their order. While the receiver does not answer, they wait in the ledger, however long it takes. An
//! event that the receiver refuses is repeated for about twenty minutes, while the others wait. Then it is set aside.
//! It is sent again as soon as the receiver accepts another event. Without other events, it is sent again after growing
//! pauses of at most a day.

use std::collections::{BTreeMap, BTreeSet};
use std::pin::pin;
use std::time::Duration;

use aegis_client::follow::{EventFollower, FollowedEvent};
use aegis_client::{Client, pause_for};
use aegis_ledger::{EventPosition, Name};
use aegis_probes::{Setback, WatchedTask};
use jiff::Timestamp;
use tokio::time::Instant;

use crate::cluster::NotifyingCluster;
use crate::error::NotifyError;
use crate::message::{Kind, WebhookEvent, WebhookMessage};
use crate::notes::Notes;
use crate::records::WebhookRecords;

/// An event is set aside after this many refusals, which takes about twenty minutes.
const REFUSALS_MAX: u32 = 12;
/// The first and the longest pause after an event that holds up the others.
pub(crate) const PAUSES: (Duration, Duration) = (Duration::from_secs(1), Duration::from_secs(300));
/// The first and the longest pause after an event that is set aside.
const ASIDE_PAUSES: (Duration, Duration) = (Duration::from_secs(300), Duration::from_secs(86_400));
/// The most events that are set aside for a webhook. Beyond that, a refused event holds up the others.
const ASIDE_MAX: usize = 1_000;
/// The position is saved this long after an event was sent. After a crash, the events since then are sent again.
pub(crate) const SAVE_AFTER: Duration = Duration::from_millis(100);
/// The position is saved this long after an event that the webhook does not want.
const SAVE_UNWANTED_AFTER: Duration = Duration::from_secs(10);

/// A webhook is behind while it is sent an event that is older than this, even if it accepts every event.
const EVENT_AGE_MAX: Duration = Duration::from_secs(60);
/// The pause between two looks at whether `aegis notify resend` has sent the events that were set aside.
const RESEND_CHECK_PAUSE: Duration = Duration::from_secs(60);

/// The result of sending a message. The duration is the pause that the receiver asks for.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum DeliveryVerdict {
    Taken,
    /// The receiver wants no more messages (410).
    Ended,
    /// The receiver cannot be reached, or asks for a pause.
    Away(String, Option<Duration>),
    Refused(String, Option<Duration>),
}

pub(crate) trait WebhookReceiver: Sync {
    fn send(&self, message: &WebhookMessage) -> impl Future<Output = DeliveryVerdict> + Send;

    /// Sends all messages of an event. Returns the first that was not accepted, or else the last.
    fn send_all<'e>(&self, event: &'e WebhookEvent) -> impl Future<Output = (&'e str, DeliveryVerdict)> + Send {
        async move {
            let mut result = ("", DeliveryVerdict::Taken);
            for message in &event.messages {
                let verdict = self.send(message).await;
                if result.1 == DeliveryVerdict::Taken {
                    result = (&message.id, verdict);
                }
            }
            result
        }
    }
}

/// The events of a cluster.
pub(crate) trait EventSource: Send {
    /// Waits for the next event. The call is cancel-safe.
    fn next(&mut self) -> impl Future<Output = Result<FollowedEvent, NotifyError>> + Send;
    /// The position after the last event.
    fn place(&self) -> EventPosition;
    /// The event at a position; `None` if the cluster no longer has it.
    fn at(&self, place: EventPosition) -> impl Future<Output = Result<Option<FollowedEvent>, NotifyError>> + Send;
}

/// The events that the cluster's nodes report.
pub(crate) struct FollowedCluster<'c> {
    client: &'c Client,
    follower: EventFollower<'c>,
}

impl<'c> FollowedCluster<'c> {
    pub(crate) fn new(client: &'c Client, from: EventPosition) -> Self {
        let follower = EventFollower::new(client, from);
        Self { client, follower }
    }
}

impl EventSource for FollowedCluster<'_> {
    async fn next(&mut self) -> Result<FollowedEvent, NotifyError> {
        Ok(self.follower.next().await?)
    }

    fn place(&self) -> EventPosition {
        self.follower.place()
    }

    async fn at(&self, place: EventPosition) -> Result<Option<FollowedEvent>, NotifyError> {
        let told = EventFollower::new(self.client, place).next().await?;
        Ok(Some(told).filter(|told| told.at == place))
    }
}

/// Whether delivery continues after a message.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum DeliveryOutcome {
    /// The next message may be sent.
    Next,
    /// The receiver wants no more messages.
    End,
}

/// An event that was set aside.
struct DeferredEvent {
    refusals: u32,
    /// Time of the next attempt.
    at: Instant,
}

/// The subscription of a webhook, and the records of its progress.
#[derive(Clone, Copy)]
pub(crate) struct DeliveryJob<'a> {
    pub(crate) name: &'a Name,
    pub(crate) kinds: &'a BTreeSet<Kind>,
    pub(crate) cluster: &'a NotifyingCluster,
    pub(crate) records: &'a WebhookRecords,
    pub(crate) notes: &'a Notes,
    pub(crate) task: &'a WatchedTask,
}

impl DeliveryJob<'_> {
    pub(crate) async fn end(&self, id: &str) -> Result<DeliveryOutcome, NotifyError> {
        let reason = format!("the receiver answered 410 Gone to {id}");
        self.records.end(&reason)?;
        self.say(format!("no more events are sent: {reason}")).await?;
        Ok(DeliveryOutcome::End)
    }

    pub(crate) async fn say(&self, note: String) -> Result<(), NotifyError> {
        self.notes.say(format!("{}: {note}", self.name)).await
    }
}

/// Does `work`, and meanwhile saves the position in `unsaved` once its time has come.
async fn saving<T>(
    unsaved: &mut Option<(EventPosition, Instant)>,
    records: &WebhookRecords,
    work: impl Future<Output = Result<T, NotifyError>>,
) -> Result<T, NotifyError> {
    let mut work = pin!(work);
    if let Some((place, _)) = *unsaved {
        tokio::select! {
            biased;
            () = until(*unsaved) => records.keep_place(place)?,
            done = &mut work => return done,
        }
        *unsaved = None;
    }
    work.await
}

/// Sends the events of one webhook.
pub(crate) struct Delivery<'a, E, R> {
    job: DeliveryJob<'a>,
    events: E,
    receiver: &'a R,
    aside: BTreeMap<EventPosition, DeferredEvent>,
    aside_max: usize,
    /// Whether the receiver has accepted an event since the last failed delivery in order.
    takes: bool,
    /// This lasts from a failure until the receiver accepts any event, or no event waits. An event that is refused while
    /// others are accepted does not count.
    setback: Option<Setback>,
}

impl<'a, E: EventSource, R: WebhookReceiver> Delivery<'a, E, R> {
    pub(crate) fn new(job: DeliveryJob<'a>, events: E, receiver: &'a R) -> Result<Self, NotifyError> {
        let now = Instant::now();
        let aside = job.records.all_aside()?.into_iter();
        let aside = aside.map(|(place, _)| (place, DeferredEvent { refusals: 0, at: now }));
        Ok(Self { job, events, receiver, aside: aside.collect(), aside_max: ASIDE_MAX, takes: false, setback: None })
    }

    /// Sends events until the receiver ends the subscription with `410 Gone`.
    pub(crate) async fn run(mut self) -> Result<(), NotifyError> {
        let (records, mut unsaved, mut resend_check_at) = (self.job.records, None, Instant::now());
        loop {
            let due = self.aside.iter().min_by_key(|(_, aside)| aside.at).map(|(place, aside)| (*place, aside.at));
            let outcome = tokio::select! {
                biased;
                () = until(due) => match due {
                    Some((place, _)) => self.send_aside(place).await?,
                    None => DeliveryOutcome::Next,
                },
                () = tokio::time::sleep_until(resend_check_at), if self.setback.is_some() => {
                    resend_check_at = Instant::now() + RESEND_CHECK_PAUSE;
                    self.forget_resent();
                    DeliveryOutcome::Next
                }
                told = saving(&mut unsaved, records, async { Ok(self.events.next().await) }) => {
                    let wanted = self.read(&told??)?;
                    let outcome = match &wanted {
                        Some(event) => saving(&mut unsaved, records, self.send_in_turn(event)).await?,
                        None => DeliveryOutcome::Next,
                    };
                    let latest = Instant::now() + if wanted.is_some() { SAVE_AFTER } else { SAVE_UNWANTED_AFTER };
                    if outcome == DeliveryOutcome::Next {
                        unsaved = Some((self.events.place(), unsaved.map_or(latest, |(_, at)| at.min(latest))));
                    }
                    outcome
                }
            };
            if outcome == DeliveryOutcome::End {
                return Ok(unsaved.map_or(Ok(()), |(place, _)| records.keep_place(place))?);
            }
        }
    }

    fn read(&self, told: &FollowedEvent) -> Result<Option<WebhookEvent>, NotifyError> {
        WebhookEvent::of(told, self.job.cluster, self.job.kinds).map_err(NotifyError::Event)
    }

    async fn send_in_turn(&mut self, event: &WebhookEvent) -> Result<DeliveryOutcome, NotifyError> {
        for message in &event.messages {
            if self.repeat(event, message).await? == DeliveryOutcome::End {
                return Ok(DeliveryOutcome::End);
            }
        }
        Ok(DeliveryOutcome::Next)
    }

    /// Repeats a message until the receiver accepts it or its event is set aside.
    async fn repeat(&mut self, event: &WebhookEvent, message: &WebhookMessage) -> Result<DeliveryOutcome, NotifyError> {
        let id = &message.id;
        let age = event.time.map(|time| Timestamp::now().duration_since(time));
        let age = age.and_then(|age| Duration::try_from(age).ok());
        let _overdue = age.filter(|age| *age > EVENT_AGE_MAX).map(|age| self.job.task.overdue(age));
        let (mut attempts, mut refusals) = (0, 0);
        loop {
            attempts += 1;
            let (reason, asked) = match self.receiver.send(message).await {
                DeliveryVerdict::Taken => {
                    if attempts > 1 {
                        self.job.say(format!("{id} was accepted")).await?;
                    }
                    self.record_acceptance();
                    return Ok(DeliveryOutcome::Next);
                }
                DeliveryVerdict::Ended => return self.job.end(id).await,
                DeliveryVerdict::Away(reason, asked) => (reason, asked),
                DeliveryVerdict::Refused(reason, asked) => {
                    refusals += 1;
                    if refusals >= REFUSALS_MAX && self.aside.len() < self.aside_max {
                        return self.set_aside(event, id, &reason).await;
                    }
                    (reason, asked)
                }
            };
            self.takes = false;
            self.job.task.record(&mut self.setback, true);
            if attempts == 1 {
                let note = format!("{id} was not accepted: {reason}; it is sent again");
                self.job.say(note).await?;
            }
            tokio::time::sleep(pause_for(attempts, PAUSES.0, PAUSES.1, asked)).await;
        }
    }

    async fn set_aside(
        &mut self,
        event: &WebhookEvent,
        id: &str,
        reason: &str,
    ) -> Result<DeliveryOutcome, NotifyError> {
        self.job.records.set_aside(event.at, reason)?;
        let at = Instant::now() + pause_for(1, ASIDE_PAUSES.0, ASIDE_PAUSES.1, None);
        self.aside.insert(event.at, DeferredEvent { refusals: 1, at });
        let note = format!(
            "{id} is set aside, and sent again later: {reason}; `aegis notify resend {}` sends it now",
            self.job.name
        );
        self.job.say(note).await?;
        Ok(DeliveryOutcome::Next)
    }

    /// Tries again to send an event that was set aside.
    async fn send_aside(&mut self, place: EventPosition) -> Result<DeliveryOutcome, NotifyError> {
        // `aegis notify resend` may have sent it meanwhile.
        let event = if self.job.records.is_aside(place) { self.events.at(place).await? } else { None };
        let event = event.map(|told| self.read(&told)).transpose()?.flatten();
        let Some(event) = event else {
            return self.settle(place);
        };
        let (first, longest) = ASIDE_PAUSES;
        let (id, verdict) = self.receiver.send_all(&event).await;
        match verdict {
            DeliveryVerdict::Taken => {
                self.job.say(format!("{id} was accepted")).await?;
                self.record_acceptance();
                self.settle(place)
            }
            DeliveryVerdict::Ended => self.job.end(id).await,
            DeliveryVerdict::Away(_, asked) => {
                self.job.task.record(&mut self.setback, true);
                let at = Instant::now() + pause_for(1, first, longest, asked);
                let all = self.aside.values_mut();
                all.for_each(|aside| aside.at = aside.at.max(at));
                Ok(DeliveryOutcome::Next)
            }
            DeliveryVerdict::Refused(reason, asked) => {
                self.job.task.record(&mut self.setback, !self.takes);
                self.job.records.set_aside(place, &reason)?;
                if let Some(aside) = self.aside.get_mut(&place) {
                    aside.refusals = aside.refusals.saturating_add(1);
                    aside.at = Instant::now() + pause_for(aside.refusals, first, longest, asked);
                }
                Ok(DeliveryOutcome::Next)
            }
        }
    }

    fn settle(&mut self, place: EventPosition) -> Result<DeliveryOutcome, NotifyError> {
        self.aside.remove(&place);
        self.job.records.settle(place)?;
        Ok(DeliveryOutcome::Next)
    }

    /// Forgets the events that `aegis notify resend` has sent, and ends the setback if none is left.
    fn forget_resent(&mut self) {
        let records = self.job.records;
        self.aside.retain(|place, _| records.is_aside(*place));
        if self.aside.is_empty() {
            self.setback = None;
        }
    }

    /// Records that the receiver has accepted an event. If the delivery before had failed, the receiver is back, so all
    /// events that were set aside are due now.
    fn record_acceptance(&mut self) {
        self.setback = None;
        if !self.takes {
            self.takes = true;
            let now = Instant::now();
            self.aside.values_mut().for_each(|aside| aside.at = now);
        }
    }
}

/// Completes when an event that was set aside is due; never if there is none.
async fn until(due: Option<(EventPosition, Instant)>) {
    match due {
        Some((_, at)) => tokio::time::sleep_until(at).await,
        None => std::future::pending().await,
    }
}

#[cfg(test)]
mod tests;
