//! An agent that reads a closed cluster with its key. It signs a read pass only after a node has asked for a credential.

use std::path::PathBuf;

use aegis_crypto::{Digest, SecretKey, Typ};
use aegis_files::secret;
use aegis_ledger::AgentId;
use aegis_locks::Mutex;
use http::HeaderValue;

use crate::error::ClientError;
use crate::signing::statements::Signer;

pub(crate) enum ReaderKey {
    Loaded(Box<SecretKey>),
    /// The file is read only if a pass is needed.
    File(PathBuf),
}

pub(crate) struct Reader {
    agent: AgentId,
    key: ReaderKey,
    authorization: Mutex<Option<HeaderValue>>,
}

impl Reader {
    pub(crate) fn new(agent: AgentId, key: ReaderKey) -> Self {
        Self { agent, key, authorization: Mutex::default() }
    }

    /// The header with the newest pass, if there is one.
    pub(crate) fn authorization(&self) -> Option<HeaderValue> {
        self.authorization.lock().clone()
    }

    pub(crate) fn sign_pass(&self, cluster_id: Digest) -> Result<(), ClientError> {
        let key = match &self.key {
            ReaderKey::Loaded(key) => key.as_ref(),
            ReaderKey::File(path) => &secret::read_key(path)?,
        };
        let signer = Signer { id: &self.agent, key };
        *self.authorization.lock() = Some(signer.pass_header("Bearer", Typ::READ_PASS, cluster_id));
        Ok(())
    }
}
