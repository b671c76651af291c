//! Registrations, new keys and reports.

use aegis_answers::schema;
use aegis_crypto::claims::AgentType;
use aegis_crypto::{Hasher, Jwk, NumberText, PublicKey};
use aegis_ledger::query::SpaceNames;
use aegis_ledger::{AgentId, Archive, Name, Ppb, ProblemCode, Registration, Report, SpaceId};
use serde::Deserialize;
use serde_json::value::RawValue;
use utoipa::ToSchema;

use crate::problem::Problem;
use crate::requests::time::parse_time;

/// An agent to register.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = AgentRegistration)]
pub(crate) struct RegisterRequest<'a> {
    /// The agent's id: 1 to 64 characters out of `A-Z a-z 0-9 . _ : -`. Required with an attestation; otherwise generated
    /// if absent.
    #[schema(value_type = Option<schema::AgentId>)]
    agent_id: Option<AgentId>,
    /// The agent's display name.
    name: String,
    /// The kind of agent.
    #[schema(value_type = schema::AgentType)]
    r#type: AgentType,
    /// The agent's Ed25519 public key as a JWK. A string with the key in PEM works too.
    #[serde(borrow)]
    #[schema(value_type = schema::PublicJwk)]
    public_key: &'a RawValue,
    /// The agent's voting weight in whole units; 1 if absent.
    weight: Option<u32>,
    /// The registrar's attestation: a compact JWS of type `aegis-registration+jws`.
    attestation: Option<String>,
    /// The claims of the attestation, signed with the agent's own key.
    proof: Option<String>,
    /// The name of the space that the agent joins. Only allowed without `agent_id`, which names the space itself.
    #[schema(value_type = Option<schema::Name>)]
    space: Option<Name>,
}

impl RegisterRequest<'_> {
    /// Converts the request into the ledger's command. The space is looked up by name among those that the caller may see.
    /// `request` is the idempotency key, if there is one.
    pub(crate) fn into_registration(
        self,
        archive: &dyn Archive,
        names: &SpaceNames,
        request: Option<&str>,
    ) -> Result<Registration, Problem> {
        let key = public_key(self.public_key)?;
        let id = match (self.agent_id, &self.space) {
            (id, None) => id,
            (None, Some(name)) => {
                let space = names.find(archive, name)?.ok_or_else(|| Problem::unknown_space(name))?;
                Some(fresh_id(&space.id, request, &key)?)
            }
            (Some(_), Some(_)) => {
                let reason = "an `agent_id` already contains the id of its space; leave one of them out";
                return Err(Problem::invalid_field("space", reason));
            }
        };
        Ok(Registration {
            id,
            name: self.name,
            agent_type: self.r#type,
            key,
            weight: self.weight.unwrap_or(1),
            attestation: self.attestation,
            proof: self.proof,
        })
    }
}

/// Generates a random id for an agent in a space. If a request with an idempotency key is repeated, it gets the same id
/// again.
fn fresh_id(space: &SpaceId, request: Option<&str>, key: &Jwk) -> Result<AgentId, Problem> {
    let digits = match request {
        Some(request) => Hasher::tagged("aegis/drawn-id/1")
            .bytes(request.as_bytes())
            .bytes(&key.public_key().to_bytes())
            .finish()
            .to_string(),
        None => format!("{:016x}", random()?),
    };
    let id = format!("{space}.{digits:.16}");
    Ok(id.parse().expect("hexadecimal digits and a dot are an id"))
}

pub(crate) fn random() -> Result<u64, Problem> {
    getrandom::u64().map_err(|error| {
        // Operators filter by this target, so it does not follow the path of the module.
        tracing::error!(target: "aegis_api::dto::agents", %error, "no random bytes");
        Problem::internal("this node has no random bytes to create an id; ask another node")
    })
}

/// Reads a public key. An invalid key has an error code of its own, since a weak key suggests an attack, not a typo.
fn public_key(raw: &RawValue) -> Result<Jwk, Problem> {
    let key = match serde_json::from_str::<String>(raw.get()) {
        Ok(pem) => PublicKey::from_pem(&pem)
            .map(Jwk::from)
            .ok_or_else(|| "the text is not a valid public key in PEM".to_owned()),
        Err(_) => Jwk::given(raw.get()).map_err(|error| error.to_string()),
    };
    key.map_err(|error| {
        let detail = format!(
            "`public_key`: {error}; send an Ed25519 key as a JWK (RFC 8037), or as `openssl pkey -pubout` writes it"
        );
        Problem::new(ProblemCode::InvalidKey, detail)
    })
}

/// Up to 256 agents to register.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = AgentBatch)]
pub(crate) struct RegisterBatch<'a> {
    /// The agents. Each is registered or refused on its own.
    #[serde(borrow)]
    #[schema(max_items = 256, value_type = Vec<RegisterRequest>)]
    pub(crate) agents: Vec<&'a RawValue>,
}

/// A new key for an agent.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = KeyReplacement)]
pub(crate) struct KeyRequest<'a> {
    /// The new Ed25519 key as a JWK. A string with the key in PEM works too.
    #[serde(borrow)]
    #[schema(value_type = schema::PublicJwk)]
    public_key: &'a RawValue,
    /// The registrar's attestation of the new key. Without it, an attested agent loses its attestation; in a cluster
    /// with a committee, the request is then refused.
    pub(crate) attestation: Option<String>,
    /// The claims of the attestation, signed with the new key.
    pub(crate) proof: Option<String>,
    /// A signed command. In a cluster with a committee, agents without an attestation need it; in all other cases,
    /// leave it out. It is a compact JWS of type `aegis-command+jws` as in `OrderRequest`, with the `command`
    /// `replace_key` and the additional claims `agent` and `jwk` (the new key).
    pub(crate) signature: Option<String>,
}

impl KeyRequest<'_> {
    pub(crate) fn key(&self) -> Result<Jwk, Problem> {
        public_key(self.public_key)
    }
}

/// An oracle's figures about an agent, each from 0 to 1. Figures with more than 9 decimals are rounded half up.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Report)]
pub(crate) struct ReportRequest {
    /// The time of the measurement. It must be later than that of the last report.
    #[schema(format = DateTime)]
    measured_at: String,
    /// Integrated information.
    #[schema(value_type = f64)]
    phi: NumberText,
    /// Coherence.
    #[schema(value_type = f64)]
    coherence: NumberText,
    /// Stability.
    #[schema(value_type = f64)]
    stability: NumberText,
    /// Divergence.
    #[schema(value_type = f64)]
    divergence: NumberText,
    /// Consciousness level.
    #[schema(value_type = f64)]
    consciousness_level: NumberText,
    /// A signed command. Required in a cluster with a committee, and refused in others. It is a compact JWS of type
    /// `aegis-command+jws` as in `OrderRequest`, with the `command` `report` and the additional claims `agent` and
    /// `report` (the fields above, with the figures as strings).
    pub(crate) signature: Option<String>,
}

impl ReportRequest {
    pub(crate) fn report(&self) -> Result<Report, Problem> {
        let figure = |field, number: &NumberText| {
            let figure = Ppb::rounded(number.as_str()).map(|Ppb(figure)| figure);
            figure.map_err(|error| Problem::invalid_field(field, error.to_string()))
        };
        Ok(Report {
            measured_at: parse_time("measured_at", &self.measured_at)?.0,
            phi_ppb: figure("phi", &self.phi)?,
            coherence_ppb: figure("coherence", &self.coherence)?,
            stability_ppb: figure("stability", &self.stability)?,
            divergence_ppb: figure("divergence", &self.divergence)?,
            consciousness_level_ppb: figure("consciousness_level", &self.consciousness_level)?,
        })
    }
}
