//! The changes that decisions make to the ledger.

use aegis_crypto::{Digest, merkle};
use serde::{Deserialize, Serialize};

use super::parameter::ParameterChange;
use super::{key, record};
use crate::rules::{MeetingRules, Policy, ReportWeights};
use crate::tables::CommitteeChange;
use crate::types::{AgentId, Category, LogIndex, Name, ProposalNo, Scalar, SpaceId, Standing};

/// The change that a decision makes to the ledger when it is carried out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effect {
    /// Changes a seat of the committee. It takes effect with the closing's certificate, not when the decision is
    /// carried out.
    Committee(CommitteeChange),
    /// Sets parameters of `default` to scalars. `None` removes a parameter.
    Parameters(Vec<(Name, Option<Scalar>)>),
    /// Installs a policy. Its version number is assigned then.
    Policy(Box<Policy>),
    /// Assigns another policy to a category.
    Category(Category, Name),
    /// Enables or disables a module. `None` removes the setting.
    Module(Name, Option<bool>),
    /// Changes an agent's standing.
    Standing(AgentId, Standing),
    /// Undoes the changes that another decision has made.
    Rollback(ProposalNo),
    /// Installs several policies.
    Policies(Vec<Policy>),
    /// Names the cluster's deciders.
    Deciders(Vec<AgentId>),
    /// Sets the rules for the meetings of the proposal's space.
    MeetingRules(MeetingRules),
    /// Sets the weights for later reports of oracles. `None` brings the defaults back.
    ReportWeights(Option<ReportWeights>),
    /// Sets parameters of the proposal's space to any JSON.
    ParameterChange(ParameterChange),
}

impl Effect {
    pub fn parameter_change(&self) -> Option<ParameterChange> {
        match self {
            Self::Parameters(scalars) => Some(ParameterChange::of_scalars(scalars)),
            Self::ParameterChange(change) => Some(change.clone()),
            Self::Committee(_)
            | Self::Policy(_)
            | Self::Category(..)
            | Self::Module(..)
            | Self::Standing(..)
            | Self::Rollback(_)
            | Self::Policies(_)
            | Self::Deciders(_)
            | Self::MeetingRules(_)
            | Self::ReportWeights(_) => None,
        }
    }
}

/// The information that is needed to undo a decision's changes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UndoRecord {
    /// The effect that restores the previous state.
    pub effect: Effect,
}

record!(UndoRecord in Undo, "undo record", key::proposal(no: ProposalNo));

/// The proposal that has last set something.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastDecision(pub(crate) ProposalNo);

record!(LastDecision in LastDecisions, "last decision", key::subject(space: Option<&'a SpaceId>, subject: &'a str));

/// What a decision has changed, as far as its verdict tells.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangesRecord {
    /// The leaf hashes of the versions of parameters that it has set.
    pub(crate) parameters: Vec<Digest>,
    /// The decision because of which it has changed nothing.
    pub conflict: Option<ProposalNo>,
    /// The conflict, and the entry in which the ledger has found it. That can be before the decision is due.
    pub(crate) found_conflict: Option<(ProposalNo, LogIndex)>,
}

record!(ChangesRecord in Changes, "changes of a decision", key::proposal(no: ProposalNo));

impl ChangesRecord {
    pub(crate) fn root(&self) -> Option<Digest> {
        (!self.parameters.is_empty()).then(|| merkle::root_of_hashes(&self.parameters))
    }
}
