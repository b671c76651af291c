//! Collects the support bundle of a running cluster.

use aegis_answers::cluster::{LogLevel, NodeNumber};
use aegis_client::{Client, ClientError};
use aegis_explain::{ApiFault, Examination};
use futures::future::join_all;
use serde_json::{Value, json};

use crate::operator::examination::NodeVisit;

pub(super) async fn of_cluster(client: &Client, examined: &Examination, visits: &[NodeVisit]) -> Value {
    let nodes = join_all(visits.iter().map(|visit| of_node(client, visit))).await;
    json!({"nodes": nodes, "relayed": examined.nodes})
}

async fn of_node(client: &Client, NodeVisit { member, report, .. }: &NodeVisit) -> Value {
    let mut node = match report {
        Ok(report) => json!({"status": report.raw_status, "metrics": Vec::from_iter(report.metrics.lines())}),
        Err(ApiFault::Unreachable(reason)) => json!({"failure": reason}),
        Err(ApiFault::TokenRefused) => json!({"failure": "the node refuses the token"}),
        Err(ApiFault::OtherNode) => json!({"failure": "another node answers at its address"}),
        Err(ApiFault::OtherIncarnation(_)) => json!({"failure": "the node belongs to another incarnation"}),
    };
    node["name"] = json!(member.name);
    for (part, found) in [("settings", settings(client, member.id).await), ("log", log(client, member.id).await)] {
        node[part] = found.unwrap_or_else(|error| json!({"failure": error.to_string()}));
    }
    node
}

async fn settings(client: &Client, member: NodeNumber) -> Result<Value, ClientError> {
    Ok(json!(client.member_settings(member).await?.value.settings))
}

async fn log(client: &Client, member: NodeNumber) -> Result<Value, ClientError> {
    let log = client.log_lines(member, LogLevel::Info, Some(0)).await?.value;
    Ok(log.lines.into_iter().map(|line| line.text).collect())
}
