//! The questions that members ask each other, and their answers.

use aegis_committee::SeatPresence;
use aegis_ledger::Level;
use aegis_peers::{Lane, NodeId, PeerMethod};
use bytes::Bytes;
use serde::{Deserialize, Serialize};

use super::seats::Nonce;

/// The method by which nodes ask each other for their reports.
pub(crate) const LEVEL: PeerMethod = PeerMethod::call("/level", Lane::Control, 64, 256);

#[derive(Serialize, Deserialize)]
pub(super) enum Question {
    V1(QuestionKind),
    /// Like `V1`, but the answer also has a [`StandbyReport`]. Unknown to version 7534562.
    V2(QuestionKind),
    /// Like `V2`, but the answer also has the time of the member's syncs, and the proof of its seat. Unknown up to version
    /// bd287e7, which reads only 64 bytes of an answer.
    V3(QuestionKind, Nonce),
}

#[derive(Clone, Copy, Serialize, Deserialize)]
pub(super) enum QuestionKind {
    /// Asks which level the member supports.
    SupportedLevel,
    /// Tells the member to hold the level, or to release it.
    Hold(bool),
    /// Tells the member to accept this node as leader again.
    Trust(NodeId),
}

#[derive(Serialize, Deserialize)]
pub(super) enum LevelReply {
    V1(LevelReport),
    V2(LevelReport, StandbyReport),
    V3 { level: LevelReport, standby: StandbyReport, sync_ms: u16, presence: Option<SeatPresence> },
}

/// A member's report about itself to the autopilot.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StandbyReport {
    /// Whether the member, when it leads, replaces dead voting nodes. `None` if it did not say.
    pub(crate) replaces: Option<bool>,
    /// Whether the member can replace a voting node.
    pub(crate) is_standby: bool,
    pub(crate) zone: Option<String>,
}

/// A member's answer about itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LevelReport {
    /// The number of the highest level that the member supports.
    pub(crate) supported: u32,
    /// Whether an operator told the member to hold the level.
    pub(crate) holds: bool,
    /// Whether the member's disk is nearly full or has lost files, so it should not lead.
    pub(crate) lacks_space: bool,
    /// The member's committee seat, if it has one.
    pub(crate) seat: Option<u8>,
}

impl LevelReport {
    /// The answer that is assumed for nodes too old to know the question.
    pub(crate) const OLDEST: Self =
        Self { supported: Level::One.number(), holds: false, lacks_space: false, seat: None };
}

pub(super) fn encode<T: Serialize>(message: &T) -> Bytes {
    postcard::to_allocvec(message).expect("messages about the level are plain data, which always encodes").into()
}

#[cfg(test)]
mod tests {
    use super::*;

    const REPORT: LevelReport = LevelReport { supported: 2, holds: false, lacks_space: false, seat: Some(3) };

    #[test]
    fn messages_have_a_fixed_encoding() {
        assert_eq!(&encode(&Question::V1(QuestionKind::SupportedLevel))[..], [0, 0]);
        assert_eq!(&encode(&Question::V1(QuestionKind::Hold(true)))[..], [0, 1, 1]);
        assert_eq!(&encode(&LevelReply::V1(REPORT))[..], [0, 2, 0, 0, 1, 3]);
        assert_eq!(&encode(&Question::V2(QuestionKind::SupportedLevel))[..], [1, 0]);
        let standby = StandbyReport { replaces: Some(false), is_standby: true, zone: Some("z".repeat(32)) };
        let reply = encode(&LevelReply::V2(REPORT, standby));
        assert_eq!(reply[..11], [1, 2, 0, 0, 1, 3, 1, 0, 1, 1, 32]);
        assert!(reply.len() < 64, "the longest reply has {} bytes", reply.len());
    }
}
