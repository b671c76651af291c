//! `aegis space export`: copies a space into a folder that can be verified offline.

pub(crate) mod ballots;
mod download;
pub(crate) mod folder;
mod lines;
pub(crate) mod proofs;
mod writer;

use std::path::PathBuf;

use aegis_answers::export::{ExportHead, HEAD, MANIFEST, Manifest, VERSION};
use aegis_client::{Client, trusted};
use aegis_crypto::Digest;
use aegis_ledger::{DEFAULT_SPACE, Name};
use clap::Args;
use serde_json::json;

use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::options::SharedOption as _;
use download::Exporter;
use folder::ExportFolder;
use proofs::ExportTrust;

#[derive(Debug, Args)]
pub(crate) struct ExportArgs {
    /// The space's name
    pub(crate) name: Name,
    /// The folder of the export
    #[arg(long, value_name = "FOLDER")]
    pub(crate) dir: PathBuf,
    /// The genesis document, from someone you trust; by default that of the node
    #[arg(genesis())]
    genesis: Option<PathBuf>,
    /// Only if administrators have appointed a committee: the file with which they did it; can be repeated
    #[arg(long, value_name = "FILE")]
    pub(crate) accept_founding: Vec<PathBuf>,
}

pub(crate) async fn run(context: &mut Context<'_>, client: &Client, args: &ExportArgs) -> Result<(), Failure> {
    let (client, folder) = (client.in_space(&args.name), ExportFolder(&args.dir));
    let trust = trust(&client, args).await?;
    let head = ExportHead {
        version: VERSION.to_owned(),
        cluster_id: trust.genesis.cluster_id(),
        space: args.name.clone(),
        space_id: trust.space.clone(),
    };
    let earlier = prepare(folder, &head)?;
    let exporter = Exporter::new(&client, folder, &trust, &earlier)?;
    let counts = exporter.run(&mut context.console).await?;
    let manifest = folder.digests()?.text();
    folder.write(MANIFEST, &manifest)?;

    let digest = Digest::of(&manifest);
    for (what, count, meaning) in [
        ("decisions without a certificate", counts.unproven, "For them, the export has only the node's word"),
        (
            "files that you may not read, such as comments",
            counts.forbidden,
            "With a member's token, the export has them too",
        ),
        (
            "decisions whose ballots the cluster has deleted",
            counts.without_ballots,
            "Only an earlier export has them, so keep that",
        ),
        (
            "proposals that were erased after an earlier export",
            counts.erased_since,
            "The folder still has their texts; a new one would not",
        ),
        (
            "decisions that the node no longer has, as after a restore",
            counts.lost_decisions,
            "The folder keeps them, marked as lost",
        ),
        (
            "ballots that the node no longer has, as after a restore",
            counts.lost_ballots,
            "The folder keeps them, marked as lost",
        ),
        (
            "proposals whose ballots lack their keys",
            counts.without_keys,
            "Upgrade the nodes, and export again before ballots are deleted",
        ),
    ] {
        if count > 0 {
            context.console.warn(format_args!("{what}: {count}. {meaning}"));
        }
    }
    let result = json!({"dir": args.dir.to_string_lossy(), "digest": digest, "counts": counts});
    context.console.show(
        &result,
        format_args!(
            "Exported the space {} to {}.\n\
             members    {}\nproposals  {}\ndecisions  {} (new proofs: {})\ndigest     {digest}",
            args.name,
            args.dir.display(),
            counts.members,
            counts.proposals,
            counts.decisions,
            counts.new_proofs,
        ),
    )
}

pub(crate) async fn trust(client: &Client, args: &ExportArgs) -> Result<ExportTrust, Failure> {
    let genesis = client.genesis().await?;
    if let Some(path) = &args.genesis
        && trusted::cluster_of(path)? != genesis.cluster_id()
    {
        let what = format!("the node belongs to another cluster than {}", path.display());
        return Err(Failure::say(Exit::Negative, what));
    }
    let foundings = trusted::read_foundings(&args.accept_founding, &genesis)?;
    let space = match args.name.as_str() {
        DEFAULT_SPACE => None,
        _ => Some(client.space_named(&args.name).await?.value.id),
    };
    Ok(ExportTrust::new(genesis, foundings, space))
}

/// Creates the folder, or checks that it has an export of the same space. Returns the files that an earlier export has
/// finished. Until the new manifest is written, the folder has none, so an unfinished export never passes for a whole one.
fn prepare(folder: ExportFolder<'_>, head: &ExportHead) -> Result<Manifest, Failure> {
    let taken = |what: &str| {
        Failure::say(Exit::Failed, format_args!("{} {what}", folder.0.display())).advise("name a new folder with --dir")
    };
    folder.create("")?;
    let found = folder.digests();
    if !folder.has(HEAD) {
        if !found.is_ok_and(|found| found.0.is_empty()) {
            return Err(taken("is not empty"));
        }
    } else if folder.head().map(|it| (it.cluster_id, it.space_id))? != (head.cluster_id, head.space_id.clone()) {
        return Err(taken("has the export of another space"));
    } else if let Some(earlier) = folder.manifest()? {
        if let Some(difference) = earlier.difference(&found?) {
            return Err(taken(&format!("differs from its manifest: {difference}")).ending(Exit::Negative));
        }
        folder.remove(MANIFEST)?;
        return write_head(folder, head).map(|()| earlier);
    }
    write_head(folder, head).map(|()| Manifest::default())
}

fn write_head(folder: ExportFolder<'_>, head: &ExportHead) -> Result<(), Failure> {
    let text = serde_json::to_string_pretty(head).map_err(Failure::failed)?;
    folder.write(HEAD, &format!("{text}\n"))
}
