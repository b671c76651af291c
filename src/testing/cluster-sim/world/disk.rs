//! Copies a node's folder, or cuts its files as a power loss does.

use std::fs::{self, File};
use std::ops::Range;
use std::os::unix::fs::FileExt as _;
use std::path::{Path, PathBuf};

use aegis_sim::random::Random;
use rustix::fs::{XattrFlags, getxattr, removexattr, setxattr};
use rustix::io::Errno;

use crate::protocol::{SYNCED_LENGTH, SYNCED_NAMES};

const PAGE_BYTES: u64 = 4 << 10;

fn entries(dir: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    let mut entries = Vec::from_iter(fs::read_dir(dir).unwrap().map(|it| it.unwrap().path()));
    entries.sort();
    entries.into_iter()
}

fn files_in(dir: &Path) -> Vec<PathBuf> {
    let files = |path: PathBuf| if path.is_dir() { files_in(&path) } else { vec![path] };
    entries(dir).flat_map(files).collect()
}

fn length(file: &Path) -> u64 {
    fs::metadata(file).unwrap().len()
}

fn synced_length(file: &Path) -> u64 {
    let mut bytes = [0; 8];
    match getxattr(file, SYNCED_LENGTH, &mut bytes[..]) {
        Ok(_) | Err(Errno::NODATA) => u64::from_le_bytes(bytes),
        Err(error) => panic!("{}: {error}", file.display()),
    }
}

/// Each folder keeps its present files, or goes back to those of its last sync.
fn settle_names(dir: &Path, goes_back: &mut impl FnMut() -> bool) {
    for folder in entries(dir).filter(|it| it.is_dir()) {
        settle_names(&folder, goes_back);
    }
    let mut links = [0; 4_096];
    let links = match getxattr(dir, SYNCED_NAMES, &mut links[..]) {
        Err(Errno::NODATA) => return,
        length => Path::new(str::from_utf8(&links[..length.unwrap()]).unwrap()),
    };
    removexattr(dir, SYNCED_NAMES).unwrap();
    if goes_back() {
        for file in entries(dir).filter(|it| it.is_file()) {
            fs::remove_file(file).unwrap();
        }
        for link in entries(links) {
            fs::rename(&link, dir.join(link.file_name().unwrap())).unwrap();
        }
    }
}

/// Makes everything in a folder durable.
pub fn sync_all(dir: &Path) {
    settle_names(dir, &mut || false);
    for file in files_in(dir) {
        let length = length(&file).to_le_bytes();
        setxattr(&file, SYNCED_LENGTH, &length, XattrFlags::empty()).unwrap();
    }
}

/// Each file loses none, some or all of what was appended since its last sync, and may have zeros instead. The rest of
/// these bytes may have holes. A folder may lose the creations, renames and deletions since its last sync.
pub fn lose_power(dir: &Path, random: &mut Random) {
    let mut of_names = Random::new(random.clone().next());
    settle_names(dir, &mut || of_names.chance(500));
    for file in files_in(dir) {
        let length = length(&file);
        let unsynced = length.saturating_sub(synced_length(&file));
        let shares = [0, 1_000, 1_000, random.below(1_000)];
        let lost = unsynced * random.pick(&shares).unwrap() / 1_000;
        let file = File::options().write(true).open(file).unwrap();
        file.set_len(length - lost).unwrap();
        lose_pages(&file, length - unsynced..length - lost, &mut Random::new(shares[3] ^ length));
        if random.chance(200) {
            file.set_len(length).unwrap();
        }
    }
    sync_all(dir);
}

fn lose_pages(file: &File, unsynced: Range<u64>, random: &mut Random) {
    let permille = *random.pick(&[0, 200, 500]).unwrap();
    let pages = unsynced.start / PAGE_BYTES..unsynced.end.div_ceil(PAGE_BYTES);
    for page in pages.filter(|_| random.chance(permille)) {
        let start = unsynced.start.max(page * PAGE_BYTES);
        let end = unsynced.end.min((page + 1) * PAGE_BYTES);
        let zeros = vec![0; (end - start).try_into().unwrap()];
        file.write_all_at(&zeros, start).unwrap();
    }
}

/// Replaces the folder `to` by a durable copy of `from`.
pub fn copy(from: &Path, to: &Path) {
    if to.exists() {
        fs::remove_dir_all(to).unwrap();
    }
    copy_folder(from, to);
    sync_all(to);
}

/// Replaces the folder `to` by a copy of `from` in which each file ends at its last sync.
pub fn copy_synced(from: &Path, to: &Path) {
    copy(from, to);
    for file in files_in(from) {
        let copy = to.join(file.strip_prefix(from).unwrap());
        let copy = File::options().write(true).open(copy).unwrap();
        copy.set_len(synced_length(&file).min(length(&file))).unwrap();
    }
}

fn copy_folder(from: &Path, to: &Path) {
    fs::create_dir(to).unwrap();
    fs::set_permissions(to, fs::metadata(from).unwrap().permissions()).unwrap();
    for entry in fs::read_dir(from).unwrap().map(Result::unwrap) {
        let (from, to) = (entry.path(), to.join(entry.file_name()));
        if from.is_dir() {
            copy_folder(&from, &to);
        } else {
            fs::copy(from, to).unwrap();
        }
    }
}
