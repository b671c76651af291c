//! Signers, and the threshold signatures that the committee makes for them.

use aegis_crypto::evm::Address;
use aegis_crypto::{Digest, Jwk, Kid, PublicKey};
use aegis_ledger::{AgentId, Name, ProposalNo, SeatName, SignerDefinition, SpaceId};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use utoipa::ToSchema;

use crate::path::ApiPath;
use crate::proposals::KeyCertificateBody;
use crate::schema;
use crate::values::{Text, Time};

pub const LIST: ApiPath<SignerList> = ApiPath::new("/signers");
pub const READ: ApiPath<SignerAnswer> = ApiPath::new("/signers/{name}");
pub const JWKS: ApiPath<KeySet> = ApiPath::new("/signers/{name}/jwks");
pub const SIGNATURE: ApiPath<SignatureAnswer> = ApiPath::new("/proposals/{id}/signature");

/// Every output about signers contains this sentence.
pub const NOTICE: &str = "Threshold signatures are an experiment: nobody outside the project has reviewed them.";

/// The signers of a space.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SignerList {
    /// The signers, sorted by name, without the built-in signer `decisions`. There are at most 100.
    pub signers: Vec<SignerSummary>,
    /// Whether the cluster allows signers.
    pub is_allowed: bool,
    /// A reminder that signers are an experiment.
    pub notice: String,
}

/// A signer in a list.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SignerSummary {
    /// The signer's name.
    #[schema(value_type = String, example = "prod")]
    pub name: Name,
    /// The format of its signatures, such as `jwt` or `ssh`.
    pub kind: String,
    /// The number of its people who must vote for a proposal.
    pub need: u32,
    /// The number of its people.
    pub people: usize,
    /// The proposal that has last defined it.
    #[schema(value_type = schema::ProposalId)]
    pub defined_by: Text<ProposalNo>,
}

/// A named key with which the committee signs after the signer's people have decided.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Signer)]
pub struct SignerAnswer {
    /// The signer's name.
    #[schema(value_type = String, example = "prod")]
    pub name: Name,
    /// The signer's space, or null for `default`.
    #[schema(value_type = Option<String>)]
    pub space: Option<SpaceId>,
    /// The digest from which its keys are derived.
    #[schema(value_type = String)]
    pub id: Digest,
    /// The format of its signatures, such as `jwt` or `ssh`.
    pub kind: String,
    /// Its settings and people, as in `define_signer`.
    #[schema(value_type = Object)]
    pub definition: Box<RawValue>,
    /// The number of decisions that have created or changed it.
    pub version: u32,
    /// The proposal that has created it.
    #[schema(value_type = schema::ProposalId)]
    pub created_by: Text<ProposalNo>,
    /// The proposal that has last defined it. New proposals name it in `metadata.aegis.signer.definition`.
    #[schema(value_type = schema::ProposalId)]
    pub defined_by: Text<ProposalNo>,
    /// Those of its people who can vote at present.
    #[schema(value_type = Vec<String>)]
    pub voters: Vec<AgentId>,
    /// The first 1,000 members of its group who are not among its people. They count only after a change adds them.
    #[schema(value_type = Vec<String>)]
    pub newcomers: Vec<AgentId>,
    /// Its Ed25519 key. Null for a Safe, and until the seats have made the signing key.
    #[schema(value_type = Option<schema::PublicJwk>)]
    pub public_key: Option<Jwk>,
    /// The signing key from which `public_key` is derived, or null.
    pub joint_key: Option<KeyCertificateBody>,
    /// For a Safe, the addresses of the present seats. Empty for other kinds.
    pub addresses: Vec<SeatAddress>,
    /// For a Safe, the addresses of seats that have left, or have another key now.
    #[schema(value_type = Vec<String>)]
    pub former_addresses: Vec<Address>,
    /// The number of owners that must sign, as far as the cluster knows the Safe. Null for other kinds.
    pub threshold: Option<u8>,
    /// A reminder that signers are an experiment.
    pub notice: String,
}

impl SignerAnswer {
    /// Fails if the signer has a kind or a setting that only a newer version knows.
    pub fn parsed_definition(&self) -> serde_json::Result<SignerDefinition> {
        serde_json::from_str(self.definition.get())
    }
}

/// The address with which a seat owns a Safe.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SeatAddress {
    /// The seat's name.
    #[schema(value_type = String)]
    pub seat: SeatName,
    /// The address, or null until the seat has published it.
    #[schema(value_type = Option<String>)]
    pub address: Option<Address>,
    /// The seat's Ed25519 signature of the address and the signer's id, in hexadecimal digits, or null.
    pub signature: Option<String>,
    /// Whether the address owns the Safe, as far as the cluster knows. Nodes never contact a chain.
    pub is_owner: bool,
}

/// A JSON Web Key Set (RFC 7517).
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct KeySet {
    /// The signer's present key, and then those that planned changes have kept listed. The list is empty for a Safe, and until the seats have made the signing key.
    pub keys: Vec<PublishedKey>,
    /// A reminder that signers are an experiment.
    pub notice: String,
}

/// An Ed25519 key as a JWK (RFC 8037).
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PublishedKey {
    /// Always `OKP`.
    pub kty: String,
    /// Always `Ed25519`.
    pub crv: String,
    /// The key in base64url.
    pub x: String,
    /// The key's thumbprint (RFC 7638), which the header of each token names.
    #[schema(value_type = String)]
    pub kid: Kid,
    /// Always `EdDSA`.
    pub alg: String,
    /// Always `sig`.
    pub r#use: String,
}

impl From<PublicKey> for PublishedKey {
    fn from(key: PublicKey) -> Self {
        let jwk = serde_json::json!(Jwk::from(key));
        let member = |name| jwk[name].as_str().unwrap_or_default().to_owned();
        Self {
            kty: member("kty"),
            crv: member("crv"),
            x: member("x"),
            kid: key.kid(),
            alg: "EdDSA".to_owned(),
            r#use: "sig".to_owned(),
        }
    }
}

/// The threshold signature of a proposal.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = ThresholdSignature)]
pub struct SignatureAnswer {
    /// The proposal's id.
    #[schema(value_type = schema::ProposalId)]
    pub proposal: Text<ProposalNo>,
    /// The signer's name.
    #[schema(value_type = String)]
    pub signer: Name,
    pub status: SignatureStatus,
    /// The text that the other program reads, such as a JWT. Null until the status is `signed`, and after the proposal's
    /// text was erased.
    pub output: Option<String>,
    /// The time at which the seats finished the signature, or null.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub signed_at: Option<Time>,
    /// While the status is `signing`: the seats that have not done their part.
    #[schema(value_type = Vec<String>)]
    pub missing_seats: Vec<SeatName>,
    /// Whether somebody has revoked the request. It is then never signed again.
    #[serde(default)]
    #[schema(required = true)]
    pub revoked: bool,
    /// A reminder that signers are an experiment.
    pub notice: String,
}

/// `not_started`: the signing has not begun, or the seats have given it up. `signing`: the seats are at work. `signed`: the
/// signature is finished.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SignatureStatus {
    NotStarted,
    Signing,
    Signed,
}
