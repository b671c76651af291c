//! Logs what the autopilot plans for each dead voting node, whenever the plan changes.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use aegis_answers::cluster::ReplacementObstacle;
use aegis_config::AutopilotConfig;
use aegis_peers::NodeId;

use super::plan::{DeadVoter, Observations};
use crate::observe::targets;

/// A shorter silence is not logged, unless the waiting time is even shorter. A restart takes less.
const SILENCE_MIN: Duration = Duration::from_secs(10);

#[derive(Clone, Copy, PartialEq, Eq)]
enum PlanStep {
    Waiting(NodeId),
    Due(NodeId),
    Blocked(ReplacementObstacle),
}

/// The last step that was logged for each dead voting node.
#[derive(Default)]
pub(super) struct StepLog(BTreeMap<NodeId, PlanStep>);

impl StepLog {
    pub(super) fn update(&mut self, seen: &Observations, config: &AutopilotConfig, now: Instant) {
        let wait = Duration::from_secs(config.wait_s);
        let (dead, members) = (seen.dead_voters(wait, now), seen.members());
        for member in members.iter().filter(|member| member.answers) {
            if self.0.remove(&member.id).is_some() {
                tracing::info!(
                    target: targets::AUTOPILOT_STEPS, node = member.id.get(),
                    "autopilot: the node answers again"
                );
            }
        }
        let silence_min = SILENCE_MIN.min(wait);
        for dead in dead.iter().filter(|dead| dead.silent_for >= silence_min) {
            let step = match dead.replacement {
                Ok((by, Duration::ZERO)) => PlanStep::Due(by),
                Ok((by, _)) => PlanStep::Waiting(by),
                Err(obstacle) => PlanStep::Blocked(obstacle),
            };
            if self.0.insert(dead.id, step) != Some(step) {
                log(dead, config);
            }
        }
    }
}

fn log(dead: &DeadVoter, config: &AutopilotConfig) {
    let (node, silent_s) = (dead.id.get(), dead.silent_for.as_secs());
    match dead.replacement {
        Ok((by, Duration::ZERO)) if config.replace => tracing::warn!(
            target: targets::AUTOPILOT_STEPS,
            node,
            by = by.get(),
            silent_s,
            "autopilot: replacing a voting node that did not answer during the whole waiting time"
        ),
        Ok((by, Duration::ZERO)) => tracing::warn!(
            target: targets::AUTOPILOT_STEPS,
            node,
            by = by.get(),
            silent_s,
            "autopilot: would replace a voting node now, but `autopilot.replace` is false"
        ),
        Ok((by, due_in)) => tracing::warn!(
            target: targets::AUTOPILOT_STEPS,
            node,
            by = by.get(),
            silent_s,
            due_in_s = due_in.as_secs(),
            "autopilot: a voting node does not answer; a standby is ready to replace it"
        ),
        Err(reason) => tracing::warn!(
            target: targets::AUTOPILOT_STEPS,
            node,
            silent_s,
            %reason,
            "autopilot: a voting node does not answer, and cannot be replaced"
        ),
    }
}
