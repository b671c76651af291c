//! Joins what the shared lists and all newer data tell about the time after a snapshot.

use std::path::Path;
use std::thread;

use aegis_ledger::{Archive, ErasureNo, ErasureRecord, ProposalNo, query};
use anyhow::{Result, ensure};

use super::drafts::{self, SavedDrafts};
use super::ended::{LaterChanges, NewerData, cancellations};
use super::input::{RestoreInput, UnbelievedSource};
use super::losses::Losses;
use super::{destruction, erased, proposals};
use crate::lists::erased_texts;
use crate::restore_result::{ComparedData, RestoreResult};

/// No honest cluster reaches this number of a proposal or a token.
const NUMBER_MAX: u64 = 1 << 40;

#[derive(Default)]
pub(super) struct LaterHistory {
    pub(super) changes: LaterChanges,
    pub(super) erased: Vec<(ErasureNo, ErasureRecord)>,
    /// The greatest number of a proposal or a token.
    pub(super) greatest_number: u64,
    /// The parts of the result that say what is known.
    pub(super) result: RestoreResult,
    losses: Losses,
}

impl LaterHistory {
    /// Data whose drafts cannot be read stays out of the inventory, so nobody is told to delete it.
    fn add_losses(&mut self, name: &str, data: &NewerData, objects: Result<Vec<String>>) {
        let NewerData::State(state) = data else { return };
        let is_complete = objects.is_ok();
        let objects =
            objects.unwrap_or_else(|error| vec![format!("the drafts of {name}, which cannot be compared ({error:#})")]);
        let losses = state.losses.clone().with_objects(objects);
        self.result.inventory.retain(|it| it.name != name);
        self.result.inventory.extend(is_complete.then(|| ComparedData {
            name: name.to_owned(),
            last_write_at: losses.last_write_at.unwrap_or(state.core.time).rfc3339().to_string(),
            lost_writes: losses.writes,
            lost_decisions: losses.decisions(),
        }));
        if losses.writes > 0 {
            self.losses.join(losses);
        }
    }

    pub(super) fn read(input: &RestoreInput<'_>, snapshot: &dyn Archive, saved: Option<&SavedDrafts>) -> Result<Self> {
        let lost_objects = |file: Option<&Path>| {
            file.map_or(Ok(Vec::new()), |file| drafts::lost(file, saved, input.genesis.cluster_id()))
        };
        let (mut later, core) = (Self::default(), query::core(snapshot)?);
        for folder in input.lists {
            let list = folder.join(erased_texts(input.genesis.cluster_id()));
            later.erased.extend(erased::read_list(&list)?.unwrap_or_default());
        }
        let ordered = later.erased.iter().map(|(_, order)| order.at);
        let (mut erasures_until, mut revocations_until) = (ordered.fold(core.time, Ord::max), core.time);
        let undecided = proposals::undecided(snapshot)?;
        let mut found = Vec::new();
        let paths = input.newer.iter().map(|it| &it.path).chain(input.unbelieved.iter().map(|it| &it.path));
        let mut compared = thread::scope(|scope| {
            let threads = Vec::from_iter(paths.map(|path| scope.spawn(|| NewerData::read(path, snapshot))));
            Vec::from_iter(threads.into_iter().map(|it| it.join().expect("comparing does not panic"))).into_iter()
        });
        for (source, newer) in input.newer.iter().zip(&mut compared) {
            let (newer, name) = (newer?, &source.name);
            let (continues, has_run) = (newer.continues(&core), newer.has_run());
            ensure!(
                continues || !source.is_required,
                "{name} does not continue the history of the snapshot: it is older, or of another cluster"
            );
            later.add_losses(name, &newer, lost_objects(source.drafts.as_deref()));
            let known_until = if continues { newer.time() } else { core.time };
            if let NewerData::State(state) = &newer {
                later.erased.extend_from_slice(&state.erased);
                later.greatest_number = later.greatest_number.max(state.core.proposals).max(state.core.tokens);
                ensure!(
                    later.greatest_number < NUMBER_MAX,
                    "{name} has false numbers; leave it out with --only-backup"
                );
                erasures_until = erasures_until.max(known_until);
            }
            revocations_until = revocations_until.max(known_until);
            later.result.compared.push(name.clone());
            if has_run {
                later.result.knows_the_end = continues && (source.is_final || later.result.knows_the_end);
            }
            if continues || has_run {
                let changes = newer.ended_since(snapshot, input.genesis, &undecided)?;
                found.push(((continues, source.is_required, has_run), changes));
            }
        }
        // The data that the operator has named decides, or else the newest that continues the snapshot.
        found.sort_by_key(|(rank, _)| *rank);
        if let Some((_, deciding)) = found.pop_if(|((continues, ..), _)| *continues) {
            later.changes = deciding;
        }
        for (_, changes) in found {
            later.changes.add(changes);
        }
        for (UnbelievedSource { name, drafts, may_be_newer, .. }, data) in input.unbelieved.iter().zip(compared) {
            let read = data.and_then(|data| {
                later.add_losses(name, &data, lost_objects(drafts.as_deref()));
                may_be_newer.then(|| doubted_changes(&data, snapshot, input, &undecided)).transpose()
            });
            match read {
                Ok(changes) => later.changes.add(changes.unwrap_or_default().only_named()),
                Err(error) => later.changes.left.push(format!("the changes of {name} are unknown: {error:#}")),
            }
        }
        (later.result.lost_decisions, later.result.lost_writes) =
            (later.losses.decisions(), later.losses.named_writes());
        later.result.lost.clone_from(&later.losses.counts);
        later.result.not_repeated = input.undone.spare(&mut later.changes);
        let endings = cancellations(&undecided, &later.changes.cancelled, &later.erased);
        later.changes.endings.extend(endings);
        later.result.erasures_known_until = erasures_until.rfc3339().to_string();
        later.result.revocations_known_until = revocations_until.rfc3339().to_string();
        Ok(later)
    }
}

fn doubted_changes(
    data: &NewerData,
    snapshot: &dyn Archive,
    input: &RestoreInput<'_>,
    undecided: &[ProposalNo],
) -> Result<LaterChanges> {
    // A node that only lags has no rows of its own, and its differences are no later changes.
    let state = match data {
        NewerData::State(state) if !state.losses.counts.is_empty() => state,
        _ => return Ok(LaterChanges::default()),
    };
    let mut changes = data.ended_since(snapshot, input.genesis, undecided)?;
    changes.endings.extend(cancellations(undecided, &changes.cancelled, &[]));
    for (no, order) in &state.erased {
        if query::erasure(snapshot, *no)?.is_none_or(|known| known.subject != order.subject) {
            changes
                .left
                .push(format!("the order to erase or delete {}", destruction::describe(snapshot, &order.subject)?));
        }
    }
    Ok(changes)
}
