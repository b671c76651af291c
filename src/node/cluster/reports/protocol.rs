//! The questions that members ask each other, and their answers.

use aegis_committee::SeatPresence;
use aegis_peers::{Lane, NodeId, PeerMethod};
use bytes::Bytes;
use serde::{Deserialize, Serialize};

use super::seats::Nonce;

/// The method by which nodes ask each other for their reports.
pub(crate) const LEVEL: PeerMethod = PeerMethod::call("/level", Lane::Control, 64, 256);

/// Variants are encoded by their position, so the ones that nobody sends any more keep their places.
#[derive(Serialize, Deserialize)]
pub(super) enum Question {
    V1,
    /// An order, whose answer is empty.
    V2(QuestionKind),
    /// The answer is a [`LevelReply`], in which the member proves its seat for the nonce.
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
    V1,
    V2,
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
    /// This field is always `None`, and only keeps its place in the message.
    pub(crate) seat: Option<u8>,
}

pub(super) fn encode<T: Serialize>(message: &T) -> Bytes {
    postcard::to_vec(message).expect("messages about the level are plain data, which always encodes").into()
}

#[cfg(test)]
mod tests {
    use super::*;

    const REPORT: LevelReport = LevelReport { supported: 2, holds: false, lacks_space: false, seat: Some(3) };

    #[test]
    fn messages_have_a_fixed_encoding() {
        assert_eq!(&encode(&Question::V2(QuestionKind::Trust(NodeId::new(4).unwrap())))[..], [1, 2, 4]);
        assert_eq!(encode(&Question::V3(QuestionKind::Hold(true), [7; 16]))[..4], [2, 1, 1, 7]);
        let standby = StandbyReport { replaces: Some(false), is_standby: true, zone: Some("z".to_owned()) };
        let reply = LevelReply::V3 { level: REPORT, standby, sync_ms: 5, presence: None };
        assert_eq!(&encode(&reply)[..], [2, 2, 0, 0, 1, 3, 1, 0, 1, 1, 1, b'z', 5, 0]);
    }
}
