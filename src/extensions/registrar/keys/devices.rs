//! Further devices of a member. A key that the member has already signs a link, with which the other device sends its key.

use std::sync::Arc;
use std::time::Duration;

use aegis_crypto::{Digest, Jwk, Jws, Kid, Typ};
use aegis_language::{Text, t};
use aegis_ledger::{AgentId, STATEMENT_BYTES_MAX};
use axum::Json;
use axum::extract::State;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::invitation::Invitation;
use crate::keys::waiting_keys::{WAIT, WaitingKey};
use crate::refusal::{JoinRefusal, not_signed};
use crate::server::RegistrarServer;
use crate::signed::STATEMENT_SECONDS_MAX;

/// The claims of a statement about devices. Unlike a signed request, it can be sent by another device, and repeatedly.
#[derive(Deserialize)]
pub(crate) struct DeviceStatement<T> {
    /// The cluster's id.
    aud: Digest,
    /// The registrar's public URL, so that another server that gets the statement cannot pass it on. The pages of
    /// released versions leave it out.
    registrar: Option<String>,
    /// The key that signs the statement.
    pub(crate) jwk: Jwk,
    /// The time when the statement expires, in Unix seconds.
    exp: i64,
    #[serde(flatten)]
    pub(crate) content: T,
}

impl<T: DeserializeOwned> DeviceStatement<T> {
    /// Verifies a statement for this registrar. Whose key has signed it remains to be checked.
    pub(crate) fn read(text: &str, registrar: &RegistrarServer) -> Result<Self, JoinRefusal> {
        let now = Invitation::until(Duration::ZERO);
        Self::verify(text, registrar.cluster_id, &registrar.public_url, now)
    }

    fn verify(text: &str, cluster_id: Digest, url: &str, now: i64) -> Result<Self, JoinRefusal> {
        let damaged = |_| not_signed(t!("registrar-link-incomplete-changed"));
        let statement = Jws::parse(text, Typ::DEVICE, STATEMENT_BYTES_MAX).map_err(damaged)?;
        let claims: Self = statement.claims().map_err(damaged)?;
        statement.verify(claims.jwk.public_key()).map_err(damaged)?;
        if !(1..=STATEMENT_SECONDS_MAX).contains(&claims.exp.saturating_sub(now)) {
            return Err(not_signed(t!("registrar-link-expired-create")));
        }
        if claims.aud != cluster_id || claims.registrar.as_ref().is_some_and(|named| named != url) {
            return Err(not_signed(t!("registrar-link-another-site")));
        }
        Ok(claims)
    }
}

#[derive(Deserialize)]
struct MemberCommand {
    /// The member's id.
    sub: AgentId,
    command: DeviceCommand,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum DeviceCommand {
    /// Adds the key that comes with the statement.
    Add,
    /// Lists the keys that wait.
    List,
    /// Refuses a key that waits.
    Refuse(Kid),
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct DeviceBody {
    /// The signed statement.
    statement: String,
    /// For the command `add`: the registration, signed with the new key.
    proof: Option<String>,
}

#[derive(Serialize)]
pub(crate) struct WaitingDevices {
    devices: Vec<WaitingKey>,
}

/// Adds, lists or refuses further devices. Returns those that wait.
pub(crate) async fn devices(
    State(registrar): State<Arc<RegistrarServer>>,
    Json(body): Json<DeviceBody>,
) -> Result<Json<WaitingDevices>, JoinRefusal> {
    let statement = DeviceStatement::read(&body.statement, &registrar)?;
    let MemberCommand { sub, command } = statement.content;
    let member = registrar.holder(&sub, &statement.jwk).await?;
    match command {
        DeviceCommand::List => {}
        DeviceCommand::Refuse(kid) => registrar.refuse_key(&sub, &kid).await?,
        DeviceCommand::Add => {
            let proof = body.proof.ok_or_else(|| not_signed(Text::untranslated("the new key is missing")))?;
            let signer = statement.jwk.public_key().kid();
            // A recovery code is typed into a browser that has no key, and gives it one of its own.
            let is_code = registrar.queue.key_notes().read(&signer)?.is_some_and(|note| note.is_code);
            registrar.queue_key(&member, signer, proof, if is_code { Duration::ZERO } else { WAIT }).await?;
        }
    }
    let devices = registrar.waiting_keys(&member)?;
    Ok(Json(WaitingDevices { devices }))
}

#[cfg(test)]
mod tests {
    use aegis_crypto::{SecretKey, jws};
    use serde_json::json;

    use super::*;

    const URL: &str = "https://vote.example.org/registrar";

    #[test]
    fn a_statement_is_valid_for_one_cluster_registrar_and_time() {
        let key = |seed| SecretKey::from_seed(&[seed; 32]);
        let is_valid = |signer, cluster: &str, registrar: Option<&str>, now| {
            let mut claims = json!({
                "aud": Digest::of(cluster), "sub": "ann", "type": "human", "command": "add",
                "jwk": Jwk::from(key(1).public()), "exp": 1_000,
            });
            if let Some(registrar) = registrar {
                claims["registrar"] = registrar.into();
            }
            let text = jws::sign(Typ::DEVICE, &key(signer), &claims).unwrap();
            DeviceStatement::<MemberCommand>::verify(&text, Digest::of("own"), URL, now).is_ok()
        };
        assert!(is_valid(1, "own", Some(URL), 999));
        assert!(is_valid(1, "own", None, 999));
        assert!(!is_valid(2, "own", Some(URL), 999));
        assert!(!is_valid(1, "other", Some(URL), 999));
        assert!(!is_valid(1, "own", Some("https://other.example"), 999));
        assert!(!is_valid(1, "own", Some(URL), 1_000));
        assert!(!is_valid(1, "own", Some(URL), 999 - STATEMENT_SECONDS_MAX));
    }
}
