//! Names the right command after a wrong guess.

use std::ffi::OsString;

use clap::Command;
use clap::error::{ContextKind, ContextValue};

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

/// Adds tips to the error for an unknown command.
pub(super) fn add(error: &mut clap::Error, aegis: &Command, words: &[OsString]) {
    let Some(ContextValue::String(typed)) = error.get(ContextKind::InvalidSubcommand).cloned()
    else {
        return;
    };
    let groups = command_words(words).scan(aegis, |group, word| {
        *group = group.find_subcommand(word)?;
        Some(*group)
    });
    let group = groups.last();
    let hints = HINTS
        .iter()
        .filter(|(words, _)| words.split(' ').any(|word| word == typed));
    let mut meant =
        Vec::from_iter(hints.flat_map(|(_, commands)| commands.iter().map(ToString::to_string)));
    meant.extend(aegis.find_subcommand(&typed).map(|_| typed.clone()));
    if group.is_none() {
        let nouns = aegis
            .get_subcommands()
            .filter(|it| it.get_name() != "help" && it.find_subcommand(&typed).is_some());
        meant.extend(nouns.map(|noun| format!("{noun} {typed}")));
    }
    let mut tips = Vec::new();
    if !meant.is_empty() {
        error.remove(ContextKind::SuggestedSubcommand);
        tips.push(format!("try `aegis {}`", meant.join("` or `aegis ")).into());
    }
    if let Some(group) = group {
        let verbs = group
            .get_subcommands()
            .map(Command::get_name)
            .filter(|name| *name != "help");
        tips.push(
            format!(
                "`{group}` has the commands {}",
                Vec::from_iter(verbs).join(", ")
            )
            .into(),
        );
    }
    error.insert(ContextKind::Suggested, ContextValue::StyledStrs(tips));
}
