//! Finishes a membership change whose leader has failed.

use std::collections::BTreeSet;

use openraft::ChangeMembers;
use openraft::async_runtime::watch::WatchReceiver as _;

use crate::apply::state::Core;

/// Operators filter by this target, like all other lines about membership changes.
const LOG_TARGET: &str = "aegis_raft::change";

/// Finishes a membership change that an earlier leader left incomplete: replaces a committed joint membership with its
/// final membership.
pub(crate) async fn finish_joint(core: &Core) {
    let metrics = core.metrics().borrow_watched().clone();
    let effective = &metrics.membership_config;
    let is_joint = effective.membership().get_joint_config().len() > 1;
    let is_committed = metrics.committed_membership_config.log_id() == effective.log_id();
    // If this leader itself began the change, openraft finishes it.
    let is_inherited = effective.log_id().is_some_and(|at| at.leader_id.term < metrics.current_term);
    let leads = metrics.current_leader == Some(metrics.id);
    if leads && is_joint && is_committed && is_inherited {
        tracing::info!(target: LOG_TARGET, "finishing a membership change that an earlier leader began");
        // Only `replace_voter` keeps the number of voters, and the replaced voter stays in the cluster.
        let voters: Vec<_> = effective.membership().get_joint_config().iter().collect();
        let is_replacement = voters.windows(2).all(|pair| matches!(pair, [a, b] if a.len() == b.len()));
        if let Err(error) = core.change_membership(ChangeMembers::AddVoterIds(BTreeSet::new()), is_replacement).await {
            tracing::warn!(target: LOG_TARGET, %error, "could not finish a membership change; will retry");
        }
    }
}
