//! The client with which a new agent asks a registrar.

use std::time::Duration;

use aegis_answers::plain;
use aegis_client::others::{Unencrypted, check_credential_to, client_trusting, read_within, reason_of};
use aegis_crypto::claims::AgentType;
use aegis_crypto::{Digest, SecretKey, Typ, jws};
use openidconnect::url::ParseError;
use reqwest::Url;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::invitation::{Invitation, NotEnrolled};
use crate::messages::{Enrolled, JoinAnswer, JoinWithInvitation, JoinWithoutInvitation, RequestStatus};

const TIMEOUT: Duration = Duration::from_secs(30);
/// The longest answer that a registrar may send, in bytes. The answer contains the genesis document.
const ANSWER_BYTES_MAX: usize = 1 << 20;

/// An agent could not join.
#[derive(Debug, thiserror::Error)]
pub enum JoinError {
    #[error(transparent)]
    Invitation(#[from] NotEnrolled),
    #[error(transparent)]
    Address(#[from] ParseError),
    #[error(transparent)]
    Unencrypted(#[from] Unencrypted),
    #[error(transparent)]
    Setup(reqwest::Error),
    #[error("the registrar at {url} does not answer: {reason}")]
    Unreachable { url: String, reason: String },
    #[error("the registrar at {url}")]
    Answer { url: String, source: serde_json::Error },
    #[error(
        "the key works two days after the link was opened, or when an operator approves it; run the same command again then"
    )]
    Waiting,
    /// The text is the registrar's reason.
    #[error("{0}")]
    Refused(String),
    #[error("the invitation is for another cluster than the genesis document that the registrar sent")]
    OtherCluster,
}

#[derive(Deserialize)]
struct RefusalDetail {
    detail: String,
}

/// Returns a registrar's URL without its fragment and without a slash at its end.
pub fn base_url(url: &Url) -> String {
    let mut url = url.clone();
    url.set_fragment(None);
    url.as_str().trim_end_matches('/').to_owned()
}

/// An HTTP client for a registrar.
pub struct RegistrarClient {
    address: String,
    authority: Option<Vec<u8>>,
}

impl RegistrarClient {
    /// `link` is the registrar's address, or the link of an invitation. The certificate of `authority` is trusted in
    /// addition to those of this machine.
    pub fn new(link: &Url, authority: Option<Vec<u8>>) -> Self {
        let address = base_url(link);
        let address = address.strip_suffix("/join").unwrap_or(&address).to_owned();
        Self { address, authority }
    }

    /// Asks for an invitation. Returns `None` until an operator has approved the request.
    pub async fn request(&self, name: String, r#type: AgentType, key: &SecretKey) -> Result<Option<String>, JoinError> {
        let request = JoinWithoutInvitation { name, r#type, public_key: key.public().into() };
        let status: RequestStatus = self.ask("/requests", &request).await?;
        Ok(status.invitation)
    }

    /// Registers a key with the text of an invitation. Returns what the invitation says, and the registrar's answer.
    pub async fn join(&self, text: String, key: &SecretKey) -> Result<(Invitation, Enrolled), JoinError> {
        let invitation = Invitation::read(&text)?;
        let claims = invitation.claims(&key.public().into());
        let proof = jws::sign(Typ::REGISTRATION, key, &claims).expect("claims have only members that serialize");
        let enrolled = self.join_with(&invitation, text, proof).await?;
        Ok((invitation, enrolled))
    }

    /// Like [`join`](Self::join), for a key that has signed its registration elsewhere.
    pub async fn join_with(&self, invitation: &Invitation, text: String, proof: String) -> Result<Enrolled, JoinError> {
        let request = JoinWithInvitation { invitation: text, proof };
        let enrolled = match self.ask("/join", &request).await? {
            JoinAnswer::Enrolled(enrolled) => enrolled,
            JoinAnswer::Waiting { .. } => return Err(JoinError::Waiting),
        };
        let genesis = enrolled.cluster.genesis.as_ref();
        if genesis.is_some_and(|genesis| Digest::of(genesis) != invitation.aud) {
            return Err(JoinError::OtherCluster);
        }
        Ok(enrolled)
    }

    async fn ask<T: DeserializeOwned>(&self, path: &str, body: &impl Serialize) -> Result<T, JoinError> {
        let url = format!("{}{path}", self.address);
        let target: Url = url.parse()?;
        // An invitation travels in the request or in the answer.
        check_credential_to(&target)?;
        let http = client_trusting(&target, TIMEOUT, self.authority.as_deref());
        let request = http.map_err(JoinError::Setup)?.post(target).json(body);
        let unreachable =
            |error: reqwest::Error| JoinError::Unreachable { url: url.clone(), reason: reason_of(&error) };
        let response = request.send().await.map_err(unreachable)?;
        let status = response.status();
        let body = read_within(response, ANSWER_BYTES_MAX).await.map_err(unreachable)?.unwrap_or_default();
        if status.is_success() {
            let answer = serde_json::from_slice(&body);
            return answer.map_err(|source| JoinError::Answer { url, source });
        }
        Err(JoinError::Refused(match serde_json::from_slice(&body) {
            Ok(RefusalDetail { detail }) => plain(&detail),
            Err(_) => status.to_string(),
        }))
    }
}
