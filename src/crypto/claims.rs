//! Claims: the payloads of the [statements](crate::jws) that voters, agents, authors, the registrar and administrators
//! sign.
//!
//! The ledger and the signers use the same types. Unknown members are rejected, and an optional member is absent rather
//! than `null`. This module checks only the form of the claims. The ledger checks the rest, such as the audience, the
//! voter's eligibility and the times. Times are Unix seconds as in RFC 7519, but without fractions.

mod order;
mod tables;
mod usual_vote;
mod vote;

use aegis_words::words;
use serde::{Deserialize, Serialize};

pub use order::{CommandClaims, OrderClaims, ReportClaims, Step};
pub use tables::TablesClaims;
pub use vote::{BallotAnswer, Rank, SecretVoteClaims, VoteClaims};

use crate::digest::Digest;
use crate::json::{NumberText, present};
use crate::key::Jwk;

words! {
    #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
    #[serde(rename_all = "lowercase")]
    pub enum AgentType {
        /// A language model.
        Llm = "llm",
        /// A person.
        Human = "human",
        /// A source of facts.
        Oracle = "oracle",
        /// A program.
        System = "system",
    }
}

/// An agent's registration: payload of [`crate::Typ::REGISTRATION`].
///
/// The registrar signs it as the attestation, and the agent signs the same claims as the
/// proof that it holds the key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RegistrationClaims<K = Jwk> {
    /// Cluster id.
    pub aud: Digest,
    pub agent_id: String,
    #[serde(rename = "type")]
    pub agent_type: AgentType,
    /// The voting weight, exactly as the signer wrote it.
    pub weight: NumberText,
    pub jwk: K,
    /// Time of signing.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub iat: Option<i64>,
}

/// A read pass: payload of [`crate::Typ::READ_PASS`]. Whoever has it can read what the agent may read, until it expires.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReadPassClaims {
    /// Cluster id.
    pub aud: Digest,
    /// The agent's id.
    pub sub: String,
    /// Time of signing, in Unix seconds.
    pub iat: i64,
    /// The time when the pass expires, in Unix seconds.
    pub exp: i64,
    /// The origin of the page that signed, like `https://example.org`.
    pub origin: String,
}

/// An author's signature under a proposal: payload of [`crate::Typ::PROPOSAL`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProposalClaims {
    /// Cluster id.
    pub aud: Digest,
    /// Agent id of the author.
    pub sub: String,
    /// SHA-256 of the proposal's document.
    pub digest: Digest,
    /// An id that is unique among the statements of this signer.
    pub jti: String,
    /// Time of signing.
    pub iat: i64,
    /// Expiry time.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub exp: Option<i64>,
}

/// An override of an approval rule: payload of [`crate::Typ::OVERRIDE`]. The signer acts without
/// the approvals that the rule requires. The rule belongs to the signer's space.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OverrideClaims {
    /// Cluster id.
    pub aud: Digest,
    /// Agent id of the signer.
    pub sub: String,
    /// The rule's name.
    pub rule: String,
    /// The rule's version.
    pub version: u32,
    /// SHA-256 of the approval request's document.
    pub digest: Digest,
    /// Why the action could not wait for approval.
    pub reason: String,
    /// Time of signing.
    pub iat: i64,
}

/// The founding of a new committee: payload of [`crate::Typ::FOUNDING`]. Each administrator signs
/// the same claims.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FoundingClaims {
    /// Cluster id.
    pub aud: Digest,
    /// The cluster's incarnation. A restore starts a new one.
    pub incarnation: u64,
    /// Epoch of the new committee.
    pub epoch: u64,
    /// Ordinal of the first closing that the new committee certifies.
    pub since: u64,
    /// Hash of the last entry of the audit log, as the signer has seen it.
    pub head: Digest,
    /// The seats, starting with seat 0.
    pub seats: Vec<FoundedSeat>,
    /// Time of signing.
    pub iat: i64,
}

/// A seat of the new committee.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FoundedSeat {
    /// The validator's name.
    pub name: String,
    /// The validator's public key.
    pub public_key: Jwk,
}

#[cfg(test)]
mod tests {
    use serde::de::DeserializeOwned;
    use serde_json::{Value, json};

    use super::*;
    use crate::json::{JsonError, Limits, from_slice_strict};
    use crate::key::SecretKey;

    fn read<T: DeserializeOwned>(claims: &Value) -> Result<T, JsonError> {
        from_slice_strict(claims.to_string().as_bytes(), Limits::default())
    }

    fn refusal<T: DeserializeOwned>(claims: &Value) -> String {
        match read::<T>(claims) {
            Ok(_) => panic!("{claims} was accepted"),
            Err(error) => error.to_string(),
        }
    }

    fn with(mut claims: Value, member: &str, value: Value) -> Value {
        claims[member] = value;
        claims
    }

    fn registration() -> Value {
        json!({
            "aud": Digest::of("cluster"), "agent_id": "agent-7", "type": "llm", "weight": 1,
            "jwk": SecretKey::from_seed(&[1; 32]).public(),
        })
    }

    fn proposal() -> Value {
        json!({
            "aud": Digest::of("cluster"), "sub": "agent-7", "digest": Digest::of("document"),
            "jti": "1", "iat": 1_800_000_000,
        })
    }

    fn overriding() -> Value {
        json!({
            "aud": Digest::of("cluster"), "sub": "agent-7", "rule": "deploy", "version": 2,
            "digest": Digest::of("document"), "reason": "The site is down.", "iat": 1_800_000_000,
        })
    }

    #[test]
    fn claims_are_written_as_they_are_read() {
        let claims: OverrideClaims = read(&overriding()).unwrap();
        assert_eq!(serde_json::to_value(claims).unwrap(), overriding());
        for claims in [registration(), with(registration(), "iat", json!(-1))] {
            let read: RegistrationClaims = read(&claims).unwrap();
            assert_eq!(serde_json::to_value(read).unwrap(), claims);
        }
        for claims in [proposal(), with(proposal(), "exp", json!(2))] {
            let read: ProposalClaims = read(&claims).unwrap();
            assert_eq!(serde_json::to_value(read).unwrap(), claims);
        }
    }

    /// Checks that each member is required unless it is optional, and that it cannot be `null`, an
    /// object or an array.
    fn each_member_has_its_type<T: DeserializeOwned>(full: &Value, optional: &[&str]) {
        for member in full.as_object().unwrap().keys() {
            let mut without = full.clone();
            without.as_object_mut().unwrap().remove(member);
            if optional.contains(&member.as_str()) {
                assert!(read::<T>(&without).is_ok(), "{member}");
            } else {
                assert!(refusal::<T>(&without).contains(&format!("missing field `{member}`")));
            }
            for value in [json!(null), json!({}), json!([]), json!(false)] {
                let refusal = refusal::<T>(&with(full.clone(), member, value));
                assert!(refusal.contains(&format!("(/{member}")), "{refusal}");
            }
        }
        let unknown = refusal::<T>(&with(full.clone(), "extra", json!(1)));
        assert!(unknown.contains("(/extra): unknown field; the known ones are `aud`"), "{unknown}");
        let values: Vec<Value> = full.as_object().unwrap().values().cloned().collect();
        assert!(refusal::<T>(&Value::from(values)).contains("expected an object, found an array"));
    }

    #[test]
    fn members_of_claims_are_required_typed_and_known() {
        let full = with(registration(), "iat", json!(2));
        each_member_has_its_type::<RegistrationClaims>(&full, &["iat"]);
        let full = with(proposal(), "exp", json!(2));
        each_member_has_its_type::<ProposalClaims>(&full, &["exp"]);
        each_member_has_its_type::<OverrideClaims>(&overriding(), &[]);
    }

    #[test]
    fn a_weight_is_a_number() {
        let claims = registration().to_string().replace("\"weight\":1", "\"weight\":0.10");
        let claims: RegistrationClaims = from_slice_strict(claims.as_bytes(), Limits::default()).unwrap();
        assert_eq!(claims.weight.as_str(), "0.10");
        assert!(read::<RegistrationClaims>(&with(registration(), "weight", json!("1"))).is_err());
    }

    #[test]
    fn unknown_agent_types_are_rejected() {
        for (agent_type, expected) in [
            ("llm", AgentType::Llm),
            ("human", AgentType::Human),
            ("oracle", AgentType::Oracle),
            ("system", AgentType::System),
        ] {
            let claims = with(registration(), "type", json!(agent_type));
            assert_eq!(read::<RegistrationClaims>(&claims).unwrap().agent_type, expected);
            assert_eq!(expected.as_str(), agent_type);
        }
        for other in ["LLM", "robot", ""] {
            let claims = with(registration(), "type", json!(other));
            assert!(refusal::<RegistrationClaims>(&claims).contains("expected one of `llm`, `human`,"));
        }
    }

    #[test]
    fn a_registration_with_a_private_key_is_rejected() {
        let secret = SecretKey::from_seed(&[1; 32]).to_jwk_json();
        let private: Value = serde_json::from_str(&secret).unwrap();
        let refusal = refusal::<RegistrationClaims>(&with(registration(), "jwk", private));
        assert!(refusal.contains("(/jwk): the JWK contains the private key"), "{refusal}");
    }
}
