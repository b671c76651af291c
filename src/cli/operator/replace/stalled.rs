//! Finds out why a replacement makes no progress.

use aegis_answers::Condition;
use aegis_answers::cluster::{Member, NodeNumber};
use aegis_answers::node::ClusterStatus;
use aegis_client::Client;
use aegis_client::readings::PATIENCE;

use super::Task;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

/// Returns true if a node with this alarm cannot catch up without an operator's help.
fn is_blocking(alarm: Condition) -> bool {
    Condition::SNAPSHOT_REFUSALS.contains(&alarm) || matches!(alarm, Condition::LowSpace | Condition::HistoryForked)
}

/// Fails with the reason why a step has lasted as long as `--timeout`. Only prints a note if the new node may be receiving
/// a snapshot, since its lag stays the same meanwhile.
pub(super) async fn explain(
    context: &mut Context<'_>,
    client: &Client,
    cluster: &ClusterStatus,
    new: NodeNumber,
    step: &Task,
) -> Result<(), Failure> {
    let seconds = context.global.timeout;
    let fail = |what: String| {
        let advice = "run this command again when that is corrected; it continues where it has stopped";
        Err(Failure::say(Exit::Unreachable, plain(&what)).advise(advice))
    };
    let (Task::CatchUp(lag), Some(member)) = (step, cluster.member(new)) else {
        return fail(format!(
            "the cluster has put off the next change for {seconds} s: a node does not answer, lags, or is being changed"
        ));
    };
    let node = client.reported(&client.endpoint_of(&member.api_address), PATIENCE)?;
    let own = node.status().await.map(|answer| answer.value);
    if lag.is_none() {
        let reason = match own {
            Ok(own) => why_silent(cluster, member, &own),
            Err(error) if error.refusal() == Some("unauthenticated") => format!(
                "it runs, and its log says why. It may be made for another incarnation than {}, or its port for nodes may be blocked",
                cluster.incarnation
            ),
            Err(error) => {
                format!("is it running? Its API does not answer this machine either: {error}")
            }
        };
        return fail(format!("node {new} has not answered the leader for {seconds} s: {reason}"));
    }
    // Without these readings, only the alarms in the two statuses are known.
    let readings = client.readings().await.map(|it| it.value.nodes).unwrap_or_default();
    let of = |id: Option<NodeNumber>| {
        readings.iter().filter(move |it| Some(NodeNumber(it.id)) == id).flat_map(|it| &it.alarms)
    };
    let alarms = own.iter().flat_map(|own| &own.alarms).chain(of(Some(new)));
    let mut alarms = alarms.filter(|alarm| alarm.code.known().is_some_and(is_blocking));
    let of_leader = cluster.alarms.iter().chain(of(cluster.leader)).find(|it| it.code == Condition::SnapshotNotWritten);
    match alarms.next().or(of_leader) {
        Some(alarm) => fail(format!("node {new} cannot catch up: {}", alarm.detail)),
        None => {
            context
                .console
                .note(format_args!("Node {new} answers, but has not caught up yet. It may be receiving a snapshot."));
            Ok(())
        }
    }
}

fn why_silent(cluster: &ClusterStatus, member: &Member, own: &ClusterStatus) -> String {
    if own.cluster_id != cluster.cluster_id {
        format!("a node of the cluster {} answers at {}", own.cluster_id, member.api_address)
    } else if own.node_id != member.id {
        format!("node {} answers at {}; stop it", own.node_id, member.api_address)
    } else if own.incarnation != cluster.incarnation {
        format!(
            "it was made for incarnation {}, but the cluster has incarnation {}; remove it, and create another node \
             with `aegis init --add-node`",
            own.incarnation, cluster.incarnation
        )
    } else {
        format!(
            "it runs, but the leader gets no connection to {}; check the firewall, and look for errors about \
             certificates in its log",
            member.peer_address
        )
    }
}
