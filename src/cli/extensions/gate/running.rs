//! Waits for an approval, runs its command, and chooses the exit code.

use aegis_client::Client;
use aegis_gate::{Action, FinishedCommand, GateError, PendingApproval, Trust};

use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;

pub(super) fn in_doubt(failure: Failure) -> Failure {
    failure.ending(Exit::InDoubt).noting("the command did not run")
}

/// Returns when the command may start.
pub(super) async fn ready(
    context: &mut Context<'_>,
    client: &Client,
    pending: &PendingApproval,
    trust: Option<&Trust<'_>>,
) -> Result<(), Failure> {
    let ready = pending.ready(&mut context.console, client, trust).await;
    ready.map_err(|error| match error {
        GateError::Undecided(_) | GateError::NotGiven(..) => error.into(),
        error => in_doubt(error.into()),
    })
}

/// Withdraws the request, and returns the failure that says whether that worked.
pub(super) async fn withdraw(client: &Client, pending: &PendingApproval) -> Failure {
    let id = pending.id;
    in_doubt(match pending.withdraw(client).await {
        Ok(()) => Failure::say(Exit::InDoubt, format_args!("{id} was withdrawn")),
        Err(error) => Failure::from(error).noting(&format!("{id} could not be withdrawn")),
    })
}

/// Runs the approved command, and records how it ended. If that fails, only a note is printed, since the command has
/// already run.
pub(super) async fn run(
    context: &mut Context<'_>,
    client: &Client,
    pending: &PendingApproval,
    action: &Action,
    stop: &mut StopSignals,
) -> Result<(), Failure> {
    let ended = action.run(async || stop.terminated().await).await.map_err(Failure::from);
    let is_done = matches!(ended, Ok(FinishedCommand { code: 0, .. }));
    let report = match &ended {
        Ok(ended) => ended.to_string(),
        Err(failure) => format!("the command did not start: {failure}"),
    };
    if let Err(error) = pending.report(client, is_done, report).await {
        let what = format!("cannot record how the command ended: {}", Failure::from(error));
        context.console.note(what);
    }
    end(context, ended)
}

/// Returns the command's exit code as this process's own, after a note on each file that changed while the command ran.
pub(super) fn end(context: &mut Context<'_>, ended: Result<FinishedCommand, Failure>) -> Result<(), Failure> {
    let ended = ended.map_err(in_doubt)?;
    for changed in &ended.changed {
        context.console.note(format_args!("while it ran: {}", plain(changed)));
    }
    // The output and the exit code belong to the command, also if that is 0.
    Err(Failure::quiet(Exit::Child(ended.code)))
}
