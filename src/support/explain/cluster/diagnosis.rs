//! Finds what is wrong with a cluster, and says how to fix it.

mod clock;
mod committee;
mod incarnations;
mod liar;
mod limits;
mod machine;
mod members;
mod metrics;
mod readiness;
mod settings;
mod votes;

use std::collections::{BTreeMap, BTreeSet};

use aegis_answers::RemedyCommand;
use aegis_answers::cluster::{Hindrance, Member};
use aegis_answers::committee::CommitteeOverview;
use aegis_answers::node::{ClusterStatus, NodeReading};
use aegis_ledger::{ProposalNo, SeatName};
use jiff::{SignedDuration, Timestamp, Unit};
use serde::Serialize;

use crate::cluster::{ClusterHealth, health_without};
pub use committee::lost_quorum_remedy;
pub use incarnations::diagnose_incarnations;
pub use liar::diagnose_liar;
pub use limits::SNAPSHOT_REFUSALS;
pub use members::new_node;
pub use metrics::{DISK_FREE, diagnosed_metrics, read_metrics};
pub use votes::missing_deciders;

const DAY_S: f64 = 86_400.0;
/// The newest backup should not be older than this many days.
const BACKUP_DAYS: f64 = 2.0;

/// The collected facts about a cluster.
#[derive(Clone, Copy, Debug)]
pub struct Examination<'a> {
    /// The status of one node, if possible of the leader.
    pub status: &'a ClusterStatus,
    /// The nodes that answered.
    pub nodes: &'a [NodeReading],
    /// The seats and their nodes, if the cluster has a committee.
    pub committee: Option<&'a CommitteeOverview>,
    /// The open votes on new keys that the administrator has proposed, by the names of their seats.
    pub proposed_keys: &'a BTreeMap<SeatName, ProposalNo>,
    /// The nodes whose API should have answered and did not, by their numbers.
    pub api_faults: &'a BTreeMap<u64, ApiFault>,
    /// A number that no node has had, if one is known.
    pub unused_id: Option<u64>,
    pub now: Timestamp,
}

/// The reason why a node could not be examined through its API.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ApiFault {
    /// The node did not answer, for this reason.
    Unreachable(String),
    TokenRefused,
    /// Another node answers at the node's address, perhaps of another cluster.
    OtherNode,
    /// The node belongs to this incarnation, which is not the cluster's.
    OtherIncarnation(u64),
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
    /// The advice for the operator. Its commands come from [`RemedyCommand`].
    pub remedy: String,
    /// Whether the finding may only mean that the nodes have not yet told each other about a change.
    #[serde(skip)]
    pub is_provisional: bool,
    /// Whether the finding only describes what the operator has chosen. The cluster is healthy with it.
    #[serde(skip)]
    pub is_note: bool,
    /// The code of the finding that has the same cause, and includes this one. Only programs get both.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub part_of: Option<&'static str>,
}

impl Diagnosis {
    /// Returns one finding for each cause.
    pub fn causes(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|finding| finding.part_of.is_none())
    }
}

impl Finding {
    fn new(code: &str, problem: impl Into<String>, remedy: impl Into<String>) -> Self {
        Self {
            code: code.to_owned(),
            node: None,
            problem: problem.into(),
            since: None,
            remedy: remedy.into(),
            is_provisional: false,
            is_note: false,
            part_of: None,
        }
    }

    fn on(self, node: &str) -> Self {
        let node = Some(node.to_owned());
        Self { node, ..self }
    }

    fn provisional(self, is_provisional: bool) -> Self {
        Self { is_provisional, ..self }
    }

    fn since(self, since: Option<Timestamp>) -> Self {
        let since = since.and_then(|since| since.round(Unit::Second).ok());
        Self { since, ..self }
    }
}

impl Examination<'_> {
    /// Finds what needs attention, the most urgent things first.
    pub fn diagnose(&self) -> Diagnosis {
        // The nodes date everything by their own clocks.
        let ahead = clock::nodes_ahead(self);
        let in_their_time = Examination { now: self.now.checked_add(ahead).unwrap_or(self.now), ..*self };
        let findings = in_their_time.findings().into_iter().map(|finding| {
            let since = finding.since.and_then(|since| since.checked_sub(ahead).ok());
            finding.since(since.map(|since| since.min(self.now)))
        });
        let findings: Vec<_> = clock::finding(ahead).into_iter().chain(findings).collect();
        let problems = findings.iter().filter(|finding| !finding.is_note && finding.part_of.is_none()).count();
        Diagnosis { health: health_without(self.status, &readiness::unreliable(self), problems), findings }
    }

    fn findings(&self) -> Vec<Finding> {
        let mut findings = members::findings(self);
        let of_committee = committee::findings(self, &mut findings);
        findings.extend(of_committee);
        // Each node would report a silent one again, and a node that is cut off would report all others.
        let has_silent_member = self.status.members.iter().any(Member::is_silent);
        let is_news = |finding: &Finding| !has_silent_member || finding.code != "drafts_differ";
        for node in self.nodes {
            let found = machine::findings(node, self.now).into_iter().chain(limits::findings(node)).filter(is_news);
            findings.extend(found.map(|finding| finding.on(&node.name)));
        }
        findings.extend(votes::halted(self.status));
        findings.extend(votes::no_deciders(self.status));
        findings.extend(self.backups());
        findings.extend(self.versions());
        findings.extend(self.level());
        findings.extend(settings::findings(self));
        // Voters that all answer, and are too far apart to keep a leader, need no restore.
        let mut voters = self.status.members.iter().filter(|member| member.votes());
        if findings.iter().any(|it| it.code == "election_timeout_short") && voters.all(|it| self.reading(it).is_some())
        {
            findings.retain(|finding| finding.code != "no_leader");
        }
        liar::add_last_resort(&mut findings);
        // A restart, which other remedies advise, would destroy the data of such a node.
        findings.sort_by_key(|finding| finding.code != "files_lost");
        findings
    }

    fn reading(&self, member: &Member) -> Option<&NodeReading> {
        self.nodes.iter().find(|node| node.id == member.id.0)
    }

    /// Returns the command that creates a node on a new machine.
    fn new_node(&self, standby: bool) -> RemedyCommand<'_> {
        new_node(self.status, self.unused_id, standby)
    }

    /// The highest value of a metric on any node.
    fn highest(&self, metric: &str) -> Option<f64> {
        let values = self.nodes.iter().filter_map(|node| node.metrics.get(metric));
        values.copied().max_by(f64::total_cmp)
    }

    fn ago(&self, seconds: f64) -> Option<Timestamp> {
        let length = SignedDuration::try_from_secs_f64(seconds).ok()?;
        self.now.checked_sub(length).ok()
    }

    fn backups(&self) -> Option<Finding> {
        let saved = self.highest(metrics::BACKUP_SAVED)?;
        let started = self.highest(metrics::STARTED)?;
        let age_s = self.now.as_duration().as_secs_f64() - if saved > 0.0 { saved } else { started };
        let days = age_s / DAY_S;
        let problem = match saved > 0.0 {
            _ if days <= BACKUP_DAYS => return None,
            true => format!("the newest backup is {days:.0} days old"),
            false => format!("no backup was saved for at least {days:.0} days"),
        };
        let save = RemedyCommand::SaveSnapshot;
        let remedy = format!("run {save}, or check the timer that does it");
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
        let kept_back =
            kept_back.filter(move |kept| kept.reason != Hindrance::Holds || !std::mem::replace(&mut holds, true));
        kept_back.map(|kept| {
            let node = kept.node;
            let remedy = match kept.reason {
                Hindrance::Older => format!("install the new version on node {node}"),
                Hindrance::Silent => format!("bring node {node} back{}", self.raise_anyway()),
                Hindrance::Holds => {
                    let release = RemedyCommand::ReleaseLevel;
                    format!("run {release} when the upgrade is complete")
                }
                Hindrance::Unknown => "ask again with the version that the nodes run".to_owned(),
            };
            let problem = format!("it cannot rise to the next level: {kept}");
            let answers = self.status.member(node).is_some_and(|member| !member.is_silent());
            Finding::new("level_kept_back", problem, remedy).provisional(kept.reason == Hindrance::Silent && answers)
        })
    }

    /// Offers to raise the level without the silent nodes, if nothing else keeps it back.
    fn raise_anyway(&self) -> String {
        let kept_back = self.status.level.iter().flat_map(|level| &level.kept_back);
        let silent = kept_back.map(|kept| (kept.reason == Hindrance::Silent).then_some(kept.node.0));
        match silent.collect::<Option<Vec<_>>>() {
            Some(without) if self.status.leader.is_some() => {
                format!(", or run {}", RemedyCommand::RaiseLevel { without: &without })
            }
            _ => String::new(),
        }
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
