//! An agent that reads a closed cluster with its key. It signs a read pass only after a node has asked for a credential.

use std::path::PathBuf;

use aegis_crypto::claims::ReadPassClaims;
use aegis_crypto::{Digest, SecretKey, Typ, jws};
use aegis_files::secret;
use aegis_ledger::AgentId;
use aegis_locks::Mutex;
use http::HeaderValue;

use crate::error::ClientError;

const PASS_S: i64 = 3_600;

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
    pub(crate) fn is_of_space(&self) -> bool {
        self.agent.space().is_some()
    }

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
        *self.authorization.lock() = Some(pass_header("Bearer", Typ::READ_PASS, cluster_id, (&self.agent, key)));
        Ok(())
    }
}

/// Signs a read pass or a draft pass, and returns the header `Authorization`. It has no origin, so no page can use it.
pub(crate) fn pass_header(scheme: &str, typ: Typ, aud: Digest, (agent, key): (&AgentId, &SecretKey)) -> HeaderValue {
    let iat = jiff::Timestamp::now().as_second();
    let claims =
        ReadPassClaims { aud, sub: agent.to_string(), iat, exp: iat.saturating_add(PASS_S), origin: String::new() };
    let pass = jws::sign(typ, key, &claims).expect("the claims of a pass are JSON");
    let mut header = HeaderValue::try_from(format!("{scheme} {pass}")).expect("a compact JWS is plain ASCII");
    header.set_sensitive(true);
    header
}
