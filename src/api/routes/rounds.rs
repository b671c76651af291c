//! The finished rounds of a proposal's voting.

use aegis_answers::results::{Omission, Round, RoundList};
use aegis_ledger::{Archive, ArchiveError, CheckedBallot, ProposalNo, Refusal, RoundRecord, query};

use crate::server::call::Call;
use crate::server::page::ListPage;
use crate::server::query::RoundNo;
use crate::server::reply::HandlerResult;

/// List a proposal's rounds
///
/// The finished rounds, oldest first. If the committee contests a closing because ballots are missing, the contested
/// round lists these ballots, and another round replaces it.
#[utoipa::path(
    get,
    path = aegis_answers::results::ROUNDS.template(),
    operation_id = "list_rounds",
    tag = "results",
    params(("id" = String, Path, description = "The proposal's id"), super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "A page of the list", body = RoundList)),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let mut parameters = call.query()?;
    let page = parameters.page::<RoundNo>()?;
    let read = move |archive: &dyn Archive| {
        if query::proposal(archive, no)?.is_none() {
            return Err(Refusal::unknown_proposal(no).into());
        }
        let after = page.after.map(|RoundNo(round)| round);
        let found = query::rounds(archive, no, after, page.limit)?;
        let list_page = ListPage::fill(found.items, found.next.map(RoundNo), |(number, round)| {
            Ok((RoundNo(number), body(archive, no, number, &round)?))
        })?;
        Ok(RoundList { rounds: list_page.items, next_cursor: list_page.next_cursor })
    };
    call.answer(parameters.finish()?, read).await
}

fn body(archive: &dyn Archive, no: ProposalNo, number: u32, round: &RoundRecord) -> Result<Round, ArchiveError> {
    let closing = query::closing(archive, round.closing)?
        .ok_or_else(|| ArchiveError { reason: format!("round {number} of {no} has no closing") })?;
    let certified = query::has_certificate(archive, round.closing)?;
    let mut omitted = Vec::new();
    for ballot in query::omissions(archive, round.closing)? {
        let checked = CheckedBallot::parse(&ballot.jws)
            .map_err(|refusal| ArchiveError { reason: format!("an omitted ballot cannot be read: {refusal}") })?;
        omitted.push(Omission::new(ballot, checked.voter));
    }
    Ok(Round::new(round, &closing, certified, omitted))
}
