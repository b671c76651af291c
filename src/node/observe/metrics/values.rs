//! Converts numbers, flags and times to the values of metrics.

use std::time::{SystemTime, UNIX_EPOCH};

use aegis_api::metrics as catalogue;

/// A whole number as a metric's value. Beyond 2^53 the last digits are lost, which no
/// graph shows.
#[expect(clippy::cast_precision_loss, reason = "a metric is a float")]
pub(crate) const fn value(number: u64) -> f64 {
    number as f64
}

pub(crate) fn count(items: usize) -> f64 {
    value(u64::try_from(items).unwrap_or(u64::MAX))
}

pub(crate) const fn flag(on: bool) -> f64 {
    if on { 1.0 } else { 0.0 }
}

pub(crate) fn set_time(gauge: &catalogue::Gauge, at: SystemTime) {
    let since_epoch = at.duration_since(UNIX_EPOCH).unwrap_or_default();
    gauge.with([]).set(since_epoch.as_secs_f64());
}
