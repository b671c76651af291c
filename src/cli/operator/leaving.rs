//! `aegis space record-export` and `aegis space delete`: the steps with which a space gives up its data.

use std::collections::BTreeSet;

use aegis_answers::export::{BUNDLE, CERTIFICATE, DECISIONS, VOTES, of_proposal, proof_name};
use aegis_answers::results::{self, Decision};
use aegis_client::{ActReceipt, Client};
use aegis_explain::time::local;
use aegis_ledger::acts::{DeleteSpace, RecordExport};
use aegis_ledger::{DEFAULT_SPACE, Name, ProposalNo};

use crate::auditor::export::folder::ExportFolder;
use crate::auditor::export::{self, ExportArgs};
use crate::auditor::verify::export::verified_digest;
use crate::connection::context::Context;
use crate::connection::orders::OrderSigner;
use crate::operator::agent::done;
use crate::terminal::failure::{Exit, Failure};
use crate::voter::acts::give;

pub(super) async fn record_export(
    context: &mut Context<'_>,
    client: &Client,
    args: &ExportArgs,
    by: &OrderSigner,
) -> Result<(), Failure> {
    let (space, folder) = (client.in_space(&args.name), ExportFolder(&args.dir));
    let trust = export::trust(&space, args).await?;
    let has_committee = space.has_committee(&trust.genesis).await?;
    let digest = verified_digest(
        &mut context.console,
        folder,
        trust.genesis,
        &args.accept_founding,
    )?;
    if folder.head()?.space_id != trust.space {
        return Err(Failure::say(
            Exit::Failed,
            format_args!("{} has the export of another space", args.dir.display()),
        ));
    }
    let mut listed = space
        .read_all(&results::DECISIONS.target().largest_pages())
        .await?;
    listed.sort_by_key(|decision| decision.ordinal);
    let covered = Coverage::read(folder, has_committee)?
        .count(&space, &listed)
        .await?;
    let Some(last) = listed[..covered].last() else {
        let what = match listed.first() {
            Some(first) => format!(
                "the export lacks the ballots of {}, the oldest decision",
                first.proposal_id
            ),
            None => "the space has no decision yet".to_owned(),
        };
        return Err(Failure::say(Exit::Failed, what)
            .advise("run `aegis space export` again after the next decision"));
    };
    let last_closing = u32::try_from(last.ordinal).map_err(Failure::context("the last closing"))?;
    let act = RecordExport {
        space: args.name.clone(),
        digest,
        last_closing,
    };
    let answer = give(context, client, by, act.into()).await?;
    let words = format_args!(
        "Recorded the export {digest}.\nIt has the first {covered} of {} decisions. A rule of retention can now delete \
         their ballots, so keep copies of the folder.",
        listed.len()
    );
    done(context, &answer, words)
}

/// The decisions whose ballots an export has.
struct Coverage<'f> {
    folder: ExportFolder<'f>,
    /// The ordinal and the log index of each closing.
    closings: BTreeSet<(u64, u64)>,
    bundled: BTreeSet<(ProposalNo, u32)>,
    /// The rounds with a certificate, but without a bundle.
    certified: BTreeSet<(ProposalNo, u32)>,
    /// The ordinal up to which a closing without a certificate will never get one.
    settled: u64,
}

impl<'f> Coverage<'f> {
    fn read(folder: ExportFolder<'f>, has_committee: bool) -> Result<Self, Failure> {
        let exported = folder.lines::<Decision>(DECISIONS)?;
        let rounds = |end: &str| {
            let proven = exported
                .iter()
                .filter(|it| folder.has(&proof_name(it, end)));
            proven.map(|it| (*it.proposal_id, it.round)).collect()
        };
        let settled = exported.iter().filter(|it| it.certified || !has_committee);
        Ok(Self {
            folder,
            closings: exported.iter().map(|it| (it.ordinal, it.index)).collect(),
            bundled: rounds(BUNDLE),
            certified: rounds(CERTIFICATE),
            settled: settled.map(|it| it.ordinal).max().unwrap_or(0),
        })
    }

    /// Returns the number of decisions before the first one whose ballots only the cluster has.
    async fn count(&self, client: &Client, listed: &[Decision]) -> Result<usize, Failure> {
        for (count, decision) in listed.iter().enumerate() {
            let (no, round) = (
                *decision.proposal_id,
                (*decision.proposal_id, decision.round),
            );
            let is_final = match decision.certified {
                true => self.bundled.contains(&round) || self.certified.contains(&round),
                false => decision.ordinal <= self.settled,
            };
            let is_covered = is_final
                && self.closings.contains(&(decision.ordinal, decision.index))
                && (self.bundled.contains(&round)
                    || self.folder.has(&of_proposal(no, VOTES))
                    || client.proposal(no).await?.state.ballots_deleted.is_some());
            if !is_covered {
                return Ok(count);
            }
        }
        Ok(listed.len())
    }
}

pub(super) async fn delete(
    context: &mut Context<'_>,
    client: &Client,
    name: &Name,
    by: &OrderSigner,
) -> Result<(), Failure> {
    if name.as_str() != DEFAULT_SPACE {
        let members = client.space_named(name).await?.members;
        let doubt = format!(
            "this closes the space {name} now, and in seven days deletes its proposals, its ballots and its members ({members}); \
             `aegis space export` saves them"
        );
        if !context.console.goes_on(&doubt)? {
            return Err(Failure::say(Exit::Failed, "nothing was changed"));
        }
    }
    let token_file = context.global.token_file.as_deref();
    let answer = by
        .keys(token_file)
        .act(
            client,
            DeleteSpace {
                space: name.clone(),
            }
            .into(),
        )
        .await?;
    let ActReceipt::ErasureOrdered(ordered) = &answer.value else {
        return Err(
            Failure::say(Exit::Failed, "the node has not named the order")
                .advise("`aegis act erasures` lists all orders"),
        );
    };
    let (id, due) = (ordered.erasure_id, local(ordered.due_at.timestamp()));
    let words = format_args!(
        "{id}: the space {name} is closed, and is deleted on {due}.\nTo keep it: aegis act withdraw-erasure {id}"
    );
    done(context, &answer.raw, words)
}
