//! Advice for a proposal.

use std::sync::Arc;

use aegis_advice::Adviser;
use aegis_answers::advice::{self, Advice};
use aegis_answers::schema;
use aegis_http::Holder;
use aegis_ledger::{AgentId, Archive, Principal, Refusal};

use super::deleted::LeftOut;
use crate::server::call::Call;
use crate::server::reply::{HandlerResult, Reply};
use crate::service::clock;

/// Read advice for a proposal
///
/// Says what has changed since the last approved request, and lists warnings, precedents and forecasts. It uses only
/// proposals of the same space. It is computed for each request, and is one node's word.
#[utoipa::path(
    get,
    path = advice::READ.template(),
    operation_id = "read_advice",
    tag = "proposals",
    params(
        ("id" = String, Path, description = "The proposal's id"),
        ("agent" = inline(Option<schema::AgentId>), Query, description = "The agent who asks, unless the token says that. Electors see the forecast of the outcome only after they have voted."),
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "The advice", body = Advice)),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let mut parameters = call.query()?;
    let named = parameters.take_parsed("agent", "an agent's id", |id| id.parse::<AgentId>().ok())?;
    let view = call.read(parameters.finish()?).await?;
    let reader = match call.identity.authenticated() {
        Some(Holder::Principal(Principal::Agent(id))) => Some(id.clone()),
        _ => named,
    };
    let (genesis, index) = (call.backend().genesis().clone(), view.index);
    let left_out = LeftOut::read(&*view.archive, &call.read_access())?;
    let cache = Arc::clone(&call.service().advice_cache);
    let advise = move |archive: &dyn Archive| {
        let adviser =
            Adviser { archive, genesis: &genesis, cache: &cache, reader: reader.as_ref(), now: clock(archive)? };
        let advice = adviser.advise(no)?;
        Ok(advice.ok_or_else(|| Refusal::unknown_proposal(no))?)
    };
    let advice = call.off_thread(view, advise).await.map_err(|problem| problem.at(index))?;
    Ok(left_out.add_to(Reply::json(&advice).at(index)))
}
