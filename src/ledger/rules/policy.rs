//! Policies: the rules of a vote, which are fixed when voting opens.
//!
//! A policy has a name and numbered versions, and each [category](Category) uses one policy. A policy is written as a
//! JSON object with the fields of [`Policy`]. Every cluster begins with [`Policy::initial`] for each category and the
//! presets [`Policy::safety`] and [`Policy::safety_critical`].

use aegis_crypto::{Digest, Hasher, canonicalize};
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};

use crate::refusals::{Reason, Refusal};
use crate::rules::ethics::EthicalRule;
use crate::types::{
    AgentId, Category, EarlyClose, Level, Method, Name, PowerSource, Ppb, Ratio, RuleSet, TakesOptions, Tie, decimal,
};

/// From this round on, the side with more power wins even if the threshold is missed.
pub const FALLBACK_ROUND: u32 = 4;
/// The shortest voting period a proposal may ask for, in seconds.
pub const VOTING_PERIOD_MIN_S: u64 = 1;
/// The longest voting period a proposal may ask for, in seconds: three years.
pub const VOTING_PERIOD_MAX_S: u64 = 3 * 366 * 86_400;
/// The maximum number of rounds that a policy may allow.
pub const ROUNDS_MAX: u32 = 20;
/// The maximum number of agents that a policy may name as reviewers, or as trusted.
pub const NAMED_MAX: usize = 100;
/// The smallest number of trusted agents that a policy may name, if it names any.
pub(crate) const TRUSTED_MIN: usize = 5;
/// The deepest nesting of a policy's document.
const DEPTH_MAX: u8 = 16;

/// One version of a named policy.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Policy<P = PowerSource> {
    pub name: Name,
    /// The version, from 1.
    pub version: u32,
    /// The method by which ballots are counted, unless the author may choose another and does.
    #[serde(deserialize_with = "method_of_policy")]
    pub method: Method,
    /// The share of votes that `for` must reach.
    pub threshold: Ratio,
    /// The share of electors who must vote, regardless of their voting power.
    pub quorum_minimum: Ratio,
    /// The number of electors who must vote, regardless of the share.
    pub quorum_heads_min: u64,
    /// Whether abstentions count towards the quorum.
    pub abstain_counts_quorum: bool,
    /// Whether abstentions count in the total of which `for` must reach the threshold.
    pub abstain_in_threshold: bool,
    pub tie: Tie,
    pub power: P,
    /// Credits of an elector for each unit of its registered weight, in quadratic voting.
    pub credits_per_weight: u32,
    /// How long voting lasts unless the proposal has its own period, in seconds.
    pub voting_period_s: u64,
    /// The shortest period that a proposal can set for a round, in seconds.
    pub voting_period_min_s: u64,
    /// The last reported consciousness level below which an agent may not vote.
    #[serde(with = "decimal")]
    pub awareness_floor: Ppb,
    /// The behaviour score below which a ballot is excluded from the tally; 0 excludes none.
    #[serde(with = "decimal")]
    pub reputation_threshold: Ppb,
    /// When voting ends early.
    pub early_close: EarlyClose,
    /// Whether a vote may be changed while its round lasts.
    pub vote_change: bool,
    /// Whether `tally` closes voting at any time.
    pub tally_closes: bool,
    /// The smallest electorate with which voting may open.
    pub min_participants: u64,
    /// The maximum number of rounds that a proposal can have.
    pub max_rounds: u32,
    /// The agent that decides if the last round finds no consensus.
    pub arbiter: Option<AgentId>,
    /// Whether voters' accuracy scores change only after the outcome was verified.
    pub accuracy_when_verified: bool,
    /// How long an approved decision may be appealed, in seconds.
    pub appeal_window_s: u64,
    /// How long a review or an arbitration may take, in seconds.
    pub review_period_s: u64,
    /// The agents that review appeals. Administrators may review appeals as well.
    pub reviewers: Vec<AgentId>,
    /// How long an approved decision waits after the appeal window before it can be carried out, in seconds.
    pub implementation_delay_s: u64,
    /// The maximum number of unclosed proposals that an agent may have.
    pub open_proposals_per_author: u64,
    /// The trusted agents. Only equivocation excludes their ballots, and a critical decision needs the votes of most of
    /// them.
    pub trusted: Vec<AgentId>,
    /// Rules by which proposals are refused when they are submitted.
    pub rules: Vec<EthicalRule>,
}

/// Reads a policy's method. The error for other methods keeps its old wording, since level 1 stores the sentence.
fn method_of_policy<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Method, D::Error> {
    const KNOWN: [&str; Method::ALL.len()] = [
        Method::SimpleMajority.as_str(),
        Method::SuperMajority.as_str(),
        Method::Unanimous.as_str(),
        Method::ConfidenceWeighted.as_str(),
        Method::Quadratic.as_str(),
        Method::Plurality.as_str(),
        Method::Approval.as_str(),
        Method::RankedChoice.as_str(),
        Method::Condorcet.as_str(),
        Method::Budget.as_str(),
    ];
    let method = Method::deserialize(deserializer)?;
    if method == Method::KOfN { Err(D::Error::unknown_variant(method.as_str(), &KNOWN)) } else { Ok(method) }
}

impl Policy {
    /// The rules of approvals, which are the same in every cluster and every space. No policy can make approvals easier
    /// to get.
    pub fn approval() -> Self {
        Self {
            name: "approval".parse().expect("the name is valid"),
            method: Method::Unanimous,
            quorum_minimum: Ratio::per_mille(1),
            voting_period_s: 1_800,
            early_close: EarlyClose::Settled,
            // An approver may change an approval to a refusal.
            vote_change: true,
            // A refusal must not lower the approver's reputation.
            accuracy_when_verified: true,
            appeal_window_s: 0,
            implementation_delay_s: 0,
            open_proposals_per_author: 10_000,
            ..Self::initial(Category::Standard)
        }
    }

    /// Returns true if abstentions count in the total of which `for` must reach the threshold, when `method` counts the
    /// votes.
    pub(crate) fn counts_abstentions(&self, method: Method) -> bool {
        self.abstain_in_threshold || method == Method::ConfidenceWeighted
    }

    /// Returns the share of the votes that the policy's own method needs.
    pub(crate) const fn share_needed(&self) -> Ratio {
        if matches!(self.method, Method::Unanimous) { Ratio::per_mille(1_000) } else { self.threshold }
    }

    /// The policy that a category points to when a cluster begins.
    pub fn initial(category: Category) -> Self {
        let standard = Self {
            name: category.first_policy(),
            version: 1,
            method: Method::SuperMajority,
            threshold: Ratio::per_mille(900),
            quorum_minimum: Ratio::per_mille(333),
            quorum_heads_min: 0,
            abstain_counts_quorum: true,
            abstain_in_threshold: false,
            tie: Tie::Reject,
            power: PowerSource::Equal,
            credits_per_weight: 100,
            voting_period_s: 604_800,
            voting_period_min_s: VOTING_PERIOD_MIN_S,
            awareness_floor: Ppb(0),
            reputation_threshold: Ppb(0),
            early_close: EarlyClose::AllVoted,
            vote_change: false,
            tally_closes: false,
            min_participants: 1,
            max_rounds: 1,
            arbiter: None,
            accuracy_when_verified: false,
            appeal_window_s: 259_200,
            review_period_s: 259_200,
            reviewers: Vec::new(),
            implementation_delay_s: 86_400,
            open_proposals_per_author: 10,
            trusted: Vec::new(),
            rules: Vec::new(),
        };
        match category {
            Category::Standard => Self { method: Method::SimpleMajority, threshold: Ratio::per_mille(501), ..standard },
            Category::Significant => Self { threshold: Ratio::per_mille(667), voting_period_min_s: 3_600, ..standard },
            Category::Critical => Self { awareness_floor: Ppb(700_000_000), voting_period_min_s: 86_400, ..standard },
            Category::Emergency => Self { voting_period_s: 86_400, early_close: EarlyClose::Settled, ..standard },
        }
    }

    /// A preset for votes of agents about their own safety.
    pub fn safety() -> Self {
        Self {
            name: "safety".parse().expect("the name is valid"),
            threshold: Ratio::per_mille(500),
            quorum_minimum: Ratio::per_mille(500),
            abstain_counts_quorum: false,
            tie: Tie::Approve,
            power: PowerSource::Weight,
            early_close: EarlyClose::Never,
            tally_closes: true,
            ..Self::initial(Category::Standard)
        }
    }

    /// A preset for critical votes of agents about their own safety.
    pub fn safety_critical() -> Self {
        Self {
            name: "safety-critical".parse().expect("the name is valid"),
            threshold: Ratio::new(2, 3).expect("two thirds are less than one"),
            method: Method::SuperMajority,
            ..Self::safety()
        }
    }

    /// The policy for agents that answer questions together. An administrator can install it.
    pub fn panel() -> Self {
        Self {
            name: "panel".parse().expect("the name is valid"),
            method: Method::SuperMajority,
            threshold: Ratio::new(2, 3).expect("two thirds are less than one"),
            quorum_minimum: Ratio::per_mille(501),
            power: PowerSource::Record,
            max_rounds: FALLBACK_ROUND,
            accuracy_when_verified: true,
            open_proposals_per_author: 1_000,
            ..Self::initial(Category::Standard)
        }
    }

    /// The policy for programs: a vote of five minutes that ends when it is settled, with no appeal and no delay.
    fn for_services(category: Category) -> Self {
        let usual = Self::all_first(Level::LATEST).into_iter().find(|policy| policy.name == category.first_policy());
        Self {
            name: RuleSet::Services.policy_name(category),
            voting_period_s: 300,
            voting_period_min_s: VOTING_PERIOD_MIN_S,
            early_close: EarlyClose::Settled,
            vote_change: false,
            appeal_window_s: 0,
            implementation_delay_s: 0,
            open_proposals_per_author: 1_000,
            ..usual.expect("each category has a first policy")
        }
    }

    pub fn all_for_services() -> [Self; Category::ALL.len()] {
        Category::ALL.map(Self::for_services)
    }

    /// The policies that every genesis names.
    pub(crate) fn all_initial() -> Vec<Self> {
        let of_categories = Category::ALL.map(Self::initial);
        let presets = [Self::safety(), Self::safety_critical()];
        of_categories.into_iter().chain(presets).collect()
    }

    /// The policies with which a cluster at this level begins. The genesis document contains the digest of the policies
    /// of level 1, since released verifiers know no other policies. Newer policies are installed through the log.
    pub fn all_first(level: Level) -> Vec<Self> {
        if !level.has_second_policies() {
            return Self::all_initial();
        }
        // Votes stay final in emergencies, which close as soon as they are settled, and under the two safety presets.
        let changes = [Category::Standard, Category::Significant, Category::Critical].map(Category::first_policy);
        let changing = |policy: Self| Self { vote_change: changes.contains(&policy.name), ..policy };
        let exact = |policy: Self| match policy.threshold {
            // A threshold of one half means more than half, since a tie rejects. 251 of 501 votes then suffice.
            threshold if threshold == Ratio::per_mille(501) => Self { threshold: Ratio::per_mille(500), ..policy },
            threshold if threshold == Ratio::per_mille(667) => {
                Self { threshold: Ratio::new(2, 3).expect("two thirds are less than one"), ..policy }
            }
            _ => policy,
        };
        Self::all_initial().into_iter().map(exact).map(changing).collect()
    }

    /// Returns true if two policies differ at most in their versions.
    pub fn has_same_rules(&self, other: &Self) -> bool {
        let version = self.version;
        *self == Self { version, ..other.clone() }
    }

    /// Checks that the settings are consistent.
    /// Fails with the first inconsistency.
    pub fn check(&self) -> Result<(), Refusal> {
        let invalid = |field: &str, reason: Reason| Err(Refusal::invalid(&format!("policy.{field}"), reason));
        if self.method.takes_options() == TakesOptions::Always {
            return invalid("method", Reason::MethodOfAuthor);
        }
        if self.method == Method::ConfidenceWeighted && !self.threshold.exceeds_half() {
            return invalid("threshold", Reason::ThresholdForBoth);
        }
        if self.early_close == EarlyClose::Settled && (self.vote_change || self.flags_alter_tallies()) {
            return invalid("early_close", Reason::NeverSettled);
        }
        let bounds = [
            ("voting_period_s", self.voting_period_s, VOTING_PERIOD_MIN_S, VOTING_PERIOD_MAX_S),
            (
                "voting_period_min_s",
                self.voting_period_min_s,
                VOTING_PERIOD_MIN_S,
                self.voting_period_s.checked_div(self.max_rounds.into()).unwrap_or_default(),
            ),
            ("max_rounds", self.max_rounds.into(), 1, ROUNDS_MAX.into()),
            ("min_participants", self.min_participants, 1, u64::MAX),
            ("credits_per_weight", self.credits_per_weight.into(), 1, 1_000),
            ("appeal_window_s", self.appeal_window_s, 0, VOTING_PERIOD_MAX_S),
            ("review_period_s", self.review_period_s, 1, VOTING_PERIOD_MAX_S),
            ("implementation_delay_s", self.implementation_delay_s, 0, VOTING_PERIOD_MAX_S),
            ("open_proposals_per_author", self.open_proposals_per_author, 1, 10_000),
            ("reviewers", count(&self.reviewers), 0, NAMED_MAX as u64),
            ("trusted", count(&self.trusted), 0, NAMED_MAX as u64),
        ];
        for (field, found, least, most) in bounds {
            if !(least..=most).contains(&found) {
                return invalid(field, Reason::Figure { found, least, most });
            }
        }
        if !self.trusted.is_empty() && self.trusted.len() < TRUSTED_MIN {
            let (found, min) = (self.trusted.len(), TRUSTED_MIN);
            return invalid("trusted", Reason::Trusted { found, min });
        }
        EthicalRule::check_all(&self.rules)
    }

    /// The canonical JSON text, which every ballot binds.
    pub fn to_canonical(&self) -> String {
        let text = serde_json::to_string(self).expect("a policy has only fields that JSON can write");
        canonicalize(&text, DEPTH_MAX).expect("what serde_json writes is JSON")
    }

    /// Returns true if other evidence than equivocation may exclude ballots from a tally.
    pub(crate) fn flags_alter_tallies(&self) -> bool {
        self.method == Method::ConfidenceWeighted || self.reputation_threshold > Ppb(0)
    }

    /// The number of voters that make a quorum. An author may ask for a greater share than the policy's, not a smaller
    /// one.
    pub fn quorum_of(&self, electorate_size: u64, asked: Option<Ratio>) -> u64 {
        let share = asked.map_or(self.quorum_minimum, |asked| asked.max(self.quorum_minimum));
        share.ceil_of(electorate_size).max(self.quorum_heads_min).max(1)
    }
}

fn count(agents: &[AgentId]) -> u64 {
    u64::try_from(agents.len()).unwrap_or(u64::MAX)
}

/// The digest of the policies with which every cluster begins. The genesis document contains it, so a node with other
/// policies refuses to start.
pub fn initial_policies_digest() -> Digest {
    let mut hasher = Hasher::tagged("aegis/policies/1");
    for policy in Policy::all_initial() {
        let bytes = postcard::to_vec(&policy).expect("a policy has only encodable fields");
        hasher = hasher.bytes(&bytes);
    }
    hasher.finish()
}
