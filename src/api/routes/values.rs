//! The parameters of a space.

use aegis_answers::parameters::{self, Parameter, ParameterAnswer, ParameterHistory, ParameterList};
use aegis_answers::{ProblemDocument, schema};
use aegis_crypto::Digest;
use aegis_ledger::{
    Archive, DEFAULT_SPACE, Name, ParameterRecord, ProblemCode, Record as _, ReportWeights, SpaceId, SpaceRecord, key,
    query,
};
use bytes::Bytes;

use super::long_poll::LongPoll;
use super::verdicts::read_decided;
use crate::backend::Consistency;
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::page::ListPage;
use crate::server::query::ParameterVersionNo;
use crate::server::reply::{HandlerResult, Reply};

/// List parameters
///
/// The parameters that decisions have set in the space that `space` names, or else in `default`, sorted by name.
#[utoipa::path(
    get,
    path = aegis_answers::governance::PARAMETERS.template(),
    operation_id = "list_parameters",
    tag = "governance",
    params(super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "A page of the list", body = ParameterList)),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut asked = call.query()?;
    let page = asked.page::<Name>()?;
    // The parameters of `default` are the cluster's, so all spaces may read them.
    let (view, space) = (call.read_unfiltered(asked.finish()?).await?, call.read_access().only.flatten());
    call.answer_from(view, move |archive| {
        let found = query::parameters(archive, space.as_ref(), page.after.as_ref(), page.limit)?;
        let listed = ListPage::fill(found.items, found.next, |it| Ok((it.name.clone(), Parameter::from(it))))?;
        let weights = query::settings::<ReportWeights>(archive, None, 1)?.items.pop();
        let report_weights = weights.map(|(_, it)| it.value);
        Ok(ParameterList { parameters: listed.items, report_weights, next_cursor: listed.next_cursor })
    })
    .await
}

/// Read a parameter
///
/// The newest version in the space that `space` names, or else in the caller's, with the proof that a vote of the whole
/// space has set it. A deleted parameter has the value null.
///
/// With `wait`, the node answers once there is a version above `after` that is not unproved, or the time is over.
/// It answers at once if it has no version as high as `after`, which happens after a restore.
#[utoipa::path(
    get,
    path = parameters::READ.template(),
    operation_id = "read_parameter",
    tag = "governance",
    params(
        ("name" = String, Path, description = "The parameter's name", example = "checkout"),
        ("after" = Option<u64>, Query, description = "With `wait`: the version that the caller has", maximum = 9_007_199_254_740_991_u64),
        ("wait" = inline(Option<schema::Seconds>), Query, description = "How long to wait for a later version, at most 60 s"),
        super::parameters::ConsistencyParameter,
    ),
    responses(
        (status = 200, description = "The parameter", body = ParameterAnswer),
        (status = 404, description = "`unknown_parameter`: no decision has set it.", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let name = name_in(call)?;
    let mut asked = call.query()?;
    let after = asked.take_parsed("after", "a version", |text| text.parse::<u64>().ok())?.unwrap_or(0);
    let long_poll = LongPoll::of_query(call, &mut asked)?;
    let mut consistency = asked.finish()?;
    let (mut values, mut verdicts) = (call.backend().parameter_changes(), call.backend().verdict_changes());
    loop {
        values.mark_unchanged();
        verdicts.mark_unchanged();
        let (view, space) = read_decided(call, consistency).await?;
        let (archive, index) = (&*view.archive, view.index);
        let record = ParameterRecord::find(archive, space.as_ref(), &name)?;
        let version = record.as_ref().map_or(0, |record| record.version);
        // A caller that has a later version than there is must learn of the restore at once.
        let is_over = version < after || long_poll.is_over();
        let mut change = &mut values;
        if version > after || is_over {
            let record = record.ok_or_else(|| unknown(archive, space.as_ref(), &name).at(index))?;
            let (answer, is_unproved) = answer_for(call, archive, space.as_ref(), record)?;
            if !is_unproved || is_over {
                return Ok(Reply::bytes("application/json", answer).at(index));
            }
            change = &mut verdicts;
        }
        drop(view);
        long_poll.wait_for(change).await;
        consistency = Consistency::Stale;
    }
}

/// Returns the answer, and whether it still awaits its proof. One that has its proof never changes.
fn answer_for(
    call: &Call,
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    record: ParameterRecord,
) -> Result<(Bytes, bool), Problem> {
    let incarnation = query::core(archive)?.incarnation;
    let (cache, key) = (&call.service().proved_parameters, key::parameter_version(space, &record.name, record.version));
    let key = Digest::of([key, key::number(incarnation), key::number(record.since.0)].concat());
    if let Some(body) = cache.get(&key) {
        return Ok((body, false));
    }
    let evidence = query::parameter_evidence(archive, call.backend().genesis(), &record)?;
    let answer = ParameterAnswer::new(record, incarnation, evidence);
    let body = Bytes::from(serde_json::to_vec(&answer).expect("answers have only text keys"));
    if answer.proof.is_some() {
        cache.insert(key, body.clone());
    }
    Ok((body, answer.unproved))
}

/// List the versions of a parameter
///
/// All values that the parameter has had in the space that `space` names, or else in the caller's, oldest first.
#[utoipa::path(
    get,
    path = parameters::HISTORY.template(),
    operation_id = "list_parameter_versions",
    tag = "governance",
    params(
        ("name" = String, Path, description = "The parameter's name", example = "checkout"),
        super::parameters::Paged,
        super::parameters::ConsistencyParameter,
    ),
    responses(
        (status = 200, description = "A page of the list", body = ParameterHistory),
        (status = 404, description = "`unknown_parameter`: no decision has set it.", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn history(call: &Call) -> HandlerResult {
    let name = name_in(call)?;
    let mut asked = call.query()?;
    let page = asked.page::<ParameterVersionNo>()?;
    let (view, space) = read_decided(call, asked.finish()?).await?;
    call.answer_from(view, move |archive| {
        let found = query::parameter_history(archive, space.as_ref(), &name, page.after.unwrap_or(0), page.limit)?;
        if found.items.is_empty() && page.after.is_none() {
            return Err(unknown(archive, space.as_ref(), &name));
        }
        let listed = ListPage::fill(found.items, found.next, |it| Ok((it.version, Parameter::from(it))))?;
        Ok(ParameterHistory { versions: listed.items, next_cursor: listed.next_cursor })
    })
    .await
}

fn name_in(call: &Call) -> Result<Name, Problem> {
    call.param().parse().map_err(|_| {
        let name: String = call.param().chars().take(80).collect();
        Problem::new(ProblemCode::UnknownParameter, format!("no parameter can have the name {name}"))
    })
}

fn unknown(archive: &dyn Archive, space: Option<&SpaceId>, name: &Name) -> Problem {
    let record = match space.map(|id| SpaceRecord::read(archive, id)).transpose() {
        Ok(record) => record.flatten(),
        Err(error) => return error.into(),
    };
    let space = record.as_ref().map_or(DEFAULT_SPACE, |record| record.name.as_str());
    Problem::new(
        ProblemCode::UnknownParameter,
        format!("no decision has set the parameter {name} in the space {space}"),
    )
}
