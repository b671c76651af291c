//! Agents that joined together and vote alike, and the decisions that agents have tipped.

use std::collections::BTreeSet;

use aegis_advice::{NewcomerCriteria, tipped_by};
use aegis_answers::schema;
use aegis_answers::sybil::{self, NAMED_AGENTS_MAX, NewcomerGroups, TippedPage};
use aegis_ledger::{AgentId, ProposalNo, Refusal, query};

use super::analysis::{AnalysisScope, PROPOSALS_MAX, analyse, number, threshold};
use super::deleted::LeftOut;
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::query::encode;
use crate::server::reply::{HandlerResult, Reply};

/// Find newcomers that vote alike
///
/// Lists groups of agents that joined together and vote more alike than other voters do, with the decisions that they
/// tipped. One person may control such a group (a Sybil attack), but this is no proof. Nobody is excluded.
#[utoipa::path(
    get,
    path = sybil::NEWCOMERS.template(),
    operation_id = "analyse_newcomers",
    tag = "analysis",
    params(
        AnalysisScope,
        ("within_s" = Option<u64>, Query, description = "Agents joined together if they were registered up to this many seconds before or after one of them. If absent, it is 86400, and all newcomers are also examined together"),
        ("threshold" = Option<f64>, Query, minimum = 0, maximum = 1, description = "The share of disputed decisions on which a member must answer like its group. If absent, only the statistical test decides"),
        ("min_answers" = Option<u32>, Query, minimum = 1, maximum = 1000, description = "Only compares agents that have answered at least this many disputed decisions; 5 if absent"),
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "The groups", body = NewcomerGroups)),
)]
pub(crate) async fn newcomers(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let usual = NewcomerCriteria::default();
    let within_s = parameters.take_parsed("within_s", "a number", |text| text.parse().ok())?;
    let answers_min = number(&mut parameters, "min_answers", 1..=PROPOSALS_MAX)?;
    let criteria = NewcomerCriteria {
        within_s,
        threshold: threshold(&mut parameters)?,
        answers_min: answers_min.unwrap_or(usual.answers_min),
    };
    analyse(call, parameters, move |newest| {
        let found = aegis_advice::newcomers(newest.archive, newest.count, &criteria);
        Ok(found?)
    })
    .await
}

/// Find the decisions that agents tipped
///
/// Counts decisions again as if these agents had never been electors, and lists those that would have been different.
/// The pages go from the newest decision to the oldest; `limit` is the number of decisions that a page counts.
#[utoipa::path(
    get,
    path = sybil::TIPPED.template(),
    operation_id = "analyse_tipped",
    tag = "analysis",
    params(
        ("agents" = inline(schema::AgentIds), Query, description = "The ids of up to 200 agents, separated by commas"),
        super::parameters::ConsistencyParameter,
        super::parameters::Paged,
    ),
    responses((status = 200, description = "The tipped decisions of a page", body = TippedPage)),
)]
pub(crate) async fn tipped(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let page = parameters.page::<ProposalNo>()?;
    let expected = format!("a list of up to {NAMED_AGENTS_MAX} agent ids");
    let agents = parameters.take_parsed("agents", &expected, |text| {
        let agents: BTreeSet<AgentId> = text.split(',').map(|id| id.parse().ok()).collect::<Option<_>>()?;
        (agents.len() <= NAMED_AGENTS_MAX).then_some(agents)
    })?;
    let agents = agents.ok_or_else(|| Problem::invalid_query("`agents` is missing"))?;
    let view = call.read(parameters.finish()?).await?;
    let (index, service) = (view.index, call.service());
    let left_out = LeftOut::read(&*view.archive, &call.read_access())?;
    let found = service.run_analysis(call.identity.holder(), view, move |archive| {
        // A misspelt id must not look like an agent that has tipped nothing.
        for id in &agents {
            query::agent(archive, id)?.ok_or_else(|| Refusal::unknown_agent(id))?;
        }
        let (found, next) = tipped_by(archive, &agents, page.after, page.limit)?;
        Ok(TippedPage { next_cursor: next.as_ref().map(encode), ..found })
    });
    Ok(left_out.add_to(Reply::json(&found.await?).at(index)))
}
