//! Tracks the round-trip times of regular requests to another node, and the periods without an answer.
//!
//! Every node asks every other one, so this knowledge does not depend on who leads.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use aegis_answers::cluster::Absence;
use aegis_locks::Mutex;
use aegis_peers::NodeId;
use jiff::{SignedDuration, Timestamp};

use super::metrics::gauges;

/// A node is away after this many unanswered questions in a row. A busy or restarting node may miss one.
const MISSES_MIN: u32 = 2;
/// A shorter silence is not reported as an absence.
const ABSENCE_MIN: SignedDuration = SignedDuration::from_secs(10);
const ROUND_TRIPS_KEPT: usize = 6;

/// How each member has answered this node's questions.
#[derive(Default)]
pub(crate) struct Contacts(Mutex<BTreeMap<NodeId, Contact>>);

impl Contacts {
    /// Returns `None` if the member was not asked yet.
    pub(crate) fn get(&self, node: NodeId) -> Option<Contact> {
        let contacts = self.0.lock();
        contacts.get(&node).cloned()
    }

    /// Records how long a member took to answer; `None` if it did not.
    pub(crate) fn record(&self, node: NodeId, round_trip: Option<Duration>) {
        let now = Timestamp::now();
        let mut contacts = self.0.lock();
        let contact = contacts.entry(node).or_insert_with(|| Contact::new(now));
        contact.record(round_trip, now);
        gauges::round_trip(node, contact.round_trip());
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Contact {
    /// The time of the last answer, or of the first question if there was no answer yet.
    answered_at: Timestamp,
    misses: u32,
    last_absence: Option<Absence>,
    round_trips: VecDeque<Duration>,
}

impl Contact {
    const fn new(now: Timestamp) -> Self {
        Self { answered_at: now, misses: 0, last_absence: None, round_trips: VecDeque::new() }
    }

    /// Records how long the answer to a question took; `None` if there was no answer.
    fn record(&mut self, round_trip: Option<Duration>, now: Timestamp) {
        let Some(round_trip) = round_trip else {
            self.misses = self.misses.saturating_add(1);
            self.round_trips.clear();
            return;
        };
        let since = self.silent_since();
        if let Some(from) = since.filter(|from| now.duration_since(*from) >= ABSENCE_MIN) {
            self.last_absence = Some(Absence { from, until: now });
        }
        (self.answered_at, self.misses) = (now, 0);
        self.round_trips.push_front(round_trip);
        self.round_trips.truncate(ROUND_TRIPS_KEPT);
    }

    pub(crate) fn silent_since(&self) -> Option<Timestamp> {
        (self.misses >= MISSES_MIN).then_some(self.answered_at)
    }

    pub(crate) const fn last_absence(&self) -> Option<Absence> {
        self.last_absence
    }

    /// The shortest of the last round trips, since longer ones include waiting. A single one is ignored, because it
    /// includes the TLS handshake.
    pub(crate) fn round_trip(&self) -> Option<Duration> {
        let shortest = self.round_trips.iter().min().copied();
        shortest.filter(|_| self.round_trips.len() > 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn second(second: i64) -> Timestamp {
        Timestamp::from_second(second).unwrap()
    }

    /// Asks every five seconds. Each answer has its round trip in milliseconds.
    fn after(answers: &[Option<u64>]) -> Contact {
        let mut contact = Contact::new(second(0));
        for (turn, answer) in (0..).zip(answers) {
            contact.record(answer.map(Duration::from_millis), second(5 * turn));
        }
        contact
    }

    #[test]
    fn an_absence_lasts_from_the_last_answer_to_the_next() {
        assert_eq!(after(&[Some(1), None, Some(1)]).last_absence(), None);
        let silent = after(&[Some(1), Some(1), None, None]);
        assert_eq!(silent.silent_since(), Some(second(5)));
        let back = after(&[Some(1), Some(1), None, None, Some(1), Some(1)]);
        let (from, until) = (second(5), second(20));
        assert_eq!(back.last_absence(), Some(Absence { from, until }));
        assert_eq!(back.silent_since(), None);
    }

    #[test]
    fn one_slow_answer_does_not_change_the_round_trip() {
        assert_eq!(after(&[Some(90)]).round_trip(), None);
        let round_trip = after(&[Some(90), Some(2), Some(70)]).round_trip();
        assert_eq!(round_trip, Some(Duration::from_millis(2)));
        assert_eq!(after(&[Some(2), Some(2), None]).round_trip(), None);
    }
}
