//! Invariant 15 at the end of a run: each proposal gets its verdict, and honest seats have signed no other.

use std::collections::BTreeMap;
use std::time::Duration;

use aegis_answers::governance::Appeal;
use aegis_crypto::{Digest, merkle};
use aegis_ledger::{Founding, LedgerTime, Level, Outcome, SpaceId, Statement, Verdict, VerdictAnswer};
use aegis_verify::{ProvenVerdict, VerdictTrust};

use crate::cluster::Cluster;
use crate::invariants::Invariant;
use crate::world::Host;

/// The appeal windows and the delays of all default policies are over after this time.
const ALL_WAITS: Duration = Duration::from_hours(30 * 24);
const SIGNED_WITHIN: Duration = Duration::from_secs(60);
/// A seat signs this much before its clock reaches the time of a verdict.
const CLOCK_TOLERANCE_MS: u64 = 5_000;

/// A cluster that has begun below the level of verdicts can have proposals that have ended before it rose.
pub(crate) fn review(cluster: &mut Cluster, founding: Option<&Founding>, has_risen: bool) {
    cluster.skip(ALL_WAITS);
    let (genesis, foundings) = (cluster.genesis(), Vec::from_iter(founding.cloned()));
    let trust = VerdictTrust { genesis: &genesis, foundings: &foundings, accepts_uncertified: true };
    let status = cluster.get(cluster.running()[0], "/status");
    let level = serde_json::from_value(status.is(200)["level"]["number"].clone()).unwrap();
    let gives_verdicts = Level::reported(level).has_verdicts();
    let mut by_space = BTreeMap::<_, Vec<Verdict>>::new();
    for proposal in cluster.list("/proposals", "proposals") {
        let (id, node) = (proposal["proposal_id"].as_str().unwrap(), cluster.running()[0]);
        let is_unused = proposal["type"] == "approval" && proposal["status"] == "implementation";
        let path = format!("/proposals/{id}/verdict");
        let is_earlier = has_risen && (!gives_verdicts || cluster.get(node, &path).status == 410);
        let has_opened = proposal["electorate_size"].is_u64() && !is_earlier;
        let file = cluster.within(if has_opened && !is_unused { SIGNED_WITHIN } else { Duration::ZERO }, |it| {
            it.get_stale(node, &path)
        });
        Invariant::OneVerdict
            .require(file.is_some() || !has_opened || is_unused, || format!("{proposal} has no verdict"));
        let Some(file) = file else { continue };
        let proven = ProvenVerdict::verify(file.text.as_bytes(), trust);
        Invariant::OneVerdict.require(proven.is_ok(), || format!("{path}: {proven:?}"));
        let verdict = proven.unwrap().verdict().clone();
        check_answer(cluster, &verdict);
        check_appeals(cluster, &verdict);
        by_space.entry(verdict.space.clone()).or_default().push(verdict);
    }
    for (space, mut verdicts) in by_space {
        verdicts.sort_by_key(|it| it.number);
        check_history(cluster, &space, &verdicts);
    }
}

/// The verdict must follow from the last statement that a quorum has signed about the proposal.
fn check_answer(cluster: &Cluster, verdict: &Verdict) {
    if verdict.closing.is_none() {
        let certified = &cluster.invariants.signatures.certified;
        return Invariant::OneVerdict
            .require(certified.iter().all(|it| it.proposal != verdict.proposal), || format!("{verdict:?}"));
    }
    let named = last_statement(cluster, verdict);
    let is_right = named.is_some_and(|named| {
        let mut later = cluster
            .invariants
            .all_certified()
            .filter(|it| it.incarnation == named.incarnation && it.ordinal > named.ordinal);
        let is_lost = named.incarnation != verdict.incarnation;
        (named.proposal, named.proposal_digest) == (verdict.proposal, verdict.proposal_digest)
            && (is_lost || later.all(|it| it.proposal != named.proposal) || verdict.outcome == Outcome::Expired)
            && (verdict.answer == VerdictAnswer::No || named.outcome == Outcome::Approved)
            && (verdict.outcome == named.outcome || matches!(verdict.outcome, Outcome::Expired | Outcome::Cancelled))
            && verdict.final_at.0 >= earliest(cluster, named.closed_at) + (named.final_after.0 - named.closed_at.0)
    });
    Invariant::OneVerdict.require(is_right, || format!("{verdict:?} does not follow from {named:?}"));
}

/// A period that has begun under a wrong time begins again with the correction, which is earlier.
fn earliest(cluster: &Cluster, begin: LedgerTime) -> u64 {
    let corrections = cluster.invariants.corrections.iter().filter(|it| it.contains(&begin.0));
    corrections.map(|it| *it.start()).min().unwrap_or(begin.0)
}

/// Returns the true time before which no seat may sign a verdict. A correction of the time shortens no appeal window.
fn due_ms(cluster: &Cluster, verdict: &Verdict) -> u64 {
    let window_end = |it: &Statement| earliest(cluster, it.closed_at) + (it.final_after.0 - it.closed_at.0);
    earliest(cluster, verdict.final_at).max(last_statement(cluster, verdict).map_or(0, window_end))
}

fn last_statement<'c>(cluster: &'c Cluster, verdict: &Verdict) -> Option<&'c Statement> {
    cluster.invariants.all_certified().find(|it| Some(Digest::of(it.to_canonical())) == verdict.closing)
}

/// The ledger has all acknowledged appeals. The verdict waits for their review, and for the second vote if there is one.
fn check_appeals(cluster: &mut Cluster, verdict: &Verdict) {
    let proposal = verdict.proposal.to_string();
    let reply = cluster.get(cluster.running()[0], &format!("/proposals/{proposal}/appeals"));
    let appeal = (reply.status != 404).then(|| serde_json::from_str::<Appeal>(&reply.text).unwrap());
    // A restore or a second history can lose an appeal.
    if verdict.incarnation == 0 && cluster.invariants.trusts_raft() {
        for (_, agent) in cluster.invariants.clients.appeals.iter().filter(|(against, _)| *against == proposal) {
            let is_kept = appeal.iter().flat_map(|it| &it.appellants).any(|it| it.agent.as_str() == agent);
            Invariant::OneVerdict.require(is_kept, || format!("{verdict:?} ignores the appeal of {agent}"));
        }
    }
    let Some(appeal) = appeal else { return };
    let review_ended = appeal.decision.as_ref().map_or(appeal.until.0, |decision| decision.time.0);
    let named = last_statement(cluster, verdict);
    let is_right = match &appeal.decision {
        Some(decision) if decision.revote => named.is_none_or(|it| it.round > 1 && it.final_after == it.closed_at),
        Some(_) => verdict.answer == VerdictAnswer::Yes,
        None => verdict.answer == VerdictAnswer::Yes && Some(appeal.appellants_total) < verdict.supporters,
    };
    Invariant::OneVerdict.require(is_right && verdict.final_at.0 >= earliest(cluster, review_ended), || {
        format!("{verdict:?} does not follow from {appeal:?} and {named:?}")
    });
}

/// The numbers have no gap. In the last incarnation, no two honest seats have signed other verdicts, and none has signed too early.
fn check_history(cluster: &Cluster, space: &Option<SpaceId>, verdicts: &[Verdict]) {
    let texts = Vec::from_iter(verdicts.iter().map(Verdict::to_canonical));
    for (before, verdict) in verdicts.iter().enumerate() {
        let place = (u64::try_from(before).unwrap() + 1, texts[..before].last().map(Digest::of));
        Invariant::OneVerdict
            .require((verdict.number, verdict.previous) == place, || format!("{verdict:?} is no {place:?}"));
    }
    let due = Vec::from_iter(verdicts.iter().map(|it| due_ms(cluster, it)));
    let incarnation = verdicts.last().unwrap().incarnation;
    let mut others = BTreeMap::<Digest, Vec<Host>>::new();
    for ((_, _, node), heads) in
        cluster.invariants.heads.0.range((incarnation, space.clone(), 0)..=(incarnation, space.clone(), Host::MAX))
    {
        for head in heads {
            let size = usize::try_from(head.size).unwrap();
            if texts.get(..size).is_none_or(|leaves| merkle::root(leaves.iter()) != head.root) {
                others.entry(head.root).or_default().push(*node);
                continue;
            }
            let early_ms = due[..size].iter().max().unwrap().saturating_sub(head.signed_ms);
            let is_in_time = early_ms <= CLOCK_TOLERANCE_MS;
            Invariant::OneVerdict
                .require(is_in_time, || format!("node {node} has signed verdict {size} {early_ms} ms too early"));
        }
    }
    for (root, mut nodes) in others {
        nodes.dedup();
        let is_harmless = !cluster.invariants.trusts_raft() && nodes.len() < 2;
        Invariant::OneVerdict.require(is_harmless, || format!("the nodes {nodes:?} have signed the head {root}"));
    }
}
