//! Rules for approvals, and overrides of these rules.

use aegis_answers::approval_rules::{
    self, ApprovalRule, ApprovalRuleAnswer, ApprovalRuleList, Override, OverrideList, Overrider, RuledRequest,
};
use aegis_answers::schema;
use aegis_ledger::{AgentId, Archive, Name, Principal, Refusal, query};

use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::page::ListPage;
use crate::server::query::{OverrideKey, RuleKey};
use crate::server::reply::{HandlerResult, Reply};

/// List rules for approvals
///
/// The rules in force, sorted by space and name.
#[utoipa::path(
    get,
    path = approval_rules::LIST.template(),
    operation_id = "list_approval_rules",
    tag = "approvals",
    params(super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "A page of the list", body = ApprovalRuleList)),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let page = parameters.page::<RuleKey>()?;
    let read = move |archive: &dyn Archive| {
        let after = page.after.map(|RuleKey(key)| key);
        let found = query::approval_rules(archive, after.as_deref(), page.limit)?;
        let next = found.next.map(RuleKey);
        let list_page =
            ListPage::fill(found.items, next, |(key, rule)| Ok((RuleKey(key), ApprovalRule::read(archive, rule)?)))?;
        Ok(ApprovalRuleList { rules: list_page.items, next_cursor: list_page.next_cursor })
    };
    call.answer(parameters.finish()?, read).await
}

/// Read a rule for approvals
///
/// Returns the newest version, even if the rule has ended, unless `version` is given. With `requester`, the answer also
/// says which agents a request must ask.
#[utoipa::path(
    get,
    path = approval_rules::READ.template(),
    operation_id = "read_approval_rule",
    tag = "approvals",
    params(
        ("name" = String, Path, description = "The rule's name", example = "deploy"),
        ("requester" = inline(Option<schema::AgentId>), Query, description = "The agent that will ask for an approval, or `administrator`"),
        ("version" = Option<u32>, Query, description = "The version; the newest if absent", minimum = 1, maximum = 2147483647),
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "The rule", body = ApprovalRuleAnswer)),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let unknown = || {
        let name: String = call.param().chars().take(80).collect();
        Problem::not_found(format!(
            "there is no rule {name} for approvals in this space; GET /approval-rules lists the rules"
        ))
    };
    let name: Name = call.param().parse().map_err(|_| unknown())?;
    let mut parameters = call.query()?;
    let requester = parameters.take_parsed("requester", "an agent's id", |id| id.parse().ok())?;
    let version = parameters
        .take_parsed("version", "a positive number", |version| version.parse().ok().filter(|version| *version > 0))?;
    let view = call.read(parameters.finish()?).await?;
    let index = view.index;
    let space = call.own_space();
    let rule = query::approval_rule(&*view.archive, space.as_ref(), &name, version)?;
    let rule = rule.ok_or_else(|| unknown().at(index))?;
    let backend = call.backend().clone();
    let answer = call.off_thread(view, move |archive| {
        let overriders = query::overriders_of(archive, &rule)?;
        let request = match requester {
            Some(requester) => {
                check_requester(archive, &requester)?;
                let genesis = backend.genesis();
                let approvers = query::approvers_under(archive, genesis, &rule, &requester)?;
                Some(RuledRequest::new(&rule, approvers?))
            }
            None => None,
        };
        Ok(ApprovalRuleAnswer {
            rule: ApprovalRule::read(archive, rule)?,
            overriders: overriders.into_iter().map(Overrider::from).collect(),
            request,
        })
    });
    let answer = answer.await.map_err(|problem| problem.at(index))?;
    Ok(Reply::json(&answer).at(index))
}

/// Fails if nobody has this id. Otherwise a typo would produce a request that asks the wrong agents.
fn check_requester(archive: &dyn Archive, requester: &AgentId) -> Result<(), Problem> {
    let is_administrator = requester.as_str() == Principal::Administrator.to_string();
    if is_administrator || query::agent(archive, requester)?.is_some() {
        Ok(())
    } else {
        Err(Refusal::unknown_agent(requester).into())
    }
}

/// List overrides of rules for approvals
///
/// The newest signature comes first.
#[utoipa::path(
    get,
    path = approval_rules::OVERRIDES.template(),
    operation_id = "list_approval_overrides",
    tag = "approvals",
    params(super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "A page of the list", body = OverrideList)),
)]
pub(crate) async fn overrides(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let page = parameters.page::<OverrideKey>()?;
    let read = move |archive: &dyn Archive| {
        let before = page.after.map(|OverrideKey(key)| key);
        let found = query::overrides(archive, before, page.limit)?;
        let next = found.next.map(OverrideKey);
        let list_page =
            ListPage::fill(found.items, next, |(key, record)| Ok((OverrideKey(key), Override::from(record))))?;
        Ok(OverrideList { overrides: list_page.items, next_cursor: list_page.next_cursor })
    };
    call.answer(parameters.finish()?, read).await
}
