//! Reads and writes the folder of an export.

use std::fs::{self, File};
use std::io::{self, BufReader};
use std::path::{Path, PathBuf};

use aegis_answers::export::{ExportHead, HEAD, MANIFEST, Manifest, VERSION};
use aegis_client::trusted;
use aegis_files::secret;
use serde::de::DeserializeOwned;
use serde_json::value::RawValue;

use super::lines::is_lost;
use crate::file_digest::sha256_of;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

#[derive(Clone, Copy)]
pub(crate) struct ExportFolder<'p>(pub(crate) &'p Path);

impl ExportFolder<'_> {
    pub(crate) fn path(self, name: &str) -> PathBuf {
        self.0.join(name)
    }

    pub(crate) fn has(self, name: &str) -> bool {
        self.path(name).exists()
    }

    /// Returns the exact bytes of a file, which the manifest's digest covers.
    pub(crate) fn read(self, name: &str) -> Result<Vec<u8>, Failure> {
        fs::read(self.path(name)).map_err(unreadable(&self.path(name)))
    }

    pub(crate) fn head(self) -> Result<ExportHead, Failure> {
        let head: ExportHead = serde_json::from_slice(&trusted::read(&self.path(HEAD))?).map_err(self.invalid(HEAD))?;
        if head.version != VERSION {
            let found = plain(&head.version);
            let what = format!("the export has version {found}, but this program knows only version {VERSION}");
            return Err(Failure::say(Exit::Failed, what).advise("use a newer version of aegis"));
        }
        Ok(head)
    }

    /// Reads a file with a JSON value on each line.
    pub(crate) fn lines<T: DeserializeOwned>(self, name: &str) -> Result<Vec<T>, Failure> {
        let path = self.path(name);
        let file = BufReader::new(File::open(&path).map_err(unreadable(&path))?);
        serde_json::Deserializer::from_reader(file).into_iter().collect::<Result<_, _>>().map_err(self.invalid(name))
    }

    /// Reads the lines of a list, without the records that the node has lost.
    pub(crate) fn listed<T: DeserializeOwned>(self, name: &str) -> Result<Vec<T>, Failure> {
        let read = |line: Box<RawValue>| (!is_lost(&line)?).then(|| serde_json::from_str(line.get())).transpose();
        let records = self.lines(name)?.into_iter().map(read);
        records.filter_map(Result::transpose).collect::<Result<_, _>>().map_err(self.invalid(name))
    }

    /// Returns `None` if no export has finished in the folder.
    pub(crate) fn manifest(self) -> Result<Option<Manifest>, Failure> {
        if !self.has(MANIFEST) {
            return Ok(None);
        }
        let manifest = Manifest::parse(&String::from_utf8_lossy(&trusted::read(&self.path(MANIFEST))?));
        let changed = || Failure::say(Exit::Negative, format_args!("{} was changed", self.path(MANIFEST).display()));
        manifest.ok_or_else(changed).map(Some)
    }

    /// Computes the digests of all files but the manifest. Hidden files are left out: file managers add some, and so do
    /// unfinished downloads.
    pub(crate) fn digests(self) -> Result<Manifest, Failure> {
        let (mut found, mut folders) = (Manifest::default(), vec![String::new()]);
        while let Some(folder) = folders.pop() {
            let path = self.path(&folder);
            for entry in fs::read_dir(&path).map_err(unreadable(&path))? {
                let entry = entry.map_err(unreadable(&path))?;
                let (own_name, path) = (entry.file_name().to_string_lossy().into_owned(), entry.path());
                let name = format!("{folder}{own_name}");
                if own_name.starts_with('.') || name == MANIFEST {
                    continue;
                }
                let kind = entry.file_type().map_err(unreadable(&path))?;
                if kind.is_dir() {
                    folders.push(name + "/");
                } else if kind.is_file() && !name.contains(char::is_control) {
                    found.0.insert(name, sha256_of(&path).map_err(unreadable(&path))?);
                } else {
                    let what = format!("{} does not belong in an export", plain(&path.to_string_lossy()));
                    return Err(Failure::say(Exit::Negative, what));
                }
            }
        }
        Ok(found)
    }

    /// Creates a folder inside this one, or this one for the empty name, unless it exists.
    pub(crate) fn create(self, name: &str) -> Result<(), Failure> {
        if self.has(name) { Ok(()) } else { secret::create_folder(&self.path(name)).map_err(Failure::failed) }
    }

    pub(crate) fn contains(self, name: &str, text: &str) -> bool {
        fs::read(self.path(name)).is_ok_and(|found| found == text.as_bytes())
    }

    pub(crate) fn remove(self, name: &str) -> Result<(), Failure> {
        aegis_files::state::remove(&self.path(name)).map_err(Failure::failed)
    }

    /// Writes a file, unless it has this text already.
    pub(crate) fn write(self, name: &str, text: &str) -> Result<(), Failure> {
        if self.contains(name, text) {
            Ok(())
        } else {
            secret::replace(&self.path(name), text).map_err(Failure::failed)
        }
    }

    pub(super) fn invalid(self, name: &str) -> impl FnOnce(serde_json::Error) -> Failure {
        let with_name = Failure::context(format!("{} is not valid", self.path(name).display()));
        |error| with_name(error).ending(Exit::Negative)
    }
}

pub(super) fn unreadable(path: &Path) -> impl FnOnce(io::Error) -> Failure {
    Failure::context(format!("cannot read {}", path.display()))
}
