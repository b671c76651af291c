//! Refuses requests that contradict themselves. openraft assumes that none does.

use aegis_peers::{PeerRefusal, RefusalCode};
use openraft::raft::{AppendEntriesRequest, VoteRequest};

use crate::record::COMMAND_HEADER_BYTES;
use crate::types::{LogId, Payload, RaftVote, Types};
use crate::wire::COMMAND_BYTES_MAX;

fn require(holds: bool, otherwise: &str) -> Result<(), PeerRefusal> {
    holds.then_some(()).ok_or_else(|| PeerRefusal::new(RefusalCode::Malformed, otherwise))
}

/// `ids` are entries of the leader's log, in their order.
pub(crate) fn check_leader(vote: &RaftVote, ids: impl IntoIterator<Item = LogId>) -> Result<(), PeerRefusal> {
    require(vote.committed, "the sender is not elected")?;
    let terms = ids.into_iter().map(|id| id.leader_id.term);
    require(
        terms.chain([vote.leader_id.term]).is_sorted(),
        "an entry has a later term than the next one, or than its leader",
    )
}

pub(crate) fn check_candidacy(request: &VoteRequest<Types>) -> Result<(), PeerRefusal> {
    require(!request.vote.committed, "the candidate claims to be elected")
}

/// openraft commits up to the lesser of two log ids, the leader's commit and the end of the own log, and compares their
/// terms first. So a commit of an earlier term than that end can lie beyond it, and the node would skip the entries in
/// between. Such a commit is dropped: the leader names one of its own term as soon as it has committed anything.
pub(crate) fn check_append(request: &mut AppendEntriesRequest<Types>) -> Result<(), PeerRefusal> {
    let entries = request.entries.iter().map(|entry| entry.log_id);
    check_leader(&request.vote, request.prev_log_id.into_iter().chain(entries))?;
    for entry in &request.entries {
        match &entry.payload {
            Payload::Blank => {}
            Payload::Normal(command) => {
                require(command.0.len() <= COMMAND_HEADER_BYTES + COMMAND_BYTES_MAX, "a command is too large")?
            }
            Payload::Membership(members) => require(members.voter_ids().next().is_some(), "a membership has no voter")?,
        }
    }
    let term = request.vote.leader_id.term;
    request.leader_commit.take_if(|id| id.leader_id.term != term);
    Ok(())
}
