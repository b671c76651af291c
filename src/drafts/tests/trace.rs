//! Replays a recording of people who type one text at the same time. `make replay-trace` runs it.
//!
//! The format is that of `concurrent_traces` in <https://github.com/josephg/editing-traces>.

use std::process::Command;

use serde::Deserialize;

use super::*;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct EditingTrace {
    end_content: String,
    num_agents: usize,
    txns: Vec<TraceTransaction>,
}

#[derive(Deserialize)]
struct TraceTransaction {
    parents: Vec<usize>,
    agent: usize,
    /// Each patch refers to the text after the previous one.
    patches: Vec<(usize, usize, String)>,
}

/// Each author has a node. If `pushes`, that node gets the edits of others at once, and the author edits old versions.
/// Otherwise it gets them when the author saw them. The last node only gets a repair from time to time.
fn replay(trace: &EditingTrace, pushes: bool) -> Vec<TestNode> {
    let [first] = TestNode::with_draft("");
    let mut nodes: Vec<_> = (1..).map(TestNode::new).take(trace.num_agents + 1).collect();
    nodes.iter_mut().for_each(|node| assert!(node.repair_from(&first).changed));
    let mut versions: Vec<VersionVector> = Vec::new();
    let mut operations: Vec<Vec<Delta>> = vec![Vec::new(); trace.num_agents];
    for (number, transaction) in trace.txns.iter().enumerate() {
        let mut base = first.crdt.clock().clone();
        transaction.parents.iter().for_each(|&parent| base.join(&versions[parent]));
        let replicas: Vec<_> = nodes.iter().map(|node| node.writer.replica).collect();
        let node = &mut nodes[transaction.agent];
        // An operation that depends on that of a third author applies in a later round.
        for (sent, &replica) in operations.iter().zip(&replicas).cycle().take(replicas.len().pow(2)) {
            let [known, seen] = [node.crdt.clock(), &base].map(|it| usize::try_from(it.count(replica)).unwrap());
            let due = &sent[known..if pushes { sent.len() } else { seen }];
            let merged = due.iter().try_for_each(|delta| node.merge(delta).map(drop));
            assert!(matches!(merged, Ok(()) | Err(MergeError::Gap)));
        }
        for (at, delete, insert) in &transaction.patches {
            let change = TextChange::Splices(vec![splice(*at, *delete, insert)]);
            let edit = TextEdit { base: base.into(), ..node.request(change) };
            let (delta, own) = node.edit("ada", &edit).unwrap();
            operations[transaction.agent].push(delta);
            base = own.vector().clone();
        }
        versions.push(base);
        if number % 1_000 == 0 {
            let (observer, authors) = nodes.split_last_mut().unwrap();
            observer.repair_from(&authors[transaction.agent]);
        }
    }
    heal(&mut nodes);
    nodes
}

#[test]
#[ignore = "needs a trace, which is not part of this repository"]
fn a_real_trace_gives_its_published_text_on_every_replica() {
    let path = std::env::var("AEGIS_TRACE").expect("AEGIS_TRACE names a .json.gz file");
    let unpacked = Command::new("gzip").args(["-dcf", &path]).output().unwrap();
    let trace: EditingTrace = serde_json::from_slice(&unpacked.stdout).unwrap();
    for pushes in [false, true] {
        let mut nodes = replay(&trace, pushes);
        let mut restarted = TestNode::new(200);
        restarted.repair_from(&nodes[0]);
        nodes.push(restarted);
        assert!(nodes.iter().all(|node| node.text() == trace.end_content));
    }
}
