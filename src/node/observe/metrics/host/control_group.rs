//! Reads the limits of the control groups (versions 1 and 2) that this process is in, such as those of a container or a
//! systemd unit. A limit of a group also applies to all groups below it.

use std::fs;
use std::path::{Path, PathBuf};

use crate::observe::metrics::values::value;

/// The folders of this process's groups, and of all their parents.
pub(super) struct ControlGroups(Vec<PathBuf>);

/// The processor time that a group may use, and has used.
#[derive(Debug, PartialEq)]
pub(super) struct CpuQuota {
    pub(super) cpus: f64,
    pub(super) used_s: Option<f64>,
}

impl ControlGroups {
    pub(super) fn of_this_process() -> Self {
        let text = |path| fs::read_to_string(path).unwrap_or_default();
        Self::find(&text("/proc/self/cgroup"), &text("/proc/self/mountinfo"))
    }

    fn find(memberships: &str, mounts: &str) -> Self {
        let mut folders = Vec::new();
        for membership in memberships.lines() {
            let found = mounts.lines().find_map(|mount| locate(membership, mount));
            if let Some((top, group)) = found {
                folders.extend(group.ancestors().map(|group| top.join(group)));
            }
        }
        Self(folders)
    }

    /// The memory that is left below the tightest limit. Files that the kernel can drop from its cache do not count as
    /// used.
    pub(super) fn memory_available(&self) -> Option<u64> {
        const VERSIONS: [[&str; 3]; 2] = [
            ["memory.max", "memory.current", "inactive_file"],
            ["memory.limit_in_bytes", "memory.usage_in_bytes", "total_inactive_file"],
        ];
        let left = |group: &Path, [max, used, cached]: [&str; 3]| {
            let (max, used) = (number(group, max)?, number(group, used)?);
            let cached = statistic(group, "memory.stat", cached)?;
            Some(max.saturating_sub(used.saturating_sub(cached)))
        };
        self.0.iter().flat_map(|group| VERSIONS.map(|files| left(group, files))).flatten().min()
    }

    /// The tightest limit of processor time, if there is one.
    pub(super) fn cpu_quota(&self) -> Option<CpuQuota> {
        let quotas = self.0.iter().filter_map(|group| quota_v2(group).or_else(|| quota_v1(group)));
        quotas.min_by(|one, other| one.cpus.total_cmp(&other.cpus))
    }
}

/// Returns the folder of a mount and the group's path below it, if the mount shows the group of this line of
/// `/proc/self/cgroup`. A container mounts only its own part of the hierarchy.
fn locate<'a>(membership: &'a str, mount: &'a str) -> Option<(&'a Path, &'a Path)> {
    let (controllers, group) = membership.split_once(':')?.1.split_once(':')?;
    let (place, source) = mount.split_once(" - ")?;
    let mut source = source.split(' ');
    let (kind, options) = (source.next()?, source.nth(1)?);
    let is_mounted = match controllers.split(',').next()? {
        "" => kind == "cgroup2",
        controller => kind == "cgroup" && options.split(',').any(|option| option == controller),
    };
    let mut place = place.split(' ').skip(3);
    let (shown, top) = (place.next()?, place.next()?);
    let below = Path::new(group).strip_prefix(shown).ok()?;
    is_mounted.then_some((Path::new(top), below))
}

fn quota_v2(group: &Path) -> Option<CpuQuota> {
    let max = fs::read_to_string(group.join("cpu.max")).ok()?;
    let (quota, period) = max.trim().split_once(' ')?;
    Some(CpuQuota {
        cpus: value(quota.parse().ok()?) / value(period.parse().ok()?),
        used_s: statistic(group, "cpu.stat", "usage_usec").map(|us| value(us) / 1e6),
    })
}

/// The used time is known only if the controllers `cpu` and `cpuacct` are mounted together, which is usual.
fn quota_v1(group: &Path) -> Option<CpuQuota> {
    Some(CpuQuota {
        cpus: value(number(group, "cpu.cfs_quota_us")?) / value(number(group, "cpu.cfs_period_us")?),
        used_s: number(group, "cpuacct.usage").map(|ns| value(ns) / 1e9),
    })
}

/// Returns `None` if the file is missing or says that there is no limit (`max` or `-1`).
fn number(group: &Path, file: &str) -> Option<u64> {
    fs::read_to_string(group.join(file)).ok()?.trim().parse().ok()
}

fn statistic(group: &Path, file: &str, name: &str) -> Option<u64> {
    let text = fs::read_to_string(group.join(file)).ok()?;
    text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')?.parse().ok())
}

#[cfg(test)]
mod tests {
    use tempfile::TempDir;

    use super::*;

    fn hierarchy(files: &[(&str, &str)]) -> TempDir {
        let top = TempDir::new().unwrap();
        for (name, text) in files {
            let file = top.path().join(name);
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            fs::write(file, format!("{text}\n")).unwrap();
        }
        top
    }

    #[test]
    fn the_limits_of_a_unit_and_its_slice_apply() {
        let top = hierarchy(&[
            ("slice/memory.max", "5000"),
            ("slice/memory.current", "1000"),
            ("slice/memory.stat", "inactive_file 0"),
            ("slice/cpu.max", "150000 100000"),
            ("slice/cpu.stat", "usage_usec 2500000\nuser_usec 1"),
            ("slice/unit/memory.max", "1000"),
            ("slice/unit/memory.current", "900"),
            ("slice/unit/memory.stat", "anon 700\ninactive_file 200"),
            ("slice/unit/cpu.max", "max 100000"),
        ]);
        let top = top.path().display();
        let mounts = format!("1 0 8:1 / / rw - ext4 /dev/sda1 rw\n2 1 0:2 / {top} rw shared:9 - cgroup2 cgroup2 rw\n");
        let groups = ControlGroups::find("0::/slice/unit\n", &mounts);
        assert_eq!(groups.memory_available(), Some(300));
        assert_eq!(groups.cpu_quota(), Some(CpuQuota { cpus: 1.5, used_s: Some(2.5) }));
        let unlimited = ControlGroups::find("0::/other\n", &mounts);
        assert_eq!((unlimited.memory_available(), unlimited.cpu_quota()), (None, None));
    }

    #[test]
    fn a_container_with_version_1_sees_its_own_group_at_the_top() {
        let top = hierarchy(&[
            ("memory/memory.limit_in_bytes", "1000"),
            ("memory/memory.usage_in_bytes", "900"),
            ("memory/memory.stat", "inactive_file 1\ntotal_inactive_file 200"),
            ("cpu/cpu.cfs_quota_us", "50000"),
            ("cpu/cpu.cfs_period_us", "100000"),
            ("cpu/cpuacct.usage", "3000000000"),
        ]);
        let top = top.path().display();
        let mounts = format!(
            "2 1 0:2 /docker/1f {top}/cpu ro - cgroup cgroup rw,cpu,cpuacct\n\
             3 1 0:3 /docker/1f {top}/memory ro - cgroup cgroup rw,memory\n"
        );
        let groups = ControlGroups::find("4:memory:/docker/1f\n2:cpu,cpuacct:/docker/1f\n0::/\n", &mounts);
        assert_eq!(groups.memory_available(), Some(300));
        assert_eq!(groups.cpu_quota(), Some(CpuQuota { cpus: 0.5, used_s: Some(3.0) }));
    }
}
