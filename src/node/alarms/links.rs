//! The alarms about the links to other nodes.

use std::time::Duration;

use aegis_answers::Condition;
use aegis_answers::node::Alarm;
use aegis_peers::{LinkError, Peers};

/// The largest value that the configuration accepts.
const DEADLINE_MAX: Duration = Duration::from_secs(60);
/// The name of a container is unknown for some seconds while it restarts.
const UNRESOLVED_MAX: Duration = Duration::from_secs(10);

pub(super) fn alarm(missed_deadline: Duration) -> Alarm {
    let problem = format!(
        "a write took longer than {} ms, because the link to another node was full",
        missed_deadline.as_millis()
    );
    let remedy = format!(
        "send smaller batches, or set `raft.submit_deadline_ms` to {} on all nodes, and restart them one by one",
        (5 * missed_deadline).min(DEADLINE_MAX).as_millis()
    );
    Alarm::new(Condition::LinkFull, problem).with_remedy(remedy)
}

/// Names the peers that this node cannot call, because it does not know the address behind their names.
pub(super) fn unresolved_names(peers: &Peers) -> impl Iterator<Item = Alarm> {
    peers.nodes().into_iter().filter_map(|node| {
        let link = peers.status(node)?.control;
        let is_down = !link.connected && link.since.elapsed() > UNRESOLVED_MAX;
        let error = link.last_error.filter(|error| is_down && matches!(**error, LinkError::Resolve { .. }))?;
        let problem = format!("node {node} cannot be called: {:#}", anyhow::Error::new(error));
        let remedy = "check the name servers of this machine, and whether they know the name";
        Some(Alarm::new(Condition::NameUnresolved, problem).with_remedy(remedy))
    })
}
