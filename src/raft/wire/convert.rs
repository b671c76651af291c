//! Conversions between the messages and openraft's types.

use bytes::Bytes;
use openraft::raft::AppendEntriesRequest;

use super::v1;
use super::{Blob, WireError, decode, encode_large};
use crate::admission::Decline;
use crate::record;
use crate::types::{self, Types, log_id};

impl From<types::LogId> for v1::WireLogId {
    fn from(id: types::LogId) -> Self {
        Self { term: id.leader_id.term, index: id.index }
    }
}

impl From<v1::WireLogId> for types::LogId {
    fn from(id: v1::WireLogId) -> Self {
        log_id(id.term, id.index)
    }
}

impl From<types::RaftVote> for v1::WireVote {
    fn from(vote: types::RaftVote) -> Self {
        Self { term: vote.leader_id.term, node: vote.leader_id.voted_for, committed: vote.committed }
    }
}

impl From<v1::WireVote> for types::RaftVote {
    fn from(vote: v1::WireVote) -> Self {
        if vote.committed { Self::new_committed(vote.term, vote.node) } else { Self::new(vote.term, vote.node) }
    }
}

impl From<Decline> for v1::WireDecline {
    fn from(why: Decline) -> Self {
        match why {
            Decline::Busy => Self::Busy,
            Decline::LowSpace { free_bytes, floor_bytes } => Self::LowSpace { free_bytes, floor_bytes },
            Decline::Unreadable => Self::Unreadable,
            Decline::Unauthorized => Self::Unauthorized,
        }
    }
}

impl From<v1::WireDecline> for Decline {
    fn from(why: v1::WireDecline) -> Self {
        match why {
            v1::WireDecline::Busy => Self::Busy,
            v1::WireDecline::LowSpace { free_bytes, floor_bytes } => Self::LowSpace { free_bytes, floor_bytes },
            v1::WireDecline::Unreadable => Self::Unreadable,
            v1::WireDecline::Unauthorized => Self::Unauthorized,
        }
    }
}

/// Encodes an append.
pub(crate) fn append_to_wire(request: &AppendEntriesRequest<Types>) -> Bytes {
    let records: Vec<Bytes> = request.entries.iter().map(|entry| record::encode(&entry.payload)).collect();
    let bytes = records.iter().map(Bytes::len).sum();
    let append = v1::Append::V1 {
        leader: request.vote.into(),
        previous: request.prev_log_id.map(Into::into),
        committed: request.leader_commit.map(Into::into),
        entries: request
            .entries
            .iter()
            .zip(&records)
            .map(|(entry, record)| v1::WireEntry { term: entry.log_id.leader_id.term, record: Blob(record) })
            .collect(),
    };
    encode_large(&append, records.len(), bytes)
}

/// Decodes an append. Its commands are not copied, but share the frame's memory.
pub(crate) fn append_to_core(frame: &Bytes) -> Result<AppendEntriesRequest<Types>, WireError> {
    let v1::Append::V1 { leader, previous, committed, entries } = decode(frame)?;
    let first = previous.map_or(0, |id| id.index.saturating_add(1));
    let entry = |(entry, index): (v1::WireEntry<'_>, u64)| {
        let payload =
            record::decode(frame.slice_ref(entry.record.0)).map_err(|source| WireError::Record { index, source })?;
        Ok(types::RaftEntry { log_id: log_id(entry.term, index), payload })
    };
    Ok(AppendEntriesRequest {
        vote: leader.into(),
        prev_log_id: previous.map(Into::into),
        leader_commit: committed.map(Into::into),
        entries: entries.into_iter().zip(first..).map(entry).collect::<Result<_, _>>()?,
    })
}
