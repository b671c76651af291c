//! Overrides: records that somebody acted in an emergency, without the approvals that a rule asks for.

use std::path::PathBuf;

use aegis_answers::approval_rules::OVERRIDES;
use aegis_client::Client;
use aegis_explain::time::local;
use aegis_files::secret;
use aegis_gate::KeptOverride;
use clap::Args;

use crate::connection::context::Context;
use crate::connection::orders::OrderSigner;
use crate::connection::whole_list::WholeList;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

#[derive(Debug, Args)]
pub(super) struct RecordArgs {
    /// The file that `aegis gate --override` wrote
    file: PathBuf,
    #[command(flatten)]
    by: OrderSigner,
}

pub(super) async fn record(context: &mut Context<'_>, client: &Client, args: &RecordArgs) -> Result<(), Failure> {
    let text = secret::read(&args.file).map_err(Failure::failed)?;
    let no_override = format!("{} does not contain an override", args.file.display());
    let kept: KeptOverride = serde_json::from_str(&text).map_err(Failure::context(no_override))?;
    let keys = args.by.keys(context.global.token_file.as_deref());
    kept.record(client, &keys).await?;
    KeptOverride::remove(&args.file)?;
    context.console.line("the override is recorded; everybody in the space can read it");
    Ok(())
}

pub(super) async fn list(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    let list = WholeList::read(client, &OVERRIDES.target().largest_pages()).await?;
    let mut table = TextTable::new(&["SIGNED", "BY", "RULE", "REASON"]);
    for one in list.items() {
        table.row(&[&local(one.signed_at.timestamp()), &one.agent_id, &one.rule, &one.reason]);
    }
    context.console.show(&list, table)
}
