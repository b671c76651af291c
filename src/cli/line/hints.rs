//! Names the right command after a wrong guess.

use std::ffi::OsString;

use clap::Command;
use clap::builder::StyledStr;
use clap::error::{ContextKind, ContextValue, ErrorKind};

use super::help::example_of;
use super::spellings::command_words;

/// Words of other programs, and the commands that do the same.
pub(crate) const HINTS: [(&str, &[&str]); 12] = [
    ("start run up server", &["dev", "serve"]),
    ("setup bootstrap", &["init"]),
    ("backup backups dump", &["snapshot save", "restore"]),
    ("recover", &["restore"]),
    ("node nodes members info leader", &["status"]),
    ("health check", &["doctor"]),
    ("user users voter voters member", &["agent"]),
    ("key keys", &["keygen", "agent add-key"]),
    ("login auth", &["token create"]),
    ("poll decide submit", &["propose"]),
    ("votes result outcome decision decisions", &["results"]),
    ("log logs history", &["audit export"]),
];

pub(super) fn add(error: &mut clap::Error, aegis: &Command, words: &[OsString]) {
    let path = Vec::from_iter(command_words(words).scan(aegis, |group, word| {
        *group = group.find_subcommand(word)?;
        Some(*group)
    }));
    let tips = match (error.kind(), error.get(ContextKind::InvalidSubcommand).cloned()) {
        (ErrorKind::InvalidSubcommand, Some(ContextValue::String(typed))) => {
            other_commands(error, aegis, path.last().copied(), typed)
        }
        (ErrorKind::UnknownArgument | ErrorKind::MissingRequiredArgument, _)
            if error.get(ContextKind::Suggested).is_none() =>
        {
            let example = example_of(&Vec::from_iter(path.iter().map(|it| it.get_name())).join(" "));
            Vec::from_iter(example.map(|line| format!("for example: {line}").into()))
        }
        _ => return,
    };
    if !tips.is_empty() {
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(tips));
    }
}

fn other_commands(error: &mut clap::Error, aegis: &Command, group: Option<&Command>, typed: String) -> Vec<StyledStr> {
    let hints = HINTS.iter().filter(|(words, _)| words.split(' ').any(|word| word == typed));
    let mut meant = Vec::from_iter(hints.flat_map(|(_, commands)| commands.iter().map(ToString::to_string)));
    meant.extend(aegis.find_subcommand(&typed).map(|_| typed.clone()));
    if group.is_none() {
        let nouns =
            aegis.get_subcommands().filter(|it| it.get_name() != "help" && it.find_subcommand(&typed).is_some());
        meant.extend(nouns.map(|noun| format!("{noun} {typed}")));
    }
    let mut tips = Vec::new();
    if !meant.is_empty() {
        error.remove(ContextKind::SuggestedSubcommand);
        tips.push(format!("try `aegis {}`", meant.join("` or `aegis ")).into());
    }
    if let Some(group) = group {
        let verbs = group.get_subcommands().map(Command::get_name).filter(|name| *name != "help");
        tips.push(format!("`{group}` has the commands {}", Vec::from_iter(verbs).join(", ")).into());
    }
    tips
}
