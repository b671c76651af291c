//! Detection of suspicious ballots.
//!
//! Some evidence is recorded when a ballot is cast or when an analyser reports it, and the committee certifies it.
//! Other patterns show only among many ballots. They are searched for after a closing is final, are only shown to
//! people, and do not change the result, since voters who simply agree may show them as well. Of a justification, only
//! its length and its normalized digest are examined, never the text.
//!
//! | evidence | condition | consequence |
//! | --- | --- | --- |
//! | `equivocation` | two signed ballots of the same round contradict each other | penalty; excluded |
//! | `extreme_confidence` | where ballots are weighted by confidence: a confidence of 0 or 1 with a justification under 50 characters | penalty; excluded if the reputation is 0.3 or less |
//! | `thin_justification` | where ballots are weighted by confidence: a justification under 20 characters | penalty; excluded if the reputation is 0.3 or less |
//! | `low_reputation` | a behaviour score below the policy's threshold | excluded |
//! | `analysed` | an analyser's score of 0.75 or more | excluded if the reputation is 0.3 or less |
//! | `always_the_same` | the same answer in all ballots, and at least 20 of them | shown to people |
//! | `shared_justification` | at least three agents give the same justification | shown to people |
//! | `lockstep` | the same answers as another agent on the last 20 contested proposals of both | shown to people |
//!
//! From level 10 on, a missing reason has a penalty only if the policy itself weighs by confidence.
//!
//! An excluded ballot counts towards the quorum, but not for or against the proposal. Ballots of trusted agents are
//! excluded only because of equivocation. A proposal counts as contested here if its smaller side had at least a fifth
//! of the votes for and against.

use aegis_crypto::{Digest, NumberText, json};
use serde::{Deserialize, Deserializer, Serialize};

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::memory::{Ledger, is_contested};
use crate::people::is_decided_by_deciders;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{
    AfterRestore, Answered, ArchiveError, BallotRecord, Chore, ClosingRecord, CommandResult, EvidenceRecord,
    FrozenTerms, Justification, PART_LEN, ProposalRecord, Record, SuspiciousPattern, Table, Transaction, key, record,
};
use crate::types::{
    AgentId, AgentNo, AuthorizedGroup, EventKind, EvidenceKind, Level, Method, Ppb, ProposalNo, VoteId, decimal,
    without_salt,
};

/// With a reputation above this, ballots are not excluded because of their confidence, their justification or an
/// analyser.
const SHIELDING_REPUTATION: Ppb = Ppb(300_000_000);
/// The minimum score of an analyser that counts as evidence.
pub const ANALYSER_SCORE_MIN: Ppb = Ppb(750_000_000);
/// The minimum length of a justification for a confidence of 0 or 1, in characters. Applies where ballots are weighted
/// by confidence.
pub const EXTREME_CONFIDENCE_CHARS_MIN: u64 = 50;
/// The minimum length of a justification for any other confidence, in characters.
pub const JUSTIFICATION_CHARS_MIN: u64 = 20;
const HABIT_BALLOTS: u64 = 20;
/// The maximum number of patterns of a round for which separate events are sent. If there are more patterns, one event
/// summarizes all patterns of the same kind.
const PATTERN_EVENTS_MAX: usize = 100;

fn is_extreme(confidence: Ppb) -> bool {
    confidence == Ppb(0) || confidence == Ppb::ONE
}

/// Returns true if a ballot is evidence in a vote that is weighted by confidence.
pub fn lacks_reason(confidence: Ppb, justification: Option<&str>) -> bool {
    let needed = if is_extreme(confidence) { EXTREME_CONFIDENCE_CHARS_MIN } else { JUSTIFICATION_CHARS_MIN };
    justification.is_none_or(|text| u64::try_from(without_salt(text).chars().count()).is_ok_and(|chars| chars < needed))
}

/// Computes the attributes of a justification that the rules use.
pub(crate) fn justification(text: &str, level: Level) -> Justification {
    let plain = if level.erases_texts() { without_salt(text) } else { text };
    let words: Vec<_> = plain.split_whitespace().collect();
    Justification {
        digest: Digest::of(text),
        chars: u32::try_from(plain.chars().count()).unwrap_or(u32::MAX),
        normal: Digest::of(words.join(" ").to_ascii_lowercase()),
    }
}

/// An administrator's judgement on whether an agent misbehaved on a proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct JudgementRecord {
    pub misbehaved: bool,
    /// Whether there was evidence against the agent.
    pub flagged: bool,
}

record!(JudgementRecord in Judgements, "judgement", key::judgement(no: ProposalNo, agent: &'a AgentId));

/// A ballot, identified by its voter and its number.
type BallotRef = (AgentNo, u64);

/// A comparison of the detected evidence with the cases that administrators have judged.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DetectionCounts {
    /// The number of judged cases.
    pub judged: u64,
    /// Agents that misbehaved, with evidence against them.
    pub found: u64,
    /// Agents that misbehaved, without evidence against them.
    pub missed: u64,
    /// Agents that did not misbehave, with evidence against them.
    pub wronged: u64,
}

impl DetectionCounts {
    /// The share of agents with evidence against them that misbehaved; 0 if there are none.
    pub fn precision(&self) -> Ppb {
        let flagged = self.found.saturating_add(self.wronged);
        Ppb::fraction(self.found.into(), flagged.into())
    }

    /// The share of misbehaving agents with evidence against them; 0 if there are none.
    pub fn recall(&self) -> Ppb {
        let misbehaved = self.found.saturating_add(self.missed);
        Ppb::fraction(self.found.into(), misbehaved.into())
    }

    pub(crate) fn count(&mut self, judgement: JudgementRecord) {
        let JudgementRecord { misbehaved, flagged } = judgement;
        self.judged = self.judged.saturating_add(1);
        let number = match (misbehaved, flagged) {
            (true, true) => &mut self.found,
            (true, false) => &mut self.missed,
            (false, true) => &mut self.wronged,
            (false, false) => return,
        };
        *number = number.saturating_add(1);
    }
}

/// Finds groups of at least `least` ballots that share a value, and adds a pattern for each ballot in them.
fn shared<T: Ord>(
    mut ballots: Vec<(T, BallotRef)>,
    least: usize,
    kind: EvidenceKind,
    found: &mut Vec<SuspiciousPattern>,
) {
    ballots.sort_unstable();
    for group in ballots.chunk_by(|(one, _), (other, _)| one == other) {
        if group.len() >= least {
            let size = u64::try_from(group.len()).unwrap_or(u64::MAX);
            found.extend(group.iter().map(|(_, ballot)| SuspiciousPattern::of(kind, *ballot, size)));
        }
    }
}

/// The checks that a policy requires when a ballot is cast.
#[derive(Clone, Copy)]
pub(crate) struct BallotChecks {
    reputation_threshold: Ppb,
    weighs_confidence: bool,
}

impl BallotChecks {
    pub(crate) fn under(frozen: &FrozenTerms) -> Self {
        Self {
            reputation_threshold: frozen.policy.reputation_threshold,
            weighs_confidence: frozen.method == Method::ConfidenceWeighted,
        }
    }
}

/// The attributes of a ballot that the checks examine.
pub(crate) struct ExaminedBallot<'a> {
    pub(crate) vote: VoteId,
    pub(crate) agent: AgentNo,
    pub(crate) voter: &'a AgentId,
    pub(crate) confidence: Ppb,
    pub(crate) justification: Option<Justification>,
}

/// Reads a score that an analyser has computed. JSON comes from clients and is rounded; the binary form comes from the
/// log.
fn rounded<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Ppb, D::Error> {
    if !deserializer.is_human_readable() {
        return Ppb::deserialize(deserializer);
    }
    let number = NumberText::deserialize(deserializer)?;
    let rounded = Ppb::rounded(number.as_str());
    rounded.map_err(|_| json::refuse("a decimal from 0 to 1 is expected"))
}

input! {
    /// Record whether an agent really misbehaved in a vote
    ///
    /// These judgements show how reliable the automatic detection of suspicious ballots is. In a severe case the agent
    /// also loses reputation.
    Judge {
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
        /// The agent.
        agent: AgentId,
        /// Whether the agent misbehaved.
        misbehaved: bool,
        /// Whether the case is so severe that the agent's reputation can fall below the usual minimum of 0.3.
        severe: bool,
    }
}

impl Operation for Judge {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::One,
        "judge",
        "POST /judgements",
        AuthorizedGroup::Administrator,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { proposal: no, agent, misbehaved, severe } = self;
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, Reason::JudgeAgents)?;
        ledger.known_agent(&agent)?;
        if tx.read::<ProposalRecord>(no)?.is_none() {
            return Err(Refusal::unknown_proposal(no).into());
        }
        if tx.read::<JudgementRecord>((no, &agent))?.is_some() {
            let agent = agent.clone();
            return Err(Refusal::AlreadyJudged { agent, proposal: no }.into());
        }
        let flagged = tx.evidence_against(no, &agent)?;
        tx.put((no, &agent), &JudgementRecord { misbehaved, flagged });
        if misbehaved && severe {
            ledger.penalise_severely(tx, &agent)?;
        }
        Ok(Receipt::Done)
    }
}

input! {
    /// Report how suspicious a ballot is, from 0 to 1 (for analysers)
    ///
    /// This is possible while the voting round is open. A score of 0.75 or more is evidence against the ballot.
    Analyse {
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
        /// The voting round.
        round: u32,
        /// The voter whose ballot was analysed.
        agent: AgentId,
        /// How suspicious the ballot is, from 0 to 1. Scores with more than 9 decimals are rounded half up before they
        /// are signed.
        #[serde(serialize_with = "decimal::serialize", deserialize_with = "rounded")]
        score: Ppb,
    }
}

impl Operation for Analyse {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::One,
        "analyse",
        "POST /detections",
        AuthorizedGroup::Analyser,
        AfterRestore::Harmless,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { proposal: no, round, agent, score } = self;
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, Reason::AnalyseBallots)?;
        if score > Ppb::ONE {
            return Err(Refusal::invalid("score", Reason::outside_unit(score)).into());
        }
        let voter = ledger.known_agent(&agent)?.no;
        let voting = ledger.agenda.voting(no).filter(|(record, _)| record.round == round);
        let vote = voting.and_then(|(_, voting)| voting.vote_of(voter));
        let Some(number) = vote else {
            return Err(Refusal::NoBallot { agent: agent.clone(), proposal: no, round }.into());
        };
        if score < ANALYSER_SCORE_MIN {
            return Ok(Receipt::Done);
        }
        let cast = ExaminedBallot {
            vote: VoteId { proposal: no, number },
            agent: voter,
            voter: &agent,
            confidence: Ppb(0),
            justification: None,
        };
        let by = caller.by.to_string();
        ledger.record_evidence(tx, &cast, round, EvidenceKind::Analysed, score.0, Some(by))?;
        ledger.store_tally(tx, no);
        Ok(Receipt::Done)
    }
}

impl Ledger {
    /// Checks a ballot when it is cast, and records evidence.
    pub(crate) fn inspect(
        &mut self,
        tx: &mut Transaction<'_>,
        watch: BallotChecks,
        round: u32,
        cast: &ExaminedBallot<'_>,
    ) -> Result<(), ArchiveError> {
        let behaviour = self.conduct.behaviour(cast.agent, tx.time);
        if behaviour < watch.reputation_threshold {
            self.record_evidence(tx, cast, round, EvidenceKind::LowReputation, behaviour.0, None)?;
        }
        if !watch.weighs_confidence {
            return Ok(());
        }
        let chars = cast.justification.map_or(0, |justification| u64::from(justification.chars));
        if is_extreme(cast.confidence) && chars < EXTREME_CONFIDENCE_CHARS_MIN {
            let figure = cast.confidence.0;
            self.record_evidence(tx, cast, round, EvidenceKind::ExtremeConfidence, figure, None)?;
        }
        if chars < JUSTIFICATION_CHARS_MIN {
            self.record_evidence(tx, cast, round, EvidenceKind::ThinJustification, chars, None)?;
        }
        Ok(())
    }

    /// Records a piece of evidence, unless the round has one of the same kind against the voter. Removes the ballot
    /// from the count if the evidence excludes it.
    pub(crate) fn record_evidence(
        &mut self,
        tx: &mut Transaction<'_>,
        cast: &ExaminedBallot<'_>,
        round: u32,
        kind: EvidenceKind,
        figure: u64,
        other: Option<String>,
    ) -> Result<(), ArchiveError> {
        let no = cast.vote.proposal;
        // Administrators and oracles influence reputations, and analysers report ballots. None of this may affect votes
        // of the deciders.
        let by_deciders = match self.agenda.voting(no) {
            Some((record, _)) => is_decided_by_deciders(tx.before, record)?,
            None => false,
        };
        if by_deciders && kind == EvidenceKind::Analysed {
            return Ok(());
        }
        // An excluded ballot could not be taken out of the count of a secret vote without revealing something about it.
        let voting = self.agenda.voting(no);
        if voting.is_some_and(|(_, voting)| voting.frozen.joint_key.is_some()) {
            return Ok(());
        }
        if tx.read::<EvidenceRecord>((no, cast.voter, round, kind))?.is_some() {
            return Ok(());
        }
        let shielded = match kind {
            EvidenceKind::Equivocation => false,
            EvidenceKind::LowReputation => self.is_trusted(no, cast.voter),
            EvidenceKind::ExtremeConfidence | EvidenceKind::ThinJustification | EvidenceKind::Analysed => {
                by_deciders
                    || self.conduct.reputation(cast.agent, tx.time) > SHIELDING_REPUTATION
                    || self.is_trusted(no, cast.voter)
            }
            kind @ (EvidenceKind::AlwaysTheSame | EvidenceKind::SharedJustification | EvidenceKind::Lockstep) => {
                kind.is_for_review()
            }
        };
        let evidence =
            EvidenceRecord { kind, round, ballot: cast.vote, excludes: !shielded, figure, other, time: tx.time };
        tx.put((no, cast.voter, round, kind), &evidence);
        let mut hides_answers = false;
        if let Some(voting) = self.agenda.voting_mut(no) {
            voting.apply_evidence(cast.agent, &evidence);
            hides_answers = voting.hides_answers;
        }
        self.watch_hold(tx, no);
        if !(hides_answers && kind.is_about_answer()) {
            let (proposal, agent) = (no, cast.voter.clone());
            let found = EventKind::EvidenceFound { proposal, agent, kind };
            self.add_event(tx, found);
        }
        Ok(())
    }

    fn is_trusted(&self, no: ProposalNo, agent: &AgentId) -> bool {
        self.agenda.voting(no).is_some_and(|(_, voting)| voting.frozen.policy.trusted.contains(agent))
    }

    /// Finds suspicious patterns in the ballots of a closed round. Returns the chores that record the patterns. If
    /// there are many patterns, one event summarizes all patterns of the same kind.
    pub(crate) fn find_patterns(
        &mut self,
        tx: &mut Transaction<'_>,
        closing: &ClosingRecord,
        answers: &[Answered],
    ) -> Vec<Chore> {
        let (proposal, round) = (closing.proposal, closing.round);
        let found = self.suspicious_patterns(is_contested(&closing.tally), answers);
        let tells = found.len() <= PATTERN_EVENTS_MAX || !self.core.level.supports_large_electorates();
        for patterns in found.chunk_by(|one, other| one.kind == other.kind) {
            if let Some(SuspiciousPattern { kind, .. }) = patterns.first().filter(|_| !tells) {
                let agents = u64::try_from(patterns.len()).unwrap_or(u64::MAX);
                let kind = *kind;
                let event = EventKind::HabitsFound { proposal, kind, agents };
                self.add_event(tx, event);
            }
        }
        let parts = found.chunks(PART_LEN);
        let to_chore = |found: &[SuspiciousPattern]| Chore::Find { proposal, round, found: found.to_vec(), tells };
        parts.map(to_chore).collect()
    }

    /// Records suspicious patterns as evidence.
    pub(crate) fn record_patterns(
        &mut self,
        tx: &mut Transaction<'_>,
        proposal: ProposalNo,
        round: u32,
        found: Vec<SuspiciousPattern>,
        tells: bool,
    ) -> Result<(), ArchiveError> {
        for SuspiciousPattern { kind, agent: no, number, figure } in found {
            let agent = match self.agents.id(no) {
                Some(agent) => agent.clone(),
                // The evidence against a deleted guest is not recorded.
                None if self.core.level.deletes_removed_guests() => continue,
                None => {
                    let reason = format!("{proposal} has a ballot of agent {no:?}, who is unknown");
                    return Err(ArchiveError { reason });
                }
            };
            let evidence = EvidenceRecord {
                kind,
                round,
                ballot: VoteId { proposal, number },
                excludes: false,
                figure,
                other: None,
                time: tx.time,
            };
            tx.put_unread((proposal, &agent, round, kind), &evidence);
            if tells {
                let found = EventKind::EvidenceFound { proposal, agent, kind };
                self.add_event(tx, found);
            }
        }
        Ok(())
    }

    /// Finds suspicious patterns in the ballots of a round, together with earlier ballots of the same agents. They are
    /// sorted by kind and agent.
    fn suspicious_patterns(&self, contested: bool, ballots: &[Answered]) -> Vec<SuspiciousPattern> {
        let mut found = Vec::new();
        let mut words = Vec::new();
        let mut answers = Vec::new();
        for answered in ballots {
            let ballot = (answered.agent, answered.number);
            words.extend(answered.words.map(|text| (text, ballot)));
            let Some(choice) = answered.choice else {
                continue;
            };
            let habits = self.conduct.with_answer(answered.agent, choice, contested);
            let same = habits.same_ballots;
            if same >= HABIT_BALLOTS {
                found.push(SuspiciousPattern::of(EvidenceKind::AlwaysTheSame, ballot, same));
            }
            answers.extend(habits.newest.map(|newest| (newest, ballot)));
        }
        shared(words, 3, EvidenceKind::SharedJustification, &mut found);
        shared(answers, 2, EvidenceKind::Lockstep, &mut found);
        found.sort_unstable();
        found
    }
}

impl Transaction<'_> {
    /// Reads a ballot that must exist.
    pub(crate) fn ballot(&self, vote: VoteId) -> Result<BallotRecord, ArchiveError> {
        self.read::<BallotRecord>(vote)?
            .ok_or_else(|| ArchiveError { reason: format!("{vote} was counted but is not on disk") })
    }

    /// Returns the evidence that affects the result of a round, in the order of the agents' keys.
    pub(crate) fn round_evidence(
        &self,
        no: ProposalNo,
        round: u32,
    ) -> Result<Vec<(AgentId, EvidenceRecord)>, ArchiveError> {
        let prefix = key::proposal(no);
        let mut evidence = Vec::new();
        for (found, value) in self.rows(Table::Evidence, &prefix, &prefix)? {
            let agent = key::evidence_agent(&found).and_then(|agent| agent.parse().ok());
            let agent = agent.ok_or_else(|| ArchiveError {
                reason: format!("{no} has evidence under a key of {} bytes", found.len()),
            })?;
            let piece = EvidenceRecord::decode(&value)?;
            if piece.round == round && !piece.kind.is_for_review() {
                evidence.push((agent, piece));
            }
        }
        Ok(evidence)
    }

    /// Returns the agents with penalising evidence in a round, each once. If the answers of the round stay hidden,
    /// evidence about them does not count.
    pub(crate) fn penalised(
        &self,
        no: ProposalNo,
        round: u32,
        ignores_answers: bool,
    ) -> Result<Vec<AgentId>, ArchiveError> {
        let mut agents: Vec<AgentId> = self
            .round_evidence(no, round)?
            .into_iter()
            .filter(|(_, piece)| piece.kind.penalises())
            .filter(|(_, piece)| !(ignores_answers && piece.kind.is_about_answer()))
            .map(|(agent, _)| agent)
            .collect();
        agents.dedup();
        Ok(agents)
    }

    fn evidence_against(&self, no: ProposalNo, agent: &AgentId) -> Result<bool, ArchiveError> {
        let prefix = key::evidence_of(no, agent);
        let rows = self.rows(Table::Evidence, &prefix, &prefix)?;
        for value in rows.values() {
            if !EvidenceRecord::decode(value)?.kind.is_for_review() {
                return Ok(true);
            }
        }
        Ok(false)
    }
}
