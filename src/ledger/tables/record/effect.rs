//! The changes that decisions make to the ledger.

use serde::{Deserialize, Serialize};

use crate::rules::{MeetingRules, Policy, ReportWeights};
use crate::tables::CommitteeChange;
use crate::types::{AgentId, Category, Name, ProposalNo, Scalar, Standing};

/// The change that a decision makes to the ledger when it is carried out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effect {
    /// Changes a seat of the committee. It takes effect with the closing's certificate, not when the decision is
    /// carried out.
    Committee(CommitteeChange),
    /// Sets parameters. `None` removes a parameter.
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
}
