//! Why a change of parameters or of the cluster, or a rollback, is refused. New variants are appended, and none are reordered.

use serde::{Deserialize, Serialize};

use crate::types::{AgentId, Name, ProposalNo};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum ParameterFault {
    #[error("it names no parameter")]
    Empty,
    #[error("it has {len} bytes, and a value can have at most {max}")]
    TooLong { len: usize, max: usize },
    #[error("a space can have at most {max} parameters; delete some first")]
    TooMany { max: u64 },
    #[error("{name} is at version {found}, not at {expected}; read it again")]
    OtherVersion { name: Name, expected: u64, found: u64 },
    #[error("a rollback of {of} would undo the later decision {later}; propose the state that you want instead")]
    LaterDecision { of: ProposalNo, later: ProposalNo },
    #[error("a proposal that sets `parameters` can have no action; propose each by itself")]
    WithAction,
    #[error(
        "this form sets parameters of `default`; for those of the space, use `aegis parameter propose`, or the content \
         {{\"parameters\": {{...}}}}"
    )]
    FormOfDefault,
    #[error(
        "only the deciders of the genesis document can change the cluster, and these cannot vote yet: {}; register them, \
         or name others with `aegis cluster name-deciders`",
        Vec::from_iter(.0.iter().map(AgentId::as_str)).join(", ")
    )]
    DecidersAwaited(Vec<AgentId>),
}
