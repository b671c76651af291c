//! An OpenID Connect provider: its published metadata, and the requests to it.

use std::error::Error;
use std::time::Duration;

use aegis_answers::plain;
use aegis_client::others::{Unencrypted, check_credential_to, client_of_others, read_within, reason_of, with_causes};
use futures::FutureExt as _;
use futures::future::BoxFuture;
use openidconnect::core::{CoreClient, CoreErrorResponseType, CoreJsonWebKeySet, CoreJwsSigningAlgorithm};
use openidconnect::url::ParseError;
use openidconnect::{
    AccessToken, AuthType, AuthUrl, AuthorizationCode, ClientId, ClientSecret, EndpointNotSet, EndpointSet,
    HttpRequest, HttpResponse, IssuerUrl, PkceCodeChallenge, RedirectUrl, RequestTokenError, StandardErrorResponse,
    TokenUrl,
};
use reqwest::{StatusCode, Url};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

/// The provider must answer within this time.
const TIMEOUT: Duration = Duration::from_secs(10);
const ANSWER_BYTES_MAX: usize = 1 << 20;
/// If people of any tenant can log in, Microsoft publishes this text in place of the tenant's id.
const ANY_TENANT: &str = "{tenantid}";
/// Error codes that mean that the client's id or secret is wrong, and not the login.
const CLIENT_ERRORS: [&str; 4] =
    ["invalid_client", "unauthorized_client", "access_denied", "incorrect_client_credentials"];

/// An OpenID Connect client that knows the provider's authorization and token endpoints.
pub(crate) type ProviderClient =
    CoreClient<EndpointSet, EndpointNotSet, EndpointNotSet, EndpointNotSet, EndpointSet, EndpointNotSet>;
type TokenError = RequestTokenError<HttpError, StandardErrorResponse<CoreErrorResponseType>>;

/// A provider cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum ProviderError {
    /// The provider does not answer now, but may do so later.
    #[error("{url} does not answer: {reason}")]
    Away { url: String, reason: String },
    /// A setting of this registrar or of the provider is wrong.
    #[error("{0}")]
    Unfit(String),
}

/// The settings for a provider are not valid.
#[derive(Debug, thiserror::Error)]
pub enum ProviderSetupError {
    #[error("--issuer")]
    Issuer(#[source] ParseError),
    #[error("--public-url")]
    PublicUrl(#[source] ParseError),
    #[error("--issuer")]
    Unencrypted(#[from] Unencrypted),
    #[error(transparent)]
    Http(#[from] reqwest::Error),
}

/// An HTTP request got no usable answer.
#[derive(Debug, thiserror::Error)]
pub(crate) enum HttpError {
    #[error(transparent)]
    Http(#[from] reqwest::Error),
    #[error("the answer has more than {ANSWER_BYTES_MAX} bytes")]
    TooLong,
    #[error(transparent)]
    Unencrypted(#[from] Unencrypted),
    #[error(transparent)]
    Form(#[from] http::Error),
}

/// The fields of a provider's metadata that the registrar uses (OpenID Connect Discovery 1.0, section 3).
#[derive(Debug, Deserialize)]
pub(crate) struct ProviderFields {
    issuer: IssuerUrl,
    authorization_endpoint: AuthUrl,
    token_endpoint: TokenUrl,
    jwks_uri: String,
    userinfo_endpoint: Option<String>,
    scopes_supported: Option<Vec<String>>,
    token_endpoint_auth_methods_supported: Option<Vec<String>>,
    #[serde(default)]
    id_token_signing_alg_values_supported: Vec<Value>,
}

impl ProviderFields {
    /// The issuer that an ID token must name. `tenant` is the one that the token itself claims.
    pub(crate) fn issuer(&self, tenant: Option<&str>) -> String {
        let tenant = tenant.unwrap_or_default();
        self.issuer.as_str().replace(ANY_TENANT, tenant)
    }

    /// Returns true if each tenant has its own issuer.
    pub(crate) fn has_tenants(&self) -> bool {
        self.issuer.as_str().contains(ANY_TENANT)
    }

    /// The endpoint with more claims about a person, if the provider has one.
    pub(crate) fn userinfo_endpoint(&self) -> Option<&str> {
        self.userinfo_endpoint.as_deref()
    }

    /// Returns true if the provider says that it supports a scope.
    pub(crate) fn has_scope(&self, scope: &str) -> bool {
        let scopes = self.scopes_supported.iter().flatten();
        scopes.into_iter().any(|known| known == scope)
    }

    /// The algorithms that ID tokens may be signed with.
    pub(crate) fn signing_algorithms(&self) -> Vec<CoreJwsSigningAlgorithm> {
        let named = self.id_token_signing_alg_values_supported.iter();
        let mut known: Vec<_> = named.filter_map(|name| serde_json::from_value(name.clone()).ok()).collect();
        // Every provider must support RS256.
        known.push(CoreJwsSigningAlgorithm::RsaSsaPkcs1V15Sha256);
        known
    }

    /// Chooses how the client sends its secret to the token endpoint.
    fn auth_type(&self) -> Result<AuthType, ProviderError> {
        let Some(methods) = &self.token_endpoint_auth_methods_supported else {
            return Ok(AuthType::BasicAuth);
        };
        let has = |method: &str| methods.iter().any(|known| known == method);
        if has("client_secret_basic") {
            Ok(AuthType::BasicAuth)
        } else if has("client_secret_post") {
            Ok(AuthType::RequestBody)
        } else {
            let issuer = self.issuer.as_str();
            Err(ProviderError::Unfit(format!(
                "{issuer} does not accept a client secret, only {}",
                plain(&methods.join(", "))
            )))
        }
    }
}

/// Compares the issuer that the operator configured with the one that the provider names. A slash at the end makes no
/// difference.
fn is_same(asked: &str, found: &str) -> bool {
    let found = match asked.split('/').nth(3) {
        Some(tenant) => found.replace(ANY_TENANT, tenant),
        None => found.to_owned(),
    };
    asked.trim_end_matches('/') == found.trim_end_matches('/')
}

/// A provider, with the client id and secret that it issued to this registrar.
pub struct Provider {
    issuer: String,
    client_id: ClientId,
    secret: Option<ClientSecret>,
    redirect: RedirectUrl,
    http: reqwest::Client,
}

impl Provider {
    /// Prepares requests to the provider. After a login it sends browsers back to the registrar at `public_url`.
    pub fn new(
        issuer: &str,
        client_id: &str,
        secret: Option<&str>,
        public_url: &str,
    ) -> Result<Self, ProviderSetupError> {
        let url: Url = issuer.parse().map_err(ProviderSetupError::Issuer)?;
        check_credential_to(&url)?;
        let redirect = RedirectUrl::new(format!("{public_url}/callback"));
        Ok(Self {
            issuer: issuer.to_owned(),
            client_id: ClientId::new(client_id.to_owned()),
            secret: secret.map(|secret| ClientSecret::new(secret.to_string())),
            redirect: redirect.map_err(ProviderSetupError::PublicUrl)?,
            http: client_of_others(&url, TIMEOUT)?,
        })
    }

    /// Reads the provider's published metadata.
    pub(crate) async fn metadata(&self) -> Result<ProviderFields, ProviderError> {
        let issuer = self.issuer.trim_end_matches('/');
        let url = format!("{issuer}/.well-known/openid-configuration");
        let metadata: ProviderFields = self.get(&url, None).await?;
        let found = metadata.issuer.as_str();
        if is_same(&self.issuer, found) {
            return Ok(metadata);
        }
        let found = plain(found);
        Err(ProviderError::Unfit(format!("the provider at {issuer} has the issuer name {found}; use that as --issuer")))
    }

    /// Reads a JSON document, with a person's access token if one is given.
    pub(crate) async fn get<T: DeserializeOwned>(
        &self,
        url: &str,
        token: Option<&AccessToken>,
    ) -> Result<T, ProviderError> {
        let away = |reason: String| ProviderError::Away { url: url.to_owned(), reason };
        let mut request = self.http.get(url).header("accept", "application/json");
        if let Some(token) = token {
            let unfit = |error: &dyn Error| ProviderError::Unfit(format!("{url}: {error}"));
            check_credential_to(&url.parse().map_err(|error| unfit(&error))?).map_err(|error| unfit(&error))?;
            request = request.bearer_auth(token.secret());
        }
        let response = request.send().await.map_err(|error| away(reason_of(&error)))?;
        let status = response.status();
        if status.is_server_error() || status == StatusCode::TOO_MANY_REQUESTS {
            return Err(away(status.to_string()));
        }
        if !status.is_success() {
            return Err(ProviderError::Unfit(format!("{url} answers {status}")));
        }
        let body = read_within(response, ANSWER_BYTES_MAX).await.map_err(|error| away(reason_of(&error)))?;
        serde_json::from_slice(&body.unwrap_or_default()).map_err(|error| {
            ProviderError::Unfit(format!("{url} does not answer like an OpenID Connect provider: {error}"))
        })
    }

    /// Creates a client with the provider's current keys.
    pub(crate) async fn client(&self, metadata: &ProviderFields) -> Result<ProviderClient, ProviderError> {
        let keys: CoreJsonWebKeySet = self.get(&metadata.jwks_uri, None).await?;
        let client = CoreClient::new(self.client_id.clone(), metadata.issuer.clone(), keys)
            .set_auth_uri(metadata.authorization_endpoint.clone())
            .set_token_uri(metadata.token_endpoint.clone())
            .set_redirect_uri(self.redirect.clone());
        Ok(match &self.secret {
            Some(secret) => client.set_client_secret(secret.clone()).set_auth_type(metadata.auth_type()?),
            None => client,
        })
    }

    /// Returns the function that sends the requests of the `openidconnect` library.
    pub(crate) fn sender(&self) -> impl Fn(HttpRequest) -> BoxFuture<'static, Result<HttpResponse, HttpError>> + use<> {
        let http = self.http.clone();
        move |request| send(http.clone(), request).boxed()
    }

    /// Checks that the provider accepts this client's id and secret.
    pub async fn check(&self) -> Result<(), ProviderError> {
        let metadata = self.metadata().await?;
        let client = self.client(&metadata).await?;
        // This code is invalid. A provider says so only to a client that it knows, and refuses any other client.
        let (_, verifier) = PkceCodeChallenge::new_random_sha256();
        let code = AuthorizationCode::new("a-code-to-check-the-client-secret".to_owned());
        let asked = client.exchange_code(code).set_pkce_verifier(verifier);
        let Err(error) = asked.request_async(&self.sender()).await else {
            return Ok(());
        };
        match ProviderRefusal::of(&error) {
            Some(refusal) if CLIENT_ERRORS.contains(&refusal.error.as_str()) => {
                let issuer = &self.issuer;
                Err(ProviderError::Unfit(format!(
                    "{issuer} does not accept this --client-id and --client-secret: {refusal}"
                )))
            }
            _ => Ok(()),
        }
    }
}

async fn send(http: reqwest::Client, request: HttpRequest) -> Result<HttpResponse, HttpError> {
    let request = reqwest::Request::try_from(request)?;
    check_credential_to(request.url())?;
    let mut response = http.execute(request).await?;
    let mut answer = http::Response::builder().status(response.status());
    if let Some(headers) = answer.headers_mut() {
        std::mem::swap(headers, response.headers_mut());
    }
    let body = read_within(response, ANSWER_BYTES_MAX).await?.ok_or(HttpError::TooLong)?;
    Ok(answer.body(body.to_vec())?)
}

/// An error response of a provider (RFC 6749, section 5.2).
#[derive(Debug, Deserialize)]
pub(crate) struct ProviderRefusal {
    pub(crate) error: String,
    #[serde(default)]
    pub(crate) error_description: Option<String>,
}

impl std::fmt::Display for ProviderRefusal {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match &self.error_description {
            Some(description) => write!(f, "{} ({})", plain(description), plain(&self.error)),
            None => f.write_str(&plain(&self.error)),
        }
    }
}

impl ProviderRefusal {
    /// The provider's error message, if it sent one. Some providers send it with the status 200.
    fn of(error: &TokenError) -> Option<Self> {
        match error {
            TokenError::ServerResponse(response) => Some(Self {
                error: response.error().as_ref().to_owned(),
                error_description: response.error_description().cloned(),
            }),
            TokenError::Parse(_, body) => serde_json::from_slice(body).ok(),
            TokenError::Request(_) | TokenError::Other(_) => None,
        }
    }
}

/// Explains why the provider gave no tokens.
pub(crate) fn explained(error: &TokenError) -> String {
    ProviderRefusal::of(error).map_or_else(|| with_causes(error), |refusal| refusal.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_issuer_is_compared_without_the_slash_at_its_end() {
        for (asked, found) in [
            ("https://a.example", "https://a.example"),
            ("https://a.example", "https://a.example/"),
            ("https://a.example/realms/x/", "https://a.example/realms/x"),
            ("https://login.microsoftonline.com/common/v2.0", "https://login.microsoftonline.com/{tenantid}/v2.0"),
        ] {
            assert!(is_same(asked, found), "{asked} {found}");
        }
        assert!(!is_same("https://a.example", "https://b.example"));
        assert!(!is_same("https://a.example/x", "https://a.example/y"));
    }
}
