//! Votes whose answers are hidden until voting has ended. Authors choose this for each proposal.
//!
//! Until then [`Visible`](crate::Visible) shows who has voted, but removes the answers and the count from the rows that
//! it returns. All API responses are made from such rows, so no route can show an answer by mistake. The tables
//! themselves contain the answers in clear: the operator of a node can read them.
//!
//! Voting has ended when a closing is certified, or right after the closing if there is no committee. A round that is
//! followed by another round is not the end. The answers of a cancelled vote stay hidden for ever. Otherwise its author
//! could look at the count, and ask the same question again.
//!
//! A vote of a panel is *blind*: each round is hidden like this, but only until its own closing is final.
//!
//! In a [secret vote](crate::secret), the tables contain no answers at all, and the encrypted ballots are shown.
//! Everything else is the same.

use std::borrow::Cow;

use crate::count::Weight;
use crate::documents::{AnswerVisibility, ProposalSettings};
use crate::memory::Ledger;
use crate::tables::{
    Answers, Archive, ArchiveError, BallotRecord, ClosingRecord, EvidenceRecord, FrozenTerms, ProposalRecord, Record,
    RoundRecord, Table, Tally, Transaction, key,
};
use crate::types::{AgentId, Marks, Ordinal, Outcome, PowerSource, Ppb, ProposalNo, Status};

/// The hidden rounds of a proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct HiddenRounds {
    /// The first hidden round. All later rounds are hidden, too.
    from_round: u32,
    /// Whether one of the hidden rounds is closed.
    has_closed: bool,
}

impl HiddenRounds {
    /// Returns the hidden rounds of a proposal, or `None` if all answers are shown.
    pub(crate) fn of(archive: &dyn Archive, no: ProposalNo) -> Result<Option<Self>, ArchiveError> {
        let settings = <ProposalSettings as Record>::read(archive, no)?;
        let Some(settings) = settings.filter(ProposalSettings::hides_answers) else {
            return Ok(None);
        };
        let has_ended = |ordinal| has_ended(archive, ordinal, settings.is_blind);
        let record = ProposalRecord::read(archive, no)?;
        let Some(record) = record.filter(|record| record.frozen.is_some()) else {
            return Ok(None);
        };
        if let Some(closed) = &record.closed
            && has_ended(closed.ordinal)?
        {
            return Ok(None);
        }
        let mut from_round = record.round;
        while let Some(before) = from_round.checked_sub(1).filter(|before| *before > 0) {
            let round = RoundRecord::read(archive, (no, before))?;
            match round {
                Some(round) if has_ended(round.closing)? => break,
                _ => from_round = before,
            }
        }
        Ok(Some(Self { from_round, has_closed: record.closed.is_some() || from_round < record.round }))
    }

    pub(crate) const fn contains(self, round: u32) -> bool {
        round >= self.from_round
    }
}

/// Whether voting has ended with this closing, so the answers are public.
fn has_ended(archive: &dyn Archive, ordinal: Ordinal, is_blind: bool) -> Result<bool, ArchiveError> {
    let Some(closing) = ClosingRecord::read(archive, ordinal)? else {
        return Ok(false);
    };
    if archive.get(Table::Uncertified, &key::closing(ordinal))?.is_some() {
        return Ok(false);
    }
    match closing.outcome {
        Outcome::Contested | Outcome::Sealed => Ok(false),
        // The ballots of a halted or approved proposal are public, even after the proposal was cancelled.
        Outcome::Cancelled if let Some(Ordinal(before)) = closing.supersedes => {
            let before = ClosingRecord::read(archive, Ordinal(before))?;
            Ok(before.is_some_and(|before| {
                before.round == closing.round && matches!(before.outcome, Outcome::Halted | Outcome::Approved)
            }))
        }
        Outcome::Cancelled => Ok(false),
        Outcome::Approved
        | Outcome::Rejected
        | Outcome::NoQuorum
        | Outcome::Expired
        | Outcome::NoConsensus
        | Outcome::Escalated
        | Outcome::Halted => Ok(is_blind || !closing.followed),
    }
}

/// Removes hidden answers from the rows of the tables.
pub(crate) struct HiddenAnswerFilter<'a> {
    archive: &'a dyn Archive,
    /// The agent that reads the rows. Its own ballots are shown.
    reader: Option<&'a AgentId>,
    /// Caches the hidden rounds of the last proposal, since the rows of a proposal usually follow each other.
    last: Option<(ProposalNo, Option<HiddenRounds>)>,
}

impl<'a> HiddenAnswerFilter<'a> {
    pub(crate) const fn new(archive: &'a dyn Archive, reader: Option<&'a AgentId>) -> Self {
        Self { archive, reader, last: None }
    }

    /// Returns the value of a row without hidden answers, or `None` if the whole row is hidden.
    pub(crate) fn show<'v>(
        &mut self,
        table: Table,
        key: &[u8],
        value: &'v [u8],
    ) -> Result<Option<Cow<'v, [u8]>>, ArchiveError> {
        let number = key.first_chunk().map(|bytes| u64::from_be_bytes(*bytes)).unwrap_or_default();
        match table.answers() {
            Answers::OfProposal => match self.hidden(ProposalNo(number))? {
                Some(hidden) => self.show_part(hidden, table, key, value),
                None => Ok(Some(value.into())),
            },
            Answers::OfClosing => {
                let closing = ClosingRecord::read(self.archive, Ordinal(number))?;
                let is_hidden = match closing {
                    Some(closing) => {
                        let hidden = self.hidden(closing.proposal)?;
                        hidden.is_some_and(|hidden| hidden.contains(closing.round))
                    }
                    None => false,
                };
                Ok((!is_hidden).then(|| value.into()))
            }
            Answers::None | Answers::Shown(_) => Ok(Some(value.into())),
        }
    }

    fn hidden(&mut self, no: ProposalNo) -> Result<Option<HiddenRounds>, ArchiveError> {
        if let Some((last, hidden)) = self.last
            && last == no
        {
            return Ok(hidden);
        }
        let hidden = HiddenRounds::of(self.archive, no)?;
        self.last = Some((no, hidden));
        Ok(hidden)
    }

    /// Returns the visible part of a row that belongs to a proposal with hidden rounds.
    #[expect(clippy::wildcard_enum_match_arm, reason = "only readers see the result, and it hides a new table")]
    fn show_part<'v>(
        &self,
        hidden: HiddenRounds,
        table: Table,
        key: &[u8],
        value: &'v [u8],
    ) -> Result<Option<Cow<'v, [u8]>>, ArchiveError> {
        let is_shown = match table {
            Table::Proposals => {
                let mut record = ProposalRecord::decode(value)?;
                // To readers, a vote with encrypted ballots closes only once, even if a round is repeated.
                if record.is_undecided_secret_vote() {
                    (record.status, record.closed, record.next_at) = (Status::Voting, None, None);
                }
                if let Some(closed) = &mut record.closed {
                    closed.winner = None;
                }
                return Ok(Some(record.encode().into()));
            }
            Table::Tallies => {
                let turnout = Tally::decode(value)?.turnout();
                return Ok(Some(turnout.encode().into()));
            }
            Table::Ballots => {
                let ballot = BallotRecord::decode(value)?;
                // Voters look for their encrypted ballots on every node.
                let is_readable = ballot.marks != Marks::Encrypted;
                if is_readable && hidden.contains(ballot.round) && self.reader != Some(&ballot.voter) {
                    return Ok(Some(ballot.without_answer().encode().into()));
                }
                true
            }
            // A reason usually tells the answer.
            Table::Texts => {
                let ballot = BallotRecord::read_row(self.archive, key)?;
                ballot.is_some_and(|ballot| !hidden.contains(ballot.round) || self.reader == Some(&ballot.voter))
            }
            Table::Evidence => !hidden.contains(EvidenceRecord::decode(value)?.round),
            Table::Rounds => {
                let round = key.last_chunk().map(|bytes| u32::from_be_bytes(*bytes));
                round.is_some_and(|round| !hidden.contains(round))
            }
            Table::Answers => !hidden.has_closed,
            _ => false,
        };
        Ok(is_shown.then(|| value.into()))
    }
}

impl Tally {
    /// The number of voters, without their answers.
    fn turnout(&self) -> Self {
        Self {
            options: Weight { heads: self.heads_cast(), power: 0 },
            delegated: self.delegated,
            cast: self.cast,
            ..Self::default()
        }
    }
}

impl BallotRecord {
    /// Whether the answer was removed from this record.
    pub fn is_hidden(&self) -> bool {
        self.marks == Marks::Hidden
    }

    /// The record without the answer and the signed statement.
    fn without_answer(self) -> Self {
        Self {
            marks: Marks::Hidden,
            confidence: Ppb(0),
            jti: String::new(),
            seq: None,
            justification: None,
            jws: String::new(),
            ..self
        }
    }
}

impl Ledger {
    /// Reads from the settings of a proposal whether answers are hidden until voting has ended. For an open vote this
    /// is in memory, as `Voting::hides_answers`.
    pub(crate) fn hides_answers(&self, tx: &Transaction<'_>, no: ProposalNo) -> Result<bool, ArchiveError> {
        if !self.core.level.reads_settings() {
            return Ok(false);
        }
        let settings = tx.read::<ProposalSettings>(no)?;
        Ok(settings.is_some_and(|settings| settings.hides_answers()))
    }

    /// Records whether a vote that opens is blind, and returns true if its answers are hidden.
    pub(crate) fn begin_hiding(
        &self,
        tx: &mut Transaction<'_>,
        no: ProposalNo,
        frozen: &FrozenTerms,
    ) -> Result<bool, ArchiveError> {
        if !self.core.level.reads_settings() {
            return Ok(false);
        }
        let mut settings = tx.read::<ProposalSettings>(no)?.unwrap_or_default();
        // Everybody must see that a standing vote is passing.
        let is_blind = frozen.power == PowerSource::Record
            && settings.results == AnswerVisibility::Always
            && !frozen.is_standing();
        if std::mem::replace(&mut settings.is_blind, is_blind) != is_blind {
            tx.put(no, &settings);
        }
        Ok(settings.hides_answers())
    }
}
