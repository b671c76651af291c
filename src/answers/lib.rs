//! The types of the API's requests and answers, for all programs that read or write its JSON. They do not depend on
//! HTTP.
//!
//! Answers have the members that clients use. Clients ignore other members, so newer nodes can add some.
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod agents;
mod audit;
mod autopilot;
mod batch;
pub mod bundle;
mod cluster;
mod committee;
mod comparison;
mod problem;
mod proposals;
mod readings;
mod remedy;
mod requests;
pub mod schema;
mod search;
mod secret;
mod text;

pub use agents::{Agent, RegisteredAgent, TokenReceipt};
pub use audit::{AuditVerdictBody, ConsistencyProof, InclusionProof};
pub use autopilot::{AutopilotStatus, ReplacementObstacle, SilentVoter, Standby};
pub use batch::{BatchResult, BatchResults, ItemRefused};
pub use cluster::{
    Absence, Alarm, AnnouncedDeciders, ClusterNode, ClusterStatus, Deciders, Hindrance, KeptBack,
    LevelStatus, LevelUnknown, NewKeyOfDecider, NodeNumber,
};
pub use committee::{
    CommitteeEvidence, CommitteeOverview, CommitteeSummary, JointKeyCounts, SeatContradiction,
    SeatStatus, Watermarks,
};
pub use comparison::{ComparedNode, ComparisonReceipt, ComparisonState, TablesComparison};
pub use problem::ProblemDocument;
pub use proposals::{
    AcceptedVote, ApprovalDetails, Breakdown, Count, CountRules, DocumentOption, GivenKeyCounts,
    OfferedOption, OmittedVoter, OpenVote, OpenVotes, OptionsResult, Proposal, ProposalDetails,
    ProposalReceipt, Results, Round, Rounds, SeriesPosition, SteppedReceipt, VoteCounts,
    VoteReceipt, VoteShares,
};
pub use readings::{ClusterReadings, NodeReading};
pub use remedy::{RemedyCommand, quoted};
pub use requests::{BallotForm, RegistrationBody, VoteBody};
pub use search::{FoundAgent, FoundPassage, SearchHit, SearchResults};
pub use secret::{
    BundleDecryption, KeyCertificateBody, SECRET_VOTE, SecretRound, SecretRoundStage,
};
pub use text::plain;
