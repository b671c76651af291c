//! Commands that run later: `--detach` asks for the approval and writes a ticket, and `--resume` runs the command.

use std::path::Path;
use std::time::Duration;

use aegis_crypto::Digest;
use aegis_explain::time::local;
use aegis_gate::{GateError, PendingApproval, Ticket};
use jiff::Timestamp;
use serde_json::json;

use super::running::{self, in_doubt};
use super::{GateArgs, current_folder};
use crate::connection::context::Context;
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
    ));
    let result = json!({
        "approval_id": id,
        "ticket": file.to_string_lossy(),
        "answer_until": ticket.answer_until,
        "use_until": use_until,
    });
    context.console.show(&result, id)
}

/// Runs the command of a ticket once it is approved.
pub(super) async fn resume(context: &mut Context<'_>, args: &GateArgs, file: &Path) -> Result<(), Failure> {
    let ticket = Ticket::read(file)?;
    let ticketed = ticket.open()?;
    let client = context.client()?;
    let unanswered = |error| match error {
        GateError::Client(error) if error.is_unanswered() => in_doubt(error.into()),
        error => error.into(),
    };
    let files = args.trust.files();
    let trust = files.begin(&client).await.map_err(unanswered)?;
    let origin = ticket.check_origin(&ticketed, &client, args.requester());
    origin.await.map_err(unanswered)?;
    let action = current_folder().and_then(|folder| Ok(ticket.action(&ticketed, &folder)?)).map_err(in_doubt)?;
    let id = ticketed.id;
    let pending = PendingApproval {
        id,
        document: Digest::of(&ticket.document),
        by: args.keys(context),
        answer_until: ticket.answer_until,
        use_until: Some(ticketed.use_until),
        waits: !args.no_wait,
        timeout: Duration::from_secs(context.global.timeout),
    };
    aegis_gate::check_nodes(&client, trust.as_ref(), args.nodes.accept_fewer_nodes).await?;
    let mut stop = StopSignals::new()?;
    tokio::select! {
        ready = running::ready(context, &client, &pending, trust.as_ref()) => ready?,
        () = stop.asked() => {
            let what = format!("interrupted; {id} is still open, and the ticket can still be used");
            return Err(Failure::say(Exit::Interrupted, what));
        }
    }
    Ticket::remove(file)?;
    running::run(context, &client, &pending, &action, &mut stop).await
}
