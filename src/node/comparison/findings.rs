//! Turns the results of comparisons into alarms for operators and complaints about leaders.

use std::collections::BTreeSet;

use aegis_answers::Condition;
use aegis_answers::cluster::TablesComparison;
use aegis_answers::node::Alarm;
use aegis_committee::Leader;
use aegis_explain::tables_differ;
use aegis_pbft::SnapshotVerdict;

use crate::observe::targets;

const MANUAL: &str = "see \"Compare the nodes\" in docs/operations/problems.md";

#[derive(Default)]
pub(super) struct Findings {
    /// The members whose last digest was not this node's.
    differing: BTreeSet<u64>,
    /// Those of them against whom f + 1 seats agree with this node.
    wrong: BTreeSet<u64>,
    /// The alarm of the last comparison in which nodes differed.
    difference: Option<Alarm>,
    /// The leader whose last snapshot f + 1 seats have contradicted.
    forger: Option<Leader>,
    /// Why the last digest could not be computed.
    unreadable: Option<String>,
    pub(super) silence: Option<Silence>,
    /// True if the node's untrusted tables lack entries that it had applied before.
    pub(super) lacks_anchor: bool,
}

/// Why this node's seat does not sign.
#[derive(Clone, Copy)]
pub(super) enum Silence {
    /// Too few seats have confirmed the tables so far.
    Unconfirmed,
    /// Other seats have other tables.
    Contradicted,
    /// No node can prove the committee of this epoch, because an older version has recorded its founding.
    UnprovenCommittee { epoch: u64 },
}

impl Findings {
    /// Records a comparison, and returns true if a member differs. A member that has no digest keeps its last result.
    /// `is_right` is true if f + 1 seats have this node's tables.
    pub(super) fn compared(&mut self, comparison: &TablesComparison, own: u64, is_right: bool) -> bool {
        let nodes = &comparison.nodes;
        let own = nodes.iter().find(|node| node.id == own).and_then(|own| own.digest);
        for node in nodes {
            match node.digest.zip(own) {
                Some((theirs, own)) if theirs == own => _ = self.differing.remove(&node.id),
                Some(_) => {
                    if self.differing.insert(node.id) {
                        let index = comparison.index;
                        tracing::error!(
                            target: targets::COMPARISON_FINDINGS,
                            node = node.id,
                            index,
                            "another node has other tables than this one"
                        );
                    }
                    self.wrong.extend(is_right.then_some(node.id));
                }
                None => {}
            }
        }
        self.differing.retain(|id| nodes.iter().any(|node| node.id == *id));
        self.forger.take_if(|forger| nodes.iter().all(|node| node.id != forger.node));
        self.wrong.retain(|id| self.differing.contains(id));
        let difference = tables_differ(comparison).or(self.difference.take());
        self.difference = difference.filter(|_| !self.differing.is_empty());
        self.difference.is_some()
    }

    pub(super) fn checked_snapshot(&mut self, leader: Leader, verdict: SnapshotVerdict) {
        match verdict {
            SnapshotVerdict::Forged => self.forger = Some(leader),
            SnapshotVerdict::Confirmed => self.forger = None,
            _ => {}
        }
    }

    pub(super) fn hashed(&mut self, failure: Option<String>) {
        self.unreadable = failure;
    }

    pub(super) fn has_wrong_tables(&self, leader: Leader) -> bool {
        self.forger == Some(leader) || self.wrong.contains(&leader.node)
    }

    pub(super) fn alarms(&self) -> Vec<Alarm> {
        let forged = self.forger.map(|Leader { node, .. }| {
            let problem = format!("node {node} has sent this node a snapshot with other tables than the seats have");
            let remedy = format!("examine node {node}, then replace it ({MANUAL})");
            Alarm::new(Condition::ForgedSnapshot, problem).with_remedy(remedy)
        });
        let unreadable = self.unreadable.as_ref().map(|error| {
            let problem = format!("this node cannot compute the digest of its tables ({error})");
            let remedy = format!("check the disk, and replace the node if its data is damaged ({MANUAL})");
            Alarm::new(Condition::TablesUnreadable, problem).with_remedy(remedy)
        });
        let alarms = [self.difference.clone(), forged, unreadable, self.silence.map(Silence::alarm)];
        alarms.into_iter().flatten().collect()
    }
}

impl Silence {
    fn alarm(self) -> Alarm {
        let (cause, remedy) = match self {
            Self::Unconfirmed => (
                "too few other seats have confirmed the tables that it got from the leader".to_owned(),
                "start the nodes of the other seats, or appoint a new committee if they are lost",
            ),
            Self::Contradicted => {
                ("the other seats have other tables".to_owned(), "examine this node, then replace it")
            }
            Self::UnprovenCommittee { epoch } => (
                format!("no node can prove that the committee of epoch {epoch} is the present one"),
                "submit the file of the last founding again",
            ),
        };
        let problem = format!("this node's seat does not sign, because {cause}");
        Alarm::new(Condition::TablesUnconfirmed, problem).with_remedy(format!("{remedy} ({MANUAL})"))
    }
}
