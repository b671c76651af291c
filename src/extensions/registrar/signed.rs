//! Requests that a member signs with one of their present keys.
//!
//! The header `Authorization: Aegis <statement>` contains the signature, so it is checked before the body is read. The
//! statement names the request's whole URL and the digest of its body. So another server that gets it cannot pass it
//! on to this registrar, and nobody can use it for another request. A registrar accepts each statement once.

use std::sync::Arc;
use std::time::Duration;

use aegis_answers::agents::Agent;
use aegis_crypto::{Digest, Jwk, Jws, Kid, Typ};
use aegis_language::{Text, t};
use aegis_ledger::{AgentId, STATEMENT_BYTES_MAX};
use axum::body::{Body, Bytes, to_bytes};
use axum::extract::{FromRequest, FromRequestParts, Request};
use http::request::Parts;
use http::{StatusCode, header};
use serde::Deserialize;
use serde::de::DeserializeOwned;

use crate::invitation::Invitation;
use crate::refusal::{JoinRefusal, not_signed, refusal};
use crate::server::RegistrarServer;

/// The longest validity of a statement, in seconds.
pub(crate) const STATEMENT_SECONDS_MAX: i64 = 3_600;
const JSON_BYTES_MAX: usize = 64 * 1024;

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct RequestClaims {
    /// The cluster's id.
    aud: Digest,
    /// The member's id.
    sub: AgentId,
    /// The request's URL, with its query.
    url: String,
    /// The digest of the request's body.
    body: Digest,
    /// The key that signs the statement.
    jwk: Jwk,
    /// A random text, which tells equal requests apart.
    jti: String,
    /// The time when the statement expires, in Unix seconds.
    exp: i64,
}

impl RequestClaims {
    /// Checks everything about a statement that needs no data of the cluster.
    fn verify(text: &str, cluster_id: Digest, url: &str, now: i64) -> Result<Self, JoinRefusal> {
        let damaged = |_| not_signed(t!("registrar-requests-signature-invalid"));
        let statement = Jws::parse(text, Typ::REQUEST, STATEMENT_BYTES_MAX).map_err(damaged)?;
        let claims: Self = statement.claims().map_err(damaged)?;
        statement.verify(claims.jwk.public_key()).map_err(damaged)?;
        if claims.exp <= now || claims.exp - now > STATEMENT_SECONDS_MAX {
            return Err(not_signed(t!("registrar-request-expired-check")));
        }
        if claims.aud != cluster_id {
            return Err(not_signed(t!("registrar-request-another-cluster")));
        }
        if claims.url != url {
            let signed = &claims.url;
            return Err(not_signed(t!("registrar-request-signed-but", signed, url)));
        }
        Ok(claims)
    }
}

/// The head of a request whose signature is valid. Its body has not been read yet.
pub(crate) struct SignedHead {
    pub(crate) member: Agent,
    /// The key that has signed the request.
    pub(crate) signer: Kid,
    body: Digest,
}

impl SignedHead {
    /// Reads the body, and checks that it is the signed one.
    pub(crate) async fn read(&self, body: Body, bytes_max: usize) -> Result<Bytes, JoinRefusal> {
        let bytes = to_bytes(body, bytes_max).await.map_err(|_| {
            let detail = format!("the body was cut short, or has more than {bytes_max} bytes");
            refusal(StatusCode::BAD_REQUEST, "invalid_body", Text::untranslated(detail))
        })?;
        if Digest::of(&bytes) == self.body {
            Ok(bytes)
        } else {
            Err(not_signed(Text::untranslated("the body is not the one that was signed")))
        }
    }

    pub(crate) async fn read_json<T: DeserializeOwned>(&self, body: Body) -> Result<T, JoinRefusal> {
        let body = serde_json::from_slice(&self.read(body, JSON_BYTES_MAX).await?);
        body.map_err(|error| refusal(StatusCode::BAD_REQUEST, "invalid_body", Text::untranslated(error)))
    }
}

impl FromRequestParts<Arc<RegistrarServer>> for SignedHead {
    type Rejection = JoinRefusal;

    async fn from_request_parts(head: &mut Parts, registrar: &Arc<RegistrarServer>) -> Result<Self, JoinRefusal> {
        let authorization = head.headers.get(header::AUTHORIZATION);
        let text = authorization.and_then(|value| value.to_str().ok()?.strip_prefix("Aegis "));
        let text = text.ok_or_else(|| not_signed(Text::untranslated("the request is not signed")))?;
        let target = head.uri.path_and_query().map_or("", |path| path.as_str());
        let url = format!("{}{target}", registrar.public_url);
        let now = Invitation::until(Duration::ZERO);
        let claims = RequestClaims::verify(text, registrar.cluster_id, &url, now)?;
        let member = registrar.holder(&claims.sub, &claims.jwk).await?;
        registrar.used_statements.use_once(&claims.sub, &claims.jti, claims.exp, now)?;
        Ok(Self { member, signer: claims.jwk.public_key().kid(), body: claims.body })
    }
}

/// A request with a JSON body that a member has signed.
pub(crate) struct Signed<T> {
    pub(crate) member: Agent,
    pub(crate) body: T,
}

impl<T: DeserializeOwned> FromRequest<Arc<RegistrarServer>> for Signed<T> {
    type Rejection = JoinRefusal;

    async fn from_request(request: Request, registrar: &Arc<RegistrarServer>) -> Result<Self, JoinRefusal> {
        let (mut head, body) = request.into_parts();
        let head = SignedHead::from_request_parts(&mut head, registrar).await?;
        let body = head.read_json(body).await?;
        let member = head.member;
        Ok(Self { member, body })
    }
}

impl RegistrarServer {
    /// Returns the agent if it is still a member, and this is one of its present keys.
    pub(crate) async fn holder(&self, id: &AgentId, key: &Jwk) -> Result<Agent, JoinRefusal> {
        let registered = self.registered(id).await?;
        let holder = registered.filter(|agent| !agent.is_gone() && agent.has(&key.public_key().kid()));
        let revoked = || not_signed(t!("registrar-key-signed-revoked"));
        Ok(holder.ok_or_else(revoked)?.into_agent())
    }
}

#[cfg(test)]
mod tests {
    use aegis_crypto::{SecretKey, jws};
    use serde_json::json;

    use super::*;

    const URL: &str = "https://vote.example.org/registrar/invitations?confirm=false";

    /// A statement that expires at the time 1,000, names the key 1, and is signed with the key `signer`.
    fn statement(signer: u8) -> String {
        let jwk = Jwk::from(SecretKey::from_seed(&[1; 32]).public());
        let claims = json!({
            "aud": Digest::of("cluster"), "sub": "ann", "url": URL, "body": Digest::of("{}"), "jwk": jwk,
            "jti": "1", "exp": 1_000,
        });
        jws::sign(Typ::REQUEST, &SecretKey::from_seed(&[signer; 32]), &claims).unwrap()
    }

    #[test]
    fn a_statement_is_valid_for_one_cluster_url_and_time() {
        let is_valid = |signer, cluster: &str, url: &str, now| {
            RequestClaims::verify(&statement(signer), Digest::of(cluster), url, now).is_ok()
        };
        assert!(is_valid(1, "cluster", URL, 999));
        assert!(!is_valid(2, "cluster", URL, 999));
        assert!(!is_valid(1, "other", URL, 999));
        assert!(!is_valid(1, "cluster", &URL.replace("false", "true"), 999));
        assert!(!is_valid(1, "cluster", &URL.replace(".org", ".net"), 999));
        assert!(!is_valid(1, "cluster", URL, 1_000));
        assert!(!is_valid(1, "cluster", URL, 999 - STATEMENT_SECONDS_MAX));
    }
}
