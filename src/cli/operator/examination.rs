//! Collects what the diagnosis needs to know about a cluster.

use aegis_answers::RemedyCommand;
use aegis_answers::cluster::Member;
use aegis_answers::node::{ClusterStatus, NodeReading};
use aegis_client::readings::{EndpointStatuses, NodeReport, PATIENCE, first_status, read_nodes};
use aegis_client::{Answer, Client, ClientError};
use aegis_explain::{ApiFault, Examination};
use aegis_ledger::Level;
use futures::future::join_all;
use jiff::Timestamp;

use super::proposed_keys::proposed_keys;
use crate::terminal::failure::Failure;

const TOKEN_REFUSED: Option<&str> = Some("unauthenticated");

/// The result of calling a member at its own address.
pub(super) struct NodeVisit {
    pub(super) member: Member,
    /// Whether the member's address is among the endpoints. Other members may be behind a load balancer.
    pub(super) is_named: bool,
    pub(super) report: Result<NodeReport, ApiFault>,
}

/// Asks only the endpoints, and through them the other members.
pub(super) async fn through_endpoints(client: &Client, statuses: &EndpointStatuses) -> Examination {
    let best = statuses.of_leader();
    let mut examined = through_node(&client.preferring(&best.raw.endpoint), best.value.clone()).await;
    examined.endpoints = statuses.by_endpoint().map(|(it, status)| (it.to_owned(), status.clone())).collect();
    for status in statuses.all().filter(|it| it.incarnation == best.incarnation && best.member(it.node_id).is_some()) {
        add_own_reading(&mut examined, status.reading());
    }
    examined
}

/// Also asks each member at its own address.
pub(super) async fn at_every_node(client: &Client) -> Result<(Examination, Vec<NodeVisit>), Failure> {
    let (client, first) = any_status(client).await?;
    let (mut examined, reports, outsiders) = tokio::join!(
        through_node(&client, first.value.clone()),
        read_nodes(&client, &first.members),
        outsiders(&client, &first)
    );
    examined.endpoints = outsiders;
    let mut visits = Vec::new();
    for (member, report) in first.members.iter().zip(reports) {
        let endpoint = client.endpoint_of(&member.api_address);
        let is_named = client.has_endpoint(&endpoint);
        examined.endpoints.extend(report.iter().map(|it| (endpoint.clone(), it.status.clone())));
        let report = checked(report, member, &first, is_named);
        match &report {
            Ok(report) => add_own_reading(&mut examined, report.reading()),
            Err(fault) if is_named || examined.nodes.iter().all(|node| node.id != member.id.0) => {
                examined.api_faults.insert(member.id.0, fault.clone());
            }
            Err(_) => {}
        }
        visits.push(NodeVisit { member: member.clone(), is_named, report });
    }
    examined.endpoints.retain(|(_, status)| status.cluster_id == first.cluster_id);
    // A node without a vote must not speak for the cluster.
    let reports = visits.iter().filter(|it| it.member.votes()).filter_map(|it| it.report.as_ref().ok());
    examined.status = best_status(&first, reports.map(|report| &report.status));
    Ok((examined, visits))
}

async fn through_node(client: &Client, status: ClusterStatus) -> Examination {
    let (client, mut examined) = (client.reading_stale(), Examination::new(status, Vec::new(), None, Timestamp::now()));
    match client.readings().await {
        Ok(readings) => examined.nodes = readings.value.nodes,
        Err(error) => examined.gaps.push(("the connections between the nodes", error.to_string())),
    }
    let Some(committee) = &examined.status.committee else { return examined };
    let is_served = examined.status.level.as_ref().is_some_and(|it| Level::reported(it.number).is_served());
    if is_served && !committee.silent_seats.is_empty() {
        match proposed_keys(&client).await {
            Ok(proposed) => examined.proposed_keys = proposed,
            Err(error) => examined.gaps.push(("the votes on new keys of seats", error.to_string())),
        }
    }
    match client.committee().await {
        Ok(committee) => examined.committee = Some(committee.value),
        Err(error) => examined.gaps.push(("the committee", error.to_string())),
    }
    examined
}

/// A node's own answer is newer than the relayed one, but lacks some of its fields.
fn add_own_reading(examined: &mut Examination, own: NodeReading) {
    match examined.nodes.iter_mut().find(|node| node.id == own.id) {
        Some(node) => {
            node.metrics.extend(own.metrics);
            (node.alarms, node.last_index, node.has_seat) = (own.alarms, own.last_index, own.has_seat);
        }
        None => examined.nodes.push(own),
    }
    examined.nodes.sort_by_key(|node| node.id);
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
