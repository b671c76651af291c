//! Detects whether a folder is on an encrypted disk.
//!
//! A folder is encrypted if its file system says so (fscrypt), or if all disks below the file system are encrypted by the
//! kernel (LUKS, dm-crypt). The kernel lists the disks in `/sys`, where a volume (LVM, RAID) names the disks below it.
//! Encryption by a hypervisor, by the disk itself, or by ZFS cannot be detected.

use std::fs;
use std::io;
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};

use aegis_words::words;
use rustix::fs::{AtFlags, CWD, StatxAttributes, StatxFlags, major, minor, statx};

/// The uuid of a volume that cryptsetup has made contains this word and then the volume's kind. A partition on such a
/// volume has a prefix before it.
const CRYPTSETUP: &str = "CRYPT-";
/// The kinds of volumes that cryptsetup makes, but that do not encrypt.
const UNENCRYPTED_KINDS: [&str; 3] = ["INTEGRITY-", "VERITY-", "SUBDEV-"];
/// The most volumes on top of each other.
const DEPTH_MAX: usize = 16;

words! {
    /// Whether the disk with a folder is encrypted.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum DiskEncryption {
        /// The kernel encrypts the whole disk.
        Disk = "disk",
        /// The file system encrypts the folder.
        Folder = "folder",
        /// There is no encryption that the kernel knows about.
        None = "none",
        /// The disk cannot be determined, for example on a network file system.
        Unknown = "unknown",
    }
}

impl DiskEncryption {
    /// Returns true if the data are certainly encrypted.
    pub const fn is_encrypted(self) -> bool {
        matches!(self, Self::Disk | Self::Folder)
    }

    /// Finds out whether an existing folder is encrypted.
    /// Fails if the folder or the kernel's information cannot be read.
    pub fn of(dir: &Path) -> io::Result<Self> {
        let found = statx(CWD, dir, AtFlags::empty(), StatxFlags::MNT_ID)?;
        if found.stx_attributes.contains(StatxAttributes::ENCRYPTED) {
            return Ok(Self::Folder);
        }
        let device = fs::metadata(dir)?.dev();
        let blocks = Path::new("/sys/dev/block");
        let mut disk = blocks.join(number(device));
        if !disk.exists() {
            // Some file systems, like Btrfs, have a device number of their own. Their source is the disk.
            let mounts = fs::read_to_string("/proc/self/mountinfo")?;
            // Each subvolume of Btrfs has yet another number, so the id of the mount is needed (Linux 5.8).
            let has_id = found.stx_mask & StatxFlags::MNT_ID.bits() != 0;
            let mount_id = has_id.then_some(found.stx_mnt_id);
            let Some(source) = source(&mounts, mount_id, &number(device)) else {
                return Ok(Self::Unknown);
            };
            disk = match fs::metadata(&source) {
                Ok(source) => blocks.join(number(source.rdev())),
                // A sandbox can hide the devices.
                Err(_) => match named(Path::new("/sys/class/block"), &source) {
                    Some(disk) => disk,
                    None => return Ok(Self::Unknown),
                },
            };
        }
        let disks = btrfs_disks(Path::new("/sys/fs/btrfs"), &disk).unwrap_or_else(|| vec![disk]);
        let found: Option<Vec<bool>> = disks.iter().map(|disk| is_encrypted(disk, DEPTH_MAX)).collect();
        Ok(match found.map(|found| !found.contains(&false)) {
            Some(true) => Self::Disk,
            Some(false) => Self::None,
            None => Self::Unknown,
        })
    }
}

/// A device's number as the kernel writes it.
fn number(device: u64) -> String {
    format!("{}:{}", major(device), minor(device))
}

/// Returns the device of the mount with this id. If the id is unknown, the file system's number selects the mount.
fn source(mounts: &str, mount_id: Option<u64>, device: &str) -> Option<PathBuf> {
    let mut mounts = mounts.lines();
    mounts.find_map(|mount| {
        let (place, kind) = mount.split_once(" - ")?;
        let mut fields = place.split(' ');
        let is_it = match mount_id {
            Some(id) => fields.next()?.parse() == Ok(id),
            None => fields.nth(2)? == device,
        };
        let source = kind.split(' ').nth(1).filter(|_| is_it)?;
        source.starts_with("/dev/").then(|| source.into())
    })
}

/// Returns all disks of the Btrfs file system that has this disk. Its mount names only one of them.
fn btrfs_disks(file_systems: &Path, disk: &Path) -> Option<Vec<PathBuf>> {
    let disk = disk.canonicalize().ok()?;
    let mut file_systems = fs::read_dir(file_systems).ok()?.flatten();
    file_systems.find_map(|file_system| {
        let links = fs::read_dir(file_system.path().join("devices")).ok()?;
        let disks: Vec<PathBuf> = links.map(|link| link?.path().canonicalize()).collect::<io::Result<_>>().ok()?;
        disks.contains(&disk).then_some(disks)
    })
}

/// Finds a volume by the name that it has in `/dev/mapper`.
fn named(blocks: &Path, source: &Path) -> Option<PathBuf> {
    let name = source.file_name()?.to_str()?;
    let mut disks = fs::read_dir(blocks).ok()?.flatten();
    let disk = disks.find(|disk| {
        let found = fs::read_to_string(disk.path().join("dm/name"));
        found.is_ok_and(|found| found.trim_end() == name)
    });
    disk.map(|disk| disk.path())
}

/// Returns whether a disk, or every disk below it, is encrypted. `None` if there is no such disk.
fn is_encrypted(disk: &Path, depth: usize) -> Option<bool> {
    if !disk.exists() || depth == 0 {
        return None;
    }
    let uuid = fs::read_to_string(disk.join("dm/uuid")).unwrap_or_default();
    if let Some((_, kind)) = uuid.split_once(CRYPTSETUP)
        && !UNENCRYPTED_KINDS.iter().any(|plain| kind.starts_with(plain))
    {
        return Some(true);
    }
    let below = fs::read_dir(disk.join("slaves")).into_iter().flatten();
    let below: Vec<_> = below.flatten().map(|entry| is_encrypted(&entry.path(), depth - 1)).collect();
    Some(!below.is_empty() && below.into_iter().all(|found| found == Some(true)))
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::symlink;

    use super::*;

    /// Creates a disk as `/sys` shows it, on top of other ones.
    fn disk(sys: &Path, name: &str, uuid: Option<&str>, below: &[&str]) -> PathBuf {
        let path = sys.join(name);
        fs::create_dir_all(path.join("slaves")).unwrap();
        if let Some(uuid) = uuid {
            fs::create_dir(path.join("dm")).unwrap();
            fs::write(path.join("dm/uuid"), format!("{uuid}\n")).unwrap();
        }
        for name in below {
            symlink(sys.join(name), path.join("slaves").join(name)).unwrap();
        }
        path
    }

    #[test]
    fn a_volume_is_found_by_its_name_in_the_mapper() {
        let sys = tempfile::tempdir().unwrap();
        disk(sys.path(), "sda", None, &[]);
        let volume = disk(sys.path(), "dm-0", Some("CRYPT-LUKS2-1"), &["sda"]);
        fs::write(volume.join("dm/name"), "data\n").unwrap();
        assert_eq!(named(sys.path(), Path::new("/dev/mapper/data")), Some(volume));
        assert_eq!(named(sys.path(), Path::new("/dev/mapper/dat")), None);
    }

    #[test]
    fn a_volume_is_encrypted_if_all_disks_below_it_are() {
        let sys = tempfile::tempdir().unwrap();
        let sys = sys.path();
        let plain = disk(sys, "sda", None, &[]);
        let luks = disk(sys, "dm-0", Some("CRYPT-LUKS2-1f-data"), &["sda"]);
        disk(sys, "dm-1", Some("CRYPT-LUKS2-2f-more"), &["sda"]);
        let volume = disk(sys, "dm-2", Some("LVM-abc"), &["dm-0", "dm-1"]);
        let mixed = disk(sys, "dm-3", Some("LVM-def"), &["dm-0", "sda"]);
        let partition = disk(sys, "dm-4", Some("part1-CRYPT-LUKS2-1f"), &["dm-0"]);
        let found = [&plain, &luks, &volume, &mixed, &partition].map(|disk| is_encrypted(disk, 16));
        assert_eq!(found, [false, true, true, false, true].map(Some));
        assert_eq!(is_encrypted(&sys.join("sdb"), 16), None);
    }

    #[test]
    fn volumes_that_only_check_their_data_are_as_encrypted_as_their_disks() {
        let sys = tempfile::tempdir().unwrap();
        let sys = sys.path();
        disk(sys, "sda", None, &[]);
        disk(sys, "luks", Some("CRYPT-LUKS2-1f-data"), &["sda"]);
        for kind in ["INTEGRITY", "VERITY", "SUBDEV"] {
            for (below, expected) in [("sda", false), ("luks", true)] {
                let (name, uuid) = (format!("{kind}-{below}"), format!("CRYPT-{kind}-data"));
                disk(sys, &name, Some(&uuid), &[below]);
                let raid = disk(sys, &format!("md-{name}"), None, &[&name]);
                assert_eq!(is_encrypted(&raid, 16), Some(expected), "{name}");
            }
        }
    }

    #[test]
    fn the_source_of_a_file_system_is_its_disk() {
        let mounts = "29 1 0:26 / / rw,relatime shared:1 - btrfs /dev/mapper/data rw,subvol=/\n\
                      30 1 0:27 / /tmp rw - tmpfs tmpfs rw\n";
        let data = Some(PathBuf::from("/dev/mapper/data"));
        // The mounts do not show the number of a subvolume.
        assert_eq!(source(mounts, Some(29), "0:41"), data);
        assert_eq!(source(mounts, Some(30), "0:27"), None);
        assert_eq!(source(mounts, None, "0:26"), data);
        assert_eq!(source(mounts, None, "8:1"), None);
    }

    #[test]
    fn all_disks_of_a_btrfs_file_system_are_found() {
        let sys = tempfile::tempdir().unwrap();
        let sys = sys.path().canonicalize().unwrap();
        let [first, second, other] = ["dm-0", "sdb", "sdc"].map(|name| disk(&sys, name, None, &[]));
        let (btrfs, devices) = (sys.join("btrfs"), sys.join("btrfs/1f/devices"));
        fs::create_dir_all(&devices).unwrap();
        symlink(&first, devices.join("dm-0")).unwrap();
        symlink(&second, devices.join("sdb")).unwrap();
        let mut found = btrfs_disks(&btrfs, &first).unwrap();
        found.sort();
        assert_eq!(found, [first, second]);
        assert_eq!(btrfs_disks(&btrfs, &other), None);
    }

    #[test]
    fn the_folder_of_this_test_can_be_examined() {
        let folder = tempfile::tempdir().unwrap();
        DiskEncryption::of(folder.path()).unwrap();
        assert!(DiskEncryption::of(&folder.path().join("missing")).is_err());
    }
}
