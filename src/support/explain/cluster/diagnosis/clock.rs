//! Compares the nodes' clocks with this machine's. The nodes cannot notice an error that all of them have.

use aegis_answers::Condition;
use aegis_answers::Time;
use jiff::SignedDuration;

use super::{Examination, Finding};

/// Nodes refuse statements that were signed on a machine whose clock differs by this much.
const DIFFERENCE_MIN: SignedDuration = SignedDuration::from_mins(1);

/// Returns how far most nodes' clocks are ahead of this machine's, or zero if the difference is harmless.
pub(super) fn nodes_ahead(examined: &Examination) -> SignedDuration {
    let mut times: Vec<_> = examined.nodes.iter().filter_map(|node| node.time).collect();
    times.sort_unstable();
    // If no node has reported its time, it is at least that of the last write, unless an alarm says otherwise.
    let mut alarms = examined.nodes.iter().flat_map(|node| &node.alarms);
    let was_corrected = alarms.any(|alarm| alarm.code == Condition::LedgerTimeAhead);
    let written = examined.status.ledger_time.map(Time::timestamp);
    let written = written.filter(|time| *time > examined.now && !was_corrected);
    let time = times.get(times.len() / 2).copied().or(written);
    let ahead = time.map(|time| time.duration_since(examined.now)).filter(|ahead| ahead.abs() >= DIFFERENCE_MIN);
    ahead.unwrap_or_default()
}

pub(super) fn finding(ahead: SignedDuration) -> Option<Finding> {
    let seconds = ahead.as_secs_f64().abs();
    let amount = match seconds {
        ..120.0 => format!("{seconds:.0} seconds"),
        ..7_200.0 => format!("{:.0} minutes", seconds / 60.0),
        ..172_800.0 => format!("{:.0} hours", seconds / 3_600.0),
        _ => format!("{:.0} days", seconds / super::DAY_S),
    };
    let direction = if ahead.is_negative() { "behind" } else { "ahead of" };
    (!ahead.is_zero()).then(|| {
        Finding::new(
            Condition::ClocksDiffer,
            format!("the nodes' clocks are {amount} {direction} this machine's"),
            "find out which clocks are wrong, and synchronise them with NTP; see \"Wrong clocks\" in \
             docs/operations/problems.md",
        )
    })
}
