//! Submits proposals, for several routes.

use std::borrow::Cow;
use std::collections::BTreeMap;

use aegis_answers::proposals::{self, ProposalSubmitted};
use aegis_answers::{Text, Time};
use aegis_crypto::canonicalize;
use aegis_explain::DocumentEffect;
use aegis_ledger::{LogIndex, ProblemCode, Receipt};
use serde_json::value::{RawValue, to_raw_value};

use crate::problem::Problem;
use crate::requests::metadata::Metadata;
use crate::requests::proposals::ProposalRequest;
use crate::server::call::{Call, JSON_DEPTH_MAX, parse_json};
use crate::server::reply::{HandlerResult, Reply};
use crate::server::route::BASES;

/// Submits a proposal. The fields in `fixed` are added to its document.
pub(super) async fn submit(call: &Call, fixed: &[(&'static str, &str)]) -> HandlerResult {
    let body = ProposalBody::parse(call.body(), fixed)?;
    let warning = body.warning();
    let (service, caller) = (call.service(), call.caller());
    let proposed = service.propose(&caller, body.document, body.signature);
    let (index, receipt) = proposed.await?;
    reply_of(index, receipt, warning)
}

/// The body of a request that submits a proposal.
pub(super) struct ProposalBody {
    /// The document in canonical form.
    pub(super) document: String,
    pub(super) signature: Option<String>,
}

impl ProposalBody {
    pub(super) fn parse(body: &[u8], fixed: &[(&'static str, &str)]) -> Result<Self, Problem> {
        let request: ProposalRequest<'_> = parse_json(body)?;
        let document = document_of(&request, body, fixed)?;
        request.check_deadline()?;
        Metadata::of(&document).check()?;
        Ok(Self { document, signature: request.signature })
    }

    pub(super) fn warning(&self) -> Option<String> {
        let effect = DocumentEffect::warning(&self.document).map(|warning| warning.to_string());
        effect.or_else(|| Metadata::of(&self.document).warning())
    }
}

/// The answer to a proposal that the ledger has accepted.
pub(super) fn reply_of(index: LogIndex, receipt: Receipt, warning: Option<String>) -> HandlerResult {
    let Receipt::Proposed { proposal, status, created_at, digest } = receipt else {
        return Err(Problem::wrong_receipt());
    };
    let body = ProposalSubmitted {
        proposal_id: Text(proposal),
        status: status.into(),
        created_at: Time(created_at),
        digest,
        warning,
    };
    let location = format!("{}{}", BASES[0], proposals::READ.of(proposal).as_str());
    Ok(Reply::json(&body).created(location).at(index))
}

/// The proposal's document: the request body without `signature` and with the defaults and the fields in `fixed`, in canonical form.
fn document_of(request: &ProposalRequest<'_>, body: &[u8], fixed: &[(&'static str, &str)]) -> Result<String, Problem> {
    let mut members: BTreeMap<Cow<'_, str>, &RawValue> = parse_json(body)?;
    members.remove("signature");
    let is_secret = members.remove("secret").is_some_and(|value| value.get() == "true");
    let metadata = if is_secret { Some(secret_metadata(members.get("metadata").copied())?) } else { None };
    if let Some(metadata) = &metadata {
        members.insert("metadata".into(), metadata);
    }
    for (name, json) in fixed {
        let value = serde_json::from_str(json).expect("fields that a route adds are JSON");
        let found: &RawValue = members.entry((*name).into()).or_insert(value);
        if found.get() != *json {
            let reason = format!("on this route it must be {json}; leave it out, or use POST /proposals");
            return Err(Problem::invalid_field(name, reason));
        }
    }
    let defaults = request.defaults();
    for (name, value) in &defaults {
        if request.signature.is_some() && !members.contains_key(*name) {
            let detail = format!("missing field `{name}`; a signed proposal needs `description`, `type` and `content`");
            return Err(Problem::new(ProblemCode::InvalidJson, detail));
        }
        members.entry((*name).into()).or_insert(value);
    }
    let text = serde_json::to_string(&members).expect("strings and JSON texts are JSON");
    Ok(canonicalize(&text, JSON_DEPTH_MAX)?)
}

/// Adds the setting for a secret vote to the metadata of a document.
fn secret_metadata(metadata: Option<&RawValue>) -> Result<Box<RawValue>, Problem> {
    const SECRET: &str = r#""secret""#;
    let mut metadata = object("metadata", metadata)?;
    let mut settings = object("metadata.aegis", metadata.get("aegis").copied())?;
    let secret = serde_json::from_str(SECRET).expect("a string is JSON");
    let found: &RawValue = settings.entry("results".into()).or_insert(secret);
    if found.get() != SECRET {
        let reason = "with `secret`, leave out this setting, which says something else";
        return Err(Problem::invalid_field("metadata.aegis.results", reason));
    }
    let settings = to_raw_value(&settings).expect("strings and JSON texts are JSON");
    metadata.insert("aegis".into(), &settings);
    Ok(to_raw_value(&metadata).expect("strings and JSON texts are JSON"))
}

/// Reads the members of an object, or none if it is absent.
fn object<'a>(field: &str, value: Option<&'a RawValue>) -> Result<BTreeMap<Cow<'a, str>, &'a RawValue>, Problem> {
    let Some(value) = value.filter(|value| value.get() != "null") else {
        return Ok(BTreeMap::new());
    };
    let members = serde_json::from_str(value.get());
    members.map_err(|_| Problem::invalid_field(field, "it must be an object"))
}
