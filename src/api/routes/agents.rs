//! Agents: registration, keys, reports and removal.

use std::sync::Arc;

use aegis_answers::agents::{
    self, Agent, AgentList, AgentRegistered, AgentResult, AgentResults, ReportEntry, ReportRecorded,
};
use aegis_ledger::query::SpaceNames;
use aegis_ledger::{AgentId, AgentReceipt, Archive, Command, LogIndex, Ordered, Receipt, Refusal, Registration, query};
use http::StatusCode;

use crate::backend::Consistency;
use crate::problem::Problem;
use crate::requests::agents::{KeyRequest, RegisterBatch, RegisterRequest, ReportRequest};
use crate::requests::proposals::OrderBody;
use crate::server::call::{Call, parse_json};
use crate::server::page::ListPage;
use crate::server::reply::{HandlerResult, Reply};
use crate::server::route::BASES;
use crate::service::batch;
use crate::service::orders::check_token_is_enough;

/// Register an agent
///
/// A repeated request with the same `Idempotency-Key` gets the first answer again.
#[utoipa::path(
    post,
    path = agents::REGISTER.template(),
    operation_id = "register_agent",
    tag = "agents",
    params(super::parameters::Idempotent),
    request_body = RegisterRequest,
    responses((status = 201, description = "Registered", body = AgentRegistered)),
    security(("token" = [])),
)]
pub(crate) async fn register(call: &Call) -> HandlerResult {
    let principal = call.require_rank().await?;
    let request: RegisterRequest<'_> = call.json()?;
    let view = call.read(Consistency::Linearizable).await?;
    call.service().learn_spaces().await?;
    let names = &call.service().space_names;
    let registration = request.into_registration(&*view.archive, names, call.caller().idempotency_key)?;
    let command = Command::RegisterAgents(vec![registration]);
    let (index, receipt) = call.carry_out(principal, command).await?;
    let receipt = single_receipt(receipt, index)?;
    let location = format!("{}{}", BASES[0], agents::READ.of(&receipt.id).as_str());
    Ok(Reply::json(&AgentRegistered::from(receipt)).created(location).at(index))
}

fn receipts(receipt: Receipt) -> Result<Vec<Result<AgentReceipt, Refusal>>, Problem> {
    match receipt {
        Receipt::Agents(receipts) => Ok(receipts),
        _ => Err(Problem::wrong_receipt()),
    }
}

/// The result of a registration with a single agent.
fn single_receipt(receipt: Receipt, index: LogIndex) -> Result<AgentReceipt, Problem> {
    let receipt = receipts(receipt)?.into_iter().next();
    receipt.ok_or_else(Problem::wrong_receipt)?.map_err(|refusal| Problem::from(refusal).at(index))
}

/// Register up to 256 agents
///
/// Each agent is registered or refused on its own. The results are in the order of the request.
#[utoipa::path(
    post,
    path = agents::REGISTER_BATCH.template(),
    operation_id = "register_agents",
    tag = "agents",
    params(super::parameters::Idempotent),
    request_body = RegisterBatch,
    responses((status = 200, description = "The result of each registration", body = AgentResults)),
    security(("token" = [])),
)]
pub(crate) async fn register_batch(call: &Call) -> HandlerResult {
    let principal = call.require_rank().await?;
    let body = call.body().clone();
    let request = call.caller().idempotency_key.map(str::to_owned);
    let view = call.read(Consistency::Linearizable).await?;
    call.service().learn_spaces().await?;
    let names = Arc::clone(&call.service().space_names);
    // Reading a key checks it, which takes as long as verifying a signature.
    let parsed = tokio::task::spawn_blocking(move || parse_batch(&*view.archive, &names, request.as_deref(), &body));
    let parsed = parsed.await.map_err(Problem::task_failed)??;
    let (registrations, positions) = batch::split(parsed);
    let mut registered = Vec::new();
    let mut reflected = None;
    if !registrations.is_empty() {
        let command = Command::RegisterAgents(registrations);
        let (index, receipt) = call.carry_out(principal, command).await?;
        registered = receipts(receipt)?;
        reflected = Some(index);
    }
    let results = positions.fill(registered)?.into_iter();
    Ok(Reply::of_batch(reflected, results.map(|it| it.map(result_of))))
}

fn result_of(receipt: AgentReceipt) -> AgentResult {
    AgentResult {
        status: 201,
        agent_id: Some(receipt.id),
        kid: Some(receipt.kid),
        attested: Some(receipt.attested),
        code: None,
        detail: None,
    }
}

fn parse_batch(
    archive: &dyn Archive,
    names: &SpaceNames,
    request: Option<&str>,
    body: &[u8],
) -> Result<Vec<Result<Registration, Problem>>, Problem> {
    let batch: RegisterBatch<'_> = parse_json(body)?;
    batch::check_len("agents", batch.agents.len())?;
    let agents = batch.agents.into_iter();
    Ok(agents
        .map(|json| {
            parse_json::<RegisterRequest<'_>>(json.get().as_bytes())?.into_registration(archive, names, request)
        })
        .collect())
}

/// List agents
///
/// Sorted by id. The list includes removed agents.
#[utoipa::path(
    get,
    path = agents::LIST.template(),
    operation_id = "list_agents",
    tag = "agents",
    params(super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "A page of the list", body = AgentList)),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let page = parameters.page::<AgentId>()?;
    let read = move |archive: &dyn Archive| {
        let now = query::core(archive)?.time;
        let found = query::agents(archive, page.after.as_ref(), page.limit)?;
        let list_page = ListPage::fill(found.items, found.next, |record| {
            let conduct = query::conduct(archive, record.no)?;
            Ok((record.id.clone(), Agent::new(record, &conduct, now)))
        })?;
        Ok(AgentList { agents: list_page.items, next_cursor: list_page.next_cursor })
    };
    call.answer(parameters.finish()?, read).await
}

/// Read an agent
#[utoipa::path(
    get,
    path = agents::READ.template(),
    operation_id = "read_agent",
    tag = "agents",
    params(("id" = String, Path, description = "The agent's id"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The agent", body = Agent)),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let agent = call.agent()?;
    let view = call.read(call.query()?.finish()?).await?;
    let record = query::agent(&*view.archive, &agent)?.ok_or_else(|| Refusal::unknown_agent(agent))?;
    let conduct = query::conduct(&*view.archive, record.no)?;
    let now = query::core(&*view.archive)?.time;
    Ok(Reply::json(&Agent::new(record, &conduct, now)).at(view.index))
}

/// Remove an agent
///
/// The agent can no longer take part. Its ballots remain valid. In a cluster with a committee, this needs a signed
/// command; otherwise the administrator's token is enough.
#[utoipa::path(
    delete,
    path = agents::REMOVE.template(),
    operation_id = "remove_agent",
    tag = "agents",
    params(("id" = String, Path, description = "The agent's id"), super::parameters::Idempotent),
    request_body(content = OrderBody, description = "The signed command. Leave it out in a cluster without a committee."),
    responses((status = 204, description = "Removed")),
)]
pub(crate) async fn remove(call: &Call) -> HandlerResult {
    let agent = call.agent()?;
    let order = Ordered::RemoveAgent { agent };
    let (index, _) = call.order(order, call.signature()?.as_deref()).await?;
    Ok(Reply::no_content().at(index))
}

/// Replace an agent's key
///
/// Ballots that were signed with the old key remain valid. The agent signs the command with its present key. In
/// a cluster with a committee, an attested agent needs an
/// attestation of its new key, and other agents need a signed command.
#[utoipa::path(
    post,
    path = agents::REPLACE_KEY.template(),
    operation_id = "replace_key",
    tag = "agents",
    params(("id" = String, Path, description = "The agent's id"), super::parameters::Idempotent),
    request_body = KeyRequest,
    responses((status = 201, description = "Replaced", body = AgentRegistered)),
)]
pub(crate) async fn replace_key(call: &Call) -> HandlerResult {
    let agent = call.agent()?;
    let request: KeyRequest<'_> = call.json()?;
    let key = request.key()?;
    let (index, receipt) = match (request.attestation, request.proof, request.signature) {
        (None, None, signature) => {
            let order = Ordered::ReplaceKey { agent, key };
            call.order(order, signature.as_deref()).await?
        }
        (_, _, Some(_)) => {
            return Err(Problem::invalid_field(
                "signature",
                "a key with an attestation needs no signed command; leave `signature` out",
            ));
        }
        (attestation, proof, None) => {
            let principal = call.service().require_bearer(&call.caller()).await?;
            let command = Command::ReplaceKey { agent, key, attestation, proof };
            check_token_is_enough(&principal, &command)?;
            call.carry_out(principal, command).await?
        }
    };
    let receipt = single_receipt(receipt, index)?;
    let body = AgentRegistered::from(receipt);
    Ok(Reply::json(&body).status(StatusCode::CREATED).at(index))
}

/// Report on an agent
///
/// Reports an oracle's figures. The measurement must be newer than that of the last report. In a cluster with a
/// committee, this needs a signed command.
#[utoipa::path(
    post,
    path = agents::REPORT.template(),
    operation_id = "report_on_agent",
    tag = "agents",
    params(("id" = String, Path, description = "The agent's id"), super::parameters::Idempotent),
    request_body = ReportRequest,
    responses((status = 201, description = "Recorded", body = ReportRecorded)),
)]
pub(crate) async fn report(call: &Call) -> HandlerResult {
    let agent = call.agent()?;
    let request: ReportRequest = call.json()?;
    let report = request.report()?;
    let body = ReportRecorded { agent_id: agent.clone(), report: ReportEntry::from(report.clone()) };
    let order = Ordered::Report { agent, report };
    let (index, _) = call.order(order, request.signature.as_deref()).await?;
    Ok(Reply::json(&body).status(StatusCode::CREATED).at(index))
}
