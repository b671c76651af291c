//! The times of the next steps in telling people: when approvals and votes are checked, and when failed messages are
//! sent again.

use std::collections::BTreeMap;
use std::time::Duration;

use aegis_client::pause_for;
use jiff::Timestamp;

use crate::outbound::DeliveryError;

/// The first and the longest pause before a failed message is sent again.
pub(crate) const PAUSES: (Duration, Duration) = (Duration::from_secs(5), Duration::from_secs(300));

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

/// The messages that could not be sent: for each, the number of failures in a row, and the time of the next attempt.
#[derive(Default)]
pub(crate) struct Retries(BTreeMap<AddressedMessage, (u32, Timestamp)>);

impl Retries {
    /// The earliest time at which a message may be sent. It is in the past if the last attempt did not fail.
    pub(crate) fn at(&self, message: &AddressedMessage) -> Timestamp {
        let retry = self.0.get(message);
        retry.map_or(Timestamp::MIN, |(_, at)| *at)
    }

    /// Records that a message could not be sent, and returns the pause before the next attempt.
    pub(crate) fn fail(&mut self, message: AddressedMessage, error: &DeliveryError) -> Duration {
        let (failures, at) = self.0.entry(message).or_insert((0, Timestamp::MIN));
        *failures = failures.saturating_add(1);
        let pause = pause_for(*failures, PAUSES.0, PAUSES.1, error.retry_after);
        *at = Timestamp::now() + pause;
        pause
    }

    /// How often in a row a message could not be sent.
    pub(crate) fn failures(&self, message: &AddressedMessage) -> u32 {
        self.0.get(message).map_or(0, |(failures, _)| *failures)
    }

    pub(crate) fn succeed(&mut self, message: &AddressedMessage) {
        self.0.remove(message);
    }

    /// Forgets all failed messages about this approval or vote.
    pub(crate) fn forget(&mut self, id: &str) {
        self.0.retain(|(about, _), _| about != id);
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
        assert_eq!(
            schedule.0,
            BTreeMap::from([("prop_1".to_owned(), now + hour)])
        );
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
        let (mut retries, error) = (Retries::default(), DeliveryError::because("no answer"));
        let first = retries.fail(message("alice 0"), &error);
        let second = retries.fail(message("alice 0"), &error);
        assert!(first >= PAUSES.0 && second > first, "{first:?} {second:?}");
        assert!(retries.at(&message("alice 0")) > Timestamp::now());
        assert_eq!(retries.at(&message("bob 0")), Timestamp::MIN);
        retries.succeed(&message("alice 0"));
        assert_eq!(retries.at(&message("alice 0")), Timestamp::MIN);
        retries.fail(message("alice 0"), &error);
        retries.forget("prop_1");
        assert!(retries.0.is_empty());
    }
}
