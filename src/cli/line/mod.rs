//! Reads the command line.

pub(crate) mod args;
pub(crate) mod help;
pub(crate) mod hints;
mod nouns;
pub(crate) mod spellings;

use std::env;
use std::ffi::OsString;
use std::path::PathBuf;

use aegis_ledger::AgentId;
use clap::error::ErrorKind;
use clap::parser::ValueSource;
use clap::{ArgMatches, FromArgMatches as _};

use crate::connection::context::{Global, GlobalOption};
use crate::terminal::thumbprint;
use crate::voter::acts::TypedAct;
use args::{Args, CliCommand};

/// The line names nothing to run.
#[derive(Debug, thiserror::Error)]
pub(crate) enum NoCommand {
    /// This includes help and the version.
    #[error(transparent)]
    Clap(#[from] clap::Error),
    /// The verb is missing. This has the help that lists the verbs.
    #[error(transparent)]
    Incomplete(clap::Error),
}

pub(crate) fn read(words: Vec<OsString>) -> Result<Args, NoCommand> {
    let matches = parse(&spellings::translate(words.into_iter().map(thumbprint::mark).collect()))?;
    let mut args = match TypedAct::read(&matches)? {
        Some(act) => Args { global: Global::from_arg_matches(&matches)?, command: CliCommand::Act(act) },
        None => Args::from_arg_matches(&matches)?,
    };
    let typed = Some(ValueSource::CommandLine);
    let is_typed = |option: &GlobalOption| matches.value_source(&option.as_str().replace('-', "_")) == typed;
    args.global.typed = GlobalOption::ALL.into_iter().filter(is_typed).collect();
    args.global.agent = agent(&matches);
    if let (CliCommand::Verify(verify), Some((_, matches))) = (&mut args.command, matches.subcommand()) {
        verify.prefer_typed_anchor(matches);
    }
    Ok(args)
}

/// Returns `--agent` and `--key`. A command that has no such options reads as the agent in the environment.
fn agent(mut matches: &ArgMatches) -> Option<(AgentId, PathBuf)> {
    while let Some((_, inner)) = matches.subcommand() {
        matches = inner;
    }
    match (matches.try_get_one::<AgentId>("agent"), matches.try_get_one::<PathBuf>("key")) {
        (Ok(Some(agent)), Ok(Some(key))) => Some((agent.clone(), key.clone())),
        _ => Some((env::var("AEGIS_AGENT").ok()?.parse().ok()?, env::var_os("AEGIS_KEY_FILE")?.into())),
    }
}

fn parse(words: &[OsString]) -> Result<ArgMatches, NoCommand> {
    let mut aegis = help::command();
    if !words.iter().any(|word| word == "--help" || word == "help") {
        aegis = help::with_first_screen(aegis);
    }
    let mut error = match aegis.try_get_matches_from_mut(words) {
        Ok(matches) => return Ok(matches),
        Err(error) => error,
    };
    let mut followed_by = |word: &str| aegis.try_get_matches_from_mut([words, &[word.into()]].concat());
    match error.kind() {
        // A noun alone lists, or else shows its commands.
        ErrorKind::MissingSubcommand | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => {
            followed_by("list").or_else(|_| followed_by("-h").map_err(NoCommand::Incomplete))
        }
        _ => {
            hints::add(&mut error, &aegis, words);
            Err(error.into())
        }
    }
}
