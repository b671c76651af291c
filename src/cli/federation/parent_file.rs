//! The file in which `aegis federation join` notes how a body reaches its parent. It contains a token, so only its owner
//! may read it.

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

use aegis_client::Client;
use aegis_files::secret;
use aegis_ledger::{AgentId, Name};
use serde::{Deserialize, Serialize};
use zeroize::{Zeroize as _, Zeroizing};

use crate::connection::context::Context;
use crate::terminal::failure::Failure;

const SUFFIX: &str = ".parent.json";

#[derive(Serialize, Deserialize)]
pub(super) struct ParentFile {
    pub(super) signer: Name,
    /// The body's id in the parent.
    pub(super) agent_id: AgentId,
    pub(super) access: ParentAccess,
}

#[derive(Serialize, Deserialize)]
pub(super) struct ParentAccess {
    pub(super) endpoints: Vec<String>,
    pub(super) token: Option<String>,
    /// The certificate of the authority of the parent's cluster, in PEM.
    pub(super) authority: Option<String>,
}

impl Drop for ParentAccess {
    fn drop(&mut self) {
        self.token.zeroize();
    }
}

impl ParentAccess {
    pub(super) fn client(&self, context: &Context<'_>) -> Result<Client, Failure> {
        let token = self.token.clone().map(Zeroizing::new);
        let authority = self.authority.as_deref().map(str::as_bytes);
        let timeout = Duration::from_secs(context.global.timeout);
        Ok(Client::new(
            &self.endpoints,
            token.as_ref(),
            authority,
            timeout,
        )?)
    }
}

impl ParentFile {
    pub(super) fn write(&self, dir: &Path) -> Result<PathBuf, Failure> {
        let path = dir.join(format!("{}{SUFFIX}", self.signer));
        let text = Zeroizing::new(serde_json::to_string_pretty(self).map_err(Failure::failed)?);
        secret::replace(&path, &text).map_err(Failure::failed)?;
        Ok(path)
    }

    /// Reads the files of all bodies in a folder, which need not exist.
    pub(super) fn read_all(dir: &Path) -> Result<Vec<Self>, Failure> {
        let paths = fs::read_dir(dir).and_then(|all| all.map(|entry| Ok(entry?.path())).collect());
        let mut paths: Vec<PathBuf> = match paths {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
            paths => paths.map_err(Failure::context(format!("cannot read {}", dir.display())))?,
        };
        paths.retain(|path| path.to_string_lossy().ends_with(SUFFIX));
        paths.sort();
        let read = |path: &PathBuf| {
            let text = secret::read(path).map_err(Failure::failed)?;
            serde_json::from_str(&text).map_err(Failure::context(path.display()))
        };
        paths.iter().map(read).collect()
    }
}
