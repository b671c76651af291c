//! Reports the stage of a secret vote, and the reason if its voters have to vote again.

use aegis_crypto::committee::SeatNo;

use super::certificate::KeyCertificate;
use super::tasks::{joint_key_of, joint_key_outlines};
use crate::tables::{
    Archive, ArchiveError, ClosingRecord, CoreRecord, Genesis, JointKeyRecord, KeyQueueRecord, KeyStage,
    PartialDecryptionsRecord, ProposalRecord, Record, RoundRecord, Table, epochs, key,
};
use crate::types::{LedgerTime, Outcome, ProposalNo, SeatName};

/// A secret vote that has no result yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SecretProgress {
    pub stage: SecretStage,
    /// The reason why the ballots of the previous round do not count. `None` in the first round.
    pub repeated: Option<RepeatCause>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SecretStage {
    /// The round takes ballots. The named seats have no share of its key.
    Open {
        without_share: Vec<SeatName>,
    },
    Sealed(SealedRound),
    /// The round is void, and the next one has not begun.
    Void,
}

/// A round whose voting has ended, and whose sum is not decrypted yet.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SealedRound {
    pub since: LedgerTime,
    /// The seats that have a share, and have not decrypted the sum.
    pub waits_for: Vec<SeatName>,
}

/// The reason why a secret vote is repeated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RepeatCause {
    Restore,
    Appeal,
    /// The closing omitted ballots.
    Omission,
    /// Administrators have appointed a committee, corrected the time, or given up the decryption.
    Administrator,
}

/// Returns `None` unless the proposal is a secret vote that has opened, and has no result yet.
pub fn secret_progress(
    archive: &dyn Archive,
    genesis: &Genesis,
    no: ProposalNo,
) -> Result<Option<SecretProgress>, ArchiveError> {
    let record = ProposalRecord::read(archive, no)?;
    let Some(record) = record.filter(ProposalRecord::is_undecided_secret_vote) else {
        return Ok(None);
    };
    let Some(joint_key) = joint_key_of(archive, no)? else {
        let queue = KeyQueueRecord::read(archive, ())?.unwrap_or_default();
        let core = CoreRecord::read(archive, ())?.unwrap_or_default();
        let incarnation = (!queue.is_suspended).then_some(core.incarnation);
        return Ok(Some(SecretProgress {
            stage: SecretStage::Void,
            repeated: repeat_cause(archive, no, record.round, incarnation)?,
        }));
    };
    let (before, incarnation) = (record.round.saturating_sub(1), joint_key.id.incarnation);
    Ok(Some(SecretProgress {
        stage: stage(archive, genesis, &record, &joint_key)?,
        repeated: repeat_cause(archive, no, before, Some(incarnation))?,
    }))
}

/// Returns the secret votes that have a joint key. A restore repeats them.
pub fn secret_votes(archive: &dyn Archive) -> Result<Vec<ProposalNo>, ArchiveError> {
    let stages = joint_key_outlines(archive)?.into_iter().map(|it| it.stage);
    Ok(stages.filter_map(|stage| if let KeyStage::Used(no) = stage { Some(no) } else { None }).collect())
}

/// Returns the secret votes without a result that are not open: they wait for their decryption, or for a key with which
/// they are repeated. A round that was cancelled to be repeated is among them once that is certified.
pub(crate) fn waiting_secret_votes(archive: &dyn Archive) -> Result<Vec<ProposalNo>, ArchiveError> {
    let queue = KeyQueueRecord::read(archive, ())?.unwrap_or_default();
    let mut waiting: Vec<_> = queue.waiting.iter().map(|round| round.proposal).collect();
    for no in secret_votes(archive)? {
        if archive.get(Table::Open, &key::proposal(no))?.is_none() {
            waiting.push(no);
        }
    }
    Ok(waiting)
}

/// Returns the round of these proposals that has waited longest for its decryption.
pub(crate) fn oldest_sealed_among(
    archive: &dyn Archive,
    genesis: &Genesis,
    records: Vec<ProposalRecord>,
) -> Result<Option<SealedRound>, ArchiveError> {
    let mut sealed = Vec::new();
    for record in records {
        if let Some(joint_key) = joint_key_of(archive, record.no)?
            && let SecretStage::Sealed(round) = stage(archive, genesis, &record, &joint_key)?
        {
            sealed.push(round);
        }
    }
    Ok(sealed.into_iter().min_by_key(|round| round.since))
}

fn stage(
    archive: &dyn Archive,
    genesis: &Genesis,
    record: &ProposalRecord,
    joint_key: &JointKeyRecord,
) -> Result<SecretStage, ArchiveError> {
    let committee = epochs::committee(archive, genesis.trust(), joint_key.id.epoch)?;
    let names = |is_named: &dyn Fn(SeatNo) -> bool| {
        let seats = committee.iter().flat_map(|committee| &committee.seats);
        let named = (0..).map(SeatNo).zip(seats).filter(|(no, _)| is_named(*no));
        named.map(|(_, seat)| seat.name.clone()).collect()
    };
    let Some(closed) = &record.closed else {
        let without_share = names(&|seat| !joint_key.confirmations.contains_key(&seat));
        return Ok(SecretStage::Open { without_share });
    };
    let collected = PartialDecryptionsRecord::read(archive, closed.ordinal)?;
    let waits_for = names(&|seat| joint_key.awaits_decryption_by(seat, collected.as_ref()));
    let since = closed.at;
    Ok(SecretStage::Sealed(SealedRound { since, waits_for }))
}

/// Returns why a closed round is repeated. `incarnation` is that of the next round; `None` if it has not begun.
fn repeat_cause(
    archive: &dyn Archive,
    no: ProposalNo,
    round: u32,
    incarnation: Option<u64>,
) -> Result<Option<RepeatCause>, ArchiveError> {
    let Some(closed) = RoundRecord::read(archive, (no, round))? else {
        return Ok(None);
    };
    let certificate = KeyCertificate::read(archive, (no, round))?;
    let is_restored = certificate.map(|it| it.id.incarnation) != incarnation;
    let closing = ClosingRecord::read(archive, closed.closing)?;
    let outcome = closing.map(|closing| closing.outcome);
    Ok(outcome.map(|outcome| match outcome {
        Outcome::Contested => RepeatCause::Omission,
        Outcome::Sealed | Outcome::Cancelled if is_restored => RepeatCause::Restore,
        Outcome::Sealed | Outcome::Cancelled => RepeatCause::Administrator,
        Outcome::Approved
        | Outcome::Rejected
        | Outcome::NoQuorum
        | Outcome::Expired
        | Outcome::NoConsensus
        | Outcome::Escalated
        | Outcome::Halted => RepeatCause::Appeal,
    }))
}
