//! The proofs of a decision: its certificate and its bundle.

use std::sync::Arc;

use aegis_answers::bundle::Bundle;
use aegis_answers::bundle::writer::BundleRequest;
use aegis_answers::{ProblemDocument, schema};
use aegis_crypto::Digest;
use aegis_ledger::{Archive, Genesis, Ordinal, ProblemCode, ProposalNo, ProposalRecord, Refusal, Status, query};
use http::header::{ACCEPT, VARY};
use http::{HeaderMap, HeaderValue};

use super::bundle;
use super::deleted::require_bundle;
use super::long_poll::LongPoll;
use crate::backend::Consistency;
use crate::documents::stored_document;
use crate::problem::{NO_COMMITTEE, Problem};
use crate::server::call::Call;
use crate::server::query::Query;
use crate::server::reply::{HandlerResult, Reply};
use utoipa::IntoParams;

/// The media type of DSSE envelopes.
const DSSE: &str = "application/vnd.dsse.envelope.v1+json";

/// The round of a proposal.
#[derive(IntoParams)]
#[into_params(parameter_in = Query)]
#[expect(dead_code, reason = "its fields describe parameters that `Query` reads")]
struct OfRound {
    /// The number of the round, from 1; the last round if absent.
    #[param(minimum = 1)]
    round: Option<u32>,
}

/// Read a decision's certificate
///
/// Returns the exact DSSE envelope for the proposal's last closing, or for an earlier round if `round` is given. If the
/// client accepts `application/vnd.dsse.envelope.v1+json`, the answer has this content type.
///
/// With `wait`, the node answers once there is a certificate or the time is over.
#[utoipa::path(
    get,
    path = aegis_answers::results::CERTIFICATE.template(),
    operation_id = "read_certificate",
    tag = "results",
    params(
        ("id" = String, Path, description = "The proposal's id", example = "prop_12345"),
        ("wait" = inline(Option<schema::Seconds>), Query, description = "How long to wait for the certificate, at most 60 s"),
        OfRound,
        super::parameters::ConsistencyParameter,
    ),
    responses(
        (
            status = 200, description = "The envelope", body = std::collections::BTreeMap<String, serde_json::Value>,
            example = json!({
                "payload": "eyJlcG9jaCI6IjAiLCJzZXF1ZW5jZSI6IjE3Iiwic3RhdGVtZW50Ijp7fSwidmlldyI6IjAifQ==",
                "payloadType": "application/vnd.aegis.decision.v1+json",
                "signatures": [
                    {"keyid": "kPrK_qmxVWaYVA9wwBF6Iuo3vVzz7TxHCTwXBygrS4k", "sig": "<base64 of 64 bytes>"},
                    {"keyid": "0eYf7l5XzPO1F0aWlJpZJzZmW6oHCGiZJp0uYvMZ0kE", "sig": "<base64 of 64 bytes>"},
                    {"keyid": "x5S1m0Wb2XxVn9o3k9jUO3pLrU2hU3Q1b2l6cG5xY2s", "sig": "<base64 of 64 bytes>"},
                ],
            }),
        ),
        (status = 404, description = "`not_certified`: there is no certificate yet, or the cluster has no committee. `unknown_proposal`: there is no such proposal.", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn certificate(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let mut parameters = call.query()?;
    let round = round(&mut parameters)?;
    let long_poll = LongPoll::begin(call, no, &mut parameters)?;
    let mut consistency = parameters.finish()?;
    let (index, envelope) = loop {
        let change = long_poll.subscribe();
        let view = call.read(consistency).await?;
        match find_certificate(call.backend().genesis(), &*view.archive, no, round) {
            Ok((_, envelope)) => break (view.index, envelope),
            Err(problem) if problem.code() != ProblemCode::CertificateNotFound => {
                return Err(problem);
            }
            Err(problem) if !long_poll.wait_for_change(change).await => return Err(problem),
            Err(_) => consistency = Consistency::Stale,
        }
    };
    let content_type = if accepts_media_type(&call.head.headers, DSSE) { DSSE } else { "application/json" };
    Ok(Reply::bytes(content_type, envelope).header(VARY, HeaderValue::from_static("accept")).at(index))
}

/// Returns true if the client's `Accept` header names this media type.
pub(super) fn accepts_media_type(headers: &HeaderMap, media_type: &str) -> bool {
    headers.get_all(ACCEPT).iter().any(|value| {
        let ranges = value.to_str().unwrap_or_default().split(',');
        ranges
            .map(|range| range.split(';').next().unwrap_or(range).trim())
            .any(|range| range.eq_ignore_ascii_case(media_type))
    })
}

/// Reads the parameter `round`. `None` stands for the last round.
fn round(parameters: &mut Query<'_>) -> Result<Option<u32>, Problem> {
    parameters
        .take_parsed("round", "the number of a round, from 1", |text| text.parse().ok().filter(|round| *round > 0))
}

/// Finds the certificate for a round of a proposal, or the reason why there is none.
fn find_certificate(
    genesis: &Genesis,
    archive: &dyn Archive,
    no: ProposalNo,
    round: Option<u32>,
) -> Result<(Ordinal, String), Problem> {
    let found = query::proposal(archive, no)?;
    let view = found.ok_or_else(|| Refusal::unknown_proposal(no))?;
    if query::newest_committee(archive, genesis)?.is_none() {
        return Err(Problem::not_certified(NO_COMMITTEE));
    }
    let closing = match round {
        None => view.record.closed.as_ref().map(|closed| closed.ordinal),
        Some(round) => query::round(archive, no, round)?.map(|round| round.closing),
    };
    let ordinal = closing.ok_or_else(|| no_closing(&view.record, round))?;
    if ordinal < query::certified_from(archive, genesis)? {
        return Err(Problem::not_certified(format!(
            "{no} was decided before the cluster had a committee, and will never be certified"
        )));
    }
    match query::certificate(archive, ordinal)? {
        Some(envelope) => Ok((ordinal, envelope)),
        None if view.is_hidden && view.record.status == Status::Cancelled => Err(Problem::not_certified(format!(
            "{no} was cancelled while its answers were hidden, so its certificate and its ballots stay hidden"
        ))),
        None => Err(not_certified_yet(no, ordinal)),
    }
}

fn no_closing(record: &ProposalRecord, requested: Option<u32>) -> Problem {
    let (no, round, status) = (record.no, record.round, record.status.as_str());
    if let Some(requested) = requested.filter(|requested| *requested != round) {
        return Problem::not_certified(format!(
            "{no} has no finished round {requested}; its status is {status}, in round {round}. Its rounds \
             are at GET /proposals/{no}/rounds"
        ));
    }
    let repeated = record.supersedes.map_or_else(String::new, |ordinal| {
        format!(
            "; round {round} replaces closing {ordinal}. To read the certificate of that closing, ask for round {}",
            round.saturating_sub(1)
        )
    });
    Problem::not_certified(format!(
        "the status of {no} is {status}{repeated}; the committee certifies a proposal once it has closed"
    ))
}

fn not_certified_yet(no: ProposalNo, ordinal: Ordinal) -> Problem {
    Problem::not_certified(format!(
        "the committee has not certified the outcome of {no} yet, which is closing {ordinal}; \
         try again in a moment, or wait for the event `consensus_reached`. GET \
         /committee shows the progress of the validators"
    ))
}

/// Read a decision's bundle
///
/// The bundle contains everything that is needed to recompute the decision offline: genesis document, certificates,
/// rules, electorate, ballots, evidence, and the closing's entry in the transparency log. Signed statements are strings
/// with their exact text, and numbers are decimal strings. The answer is streamed; if it is cut short, it is not valid
/// JSON.
#[utoipa::path(
    get,
    path = aegis_answers::results::BUNDLE.template(),
    operation_id = "read_bundle",
    tag = "results",
    params(
        ("id" = String, Path, description = "The proposal's id", example = "prop_12345"),
        OfRound,
        ("justifications" = Option<bool>, Query, description = "Whether to include the voters' justifications, unless they were erased"),
        ("author_signature" = Option<bool>, Query, description = "Whether to include the author's signature."),
        super::parameters::ConsistencyParameter,
    ),
    responses(
        (
            status = 200, description = "The bundle", body = Bundle,
            example = json!({
                "version": "1",
                "genesis": "{\"version\":1,\"name\":\"production\", ...}",
                "certificate": "{\"payload\":\"eyJlcG9jaCI6...\",\"payloadType\":\"application/vnd.aegis.decision.v1+json\", ...}",
                "document": "{\"content\":{\"place\":\"Lisbon\"},\"description\":\"In spring.\",\"title\":\"Where to meet\",\"type\":\"decision\"}",
                "audit_entry": {
                    "seq": "41", "index": "40", "time_ms": "1780000000000", "principal": "system",
                    "kind": "closing", "payload": "<hex>", "outcome": "approved",
                    "previous": "<hex>", "hash": "<hex>",
                },
                "checkpoint": {"note": "aegis/<cluster id>\n64\n...", "proof": ["<hex>"]},
                "terms": {
                    "round": "1", "opened_at_ms": "1779999000000", "deadline_ms": "1780604800000",
                    "method": "simple_majority", "electorate_size": "51",
                    "power_total_ppb": "51000000000", "electorate_root": "<hex>",
                    "voting_digest": "<hex>", "quorum_required": "17", "tally_version": "1",
                    "policy": {
                        "name": "standard", "version": "1", "threshold": "0.501",
                        "method": "simple_majority", "quorum_minimum": "0.333",
                        "quorum_heads_min": "0", "abstain_counts_quorum": true,
                        "abstain_in_threshold": false, "tie": "reject",
                        "voting_period_s": "604800", "voting_period_min_s": "1", "awareness_floor_ppb": "0",
                        "early_close": "all_voted", "min_participants": "1",
                        "appeal_window_s": "259200", "implementation_delay_s": "86400",
                        "open_proposals_per_author": "10",
                    },
                },
                "omitted": [],
                "committee_changes": [],
                "electorate": [{"id": "a1", "power_ppb": "1000000000"}],
                "ballots": [{
                    "jws": "<compact JWS>",
                    "key": {
                        "public_key": {"kty": "OKP", "crv": "Ed25519", "x": "<base64url>"},
                        "attestation": "<compact JWS>", "proof": "<compact JWS>",
                    },
                }],
                "evidence": [],
            }),
        ),
        (status = 404, description = "`not_certified`: there is no certificate yet, or the cluster has no committee. `unknown_proposal`: there is no such proposal.", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn bundle(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let mut parameters = call.query()?;
    let round = round(&mut parameters)?;
    let justifications = parameters.flag("justifications")?;
    let author_signature = parameters.flag("author_signature")?;
    let view = call.read(parameters.finish()?).await?;
    let index = view.index;
    let request =
        bundle_request(call.backend().genesis(), &*view.archive, no, round).map_err(|problem| problem.at(index))?;
    let request = BundleRequest { justifications, author_signature, ..request };
    let service = Arc::clone(call.service());
    let bundle = call.off_thread(view, move |archive| Ok(bundle::begin(&service, archive, request)?));
    let stream = bundle::stream(call, bundle.await?, index);
    Ok(Reply::stream("application/json", None, stream).at(index))
}

/// Finds the closing for a bundle. Fails if it has no certificate, or if its text or its ballots are gone.
pub(super) fn bundle_request(
    genesis: &Genesis,
    archive: &dyn Archive,
    no: ProposalNo,
    round: Option<u32>,
) -> Result<BundleRequest, Problem> {
    let (ordinal, certificate) = find_certificate(genesis, archive, no, round)?;
    let document = stored_document(archive, no)?;
    if query::proposal(archive, no)?.is_some_and(|view| view.record.digest != Digest::of(&document)) {
        return Err(Problem::erased(no));
    }
    require_bundle(archive, no)?;
    Ok(BundleRequest { proposal: no, ordinal, certificate, justifications: false, author_signature: false })
}
