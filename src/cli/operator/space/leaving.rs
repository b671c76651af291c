//! `aegis space record-export` and `aegis space delete`: the steps with which a space gives up its data.

use std::collections::{BTreeMap, BTreeSet};

use aegis_answers::erasures::BallotRetention;
use aegis_answers::export::{CERTIFICATE, DECISIONS, ELECTORS, VOTES, of_closing, of_proposal, proof_name};
use aegis_answers::proposals::ProposalQuery;
use aegis_answers::results::{self, Decision};
use aegis_answers::votes::VoteEntry;
use aegis_client::{ActReceipt, Client};
use aegis_crypto::{Digest, merkle};
use aegis_explain::time::local;
use aegis_ledger::acts::{DeleteSpace, RecordExport};
use aegis_ledger::{DEFAULT_SPACE, Name, Ordinal, ProposalNo, SpaceId};

use crate::auditor::export::folder::ExportFolder;
use crate::auditor::export::{self, ExportArgs};
use crate::auditor::verify::export::{VerifiedExport, verify_silently};
use crate::connection::context::Context;
use crate::connection::electors::shown;
use crate::connection::orders::OrderSigner;
use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};
use crate::voter::acts::give;

/// The number of decisions that one statement adds to the recorded export.
const DECISIONS_PER_STATEMENT: usize = 1_000;

/// The ledger compares the ballots in the folder with its own, so a node cannot have ballots deleted that it has left out.
pub(super) async fn record_export(
    context: &mut Context<'_>,
    client: &Client,
    args: &ExportArgs,
    by: &OrderSigner,
) -> Result<(), Failure> {
    let (space, folder) = (client.in_space(&args.name), ExportFolder(&args.dir));
    let trust = export::trust(&space, args).await?;
    let certified_from = if trust.has_committee(&space).await? { trust.first_certified_closing() } else { u64::MAX };
    let verified = verify_silently(&mut context.console, folder, trust.genesis, &args.accept_founding)?;
    if folder.head()?.space_id != trust.space {
        return Err(Failure::say(Exit::Failed, format_args!("{} has the export of another space", args.dir.display())));
    }
    let mut listed = space.read_all(&results::DECISIONS.target().largest_pages()).await?;
    listed.sort_by_key(|decision| decision.ordinal);
    let retention = ballot_retention(&space, trust.space.as_ref()).await?;
    let recorded = retention.and_then(|rule| rule.export);
    let mut after = recorded.map_or(0, |export| export.last_closing);
    let (digest, coverage) = (verified.digest, Coverage::read(folder, &verified, certified_from)?);
    let covered = listed.iter().take_while(|it| coverage.includes(it, after)).count();
    // An older folder must not replace the recorded export.
    let lacking = listed.get(covered).filter(|it| covered == 0 || it.ordinal <= after);
    if listed.is_empty() || lacking.is_some() {
        let what = match lacking {
            Some(lacking) => format!("the export lacks the ballots or electors of {}", lacking.proposal_id),
            None => "the space has no decision yet".to_owned(),
        };
        return Err(Failure::say(Exit::Failed, what).advise("run `aegis space export` again after the next decision"));
    }
    let mut added = &listed[listed.partition_point(|it| it.ordinal <= after)..covered];
    confirm_missing_bundles(&mut context.console, &coverage, added)?;
    let answer = loop {
        let (next, rest) = added.split_at(added.len().min(DECISIONS_PER_STATEMENT));
        let last = next.last().unwrap_or(&listed[covered - 1]).ordinal;
        let roots = next.iter().map(|it| Ok((Ordinal(it.ordinal), coverage.ballots_root(it)?)));
        let number = |ordinal: u64| u32::try_from(ordinal).map_err(Failure::context("the last closing"));
        let act = RecordExport {
            space: args.name.clone(),
            digest,
            last_closing: number(last)?,
            ballots_root: Some(RecordExport::root(roots.collect::<Result<Vec<_>, Failure>>()?)),
            after_closing: Some(number(after)?),
        };
        let answer = give(context, client, by, act.into()).await?;
        if rest.is_empty() {
            break answer;
        }
        (after, added) = (last, rest);
    };
    let words = format_args!(
        "Recorded the export {digest}.\nIt has the first {covered} of {} decisions. A rule of retention can now delete \
         their ballots, so keep copies of the folder.",
        listed.len()
    );
    context.console.show_answer(&answer, words)
}

/// Only the node says that a bundle is gone, and nobody can recount its decision once the electors are deleted.
fn confirm_missing_bundles(console: &mut Console, coverage: &Coverage<'_>, added: &[Decision]) -> Result<(), Failure> {
    let missing = added.iter().filter(|it| it.certified && !coverage.bundled.contains_key(&round_of(it)));
    let Some(missing) = shown(missing.map(|it| it.proposal_id.to_string())) else {
        return Ok(());
    };
    let doubt = format!(
        "the node gave no bundle for {missing}, so the export cannot recount them; unless they were erased, export again \
         from another node"
    );
    console.settle_doubt(doubt)
}

pub(super) async fn ballot_retention(
    client: &Client,
    space: Option<&SpaceId>,
) -> Result<Option<BallotRetention>, Failure> {
    let rules = client.retention_rules().await?.value.ballots;
    Ok(rules.into_iter().find(|rule| rule.space.as_ref() == space))
}

/// The decisions whose ballots an export has.
struct Coverage<'f> {
    folder: ExportFolder<'f>,
    /// The ordinal and the log index of each closing.
    closings: BTreeSet<(u64, u64)>,
    /// The root over the ballots of each round with a bundle.
    bundled: BTreeMap<(ProposalNo, u32), Digest>,
    /// The rounds with a certificate, but without a bundle.
    certified: BTreeSet<(ProposalNo, u32)>,
    /// Every closing from this ordinal on gets a certificate, but not always in their order.
    certified_from: u64,
}

impl<'f> Coverage<'f> {
    fn read(folder: ExportFolder<'f>, verified: &VerifiedExport, certified_from: u64) -> Result<Self, Failure> {
        let exported = folder.listed::<Decision>(DECISIONS)?;
        let bundled = exported.iter().filter_map(|it| {
            let root = verified.ballots_roots.get(&of_closing(*it.proposal_id, it.ordinal, it.index))?;
            Some((round_of(it), *root))
        });
        let certified = exported.iter().filter(|it| folder.has(&proof_name(it, CERTIFICATE)));
        Ok(Self {
            folder,
            closings: exported.iter().map(|it| (it.ordinal, it.index)).collect(),
            bundled: bundled.collect(),
            certified: certified.map(round_of).collect(),
            certified_from,
        })
    }

    /// Returns true if the export has a decision in its final form. It need not have ballots up to the closing `recorded`,
    /// since those are in an earlier export.
    fn includes(&self, decision: &Decision, recorded: u64) -> bool {
        let is_bundled = self.bundled.contains_key(&round_of(decision));
        let is_final = if decision.certified {
            is_bundled || self.certified.contains(&round_of(decision))
        } else {
            decision.ordinal < self.certified_from
        };
        let has = |name| self.folder.has(&of_proposal(*decision.proposal_id, name));
        // A proposal without ballots may never have had electors.
        let has_ballots = is_bundled || (has(VOTES) && (has(ELECTORS) || decision.votes.total == 0));
        is_final
            && self.closings.contains(&(decision.ordinal, decision.index))
            && (has_ballots || decision.ordinal <= recorded)
    }

    /// Returns the root over the ballots that the folder has of a decision's round, or `None` if nobody has voted.
    fn ballots_root(&self, decision: &Decision) -> Result<Option<Digest>, Failure> {
        if decision.votes.total == 0 {
            return Ok(None);
        }
        if let Some(root) = self.bundled.get(&round_of(decision)) {
            return Ok(Some(*root));
        }
        let votes = self.folder.listed::<VoteEntry>(&of_proposal(*decision.proposal_id, VOTES))?;
        let of_round = votes.iter().filter(|vote| vote.round == decision.round);
        Ok(Some(merkle::root(of_round.map(|vote| &vote.signature))))
    }
}

fn round_of(decision: &Decision) -> (ProposalNo, u32) {
    (*decision.proposal_id, decision.round)
}

/// Says which decisions the recorded export lacks, and which votes can still add to the space.
async fn missing_copies(space: &Client, id: &SpaceId) -> Result<Vec<String>, Failure> {
    let decisions = space.read_all(&results::DECISIONS.target().largest_pages()).await?;
    let recorded = ballot_retention(space, Some(id)).await?.and_then(|rule| rule.export);
    let total = decisions.len();
    let copied =
        recorded.as_ref().map_or(0, |export| decisions.iter().filter(|it| it.ordinal <= export.last_closing).count());
    let reach = (copied < total).then(|| match recorded {
        None => format!("no export of the space is recorded, so its decisions ({total}) may have no copy"),
        Some(export) => format!(
            "the export that was recorded on {} has the first {copied} of {total} decisions",
            local(export.recorded_at.timestamp()),
        ),
    });
    let voting = ProposalQuery { status: Some("voting"), ..ProposalQuery::default() };
    let open = space.all_proposals(&voting).await?;
    let open = shown(open.iter().map(|it| it.proposal_id.to_string()));
    let open = open.map(|open| {
        format!("members can still vote on {open}; export again after the end of voting, and before the deletion")
    });
    Ok(reach.into_iter().chain(open).collect())
}

pub(super) async fn delete(
    context: &mut Context<'_>,
    client: &Client,
    name: &Name,
    by: &OrderSigner,
) -> Result<(), Failure> {
    if name.as_str() != DEFAULT_SPACE {
        let space = client.space_named(name).await?.value;
        let gaps = missing_copies(&client.in_space(name), &space.id).await?;
        let members = space.members;
        let doubt = format!(
            "this closes the space {name} now, and in seven days deletes its proposals, its ballots and its members ({members}); \
             `aegis space export` saves them"
        );
        if !gaps.is_empty() {
            context.console.settle_doubt(format_args!("{}\n{doubt}", gaps.join("\n")))?;
        } else if !context.console.goes_on(&doubt)? {
            return Err(Failure::not_confirmed("--yes"));
        }
    }
    let token_file = context.global.token_file.as_deref();
    let answer = by.keys(token_file).act(client, DeleteSpace { space: name.clone() }.into()).await?;
    let ActReceipt::ErasureOrdered(ordered) = &answer.value else {
        return Err(Failure::say(Exit::Failed, "the node has not named the order")
            .advise("`aegis erasure list` lists all orders"));
    };
    let (id, due) = (ordered.erasure_id, local(ordered.due_at.timestamp()));
    let words = format_args!(
        "{id}: the space {name} is closed, and is deleted on {due}.\nTo keep it: aegis erasure withdraw {id}"
    );
    context.console.show_answer(&answer.raw, words)
}
