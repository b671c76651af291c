//! Orders to erase texts, and retention rules.

use aegis_answers::erasures::{self, Erasure, ErasureList, ErasureReceipt, RetentionRule, RetentionRuleList};
use aegis_answers::schema;
use aegis_ledger::{AgentId, Archive, BallotRetentionRecord, ErasureNo, Record as _, query};

use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::page::ListPage;
use crate::server::reply::{HandlerResult, Reply};

/// List orders to erase texts
///
/// The newest order comes first. The list also has the orders to delete ballots and spaces.
#[utoipa::path(
    get,
    path = erasures::LIST.template(),
    operation_id = "list_erasures",
    tag = "governance",
    params(
        ("agent" = inline(Option<schema::AgentId>), Query, description = "Only orders to erase the texts of this agent"),
        super::parameters::Paged,
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "A page of the list", body = ErasureList)),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let agent: Option<AgentId> = parameters.take_parsed("agent", "an agent id", |text| text.parse().ok())?;
    let page = parameters.page::<ErasureNo>()?;
    let read = move |archive: &dyn Archive| {
        let found = query::erasures(archive, agent.as_ref(), page.after, page.limit)?;
        let list_page = ListPage::fill(found.items, found.next, |(no, order)| Ok((no, Erasure::new(no, &order))))?;
        Ok(ErasureList { erasures: list_page.items, next_cursor: list_page.next_cursor })
    };
    call.answer(parameters.finish()?, read).await
}

/// Read an order to erase texts
///
/// The answer also says what the order waits for, which texts it leaves, and which nodes have removed the erased texts
/// from their files.
#[utoipa::path(
    get,
    path = erasures::READ.template(),
    operation_id = "read_erasure",
    tag = "governance",
    params(("id" = String, Path, description = "The order's id", example = "erasure_12"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The order", body = ErasureReceipt)),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let consistency = call.query()?.finish()?;
    let no = call.erasure()?;
    let members = call.backend().status().members.into_iter().map(|member| (member.id.0, member.name)).collect();
    let read = move |archive: &dyn Archive| {
        let order = query::erasure(archive, no)?.ok_or_else(|| Problem::unknown_erasure(&no.to_string()))?;
        Ok(ErasureReceipt::read(archive, no, &order, members)?)
    };
    call.answer(consistency, read).await
}

/// List the rules that erase texts and delete ballots automatically
#[utoipa::path(
    get,
    path = erasures::RULES.template(),
    operation_id = "list_retention_rules",
    tag = "governance",
    params(super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The rules", body = RetentionRuleList)),
)]
pub(crate) async fn rules(call: &Call) -> HandlerResult {
    let view = call.read(call.query()?.finish()?).await?;
    let rules = query::retention_rules(&*view.archive)?.into_iter().map(RetentionRule::from).collect();
    let ballots = BallotRetentionRecord::all(&*view.archive)?.into_iter().map(Into::into).collect();
    Ok(Reply::json(&RetentionRuleList { rules, ballots }).at(view.index))
}
