//! Statistics about votes and voters. Each answer is computed from a new read-only view of the database.

use std::num::NonZeroUsize;
use std::sync::Arc;

use aegis_answers::ProblemDocument;
use aegis_answers::analysis::{
    AgreementMatrix, AgreementRow, AnalysisSummary, ConflictFigures, DeadlockFigures, LatenessFigures, NetworkHealth,
    OfAgent, OfProposal, ParticipationReport, TimelinessReport, TurnoutFigures, VoterBlocs, VoterClusters, VoterSample,
    VotingDuration,
};
use aegis_ledger::analysis::{History, Panel, PanelCriteria, SummaryThresholds, TooDense, VOTERS_MAX};
use aegis_ledger::{AgentId, Archive, ArchiveError, ProblemCode, Ratio, query};
use serde::Serialize;

use super::deleted::LeftOut;
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::page::ListPage;
use crate::server::query::{PageRequest, Query};
use crate::server::reply::{HandlerResult, Reply};

/// How many of the newest decisions are analysed by default, and at most.
const PROPOSALS_DEFAULT: usize = 100;
pub(super) const PROPOSALS_MAX: usize = 1_000;

/// The decisions that an analysis covers.
#[derive(utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
#[expect(dead_code, reason = "its fields describe parameters that `Query` reads")]
pub(crate) struct AnalysisScope {
    /// How many of the newest decisions to analyse; 100 if absent.
    #[param(minimum = 1, maximum = 1000)]
    proposals: Option<u32>,
}

/// The agents that an analysis compares with each other.
#[derive(utoipa::IntoParams)]
#[into_params(parameter_in = Query)]
#[expect(dead_code, reason = "its fields describe parameters that `Query` reads")]
pub(crate) struct ComparisonQuery {
    /// Only compares agents that have cast at least this many ballots; 12 if absent. With fewer, agents can agree by
    /// chance.
    #[param(maximum = 1000)]
    min_answers: Option<u32>,
    /// The maximum number of agents to compare; 1000 if absent. If more are eligible, a random sample is compared, and
    /// the answer has a `sample`.
    #[param(minimum = 1, maximum = 1000)]
    voters: Option<u32>,
    /// The seed of the random sample; 0 if absent. Another seed selects other agents.
    seed: Option<u32>,
}

pub(super) fn number(
    parameters: &mut Query<'_>,
    name: &str,
    bounds: std::ops::RangeInclusive<usize>,
) -> Result<Option<usize>, Problem> {
    let expected = format!("a number from {} to {}", bounds.start(), bounds.end());
    parameters.take_parsed(name, &expected, |text| {
        let number = text.parse().ok()?;
        bounds.contains(&number).then_some(number)
    })
}

pub(super) fn threshold(parameters: &mut Query<'_>) -> Result<Option<Ratio>, Problem> {
    parameters.take_parsed("threshold", "a share like 0.9 or 2/3", |text| text.parse().ok())
}

/// The newest decisions that the caller may read.
pub(super) struct NewestDecisions<'a> {
    pub(super) archive: &'a dyn Archive,
    pub(super) count: usize,
    history: &'a dyn Fn() -> Result<Arc<History>, ArchiveError>,
}

impl NewestDecisions<'_> {
    /// The ballots on these decisions.
    fn history(&self) -> Result<Arc<History>, ArchiveError> {
        (self.history)()
    }

    /// The voters to compare.
    fn panel(&self, draw: &PanelCriteria) -> Result<Panel, ArchiveError> {
        query::panel(self.archive, self.count, draw, self.history)
    }
}

/// Runs an analysis of the newest decisions. The analysis itself can return a problem.
pub(super) async fn analyse<T: Serialize + Send + 'static>(
    call: &Call,
    mut parameters: Query<'_>,
    analysis: impl FnOnce(&NewestDecisions<'_>) -> Result<T, Problem> + Send + 'static,
) -> HandlerResult {
    let count = number(&mut parameters, "proposals", 1..=PROPOSALS_MAX)?.unwrap_or(PROPOSALS_DEFAULT);
    let view = call.read(parameters.finish()?).await?;
    let index = view.index;
    let (caller, vote_cache) = (call.identity.holder(), call.service().vote_cache.clone());
    let (reader, read_access) = (vote_cache.clone(), call.read_access());
    let left_out = LeftOut::read(&*view.archive, &read_access)?;
    let found = call.service().run_analysis(caller, view, move |archive| {
        analysis(&NewestDecisions { archive, count, history: &|| reader.read(archive, count, &read_access) })
    });
    let found = found.await;
    tokio::spawn(vote_cache.forget());
    Ok(left_out.add_to(Reply::json(&found?).at(index)))
}

/// Reads the parameters that select the agents to compare.
fn draw(parameters: &mut Query<'_>) -> Result<PanelCriteria, Problem> {
    let answers_min = number(parameters, "min_answers", 0..=PROPOSALS_MAX)?.and_then(|found| u32::try_from(found).ok());
    let voters_max = number(parameters, "voters", 1..=VOTERS_MAX)?;
    let seed = parameters.take_parsed("seed", "a number below 2^32", |text| text.parse().ok())?;
    Ok(PanelCriteria {
        answers_min: answers_min.unwrap_or(SummaryThresholds::default().answers_min),
        voters_max: voters_max.unwrap_or(VOTERS_MAX),
        seed: seed.unwrap_or(0),
    })
}

/// A page of figures for each agent.
fn list_page<B: Serialize>(
    agents: impl Iterator<Item = (AgentId, B)>,
    page: &PageRequest<AgentId>,
) -> Result<ListPage<OfAgent<B>>, ArchiveError> {
    let mut rest = agents.filter(|(id, _)| page.after.as_ref().is_none_or(|after| id > after));
    let shown: Vec<_> = rest.by_ref().take(page.limit).collect();
    let last = shown.last().map(|(id, _)| id.clone());
    let next = last.filter(|_| rest.next().is_some());
    ListPage::fill(shown, next, |(id, body)| Ok((id.clone(), OfAgent::new(id, body))))
}

/// Analyse participation
///
/// How many of the possible ballots were cast, in total, by proposal and by agent.
#[utoipa::path(
    get,
    path = aegis_answers::analysis::PARTICIPATION.template(),
    operation_id = "analyse_participation",
    tag = "analysis",
    params(AnalysisScope, super::parameters::ConsistencyParameter, super::parameters::Paged),
    responses((status = 200, description = "The turnout", body = ParticipationReport)),
)]
pub(crate) async fn participation(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let page = parameters.page::<AgentId>()?;
    analyse(call, parameters, move |newest| {
        let found = newest.history()?.participation();
        let agents = found.voters.into_iter();
        let list_page = list_page(agents.map(|(id, of)| (id, TurnoutFigures::from(of))), &page)?;
        let proposals = found.proposals.into_iter();
        Ok(ParticipationReport {
            all: found.all.into(),
            proposals: proposals.map(|(no, turnout)| OfProposal::new(no, turnout.into())).collect(),
            agents: list_page.items,
            next_cursor: list_page.next_cursor,
        })
    })
    .await
}

/// Analyse agreement
///
/// For each pair of agents: of the proposals on which both voted for or against, the share on which they voted the
/// same. It is 0 if there are no such proposals, and 1 for an agent with itself.
#[utoipa::path(
    get,
    path = aegis_answers::analysis::AGREEMENT.template(),
    operation_id = "analyse_agreement",
    tag = "analysis",
    params(AnalysisScope, super::parameters::ConsistencyParameter, ComparisonQuery, super::parameters::Paged),
    responses((status = 200, description = "A page of the matrix", body = AgreementMatrix)),
)]
pub(crate) async fn agreement(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let page = parameters.page::<AgentId>()?;
    let draw = draw(&mut parameters)?;
    analyse(call, parameters, move |newest| {
        let panel = newest.panel(&draw)?;
        let found = panel.agreement();
        let rows = found.voters().iter().cloned().zip(found.rows());
        let list_page = list_page(rows.map(|(id, row)| (id, AgreementRow::new(row))), &page)?;
        Ok(AgreementMatrix {
            agents: found.voters().to_vec(),
            rows: list_page.items,
            next_cursor: list_page.next_cursor,
            sample: panel.sample.map(VoterSample::from),
        })
    })
    .await
}

/// Find blocs
///
/// Blocs are the largest groups in which every two agents share at least `min_answers` proposals and agree on at least
/// `threshold` of them. If a random sample has too many blocs to list, the sample is halved until they can be listed.
#[utoipa::path(
    get,
    path = aegis_answers::analysis::BLOCS.template(),
    operation_id = "analyse_blocs",
    tag = "analysis",
    params(
        AnalysisScope,
        super::parameters::ConsistencyParameter,
        ComparisonQuery,
        ("threshold" = Option<f64>, Query, minimum = 0, maximum = 1, description = "The share of shared proposals on which the agents of a bloc must agree, from 0 to 1; 0.9 if absent"),
    ),
    responses(
        (status = 200, description = "The blocs", body = VoterBlocs),
        (status = "default", description = "A problem; `too_dense` if there are too many blocs to list", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn blocs(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let threshold = threshold(&mut parameters)?.unwrap_or(SummaryThresholds::default().threshold);
    let draw = draw(&mut parameters)?;
    analyse(call, parameters, move |newest| {
        let mut panel = newest.panel(&draw)?;
        let blocs = panel.blocs(threshold, draw.answers_min);
        let blocs = blocs.map_err(|error: TooDense| {
            let detail = format!("{error}; raise `threshold` or `min_answers`, or lower `voters`");
            Problem::new(ProblemCode::TooDense, detail)
        })?;
        Ok(VoterBlocs { blocs, sample: panel.sample.map(VoterSample::from) })
    })
    .await
}

/// Divide voters into groups
///
/// Voters who agree with each other are in the same group. The method is average linkage.
#[utoipa::path(
    get,
    path = aegis_answers::analysis::CLUSTERS.template(),
    operation_id = "analyse_clusters",
    tag = "analysis",
    params(
        AnalysisScope,
        super::parameters::ConsistencyParameter,
        ComparisonQuery,
        ("groups" = Option<u32>, Query, minimum = 1, maximum = 1000, description = "The number of groups; 2 if absent"),
    ),
    responses((status = 200, description = "The groups", body = VoterClusters)),
)]
pub(crate) async fn clusters(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let groups = number(&mut parameters, "groups", 1..=VOTERS_MAX)?.and_then(NonZeroUsize::new);
    let groups = groups.unwrap_or(SummaryThresholds::default().groups);
    let draw = draw(&mut parameters)?;
    analyse(call, parameters, move |newest| {
        let panel = newest.panel(&draw)?;
        let found = panel.agreement().clusters(groups, draw.answers_min);
        Ok(VoterClusters::new(found, panel.sample))
    })
    .await
}

/// Analyse timing
///
/// How late ballots are cast, and how long voting takes.
#[utoipa::path(
    get,
    path = aegis_answers::analysis::TIMELINESS.template(),
    operation_id = "analyse_timeliness",
    tag = "analysis",
    params(AnalysisScope, super::parameters::ConsistencyParameter, super::parameters::Paged),
    responses((status = 200, description = "The figures", body = TimelinessReport)),
)]
pub(crate) async fn timeliness(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let page = parameters.page::<AgentId>()?;
    analyse(call, parameters, move |newest| {
        let found = newest.history()?.timeliness();
        let agents = found.voters.into_iter();
        let list_page = list_page(agents.map(|(id, of)| (id, LatenessFigures::from(of))), &page)?;
        let proposals = found.open_ms.into_iter();
        Ok(TimelinessReport {
            all: found.all.map(LatenessFigures::from),
            open_ms_median: found.open_ms_median,
            proposals: proposals.map(|(no, open_ms)| OfProposal::new(no, VotingDuration { open_ms })).collect(),
            agents: list_page.items,
            next_cursor: list_page.next_cursor,
        })
    })
    .await
}

/// Analyse conflicts
///
/// How many decisions divided the voters: the smaller side had at least a fifth of the votes for and against.
#[utoipa::path(
    get,
    path = aegis_answers::analysis::CONFLICTS.template(),
    operation_id = "analyse_conflicts",
    tag = "analysis",
    params(AnalysisScope, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The figures", body = ConflictFigures)),
)]
pub(crate) async fn conflicts(call: &Call) -> HandlerResult {
    analyse(call, call.query()?, |newest| {
        let found = newest.history()?.conflicts(SummaryThresholds::default().minority);
        Ok(ConflictFigures::from(found))
    })
    .await
}

/// Analyse deadlocks
///
/// Votes that ended without a quorum or a majority or needed several rounds, and the agents that opposed each other in
/// them.
#[utoipa::path(
    get,
    path = aegis_answers::analysis::DEADLOCKS.template(),
    operation_id = "analyse_deadlocks",
    tag = "analysis",
    params(AnalysisScope, super::parameters::ConsistencyParameter, ComparisonQuery),
    responses((status = 200, description = "The figures", body = DeadlockFigures)),
)]
pub(crate) async fn deadlocks(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let draw = draw(&mut parameters)?;
    analyse(call, parameters, move |newest| {
        let panel = newest.panel(&draw)?;
        let found = newest.history()?.deadlocks(&panel);
        Ok(DeadlockFigures::new(found, panel.sample))
    })
    .await
}

/// Read the health of the electorate
///
/// Totals of the cluster, reputations, and the quality of the automatic detection.
#[utoipa::path(
    get,
    path = aegis_answers::analysis::HEALTH.template(),
    operation_id = "analyse_health",
    tag = "analysis",
    params(super::parameters::ConsistencyParameter),
    responses((status = 200, description = "Totals and reputations", body = NetworkHealth)),
)]
pub(crate) async fn health(call: &Call) -> HandlerResult {
    let read = |archive: &dyn Archive| {
        let (health, detected) = (query::health(archive)?, query::detected(archive)?);
        Ok(NetworkHealth::new(health, detected))
    };
    call.answer(call.query()?.finish()?, read).await
}

/// Summarise all analyses
#[utoipa::path(
    get,
    path = aegis_answers::analysis::SUMMARY.template(),
    operation_id = "analyse_summary",
    tag = "analysis",
    params(AnalysisScope, super::parameters::ConsistencyParameter, ComparisonQuery),
    responses((status = 200, description = "The summary, as figures and as text", body = AnalysisSummary)),
)]
pub(crate) async fn summary(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let draw = draw(&mut parameters)?;
    analyse(call, parameters, move |newest| {
        let terms = SummaryThresholds { answers_min: draw.answers_min, ..SummaryThresholds::default() };
        let health = query::health(newest.archive)?;
        let detected = query::detected(newest.archive)?;
        let panel = newest.panel(&draw)?;
        let found = newest.history()?.summary(&panel, &terms, health);
        Ok(AnalysisSummary::new(found, detected))
    })
    .await
}
