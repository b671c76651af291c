//! The command line of Aegis.
//!
//! A command talks to a cluster over its HTTP API like any other client, and signs with keys that never leave this
//! machine. Commands that need a node's own code, such as `aegis serve`, call [`aegis_node`]. Results go to
//! standard output, as tables for people or as the API's JSON for programs (`-o json`). Everything else goes to standard
//! error. The exit code tells how a command ended.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod analyser;
mod analysis;
mod args;
mod auditor;
mod author;
mod connection;
mod drafts;
mod federation;
mod file_digest;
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
use connection::context::{Context, GlobalOption};
use operator::serve::{self, ServeLine};
use terminal::console::Console;
use terminal::failure::{Exit, Failure};
use terminal::thumbprint;

/// Runs the command that this process was started with.
#[must_use]
pub fn main() -> ExitCode {
    // This must come before anything that could create a TLS configuration.
    if rustls::crypto::aws_lc_rs::default_provider()
        .install_default()
        .is_err()
    {
        unreachable!("nothing installs a provider before main");
    }
    run(std::env::args_os(), Console::standard()).into()
}

fn run(words: impl IntoIterator<Item = OsString>, mut console: Console) -> Exit {
    let words: Vec<OsString> = words.into_iter().collect();
    if let Some(mut line) = ServeLine::read(&words) {
        let context = Context::new(console, &mut line.global);
        return carry_out(context, |context| serve::run(context, &line.serve));
    }
    let mut args = match read(words) {
        Ok(args) => args,
        Err(error) => return explain(&error, &mut console),
    };
    let context = Context::new(console, &mut args.global);
    carry_out(context, |context| {
        for option in args
            .command
            .ignored_options()
            .iter()
            .filter(|it| context.global.typed.contains(it))
        {
            context.console.warn(format_args!(
                "--{} has no effect on this command",
                option.name()
            ))?;
        }
        args.command.run(context)?;
        context.warn_of_ignored_format()
    })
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
    let is_typed =
        |option: &GlobalOption| matches.value_source(&option.name().replace('-', "_")) == typed;
    args.global.typed = GlobalOption::ALL.into_iter().filter(is_typed).collect();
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
