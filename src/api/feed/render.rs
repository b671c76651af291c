//! Converts events to the JSON texts that subscribers receive.

use aegis_answers::proposals::ProposalCore;
use aegis_crypto::{Digest, Kid};
use aegis_ledger::{
    AgentId, Archive, ArchiveError, ErasureNo, Event, EventKind, EventPosition, EvidenceKind, Name,
    Outcome, Principal, ProposalNo, Status, VoteId, query,
};
use serde::Serialize;

use crate::documents::proposal_core;
use crate::dto::text::{Text, Time};

#[derive(Serialize)]
struct EventJson<'a> {
    r#type: &'static str,
    index: u64,
    ordinal: u32,
    time: Time,
    #[serde(flatten)]
    body: EventFields<'a>,
}

/// The fields of each type of event, besides `type`, `index`, `ordinal` and `time`.
#[derive(Serialize)]
#[serde(untagged)]
enum EventFields<'a> {
    ProposalCreated {
        proposal: Box<ProposalCore>,
    },
    VoteCast {
        proposal_id: Text<ProposalNo>,
        vote_id: Text<VoteId>,
        voter: Text<&'a AgentId>,
    },
    ProposalUpdated {
        proposal_id: Text<ProposalNo>,
        status: Status,
    },
    ConsensusReached {
        proposal_id: Text<ProposalNo>,
        outcome: Outcome,
        certified: bool,
    },
    EvidenceFound {
        proposal_id: Text<ProposalNo>,
        agent_id: Text<&'a AgentId>,
        kind: EvidenceKind,
    },
    HabitsFound {
        proposal_id: Text<ProposalNo>,
        kind: EvidenceKind,
        agents: u64,
    },
    ApprovalOverridden {
        agent_id: Text<&'a AgentId>,
        rule: &'a Name,
        digest: Digest,
        reason: &'a str,
    },
    KeyAdded {
        agent_id: Text<&'a AgentId>,
        kid: Kid,
        by: Text<&'a Principal>,
    },
    ErasureOrdered {
        erasure_id: Text<ErasureNo>,
        due_at: Time,
    },
    TextsErased {
        erasure_id: Text<ErasureNo>,
        texts: u64,
    },
    CommitteeFounded {
        epoch: u64,
    },
}

/// Renders an event. It only contains data that never changes, so the text is the same on every node and at any time.
pub(super) fn render(archive: &dyn Archive, event: &Event) -> Result<String, ArchiveError> {
    let EventPosition { index, ordinal } = event.position;
    let text = |r#type, body| {
        let rendered = EventJson {
            r#type,
            index: index.0,
            ordinal,
            time: Time(event.time),
            body,
        };
        serde_json::to_string(&rendered).expect("events have only text keys")
    };
    Ok(match &event.kind {
        EventKind::ProposalCreated {
            proposal, status, ..
        } => {
            let created = query::proposal(archive, *proposal)?.ok_or_else(|| ArchiveError {
                reason: format!("{proposal} was created but is not on disk"),
            })?;
            let proposal = Box::new(proposal_core(archive, &created, *status)?);
            text(
                "proposal_created",
                EventFields::ProposalCreated { proposal },
            )
        }
        EventKind::VoteCast { vote, voter, .. } => text(
            "vote_cast",
            EventFields::VoteCast {
                proposal_id: Text(vote.proposal),
                vote_id: Text(*vote),
                voter: Text(voter),
            },
        ),
        EventKind::ProposalUpdated { proposal, status } => text(
            "proposal_updated",
            EventFields::ProposalUpdated {
                proposal_id: Text(*proposal),
                status: *status,
            },
        ),
        EventKind::ConsensusReached {
            proposal,
            outcome,
            certified,
            ..
        } => text(
            "consensus_reached",
            EventFields::ConsensusReached {
                proposal_id: Text(*proposal),
                outcome: *outcome,
                certified: *certified,
            },
        ),
        EventKind::EvidenceFound {
            proposal,
            agent,
            kind,
        } => text(
            "evidence_found",
            EventFields::EvidenceFound {
                proposal_id: Text(*proposal),
                agent_id: Text(agent),
                kind: *kind,
            },
        ),
        EventKind::HabitsFound {
            proposal,
            kind,
            agents,
        } => text(
            "habits_found",
            EventFields::HabitsFound {
                proposal_id: Text(*proposal),
                kind: *kind,
                agents: *agents,
            },
        ),
        EventKind::ApprovalOverridden {
            agent,
            rule,
            document,
            reason,
        } => text(
            "approval_overridden",
            EventFields::ApprovalOverridden {
                agent_id: Text(agent),
                rule,
                digest: *document,
                reason,
            },
        ),
        EventKind::KeyAdded { agent, kid, by } => text(
            "key_added",
            EventFields::KeyAdded {
                agent_id: Text(agent),
                kid: *kid,
                by: Text(by),
            },
        ),
        EventKind::ErasureOrdered { erasure, due } => text(
            "erasure_ordered",
            EventFields::ErasureOrdered {
                erasure_id: Text(*erasure),
                due_at: Time(*due),
            },
        ),
        EventKind::TextsErased { erasure, texts } => text(
            "texts_erased",
            EventFields::TextsErased {
                erasure_id: Text(*erasure),
                texts: *texts,
            },
        ),
        EventKind::CommitteeFounded { epoch } => text(
            "committee_founded",
            EventFields::CommitteeFounded { epoch: *epoch },
        ),
    })
}
