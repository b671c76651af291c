//! `aegis signer` manages signers, and `aegis signer request` asks one for a threshold signature.

mod amount;
mod certificates;
mod chain;
mod definition;
mod follow;
mod key;
mod nonces;
mod output;
mod owners;
pub(crate) mod proposal;
mod request;
mod safe_checks;
pub(crate) mod seal;
pub(crate) mod signer;
mod sync;
