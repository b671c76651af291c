//! Why a change of parameters or a rollback is refused. New variants are appended, and none are reordered.

use serde::{Deserialize, Serialize};

use crate::types::{Name, ProposalNo};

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
}
