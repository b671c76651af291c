//! Tests that take their commands from clap, so that a new command cannot be forgotten.

use std::collections::BTreeSet;
use std::fs;

use clap::error::ErrorKind;
use clap::{Arg, Command};

use crate::line::help;

const STORY: &str = "../../tests/it/operations/outputs.sh";
/// The functions with which a row of the story begins.
const ROWS: [&str; 8] = ["streams", "shows", "changes", "delivers", "passes_on", "serves", "notes", "delivers_text"];

/// Returns each command that can run, with its words after `aegis`.
fn commands() -> Vec<(String, Command)> {
    let mut aegis = help::command().disable_help_subcommand(true);
    aegis.build();
    let (mut waiting, mut found) = (vec![&aegis], Vec::new());
    while let Some(command) = waiting.pop() {
        waiting.extend(command.get_subcommands());
        if !command.is_subcommand_required_set() {
            let (_, words) = command.get_bin_name().unwrap().split_once(' ').unwrap();
            found.push((words.to_owned(), command.clone()));
        }
    }
    assert!(found.len() > 200);
    found
}

fn option<'c>(command: &'c Command, long: &str) -> Option<&'c Arg> {
    command.get_arguments().find(|arg| arg.get_long() == Some(long))
}

#[test]
fn every_command_has_a_row_in_the_test_of_the_outputs() {
    let story = fs::read_to_string(STORY).unwrap();
    let all = BTreeSet::from_iter(commands().into_iter().map(|(words, _)| words + " "));
    let mut missing = all.clone();
    let lines = story.lines().filter_map(|line| line.trim().split_once(' '));
    for (_, row) in lines.filter(|(function, _)| ROWS.contains(function)) {
        let row = format!("{row} ");
        // A subcommand comes after its parent in the set.
        let command = all.iter().rfind(|words| row.starts_with(*words));
        missing.remove(command.unwrap_or_else(|| panic!("{row}is no command")));
    }
    assert!(missing.is_empty(), "add rows to {STORY}: {missing:?}");
}

#[test]
fn every_command_accepts_json_and_yes() {
    for (words, command) in commands() {
        for flag in ["json", "yes"] {
            assert!(option(&command, flag).is_some_and(Arg::is_global_set), "{words} --{flag}");
        }
    }
}

#[test]
fn every_genesis_option_reads_the_variable() {
    for (words, command) in commands() {
        if let Some(genesis) = option(&command, "genesis") {
            assert_eq!(genesis.get_env(), Some("AEGIS_GENESIS".as_ref()), "{words}");
        }
    }
}

#[test]
fn every_duration_takes_units_and_a_bare_number() {
    for (words, command) in commands() {
        for arg in command.get_arguments().filter(|arg| arg.get_action().takes_values()) {
            let help = arg.get_help().map(|help| help.to_string().to_lowercase()).unwrap_or_default();
            let is_duration = ["how long", "seconds"].iter().any(|it| help.contains(it));
            let values = match arg.get_value_names().map(|names| names[0].as_str()) {
                Some("DAYS") => ["14", "2w"],
                Some("DURATION" | "SECONDS") => ["600", "10m"],
                _ if is_duration => panic!("{words} {arg}: name the value DURATION"),
                _ => continue,
            };
            let value = Arg::new("value").value_parser(arg.get_value_parser().clone());
            let alone = Command::new("aegis").arg(value);
            let parse = |text| alone.clone().try_get_matches_from(["aegis", text]);
            let [bare, with_unit] = values.map(|text| {
                let found = parse(text).unwrap_or_else(|error| panic!("{words} {arg}: {error}"));
                format!(
                    "{:?}",
                    (
                        found.try_get_one::<u64>("value"),
                        found.try_get_one::<u32>("value"),
                        found.try_get_one::<String>("value"),
                        found.try_get_one::<std::time::Duration>("value"),
                    )
                )
            });
            assert_eq!(bare, with_unit, "{words} {arg}");
            assert_eq!(parse("soon").unwrap_err().kind(), ErrorKind::ValueValidation);
        }
    }
}
