//! Reads the files in which administrators appoint a committee.

use std::fs;
use std::path::{Path, PathBuf};

use aegis_ledger::{Founding, FoundingFile, Genesis};

use crate::terminal::failure::{Exit, Failure};

/// Reads the foundings in these files. Fails unless more than half of the administrators in the genesis document have
/// signed each.
pub(crate) fn read_all(files: &[PathBuf], genesis: &Genesis) -> Result<Vec<Founding>, Failure> {
    let verified = |file: &PathBuf| {
        let signed = read(file)?;
        Founding::read(genesis, &signed.statements).map_err(|refusal| bad(file, refusal))
    };
    files.iter().map(verified).collect()
}

pub(crate) fn read(path: &Path) -> Result<FoundingFile, Failure> {
    let text =
        fs::read(path).map_err(Failure::context(format!("cannot read {}", path.display())))?;
    let file: FoundingFile = serde_json::from_slice(&text).map_err(|error| bad(path, error))?;
    if file.version == FoundingFile::VERSION {
        return Ok(file);
    }
    let (found, known) = (file.version, FoundingFile::VERSION);
    let reason = anyhow::anyhow!(
        "the file has version {found}, but this program reads only version {known}"
    );
    Err(bad(path, reason))
}

fn bad(path: &Path, error: impl Into<anyhow::Error>) -> Failure {
    let what = path.display().to_string();
    Failure::new(Exit::Negative, error.into().context(what))
}
