//! Tells callers about ballots that a rule of retention has deleted.

use aegis_explain::ProblemReason;
use aegis_ledger::{Archive, ProblemCode, ProposalNo, ReadAccess, query};
use http::{HeaderName, HeaderValue};

use crate::problem::Problem;
use crate::server::reply::Reply;

const LEFT_OUT: HeaderName = HeaderName::from_static(aegis_answers::erasures::LEFT_OUT_HEADER);

/// Fails if the ballots of a proposal were deleted.
pub(super) fn require_ballots(archive: &dyn Archive, no: ProposalNo) -> Result<(), Problem> {
    require(archive, no, ProblemCode::BallotsDeleted)
}

/// Like [`require_ballots`], but with the code on which released mirrors go on without the bundle.
pub(super) fn require_bundle(archive: &dyn Archive, no: ProposalNo) -> Result<(), Problem> {
    require(archive, no, ProblemCode::Withheld)
}

fn require(archive: &dyn Archive, no: ProposalNo, code: ProblemCode) -> Result<(), Problem> {
    match query::deleted_ballots(archive, no)? {
        Some(deleted) => {
            Err(Problem::new(code, deleted.fault(no).to_string()).with_reason(ProblemReason::ballots_deleted()))
        }
        None => Ok(()),
    }
}

/// The number of decisions that an answer about many ballots cannot include.
pub(super) struct LeftOut(u64);

impl LeftOut {
    pub(super) fn read(archive: &dyn Archive, reader: &ReadAccess) -> Result<Self, Problem> {
        Ok(Self(query::decisions_without_ballots(archive, reader)?))
    }

    pub(super) fn add_to(&self, reply: Reply) -> Reply {
        match self.0 {
            0 => reply,
            count => reply.header(LEFT_OUT, HeaderValue::from(count)),
        }
    }
}
