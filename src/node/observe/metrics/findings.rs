//! Shows the findings of the diagnosis as a metric.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use aegis_answers::Condition;
use aegis_api::Backend;
use aegis_api::metrics::FINDING;
use aegis_raft::RaftNode;
use tokio::time::sleep;

use super::values::flag;
use crate::observe::targets;

/// A provisional finding that lasts this long is real.
const INTERVAL: Duration = Duration::from_secs(15);

pub(crate) async fn watch_findings(raft: Arc<RaftNode>, backend: Arc<dyn Backend>) {
    let (mut ever, mut before) = (BTreeSet::new(), BTreeSet::new());
    loop {
        sleep(INTERVAL).await;
        // An examination costs every node some work, so followers leave it to their leader.
        let is_turn = raft.is_leader() || raft.status().leaderless.is_some();
        let found = if is_turn { problems(&*backend).await } else { Vec::new() };
        ever.extend(found.iter().map(|(condition, _)| *condition));
        for condition in &ever {
            let is_found = |is_provisional| found.contains(&(*condition, is_provisional));
            let is_certain = is_found(false) || (is_found(true) && before.contains(condition));
            FINDING.with([("code", condition.code())]).set(flag(is_certain));
        }
        before = found.into_iter().map(|(condition, _)| condition).collect();
    }
}

/// Returns the condition of each problem, and whether it is provisional.
async fn problems(backend: &dyn Backend) -> Vec<(Condition, bool)> {
    match aegis_api::examine(backend).await {
        Ok(examined) => {
            let diagnosis = examined.diagnose();
            // Another node can send any text as a code, which must not become a label.
            let problems = diagnosis.problems();
            problems.map(|it| (it.code.known().unwrap_or(Condition::NotExamined), it.is_provisional)).collect()
        }
        Err(problem) => {
            tracing::warn!(target: targets::SAMPLES, ?problem, "cannot examine the cluster");
            vec![(Condition::NotExamined, false)]
        }
    }
}
