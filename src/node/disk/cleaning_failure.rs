//! The alarm about a cleaning that keeps failing.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_answers::Condition;
use aegis_answers::node::Alarm;
use aegis_locks::Mutex;

/// A backup or an election can delay a cleaning for some minutes.
const FAILING_MAX: Duration = Duration::from_secs(600);

/// For each kind of data whose last cleaning has failed: since when it fails, and the last error.
type Failures = BTreeMap<&'static str, (Instant, String)>;

#[derive(Clone, Default)]
pub(crate) struct CleaningFailure(Arc<Mutex<Failures>>);

impl CleaningFailure {
    pub(crate) fn record(&self, data: &'static str, error: Option<String>, now: Instant) {
        let mut failures = self.0.lock();
        let since = failures.remove(data).map_or(now, |(since, _)| since);
        failures.extend(error.map(|error| (data, (since, error))));
    }

    pub(crate) fn alarm(&self, now: Instant) -> Option<Alarm> {
        let failures = self.0.lock();
        let (data, (_, error)) = failures.iter().find(|(_, (since, _))| now.duration_since(*since) >= FAILING_MAX)?;
        let problem = format!("{data} are still in this node's files, because their removal keeps failing: {error}");
        let remedy = "remove the cause, or restart the node; it tries again by itself";
        Some(Alarm::new(Condition::CleaningFails, problem).with_remedy(remedy))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cleaning_is_named_from_ten_minutes_of_failures_until_it_works() {
        let (cleaning, began) = (CleaningFailure::default(), Instant::now());
        let after = |seconds, error: Option<&str>| {
            let now = began + Duration::from_secs(seconds);
            cleaning.record("texts", error.map(str::to_owned), now);
            cleaning.record("shares", None, now);
            cleaning.alarm(now).map(|alarm| alarm.detail)
        };
        assert_eq!((after(0, Some("first")), after(599, Some("second"))), (None, None));
        assert!(after(600, Some("third")).unwrap().contains("third"));
        assert_eq!((after(610, None), after(620, Some("fourth"))), (None, None));
    }
}
