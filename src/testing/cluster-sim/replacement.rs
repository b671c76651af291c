//! The operator replaces a node with `aegis cluster replace`, and repeats the command until it is done.

use std::time::Duration;

use crate::cluster::{Cluster, PATIENCE};
use crate::invariants::Invariant;
use crate::protocol::Disk;
use crate::world::ProcessId;

enum Stage {
    NotBegun,
    Idle,
    Command(ProcessId),
    /// The agents vote on this proposal, which moves the seat.
    Vote(String),
    Done,
}

pub(crate) struct Replacement {
    pub(crate) old: u64,
    pub(crate) new: u64,
    stage: Stage,
}

impl Replacement {
    /// Creates and starts the new node. The cluster must be calm.
    pub(crate) fn prepare(cluster: &mut Cluster, old: u64) -> Self {
        let new = cluster.add_node(&format!("--replaces {old}"));
        cluster.start(new);
        let stage = Stage::NotBegun;
        Self { old, new, stage }
    }

    /// From then on, no fault may hit the old node's process.
    pub(crate) const fn has_begun(&self) -> bool {
        !matches!(self.stage, Stage::NotBegun)
    }

    pub(crate) const fn is_done(&self) -> bool {
        matches!(self.stage, Stage::Done)
    }

    /// Takes the next step, and asks the node `via`. The first step may lose the old node.
    pub(crate) fn advance(&mut self, cluster: &mut Cluster, via: u64) {
        let (old, new) = (self.old, self.new);
        self.stage = match &self.stage {
            Stage::NotBegun => {
                match cluster.world.random.below(3) {
                    // A lost node would be a second fault beside the liar.
                    _ if cluster.unscripted.is_some() || !cluster.runs(old) => {}
                    0 => cluster.kill(old),
                    1 => cluster.set_disk(old, Disk::Failing),
                    _ => {}
                }
                Stage::Idle
            }
            Stage::Idle => Stage::Command(cluster.spawn_cli(&format!("cluster replace {old} --with {new} --yes"))),
            Stage::Command(command) => match cluster.exit(*command) {
                None => return,
                Some(exit) if exit.code != Some(0) => Stage::Idle,
                Some(exit) => match exit.stdout.split_once(" proposes to give") {
                    Some((proposal, _)) => Stage::Vote(proposal.to_owned()),
                    None => {
                        cluster.unscripted.take_if(|(liar, _)| *liar == old);
                        cluster.discard(old);
                        Stage::Done
                    }
                },
            },
            Stage::Vote(proposal) => {
                cluster.try_approve(via, proposal);
                let shown = cluster.get_stale(via, &format!("/proposals/{proposal}"));
                if shown.is_some_and(|it| it.body["certified"] == true) { Stage::Idle } else { return }
            }
            Stage::Done => return,
        };
    }

    /// Takes the remaining steps after the faults have ended.
    pub(crate) fn finish(&mut self, cluster: &mut Cluster) {
        let is_other = |node: &u64| ![self.old, self.new].contains(node);
        let via = cluster.honest().into_iter().find(is_other).unwrap();
        let done = cluster.within(2 * PATIENCE, |cluster| {
            self.advance(cluster, via);
            cluster.run_for(Duration::from_millis(500));
            self.is_done().then_some(())
        });
        Invariant::Recovery.require(done.is_some(), || {
            format!("node {} is not replaced; the doctor says {}", self.old, cluster.doctor())
        });
    }
}
