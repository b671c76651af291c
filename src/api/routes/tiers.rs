//! Tiers, by which large amounts need more votes or approvals.

use aegis_answers::schema;
use aegis_answers::tiers::{self, TierList, TierSetAnswer};
use aegis_ledger::{Demand, query};

use super::proposals::author_of;
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::reply::{HandlerResult, Reply};

/// List tiers
///
/// The tiers of your own space, or of the space in `space`. A proposal whose amount is in a tier is refused unless it
/// asks for the category or the number of approvals that the tier needs.
#[utoipa::path(
    get,
    path = tiers::LIST.template(),
    operation_id = "list_tiers",
    tag = "governance",
    params(
        ("author" = inline(Option<schema::AgentId>), Query, description = "Also add up the amounts of this agent, or of `administrator`, in each window"),
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "The tiers", body = TierList)),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let author = parameters.take_parsed("author", "an agent id or administrator", author_of)?;
    let view = call.read(parameters.finish()?).await?;
    let (index, read_access) = (view.index, call.read_access());
    let space = read_access.only.unwrap_or(read_access.own);
    let answer = call.off_thread(view, move |archive| {
        let (space, now) = (space.as_ref(), query::core(archive)?.time);
        let demands = query::demands(archive, space)?;
        let sets = query::tiers(archive, space)?.into_iter().map(|set| {
            let earlier = |author| query::earlier_amount(archive, space, &set, author, now);
            let earlier = author.as_ref().map(earlier).transpose()?;
            let is_open = demands.contains(&(Demand::OpenVotes, set.name.clone()));
            Ok(TierSetAnswer::new(set, earlier, is_open))
        });
        let sets = sets.collect::<Result<_, Problem>>()?;
        Ok(TierList { sets })
    });
    let answer = answer.await.map_err(|problem| problem.at(index))?;
    Ok(Reply::json(&answer).at(index))
}
