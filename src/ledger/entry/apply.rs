//! Applying log entries, which is the only way to change the ledger.
//!
//! [`Ledger::apply`] takes a log entry and returns an answer, events and changes to write. For each entry, it does the
//! following in this order:
//!
//! 1. It sets ledger time to the entry's timestamp. Ledger time never goes back, except as [`crate::decisions::clock`]
//!    describes.
//! 2. It settles some of the final closings, which changes the reputation of voters, and deletes some removed guests.
//! 3. It continues with the [joint keys](crate::secret) for secret votes. Then it carries out the automatic steps that
//!    are due, at most [`CLOSINGS_PER_ENTRY_MAX`], in the order of their time and proposal number.
//! 4. If the request's idempotency key was used before, it returns the first answer again.
//! 5. It carries out the command, or refuses it. A command is checked completely before it changes anything.
//! 6. It adds an audit entry, gives the [verdicts](crate::verdicts) that are due, and updates the [index by space](crate::indexing).
//!
//! The code reads no clock and no random numbers, and reads the disk only through the [`Archive`]. An [`ArchiveError`]
//! is a failure of this node. The ledger in memory may then be changed in part and must not be used again; the node
//! stops.

use aegis_crypto::certificate::ENVELOPE_BYTES_MAX;
use aegis_crypto::committee::SEATS_MAX;
use aegis_crypto::{Digest, Hasher, Signatures};

use crate::authority::{Caller, REQUEST_KEY_BYTES_MAX, RequestKey, forbidden, store_answer};
use crate::documents::PreparedBallot;
use crate::documents::parameters::give_versions_to_parameters;
use crate::entry::command::BATCH_MAX;
use crate::entry::prepared::leaves_digest;
use crate::entry::{Command, Entry, Ordered};
use crate::memory::{CleanedNodeRecord, EntrySpace, Ledger};
use crate::refusals::{Answer, CastReceipt, Reason, Receipt, Refusal, Unit};
use crate::tables::{
    Archive, ArchiveError, Change, CommandResult, CommitteeRecord, CoreRecord, TokenGrant, Transaction, outcome_of,
    tree,
};
use crate::types::{AuditContent, AuditEntry, Event, LedgerTime, Level, LogIndex, Principal, SpaceId, Status};

/// The maximum number of automatic steps before one command. The leader adds ticks to the log until all are done.
pub const CLOSINGS_PER_ENTRY_MAX: usize = 64;

/// The result of applying a log entry.
#[derive(Debug)]
pub struct AppliedEntry {
    /// The answer for the client.
    pub answer: Answer,
    /// The events, in order.
    pub events: Vec<Event>,
    /// The changes to write to disk, in order. A later change of a key replaces an earlier one.
    pub changes: Vec<Change>,
}

impl Ledger {
    /// Uses a cache of signatures that were already verified. In a cluster with a committee, every replica verifies all
    /// signed statements that it applies, so a dishonest leader cannot add forged ones.
    #[must_use]
    pub fn with_signatures(mut self, signatures: Signatures) -> Self {
        self.signatures = signatures;
        self
    }

    /// Applies the log entry at `index`. `stamp` is the timestamp that the leader gave to the entry.
    /// Fails if the archive cannot be read. The ledger may then be changed in part, so it must be dropped.
    pub fn apply(
        &mut self,
        archive: &dyn Archive,
        index: LogIndex,
        stamp: LedgerTime,
        entry: Entry,
    ) -> Result<AppliedEntry, ArchiveError> {
        self.apply_prepared(archive, index, stamp, entry, &[])
    }

    /// Like [`apply`](Self::apply), but takes the entry's ballots as they were [prepared](Self::prepare_ballots).
    /// Fails like [`apply`](Self::apply).
    pub fn apply_prepared(
        &mut self,
        archive: &dyn Archive,
        index: LogIndex,
        stamp: LedgerTime,
        mut entry: Entry,
        prepared: &[PreparedBallot],
    ) -> Result<AppliedEntry, ArchiveError> {
        if self.core.level.stores_answers_for_clients_only() && !entry.needs_stored_answer() {
            entry.request = None;
        }
        let before = self.core.time;
        self.core.time = before.max(stamp);
        let mut tx = Transaction::new(archive, index, stamp);
        tx.time = self.core.time;
        if std::mem::take(&mut self.core.is_restored) {
            self.restart_objections(&mut tx, before)?;
            self.restart_holds(&mut tx);
            self.restart_appeal_windows(&mut tx, before)?;
            self.cancel_votes_of_meetings(&mut tx)?;
            self.restart_deletions(&mut tx);
            self.suspend_joint_keys(&mut tx)?;
        }
        self.take_automatic_steps(&mut tx)?;
        let answer = match self.stored_answer(&tx, &entry.principal, entry.request.as_ref())? {
            Some(answer) => answer,
            None => self.carry_out(&mut tx, entry, prepared)?,
        };
        self.name_deciders_of_genesis(&mut tx);
        self.give_verdicts(&mut tx)?;
        self.store_votes(&mut tx);
        self.conduct.write(&mut tx);
        tx.put((), &self.core);
        let (events, mut changes) = tx.finish();
        self.update_index(archive, &mut changes)?;
        Ok(AppliedEntry { answer, events, changes })
    }

    fn carry_out(
        &mut self,
        tx: &mut Transaction<'_>,
        entry: Entry,
        prepared: &[PreparedBallot],
    ) -> Result<Answer, ArchiveError> {
        let Entry { principal, request, command } = entry;
        let kind = command.kind();
        let author = if let Command::ChangeMember { token: Some(token), .. } = &command {
            token.to_string()
        } else {
            principal.to_string()
        };
        let payload = if let Command::Cast(ballots) = &command
            && self.core.level.combines_votes()
        {
            leaves_digest(ballots, prepared)
        } else {
            command.digest()
        };
        let outcome = match check_bounds(request.as_ref(), &command) {
            Ok(()) => outcome_of(self.dispatch(tx, &principal, command, prepared))?,
            Err(refusal) => Err(refusal),
        };
        let payload = match &outcome {
            Ok(Receipt::Cast(receipts)) if self.core.level.audits_ballot_outcomes() => {
                outcomes_digest(&payload, receipts)
            }
            _ => payload,
        };
        let code = audit_code(&outcome);
        let space = tx.concerned_space.take();
        self.add_audit_entry(tx, &author, kind, payload, code, space);
        let answer = self.answer(tx, outcome);
        if let Some(request) = request.filter(RequestKey::fits) {
            store_answer(tx, &principal, request, &answer)?;
        }
        Ok(answer)
    }

    /// Creates the answer for the client, in the form that the cluster's level stores.
    pub(crate) fn answer(&self, tx: &Transaction<'_>, outcome: Result<Receipt, Refusal>) -> Answer {
        let answer = Answer {
            index: tx.index,
            time: tx.time,
            audit_head: self.core.audit_head,
            outcome,
            level: self.core.level,
        };
        answer.into_stored()
    }

    fn dispatch(
        &mut self,
        tx: &mut Transaction<'_>,
        principal: &Principal,
        command: Command,
        prepared: &[PreparedBallot],
    ) -> CommandResult {
        self.check_is_signed(&command)?;
        let caller = Caller { by: principal, statement: None };
        match command {
            Command::Tick | Command::CompareTables => Ok(Receipt::Done),
            Command::RegisterAgents(registrations) => self.register_agents(tx, principal, registrations),
            Command::RemoveAgent { agent } => self.carry_out_order(tx, caller, Ordered::RemoveAgent { agent }),
            Command::ReplaceKey { agent, key, attestation, proof } => {
                self.replace_key(tx, principal, &agent, &key, attestation, proof)
            }
            Command::Report { agent, report } => self.carry_out_order(tx, caller, Ordered::Report { agent, report }),
            Command::IssueToken { agent, secret } => {
                self.issue_token(tx, principal, TokenGrant::of_agent(agent), secret)
            }
            Command::GrantToken { grant, secret } => self.issue_token(tx, principal, grant, secret),
            Command::RevokeToken { token } => self.revoke_token(tx, principal, token),
            Command::Propose { document, signature } => self.propose(tx, principal, &document, signature.as_deref()),
            Command::Step { proposal, step } => self.carry_out_order(tx, caller, Ordered::Step { proposal, step }),
            Command::Cast(ballots) => self.cast(tx, ballots, prepared),
            Command::Restored { incarnation, .. } => self.restored(tx, principal, incarnation),
            Command::RecordCertificate { ordinal, envelope, omitted } => {
                self.record_certificate(tx, principal, ordinal, envelope, omitted)
            }
            Command::Signed { order, statement } => {
                self.check_order(tx, principal, &order, &statement)?;
                let statement = Some(&*statement);
                self.carry_out_order(tx, Caller { statement, ..caller }, order)
            }
            Command::Act(act) => self.carry_out_order(tx, caller, Ordered::Act(act)),
            Command::RaiseLevel { to } => self.raise_level(tx, principal, to),
            Command::FoundCommittee { statements } => self.found_committee(tx, &statements),
            Command::RefuseProposal { refusal, .. } => {
                self.check_space(tx, principal, &[])?;
                Err((*refusal).into())
            }
            Command::ReportCleaning { node, index } => {
                if *principal != Principal::System {
                    return Err(forbidden(principal, Reason::ReportCleaning).into());
                }
                let at = tx.time;
                tx.put(node, &CleanedNodeRecord { index, at });
                Ok(Receipt::Done)
            }
            Command::ChangeMember { node, change, .. } => {
                change.record(tx, node)?;
                Ok(Receipt::Done)
            }
            Command::PostQuantum(step) => self.take_post_quantum_step(tx, step),
            Command::SignVerdicts(signatures) => self.take_head_signatures(tx, signatures),
            Command::Sign(message) => self.take_signing_message(tx, principal, &message),
            Command::JointKey(message) => self.take_key_message(tx, principal, *message),
            Command::Decrypt { proposal, partial_decryption } => {
                self.take_partial_decryption(tx, principal, proposal, *partial_decryption)
            }
        }
    }

    /// Begins a new incarnation after a restore. The audit entry covers the head of the snapshot's audit log.
    fn restored(&mut self, tx: &mut Transaction<'_>, principal: &Principal, incarnation: u64) -> CommandResult {
        let is_restored = self.core.awaits_incarnation || !self.core.level.marks_restored_tables();
        if *principal != Principal::System || !is_restored {
            return Err(forbidden(principal, Reason::RecordRestore).into());
        }
        self.core.awaits_incarnation = false;
        self.core.incarnation = incarnation;
        if self.core.level.ends_approvals_with_a_restore() {
            self.core.proposals_restored = self.core.proposals;
        }
        if self.core.level.announces_restores() {
            self.announce_restore(tx)?;
        }
        self.resume_joint_keys(tx);
        Ok(Receipt::Done)
    }

    /// Raises the level. The rules and formats of the new level apply from the next entry on. If the cluster has no
    /// proposals yet, it gets the first policies of the new level; otherwise it keeps its policies until a decision
    /// changes them.
    fn raise_level(&mut self, tx: &mut Transaction<'_>, principal: &Principal, to: Level) -> CommandResult {
        if *principal != Principal::System {
            return Err(forbidden(principal, Reason::RaiseLevel).into());
        }
        let before = self.core.level;
        if !before.reaches(to) {
            self.core.level = to;
            if to.supports_large_electorates() && !before.supports_large_electorates() {
                for agent in self.agents.iter() {
                    tx.put_unread(&agent.id, agent);
                }
            }
            if self.core.proposals == 0 {
                self.install_first_policies(tx);
            }
            if !self.spaces.is_empty() {
                self.fix_residents(tx);
            }
            if to.erases_texts() && !before.erases_texts() {
                self.begin_moving_reasons(tx);
            }
            if to.has_verdicts() && !before.has_verdicts() {
                self.begin_verdicts(tx)?;
            }
            if to.has_rules_for_services() && !before.has_rules_for_services() {
                self.install_rules_for_services(tx);
            }
            if to.has_versions() && !before.has_versions() {
                tx.record_earlier_decisions()?;
                give_versions_to_parameters(tx)?;
            }
        }
        Ok(Receipt::Done)
    }

    /// Adds an entry to the audit log. `space` is the space that the entry concerns, if it is not `default`.
    pub(crate) fn add_audit_entry(
        &mut self,
        tx: &mut Transaction<'_>,
        principal: &str,
        kind: &str,
        payload: Digest,
        outcome: &str,
        space: Option<SpaceId>,
    ) {
        if let Some(space) = space {
            tx.put_unread(self.core.audit_entries, &EntrySpace(space));
        }
        let link = AuditContent { index: tx.index, time: tx.time, principal, kind, payload, outcome };
        let entry = AuditEntry::following(self.core.audit_entries, self.core.audit_head, &link);
        self.core.audit_entries = self.core.audit_entries.saturating_add(1);
        self.core.audit_head = entry.hash;
        tree::grow(&mut self.tree, tx, &entry.hash);
        tx.put(entry.seq, &entry);
    }

    /// Updates the number of proposals with each status. `from` is `None` for a new proposal.
    pub(crate) fn count_status(&mut self, from: Option<Status>, to: Status) {
        for (count, status) in self.core.statuses.iter_mut().zip(Status::ALL) {
            if Some(status) == from {
                *count = count.saturating_sub(1);
            }
            if status == to {
                *count = count.saturating_add(1);
            }
        }
    }

    pub const fn core(&self) -> &CoreRecord {
        &self.core
    }

    /// The committee of the newest epoch. `None` if the cluster has no committee.
    pub const fn committee(&self) -> Option<&CommitteeRecord> {
        self.committee.as_ref()
    }

    /// The root of the transparency tree over all audit entries. [`tree_root`](crate::reading::query::tree_root)
    /// computes the same from the tables.
    pub fn tree_root(&self) -> Digest {
        self.tree.root()
    }

    /// The number of proposals that can still change automatically.
    pub fn open_proposals(&self) -> usize {
        self.agenda.len()
    }
}

impl Answer {
    /// Returns true if the command was refused, or all items of a batch.
    pub fn is_refused(&self) -> bool {
        audit_code(&self.outcome) != "ok"
    }
}

/// Returns `ok` or the refusal's code. A batch counts as refused only if all of its items were refused.
fn audit_code(outcome: &Result<Receipt, Refusal>) -> &'static str {
    fn batch<T>(items: &[Result<T, Refusal>]) -> &'static str {
        match items {
            [Err(first), rest @ ..] if rest.iter().all(Result::is_err) => first.code(),
            _ => "ok",
        }
    }
    match outcome {
        Err(refusal) => refusal.code(),
        Ok(Receipt::Cast(items)) => batch(items),
        Ok(Receipt::Agents(items)) => batch(items),
        Ok(
            Receipt::Done
            | Receipt::Token(_)
            | Receipt::Proposed { .. }
            | Receipt::Stepped { .. }
            | Receipt::ErasureOrdered { .. }
            | Receipt::MeetingPlanned(_),
        ) => "ok",
    }
}

/// Adds the outcome of each ballot to the digest of the ballots. The text of a reason is not in the audit log, so nodes
/// that got different texts could otherwise count different ballots, and still have equal hashes.
fn outcomes_digest(ballots: &Digest, receipts: &[Result<CastReceipt, Refusal>]) -> Digest {
    let codes = receipts.iter().map(|receipt| receipt.as_ref().map_or_else(Refusal::code, |_| "ok"));
    let hasher = Hasher::tagged("aegis/ballots/2").digest(ballots);
    codes.fold(hasher, |hasher, code| hasher.bytes(code.as_bytes())).finish()
}

/// Checks the size limits again that the API has already checked. Every replica relies on them: an oversized record or
/// key could not be stored.
fn check_bounds(request: Option<&RequestKey>, command: &Command) -> Result<(), Refusal> {
    let too_long = |field, len, unit, max| {
        let reason = Reason::TooLong { len, unit, max };
        Refusal::invalid(field, reason)
    };
    if let Some(request) = request.filter(|request| !request.fits()) {
        let len = request.key.len();
        return Err(too_long("request", len, Unit::Bytes, REQUEST_KEY_BYTES_MAX));
    }
    match command {
        Command::RegisterAgents(agents) if agents.len() > BATCH_MAX => {
            Err(too_long("agents", agents.len(), Unit::Items, BATCH_MAX))
        }
        Command::Cast(ballots) if ballots.len() > BATCH_MAX => {
            Err(too_long("votes", ballots.len(), Unit::Items, BATCH_MAX))
        }
        Command::SignVerdicts(signatures) if signatures.len() > BATCH_MAX => {
            Err(too_long("signatures", signatures.len(), Unit::Items, BATCH_MAX))
        }
        Command::RecordCertificate { envelope, .. } if envelope.len() > ENVELOPE_BYTES_MAX => {
            let len = envelope.len();
            Err(too_long("certificate", len, Unit::Bytes, ENVELOPE_BYTES_MAX))
        }
        Command::RecordCertificate { omitted, .. } if omitted.len() > usize::from(SEATS_MAX) => {
            let (len, max) = (omitted.len(), usize::from(SEATS_MAX));
            Err(too_long("omitted", len, Unit::Items, max))
        }
        Command::Tick
        | Command::RegisterAgents(_)
        | Command::RemoveAgent { .. }
        | Command::ReplaceKey { .. }
        | Command::Report { .. }
        | Command::IssueToken { .. }
        | Command::RevokeToken { .. }
        | Command::Propose { .. }
        | Command::Step { .. }
        | Command::Cast(_)
        | Command::Restored { .. }
        | Command::RecordCertificate { .. }
        | Command::Signed { .. }
        | Command::Act(_)
        | Command::RaiseLevel { .. }
        | Command::FoundCommittee { .. }
        | Command::GrantToken { .. }
        | Command::RefuseProposal { .. }
        | Command::ReportCleaning { .. }
        | Command::JointKey(_)
        | Command::Decrypt { .. }
        | Command::CompareTables
        | Command::Sign(_)
        | Command::SignVerdicts(_)
        | Command::PostQuantum(_)
        | Command::ChangeMember { .. } => Ok(()),
    }
}

/// Returns the digest of a closing's record, which is part of its audit entry.
pub(crate) fn closing_digest(record: &[u8]) -> Digest {
    Hasher::tagged("aegis/closing/1").bytes(record).finish()
}
