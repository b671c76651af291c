//! The command line of Aegis.
//!
//! A command talks to a cluster over its HTTP API like any other client, and signs with keys that never leave this
//! machine. Commands that need a node's own code, such as `aegis serve`, call [`aegis_node`]. Results go to
//! standard output, as tables for people or as the API's JSON for programs (`-o json`). Everything else goes to standard
//! error. The exit code tells how a command ended.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod auditor;
mod author;
mod connection;
mod extensions;
mod file_digest;
mod line;
mod operator;
mod services;
mod terminal;
mod tools;
mod voter;

use std::ffi::OsString;
use std::process::ExitCode;

use connection::context::Context;
use line::NoCommand;
use operator::serve::{self, ServeLine};
use terminal::console::Console;
use terminal::failure::{Exit, Failure};

/// Runs the command that this process was started with.
pub fn main() -> ExitCode {
    // This must come before anything that could create a TLS configuration.
    if rustls::crypto::aws_lc_rs::default_provider().install_default().is_err() {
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
    let mut args = match line::read(words) {
        Ok(args) => args,
        Err(error) => return explain(&error, console),
    };
    let mut context = Context::new(console, &mut args.global);
    for option in args.command.ignored_options().iter().filter(|it| context.global.typed.contains(it)) {
        context.console.warn(format_args!("--{} has no effect on this command", option.as_str()));
    }
    let ended = args.command.run(&mut context);
    context.console.finish(ended)
}

/// Prints clap's text: help and the version to standard output, usage errors to standard error.
fn explain(problem: &NoCommand, mut console: Console) -> Exit {
    let (NoCommand::Clap(error) | NoCommand::Incomplete(error)) = problem;
    let text = if console.out_is_terminal() { error.render().ansi().to_string() } else { error.render().to_string() };
    let text = text.trim_end();
    if error.use_stderr() || matches!(problem, NoCommand::Incomplete(_)) {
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
