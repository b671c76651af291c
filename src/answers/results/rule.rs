//! All that a vote needs to pass, in each of its rounds. Every sentence about the rules of a vote comes from this value.

use aegis_ledger::{FrozenTerms, Method, PowerSource};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::VoteRequirement;
use crate::values::Extensible;

/// What a vote needs to pass, in each of its rounds.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct VoteRule {
    /// The voting method.
    #[schema(value_type = String)]
    pub method: Extensible<Method>,
    /// Whether the electors can have different voting power.
    pub weighted: bool,
    /// Whether the voting power follows from how often each elector was right.
    #[serde(default)]
    #[schema(required = true)]
    pub by_record: bool,
    /// The maximum total cost of the winning options. Absent unless the method is `budget`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub budget: Option<u64>,
    /// The greatest number of rounds.
    pub rounds: u32,
    /// The share that `for` needs from the first round on. Absent in approvals and in votes on options.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub requirement: Option<VoteRequirement>,
    /// The round from which more votes for than against are also enough. Absent if the vote has no such round.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lead_wins_from_round: Option<u32>,
    /// The number of electors who must vote, or of the approvers who must approve.
    pub quorum: u64,
    /// Whether abstentions count for the quorum.
    pub abstain_counts_quorum: bool,
    /// Whether most of the policy's trusted agents must vote for it too.
    pub needs_trusted: bool,
    /// The number of own ballots for a suspension with which the ballot of its target does not count against it. Absent
    /// in other votes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub overrules_target_with: Option<u64>,
    /// Absent unless the vote is short, its author has chosen its method or options, or delegations do not count.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub support: Option<NeededSupport>,
}

/// The supporters that a vote needs. A supporter votes `for`, or for an option, and counts once.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct NeededSupport {
    /// With this many supporters, the requirement and the quorum alone decide.
    pub supporters: u64,
    /// Whether votes through a delegate do not count as support.
    pub own_ballots: bool,
    /// Whether fewer supporters give `no_quorum` if missing ballots could change the outcome.
    pub short: bool,
    /// Whether fewer supporters give `rejected` if they have more opponents. With options, opponents abstain.
    pub authors_method: bool,
    /// Whether they also give `rejected` if they have as many opponents.
    #[serde(default)]
    #[schema(required = true)]
    pub needs_lead: bool,
    /// Whether the vote ignores delegations. Unless all their delegators vote themselves, it gives `no_quorum` with fewer
    /// supporters, and if the supporters do not outnumber the remaining delegators.
    #[serde(default)]
    #[schema(required = true)]
    pub ignores_delegations: bool,
}

/// The figures of a vote that has failed only because it has too few supporters.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct LackingSupport {
    /// The number of electors who count as supporters.
    pub supporters: u64,
    /// The number of electors who are against it, or who abstain from all options.
    pub opponents: u64,
    /// The number of supporters with which it would have passed.
    pub needed: u64,
}

impl From<aegis_ledger::SupportFigures> for LackingSupport {
    fn from(aegis_ledger::SupportFigures { supporters, opponents, needed }: aegis_ledger::SupportFigures) -> Self {
        Self { supporters, opponents, needed }
    }
}

impl From<&FrozenTerms> for VoteRule {
    fn from(frozen: &FrozenTerms) -> Self {
        let requirement = frozen.requirement(1);
        let (rule, ignores_delegations) = (frozen.support_rule(), frozen.ignores_delegations());
        let support =
            rule.filter(|it| it.supporters > 1 && (it.is_short || it.has_authors_method || ignores_delegations));
        Self {
            method: frozen.method.into(),
            weighted: frozen.power != PowerSource::Equal,
            by_record: frozen.power == PowerSource::Record,
            budget: Some(frozen.budget).filter(|budget| *budget > 0),
            rounds: frozen.max_rounds,
            requirement: requirement.map(Into::into),
            lead_wins_from_round: (2..=frozen.max_rounds).find(|round| frozen.requirement(*round) != requirement),
            quorum: frozen.quorum_required,
            abstain_counts_quorum: frozen.policy.abstain_counts_quorum,
            needs_trusted: frozen.critical && requirement.is_some() && !frozen.policy.trusted.is_empty(),
            overrules_target_with: rule.filter(|it| it.overrules_target).map(|it| it.supporters),
            support: support.map(|it| NeededSupport {
                supporters: it.supporters,
                own_ballots: it.own_ballots,
                short: it.is_short,
                authors_method: it.has_authors_method,
                needs_lead: it.has_authors_method && it.needs_lead,
                ignores_delegations,
            }),
        }
    }
}
