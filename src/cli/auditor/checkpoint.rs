//! `aegis audit checkpoint`: downloads the newest checkpoint of the transparency log that a quorum has signed.

mod compare;
mod witness;

use clap::Args;
use reqwest::Url;
use serde_json::json;

use crate::auditor::verify::{TrustRoots, check_checkpoint};
use crate::connection::context::Context;
use crate::terminal::failure::Failure;

#[derive(Debug, Args)]
pub(crate) struct CheckpointArgs {
    /// Verify that a quorum of the committee has signed the checkpoint; needs --genesis
    #[arg(long, requires = "genesis")]
    verify: bool,
    /// Let an independent witness server (C2SP tlog-witness) cosign the checkpoint of `GET /tlog/checkpoint`. The
    /// command appends `/add-checkpoint` to this URL. Repeat the option for more servers
    #[arg(long, value_name = "URL", conflicts_with = "verify")]
    witness: Vec<Url>,
    #[command(flatten)]
    comparison: compare::CompareHistoriesArgs,
    #[command(flatten)]
    roots: TrustRoots,
}

pub(crate) async fn run(context: &mut Context<'_>, args: &CheckpointArgs) -> Result<(), Failure> {
    if args.comparison.compare.is_some()
        && let Some(known) = args.roots.committees()?
    {
        return compare::run(context, &args.comparison, &known).await;
    }
    let epochs = if args.verify { args.roots.epochs()? } else { None };
    let client = context.client()?;
    if !args.witness.is_empty() {
        let note = witness::cosign(&client, &args.witness).await?.to_text();
        return context.console.deliver(&json!({"note": note}), &note);
    }
    let note = client.checkpoint().await?;
    let text = String::from_utf8_lossy(&note).into_owned();
    let Some(epochs) = epochs else {
        return context.console.deliver(&json!({"note": text}), &note);
    };
    let found = check_checkpoint(&epochs, &note)?;
    let verified = json!({
        "valid": true, "note": text, "size": found.size, "root": found.root,
        "incarnation": found.incarnation, "epoch": found.epoch, "ordinal": found.ordinal,
        "chain": found.chain,
        "signers": found.signers.iter().map(|(_, name)| name).collect::<Vec<_>>(),
    });
    context.console.deliver(&verified, &note)?;
    context.console.note(format_args!(
        "the checkpoint is valid: {} entries under root {}, up to closing {}, signed by {}",
        found.size,
        found.root,
        found.ordinal,
        found.signed_by()
    ));
    Ok(())
}
