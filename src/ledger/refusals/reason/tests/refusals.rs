//! Samples of the kinds of refusals.

use super::*;
use crate::refusals::Ineligibility;
use crate::types::{Status, TokenNo, VoteId};

/// One refusal of each kind that level 2 knows.
pub(super) fn refusals() -> Vec<Refused<String>> {
    let vote = VoteId { proposal: NO, number: 300 };
    let newer = [Refused::Outranked { vote, seq: Some(300), iat: -300 }];
    released().into_iter().chain(newer).collect()
}

/// One refusal of each kind that level 1 knows.
pub(super) fn released() -> Vec<Refused<String>> {
    use Refused::*;
    let x = || "x".to_owned();
    let (proposal, until, ordinal) = (NO, LedgerTime(300), Ordinal(7));
    let vote = VoteId { proposal, number: 300 };
    let status = Status::Approved;
    vec![
        UnknownProposal { proposal: x() },
        UnknownVoter { agent: x() },
        NotEligible { agent: id("x"), proposal, reason: Ineligibility::Removed },
        BadSignature { reason: x() },
        StatementMismatch { field: x(), signed: x(), expected: x() },
        Replayed { jti: x(), vote },
        AlreadyVoted { vote, conflicting: true },
        NotOpen { proposal, status },
        VotingClosed { proposal, status },
        ExpiredStatement { field: x(), signed: -300, now_s: 300, expected: x() },
        InvalidChoice { choice: x(), expected: x() },
        InvalidConfidence { confidence: x() },
        UnknownAgent { agent: x() },
        AgentExists { agent: id("x") },
        AgentRemoved { agent: id("x") },
        KeyInUse { kid: kid(), agent: id("x") },
        InvalidField { field: x(), reason: x() },
        PolicyViolation { rule: x(), detail: x() },
        Forbidden { who: x(), action: x() },
        IllegalTransition { proposal, status, action: x() },
        TooEarly { proposal, action: x(), until },
        TooManyOpen { author: id("x"), open: 300, limit: 10 },
        IdempotencyMismatch { key: x() },
        UnknownToken { token: TokenNo(300) },
        StaleReport { last: 300 },
        UnknownSeat { name: "x".parse().unwrap() },
        SeatExists { name: "x".parse().unwrap() },
        SeatKeyInUse { kid: kid(), holder: x() },
        NoCommittee,
        UnknownClosing { ordinal },
        BadCertificate { ordinal, reason: x() },
        CertificateMismatch { ordinal, field: x(), certified: x(), expected: x() },
        NotCertified { proposal },
        Unsigned { command: x(), signers: x() },
        StaleSeq { seq: 1, last: 300 },
        UnknownPolicy { name: "x".parse().unwrap() },
        DelegationCycle { from: id("x"), to: id("y") },
        TooLate { proposal, action: x(), until },
        AlreadyAppealed { agent: id("x"), proposal },
        AlreadyJudged { agent: id("x"), proposal },
        NoBallot { agent: id("x"), proposal, round: 300 },
    ]
}
