//! Keeps a decision from undoing a later one.
//!
//! The version of anything that decisions set is the proposal that has last set it. A decision *conflicts* with that
//! proposal if it was submitted earlier, or if it rolls back another one. It then changes nothing, and its verdict is no.

use std::collections::BTreeMap;

use super::parameters::failed_condition;
use crate::refusals::{ParameterFault, Refusal};
use crate::tables::{
    AgentRecord, ArchiveError, ChangesRecord, CommandError, Effect, LastDecision, ProposalRecord, Record, Transaction,
    UndoRecord, key,
};
use crate::types::{ProposalNo, SpaceId};

/// Returns the keys in [`LastDecision`] of all that an effect sets. `space` is that of its proposal.
fn subjects(tx: &Transaction<'_>, space: Option<&SpaceId>, effect: &Effect) -> Result<Vec<Vec<u8>>, ArchiveError> {
    let of_cluster = |subject: String| key::subject(None, &subject);
    Ok(match effect {
        Effect::Parameters(_) | Effect::ParameterChange(_) => {
            let values = effect.parameter_change().unwrap_or_default().values;
            values.iter().map(|(name, _)| key::subject(space, &format!("parameter {name}"))).collect()
        }
        Effect::Policy(policy) => vec![of_cluster(format!("policy {}", policy.name))],
        Effect::Policies(all) => all.iter().map(|policy| of_cluster(format!("policy {}", policy.name))).collect(),
        Effect::Category(category, _) => vec![of_cluster(format!("category {}", category.as_str()))],
        Effect::Module(name, _) => vec![of_cluster(format!("module {name}"))],
        Effect::Deciders(_) => vec![key::subject(None, "deciders")],
        Effect::ReportWeights(_) => vec![key::subject(None, "report weights")],
        Effect::MeetingRules(_) => vec![key::subject(space, "meeting rules")],
        // A removal undoes no other measure, and nothing can follow it.
        Effect::Standing(_, standing) if standing.is_final() => Vec::new(),
        Effect::Standing(id, _) => {
            Vec::from_iter(tx.read::<AgentRecord>(id)?.map(|agent| of_cluster(format!("agent {}", agent.no.0))))
        }
        Effect::Committee(_) | Effect::Rollback(_) => Vec::new(),
    })
}

impl Transaction<'_> {
    pub(crate) fn record_decision(&mut self, no: ProposalNo, effect: &Effect) -> Result<(), ArchiveError> {
        for subject in subjects(self, self.space_of(no)?.as_ref(), effect)? {
            self.put_row(subject, &LastDecision(no));
        }
        Ok(())
    }

    /// Looks for a conflict of an approved proposal, and records it. It then stays, since events tell of it.
    pub(crate) fn record_conflict(&mut self, record: &ProposalRecord) -> Result<(), ArchiveError> {
        let Some(later) = self.conflict_of(record)? else {
            return Ok(());
        };
        let mut changes = self.read::<ChangesRecord>(record.no)?.unwrap_or_default();
        changes.found_conflict.get_or_insert((later, self.index));
        self.put(record.no, &changes);
        Ok(())
    }

    /// Returns the decision because of which an approved proposal has changed nothing, or would change nothing now.
    pub(crate) fn conflict_of(&self, record: &ProposalRecord) -> Result<Option<ProposalNo>, ArchiveError> {
        let Some(effect) = &record.effect else {
            return Ok(None);
        };
        match self.read::<ChangesRecord>(record.no)?.and_then(|changes| changes.found_conflict) {
            Some((later, _)) => Ok(Some(later)),
            None if record.executed_at.is_some() => Ok(None),
            None => self.present_conflict(record.no, effect),
        }
    }

    fn present_conflict(&self, no: ProposalNo, effect: &Effect) -> Result<Option<ProposalNo>, ArchiveError> {
        if let Effect::Rollback(of) = *effect {
            return self.decision_after(of);
        }
        let space = self.space_of(no)?;
        if let Effect::ParameterChange(change) = effect {
            let failed = failed_condition(self, space.as_ref(), change)?.and_then(|(_, _, found)| found);
            if failed.is_some() || change.overwrite {
                return Ok(failed.map(|found| found.proposal));
            }
        }
        Ok(self.last_decisions(space.as_ref(), effect)?.into_iter().find(|last| *last > no))
    }

    /// Returns a decision that undoing this one would undo too.
    pub(crate) fn decision_after(&self, no: ProposalNo) -> Result<Option<ProposalNo>, ArchiveError> {
        let Some(undo) = self.read::<UndoRecord>(no)? else {
            return Ok(None);
        };
        Ok(self.last_decisions(self.space_of(no)?.as_ref(), &undo.effect)?.into_iter().find(|last| *last != no))
    }

    pub(crate) fn check_rollback(&self, effect: &Effect) -> Result<(), CommandError> {
        if let Effect::Rollback(of) = *effect
            && let Some(later) = self.decision_after(of)?
        {
            return Err(Refusal::violation("rollback", ParameterFault::LaterDecision { of, later }.into()).into());
        }
        Ok(())
    }

    fn last_decisions(&self, space: Option<&SpaceId>, effect: &Effect) -> Result<Vec<ProposalNo>, ArchiveError> {
        let last = |subject: Vec<u8>| self.read_row::<LastDecision>(&subject).transpose();
        subjects(self, space, effect)?.into_iter().filter_map(last).map(|last| Ok(last?.0)).collect()
    }

    /// Finds the versions among the decisions from below level 10.
    pub(crate) fn record_earlier_decisions(&mut self) -> Result<(), ArchiveError> {
        let mut last = BTreeMap::new();
        ProposalRecord::each(self.before, &[], None, |_, record| {
            let Some((at, effect)) = record.executed_at.zip(record.effect) else {
                return Ok(());
            };
            let effect = self.read::<UndoRecord>(record.no)?.map_or(effect, |undo| undo.effect);
            for subject in subjects(self, self.space_of(record.no)?.as_ref(), &effect)? {
                let newest = last.entry(subject).or_insert((at, record.no));
                *newest = (*newest).max((at, record.no));
            }
            Ok(())
        })?;
        for (subject, (_, no)) in last {
            self.put_row(subject, &LastDecision(no));
        }
        Ok(())
    }
}
