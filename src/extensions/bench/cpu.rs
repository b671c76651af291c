//! Reads the CPU time of processes from `/proc`.

use std::collections::BTreeMap;
use std::fs;
use std::time::Duration;

use aegis_client::ClientError;
use rustix::param::clock_ticks_per_second;

use super::us;
use crate::error::BenchError;

/// The CPU time that each process has used since its start. The key 0 is this process.
pub(crate) struct CpuTimes(BTreeMap<u32, Duration>);

impl CpuTimes {
    pub(crate) fn read(pids: &[u32]) -> Result<Self, BenchError> {
        let own = (0, "/proc/self/stat".to_owned());
        std::iter::once(own)
            .chain(pids.iter().map(|pid| (*pid, format!("/proc/{pid}/stat"))))
            .map(|(pid, path)| {
                let stat = fs::read_to_string(&path).map_err(ClientError::context(format!("cannot read {path}")))?;
                let ticks = ticks(&stat).ok_or_else(|| {
                    BenchError::Unexpected(format!("{path} does not have the format that proc(5) describes"))
                })?;
                Ok((pid, duration(ticks)))
            })
            .collect::<Result<_, BenchError>>()
            .map(Self)
    }

    /// The CPU time that was used since an earlier reading.
    pub(crate) fn since(&self, earlier: &Self) -> BTreeMap<u32, Duration> {
        let used = self.0.iter().map(|(pid, now)| {
            let before = earlier.0.get(pid).copied().unwrap_or_default();
            (*pid, now.saturating_sub(before))
        });
        used.collect()
    }

    /// The CPU time of all other processes since this reading, in microseconds.
    pub(crate) fn used_by_others(&self) -> Result<u64, BenchError> {
        let pids: Vec<u32> = self.0.keys().copied().filter(|pid| *pid != 0).collect();
        let used = Self::read(&pids)?.since(self);
        let others = used.iter().filter(|(pid, _)| **pid != 0);
        Ok(others.map(|(_, used)| us(*used)).sum())
    }
}

/// Returns the user and system time in clock ticks. These are the fields 14 and 15. Field 2, a name in parentheses, may
/// contain spaces and parentheses (proc(5)).
fn ticks(stat: &str) -> Option<u64> {
    let (_, rest) = stat.rsplit_once(')')?;
    let mut fields = rest.split_whitespace().skip(11);
    let user: u64 = fields.next()?.parse().ok()?;
    let system: u64 = fields.next()?.parse().ok()?;
    user.checked_add(system)
}

fn duration(ticks: u64) -> Duration {
    let per_second = clock_ticks_per_second().max(1);
    Duration::from_micros(ticks.saturating_mul(1_000_000) / per_second)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_with_spaces_and_parentheses_are_skipped() {
        let stat = "42 (a b) c) S 1 2 3 4 5 6 7 8 9 10 700 80 1 2 20 0 5 0";
        assert_eq!(ticks(stat), Some(780));
        assert_eq!(ticks("42 (a) S 1"), None);
    }

    #[test]
    fn the_cpu_time_of_this_process_is_measured() {
        let before = CpuTimes::read(&[std::process::id()]).unwrap();
        let mut sum = 0_u64;
        while CpuTimes::read(&[]).unwrap().since(&before)[&0] < Duration::from_millis(20) {
            sum = std::hint::black_box(sum.wrapping_add(1));
        }
        assert_eq!(before.0.len(), 2);
    }
}
