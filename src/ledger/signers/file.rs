//! The kind `file`: an SSH signature of a file, such as a release. The cluster sees only the file's digest.

use aegis_crypto::ssh::FileSignature;
use aegis_crypto::{Digest, PublicKey};
use serde::{Deserialize, Serialize};

use super::format::{Decided, Format, Message, other_kind};
use super::ssh::check_ssh_name;
use crate::documents::Document;
use crate::refusals::{FILE_NAME_LEN_MAX, FormatFault, Refusal};
use crate::tables::ThresholdSignature;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FileSettings {
    /// The purpose of the signatures, which verifiers name with `ssh-keygen -n`.
    pub namespace: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FileRequest {
    /// The name tells voters which file is meant. The signature does not cover it.
    pub name: String,
    pub sha256: Digest,
    /// The request repeats the signer's namespace, so that voters see all that is signed.
    pub namespace: String,
}

impl FileSettings {
    pub(super) fn check(&self) -> Result<(), Refusal> {
        check_ssh_name("namespace", &self.namespace)
    }
}

impl FileRequest {
    fn signature(&self) -> FileSignature<'_> {
        FileSignature { namespace: &self.namespace, sha256: self.sha256 }
    }
}

impl Format for (&FileSettings, &FileRequest) {
    fn check(&self, _: &Document) -> Result<(), Refusal> {
        let (settings, request) = self;
        if request.namespace != settings.namespace {
            let fault = FormatFault::OtherNamespace(settings.namespace.clone());
            return Err(Refusal::invalid("namespace", fault));
        }
        let name = &request.name;
        if (1..=FILE_NAME_LEN_MAX).contains(&name.len()) && !name.contains(char::is_control) {
            Ok(())
        } else {
            Err(Refusal::invalid("name", FormatFault::FileName))
        }
    }

    fn message(&self, _: &Decided, _: Option<&PublicKey>) -> Result<Message, Refusal> {
        let (_, request) = self;
        Ok(Message::Joint(request.signature().message()))
    }

    fn render(&self, _: &Decided, signature: &ThresholdSignature) -> Result<String, Refusal> {
        let (_, request) = self;
        let (key, signature) = signature.joint().ok_or_else(other_kind)?;
        Ok(request.signature().text(key, &signature))
    }
}
