//! Asks all nodes of a cluster about their state.

use std::collections::BTreeMap;

use aegis_answers::RemedyCommand;
use aegis_answers::cluster::Member;
use aegis_answers::committee::CommitteeOverview;
use aegis_answers::node::{ClusterStatus, NodeReading};
use aegis_client::readings::{NodeReport, PATIENCE, first_status, read_nodes};
use aegis_client::{Answer, Client, ClientError};
use aegis_explain::{ApiFault, Diagnosis, Examination, diagnose_incarnations, diagnose_liar};
use aegis_ledger::{Level, ProposalNo, SeatName};
use futures::future::join_all;
use jiff::Timestamp;
use serde_json::{Value, json};

use super::remedies::OperatorShell;
use crate::operator::proposed_keys::proposed_keys;
use crate::terminal::failure::Failure;

const TOKEN_REFUSED: Option<&str> = Some("unauthenticated");

/// The answers of all nodes at one time.
pub(super) struct Survey {
    status: ClusterStatus,
    committee: Option<CommitteeOverview>,
    proposed_keys: BTreeMap<SeatName, ProposalNo>,
    visits: Vec<NodeVisit>,
    /// What the nodes have reported to the first endpoint that knows the leader.
    relayed: Vec<NodeReading>,
    /// The statuses of all members and endpoints of this cluster that have answered, in any incarnation.
    answers: Vec<(String, ClusterStatus)>,
}

/// What a member has answered this machine.
struct NodeVisit {
    member: Member,
    /// Whether the member's address is among the endpoints. Other members may be behind a load balancer.
    is_named: bool,
    report: Result<NodeReport, ApiFault>,
}

impl Survey {
    pub(super) async fn take(client: &Client) -> Result<Self, Failure> {
        let (client, first) = any_status(client).await?;
        let (reports, relayed, mut answers) =
            tokio::join!(read_nodes(&client, &first.members), relayed(&client), outsiders(&client, &first));
        let visits = first.members.iter().zip(reports).map(|(member, report)| {
            let endpoint = client.endpoint_of(&member.api_address);
            answers.extend(report.iter().map(|it| (endpoint.clone(), it.status.clone())));
            NodeVisit {
                member: member.clone(),
                is_named: client.has_endpoint(&endpoint),
                report: checked(report, member, &first, client.has_endpoint(&endpoint)),
            }
        });
        let visits: Vec<_> = visits.collect();
        answers.retain(|(_, status)| status.cluster_id == first.cluster_id);
        // A node without a vote must not speak for the cluster.
        let voters = visits.iter().filter(|visit| visit.member.votes());
        let reports = voters.filter_map(|visit| visit.report.as_ref().ok());
        let status = best_status(&first, reports.map(|report| &report.status));
        let committee = match first.committee {
            Some(_) => Some(client.reading_stale().committee().await?.value),
            None => None,
        };
        let is_served = Level::reported(status.level()?.number).is_served();
        let proposed_keys = if is_served && status.committee.as_ref().is_some_and(|it| !it.silent_seats.is_empty()) {
            proposed_keys(&client.reading_stale()).await?
        } else {
            BTreeMap::new()
        };
        Ok(Self { status, committee, proposed_keys, visits, relayed, answers })
    }

    pub(super) fn diagnose(&self, shell: &OperatorShell) -> Diagnosis {
        let (mut nodes, mut api_faults) = (Vec::new(), BTreeMap::new());
        for visit in &self.visits {
            let id = visit.member.id.0;
            let relayed = self.relayed.iter().find(|node| node.id == id).cloned();
            match &visit.report {
                Ok(report) => {
                    let relayed = relayed.unwrap_or_default();
                    nodes.push(NodeReading {
                        time: relayed.time,
                        silent_peers: relayed.silent_peers,
                        same_token_as: relayed.same_token_as,
                        ..report.reading()
                    });
                }
                Err(fault) => {
                    // A node about which nothing is known must not count as healthy.
                    if visit.is_named || relayed.is_none() {
                        api_faults.insert(id, fault.clone());
                    }
                    nodes.extend(relayed);
                }
            }
        }
        let examination = Examination {
            status: &self.status,
            nodes: &nodes,
            committee: self.committee.as_ref(),
            proposed_keys: &self.proposed_keys,
            api_faults: &api_faults,
            unused_id: shell.unused_id(&self.status),
            now: Timestamp::now(),
        };
        let statuses = self.answers.iter().map(|(_, status)| status);
        let outsiders =
            statuses.filter(|it| it.incarnation == self.status.incarnation && self.status.member(it.node_id).is_none());
        diagnose_incarnations(&self.status, &self.answers)
            .or_else(|| diagnose_liar(&examination, &Vec::from_iter(outsiders.map(ClusterStatus::reading))))
            .unwrap_or_else(|| examination.diagnose())
    }

    /// Returns the endpoints that have no vote.
    pub(super) fn named_learners(&self) -> impl Iterator<Item = &Member> {
        let named = self.visits.iter().filter(|it| it.is_named);
        named.map(|it| &it.member).filter(|member| !member.votes())
    }

    /// Returns all answers, for a bundle.
    pub(super) fn describe(&self) -> Value {
        let nodes = self.visits.iter().map(|visit| {
            let name = &visit.member.name;
            let failure = match &visit.report {
                Ok(report) => {
                    let metrics: Vec<_> = report.metrics.lines().collect();
                    return json!({"name": name, "status": report.raw_status, "metrics": metrics});
                }
                Err(ApiFault::Unreachable(reason)) => reason,
                Err(ApiFault::TokenRefused) => "the node refuses the token",
                Err(ApiFault::OtherNode) => "another node answers at its address",
                Err(ApiFault::OtherIncarnation(_)) => "the node belongs to another incarnation",
            };
            json!({"name": name, "failure": failure})
        });
        json!({"nodes": nodes.collect::<Vec<_>>(), "relayed": self.relayed})
    }
}

async fn any_status(client: &Client) -> Result<(Client, Answer<ClusterStatus>), Failure> {
    let answer = first_status(client).await;
    answer.map_err(|error| {
        if error.is_unanswered() {
            Failure::from(error)
                .noting(&format!("{} in a node's folder says why it does not start", RemedyCommand::ExamineNode))
        } else {
            error.into()
        }
    })
}

async fn outsiders(client: &Client, cluster: &ClusterStatus) -> Vec<(String, ClusterStatus)> {
    let members = Vec::from_iter(cluster.members.iter().map(|it| client.endpoint_of(&it.api_address)));
    let others = client.endpoints().filter(|endpoint| members.iter().all(|it| it != endpoint));
    let statuses = join_all(others.map(|endpoint| async { client.only(endpoint, PATIENCE)?.status().await })).await;
    // An endpoint that is no member need not answer.
    statuses.into_iter().flatten().map(|it| (it.raw.endpoint, it.value)).collect()
}

async fn relayed(client: &Client) -> Vec<NodeReading> {
    // The node may not answer. The diagnosis then has to do without these readings.
    let readings = client.readings().await;
    readings.map(|readings| readings.value.nodes).unwrap_or_default()
}

/// Accepts a report only if it comes from the member that was asked.
fn checked(
    report: Result<NodeReport, ClientError>,
    member: &Member,
    cluster: &ClusterStatus,
    is_named: bool,
) -> Result<NodeReport, ApiFault> {
    let report = report.map_err(|error| match error.refusal() {
        TOKEN_REFUSED if is_named => ApiFault::TokenRefused,
        TOKEN_REFUSED => ApiFault::Unreachable("it needs a token, which only endpoints get".to_owned()),
        _ => ApiFault::Unreachable(error.to_string()),
    })?;
    let found = &report.status;
    if found.node_id != member.id || found.cluster_id != cluster.cluster_id {
        return Err(ApiFault::OtherNode);
    }
    if found.incarnation == cluster.incarnation {
        Ok(report)
    } else {
        Err(ApiFault::OtherIncarnation(found.incarnation))
    }
}

/// Combines the statuses of the nodes into the one that knows most.
fn best_status<'a>(
    first: &'a ClusterStatus,
    statuses: impl Iterator<Item = &'a ClusterStatus> + Clone,
) -> ClusterStatus {
    // A leader that was cut off may not know yet that it has a successor.
    let best = std::iter::once(first).chain(statuses.clone()).max_by_key(|status| {
        let leads = status.leader == Some(status.node_id);
        (status.leader.is_some(), status.term, leads)
    });
    let best = best.unwrap_or(first).clone();
    // A node with an older version does not know that there is a next level.
    let connected = statuses.filter(|status| status.leader == best.leader);
    let levels = connected.filter_map(|status| status.level.as_ref());
    let newest = levels.chain(&best.level).max_by_key(|level| level.known);
    ClusterStatus { level: newest.cloned(), ..best }
}
