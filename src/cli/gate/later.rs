//! Commands that run later: `--detach` asks for the approval and writes a ticket, and `--resume` runs the command.

use std::path::Path;

use aegis_client::Client;
use aegis_crypto::Digest;
use aegis_explain::time::local;
use jiff::Timestamp;
use serde_json::json;

use super::pending::{PendingApproval, in_doubt};
use super::ticket::{self, Ticket, TicketedCommand};
use super::{GateArgs, warn_of_liars};
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;

/// Tells the requester how to run the command of a ticket.
pub(super) fn detached(
    context: &mut Context<'_>,
    ticket: &Ticket,
    use_until: Timestamp,
    file: &Path,
) -> Result<(), Failure> {
    let (id, name, until) = (&ticket.approval, file.display(), local(use_until));
    context.console.note(format_args!(
        "to run the command once it is approved, in this folder and before {until}: aegis gate --resume {name}"
    ))?;
    if context.wants_json() {
        return context.console.json(&json!({
            "approval_id": id,
            "ticket": file,
            "answer_until": ticket.answer_until,
            "use_until": use_until,
        }));
    }
    context.console.line(id)
}

/// Runs the command of a ticket once it is approved.
pub(super) async fn resume(
    context: &mut Context<'_>,
    args: &GateArgs,
    file: &Path,
) -> Result<(), Failure> {
    let ticket = Ticket::read(file)?;
    let ticketed = ticket.open()?;
    let client = context.client()?;
    let unanswered = |failure: Failure| match failure.exit() {
        Exit::Unreachable => in_doubt(failure),
        _ => failure,
    };
    let trust = args.trust.begin(&client).await.map_err(unanswered)?;
    let origin = check_origin(args, &client, &ticket, &ticketed).await;
    origin.map_err(unanswered)?;
    let action = ticket.action(&ticketed).map_err(in_doubt)?;
    let id = ticketed.id;
    let pending = PendingApproval {
        id,
        document: Digest::of(&ticket.document),
        by: args.author.orderer(),
        answer_until: ticket.answer_until,
        use_until: Some(ticketed.use_until),
        waits: !args.no_wait,
    };
    let needed = trust.as_ref().map_or(1, |trust| trust.liars_max + 1);
    warn_of_liars(context, &client, needed).await?;
    let mut stop = StopSignals::new()?;
    tokio::select! {
        ready = pending.ready(context, &client, trust.as_ref()) => ready?,
        () = stop.asked() => {
            let what = format!("interrupted; {id} is still open, and the ticket can still be used");
            return Err(Failure::say(Exit::Interrupted, what));
        }
    }
    ticket::remove(file)?;
    pending.run(context, &client, &action, &mut stop).await
}

/// Fails unless the ticket belongs to this cluster and this requester.
async fn check_origin(
    args: &GateArgs,
    client: &Client,
    ticket: &Ticket,
    ticketed: &TicketedCommand,
) -> Result<(), Failure> {
    if client.cluster_id().await? != ticket.cluster {
        let what = format!("the ticket belongs to another cluster, {}", ticket.cluster);
        return Err(
            Failure::say(Exit::Usage, what).advise("name a node of that cluster with --endpoint")
        );
    }
    let (asked, now) = (&ticketed.requester, args.requester());
    if asked != now {
        let asked = plain(asked);
        let what = format!("{asked} has asked for {}, but you are {now}", ticketed.id);
        return Err(Failure::say(Exit::Usage, what)
            .advise("use the same --agent and --key as for the request"));
    }
    Ok(())
}
