//! Joins what the shared lists and all newer data tell about the time after a snapshot.

use aegis_ledger::{Archive, ErasureNo, ErasureRecord, query};
use anyhow::{Result, ensure};

use super::ended::{LaterChanges, NewerData, cancellations};
use super::input::RestoreInput;
use super::result::RestoreResult;
use super::{erased, proposals};
use crate::offline::lists::erased_texts;

#[derive(Default)]
pub(super) struct LaterHistory {
    pub(super) changes: LaterChanges,
    pub(super) erased: Vec<(ErasureNo, ErasureRecord)>,
    /// The greatest number of a proposal or a token.
    pub(super) greatest_number: u64,
    /// The parts of the result that say what is known.
    pub(super) result: RestoreResult,
}

impl LaterHistory {
    pub(super) fn read(input: &RestoreInput<'_>, snapshot: &dyn Archive) -> Result<Self> {
        let (mut later, core) = (Self::default(), query::core(snapshot)?);
        for folder in input.lists {
            let list = folder.join(erased_texts(input.genesis.cluster_id()));
            later
                .erased
                .extend(erased::read_list(&list)?.unwrap_or_default());
        }
        let ordered = later.erased.iter().map(|(_, order)| order.at);
        let (mut erasures_until, mut revocations_until) =
            (ordered.fold(core.time, Ord::max), core.time);
        let undecided = proposals::undecided(snapshot)?;
        for source in input.newer {
            let newer = NewerData::read(&source.path, snapshot)?;
            if let NewerData::State(state) = &newer {
                later.erased.extend_from_slice(&state.erased);
                later.greatest_number = later
                    .greatest_number
                    .max(state.core.proposals)
                    .max(state.core.tokens);
                erasures_until = erasures_until.max(newer.time());
            }
            if newer.continues(&core) {
                later
                    .changes
                    .add(newer.ended_since(snapshot, input.genesis, &undecided)?);
                revocations_until = revocations_until.max(newer.time());
                later.result.compared.push(source.name.clone());
                later.result.knows_the_end |= source.is_final && newer.has_run();
            } else {
                ensure!(
                    !source.is_required,
                    "{} does not continue the history of the snapshot: it is older, or of another cluster",
                    source.name
                );
                later.result.uncompared.push(source.name.clone());
            }
        }
        let endings = cancellations(&undecided, &later.changes.cancelled, &later.erased);
        later.changes.endings.extend(endings);
        later.result.erasures_known_until = erasures_until.rfc3339().to_string();
        later.result.revocations_known_until = revocations_until.rfc3339().to_string();
        Ok(later)
    }
}
