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

use args::{Args, CliCommand};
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

fn run(words: impl IntoIterator<Item = OsString>, console: Console) -> Exit {
    let words: Vec<OsString> = words.into_iter().collect();
    if let Some(mut line) = ServeLine::read(&words) {
        let mut context = Context::new(console, &mut line.global);
        let ended = serve::run(&mut context, &line.serve);
        return context.console.finish(ended);
    }
    let mut args = match read(words) {
        Ok(args) => args,
        Err(error) => return explain(&error, console),
    };
    let mut context = Context::new(console, &mut args.global);
    for option in args
        .command
        .ignored_options()
        .iter()
        .filter(|it| context.global.typed.contains(it))
    {
        context.console.warn(format_args!(
            "--{} has no effect on this command",
            option.name()
        ));
    }
    let ended = args.command.run(&mut context);
    context.console.finish(ended)
}

fn read(words: impl IntoIterator<Item = OsString>) -> Result<Args, clap::Error> {
    let words = words.into_iter().map(thumbprint::mark);
    let matches = help::command().try_get_matches_from(words)?;
    let mut args = Args::from_arg_matches(&matches)?;
    let typed = Some(ValueSource::CommandLine);
    let is_typed =
        |option: &GlobalOption| matches.value_source(&option.name().replace('-', "_")) == typed;
    args.global.typed = GlobalOption::ALL.into_iter().filter(is_typed).collect();
    if let (CliCommand::Verify(verify), Some((_, matches))) =
        (&mut args.command, matches.subcommand())
    {
        verify.prefer_typed_anchor(matches);
    }
    Ok(args)
}

/// Prints clap's text: help and the version to standard output, usage errors to standard error.
fn explain(error: &clap::Error, mut console: Console) -> Exit {
    let text = if console.out_is_terminal() {
        error.render().ansi().to_string()
    } else {
        error.render().to_string()
    };
    let text = text.trim_end();
    if error.use_stderr() {
        console.note(text);
        return console.finish(Err(Failure::quiet(Exit::Usage)));
    }
    console.line(text);
    console.finish(Ok(()))
}

#[cfg(test)]
mod repeated;
#[cfg(test)]
mod tests;
