//! The documents that people sign: proposals with their settings and effects, and ballots.

pub(crate) mod approvals;
pub(crate) mod ballot;
pub(crate) mod counting;
pub(crate) mod document;
pub(crate) mod effects;
pub(crate) mod parameters;
pub(crate) mod policies;
pub(crate) mod repeats;
mod safeguards;
pub(crate) mod settings;
pub(crate) mod signed_ballot;
mod tiers;
mod versions;
pub(crate) mod zone;

pub(crate) use approvals::Approval;
pub(crate) use ballot::{Ballot, BallotRank, CheckedBallot, Stance};
pub(crate) use document::{
    DEPTH_MAX, Deadline, Document, ELECTORS_MAX, Electorate, ElectorateFilter, read_document, read_document_text,
};
pub(crate) use effects::LedgerChange;
pub(crate) use repeats::{INTERVAL_MAX, REPEATS_MAX, Repeats};
pub(crate) use settings::{AnswerVisibility, ItemLinks, NamedRule, NamedSigner, ProposalSettings};
pub(crate) use signed_ballot::{BallotHint, PreparedBallot, SignedBallot, prepared_at};
pub(crate) use zone::ZoneOffsets;
