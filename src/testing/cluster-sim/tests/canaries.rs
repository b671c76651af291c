//! Planted bugs that the invariants must catch. Each breaks an assumption of the product from outside.

use std::panic::{self, AssertUnwindSafe};

use aegis_simulation::cluster::{AGENTS, Cluster};
use aegis_simulation::fact::{Fact, LogLine};
use aegis_simulation::faults::Fault;
use aegis_simulation::following;
use aegis_simulation::invariants::{Invariant, Invariants};
use aegis_simulation::lies::Lie;
use aegis_simulation::plan::Plan;
use aegis_simulation::protocol::Disk;
use aegis_simulation::run::Run;
use aegis_simulation::world::disk;

use crate::seeds::calm_plan;
use crate::support::{WITNESS, begun, minutes, seconds};

/// Returns the message of the first failure, or `None` if there is none. The cluster outlives the panic, so that it
/// prints nothing.
fn failure<T>(mut subject: T, work: impl FnOnce(&mut T)) -> Option<String> {
    let panic = panic::catch_unwind(AssertUnwindSafe(|| work(&mut subject))).err()?;
    Some(*panic.downcast().unwrap())
}

#[track_caller]
fn assert_names(failure: Option<String>, invariant: Invariant) {
    let failure = failure.expect("the bug is caught");
    assert!(failure.starts_with(&invariant.to_string()), "{failure}");
}

/// Returns the first failure within 20 seeds.
fn first_failure(faults: &[Fault], plan: fn(&mut Plan), plant: fn(&mut Cluster)) -> Option<String> {
    (1..=20).find_map(|seed| {
        let mut chosen = Plan {
            witnesses: 0,
            has_committee: false,
            faults: faults.to_vec(),
            pause_ms_max: 4_000,
            ..calm_plan(seed)
        };
        plan(&mut chosen);
        failure(Run::new(chosen), |run| {
            plant(&mut run.cluster);
            run.play(seconds(10));
        })
    })
}

/// A node notices from its watermark that its log has lost synced writes, and refuses to start.
#[test]
fn a_disk_that_confirms_before_it_syncs() {
    let plant = |cluster: &mut Cluster| (1..=3).for_each(|id| cluster.set_disk(id, Disk::Lying));
    assert_names(first_failure(&[Fault::Blackout], |_| {}, plant), Invariant::HonestNodesRun);
}

#[test]
fn a_vote_that_counts_before_it_is_on_disk() {
    let plant = |cluster: &mut Cluster| (1..=3).for_each(|id| cluster.set_disk(id, Disk::Lying));
    let found = first_failure(&[], |plan| plan.inspects_disks = true, plant);
    assert_names(found, Invariant::Durable);
}

#[test]
fn a_stale_read_that_is_passed_off_as_linearizable() {
    let found = first_failure(&[Fault::Delay], |plan| plan.stale_reads = true, |_| {});
    assert_names(found, Invariant::LinearizableReads);
}

#[test]
fn a_write_that_never_returns() {
    let plant = |cluster: &mut Cluster| (1..=2).for_each(|id| cluster.set_disk(id, Disk::Stalled));
    assert_names(first_failure(&[], |_| {}, plant), Invariant::Recovery);
}

#[test]
fn an_acknowledgement_of_a_write_that_is_not_stored() {
    let mut run = Run::new(Plan { voters: 1, witnesses: 0, has_committee: false, ..calm_plan(1) });
    let proposals = &mut run.cluster.invariants.clients.proposals;
    proposals.insert("Motion 0.0".to_owned(), "prop_1".to_owned());
    assert_names(failure(run, |run| run.play(seconds(1))), Invariant::NothingLost);
}

#[test]
fn a_copy_of_an_erased_text_that_stays_in_a_folder() {
    let run = Run::new(Plan { voters: 1, witnesses: 0, has_committee: false, deletes: true, ..calm_plan(1) });
    disk::copy(&run.cluster.file(1, "store/db"), &run.cluster.file(1, "store/copy"));
    assert_names(failure(run, |run| run.play(seconds(1))), Invariant::OrdersKept);
}

/// Node 1 leads a term that only node 2 knows of. Node 2 forgets its vote, and helps node 3 to lead the same term.
#[test]
fn a_vote_that_is_forgotten_at_a_restart() {
    let found = failure(Cluster::of(3), |cluster| {
        cluster.begin();
        cluster.lead(2);
        cluster.kill(3);
        cluster.copy_folder(2);
        cluster.lead(1);
        cluster.fill(1, 1);
        for id in [1, 2] {
            cluster.kill(id);
        }
        cluster.set_back_secretly(2);
        for id in [2, 3] {
            cluster.start(id);
        }
        let leader = cluster.leader();
        cluster.fill(leader, 2);
    });
    assert_names(found, Invariant::OneLog);
}

/// All seats go back to copies from before a decision, which then ends the other way.
#[test]
fn a_lost_safety_record() {
    let mut cluster = begun(Cluster::with_committee());
    cluster.invariants.add_liar(1);
    let found = failure(cluster, |cluster| {
        let terms = cluster.propose(1, "House");
        cluster.settled();
        (1..=WITNESS).for_each(|id| cluster.copy_folder(id));
        cluster.approve(1, &terms);
        cluster.certificate(1, &terms.proposal);
        for id in 1..=WITNESS {
            cluster.kill(id);
            cluster.set_back_secretly(id);
        }
        cluster.start_all();
        for voter in 1..=AGENTS {
            cluster.vote(1, &terms, voter, "against").is(201);
        }
        cluster.certificate(1, &terms.proposal);
    });
    assert_names(found, Invariant::OneSignature);
}

/// All seats go back to copies from before a verdict, which the ledger then gives again at another time.
#[test]
fn a_head_of_verdicts_that_a_seat_forgets() {
    let mut cluster = begun(Cluster::with_committee());
    cluster.invariants.add_liar(1);
    let found = failure(cluster, |cluster| {
        let proposal = cluster.decide(1, "Roof");
        cluster.certified(1, &proposal);
        cluster.settled();
        (1..=WITNESS).for_each(|id| cluster.copy_folder(id));
        cluster.skip(minutes(5 * 24 * 60));
        cluster.get(1, &format!("/proposals/{proposal}/verdict?wait=30s")).is(200);
        (1..=WITNESS).for_each(|id| cluster.kill(id));
        (1..=WITNESS).for_each(|id| cluster.set_back_secretly(id));
        cluster.skip(minutes(1));
        cluster.start_all();
        cluster.run_for(seconds(30));
    });
    assert_names(found, Invariant::OneVerdict);
}

/// Nodes 2 and 4 have the true tables, and the liar has given node 3 its own.
#[test]
fn an_honest_node_that_distrusts_the_right_one() {
    let line = |message: &str, fields: [(&str, String); 2]| {
        let fields = fields.map(|(name, value)| (name.to_owned(), value)).into();
        Fact::Logged(LogLine { message: message.to_owned(), fields, ..LogLine::default() })
    };
    let distrusts = |node, accused: u64| {
        failure(Invariants::default(), |invariants| {
            invariants.add_liar(1);
            for (node, digest) in [(1, "false"), (2, "true"), (3, "false"), (4, "true")] {
                invariants.check(
                    node,
                    0,
                    &line("hashed the tables", [("index", "9".to_owned()), ("digest", digest.to_owned())]),
                );
            }
            let fields = [("node", accused.to_string()), ("grievance", "wrong_tables".to_owned())];
            invariants.check(node, 0, &line("the leader is treated as failed", fields));
        })
    };
    assert_eq!(distrusts(2, 3), None);
    assert_names(distrusts(3, 2), Invariant::HonestNodesRun);
}

/// An honest node has applied a proposal, and a liar has made it vanish without a word.
#[test]
fn a_write_that_is_lost_after_a_lie() {
    let mut run = Run::new(Plan { lies: vec![Lie::SetBack], ..calm_plan(1) });
    let invariants = &mut run.cluster.invariants;
    invariants.add_liar(1);
    invariants.clients.proposals.insert("Motion 0.0".to_owned(), "prop_900".to_owned());
    let fields =
        [("proposal", "prop_900"), ("index", "900")].map(|(name, value)| (name.to_owned(), value.to_owned())).into();
    invariants.check(
        2,
        0,
        &Fact::Logged(LogLine { message: "PROPOSAL_CREATED".to_owned(), fields, ..LogLine::default() }),
    );
    assert_names(failure(run, |run| run.play(seconds(1))), Invariant::NothingLost);
}

#[test]
fn a_log_file_that_the_follower_loses() {
    let plan = Plan { follows: true, kept_entries: 10_000, has_committee: false, witnesses: 0, ..calm_plan(1) };
    let found = failure(Run::new(plan), |run| {
        for title in ["Lost", "Kept"] {
            run.cluster.decide(1, title);
            following::wait_for_backup(&mut run.cluster);
        }
        let logs = following::files(&run.cluster).logs;
        std::fs::remove_file(following::path(&run.cluster, logs[logs.len() - 2])).unwrap();
        run.play(seconds(1));
    });
    assert_names(found, Invariant::BackupReplays);
}

#[test]
fn the_simulated_nodes_have_the_assertions_of_openraft() {
    let assertion = "committed log should never be truncated";
    let search =
        std::process::Command::new("grep").args(["-qF", assertion, env!("CARGO_BIN_EXE_aegis-guest")]).status();
    assert!(search.unwrap().success(), "the profile has no debug assertions");
}
