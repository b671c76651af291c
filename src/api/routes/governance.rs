//! Policies, settings, delegations, electorates, evidence and appeals.

use aegis_answers::governance::{
    self, Appeal, Delegation, DelegationList, Effectiveness, ElectorList, Evidence, EvidenceList, ModuleList,
    PolicyInForce, PolicyList, ProposalElector, Setting,
};
use aegis_answers::schema;
use aegis_ledger::{AgentId, Archive, ArchiveError, Elector, LogIndex, Name, Refusal, Standing, key, query};

use super::deleted::require_ballots;
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::page::ListPage;
use crate::server::query::{DelegationKey, EvidenceKey};
use crate::server::reply::{HandlerResult, Reply};
use crate::service::clock;

/// List policies
///
/// The policies in force, with all their rules. When voting on a proposal opens, its policy is fixed for this vote.
#[utoipa::path(
    get,
    path = governance::POLICIES.template(),
    operation_id = "list_policies",
    tag = "governance",
    params(super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The policies", body = PolicyList)),
)]
pub(crate) async fn policies(call: &Call) -> HandlerResult {
    let view = call.read(call.query()?.finish()?).await?;
    let policies = query::policies(&*view.archive)?;
    let policies = policies.iter().map(|(record, categories)| PolicyInForce::new(record, categories));
    let list = PolicyList { policies: policies.collect() };
    Ok(Reply::json(&list).at(view.index))
}

/// Read a policy
#[utoipa::path(
    get,
    path = governance::POLICY.template(),
    operation_id = "read_policy",
    tag = "governance",
    params(("name" = String, Path, description = "The policy's name"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The policy", body = PolicyInForce)),
)]
pub(crate) async fn policy(call: &Call) -> HandlerResult {
    let view = call.read(call.query()?.finish()?).await?;
    let policies = query::policies(&*view.archive)?;
    let name = call.param();
    let found = policies.iter().find(|(record, _)| record.policy.name.as_str() == name);
    let (record, categories) = found.ok_or_else(|| {
        let name: String = name.chars().take(80).collect();
        Problem::not_found(format!("there is no policy {name}; GET /policies lists them"))
    })?;
    Ok(Reply::json(&PolicyInForce::new(record, categories)).at(view.index))
}

/// List modules
///
/// The modules that decisions have enabled or disabled, sorted by name.
#[utoipa::path(
    get,
    path = governance::MODULES.template(),
    operation_id = "list_modules",
    tag = "governance",
    params(super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "A page of the list", body = ModuleList)),
)]
pub(crate) async fn modules(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let page = parameters.page::<Name>()?;
    let view = call.read(parameters.finish()?).await?;
    let index = view.index;
    let found = query::settings::<bool>(&*view.archive, page.after.as_ref(), page.limit)?;
    let list_page =
        ListPage::fill(found.items, found.next, |(name, record)| Ok((name.clone(), Setting::new(name, record))))?;
    Ok(Reply::json(&ModuleList { modules: list_page.items, next_cursor: list_page.next_cursor }).at(index))
}

/// List delegations
///
/// The delegations in force now. The electorate of a proposal shows those that applied when its voting opened.
#[utoipa::path(
    get,
    path = governance::DELEGATIONS.template(),
    operation_id = "list_delegations",
    tag = "governance",
    params(
        ("from" = inline(Option<schema::AgentId>), Query, description = "Only delegations by this agent"),
        ("to" = inline(Option<schema::AgentId>), Query, description = "Only delegations to this agent. A page with a cursor can then be empty."),
        ("to_former_members" = Option<bool>, Query, description = "With `from`: list instead its delegations to agents that were removed, which no longer apply"),
        super::parameters::Paged,
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "A page of the list", body = DelegationList)),
)]
pub(crate) async fn delegations(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let from = parameters.take_parsed("from", "an agent's id", |id| id.parse::<AgentId>().ok())?;
    let to = parameters.take_parsed("to", "an agent's id", |id| id.parse::<AgentId>().ok())?;
    let to_former_members = parameters.flag("to_former_members")?;
    let page = parameters.page::<DelegationKey>()?;
    let view = call.read(parameters.finish()?).await?;
    let index = view.index;
    if to_former_members {
        let from = from.ok_or_else(|| Problem::invalid_field("to_former_members", "it needs `from`"))?;
        let mut ended = query::delegations_to_former_members(&*view.archive, &from)?;
        ended.retain(|it| to.as_ref().is_none_or(|to| it.to == *to));
        let delegations = ended.into_iter().map(Delegation::from).collect();
        return Ok(Reply::json(&DelegationList { delegations, next_cursor: None }).at(index));
    }
    let after = page.after.map(|DelegationKey(key)| key);
    let found = call.off_thread(view, move |archive| {
        let (from, to, after) = (from.as_ref(), to.as_ref(), after.as_deref());
        Ok(query::delegations(archive, from, to, clock(archive)?, after, page.limit)?)
    });
    let found = found.await?;
    let next = found.next.map(DelegationKey);
    let list_page =
        ListPage::fill(found.items, next, |(key, delegation)| Ok((DelegationKey(key), Delegation::from(delegation))))?;
    let list = DelegationList { delegations: list_page.items, next_cursor: list_page.next_cursor };
    Ok(Reply::json(&list).at(index))
}

/// List the evidence about a proposal's ballots
///
/// Sorted by agent.
#[utoipa::path(
    get,
    path = governance::EVIDENCE.template(),
    operation_id = "list_evidence",
    tag = "governance",
    params(("id" = String, Path, description = "The proposal's id"), super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "A page of the list", body = EvidenceList)),
)]
pub(crate) async fn evidence(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let mut parameters = call.query()?;
    let page = parameters.page::<EvidenceKey>()?;
    let view = call.read(parameters.finish()?).await?;
    let index = view.index;
    let archive = &*view.archive;
    if query::proposal(archive, no)?.is_none() {
        return Err(Refusal::unknown_proposal(no).into());
    }
    let after = page.after.map(|EvidenceKey(key)| key);
    let found = query::evidence(archive, no, after.as_deref(), page.limit)?;
    let next = found.next.map(EvidenceKey);
    let list_page = ListPage::fill(found.items, next, |(agent, piece)| {
        let key = key::evidence(no, &agent, piece.round, piece.kind);
        Ok((EvidenceKey(key), Evidence::new(agent, piece)))
    })?;
    let list = EvidenceList { evidence: list_page.items, next_cursor: list_page.next_cursor };
    Ok(Reply::json(&list).at(index))
}

/// List a proposal's electorate
///
/// The agents that may vote on the proposal, with their voting power, which was fixed when voting opened. Sorted by id.
#[utoipa::path(
    get,
    path = governance::ELECTORATE.template(),
    operation_id = "list_electors",
    tag = "governance",
    params(
        ("id" = String, Path, description = "The proposal's id"),
        ("agent" = inline(Option<schema::AgentId>), Query, description = "Only this agent. If it may not vote, the answer is the error with which its ballot would be refused."),
        super::parameters::Paged,
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "A page of the list", body = ElectorList)),
)]
pub(crate) async fn electorate(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let mut parameters = call.query()?;
    let agent = parameters.take_parsed("agent", "an agent's id", |id| id.parse::<AgentId>().ok())?;
    let page = parameters.page::<AgentId>()?;
    let view = call.read(parameters.finish()?).await?;
    let index = view.index;
    require_ballots(&*view.archive, no)?;
    if let Some(agent) = agent {
        let genesis = call.backend().genesis();
        let found = query::elector(&*view.archive, genesis, no, &agent)?;
        let (elector, delegate) = found.map_err(|refusal| Problem::from(refusal).at(index))?;
        let list_page = ListPage::fill([elector], None, |elector| {
            Ok((agent.clone(), body_of(&*view.archive, &elector, delegate.clone())?))
        })?;
        return Ok(electors(list_page, index));
    }
    let Some(proposal) = query::proposal(&*view.archive, no)? else {
        return Err(Refusal::unknown_proposal(no).into());
    };
    if proposal.record.frozen.is_none() {
        return Err(Problem::not_open(&proposal.record));
    }
    let list_page = call.off_thread(view, move |archive| {
        let after = page.after.as_ref();
        let found = query::electors_after(archive, &proposal.record, after, page.limit)?;
        Ok(ListPage::fill(found.items, found.next, |(elector, delegate)| {
            let body = body_of(archive, &elector, delegate)?;
            Ok((elector.id, body))
        })?)
    });
    Ok(electors(list_page.await?, index))
}

fn body_of(
    archive: &dyn Archive,
    elector: &Elector,
    delegate: Option<AgentId>,
) -> Result<ProposalElector, ArchiveError> {
    // Guests that were removed may no longer be stored.
    let agent = query::agent(archive, &elector.id)?;
    let standing = agent.map_or(Standing::Removed, |agent| agent.standing);
    Ok(ProposalElector::new(elector, standing, delegate))
}

fn electors(list_page: ListPage<ProposalElector>, index: LogIndex) -> Reply {
    let list = ElectorList { electors: list_page.items, next_cursor: list_page.next_cursor };
    Reply::json(&list).at(index)
}

/// Read the appeal against a decision
#[utoipa::path(
    get,
    path = governance::APPEAL.template(),
    operation_id = "read_appeal",
    tag = "governance",
    params(("id" = String, Path, description = "The proposal's id"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The appeal, with everyone who has joined it", body = Appeal)),
)]
pub(crate) async fn appeal(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let view = call.read(call.query()?.finish()?).await?;
    let appeal = query::appeal(&*view.archive, no)?;
    let appeal = appeal.ok_or_else(|| Problem::not_found(format!("nobody has appealed against {no}")))?;
    Ok(Reply::json(&Appeal::new(appeal, query::appellants(&*view.archive, no)?)).at(view.index))
}

/// Read the report on a decision's effect
#[utoipa::path(
    get,
    path = governance::EFFECTIVENESS.template(),
    operation_id = "read_effectiveness",
    tag = "governance",
    params(("id" = String, Path, description = "The proposal's id"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The report", body = Effectiveness)),
)]
pub(crate) async fn effectiveness(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let view = call.read(call.query()?.finish()?).await?;
    let report = query::effectiveness(&*view.archive, no)?;
    let report = report.ok_or_else(|| Problem::not_found(format!("there is no report on the effect of {no}")))?;
    Ok(Reply::json(&Effectiveness::from(report)).at(view.index))
}
