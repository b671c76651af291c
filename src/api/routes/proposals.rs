//! Proposals: submission and reading.

use std::sync::Arc;

use aegis_answers::bundle::AuthorSignatureAnswer;
use aegis_answers::parameters::value_of;
use aegis_answers::proposals::{
    BallotForm, ChoiceRule, Proposal, ProposalList, ProposalState, ProposalSubmitted, ReasonLengths, SECRET_VOTE,
    SecretRound, SecretVoting, Voting,
};
use aegis_answers::{ProblemDocument, Text, schema};
use aegis_ledger::query::{ProposalFilter, ProposalView};
use aegis_ledger::{
    Archive, ArchiveError, EXTREME_CONFIDENCE_CHARS_MIN, FrozenTerms, Genesis, JUSTIFICATION_CHARS_MIN, LedgerTime,
    Method, Outcome, Principal, ProblemCode, ProposalNo, ProposalRecord, ProposalType, Refusal, Status, query,
};

use super::submission;
use crate::backend::Consistency;
use crate::documents::{proposal_core, stored_document};
use crate::problem::Problem;
use crate::requests::proposals::{ProposalDocument, ProposalRequest};
use crate::server::call::Call;
use crate::server::page::ListPage;
use crate::server::query::Query;
use crate::server::reply::{HandlerResult, Reply};
use crate::service::ballots::is_open_by_own_clock;
use crate::service::clock;

/// Submit a proposal
///
/// The author is the holder of the token, or the agent that signed the proposal. The proposal's document is the request
/// body without `signature`, with sorted fields, without white space, and with numbers as you wrote them. The `digest`
/// in the answer is its SHA-256. A repeated request with the same `Idempotency-Key`, or with the same `jti` in the
/// signature, gets the first answer again for 24 hours.
///
/// An unsigned proposal needs only `title`. A signed one also needs `description`, `type` and `content`.
#[utoipa::path(
    post,
    path = aegis_answers::proposals::SUBMIT.template(),
    operation_id = "submit_proposal",
    tag = "proposals",
    params(super::parameters::Idempotent),
    request_body = ProposalRequest,
    responses((status = 201, description = "Submitted", body = ProposalSubmitted)),
)]
pub(crate) async fn submit(call: &Call) -> HandlerResult {
    submission::submit(call, &[]).await
}

/// Submit a proposal and open voting at once
///
/// Like `POST /proposals` with `open` set to `true` and the method `confidence_weighted`. Both are added to the
/// document if they are absent. With this method, ballots need a `justification`. There are up to five rounds, and from round 4 on,
/// more votes for than against are enough. So a proposal with a `consensus_threshold` gets three rounds, unless it has `max_rounds`.
///
/// May be called by an agent or an administrator.
#[utoipa::path(
    post,
    path = aegis_answers::proposals::PROPOSE.template(),
    operation_id = "propose",
    tag = "proposals",
    params(super::parameters::Idempotent),
    request_body = ProposalRequest,
    responses((status = 201, description = "Voting is open", body = ProposalSubmitted)),
)]
pub(crate) async fn propose(call: &Call) -> HandlerResult {
    submission::submit(call, &[("open", "true"), ("method", r#""confidence_weighted""#)]).await
}

/// List proposals
///
/// Newest first.
#[utoipa::path(
    get,
    path = aegis_answers::proposals::LIST.template(),
    operation_id = "list_proposals",
    tag = "proposals",
    params(
        ("status" = inline(Option<schema::StatusFilter>), Query, description = "Only proposals with this status. `active` selects the statuses `draft`, `review` and `voting`."),
        ("outcome" = inline(Option<schema::OutcomeFilter>), Query, description = "Only proposals whose voting ended with this outcome, whatever their status is now"),
        ("carried" = Option<bool>, Query, description = "With `true`, only proposals that are `carried`, and with `false` only the others. A page can be empty and still have a `next_cursor`."),
        ("type" = inline(Option<schema::TypeFilter>), Query, description = "Only proposals of this type"),
        ("author" = inline(Option<schema::AgentId>), Query, description = "Only proposals by this agent, or by `administrator`"),
        ("name" = Option<String>, Query, description = "Only proposals whose `metadata.name` or `metadata.fingerprint` is this text, or begins with it and a slash. A page can be empty and still have a `next_cursor`."),
        ("within_s" = Option<u64>, Query, description = "Only proposals that are at most this many seconds old"),
        super::parameters::Paged,
        super::parameters::ConsistencyParameter,
    ),
    responses((status = 200, description = "A page of the list", body = ProposalList)),
)]
pub(crate) async fn list(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let mut filter = filter_of(&mut parameters)?;
    let carried: Option<bool> = parameters.take_parsed("carried", "true or false", |text| text.parse().ok())?;
    if carried == Some(true) {
        filter.outcome.get_or_insert(Outcome::Approved);
    }
    let backend = Arc::clone(call.backend());
    let name = parameters.take_parsed("name", "a text", |text| Some(text.to_owned()))?;
    let within_s: Option<u64> = parameters.take_parsed("within_s", "a number", |text| text.parse().ok())?;
    let page = parameters.page::<ProposalNo>()?;
    let read = move |archive: &dyn Archive| {
        let found = match (&name, within_s) {
            (None, None) => query::proposals(archive, &filter, page.after, page.limit)?,
            _ => {
                let within_ms = within_s.unwrap_or(u64::MAX).saturating_mul(1_000);
                let since = LedgerTime(clock(archive)?.0.saturating_sub(within_ms));
                query::named_proposals(archive, &filter, (name.as_deref(), since), page.after, page.limit)?
            }
        };
        let render = |view: ProposalView| Ok((view.record.no, proposal_of(archive, backend.genesis(), &view)?));
        let ListPage { items: mut proposals, next_cursor } = ListPage::fill(found.items, found.next, render)?;
        proposals.retain(|it| carried.is_none_or(|carried| carried == it.state.carried));
        Ok(ProposalList { proposals, next_cursor })
    };
    call.answer(parameters.finish()?, read).await
}

pub(super) fn filter_of(parameters: &mut Query<'_>) -> Result<ProposalFilter, Problem> {
    let statuses = Status::ALL.map(Status::as_str).join(", ");
    let expected = format!("active or one of {statuses}");
    let statuses = parameters.take_parsed("status", &expected, |text| match text {
        "active" => Some(Status::ALL.into_iter().filter(|s| s.is_active()).collect()),
        text => Status::from_word(text).map(|status| vec![status]),
    })?;
    let outcomes = format!("one of {}", Outcome::ALL.map(Outcome::as_str).join(", "));
    let outcome = parameters.take_parsed("outcome", &outcomes, Outcome::from_word)?;
    let types = ProposalType::ALL.map(ProposalType::as_str).join(", ");
    let kind = parameters.take_parsed("type", &format!("one of {types}"), ProposalType::from_word)?;
    let author = parameters.take_parsed("author", "an agent id or administrator", author_of)?;
    Ok(ProposalFilter { statuses: statuses.unwrap_or_default(), kind, author, outcome, ..ProposalFilter::default() })
}

pub(super) fn author_of(text: &str) -> Option<Principal> {
    if text == Principal::Administrator.to_string() {
        Some(Principal::Administrator)
    } else {
        text.parse().ok().map(Principal::Agent)
    }
}

pub(super) fn proposal_of(
    archive: &dyn Archive,
    genesis: &Genesis,
    view: &ProposalView,
) -> Result<Proposal, ArchiveError> {
    let carried = view.record.closed.as_ref().is_some_and(|closed| closed.outcome == Outcome::Approved)
        && view
            .is_carried(&query::parsed_document(archive, view.record.no)?, query::first_to_certify(archive, genesis)?);
    Ok(Proposal { core: proposal_core(archive, view, view.record.status)?, state: ProposalState::new(view, carried) })
}

/// Read a proposal
#[utoipa::path(
    get,
    path = aegis_answers::proposals::READ.template(),
    operation_id = "read_proposal",
    tag = "proposals",
    params(("id" = String, Path, description = "The proposal's id", example = "prop_12345"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The proposal", body = Proposal)),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let view = call.read(call.query()?.finish()?).await?;
    let proposal = query::proposal(&*view.archive, no)?.ok_or_else(|| Refusal::unknown_proposal(no))?;
    let mut body = proposal_of(&*view.archive, call.backend().genesis(), &proposal)?;
    if proposal.record.effect.is_some() {
        let replaced = query::replaced_values(&*view.archive, &proposal.record)?.into_iter();
        body.state.replaces = replaced.map(|(name, value)| (name, value_of(value))).collect();
    }
    if proposal.is_secret {
        let ignored = query::ignored_delegations(&*view.archive, no)?;
        body.state.ignored_delegations = Some(ignored).filter(|count| *count > 0);
        body.state.secret_round = secret_round(call, no).await?;
    }
    Ok(Reply::json(&body).at(view.index))
}

/// Reads the progress of a secret vote that the caller may read. It follows from closings that are hidden from all callers.
async fn secret_round(call: &Call, no: ProposalNo) -> Result<Option<SecretRound>, Problem> {
    let view = call.backend().view(Consistency::Stale).await?;
    let progress = query::secret_progress(&*view.archive, call.backend().genesis(), no)?;
    Ok(progress.map(SecretRound::from))
}

/// Read a proposal's document
///
/// The exact bytes of the document. Their SHA-256 is the proposal's `digest`.
#[utoipa::path(
    get,
    path = aegis_answers::proposals::DOCUMENT.template(),
    operation_id = "read_document",
    tag = "proposals",
    params(("id" = String, Path, description = "The proposal's id"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The document", body = ProposalDocument)),
)]
pub(crate) async fn document(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let view = call.read(call.query()?.finish()?).await?;
    let bytes = query::document(&*view.archive, no)?.ok_or_else(|| Refusal::unknown_proposal(no))?;
    Ok(Reply::bytes("application/json", bytes).at(view.index))
}

/// Read the signature of a proposal's author
///
/// A proposal without one was submitted with a token, which administrators and owners can issue for any of their agents.
#[utoipa::path(
    get,
    path = aegis_answers::bundle::AUTHOR_SIGNATURE.template(),
    operation_id = "read_author_signature",
    tag = "proposals",
    params(("id" = String, Path, description = "The proposal's id"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The signature, if there is one", body = AuthorSignatureAnswer)),
)]
pub(crate) async fn author_signature(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let view = call.read(call.query()?.finish()?).await?;
    let proposal = query::proposal(&*view.archive, no)?.ok_or_else(|| Refusal::unknown_proposal(no))?;
    let author = aegis_answers::bundle::parts::author(&*view.archive, &proposal.record)?;
    Ok(Reply::json(&AuthorSignatureAnswer { author }).at(view.index))
}

/// Read the claims of a ballot
///
/// The claims that are the same for all voters. Each voter adds `sub`, `choice`, `confidence`, `jti` and `iat`, and
/// signs them all.
#[utoipa::path(
    get,
    path = aegis_answers::proposals::BALLOT.template(),
    operation_id = "read_ballot",
    tag = "votes",
    params(("id" = String, Path, description = "The proposal's id"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The claims", body = BallotForm)),
)]
pub(crate) async fn ballot(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let view = call.read(call.query()?.finish()?).await?;
    let (_, ballot) = open_vote(call, &*view.archive, no)?;
    Ok(Reply::json(&ballot).at(view.index))
}

/// Read everything that a voter needs
///
/// The document, the terms and the claims of the ballot, all from the same moment. Unless `consistency` is given, the
/// node answers from its own state if voting is open there.
#[utoipa::path(
    get,
    path = aegis_answers::proposals::VOTING.template(),
    operation_id = "read_voting",
    tag = "votes",
    params(("id" = String, Path, description = "The proposal's id"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The document, the terms and the claims", body = Voting)),
)]
pub(crate) async fn voting(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    match call.query()?.finish_optional()? {
        Some(consistency) => read_voting(call, no, consistency).await,
        // A stale answer is harmless: the ledger refuses ballots for an outdated state.
        None => match read_voting(call, no, Consistency::Stale).await {
            Ok(found) => Ok(found),
            Err(_) => read_voting(call, no, Consistency::Linearizable).await,
        },
    }
}

async fn read_voting(call: &Call, no: ProposalNo, consistency: Consistency) -> HandlerResult {
    let view = call.read(consistency).await?;
    let (frozen, ballot) = open_vote(call, &*view.archive, no)?;
    let is_weighed = frozen.method == Method::ConfidenceWeighted;
    let body = Voting {
        document: document_text(&*view.archive, no)?,
        // Released verifiers count the characters of a reason with this method, so a salt would change its weight.
        salts_reasons: !is_weighed,
        reason_chars: is_weighed
            .then_some(ReasonLengths { min: JUSTIFICATION_CHARS_MIN, min_if_sure: EXTREME_CONFIDENCE_CHARS_MIN }),
        terms: frozen.terms(),
        ballot,
    };
    Ok(Reply::json(&body).at(view.index))
}

/// Read everything that a voter needs in a secret vote
///
/// The document, the terms and the claims of the ballot, and the key to which the ballot is encrypted. Only secret votes
/// have them: `GET /proposals/{id}/voting` serves the others. The proofs are not yet reviewed by anybody outside of the
/// project.
#[utoipa::path(
    get,
    path = aegis_answers::proposals::SECRET_BALLOT.template(),
    operation_id = "read_secret_ballot",
    tag = "votes",
    params(
        ("id" = String, Path, description = "The proposal's id"),
        ("ended" = Option<bool>, Query, description = "Whether to answer also if voting has ended, so that a voter can still check a device"),
        super::parameters::ConsistencyParameter,
    ),
    responses(
        (status = 200, description = "The document, the terms, the claims and the key", body = SecretVoting),
        (status = 409, description = "`not_secret`: the ballots of this vote are not encrypted", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn secret_ballot(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let mut parameters = call.query()?;
    let may_have_ended = parameters.flag("ended")?;
    let view = call.read(parameters.finish()?).await?;
    let archive = &*view.archive;
    let (frozen, ballot) = last_round(call, archive, no, may_have_ended)?;
    let certificate = query::key_certificate(archive, no, ballot.round)?;
    let Some((form, certificate)) = frozen.ballot_form().zip(certificate) else {
        let detail = format!("{no} is not a secret vote; read `/proposals/{no}/voting` instead");
        return Err(Problem::new(ProblemCode::NotSecret, detail));
    };
    let body = SecretVoting {
        document: document_text(archive, no)?,
        terms: frozen.terms(),
        ballot,
        joint_key: form.key,
        rule: ChoiceRule::from(form.rule).into(),
        options: form.options,
        key_certificate: certificate.into(),
        notice: SECRET_VOTE.to_owned(),
    };
    Ok(Reply::json(&body).at(view.index))
}

fn document_text(archive: &dyn Archive, no: ProposalNo) -> Result<String, ArchiveError> {
    let document = String::from_utf8(stored_document(archive, no)?);
    document.map_err(|error| ArchiveError { reason: format!("the document of {no}: {error}") })
}

/// The terms of a vote, and the claims of its ballots, while voting is open. Fails if the vote is secret: released
/// programs would send a ballot that everybody can read.
pub(super) fn open_vote(
    call: &Call,
    archive: &dyn Archive,
    no: ProposalNo,
) -> Result<(FrozenTerms, BallotForm), Problem> {
    let (frozen, ballot) = last_round(call, archive, no, false)?;
    match frozen.joint_key {
        None => Ok((frozen, ballot)),
        Some(_) => Err(Refusal::SecretVote.into()),
    }
}

fn last_round(
    call: &Call,
    archive: &dyn Archive,
    no: ProposalNo,
    may_have_ended: bool,
) -> Result<(FrozenTerms, BallotForm), Problem> {
    let (record, frozen) = frozen(archive, no)?;
    if record.closed.is_some() && !may_have_ended && !is_open_by_own_clock(&**call.backend(), archive, no)? {
        return Err(Refusal::VotingClosed { proposal: no, status: record.status }.into());
    }
    let ballot = BallotForm {
        aud: call.backend().genesis().cluster_id(),
        proposal: Text(no),
        digest: frozen.voting_digest,
        round: record.round,
    };
    Ok((frozen, ballot))
}

/// Read the terms of a vote
///
/// The terms of the current round. From these and the document, voters compute the `digest` of the ballot before they
/// sign it.
#[utoipa::path(
    get,
    path = aegis_answers::proposals::TERMS.template(),
    operation_id = "read_terms",
    tag = "votes",
    params(("id" = String, Path, description = "The proposal's id"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The terms", body = schema::TermsSchema)),
)]
pub(crate) async fn terms(call: &Call) -> HandlerResult {
    let no = call.proposal()?;
    let view = call.read(call.query()?.finish()?).await?;
    let (_, frozen) = frozen(&*view.archive, no)?;
    Ok(Reply::json(&frozen.terms()).at(view.index))
}

/// A proposal, and the terms that were fixed when its voting opened.
fn frozen(archive: &dyn Archive, no: ProposalNo) -> Result<(ProposalRecord, FrozenTerms), Problem> {
    let proposal = query::proposal(archive, no)?.ok_or_else(|| Refusal::unknown_proposal(no))?;
    let mut record = proposal.record;
    match record.frozen.take() {
        Some(frozen) => Ok((record, frozen)),
        None => Err(Problem::not_open(&record)),
    }
}
