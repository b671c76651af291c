//! Submits a draft as a proposal.
//!
//! The ledger remembers its answer to a proposal under the draft's `submission_id`. That record decides what became of an
//! attempt, so a repeated request neither submits twice nor loses the link to the proposal.

use std::sync::Arc;

use aegis_answers::drafts::{self, SubmitDraftRequest};
use aegis_answers::proposals::ProposalSubmitted;
use aegis_crypto::claims::ProposalClaims;
use aegis_crypto::{Digest, Jws, Typ};
use aegis_drafting::{ObjectKey, Objects};
use aegis_drafts::{DraftChange, DraftId, DraftRefusal, DraftRole, Version};
use aegis_explain::ProblemReason;
use aegis_ledger::{
    Answer, Archive, LogIndex, Principal, ProposalNo, ProposalRecord, Receipt, Record as _, Refusal, RequestRecord,
    STATEMENT_BYTES_MAX, key,
};
use serde_json::{Map, Value};
use zeroize::Zeroizing;

use super::access::{draft_pass, find_draft, read_objects, visible_draft, writing_caller};
use super::changes::save;
use super::input::parsed;
use crate::backend::Consistency;
use crate::problem::Problem;
use crate::routes::submission::{ProposalBody, reply_of};
use crate::server::call::{Call, parse_json};
use crate::server::reply::HandlerResult;
use crate::service::{ApiCaller, CallerIdentity, DraftCaller, Service, to_result};

/// Submit a draft as a proposal
///
/// Needs a Raft majority. The draft becomes read-only, and a repeated request answers with the same proposal. After a
/// refusal, read the draft again, since it has a new `submission_id`.
///
/// May be called by the draft's owner.
#[utoipa::path(
    post,
    path = drafts::SUBMIT.template(),
    operation_id = "submit_draft",
    tag = "drafts",
    params(("id" = String, Path, description = "The draft's id")),
    request_body = SubmitDraftRequest,
    responses((status = 201, description = "The proposal was submitted", body = ProposalSubmitted)),
    security(("token" = [])),
)]
pub(crate) async fn submit(call: &Call) -> HandlerResult {
    call.query()?.finish()?;
    let request: SubmitDraftRequest = call.json()?;
    let body = request.proposal.get().as_bytes();
    parse_json::<Map<String, Value>>(body)?;
    let version: Version = parsed("version", &request.version)?;
    let caller = writing_caller(call).await?;
    caller.check_may_write()?;
    let id = find_draft(call, Some(version.clone())).await?;
    let (jti, submitted) = {
        let (id, caller, version) = (id.clone(), caller.clone(), version.clone());
        let read = move |objects: &mut Objects| read_draft(objects, &id, &caller, &version);
        read_objects(call, read).await?
    };
    if let Some(proposal) = submitted {
        let (index, receipt) = earlier_receipt(call.service(), proposal).await?;
        return reply_of(index, receipt, None);
    }
    let api_caller = call.caller();
    let token = api_caller.token.filter(|_| draft_pass(call).is_none());
    let attempt = SubmissionAttempt {
        service: Arc::clone(call.service()),
        id,
        caller,
        version,
        jti,
        token: token.map(|token| Zeroizing::new(token.to_owned())),
        request_digest: api_caller.request_digest,
        identity: CallerIdentity::of(call.identity.holder()),
    };
    let body = ProposalBody::parse(body, &[])?;
    let warning = body.warning();
    // The task marks the draft even if the client disconnects.
    let task = tokio::spawn(attempt.run(body));
    let (index, receipt) = task.await.map_err(Problem::task_failed)??;
    reply_of(index, receipt, warning)
}

/// Returns the draft's `submission_id`, and its proposal if it has one.
fn read_draft(
    objects: &mut Objects,
    id: &DraftId,
    caller: &DraftCaller,
    version: &Version,
) -> Result<(String, Option<ProposalNo>), Problem> {
    let crdt = objects.get(&ObjectKey::Draft(id.clone()))?;
    let draft = visible_draft(crdt, caller)?;
    if draft.role(&caller.actor.agent) != DraftRole::Owner {
        return Err(
            Problem::forbidden("only the owner can submit a draft").with_reason(ProblemReason::draft_forbidden())
        );
    }
    if !crdt.knows(version) {
        return Err(DraftRefusal::UnknownVersion.into());
    }
    Ok((draft.jti(id), draft.submission().map(|it| it.proposal)))
}

async fn earlier_receipt(service: &Service, proposal: ProposalNo) -> Result<(LogIndex, Receipt), Problem> {
    let read = |archive: &dyn Archive| ProposalRecord::read(archive, proposal);
    let view = service.view_with(|it| Ok(read(it)?.is_some())).await?;
    let record = read(&*view.archive)?.ok_or_else(|| Refusal::unknown_proposal(proposal))?;
    let receipt =
        Receipt::Proposed { proposal, status: record.status, created_at: record.created_at, digest: record.digest };
    Ok((view.index, receipt))
}

struct SubmissionAttempt {
    service: Arc<Service>,
    id: DraftId,
    caller: DraftCaller,
    version: Version,
    jti: String,
    token: Option<Zeroizing<String>>,
    request_digest: Digest,
    identity: CallerIdentity,
}

impl SubmissionAttempt {
    async fn run(self, body: ProposalBody) -> Result<(LogIndex, Receipt), Problem> {
        if let Some(answer) = self.recorded_answer().await? {
            return self.record(to_result(answer)).await;
        }
        self.check_signature(body.signature.as_deref())?;
        let caller = ApiCaller {
            token: self.token.as_deref().map(String::as_str),
            idempotency_key: Some(&self.jti),
            request_digest: self.request_digest,
            identity: &self.identity,
        };
        let proposed = self.service.propose(&caller, body.document, body.signature);
        match proposed.await {
            // Only an answer of the ledger has an index. It may be that another attempt was faster.
            Err(problem) if problem.index().is_some() => match self.recorded_answer().await? {
                Some(answer) => self.record(to_result(answer)).await,
                None => Err(problem),
            },
            Err(problem) => Err(problem),
            accepted => self.record(accepted).await,
        }
    }

    /// Returns the ledger's answer to an attempt with this `submission_id`, whether it was signed or had a token.
    async fn recorded_answer(&self) -> Result<Option<Answer>, Problem> {
        let view = self.service.backend.view(Consistency::Linearizable).await?;
        let owner = Principal::Agent(self.caller.actor.agent.clone());
        for kind in ["jti", "key"] {
            let row_key = key::request(&owner, &format!("{kind}:{}", self.jti));
            if let Some(record) = RequestRecord::read_row(&*view.archive, &row_key)? {
                return Ok(Some(record.answer));
            }
        }
        Ok(None)
    }

    /// Marks the draft as submitted, or gives it a new `submission_id`.
    async fn record(&self, outcome: Result<(LogIndex, Receipt), Problem>) -> Result<(LogIndex, Receipt), Problem> {
        let change = match &outcome {
            Ok((_, Receipt::Proposed { proposal, .. })) => {
                DraftChange::Submitted { proposal: *proposal, version: self.version.clone() }
            }
            _ => DraftChange::RenewJti,
        };
        let (id, caller) = (self.id.clone(), self.caller.clone());
        match save(self.service.backend.drafting(), id, caller, |_| change).await {
            // The ledger's answer stands even if somebody has deleted the draft meanwhile.
            Err(problem) if problem.code() != DraftRefusal::Deleted.code() => {
                Err(if outcome.is_ok() { problem.after_write() } else { problem })
            }
            _ => outcome,
        }
    }

    /// Checks that the signature is meant for this draft. The service verifies it.
    fn check_signature(&self, signature: Option<&str>) -> Result<(), Problem> {
        let invalid = |reason: String| Problem::invalid_field("proposal.signature", reason);
        let Some(signature) = signature else {
            let reason = || invalid("a draft pass cannot submit a proposal; sign it".to_owned());
            return self.token.as_ref().map(drop).ok_or_else(reason);
        };
        let statement = Jws::parse(signature, Typ::PROPOSAL, STATEMENT_BYTES_MAX);
        let statement = statement.map_err(|error| invalid(error.to_string()))?;
        let claims = statement.claims::<ProposalClaims>().map_err(|error| invalid(error.to_string()))?;
        if claims.sub != self.caller.actor.agent.as_str() {
            return Err(invalid("the draft's owner must sign".to_owned()));
        }
        if claims.jti != self.jti {
            let detail = format!("sign again with the draft's `submission_id` {} as `jti`", self.jti);
            return Err(DraftRefusal::Conflict(detail).into());
        }
        Ok(())
    }
}
