//! Reasons for refusing a signer, or a request for its signature.

use serde::{Deserialize, Serialize};

use crate::refusals::FederationFault;
use crate::types::{AgentId, Category, Name, ProposalNo};

/// New variants are appended, since refusals are replicated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum SignerFault {
    #[error(
        "signers are an experiment that nobody outside the project has reviewed; a `configuration_change` that sets \
         `experiments.signers` to true allows them"
    )]
    NotAllowed,
    #[error(
        "the cluster already has proposals, so only a `configuration_change` that sets `experiments.signers` to true \
         can allow signers"
    )]
    NeedsDecision,
    #[error("allow signers")]
    Allow,
    #[error("create, change or end the signers of this space")]
    Define,
    #[error("ask for signatures")]
    Request,
    #[error("signers need a committee of at least {min} seats")]
    NeedsSeats { min: u8 },
    #[error("the space has no signer {0}; GET /signers lists those that it has")]
    Unknown(Name),
    #[error("the space already has a signer {0}")]
    Exists(Name),
    #[error("a space can have at most {max} signers; end one first")]
    TooMany { max: usize },
    #[error("{newest} has changed the signer {signer}; submit a new proposal that names this definition")]
    Outdated { signer: Name, newest: ProposalNo },
    #[error("name the proposal that has last defined the signer in `definition`")]
    NoDefinition,
    #[error("the signer has another kind; to change the kind, create another signer")]
    OtherKind,
    #[error("name 1 to {max} people, sorted by id, and each only once")]
    People { max: usize },
    #[error("{0} cannot vote, or is a guest or a member of another space")]
    CannotVote(AgentId),
    #[error("`need` is {need}, but it must be from 1 to the number of people, which is {people}")]
    Need { need: u32, people: usize },
    #[error("the category of a signer is standard, significant or critical")]
    Emergency,
    #[error("the people of this signer decide by approval, so the type must be `approval`")]
    NotAnApproval,
    #[error("the people of this signer decide by a `decision` of the category {}", .0.as_str())]
    NotADecision(Category),
    #[error("a proposal about a signer cannot have `{0}`")]
    Forbidden(String),
    #[error("the electors must be those of the signer's people who can vote, without the requester of an approval")]
    OtherElectors,
    #[error("the signer needs {need} of its people, but only {found} can vote; the requester of an approval cannot")]
    TooFewVoters { need: u64, found: u64 },
    #[error("the signer needs {need} of {of} approvals")]
    OtherQuorum { need: u64, of: u64 },
    #[error("the signer needs the votes of {need} of its people, but has {found}")]
    NoSupport { need: u64, found: u64 },
    #[error("the text of {0} was erased, so nothing can be signed for it")]
    Erased(ProposalNo),
    #[error("the records of {0} do not match its certificate")]
    Uncertified(ProposalNo),
    #[error("{proposal} has no decision that {signer} can sign")]
    NothingToSign { proposal: ProposalNo, signer: Name },
    #[error("the seats are already making {max} signatures; try again later")]
    Busy { max: usize },
    #[error("the Safe needs {need} owners, but only {found} of those named are seats")]
    TooFewOwners { need: u8, found: usize },
    #[error("the message is not signed by its seat, or is invalid")]
    InvalidMessage,
    #[error("contribute to threshold signatures")]
    Contribute,
    #[error(
        "after this change too few seats would have shares of the signing key; wait until all seats have got new \
         shares, and keep at least four seats. To accept that all signers may lose their keys, set \
         `metadata.aegis.abandon_keys` (`--abandon-keys` of `aegis committee`)"
    )]
    StrandsKey,
    #[error(
        "after this change too few seats would own the Safe that {0} has created a signer for; run `aegis signer sync` \
         first. To accept that the Safe may be locked, set `metadata.aegis.abandon_keys` (`--abandon-keys` of `aegis committee`)"
    )]
    StrandsSafe(ProposalNo),
    #[error("the lifetime must be from 1 to {max_s} seconds")]
    Lifetime { max_s: u32 },
    #[error("the audience must have 1 to {max} bytes, and no control characters")]
    Audience { max: usize },
    #[error("{0}")]
    Body(FederationFault),
    #[error("revoke this request; its requester, the signer's people and managers may")]
    Revoke,
    #[error("{0} does not ask a signer for a signature")]
    NoRequest(ProposalNo),
    #[error("{0} was revoked, so nothing is signed for it; submit a new request")]
    Revoked(ProposalNo),
    #[error("the requester {0} was removed, so nothing is signed for this request")]
    RequesterRemoved(AgentId),
    #[error("the signer permits no forwarding")]
    NoForwarding,
}
