//! Lists the open approvals that are affected when an agent is removed, leaves a group, or loses a role or a key.

use aegis_answers::approvals::{ApprovalDetails, ApprovalSelection};
use aegis_client::Client;
use aegis_client::answering::read_all;
use aegis_ledger::AgentId;

use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

/// Lists the open approvals in which an agent takes part, and asks a person whether to go on. Without a terminal, the
/// command goes on.
pub(crate) async fn confirm_touched(
    context: &mut Context<'_>,
    client: &Client,
    agent: &AgentId,
) -> Result<(), Failure> {
    confirm_all_touched(context, client, std::slice::from_ref(agent)).await
}

/// Like [`confirm_touched`], with one question for several agents.
pub(crate) async fn confirm_all_touched(
    context: &mut Context<'_>,
    client: &Client,
    agents: &[AgentId],
) -> Result<(), Failure> {
    let open = match read_all(client, ApprovalSelection::Open).await {
        Ok(open) => open,
        // The user may be allowed to remove an agent, but not to read approvals.
        Err(failure) => {
            let what = format!("cannot list the open approvals: {failure}");
            context.console.note(what);
            return Ok(());
        }
    };
    let touched = agents.iter().filter_map(|agent| {
        let parts = open.iter().filter_map(|(_, approval)| {
            let part = part(approval, agent)?;
            let (id, title) = (approval.approval_id, plain(&approval.title));
            Some(format!("  {id} ({title}): {part}\n"))
        });
        let parts = Some(parts.collect::<String>()).filter(|parts| !parts.is_empty())?;
        Some(format!("{agent} takes part in approvals that are still open:\n{parts}"))
    });
    let touched: String = touched.collect();
    if touched.is_empty() {
        return Ok(());
    }
    let doubt = format!("{touched}This may change them");
    if context.console.goes_on(&doubt)? {
        Ok(())
    } else {
        Err(Failure::say(Exit::Failed, "not confirmed; nothing was changed"))
    }
}

/// Describes an agent's part in an approval; `None` if it does not take part.
pub(super) fn part(approval: &ApprovalDetails, agent: &AgentId) -> Option<&'static str> {
    if approval.approved_by.contains(agent) {
        Some("it has approved")
    } else if approval.refused_by.contains(agent) {
        Some("it has refused")
    } else if approval.awaits.contains(agent) {
        Some("it has not answered")
    } else if approval.requester == agent.as_str() {
        Some("it is the requester")
    } else {
        None
    }
}
