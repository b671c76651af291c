//! Reasons for refusing the settings of a signer, or a request, of the kinds `ssh`, `file` and `safe`.

use aegis_crypto::evm::Address;
use serde::{Deserialize, Serialize};

pub(crate) const LOGINS_MAX: usize = 64;
pub(crate) const SSH_NAME_LEN_MAX: usize = 128;
pub(crate) const FILE_NAME_LEN_MAX: usize = 255;
pub(crate) const SAFE_OWNERS_MAX: usize = 64;
pub(crate) const CALL_DATA_LEN_MAX: usize = 8_192;

/// New variants are appended, since refusals are replicated.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum FormatFault {
    #[error("name 1 to {LOGINS_MAX} logins")]
    Logins,
    #[error("use 1 to {SSH_NAME_LEN_MAX} of the characters A-Z a-z 0-9 . _ - @")]
    SshName,
    #[error("the signer allows only these logins: {}", .0.join(", "))]
    OtherLogin(Vec<String>),
    #[error("the name of a file has 1 to {FILE_NAME_LEN_MAX} bytes, and no control characters")]
    FileName,
    #[error("the signer signs only in the namespace {0}")]
    OtherNamespace(String),
    #[error("the signer has no Safe yet; an owner names it with `aegis signer change`")]
    NoSafe,
    #[error("the signer signs only for the Safe {address} on the chain {chain_id}")]
    OtherSafe { chain_id: u64, address: Address },
    #[error("list 1 to {SAFE_OWNERS_MAX} different owners, and a threshold from 1 to their number")]
    Owners,
    #[error("the data of a call has at most {CALL_DATA_LEN_MAX} bytes")]
    CallData,
    #[error(
        "a Safe may not call itself, since that could give others control of it; `aegis signer sync` changes its owners"
    )]
    CallOfSafe,
    #[error("the change does not fit the owners that the request lists")]
    OwnerChange,
    #[error("{0} is not the address of a seat")]
    NoSeat(Address),
    #[error("after this change the threshold must be from {min} to {max}")]
    Threshold { min: u8, max: usize },
    #[error(
        "the transaction with the nonce {nonce} changes these owners; send it first, and then ask again. If the Safe has got \
         them back since, run `aegis signer sync`"
    )]
    BehindOwnerChange { nonce: u64 },
    #[error("after this change, the {others} owners who are no seats could pay alone")]
    OthersPayAlone { others: usize },
}
