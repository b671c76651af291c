//! The events of a run, one per line.

use std::fmt::{Display, Write as _};
use std::time::Duration;

const LAST_LINES: usize = 40;

#[derive(Default)]
pub struct Trace(String);

impl Trace {
    pub fn add(&mut self, now: Duration, who: &str, event: impl Display) {
        let (seconds, microseconds) = (now.as_secs(), now.subsec_micros());
        writeln!(self.0, "{seconds:>4}.{microseconds:06} {who:<8} {event}").unwrap();
    }

    pub fn text(&self) -> &str {
        &self.0
    }

    pub fn last_lines(&self) -> &str {
        let start = self.0.rmatch_indices('\n').nth(LAST_LINES);
        &self.0[start.map_or(0, |(place, _)| place + 1)..]
    }
}
