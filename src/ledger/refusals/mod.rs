//! Answers to log entries: receipts, and refusals with their reasons.

pub(crate) mod answer;
pub(crate) mod ballot_cause;
pub(crate) mod code;
pub(crate) mod counting;
pub(crate) mod deletion;
pub(crate) mod federation;
pub(crate) mod format;
pub(crate) mod invitation;
pub(crate) mod meeting;
pub(crate) mod moment;
mod parameter;
pub(crate) mod reason;
pub(crate) mod refusal;
pub(crate) mod signer;
pub(crate) mod standing;
pub(crate) mod tier;
pub(crate) mod zone;

pub(crate) use answer::{AgentReceipt, Answer, CastReceipt, Receipt};
pub(crate) use counting::CountingFault;
pub(crate) use deletion::DeletionFault;
pub(crate) use federation::FederationFault;
pub(crate) use format::{
    CALL_DATA_LEN_MAX, FILE_NAME_LEN_MAX, FormatFault, LOGINS_MAX, SAFE_OWNERS_MAX, SSH_NAME_LEN_MAX,
};
pub(crate) use invitation::{INVITATION_RULE, InvitationFault};
pub(crate) use meeting::MeetingFault;
pub(crate) use moment::parse_time;
pub(crate) use parameter::ParameterFault;
pub(crate) use reason::{Limit, OracleTask, Reason, Unit};
pub(crate) use refusal::{Ineligibility, Refusal};
pub(crate) use signer::SignerFault;
pub(crate) use standing::StandingFault;
pub(crate) use tier::{TierDemand, TierFault};
pub(crate) use zone::ZoneFault;
