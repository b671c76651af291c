//! Keys and agents, made from numbers.

use aegis_crypto::{Jwk, PublicKey, SecretKey};
use aegis_ledger::{AgentId, Principal};

pub const REGISTRAR: u32 = 1_000_000;
pub const ADMINISTRATOR: u32 = REGISTRAR + 1;
/// The number of the key of validator 0. The keys of the other validators have the following numbers.
pub const VALIDATOR: u32 = 2_000_000;
const VALIDATORS: u32 = 64;

pub fn seed(n: u32) -> [u8; 32] {
    let mut bytes = [7; 32];
    bytes[..4].copy_from_slice(&n.to_be_bytes());
    bytes
}

pub fn secret(n: u32) -> SecretKey {
    SecretKey::from_seed(&seed(n))
}

pub fn jwk(n: u32) -> serde_json::Value {
    serde_json::to_value(Jwk::from(secret(n).public())).unwrap()
}

/// Returns the secret key of the validator with this public key.
pub fn validator(key: &PublicKey) -> SecretKey {
    let mut all = (VALIDATOR..VALIDATOR + VALIDATORS).map(secret);
    all.find(|secret| secret.public() == *key).unwrap()
}

/// The id of the agent that has the key with this number.
pub fn id(n: u32) -> AgentId {
    format!("a{n}").parse().unwrap()
}

pub fn agent(n: u32) -> Principal {
    Principal::Agent(id(n))
}
