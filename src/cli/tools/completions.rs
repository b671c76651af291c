//! `aegis completions`: prints a completion script for a shell.

use clap::Args as ClapArgs;
use clap_complete::Shell;

use crate::connection::context::Context;
use crate::terminal::failure::Failure;

#[derive(Debug, ClapArgs)]
pub(crate) struct CompletionsArgs {
    /// The shell
    #[arg(value_enum)]
    shell: Shell,
}

pub(crate) fn run(context: &mut Context<'_>, args: &CompletionsArgs, mut words: clap::Command) -> Result<(), Failure> {
    let mut script = Vec::new();
    clap_complete::generate(args.shell, &mut words, "aegis", &mut script);
    context.console.deliver_text(script)
}
