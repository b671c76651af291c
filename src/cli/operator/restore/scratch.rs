//! A hidden folder for the files that a restore needs while it runs.
//!
//! It has decrypted data, so a second process removes it even after a kill. If that process is killed too, the next restore
//! removes the folder.

use std::fs::{self, File, Permissions};
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::AtomicU32;
use std::sync::atomic::Ordering::Relaxed;
use std::{env, io};

use aegis_files::secret;
use aegis_locks::Mutex;
use tempfile::TempDir;

use crate::terminal::failure::Failure;

const PREFIX: &str = ".aegis-restore-";
/// The shell's input ends with this process.
const REMOVAL: &str = r#"trap '' HUP INT TERM; read -r _; command -p rm -rf -- "$1""#;

pub(super) struct ScratchFolder {
    parent: PathBuf,
    /// The folder and the process that removes it, once it is needed.
    made: Mutex<Option<(TempDir, Child)>>,
    folders: AtomicU32,
}

impl ScratchFolder {
    /// If nothing can be written in `parent`, the system's temporary folder is used.
    pub(super) fn inside(parent: &Path) -> Self {
        Self { parent: parent.to_owned(), made: Mutex::default(), folders: AtomicU32::new(1) }
    }

    pub(super) fn new_folder(&self) -> Result<PathBuf, Failure> {
        let mut made = self.made.lock();
        let (root, _) = match &mut *made {
            Some(made) => made,
            none => {
                let made = create(&self.parent).or_else(|error| create(&env::temp_dir()).map_err(|_| error));
                none.insert(
                    made.map_err(Failure::context(format!("cannot create a folder in {}", self.parent.display())))?,
                )
            }
        };
        let folder = root.path().join(self.folders.fetch_add(1, Relaxed).to_string());
        secret::create_folder(&folder).map_err(Failure::failed)?;
        Ok(folder)
    }
}

fn create(parent: &Path) -> io::Result<(TempDir, Child)> {
    for entry in fs::read_dir(parent)? {
        let entry = entry?;
        // Folders of other users cannot be opened, and are skipped.
        if entry.file_name().to_string_lossy().starts_with(PREFIX)
            && File::open(entry.path()).is_ok_and(|it| it.try_lock().is_ok())
        {
            fs::remove_dir_all(entry.path())?;
        }
    }
    let folder =
        tempfile::Builder::new().prefix(PREFIX).permissions(Permissions::from_mode(0o700)).tempdir_in(parent)?;
    let lock = File::open(folder.path())?;
    lock.lock_shared()?;
    // The shell keeps the lock as its output, so that no other restore removes the folder at the same time.
    let mut removal = Command::new("/bin/sh");
    removal.args(["-c", REMOVAL, "sh"]).arg(folder.path()).stdin(Stdio::piped()).stdout(lock).process_group(0);
    Ok((folder, removal.spawn()?))
}
