//! The gossip between mirrors, without any IO: whom a mirror calls, when, and what it passes on.
//!
//! Mirrors are strangers. All news is signed by the committee, so nothing is decided by counting mirrors, and no mirror
//! reports on another. The caller of [`Gossip`] verifies checkpoints and proofs, carries out each [`GossipCall`], and
//! reports what came of it. Times are durations since any fixed moment.
//!
//! [`simulation`] runs the same logic with many mirrors.

#![deny(clippy::disallowed_types)]
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod book;
mod callers;
mod logic;
mod neighbour;
mod network;
mod random;
pub mod simulation;
mod timing;

pub use book::{ADDRESSES_MAX, SavedAddress};
pub use callers::{CALLS_PER_SECOND_MAX, CallerLimit};
pub use logic::{ADDRESSES_PER_MESSAGE_MAX, Gossip, GossipCall, GossipMode, NEIGHBOURS, Offer, Summary};
pub use neighbour::{Neighbour, Position};
pub use network::Network;
pub use timing::{CALL_TIMEOUT_MAX, Interval};
