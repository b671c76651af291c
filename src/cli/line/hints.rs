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

/// Verbs of other programs, and those of ours that can mean the same.
const VERBS: [(&str, &str); 4] = [
    ("delete remove rm drop cancel withdraw revoke abort", "cancel remove delete revoke withdraw"),
    ("view get describe inspect info read", "show"),
    ("ls all", "list"),
    ("new add make", "create register"),
];
/// Options of other programs, and ours.
const OPTIONS: [(&str, &str); 1] = [("--voter --voters --elector --electors --members", "--electorate")];
/// Beside the nouns, only these commands are suggested for their spelling. They change nothing.
const READING: [&str; 8] = ["list", "show", "status", "results", "doctor", "verify", "completions", "help"];
const WHO_VOTED: &str = "`GET /api/v1/consensus/proposals/ID/votes` lists who voted how";

fn has_word(words: &str, word: &str) -> bool {
    words.split(' ').any(|it| it == word)
}

pub(super) fn add(error: &mut clap::Error, aegis: &Command, words: &[OsString]) {
    let path = Vec::from_iter(command_words(words).scan(aegis, |group, word| {
        *group = group.find_subcommand(word)?;
        Some(*group)
    }));
    let tips = match (error.kind(), error.get(ContextKind::InvalidSubcommand).cloned()) {
        (ErrorKind::InvalidSubcommand, Some(ContextValue::String(typed))) => {
            other_commands(error, aegis, path.last().copied(), typed)
        }
        (ErrorKind::UnknownArgument, _) if let Some(meant) = other_option(error, path.last().copied()) => {
            error.remove(ContextKind::SuggestedArg);
            error.remove(ContextKind::Usage);
            vec![format!("try `{meant}`").into()]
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

fn other_option(error: &clap::Error, command: Option<&Command>) -> Option<&'static str> {
    let typed = error.get(ContextKind::InvalidArg)?.to_string();
    let (_, meant) = OPTIONS.iter().find(|(words, _)| has_word(words, &typed))?;
    command?.get_arguments().any(|it| it.get_long() == meant.strip_prefix("--")).then_some(meant)
}

fn other_commands(error: &mut clap::Error, aegis: &Command, group: Option<&Command>, typed: String) -> Vec<StyledStr> {
    let hints = HINTS.iter().filter(|(words, _)| has_word(words, &typed));
    let mut meant = Vec::from_iter(hints.flat_map(|(_, commands)| commands.iter().map(ToString::to_string)));
    meant.extend(aegis.find_subcommand(&typed).map(|_| typed.clone()));
    if group.is_none() {
        let nouns =
            aegis.get_subcommands().filter(|it| it.get_name() != "help" && it.find_subcommand(&typed).is_some());
        meant.extend(nouns.map(|noun| format!("{noun} {typed}")));
    }
    if let Some(group) = group {
        let verbs = VERBS.iter().filter(|(words, _)| has_word(words, &typed)).flat_map(|(_, verbs)| verbs.split(' '));
        meant.extend(verbs.filter(|verb| group.find_subcommand(verb).is_some()).map(|verb| format!("{group} {verb}")));
    }
    if let Some(ContextValue::Strings(mut alike)) = error.remove(ContextKind::SuggestedSubcommand) {
        let is_noun = |name: &str| group.unwrap_or(aegis).find_subcommand(name).is_some_and(Command::has_subcommands);
        alike.retain(|name| READING.contains(&name.as_str()) || is_noun(name));
        if meant.is_empty() && !alike.is_empty() {
            error.insert(ContextKind::SuggestedSubcommand, ContextValue::Strings(alike));
        }
    }
    let mut tips = Vec::new();
    if !meant.is_empty() {
        tips.push(format!("try `aegis {}`", meant.join("` or `aegis ")).into());
    }
    if has_word("votes ballots voters", &typed) && group.is_none_or(|group| group.get_name() == "proposal") {
        tips.push(WHO_VOTED.into());
    }
    if let Some(group) = group {
        let verbs = group.get_subcommands().map(Command::get_name).filter(|name| *name != "help");
        tips.push(format!("`{group}` has the commands {}", Vec::from_iter(verbs).join(", ")).into());
    }
    tips
}
