//! Submits acts: commands other than proposing, voting and moving proposals forward, for example delegating a vote.

pub(crate) mod erasures;
mod revote;
pub(crate) mod tiers;
mod typed;

use std::collections::BTreeMap;

use crate::voter::show::why_unlearned;
use aegis_answers::Time;
use aegis_answers::governance::{DELEGATIONS, Delegation};
use aegis_client::{ActReceipt, Client, NodeAnswer, home};
use aegis_explain::time::local;
use aegis_ledger::acts::{GiveTruth, VerifyOutcome};
use aegis_ledger::{Act, AgentId, Argument, DelegationScope, Form, LedgerTime, Ordered, Principal};
use serde_json::{Map, Value};

use crate::connection::context::Context;
use crate::connection::orders::OrderSigner;
use crate::connection::space::ChangedSpace;
use crate::connection::whole_list::WholeList;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;
pub(crate) use typed::TypedAct;

pub(crate) fn parse_category(text: &str) -> Result<aegis_ledger::Category, String> {
    let all = aegis_ledger::Category::ALL;
    let found = all.into_iter().find(|category| category.as_str() == text);
    found.ok_or_else(|| "use standard, significant, critical or emergency".to_owned())
}

/// Returns the time of this machine's clock.
pub(crate) fn now() -> Result<LedgerTime, Failure> {
    ledger_time(jiff::Timestamp::now())
}

pub(crate) fn ledger_time(time: jiff::Timestamp) -> Result<LedgerTime, Failure> {
    let time_ms = u64::try_from(time.as_millisecond());
    time_ms.map(LedgerTime).map_err(Failure::context("the time is before 1970"))
}

/// Formats a time of the ledger in this machine's time zone.
fn shown(time: LedgerTime) -> String {
    let text = time.rfc3339();
    text.parse().map_or(text, local)
}

/// Completes the ids of agents in an act that a user typed.
async fn complete_agents(client: &Client, act: Act) -> Result<Act, Failure> {
    if client.space().is_none() {
        return Ok(act);
    }
    let declared = act.declared();
    let mut document: BTreeMap<String, Map<String, Value>> = parts(&act);
    let arguments = document.values_mut().next().into_iter().flatten();
    for (name, value) in arguments {
        let is_agent = |argument: &&Argument| argument.name == name && argument.form == Form::Agent;
        if let Some(typed) = value.as_str()
            && declared.arguments.iter().any(|argument| is_agent(&argument))
        {
            let id: AgentId = typed.parse().map_err(Failure::context("the agent's id"))?;
            *value = home::agent(client, &id).await?.as_str().into();
        }
    }
    let document = serde_json::to_string(&document).map_err(Failure::context("the act"))?;
    serde_json::from_str(&document).map_err(Failure::context("the act"))
}

/// Checks that an act applies to the space that the user has named. `by` signs it.
async fn check_space(
    context: &mut Context<'_>,
    client: &Client,
    act: &Act,
    by: Option<&Principal>,
) -> Result<(), Failure> {
    let own = match by {
        None => ChangedSpace::Own(None),
        Some(Principal::Agent(id)) => ChangedSpace::Own(Some(id)),
        Some(_) => ChangedSpace::Default,
    };
    let (declared, arguments) = (act.declared(), parts(act).into_values().next().unwrap_or_default());
    let subject = declared.subject().filter(|argument| argument.form == Form::Agent);
    let agent: Option<AgentId> = subject.and_then(|it| arguments.get(it.name)?.as_str()?.parse().ok());
    let changed = match (act, &agent) {
        (
            Act::Delegate(_)
            | Act::DelegateUntil(_)
            | Act::Revoke(_)
            | Act::RevokeAll(_)
            | Act::SetApprovalRule(_)
            | Act::EndApprovalRule(_)
            | Act::RecordOverride(_)
            | Act::RequireApprovalRules(_)
            | Act::AllowAnyApprovers(_)
            | Act::RequireSignedRequests(_)
            | Act::SetTiers(_)
            | Act::EndTiers(_)
            | Act::RequireOpenVotes(_),
            _,
        ) => own,
        (_, Some(agent)) => ChangedSpace::Of(agent),
        // The act itself names a proposal, an order or a space.
        _ if declared.subject().is_some() || arguments.get("space").is_some_and(|it| !it.is_null()) => {
            return Ok(());
        }
        _ if arguments.contains_key("space") => ChangedSpace::Default,
        _ => ChangedSpace::Cluster,
    };
    changed.check(context, client).await
}

/// The fields of an act's document.
fn parts(act: &Act) -> BTreeMap<String, Map<String, Value>> {
    serde_json::from_str(&act.document()).expect("an act's document is an object in an object")
}

/// Submits an act in the name of `by`.
pub(crate) async fn give(
    context: &Context<'_>,
    client: &Client,
    by: &OrderSigner,
    act: Act,
) -> Result<NodeAnswer, Failure> {
    let token_file = context.global.token_file.as_deref();
    Ok(by.keys(token_file).act(client, act).await?.raw)
}

pub(crate) async fn delegations(context: &mut Context<'_>, from: Option<&AgentId>) -> Result<(), Failure> {
    let client = &context.client()?;
    let from = home::agent_if_any(client, from).await?;
    let list = WholeList::read(client, &DELEGATIONS.target().with_some("from", from).largest_pages()).await?;
    let mut table = TextTable::new(&["FROM", "SCOPE", "TO", "SINCE", "UNTIL"]);
    for delegation in list.items() {
        let since = local(delegation.since.timestamp());
        let until = delegation.until.map(Time::timestamp).map_or_else(String::new, local);
        table.row(&[&delegation.from, &delegation.scope, &delegation.to, &since, &until]);
    }
    context.console.show(&list, table)
}

/// A delegation applies to proposals that open while it is in force, so revoking it does not change open votes.
const OPEN_VOTES: &str = "In votes that are already open, your delegate still votes for you, unless you vote yourself.";

/// Describes the result of revoking a delegation. `standing` has the agent's delegations before the revocation.
fn revoked(scope: DelegationScope, standing: &[Delegation]) -> String {
    if let Some(delegation) = standing.iter().find(|delegation| delegation.scope == scope) {
        let delegate = &delegation.to;
        return format!("{scope}: {delegate} no longer votes for you on new proposals. {OPEN_VOTES}");
    }
    let others = standing.iter().map(|delegation| format!("{} to {}", delegation.scope, delegation.to));
    let others = others.collect::<Vec<_>>().join(", ");
    if others.is_empty() {
        "you have no delegations".to_owned()
    } else {
        format!("you have no delegation with the scope {scope}, only {}; name one with --scope", plain(&others))
    }
}

fn all_revoked(standing: &[Delegation]) -> String {
    let delegates: Vec<_> = standing.iter().map(|one| plain(&format!("{}: {}", one.scope, one.to))).collect();
    if delegates.is_empty() {
        "you have no delegations".to_owned()
    } else {
        format!("nobody votes for you on new proposals any more (before: {}). {OPEN_VOTES}", delegates.join(", "))
    }
}

pub(crate) async fn run(context: &mut Context<'_>, args: &TypedAct) -> Result<(), Failure> {
    let client = context.client()?;
    let (act, listed) = args.act()?;
    let act = complete_agents(&client, act).await?;
    revote::confirm(&mut context.console, &client, &act).await?;
    let agent = home::agent_if_any(&client, args.by.agent()).await?;
    let standing = match (&act, agent) {
        (Act::Revoke(_) | Act::RevokeAll(_), Some(agent)) => Some(client.delegations(Some(&agent)).await?),
        _ => None,
    };
    let message = match (&act, standing) {
        (Act::Revoke(act), Some(standing)) => revoked(act.scope, &standing),
        (Act::RevokeAll(_), Some(standing)) => all_revoked(&standing),
        (Act::DelegateUntil(act), _) => format!(
            "{} votes for you on proposals that open before {}, unless you vote yourself; votes that are already \
             open do not change",
            act.to,
            shown(act.until)
        ),
        (Act::Delegate(act), _) => format!(
            "{} votes for you on new proposals, unless you vote yourself; votes that are already open do not change",
            act.to
        ),
        // With a token instead of a key, this command does not know the agent or its delegations.
        (Act::Revoke(act), None) => format!("the delegation with the scope {} is revoked, if there was one", act.scope),
        _ => "done".to_owned(),
    };
    let token_file = context.global.token_file.as_deref();
    let key = args.by.keys(token_file).key_for(&client, &Ordered::Act(act.clone())).await?;
    check_space(context, &client, &act, key.principal()).await?;
    let judged = match &act {
        Act::VerifyOutcome(VerifyOutcome { proposal, .. }) | Act::GiveTruth(GiveTruth { proposal, .. }) => {
            Some(*proposal)
        }
        _ => None,
    };
    let answer = client.act(act, key.signer().as_ref()).await?;
    let message = match listed {
        Some(listed) => listed.report(&mut context.console, &client).await,
        None => message,
    };
    if let Some(proposal) = judged {
        // An oracle can sign without the right to read.
        match client.proposal(proposal).await {
            Ok(read) => read.state.truth.iter().filter_map(why_unlearned).for_each(|why| context.console.note(why)),
            Err(error) => {
                context.console.note(format_args!("cannot tell whether the voters' records have changed: {error}"))
            }
        }
    }
    context.console.show_answer(
        &answer.raw,
        match answer.value {
            ActReceipt::Done => message,
            ActReceipt::MeetingPlanned(planned) => planned.meeting_id.to_string(),
            ActReceipt::ErasureOrdered(ordered) => erasures::describe_ordered(&ordered),
            ActReceipt::Stepped(stepped) => {
                let status = plain(&stepped.status.to_string());
                format!("{} {status}", stepped.proposal_id)
            }
        },
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn revoking_a_missing_delegation_lists_the_existing_ones() {
        let standing: Vec<Delegation> = serde_json::from_str(
            r#"[{"from": "ann", "scope": "category:critical", "to": "ben",
                 "since": "2027-01-01T00:00:00Z"}]"#,
        )
        .unwrap();
        let critical = "category:critical".parse().unwrap();
        assert_eq!(
            revoked(critical, &standing),
            format!("category:critical: ben no longer votes for you on new proposals. {OPEN_VOTES}")
        );
        let message = revoked(DelegationScope::All, &standing);
        assert!(message.starts_with("you have no delegation with the scope all, only category:critical to ben"));
        assert_eq!(revoked(DelegationScope::All, &[]), "you have no delegations");
        assert_eq!(all_revoked(&[]), "you have no delegations");
        let message = all_revoked(&standing);
        assert!(message.contains("any more (before: category:critical: ben)"), "{message}");
    }
}
