//! Enumerations that the rules use, such as voting methods, roles and outcomes.

use std::fmt;
use std::str::FromStr;

use aegis_crypto::json;
use aegis_words::words;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::types::{Choice, Name, Ratio, Status};

words! {
    /// A voting method: how ballots are counted. The order of the variants is part of the stored formats.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum Method {
        /// Approved if `for` reaches the threshold among `for` and `against`.
        SimpleMajority = "simple_majority",
        /// Counts like `SimpleMajority`, normally with a higher threshold.
        SuperMajority = "super_majority",
        /// Approved if every elector votes `for`.
        Unanimous = "unanimous",
        /// Ballots are weighted by their confidence. A side wins if it reaches the threshold among all ballots, abstentions
        /// included.
        ConfidenceWeighted = "confidence_weighted",
        /// A ballot counts as the square root of the credits spent on it. Decides between for and against, or between
        /// options if the proposal has some.
        Quadratic = "quadratic",
        /// The option with the most votes wins.
        Plurality = "plurality",
        /// Voters approve of any number of options. The option with the most approvals wins.
        Approval = "approval",
        /// Instant-runoff voting.
        RankedChoice = "ranked_choice",
        /// The option that beats every other option in pairwise comparisons wins (Schulze method).
        Condorcet = "condorcet",
        /// Divides a budget among options (method of equal shares).
        Budget = "budget",
    }
    unlisted {
        /// Approved once a fixed number of electors vote `for`, regardless of the others. Only approvals use it.
        KOfN = "k_of_n",
    }
}

/// Whether a voting method decides between options.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TakesOptions {
    /// The method decides between for and against.
    Never,
    /// The method can do both.
    Maybe,
    /// The proposal must have options.
    Always,
}

impl Method {
    /// The method's default threshold. `None` if the method does not compare the power of two sides.
    pub fn own_threshold(self) -> Option<Ratio> {
        match self {
            // Because a tie rejects, a threshold of one half means more than half.
            Self::SimpleMajority | Self::Quadratic => Some(Ratio::per_mille(500)),
            Self::SuperMajority => Ratio::new(2, 3).ok(),
            Self::Unanimous
            | Self::ConfidenceWeighted
            | Self::Plurality
            | Self::Approval
            | Self::RankedChoice
            | Self::Condorcet
            | Self::Budget
            | Self::KOfN => None,
        }
    }

    pub const fn takes_options(self) -> TakesOptions {
        match self {
            Self::SimpleMajority | Self::SuperMajority | Self::Unanimous | Self::ConfidenceWeighted | Self::KOfN => {
                TakesOptions::Never
            }
            Self::Quadratic => TakesOptions::Maybe,
            Self::Plurality | Self::Approval | Self::RankedChoice | Self::Condorcet | Self::Budget => {
                TakesOptions::Always
            }
        }
    }
}

/// What happens if `for` and `against` are equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Tie {
    /// The proposal is rejected.
    Reject,
    /// The proposal is approved if it reaches the threshold.
    Approve,
}

/// Whether voting can end before its deadline.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum EarlyClose {
    /// Voting ends at its deadline.
    Never,
    /// Voting ends when everybody who can still vote has voted.
    AllVoted,
    /// Voting ends when no further ballot can change the outcome.
    Settled,
}

words! {
    /// A policy for each category.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum RuleSet {
        /// A week of voting, three days for appeals, and a day of delay.
        People = "people",
        /// Votes of five minutes that end when they are settled, with no appeal and no delay.
        Services = "services",
    }
}

impl RuleSet {
    pub fn policy_name(self, category: Category) -> Name {
        match self {
            Self::People => category.first_policy(),
            Self::Services => format!("services-{}", category.as_str()).parse().expect("the name is valid"),
        }
    }
}

words! {
    /// The source of voting power. The power of each elector is fixed when voting opens.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum PowerSource {
        /// Every elector has 1.
        Equal = "equal",
        /// The weight with which the agent is registered.
        Weight = "weight",
        /// The agent's reputation, from 0 to 1.
        Reputation = "reputation",
        /// A figure from 0 to 1 that follows the reports of oracles. After the first report, small differences are ignored,
        /// and each report changes the figure by at most 0.1.
        Metrics = "metrics",
        /// The agent's stake, as reported by oracles.
        Stake = "stake",
        /// The power that the agent's [record](crate::TrackRecord) gives.
        Record = "record",
    }
}

words! {
    /// The importance of a proposal. It determines the policy. Ordered from lowest to highest.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum Category {
        Standard = "standard",
        /// Changes of configuration and policies.
        Significant = "significant",
        /// Irreversible decisions.
        Critical = "critical",
        /// Emergency actions, which are decided within a day.
        Emergency = "emergency",
    }
}

impl Category {
    /// The name of the policy that a new cluster uses for this category.
    pub(crate) fn first_policy(self) -> Name {
        self.as_str().parse().expect("a category's name is valid")
    }
}

words! {
    /// The type of a proposal, which says what the decision changes.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum ProposalType {
        ConfigurationChange = "configuration_change",
        /// Installs policies.
        PolicyUpdate = "policy_update",
        ModuleManagement = "module_management",
        /// Changes an agent's standing at once, for example to suspend it.
        EmergencyAction = "emergency_action",
        /// Any other decision. It changes nothing in the ledger.
        Decision = "decision",
        /// Permits one action, once.
        Approval = "approval",
    }
}

words! {
    /// Why texts are erased. Orders are kept for ever, so they contain no text of their own.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum ErasureGround {
        /// Somebody asked for it, usually the author.
        #[default]
        Request = "request",
        /// The text must not be published.
        Unlawful = "unlawful",
        /// The text was published by mistake.
        Mistake = "mistake",
        /// A retention rule applies.
        Retention = "retention",
    }
}

words! {
    /// An agent's role in its space. Each role includes the rights of the roles before it.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum Role {
        /// Can only read.
        Reader = "reader",
        /// Can propose, vote, delegate and appeal.
        #[default]
        Member = "member",
        /// Can also open, cancel and otherwise advance other agents' proposals, and register members.
        Manager = "manager",
        /// Can also remove members, assign roles, issue tokens, and choose the space's policies.
        Owner = "owner",
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a role is `reader`, `member`, `manager` or `owner`")]
pub struct RoleError;

impl FromStr for Role {
    type Err = RoleError;

    fn from_str(text: &str) -> Result<Self, RoleError> {
        Self::from_word(text).ok_or(RoleError)
    }
}

words! {
    /// An agent's standing: whether it can vote and propose.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum Standing {
        /// Can vote and propose.
        Active = "active",
        /// Was removed from the cluster, permanently.
        Removed = "removed",
        /// Can vote but not propose, until a decision releases it.
        Restricted = "restricted",
        /// Can neither vote nor propose, until a decision releases it.
        Quarantined = "quarantined",
        /// Like `Quarantined`, and the case waits for arbitration.
        Escalated = "escalated",
        /// Was excluded by a decision, permanently.
        Terminated = "terminated",
    }
}

impl Standing {
    pub const fn may_vote(self) -> bool {
        match self {
            Self::Active | Self::Restricted => true,
            Self::Removed | Self::Quarantined | Self::Escalated | Self::Terminated => false,
        }
    }

    pub const fn may_propose(self) -> bool {
        match self {
            Self::Active => true,
            Self::Removed | Self::Restricted | Self::Quarantined | Self::Escalated | Self::Terminated => false,
        }
    }

    /// Returns true if the agent has lost rights, and a decision can give them back.
    pub(crate) const fn is_suspension(self) -> bool {
        match self {
            Self::Restricted | Self::Quarantined | Self::Escalated => true,
            Self::Active | Self::Removed | Self::Terminated => false,
        }
    }

    /// Returns true if no decision can make the agent active again.
    pub const fn is_final(self) -> bool {
        match self {
            Self::Removed | Self::Terminated => true,
            Self::Active | Self::Restricted | Self::Quarantined | Self::Escalated => false,
        }
    }
}

words! {
    /// A kind of suspicious conduct. The order of the variants is part of the stored formats.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    #[repr(u8)]
    pub enum EvidenceKind {
        /// The agent signed two ballots with different content in the same round.
        Equivocation = "equivocation",
        /// The confidence is exactly 0 or 1, with hardly any justification.
        ExtremeConfidence = "extreme_confidence",
        /// There is hardly any justification.
        ThinJustification = "thin_justification",
        /// The agent's behaviour score is below the policy's threshold.
        LowReputation = "low_reputation",
        /// An analyser reported the ballot.
        Analysed = "analysed",
        /// The agent gives the same answer in every ballot.
        AlwaysTheSame = "always_the_same",
        /// Several agents gave the same justification.
        SharedJustification = "shared_justification",
        /// The agent voted like another agent on every contested proposal.
        Lockstep = "lockstep",
    }
}

impl EvidenceKind {
    /// Returns true if this evidence lowers the agent's reputation.
    pub(crate) const fn penalises(self) -> bool {
        match self {
            Self::Equivocation | Self::ExtremeConfidence | Self::ThinJustification => true,
            Self::LowReputation | Self::Analysed | Self::AlwaysTheSame | Self::SharedJustification | Self::Lockstep => {
                false
            }
        }
    }

    /// Returns true if this evidence says something about the voter's answer, confidence or justification.
    pub(crate) const fn is_about_answer(self) -> bool {
        match self {
            Self::Equivocation | Self::LowReputation => false,
            Self::ExtremeConfidence
            | Self::ThinJustification
            | Self::Analysed
            | Self::AlwaysTheSame
            | Self::SharedJustification
            | Self::Lockstep => true,
        }
    }

    /// Returns true if this evidence is only shown to people and has no automatic effect.
    pub const fn is_for_review(self) -> bool {
        match self {
            Self::AlwaysTheSame | Self::SharedJustification | Self::Lockstep => true,
            Self::Equivocation
            | Self::ExtremeConfidence
            | Self::ThinJustification
            | Self::LowReputation
            | Self::Analysed => false,
        }
    }
}

words! {
    /// How a round of voting, or the proposal itself, ended.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum Outcome {
        /// The quorum and the threshold were reached.
        Approved = "approved",
        /// The quorum was reached, but not the threshold.
        Rejected = "rejected",
        NoQuorum = "no_quorum",
        /// The deadline passed before voting opened.
        Expired = "expired",
        Cancelled = "cancelled",
        /// The committee found that the closing omits ballots. The electors vote again.
        Contested = "contested",
        /// Neither side reached the threshold.
        NoConsensus = "no_consensus",
        /// Neither side reached the threshold, and the policy's arbiter decides.
        Escalated = "escalated",
        /// Too many ballots were flagged as suspicious. An administrator must look into it.
        Halted = "halted",
    }
    unlisted {
        /// The quorum of a secret vote was reached, and the ballots can be decrypted. This is never the result of a vote,
        /// since another closing follows.
        Sealed = "sealed",
    }
}

impl Outcome {
    /// The status of a proposal whose current round has this outcome.
    pub const fn status(self) -> Status {
        match self {
            Self::Approved => Status::Approved,
            Self::Rejected => Status::Rejected,
            Self::NoQuorum => Status::NoQuorum,
            Self::Expired => Status::Expired,
            Self::Cancelled => Status::Cancelled,
            Self::Contested | Self::Sealed => Status::Voting,
            Self::NoConsensus => Status::NoConsensus,
            Self::Escalated => Status::Escalated,
            Self::Halted => Status::Halted,
        }
    }
}

/// The votes that a delegation covers. Ordered from the narrowest scope to the widest.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum DelegationScope {
    /// Votes on proposals of one type.
    Type(ProposalType),
    /// Votes on proposals of one category.
    Category(Category),
    /// All votes.
    #[default]
    All,
}

impl DelegationScope {
    pub fn every() -> impl Iterator<Item = Self> {
        let types = ProposalType::ALL.map(Self::Type);
        let categories = Category::ALL.map(Self::Category);
        types.into_iter().chain(categories).chain([Self::All])
    }
}

impl fmt::Display for DelegationScope {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Type(kind) => write!(f, "type:{}", kind.as_str()),
            Self::Category(category) => write!(f, "category:{}", category.as_str()),
            Self::All => f.write_str("all"),
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a scope is `all`, `category:standard` or `type:decision`, for example")]
pub struct ScopeError;

impl FromStr for DelegationScope {
    type Err = ScopeError;

    fn from_str(text: &str) -> Result<Self, ScopeError> {
        let mut scopes = Self::every();
        scopes.find(|scope| scope.to_string() == text).ok_or(ScopeError)
    }
}

impl Serialize for DelegationScope {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for DelegationScope {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        text.parse().map_err(json::refuse)
    }
}

/// The side that won, if the outcome is a plain approval or rejection.
pub(crate) const fn right_side(outcome: Outcome) -> Option<Choice> {
    match outcome {
        Outcome::Approved => Some(Choice::For),
        Outcome::Rejected => Some(Choice::Against),
        Outcome::NoQuorum
        | Outcome::Expired
        | Outcome::Cancelled
        | Outcome::Contested
        | Outcome::NoConsensus
        | Outcome::Escalated
        | Outcome::Halted
        | Outcome::Sealed => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_scope_has_exactly_one_text_form() {
        for scope in DelegationScope::every() {
            assert_eq!(scope.to_string().parse(), Ok(scope));
        }
        for text in ["", "All", "type:", "type:other", "category:decision"] {
            assert_eq!(text.parse::<DelegationScope>(), Err(ScopeError), "{text}");
        }
    }
}

/// Why another round begins. The order of the variants is part of the stored formats.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum RoundCause {
    /// The previous round reached no decision.
    Next,
    /// The previous round was contested or halted, and is repeated. The repetition does not count towards the policy's
    /// maximum.
    Replacement,
    /// Reviewers of an appeal have the proposal voted on again. A new series of rounds begins.
    Appeal,
}
