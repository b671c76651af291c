//! Invariant 12: looks at what a power loss would leave right after an election or a signature.
//!
//! A forgotten vote does harm only after several rare events in a row, so crashes alone hardly ever show a missing sync.

use std::sync::Arc;
use std::time::Duration;

use aegis_committee::KeyPrefix;
use aegis_crypto::SeatNo;
use aegis_pbft::{Phase, Safety, SafetyRestoreError, Scope, Sequence, View};
use aegis_storage::Store;

use crate::cluster::{Cluster, open_store};
use crate::fact::{Fact, LogLine};
use crate::invariants::Invariant;
use crate::world::disk;

const WAIT: Duration = Duration::from_secs(2);

/// Hands the lead to a node. Once it leads, a majority of the voters must have its term on disk.
pub(crate) fn check_election(cluster: &mut Cluster, node: u64, voters: u64) {
    cluster.spawn_cli(&format!("cluster transfer-leader {node}"));
    let leads = |line: &LogLine| line.optional("leader") == Some(node);
    let Some(line) = next_line(cluster, node, "leader changed", leads) else {
        return;
    };
    let term: u64 = line.field("term");
    let term_of = |id| {
        let vote = after_power_loss(cluster, id, Store::read_vote)?;
        let ((_version, term), _) = postcard::take_from_bytes::<(u8, u64)>(&vote).unwrap();
        Some(term)
    };
    let terms = Vec::from_iter(cluster.ids().into_iter().filter_map(term_of));
    let holders = terms.iter().filter(|it| **it >= term).count();
    Invariant::Durable.require(u64::try_from(holders).unwrap() > voters / 2, || {
        format!("node {node} leads term {term}, and the disks have the terms {terms:?}")
    });
}

/// Waits until the seat of a node sends a vote. Its disk must then keep it from signing another one.
pub(crate) fn check_signature(cluster: &mut Cluster, node: u64) {
    let has_phase = |line: &LogLine| phase(line).is_some();
    let Some(line) = next_line(cluster, node, "sending a signed vote", has_phase) else {
        return;
    };
    let records = after_power_loss(cluster, node, |store| {
        let rows = store.committee_records(&[KeyPrefix::Safety as u8]).unwrap();
        Vec::from_iter(rows.into_iter().map(|(key, row)| (key[1..].to_vec(), row)))
    });
    let genesis = cluster.genesis();
    let scope =
        Scope { cluster: genesis.cluster_id(), incarnation: line.field("incarnation"), epoch: line.field("epoch") };
    let committee = Arc::new(genesis.committee().unwrap().clone());
    let (view, sequence) = (View(line.field("view")), Sequence(line.field("sequence")));
    let is_kept = match Safety::restore(SeatNo(line.field("seat")), scope, committee, &records) {
        Ok((safety, _)) => {
            let mut votes = safety.votes();
            votes.any(|it| (it.view, it.sequence, Some(it.phase)) == (view, sequence, phase(&line)))
                || safety.promised() > view
                || safety.stable().is_some_and(|it| it.head().sequence >= sequence)
        }
        Err(error) => matches!(error, SafetyRestoreError::Epoch { .. }),
    };
    Invariant::Durable.require(is_kept, || format!("the disk of node {node} lacks {line}"));
}

fn phase(line: &LogLine) -> Option<Phase> {
    match line.field::<String>("kind").as_str() {
        "pre_prepare" => Some(Phase::PrePrepare),
        "prepare" => Some(Phase::Prepare),
        "commit" => Some(Phase::Commit),
        _ => None,
    }
}

/// Runs until the end of the turn in which a node logs such a line, unless that takes too long.
fn next_line(cluster: &mut Cluster, node: u64, message: &str, is_it: impl Fn(&LogLine) -> bool) -> Option<LogLine> {
    let has_come = cluster.run_until_fact(WAIT, |host, fact| {
        host == node && matches!(fact, Fact::Logged(line) if line.message == message && is_it(line))
    });
    let last = cluster.lines(node, message).filter(|it| is_it(it)).last();
    last.filter(|_| has_come).cloned()
}

/// Opens a copy of a node's store that has only the synced bytes.
fn after_power_loss<T>(cluster: &Cluster, node: u64, read: impl FnOnce(&Store) -> T) -> T {
    let copy = cluster.world.path("synced");
    disk::copy_synced(&cluster.file(node, "store"), &copy);
    let store = open_store(&copy);
    Invariant::Durable.require(store.is_ok(), || {
        let error = store.as_ref().err().unwrap();
        format!("the store of node {node} would not open after a power loss: {error:?}")
    });
    read(&store.unwrap())
}
