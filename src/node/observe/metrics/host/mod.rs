//! The limits and the load of the node's machine. Values that the operating system does not offer are left out.

mod control_group;

use std::fs;
use std::ops::RangeInclusive;
use std::thread::available_parallelism;

use aegis_api::metrics as catalogue;
use rustix::param::clock_ticks_per_second;

use self::control_group::{ControlGroups, CpuQuota};
use super::values::{count, value};

pub(super) struct HostReading {
    open_files_max: Option<u64>,
    memory_available: Option<u64>,
    cpu: CpuQuota,
}

impl HostReading {
    pub(super) fn read() -> Self {
        let text = |path: &str| fs::read_to_string(path).unwrap_or_default();
        let groups = ControlGroups::of_this_process();
        let memory = [memory_of_machine(&text("/proc/meminfo")), groups.memory_available()];
        let processors = allowed_processors(&text("/proc/self/status"), &text("/proc/stat"));
        let processors = processors
            .unwrap_or_else(|| CpuQuota { cpus: count(available_parallelism().map_or(1, usize::from)), used_s: None });
        let quota = groups.cpu_quota().filter(|quota| quota.cpus < processors.cpus);
        Self {
            open_files_max: aegis_files::open_files::limit(),
            memory_available: memory.into_iter().flatten().min(),
            cpu: quota.unwrap_or(processors),
        }
    }

    /// Shows the values as metrics.
    pub(super) fn show(&self) {
        catalogue::CPUS.with([]).set(self.cpu.cpus);
        if let Some(files) = self.open_files_max {
            catalogue::OPEN_FILES_MAX.with([]).set(value(files));
        }
        if let Some(bytes) = self.memory_available {
            catalogue::MEMORY_AVAILABLE.with([]).set(value(bytes));
        }
        if let Some(seconds) = self.cpu.used_s {
            catalogue::CPU_BUSY.with([]).set(seconds);
        }
    }
}

fn memory_of_machine(meminfo: &str) -> Option<u64> {
    let line = meminfo.lines().find_map(|line| line.strip_prefix("MemAvailable:"))?;
    let kib: u64 = line.trim().strip_suffix("kB")?.trim().parse().ok()?;
    kib.checked_mul(1_024)
}

/// Counts the processors on which this process may run, and the time for which any program has used them.
fn allowed_processors(status: &str, stat: &str) -> Option<CpuQuota> {
    let list = status.lines().find_map(|line| line.strip_prefix("Cpus_allowed_list:"))?;
    let allowed = list.trim().split(',').map(|range| {
        let (first, last) = range.split_once('-').unwrap_or((range, range));
        Some(first.parse().ok()?..=last.parse().ok()?)
    });
    let allowed: Vec<RangeInclusive<u32>> = allowed.collect::<Option<_>>()?;
    let ticks = stat.lines().filter_map(|line| {
        let (number, fields) = line.strip_prefix("cpu")?.split_once(' ')?;
        let number: u32 = number.parse().ok()?;
        busy_ticks(fields).filter(|_| allowed.iter().any(|range| range.contains(&number)))
    });
    let ticks: Vec<u64> = ticks.collect();
    (!ticks.is_empty()).then(|| CpuQuota {
        cpus: count(ticks.len()),
        used_s: Some(value(ticks.iter().sum()) / value(clock_ticks_per_second())),
    })
}

/// The time for which a processor has not been idle (proc_stat(5)).
fn busy_ticks(fields: &str) -> Option<u64> {
    let fields: Vec<u64> = fields.split_whitespace().map(str::parse).collect::<Result<_, _>>().ok()?;
    let [user, nice, system, _idle, _iowait, irq, softirq, steal, ..] = fields[..] else {
        return None;
    };
    Some(user + nice + system + irq + softirq + steal)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_files_of_the_kernel_are_read() {
        let meminfo = "MemTotal:       24000000 kB\nMemFree: 1 kB\nMemAvailable:   2048 kB\n";
        assert_eq!(memory_of_machine(meminfo), Some(2 << 20));
    }

    #[test]
    fn only_the_processors_that_the_node_may_use_count() {
        let stat = "cpu  900 0 0 0 0 0 0 0\ncpu0 1 2 3 1000 1000 4 5 6 0 0\ncpu1 800 0 0 0 0 0 0 0\n\
                    cpu2 79 0 0 0 0 0 0 0\nintr 5\n";
        let expected = CpuQuota { cpus: 2.0, used_s: Some(100.0 / value(clock_ticks_per_second())) };
        assert_eq!(allowed_processors("Cpus_allowed_list:\t0,2-7\n", stat), Some(expected));
        assert_eq!(allowed_processors("Cpus_allowed_list:\t0\n", "cpu0 1 2"), None);
    }
}
