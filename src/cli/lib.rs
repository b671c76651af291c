//! The command line of Aegis.
//!
//! A command talks to a cluster over its HTTP API like any other client, and signs with keys that never leave this
//! machine. Commands that need a node's own code, such as `aegis serve`, call it through [`Local`]. Results go to
//! standard output, as tables for people or as the API's JSON for programs (`-o json`). Everything else goes to standard
//! error. The exit code tells how a command ended ([`Exit`]).

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod analyser;
mod analysis;
mod args;
mod auditor;
mod author;
mod connection;
mod drafts;
mod federation;
mod gate;
mod help;
mod mcp;
mod operator;
mod signing;
mod supervision;
mod terminal;
mod tools;
mod ui;
mod voter;

use std::ffi::OsString;
use std::process::ExitCode;

use clap::FromArgMatches as _;
use clap::parser::ValueSource;

use args::Args;
pub use auditor::audit::read_audit_export;
use connection::context::Context;
use operator::serve::{self, ServeLine};
pub use operator::snapshot::{deleted_drafts, erased_texts};
use terminal::console::Console;
pub use terminal::failure::{Exit, Failure};
pub use terminal::local::{
    Credential, Local, PlannedFiles, ReadyCallback, RestoreInput, RestoreResult, SavedMember,
    SeenBy, SnapshotSummary, StartOutlook, ToolRequest,
};
use terminal::thumbprint;

/// Runs the command that this process was started with. Install a rustls crypto provider before the call.
#[must_use]
pub fn main(local: &dyn Local) -> ExitCode {
    run(local, std::env::args_os(), Console::standard()).into()
}

fn run(local: &dyn Local, words: impl IntoIterator<Item = OsString>, mut console: Console) -> Exit {
    let words: Vec<OsString> = words.into_iter().collect();
    if let Some(line) = ServeLine::read(&words) {
        let context = Context::new(local, console, line.global);
        return carry_out(context, |context| serve::run(context, &line.serve));
    }
    let args = match read(words) {
        Ok(args) => args,
        Err(error) => return explain(&error, &mut console),
    };
    let context = Context::new(local, console, args.global);
    carry_out(context, |context| args.command.run(context))
}

fn carry_out(
    mut context: Context<'_>,
    command: impl FnOnce(&mut Context<'_>) -> Result<(), Failure>,
) -> Exit {
    match command(&mut context) {
        Ok(()) => Exit::Done,
        Err(failure) => {
            let text = failure.to_string();
            if !text.is_empty() && context.console.note(format_args!("error: {text}")).is_err() {
                // Standard error is closed, so only the exit code can report the failure.
                return failure.exit();
            }
            failure.exit()
        }
    }
}

fn read(words: impl IntoIterator<Item = OsString>) -> Result<Args, clap::Error> {
    let words = words.into_iter().map(thumbprint::mark);
    let matches = help::command().try_get_matches_from(words)?;
    let mut args = Args::from_arg_matches(&matches)?;
    let typed = Some(ValueSource::CommandLine);
    args.global.is_ca_file_typed = matches.value_source("ca_file") == typed;
    Ok(args)
}

/// Prints clap's text: help and the version to standard output, usage errors to standard error.
fn explain(error: &clap::Error, console: &mut Console) -> Exit {
    let text = if console.out_is_terminal() {
        error.render().ansi().to_string()
    } else {
        error.render().to_string()
    };
    let text = text.trim_end();
    let (shown, exit) = if error.use_stderr() {
        (console.note(text), Exit::Usage)
    } else {
        (console.line(text), Exit::Done)
    };
    match shown {
        Ok(()) => exit,
        Err(failure) => failure.exit(),
    }
}

#[cfg(test)]
mod repeated;
#[cfg(test)]
mod tests;
