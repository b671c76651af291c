//! Invariant 9: the cluster works while one node has failed, and recovers after all faults.

use std::time::Duration;

use aegis_answers::Time;
use serde_json::{Value, json};

use crate::cluster::{Cluster, OPERATOR, proposal};
use crate::invariants::{CLOCK_ERROR_MAX_MS, Invariant};
use crate::replacement::Replacement;
use crate::world::Exit;

const WRITES_WITHIN: Duration = Duration::from_secs(10);
/// A leader may take ten seconds to notice that it must hand over.
const WRITES_BESIDE_FAULT_WITHIN: Duration = Duration::from_secs(20);
/// A voter can give a learner a later term, for which the leader steps down only after a pause (ADR 72).
const MISLED_LEARNER_WRITES_WITHIN: Duration = Duration::from_secs(70);
const CERTIFICATES_WITHIN: Duration = Duration::from_secs(60);
/// The nodes ask each other every five seconds, and a disk counts as stalled after ten.
const NOTICED_WITHIN: Duration = Duration::from_secs(16);
/// These findings of the doctor are true after all faults have ended: they describe the plan, or the last ten minutes.
const EXPECTED: [&str; 7] =
    ["voters_even", "old_seat_key", "committee_small", "level_kept_back", "backup_old", "disk_slow", "link_full"];

/// The liar runs honest code again, but maybe from an older copy of its folder. If it wins an election with a forged entry in
/// its log, it stops the cluster, as a dishonest voter can.
pub(crate) fn catches_up(cluster: &mut Cluster, liar: u64) {
    let refusals =
        |it: &Cluster| -> usize { it.honest().iter().map(|id| it.lines(*id, "one of them is false").count()).sum() };
    let caught_up = cluster.within(cluster.patience(CERTIFICATES_WITHIN), |cluster| {
        let has_forked = |node| cluster.has_logged(node, "the history has forked");
        (cluster.ids().into_iter().any(has_forked) || cluster.is_ready(liar)).then_some(())
    });
    let is_still_refused = |cluster: &mut Cluster| {
        let before = refusals(cluster);
        cluster.run_for(WRITES_WITHIN);
        cluster.invariants.last_leader() == Some(liar) && refusals(cluster) > before
    };
    let is_explained = caught_up.is_some() || is_still_refused(cluster);
    Invariant::Recovery.require(is_explained, || format!("node {liar} does not catch up"));
}

/// A node that was distrusted for its clock leads again only if an administrator allows it.
pub(crate) fn trust_right_clocks(cluster: &mut Cluster) {
    for node in cluster.invariants.distrusted() {
        if cluster.runs(node) {
            cluster.cli(&format!("committee trust {node}"));
        }
    }
}

/// A liar can have a false timestamp committed while other voters are away (ADR 53). No deadline passes then, until an
/// administrator follows the remedy of the alarm.
pub(crate) fn correct_false_time(cluster: &mut Cluster) {
    let has_liar = !cluster.invariants.liars().is_empty();
    let node = cluster.running()[0];
    if has_liar && cluster.alarm(node, "ledger_time_ahead").is_some() {
        let (true_ms, status) = (cluster.now_ms(), cluster.status(node).unwrap());
        let Time(wrong) = serde_json::from_value(status["ledger_time"].clone()).unwrap();
        let report = cluster.cli_json("cluster correct-time --yes");
        let votes = report["started_again"].as_array().unwrap().iter();
        let proposals = votes.map(|it| it["proposal_id"].as_str().unwrap().to_owned());
        cluster.invariants.clients.started_again.extend(proposals);
        cluster.invariants.corrections.push(true_ms - CLOCK_ERROR_MAX_MS..=wrong.0);
    }
}

pub(crate) fn require(cluster: &mut Cluster, step: impl FnOnce(&mut Cluster) -> Result<(), String>) {
    let result = step(cluster);
    Invariant::Recovery
        .require(result.is_ok(), || format!("{}; the doctor says {}", result.unwrap_err(), cluster.doctor()));
}

pub(crate) fn takes_writes(cluster: &mut Cluster) -> Result<(), String> {
    for node in cluster.honest() {
        let invariants = &cluster.invariants;
        let limit = if invariants.learners.contains(&node) && !invariants.trusts_raft() {
            MISLED_LEARNER_WRITES_WITHIN
        } else {
            WRITES_WITHIN
        };
        if first_without_write(cluster, &[node], limit).is_some() {
            return Err(format!("node {node} takes no write within {limit:?}"));
        }
    }
    Ok(())
}

/// Replaces the nodes whose history has forked, if the doctor says that the others can go on. Returns false otherwise.
pub(crate) fn replace_forked_nodes(cluster: &mut Cluster) -> bool {
    let report = cluster.doctor().to_string();
    let forked =
        Vec::from_iter(cluster.running().into_iter().filter(|id| report.contains(&format!("stop node-{id},"))));
    if forked.is_empty() || !report.contains("the other nodes can go on") {
        return false;
    }
    for node in forked {
        cluster.kill(node);
        Replacement::prepare(cluster, node).finish(cluster);
    }
    true
}

/// Runs the restore that the doctor prints. If that asks, chooses by the printed lines: most seats, most nodes, most closings.
pub fn restore_after_liar(cluster: &mut Cluster) -> Exit {
    const COMMAND: &str = "restore --from-nodes";
    require(cluster, |cluster| {
        let advised = cluster.within(CERTIFICATES_WITHIN, |it| {
            it.doctor().to_string().contains(&format!("`aegis {COMMAND}`")).then_some(())
        });
        advised.ok_or_else(|| "a liar has stopped the cluster, but no remedy is printed".to_owned())
    });
    for id in cluster.running() {
        cluster.kill(id);
    }
    let mut exit = cluster.cli(COMMAND);
    if exit.stderr.contains("add --survivor") {
        let candidates = exit.stderr.lines().filter_map(|line| {
            let word = |after: &str| line.split_once(after)?.1.split([' ', ',', ':']).next();
            let number = |after| word(after)?.parse::<u64>().ok();
            Some((
                number("all that ")?,
                exit.stderr.matches(word("digest ")?).count(),
                number("closings ")?,
                number("node ")?,
            ))
        });
        let (.., node) = candidates.max().expect(&exit.stderr);
        exit = cluster.cli(&format!("{COMMAND} --survivor {node}"));
    }
    Invariant::Recovery.require(exit.code == Some(0), || format!("{exit:?}"));
    cluster.remove_old_data();
    // A seat may have committed to a closing that got no certificate.
    cluster.invariants.signatures.signed_by.clear();
    cluster.start_all();
    exit
}

pub(crate) fn finishes_its_work(cluster: &mut Cluster) -> Result<(), String> {
    let mut last = None;
    let finished = cluster.within(cluster.patience(CERTIFICATES_WITHIN), |cluster| {
        cluster.run_for(Duration::from_secs(1));
        end_second_votes(cluster);
        last = cluster.honest().into_iter().find_map(|node| {
            let status = cluster.status(node).unwrap_or_default();
            let is_done = is_certified(&status) && status["proposals"]["voting"] == 0 && cluster.is_ready(node);
            (!is_done).then_some(status)
        });
        last.is_none().then_some(())
    });
    finished.ok_or_else(|| format!("a node is not ready, or a vote has no certificate: {}", last.unwrap()))
}

/// A vote after an appeal lasts a day, unless the electors vote. Faults may have kept the clients from that.
fn end_second_votes(cluster: &mut Cluster) {
    let node = cluster.honest()[0];
    for proposal in cluster.invariants.clients.granted.clone() {
        let shown = cluster.get_stale(node, &format!("/proposals/{proposal}"));
        if shown.is_some_and(|it| it.body["status"] == "voting") {
            cluster.try_approve(node, &proposal);
        }
    }
}

/// Returns true if the doctor says that the cluster survives the loss of a node. It gets the time to notice the present faults.
pub(crate) fn is_said_to_survive(cluster: &mut Cluster, via: u64) -> bool {
    // A disk's fault shows only at a write.
    let is_written = first_without_write(cluster, &[via], WRITES_WITHIN).is_none();
    cluster.run_for(NOTICED_WITHIN);
    let said = cluster.cli("doctor").stdout;
    is_written && said.lines().next().is_some_and(|headline| headline.contains("survives the loss of"))
}

pub(crate) fn certifies_a_new_vote(cluster: &mut Cluster, node: u64) -> Result<(), String> {
    let key = format!("new-{}", cluster.now_ms());
    let certified = cluster.within(cluster.patience(CERTIFICATES_WITHIN), |cluster| {
        let opened = cluster.try_post(node, "/proposals", Some(&key), &proposal("Afterwards", 5))?;
        let id = opened.body["proposal_id"].as_str()?;
        cluster.try_approve(node, id);
        cluster.within(WRITES_WITHIN, |it| it.get_stale(node, &format!("/proposals/{id}/certificate")))
    });
    certified.map(drop).ok_or_else(|| "a new vote gets no certificate".to_owned())
}

pub(crate) fn check_doctor(cluster: &mut Cluster) {
    let (is_whole, mut report) = (cluster.running() == cluster.ids(), Value::Null);
    let is_founded = cluster.invariants.signatures.may_be_founded;
    // The proof against a liar stays after its replacement.
    let convictions = Vec::from_iter(cluster.invariants.liars().iter().map(|liar| format!("seat {} has", liar - 1)));
    let is_true = cluster.within(cluster.patience(CERTIFICATES_WITHIN), |cluster| {
        report = cluster.doctor();
        let findings = report["findings"].as_array().unwrap().iter();
        let mut problems = findings.filter(|it| {
            let code = it["code"].as_str().unwrap();
            let is_about_liar = convictions.iter().any(|seat| it["problem"].as_str().unwrap().contains(seat));
            !(EXPECTED.contains(&code)
                || is_founded && code == "committee_replaced"
                || is_about_liar && code == "validator_fault")
        });
        (problems.next().is_none() == is_whole).then_some(())
    });
    Invariant::Recovery.require(is_true.is_some(), || format!("the doctor says {report}"));
}

/// All other nodes take writes while a fault hits this one. With `certifies`, they also get certificates.
pub(crate) fn works_without(cluster: &mut Cluster, failed: u64, certifies: bool) {
    let others = Vec::from_iter(cluster.ids().into_iter().filter(|node| *node != failed));
    // Some faults show only after a while, so the first write may get through before them.
    for _ in 0..2 {
        let failing = first_without_write(cluster, &others, WRITES_BESIDE_FAULT_WITHIN);
        Invariant::Recovery.require(failing.is_none(), || {
            let (node, report) = (failing.unwrap(), cluster.doctor());
            format!("node {node} takes no write without node {failed}; the doctor says {report}")
        });
        cluster.run_for(Duration::from_secs(4));
    }
    for node in others.into_iter().filter(|_| certifies) {
        let certified =
            cluster.within(cluster.patience(CERTIFICATES_WITHIN), |cluster| cluster.status(node).filter(is_certified));
        Invariant::Recovery.require(certified.is_some(), || {
            let report = cluster.doctor();
            format!("node {node} lacks a certificate without node {failed}; the doctor says {report}")
        });
    }
}

fn is_certified(status: &Value) -> bool {
    status["committee"].is_null() || status["committee"]["uncertified"] == 0
}

/// Writes and reads through each of these nodes in turn, and returns the first one that has not succeeded within `time`.
fn first_without_write(cluster: &mut Cluster, nodes: &[u64], time: Duration) -> Option<u64> {
    let draft = json!({"title": "Probe", "description": "", "type": "decision", "content": {}});
    let ends_at = cluster.world.now() + cluster.patience(time);
    nodes.iter().copied().find(|node| {
        let key = format!("probe-{node}-{}", ends_at.as_micros());
        let left = ends_at.saturating_sub(cluster.world.now());
        let written = cluster.within(left, |cluster| {
            let answer = cluster.try_post(*node, "/proposals", Some(&key), &draft)?;
            cluster.note(OPERATOR, format_args!("node {node} answers {} {}", answer.status, answer.text));
            let path = format!("/proposals/{}", answer.body["proposal_id"].as_str()?);
            (cluster.try_get(*node, &path)?.status == 200 && cluster.world.now() <= ends_at).then_some(())
        });
        written.is_none()
    })
}
