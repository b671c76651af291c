//! Invitations: who invited whom, and who asked for a new key.

use aegis_answers::invitations::{self, AgentInvitations, InvitationList};
use aegis_ledger::{AgentId, Archive, query};

use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::page::ListPage;
use crate::server::reply::{HandlerResult, Reply};
use crate::service::clock;

/// List invitations
///
/// Sorted by the agents' ids. The cluster does not know the names of people who have not joined.
#[utoipa::path(
    get,
    path = invitations::LIST.template(),
    operation_id = "list_invitations",
    tag = "agents",
    params(super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "A page of the list", body = InvitationList)),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let page = parameters.page::<AgentId>()?;
    let read = move |archive: &dyn Archive| {
        let now = clock(archive)?;
        let found = query::invitations(archive, page.after.as_ref(), page.limit)?;
        let list_page = ListPage::fill(found.items, found.next, |record| {
            Ok((record.agent.clone(), AgentInvitations::new(record, now)))
        })?;
        Ok(InvitationList { agents: list_page.items, next_cursor: list_page.next_cursor })
    };
    call.answer(parameters.finish()?, read).await
}

/// Read an agent's invitations
#[utoipa::path(
    get,
    path = invitations::READ.template(),
    operation_id = "read_invitations_of_agent",
    tag = "agents",
    params(("id" = String, Path, description = "The agent's id"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The invitations", body = AgentInvitations)),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let agent = call.agent()?;
    let view = call.read(call.query()?.finish()?).await?;
    let record = query::invitations_of(&*view.archive, &agent)?;
    let record = record.ok_or_else(|| Problem::not_found("this agent has no invitations"))?;
    let invitations = AgentInvitations::new(record, clock(&*view.archive)?);
    Ok(Reply::json(&invitations).at(view.index))
}
