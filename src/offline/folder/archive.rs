//! A node's folder as a tar stream.

use std::fs::{self, DirBuilder, File, OpenOptions};
use std::io::{self, Read, Write};
use std::os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _};
use std::path::{Component, Path};

use aegis_files::secret::{FILE_MODE, PUBLIC_MODE};
use anyhow::{Context as _, Result, ensure};

const BLOCK: usize = 512;

pub fn pack(dir: &Path, to: impl Write) -> io::Result<()> {
    let mut archive = tar::Builder::new(to);
    archive.sparse(false);
    archive.append_dir_all(".", dir)?;
    archive.into_inner()?.flush()
}

/// Writes the files and folders of a whole archive durably into `dir`. It makes no links, and nothing outside of `dir`.
pub(super) fn unpack(from: impl Read, dir: &Path) -> Result<()> {
    let mut archive = tar::Archive::new(from);
    let create_folder = |path: &Path| DirBuilder::new().recursive(true).mode(0o700).create(path);
    for entry in archive.entries()? {
        let mut entry = entry?;
        let (name, kind) = (entry.path()?.into_owned(), entry.header().entry_type());
        let is_inside = name.components().all(|part| matches!(part, Component::CurDir | Component::Normal(_)));
        ensure!(is_inside && (kind.is_file() || kind.is_dir()), "{name:?} is no plain file in the node's folder");
        let path = dir.join(&name);
        if kind.is_dir() {
            create_folder(&path.components().collect::<std::path::PathBuf>())?;
            continue;
        }
        create_folder(path.parent().unwrap_or(dir))?;
        let mode = entry.header().mode()? & PUBLIC_MODE | FILE_MODE;
        let mut file = OpenOptions::new().write(true).create_new(true).mode(mode).open(&path)?;
        ensure!(io::copy(&mut entry, &mut file)? == entry.size(), "the archive ends within {name:?}");
        file.sync_all()?;
    }
    // A stream that breaks between two files looks complete, but lacks the second of its last two empty blocks.
    let mut rest = archive.into_inner();
    rest.read_exact(&mut [0; BLOCK]).context("the archive is incomplete")?;
    io::copy(&mut rest, &mut io::sink())?;
    Ok(sync_folders(dir)?)
}

fn sync_folders(dir: &Path) -> io::Result<()> {
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        if entry.file_type()?.is_dir() {
            sync_folders(&entry.path())?;
        }
    }
    File::open(dir)?.sync_all()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn unpacked(archive: &[u8]) -> Result<tempfile::TempDir> {
        let dir = tempfile::tempdir().unwrap();
        unpack(archive, dir.path()).map(|()| dir)
    }

    #[test]
    fn only_a_whole_archive_is_accepted() {
        let (dir, mut archive) = (tempfile::tempdir().unwrap(), Vec::new());
        fs::create_dir(dir.path().join("store")).unwrap();
        fs::write(dir.path().join("store/log"), [7; 700]).unwrap();
        pack(dir.path(), &mut archive).unwrap();
        assert_eq!(fs::read(unpacked(&archive).unwrap().path().join("store/log")).unwrap(), [7; 700]);
        for length in (0..archive.len()).step_by(BLOCK / 2) {
            assert!(unpacked(&archive[..length]).is_err(), "{length}");
        }
    }

    #[test]
    fn links_and_paths_that_leave_the_folder_are_refused() {
        for (name, kind) in
            [("../out", tar::EntryType::Regular), ("/out", tar::EntryType::Regular), ("in", tar::EntryType::Symlink)]
        {
            let (mut header, mut archive) = (tar::Header::new_old(), tar::Builder::new(Vec::new()));
            header.as_old_mut().name[..name.len()].copy_from_slice(name.as_bytes());
            header.set_entry_type(kind);
            header.set_size(0);
            header.set_cksum();
            archive.append(&header, io::empty()).unwrap();
            let refused = unpacked(&archive.into_inner().unwrap()).unwrap_err();
            assert!(refused.to_string().contains("no plain file"), "{name}: {refused}");
        }
    }
}
