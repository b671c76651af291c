//! Refuses terms, indexes and node ids that no honest node can send, wherever they stand in a message.

use std::time::UNIX_EPOCH;

use serde::de::Error as _;
use serde::{Deserialize, Deserializer};

/// The start of 2026, in Unix seconds.
const FIRST_TERM_AT_S: u64 = 1_767_225_600;
pub(crate) const SPARE_TERMS: u64 = 1_000_000;
/// Greater indexes would not be exact in JSON, and restores stay below it.
const INDEX_MAX: u64 = 1 << 53;

/// Allows an election for each second. A limit on jumps would lock out a node that has missed several, and a liar could
/// use up a fixed limit.
pub(crate) fn term_max() -> u64 {
    UNIX_EPOCH.elapsed().unwrap_or_default().as_secs().saturating_sub(FIRST_TERM_AT_S) + SPARE_TERMS
}

fn bounded<'de, D: Deserializer<'de>>(from: D, is_valid: fn(u64) -> bool) -> Result<u64, D::Error> {
    let number = u64::deserialize(from)?;
    is_valid(number).then_some(number).ok_or_else(|| D::Error::custom("the number is absurd"))
}

pub(super) fn term<'de, D: Deserializer<'de>>(from: D) -> Result<u64, D::Error> {
    bounded(from, |term| term <= SPARE_TERMS || term <= term_max())
}

pub(super) fn index<'de, D: Deserializer<'de>>(from: D) -> Result<u64, D::Error> {
    bounded(from, |index| index <= INDEX_MAX)
}

pub(super) fn node<'de, D: Deserializer<'de>>(from: D) -> Result<u64, D::Error> {
    bounded(from, |node| node > 0)
}
