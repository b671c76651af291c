//! The alarm for links that carry less than the clients send.

use std::time::Duration;

use aegis_answers::node::Alarm;

/// The largest value that the configuration accepts.
const DEADLINE_MAX: Duration = Duration::from_secs(60);

pub(super) fn alarm(missed_deadline: Duration) -> Alarm {
    let problem = format!(
        "a write took longer than {} ms, because the link to another node was full",
        missed_deadline.as_millis()
    );
    let remedy = format!(
        "send smaller batches, or set `raft.submit_deadline_ms` to {} on all nodes, and restart them one by one",
        (5 * missed_deadline).min(DEADLINE_MAX).as_millis()
    );
    Alarm::new("link_full", problem).with_remedy(remedy)
}
