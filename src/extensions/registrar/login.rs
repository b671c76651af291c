//! Logging in at an OpenID Connect provider: the authorization code flow with PKCE.
//!
//! Each person has one agent, even after several logins. The agent's id is derived from the person's identity at the
//! provider and from the registrar's key, so nobody else can find out which person an agent belongs to.

pub(crate) mod admission;
pub(crate) mod pages;
pub(crate) mod provider;

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use aegis_client::others::with_causes;
use aegis_crypto::{Digest, SecretKey};
use aegis_language::{Text, ToText, t};
use aegis_locks::Mutex;
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use openidconnect::core::{CoreAuthPrompt, CoreAuthenticationFlow, CoreIdToken};
use openidconnect::{
    AuthorizationCode, CsrfToken, Nonce, OAuth2TokenResponse as _, PkceCodeChallenge, PkceCodeVerifier, Scope,
    TokenResponse as _,
};
use reqwest::Url;
use serde_json::{Map, Value};

use crate::login::admission::{Claims, JoinRules, NotAdmitted};
use crate::login::provider::{Provider, ProviderError, ProviderFields, explained};

/// How long a person has to log in at the provider.
const LOGIN_WITHIN: Duration = Duration::from_secs(600);
/// The most logins that can be in progress at the same time.
const LOGINS_MAX: usize = 10_000;
/// The longest name that the ledger accepts, in characters.
const NAME_CHARS_MAX: usize = 200;

/// The provider, the rules of admission, and the logins in progress.
pub struct Logins {
    provider: Provider,
    admission: JoinRules,
    begun: Mutex<BTreeMap<String, Login>>,
}

/// A login in progress, while the person is at the provider.
struct Login {
    nonce: Nonce,
    verifier: PkceCodeVerifier,
    begun: Instant,
}

/// A person who has logged in and may join.
#[derive(Debug)]
pub(crate) struct Person {
    /// The person's name, if the provider knows it.
    pub(crate) name: Option<String>,
    issuer: String,
    subject: String,
}

impl Person {
    /// The part of the agent's id that identifies the person.
    pub(crate) fn tag(&self, registrar: &SecretKey) -> String {
        let text = format!("aegis/person/1\n{}\n{}", self.issuer, self.subject);
        // Ed25519 signatures are deterministic, and only the registrar can create this one.
        let signature = registrar.sign(text.as_bytes());
        let tag = Digest::of(signature.as_ref() as &[u8]).to_string();
        tag.chars().take(24).collect()
    }
}

/// The reason why a login ends without an invitation.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.to_text())]
pub(crate) enum LoginError {
    NoSuchLogin,
    TooMany,
    Provider(#[from] ProviderError),
    Refused(String),
    #[error(transparent)]
    NotAdmitted(#[from] NotAdmitted),
}

impl ToText for LoginError {
    fn to_text(&self) -> Text {
        match self {
            Self::NoSuchLogin => t!("registrar-login-took-too"),
            Self::TooMany => t!("registrar-too-many-people"),
            Self::Provider(error) => t!("registrar-login-provider-cannot-used", reason = Text::untranslated(error)),
            Self::Refused(reason) => t!("registrar-login-provider-says", reason = Text::untranslated(reason)),
            Self::NotAdmitted(error) => error.0.clone(),
        }
    }
}

fn refused(error: impl std::error::Error) -> LoginError {
    LoginError::Refused(with_causes(&error))
}

/// Removes control characters from a name and cuts it to the length that the ledger accepts.
pub(crate) fn presentable(name: &str) -> String {
    let shown = name.chars().filter(|char| !char.is_control());
    shown.take(NAME_CHARS_MAX).collect()
}

/// The claims of a verified ID token.
fn members(token: &CoreIdToken) -> Result<Map<String, Value>, LoginError> {
    let unreadable = || LoginError::Refused("its ID token cannot be read".to_owned());
    let token = token.to_string();
    let payload = token.split('.').nth(1).ok_or_else(unreadable)?;
    let payload = BASE64_URL_SAFE_NO_PAD.decode(payload).map_err(|_| unreadable())?;
    serde_json::from_slice(&payload).map_err(|_| unreadable())
}

impl Logins {
    pub fn new(provider: Provider, admission: JoinRules) -> Self {
        Self { provider, admission, begun: Mutex::default() }
    }

    /// Returns the URL of the provider's login page and the state of the login. With `again`, the person can choose
    /// another account.
    pub(crate) async fn begin(&self, again: bool) -> Result<(Url, String), LoginError> {
        let metadata = self.provider.metadata().await?;
        let client = self.provider.client(&metadata).await?;
        let (challenge, verifier) = PkceCodeChallenge::new_random_sha256();
        let mut asked =
            client.authorize_url(CoreAuthenticationFlow::AuthorizationCode, CsrfToken::new_random, Nonce::new_random);
        let scopes = [
            ("profile", true),
            ("email", self.admission.needs_email()),
            ("groups", self.admission.needs_groups() && metadata.has_scope("groups")),
        ];
        for (scope, _) in scopes.into_iter().filter(|(_, is_needed)| *is_needed) {
            asked = asked.add_scope(Scope::new(scope.to_owned()));
        }
        if again {
            asked = asked.add_prompt(CoreAuthPrompt::SelectAccount);
        }
        let (url, state, nonce) = asked.set_pkce_challenge(challenge).url();
        let mut begun = self.begun.lock();
        begun.retain(|_, login| login.begun.elapsed() < LOGIN_WITHIN);
        if begun.len() >= LOGINS_MAX {
            return Err(LoginError::TooMany);
        }
        let login = Login { nonce, verifier, begun: Instant::now() };
        begun.insert(state.secret().clone(), login);
        Ok((url, state.into_secret()))
    }

    /// Removes a login and returns it, unless it is unknown or has expired.
    fn end(&self, state: &str) -> Option<Login> {
        let mut begun = self.begun.lock();
        let login = begun.remove(state);
        login.filter(|login| login.begun.elapsed() < LOGIN_WITHIN)
    }

    /// Exchanges the code for the person's identity. This removes the login, even if the exchange fails.
    pub(crate) async fn finish(&self, state: &str, code: String) -> Result<Person, LoginError> {
        let login = self.end(state).ok_or(LoginError::NoSuchLogin)?;
        let metadata = self.provider.metadata().await?;
        let client = self.provider.client(&metadata).await?;
        let asked = client.exchange_code(AuthorizationCode::new(code)).set_pkce_verifier(login.verifier);
        let tokens = asked.request_async(&self.provider.sender()).await;
        let tokens = tokens.map_err(|error| LoginError::Refused(explained(&error)))?;
        let token =
            tokens.id_token().ok_or_else(|| LoginError::Refused("there is no ID token in its answer".to_owned()))?;
        let verifier = client
            .id_token_verifier()
            .set_allowed_algs(metadata.signing_algorithms())
            .require_issuer_match(!metadata.has_tenants());
        let verified = token.claims(&verifier, &login.nonce).map_err(refused)?;
        let mut claims = Claims { token: members(token)?, more: Map::new() };
        let issuer = metadata.issuer(claims.of_token("tid"));
        if verified.issuer().as_str() != issuer {
            let found = verified.issuer().as_str();
            return Err(LoginError::Refused(format!("its ID token is from {found}, not from {issuer}")));
        }
        let subject = verified.subject().as_str();
        let is_enough = claims.name().is_some() && self.admission.admit(&issuer, &claims).is_ok();
        if !is_enough {
            claims.more = self.more(&metadata, tokens.access_token(), subject).await?;
        }
        self.admission.admit(&issuer, &claims)?;
        Ok(Person { name: claims.name().map(|name| presentable(&name)), issuer, subject: subject.to_owned() })
    }

    /// Reads a person's claims from the provider's userinfo endpoint (OpenID Connect Core 1.0, section 5.3).
    async fn more(
        &self,
        metadata: &ProviderFields,
        token: &openidconnect::AccessToken,
        subject: &str,
    ) -> Result<Map<String, Value>, LoginError> {
        let Some(url) = metadata.userinfo_endpoint() else {
            return Ok(Map::new());
        };
        let user_info: Map<String, Value> = self.provider.get(url, Some(token)).await?;
        if user_info.get("sub").and_then(Value::as_str) == Some(subject) {
            Ok(user_info)
        } else {
            Err(LoginError::Refused("its user information is about somebody else".to_owned()))
        }
    }
}
