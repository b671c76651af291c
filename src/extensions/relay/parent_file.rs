//! The file in which `aegis federation join` notes how a body reaches its parent. It contains a token, so only its owner
//! may read it.

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

use aegis_client::{Client, ClientError};
use aegis_files::secret;
use aegis_ledger::{AgentId, Name};
use serde::{Deserialize, Serialize};
use zeroize::{Zeroize as _, Zeroizing};

const SUFFIX: &str = ".parent.json";

#[derive(Serialize, Deserialize)]
pub struct ParentFile {
    pub signer: Name,
    /// The body's id in the parent.
    pub agent_id: AgentId,
    pub access: ParentAccess,
}

#[derive(Serialize, Deserialize)]
pub struct ParentAccess {
    pub endpoints: Vec<String>,
    pub token: Option<String>,
    /// The certificate of the authority of the parent's cluster, in PEM.
    pub authority: Option<String>,
}

impl Drop for ParentAccess {
    fn drop(&mut self) {
        self.token.zeroize();
    }
}

impl ParentAccess {
    pub fn client(&self, timeout: Duration) -> Result<Client, ClientError> {
        let token = self.token.clone().map(Zeroizing::new);
        let authority = self.authority.as_deref().map(str::as_bytes);
        Client::new(&self.endpoints, token.as_ref(), authority, timeout)
    }
}

impl ParentFile {
    pub fn write(&self, dir: &Path) -> Result<PathBuf, ClientError> {
        let path = dir.join(format!("{}{SUFFIX}", self.signer));
        let text = Zeroizing::new(serde_json::to_string_pretty(self).map_err(ClientError::invalid)?);
        secret::replace(&path, &text)?;
        Ok(path)
    }

    /// Reads the files of all bodies in a folder, which need not exist.
    pub fn read_all(dir: &Path) -> Result<Vec<Self>, ClientError> {
        let paths = fs::read_dir(dir).and_then(|all| all.map(|entry| Ok(entry?.path())).collect());
        let mut paths: Vec<PathBuf> = match paths {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
            paths => paths.map_err(ClientError::context(format!("cannot read {}", dir.display())))?,
        };
        paths.retain(|path| path.to_string_lossy().ends_with(SUFFIX));
        paths.sort();
        let read = |path: &PathBuf| {
            let text = secret::read(path)?;
            serde_json::from_str(&text).map_err(ClientError::context(path.display()))
        };
        paths.iter().map(read).collect()
    }
}
