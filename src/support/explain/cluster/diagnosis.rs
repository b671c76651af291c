//! Finds what is wrong with a cluster, and says how to fix it.
//!
//! [`Examination::diagnose`] is the only diagnosis: the doctor, `aegis status`, the page `/cluster` and the metric
//! `aegis_finding` all call it. Each module adds findings, and none removes one. The [table of conditions](Condition)
//! says which are urgent, and which explain others.

mod clock;
mod committee;
mod finding;
mod history;
mod incarnations;
mod limits;
mod machine;
mod members;
mod metrics;
mod readiness;
mod restore;
mod settings;
mod votes;

use std::collections::{BTreeMap, BTreeSet};

use aegis_answers::cluster::{Hindrance, Member};
use aegis_answers::committee::CommitteeOverview;
use aegis_answers::node::{ClusterStatus, NodeReading};
use aegis_answers::{Condition, RemedyCommand};
use aegis_language::t;
use aegis_ledger::{ProposalNo, SeatName};
use jiff::{SignedDuration, Timestamp};

use super::health::{ClusterHealth, health};
pub use committee::lost_quorum_remedy;
pub use finding::Finding;
pub use members::new_node;
pub use metrics::{DISK_FREE, diagnosed_metrics, read_metrics};
pub use votes::missing_deciders;

const DAY_S: f64 = 86_400.0;
/// The newest backup should not be older than this many days.
const BACKUP_DAYS: f64 = 2.0;

/// The collected facts about a cluster.
#[derive(Clone, Debug)]
pub struct Examination {
    /// The status of one node, if possible of the leader.
    pub status: ClusterStatus,
    /// The members that answered.
    pub nodes: Vec<NodeReading>,
    /// The seats and their nodes, if the cluster has a committee.
    pub committee: Option<CommitteeOverview>,
    /// The status of each endpoint and member of this cluster that has answered, in any incarnation.
    pub endpoints: Vec<(String, ClusterStatus)>,
    /// The open votes on new keys that the administrator has proposed, by the names of their seats.
    pub proposed_keys: BTreeMap<SeatName, ProposalNo>,
    /// The nodes whose API should have answered and did not, by their numbers.
    pub api_faults: BTreeMap<u64, ApiFault>,
    /// The reads that have failed, each with its subject and its error.
    pub gaps: Vec<(&'static str, String)>,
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

impl Diagnosis {
    /// Returns the findings that no other one explains, the most urgent first.
    pub fn causes(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().filter(|finding| finding.part_of.is_none())
    }

    /// Like [`Self::causes`], without notes.
    pub fn problems(&self) -> impl Iterator<Item = &Finding> {
        self.causes().filter(|finding| !finding.is_note)
    }
}

impl Examination {
    /// Collects what every node can tell about its cluster.
    pub fn new(
        status: ClusterStatus,
        nodes: Vec<NodeReading>,
        committee: Option<CommitteeOverview>,
        now: Timestamp,
    ) -> Self {
        Self {
            status,
            nodes,
            committee,
            endpoints: Vec::new(),
            proposed_keys: BTreeMap::new(),
            api_faults: BTreeMap::new(),
            gaps: Vec::new(),
            unused_id: None,
            now,
        }
    }

    pub fn diagnose(&self) -> Diagnosis {
        // The nodes date everything by their own clocks.
        let ahead = clock::nodes_ahead(self);
        let in_their_time = Self { now: self.now.checked_add(ahead).unwrap_or(self.now), ..self.clone() };
        let findings = in_their_time.findings().into_iter().map(|finding| {
            let since = finding.since.and_then(|since| since.checked_sub(ahead).ok());
            finding.since(since.map(|since| since.min(self.now)))
        });
        let mut findings: Vec<_> = clock::finding(ahead).into_iter().chain(findings).collect();
        finding::relate(&mut findings, |related| {
            committee::complete_remedies(self, related);
            restore::complete_remedies(related);
        });
        Diagnosis { health: self.health(&findings), findings }
    }

    fn findings(&self) -> Vec<Finding> {
        let mut findings = members::findings(self);
        findings.extend(incarnations::finding(self));
        findings.extend(history::findings(self));
        findings.extend(committee::findings(self));
        for node in self.nodes.iter().chain(&self.outsiders()) {
            let alarms = node.alarms.iter().map(|alarm| Finding::of_alarm(alarm, &self.status));
            let found = alarms.chain(machine::findings(node, self.now)).chain(limits::findings(node));
            findings.extend(found.map(|finding| finding.on(&node.name)));
        }
        findings.extend(votes::halted(&self.status));
        findings.extend(votes::no_deciders(&self.status));
        findings.extend(self.backups());
        findings.extend(self.versions());
        findings.extend(self.level());
        findings.extend(settings::findings(self));
        findings.extend(self.gaps.iter().map(|(what, why)| {
            let problem = format!("{what} could not be read: {why}");
            Finding::new(Condition::NotExamined, problem, "ask again, or ask another node").provisional(true)
        }));
        findings
    }

    fn health(&self, findings: &[Finding]) -> ClusterHealth {
        let causes = findings.iter().filter(|it| it.part_of.is_none());
        let broken = causes.clone().filter(|it| it.node.is_none()).find_map(|it| match it.code.known()? {
            Condition::IncarnationEnded | Condition::IncarnationsRival => {
                Some(ClusterHealth::broken(t!("cluster-forked"), t!("cluster-forked")))
            }
            Condition::HistoryForked => Some(ClusterHealth::broken(t!("cluster-forked"), t!("cluster-fork-detail"))),
            Condition::TakenOver | Condition::EntryUnreadable | Condition::ClusterSetBack => {
                Some(ClusterHealth::broken(t!("cluster-fork-detail"), t!("cluster-fork-detail")))
            }
            _ => None,
        });
        let problems = causes.filter(|it| !it.is_note).count();
        broken.unwrap_or_else(|| health(&self.status, &readiness::unreliable(self), problems))
    }

    /// Returns the endpoints that answer, but are no members any more.
    fn outsiders(&self) -> Vec<NodeReading> {
        let statuses = self.endpoints.iter().map(|(_, status)| status);
        let same = statuses.filter(|it| it.incarnation == self.status.incarnation);
        same.filter(|it| self.status.member(it.node_id).is_none()).map(ClusterStatus::reading).collect()
    }

    fn voters(&self) -> impl Iterator<Item = &Member> + Clone {
        self.status.members.iter().filter(|member| member.votes())
    }

    fn all_voters_answer(&self) -> bool {
        self.voters().all(|member| self.reading(member).is_some())
    }

    fn reading(&self, member: &Member) -> Option<&NodeReading> {
        self.nodes.iter().find(|node| node.id == member.id.0)
    }

    /// Returns the command that creates a node on a new machine.
    fn new_node(&self, standby: bool) -> RemedyCommand<'_> {
        new_node(&self.status, self.unused_id, standby)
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
        Some(Finding::new(Condition::BackupOld, problem, remedy).since(self.ago(age_s)))
    }

    fn versions(&self) -> Option<Finding> {
        let versions = self.nodes.iter().map(|node| (node.version.clone(), node));
        let versions = differences(versions)?;
        Some(Finding::new(
            Condition::VersionsDiffer,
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
            Finding::new(Condition::LevelKeptBack, problem, remedy)
                .provisional(kept.reason == Hindrance::Silent && answers)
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
