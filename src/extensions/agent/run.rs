//! Recognizes the approvals that this agent has requested through its tools, and may use.
//!
//! An approval is valid for one run. It names the SHA-256 of a secret number that only the process that runs the action
//! knows. Here the number is derived from the agent's key and a nonce in the request's metadata, so any process that
//! has the key can use the approval, also after a restart. `aegis gate` draws a random number instead, so the tools
//! cannot use its approvals, even with the same key.

use aegis_crypto::{Digest, SecretKey};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use uuid::Uuid;

/// The `metadata` of a request for an approval.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct ModelRun {
    pub(super) nonce: String,
}

/// The parts of a request that identify its requester.
#[derive(Deserialize)]
struct RunDocument {
    content: RunContent,
    metadata: Option<Value>,
}

#[derive(Deserialize)]
struct RunContent {
    requester: String,
    run_sha256: Digest,
}

impl ModelRun {
    pub(super) fn draw() -> Self {
        let nonce = Uuid::new_v4().simple().to_string();
        Self { nonce }
    }

    /// The SHA-256 of the run's number. The number is an Ed25519 signature, which is the same each time, and which only
    /// the holder of the key can create.
    pub(super) fn sha256(&self, key: &SecretKey) -> Digest {
        let number = key.sign(format!("aegis/run/1\n{}", self.nonce).as_bytes());
        Digest::of(number.as_ref() as &[u8])
    }
}

/// Whether the agent has requested this approval through its tools. `document` is the text of the request.
pub(super) fn is_own(document: &[u8], agent: &str, key: &SecretKey) -> bool {
    let Ok(RunDocument { content, metadata }) = serde_json::from_slice(document) else {
        return false;
    };
    let run: Option<ModelRun> = metadata.and_then(|run| serde_json::from_value(run).ok());
    content.requester == agent && run.is_some_and(|run| run.sha256(key) == content.run_sha256)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn an_approval_can_be_used_only_with_the_requesters_key() {
        let key = SecretKey::from_seed(&[1; 32]);
        let run = ModelRun::draw();
        let document = |sha256: Digest, metadata: Value| {
            let content = json!({"requester": "claude", "run_sha256": sha256, "action": {}});
            json!({"content": content, "metadata": metadata}).to_string()
        };
        let own = document(run.sha256(&key), json!(run));
        assert!(is_own(own.as_bytes(), "claude", &key));
        assert!(!is_own(own.as_bytes(), "other", &key));
        assert!(!is_own(own.as_bytes(), "claude", &SecretKey::from_seed(&[2; 32])));
        // `aegis gate` draws a random number, and sends no metadata.
        let drawn = document(Digest::of("drawn"), Value::Null);
        assert!(!is_own(drawn.as_bytes(), "claude", &key));
    }
}
