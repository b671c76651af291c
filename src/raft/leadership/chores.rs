//! A leader's regular chores: it checks whether another node should lead, and finishes interrupted changes of the
//! membership.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use openraft::async_runtime::watch::WatchReceiver as _;
use openraft::errors::Fatal;
use tokio::time::{MissedTickBehavior, interval};
use tokio_util::sync::CancellationToken;

use crate::apply::state::Core;
use crate::clock::check::ClockOffsets;
use crate::clock::watch::others;
use crate::leadership::joint::finish_joint;
use crate::leadership::reach::LeaderReach;
use crate::leadership::succession::Succession;
use crate::members::other_voters;
use crate::settings::RaftSettings;
use crate::types::{Metrics, Types};

const CHORES_INTERVAL: Duration = Duration::from_secs(1);
/// Operators filter by this target, so it does not follow the module's path.
const LOG_TARGET: &str = "aegis_raft::node";

pub(crate) struct LeaderChores {
    pub(crate) core: Core,
    pub(crate) offsets: Arc<ClockOffsets>,
    pub(crate) succession: Succession,
    pub(crate) reach: LeaderReach,
    pub(crate) settings: RaftSettings,
}

impl LeaderChores {
    /// Runs until `stop` is cancelled or the core stops.
    pub(crate) async fn run(self, stop: CancellationToken) {
        if let Some(Err(fatal)) = stop.run_until_cancelled(self.repeat()).await {
            tracing::debug!(target: LOG_TARGET, %fatal, "the chores end with the Raft core");
        }
    }

    async fn repeat(&self) -> Result<Infallible, Fatal<Types>> {
        let mut ticks = interval(CHORES_INTERVAL);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            ticks.tick().await;
            self.end_failed_transfer().await?;
            self.check_clock().await?;
            self.check_reach().await?;
            finish_joint(&self.core).await;
        }
    }

    /// Returns the metrics if this node leads, and has not begun a transfer.
    fn leading(&self) -> Option<Metrics> {
        let metrics = self.core.metrics();
        let metrics = metrics.borrow_watched();
        let leads =
            metrics.current_leader == Some(metrics.id) && self.succession.transfer_age(metrics.current_term).is_none();
        leads.then(|| metrics.clone())
    }

    async fn end_failed_transfer(&self) -> Result<(), Fatal<Types>> {
        let term = self.core.metrics().borrow_watched().current_term;
        let age = self.succession.transfer_age(term);
        if age.is_some_and(|age| age > self.succession.transfer_timeout()) {
            tracing::warn!(
                target: LOG_TARGET, term,
                "no new leader has contacted this node after a transfer: starting a new term"
            );
            self.succession.resign(term).await?;
        }
        Ok(())
    }

    /// Ends the leadership if this node's clock differs from the clocks of most other nodes. Also ends it if this clock
    /// was wrong earlier and other nodes refuse the timestamps of that time. In a later term they accept such an entry
    /// if the cluster cannot do without it.
    async fn check_clock(&self) -> Result<(), Fatal<Types>> {
        let Some(metrics) = self.leading() else {
            return Ok(());
        };
        let (term, tolerance) = (metrics.current_term, self.settings.clock_tolerance);
        // If only one other voter answers, the learners show which of the two clocks is wrong.
        let median = self.offsets.median(other_voters(&metrics));
        let median = median.or_else(|| self.offsets.median(others(&metrics))).unwrap_or(0);
        let off = Duration::from_millis(median.unsigned_abs());
        let refused = others(&metrics).into_iter().filter_map(|member| self.offsets.refused_by(member, term)).max();
        let was_off = refused.unwrap_or_default();
        if off.max(was_off) <= tolerance {
            return Ok(());
        }
        let log = |step| {
            tracing::error!(
                target: LOG_TARGET, ?off, ?was_off, ?tolerance,
                "this node's clock is wrong, or was until recently: {step}"
            );
        };
        // The new leader should be the voter whose clock is closest to the median.
        let successors = self.succession.successors(&metrics).into_iter();
        let nearest =
            successors.filter_map(|voter| Some((self.offsets.offset_of(voter)?.abs_diff(median), voter))).min();
        // If a new term has not helped, the voter that refuses may reach voters that this node does not.
        let may_be_replaced =
            self.succession.can_others_elect(&metrics) || (was_off > tolerance && self.succession.has_just_resigned());
        if let Some((_, to)) = nearest {
            log("handing leadership over");
            self.succession.transfer(term, to).await
        } else if refused.is_some() && may_be_replaced {
            log("leaving the next election to the other voters");
            self.succession.give_way(term).await
        } else if was_off > tolerance {
            log("starting a new term");
            self.succession.resign(term).await
        } else {
            Ok(())
        }
    }

    /// Transfers leadership if no other voter can call this node.
    async fn check_reach(&self) -> Result<(), Fatal<Types>> {
        let Some(metrics) = self.leading() else {
            return Ok(());
        };
        let others = other_voters(&metrics);
        let better = self.reach.better_leaders(metrics.id, &others).await;
        if better.is_empty() {
            return Ok(());
        }
        // The questions may have taken a second, so the first metrics are out of date.
        let Some(metrics) = self.leading() else {
            return Ok(());
        };
        let mut successors = self.succession.successors(&metrics).into_iter();
        let Some(to) = successors.find(|voter| better.contains(voter)) else {
            return Ok(());
        };
        tracing::error!(
            target: LOG_TARGET, to,
            "no other voter can call this node: handing leadership over"
        );
        self.succession.transfer(metrics.current_term, to).await
    }
}
