//! Compares this node's clock with its peers' clocks, even if this node does not lead.
//!
//! A node with a wrong clock refuses its leader's timestamps, and must not lead itself. So every node logs a warning
//! when its clock is wrong.

use std::sync::Arc;
use std::time::Duration;

use aegis_peers::Peers;
use futures::future::join_all;
use openraft::async_runtime::watch::WatchReceiver as _;
use tokio::time::{MissedTickBehavior, interval, timeout};
use tokio_util::sync::CancellationToken;

use crate::apply::state::Core;
use crate::clock::check::ClockOffsets;
use crate::types::{Metrics, RawId, node_id};
use crate::wire::{self, AskClock, CLOCK, ClockAnswer};

const LOG_TARGET: &str = "aegis_raft::clock_watch";

/// The interval at which a node asks its peers for their time. It is so short that a lost answer does not matter.
const QUERY_INTERVAL: Duration = Duration::from_secs(3);
/// The longest wait for a peer's answer. It is short, because a delayed answer makes the peer's clock look slow.
const QUERY_TIMEOUT: Duration = Duration::from_secs(1);

/// Asks the other members for their time. Logs when this node's clock becomes wrong, and when it is right again.
pub(crate) struct ClockWatch {
    pub(crate) core: Core,
    pub(crate) peers: Peers,
    pub(crate) offsets: Arc<ClockOffsets>,
    pub(crate) tolerance: Duration,
}

impl ClockWatch {
    pub(crate) async fn run(self, stop: CancellationToken) {
        let mut ticks = interval(QUERY_INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut was_wrong = false;
        loop {
            tokio::select! {
                _ = ticks.tick() => {}
                () = stop.cancelled() => return,
            }
            let others = others(&self.core.metrics().borrow_watched());
            join_all(others.iter().map(|peer| self.query(*peer))).await;
            let Some(error) = self.offsets.compare(others, self.tolerance) else {
                continue;
            };
            let is_wrong = !error.is_tolerated;
            match (was_wrong, is_wrong) {
                (false, true) => {
                    tracing::error!(target: LOG_TARGET, tolerance = ?self.tolerance, "{error}")
                }
                (true, false) => {
                    tracing::info!(target: LOG_TARGET, "this node's clock agrees with the other nodes again")
                }
                _ => {}
            }
            was_wrong = is_wrong;
        }
    }

    async fn query(&self, peer: RawId) {
        let request = wire::encode(&AskClock::V1);
        let answer = self.peers.call(node_id(peer), CLOCK, request, QUERY_TIMEOUT);
        // The comparison ignores peers that do not answer.
        if let Ok(Ok(answer)) = timeout(QUERY_TIMEOUT, answer).await
            && let Ok(ClockAnswer::V1 { clock_ms }) = wire::decode(&answer)
        {
            self.offsets.record_clock(peer, clock_ms);
        }
    }
}

/// The members of the cluster besides this node.
pub(crate) fn others(metrics: &Metrics) -> Vec<RawId> {
    let members = metrics.membership_config.membership().nodes();
    let ids = members.map(|(id, _)| *id);
    ids.filter(|id| *id != metrics.id).collect()
}
