//! `aegis committee`: shows the committee that certifies decisions, and proposes changes to it.

mod change;
mod founding;
mod keys;
mod seat_machines;

use std::fmt::{Display, Write as _};
use std::sync::Arc;
use std::time::Duration;

use aegis_answers::cluster::{Member, NodeNumber};
use aegis_answers::committee::{CommitteeEvidence, CommitteeOverview, SeatStatus};
use aegis_answers::node::ClusterStatus;
use aegis_client::Client;
use aegis_client::committee_keys::committee_of;
use aegis_crypto::Committee as Keys;
use aegis_ledger::SeatName;
use aegis_pbft::Evidence;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use clap::Subcommand;
use serde_json::{Value, json};

use crate::auditor::post_quantum::print_anchor;
use crate::auditor::verify::TrustRoots;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;
use change::{ChangeKind, ChangeProposal, NewKey};
pub(super) use change::{propose_key_once, warn_of_lost_quorum};
use founding::FoundArgs;
pub(super) use founding::LOST_KEYS;

#[derive(Debug, Subcommand)]
pub(crate) enum CommitteeCommand {
    /// Show the committee's seats, their progress, and the nodes that hold them
    Status,
    /// List the evidence that a node has against committee members that contradicted themselves, and verify it
    Evidence {
        #[command(flatten)]
        roots: TrustRoots,
    },
    /// Print the keys with which the committee signs checkpoints, in the format of other transparency tools (C2SP
    /// tlog-policy)
    Keys {
        #[command(flatten)]
        roots: TrustRoots,
        /// Print the quantum-safe keys instead, as the anchor for `aegis verify --anchor`. The first time, this starts
        /// quantum-safe checkpoints, and needs an operator's token
        #[arg(long)]
        post_quantum: bool,
    },
    /// Propose a new key for a seat
    RotateKey {
        /// The seat's name, like node-2
        name: SeatName,
        #[command(flatten)]
        key: NewKey,
        #[command(flatten)]
        proposal: ChangeProposal,
    },
    /// Propose to add a seat
    Add {
        /// The seat's name, usually the name of its node
        name: SeatName,
        #[command(flatten)]
        key: NewKey,
        #[command(flatten)]
        proposal: ChangeProposal,
    },
    /// Propose to remove a seat
    Remove {
        /// The seat's name
        name: SeatName,
        #[command(flatten)]
        proposal: ChangeProposal,
    },
    /// Appoint a committee, signed by administrators: the first one of a running cluster, or a new one after so many seats
    /// are lost that nothing is certified
    Found(Box<FoundArgs>),
    /// Let a node lead the cluster again after committee members complained about it
    Trust {
        /// The node's number
        node: NodeNumber,
    },
}

pub(crate) async fn run(context: &mut Context<'_>, command: &CommitteeCommand) -> Result<(), Failure> {
    let client = context.client()?;
    match command {
        CommitteeCommand::Status => status(context, &client).await,
        CommitteeCommand::Evidence { roots } => evidence(context, &client, roots).await,
        CommitteeCommand::Keys { roots, post_quantum } => match post_quantum {
            true => print_anchor(context, &client, roots).await,
            false => keys::run(context, &client, roots).await,
        },
        CommitteeCommand::RotateKey { name, key, proposal } => {
            change::run(context, &client, (ChangeKind::Rotate, name), Some(key), proposal).await
        }
        CommitteeCommand::Add { name, key, proposal } => {
            change::run(context, &client, (ChangeKind::Add, name), Some(key), proposal).await
        }
        CommitteeCommand::Remove { name, proposal } => {
            change::run(context, &client, (ChangeKind::Remove, name), None, proposal).await
        }
        CommitteeCommand::Found(args) => founding::run(context, &client, args).await,
        CommitteeCommand::Trust { node } => trust(context, &client, *node).await,
    }
}

/// Tells every node to accept this node as a leader again. Each node keeps its own list of distrusted leaders.
async fn trust(context: &mut Context<'_>, client: &Client, node: NodeNumber) -> Result<(), Failure> {
    let (status, timeout) = (client.status().await?, Duration::from_secs(context.global.timeout));
    let relay = client.only(&status.raw.endpoint, timeout)?;
    let mut silent = Vec::new();
    for member in status.members.iter().filter(|member| member.id != node) {
        let endpoint = client.endpoint_of(&member.api_address);
        let told = if !client.has_endpoint(&endpoint) {
            relay.trust_node_on(node, member.id).await
        } else {
            client.reported(&endpoint, timeout)?.trust_node(node).await
        };
        if let Err(error) = told {
            context.console.note(format_args!("node {}: {error}", member.id));
            silent.push(member.id.to_string());
        }
    }
    if silent.is_empty() {
        return context.console.show(&json!({"node": node}), format_args!("node {node} may lead again"));
    }
    Err(Failure::say(
        Exit::Failed,
        format_args!(
            "node {} did not answer; run this command again when all nodes answer, or name it in --endpoint",
            silent.join(", ")
        ),
    ))
}

async fn status(context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
    let committee = client.committee().await?;
    if context.wants_json() {
        return context.console.json_answer(&committee.raw);
    }
    let status = client.status().await?.value;
    context.console.line(render(&committee, &status));
    Ok(())
}

/// Formats the committee's status as text.
fn render(committee: &CommitteeOverview, status: &ClusterStatus) -> String {
    let name_of = |seat: u8| {
        let member = committee.members.iter().find(|member| member.seat == seat);
        let name = member.map_or_else(String::new, |member| member.name.to_string());
        format!("{name} (seat {seat})")
    };
    let mut text = String::new();
    let mut put = |name: &str, value: &str| {
        writeln!(text, "{name:<11}{value}").expect("writing to a string cannot fail");
    };

    put(
        "committee",
        &format!(
            "epoch {}, since closing {}: {} seats, {} must sign, tolerates {} dishonest",
            committee.epoch, committee.since, committee.n, committee.quorum, committee.tolerates
        ),
    );
    if let Some(warning) = &committee.warning {
        put("WARNING", &plain(warning));
    }
    match (committee.view, committee.primary) {
        (Some(view), Some(primary)) => {
            let changing = match committee.changing_view {
                Some(true) => ", view change in progress",
                _ => "",
            };
            put("view", &format!("{view}, primary {}{changing}", name_of(primary)));
        }
        _ => put("view", "unknown, since the node that answered has no seat"),
    }
    if let Some(marks) = committee.watermarks {
        let stable =
            committee.stable_checkpoint.map_or("none yet".to_owned(), |ordinal| format!("at closing {ordinal}"));
        put("watermarks", &format!("{} to {}, stable checkpoint {stable}", marks.low, marks.high));
    }
    if let Some(through) = committee.certified_through {
        put("certified", &format!("all closings up to {through}"));
    }
    if let Some(keys) = committee.joint_keys {
        let lacking = match keys.lacking_shares {
            0 => String::new(),
            count => format!("; {count} of these lack the share of a seat"),
        };
        let signing = if keys.has_signing_key { ", 1 for signers" } else { "" };
        let (ready, in_use) = (keys.ready, keys.in_use);
        put("joint keys", &format!("{ready} ready for secret votes, {in_use} in use{signing}{lacking}"));
    }
    let asked = match committee.seat {
        Some(seat) => name_of(seat),
        None => format!("node {}, which has no seat", status.node_id),
    };
    put("seen from", &asked);
    write!(text, "\n{}", seats(committee, status)).expect("writing to a string cannot fail");
    text
}

/// Lists each seat with its progress, and with the state of the node that holds it. If one process holds all seats, as
/// in `aegis dev`, the columns about nodes are left out.
fn seats(committee: &CommitteeOverview, status: &ClusterStatus) -> TextTable {
    // If a seat's node is unknown, because it does not answer, assume the node with the seat's name.
    let is_held = |member: &Member| {
        let mut seats = committee.members.iter();
        seats.any(|seat| seat.node == Some(member.id))
    };
    let holder = |seat: &SeatStatus| {
        let mut members = status.members.iter();
        match seat.node {
            Some(node) => members.find(|member| member.id == node),
            None => members.find(|member| member.name == seat.name.as_str() && !is_held(member)),
        }
    };
    let newest = committee.members.iter().filter_map(|seat| seat.committed).max().unwrap_or(0);
    let holders: Vec<_> = committee.members.iter().map(holder).collect();
    let mut nodes = committee.members.iter().map(|seat| seat.node);
    let is_trial = committee.members.len() > 1
        && nodes.next().flatten().is_some_and(|first| nodes.all(|node| node == Some(first)));
    let on_nodes = !is_trial && holders.iter().any(Option::is_some);
    let headings = [">SEAT", "NAME", ">COMMITTED", ">LAG", "KEY"];
    let of_nodes = [">NODE", "ROLE", "STATE", ">NODE LAG"].into_iter().filter(|_| on_nodes);
    let mut table = TextTable::new(&headings.into_iter().chain(of_nodes).collect::<Vec<_>>());
    let dash = || "-".to_owned();
    let shown = |number: Option<u64>| number.map_or_else(dash, |number| number.to_string());
    for (seat, node) in committee.members.iter().zip(holders) {
        let lag = seat.committed.map(|at| newest.saturating_sub(at));
        let of_seat = [
            seat.seat.to_string(),
            seat.name.to_string(),
            shown(seat.committed),
            shown(lag),
            seat.kid.as_str().chars().take(8).collect(),
        ];
        let of_node = [
            shown(node.map(|node| node.id.0)),
            node.map_or_else(dash, Member::shown_role),
            node.map_or_else(dash, |node| node.state.to_string()),
            shown(node.and_then(|node| node.lag)),
        ];
        let of_node = of_node.iter().filter(|_| on_nodes);
        let cells = of_seat.iter().chain(of_node);
        table.row(&cells.map(|cell| cell as &dyn Display).collect::<Vec<_>>());
    }
    table
}

async fn evidence(context: &mut Context<'_>, client: &Client, roots: &TrustRoots) -> Result<(), Failure> {
    let trusted = roots.epochs()?;
    let mut checked = Vec::new();
    for piece in client.committee_evidence().await? {
        let keys = committee_of(client, trusted.as_ref(), piece.epoch).await?;
        let convicted = convicts(keys, &piece)?;
        checked.push((piece, convicted));
    }
    let shown: Vec<Value> = checked
        .iter()
        .map(|(piece, convicted)| {
            json!({
                "id": piece.id, "seat": piece.seat, "epoch": piece.epoch, "kind": piece.kind,
                "view": piece.view, "sequence": piece.sequence, "holds": convicted,
            })
        })
        .collect();
    context.console.show(&shown, render_evidence(&checked))?;
    if checked.iter().all(|(_, convicted)| *convicted) {
        return Ok(());
    }
    Err(Failure::say(Exit::Negative, "some of the node's evidence proves nothing"))
}

fn render_evidence(checked: &[(CommitteeEvidence, bool)]) -> String {
    if checked.is_empty() {
        return "no committee member is known to have contradicted itself".to_owned();
    }
    let mut table = TextTable::new(&[">EPOCH", ">SEAT", "MESSAGES", ">VIEW", ">CLOSING", "HOLDS", "EVIDENCE"]);
    for (piece, convicted) in checked {
        let view = piece.view.map_or("-".to_owned(), |view| view.to_string());
        table.row(&[
            &piece.epoch,
            &piece.seat,
            &piece.kind,
            &view,
            &piece.sequence,
            &if *convicted { "yes" } else { "NO" },
            &piece.id,
        ]);
    }
    table.to_string()
}

/// Whether a piece of evidence proves that the seat which it names contradicted itself.
fn convicts(keys: Keys, piece: &CommitteeEvidence) -> Result<bool, Failure> {
    let Ok(encoded) = STANDARD.decode(&piece.encoded) else {
        return Ok(false);
    };
    let evidence = Evidence::decode(&encoded).map_err(Failure::failed)?;
    let convicted = evidence.convicts(&Arc::new(keys));
    Ok(convicted.is_some_and(|seat| seat.0 == piece.seat))
}

#[cfg(test)]
mod tests {
    use super::*;

    const COMMITTEE: &str = r#"{"epoch": 1, "since": 6, "n": 2, "tolerates": 0, "quorum": 2,
        "warning": "one lying validator is not tolerated", "seat": 1, "view": 3, "primary": 1,
        "changing_view": true, "watermarks": {"low": 8, "high": 136}, "certified_through": 16,
        "stable_checkpoint": 8, "members": [
            {"seat": 0, "name": "node-1", "kid": "kPrK_qmxVWaYVA9wwBF6Iuo3vVzz7TxHCTwXBygrS4k",
             "public_key": {"kty": "OKP", "crv": "Ed25519",
                            "x": "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"},
             "committed": 12},
            {"seat": 1, "name": "elsewhere", "kid": "0eYf7l5XzPO1F0aWlJpZJzZmW6oHCGiZJp0uYvMZ0kE",
             "public_key": {"kty": "OKP", "crv": "Ed25519",
                            "x": "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"},
             "committed": 17}]}"#;
    const STATUS: &str = r#"{"cluster_id": "cccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc",
        "cluster_name": "demo", "incarnation": 0, "node_name": "node-2", "committed_index": 9, "free_bytes": 1,
        "node_id": 2, "role": "follower", "leader": 1, "term": 3, "last_index": 9,
        "applied_index": 9, "proposals": {}, "version": "0.1.0", "alarms": [], "committee": null,
        "members": [{"id": 1, "name": "node-1", "role": "voter", "state": "leading",
                     "peer_address": "h:8004", "api_address": "h:8003", "lag": 0}]}"#;

    #[test]
    fn the_table_of_seats_shows_their_nodes() {
        let committee = serde_json::from_str(COMMITTEE).unwrap();
        let status = serde_json::from_str(STATUS).unwrap();
        let expected = "\
committee  epoch 1, since closing 6: 2 seats, 2 must sign, tolerates 0 dishonest
WARNING    one lying validator is not tolerated
view       3, primary elsewhere (seat 1), view change in progress
watermarks 8 to 136, stable checkpoint at closing 8
certified  all closings up to 16
seen from  elsewhere (seat 1)

SEAT  NAME       COMMITTED  LAG  KEY       NODE  ROLE   STATE    NODE LAG
   0  node-1            12    5  kPrK_qmx     1  voter  leading         0
   1  elsewhere         17    0  0eYf7l5X     -  -      -               -";
        assert_eq!(render(&committee, &status), expected);

        // A node that replaced another one holds a seat with another name.
        let moved = COMMITTEE
            .replace("\"committed\": 12", "\"committed\": 12, \"node\": 5")
            .replace("\"committed\": 17", "\"committed\": 17, \"node\": 1");
        let rendered = render(&serde_json::from_str(&moved).unwrap(), &status);
        let table = "\
   0  node-1            12    5  kPrK_qmx     -  -      -               -
   1  elsewhere         17    0  0eYf7l5X     1  voter  leading         0";
        assert!(rendered.ends_with(table), "{rendered}");

        let in_process = COMMITTEE.replace("node-1", "validator-1");
        let committee = serde_json::from_str(&in_process).unwrap();
        let table = "\
SEAT  NAME         COMMITTED  LAG  KEY
   0  validator-1         12    5  kPrK_qmx
   1  elsewhere           17    0  0eYf7l5X";
        let rendered = render(&committee, &status);
        assert!(rendered.ends_with(table), "{rendered}");
    }

    #[test]
    fn evidence_that_proves_nothing_is_marked() {
        assert_eq!(render_evidence(&[]), "no committee member is known to have contradicted itself");
        let piece = CommitteeEvidence {
            id: aegis_crypto::Digest::ZERO,
            seat: 2,
            epoch: 0,
            kind: "prepare".into(),
            view: Some(1),
            sequence: 7,
            first: aegis_crypto::Digest::ZERO,
            second: aegis_crypto::Digest::ZERO,
            encoded: String::new(),
        };
        let told = render_evidence(&[(piece, false)]);
        assert!(told.contains("prepare      1        7  NO"), "{told}");
    }
}
