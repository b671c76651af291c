//! Submits proposals, for several routes.

use aegis_answers::proposals::{self, DocumentMembers, ProposalSubmitted, complete_document};
use aegis_answers::{Text, Time};
use aegis_crypto::canonicalize;
use aegis_explain::DocumentEffect;
use aegis_ledger::{LogIndex, ProblemCode, Receipt};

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
    let mut members: DocumentMembers = parse_json(body)?;
    members.remove("signature");
    for (name, json) in fixed {
        let value = serde_json::from_str(json).expect("fields that a route adds are JSON");
        let found = members.entry((*name).into()).or_insert(value);
        if found.get() != *json {
            let reason = format!("on this route it must be {json}; leave it out, or use POST /proposals");
            return Err(Problem::invalid_field(name, reason));
        }
    }
    let added = complete_document(&mut members).map_err(|fault| Problem::invalid_field(fault.field, fault.reason))?;
    if let (Some(name), Some(_)) = (added.first(), &request.signature) {
        let detail = format!("missing field `{name}`; a signed proposal needs `description`, `type` and `content`");
        return Err(Problem::new(ProblemCode::InvalidJson, detail));
    }
    let text = serde_json::to_string(&members).expect("strings and JSON texts are JSON");
    Ok(canonicalize(&text, JSON_DEPTH_MAX)?)
}
