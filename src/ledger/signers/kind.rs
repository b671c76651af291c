//! The list of the kinds of signers.

use serde::{Deserialize, Serialize};

use super::ballot::{BallotRequest, BallotSettings};
use super::file::{FileRequest, FileSettings};
use super::format::Format;
use super::jwt::{JwtRequest, JwtSettings};
use super::safe::{SafeRequest, SafeSettings};
use super::ssh::{SshRequest, SshSettings};
use crate::refusals::{Refusal, SignerFault};

/// The kind of a signer, with the limits that it sets for requests.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SignerKind {
    Jwt(JwtSettings),
    Ballot(BallotSettings),
    Ssh(SshSettings),
    File(FileSettings),
    Safe(SafeSettings),
}

/// A description of what a signer should sign.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SignatureRequest {
    Jwt(JwtRequest),
    Ballot(BallotRequest),
    Ssh(SshRequest),
    File(FileRequest),
    Safe(SafeRequest),
}

impl SignerKind {
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Jwt(_) => "jwt",
            Self::Ballot(_) => "ballot",
            Self::Ssh(_) => "ssh",
            Self::File(_) => "file",
            Self::Safe(_) => "safe",
        }
    }

    /// Returns true if each seat signs with a key of its own, and not with a share of the signing key.
    pub const fn has_owner_keys(&self) -> bool {
        match self {
            Self::Safe(_) => true,
            Self::Jwt(_) | Self::Ballot(_) | Self::Ssh(_) | Self::File(_) => false,
        }
    }

    pub(super) fn check(&self) -> Result<(), Refusal> {
        match self {
            Self::Jwt(settings) => settings.check(),
            Self::Ballot(_) => Ok(()),
            Self::Ssh(settings) => settings.check(),
            Self::File(settings) => settings.check(),
            Self::Safe(_) => Ok(()),
        }
    }

    /// Returns the rules for a request, or fails if the request has another kind.
    pub(crate) fn format<'a>(&'a self, request: &'a SignatureRequest) -> Result<Box<dyn Format + 'a>, Refusal> {
        Ok(match (self, request) {
            (Self::Jwt(settings), SignatureRequest::Jwt(request)) => Box::new((settings, request)),
            (Self::Ballot(settings), SignatureRequest::Ballot(request)) => Box::new((settings, request)),
            (Self::Ssh(settings), SignatureRequest::Ssh(request)) => Box::new((settings, request)),
            (Self::File(settings), SignatureRequest::File(request)) => Box::new((settings, request)),
            (Self::Safe(settings), SignatureRequest::Safe(request)) => Box::new((settings, request)),
            _ => return Err(Refusal::invalid("content", SignerFault::OtherKind)),
        })
    }
}
