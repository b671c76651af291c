//! Overrides: records that somebody acted in an emergency, without the approvals that a rule asks for.

use std::fs;
use std::path::{Path, PathBuf};

use aegis_answers::approval_rules::OVERRIDES;
use aegis_client::Client;
use aegis_explain::time::local;
use aegis_files::secret;
use aegis_ledger::acts::RecordOverride;
use clap::Args;
use serde::{Deserialize, Serialize};

use crate::connection::context::{Context, show_list};
use crate::connection::orders::OrderSigner;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;
use crate::voter::acts::give;

#[derive(Debug, Args)]
pub(super) struct RecordArgs {
    /// The file that `aegis gate --override` wrote
    file: PathBuf,
    #[command(flatten)]
    by: OrderSigner,
}

/// A signed override. It is kept in a file until the cluster has recorded it.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct KeptOverride {
    /// The statement that was signed.
    pub(crate) statement: String,
    /// The request for approval that was not sent, because the rule was overridden.
    pub(crate) document: String,
}

impl KeptOverride {
    pub(crate) fn write(&self, file: &Path) -> Result<(), Failure> {
        let text = serde_json::to_string(self).map_err(Failure::context("the override"))?;
        secret::create(file, &text).map_err(Failure::failed)
    }

    /// Sends the override to the cluster, which records it and reports it to everybody in the space. Sending it twice
    /// does no harm.
    pub(crate) async fn record(
        &self,
        context: &Context<'_>,
        client: &Client,
        by: &OrderSigner,
    ) -> Result<(), Failure> {
        let act = RecordOverride {
            statement: self.statement.clone(),
            document: Some(self.document.clone()),
        };
        give(context, client, by, act.into()).await.map(drop)
    }
}

/// Removes the file of an override that the cluster has recorded.
pub(crate) fn remove(file: &Path) -> Result<(), Failure> {
    let unable = format!("cannot remove {}", file.display());
    fs::remove_file(file).map_err(Failure::context(unable))
}

pub(super) async fn record(
    context: &mut Context<'_>,
    client: &Client,
    args: &RecordArgs,
) -> Result<(), Failure> {
    let text = secret::read(&args.file).map_err(Failure::failed)?;
    let no_override = format!("{} does not contain an override", args.file.display());
    let kept: KeptOverride = serde_json::from_str(&text).map_err(Failure::context(no_override))?;
    kept.record(context, client, &args.by).await?;
    remove(&args.file)?;
    context
        .console
        .line("the override is recorded; everybody in the space can read it")
}

pub(super) async fn list(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    if context.wants_json() {
        return show_list(context, client, &OVERRIDES.target().largest_pages()).await;
    }
    let mut table = TextTable::new(&["SIGNED", "BY", "RULE", "REASON"]);
    for one in client.overrides().await? {
        table.row(&[
            &local(one.signed_at.timestamp()),
            &one.agent_id,
            &one.rule,
            &one.reason,
        ]);
    }
    context.console.line(table)
}
