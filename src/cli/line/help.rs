//! The groups and the examples of the help.

use clap::{Arg, Command};

use super::args::Args;

/// The commands in the order of `aegis --help`.
pub(crate) const GROUPS: [(&str, &[&str]); 9] = [
    ("Run a cluster", &["dev", "init", "serve", "status", "doctor", "cluster", "snapshot", "restore"]),
    ("Propose and vote", &["keygen", "agent", "token", "propose", "vote", "results", "proposal", "verify"]),
    ("Do more with votes", &["ui", "search", "policy", "delegation", "meeting", "election"]),
    ("Act on decisions", &["parameter", "verdict"]),
    ("Manage members", &["registrar", "join", "space", "federation", "erasure"]),
    ("Work together", &["draft", "shared", "panel"]),
    ("Ask for approval", &["gate", "approval", "notify", "mcp", "signer"]),
    ("Certify and audit", &["committee", "audit", "mirror", "analysis"]),
    ("Try and develop", &["demo", "bench", "completions"]),
];
/// The first groups have all that a plain cluster needs.
const PLAIN_GROUPS: usize = 2;
/// The width of the column with the commands' names, in characters.
const NAME_CHARS: usize = 13;

const FIRST_EXAMPLE: &[&str] = &[
    "aegis dev    # paste its first commands into another terminal, and then:",
    "P=$(aegis propose --title Lunch --electorate demo-1 --open --quiet)",
    "aegis vote $P for --agent demo-1 --key demo-1.pem",
    "aegis results $P --wait",
];

/// `tests/it/operations/help.sh` runs all examples.
const EXAMPLES: [(&str, &[&str]); 16] = [
    ("dev", &["aegis dev --free-ports"]),
    ("init", &["aegis init --dir cluster"]),
    ("serve", &["aegis serve --config cluster/node-1/node.toml"]),
    ("status", &["aegis status --endpoint http://127.0.0.1:8003"]),
    ("doctor", &["aegis doctor --token-file cluster/operator/admin.token"]),
    ("cluster", &["aegis cluster transfer-leader 2"]),
    ("snapshot", &["aegis snapshot save monday.aegis", "aegis snapshot status monday.aegis"]),
    ("restore", &["aegis restore monday.aegis --operator cluster/operator --dry-run"]),
    ("keygen", &["aegis keygen alice.pem"]),
    ("agent", &["aegis agent register alice --type human --key alice.pem"]),
    ("token", &["aegis token create --agent alice --out alice.token"]),
    ("propose", &["aegis propose --title 'Repair the roof' --period 2d --open"]),
    ("vote", &["aegis vote prop_1 for --agent alice --key alice.pem"]),
    ("results", &["aegis results prop_1 --wait"]),
    ("proposal", &["aegis proposal list --outcome approved"]),
    (
        "verify",
        &["aegis proposal bundle prop_3 --out lunch.bundle", "aegis verify lunch.bundle --genesis genesis.json"],
    ),
];

/// Returns an example that begins with these words.
pub(super) fn example_of(command: &str) -> Option<&'static str> {
    let mut lines = EXAMPLES.iter().flat_map(|(_, lines)| *lines).copied();
    lines.find(|line| line.starts_with(&format!("aegis {command} ")))
}

/// Returns all commands, with their examples.
pub(crate) fn with_examples() -> Command {
    EXAMPLES.iter().fold(Args::with_acts(), |aegis, (name, lines)| {
        aegis.mut_subcommand(name, |command| {
            let example = example(&command, lines);
            command
                .before_help(example)
                .help_template("{about-with-newline}\n{before-help}{usage-heading} {usage}\n\n{all-args}{after-help}")
        })
    })
}

/// Builds the command line. `aegis --help` explains the global options, so the short help of a command leaves them out.
pub(crate) fn command() -> Command {
    let aegis = with_examples();
    let global = aegis.get_arguments().filter(|arg| arg.is_global_set());
    let global = Vec::<Arg>::from_iter(global.map(|arg| arg.clone().hide_short_help(true)));
    let header = aegis.get_styles().get_header();
    let template = format!(
        "{}{{usage-heading}} {{usage}}\n\
         `aegis COMMAND -h` lists the options of a command, and `--help` explains all of them.\n\n\
         {header}Global options:{header:#}\n{{options}}{{after-help}}",
        overview(&aegis, &GROUPS)
    );
    aegis.help_template(template).mut_subcommands(|subcommand| subcommand.args(global.clone()))
}

/// Limits the help of `aegis` itself to the plain case.
pub(super) fn with_first_screen(aegis: Command) -> Command {
    let template = overview(&aegis, &GROUPS[..PLAIN_GROUPS]);
    aegis.help_template(template + "`aegis COMMAND -h` has an example. `aegis --help` has all commands and options.")
}

fn example(command: &Command, lines: &[&str]) -> String {
    let header = command.get_styles().get_header();
    format!("{header}Example:{header:#}\n  {}", lines.join("\n  "))
}

/// Clap has no headings for groups of commands.
fn overview(aegis: &Command, groups: &[(&str, &[&str])]) -> String {
    let styles = aegis.get_styles();
    let (header, literal) = (styles.get_header(), styles.get_literal());
    let mut text = format!("{{about-with-newline}}\n{}\n\n", example(aegis, FIRST_EXAMPLE));
    for (heading, names) in groups {
        text.push_str(&format!("{header}{heading}:{header:#}\n"));
        for name in *names {
            let about = aegis.find_subcommand(name).and_then(Command::get_about);
            let about = about.map(ToString::to_string).unwrap_or_default();
            text.push_str(&format!("  {literal}{name:<NAME_CHARS$}{literal:#}{about}\n"));
        }
        text.push('\n');
    }
    text
}
