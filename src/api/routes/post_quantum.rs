//! The committee's quantum-safe keys and checkpoints.

use aegis_answers::ProblemDocument;
use aegis_answers::committee::KeyLists;
use aegis_ledger::{Archive, Command, PostQuantumStep, Principal, query};

use super::committee::signed_note;
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::reply::{HandlerResult, Reply};

/// Start quantum-safe checkpoints
///
/// From now on, the seats also sign every checkpoint with ML-DSA-44. This covers all earlier decisions too. Needs level 6.
#[utoipa::path(
    post,
    path = aegis_answers::committee::START_POST_QUANTUM.template(),
    operation_id = "start_post_quantum",
    tag = "committee",
    params(super::parameters::Idempotent),
    responses(
        (status = 204, description = "The seats announce their keys"),
        (status = 404, description = "`no_committee`: the cluster has no committee", body = ProblemDocument, content_type = "application/problem+json"),
    ),
    security(("token" = [])),
)]
pub(crate) async fn start(call: &Call) -> HandlerResult {
    if !call.service().has_committee().await? {
        return Err(Problem::no_committee());
    }
    let command = Command::PostQuantum(PostQuantumStep::Start);
    let (index, _) = call.carry_out(Principal::System, command).await?;
    Ok(Reply::no_content().at(index))
}

/// Read the lists of quantum-safe keys
///
/// Returns the signed lists of one epoch. An epoch gets another list whenever one of its seats announces a key.
#[utoipa::path(
    get,
    path = aegis_answers::committee::KEY_LISTS.template(),
    operation_id = "read_post_quantum_keys",
    tag = "committee",
    params(
        ("epoch" = Option<u64>, Query, description = "The number of an epoch; by default the newest"),
        super::parameters::ConsistencyParameter,
    ),
    responses(
        (status = 200, description = "The lists", body = KeyLists),
        (status = 404, description = "`no_committee`: the cluster has no committee", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn keys(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let epoch = parameters.take_parsed("epoch", "the number of an epoch", |text| text.parse::<u64>().ok())?;
    let view = call.read(parameters.finish()?).await?;
    let archive: &dyn Archive = &*view.archive;
    let newest = query::newest_committee(archive, call.backend().genesis())?;
    let epoch = epoch.unwrap_or(newest.ok_or_else(Problem::no_committee)?.epoch);
    let lists = KeyLists {
        started: query::post_quantum_keys(archive)?.is_some(),
        epoch,
        lists: query::key_lists(archive, epoch)?,
    };
    Ok(Reply::json(&lists).at(view.index))
}

/// Read the newest quantum-safe checkpoint
///
/// The checkpoint is like that of `GET /tlog/checkpoint`, but the seats have cosigned it with ML-DSA-44.
#[utoipa::path(
    get,
    path = aegis_answers::committee::POST_QUANTUM_HEAD.template(),
    operation_id = "read_post_quantum_checkpoint",
    tag = "committee",
    params(super::parameters::ConsistencyParameter),
    responses(
        (
            status = 200, description = "The checkpoint", body = String, content_type = "text/plain",
            example = "aegis/<cluster id>/incarnation/0\n64\n<base64 of the root>\n\n— aegis/<cluster id>/incarnation/0 <base64>\n— aegis/<cluster id>/n1 <base64>\n",
        ),
        (status = 404, description = "`no_checkpoint`: there is no such checkpoint yet, or this node has no seat in the committee", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn checkpoint(call: &Call) -> HandlerResult {
    signed_note(call, |standing| standing.post_quantum_head).await
}
