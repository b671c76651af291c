//! Policies, settings, delegations, evidence, electors and appeals.

use std::collections::BTreeMap;

use aegis_ledger::{
    AgentId, AppealDecision, AppealRecord, Appellant, Category, DelegationRecord, DelegationScope, EffectivenessRecord,
    Elector, EvidenceKind, EvidenceRecord, Name, NoPower, Policy, PolicyRecord, Principal, ProposalNo, SettingRecord,
    Standing, VoteId,
};
use serde::{Deserialize, Deserializer, Serialize, de};
use serde_json::value::RawValue;
use utoipa::ToSchema;

use crate::path::ApiPath;
use crate::spaces::Space;
use crate::values::{Decimal, Extensible, Text, Time};
use crate::{page, schema};

pub const EVIDENCE: ApiPath<EvidenceList> = ApiPath::new("/proposals/{id}/evidence");
pub const ELECTORATE: ApiPath<ElectorList> = ApiPath::new("/proposals/{id}/electorate");
pub const APPEAL: ApiPath<Appeal> = ApiPath::new("/proposals/{id}/appeals");
pub const EFFECTIVENESS: ApiPath<Effectiveness> = ApiPath::new("/proposals/{id}/effectiveness");
pub const POLICIES: ApiPath<PolicyList> = ApiPath::new("/policies");
pub const POLICY: ApiPath<PolicyInForce> = ApiPath::new("/policies/{name}");
pub const PARAMETERS: ApiPath<crate::parameters::ParameterList> = ApiPath::new("/parameters");
pub const MODULES: ApiPath<ModuleList> = ApiPath::new("/modules");
pub const DELEGATIONS: ApiPath<DelegationList> = ApiPath::new("/delegations");

/// A policy in force, with all its rules.
#[derive(Clone, Debug, Serialize, ToSchema)]
#[schema(as = Policy)]
pub struct PolicyInForce {
    /// The policy's rules.
    #[serde(flatten)]
    #[schema(value_type = schema::PolicyRules)]
    pub policy: Policy,
    /// The categories of proposals for which the policy applies.
    #[schema(value_type = Vec<String>)]
    pub categories: Vec<Extensible<Category>>,
    /// When the policy came into force.
    #[schema(value_type = String, format = DateTime)]
    pub since: Time,
    /// The id of the proposal that installed the policy, or null if an administrator did or the cluster was created
    /// with it.
    #[schema(value_type = Option<String>)]
    pub proposal_id: Option<Text<ProposalNo>>,
}

impl PolicyInForce {
    pub fn new(record: &PolicyRecord, categories: Vec<Category>) -> Self {
        Self {
            policy: record.policy.clone(),
            categories: categories.into_iter().map(Extensible::from).collect(),
            since: Time(record.since),
            proposal_id: record.proposal.map(Text),
        }
    }

    fn parse(json: &str) -> serde_json::Result<Self> {
        #[derive(Deserialize)]
        struct Installation {
            categories: Vec<Extensible<Category>>,
            since: Time,
            proposal_id: Option<Text<ProposalNo>>,
        }

        let installation: Installation = serde_json::from_str(json)?;
        let known = serde_json::to_value(Policy::initial(Category::Standard))?;
        let mut rules: BTreeMap<String, &RawValue> = serde_json::from_str(json)?;
        rules.retain(|name, _| known.get(name).is_some());
        Ok(Self {
            policy: serde_json::from_str(&serde_json::to_string(&rules)?)?,
            categories: installation.categories,
            since: installation.since,
            proposal_id: installation.proposal_id,
        })
    }
}

/// Serde cannot read a flattened [`Policy`]: it has exact numbers, and refuses the rules of newer nodes.
impl<'de> Deserialize<'de> for PolicyInForce {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let json = Box::<RawValue>::deserialize(deserializer)?;
        Self::parse(json.get()).map_err(de::Error::custom)
    }
}

/// The policies in force.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PolicyList {
    /// The newest version of each policy, by name.
    pub policies: Vec<PolicyInForce>,
}

impl PolicyList {
    /// Returns the policy of a category: the choice of the space, or else that of the cluster.
    pub fn into_policy_of(self, category: Category, space: Option<&Space>) -> Option<Policy> {
        let chosen = space.and_then(|space| space.policies.get(&category.into()));
        let used = self.policies.into_iter().find(|used| match chosen {
            Some(name) => used.policy.name == *name,
            None => used.categories.contains(&category.into()),
        });
        used.map(|used| used.policy)
    }
}

/// A setting that a decision made.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Setting<T> {
    /// The name of the module.
    #[schema(value_type = String)]
    pub name: Name,
    /// The value. For a module: whether it is enabled.
    pub value: T,
    /// The time from which this applies.
    #[schema(value_type = String, format = DateTime)]
    pub since: Time,
    /// The id of the proposal that made the setting.
    #[schema(value_type = String)]
    pub proposal_id: Text<ProposalNo>,
}

impl<T> Setting<T> {
    pub fn new(name: Name, record: SettingRecord<T>) -> Self {
        Self { name, value: record.value, since: Time(record.since), proposal_id: Text(record.proposal) }
    }
}

/// A delegation: one agent votes for another.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Delegation {
    /// The id of the agent that delegates its votes.
    #[schema(value_type = String)]
    pub from: AgentId,
    /// Which votes are delegated: `all`, `type:` with a type of proposal, or `category:` with a category.
    #[schema(value_type = String)]
    pub scope: Extensible<DelegationScope>,
    /// The id of the agent that votes instead.
    #[schema(value_type = String)]
    pub to: AgentId,
    /// The time from which this applies.
    #[schema(value_type = String, format = DateTime)]
    pub since: Time,
    /// When the delegation ends, or null if it has no end. It still counts for votes that are open at that time.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub until: Option<Time>,
}

impl From<DelegationRecord> for Delegation {
    fn from(record: DelegationRecord) -> Self {
        Self {
            from: record.from,
            scope: record.scope.into(),
            to: record.to,
            since: Time(record.since),
            until: record.until.map(Time),
        }
    }
}

/// Evidence that a ballot is suspicious.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Evidence {
    /// The id of the agent that cast the ballot.
    #[schema(value_type = String)]
    pub agent: AgentId,
    /// `equivocation`, `extreme_confidence`, `thin_justification`, `low_reputation`, `analysed`, `always_the_same`,
    /// `shared_justification` or `lockstep`.
    #[schema(value_type = String)]
    pub kind: Extensible<EvidenceKind>,
    /// The round of voting.
    pub round: u32,
    /// The ballot's id.
    #[schema(value_type = String)]
    pub vote_id: Text<VoteId>,
    /// Whether this evidence excludes the ballot from the result. An excluded ballot still counts for the quorum.
    pub excludes: bool,
    /// The measured value: a confidence, reputation or score in parts per billion, the length of a justification in
    /// characters, or a number of ballots or agents.
    pub figure: u64,
    /// For `equivocation`, the other signed ballot; for `analysed`, the id of the agent that judged the ballot.
    /// Otherwise absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub other: Option<String>,
    /// When the evidence was found.
    #[schema(value_type = String, format = DateTime)]
    pub time: Time,
}

impl Evidence {
    pub fn new(agent: AgentId, record: EvidenceRecord) -> Self {
        Self {
            agent,
            kind: record.kind.into(),
            round: record.round,
            vote_id: Text(record.ballot),
            excludes: record.excludes,
            figure: record.figure,
            other: record.other,
            time: Time(record.time),
        }
    }
}

/// An agent that may vote on a proposal.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Elector)]
pub struct ProposalElector {
    /// The agent's id.
    #[schema(value_type = String)]
    pub agent_id: AgentId,
    /// The agent's voting power, fixed when voting opened.
    #[schema(value_type = f64)]
    pub power: Decimal,
    /// Why the agent has no voting power: `reputation` (its reputation is 0), `no_report` (no oracle has reported on
    /// it), `no_stake` (no oracle has reported its stake) or `reported` (the reported values give no power). Absent if
    /// it has some.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub no_power: Option<Extensible<NoPower>>,
    /// The agent's present status. Voting does not wait for an agent that was removed or suspended.
    #[schema(value_type = String)]
    pub status: Option<Extensible<Standing>>,
    /// The agent's credits for quadratic voting.
    pub credits: u32,
    /// The id of the agent that votes for this one, unless it votes itself. Absent if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub delegate: Option<AgentId>,
}

impl ProposalElector {
    pub fn new(elector: &Elector, status: Standing, delegate: Option<AgentId>) -> Self {
        Self {
            agent_id: elector.id.clone(),
            status: Some(status.into()),
            power: Decimal(elector.power),
            no_power: elector.zero.map(Extensible::from),
            credits: elector.credits,
            delegate,
        }
    }
}

/// An appeal against a decision.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Appeal {
    /// The first 100 agents that appeal, with their grounds.
    pub appellants: Vec<AppealingAgent>,
    /// The number of all agents that appeal.
    #[serde(default)]
    #[schema(required = true)]
    pub appellants_total: u64,
    /// The number of appellants with which the electors vote again if nobody decides the appeal. It is lower if
    /// appellants are delegates. Absent after the review, and if voting opened below level 9.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub appellants_needed: Option<u64>,
    /// When the review ends. If nobody has decided the appeal by then, the decision stands unless it has `appellants_needed`.
    #[schema(value_type = String, format = DateTime)]
    pub until: Time,
    /// The reviewer's findings, or null if there are none yet.
    pub findings: Option<String>,
    /// The minutes of the hearing, or null if there was none.
    pub minutes: Option<String>,
    /// The decision on the appeal, or null while it is pending.
    pub decision: Option<DecidedAppeal>,
    /// The appeals that were dismissed before this one began, the oldest first. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub dismissed: Vec<DismissedAppeal>,
}

/// An earlier appeal against the same decision.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DismissedAppeal {
    /// The first 100 agents that have appealed, with their grounds.
    pub appellants: Vec<AppealingAgent>,
    /// The reviewer's findings, or null if there were none.
    pub findings: Option<String>,
    /// The minutes of the hearing, or null if there was none.
    pub minutes: Option<String>,
    /// The dismissal.
    pub decision: Option<DecidedAppeal>,
}

/// An agent that appeals.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Appellant)]
pub struct AppealingAgent {
    /// The agent's id.
    #[schema(value_type = String)]
    pub agent: AgentId,
    /// The agent's grounds for the appeal.
    pub grounds: String,
    /// When the agent appealed.
    #[schema(value_type = String, format = DateTime)]
    pub time: Time,
}

/// The decision on an appeal.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = AppealDecision)]
pub struct DecidedAppeal {
    /// Whether there is a new vote on the proposal.
    pub revote: bool,
    /// The reason for the decision.
    pub reason: String,
    /// The id of the agent that decided the appeal, `administrator`, or `system` if the number of appellants has decided it.
    #[schema(value_type = String)]
    pub by: Text<Principal>,
    /// When the appeal was decided.
    #[schema(value_type = String, format = DateTime)]
    pub time: Time,
}

impl Appeal {
    pub fn new(record: AppealRecord, (appellants_total, appellants_needed): (u64, Option<u64>)) -> Self {
        let until = Time(record.until);
        let dismissed = record.dismissed.iter().cloned().map(Into::into).collect();
        let DismissedAppeal { appellants, findings, minutes, decision } = record.into();
        Self { appellants, appellants_total, appellants_needed, until, findings, minutes, decision, dismissed }
    }
}

impl From<AppealRecord> for DismissedAppeal {
    fn from(AppealRecord { appellants, findings, minutes, decision, .. }: AppealRecord) -> Self {
        let appellant = |Appellant { agent, grounds, at }| AppealingAgent { agent, grounds, time: Time(at) };
        let decided =
            |AppealDecision { revote, reason, by, at }| DecidedAppeal { revote, reason, by: Text(by), time: Time(at) };
        let (appellants, decision) = (appellants.into_iter().map(appellant).collect(), decision.map(decided));
        Self { appellants, findings, minutes, decision }
    }
}

/// A report on whether a decision has achieved its purpose.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Effectiveness {
    /// Whether the decision has achieved its purpose.
    pub effective: bool,
    /// The text of the report.
    pub report: String,
    /// The id of the agent that reported, or `administrator`.
    #[schema(value_type = String)]
    pub by: Text<Principal>,
    /// When the report was recorded.
    #[schema(value_type = String, format = DateTime)]
    pub time: Time,
}

impl From<EffectivenessRecord> for Effectiveness {
    fn from(record: EffectivenessRecord) -> Self {
        Self { effective: record.effective, report: record.report, by: Text(record.by), time: Time(record.at) }
    }
}

/// A page of the modules that decisions have enabled or disabled.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ModuleList {
    /// The items of this page.
    pub modules: Vec<Setting<bool>>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(ModuleList, modules: Setting<bool>);

/// A page of the delegations.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct DelegationList {
    /// The items of this page.
    pub delegations: Vec<Delegation>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(DelegationList, delegations: Delegation);

/// A page of the evidence about a proposal's ballots.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct EvidenceList {
    /// The items of this page.
    pub evidence: Vec<Evidence>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(EvidenceList, evidence: Evidence);

/// A page of the agents that may vote on a proposal.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct ElectorList {
    /// The items of this page.
    pub electors: Vec<ProposalElector>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(ElectorList, electors: ProposalElector);

#[cfg(test)]
mod tests {
    use aegis_ledger::LedgerTime;

    use super::*;

    #[test]
    fn a_policy_with_a_rule_of_a_newer_node_can_be_read() {
        let written = PolicyInForce {
            policy: Policy::initial(Category::Critical),
            categories: vec![Category::Critical.into()],
            since: Time(LedgerTime(1)),
            proposal_id: Some(Text(ProposalNo(7))),
        };
        let json = serde_json::to_string(&written).unwrap();
        let newer = json.replacen('{', r#"{"cooling_off_s":60,"#, 1);
        let read: PolicyInForce = serde_json::from_str(&newer).unwrap();
        assert_eq!(serde_json::to_string(&read).unwrap(), json);
    }
}
