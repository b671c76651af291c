//! The folder with the files of objects.
//!
//! ```text
//! <key>.deltas   `MAGIC`, a record with the object's key, and a record for each delta
//! <key>.new      a file that is being rewritten
//! confirmed      the Unix time in milliseconds at which a leader last confirmed the node's tables
//! ```
//!
//! A later format must use another extension, since a node removes the `.deltas` files that it cannot understand.

use std::fs::{self, DirBuilder, File};
use std::io::{self, ErrorKind, Write as _};
use std::os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};

use aegis_drafts::{Crdt, Delta, VersionVector};
use aegis_files::secret;
use tempfile::{NamedTempFile, TempPath};

use crate::key::ObjectKey;
use crate::record;

const MAGIC: &[u8] = b"AEGISDR1";
const EXTENSION: &str = "deltas";
const UNFINISHED: &str = "new";
const CONFIRMED: &str = "confirmed";

/// The content of an object's file.
pub(crate) struct StoredObject {
    pub(crate) key: ObjectKey,
    pub(crate) crdt: Crdt,
    pub(crate) bytes: u64,
    /// The number of deltas that were merged.
    pub(crate) deltas: usize,
    /// Whether the file continues with something that is not a valid delta.
    pub(crate) is_damaged: bool,
}

pub(crate) struct ObjectFiles {
    dir: PathBuf,
    removes_damaged: bool,
}

impl ObjectFiles {
    pub(crate) const fn new(dir: PathBuf) -> Self {
        Self { dir, removes_damaged: true }
    }

    /// Reading these files removes none of them.
    pub(crate) const fn of_stopped_node(dir: PathBuf) -> Self {
        Self { dir, removes_damaged: false }
    }

    /// Lists the files of objects, and removes those that a crash has left unfinished.
    pub(crate) fn list(&self) -> io::Result<Vec<PathBuf>> {
        let mut found = Vec::new();
        let Some(entries) = if_exists(fs::read_dir(&self.dir))? else {
            return Ok(found);
        };
        for entry in entries {
            let path = entry?.path();
            match path.extension().and_then(|extension| extension.to_str()) {
                Some(EXTENSION) => found.push(path),
                Some(UNFINISHED) if self.removes_damaged => fs::remove_file(&path)?,
                _ => {}
            }
        }
        Ok(found)
    }

    pub(crate) fn path(&self, key: &ObjectKey) -> PathBuf {
        self.dir.join(format!("{key}.{EXTENSION}"))
    }

    /// Reads a file. Returns `None` if it is missing. A file whose beginning is damaged is removed, because nobody could
    /// erase a text from it.
    pub(crate) fn read(&self, path: &Path) -> io::Result<Option<StoredObject>> {
        let Some(content) = if_exists(fs::read(path))? else {
            return Ok(None);
        };
        let stored = parse(&content).filter(|stored| self.path(&stored.key) == path);
        if stored.as_ref().is_none_or(|stored| stored.is_damaged) {
            tracing::warn!(
                file = %path.display(),
                "a file of drafts is damaged or was cut off by a crash; other nodes will send what it lacks"
            );
        }
        if stored.is_none() && self.removes_damaged {
            fs::remove_file(path)?;
        }
        Ok(stored)
    }

    /// Appends records to an object's file, and syncs it.
    pub(crate) fn append(&self, key: &ObjectKey, records: &[u8]) -> io::Result<()> {
        let mut file = File::options().append(true).open(self.path(key))?;
        file.write_all(records)?;
        file.sync_data()
    }

    /// Replaces an object's file with one that has only its present state. Returns the file's size.
    pub(crate) fn rewrite(&self, key: &ObjectKey, crdt: &Crdt) -> io::Result<u64> {
        let mut content = MAGIC.to_vec();
        append_object(&mut content, key, crdt);
        self.replace(&self.path(key), &content)?;
        Ok(content.len() as u64)
    }

    /// Returns `None` if the time is missing or damaged.
    pub(crate) fn read_confirmed_ms(&self) -> io::Result<Option<u64>> {
        let content = if_exists(fs::read(self.dir.join(CONFIRMED)))?;
        Ok(content.and_then(|content| str::from_utf8(&content).ok()?.parse().ok()))
    }

    pub(crate) fn write_confirmed_ms(&self, time_ms: u64) -> io::Result<()> {
        self.replace(&self.dir.join(CONFIRMED), time_ms.to_string().as_bytes())
    }

    fn replace(&self, path: &Path, content: &[u8]) -> io::Result<()> {
        self.create_dir()?;
        let unfinished = path.with_extension(UNFINISHED);
        let mut options = File::options();
        options.write(true).create(true).truncate(true).mode(0o600);
        let file = options.open(&unfinished)?;
        let mut file = NamedTempFile::from_parts(file, TempPath::try_from_path(unfinished)?);
        file.as_file_mut().write_all(content)?;
        secret::persist(file, path)
    }

    fn create_dir(&self) -> io::Result<()> {
        match DirBuilder::new().mode(0o700).create(&self.dir) {
            Ok(()) => File::open(self.dir.join(".."))?.sync_all(),
            Err(error) if error.kind() == ErrorKind::AlreadyExists => Ok(()),
            Err(error) => Err(error),
        }
    }
}

/// Appends two records: an object's key, and its state without deleted content.
pub(crate) fn append_object(buffer: &mut Vec<u8>, key: &ObjectKey, crdt: &Crdt) {
    record::append(buffer, &key.encode());
    let state = crdt.delta_since(&VersionVector::default());
    record::append(buffer, &state.encode());
}

/// Merges the deltas of a file up to the first damaged one. Returns `None` if there is no intact one.
fn parse(content: &[u8]) -> Option<StoredObject> {
    let next = |rest: &mut &[u8]| record::read(rest).ok().flatten();
    let mut rest = content.strip_prefix(MAGIC)?;
    let mut stored = StoredObject {
        key: postcard::from_bytes(&next(&mut rest)?).ok()?,
        crdt: Crdt::default(),
        bytes: content.len() as u64,
        deltas: 0,
        is_damaged: false,
    };
    while !rest.is_empty() && !stored.is_damaged {
        let delta = next(&mut rest).and_then(|delta| Delta::decode(&delta).ok());
        match delta.and_then(|delta| stored.crdt.merge(&delta).ok()) {
            Some(_) => stored.deltas += 1,
            None => stored.is_damaged = true,
        }
    }
    (stored.deltas > 0).then_some(stored)
}

fn if_exists<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}
