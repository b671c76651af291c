//! Writes ballots for voters who have no library for JWS.

use aegis_answers::votes::{self, BallotToSign};
use aegis_crypto::claims::VoteClaims;
use aegis_crypto::{Digest, Kid, Typ, jws};
use aegis_ledger::{
    AgentId, AgentRecord, Archive, CheckedBallot, LedgerTime, Method, Ppb, ProposalNo, Refusal, lacks_reason, query,
};

use super::proposals::open_vote;
use crate::backend::Consistency;
use crate::problem::Problem;
use crate::requests::agents::random;
use crate::requests::votes::{BallotTextRequest, confidence};
use crate::server::call::Call;
use crate::server::reply::{HandlerResult, Reply};
use crate::service::reasons::needed_reason;

/// A confidence of exactly 1 would need a longer reason.
const WEIGHTED_CONFIDENCE: Ppb = Ppb(990_000_000);
const BALLOTS_PER_READ: usize = 100;

/// Write a ballot to sign
///
/// Sign the text with the agent's key, and send it to `POST /votes`. It replaces the agent's earlier ballots, if the policy
/// allows that. This request stores nothing, and secret votes refuse it.
///
/// A dishonest node could write another answer or another command. To trust no node, build the ballot yourself, as `POST /votes`
/// describes it.
///
/// May be called by everybody who may read the proposal.
#[utoipa::path(
    post,
    path = votes::WRITE.template(),
    operation_id = "write_ballot",
    tag = "votes",
    params(("id" = String, Path, description = "The proposal's id")),
    request_body = BallotTextRequest,
    responses((status = 200, description = "The text to sign", body = BallotToSign)),
)]
pub(crate) async fn write(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let view = call.read(Consistency::Linearizable).await?;
    let (terms, form) = open_vote(call, &*view.archive, no)?;
    let request: BallotTextRequest = call.json()?;
    let is_weighted = terms.method == Method::ConfidenceWeighted;
    let default = if is_weighted { WEIGHTED_CONFIDENCE } else { Ppb::ONE };
    let confidence = confidence(request.confidence.as_ref(), default)?;
    let reason = request.justification.as_deref();
    if is_weighted && lacks_reason(confidence, reason) {
        return Err(Problem::invalid_field("justification", needed_reason(&terms)));
    }
    let voter = query::agent(&*view.archive, &request.agent)?.ok_or_else(|| Refusal::unknown_agent(&request.agent))?;
    let kid = signing_key(&voter, request.kid)?;
    let (seq, iat) = rank_above_earlier(&*view.archive, &voter.id, no, call.backend().now())?;
    let claims = VoteClaims {
        aud: form.aud,
        sub: voter.id.to_string(),
        proposal: no.to_string(),
        digest: form.digest,
        round: form.round,
        said: request.answer()?,
        confidence: confidence.to_string(),
        justification_sha256: reason.map(Digest::of),
        jti: format!("{:016x}{:016x}", random()?, random()?),
        iat,
        exp: None,
        seq: Some(seq),
    };
    let claims = serde_json::to_vec(&claims).expect("strings and numbers are JSON");
    let to_sign = jws::signed_text(Typ::VOTE, &kid, &claims);
    Ok(Reply::json(&BallotToSign { to_sign }).at(view.index))
}

/// Returns a `seq` and an `iat` with which a ballot replaces the voter's earlier ones, whose clock may have been fast.
fn rank_above_earlier(
    archive: &dyn Archive,
    voter: &AgentId,
    proposal: ProposalNo,
    now: LedgerTime,
) -> Result<(u64, i64), Problem> {
    let (mut seq, mut iat, mut after) = (now.0 * 1_000, (now.0 / 1_000).cast_signed(), None);
    loop {
        let page = query::voter_ballots(archive, voter, Some(proposal), after, BALLOTS_PER_READ)?;
        for (_, ballot) in page.items {
            // Two different ballots with the same `seq` would be evidence against the voter, so it grows with the time.
            let elapsed_us = now.0.saturating_sub(ballot.time.0) * 1_000;
            seq = seq.max(ballot.seq.unwrap_or(0).saturating_add(elapsed_us + 1));
            iat = CheckedBallot::parse(&ballot.jws).map_or(iat, |earlier| earlier.iat.max(iat));
        }
        after = page.next;
        if after.is_none() {
            return Ok((seq.saturating_add(random()? % 1_000), iat));
        }
    }
}

fn signing_key(voter: &AgentRecord, named: Option<Kid>) -> Result<Kid, Problem> {
    match named {
        None if voter.more_keys.is_empty() => Ok(voter.kid),
        Some(kid) if voter.bound_key(&kid).is_some() => Ok(kid),
        _ => {
            let kids = Vec::from_iter(voter.kids().map(|kid| kid.to_string())).join(", ");
            let reason = format!(
                "name one of the keys of {}: {kids}; `aegis keygen --show FILE` prints that of yours",
                voter.id
            );
            Err(Problem::invalid_field("kid", reason))
        }
    }
}
