//! The result of a recount, and the comparison with a statement.

use aegis_crypto::Digest;
use aegis_crypto::secret::Ciphertexts;

use super::{RecountError, RecountTerms, compare};
use crate::documents::Document;
use crate::memory::OutstandingVotes;
use crate::results::{FullResult, RoundResult};
use crate::tables::{FrozenTerms, INCLUSION_GRACE_MS, Safeguards, Statement, Tally, VotingTerms};
use crate::types::{EarlyClose, OptionId, Outcome, SafeguardEdition};

/// The result of a recount.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recounted {
    pub(super) counted: RoundResult,
    /// RFC 6962 root over the ballots.
    pub ballots_root: Digest,
    /// The number of ballots.
    pub ballots_count: u64,
    /// Digest of the evidence.
    pub evidence: Digest,
    /// The electors who have not voted.
    pub outstanding: OutstandingVotes,
    /// Whether the policy lets the round close early with these ballots.
    pub(super) is_settled: bool,
    /// The sum of the encrypted ballots, if the vote is secret.
    pub(super) sums: Option<Ciphertexts>,
    /// The statement about the closing that sealed the round, if the ballots were decrypted.
    pub(super) sealed: Option<Box<Statement>>,
    /// The first contradiction between the terms and the log of their meeting.
    pub(super) meeting_fault: Option<RecountError>,
    pub terms: RecountTerms,
}

/// The reason why a round closed when it did.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timing {
    /// The deadline had passed, and also the time for ballots that were signed before it.
    Deadline,
    /// Like `Deadline`, for the end of a last call in a meeting.
    LastCall,
    /// All electors had voted.
    AllVoted,
    /// No further ballot could change the outcome.
    Settled,
    /// A standing vote had been passing for its whole hold, which the signed data do not prove.
    Held,
    /// The policy lets `tally` close voting at any time.
    Tally,
    /// The remaining electors could no longer vote or were overruled, which the signed data do not prove. Contains their number.
    OthersGone(u64),
    /// Somebody cancelled the proposal, or the arbiter decided or did not decide in time. The ballots do not determine
    /// when that happens.
    ByHand,
}

impl Recounted {
    /// The final tally.
    pub const fn tally(&self) -> &Tally {
        &self.counted.tally
    }

    pub const fn result(&self) -> &FullResult {
        &self.counted.result
    }

    /// Returns the result that a statement should name. A round that was counted before its cancellation keeps its result.
    pub fn result_for(&self, statement: &Statement) -> FullResult {
        if statement.outcome == Outcome::Cancelled && statement.result != self.result().digest() {
            self.counted.cancelled(&self.terms.frozen)
        } else {
            self.result().clone()
        }
    }

    /// The outcome that follows from the ballots.
    pub const fn outcome(&self) -> Outcome {
        self.counted.outcome
    }

    /// The winning option, if there is one.
    pub const fn winner(&self) -> Option<&OptionId> {
        self.counted.winner.as_ref()
    }

    /// Returns true if the round is approved, and would not be with the newest safeguards.
    pub fn lacks_support(&self, document: &Document) -> bool {
        let frozen = &self.terms.frozen;
        let frozen =
            FrozenTerms { safeguards: Safeguards::of(document, frozen, SafeguardEdition::LATEST), ..frozen.clone() };
        let rules = frozen.rules(self.terms.round_of_series);
        self.outcome() == Outcome::Approved
            && self.counted.support.decide(Outcome::Approved, &rules) != Outcome::Approved
    }

    /// Returns true if another round automatically follows a closing with this outcome.
    pub fn is_followed(&self, outcome: Outcome) -> bool {
        let rules = self.terms.frozen.rules(self.terms.round_of_series);
        outcome.is_followed(&rules)
    }

    /// Returns true if the statement's outcome is the result of arbitration: the arbiter decided, or did not decide in
    /// time.
    fn is_arbitrated(&self, statement: &Statement) -> bool {
        let is_ruled = match statement.outcome {
            Outcome::Approved | Outcome::Rejected => statement.ruling.is_some(),
            Outcome::NoConsensus => statement.ruling.is_none(),
            Outcome::NoQuorum
            | Outcome::Expired
            | Outcome::Cancelled
            | Outcome::Contested
            | Outcome::Escalated
            | Outcome::Halted
            | Outcome::Sealed => false,
        };
        self.outcome() == Outcome::Escalated && statement.supersedes.is_some() && is_ruled
    }

    /// Returns true if the outcome cannot follow from the ballots.
    fn is_by_hand(&self, statement: &Statement) -> bool {
        statement.outcome == Outcome::Cancelled || self.is_arbitrated(statement)
    }

    /// Returns the outcome that the statement should contain.
    fn expected(&self, statement: &Statement) -> Outcome {
        if statement.outcome == Outcome::Contested || self.is_by_hand(statement) {
            statement.outcome
        } else {
            self.outcome()
        }
    }

    /// Returns the reason why the round closed at the time in the statement.
    /// Returns [`RecountError::Statement`] if the round could not have closed then.
    pub fn timing(&self, statement: &Statement) -> Result<Timing, RecountError> {
        let frozen = &self.terms.frozen;
        let last = frozen.ends().plus_ms(INCLUSION_GRACE_MS);
        if self.is_by_hand(statement) {
            return Ok(Timing::ByHand);
        }
        // The voting on a secret vote ends when the round is sealed.
        let statement = self.sealed.as_deref().unwrap_or(statement);
        let tally_closes = frozen.policy.tally_closes && frozen.joint_key.is_none();
        if statement.closed_at > last {
            return Ok(frozen.last_call().map_or(Timing::Deadline, |_| Timing::LastCall));
        }
        let closes_early = frozen.policy.early_close != EarlyClose::Never;
        let is_contestable = statement.outcome != Outcome::Contested || frozen.last_counts();
        let may_close = match frozen.counting.hold_s {
            Some(hold_s) => {
                let held = frozen.hold_ends(frozen.opened_at, hold_s, self.terms.is_second);
                let earliest = held.plus_ms(INCLUSION_GRACE_MS);
                closes_early && self.outcome() == Outcome::Approved && statement.closed_at > earliest
            }
            None => closes_early || tally_closes,
        };
        if !is_contestable || !may_close {
            return Err(RecountError::Statement {
                field: "closed_at",
                stated: statement.closed_at.rfc3339(),
                recounted: format!("after {}", last.rfc3339()),
            });
        }
        Ok(match self.outstanding.heads {
            _ if frozen.is_standing() => Timing::Held,
            _ if tally_closes => Timing::Tally,
            0 => Timing::AllVoted,
            _ if self.is_settled => Timing::Settled,
            others => Timing::OthersGone(others),
        })
    }

    /// Compares the statement with the terms, the ballots and the result.
    /// Returns [`RecountError::Statement`] with the first field that differs.
    pub fn check(&self, statement: &Statement) -> Result<(), RecountError> {
        // A cancellation decides nothing, and it ends the votes of a meeting that the committee cannot check.
        if let Some(fault) = self.meeting_fault.clone().filter(|_| statement.outcome != Outcome::Cancelled) {
            return Err(fault);
        }
        let terms = &self.terms;
        let frozen = &terms.frozen;
        let voting = statement.voting.as_ref();
        let stated = |of: fn(&VotingTerms) -> String| voting.map_or_else(absent, of);
        let outcome = self.expected(statement);
        let can_be_appealed = outcome == Outcome::Approved && !terms.is_second;
        let appeal_window_s = if can_be_appealed { frozen.policy.appeal_window_s } else { 0 };
        let final_after = statement.closed_at.plus_s(appeal_window_s);
        let follows = outcome != Outcome::Contested && self.is_followed(outcome);
        let next_round = follows.then(|| terms.round.saturating_add(1));
        let number = |round: Option<u32>| round.map_or_else(absent, |round| round.to_string());
        let ruling = statement.ruling.filter(|_| self.is_arbitrated(statement));
        let is_first = terms.round == 1 && !self.is_by_hand(statement);
        let supersedes = match &self.sealed {
            Some(sealed) if !self.is_by_hand(statement) => Some(sealed.ordinal),
            _ => statement.supersedes.filter(|_| !is_first),
        };
        let result = self.result_for(statement).digest();
        compare(
            [
                ("cluster", statement.cluster.to_string(), terms.cluster.to_string()),
                ("proposal", statement.proposal.to_string(), terms.proposal.to_string()),
                ("proposal_digest", statement.proposal_digest.to_string(), terms.proposal_digest.to_string()),
                ("round", statement.round.to_string(), terms.round.to_string()),
                ("voting.digest", stated(|voting| voting.digest.to_string()), frozen.voting_digest.to_string()),
                (
                    "voting.electorate_root",
                    stated(|voting| voting.electorate_root.to_string()),
                    frozen.electorate_root.to_string(),
                ),
                (
                    "voting.electorate_size",
                    stated(|voting| voting.electorate_size.to_string()),
                    frozen.electorate_size.to_string(),
                ),
                ("ballots_count", statement.ballots_count.to_string(), self.ballots_count.to_string()),
                ("ballots_root", statement.ballots_root.to_string(), self.ballots_root.to_string()),
                ("result", statement.result.to_string(), result.to_string()),
                ("evidence", statement.evidence.to_string(), self.evidence.to_string()),
                ("next_round", number(statement.next_round), number(next_round)),
                ("outcome", statement.outcome.as_str().to_owned(), outcome.as_str().to_owned()),
                (
                    "ruling",
                    statement.ruling.map_or_else(absent, |digest| digest.to_string()),
                    ruling.map_or_else(absent, |digest| digest.to_string()),
                ),
                (
                    "supersedes",
                    statement.supersedes.map_or_else(absent, |ordinal| ordinal.to_string()),
                    supersedes.map_or_else(absent, |ordinal| ordinal.to_string()),
                ),
                ("final_after", statement.final_after.0.to_string(), final_after.0.to_string()),
            ],
            |field, stated, recounted| RecountError::Statement { field, stated, recounted },
        )
    }
}

fn absent() -> String {
    "absent".to_owned()
}
