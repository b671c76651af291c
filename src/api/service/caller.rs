//! The caller of an operation, and the idempotency key of the request.

use std::sync::OnceLock;
use std::sync::atomic::AtomicBool;

use aegis_crypto::Digest;
use aegis_http::Holder;
use aegis_ledger::{Principal, RequestKey};

use super::Service;
use crate::backend::Credential;
use crate::failed_write::Repetition;
use crate::problem::Problem;

/// The maximum length of an idempotency key, in bytes.
const KEY_BYTES_MAX: usize = 128;

/// The caller of an operation, no matter through which interface.
pub(crate) struct ApiCaller<'a> {
    /// The token in the request. An empty text is an invalid token.
    pub(crate) token: Option<&'a str>,
    /// The idempotency key, if the client sent one (`Idempotency-Key`). A repeated request gets the first answer again.
    pub(crate) idempotency_key: Option<&'a str>,
    /// The digest of the request's method, path and content.
    pub(crate) request_digest: Digest,
    /// The caller's address and identity.
    pub(crate) identity: &'a CallerIdentity,
}

/// The address of a request, and the caller's identity once it is known.
pub(crate) struct CallerIdentity {
    client: Holder,
    authenticated: OnceLock<Holder>,
    /// The holder of the request's token.
    bearer: OnceLock<Holder>,
    /// Whether the caller gets the stored answer to an earlier request.
    pub(crate) is_replayed: AtomicBool,
    /// Whether the ledger has accepted an entry of the request.
    pub(crate) was_written: AtomicBool,
    pub(crate) repetition: OnceLock<Repetition>,
}

/// The caller whose rates count.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum RatedCaller {
    Bearer(Holder),
    /// An address, and the signer if there is one. Anybody can send a signed text again, which must not use up the
    /// allowance that its signer has elsewhere.
    At(Holder, Option<Holder>),
}

impl CallerIdentity {
    /// A request whose caller is only known by its address.
    pub(crate) const fn of(client: Holder) -> Self {
        Self {
            client,
            authenticated: OnceLock::new(),
            bearer: OnceLock::new(),
            is_replayed: AtomicBool::new(false),
            was_written: AtomicBool::new(false),
            repetition: OnceLock::new(),
        }
    }

    /// Records the caller's identity. Later calls change nothing.
    pub(crate) fn identify(&self, principal: &Principal) {
        self.authenticated.get_or_init(|| Holder::Principal(principal.clone()));
    }

    /// Records that the caller has a valid token.
    pub(super) fn identify_by_token(&self, bearer: Holder) {
        self.authenticated.get_or_init(|| bearer.clone());
        self.bearer.get_or_init(|| bearer);
    }

    /// Returns `None` for the administrator's token, which has no limits.
    pub(super) fn rated(&self) -> Option<RatedCaller> {
        match self.bearer.get() {
            Some(Holder::Principal(Principal::Administrator)) => None,
            Some(bearer) => Some(RatedCaller::Bearer(bearer.clone())),
            None => Some(RatedCaller::At(self.client.clone(), self.authenticated_holder())),
        }
    }

    /// The caller's identity, if it was recorded.
    pub(crate) fn authenticated(&self) -> Option<&Holder> {
        self.authenticated.get()
    }

    /// The holder whose limits apply: the authenticated caller, or otherwise the address.
    pub(crate) fn holder(&self) -> Holder {
        self.authenticated_holder().unwrap_or_else(|| self.client.clone())
    }

    /// The holder of the token, or else the address. Anybody can send a signed text, so its signer does not count.
    pub(super) fn sender(&self) -> Holder {
        self.bearer.get().unwrap_or(&self.client).clone()
    }

    fn authenticated_holder(&self) -> Option<Holder> {
        // A batch has many voters, so its address counts instead.
        let voters = Holder::Principal(Principal::Voters);
        self.authenticated().filter(|authenticated| **authenticated != voters).cloned()
    }
}

impl ApiCaller<'_> {
    pub(crate) fn credential(&self) -> Credential {
        self.token.unwrap_or_default().to_owned().into()
    }

    /// The idempotency key, if the client sent a valid one.
    fn idempotency_key(&self) -> Result<Option<&str>, Problem> {
        let Some(key) = self.idempotency_key else {
            return Ok(None);
        };
        let is_visible = key.bytes().all(|byte| byte.is_ascii_graphic());
        if is_visible && (1..=KEY_BYTES_MAX).contains(&key.len()) {
            return Ok(Some(key));
        }
        let detail = format!("`Idempotency-Key` must have 1 to {KEY_BYTES_MAX} visible ASCII characters");
        Err(Problem::invalid_header(detail))
    }

    fn key(&self, key: String) -> RequestKey {
        RequestKey { key, body: self.request_digest }
    }

    /// Creates the request's key from a name in its signed statement. So a repeated statement is a repeated request.
    pub(super) fn key_from_statement(&self, kind: &str, id: &str) -> Result<RequestKey, Problem> {
        match self.idempotency_key()? {
            Some(given) if unquoted(given) != id => Err(Problem::invalid_header(format!(
                "the {kind} of the signed statement already identifies this request: leave `Idempotency-Key` out, or set it to \
                 `{id}`"
            ))),
            _ => Ok(self.key(format!("{kind}:{id}"))),
        }
    }
}

impl Service {
    /// Generates a key, with which the node and the client can repeat a request. The client sends it in `place`.
    pub(crate) fn name_request(&self, identity: &CallerIdentity, place: &'static str) -> String {
        let key = self.fresh_request_id();
        identity.repetition.get_or_init(|| Repetition::WithKey { key: key.clone(), place });
        key
    }

    pub(super) fn key(&self, caller: &ApiCaller<'_>) -> Result<RequestKey, Problem> {
        let generated = || self.name_request(caller.identity, "the header `Idempotency-Key`");
        Ok(caller.key(format!("key:{}", caller.idempotency_key()?.map_or_else(generated, str::to_owned))))
    }

    /// Creates a key for a request that only the node itself repeats.
    pub(super) fn generated_key(&self, caller: &ApiCaller<'_>) -> RequestKey {
        caller.key(format!("node:{}", self.fresh_request_id()))
    }

    /// Creates a key for a request whose answer cannot be given again. Fails early if the client sent an idempotency
    /// key.
    pub(super) fn key_without_repeat(&self, caller: &ApiCaller<'_>) -> Result<RequestKey, Problem> {
        match caller.idempotency_key()? {
            Some(_) => Err(Problem::invalid_header(
                "this answer is only given once and cannot be repeated: leave `Idempotency-Key` out",
            )),
            None => {
                caller.identity.repetition.get_or_init(|| Repetition::Impossible);
                Ok(self.generated_key(caller))
            }
        }
    }
}

/// Removes the quotes around a structured field (RFC 8941, section 3.3.3).
fn unquoted(name: &str) -> &str {
    let inner = name.strip_prefix('"').and_then(|inner| inner.strip_suffix('"'));
    inner.unwrap_or(name)
}
