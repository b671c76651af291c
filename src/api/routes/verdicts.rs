//! The verdict of a proposal.

use aegis_answers::{ProblemDocument, schema};
use aegis_ledger::query::{self, Finality};
use aegis_ledger::{ProblemCode, ProposalRecord, Record as _, Refusal};

use super::long_poll::LongPoll;
use crate::backend::Consistency;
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
        let (change, mut heads) = (long_poll.subscribe(), call.backend().verdict_heads());
        heads.mark_unchanged();
        let view = call.read(consistency).await?;
        if let Some(file) = query::verdict_file(&*view.archive, call.backend().genesis(), no)? {
            let body = serde_json::to_vec(&file).expect("a verdict file has only text keys");
            return Ok(Reply::bytes("application/json", body).at(view.index));
        }
        let record = ProposalRecord::read(&*view.archive, no)?.ok_or_else(|| Refusal::unknown_proposal(no))?;
        let finality = query::finality(&*view.archive, &record)?;
        drop(view);
        let goes_on = match finality {
            Finality::Never => false,
            Finality::Awaited(_) => long_poll.wait_for_change(change).await,
            Finality::Unsigned(_) | Finality::Final(_) => long_poll.wait_for_change(heads.changed()).await,
        };
        if !goes_on {
            return Err(no_verdict(&record, finality));
        }
        consistency = Consistency::Stale;
    }
}

fn no_verdict(record: &ProposalRecord, finality: Finality) -> Problem {
    let (no, status) = (record.no, record.status.as_str());
    let detail = match finality {
        Finality::Never if record.frozen.is_none() => format!("{no} gets no verdict, since its vote never opened"),
        Finality::Never => format!("{no} gets no verdict, since it was decided before the cluster gave verdicts"),
        Finality::Awaited(Some(at)) => format!("{no} is not final until {}", at.rfc3339()),
        Finality::Awaited(None) => format!("{no} is not final yet; its status is {status}"),
        Finality::Unsigned(_) | Finality::Final(_) => {
            format!("the committee has not signed the verdict of {no} yet; try again in a moment")
        }
    };
    Problem::new(if finality == Finality::Never { ProblemCode::NoVerdict } else { ProblemCode::NotFinal }, detail)
}
