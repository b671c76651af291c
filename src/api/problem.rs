//! Errors as clients see them: problem documents (RFC 9457) with a stable code.

use std::borrow::Cow;
use std::fmt;
use std::time::Duration;

use aegis_answers::{DocumentNeeds, ProblemDocument, Text, Time};
use aegis_crypto::JsonError;
use aegis_drafting::DraftingError;
use aegis_drafts::DraftRefusal;
use aegis_explain::ProblemReason;
use aegis_http::{HttpRefusal, problem_document, status_of};
use aegis_ledger::{
    ArchiveError, EventPosition, LedgerTime, LogIndex, MissingFields, ProblemCode, ProposalNo, ProposalRecord, Refusal,
    Refused, RequiredTier,
};
use http::header::{RETRY_AFTER, WWW_AUTHENTICATE};
use http::{HeaderName, HeaderValue, StatusCode};

use crate::backend::{ChangeError, ReadError, SnapshotError, SubmitError};
use crate::metrics::REFUSALS;

/// The error message if an operation needs a committee but the cluster has none.
pub(crate) const NO_COMMITTEE: &str = "this cluster has no committee, so it does not certify decisions; \
    administrators can appoint one with `aegis committee found`";

/// An error that is returned to a client.
#[derive(Clone, Debug)]
pub struct Problem {
    code: ProblemCode,
    detail: Cow<'static, str>,
    header: Option<Box<(HeaderName, HeaderValue)>>,
    index: Option<LogIndex>,
    extension: Option<ProblemExtension>,
    reason: Option<Box<ProblemReason>>,
    effect: Option<Box<WriteEffect>>,
}

/// Says whether a failed write may take effect, and with which idempotency key the client can repeat it.
#[derive(Clone, Debug)]
pub(crate) struct WriteEffect {
    pub(crate) is_possible: bool,
    pub(crate) key: Option<String>,
}

/// A field that only problems with certain codes have.
#[derive(Clone, Debug)]
enum ProblemExtension {
    LastSeq(u64),
    LedgerTime(LedgerTime),
    LeaderlessSeconds(u64),
    Tier(Box<RequiredTier>),
    Needs(Box<DocumentNeeds>),
}

impl Problem {
    pub(crate) fn new(code: ProblemCode, detail: impl Into<Cow<'static, str>>) -> Self {
        Self { code, detail: detail.into(), header: None, index: None, extension: None, reason: None, effect: None }
    }

    pub(crate) fn with_header(mut self, name: HeaderName, value: HeaderValue) -> Self {
        self.header = Some(Box::new((name, value)));
        self
    }

    /// Adds the stable reason, from which pages say the problem in the reader's language.
    pub(crate) fn with_reason(mut self, reason: impl Into<Option<ProblemReason>>) -> Self {
        self.reason = reason.into().map(Box::new);
        self
    }

    pub(crate) fn reason(&self) -> Option<&str> {
        self.reason.as_ref().map(|it| it.reason.as_str())
    }

    /// Names the tier of a proposal that asks for too little.
    pub(crate) fn with_tier(mut self, tier: Option<RequiredTier>) -> Self {
        self.extension = tier.map(Box::new).map(ProblemExtension::Tier).or(self.extension);
        self
    }

    pub(crate) fn with_effect(mut self, effect: WriteEffect) -> Self {
        self.effect = Some(Box::new(effect));
        self
    }

    /// Appends a text to the detail.
    pub(crate) fn with_more_detail(mut self, more: &str) -> Self {
        self.detail.to_mut().push_str(more);
        self
    }

    /// Adds the header `Retry-After`, for problems that go away by themselves. It has whole seconds.
    pub(crate) fn retry_after(self, after: Duration) -> Self {
        let whole = after.as_secs() + u64::from(after.subsec_nanos() > 0);
        self.with_header(RETRY_AFTER, HeaderValue::from(whole.max(1)))
    }

    /// Sets the log index that the problem reflects.
    pub(crate) const fn at(mut self, index: LogIndex) -> Self {
        self.index = Some(index);
        self
    }

    pub(crate) fn status(&self) -> StatusCode {
        status_of(self.code)
    }

    pub(crate) const fn code(&self) -> ProblemCode {
        self.code
    }

    pub(crate) fn detail(&self) -> &str {
        &self.detail
    }

    pub(crate) const fn index(&self) -> Option<LogIndex> {
        self.index
    }

    pub(crate) fn header(&self) -> Option<&(HeaderName, HeaderValue)> {
        self.header.as_deref()
    }

    /// Counts the problem in the metrics. Call this once for each problem that is sent to a client.
    pub(crate) fn count(&self) {
        REFUSALS.with([("code", self.code.as_str())]).increment(1);
    }

    pub(crate) fn to_json(&self) -> Vec<u8> {
        serde_json::to_vec(&self.document()).expect("strings and numbers are JSON")
    }

    pub(crate) fn document(&self) -> ProblemDocument {
        let mut body = problem_document(self.status(), self.code.as_str(), self.detail.to_string());
        match &self.extension {
            None => {}
            Some(ProblemExtension::LastSeq(seq)) => body.last_seq = Some(*seq),
            Some(ProblemExtension::LedgerTime(time)) => body.ledger_time = Some(Time(*time)),
            Some(ProblemExtension::LeaderlessSeconds(seconds)) => body.leaderless_s = Some(*seconds),
            Some(ProblemExtension::Tier(tier)) => body.tier = Some(Box::new((**tier).clone().into())),
            Some(ProblemExtension::Needs(needs)) => body.needs = Some(needs.clone()),
        }
        if let Some(reason) = self.reason.as_deref().cloned() {
            (body.reason, body.arguments) = (Some(reason.reason), reason.arguments);
        }
        if let Some(effect) = &self.effect {
            (body.may_take_effect, body.idempotency_key) = (Some(effect.is_possible), effect.key.clone());
        }
        body
    }

    pub(crate) fn invalid_query(detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(ProblemCode::InvalidQuery, detail)
    }

    pub(crate) fn invalid_header(detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(ProblemCode::InvalidHeader, detail)
    }

    pub fn not_found(detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(ProblemCode::NotFound, detail)
    }

    /// The router adds the header `Allow`.
    pub(crate) fn method_not_allowed() -> Self {
        let detail = "this route does not support the method; the header `Allow` lists those that it supports";
        Self::new(ProblemCode::MethodNotAllowed, detail)
    }

    pub fn unauthenticated(detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(ProblemCode::Unauthenticated, detail).with_challenge()
    }

    pub(crate) fn signature_required(detail: String) -> Self {
        Self::new(ProblemCode::SignatureRequired, detail).with_challenge()
    }

    pub fn forbidden(detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(ProblemCode::Forbidden, detail)
    }

    pub(crate) fn document_too_large(found: usize, max: usize) -> Self {
        let detail = format!(
            "the document has {found} bytes, but the maximum is {max}; white space, escapes and `signature` do not count"
        );
        Self::new(ProblemCode::BodyTooLarge, detail)
    }

    pub(crate) fn justification_too_long(found: usize, max: usize) -> Self {
        let detail = format!("`justification` has {found} bytes, but the maximum is {max}");
        Self::new(ProblemCode::BodyTooLarge, detail).with_reason(ProblemReason::text_too_long(
            "justification",
            found,
            max,
        ))
    }

    pub(crate) fn invalid_field(field: &str, reason: impl Into<String>) -> Self {
        Self::refused(&Refused::InvalidField { field: field.to_owned(), reason: reason.into() })
    }

    pub fn internal(detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(ProblemCode::Internal, detail)
    }

    /// The ledger answered with a receipt that does not match the command. This is a bug in the node.
    pub(crate) fn wrong_receipt() -> Self {
        tracing::error!("the ledger answered with the receipt of another command");
        Self::internal("the ledger sent an unexpected answer; the write may have happened")
    }

    /// A task on another thread ended without a result.
    pub(crate) fn task_failed(error: tokio::task::JoinError) -> Self {
        tracing::error!(%error, "a task on another thread ended without a result");
        Self::internal("this node could not answer; its log has the reason")
    }

    /// There is no certificate. The ledger uses the same code if a step needs a certificate.
    pub(crate) fn not_certified(detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(ProblemCode::CertificateNotFound, detail)
    }

    /// Voting on a proposal has not begun.
    pub(crate) fn not_open(record: &ProposalRecord) -> Self {
        let problem = Self::from(Refusal::NotOpen { proposal: record.no, status: record.status });
        match record.opens_at() {
            Some(opens_at) => problem
                .with_more_detail(&format!("; it opens at {}", opens_at.rfc3339()))
                .with_reason(ProblemReason::voting_opens_later(opens_at.rfc3339())),
            None => problem,
        }
    }

    /// Refuses a signed document that lacks fields, since only its author can add them.
    pub(crate) fn lacks_fields(MissingFields { threshold, max_rounds, tie }: MissingFields) -> Self {
        let fields = [
            threshold.map(|it| format!("`consensus_threshold` {it}, or the category's threshold would not hold")),
            max_rounds.map(|it| format!("`max_rounds` {it}, or a simple majority would be enough in later rounds")),
            tie.map(|it| {
                format!("`metadata.aegis.tie` \"{}\", or the order of the ids would decide a tie", it.as_str())
            }),
        ];
        let fields = Vec::from_iter(fields.into_iter().flatten());
        let detail = format!("this proposal needs {}; add that, and sign it again", fields.join(", and "));
        let needs = DocumentNeeds { consensus_threshold: threshold.map(Text), max_rounds, tie };
        Self {
            extension: Some(ProblemExtension::Needs(Box::new(needs))),
            ..Self::new(ProblemCode::PolicyViolation, detail)
        }
    }

    pub(crate) fn unknown_space(name: impl fmt::Display) -> Self {
        let detail = format!("there is no space {name}; GET /spaces lists the spaces that you may read");
        Self::new(ProblemCode::UnknownSpace, detail)
    }

    /// The document of a proposal was erased, so its ballots cannot be counted again.
    pub(crate) fn erased(proposal: ProposalNo) -> Self {
        let detail = format!(
            "the text of {proposal} was erased, so there is no bundle of it; its certificate can still be verified"
        );
        Self::new(ProblemCode::Erased, detail)
    }

    pub(crate) fn unknown_erasure(id: &str) -> Self {
        let detail = format!("there is no order {id}; GET /erasures lists the orders");
        Self::new(ProblemCode::UnknownErasure, detail)
    }

    pub(crate) fn no_committee() -> Self {
        Self::new(ProblemCode::CommitteeNotFound, NO_COMMITTEE)
    }

    pub(crate) fn out_of_range(detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(ProblemCode::OutOfRange, detail)
    }

    fn unavailable(code: ProblemCode, detail: impl Into<Cow<'static, str>>, after: Duration) -> Self {
        Self::new(code, detail).retry_after(after)
    }

    fn no_leader(detail: impl Into<Cow<'static, str>>, after: Duration) -> Self {
        Self::unavailable(ProblemCode::NoLeader, detail, after).with_reason(ProblemReason::no_leader())
    }

    /// The answer to a ballot that came in time by this node's clock, and too late by the leader's.
    pub(crate) fn closed_early() -> Self {
        let detail = "the leader has ended this vote before its time; validators keep the ballot and can have the \
                      vote repeated, so send it again";
        Self::unavailable(ProblemCode::ClosedEarly, detail, Duration::from_secs(1))
            .with_reason(ProblemReason::ballot_held())
    }

    pub(crate) fn outcome_unknown(detail: impl Into<Cow<'static, str>>) -> Self {
        Self::new(ProblemCode::OutcomeUnknown, detail).with_reason(ProblemReason::outcome_unknown())
    }

    pub(crate) fn stopping() -> Self {
        let detail = "this node is stopping; send the request to another one";
        Self::unavailable(ProblemCode::Stopping, detail, Duration::from_secs(1))
    }

    /// A request from this machine has a `Host` that is not this node. This could be a DNS rebinding attack on a
    /// browser.
    pub fn foreign_host() -> Self {
        let detail = "the host in the request is not this node; if a proxy on this machine has that name, set it \
                      as `api.public_url`";
        Self::new(ProblemCode::ForeignHost, detail)
    }

    /// The requested events are no longer stored. `oldest` is the position of the oldest stored event.
    pub(crate) fn history_gone(oldest: EventPosition) -> Self {
        let detail = format!(
            "the events from this position on are no longer stored; the oldest is {oldest}. Read the state \
             again and continue from there"
        );
        Self::new(ProblemCode::HistoryGone, detail)
    }

    pub(crate) fn beyond_log(position: EventPosition) -> Self {
        let detail = format!(
            "this cluster's log ends before {position}, so that position is from another cluster, or from an earlier \
             trial. Read the state again and continue from there"
        );
        Self::new(ProblemCode::BeyondLog, detail)
    }

    pub fn busy(detail: impl Into<Cow<'static, str>>, after: Duration) -> Self {
        Self::new(ProblemCode::Busy, detail).retry_after(after).with_reason(ProblemReason::busy())
    }

    /// Adds the header that says how to authenticate. Every 401 needs it (RFC 9110, section 11.6.1).
    fn with_challenge(self) -> Self {
        self.with_header(WWW_AUTHENTICATE, HeaderValue::from_static("Bearer realm=\"aegis\""))
    }
}

impl From<DraftRefusal> for Problem {
    fn from(refusal: DraftRefusal) -> Self {
        let reason = match refusal {
            DraftRefusal::NotFound(_) => Some(ProblemReason::draft_not_found()),
            DraftRefusal::Deleted => Some(ProblemReason::draft_deleted()),
            DraftRefusal::Forbidden(_) => Some(ProblemReason::draft_forbidden()),
            DraftRefusal::TooLarge { found, max, .. } => Some(ProblemReason::draft_too_large(found, max)),
            DraftRefusal::Full { max, .. } => Some(ProblemReason::draft_full(max)),
            DraftRefusal::UnknownVersion => Some(ProblemReason::draft_version_unknown()),
            DraftRefusal::Submitted => Some(ProblemReason::draft_submitted()),
            DraftRefusal::Conflict(_) | DraftRefusal::Invalid(_) => None,
        };
        Self::new(refusal.code(), refusal.to_string()).with_reason(reason)
    }
}

impl From<DraftingError> for Problem {
    fn from(error: DraftingError) -> Self {
        let no_space = |code| {
            let detail = format!("{error}; deleting still works");
            Self::new(code, detail)
        };
        match &error {
            DraftingError::Busy => Self::busy(
                "too many requests about drafts are waiting; send this one again after a pause",
                Duration::from_secs(1),
            ),
            DraftingError::LowSpace => no_space(ProblemCode::LowSpace),
            DraftingError::Full { .. } => no_space(ProblemCode::DraftsStorageFull),
            _ => {
                tracing::error!(%error, "a request about drafts failed");
                let detail = "this node cannot read or write its drafts";
                Self::unavailable(ProblemCode::DraftsUnavailable, detail, Duration::from_secs(1))
            }
        }
    }
}

impl From<HttpRefusal> for Problem {
    fn from(refusal: HttpRefusal) -> Self {
        let problem = Self::new(refusal.code(), refusal.to_string());
        match refusal.retry_after() {
            Some(pause) => problem.retry_after(pause),
            None => problem,
        }
    }
}

impl From<Refusal> for Problem {
    fn from(refusal: Refusal) -> Self {
        Self::refused(&refusal).with_reason(ProblemReason::of_refusal(&refusal))
    }
}

impl Problem {
    /// Converts a refusal whose reason can be any text, so the problem gets no stable reason.
    pub(crate) fn refused<T: fmt::Display>(refusal: &Refused<T>) -> Self {
        let mut problem = Self::new(refusal.problem_code(), refusal.to_string());
        problem.extension = match *refusal {
            Refused::StaleSeq { last, .. } => Some(ProblemExtension::LastSeq(last)),
            Refused::Outranked { seq, .. } => seq.map(ProblemExtension::LastSeq),
            Refused::ExpiredStatement { now_s, .. } => {
                Some(ProblemExtension::LedgerTime(LedgerTime(now_s.saturating_mul(1_000))))
            }
            _ => None,
        };
        if problem.status() == StatusCode::UNAUTHORIZED { problem.with_challenge() } else { problem }
    }
}

impl From<JsonError> for Problem {
    fn from(error: JsonError) -> Self {
        Self::new(ProblemCode::InvalidJson, error.to_string())
    }
}

impl From<SubmitError> for Problem {
    fn from(error: SubmitError) -> Self {
        match error {
            SubmitError::Busy { retry_after } => {
                Self::busy("too many writes are waiting; send this one again after a pause", retry_after)
            }
            SubmitError::NoLeader { retry_after } => {
                Self::no_leader("no leader accepted the write, and nothing was written; send it again", retry_after)
            }
            SubmitError::Leaderless { detail, retry_after } => {
                Self::no_leader(format!("no leader accepted the write, and nothing was written. {detail}"), retry_after)
            }
            SubmitError::Unauthorized => Self::unauthenticated(error.to_string()),
            SubmitError::Forked | SubmitError::FilesLost => Self::no_leader(error.to_string(), REPAIR_RETRY),
            SubmitError::Unknown => Self::outcome_unknown("the write may or may not have happened"),
            SubmitError::LowSpace { .. } => Self::new(
                ProblemCode::LowSpace,
                format!("{error}; nothing was written. Reads still work, and writes resume when there is space"),
            )
            .retry_after(LOW_SPACE_RETRY),
            SubmitError::Stopping => Self::stopping(),
            SubmitError::Held(error) => {
                let cause = Self::from(*error);
                let detail = format!(
                    "no leader has confirmed it yet (`{}`), but it may still count, since validators keep it",
                    cause.code.as_str()
                );
                Self { header: cause.header, ..Self::outcome_unknown(detail) }.with_reason(ProblemReason::ballot_held())
            }
        }
    }
}

/// The suggested pause before a write is repeated because the leader's disk is nearly full. The leader soon hands over
/// to a node with more space.
const LOW_SPACE_RETRY: Duration = Duration::from_secs(1);

/// Only an operator can end a fork or a loss of files, but another node may serve the request.
const REPAIR_RETRY: Duration = Duration::from_secs(1);

impl From<ReadError> for Problem {
    fn from(error: ReadError) -> Self {
        match error {
            ReadError::Busy { retry_after } => Self::busy(
                "too many reads are waiting; send this one again after a pause, or ask for a \
                 stale read of this node",
                retry_after,
            ),
            ReadError::NoLeader { retry_after } => Self::no_leader(
                "no leader confirmed the read; send it again, or ask for a stale read of this \
                 node",
                retry_after,
            ),
            ReadError::Leaderless { lasted, detail, retry_after } => Self {
                extension: Some(ProblemExtension::LeaderlessSeconds(lasted.as_secs())),
                ..Self::no_leader(detail, retry_after)
            },
            ReadError::Forked => Self::no_leader(error.to_string(), REPAIR_RETRY),
            ReadError::Behind { entries, retry_after } => Self::unavailable(
                ProblemCode::NodeBehind,
                format!(
                    "this node must apply {entries} committed entries before it can answer; ask \
                     another node, or ask this one for a stale read"
                ),
                retry_after,
            ),
            ReadError::Failed { .. } => {
                tracing::error!(%error, "read failed");
                Self::internal("this node cannot read its tables; ask another one")
            }
            ReadError::Stopping => Self::stopping(),
        }
    }
}

impl From<ArchiveError> for Problem {
    fn from(error: ArchiveError) -> Self {
        let ArchiveError { reason } = error;
        Self::from(ReadError::Failed { reason })
    }
}

impl From<ChangeError> for Problem {
    fn from(error: ChangeError) -> Self {
        let conflict = |code| Self::new(code, error.to_string());
        match &error {
            ChangeError::UnknownMember { .. } => Self::new(ProblemCode::UnknownMember, error.to_string()),
            ChangeError::AlreadyMember { .. } => conflict(ProblemCode::AlreadyMember),
            ChangeError::WrongRole { .. } => conflict(ProblemCode::WrongRole),
            ChangeError::LastVoter { .. } => conflict(ProblemCode::LastVoter),
            ChangeError::Lagging { .. } => conflict(ProblemCode::Lagging).retry_after(CHANGE_RETRY),
            ChangeError::Unreachable { .. } => conflict(ProblemCode::Unreachable),
            ChangeError::KeptBack { .. } => conflict(ProblemCode::LevelKeptBack),
            ChangeError::LacksSpace { .. } => conflict(ProblemCode::MemberLacksSpace),
            ChangeError::InProgress => conflict(ProblemCode::ChangeInProgress).retry_after(CHANGE_RETRY),
            ChangeError::Invalid { reason } => Self::new(ProblemCode::InvalidMember, reason.clone()),
            ChangeError::NoLeader { retry_after } => {
                Self::no_leader("no leader accepted the change, and nothing changed; send it again", *retry_after)
            }
            ChangeError::TimedOut { .. } => Self::new(
                ProblemCode::ChangeTimedOut,
                format!("{error}; it may still happen. GET /status shows the result"),
            ),
            ChangeError::Unauthorized => Self::unauthenticated(error.to_string()),
            ChangeError::Stopping => Self::stopping(),
            ChangeError::Failed { .. } => {
                tracing::error!(%error, "change of the cluster failed");
                Self::internal(error.to_string())
            }
        }
    }
}

/// The suggested pause before a change of the cluster is repeated. A lagging member usually catches up, and another
/// change usually ends, within seconds.
const CHANGE_RETRY: Duration = Duration::from_secs(1);

impl From<SnapshotError> for Problem {
    fn from(error: SnapshotError) -> Self {
        match &error {
            SnapshotError::Busy { retry_after } => {
                Self::busy("another snapshot is being made; try again after a pause", *retry_after)
            }
            SnapshotError::Stopping => Self::stopping(),
            SnapshotError::Failed { .. } => {
                tracing::error!(%error, "snapshot failed");
                Self::internal(error.to_string())
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use aegis_ledger::VoteId;

    use super::*;

    #[test]
    fn problem_documents_follow_rfc_9457() {
        let refusal = Refusal::UnknownProposal { proposal: "prop_9".to_owned() };
        let body: serde_json::Value = serde_json::from_slice(&Problem::from(refusal).to_json()).unwrap();
        assert_eq!(
            body,
            serde_json::json!({
                "type": "urn:aegis:problem:unknown_proposal",
                "title": "Unknown proposal",
                "status": 404,
                "detail": "there is no proposal prop_9",
                "code": "unknown_proposal",
                "reason": "unknown_proposal",
            })
        );
    }

    #[test]
    fn problems_include_values_needed_to_sign_again() {
        let vote = VoteId { proposal: ProposalNo(1), number: 2 };
        let (seq, iat) = (Some(7), 0);
        let expired = Refused::<String>::ExpiredStatement {
            field: "iat".to_owned(),
            signed: 1_800_000_120,
            now_s: 1_800_000_000,
            expected: String::new(),
        };
        for (refusal, member, value) in [
            (Refused::<String>::Outranked { vote, seq, iat }, "last_seq", serde_json::json!(7)),
            (Refused::<String>::StaleSeq { seq: 1, last: 7 }, "last_seq", serde_json::json!(7)),
            (expired, "ledger_time", serde_json::json!("2027-01-15T08:00:00.000Z")),
        ] {
            let body: serde_json::Value = serde_json::from_slice(&Problem::refused(&refusal).to_json()).unwrap();
            assert_eq!(body[member], value, "{body}");
        }
    }

    #[test]
    fn retry_after_is_rounded_up_to_whole_seconds() {
        for (ms, header) in [(0, "1"), (1, "1"), (1_000, "1"), (1_001, "2")] {
            let problem = Problem::busy("", Duration::from_millis(ms));
            assert_eq!(problem.header().unwrap().1, header, "{ms}");
        }
    }

    #[test]
    fn every_401_has_the_header_www_authenticate() {
        for problem in [Problem::unauthenticated(""), Problem::refused(&Refused::BadSignature { reason: "" })] {
            assert_eq!(problem.header().unwrap().0, WWW_AUTHENTICATE);
        }
    }
}
