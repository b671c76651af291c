//! The times of the next steps in telling people: when approvals and votes are checked, and when failed messages are
//! sent again.

use std::collections::BTreeMap;
use std::time::Duration;

use aegis_client::pause_for;
use aegis_probes::{Setback, WatchedTask};
use jiff::Timestamp;

use crate::outbound::DeliveryError;

/// The first and the longest pause before a failed message is sent again.
pub(crate) const PAUSES: (Duration, Duration) = (Duration::from_secs(5), Duration::from_secs(300));

/// A message counts as waiting for this long after its next attempt is due, which is longer than an attempt can take. If
/// no attempt has failed by then, the message is no longer needed, for example because the voter has voted.
const ATTEMPT_TIME_MAX: Duration = Duration::from_secs(300);

/// A message to one address: the id of the approval or vote that it is about, and the name of the message.
pub(crate) type AddressedMessage = (String, String);

/// The ids of approvals or votes, each with the time at which it is checked next.
pub(crate) struct Schedule(BTreeMap<String, Timestamp>);

impl Schedule {
    /// Schedules a check of each id now.
    pub(crate) fn new(ids: impl IntoIterator<Item = String>) -> Self {
        let now = Timestamp::now();
        Self(ids.into_iter().map(|id| (id, now)).collect())
    }

    /// Waits until the next check is due, and returns its id. Waits for ever if nothing is scheduled. The call is
    /// cancel-safe.
    pub(crate) async fn next(&self) -> String {
        let Some((id, at)) = self.0.iter().min_by_key(|(_, at)| **at) else {
            return std::future::pending().await;
        };
        let wait = at.duration_since(Timestamp::now());
        tokio::time::sleep(wait.try_into().unwrap_or_default()).await;
        id.clone()
    }

    /// Sets the time of the next check. `None` ends the checks of this id.
    pub(crate) fn set(&mut self, id: String, at: Option<Timestamp>) {
        match at {
            Some(at) => self.0.insert(id, at),
            None => self.0.remove(&id),
        };
    }

    /// Schedules a check at this time, unless an earlier one is scheduled.
    pub(crate) fn set_earlier(&mut self, id: String, at: Timestamp) {
        let next = self.0.entry(id).or_insert(at);
        *next = at.min(*next);
    }

    /// Moves the next check to this time. Does nothing if no check is scheduled.
    pub(crate) fn postpone(&mut self, id: &str, at: Timestamp) {
        if let Some(next) = self.0.get_mut(id) {
            *next = at;
        }
    }
}

/// The messages that could not be sent.
pub(crate) struct Retries {
    messages: BTreeMap<AddressedMessage, FailedMessage>,
    /// This task is behind while messages wait.
    pub(crate) task: WatchedTask,
}

#[derive(Default)]
struct FailedMessage {
    /// The number of failures in a row.
    failures: u32,
    /// The number of failures in which the mail server has refused the recipient.
    refusals: u32,
    next_at: Timestamp,
    setback: Option<Setback>,
}

impl Retries {
    pub(crate) const fn new(task: WatchedTask) -> Self {
        Self { messages: BTreeMap::new(), task }
    }

    /// The earliest time at which a message may be sent. It is in the past if the last attempt did not fail.
    pub(crate) fn at(&self, message: &AddressedMessage) -> Timestamp {
        let failed = self.messages.get(message);
        failed.map_or(Timestamp::MIN, |failed| failed.next_at)
    }

    /// Records that a message could not be sent, and returns the pause before the next attempt.
    pub(crate) fn fail(&mut self, message: AddressedMessage, error: &DeliveryError) -> Duration {
        self.record(message, error, true)
    }

    /// Like [`fail`](Self::fail), but the task is not behind, since the operator can do nothing about the failure.
    pub(crate) fn fail_unreported(&mut self, message: AddressedMessage, error: &DeliveryError) -> Duration {
        self.record(message, error, false)
    }

    fn record(&mut self, message: AddressedMessage, error: &DeliveryError, is_reported: bool) -> Duration {
        let failed = self.messages.entry(message).or_default();
        failed.failures = failed.failures.saturating_add(1);
        failed.refusals = failed.refusals.saturating_add(error.is_recipients_fault.into());
        let pause = pause_for(failed.failures, PAUSES.0, PAUSES.1, error.retry_after);
        failed.next_at = Timestamp::now() + pause;
        self.task.record(&mut failed.setback, is_reported);
        if let Some(setback) = &failed.setback {
            setback.keep_for(pause + ATTEMPT_TIME_MAX);
        }
        pause
    }

    /// Returns how often the mail server has refused the recipient of a message.
    pub(crate) fn refusals(&self, message: &AddressedMessage) -> u32 {
        self.messages.get(message).map_or(0, |failed| failed.refusals)
    }

    pub(crate) fn succeed(&mut self, message: &AddressedMessage) {
        self.messages.remove(message);
    }

    /// Forgets all failed messages about this approval or vote.
    pub(crate) fn forget(&mut self, id: &str) {
        self.messages.retain(|(about, _), _| about != id);
    }
}

#[cfg(test)]
mod tests {
    use jiff::SignedDuration;

    use super::*;

    #[test]
    fn a_check_is_moved_only_if_it_is_scheduled() {
        let (now, hour) = (Timestamp::now(), SignedDuration::from_hours(1));
        let mut schedule = Schedule::new(["prop_1".to_owned()]);
        schedule.postpone("prop_1", now + hour);
        schedule.postpone("prop_2", now);
        assert_eq!(schedule.0, BTreeMap::from([("prop_1".to_owned(), now + hour)]));
        schedule.set_earlier("prop_1".to_owned(), now + hour + hour);
        assert_eq!(schedule.0["prop_1"], now + hour);
        schedule.set_earlier("prop_1".to_owned(), now);
        assert_eq!(schedule.0["prop_1"], now);
        schedule.set("prop_1".to_owned(), None);
        assert!(schedule.0.is_empty());
    }

    #[test]
    fn pauses_grow_until_a_message_is_sent() {
        let message = |name: &str| ("prop_1".to_owned(), name.to_owned());
        let (mut retries, error) = (Retries::new(WatchedTask::default()), DeliveryError::because("no answer"));
        let first = retries.fail(message("alice 0"), &error);
        let second = retries.fail(message("alice 0"), &error);
        assert!(first >= PAUSES.0 && second > first, "{first:?} {second:?}");
        assert!(retries.at(&message("alice 0")) > Timestamp::now());
        assert_eq!(retries.at(&message("bob 0")), Timestamp::MIN);
        retries.succeed(&message("alice 0"));
        assert_eq!(retries.at(&message("alice 0")), Timestamp::MIN);
        retries.fail(message("alice 0"), &error);
        retries.forget("prop_1");
        assert!(retries.messages.is_empty());
    }

    #[tokio::test(start_paused = true)]
    async fn a_task_is_behind_for_as_long_as_a_message_is_tried() {
        let message = || ("prop_1".to_owned(), "alice 0".to_owned());
        let (task, error) = (WatchedTask::default(), DeliveryError::because("no answer"));
        let mut retries = Retries::new(task.clone());
        retries.fail_unreported(message(), &error);
        assert_eq!(task.behind(), None);
        let mut waited = Duration::ZERO;
        for _ in 0..20 {
            let pause = retries.fail(message(), &error);
            tokio::time::advance(pause).await;
            waited += pause;
        }
        assert_eq!(task.behind(), Some(waited));
        tokio::time::advance(ATTEMPT_TIME_MAX).await;
        assert_eq!(task.behind(), None);
        retries.fail(message(), &error);
        retries.succeed(&message());
        assert_eq!(task.behind(), None);
    }
}
