//! Results and decisions.

use std::sync::Arc;
use std::time::Duration;

use aegis_answers::results::{Decision, DecisionList, ProposalResults};
use aegis_answers::{Time, schema};
use aegis_ledger::{
    AgentId, Archive, ArchiveError, ClosingRecord, DepartureCause, FullResult, Ordinal, ProposalNo, ProposalRecord,
    Refusal, Status, Visible, query,
};
use bytes::Bytes;
use serde_json::value::RawValue;

use super::long_poll::{LongPoll, wait_parameter};
use crate::backend::{Consistency, LedgerView};
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::query::encode;
use crate::server::reply::{HandlerResult, Reply};
use crate::service::result_cache::TrackedArchive;

const READERS_NAMED_MAX: usize = 100;

/// Read a proposal's result
///
/// The interim result while voting is open, and the result of the vote afterwards. Fractions are truncated to 9 decimals.
///
/// With `wait`, the node answers once there is an `outcome`, and its certificate if the cluster has a committee, and no appeal is open. If the time is
/// over first, you get the interim result.
#[utoipa::path(
    get,
    path = aegis_answers::results::OF_PROPOSAL.template(),
    operation_id = "read_results",
    tag = "results",
    params(
        ("id" = String, Path, description = "The proposal's id"),
        super::parameters::ConsistencyParameter,
        ("wait" = inline(Option<schema::Seconds>), Query, description = "How long to wait for the decision, at most 60 s"),
    ),
    responses((status = 200, description = "The result", body = ProposalResults)),
)]
pub(crate) async fn of_proposal(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let mut parameters = call.query()?;
    let wait = wait_parameter(&mut parameters)?;
    let mut consistency = parameters.finish()?;
    if !wait.is_zero() {
        await_decision(call, no, wait, consistency).await?;
        // The leader has confirmed an earlier view of this request.
        consistency = Consistency::Stale;
    }
    let LedgerView { archive, index } = call.read_unfiltered(consistency).await?;
    let (cache, key) = (&call.service().result_cache, (no, call.read_access()));
    let body = match cache.get(&key, &*archive) {
        Some(body) => body,
        None => {
            let source = TrackedArchive::new(archive);
            let archive = Box::new(Visible::new(Box::new(source.clone()), call.read_access()));
            let body = Box::pin(render(call, no, LedgerView { archive, index })).await?;
            cache.insert(key, body.clone(), &source);
            body
        }
    };
    Ok(Reply::bytes("application/json", body).at(index))
}

/// The answer is cached, so it must depend on nothing but the view.
async fn render(call: &Call, no: ProposalNo, view: LedgerView) -> Result<Bytes, Problem> {
    let proposal = query::proposal(&*view.archive, no)?.ok_or_else(|| Refusal::unknown_proposal(no))?;
    let frozen = proposal.record.frozen.as_ref().ok_or_else(|| Problem::not_open(&proposal.record))?;
    let document = query::parsed_document(&*view.archive, no)?;
    let round = query::round(&*view.archive, no, proposal.record.round)?;
    let ignored = query::ignored_delegations(&*view.archive, no)?;
    let made_readers = made_readers(&*view.archive, &proposal.record)?;
    let certified_from = query::first_to_certify(&*view.archive, call.backend().genesis())?;
    let finality = query::finality(&*view.archive, &proposal.record)?;
    let mut full = None;
    if !frozen.options.is_empty() {
        let live = Arc::clone(&call.service().live_results);
        let result = call.off_thread(view, move |archive| Ok(live.result_of(archive, no)?));
        if let Some(text) = result.await?.map(FullResult::into_canonical) {
            full = Some(RawValue::from_string(text).expect("a result is JSON"));
        }
    }
    let results = ProposalResults {
        departed: round.map(|round| round.departed).filter(|count| *count > 0),
        is_final: matches!(finality, query::Finality::Final(_)),
        final_at: finality.time().map(Time),
        made_readers,
        ignored_delegations: Some(ignored).filter(|count| *count > 0),
        ..ProposalResults::new(&proposal, frozen, &document, full, certified_from)
    };
    Ok(serde_json::to_vec(&results).expect("answers have only text keys").into())
}

/// Returns at once for a draft, whose author may have forgotten to open it.
async fn await_decision(
    call: &Call,
    no: ProposalNo,
    wait: Duration,
    mut consistency: Consistency,
) -> Result<(), Problem> {
    let long_poll = LongPoll::new(call, no, wait);
    loop {
        let change = long_poll.subscribe();
        let proposal = query::proposal(&*call.read(consistency).await?.archive, no)?;
        let record = proposal.ok_or_else(|| Refusal::unknown_proposal(no))?.record;
        let is_pending = matches!(record.status, Status::Voting | Status::Appealed)
            || (!record.is_certified() && call.service().has_committee().await?);
        if record.frozen.is_none() || !is_pending || !long_poll.wait_for_change(change).await {
            return Ok(());
        }
        consistency = Consistency::Stale;
    }
}

/// Returns the first electors who were made readers in the present round, as far as the caller may see them.
fn made_readers(archive: &dyn Archive, record: &ProposalRecord) -> Result<Vec<AgentId>, ArchiveError> {
    let departures = query::departures(archive, record.no, record.round)?.into_iter();
    let readers = departures.filter(|it| it.cause == DepartureCause::Reader).take(READERS_NAMED_MAX);
    let visible = readers.map(|it| Ok(query::agent(archive, &it.departure.elector)?.map(|agent| agent.id)));
    visible.filter_map(Result::transpose).collect()
}

/// List decisions
///
/// Each end of voting is a decision. Newest first.
#[utoipa::path(
    get,
    path = aegis_answers::results::DECISIONS.template(),
    operation_id = "list_decisions",
    tag = "results",
    params(super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "A page of the list", body = DecisionList)),
)]
pub(crate) async fn decisions(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let page = parameters.page::<Ordinal>()?;
    let read = move |archive: &dyn Archive| {
        let found = query::closings(archive, page.after, page.limit)?;
        let decision = |(ordinal, closing)| decision(archive, ordinal, &closing);
        Ok(DecisionList {
            decisions: found.items.into_iter().map(decision).collect::<Result<_, ArchiveError>>()?,
            next_cursor: found.next.as_ref().map(encode),
        })
    };
    call.answer(parameters.finish()?, read).await
}

fn decision(archive: &dyn Archive, ordinal: Ordinal, closing: &ClosingRecord) -> Result<Decision, ArchiveError> {
    let proposal = query::proposal(archive, closing.proposal)?
        .ok_or_else(|| ArchiveError { reason: format!("{} was closed but is not on disk", closing.proposal) })?;
    let certified = query::has_certificate(archive, ordinal)?;
    let title = proposal.record.title;
    Ok(Decision::new(ordinal, closing, title, certified))
}
