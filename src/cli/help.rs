//! The help of `aegis` itself, which lists the commands in groups.

use clap::{Arg, Command, CommandFactory as _};

use crate::args::Args;

/// The commands in the order of `aegis --help`. The first two groups have all that a plain cluster needs.
pub(crate) const GROUPS: [(&str, &[&str]); 9] = [
    (
        "Run a cluster",
        &[
            "init", "serve", "status", "doctor", "cluster", "snapshot", "restore", "config",
        ],
    ),
    (
        "Propose and vote",
        &[
            "keygen",
            "agent",
            "token",
            "propose",
            "vote",
            "proposals",
            "results",
        ],
    ),
    (
        "Do more with votes",
        &["ui", "act", "policy", "search", "advice", "ballot"],
    ),
    (
        "Manage members",
        &["registrar", "join", "space", "federation"],
    ),
    ("Work together", &["draft", "comment", "shared"]),
    (
        "Ask for approval",
        &["gate", "approvals", "notify", "mcp", "seal", "signer"],
    ),
    (
        "Verify and audit",
        &[
            "verify",
            "audit",
            "checkpoint",
            "mirror",
            "analysis",
            "analyser",
        ],
    ),
    (
        "Do more with a cluster",
        &["committee", "autopilot", "folder"],
    ),
    (
        "Try and develop",
        &["dev", "demo", "count", "import", "bench", "completions"],
    ),
];
/// The width of the column with the commands' names, in characters.
const NAME_CHARS: usize = 13;

/// Builds the command line. `aegis --help` explains the global options, so the short help of a command leaves them out.
pub(crate) fn command() -> Command {
    let command = Args::command();
    let global = command.get_arguments().filter(|arg| arg.is_global_set());
    let global: Vec<Arg> = global
        .map(|arg| arg.clone().hide_short_help(true))
        .collect();
    let template = template(&command);
    command
        .help_template(template)
        .mut_subcommands(|subcommand| subcommand.args(global.clone()))
}

/// Makes the help template of `aegis`. Clap has no headings for groups of commands.
fn template(command: &Command) -> String {
    let styles = command.get_styles();
    let (header, literal) = (styles.get_header(), styles.get_literal());
    let mut groups = String::new();
    for (heading, names) in GROUPS {
        groups.push_str(&format!("{header}{heading}:{header:#}\n"));
        for name in names {
            let about = command.find_subcommand(name).and_then(Command::get_about);
            let about = about.map(ToString::to_string).unwrap_or_default();
            groups.push_str(&format!(
                "  {literal}{name:<NAME_CHARS$}{literal:#}{about}\n"
            ));
        }
        groups.push('\n');
    }
    format!(
        "{{about-with-newline}}\n{{usage-heading}} {{usage}}\n\n{groups}\
         `aegis COMMAND -h` lists the options of a command, and `--help` explains all of them.\n\n\
         {header}Global options:{header:#}\n{{options}}{{after-help}}"
    )
}
