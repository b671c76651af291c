//! Examines a running cluster.

use std::collections::BTreeMap;

use aegis_answers::{ClusterNode, ClusterReadings, ClusterStatus, NodeReading};
use aegis_client::{Client, ClientError};
use aegis_explain::{Diagnosis, Examination};
use jiff::Timestamp;
use serde_json::{Value, json};

use crate::connection::context::Context;
use crate::connection::readings::{NodeReport, first_status, read_nodes};
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::time::local;

type Asked<'a> = (&'a ClusterNode, Result<NodeReport, ClientError>);

/// Prints the diagnosis. Returns the content of a bundle, and the outcome of the command.
pub(super) async fn examine(
    context: &mut Context<'_>,
) -> Result<(Value, Result<(), Failure>), Failure> {
    let client = context.client()?;
    let (client, seen) = first_status(&client).await.map_err(|error| {
        let is_down = error.is_unanswered();
        let failure = Failure::from(error);
        match is_down {
            true => failure.noting(
                "`aegis doctor --config node.toml` on a node's machine says why it does not start",
            ),
            false => failure,
        }
    })?;
    let seen: ClusterStatus = seen.read()?;
    let reports = read_nodes(&client, &seen.members).await;
    let asked: Vec<Asked<'_>> = seen.members.iter().zip(reports).collect();
    let reports = asked.iter().filter_map(|(_, report)| report.as_ref().ok());
    let status = best_status(&seen, reports.clone().map(|report| &report.status));
    let mut nodes: Vec<NodeReading> = reports.map(NodeReport::reading).collect();
    let relayed = relayed(&client, &asked).await;
    nodes.extend(relayed.iter().cloned());
    let examination = Examination {
        status: &status,
        nodes: &nodes,
        unreachable: &unreachable(&client, &asked),
        now: Timestamp::now(),
    };
    let diagnosis = examination.diagnose();
    let summary = json!({
        "healthy": diagnosis.health.is_good,
        "summary": diagnosis.health.headline,
        "findings": diagnosis.findings,
    });
    match context.wants_json() {
        true => context.console.json(&summary)?,
        false => context.console.line(render(&diagnosis))?,
    }
    let nodes: Vec<_> = asked.iter().map(describe).collect();
    let verdict = match diagnosis.health.is_good {
        true => Ok(()),
        false => Err(Failure::quiet(Exit::Negative)),
    };
    let details = json!({"diagnosis": summary, "nodes": nodes, "relayed": relayed});
    Ok((details, verdict))
}

/// Combines the statuses of the nodes into the one that knows most.
fn best_status<'a>(
    first: &ClusterStatus,
    statuses: impl Iterator<Item = &'a ClusterStatus> + Clone,
) -> ClusterStatus {
    // A leader that was cut off may not know yet that it has a successor.
    let best = statuses.clone().max_by_key(|status| {
        let leads = status.leader == Some(status.node_id);
        (status.leader.is_some(), status.term, leads)
    });
    let best = best.unwrap_or(first).clone();
    // A node with an older version does not know that there is a next level.
    let connected = statuses.filter(|status| status.leader == best.leader);
    let levels = connected.filter_map(|status| status.level.as_ref());
    let newest = levels.chain(&best.level).max_by_key(|level| level.known);
    ClusterStatus {
        level: newest.cloned(),
        ..best
    }
}

/// Gets the readings of the nodes that this machine cannot reach from a node that it can.
async fn relayed(client: &Client, asked: &[Asked<'_>]) -> Vec<NodeReading> {
    let missing = asked.iter().filter(|(_, report)| report.is_err());
    let missing: Vec<u64> = missing.map(|(member, _)| member.id).collect();
    if missing.is_empty() {
        return Vec::new();
    }
    let answer = client.get("/status/nodes").await;
    // An older node does not have this route. The diagnosis then has to do without these readings.
    let readings = answer.and_then(|answer| answer.read::<ClusterReadings>());
    let mut nodes = readings.unwrap_or_default().nodes;
    nodes.retain(|node| missing.contains(&node.id));
    nodes
}

/// The endpoints that did not answer. Other nodes need not be reachable, for example behind a load balancer.
fn unreachable(client: &Client, asked: &[Asked<'_>]) -> BTreeMap<u64, String> {
    let failures = asked.iter().filter_map(|(member, report)| {
        let endpoint = client.endpoint_of(&member.api_address);
        let is_named = client.endpoints().any(|named| named == endpoint);
        let error = report.as_ref().err().filter(|_| is_named)?;
        Some((member.id, error.to_string()))
    });
    failures.collect()
}

fn describe((member, report): &Asked<'_>) -> Value {
    match report {
        Ok(report) => json!({
            "name": member.name,
            "status": report.raw_status,
            "metrics": report.metrics.lines().collect::<Vec<_>>(),
        }),
        Err(error) => json!({"name": member.name, "failure": error.to_string()}),
    }
}

fn render(diagnosis: &Diagnosis) -> String {
    let mut text = diagnosis.health.headline.clone();
    for finding in &diagnosis.findings {
        let node = finding.node.as_deref().map_or("cluster".into(), plain);
        let since = finding
            .since
            .map_or(String::new(), |since| format!(" (since {})", local(since)));
        text.push_str(&format!(
            "\n\n{node}: {}{since}\n    {}",
            plain(&finding.problem),
            plain(&finding.remedy)
        ));
    }
    text
}
