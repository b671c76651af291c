//! Asks a follower which entries of a large append it needs.
//!
//! openraft searches for the end of a follower's log with full appends. The follower refuses most of them, or already has
//! their entries.

use bytes::Bytes;
use openraft::raft::AppendEntriesRequest;

use crate::log::commits::is_large;
use crate::protocol::rpc_error::{RpcError, unreachable};
use crate::types::Types;
use crate::wire::{self, AppendAnswer, AppendResult};

/// Removes the entries that the follower has. Returns the follower's answer if it would refuse the append.
///
/// The last entry always stays, since only the answer to an append with entries says that they are on the disk.
pub(super) async fn skip_held_entries<F: Future<Output = Result<Bytes, RpcError>>>(
    request: &mut AppendEntriesRequest<Types>,
    ask: impl Fn(Bytes) -> F,
) -> Result<Option<Bytes>, RpcError> {
    if !is_large(request) {
        return Ok(None);
    }
    let vote = request.vote;
    let probe = |prev_log_id| {
        ask(wire::append_to_wire(&AppendEntriesRequest { vote, prev_log_id, entries: Vec::new(), leader_commit: None }))
    };
    let answer = probe(request.prev_log_id).await?;
    if !is_match(&answer)? {
        return Ok(Some(answer));
    }
    let (mut held, mut held_max) = (0_usize, request.entries.len() - 1);
    while held < held_max {
        // Usually the follower has none of the entries.
        let middle = if held == 0 { 0 } else { held.midpoint(held_max) };
        let id = Some(request.entries[middle].log_id);
        if is_match(&probe(id).await?)? {
            (held, request.prev_log_id) = (middle + 1, id);
        } else {
            held_max = middle;
        }
    }
    request.entries.drain(..held);
    Ok(None)
}

fn is_match(answer: &[u8]) -> Result<bool, RpcError> {
    let AppendAnswer::V1 { result, .. } = wire::decode(answer).map_err(|error| unreachable(&error))?;
    Ok(matches!(result, AppendResult::Matches(_)))
}
