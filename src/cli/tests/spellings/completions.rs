//! Reads the commands of a released version from its completion script for fish: each command, each flag, and each
//! value that a flag accepts.

use std::collections::BTreeSet;

/// Returns every command with its flags, like `agent register`, `agent register --type VALUE` and `agent register
/// --type llm`, without the descriptions.
pub(super) fn commands(completions: &str) -> BTreeSet<String> {
    let lines = completions.split("\ncomplete -c aegis ").skip(1);
    lines.flat_map(|line| entries(&words(line))).collect()
}

/// Returns what one line of the script completes: subcommands, or a flag with its values.
fn entries(words: &[String]) -> Vec<String> {
    let after = |option: &str| {
        let place = words.iter().position(|word| word == option)?;
        words.get(place + 1).map(String::as_str)
    };
    let command = command(after("-n").unwrap_or_default());
    let offered = after("-a").unwrap_or_default().lines();
    let offered = offered.map(|offer| offer.split("\\t").next().unwrap_or(offer));
    let short = after("-s").map(|name| format!("{command}-{name}"));
    let long = after("-l").map(|name| format!("{command}--{name}"));
    let flags: Vec<_> = short.into_iter().chain(long).collect();
    if flags.is_empty() {
        return offered.map(|name| format!("{command}{name}")).collect();
    }
    let takes_value = words.iter().any(|word| word == "-r");
    let values: Vec<_> = offered.chain(takes_value.then_some("VALUE")).collect();
    let with_values = flags.iter().flat_map(|flag| values.iter().map(move |value| format!("{flag} {value}")));
    if takes_value { with_values.collect() } else { flags }
}

/// Returns the command to which the condition of a completion belongs, with a space after each word.
fn command(condition: &str) -> String {
    condition
        .split("; and ")
        .filter_map(|part| {
            part.strip_prefix("__fish_aegis_using_subcommand ")
                .or_else(|| part.strip_prefix("__fish_seen_subcommand_from "))
        })
        .map(|name| format!("{name} "))
        .collect()
}

/// Splits a line of a shell script into words. Quotation marks keep a word together, even if it contains spaces.
fn words(line: &str) -> Vec<String> {
    let (mut words, mut word) = (Vec::new(), String::new());
    let (mut quote, mut escaped) = (None, false);
    for c in line.chars() {
        match (quote, c) {
            _ if escaped => {
                // Inside quotation marks, only the mark itself and a backslash can be escaped.
                if quote != Some(c) && c != '\\' {
                    word.push('\\');
                }
                word.push(c);
                escaped = false;
            }
            (_, '\\') => escaped = true,
            (Some(open), _) if open == c => quote = None,
            (None, '"' | '\'') => quote = Some(c),
            (None, ' ' | '\n') => words.extend(Some(std::mem::take(&mut word))),
            _ => word.push(c),
        }
    }
    words.push(word);
    words
}
