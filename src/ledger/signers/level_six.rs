//! The form of a subject that level 6 accepts. Refusals name these types and list their fields, so they must stay as the
//! release of that level has them.

#![expect(dead_code, reason = "all that counts is whether a subject can be read")]

use aegis_crypto::evm::{Address, CallData, OwnerChange};
use aegis_crypto::ssh::SshKey;
use serde::Deserialize;

use super::ballot::{BallotRequest, BallotSettings};
use super::file::{FileRequest, FileSettings};
use super::jwt::{JwtRequest, JwtSettings};
use super::safe::{SafeSettings, Wallet};
use crate::types::{AgentId, Category, Name};

#[derive(Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub(super) enum SignerSubject {
    DefineSigner(SignerDefinition),
    EndSigner {},
    Sign(SignatureRequest),
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct SignerDefinition {
    kind: SignerKind,
    people: Vec<AgentId>,
    need: u32,
    #[serde(default)]
    category: Option<Category>,
    #[serde(default)]
    group: Option<Name>,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum SignerKind {
    Jwt(JwtSettings),
    Ballot(BallotSettings),
    Ssh(SshSettings),
    File(FileSettings),
    Safe(SafeSettings),
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum SignatureRequest {
    Jwt(JwtRequest),
    Ballot(BallotRequest),
    Ssh(SshRequest),
    File(FileRequest),
    Safe(SafeRequest),
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SshSettings {
    logins: Vec<String>,
    longest_s: u32,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct SshRequest {
    public_key: SshKey,
    login: String,
    lifetime_s: u32,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct SafeRequest {
    wallet: Wallet,
    action: SafeAction,
    nonce: u64,
    #[serde(default)]
    replace: bool,
    owners: Vec<Address>,
    threshold: u8,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
enum SafeAction {
    Call {
        to: Address,
        #[serde(with = "crate::tables::statement::text")]
        value_wei: u128,
        #[serde(default)]
        data: CallData,
    },
    ChangeOwners(OwnerChange),
    Empty,
}
