//! Makes the changes in which a restored state differs from its snapshot.
//!
//! Revocations and stricter rules from after the snapshot are repeated, so the old rights do not work even for a moment.
//! Numbers that proposals, tokens and ballots may have got after the snapshot are skipped, so `prop_7` never names two
//! proposals. Texts that were erased after the snapshot are erased again, and orders to erase texts that still waited are
//! kept. Proposals that were cancelled or erased after the snapshot are cancelled. A snapshot of a level that is not served
//! rises first, so that all of this applies to it too.

use aegis_crypto::claims::CommandClaims;
use aegis_crypto::{SecretKey, Typ, jws};
use aegis_ledger::{
    Act, Archive, Change, Command, Entry, ErasureNo, ErasureRecord, Genesis, LearnerRecord, Ledger, LedgerTime, Level,
    LogIndex, OrderSeqRecord, Principal, Record as _, query,
};
use aegis_node::stopped::RESTORE_ENTRIES_MAX;
use aegis_raft::{Overlay, PendingChanges};
use anyhow::{Context as _, Result};
use jiff::Timestamp;

use super::ended::{EndedRight, LaterChanges, RepeatedRow, order_of, typed, without_group};
use super::{destruction, proposals};
use crate::restore_result::RestoreResult;

/// The changes that a restoration makes to the snapshot.
pub(super) struct Amendment<'a> {
    pub(super) genesis: &'a Genesis,
    /// Orders to erase texts that may have been given or changed after the snapshot.
    pub(super) erased: &'a [(ErasureNo, ErasureRecord)],
    pub(super) roles: &'a [(u64, LearnerRecord)],
    /// An administrator's key. It signs the commands if the cluster has a committee.
    pub(super) administrator: Option<&'a SecretKey>,
    /// The log index at which the new incarnation begins. The commands get the indexes right before it.
    pub(super) index: LogIndex,
    /// The number of restores, including this one.
    pub(super) restores: u64,
    /// The greatest number that a proposal or a token is known to have got.
    pub(super) greatest_number: u64,
}

/// Applies commands in the cluster's own name. Ledger time stands still meanwhile, so nothing falls due.
struct OwnEntries<'a> {
    archive: &'a dyn Archive,
    index: u64,
}

impl OwnEntries<'_> {
    fn apply(&mut self, ledger: &mut Ledger, pending: &mut PendingChanges, command: Command) -> Result<()> {
        let overlay = Overlay { base: self.archive, pending };
        let entry = Entry { principal: Principal::System, request: None, command };
        let time = ledger.core().time;
        self.index += 1;
        let applied = ledger.apply(&overlay, LogIndex(self.index), time, entry)?;
        pending.extend(applied.changes);
        Ok(())
    }
}

impl Amendment<'_> {
    /// Returns the changes, and adds their description to `result`.
    pub(super) fn make(
        &self,
        archive: &dyn Archive,
        found: LaterChanges,
        result: RestoreResult,
    ) -> Result<(Vec<Change>, RestoreResult)> {
        let mut ledger = Ledger::load(archive, self.genesis)?;
        let (mut ended, mut left) = (Vec::new(), found.left);
        let mut pending = PendingChanges::default();
        // These entries come before all others of the new incarnation.
        let mut own = OwnEntries { archive, index: self.index.0.saturating_sub(RESTORE_ENTRIES_MAX) };
        if !ledger.core().level.is_served() {
            own.apply(&mut ledger, &mut pending, Command::RaiseLevel { to: Level::OLDEST_SERVED })?;
        }
        let count = u64::try_from(found.endings.len())?;
        let first = self.index.0.saturating_sub(count);
        // Each command that a key signs needs a higher `seq` than the one before. Unix time in microseconds is higher
        // than all earlier ones, since clients use it as well.
        let now_us = u64::try_from(Timestamp::now().as_microsecond())?;
        for ((index, seq), ending) in (first..).zip(now_us..).zip(found.endings) {
            let EndedRight { what, command } = ending;
            let overlay = Overlay { base: archive, pending: &pending };
            let fault = match self.entry(&ledger, command.clone(), seq) {
                Ok(entry) => {
                    let time = ledger.core().time;
                    let applied = ledger.apply(&overlay, LogIndex(index), time, entry)?;
                    pending.extend(applied.changes);
                    applied.answer.outcome.err().map(|refusal| refusal.to_string())
                }
                Err(reason) => Some(reason.to_string()),
            };
            match (fault, &command) {
                (None, _) => ended.push(what),
                (Some(_), Command::Act(Act::LeaveGroup(act))) => {
                    let overlay = Overlay { base: archive, pending: &pending };
                    let changes = without_group(&overlay, act)?;
                    pending.extend(changes);
                    ended.push(what);
                }
                (Some(fault), _) => {
                    let by_hand = typed(&command).map(|line| format!(": {line}"));
                    left.push(format!("{what} ({fault}){}", by_hand.unwrap_or_default()));
                }
            }
        }

        for RepeatedRow { what, change } in found.rows {
            pending.extend(vec![change]);
            ended.push(what);
        }
        // Otherwise anybody could send a lost command again, such as one that gave a role which was taken away later.
        // A `seq` from the future would lock its key.
        for (key, seq) in found.used_seqs {
            let overlay = Overlay { base: archive, pending: &pending };
            let known = OrderSeqRecord::read_row(&overlay, &key)?.map(|it| it.seq);
            let seq = seq.min(now_us);
            if known < Some(seq) {
                pending.extend(vec![OrderSeqRecord { seq }.put_row(key)]);
            }
        }

        ended.extend(self.restore_erasures(own, &mut ledger, &mut pending)?);
        let mut core = ledger.core().clone();
        pending.extend(self.roles.iter().map(|(node, role)| role.put(*node)).collect());
        let last = core.skip_numbers(self.restores, self.greatest_number);
        pending.extend(vec![core.put(())]);
        let amended = Overlay { base: archive, pending: &pending };
        let cancelled = proposals::open_in_meetings(&amended)?;
        let mut secret_votes = query::secret_votes(&amended)?;
        secret_votes.retain(|no| !cancelled.contains(no));
        let now = LedgerTime(now_us / 1_000);
        let result = RestoreResult {
            ended_again: ended,
            to_end_again: left,
            repeated_votes: secret_votes.iter().map(ToString::to_string).collect(),
            cancelled_votes: cancelled.iter().map(ToString::to_string).collect(),
            overdue: proposals::overdue(&amended, now)?,
            open_votes: proposals::open_votes(&amended, now)?,
            to_be_destroyed: destruction::foresee(&amended, now)?,
            has_signers: query::signers_state(archive)?.is_some_and(|it| it.is_used()),
            numbers_from: last + 1,
            restores: self.restores,
            ..result
        };
        let mut changes = pending.into_changes();
        changes.extend(ledger.index_changes(archive, &changes)?);
        Ok((changes, result))
    }

    /// Erases texts again that were erased after the snapshot, and keeps the orders that have not taken effect. Returns
    /// lines that describe this.
    fn restore_erasures(
        &self,
        mut own: OwnEntries<'_>,
        ledger: &mut Ledger,
        pending: &mut PendingChanges,
    ) -> Result<Vec<String>> {
        let archive = own.archive;
        let erased = ledger.orders_to_restore(archive, self.erased)?;
        if erased.is_empty() {
            return Ok(Vec::new());
        }
        while ledger.has_texts_to_erase() {
            own.apply(ledger, pending, Command::Tick)?;
        }
        let overlay = Overlay { base: archive, pending };
        let (changes, repeated) = ledger.repeat_erasures(&overlay, &erased)?;
        let mut lines = describe_deletions(&overlay, &repeated, "")?;
        let repeated = repeated.iter().filter(|order| !order.subject.is_deletion()).count();
        pending.extend(changes);
        while ledger.has_texts_to_erase() {
            own.apply(ledger, pending, Command::Tick)?;
        }
        let overlay = Overlay { base: archive, pending };
        let (changes, orders) = ledger.restore_pending_erasures(&overlay, &erased)?;
        let (deletions, orders): (Vec<_>, Vec<_>) = orders.into_iter().partition(|it| it.subject.is_deletion());
        lines.extend(describe_deletions(&overlay, &deletions, ", in seven days at the earliest")?);
        pending.extend(changes);
        let waiting = orders.iter().filter(|order| order.is_open()).count();
        let withdrawn = orders.len() - waiting;
        let of_texts = [
            (repeated, format!("the texts of {repeated} orders to erase texts")),
            (waiting, format!("the texts of {waiting} waiting orders, once these are due")),
            (withdrawn, format!("{withdrawn} orders to erase texts that were withdrawn")),
        ];
        let of_texts = of_texts.into_iter().filter(|(count, _)| *count > 0);
        lines.extend(of_texts.map(|(_, line)| line));
        Ok(lines)
    }

    /// Creates an entry in the administrator's name, signed if the cluster requires it.
    fn entry(&self, ledger: &Ledger, command: Command, seq: u64) -> Result<Entry> {
        let must_be_signed = ledger.committee().is_some() && command.must_be_signed().is_some();
        let command = match order_of(&command).filter(|_| must_be_signed) {
            None => command,
            Some(order) => {
                let key = self.administrator.context("the administrator's key is not in the operator's folder")?;
                let claims = CommandClaims {
                    aud: self.genesis.cluster_id(),
                    sub: Principal::Administrator.to_string(),
                    order: order.claims(),
                    jti: None,
                    seq: Some(seq),
                    iat: i64::try_from(ledger.core().time.0 / 1_000)?,
                    exp: None,
                };
                let statement = jws::sign(Typ::COMMAND, key, &claims)?;
                Command::Signed { order, statement }
            }
        };
        Ok(Entry { principal: Principal::Administrator, request: None, command })
    }
}

/// Names each order that deletes ballots or a space, since the operator may not know of it. `when` ends each line.
fn describe_deletions(archive: &dyn Archive, orders: &[ErasureRecord], when: &str) -> Result<Vec<String>> {
    let mut lines = Vec::new();
    for order in orders.iter().filter(|it| it.subject.is_deletion()) {
        let what = destruction::describe(archive, &order.subject)?;
        lines.push(if order.is_open() {
            format!("{what}, by deletion{when}")
        } else {
            format!("the order to delete {what}, which was withdrawn")
        });
    }
    Ok(lines)
}
