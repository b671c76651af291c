//! Verdicts. A proposal gets one when no round, appeal or arbiter can change its outcome, and its delay is over.
//!
//! A proposal awaits its verdict from the opening of its vote. At the end of each log entry, the ledger looks at the
//! proposals that the entry has changed, and gives the verdicts that are due. So no rule has to announce that it has ended a
//! proposal. Each space appends its verdicts to a [tree], whose [heads] the seats sign.

pub(crate) mod file;
pub(crate) mod heads;
pub(crate) mod page;
pub(crate) mod tree;

use std::collections::BTreeSet;

use crate::documents::{ProposalSettings, read_document};
use crate::memory::Ledger;
use crate::results::FullResult;
use crate::tables::statement::certified_digest;
use crate::tables::verdict::{Asked, Verdict, VerdictAnswer, VerdictRecord};
use crate::tables::{
    Archive, ArchiveError, ChangesRecord, ClosingRecord, FrozenTerms, ProposalRecord, Record, Table, Transaction, key,
    last_number, outcome_of,
};
use crate::types::{Choice, LedgerTime, OptionId, Outcome, ProposalNo, ProposalType, SpaceId, Status};
use tree::VerdictLog;

/// The most verdicts that a log entry gives. The leader adds ticks until all are given.
const VERDICTS_PER_ENTRY: usize = 64;
const AT_ONCE: LedgerTime = LedgerTime(0);

impl Ledger {
    pub(crate) fn await_verdict(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) {
        if self.core.level.has_verdicts() {
            self.verdicts.set(tx, no, None);
        }
    }

    /// Lets the proposals that have not ended await their verdicts, when the cluster reaches the level.
    pub(crate) fn begin_verdicts(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        let opened = self.agenda.records().filter(|record| record.frozen.is_some());
        let mut awaited = BTreeSet::from_iter(opened.map(|record| record.no));
        ProposalRecord::each(tx.before, &[], None, |_, record| {
            if record.frozen.is_some() && self.verdict_due(tx, &record)?.is_none_or(|due| due >= tx.time) {
                awaited.insert(record.no);
            }
            Ok(())
        })?;
        awaited.into_iter().try_for_each(|no| self.plan_verdict(tx, no))
    }

    pub(crate) fn drop_verdicts_of(&mut self, tx: &mut Transaction<'_>, space: &SpaceId) -> Result<(), ArchiveError> {
        for no in self.verdicts.proposals() {
            if tx.space_of(no)?.as_ref() == Some(space) {
                self.verdicts.remove(tx, no);
            }
        }
        if self.core.level.has_verdicts() {
            tx.remove::<heads::UnsignedHead>(Some(space));
        }
        Ok(())
    }

    /// Restored tables give no verdict in their old incarnation, which may have given another one with the same number.
    pub(crate) fn next_verdict(&self) -> Option<(LedgerTime, ProposalNo)> {
        self.verdicts.first_due().filter(|_| !self.core.awaits_incarnation)
    }

    pub(crate) fn give_verdicts(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        let changes = tx.changes.iter().filter(|change| change.table == Table::Proposals);
        let changed = changes.map(|change| last_number(&change.key, "proposal").map(ProposalNo));
        for no in changed.collect::<Result<BTreeSet<_>, _>>()? {
            if self.verdicts.contains(no) {
                self.plan_verdict(tx, no)?;
            }
        }
        for _ in 0..VERDICTS_PER_ENTRY {
            let Some((_, no)) = self.next_verdict().filter(|(due, _)| *due < tx.time) else {
                break;
            };
            self.verdicts.remove(tx, no);
            self.give_verdict(tx, no)?;
        }
        Ok(())
    }

    fn plan_verdict(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) -> Result<(), ArchiveError> {
        if self.spaces.is_deleted(tx.space_of(no)?.as_ref()) {
            self.verdicts.remove(tx, no);
            return Ok(());
        }
        let due = match self.agenda.get(no) {
            Some(_) => None,
            None => self.verdict_due(tx, &stored(tx, no)?)?,
        };
        self.verdicts.set(tx, no, due);
        Ok(())
    }

    /// Returns the time after which a proposal has ended, unless a command or an automatic step comes first.
    fn verdict_due(&self, tx: &Transaction<'_>, record: &ProposalRecord) -> Result<Option<LedgerTime>, ArchiveError> {
        if self.awaits_certificate(record) {
            return Ok(None);
        }
        Ok(match record.status {
            Status::Draft
            | Status::Review
            | Status::Voting
            | Status::Halted
            | Status::Escalated
            | Status::Approved
            | Status::Appealed
            | Status::Executed => None,
            Status::Implementation if self.is_for_one_use(tx, record)? => {
                tx.read::<ProposalSettings>(record.no)?.and_then(|settings| settings.use_until)
            }
            Status::Implementation => Some(record.executable_from()),
            Status::Rejected
            | Status::NoQuorum
            | Status::NoConsensus
            | Status::Expired
            | Status::Cancelled
            | Status::Monitoring
            | Status::Closed => Some(AT_ONCE),
        })
    }

    /// Returns true for an approval or a request to a signer, which can be withdrawn until it is used.
    fn is_for_one_use(&self, tx: &Transaction<'_>, record: &ProposalRecord) -> Result<bool, ArchiveError> {
        // A request whose text is erased is never signed.
        let is_request = outcome_of(self.is_signed_by_execution(tx, record))?.unwrap_or(true);
        Ok(is_request || record.kind == ProposalType::Approval)
    }

    fn give_verdict(&self, tx: &mut Transaction<'_>, no: ProposalNo) -> Result<(), ArchiveError> {
        let (record, space) = (stored(tx, no)?, tx.space_of(no)?);
        let missing = || ArchiveError { reason: format!("{no} has ended without a closing") };
        let (frozen, closed) = record.frozen.as_ref().zip(record.closed.as_ref()).ok_or_else(missing)?;
        let outcome = if record.status == Status::Cancelled {
            Outcome::Cancelled
        } else if record.status == Status::Implementation && self.is_for_one_use(tx, &record)? {
            Outcome::Expired
        } else {
            closed.outcome
        };
        let changes = tx.read::<ChangesRecord>(no)?.unwrap_or_default();
        let (answer, elected) = match outcome == Outcome::Approved && changes.conflict.is_none() {
            true if frozen.options.is_empty() => (VerdictAnswer::Yes, Vec::new()),
            true => (VerdictAnswer::Option, elected(tx, &record)?),
            false => (VerdictAnswer::No, Vec::new()),
        };
        let closing = tx.read::<ClosingRecord>(closed.ordinal)?.ok_or_else(missing)?;
        // The answers of a cancelled vote can be hidden.
        let tally = (outcome != Outcome::Cancelled && !is_undecrypted(tx, frozen, &closing)?).then_some(closing.tally);
        let settings = tx.read::<ProposalSettings>(no)?.unwrap_or_default();
        let mut log = tx.read::<VerdictLog>(space.as_ref())?.unwrap_or_default();
        let verdict = Verdict {
            answer,
            asked: if closing.ruling.is_some() { Asked::Arbiter } else { asked(tx, no, frozen, &settings)? },
            changes: changes.root(),
            closing: certified_digest(&tx.with_changes(), closed.ordinal)?,
            cluster: self.trust.cluster_id,
            conflict: changes.conflict,
            elected,
            electors: frozen.electorate_size,
            final_at: tx.time,
            incarnation: self.core.incarnation,
            number: log.tree.size().saturating_add(1),
            opponents: tally.map(|tally| tally.heads_of(Choice::Against)),
            outcome,
            previous: log.last.map(|(digest, _)| digest),
            proposal: no,
            proposal_digest: record.digest,
            rule_version: settings.rule.as_ref().map(|rule| rule.version),
            rule: settings.rule.map(|rule| rule.name),
            signer: settings.signer.map(|signer| signer.name),
            space,
            supporters: tally.map(|tally| tally.supporters()),
            version: Verdict::VERSION,
        };
        let (text, space) = (log.append(tx, &verdict), verdict.space.as_ref());
        tx.put(no, &VerdictRecord(text));
        if verdict.closing.is_some() && tx.read::<heads::UnsignedHead>(space)?.is_none() {
            tx.put(space, &heads::UnsignedHead::of(space, &log, tx.time));
        }
        Ok(())
    }
}

fn stored(tx: &Transaction<'_>, no: ProposalNo) -> Result<ProposalRecord, ArchiveError> {
    let record = tx.read::<ProposalRecord>(no)?;
    record.ok_or_else(|| ArchiveError { reason: format!("{no} awaits its verdict and has no record") })
}

/// Returns true for a secret round that has missed its quorum before the decryption. Its tally shows only the turnout.
fn is_undecrypted(tx: &Transaction<'_>, frozen: &FrozenTerms, closing: &ClosingRecord) -> Result<bool, ArchiveError> {
    if frozen.joint_key.is_none() || closing.outcome != Outcome::NoQuorum {
        return Ok(false);
    }
    let before = closing.supersedes.map(|ordinal| tx.read::<ClosingRecord>(ordinal)).transpose()?.flatten();
    Ok(before.is_none_or(|before| (before.round, before.outcome) != (closing.round, Outcome::Sealed)))
}

fn asked(
    tx: &Transaction<'_>,
    no: ProposalNo,
    frozen: &FrozenTerms,
    settings: &ProposalSettings,
) -> Result<Asked, ArchiveError> {
    let archive = tx.with_changes();
    let is_chosen = match frozen.elector_rights() {
        Some(rights) => !rights.asks_all_members,
        None => read_document(&archive, no)?.electorate.is_some(),
    };
    Ok(if settings.signer.is_some() {
        Asked::Signer
    } else if settings.rule.is_some() {
        Asked::Rule
    } else if is_chosen {
        Asked::Chosen
    } else if frozen.meeting.is_some() {
        Asked::Meeting
    } else if archive.get(Table::ClusterProposals, &key::proposal(no))?.is_some() {
        Asked::Deciders
    } else {
        Asked::Members
    })
}

fn elected(tx: &Transaction<'_>, record: &ProposalRecord) -> Result<Vec<OptionId>, ArchiveError> {
    let damaged = |why: String| ArchiveError { reason: format!("the result of {}: {why}", record.no) };
    let missing = || damaged("it is missing".to_owned());
    let closed = record.closed.as_ref().ok_or_else(missing)?;
    let result = tx.with_changes().get(Table::Results, &key::closing(closed.ordinal))?.ok_or_else(missing)?;
    let winners = FullResult::kept(result).winners(closed.winner.as_ref());
    Ok(winners.map_err(|error| damaged(error.to_string()))?.elected)
}
