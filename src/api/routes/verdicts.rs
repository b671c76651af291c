//! The verdicts of a proposal and of a space.
//!
//! A proof has the changes of the committee, which belong to `default`. So the handlers read an unfiltered view.

use std::time::Duration;

use aegis_answers::{PAGE_ITEMS_MAX, ProblemDocument, schema};
use aegis_ledger::query::{self, Finality};
use aegis_ledger::{
    Archive, DEFAULT_SPACE, Level, ProblemCode, ProposalRecord, Record as _, Refusal, SpaceId, SpaceRecord,
};

use super::long_poll::LongPoll;
use crate::backend::{Consistency, LedgerView};
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::reply::{HandlerResult, Reply};

/// Read a proposal's verdict
///
/// The verdict proves offline that the proposal has ended for good, in which space, who was asked, and what they answered.
/// It exists once no round, appeal or arbiter can change the outcome, and the policy's delay is over. The file has the
/// proposal's document, unless that is erased.
///
/// With `wait`, the node answers once there is a verdict or the time is over.
#[utoipa::path(
    get,
    path = aegis_answers::results::VERDICT.template(),
    operation_id = "read_verdict",
    tag = "results",
    params(
        ("id" = String, Path, description = "The proposal's id", example = "prop_12345"),
        ("wait" = inline(Option<schema::Seconds>), Query, description = "How long to wait for the verdict, at most 60 s"),
        super::parameters::ConsistencyParameter,
    ),
    responses(
        (
            status = 200, description = "The verdict file", body = std::collections::BTreeMap<String, serde_json::Value>,
            example = json!({
                "version": "1",
                "verdict": "{\"answer\":\"yes\",\"asked\":\"members\", ...}",
                "proof": {
                    "epoch": "0", "incarnation": "0", "size": "2", "root": "<hex>", "path": ["<hex>"],
                    "signatures": [{"seat": "0", "sig": "<base64 of 64 bytes>"}, {"seat": "2", "sig": "<base64 of 64 bytes>"}],
                },
                "document": "{\"content\":{\"deploy\":\"X\"},\"description\":\"Today.\",\"title\":\"Deploy X\",\"type\":\"decision\"}",
                "committee_changes": [],
            }),
        ),
        (status = 404, description = "`not_final`: there is no verdict yet. `unknown_proposal`: there is no such proposal.", body = ProblemDocument, content_type = "application/problem+json"),
        (status = 410, description = "`no_verdict`: the proposal has ended without a vote, or before the cluster gave verdicts.", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let mut parameters = call.query()?;
    let long_poll = LongPoll::begin(call, no, &mut parameters)?;
    let mut consistency = parameters.finish()?;
    loop {
        let (change, mut heads) = (long_poll.subscribe(), call.backend().verdict_changes());
        heads.mark_unchanged();
        let view = call.read_unfiltered(consistency).await?;
        if !call.read_access().sees(query::space_of(&*view.archive, no)?.as_ref()) {
            return Err(Refusal::unknown_proposal(no).into());
        }
        if let Some(file) = query::verdict_file(&*view.archive, call.backend().genesis(), no)? {
            let body = serde_json::to_vec(&file).expect("a verdict file has only text keys");
            return Ok(Reply::bytes("application/json", body).at(view.index));
        }
        let record = ProposalRecord::read(&*view.archive, no)?.ok_or_else(|| Refusal::unknown_proposal(no))?;
        let (finality, level) = (query::finality(&*view.archive, &record)?, query::core(&*view.archive)?.level);
        drop(view);
        let goes_on = match finality {
            Finality::Never => false,
            Finality::Awaited(_) => long_poll.wait_for_change(change).await,
            Finality::Unsigned(_) | Finality::Final(_) => long_poll.wait_for_change(heads.changed()).await,
        };
        if !goes_on {
            return Err(no_verdict(&record, finality, level));
        }
        consistency = Consistency::Stale;
    }
}

/// List verdicts
///
/// The signed verdicts of the caller's space, in their order, with their documents. The proof of the last one covers the
/// page. docs/formats/verdict.md says how to verify it.
///
/// With `wait`, the node answers once there is a verdict after `after`, or the time is over.
#[utoipa::path(
    get,
    path = aegis_answers::results::VERDICTS.template(),
    operation_id = "list_verdicts",
    tag = "results",
    params(
        ("after" = Option<u64>, Query, description = "The number of the last verdict that the caller has", maximum = 9_007_199_254_740_991_u64),
        ("limit" = Option<u32>, Query, description = "The most verdicts in the page", minimum = 1, maximum = 1000),
        ("wait" = inline(Option<schema::Seconds>), Query, description = "How long to wait for a verdict, at most 60 s"),
        super::parameters::ConsistencyParameter,
    ),
    responses((
        status = 200, description = "A page of verdicts", body = std::collections::BTreeMap<String, serde_json::Value>,
        example = json!({"incarnation": "0", "history": [], "previous": null, "verdicts": []}),
    )),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let after = parameters.take_parsed("after", "the number of a verdict", |text| text.parse::<u64>().ok())?;
    let is_limit = |limit: &usize| (1..=PAGE_ITEMS_MAX).contains(limit);
    let limit =
        parameters.take_parsed("limit", "a number from 1 to 1000", |text| text.parse().ok().filter(is_limit))?;
    let (after, limit) = (after.unwrap_or(0), limit.unwrap_or(PAGE_ITEMS_MAX));
    let long_poll = LongPoll::of_query(call, &mut parameters)?;
    let (mut consistency, mut change) = (parameters.finish()?, call.backend().verdict_changes());
    loop {
        change.mark_unchanged();
        let (view, space) = read_decided(call, consistency).await?;
        let backend = call.backend().clone();
        let record = space.as_ref().map(|id| SpaceRecord::read(&*view.archive, id)).transpose()?.flatten();
        if !call.read_access().sees(record.as_ref()) {
            return Err(Problem::unknown_space(space.as_ref().map_or(DEFAULT_SPACE, SpaceId::as_str)));
        }
        // A caller that has more verdicts than there are must learn of the restore at once.
        if query::signed_verdicts(&*view.archive, space.as_ref())? != after || long_poll.is_over() {
            let page = move |archive: &dyn Archive| {
                Ok(query::verdict_page(archive, backend.genesis(), space.as_ref(), after, limit)?)
            };
            return call.answer_from(view, page).await;
        }
        drop(view);
        long_poll.wait_for(&mut change).await;
        consistency = Consistency::Stale;
    }
}

/// Returns a view for a follower, and the space that the request names or else the caller's. Restored tables have their
/// old incarnation at first, so a follower would take them for those of a node that is behind.
pub(super) async fn read_decided(
    call: &Call,
    consistency: Consistency,
) -> Result<(LedgerView, Option<SpaceId>), Problem> {
    let view = call.read_unfiltered(consistency).await?;
    if query::core(&*view.archive)?.awaits_incarnation {
        let detail = "the cluster was restored, and its new incarnation has not begun yet; try again in a moment";
        return Err(Problem::new(ProblemCode::NodeBehind, detail).retry_after(Duration::from_secs(1)));
    }
    Ok((view, call.own_space()))
}

fn no_verdict(record: &ProposalRecord, finality: Finality, level: Level) -> Problem {
    let (no, status, first) = (record.no, record.status.as_str(), Level::first(Level::has_verdicts));
    let never = |why: &str| Problem::new(ProblemCode::NoVerdict, format!("{no} gets no verdict, since {why}"));
    let detail = match finality {
        Finality::Never if record.frozen.is_none() => return never("its vote never opened"),
        Finality::Never if level.has_verdicts() => return never(&format!("it was final before level {first}")),
        // The rise of the level decides which proposals still get one.
        Finality::Never => format!("the cluster is at level {level}, and gives verdicts only from level {first} on"),
        Finality::Awaited(Some(at)) => format!("{no} is not final until {}", at.rfc3339()),
        Finality::Awaited(None) => format!("{no} is not final yet; its status is {status}"),
        Finality::Unsigned(_) | Finality::Final(_) => {
            format!("the committee has not signed the verdict of {no} yet; try again in a moment")
        }
    };
    Problem::new(ProblemCode::NotFinal, detail)
}
