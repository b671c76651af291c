//! A network that delays, reorders, duplicates and drops messages, and that can be partitioned.

use std::collections::BTreeSet;
use std::fmt;

use aegis_crypto::SeatNo;
use aegis_pbft::Message;

use crate::random::Random;

/// The random behaviour of all connections.
#[derive(Clone, Copy, Debug)]
pub struct LinkConditions {
    /// The minimum delay of a message, in milliseconds.
    pub delay_ms_min: u64,
    /// The maximum delay of a message, in milliseconds.
    pub delay_ms_max: u64,
    /// How many of 1,000 messages are lost.
    pub drop_permille: u64,
    /// How many of 1,000 messages arrive twice.
    pub duplicate_permille: u64,
}

impl Default for LinkConditions {
    fn default() -> Self {
        Self { delay_ms_min: 1, delay_ms_max: 10, drop_permille: 0, duplicate_permille: 0 }
    }
}

/// Returns true if a message from the first seat to the second is lost. Scenarios use such a rule when they need a
/// certain message to be lost.
pub type LossRule = Box<dyn Fn(SeatNo, SeatNo, &Message) -> bool>;

/// The connections between all seats.
#[derive(Default)]
pub struct Net {
    pub conditions: LinkConditions,
    cut: BTreeSet<(SeatNo, SeatNo)>,
    rule: Option<LossRule>,
}

impl fmt::Debug for Net {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Net").field("weather", &self.conditions).field("cut", &self.cut).finish_non_exhaustive()
    }
}

impl Net {
    /// Creates a network without partitions.
    pub fn new(conditions: LinkConditions) -> Self {
        Self { conditions, ..Self::default() }
    }

    /// Returns the delay of each copy of a message in milliseconds. The list is empty if the message is lost.
    pub(crate) fn route(&self, random: &mut Random, from: SeatNo, to: SeatNo, message: Option<&Message>) -> Vec<u64> {
        let LinkConditions { delay_ms_min, delay_ms_max, drop_permille, duplicate_permille } = self.conditions;
        let ruled = self.rule.as_ref().zip(message).is_some_and(|(rule, message)| rule(from, to, message));
        if self.cut.contains(&(from, to)) || ruled || random.chance(drop_permille) {
            return Vec::new();
        }
        let copies = 1 + u64::from(random.chance(duplicate_permille));
        (0..copies).map(|_| random.between(delay_ms_min, delay_ms_max)).collect()
    }

    /// Returns true if two seats can reach each other.
    pub(crate) fn is_connected(&self, one: SeatNo, other: SeatNo) -> bool {
        !self.cut.contains(&(one, other)) && !self.cut.contains(&(other, one))
    }

    /// Cuts the connection from one seat to another. Messages in the other direction still arrive.
    pub fn cut_one_way(&mut self, from: SeatNo, to: SeatNo) {
        self.cut.insert((from, to));
    }

    /// Splits the network. Only seats in the same group can reach each other.
    pub fn partition(&mut self, groups: &[&[u8]]) {
        let group_of = |seat: u8| groups.iter().position(|group| group.contains(&seat));
        let all: Vec<u8> = groups.concat();
        for from in &all {
            for to in all.iter().filter(|to| group_of(**to) != group_of(*from)) {
                self.cut.insert((SeatNo(*from), SeatNo(*to)));
            }
        }
    }

    /// Cuts all connections except those from and to the centre.
    pub fn star(&mut self, centre: u8, count: u8) {
        let others = || (0..count).filter(move |seat| *seat != centre);
        for from in others() {
            for to in others().filter(|to| *to != from) {
                self.cut.insert((SeatNo(from), SeatNo(to)));
            }
        }
    }

    /// Loses every message for which `rule` returns true.
    pub fn lose(&mut self, rule: impl Fn(SeatNo, SeatNo, &Message) -> bool + 'static) {
        self.rule = Some(Box::new(rule));
    }

    /// Repairs all connections.
    pub fn heal(&mut self) {
        self.cut.clear();
        self.rule = None;
    }
}
