//! The end of a run: checks that the cluster recovers, and compares its ledger with what the clients and seats have seen.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Cursor;
use std::ops::Range;

use aegis_answers::votes::CountedVote;
use aegis_crypto::merkle;
use aegis_ledger::{Founding, Level, Outcome, Statement};
use aegis_sim::replay::{self, Recording};
use aegis_verify::{BundleFile, Check, Checks, Pin, read_audit_export};
use serde_json::Value;

use crate::cluster::{AGENTS, Cluster, OPERATOR};
use crate::deletions::{Deletions, exported_ballots, exported_bundle};
use crate::fact::Ballot;
use crate::founding::FOUNDING;
use crate::invariants::{ClientHistory, Invariant, Signatures};
use crate::order::{CLUB_ELECTORS, CLUB_TITLE};
use crate::plan::Plan;
use crate::rotation::Rotation;
use crate::world::ProcessId;
use crate::{recovery, verdicts};

/// A ballot is protected if it was sent this long before the end of its vote, in a calm time.
const HELD_AFTER_MS: u64 = 5_000;
/// The nodes may need this long after a fault to find each other again.
const CALM_AFTER_MS: u64 = 15_000;
/// With fewer ballots, a secret vote has no quorum.
const SECRET_BALLOTS_MIN: usize = 5;

pub(crate) struct Review<'r> {
    /// The process of the clients, until it has ended.
    pub(crate) clients: Option<ProcessId>,
    /// The times in which a ballot may not have reached the seats.
    pub(crate) disturbances: Vec<Range<u64>>,
    pub(crate) rotation: Option<&'r mut Rotation>,
    pub(crate) founding: Option<Founding>,
    pub(crate) first_level: u32,
    pub(crate) deletions: Option<&'r mut Deletions>,
}

impl Review<'_> {
    pub(crate) fn check(&mut self, cluster: &mut Cluster) {
        cluster.note(OPERATOR, "* all faults have ended");
        let liars = cluster.invariants.liars().clone();
        let members = cluster.ids();
        // The unscripted liar goes on if it has no vote. The operator stops all other liars.
        if !(cluster.unscripted.is_some() && cluster.invariants.trusts_raft()) {
            for liar in liars.iter().filter(|liar| members.contains(liar)) {
                if cluster.unscripted.take().is_none() {
                    recovery::catches_up(cluster, *liar);
                }
                cluster.kill(*liar);
            }
        }
        recovery::trust_right_clocks(cluster);
        let mut named = None;
        recovery::require(cluster, |cluster| match self.recovers(cluster) {
            Err(why) if !cluster.invariants.trusts_raft() => {
                cluster.note(OPERATOR, format_args!("* the liar has stopped the cluster: {why}"));
                self.await_clients(cluster);
                if !recovery::replace_forked_nodes(cluster) {
                    named = Some(recovery::restore_after_liar(cluster).stdout);
                }
                if let Some(rotation) = &mut self.rotation {
                    let via = cluster.honest()[0];
                    rotation.resume(cluster, via);
                }
                self.recovers(cluster)
            }
            result => result,
        });
        if cluster.unscripted.is_none() {
            recovery::check_doctor(cluster);
        }
        if let Some(rotation) = &self.rotation {
            rotation.review(cluster, named.is_some());
        }
        if let Some(deletions) = &mut self.deletions {
            deletions.review(cluster);
        }
        cluster.cli("cluster compare");
        if !cluster.invariants.trusts_raft() {
            let mut clients = std::mem::take(&mut cluster.invariants.clients);
            clients.forget_false_acknowledgements(&liars);
            cluster.invariants.clients = clients.after_restore(&named.unwrap_or_default(), &ClientHistory::default());
        }
        check_proposals(cluster, self);
        check_audit_logs(cluster);
        verify_exports(cluster, self.founding.is_some());
        verdicts::review(cluster, self.founding.as_ref(), !Level::reported(self.first_level).has_verdicts());
    }

    fn recovers(&mut self, cluster: &mut Cluster) -> Result<(), String> {
        recovery::takes_writes(cluster)?;
        recovery::correct_false_time(cluster);
        self.await_clients(cluster);
        if !cluster.invariants.liars().is_empty() {
            recovery::certifies_a_new_vote(cluster, cluster.honest()[0])?;
        }
        recovery::finishes_its_work(cluster)
    }

    fn await_clients(&mut self, cluster: &mut Cluster) {
        if let Some(clients) = self.clients.take() {
            let exit = cluster.wait_for_exit(clients);
            assert_eq!(exit.code, Some(0), "{exit:?}");
        }
    }
}

/// Each node of a plan has the seat with its own number, counted from 0.
pub(crate) fn replay_steps(cluster: &mut Cluster, plan: &Plan) {
    if !plan.has_committee {
        return;
    }
    let liars = cluster.invariants.liars().iter().filter(|liar| **liar <= plan.voters + plan.witnesses);
    let faulty = liars.map(|liar| u8::try_from(liar - 1).unwrap()).collect();
    let Signatures { steps, may_be_founded, .. } = &mut cluster.invariants.signatures;
    let name = format!("seed {}", plan.seed);
    let replayed =
        replay::check(&[Recording { name, faulty, is_founded: *may_be_founded, steps: std::mem::take(steps) }]);
    Invariant::OneSignature.require(replayed.is_ok(), || replayed.clone().unwrap_err());
    cluster.note(OPERATOR, format_args!("* the proof allows these steps: {}", replayed.unwrap().replace('\n', ",")));
}

fn text(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

/// After deletions the club is gone, and the export must have all other ballots.
fn check_proposals(cluster: &mut Cluster, review: &Review<'_>) {
    let has_deleted = review.deletions.is_some();
    let trusts_raft = cluster.invariants.trusts_raft();
    let mut stored = BTreeMap::new();
    for proposal in cluster.list("/proposals", "proposals") {
        let (title, id) = (text(&proposal["title"]), text(&proposal["proposal_id"]));
        if title.starts_with("Motion") {
            let was_refused = cluster.invariants.clients.not_proposed.contains(&title);
            Invariant::NothingLost.require(!was_refused, || format!("{title} was said to have no effect"));
            let twin = stored.insert(title.clone(), id);
            if trusts_raft {
                Invariant::NothingLost.require(twin.is_none(), || format!("{title} is stored twice"));
            }
        }
    }
    for (title, id) in &cluster.invariants.clients.proposals {
        let is_deleted = has_deleted && title.starts_with(CLUB_TITLE);
        let is_kept = stored.get(title) == Some(id) || is_deleted;
        Invariant::NothingLost.require(is_kept, || format!("{title} was acknowledged as {id}"));
    }
    let statements = cluster.invariants.signatures.certified.clone();
    for proposal in stored.into_values() {
        let listed =
            if has_deleted { exported_ballots(cluster, &proposal) } else { listed_ballots(cluster, &proposal) };
        let clients = &cluster.invariants.clients;
        let missing = clients.first_missing(clients.acknowledged.len(), &proposal, &listed);
        Invariant::NothingLost.require(missing.is_none(), || format!("{} is lost", missing.unwrap()));
        for ballot in &listed {
            let was_refused = clients.not_cast.iter().any(|refused| ballot.shows(refused));
            Invariant::NothingLost.require(!was_refused, || format!("{ballot} was said to have no effect"));
            let was_sent = clients.sent.iter().any(|(_, sent)| ballot.shows(sent));
            Invariant::OneResult.require(was_sent, || format!("no client has sent {ballot}"));
        }
        let rounds = statements.iter().filter(|it| it.proposal.to_string() == proposal);
        for statement in BTreeMap::from_iter(rounds.map(|it| (it.round, it))).into_values() {
            verify_bundle(cluster, statement, review);
            if statement.outcome != Outcome::Contested {
                check_count(cluster, statement, &listed, &review.disturbances);
            }
        }
        if !has_deleted {
            verify_ballot_proofs(cluster, &proposal, &statements);
        }
    }
}

fn listed_ballots(cluster: &mut Cluster, proposal: &str) -> Vec<Ballot> {
    let votes = cluster.list(&format!("/proposals/{proposal}/votes"), "votes");
    Vec::from_iter(votes.iter().map(|vote| Ballot::listed(proposal, vote)))
}

/// Each ballot of a certified round must be under the root that the committee has signed.
fn verify_ballot_proofs(cluster: &mut Cluster, proposal: &str, statements: &[Statement]) {
    for vote in cluster.list(&format!("/proposals/{proposal}/votes"), "votes") {
        let is_its = |it: &&Statement| it.proposal.to_string() == proposal && vote["round"] == it.round;
        let Some(statement) = statements.iter().rfind(is_its) else { continue };
        let path = format!("/votes/{}/proof", text(&vote["vote_id"]));
        let answer = cluster.get(cluster.running()[0], &path).text;
        let leaf = merkle::leaf_hash(text(&vote["signature"]).as_bytes());
        let is_proven = serde_json::from_str(&answer).is_ok_and(|it: CountedVote| {
            merkle::verify_inclusion(&leaf, it.index, it.size, &it.proof, &statement.ballots_root).is_ok()
        });
        Invariant::OneResult.require(is_proven, || format!("{path} proves nothing: {answer}"));
    }
}

/// The export of every space that still exists must verify.
fn verify_exports(cluster: &mut Cluster, is_founded: bool) {
    let founding = if is_founded { format!(" --accept-founding {FOUNDING}") } else { String::new() };
    for space in cluster.list("/spaces", "spaces") {
        let name = text(&space["space"]);
        for line in [
            format!("space export {name} --dir reviewed-{name} --genesis c/genesis.json{founding}"),
            format!("verify --genesis c/genesis.json --export reviewed-{name}{founding}"),
        ] {
            let exit = cluster.cli(&line);
            Invariant::OneResult.require(exit.code == Some(0), || format!("aegis {line}: {exit:?}"));
        }
    }
}

fn verify_bundle(cluster: &mut Cluster, statement: &Statement, review: &Review<'_>) {
    let has_deleted = review.deletions.is_some();
    let proposal = statement.proposal.to_string();
    let path = format!("/proposals/{proposal}/bundle?round={}", statement.round);
    let closing = (statement.ordinal.0, statement.index.0);
    let bundle = if has_deleted {
        exported_bundle(cluster, &proposal, closing).unwrap_or_default()
    } else {
        cluster.get(cluster.running()[0], &path).text
    };
    let genesis = cluster.genesis();
    let mut report = Vec::<Check>::new();
    let checks = &mut Checks::new(&mut report);
    let proven = BundleFile::open(checks, Cursor::new(bundle)).and_then(|file| {
        let genesis = file.genesis(checks, Pin::Genesis(&genesis))?;
        file.recount(checks, &genesis, Vec::from_iter(review.founding.clone()))
    });
    let is_proven = proven.is_ok_and(|proven| {
        let mut certified = proven.decision().statement.clone();
        if has_deleted {
            // The export keeps its bundle of a closing that is certified again after a restore.
            certified.incarnation = statement.incarnation;
        }
        certified == *statement
    });
    Invariant::OneResult.require(is_proven, || format!("{path} does not prove {statement:?}: {report:?}"));
}

/// Counts the choices that the clients have made, without any code of the product.
fn check_count(cluster: &Cluster, statement: &Statement, listed: &[Ballot], disturbances: &[Range<u64>]) {
    let (proposal, closed_at) = (statement.proposal.to_string(), statement.closed_at.0);
    let sent = cluster.invariants.clients.sent.iter();
    let sent = sent.filter(|(_, it)| (&it.proposal, it.round) == (&proposal, statement.round));
    let is_listed = |sent| listed.iter().any(|it| it.shows(sent));
    // A liar can give two proposals the same id, so that clients vote twice. A voter's last ballot counts.
    let shown = listed.iter().filter_map(|it| sent.clone().rfind(|(_, sent)| it.shows(sent)));
    let counted = Vec::from_iter(BTreeMap::from_iter(shown.map(|it| (&it.1.voter, it))).into_values());
    let count = |choice| counted.iter().filter(|(_, it)| it.choice.as_deref() == Some(choice)).count();
    let is_in_club = statement.voting.as_ref().is_some_and(|it| it.electorate_size == CLUB_ELECTORS);
    let foreseen = cluster.invariants.clients.foreseen.get(&proposal).filter(|_| statement.round == 1);
    let is_secret = listed.iter().any(|it| it.choice.is_none());
    let mut certified = cluster.invariants.signatures.certified.iter();
    let is_repeated = certified.any(|it| it.proposal == statement.proposal && it.round > statement.round);
    // A liar can refuse a ballot's `seq`, and so have the voter sign the same answer again.
    let replaced = statement.ballots_count.checked_sub(u64::try_from(counted.len()).unwrap());
    let is_right = replaced.is_some_and(|it| it == 0 || !cluster.invariants.liars().is_empty())
        && match statement.outcome {
            outcome if is_in_club => foreseen
                .is_none_or(|is_approved| outcome == if *is_approved { Outcome::Approved } else { Outcome::Rejected }),
            Outcome::Approved => count("for") > count("against"),
            Outcome::Rejected => count("for") <= count("against"),
            // A short vote needs two supporters of five electors, if the missing ballots could have rejected it.
            Outcome::NoQuorum if (count("for"), count("against")) == (1, 0) && counted.len() < AGENTS as usize => true,
            Outcome::NoQuorum if is_secret => counted.len() < SECRET_BALLOTS_MIN,
            Outcome::NoQuorum => 2 * counted.len() <= AGENTS as usize,
            Outcome::Cancelled if cluster.invariants.clients.started_again.contains(&proposal) => is_repeated,
            // A restore and a founding repeat the secret votes that have no result.
            Outcome::Cancelled => {
                (statement.incarnation != 0 || is_at_founding(cluster, statement))
                    && is_repeated
                    && (is_secret || counted.is_empty())
            }
            Outcome::Sealed => cluster.invariants.signatures.certified.iter().any(|it| {
                it.supersedes == Some(statement.ordinal) && it.round > statement.round && it.incarnation != 0
            }),
            _ => false,
        };
    Invariant::OneResult.require(is_right, || format!("{statement:?} does not follow from {counted:?}"));
    // A restore loses ballots, and names them.
    for (sent_at, ballot) in sent.filter(|_| statement.incarnation == 0) {
        let is_calm =
            disturbances.iter().all(|it| it.end + CALM_AFTER_MS < *sent_at || closed_at + CALM_AFTER_MS < it.start);
        let is_exposed = cluster.invariants.clients.exposed.contains(ballot);
        if !is_calm || is_exposed || closed_at < sent_at + HELD_AFTER_MS {
            continue;
        }
        Invariant::BallotsCount
            .require(is_listed(ballot), || format!("{ballot} was sent {} ms before the closing", closed_at - sent_at));
    }
}

fn is_at_founding(cluster: &Cluster, statement: &Statement) -> bool {
    let nodes = cluster.ids().into_iter();
    let mut foundings = nodes.flat_map(|node| cluster.lines(node, "COMMITTEE_FOUNDED"));
    foundings.any(|line| line.field::<u64>("index") == statement.index.0)
}

/// All that one honest seat has signed lies on one audit log, and so do all certificates. The log need not be the seat's
/// own: a seat also commits a statement that a quorum has prepared.
fn check_audit_logs(cluster: &mut Cluster) {
    let mut logs = Vec::new();
    for node in cluster.honest() {
        let export = cluster.get_stale(node, "/audit/export");
        let entries = export.map(|it| read_audit_export(it.text.as_bytes()).unwrap());
        logs.extend(entries.map(|entries| BTreeSet::from_iter(entries.iter().map(|it| it.hash))));
    }
    let are_on_one_log =
        |statements: &[Statement]| logs.iter().any(|log| statements.iter().all(|it| log.contains(&it.audit_hash)));
    let signatures = &cluster.invariants.signatures;
    for node in cluster.honest() {
        let signed = signatures.signed_by.get(&node).map_or(&[][..], Vec::as_slice);
        Invariant::OneSignature
            .require(are_on_one_log(signed), || format!("no audit log has all that node {node} has signed"));
    }
    Invariant::OneResult
        .require(are_on_one_log(&signatures.certified), || "no audit log has all certificates".to_owned());
}
