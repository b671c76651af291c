//! The life cycle of a proposal: all possible changes of its status.
//!
//! The ledger panics, also in release builds, if a proposal changes its status in a way that [`TRANSITIONS`] does not
//! list, since the replica would diverge from the others.

use std::fmt::Write as _;

use aegis_words::words;
use serde::{Deserialize, Serialize};

words! {
    /// A proposal's status.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum Status {
        /// Submitted, but voting has not opened.
        Draft = "draft",
        /// Open for comments, but voting has not opened.
        Review = "review",
        Voting = "voting",
        /// Voting stopped because too many ballots were flagged as suspicious.
        Halted = "halted",
        /// The arbiter has to decide.
        Escalated = "escalated",
        /// Voting closed, and the proposal was approved.
        Approved = "approved",
        /// Voting closed, and the proposal was rejected.
        Rejected = "rejected",
        /// Voting closed without a quorum.
        NoQuorum = "no_quorum",
        /// Voting closed, and neither side reached the threshold.
        NoConsensus = "no_consensus",
        /// The deadline passed before voting opened.
        Expired = "expired",
        Cancelled = "cancelled",
        /// Approved, but electors have appealed.
        Appealed = "appealed",
        /// The approval is final, and the decision can be carried out.
        Implementation = "implementation",
        /// Carried out, but electors can still appeal.
        Executed = "executed",
        /// Carried out, and waiting for a report on the results.
        Monitoring = "monitoring",
        /// A report on the results was given. This is the end.
        Closed = "closed",
    }
}

impl Status {
    /// Returns true until voting has closed or the proposal was cancelled.
    pub const fn is_active(self) -> bool {
        match self {
            Self::Draft | Self::Review | Self::Voting => true,
            Self::Halted
            | Self::Escalated
            | Self::Approved
            | Self::Rejected
            | Self::NoQuorum
            | Self::NoConsensus
            | Self::Expired
            | Self::Cancelled
            | Self::Appealed
            | Self::Implementation
            | Self::Executed
            | Self::Monitoring
            | Self::Closed => false,
        }
    }

    /// Returns true if [`TRANSITIONS`] has a transition from this status to `to`.
    pub(crate) fn leads_to(self, to: Self) -> bool {
        TRANSITIONS.iter().any(|step| (step.from, step.to) == (self, to))
    }

    /// Returns true if the proposal has reached its end. Only a repetition of the vote can still change the status.
    pub fn is_final(self) -> bool {
        let mut steps = TRANSITIONS.iter().filter(|step| step.from == self);
        steps.all(|step| matches!(step.cause, Cause::Contested | Cause::NextRound | Cause::HeldAnew | Cause::Doubt))
    }
}

/// The cause of a transition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// The author or an administrator opens the proposal for comments.
    Review,
    /// The author or an administrator opens voting, the proposal was submitted with `open`, or the opening time that
    /// the author set has come.
    Open,
    /// The author or an administrator cancels the proposal.
    Cancel,
    /// The deadline passes before voting opens, or voting cannot open at the time that the author set.
    Deadline,
    /// Voting closes; the count determines the new status.
    Closing,
    /// A round misses its quorum or threshold, and the proposal has another round.
    NextRound,
    /// The committee certifies that the closing omits ballots.
    Contested,
    /// An administrator has a halted proposal voted on again.
    Resume,
    /// The arbiter decides.
    Ruling,
    /// The arbiter does not decide in time.
    Silence,
    Appeal,
    /// The appeal window ends without an appeal.
    Unappealed,
    /// The reviewers dismiss an appeal while other electors can still appeal.
    Dismissed,
    /// The reviewers uphold the decision, or do not decide in time.
    Upheld,
    /// The reviewers have the proposal voted on again.
    Revote,
    /// The decision is carried out.
    Execution,
    /// The appeal window of a decision that was carried out ends.
    Final,
    /// A report on the results is given.
    Report,
    /// The round opened while the cluster's clocks were ahead, or before there was a committee, and is repeated.
    HeldAnew,
    /// The committee certifies that the closing of an approval omits ballots, or a meeting cannot repeat a contested vote.
    Doubt,
    /// Too few approvals are still valid, because approvers have left or revoked their keys.
    Lapse,
    /// An approval that was given, or an approved request to a signer, is cancelled before it is used.
    Withdrawal,
}

impl Cause {
    /// A description for people, which the documentation shows.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Review => "the draft is opened for comments (`review`)",
            Self::Open => "voting is opened (`open`), or begins at the planned time",
            Self::Cancel => "the proposal is cancelled (`cancel`)",
            Self::Deadline => "voting was not opened before the deadline, or could not open at the planned time",
            Self::Closing => "voting ends with this outcome",
            Self::NextRound => "the round missed its quorum or threshold, and the next round begins",
            Self::Contested => "ballots were missing from the count, so the electors vote again",
            Self::Resume => "an administrator starts the vote again (`resume`)",
            Self::Ruling => "the arbiter decides (`rule`)",
            Self::Silence => "the arbiter does not decide within the review period",
            Self::Appeal => "an elector appeals (`appeal`)",
            Self::Unappealed => "the appeal window ends without an appeal",
            Self::Dismissed => {
                "the appeal is dismissed, and others can still appeal (`executed` if the decision was already carried out)"
            }
            Self::Upheld => {
                "the appeal is dismissed after the appeal window, or not decided in time (`monitoring` if the decision was already carried out)"
            }
            Self::Revote => "the appeal succeeds, and the electors vote again",
            Self::Execution => "the decision is carried out, after the implementation delay",
            Self::Final => "the decision was carried out and can no longer be appealed",
            Self::Report => "somebody reports whether the decision had the intended effect (`report_effect`)",
            Self::HeldAnew => {
                "the vote is repeated, because it began while clocks were wrong or before there was a committee"
            }
            Self::Doubt => "ballots were missing from the count of an approval, or of a vote whose meeting is over",
            Self::Lapse => "too many approvers have left or revoked their keys",
            Self::Withdrawal => "an approval or a request to a signer is cancelled before it is used (`cancel`)",
        }
    }
}

/// A possible change of a proposal's status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transition {
    pub from: Status,
    pub cause: Cause,
    pub to: Status,
}

const fn step(from: Status, cause: Cause, to: Status) -> Transition {
    Transition { from, cause, to }
}

pub const TRANSITIONS: &[Transition] = &[
    step(Status::Draft, Cause::Review, Status::Review),
    step(Status::Draft, Cause::Open, Status::Voting),
    step(Status::Draft, Cause::Cancel, Status::Cancelled),
    step(Status::Draft, Cause::Deadline, Status::Expired),
    step(Status::Review, Cause::Open, Status::Voting),
    step(Status::Review, Cause::Cancel, Status::Cancelled),
    step(Status::Review, Cause::Deadline, Status::Expired),
    step(Status::Voting, Cause::Closing, Status::Approved),
    step(Status::Voting, Cause::Closing, Status::Rejected),
    step(Status::Voting, Cause::Closing, Status::NoQuorum),
    step(Status::Voting, Cause::Closing, Status::NoConsensus),
    step(Status::Voting, Cause::Closing, Status::Escalated),
    step(Status::Voting, Cause::Closing, Status::Halted),
    step(Status::Voting, Cause::Cancel, Status::Cancelled),
    step(Status::Voting, Cause::Lapse, Status::Cancelled),
    step(Status::Cancelled, Cause::HeldAnew, Status::Voting),
    step(Status::Halted, Cause::Resume, Status::Voting),
    step(Status::Halted, Cause::Cancel, Status::Cancelled),
    step(Status::Halted, Cause::Contested, Status::Voting),
    step(Status::Escalated, Cause::Ruling, Status::Approved),
    step(Status::Escalated, Cause::Ruling, Status::Rejected),
    step(Status::Escalated, Cause::Silence, Status::NoConsensus),
    step(Status::Escalated, Cause::Contested, Status::Voting),
    step(Status::NoQuorum, Cause::NextRound, Status::Voting),
    step(Status::NoQuorum, Cause::Contested, Status::Voting),
    step(Status::NoConsensus, Cause::NextRound, Status::Voting),
    step(Status::NoConsensus, Cause::Contested, Status::Voting),
    step(Status::Rejected, Cause::Contested, Status::Voting),
    step(Status::Approved, Cause::Contested, Status::Voting),
    step(Status::Approved, Cause::Doubt, Status::Cancelled),
    step(Status::Approved, Cause::Withdrawal, Status::Cancelled),
    step(Status::Appealed, Cause::Withdrawal, Status::Cancelled),
    step(Status::Rejected, Cause::Doubt, Status::Cancelled),
    step(Status::NoQuorum, Cause::Doubt, Status::Cancelled),
    step(Status::NoConsensus, Cause::Doubt, Status::Cancelled),
    step(Status::Approved, Cause::Appeal, Status::Appealed),
    step(Status::Approved, Cause::Unappealed, Status::Implementation),
    step(Status::Approved, Cause::Execution, Status::Executed),
    step(Status::Appealed, Cause::Dismissed, Status::Approved),
    step(Status::Appealed, Cause::Dismissed, Status::Executed),
    step(Status::Appealed, Cause::Upheld, Status::Implementation),
    step(Status::Appealed, Cause::Upheld, Status::Monitoring),
    step(Status::Appealed, Cause::Revote, Status::Voting),
    step(Status::Implementation, Cause::Execution, Status::Executed),
    step(Status::Implementation, Cause::Withdrawal, Status::Cancelled),
    step(Status::Executed, Cause::Appeal, Status::Appealed),
    step(Status::Executed, Cause::Final, Status::Monitoring),
    step(Status::Monitoring, Cause::Report, Status::Closed),
];

/// [`TRANSITIONS`] as the Markdown table in the documentation.
pub fn to_markdown() -> String {
    let mut text = "| from | to | when |\n| --- | --- | --- |\n".to_owned();
    for step in TRANSITIONS {
        let (from, to, cause) = (step.from.as_str(), step.to.as_str(), step.cause.as_str());
        writeln!(text, "| `{from}` | `{to}` | {cause} |").expect("writing to a string cannot fail");
    }
    text
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn every_status_can_be_reached_and_the_final_ones_are_known() {
        let mut reached = BTreeSet::from([Status::Draft]);
        loop {
            let before = reached.len();
            let steps = TRANSITIONS.iter().filter(|step| reached.contains(&step.from));
            let next: Vec<_> = steps.map(|step| step.to).collect();
            reached.extend(next);
            if reached.len() == before {
                break;
            }
        }
        assert_eq!(reached, Status::ALL.into());
        let ends = Status::ALL.into_iter().filter(|status| status.is_final());
        assert_eq!(
            ends.collect::<Vec<_>>(),
            [
                Status::Rejected,
                Status::NoQuorum,
                Status::NoConsensus,
                Status::Expired,
                Status::Cancelled,
                Status::Closed
            ]
        );
    }

    #[test]
    fn each_transition_is_listed_once() {
        for (index, step) in TRANSITIONS.iter().enumerate() {
            assert!(!TRANSITIONS[..index].contains(step), "{step:?}");
            assert_ne!(step.from, step.to);
        }
    }
}
