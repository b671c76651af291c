//! Acts with many arguments.

use aegis_crypto::{Digest, Typ, jws};
use aegis_ledger::*;
use serde_json::{Value, json};

use crate::keys::{REGISTRAR, secret};
use crate::statements::unattested;
use crate::world::World;

const DAY_MS: u64 = 86_400_000;

/// Returns the act that uses the invitation with this text, and registers the key with this number.
pub fn using(world: &World, agent: AgentId, text: &str, key: u32) -> acts::UseInvitation {
    using_with_weight(world, agent, text, key, 1)
}

pub fn using_with_weight(world: &World, agent: AgentId, text: &str, key: u32, weight: u32) -> acts::UseInvitation {
    let claims = world.claims(&Registration { id: Some(agent.clone()), weight, ..unattested(key) });
    let signed_by = |signer| jws::sign(Typ::REGISTRATION, &secret(signer), &claims).unwrap();
    acts::UseInvitation {
        agent,
        digest: Digest::of(text),
        name: "Ann".to_owned(),
        attestation: signed_by(REGISTRAR),
        proof: signed_by(key),
    }
}

/// Returns the act that records the operator's invitation with this text for a new member.
pub fn inviting(world: &World, agent: AgentId, text: &str) -> acts::RecordInvitations {
    acts::RecordInvitations {
        invitations: vec![SignedInvitation { agent, digest: Digest::of(text), weight: 1 }],
        adds_keys: false,
        asked_by: None,
        role: Role::Member,
        expires_at: LedgerTime(world.now + 7 * DAY_MS),
    }
}

/// The tiers `spending`, with changes.
pub fn spending(changes: &Value) -> acts::SetTiers {
    let mut set = json!({
        "name": "spending", "field": "content.amount",
        "over": [{"over": 1_000, "category": "significant"}, {"over": 50_000, "category": "critical"}],
    });
    for (field, value) in changes.as_object().unwrap() {
        set[field] = value.clone();
    }
    serde_json::from_str(&set.to_string()).unwrap()
}
