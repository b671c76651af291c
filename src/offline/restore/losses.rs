//! Finds the writes that other data has, and a snapshot lacks.
//!
//! One rule holds for all data, whether it is newer, older or of another history: all that it has after the last entry that
//! both audit logs share is lost.

use std::collections::{BTreeMap, BTreeSet};

use aegis_ledger::duties::LaterRows;
use aegis_ledger::{
    AgentId, Archive, ArchiveError, AuditEntry, BallotRecord, ClosingRecord, LedgerTime, Outcome, ProposalNo,
    ProposalRecord, Record, Table, TokenNo, TokenRecord,
};
use aegis_node::stopped::is_write;

use crate::writes::OtherWrites;

/// The kinds of writes that are named by their rows.
const NAMED_BY_ROWS: [&str; 5] = ["propose", "cast", "issue_token", "closing", "record_certificate"];
const VOTERS_NAMED_MAX: usize = 100;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Losses {
    /// The time of the first audit entry that the snapshot lacks.
    since: Option<LedgerTime>,
    /// The number of writes among these entries.
    pub(super) writes: u64,
    pub(super) last_write_at: Option<LedgerTime>,
    /// The numbers of new rows, by the words that their tables declare.
    pub(super) counts: BTreeMap<String, u64>,
    decisions: BTreeSet<(LedgerTime, String)>,
    /// A snapshot has the proposals before their closings.
    proposals: BTreeSet<ProposalNo>,
    /// Proposals and tokens.
    created: BTreeSet<(LedgerTime, String)>,
    ballots: BTreeMap<ProposalNo, BTreeMap<AgentId, LedgerTime>>,
    others: OtherWrites,
    /// Drafts, threads and shared objects.
    objects: BTreeSet<String>,
}

/// Returns the number that is the key of a row.
pub(super) fn number(key: &[u8]) -> Result<u64, ArchiveError> {
    let bytes = <[u8; 8]>::try_from(key)
        .map_err(|_| ArchiveError { reason: "a table has a key of a wrong length".to_owned() })?;
    Ok(u64::from_be_bytes(bytes))
}

/// Returns true if both rows are the same thing, maybe at different times. After a restore or a fork, two can have one key.
fn is_same(table: Table, saved: &[u8], other: &[u8]) -> Result<bool, ArchiveError> {
    fn by<R: Record, T: PartialEq>(rows: [&[u8]; 2], gist: fn(R) -> T) -> Result<bool, ArchiveError> {
        Ok(gist(R::decode(rows[0])?) == gist(R::decode(rows[1])?))
    }
    let rows = [saved, other];
    match table {
        _ if saved == other => Ok(true),
        Table::Audit => Ok(false),
        Table::Closings => by(rows, |it: ClosingRecord| (it.index, it.proposal, it.at)),
        Table::Proposals => by(rows, |it: ProposalRecord| (it.created_at, it.digest)),
        Table::Ballots => by(rows, |it: BallotRecord| (it.index, it.time, it.voter)),
        Table::Tokens => by(rows, |it: TokenRecord| it.secret),
        _ => Ok(true),
    }
}

impl Losses {
    /// Takes the next row of the other data. Returns true if it is one that is counted, and the snapshot `before` lacks it.
    pub(super) fn take(
        &mut self,
        (table, key, value): (Table, &[u8], &[u8]),
        before: &dyn Archive,
    ) -> Result<bool, ArchiveError> {
        let (LaterRows::Counted(kind) | LaterRows::ComparedAndCounted(kind)) = table.restore() else {
            return Ok(false);
        };
        let saved = before.get(table, key)?;
        if saved.as_ref().map_or(Ok(false), |saved| is_same(table, saved, value))? {
            return Ok(false);
        }
        *self.counts.entry(kind.to_owned()).or_default() += 1;
        let reuse = if saved.is_some() { "; its id now belongs to another one" } else { "" };
        match table {
            Table::Audit => self.add_entry(&AuditEntry::decode(value)?),
            Table::Closings => self.add_closing(&ClosingRecord::decode(value)?),
            Table::Proposals => {
                let ProposalRecord { no, author, created_at: at, .. } = ProposalRecord::decode(value)?;
                self.proposals.insert(no);
                self.created.insert((at, format!("{no}: the proposal of {author} at {}{reuse}", at.rfc3339())));
            }
            Table::Tokens => {
                let (no, at) = (TokenNo(number(key)?), TokenRecord::decode(value)?.issued_at);
                self.created.insert((at, format!("{no}: the token that was issued at {}{reuse}", at.rfc3339())));
            }
            Table::Ballots => {
                let (proposal, ballot) =
                    (ProposalNo(number(key.get(..8).unwrap_or(key))?), BallotRecord::decode(value)?);
                self.ballots.entry(proposal).or_default().insert(ballot.voter, ballot.time);
            }
            _ => {}
        }
        Ok(true)
    }

    fn add_entry(&mut self, entry: &AuditEntry) {
        self.since.get_or_insert(entry.time);
        if is_write(entry) {
            (self.writes, self.last_write_at) = (self.writes + 1, Some(entry.time));
        }
        if !NAMED_BY_ROWS.contains(&entry.kind.as_str()) {
            self.others.add(entry);
        }
    }

    fn add_closing(&mut self, closing: &ClosingRecord) {
        let (no, outcome, at) = (closing.proposal, closing.outcome.as_str(), closing.at.rfc3339());
        let fate = if !self.proposals.contains(&no) {
            "its outcome can now be another one"
        } else {
            "the proposal is lost too"
        };
        // The restore repeats a cancellation.
        if closing.outcome != Outcome::Cancelled {
            self.decisions.insert((closing.at, format!("{no}: {outcome} at {at}; {fate}")));
        }
    }

    /// Ends the search. Older rows are missing only because the snapshot's cluster has deleted them.
    pub(super) fn after_fork(mut self) -> Self {
        let Some(since) = self.since else {
            return Self::default();
        };
        self.decisions.retain(|(at, _)| *at >= since);
        self.created.retain(|(at, _)| *at >= since);
        self.ballots.values_mut().for_each(|voters| voters.retain(|_, at| *at >= since));
        self.ballots.retain(|_, voters| !voters.is_empty());
        self
    }

    /// Adds objects with lost changes. They are outside of the ledger, and each counts as one write.
    pub(super) fn with_objects(mut self, objects: Vec<String>) -> Self {
        self.writes += u64::try_from(objects.len()).unwrap_or(u64::MAX);
        self.objects.extend(objects);
        self
    }

    /// Adds the losses of further data, which usually has the same ones.
    pub(super) fn join(&mut self, other: Self) {
        self.decisions.extend(other.decisions);
        self.created.extend(other.created);
        self.objects.extend(other.objects);
        self.others.join(other.others);
        for (proposal, voters) in other.ballots {
            self.ballots.entry(proposal).or_default().extend(voters);
        }
        for (kind, count) in other.counts {
            let known = self.counts.entry(kind).or_default();
            *known = count.max(*known);
        }
    }

    pub(super) fn decisions(&self) -> Vec<String> {
        self.decisions.iter().map(|(_, text)| text.clone()).collect()
    }

    /// Names all writes but the decisions.
    pub(super) fn named_writes(&self) -> Vec<String> {
        let ballots = self.ballots.iter().map(|(proposal, voters)| {
            let names = Vec::from_iter(voters.keys().take(VOTERS_NAMED_MAX).map(AgentId::as_str)).join(", ");
            match voters.len().saturating_sub(VOTERS_NAMED_MAX) {
                0 => format!("{proposal}: the ballots of {names}"),
                more => format!("{proposal}: the ballots of {names}, and of {more} more voters"),
            }
        });
        let objects = self.objects.iter().map(|object| format!("{object}: its later changes"));
        self.created
            .iter()
            .map(|(_, text)| text.clone())
            .chain(ballots)
            .chain(self.others.lines())
            .chain(objects)
            .collect()
    }
}
