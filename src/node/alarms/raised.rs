//! Remembers since when each alarm has been raised.

use std::collections::BTreeMap;

use aegis_answers::node::Alarm;
use aegis_answers::{Condition, Extensible};
use jiff::{SignedDuration, Timestamp, Unit};

/// Since when each alarm has been raised, by its code.
#[derive(Default)]
pub(super) struct RaisedAlarms(BTreeMap<Extensible<Condition>, Timestamp>);

impl RaisedAlarms {
    /// Sets the times of the alarms that are raised now. `ahead_ms` is the error of this node's clock.
    pub(super) fn date(&mut self, alarms: &mut [Alarm], ahead_ms: i64) {
        let now = Timestamp::now();
        let now = now.checked_sub(SignedDuration::from_millis(ahead_ms)).unwrap_or(now);
        let now = now.round(Unit::Second).unwrap_or(now);
        self.0.retain(|code, _| alarms.iter().any(|alarm| alarm.code == *code));
        for alarm in alarms {
            let since = self.0.entry(alarm.code.clone()).or_insert(now);
            alarm.since = Some(*since);
        }
    }
}
