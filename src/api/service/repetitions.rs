//! Keeps repeated ballots out of the log. Anybody who has read a ballot can send it again.

use std::collections::HashMap;

use aegis_ledger::{CastReceipt, LogIndex, Receipt, ReceivedBallot, Refusal, query};

use crate::backend::{Backend, Consistency};
use crate::problem::Problem;

/// The result of one ballot.
pub(super) struct CastBallot {
    /// The state at this log index has the result.
    pub(super) index: LogIndex,
    pub(super) receipt: Result<CastReceipt, Refusal>,
    /// Whether the ballot was written to the log, and has changed nothing.
    pub(super) is_wasted: bool,
}

enum BallotSource {
    Tables(CastReceipt),
    /// The position of the ballot in the entry.
    Entry(usize),
    /// The position of an equal ballot in the entry.
    Copy(usize),
}

/// Writes one entry with the ballots that the tables lack, each once. Returns a result for every ballot.
pub(super) async fn cast_new(backend: &dyn Backend, ballots: Vec<ReceivedBallot>) -> Result<Vec<CastBallot>, Problem> {
    let (mut new, mut positions, mut sources) = (Vec::new(), HashMap::new(), Vec::new());
    let view = backend.view(Consistency::Stale).await?;
    for ballot in ballots {
        // A stranger's copy with a wrong reason must not take the place of the voter's.
        let key = (ballot.signed.leaf(), ballot.justification.clone());
        sources.push(if let Some(position) = positions.get(&key) {
            BallotSource::Copy(*position)
        } else if let Some(receipt) = query::receipt(&*view.archive, &ballot.signed)? {
            BallotSource::Tables(receipt)
        } else {
            positions.insert(key, new.len());
            new.push(ballot);
            BallotSource::Entry(new.len() - 1)
        });
    }
    let known_at = view.index;
    drop(view);
    let count = new.len();
    let (index, receipts) = match count {
        0 => (known_at, Vec::new()),
        _ => match super::to_result(backend.cast(new).await?)? {
            (index, Receipt::Cast(receipts)) if receipts.len() == count => (index, receipts),
            _ => return Err(Problem::wrong_receipt()),
        },
    };
    let results = sources.into_iter().map(|source| match source {
        BallotSource::Tables(receipt) => CastBallot { index: known_at, receipt: Ok(receipt), is_wasted: false },
        BallotSource::Entry(position) => {
            let receipt = receipts[position].clone();
            CastBallot { index, is_wasted: !receipt.as_ref().is_ok_and(|it| !it.repeated), receipt }
        }
        BallotSource::Copy(position) => {
            let receipt = receipts[position].clone().map(|first| CastReceipt { repeated: true, ..first });
            CastBallot { index, receipt, is_wasted: false }
        }
    });
    Ok(results.collect())
}
