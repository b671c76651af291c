//! Finds what is wrong with a cluster, and says how to fix it.

mod machine;
mod members;
mod metrics;
mod settings;

use std::collections::{BTreeMap, BTreeSet};

use aegis_answers::{ClusterStatus, Hindrance, NodeReading};
use jiff::{SignedDuration, Timestamp, Unit};
use serde::Serialize;

use crate::cluster::{ClusterHealth, cluster_health};
pub use metrics::{diagnosed_metrics, read_metrics};

const DAY_S: f64 = 86_400.0;
/// The newest backup should not be older than this many days.
const BACKUP_DAYS: f64 = 2.0;
/// A committee usually certifies a result within seconds.
const UNCERTIFIED_S: f64 = 60.0;

/// The collected facts about a cluster.
#[derive(Clone, Copy, Debug)]
pub struct Examination<'a> {
    /// The status of one node, if possible of the leader.
    pub status: &'a ClusterStatus,
    /// The nodes that answered.
    pub nodes: &'a [NodeReading],
    /// The nodes whose API should have answered and did not, by their numbers, with the reasons.
    pub unreachable: &'a BTreeMap<u64, String>,
    pub now: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnosis {
    pub health: ClusterHealth,
    pub findings: Vec<Finding>,
}

/// Something that an operator should look at.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Finding {
    /// A stable name for programs, like `node_silent`. An alarm keeps its own code.
    pub code: String,
    /// The node that it concerns, or `None` for the whole cluster.
    pub node: Option<String>,
    pub problem: String,
    /// Since when there has been the problem, if that is known.
    pub since: Option<Timestamp>,
    /// What to do, often a command.
    pub remedy: String,
}

impl Finding {
    fn new(code: &str, problem: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self {
            code: code.to_owned(),
            node: None,
            problem: problem.into(),
            since: None,
            remedy: remedy.into(),
        }
    }

    fn on(self, node: &str) -> Self {
        let node = Some(node.to_owned());
        Self { node, ..self }
    }

    fn since(self, since: Option<Timestamp>) -> Self {
        let since = since.and_then(|since| since.round(Unit::Second).ok());
        Self { since, ..self }
    }
}

impl Examination<'_> {
    /// Finds what needs attention, the most urgent things first.
    #[must_use]
    pub fn diagnose(&self) -> Diagnosis {
        let mut findings = members::findings(self);
        findings.extend(self.committee());
        for node in self.nodes {
            let found = machine::findings(node, self.now).into_iter();
            findings.extend(found.map(|finding| finding.on(&node.name)));
        }
        findings.extend(self.backups());
        findings.extend(self.versions());
        findings.extend(self.level());
        findings.extend(settings::findings(self));
        Diagnosis {
            health: cluster_health(self.status, findings.len()),
            findings,
        }
    }

    /// The highest value of a metric on any node.
    fn highest(&self, metric: &str) -> Option<f64> {
        let values = self
            .nodes
            .iter()
            .filter_map(|node| node.metrics.get(metric));
        values.copied().max_by(f64::total_cmp)
    }

    fn ago(&self, seconds: f64) -> Option<Timestamp> {
        let length = SignedDuration::try_from_secs_f64(seconds).ok()?;
        self.now.checked_sub(length).ok()
    }

    fn committee(&self) -> Vec<Finding> {
        let committee = self.status.committee.iter();
        let silent = committee.flat_map(|committee| &committee.silent_seats);
        let silent = silent.map(|seat| {
            let mut members = self.status.members.iter();
            let holder = members.find(|member| member.name == *seat);
            Finding::new(
                "seat_silent",
                format!("no node that answers has the key of the committee's seat {seat}"),
                "bring its node back; if that is lost, `aegis autopilot` prints the command that moves the seat",
            )
            .since(holder.and_then(|holder| holder.silent_since))
        });
        // A node that is cut off waits for certificates that exist already.
        let mut nodes = self.nodes.iter();
        let asked = nodes.find(|node| node.id == self.status.node_id);
        let waiting_s = asked.and_then(|node| node.metrics.get(metrics::COMMITTEE_WAITING));
        let late = waiting_s.filter(|waiting_s| **waiting_s > UNCERTIFIED_S);
        let late = late.map(|waiting_s| {
            Finding::new(
                "uncertified",
                "a result has been waiting for its certificate for more than a minute",
                "`aegis committee status` shows which seats are behind",
            )
            .since(self.ago(*waiting_s))
        });
        silent.chain(late).collect()
    }

    fn backups(&self) -> Option<Finding> {
        let saved = self.highest(metrics::BACKUP_SAVED)?;
        // A node knows only the backups since its start.
        let started = self.highest(metrics::STARTED)?;
        let age_s = self.now.as_duration().as_secs_f64() - saved.max(started);
        let days = age_s / DAY_S;
        let problem = match saved > started {
            _ if days <= BACKUP_DAYS => return None,
            true => format!("the newest backup is {days:.0} days old"),
            false => format!("no backup was saved for at least {days:.0} days"),
        };
        let remedy = "run `aegis snapshot save --into FOLDER`, or check the timer that does it";
        Some(Finding::new("backup_old", problem, remedy).since(self.ago(age_s)))
    }

    fn versions(&self) -> Option<Finding> {
        let versions = self.nodes.iter().map(|node| (node.version.clone(), node));
        let versions = differences(versions)?;
        Some(Finding::new(
            "versions_differ",
            format!("the nodes run different versions: {versions}"),
            "install the newest version on all nodes, one after the other",
        ))
    }

    fn level(&self) -> impl Iterator<Item = Finding> {
        let kept_back = self.status.level.iter().flat_map(|level| &level.kept_back);
        // One command holds or releases the level on all nodes.
        let mut holds = false;
        let kept_back = kept_back.filter(move |kept| {
            kept.reason != Hindrance::Holds || !std::mem::replace(&mut holds, true)
        });
        kept_back.map(|kept| {
            let node = kept.node;
            let remedy = match kept.reason {
                Hindrance::Older => format!("install the new version on node {node}"),
                Hindrance::Silent => format!(
                    "bring node {node} back, or run `aegis cluster level raise --without {node}`"
                ),
                Hindrance::Holds => {
                    "run `aegis cluster level release` when the upgrade is complete".to_owned()
                }
            };
            let problem = format!("it cannot rise to the next level: {kept}");
            Finding::new("level_kept_back", problem, remedy)
        })
    }
}

/// Returns a text like "1 on node-1, node-2; 2 on node-3", unless all nodes have the same value.
fn differences<'a>(values: impl Iterator<Item = (String, &'a NodeReading)>) -> Option<String> {
    let mut nodes: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    for (value, node) in values {
        nodes.entry(value).or_default().insert(&node.name);
    }
    let groups = nodes.iter().map(|(value, names)| {
        let names: Vec<_> = names.iter().copied().collect();
        format!("{value} on {}", names.join(", "))
    });
    (nodes.len() > 1).then(|| groups.collect::<Vec<_>>().join("; "))
}

#[cfg(test)]
mod tests;
