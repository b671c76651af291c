//! The changes that decisions make to the ledger, and how to undo them.
//!
//! | type or action | content | effect |
//! | --- | --- | --- |
//! | `configuration_change` | `{"committee": {...}}` | changes a seat of the committee, see [`CommitteeChange`] |
//! | `configuration_change` | `report_weights` | sets the weights for the reports of oracles |
//! | `configuration_change` | `{"parameters": {...}}` | sets [parameters](ParameterChange) of its space; from level 10 on |
//! | `configuration_change` | any other fields | sets the parameters of `default` with these names |
//! | `configuration_change` | `{"deciders": ["ann", "ben"]}` | replaces the cluster's [deciders](crate::DecidersRecord); from level 3 on |
//! | `configuration_change` | `{"meeting_rules": {...}}` | sets the [rules for meetings](MeetingRules) of its space; from level 7 on |
//! | `policy_update` | `{"policy": {...}}` | installs the next version of a [policy](Policy), which must be complete |
//! | `policy_update` | `{"policies": [{...}, {...}]}` | installs the next versions of several policies; from [level](crate::Level) 2 on |
//! | `policy_update` | `{"category": "critical", "policy": "safety"}` | changes the policy that a category uses |
//! | `emergency_action` | `{"signers.new_key": "2"}` | replaces the signing key at once; from level 7 on |
//! | `module_management` | `{"module": "search", "enabled": false}` | enables or disables a module |
//! | actions `quarantine`, `restrict`, `escalate`, `terminate`, `release` | | change the standing of the agent that `target` names |
//! | action `rollback` | | undoes the changes of the proposal that `target` names |
//!
//! The requested change is checked when the proposal is submitted, so voters know exactly what will be done. All other
//! decisions have their effects outside the ledger, and somebody acknowledges them with `execute`.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::{JsonLimits, from_slice_strict};
use serde::Deserialize;
use serde_json::value::RawValue;

use crate::authority::ArgumentValue;
use crate::documents::Document;
use crate::documents::document::default_category;
use crate::documents::parameters::{PARAMETERS_FIELD, PARAMETERS_MAX};
use crate::memory::{Ledger, SIGNING_KEY_PARAMETER};
use crate::refusals::{MeetingFault, ParameterFault, Reason, Refusal};
use crate::rules::{MEETING_RULES_FIELD, MeetingRules, Policy, REPORT_WEIGHTS_FIELD, ReportWeights};
use crate::tables::{
    ArchiveError, CommandError, CommitteeChange, CommitteeRecord, Effect, Genesis, ParameterChange, Record, SeatRecord,
    SettingRecord, Transaction, UndoRecord,
};
use crate::types::{AgentId, Category, Name, Ppb, ProposalNo, ProposalType, Scalar, Standing};

/// The maximum number of policies that a decision can install.
const POLICIES_MAX: usize = 16;

/// The action that undoes the changes of a decision.
const ROLLBACK: &str = "rollback";

/// The actions that change an agent's standing.
const STANDINGS: [(&str, Standing); 5] = [
    ("quarantine", Standing::Quarantined),
    ("restrict", Standing::Restricted),
    ("escalate", Standing::Escalated),
    ("terminate", Standing::Terminated),
    ("release", Standing::Active),
];

fn standing_after(action: &str) -> Option<Standing> {
    STANDINGS.into_iter().find_map(|(name, standing)| (name == action).then_some(standing))
}

impl LedgerChange {
    /// Returns the actions that the ledger carries out itself.
    pub fn actions() -> impl Iterator<Item = &'static str> {
        STANDINGS.map(|(name, _)| name).into_iter().chain([ROLLBACK])
    }
}

impl CommitteeRecord {
    /// Returns the seats after a proposal with this document is approved. Returns `None` if the document does not
    /// change the committee, or if the change cannot be applied to these seats.
    pub fn successors(&self, document: &Document, genesis: &Genesis) -> Option<Vec<SeatRecord>> {
        let action = document.action.as_deref();
        let is_other = action.is_some_and(|a| a == ROLLBACK || standing_after(a).is_some());
        if document.kind != ProposalType::ConfigurationChange || is_other {
            return None;
        }
        let change = CommitteeChange::parse(&document.content).ok()??;
        self.changed(&change, genesis.trust()).ok()
    }
}

impl Document {
    /// Returns the type and the category that the proposal has unless its author chooses others. Only a change that the
    /// content describes needs a type of its own. Everything else could be a `decision`.
    pub(crate) fn plain_form(&self) -> (ProposalType, Category) {
        let is_free = matches!(self.change(), None | Some(LedgerChange::Standing(_) | LedgerChange::Rollback));
        let kind = if is_free && !self.is_approval() { ProposalType::Decision } else { self.kind };
        (kind, default_category(kind, self.action.as_deref()))
    }

    fn sets_only(&self, parameter: &str) -> bool {
        let members = read::<RawMembers>("content", &self.content);
        members.is_ok_and(|members| members.keys().eq([parameter]))
    }

    /// Voters could take such a document for a change of parameters, while the ledger carries out the action.
    fn has_action_and_parameters(&self) -> bool {
        self.action.is_some()
            && self.kind == ProposalType::ConfigurationChange
            && read::<RawMembers>("content", &self.content).is_ok_and(|it| object_in(&it, PARAMETERS_FIELD).is_some())
    }

    /// Returns the rules for meetings that the document proposes, if it has valid ones.
    pub fn meeting_rules(&self) -> Option<MeetingRules> {
        let is_change = self.change() == Some(LedgerChange::MeetingRules);
        let members = read::<RawMembers>("content", &self.content).ok().filter(|_| is_change)?;
        meeting_rules(&members).ok()?
    }

    /// Returns the change of parameters that the document proposes, if it has a valid one.
    pub fn parameter_change(&self) -> Option<ParameterChange> {
        let is_change = self.change() == Some(LedgerChange::Parameters);
        let members = read::<RawMembers>("content", &self.content).ok().filter(|_| is_change)?;
        match object_in(&members, PARAMETERS_FIELD) {
            Some(_) => ParameterChange::parse(&self.content).ok(),
            None => Some(ParameterChange::of_scalars(&scalars(members).ok()?)),
        }
    }

    /// Returns the kind of change to the ledger that the document asks for, or `None` if its effects are outside the
    /// ledger. This needs no ledger, so a voter's program can tell it from the bytes that it signs.
    pub fn change(&self) -> Option<LedgerChange> {
        let members = read::<RawMembers>("content", &self.content).unwrap_or_default();
        let has = |name: &str| members.contains_key(name);
        let action = self.action.as_deref().unwrap_or_default();
        if let Some(standing) = standing_after(action) {
            return Some(LedgerChange::Standing(standing));
        }
        Some(match self.kind {
            _ if action == ROLLBACK => LedgerChange::Rollback,
            ProposalType::ConfigurationChange if has("committee") => LedgerChange::Committee,
            ProposalType::ConfigurationChange if has("deciders") => LedgerChange::Deciders,
            ProposalType::ConfigurationChange if object_in(&members, MEETING_RULES_FIELD).is_some() => {
                LedgerChange::MeetingRules
            }
            ProposalType::ConfigurationChange if object_in(&members, REPORT_WEIGHTS_FIELD).is_some() => {
                LedgerChange::ReportWeights
            }
            ProposalType::ConfigurationChange if !members.is_empty() => LedgerChange::Parameters,
            ProposalType::EmergencyAction if self.sets_only(SIGNING_KEY_PARAMETER) => LedgerChange::Parameters,
            ProposalType::PolicyUpdate if has("category") => LedgerChange::Category,
            ProposalType::PolicyUpdate if has("policy") || has("policies") => LedgerChange::Policies,
            ProposalType::ModuleManagement => LedgerChange::Module,
            ProposalType::ConfigurationChange
            | ProposalType::PolicyUpdate
            | ProposalType::EmergencyAction
            | ProposalType::Decision
            | ProposalType::Approval => return None,
        })
    }
}

/// The kind of an [`Effect`]. The details are in the document's content or target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LedgerChange {
    Committee,
    Deciders,
    MeetingRules,
    ReportWeights,
    Parameters,
    Policies,
    Category,
    Module,
    Standing(Standing),
    Rollback,
}

type RawMembers = BTreeMap<String, Box<RawValue>>;

fn read<'a, T: Deserialize<'a>>(field: &str, text: &'a str) -> Result<T, Refusal> {
    from_slice_strict(text.as_bytes(), JsonLimits::default()).map_err(|error| Refusal::invalid(field, error))
}

/// Returns the text of a member that is an object. Other values are parameters with this name.
fn object_in<'a>(members: &'a RawMembers, name: &str) -> Option<&'a str> {
    let text = members.get(name)?.get();
    text.starts_with('{').then_some(text)
}

fn meeting_rules(members: &RawMembers) -> Result<Option<MeetingRules>, Refusal> {
    let Some(text) = object_in(members, MEETING_RULES_FIELD) else {
        return Ok(None);
    };
    if members.len() > 1 {
        return Err(Refusal::invalid("content", MeetingFault::RulesNotAlone));
    }
    let rules: MeetingRules = read("content.meeting_rules", text)?;
    rules.check().map(|()| Some(rules))
}

fn scalars(members: RawMembers) -> Result<Vec<(Name, Option<Scalar>)>, Refusal> {
    if members.len() > PARAMETERS_MAX {
        return Err(Refusal::invalid("content", Reason::Parameters { found: members.len(), max: PARAMETERS_MAX }));
    }
    let scalar = |(name, value): (String, Box<RawValue>)| {
        let field = format!("content.{}", name.chars().take(80).collect::<String>());
        let name: Name = name.parse().map_err(|_| Refusal::invalid(&field, Reason::ParameterName))?;
        let value = match value.get() {
            "null" => None,
            text => Some(Scalar::parse(text).ok_or_else(|| Refusal::invalid(&field, Reason::ParameterValue))?),
        };
        Ok((name, value))
    };
    members.into_iter().map(scalar).collect()
}

/// The sources of power below level 9. Refusals list them, so they must stay the same.
#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum EarlierPowerSource {
    Equal,
    Weight,
    Reputation,
    Metrics,
    Stake,
}

impl Ledger {
    /// Returns the change to the ledger that a document asks for. Returns `None` if the decision's effects are outside
    /// the ledger.
    pub(crate) fn effect_of(&self, tx: &Transaction<'_>, document: &Document) -> Result<Option<Effect>, CommandError> {
        if self.core.level.has_versions() && document.has_action_and_parameters() {
            return Err(Refusal::invalid("action", Reason::from(ParameterFault::WithAction)).into());
        }
        if let Some(action) = &document.action
            && let Some(effect) = self.action(tx, action, document.target.as_deref())?
        {
            return Ok(Some(effect));
        }
        Ok(match document.kind {
            ProposalType::ConfigurationChange => self.configuration(&document.content)?,
            ProposalType::PolicyUpdate => self.policy_update(&document.content)?,
            ProposalType::ModuleManagement => Some(module(&document.content)?),
            ProposalType::EmergencyAction
                if self.core.level.tells_key_changes_apart() && document.sets_only(SIGNING_KEY_PARAMETER) =>
            {
                self.configuration(&document.content)?
            }
            ProposalType::EmergencyAction | ProposalType::Decision | ProposalType::Approval => None,
        })
    }

    fn action(&self, tx: &Transaction<'_>, action: &str, target: Option<&str>) -> Result<Option<Effect>, CommandError> {
        if action == ROLLBACK {
            return self.rollback(tx, target).map(Some);
        }
        let Some(standing) = standing_after(action) else {
            return Ok(None);
        };
        let target = target.unwrap_or_default();
        let id: AgentId = target.parse().map_err(|_| {
            let reason = Reason::TargetNoAgent(action.to_owned());
            Refusal::invalid("target", reason)
        })?;
        self.present_agent(&id)?;
        Ok(Some(Effect::Standing(id, standing)))
    }

    fn rollback(&self, tx: &Transaction<'_>, target: Option<&str>) -> Result<Effect, CommandError> {
        let no: ProposalNo =
            target.unwrap_or_default().parse().map_err(|_| Refusal::invalid("target", Reason::TargetNoProposal))?;
        match tx.read::<UndoRecord>(no)? {
            Some(_) => Ok(Effect::Rollback(no)),
            None => Err(Refusal::invalid("target", Reason::NothingToTakeBack(no)).into()),
        }
    }

    fn configuration(&self, content: &str) -> Result<Option<Effect>, Refusal> {
        if let Some(change) = CommitteeChange::parse(content)? {
            let committee = self.committee.as_ref().ok_or(Refusal::NoCommittee)?;
            committee.changed(&change, &self.trust)?;
            return Ok(Some(Effect::Committee(change)));
        }
        let members: RawMembers = read("content", content)?;
        if self.core.level.has_versions() && object_in(&members, PARAMETERS_FIELD).is_some() {
            return Ok(Some(Effect::ParameterChange(ParameterChange::parse(content)?)));
        }
        if let Some(deciders) = members.get("deciders")
            && self.core.level.has_deciders()
        {
            if members.len() > 1 {
                return Err(Refusal::invalid("content", Reason::DecidersNotAlone));
            }
            return self.new_deciders(deciders.get()).map(Some);
        }
        if self.core.level.has_meetings()
            && let Some(rules) = meeting_rules(&members)?
        {
            return Ok(Some(Effect::MeetingRules(rules)));
        }
        if self.core.level.has_report_weights()
            && let Some(text) = object_in(&members, REPORT_WEIGHTS_FIELD)
        {
            if members.len() > 1 {
                return Err(Refusal::invalid("content", Reason::WeightsNotAlone));
            }
            let weights: ReportWeights = read("content.report_weights", text)?;
            return match weights.sum() {
                Ppb::ONE => Ok(Some(Effect::ReportWeights(Some(weights)))),
                sum => Err(Refusal::invalid("content.report_weights", Reason::SumOfWeights(sum))),
            };
        }
        let parameters = scalars(members)?;
        Ok((!parameters.is_empty()).then_some(Effect::Parameters(parameters)))
    }

    fn new_deciders(&self, deciders: &str) -> Result<Effect, Refusal> {
        let mut deciders: Vec<AgentId> = read("content.deciders", deciders)?;
        ArgumentValue::check(&deciders, "content.deciders")?;
        deciders.sort_unstable();
        self.check_deciders(&deciders)?;
        Ok(Effect::Deciders(deciders))
    }

    /// Parses a `policy_update`. A policy must be complete, so voters see all of its rules.
    fn policy_update(&self, content: &str) -> Result<Option<Effect>, Refusal> {
        #[derive(Deserialize)]
        #[serde(deny_unknown_fields)]
        struct Pointer {
            category: Category,
            policy: Name,
        }
        let members: RawMembers = read("content", content)?;
        if members.contains_key("category") {
            let Pointer { category, policy } = read("content", content)?;
            self.policy(&policy)?;
            return Ok(Some(Effect::Category(category, policy)));
        }
        let several = members.get("policies").filter(|_| self.core.level.installs_several_policies());
        if members.len() > 1 && (several.is_some() || members.contains_key("policy")) {
            return Err(Refusal::invalid("content", Reason::PolicyNotAlone));
        }
        if let Some(policies) = several {
            return self.policies_update(policies.get()).map(Some);
        }
        let Some(policy) = members.get("policy") else {
            return Ok(None);
        };
        if !self.core.level.has_records() {
            read::<Policy<EarlierPowerSource>>("content.policy", policy.get())?;
        }
        let policy: Policy = read("content.policy", policy.get())?;
        self.check_policy(&policy)?;
        Ok(Some(Effect::Policy(Box::new(policy))))
    }

    fn policies_update(&self, policies: &str) -> Result<Effect, Refusal> {
        if !self.core.level.has_records() {
            read::<Vec<Policy<EarlierPowerSource>>>("content.policies", policies)?;
        }
        let policies: Vec<Policy> = read("content.policies", policies)?;
        let names: BTreeSet<&Name> = policies.iter().map(|policy| &policy.name).collect();
        if policies.is_empty() || policies.len() > POLICIES_MAX || names.len() < policies.len() {
            let reason = Reason::Policies { max: POLICIES_MAX };
            return Err(Refusal::invalid("content.policies", reason));
        }
        for policy in &policies {
            self.check_policy(policy)?;
        }
        Ok(Effect::Policies(policies))
    }

    /// Makes a change to the ledger, and returns the effect that undoes it.
    pub(crate) fn apply_effect(
        &mut self,
        tx: &mut Transaction<'_>,
        proposal: ProposalNo,
        effect: Effect,
    ) -> Result<Option<Effect>, ArchiveError> {
        if self.core.level.has_versions() {
            tx.record_decision(proposal, &effect)?;
        }
        Ok(match effect {
            // The next epoch has already begun with the closing's certificate.
            Effect::Committee(_) => None,
            Effect::ParameterChange(change) => {
                Some(Effect::ParameterChange(self.set_parameters(tx, proposal, &change)?))
            }
            Effect::Parameters(parameters) if self.core.level.has_versions() => {
                let change = ParameterChange::of_scalars(&parameters);
                Some(Effect::ParameterChange(self.set_parameters(tx, proposal, &change)?))
            }
            Effect::Parameters(parameters) => {
                let change = ParameterChange::of_scalars(&parameters);
                let mut before = Vec::with_capacity(parameters.len());
                for (name, value) in parameters {
                    self.follow_own_parameter(tx, &change, &name);
                    let was = set(tx, proposal, &name, value)?;
                    before.push((name, was));
                }
                Some(Effect::Parameters(before))
            }
            Effect::Module(name, enabled) => {
                let was = set(tx, proposal, &name, enabled)?;
                Some(Effect::Module(name, was))
            }
            Effect::ReportWeights(weights) => {
                let name = REPORT_WEIGHTS_FIELD.parse().expect("the name is valid");
                Some(Effect::ReportWeights(set(tx, proposal, &name, weights)?))
            }
            Effect::Policy(policy) => {
                let before = self.install_policy(tx, *policy, Some(proposal));
                before.map(|policy| Effect::Policy(Box::new(policy)))
            }
            Effect::Policies(policies) => {
                let install = |policy| self.install_policy(tx, policy, Some(proposal));
                let before: Vec<Policy> = policies.into_iter().filter_map(install).collect();
                Some(Effect::Policies(before))
            }
            Effect::Category(category, policy) => {
                let before = self.assign_policy(tx, category, policy);
                Some(Effect::Category(category, before))
            }
            Effect::Deciders(deciders) => {
                let before = self.replace_deciders(tx, proposal, deciders);
                before.map(Effect::Deciders)
            }
            // A rollback needs fewer votes than new rules, so it must not bring back the earlier ones.
            Effect::MeetingRules(rules) => {
                tx.adopt_meeting_rules(proposal, rules)?;
                None
            }
            Effect::Standing(id, standing) => {
                let before = self.change_standing(tx, &id, standing)?;
                let reversible = before.filter(|_| !standing.is_final());
                reversible.map(|before| Effect::Standing(id, before))
            }
            Effect::Rollback(of) => match tx.read::<UndoRecord>(of)? {
                Some(undo) => {
                    tx.remove::<UndoRecord>(of);
                    // An undo record never contains a rollback, so the recursion ends after one step.
                    self.apply_effect(tx, proposal, undo.effect)?
                }
                None => None,
            },
        })
    }
}

/// Sets or removes a value, and returns the previous one.
fn set<T: Clone>(
    tx: &mut Transaction<'_>,
    proposal: ProposalNo,
    name: &Name,
    value: Option<T>,
) -> Result<Option<T>, ArchiveError>
where
    SettingRecord<T>: for<'a> Record<Key<'a> = &'a str>,
{
    let before = tx.read::<SettingRecord<T>>(name.as_str())?;
    match value {
        Some(value) => {
            let since = tx.time;
            let setting = SettingRecord { value, since, proposal };
            tx.put(name.as_str(), &setting);
        }
        None => tx.remove::<SettingRecord<T>>(name.as_str()),
    }
    Ok(before.map(|setting| setting.value))
}

fn module(content: &str) -> Result<Effect, Refusal> {
    #[derive(Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Wire {
        module: Name,
        enabled: bool,
    }
    let Wire { module, enabled } = read("content", content)?;
    Ok(Effect::Module(module, Some(enabled)))
}
