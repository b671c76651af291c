//! The route that counts the reports on decisions.

use aegis_advice::{OutcomeQuery, forecast_quality};
use aegis_answers::outcomes::{self, DecisionOutcomes, OutcomeGrouping, PROPOSALS_MAX};
use aegis_answers::schema;

use super::analysis::number;
use crate::server::call::Call;
use crate::server::reply::{HandlerResult, Reply};
use crate::service::clock;

/// Count the reports on decisions
///
/// The answer counts the decisions of one space that worked, failed or have no report. It also lists overdue reports,
/// and scores the forecasts. Without `space`, this is about the caller's own space. Reports are their authors' word.
#[utoipa::path(
    get,
    path = outcomes::READ.template(),
    operation_id = "analyse_outcomes",
    tag = "analysis",
    params(
        ("by" = inline(Option<schema::Grouping>), Query, description = "Groups the decisions by `category`, `rule` or `author`; by `category` if absent"),
        ("proposals" = Option<u32>, Query, minimum = 1, maximum = 10000, description = "How many of the newest proposals to analyse; 10000 if absent"),
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "The figures", body = DecisionOutcomes)),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let by = parameters.take_parsed("by", "category, rule or author", OutcomeGrouping::from_word)?;
    let proposals = number(&mut parameters, "proposals", 1..=PROPOSALS_MAX)?;
    let view = call.read(parameters.finish()?).await?;
    let (index, read_access) = (view.index, call.read_access());
    let space = read_access.only.unwrap_or(read_access.own);
    let service = call.service();
    let cache = service.advice_cache.clone();
    let found = service.run_analysis(call.identity.holder(), view, move |archive| {
        let forecasts = forecast_quality(archive, space.as_ref(), &cache)?;
        let query = OutcomeQuery {
            space,
            proposals: proposals.unwrap_or(PROPOSALS_MAX),
            by: by.unwrap_or_default(),
            now: clock(archive)?,
        };
        Ok(query.answer(archive, forecasts)?)
    });
    Ok(Reply::json(&found.await?).at(index))
}
