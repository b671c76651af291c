//! Saves long answers to files. A file appears under its name only when it is complete.
//!
//! An answer is received into a hidden file beside its destination. The download keeps that file locked, so the next
//! download into the same folder recognizes the files that killed downloads left behind, and removes them.

use std::fs::{self, File, Permissions, TryLockError};
use std::io::{self, Write as _};
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _};
use std::path::{Path, PathBuf};

use aegis_files::secret::{self, SecretError};
use tempfile::NamedTempFile;

use crate::error::ClientError;
use crate::nodes::AnswerStream;

/// The prefix of the names of hidden files.
const PARTIAL: &str = ".aegis-partial-";

/// Writes a long answer to a file, which everyone may read; returns its length in bytes.
pub async fn save(stream: &mut AnswerStream, file: &Path) -> Result<u64, ClientError> {
    let mut download = Download::begin(file)?;
    let received = download.receive(stream, |_| Ok::<_, ClientError>(())).await?;
    download.keep(secret::PUBLIC_MODE)?;
    Ok(received)
}

/// A file that is being received. Dropping it removes the file; `keep` saves it.
pub struct Download {
    file: PathBuf,
    partial: NamedTempFile,
    replaces: bool,
}

impl Download {
    /// Begins a download to a file that does not exist yet.
    pub fn begin(file: &Path) -> Result<Self, ClientError> {
        if file == Path::new("-") {
            return Err(ClientError::DownloadToOutput);
        }
        if file.exists() {
            return Err(exists(file));
        }
        Ok(Self { replaces: false, ..Self::begin_replacing(file)? })
    }

    /// Begins a download to a file that may exist. The old file stays until the new one is complete.
    pub fn begin_replacing(file: &Path) -> Result<Self, ClientError> {
        let folder = secret::parent(file);
        let unwritten = || ClientError::context(format!("cannot write in {}", folder.display()));
        remove_leftovers(folder).map_err(unwritten())?;
        Ok(Self { file: file.to_owned(), partial: create(folder).map_err(unwritten())?, replaces: true })
    }

    /// Another handle to the hidden file, for a program that writes it.
    pub fn file(&self) -> Result<File, ClientError> {
        let file = self.partial.as_file().try_clone();
        file.map_err(|error| self.unwritten(error))
    }

    /// The path of the hidden file.
    pub fn path(&self) -> &Path {
        self.partial.path()
    }

    /// Receives a whole answer and returns its length. After each piece, `progress` gets the number of bytes so far.
    pub async fn receive<E: From<ClientError>>(
        &mut self,
        stream: &mut AnswerStream,
        mut progress: impl FnMut(u64) -> Result<(), E>,
    ) -> Result<u64, E> {
        // The stream's length counts down while the answer is read, so it is read first.
        let len = stream.content_length();
        let mut received: u64 = 0;
        while let Some(piece) = stream.next().await? {
            self.partial.write_all(&piece).map_err(|error| self.unwritten(error))?;
            received = received.saturating_add(u64::try_from(piece.len()).unwrap_or(u64::MAX));
            progress(received)?;
        }
        if let Some(len) = len.filter(|len| *len != received) {
            let endpoint = stream.endpoint.clone();
            return Err(ClientError::Incomplete { endpoint, received, len }.into());
        }
        Ok(received)
    }

    /// Moves the file to its destination, and makes it durable. After [`Self::begin`], it fails if another file exists
    /// there by now.
    pub fn keep(self, mode: u32) -> Result<(), ClientError> {
        let written = self.partial.as_file();
        written
            .set_permissions(Permissions::from_mode(mode))
            .and_then(|()| written.sync_all())
            .map_err(|error| self.unwritten(error))?;
        let file = self.file;
        let moved = if self.replaces { self.partial.persist(&file) } else { self.partial.persist_noclobber(&file) };
        moved.map_err(|error| {
            if error.error.kind() == io::ErrorKind::AlreadyExists {
                exists(&file)
            } else {
                unwritten(&file, error.error)
            }
        })?;
        secret::sync_parent(&file).map_err(|error| unwritten(&file, error))
    }

    fn unwritten(&self, error: io::Error) -> ClientError {
        unwritten(&self.file, error)
    }
}

fn exists(file: &Path) -> ClientError {
    ClientError::Secret(SecretError::Exists { path: file.to_owned() })
}

fn unwritten(file: &Path, error: io::Error) -> ClientError {
    ClientError::context(format!("cannot write {}", file.display()))(error)
}

/// Makes a hidden file and locks it.
fn create(folder: &Path) -> io::Result<NamedTempFile> {
    loop {
        let partial = tempfile::Builder::new().prefix(PARTIAL).tempfile_in(folder)?;
        // If the filesystem has no locks, the file stays unlocked. No other download removes it then.
        let is_taken = matches!(partial.as_file().try_lock(), Err(TryLockError::WouldBlock));
        // Before the file was locked, another download may have removed it as a leftover.
        if !is_taken && partial.as_file().metadata()?.nlink() > 0 {
            return Ok(partial);
        }
    }
}

/// Removes the hidden files that no download writes to any more.
fn remove_leftovers(folder: &Path) -> io::Result<()> {
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().as_encoded_bytes();
        if !name.starts_with(PARTIAL.as_bytes()) {
            continue;
        }
        // Files that belong to other users, or that were just removed, cannot be opened and are skipped.
        let Ok(leftover) = File::options().write(true).open(&path) else {
            continue;
        };
        if leftover.try_lock().is_ok() {
            fs::remove_file(&path)?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn leftovers_of_downloads_are_removed_but_active_downloads_stay() {
        let folder = tempfile::tempdir().unwrap();
        let in_folder = |name: &str| folder.path().join(name);
        let other = Download::begin(&in_folder("other")).unwrap();
        let killed = in_folder(".aegis-partial-abcdef");
        fs::write(&killed, "half").unwrap();
        let unrelated = in_folder(".aegis-notes");
        fs::write(&unrelated, "mine").unwrap();

        let download = Download::begin(&in_folder("file")).unwrap();
        assert!(!killed.exists());
        assert!(unrelated.exists() && other.path().exists());
        download.keep(0o600).unwrap();
        other.keep(0o600).unwrap();
        assert!(in_folder("file").exists() && in_folder("other").exists());
        assert!(Download::begin(&in_folder("file")).is_err());
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 3);
    }

    #[test]
    fn only_a_complete_replacing_download_overwrites_a_file() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("file");
        let overtaken = Download::begin(&file).unwrap();
        fs::write(&file, "old").unwrap();
        assert!(overtaken.keep(0o600).is_err());
        drop(Download::begin_replacing(&file).unwrap());
        assert_eq!(fs::read(&file).unwrap(), b"old");

        let download = Download::begin_replacing(&file).unwrap();
        fs::write(download.path(), "new").unwrap();
        download.keep(0o600).unwrap();
        assert_eq!(fs::read(&file).unwrap(), b"new");
    }
}
