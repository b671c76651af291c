//! Refuses requests for which the cluster's level is too low.

use std::time::Duration;

use aegis_answers::node::Alarm;
use aegis_answers::{Condition, RemedyCommand};
use aegis_ledger::{Level, ProblemCode, query};

use super::Service;
use crate::backend::Consistency;
use crate::problem::Problem;

/// A leader of this version raises the level within a moment.
const RAISE_RETRY: Duration = Duration::from_secs(1);

/// Says why a node at this level serves no clients. Returns `None` if it does.
pub fn level_alarm(level: Level) -> Option<Alarm> {
    let (oldest, release, raise) =
        (Level::OLDEST_SERVED, RemedyCommand::ReleaseLevel, RemedyCommand::RaiseLevel { without: &[] });
    (!level.is_served()).then(|| {
        let problem =
            format!("the cluster is at level {level}, and this version serves clients only from level {oldest} on");
        let remedy = format!(
            "if the leader runs an earlier version, run {release}, and then {raise} until the level is {oldest}"
        );
        Alarm::new(Condition::LevelNotServed, problem).with_remedy(remedy)
    })
}

impl Service {
    /// Fails unless this version serves the cluster's level.
    pub(crate) async fn check_is_served(&self) -> Result<(), Problem> {
        match level_alarm(self.level_for(Level::OLDEST_SERVED).await?) {
            Some(alarm) => Err(Problem::new(ProblemCode::LevelNotServed, alarm.detail).retry_after(RAISE_RETRY)),
            None => Ok(()),
        }
    }

    /// Fails if the cluster may still have nodes that cannot read a command of the level `needed`.
    pub(super) async fn check_level(&self, needed: Level) -> Result<(), Problem> {
        let level = self.level_for(needed).await?;
        if level.reaches(needed) {
            return Ok(());
        }
        let raise = RemedyCommand::RaiseLevel { without: &[] };
        let detail = format!(
            "this needs level {needed}, but the cluster is at level {level}, so some nodes may have a version that cannot \
             read this. Upgrade all nodes, then run {raise}"
        );
        Err(Problem::new(ProblemCode::LevelTooLow, detail))
    }

    /// Returns the cluster's level. It never falls, so the leader is asked only if this node has not reached `needed`.
    async fn level_for(&self, needed: Level) -> Result<Level, Problem> {
        let own = self.backend.level();
        if own.reaches(needed) {
            return Ok(own);
        }
        let view = self.backend.view(Consistency::Linearizable).await?;
        Ok(query::core(&*view.archive)?.level)
    }
}
