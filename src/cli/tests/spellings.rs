//! The commands of the newest release, and the guesses of new users.

mod completions;

use std::collections::{BTreeMap, BTreeSet};
use std::ffi::OsString;
use std::fs;

use clap::Command;

use super::aegis;
use crate::line::hints::HINTS;
use crate::line::spellings::{SYNONYMS, translate};
use crate::line::{help, read};
use crate::terminal::failure::Exit;

fn words(line: &str) -> Vec<OsString> {
    ["aegis"].into_iter().chain(line.split_whitespace()).map(OsString::from).collect()
}

fn meaning(line: &str) -> String {
    format!("{:?}", read(words(line)).unwrap_or_else(|error| panic!("{line}: {error}")))
}

fn find<'c>(aegis: &'c Command, words: &[OsString]) -> Option<&'c Command> {
    words[1..].iter().try_fold(aegis, Command::find_subcommand)
}

#[test]
fn every_released_command_has_its_options_and_their_values() {
    let completions = fs::read_to_string("../../tests/data/released/b478a41/cli.fish").unwrap();
    let mut released = BTreeMap::<String, BTreeSet<String>>::new();
    for entry in completions::commands(&completions) {
        let (command, option) = entry.split_at(format!(" {entry}").find(" -").unwrap_or(entry.len()));
        released
            .entry(command.trim().to_owned())
            .or_default()
            .extend(Some(option.to_owned()).filter(|it| !it.is_empty()));
    }
    assert!(released["agent register"].contains("--type llm") && released["meeting attend"].contains("--key VALUE"));
    let mut tree = help::command();
    tree.build();
    let mut gone = Vec::new();
    for (name, options) in released {
        if name.contains("help") {
            assert_eq!(aegis(&Vec::from_iter(name.split(' '))).0, Exit::Done, "{name}");
            continue;
        }
        let command = find(&tree, &translate(words(&name))).unwrap_or_else(|| panic!("{name} is gone"));
        for option in options {
            let (flag, value) = option.split_once(' ').unwrap_or((&option, ""));
            let found = command.get_arguments().find(|it| match flag.strip_prefix("--") {
                Some(long) => {
                    it.get_long().into_iter().chain(it.get_all_aliases().unwrap_or_default()).any(|it| it == long)
                }
                None => it.get_short() == flag.chars().last(),
            });
            let is_kept = found.is_some_and(|it| match value {
                "" | "VALUE" => it.get_action().takes_values() != value.is_empty(),
                _ => it.get_possible_values().iter().any(|it| it.matches(value, false)),
            });
            gone.extend((!is_kept).then(|| format!("{name} {option}")));
        }
    }
    assert_eq!(gone, [""; 0]);
}

#[test]
fn options_keep_their_meaning_around_synonyms() {
    let expected = meaning("agent remove ann --agent agent --key delete -o json -y");
    for line in [
        "agent delete ann --agent agent --key delete -o json -y",
        "-yo json agent --agent agent --key delete delete ann",
        "-ojson agents --agent=agent -y --key=delete delete -- ann",
        "--output json agent --yes --agent other --key other delete --agent agent --key delete ann",
    ] {
        assert_eq!(meaning(line), expected, "{line}");
    }
}

#[test]
fn values_that_look_like_commands_stay_values() {
    for line in ["--space agents status", "search drafts", "agent show add", "gate -- agents", "agent --agent add list"]
    {
        assert_eq!(translate(words(line)), words(line));
    }
    assert_eq!(translate(words("delegate help")), words("delegation create help"));
}

#[test]
fn the_usual_guesses_work() {
    for (guess, same) in [
        ("proposal list", "proposals list"),
        ("agents list", "agent list"),
        ("agents", "agent list"),
        ("agents delete ann --yes", "agent remove ann -y"),
        ("proposals create --title a", "proposal create --title a"),
        ("cluster status --timeout 5s --json", "--json --timeout 5 cluster status"),
        ("meeting", "meeting list"),
        ("delegate ben", "delegation create ben"),
    ] {
        assert_eq!(meaning(guess), meaning(same));
    }
    assert_eq!(aegis(&["version"]), aegis(&["--version"]));
}

#[test]
fn a_removed_name_is_an_unknown_command() {
    for line in ["act delegate ben", "seal deploy", "count tea.blt", "token issue", "import election tea.blt"] {
        let (exit, _, err) = aegis(&Vec::from_iter(line.split(' ')));
        assert!(exit == Exit::Usage && err.contains("unrecognized subcommand"), "{line}: {err}");
    }
}

/// `--through` runs this on the nodes' machines.
#[test]
fn the_command_that_machines_allow_keeps_its_name() {
    assert_eq!(meaning("folder state"), meaning("cluster folder state"));
}

#[test]
fn a_wrong_guess_gets_the_right_command() {
    for (guess, tip) in [
        ("backup monday", "aegis snapshot save"),
        ("propose Lunch", "aegis propose --title"),
        ("cluster start", "aegis dev"),
        ("proposal vote prop_1 for", "aegis vote"),
        ("certificate prop_1", "aegis proposal certificate"),
        ("token delete tok_1", "revoke"),
        ("snapshot", "aegis snapshot save"),
        ("proposal delete prop_1", "`aegis proposal cancel`"),
        ("proposal view prop_1", "`aegis proposal show`"),
        ("proposal votes prop_1", "/proposals/ID/votes"),
        ("propose --voters a", "`--electorate`"),
        ("stauts", "'status'"),
    ] {
        let (exit, _, err) = aegis(&Vec::from_iter(guess.split(' ')));
        assert!(exit == Exit::Usage && err.contains(tip), "{guess}: {err}");
    }
    for guess in ["proposal delete", "proposal exclude", "proposal view", "retsore", "propose --voters"] {
        let (_, _, err) = aegis(&Vec::from_iter(guess.split(' ')));
        assert!(["'execute'", "'review'", "'restore'", "--times"].iter().all(|it| !err.contains(it)), "{err}");
    }
}

#[test]
fn the_tables_lead_to_commands_and_hide_none() {
    let tree = help::command();
    for (old, new) in SYNONYMS {
        assert!(find(&tree, &words(old)).is_none(), "{old}");
        assert!(new.starts_with('-') || find(&tree, &words(new)).is_some(), "{new}");
    }
    for hint in HINTS.iter().flat_map(|(_, commands)| *commands) {
        assert!(find(&tree, &words(hint)).is_some(), "{hint}");
    }
    for noun in tree.get_subcommands() {
        assert!(noun.get_subcommands().count() <= 20, "{noun}");
    }
}
