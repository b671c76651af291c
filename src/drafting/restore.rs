//! Writes the objects of a backup into a node's folder, without what was deleted or erased after the backup.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use aegis_drafts::{Actor, Crdt, Delta, DraftChange, DraftState, Writer};
use aegis_ledger::{Archive, ArchiveError, ErasureNo, ErasureRecord, ProposalNo, query};

use crate::backup::{BackupError, DraftsBackup};
use crate::deletions::DeletionList;
use crate::erasures::ErasedComments;
use crate::error::DraftingError;
use crate::key::ObjectKey;
use crate::objects::Objects;

/// A backup, together with what is known about the time after it.
pub struct DraftsRestore<'a> {
    backup: &'a DraftsBackup,
    deletions: &'a DeletionList,
    erased: ErasedComments,
    /// The proposals of threads and drafts that the restored ledger lacks.
    lost: BTreeSet<ProposalNo>,
}

impl<'a> DraftsRestore<'a> {
    /// Compares a backup with the tables of a snapshot. `later_orders` are the orders to erase texts from newer data;
    /// if an order appears twice, the last one counts.
    pub fn new(
        backup: &'a DraftsBackup,
        deletions: &'a DeletionList,
        snapshot: &dyn Archive,
        later_orders: &[(ErasureNo, ErasureRecord)],
    ) -> Result<Self, ArchiveError> {
        let submitted = deletions.submissions.values().flat_map(BTreeMap::keys);
        let threads = deletions.objects.iter().filter_map(ObjectKey::thread);
        let mut lost = BTreeSet::new();
        for proposal in backup.proposals.iter().chain(submitted).copied().chain(threads) {
            if query::proposal(snapshot, proposal)?.is_none() {
                lost.insert(proposal);
            }
        }
        let mut restore = Self::with_lost(backup, deletions, lost, later_orders);
        restore.erased.add_all(snapshot)?;
        Ok(restore)
    }

    pub(crate) fn with_lost(
        backup: &'a DraftsBackup,
        deletions: &'a DeletionList,
        lost: BTreeSet<ProposalNo>,
        later_orders: &[(ErasureNo, ErasureRecord)],
    ) -> Self {
        let mut erased = ErasedComments::default();
        let mut latest = BTreeMap::new();
        for (no, order) in later_orders {
            erased.add(order);
            latest.insert(no, order);
        }
        // The restored ledger drops a waiting order together with its proposal, so the order takes effect now.
        for order in latest.into_values().filter(|order| order.is_open()) {
            if order.subject.proposal().is_some_and(|it| lost.contains(&it)) {
                erased.add_even_if_waiting(order);
            }
        }
        Self { backup, deletions, erased, lost }
    }

    /// Writes the objects into a node's folder, and returns their number.
    pub fn write(&self, dir: PathBuf) -> Result<usize, BackupError> {
        let mut objects = Objects::open(dir).map_err(DraftingError::from)?;
        objects.set_erased(self.erased.clone())?;
        let is_kept = |key: &ObjectKey| key.thread().is_none_or(|it| !self.lost.contains(&it));
        for key in self.deletions.objects.iter().filter(|key| is_kept(key)) {
            objects.commit(key, &Delta::deletion())?;
            save(&mut objects)?;
        }
        // Each object is written only after its deletions, so no deleted text reaches the disk.
        self.backup.each(|key, state| {
            if is_kept(&key) && !self.is_deleted_shared_object(&key, &state)? {
                objects.commit(&key, &state)?;
                self.delete_passages(&mut objects, &key)?;
                self.delete_notes(&mut objects, &key)?;
                self.link_to_proposal(&mut objects, &key)?;
            }
            Ok(save(&mut objects)?)
        })?;
        Ok(objects.live().count())
    }

    fn is_deleted_shared_object(&self, key: &ObjectKey, state: &Delta) -> Result<bool, BackupError> {
        let Some(deletions) = self.deletions.shared.get(&key.digest()) else {
            return Ok(false);
        };
        let mut crdt = Crdt::default();
        crdt.merge(state).map_err(|_| BackupError::Damaged)?;
        Ok(crdt.is_deleted_by(deletions))
    }

    fn delete_passages(&self, objects: &mut Objects, key: &ObjectKey) -> Result<(), DraftingError> {
        let Some(passages) = self.deletions.passages.get(key) else {
            return Ok(());
        };
        let writer = objects.writer();
        let delta = objects.get(key)?.delete_passages(&writer, passages);
        objects.commit(key, &delta)
    }

    fn delete_notes(&self, objects: &mut Objects, key: &ObjectKey) -> Result<(), DraftingError> {
        let Some(notes) = self.deletions.notes.get(key) else {
            return Ok(());
        };
        let writer = objects.writer();
        let delta = objects.get(key)?.delete_notes(&writer, notes);
        objects.commit(key, &delta)
    }

    /// Marks a draft as submitted if the ledger has its proposal, and as not submitted otherwise. The orders about a lost
    /// proposal are applied before its mark is removed.
    fn link_to_proposal(&self, objects: &mut Objects, key: &ObjectKey) -> Result<(), DraftingError> {
        self.unlink_if_lost(objects, key)?;
        for (&proposal, &now_ms) in self.deletions.submissions.get(key).into_iter().flatten() {
            let writer = Writer { now_ms, ..objects.writer() };
            let crdt = objects.get(key)?;
            let draft = DraftState::of(crdt).ok();
            let Some(draft) = draft.filter(|draft| draft.submission().is_none()) else {
                break;
            };
            let owner = Actor { agent: draft.owner().clone(), is_manager: false };
            let version = crdt.version();
            let change = draft.change(&writer, &owner, DraftChange::Submitted { proposal, version });
            let (delta, _) = change.expect("the owner can submit the present version");
            objects.commit(key, &delta)?;
            self.unlink_if_lost(objects, key)?;
        }
        Ok(())
    }

    fn unlink_if_lost(&self, objects: &mut Objects, key: &ObjectKey) -> Result<(), DraftingError> {
        let proposal = objects.summary(key).and_then(|summary| summary.proposal);
        if !proposal.is_some_and(|proposal| self.lost.contains(&proposal)) {
            return Ok(());
        }
        let writer = objects.writer();
        let delta = objects.get(key)?.remove_submission(&writer);
        objects.commit(key, &delta)
    }
}

fn save(objects: &mut Objects) -> Result<(), DraftingError> {
    let failure = objects.flush().failed.into_values().next();
    failure.map_or(Ok(()), |error| Err(DraftingError::Disk(error)))
}
