//! Spaces: groups of agents that decide separately.

use std::sync::Arc;

use aegis_answers::spaces::CallerSpace;
use aegis_answers::spaces::{self, Space, SpaceList, SpaceSize};
use aegis_http::Holder;
use aegis_ledger::{Archive, Principal, SpaceId, query};

use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::page::ListPage;
use crate::server::reply::{HandlerResult, Reply};
use crate::service::clock;

/// List spaces
///
/// Only spaces that you may read.
#[utoipa::path(
    get,
    path = spaces::LIST.template(),
    operation_id = "list_spaces",
    tag = "spaces",
    params(super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "A page of the list", body = SpaceList)),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let page = parameters.page::<SpaceId>()?;
    let consistency = parameters.finish()?;
    let read = move |archive: &dyn Archive| {
        let found = query::spaces(archive, page.after.as_ref(), page.limit)?;
        let (undecided, now) = (query::undecided(archive)?, clock(archive)?);
        let list_page = ListPage::fill(found.items, found.next, |space| {
            let open = undecided.get(&space.id).copied().unwrap_or(0);
            Ok((space.id.clone(), Space::read(archive, space, open, now)?))
        })?;
        Ok(SpaceList { spaces: list_page.items, next_cursor: list_page.next_cursor })
    };
    call.answer(consistency, read).await
}

/// Read a space
#[utoipa::path(
    get,
    path = spaces::READ.template(),
    operation_id = "read_space",
    tag = "spaces",
    params(("id" = String, Path, description = "The name of the space (not its `id`)"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The space", body = Space)),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let name = call.named_space()?;
    let consistency = call.query()?.finish()?;
    call.limit_to_space(&name);
    let names = Arc::clone(&call.service().space_names);
    let read = move |archive: &dyn Archive| {
        let space = names.find(archive, &name)?.ok_or_else(|| Problem::unknown_space(&name))?;
        let open = query::undecided(archive)?.remove(&space.id).unwrap_or(0);
        Ok(Space::read(archive, space, open, clock(archive)?)?)
    };
    call.answer(consistency, read).await
}

/// Measure a space
///
/// Unlike `bytes` of the space, this also counts members, electorates, results, events and indexes. The node reads all
/// rows of the space for it.
#[utoipa::path(
    get,
    path = spaces::SIZE.template(),
    operation_id = "measure_space",
    tag = "spaces",
    params(("id" = String, Path, description = "The name of the space (not its `id`)"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The size", body = SpaceSize)),
)]
pub(crate) async fn size(call: &Call) -> HandlerResult {
    let name = call.named_space()?;
    let consistency = call.query()?.finish()?;
    call.limit_to_space(&name);
    let view = call.read(consistency).await?;
    let (index, space) = (view.index, call.read_access().only.flatten());
    let space = space.ok_or_else(|| Problem::unknown_space(&name))?;
    let stored = call
        .service()
        .run_analysis(call.identity.holder(), view, move |archive| Ok(query::stored_bytes(archive, &space)?));
    Ok(Reply::json(&SpaceSize { stored_bytes: stored.await? }).at(index))
}

/// Read your own space
///
/// Acts such as `set_tiers` apply to this space, whichever space a request reads.
#[utoipa::path(
    get,
    path = aegis_answers::spaces::OF_CALLER.template(),
    operation_id = "read_own_space",
    tag = "spaces",
    params(super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The space", body = CallerSpace)),
)]
pub(crate) async fn of_caller(call: &Call) -> HandlerResult {
    let view = call.read(call.query()?.finish()?).await?;
    let space = call.read_access().own;
    let agent_id = match call.identity.authenticated() {
        Some(Holder::Principal(Principal::Agent(id))) => Some(id.clone()),
        _ => None,
    };
    Ok(Reply::json(&CallerSpace { space, agent_id }).at(view.index))
}
