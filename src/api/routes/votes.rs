//! Casting and reading ballots.

use std::borrow::Cow;
use std::sync::Arc;

use aegis_answers::bundle::parts::signer;
use aegis_answers::votes::{
    CountedVote, OpenVote, OpenVoteList, VoteEntry, VoteList, VoteRecorded, VoteResult, VoteResults,
};
use aegis_answers::{ProblemDocument, Text, schema};
use aegis_crypto::Digest;
use aegis_ledger::{
    Archive, ArchiveError, BallotRecord, CastReceipt, CheckedBallot, ProblemCode, ProposalNo, ReceivedBallot, Refusal,
    SignedBallot, VoteId, lacks_reason, query,
};
use http::StatusCode;

use super::deleted::{LeftOut, require_ballots};
use super::proposals::proposal_of;
use crate::problem::Problem;
use crate::requests::votes::{VoteBatch, VoteRequest};
use crate::server::call::{Call, parse_json, unknown_vote};
use crate::server::page::ListPage;
use crate::server::query::{BallotNo, Cursor};
use crate::server::reply::{HandlerResult, Reply};
use crate::service::{TEXT_BYTES_MAX, batch};

/// The most ballots of a voter on one proposal that are searched for the last one.
const VOTES_MAX: usize = 1_000;

/// Cast a vote
///
/// The voter's signature is the only authentication that a vote needs. If you send the same signed ballot again, you
/// get the first answer with the status 200.
///
/// `POST /proposals/{id}/ballot` writes the text to sign. To trust no node, write it yourself as follows.
///
/// `signature` is a compact JWS that is signed with the voter's Ed25519 key. Its header needs `alg`, `typ` and `kid`,
/// the thumbprint (RFC 7638) of the public key. It has these claims, and no others:
///
/// | claim | type | value |
/// | --- | --- | --- |
/// | `aud`, `proposal`, `digest` | string | from `GET /proposals/{id}/ballot` |
/// | `round` | integer | from the same answer |
/// | `sub` | string | the voter's id |
/// | `choice` | string | the request's `vote`; other methods have `approvals`, `ranking` or `allocation`, as in the request |
/// | `confidence` | string | a decimal from 0 to 1; in the request it is a number |
/// | `jti` | string | a new id for each ballot |
/// | `iat` | integer | the time of signing, in Unix seconds |
/// | `justification_sha256` | string | only with a `justification`: its SHA-256 in hexadecimal digits |
/// | `exp` | integer | optional: when the ballot expires, in Unix seconds |
/// | `seq` | integer | optional: a number that is higher in each later ballot of the voter |
///
/// This example shows the header, the claims and the request. It is signed with the key in RFC 8037, appendix A.1.
///
/// ```json
/// {"alg":"EdDSA","kid":"kPrK_qmxVWaYVA9wwBF6Iuo3vVzz7TxHCTwXBygrS4k","typ":"aegis-vote+jws"}
/// {"aud":"164cf1ca8391532e4f239c556c0c19589ae8877cb25ecfaf0b310c6c3713ba1f","proposal":"prop_12345","digest":"ab274474a6aa82c100dddca63977facb556f66f489fb558c044a456f9ba919ce","round":1,"sub":"alice","choice":"for","confidence":"0.9","jti":"7f3a9c","iat":1800000000}
/// {"proposal_id":"prop_12345","vote":"for","confidence":0.9,"signature":"eyJhbGciOiJFZERTQSIsImtpZCI6ImtQcktfcW14VldhWVZBOXd3QkY2SXVvM3ZWeno3VHhIQ1R3WEJ5Z3JTNGsiLCJ0eXAiOiJhZWdpcy12b3RlK2p3cyJ9.eyJhdWQiOiIxNjRjZjFjYTgzOTE1MzJlNGYyMzljNTU2YzBjMTk1ODlhZTg4NzdjYjI1ZWNmYWYwYjMxMGM2YzM3MTNiYTFmIiwicHJvcG9zYWwiOiJwcm9wXzEyMzQ1IiwiZGlnZXN0IjoiYWIyNzQ0NzRhNmFhODJjMTAwZGRkY2E2Mzk3N2ZhY2I1NTZmNjZmNDg5ZmI1NThjMDQ0YTQ1NmY5YmE5MTljZSIsInJvdW5kIjoxLCJzdWIiOiJhbGljZSIsImNob2ljZSI6ImZvciIsImNvbmZpZGVuY2UiOiIwLjkiLCJqdGkiOiI3ZjNhOWMiLCJpYXQiOjE4MDAwMDAwMDB9.YcpHUG1sFOHxsZFrWaM8mGa5v4ABeGtArn4E2jibnPh7lTD99en3nV8kzNY_qS-bpmQ8dRSiYyTdo0iKCTbnDg"}
/// ```
#[utoipa::path(
    post,
    path = aegis_answers::votes::CAST.template(),
    operation_id = "cast_vote",
    tag = "votes",
    request_body = VoteRequest,
    responses(
        (status = 201, description = "Recorded", body = VoteRecorded),
        (status = 200, description = "This ballot was recorded before", body = VoteRecorded),
    ),
)]
pub(crate) async fn cast(call: &Call) -> HandlerResult {
    let request: VoteRequest<'_> = call.json()?;
    let ballot = check(request, call.backend().genesis().cluster_id())?;
    let is_terse = is_terse(&ballot);
    let signed = Arc::clone(&ballot.signed);
    let cast = call.service().cast(&call.identity, ballot).await;
    let (index, receipt) = cast.inspect_err(|problem| log_refusal(&signed, problem))?;
    let status = if receipt.repeated { StatusCode::OK } else { StatusCode::CREATED };
    let recorded = VoteRecorded { warning: warning(call, is_terse, &receipt).await, ..VoteRecorded::from(&receipt) };
    Ok(Reply::json(&recorded).status(status).at(index))
}

fn is_terse(ballot: &ReceivedBallot) -> bool {
    !ballot.signed.is_encrypted() && lacks_reason(ballot.signed.ballot().confidence, ballot.justification.as_deref())
}

async fn warning(call: &Call, is_terse: bool, receipt: &CastReceipt) -> Option<String> {
    let rules = &call.service().reason_rules;
    is_terse.then(|| rules.warning(&**call.backend(), receipt.vote.proposal))?.await
}

/// Does all checks of a ballot that need no state of the cluster.
fn check(request: VoteRequest<'_>, cluster_id: Digest) -> Result<ReceivedBallot, Problem> {
    let signed = SignedBallot::parse(&request.signature)?;
    check_fields(&request, &signed, cluster_id).inspect_err(|problem| log_refusal(&signed, problem))?;
    Ok(ReceivedBallot { signed: Arc::new(signed), justification: request.justification.map(Cow::into_owned) })
}

fn check_fields(request: &VoteRequest<'_>, signed: &SignedBallot, cluster_id: Digest) -> Result<(), Problem> {
    let justification_len = request.justification.as_ref().map_or(0, |text| text.len());
    if justification_len > TEXT_BYTES_MAX {
        return Err(Problem::justification_too_long(justification_len, TEXT_BYTES_MAX));
    }
    let ballot = signed.ballot();
    if ballot.cluster_id != cluster_id {
        return Err(Refusal::mismatch("aud", ballot.cluster_id, cluster_id).into());
    }
    request.check_agreement(ballot)
}

/// The voter is the one whom the ballot names, whoever has signed it. The problem's detail could quote a hidden answer.
fn log_refusal(signed: &SignedBallot, problem: &Problem) {
    let ballot = signed.ballot();
    tracing::info!(
        target: "aegis::http", code = problem.code().as_str(), reason = problem.reason(),
        proposal = %ballot.proposal, voter = %ballot.voter, "ballot refused"
    );
}

/// Cast up to 256 votes
///
/// Each vote is accepted or refused on its own, as in a separate request. The results are in the order of the request.
#[utoipa::path(
    post,
    path = aegis_answers::votes::CAST_BATCH.template(),
    operation_id = "cast_votes",
    tag = "votes",
    request_body = VoteBatch,
    responses((status = 200, description = "The result of each vote", body = VoteResults)),
)]
pub(crate) async fn cast_batch(call: &Call) -> HandlerResult {
    let cluster_id = call.backend().genesis().cluster_id();
    let body = call.body().clone();
    let parsed = tokio::task::spawn_blocking(move || parse_batch(&body, cluster_id));
    let ballots = parsed.await.map_err(Problem::task_failed)??;
    let are_terse = Vec::from_iter(ballots.iter().map(|it| it.as_ref().is_ok_and(is_terse)));
    let signed = Vec::from_iter(ballots.iter().map(|it| Some(Arc::clone(&it.as_ref().ok()?.signed))));
    let (index, receipts) = call.service().cast_all(&call.identity, ballots).await?;
    let mut results = Vec::with_capacity(receipts.len());
    for ((receipt, is_terse), signed) in receipts.into_iter().zip(are_terse).zip(signed) {
        if let (Err(problem), Some(signed)) = (&receipt, signed) {
            log_refusal(&signed, problem);
        }
        results.push(match receipt {
            Ok(receipt) => Ok(VoteResult {
                status: if receipt.repeated { 200 } else { 201 },
                vote_id: Some(Text(receipt.vote)),
                code: None,
                detail: None,
                warning: warning(call, is_terse, &receipt).await,
            }),
            Err(problem) => Err(problem),
        });
    }
    Ok(Reply::of_batch(index, results))
}

fn parse_batch(body: &[u8], cluster_id: Digest) -> Result<Vec<Result<ReceivedBallot, Problem>>, Problem> {
    let batch: VoteBatch<'_> = parse_json(body)?;
    batch::check_len("votes", batch.votes.len())?;
    let votes = batch.votes.into_iter();
    Ok(votes.map(|json| check(parse_json(json.get().as_bytes())?, cluster_id)).collect())
}

/// Read a vote
#[utoipa::path(
    get,
    path = aegis_answers::votes::READ.template(),
    operation_id = "read_vote",
    tag = "votes",
    params(("id" = String, Path, description = "The vote's id", example = "vote_17_203"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The vote", body = VoteEntry)),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let vote = call.vote()?;
    let view = call.read(call.query()?.finish()?).await?;
    require_ballots(&*view.archive, vote.proposal)?;
    let record = query::ballot(&*view.archive, vote)?.ok_or_else(|| unknown_vote(&vote.to_string()))?;
    let body = entry(&*view.archive, (vote, record))?;
    Ok(Reply::json(&body).at(view.index))
}

/// Prove that a vote was counted
///
/// The proof leads from the vote to the root that the certificate of the result contains. Anyone can verify it.
#[utoipa::path(
    get,
    path = aegis_answers::votes::PROVE.template(),
    operation_id = "prove_vote",
    tag = "votes",
    params(("id" = String, Path, description = "The vote's id", example = "vote_17_203"), super::parameters::ConsistencyParameter),
    responses(
        (status = 200, description = "The proof", body = CountedVote),
        (status = 404, description = "`unknown_vote`: there is no such vote. `not_counted`: its round is not closed yet.", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn prove(call: &Call) -> HandlerResult {
    let vote = call.vote()?;
    let trees = call.service().ballot_trees.clone();
    let read = move |archive: &dyn Archive| {
        require_ballots(archive, vote.proposal)?;
        let record = query::ballot(archive, vote)?.ok_or_else(|| unknown_vote(&vote.to_string()))?;
        let counted = query::counted_ballot(archive, vote, record.round)?;
        let counted = counted.ok_or_else(|| {
            let detail = format!("the round of {vote} is not closed yet");
            Problem::new(ProblemCode::NotCounted, detail)
        })?;
        let proof = trees.read(archive, &counted)?.prove(&counted)?;
        Ok(CountedVote::new(&counted, proof))
    };
    call.answer(call.query()?.finish()?, read).await
}

/// List the votes on a proposal
///
/// The votes are in the order in which they were recorded.
#[utoipa::path(
    get,
    path = aegis_answers::votes::OF_PROPOSAL.template(),
    operation_id = "list_votes",
    tag = "votes",
    params(
        ("id" = String, Path, description = "The proposal's id"),
        super::parameters::Paged,
        super::parameters::ConsistencyParameter,
        ("keys" = Option<bool>, Query, description = "Whether to include the key that has signed each ballot, and the salt of its reason"),
    ),
    responses((status = 200, description = "A page of the list", body = VoteList)),
)]
pub(crate) async fn of_proposal(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let mut parameters = call.query()?;
    let page = parameters.page::<BallotNo>()?;
    let has_keys = parameters.flag("keys")?;
    let read = move |archive: &dyn Archive| {
        if query::proposal(archive, no)?.is_none() {
            return Err(Refusal::unknown_proposal(no).into());
        }
        require_ballots(archive, no)?;
        let after = page.after.map(|BallotNo(number)| number);
        let found = query::ballots(archive, no, after, page.limit)?;
        let cursor_of = |vote: VoteId| BallotNo(vote.number);
        let to_entry = if has_keys { verifiable_entry } else { entry };
        page_of(archive, found.items, found.next.map(BallotNo), cursor_of, to_entry)
    };
    call.answer(parameters.finish()?, read).await
}

/// List an agent's votes
///
/// Sorted by proposal. If a rule of retention has deleted ballots, the header `aegis-decisions-without-ballots` has the
/// number of their decisions.
#[utoipa::path(
    get,
    path = aegis_answers::votes::OF_AGENT.template(),
    operation_id = "list_votes_of_agent",
    tag = "votes",
    params(
        ("id" = String, Path, description = "The agent's id"),
        ("proposal" = inline(Option<schema::ProposalId>), Query, description = "Only votes on this proposal"),
        super::parameters::Paged,
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "A page of the list", body = VoteList)),
)]
pub(crate) async fn of_agent(call: &Call) -> HandlerResult {
    let agent = call.agent()?;
    let mut parameters = call.query()?;
    let about = parameters.take_parsed("proposal", "the id of a proposal", |id| id.parse().ok())?;
    let page = parameters.page::<VoteId>()?;
    let read = move |archive: &dyn Archive| {
        about.map(|no| require_ballots(archive, no)).transpose()?;
        let found = query::voter_ballots(archive, &agent, about, page.after, page.limit)?;
        // The ballots of a guest remain after its other data is deleted.
        if found.items.is_empty() && query::agent(archive, &agent)?.is_none() {
            return Err(Refusal::unknown_agent(agent).into());
        }
        entries(archive, found.items, found.next, |vote| vote)
    };
    let view = call.read(parameters.finish()?).await?;
    let left_out = LeftOut::read(&*view.archive, &call.read_access())?;
    Ok(left_out.add_to(call.answer_from(view, read).await?))
}

/// List an agent's open votes
///
/// The open votes and pending approvals in which the agent can take part, newest first. If `vote` is null, the agent has
/// not voted yet.
#[utoipa::path(
    get,
    path = aegis_answers::votes::OPEN_OF_AGENT.template(),
    operation_id = "list_open_votes_of_agent",
    tag = "votes",
    params(("id" = String, Path, description = "The agent's id"), super::parameters::Paged, super::parameters::ConsistencyParameter),
    responses((status = 200, description = "A page of the list", body = OpenVoteList)),
)]
pub(crate) async fn open_of_agent(call: &Call) -> HandlerResult {
    let id = call.agent()?;
    let mut parameters = call.query()?;
    let page = parameters.page::<ProposalNo>()?;
    let backend = Arc::clone(call.backend());
    let read = move |archive: &dyn Archive| {
        let agent = query::agent(archive, &id)?.ok_or_else(|| Refusal::unknown_agent(&id))?;
        let found = query::open_votes(archive, &agent, page.after, page.limit)?;
        let list_page = ListPage::fill(found.items, found.next, |(proposal, delegate)| {
            let (no, round) = (proposal.record.no, proposal.record.round);
            let votes = query::voter_ballots(archive, &id, Some(no), None, VOTES_MAX)?;
            let last = votes.items.into_iter().rfind(|(_, vote)| vote.round == round);
            let vote = last.map(|vote| entry(archive, vote)).transpose()?;
            let proposal = proposal_of(archive, backend.genesis(), &proposal)?;
            let body = OpenVote { proposal, delegate, vote };
            Ok((no, body))
        })?;
        Ok(OpenVoteList { open_votes: list_page.items, next_cursor: list_page.next_cursor })
    };
    call.answer(parameters.finish()?, read).await
}

/// A page of ballots. Its cursors are the positions of the ballots in the list.
pub(super) fn entries<C: Cursor>(
    archive: &dyn Archive,
    records: Vec<(VoteId, BallotRecord)>,
    next: Option<C>,
    cursor_of: impl Fn(VoteId) -> C,
) -> Result<VoteList, Problem> {
    page_of(archive, records, next, cursor_of, entry)
}

fn page_of<C: Cursor>(
    archive: &dyn Archive,
    records: Vec<(VoteId, BallotRecord)>,
    next: Option<C>,
    cursor_of: impl Fn(VoteId) -> C,
    to_entry: impl Fn(&dyn Archive, (VoteId, BallotRecord)) -> Result<VoteEntry, ArchiveError>,
) -> Result<VoteList, Problem> {
    let list_page =
        ListPage::fill(records, next, |(vote, record)| Ok((cursor_of(vote), to_entry(archive, (vote, record))?)))?;
    Ok(VoteList { votes: list_page.items, next_cursor: list_page.next_cursor })
}

fn verifiable_entry(archive: &dyn Archive, (vote, record): (VoteId, BallotRecord)) -> Result<VoteEntry, ArchiveError> {
    let reason = query::signed_reason(archive, vote, &record)?;
    let mut entry = entry(archive, (vote, record))?;
    if !entry.hidden {
        entry.key = Some(Box::new(signer(archive, &entry.signature)?.1));
        entry.salted_justification = reason.filter(|it| Some(it) != entry.justification.as_ref());
    }
    Ok(entry)
}

fn entry(archive: &dyn Archive, (vote, record): (VoteId, BallotRecord)) -> Result<VoteEntry, ArchiveError> {
    let justification = query::reason(archive, vote, &record)?;
    let ballot = if record.is_hidden() {
        None
    } else {
        Some(
            CheckedBallot::parse(&record.jws)
                .map_err(|refusal| ArchiveError { reason: format!("{vote} cannot be read: {refusal}") })?,
        )
    };
    let answer = ballot.map(|ballot| ballot.said);
    Ok(VoteEntry::new(vote, record, answer, justification))
}
