//! Logs the events of the ledger.

use aegis_ledger::{Event, EventKind, Outcome};

use super::targets::EVENTS;

/// Logs an event of the ledger as this node applies it.
pub(crate) fn log_event(event: &Event) {
    let index = event.position.index.0;
    match &event.kind {
        EventKind::ProposalCreated { proposal, author, status } => tracing::info!(
            target: EVENTS, event = "PROPOSAL_CREATED", principal = %author,
            proposal = %proposal, status = status.as_str(), index
        ),
        EventKind::VoteCast { vote, voter, marks } => tracing::info!(
            target: EVENTS, event = "VOTE_CAST", principal = %voter,
            proposal = %vote.proposal, vote = %vote, choice = marks.word(), index
        ),
        EventKind::ProposalUpdated { proposal, status } => tracing::debug!(
            target: EVENTS, event = "PROPOSAL_UPDATED", principal = "system",
            proposal = %proposal, status = status.as_str(), index
        ),
        EventKind::ConsensusReached { proposal, outcome, certified, deciding_ms, .. } => tracing::info!(
            target: EVENTS, event = outcome_event(*outcome), principal = "system",
            proposal = %proposal, certified, deciding_ms, index
        ),
        EventKind::EvidenceFound { proposal, agent, kind } => tracing::info!(
            target: EVENTS, event = "EVIDENCE_FOUND", principal = %agent,
            proposal = %proposal, kind = kind.as_str(), index
        ),
        EventKind::HabitsFound { proposal, kind, agents } => tracing::info!(
            target: EVENTS, event = "HABITS_FOUND", principal = "system",
            proposal = %proposal, kind = kind.as_str(), agents, index
        ),
        EventKind::ApprovalOverridden { agent, rule, document, .. } => tracing::warn!(
            target: EVENTS, event = "APPROVAL_OVERRIDDEN", principal = %agent,
            rule = %rule, document = %document, index
        ),
        EventKind::KeyAdded { agent, kid, by } => tracing::info!(
            target: EVENTS, event = "KEY_ADDED", principal = %by, agent = %agent, kid = %kid, index
        ),
        EventKind::KeyRequested { agent, by } => tracing::info!(
            target: EVENTS, event = "KEY_REQUESTED", principal = %by, agent = %agent, index
        ),
        EventKind::MeetingCalled { meeting, by } => tracing::info!(
            target: EVENTS, event = "MEETING_CALLED", principal = %by, meeting = %meeting, index
        ),
        EventKind::ErasureOrdered { erasure, due } => tracing::info!(
            target: EVENTS, event = "ERASURE_ORDERED", principal = "system",
            erasure = %erasure, due = due.rfc3339(), index
        ),
        EventKind::TextsErased { erasure, texts } => tracing::info!(
            target: EVENTS, event = "TEXTS_ERASED", principal = "system",
            erasure = %erasure, texts, index
        ),
        EventKind::SignatureMade { proposal, signer } => tracing::info!(
            target: EVENTS, event = "SIGNATURE_MADE", principal = "system",
            proposal = %proposal, signer = %signer, index
        ),
        EventKind::ClusterRestored { space: Some(_), .. } => {}
        EventKind::ClusterRestored { incarnation, .. } => tracing::warn!(
            target: EVENTS, event = "CLUSTER_RESTORED", principal = "system", incarnation, index
        ),
        EventKind::CommitteeFounded { epoch } => tracing::warn!(
            target: EVENTS, event = "COMMITTEE_FOUNDED", principal = "administrator", epoch, index
        ),
    }
}

const fn outcome_event(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Approved => "PROPOSAL_APPROVED",
        Outcome::Rejected => "PROPOSAL_REJECTED",
        Outcome::NoQuorum => "PROPOSAL_NO_QUORUM",
        Outcome::Expired => "PROPOSAL_EXPIRED",
        Outcome::Cancelled => "PROPOSAL_CANCELLED",
        Outcome::Contested => "PROPOSAL_CONTESTED",
        Outcome::NoConsensus => "PROPOSAL_NO_CONSENSUS",
        Outcome::Escalated => "PROPOSAL_ESCALATED",
        Outcome::Halted => "PROPOSAL_HALTED",
        Outcome::Sealed => "PROPOSAL_SEALED",
    }
}
