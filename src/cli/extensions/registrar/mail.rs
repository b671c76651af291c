//! `aegis registrar mail`: enables mail for a space.

use std::path::PathBuf;

use aegis_client::home;
use aegis_files::state::StateError;
use aegis_ledger::Name;
use aegis_mailing::{MailAddress, MailFolder, SpaceMail};
use clap::Args;
use serde_json::json;

use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Args)]
pub(crate) struct MailArgs {
    /// The space's name
    #[arg(required_unless_present = "unblock")]
    name: Option<Name>,
    /// Send at most this many mails a day to the space's members; 0 turns mail off. A vote needs up to three for each
    /// member
    #[arg(long, value_name = "NUMBER")]
    mails_a_day: Option<u32>,
    /// Let this address get one more invitation or confirmation, for example because the first one was lost
    #[arg(long, value_name = "ADDRESS", conflicts_with_all = ["name", "mails_a_day"])]
    unblock: Option<MailAddress>,
    /// The folder of `aegis registrar serve`
    #[arg(long, value_name = "FOLDER", default_value = "registrar")]
    dir: PathBuf,
}

impl MailArgs {
    pub(super) async fn run(&self, context: &mut Context<'_>) -> Result<(), Failure> {
        let folder = MailFolder::of_registrar(&self.dir);
        if !folder.is_prepared() {
            let reason = format!("no registrar has run in the folder {}", self.dir.display());
            let advice = "start `aegis registrar serve` first, and give its folder with --dir";
            return Err(Failure::say(Exit::NotFound, reason).advise(advice));
        }
        if let Some(address) = &self.unblock {
            let mailbox = folder.links().map_err(Failure::failed)?.tag(address);
            folder.unblock(mailbox).map_err(Failure::failed)?;
            let done = format!("{address} can get one more invitation or confirmation.");
            return context.console.show(&json!({"unblocked": address.to_string()}), done);
        }
        let name = self.name.as_ref().expect("clap requires a name without --unblock");
        let space = folder.space(home::current(&context.client()?.in_space(name)).await?);
        if let Some(limit) = self.mails_a_day {
            space.set_limit(limit).map_err(Failure::failed)?;
        }
        let (limit, confirmed, waiting) = figures(&space).map_err(Failure::failed)?;
        let state = match limit {
            0 => "off".to_owned(),
            limit => format!("on, with at most {limit} mails a day"),
        };
        let result = json!({"space": name, "mails_a_day": limit, "addresses": confirmed, "waiting": waiting});
        context.console.show(&result, format_args!(
            "Mail for the space {name} is {state}.\nConfirmed addresses: {confirmed}\nMails in the outbox: {waiting}"
        ))
    }
}

/// The daily limit, the number of confirmed addresses, and the number of mails in the outbox.
fn figures(space: &SpaceMail) -> Result<(u32, usize, usize), StateError> {
    let mut confirmed = 0;
    for member in space.members()? {
        confirmed += usize::from(space.subscription(&member)?.confirmed.is_some());
    }
    Ok((space.limit()?, confirmed, space.outbox().names()?.len()))
}
