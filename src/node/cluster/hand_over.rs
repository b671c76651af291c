//! Hands leadership over when the leader's disk is nearly full, has stalled or has lost files.
//!
//! Such a leader finishes no writes, although the other nodes could. They start no election, because its heartbeats do
//! not need the disk.

use std::sync::Arc;
use std::time::Duration;

use aegis_raft::{RaftMemberRole, RaftMemberState, RaftNode};
use aegis_storage::Store;
use tokio::time::{MissedTickBehavior, interval};

use super::reports::PeerReports;
use crate::observe::targets;

/// The interval at which a leader checks its disk.
const CHECK_INTERVAL: Duration = Duration::from_millis(250);
/// The timeout of a leadership transfer.
const HAND_OVER_DEADLINE: Duration = Duration::from_secs(2);

/// Hands leadership to a voter with enough free disk space whenever this node leads and its own disk is unusable.
pub(crate) async fn hand_over_when_disk_is_unusable(raft: Arc<RaftNode>, reports: Arc<PeerReports>, store: Store) {
    let mut ticks = interval(CHECK_INTERVAL);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        ticks.tick().await;
        raft.leads(true).await;
        let reason = match raft.disk_stall() {
            _ if store.lost_file().is_some() => "files of the data folder are lost",
            Some(_) => "the disk has stalled",
            None if store.is_low_on_space() => "the disk is nearly full",
            None => continue,
        };
        reports.ask_all().await;
        let successors = raft.members().into_iter().filter(|member| {
            member.role == RaftMemberRole::Voter
                && member.state == RaftMemberState::Following
                && !reports.lacks_space(member.id)
        });
        for successor in successors {
            match raft.transfer_leader(successor.id, HAND_OVER_DEADLINE).await {
                Ok(()) => {
                    tracing::warn!(
                        target: targets::HAND_OVER,
                        to = successor.id.get(),
                        reason,
                        "handed leadership to another node"
                    );
                    break;
                }
                Err(error) => {
                    tracing::warn!(
                        target: targets::HAND_OVER, %error, reason,
                        "tried to hand leadership over, but saw no new leader"
                    )
                }
            }
        }
    }
}
