//! Messages to validators that are not part of the PBFT protocol: ballots that nodes have received, objections,
//! complaints, signed checkpoints of the audit log, signatures of verdicts, and missing contributions to secret votes.

use aegis_crypto::Digest;
use aegis_ledger::{Command, HeadSignature};
use bytes::Bytes;
use serde::{Deserialize, Serialize};

use crate::distrust::Complaint;
use crate::objections::Objection;

/// Ballots are combined into notices of at most this size. Only a notice with a single large entry may be larger.
const COMBINED_BYTES: usize = 256 << 10;

/// A message that is not part of the PBFT protocol.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum CommitteeNotice<'a> {
    /// Ledger entries with ballots, each encoded as it was submitted.
    #[serde(borrow)]
    Ballots(Vec<&'a [u8]>),
    Objection(Box<Objection>),
    /// A complaint about a leader.
    Complaint(Box<Complaint>),
    /// A checkpoint of the audit log, as a note that a seat has signed.
    Head(&'a str),
    /// A seat's contribution to a joint key or to a decryption, which the ledger lacks. From level 7 on, it can also be a
    /// member's statement for a meeting, which the node has just received.
    Contribution(Box<Command>),
    /// Entries with ballots that the leader has answered. Known from level 6 on.
    Announced(Vec<AnnouncedEntry>),
    /// Announced entries for which the validator has asked.
    #[serde(borrow)]
    Fetched(Vec<&'a [u8]>),
    /// A checkpoint with a seat's quantum-safe cosignature. Known from level 6 on.
    PostQuantumHead(&'a str),
    /// A seat's signatures of heads of verdicts, for the seat on the leader's node. Known from level 10 on.
    VerdictSignatures(Vec<HeadSignature>),
}

#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AnnouncedEntry {
    /// The number under which the node keeps the entry.
    pub(crate) number: u64,
    /// The leaf hashes of the ballots.
    pub(crate) leaves: Vec<Digest>,
}

#[derive(Serialize, Deserialize)]
enum VersionedNotice<'a> {
    #[serde(borrow)]
    V1(CommitteeNotice<'a>),
}

impl<'a> CommitteeNotice<'a> {
    pub(crate) fn encode(self) -> Bytes {
        postcard::to_vec(&VersionedNotice::V1(self)).expect("notices have only encodable fields").into()
    }

    /// Decodes a notice. Returns `None` if the bytes are not a valid notice.
    pub(crate) fn decode(bytes: &'a [u8]) -> Option<Self> {
        postcard::from_bytes_exact(bytes).ok().map(|VersionedNotice::V1(notice)| notice)
    }
}

/// Combines entries into as few notices as possible.
pub(crate) fn combine(entries: &[Bytes]) -> Vec<Bytes> {
    let mut notices = Vec::new();
    let (mut group, mut bytes) = (Vec::new(), 0);
    for entry in entries {
        if bytes + entry.len() > COMBINED_BYTES && !group.is_empty() {
            notices.push(CommitteeNotice::Ballots(std::mem::take(&mut group)).encode());
            bytes = 0;
        }
        bytes += entry.len();
        group.push(&entry[..]);
    }
    if !group.is_empty() {
        notices.push(CommitteeNotice::Ballots(group).encode());
    }
    notices
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::network::NOTICE_BYTES_MAX;

    #[test]
    fn notices_survive_encoding_and_other_bytes_are_rejected() {
        let notice = CommitteeNotice::Ballots(vec![b"one", b"two"]).encode();
        assert_eq!(CommitteeNotice::decode(&notice), Some(CommitteeNotice::Ballots(vec![b"one", b"two"])));
        assert_eq!(CommitteeNotice::decode(&[&notice[..], &[0]].concat()), None);
        for cut in 0..notice.len() {
            assert_eq!(CommitteeNotice::decode(&notice[..cut]), None);
        }
        assert_eq!(CommitteeNotice::decode(&[1, 0, 0]), None, "a notice of an unknown kind was decoded");
    }

    #[test]
    fn entries_are_combined_up_to_a_size_limit() {
        assert!(combine(&[]).is_empty());
        let small = Bytes::from(vec![1; 1_000]);
        assert_eq!(combine(&vec![small.clone(); 100]).len(), 1);
        assert_eq!(combine(&vec![small.clone(); 600]).len(), 3);
        let large = Bytes::from(vec![1; COMBINED_BYTES + 1]);
        let notices = combine(&[small.clone(), large, small]);
        assert_eq!(notices.len(), 3);
        assert!(notices.iter().all(|notice| notice.len() < NOTICE_BYTES_MAX));
    }
}
