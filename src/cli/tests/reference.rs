//! Generates the manual's command reference from the definitions of the commands. `make reference` writes it.
//!
//! The pages are made from the help texts themselves, and not from the help that clap prints. That help depends on the
//! width of the terminal, and shows the values of environment variables.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use clap::builder::{PossibleValue, StyledStr};
use clap::{Arg, ArgAction, Command};

use crate::line::help::{GROUPS, with_examples};

/// The folder of the pages. Cargo runs tests in the folder of their crate.
const FOLDER: &str = "../../docs/reference/commands";
const NOTICE: &str = "<!-- `make reference` generates this page from the help texts in src/cli. Do not edit it. -->";
const INTRODUCTION: &str = "\
These pages have the same texts as `--help`. In the tables of options, `...` marks an option or an argument that you can \
repeat, and `,...` one that also takes several values, separated by commas. If an option has an environment variable, \
the variable applies unless you give the option.";

/// Returns the text of each page by its file name: an index, and a page for each top-level command.
fn pages() -> BTreeMap<String, String> {
    let mut aegis = with_examples();
    aegis.build();
    let mut pages = BTreeMap::from([("README.md".to_owned(), index(&aegis))]);
    for command in subcommands(&aegis) {
        let mut blocks = vec![NOTICE.to_owned()];
        describe(command, &aegis, &mut blocks);
        blocks
            .push("See also the [global options](README.md#global-options), and [all commands](README.md).".to_owned());
        pages.insert(file_name(command), blocks.join("\n\n") + "\n");
    }
    pages
}

fn file_name(command: &Command) -> String {
    format!("{}.md", command.get_name())
}

/// Makes the page that lists the commands in the groups of `aegis --help`.
fn index(aegis: &Command) -> String {
    let mut blocks = [NOTICE, "# Commands", INTRODUCTION].map(str::to_owned).to_vec();
    for (heading, names) in GROUPS {
        let commands = names.iter().map(|name| aegis.find_subcommand(name).unwrap());
        blocks.push(format!("## {heading}"));
        blocks.extend(command_table(commands, file_name));
    }
    blocks.push("## Global options".to_owned());
    blocks.push("These options can stand before or after any command.".to_owned());
    blocks.extend(option_table(arguments(aegis)));
    blocks.extend(closing_remarks(aegis));
    blocks.join("\n\n") + "\n"
}

/// Adds the section of a command to a page, and then those of its subcommands.
fn describe(command: &Command, parent: &Command, blocks: &mut Vec<String>) {
    let name = full_name(command);
    let depth = name.matches(' ').count();
    blocks.push(format!("{} {name}", "#".repeat(depth)));
    blocks.extend(paragraphs(command.get_long_about().or(command.get_about())));
    blocks.extend(command.get_before_help().map(|example| format!("```text\n{example}\n```")));
    blocks.push(usage(command));

    // Clap copies a global option into all subcommands. Only the command that declares it lists it.
    let is_inherited = |arg: &Arg| {
        let mut shared = arguments(parent).filter(|other| other.is_global_set());
        arg.is_global_set() && shared.any(|other| other.get_id() == arg.get_id())
    };
    let has_subcommands = subcommands(command).next().is_some();
    let (shared, own): (Vec<_>, Vec<_>) =
        arguments(command).filter(|arg| !is_inherited(arg)).partition(|arg| arg.is_global_set() && has_subcommands);
    blocks.extend(option_table(own));
    if let Some(table) = option_table(shared) {
        blocks.push("These options also apply to every subcommand:".to_owned());
        blocks.push(table);
    }
    blocks.extend(closing_remarks(command));

    let anchor = |command: &Command| format!("#{}", full_name(command).replace(' ', "-"));
    blocks.extend(command_table(subcommands(command), anchor));
    for subcommand in subcommands(command) {
        describe(subcommand, command, blocks);
    }
}

/// Returns the words that run a command, like `aegis agent register`.
fn full_name(command: &Command) -> &str {
    command.get_bin_name().unwrap()
}

/// Returns the subcommands that are not hidden, without clap's own `help`.
fn subcommands(command: &Command) -> impl Iterator<Item = &Command> {
    let all = command.get_subcommands();
    all.filter(|one| !one.is_hide_set() && one.get_name() != "help")
}

/// Returns the arguments and then the options that are not hidden, without clap's own `--help` and `--version`.
fn arguments(command: &Command) -> impl Iterator<Item = &Arg> {
    let options = command.get_arguments().filter(|arg| !arg.is_positional());
    let all = command.get_positionals().chain(options);
    all.filter(|arg| !arg.is_hide_set() && !matches!(arg.get_action(), ArgAction::Help | ArgAction::Version))
}

fn usage(command: &Command) -> String {
    let usage = command.clone().render_usage().to_string();
    let lines = usage.trim_start_matches("Usage:").lines();
    let lines: Vec<_> = lines.map(str::trim).collect();
    format!("```text\n{}\n```", lines.join("\n"))
}

/// Returns the text at the end of a command's help. Examples and lists of exit codes keep their layout.
fn closing_remarks(command: &Command) -> Vec<String> {
    match command.get_after_long_help().or(command.get_after_help()) {
        Some(text) if text.to_string().contains("\n  ") => vec![format!("```text\n{text}\n```")],
        text => paragraphs(text),
    }
}

fn command_table<'a>(
    commands: impl Iterator<Item = &'a Command>,
    target: impl Fn(&Command) -> String,
) -> Option<String> {
    let rows = commands.map(|command| {
        let link = format!("[{}]({})", command.get_name(), target(command));
        (link, paragraphs(command.get_about()).join(" "))
    });
    table("command", rows)
}

fn option_table<'a>(args: impl IntoIterator<Item = &'a Arg>) -> Option<String> {
    let rows = args.into_iter();
    table("option", rows.map(|arg| (spelling(arg), meaning(arg))))
}

/// Makes a table of names and their meanings, unless there are no rows.
fn table(heading: &str, rows: impl Iterator<Item = (String, String)>) -> Option<String> {
    let cell = |text: String| text.replace('|', "\\|").replace('\n', " ");
    let rows: String = rows.map(|(name, meaning)| format!("\n| {} | {} |", cell(name), cell(meaning))).collect();
    (!rows.is_empty()).then(|| format!("| {heading} | meaning |\n| --- | --- |{rows}"))
}

/// Returns how an option is typed, like `-o`, `--output <OUTPUT>`.
fn spelling(arg: &Arg) -> String {
    let typed = arg.to_string();
    let more = match (arg.get_value_delimiter(), arg.get_action()) {
        _ if typed.ends_with("...") => "",
        (Some(_), _) => ",...",
        (None, ArgAction::Append) => "...",
        (None, _) => "",
    };
    match (arg.get_short(), arg.get_long()) {
        (Some(short), Some(_)) => format!("`-{short}`, `{typed}{more}`"),
        _ => format!("`{typed}{more}`"),
    }
}

/// Returns the help text of an option, followed by its values, its default and its environment variable.
fn meaning(arg: &Arg) -> String {
    let mut sentences = paragraphs(arg.get_long_help().or(arg.get_help()));
    // Clap gives a flag the default `false`, which tells a reader nothing.
    if arg.get_action().takes_values() {
        sentences.extend(values(arg));
        let defaults = arg.get_default_values().iter();
        let defaults: Vec<_> = defaults.map(|value| value.to_str().unwrap()).collect();
        if !defaults.is_empty() && !arg.is_hide_default_value_set() {
            sentences.push(format!("Default: `{}`.", defaults.join(",")));
        }
    }
    let variable = arg.get_env().map(|name| name.display());
    sentences.extend(variable.map(|name| format!("Variable: `{name}`.")));
    sentences.join(" ")
}

/// Lists the values that an option accepts. If they have help texts, each gets a line.
fn values(arg: &Arg) -> Option<String> {
    let mut values = arg.get_possible_values();
    values.retain(|value| !value.is_hide_set());
    if values.is_empty() || arg.is_hide_possible_values_set() {
        return None;
    }
    let name = |value: &PossibleValue| format!("`{}`", value.get_name());
    if values.iter().all(|value| value.get_help().is_none()) {
        let names: Vec<_> = values.iter().map(name).collect();
        return Some(format!("Values: {}.", names.join(", ")));
    }
    let lines = values.iter().map(|value| match value.get_help() {
        None => name(value),
        help => format!("{}: {}", name(value), paragraphs(help).join(" ")),
    });
    Some(format!("<br>{}<br>", lines.collect::<Vec<_>>().join("<br>")))
}

/// Converts a help text to paragraphs of Markdown. Each gets the full stop that help texts leave out.
fn paragraphs(text: Option<&StyledStr>) -> Vec<String> {
    let text = text.map(ToString::to_string).unwrap_or_default();
    let paragraphs = text.split_terminator("\n\n").map(str::trim);
    paragraphs
        .map(
            |paragraph| {
                if paragraph.ends_with(['.', ':', '?']) { escaped(paragraph) } else { escaped(paragraph) + "." }
            },
        )
        .collect()
}

/// Escapes the characters that Markdown would take for formatting, except between backticks.
fn escaped(text: &str) -> String {
    let mut escaped = String::new();
    let mut is_code = false;
    for character in text.chars() {
        is_code ^= character == '`';
        if !is_code && ['\\', '*', '<', '~'].contains(&character) {
            escaped.push('\\');
        }
        escaped.push(character);
    }
    escaped
}

/// Returns the names of the pages that are in the manual.
fn written_pages() -> Vec<String> {
    let entries = fs::read_dir(FOLDER).unwrap();
    let names = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap());
    let mut names: Vec<_> = names.filter(|name| name.ends_with(".md")).collect();
    names.sort_unstable();
    names
}

#[test]
fn the_command_reference_is_up_to_date() {
    let pages = pages();
    let names: Vec<_> = pages.keys().cloned().collect();
    assert_eq!(written_pages(), names, "run `make reference`");
    for (name, page) in pages {
        let written = fs::read_to_string(Path::new(FOLDER).join(&name)).unwrap();
        let mut lines = written.lines().zip(page.lines());
        let difference = lines.find(|(old, new)| old != new);
        assert!(written == page, "{name} is out of date; run `make reference`: {difference:#?}");
    }
}

#[test]
fn a_section_shows_only_the_visible_options_of_its_command() {
    let option = |name: &'static str| Arg::new(name).long(name);
    // Every test has the variable PATH. Its value must not appear.
    let file = option("file").help("One of a|b, like <a> or `<b>`").env("PATH");
    let add = Command::new("add")
        .about("Add it")
        .args([file.default_value("a").action(ArgAction::Append), option("old").hide(true)]);
    let list = Command::new("list")
        .arg(option("key").help("The key").global(true))
        .subcommands([add, Command::new("internal").hide(true)]);
    let mut aegis = Command::new("aegis").term_width(10).arg(option("endpoint").global(true)).subcommand(list);
    aegis.build();

    let mut blocks = Vec::new();
    describe(aegis.find_subcommand("list").unwrap(), &aegis, &mut blocks);
    let expected = [
        "# aegis list",
        "```text\naegis list [OPTIONS] [COMMAND]\n```",
        "These options also apply to every subcommand:",
        "| option | meaning |\n| --- | --- |\n| `--key <key>` | The key. |",
        "| command | meaning |\n| --- | --- |\n| [add](#aegis-list-add) | Add it. |",
        "## aegis list add",
        "Add it.",
        "```text\naegis list add [OPTIONS]\n```",
        "| option | meaning |\n| --- | --- |\n\
         | `--file <file>...` | One of a\\|b, like \\<a> or `<b>`. Default: `a`. Variable: `PATH`. |",
    ];
    assert_eq!(blocks, expected);
}

#[test]
#[ignore = "changes the manual; `make reference` runs it"]
fn write_the_reference() {
    fs::create_dir_all(FOLDER).unwrap();
    for name in written_pages() {
        fs::remove_file(Path::new(FOLDER).join(name)).unwrap();
    }
    for (name, page) in pages() {
        fs::write(Path::new(FOLDER).join(name), page).unwrap();
    }
}
