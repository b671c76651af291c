//! The encoding of a log entry, which is the same on disk, between nodes and in the machine.
//!
//! ```text
//! 0                                     blank: a new leader's first entry
//! 1  time (u64, little endian)  bytes   a command, with the time at which the leader proposed it
//! 2  postcard                           a membership
//! ```
//!
//! The first byte is both kind and version. New kinds get new numbers, and old numbers never
//! change. A command is encoded once, when it is proposed. The same bytes then go to the log, to
//! other nodes and to the machine, without another copy.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;

use bytes::{BufMut, Bytes, BytesMut};
use serde::{Deserialize, Serialize};

use crate::addresses::MemberAddresses;
use crate::types::{Payload, RaftCommand, RaftMembership, RawId};

const BLANK: u8 = 0;
const COMMAND_V1: u8 = 1;
const MEMBERSHIP_V1: u8 = 2;

/// The bytes before a command's payload: the kind and the stamp.
pub(crate) const COMMAND_HEADER_BYTES: usize = 9;

pub(crate) type DecodeError = postcard::DeserializerError<postcard::UnexpectedEnd, Infallible>;

/// Why the bytes of a log entry are invalid.
#[derive(Debug, thiserror::Error)]
pub(crate) enum EntryRecordError {
    #[error("the record is empty")]
    Empty,
    #[error("the record has the unknown kind {found}; known are 0 to {MEMBERSHIP_V1}")]
    Kind { found: u8 },
    #[error("a command's record has {found} bytes, but its header alone takes {COMMAND_HEADER_BYTES}")]
    Short { found: usize },
    #[error("a record of kind {kind} has {count} bytes too many")]
    Trailing { kind: u8, count: usize },
    #[error("cannot decode the membership")]
    Membership(#[source] DecodeError),
    #[error("the membership is invalid: {0}")]
    Invalid(String),
}

#[derive(Serialize, Deserialize)]
struct MembershipV1 {
    configs: Vec<BTreeSet<RawId>>,
    nodes: BTreeMap<RawId, MemberAddresses>,
}

/// Encodes a command with its timestamp.
pub(crate) fn command(stamp_ms: u64, payload: &[u8]) -> RaftCommand {
    let mut bytes = BytesMut::with_capacity(COMMAND_HEADER_BYTES + payload.len());
    bytes.put_u8(COMMAND_V1);
    bytes.put_u64_le(stamp_ms);
    bytes.put_slice(payload);
    RaftCommand(bytes.freeze())
}

/// Splits a command into its timestamp and its payload.
pub(crate) fn split_command(command: &RaftCommand) -> Result<(u64, Bytes), EntryRecordError> {
    let bytes = &command.0;
    let stamp: [u8; 8] = bytes
        .get(1..COMMAND_HEADER_BYTES)
        .and_then(|stamp| stamp.try_into().ok())
        .ok_or(EntryRecordError::Short { found: bytes.len() })?;
    Ok((u64::from_le_bytes(stamp), bytes.slice(COMMAND_HEADER_BYTES..)))
}

/// Encodes the payload of an entry.
pub(crate) fn encode(payload: &Payload) -> Bytes {
    match payload {
        Payload::Blank => Bytes::from_static(&[BLANK]),
        Payload::Normal(command) => command.0.clone(),
        Payload::Membership(membership) => {
            let mut bytes = vec![MEMBERSHIP_V1];
            bytes.extend_from_slice(&encode_membership(membership));
            Bytes::from(bytes)
        }
    }
}

/// Decodes a record. The payload of a command is not copied, but shares the record's memory.
pub(crate) fn decode(record: Bytes) -> Result<Payload, EntryRecordError> {
    let (&kind, body) = record.split_first().ok_or(EntryRecordError::Empty)?;
    match kind {
        BLANK if body.is_empty() => Ok(Payload::Blank),
        BLANK => Err(EntryRecordError::Trailing { kind, count: body.len() }),
        COMMAND_V1 if record.len() < COMMAND_HEADER_BYTES => Err(EntryRecordError::Short { found: record.len() }),
        COMMAND_V1 => Ok(Payload::Normal(RaftCommand(record))),
        MEMBERSHIP_V1 => decode_membership(body).map(Payload::Membership),
        found => Err(EntryRecordError::Kind { found }),
    }
}

/// Encodes a membership for the log, for snapshots and for the applied position. The tests check the exact bytes.
pub(crate) fn encode_membership(membership: &RaftMembership) -> Vec<u8> {
    let wire = MembershipV1 {
        configs: membership.get_joint_config().clone(),
        nodes: membership.nodes().map(|(id, node)| (*id, node.clone())).collect(),
    };
    postcard::to_vec(&wire).expect("a membership is maps and strings, which always encode")
}

/// Decodes the result of [`encode_membership`].
pub(crate) fn decode_membership(bytes: &[u8]) -> Result<RaftMembership, EntryRecordError> {
    let (wire, rest) = postcard::take_from_bytes::<MembershipV1>(bytes).map_err(EntryRecordError::Membership)?;
    if !rest.is_empty() {
        return Err(EntryRecordError::Trailing { kind: MEMBERSHIP_V1, count: rest.len() });
    }
    if wire.nodes.contains_key(&0) {
        return Err(EntryRecordError::Invalid("node ids start at 1".to_owned()));
    }
    RaftMembership::new(wire.configs, wire.nodes).map_err(|error| EntryRecordError::Invalid(error.to_string()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(name: &str) -> MemberAddresses {
        MemberAddresses { name: name.into(), peer_addr: "10.0.0.1:8004".into(), api_addr: "10.0.0.1:8003".into() }
    }

    fn membership() -> RaftMembership {
        RaftMembership::new(
            vec![BTreeSet::from([1]), BTreeSet::from([1, 2])],
            BTreeMap::from([(1, node("a")), (2, node("b"))]),
        )
        .unwrap()
    }

    #[test]
    fn every_kind_of_record_is_read_back() {
        for payload in [
            Payload::Blank,
            Payload::Normal(command(u64::MAX, b"vote")),
            Payload::Normal(command(0, b"")),
            Payload::Membership(membership()),
        ] {
            assert_eq!(decode(encode(&payload)).unwrap(), payload);
        }
    }

    #[test]
    fn the_encoding_of_records_is_stable() {
        let hex = |payload: &Payload| encode(payload).iter().map(|byte| format!("{byte:02x}")).collect::<String>();
        assert_eq!(hex(&Payload::Blank), "00");
        assert_eq!(hex(&Payload::Normal(command(0x0102, b"vote"))), "010201000000000000766f7465");
        assert_eq!(
            hex(&Payload::Membership(membership())),
            "02020101020102020101610d31302e302e302e313a383030340d31302e302e302e313a3830303302\
             01620d31302e302e302e313a383030340d31302e302e302e313a38303033"
        );
    }

    #[test]
    fn a_command_splits_into_its_timestamp_and_payload() {
        let (stamp, payload) = split_command(&command(7, b"vote")).unwrap();
        assert_eq!((stamp, &payload[..]), (7, &b"vote"[..]));
    }

    #[test]
    fn invalid_record_bytes_are_rejected() {
        let refused = |bytes: &[u8]| decode(Bytes::copy_from_slice(bytes)).unwrap_err().to_string();
        assert_eq!(refused(b""), "the record is empty");
        assert_eq!(refused(&[3, 0]), "the record has the unknown kind 3; known are 0 to 2");
        assert_eq!(refused(&[1, 0, 0]), "a command's record has 3 bytes, but its header alone takes 9");
        assert_eq!(refused(&[0, 9]), "a record of kind 0 has 1 bytes too many");

        let mut trailing = encode(&Payload::Membership(membership())).to_vec();
        trailing.push(0);
        assert_eq!(refused(&trailing), "a record of kind 2 has 1 bytes too many");
    }
}
