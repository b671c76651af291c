//! Declares the proof that each kind of entry has in a cluster with a committee.
//!
//! Any node can put any entry into the log, so the principal of an entry is only a claim.

use crate::authority::OperationSpec;
use crate::entry::post_quantum::PostQuantumStep;
use crate::entry::{Act, Command, Entry};
use crate::people::keys::AddKey;
use crate::people::{agents, removal};
use crate::types::Principal;

/// The reason why a node believes a command.
#[derive(Clone, Copy, Debug)]
pub enum EntryProof {
    /// Every node verifies the voters' signatures.
    Voters,
    /// Every node verifies the signatures of those who give the command.
    Authors,
    /// The command has no proof, so a cluster with a committee refuses it. Its [signed form](Command::Signed) has one.
    Missing(OperationSpec),
    /// Every node verifies the signatures of a quorum of seats.
    Quorum,
    /// Every node verifies the seat's signature or proof.
    Seat,
    /// Every node compares the command with the incarnation of its own data folder.
    DataFolder { incarnation: u64 },
    /// The command does no harm, whoever gives it.
    Unneeded,
    /// The command is one node's word. It must never count a ballot or end a vote, and SECURITY.md lists it.
    NodesWord,
}

impl Command {
    pub fn proof(&self) -> EntryProof {
        // This match has no wildcard, so that a new command does not compile without its proof.
        match self {
            Self::Cast(_) => EntryProof::Voters,
            Self::RegisterAgents(all) if all.iter().all(|one| one.attestation.is_some()) => EntryProof::Authors,
            Self::Signed { .. }
            | Self::FoundCommittee { .. }
            | Self::Propose { signature: Some(_), .. }
            | Self::ReplaceKey { attestation: Some(_), .. } => EntryProof::Authors,
            Self::ReplaceKey { attestation: None, .. } => EntryProof::Missing(agents::REPLACE_KEY),
            Self::RemoveAgent { .. } => EntryProof::Missing(removal::REMOVE),
            Self::Report { .. } => EntryProof::Missing(agents::REPORT),
            Self::Step { step, .. } => EntryProof::Missing(*OperationSpec::of_step(*step)),
            Self::Act(act) => EntryProof::Missing(act.declared()),
            Self::RecordCertificate { .. } => EntryProof::Quorum,
            Self::JointKey(_)
            | Self::Decrypt { .. }
            | Self::Sign(_)
            | Self::SignVerdicts(_)
            | Self::PostQuantum(
                PostQuantumStep::Announce(_) | PostQuantumStep::SignList(_) | PostQuantumStep::Prove(..),
            ) => EntryProof::Seat,
            Self::Restored { incarnation, .. } => EntryProof::DataFolder { incarnation: *incarnation },
            Self::Tick | Self::CompareTables | Self::PostQuantum(PostQuantumStep::Start) => EntryProof::Unneeded,
            Self::Propose { signature: None, .. }
            | Self::RegisterAgents(_)
            | Self::RefuseProposal { .. }
            | Self::IssueToken { .. }
            | Self::GrantToken { .. }
            | Self::RevokeToken { .. }
            | Self::ReportCleaning { .. }
            | Self::ChangeMember { .. }
            | Self::RaiseLevel { .. } => EntryProof::NodesWord,
        }
    }

    /// Returns the command's description if a cluster with a committee carries it out only when it is signed.
    pub fn must_be_signed(&self) -> Option<OperationSpec> {
        if let EntryProof::Missing(declared) = self.proof() { Some(declared) } else { None }
    }

    /// Returns true if the command changes the keys of an agent, and carries no signature that allows it.
    pub const fn changes_keys_unattested(&self) -> bool {
        matches!(
            self,
            Self::ReplaceKey { attestation: None, .. }
                | Self::Act(Act::EndKey(_) | Act::AddKey(AddKey { attestation: None, .. }))
        )
    }
}

impl Entry {
    /// Returns true if a client may need the first answer to this entry again. Ballots and the cluster's own entries are
    /// idempotent by themselves, and a stored answer would only hide them.
    pub(crate) fn needs_stored_answer(&self) -> bool {
        match self.command.proof() {
            EntryProof::Authors | EntryProof::Missing(_) => true,
            EntryProof::Unneeded | EntryProof::NodesWord => self.principal != Principal::System,
            EntryProof::Voters | EntryProof::Quorum | EntryProof::Seat | EntryProof::DataFolder { .. } => false,
        }
    }
}
