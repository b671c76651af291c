//! Converts events to the JSON texts that subscribers receive.

use aegis_answers::events::{EventDetails, PublishedEvent};
use aegis_answers::{Text, Time};
use aegis_ledger::{Archive, ArchiveError, Event, EventKind, Outcome, ProposalNo, query};

use crate::documents::proposal_core;

/// Renders an event. It only contains data that never changes, so the text is the same on every node and at any time.
pub(super) fn render(archive: &dyn Archive, event: &Event) -> Result<String, ArchiveError> {
    let published = PublishedEvent {
        index: event.position.index.0,
        ordinal: event.position.ordinal,
        time: Time(event.time),
        details: details(archive, event)?,
    };
    Ok(on_one_line(serde_json::to_string(&published).expect("events have only text keys")))
}

/// Removes everything that a client could take for the end of a line, and keeps the JSON value. Line breaks come from the white
/// space of an author's document, and the other characters from its strings.
fn on_one_line(mut json: String) -> String {
    for (end, instead) in
        [('\n', " "), ('\r', " "), ('\u{85}', r"\u0085"), ('\u{2028}', r"\u2028"), ('\u{2029}', r"\u2029")]
    {
        if json.contains(end) {
            json = json.replace(end, instead);
        }
    }
    json
}

fn carries(archive: &dyn Archive, event: &Event, no: ProposalNo, outcome: Outcome) -> Result<bool, ArchiveError> {
    Ok(outcome == Outcome::Approved
        && query::parsed_document(archive, no)?.is_carried_by(outcome)
        && query::conflict_at(archive, no, event.position.index)?.is_none())
}

fn details(archive: &dyn Archive, event: &Event) -> Result<EventDetails, ArchiveError> {
    Ok(match event.kind.clone() {
        EventKind::ProposalCreated { proposal, status, .. } => {
            let created = query::proposal(archive, proposal)?
                .ok_or_else(|| ArchiveError { reason: format!("{proposal} was created but is not on disk") })?;
            let proposal = Box::new(proposal_core(archive, &created, status)?);
            EventDetails::ProposalCreated { proposal }
        }
        EventKind::VoteCast { vote, voter, .. } => {
            EventDetails::VoteCast { proposal_id: Text(vote.proposal), vote_id: Text(vote), voter }
        }
        EventKind::ProposalUpdated { proposal, status } => {
            let carried_again = query::ends_appeal(archive, proposal, status, event.time)?
                && carries(archive, event, proposal, Outcome::Approved)?;
            EventDetails::ProposalUpdated { proposal_id: Text(proposal), status: status.into(), carried_again }
        }
        EventKind::ConsensusReached { proposal, outcome, certified, .. } => {
            // The event follows the certificate, and nobody can appeal before it.
            let carried = carries(archive, event, proposal, outcome)?;
            let winner = query::winner_at(archive, proposal, event.position.index)?;
            EventDetails::ConsensusReached {
                proposal_id: Text(proposal),
                outcome: outcome.into(),
                certified,
                carried,
                winner,
            }
        }
        EventKind::EvidenceFound { proposal, agent, kind } => {
            EventDetails::EvidenceFound { proposal_id: Text(proposal), agent_id: agent, kind: kind.into() }
        }
        EventKind::HabitsFound { proposal, kind, agents } => {
            EventDetails::HabitsFound { proposal_id: Text(proposal), kind: kind.into(), agents }
        }
        EventKind::ApprovalOverridden { agent, rule, document, reason } => {
            EventDetails::ApprovalOverridden { agent_id: agent, rule, digest: document, reason }
        }
        EventKind::KeyAdded { agent, kid, by } => EventDetails::KeyAdded { agent_id: agent, kid, by: Text(by) },
        EventKind::KeyRequested { agent, by } => EventDetails::KeyRequested { agent_id: agent, by },
        EventKind::MeetingCalled { meeting, by } => EventDetails::MeetingCalled { meeting_id: meeting, by },
        EventKind::ErasureOrdered { erasure, due } => {
            EventDetails::ErasureOrdered { erasure_id: Text(erasure), due_at: Time(due) }
        }
        EventKind::TextsErased { erasure, texts } => EventDetails::TextsErased { erasure_id: Text(erasure), texts },
        EventKind::SignatureMade { proposal, signer } => {
            EventDetails::SignatureMade { proposal_id: Text(proposal), signer }
        }
        EventKind::ClusterRestored { incarnation, kept, .. } => {
            EventDetails::ClusterRestored { incarnation, kept: kept.map(|kept| kept.to_string()) }
        }
        EventKind::CommitteeFounded { epoch } => EventDetails::CommitteeFounded { epoch },
    })
}
