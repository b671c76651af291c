//! Exit codes and advice for the errors of approvals.

use aegis_gate::{ActionError, GateError};

use crate::terminal::failure::{Exit, Failure};
use crate::voter::approvals::failure_of;

impl From<ActionError> for Failure {
    fn from(error: ActionError) -> Self {
        match error {
            ActionError::Unfit { reason, advice: Some(advice) } => Self::say(Exit::Usage, reason).advise(advice),
            ActionError::Unfit { .. } => Self::new(Exit::Usage, error),
            ActionError::Changed(_) => Self::new(Exit::InDoubt, error),
            ActionError::Io { .. } => Self::failed(error),
        }
    }
}

impl From<GateError> for Failure {
    fn from(error: GateError) -> Self {
        let (exit, advice) = match error {
            GateError::Client(error) => return error.into(),
            GateError::NotGiven(approval) => {
                return failure_of(&approval).advise("the command did not run");
            }
            GateError::MayNotOverride { ref rule, .. } => {
                let advice = format!("`aegis approval rules {rule}` shows who may");
                return Self::failed(error).advise(advice);
            }
            GateError::DamagedTicket => return Self::failed(error),
            GateError::EmptyGroup(_) | GateError::TooFewNodes(_) => return Self::new(Exit::Usage, error),
            GateError::OtherReceipt
            | GateError::Contradicted(_)
            | GateError::OtherRequest(_)
            | GateError::NoResult(_)
            | GateError::Used(_) => return Self::new(Exit::InDoubt, error),
            GateError::OtherRule(_) => (Exit::Failed, "nobody was asked; try another node"),
            GateError::NoGenesis => (Exit::Usage, "get genesis.json from someone you trust; `aegis init` created it"),
            GateError::NoCommittee => (Exit::Usage, "to trust its nodes, add --accept-uncertified"),
            GateError::OtherCluster { .. } => (Exit::Usage, "nobody was asked"),
            GateError::Undecided(_) => (Exit::Undecided, "the command did not run; try again later"),
            GateError::Late(_) => (Exit::InDoubt, "ask again, or correct the clock"),
            GateError::EmptyTicket(_) => (Exit::Failed, "ask again"),
            GateError::ForeignTicket(_) => (Exit::Usage, "name a node of that cluster with --endpoint"),
            GateError::OtherRequester { .. } => (Exit::Usage, "use the same --agent and --key as for the request"),
        };
        Self::new(exit, error).advise(advice)
    }
}
