//! Keeps the last log lines in memory, for operators who ask a running node.
//!
//! Readers leave no state here but the time of their last request. So one that is slow loses lines, and one that is gone
//! costs nothing.

use std::collections::VecDeque;
use std::sync::LazyLock;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use aegis_answers::cluster::{LogLevel, NodeLog, NodeLogLine};
use aegis_locks::Mutex;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

/// The most memory that the lines use.
pub(super) const BYTES_MAX: usize = 512 << 10;
/// A request for debug lines makes the node keep them for this long.
const DEBUG_LASTS: Duration = Duration::from_secs(5);

pub(crate) static RECENT_LINES: LazyLock<RecentLines> = LazyLock::new(RecentLines::new);

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct LogQuery {
    pub(crate) level: LogLevel,
    /// The number of the first line; `None` stands for the next one.
    pub(crate) from: Option<u64>,
}

pub(crate) struct RecentLines {
    kept: Mutex<KeptLines>,
    /// Spares each debug line the lock while nobody reads.
    may_want_debug: AtomicBool,
}

struct KeptLines {
    lines: VecDeque<NodeLogLine>,
    bytes: usize,
    /// The number of the first line. It begins with the time of the start, so that a reader notices a restart.
    first: u64,
    debug_asked_at: Option<Instant>,
}

fn size_of_line(line: &NodeLogLine) -> usize {
    size_of::<NodeLogLine>() + line.text.len()
}

impl RecentLines {
    fn new() -> Self {
        let first = Timestamp::now().as_microsecond().unsigned_abs();
        let kept = KeptLines { lines: VecDeque::new(), bytes: 0, first, debug_asked_at: None };
        Self { kept: Mutex::new(kept), may_want_debug: AtomicBool::new(false) }
    }

    pub(super) fn wants_debug(&self) -> bool {
        self.may_want_debug.load(Ordering::Relaxed) && {
            let kept = self.kept.lock();
            let is_wanted = kept.debug_asked_at.is_some_and(|at| at.elapsed() < DEBUG_LASTS);
            self.may_want_debug.store(is_wanted, Ordering::Relaxed);
            is_wanted
        }
    }

    pub(super) fn add(&self, level: LogLevel, line: &[u8]) {
        let text = String::from_utf8_lossy(line.trim_ascii_end()).into_owned();
        let line = NodeLogLine { time: Timestamp::now(), level, text };
        let mut kept = self.kept.lock();
        kept.bytes += size_of_line(&line);
        kept.lines.push_back(line);
        while kept.bytes > BYTES_MAX
            && let Some(oldest) = kept.lines.pop_front()
        {
            kept.bytes -= size_of_line(&oldest);
            kept.first += 1;
        }
    }

    pub(crate) fn read(&self, LogQuery { level, from }: LogQuery) -> NodeLog {
        let mut kept = self.kept.lock();
        if level == LogLevel::Debug {
            kept.debug_asked_at = Some(Instant::now());
            self.may_want_debug.store(true, Ordering::Relaxed);
        }
        let next = kept.first + u64::try_from(kept.lines.len()).unwrap_or(u64::MAX);
        let from = from.unwrap_or(next);
        let wanted = (kept.first..).zip(&kept.lines).filter(|(number, line)| *number >= from && line.level <= level);
        NodeLog { lines: wanted.map(|(_, line)| line.clone()).collect(), next, is_cut: (1..kept.first).contains(&from) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(recent: &RecentLines, level: LogLevel, from: Option<u64>) -> (Vec<String>, u64, bool) {
        let log = recent.read(LogQuery { level, from });
        (log.lines.into_iter().map(|line| line.text).collect(), log.next, log.is_cut)
    }

    #[test]
    fn a_reader_gets_each_later_line_of_its_level_once() {
        let recent = RecentLines::new();
        recent.add(LogLevel::Error, b"old\n");
        let (none, next, _) = read(&recent, LogLevel::Warn, None);
        assert!(none.is_empty() && !recent.wants_debug());
        recent.add(LogLevel::Info, b"request\n");
        recent.add(LogLevel::Warn, b"slow\n");
        assert_eq!(read(&recent, LogLevel::Warn, Some(next)), (vec!["slow".to_owned()], next + 2, false));
        assert_eq!(read(&recent, LogLevel::Debug, Some(0)).0, ["old", "request", "slow"]);
        assert!(recent.wants_debug());
        recent.kept.lock().debug_asked_at = Instant::now().checked_sub(DEBUG_LASTS);
        assert!(!recent.wants_debug());
    }

    #[test]
    fn a_slow_reader_learns_that_it_has_lost_lines() {
        let recent = RecentLines::new();
        let (_, next, _) = read(&recent, LogLevel::Info, None);
        for _ in 0..1_000 {
            recent.add(LogLevel::Info, &[b'x'; 1_000]);
        }
        let (lines, _, is_cut) = read(&recent, LogLevel::Info, Some(next));
        assert!(is_cut && (400..=BYTES_MAX / 1_000).contains(&lines.len()), "{}", lines.len());
        assert!(!read(&recent, LogLevel::Info, Some(0)).2);
    }
}
