//! The sizes and delays that the simulation assumes, and what Raft and PBFT would cost under the same assumptions.
//!
//! No cluster has thousands of members, so the costs of Raft and PBFT are calculated from their normal case: no message
//! is lost, and no member fails.

use std::time::Duration;

/// A gossip message with the checkpoint of a committee of four and with its HTTP headers, but without the parts below.
pub const MESSAGE_BYTES: u64 = 1_200;
pub const ADDRESS_BYTES: u64 = 40;
pub const FORK_ID_BYTES: u64 = 70;
/// A fork proof for a committee of four and a log of a million entries.
pub const PROOF_BYTES: u64 = 3_500;
/// What both sides send to open a TLS connection, with a chain of certificates.
pub const HANDSHAKE_BYTES: u64 = 7_000;
/// An acknowledgement or a heartbeat of Raft.
const RAFT_MESSAGE_BYTES: u64 = 100;
/// A signed prepare or commit of PBFT.
const PBFT_VOTE_BYTES: u64 = 150;
/// A member sends 100 Mbit/s.
const NANOSECONDS_PER_BYTE: u64 = 80;
/// The one-way delays between the nearest and between the farthest mirrors, with the time to verify and store a message.
pub(super) const DELAY_MIN: Duration = Duration::from_millis(20);
pub(super) const DELAY_MAX: Duration = Duration::from_millis(150);

/// The messages that a group has sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Traffic {
    pub messages: u64,
    pub bytes: u64,
    /// The bytes of the member that has sent the most.
    pub busiest_bytes: u64,
}

/// The cost of telling a fork proof to all members of a consensus group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConsensusCost {
    pub traffic: Traffic,
    pub time: Duration,
}

impl ConsensusCost {
    /// The leader sends the entry to all followers, each acknowledges it, and the leader announces the commit.
    pub fn of_raft(members: u32) -> Self {
        let others = u64::from(members.saturating_sub(1));
        Self::in_three_phases(Traffic {
            messages: 3 * others,
            bytes: others * (PROOF_BYTES + 2 * RAFT_MESSAGE_BYTES),
            busiest_bytes: others * (PROOF_BYTES + RAFT_MESSAGE_BYTES),
        })
    }

    /// The primary sends a pre-prepare to all backups, each backup a prepare to all others, and everybody a commit.
    pub fn of_pbft(members: u32) -> Self {
        let others = u64::from(members.saturating_sub(1));
        let votes = others * others + u64::from(members) * others;
        Self::in_three_phases(Traffic {
            messages: others + votes,
            bytes: others * PROOF_BYTES + votes * PBFT_VOTE_BYTES,
            busiest_bytes: others * (PROOF_BYTES + PBFT_VOTE_BYTES),
        })
    }

    /// Two phases wait for a quorum, which takes about the median delay. The last one must reach the farthest member.
    /// In addition, the leader needs time to send its bytes.
    fn in_three_phases(traffic: Traffic) -> Self {
        let median = (DELAY_MIN + DELAY_MAX) / 2;
        let sending = Duration::from_nanos(traffic.busiest_bytes * NANOSECONDS_PER_BYTE);
        Self { traffic, time: median * 2 + DELAY_MAX + sending }
    }
}
