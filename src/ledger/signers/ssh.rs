//! The kind `ssh`: an OpenSSH certificate with which one key can log in for a limited time.

use aegis_crypto::PublicKey;
use aegis_crypto::ssh::{SshKey, UserCertificate};
use serde::{Deserialize, Serialize};

use super::format::{Decided, Format, Message, check_lifetime, other_kind};
use crate::documents::Document;
use crate::refusals::{FormatFault, LOGINS_MAX, Refusal, SSH_NAME_LEN_MAX, SignerFault};
use crate::tables::ThresholdSignature;

const LIFETIME_S_MAX: u32 = 366 * 86_400;
/// A certificate begins this much before its decision is final, since a server's clock may be behind.
const CLOCK_SKEW_S: u64 = 60;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SshSettings {
    /// The user names that a request can ask for. OpenSSH calls them principals.
    pub logins: Vec<String>,
    /// The longest lifetime that a request can ask for.
    pub longest_s: u32,
    /// Whether a request can ask for port forwarding. From level 7 on.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub forwarding: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SshRequest {
    pub public_key: SshKey,
    pub login: String,
    pub lifetime_s: u32,
    /// Whether the certificate permits port forwarding, which `ssh -J` needs on a jump host. From level 7 on.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub forwarding: bool,
}

/// Checks a login or a namespace. OpenSSH reads commas, spaces and wildcards in them as lists and patterns.
pub(super) fn check_ssh_name(field: &str, name: &str) -> Result<(), Refusal> {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"._-@".contains(&byte);
    if (1..=SSH_NAME_LEN_MAX).contains(&name.len()) && name.bytes().all(is_allowed) {
        Ok(())
    } else {
        Err(Refusal::invalid(field, FormatFault::SshName))
    }
}

impl SshSettings {
    pub(super) fn check(&self) -> Result<(), Refusal> {
        if !(1..=LOGINS_MAX).contains(&self.logins.len()) {
            return Err(Refusal::invalid("logins", FormatFault::Logins));
        }
        for login in &self.logins {
            check_ssh_name("logins", login)?;
        }
        check_lifetime("longest_s", self.longest_s, LIFETIME_S_MAX)
    }
}

impl SshRequest {
    fn certificate(&self, decided: &Decided) -> UserCertificate<'_> {
        let statement = &decided.statement;
        let from_s = decided.valid_from().0 / 1_000;
        UserCertificate {
            nonce: statement.proposal_digest,
            key: &self.public_key,
            serial: statement.proposal.0,
            key_id: statement.proposal.to_string(),
            login: &self.login,
            permits_forwarding: self.forwarding,
            valid_after_s: from_s.saturating_sub(CLOCK_SKEW_S),
            valid_before_s: from_s.saturating_add(self.lifetime_s.into()),
        }
    }
}

impl Format for (&SshSettings, &SshRequest) {
    fn check(&self, _: &Document) -> Result<(), Refusal> {
        let (settings, request) = self;
        if !settings.logins.contains(&request.login) {
            let fault = FormatFault::OtherLogin(settings.logins.clone());
            return Err(Refusal::invalid("login", fault));
        }
        if request.forwarding && !settings.forwarding {
            return Err(Refusal::invalid("forwarding", SignerFault::NoForwarding));
        }
        check_lifetime("lifetime_s", request.lifetime_s, settings.longest_s)
    }

    fn message(&self, decided: &Decided, key: Option<&PublicKey>) -> Result<Message, Refusal> {
        let (_, request) = self;
        let key = key.ok_or_else(other_kind)?;
        Ok(Message::Joint(request.certificate(decided).message(key)))
    }

    fn render(&self, decided: &Decided, signature: &ThresholdSignature) -> Result<String, Refusal> {
        let (_, request) = self;
        let (key, signature) = signature.joint().ok_or_else(other_kind)?;
        Ok(request.certificate(decided).text(key, &signature))
    }
}
