//! The genesis document of test clusters. The histories of released versions depend on its bytes.

use aegis_crypto::Digest;
use aegis_ledger::{Genesis, initial_policies_digest};
use serde_json::{Value, json};

use crate::keys::{ADMINISTRATOR, REGISTRAR, VALIDATOR, jwk};

/// Returns a genesis document with this many seats, named `v0`, `v1` and so on.
pub fn genesis_document(seats: u32) -> Value {
    let seat = |n| json!({"seat": n, "name": format!("v{n}"), "public_key": jwk(VALIDATOR + n)});
    json!({
        "version": 1, "name": "test", "created_at": "2026-01-01T00:00:00Z",
        "nonce": Digest::of("nonce"), "registrar": jwk(REGISTRAR), "administrators": [jwk(ADMINISTRATOR)],
        "policies": initial_policies_digest(), "committee": (0..seats).map(seat).collect::<Vec<_>>(),
    })
}

pub fn genesis_with(seats: u32) -> Genesis {
    Genesis::parse(serde_json::to_vec(&genesis_document(seats)).unwrap()).unwrap()
}
