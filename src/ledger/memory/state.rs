//! The ledger's state in memory.

pub(crate) mod agenda;
pub(crate) mod agents;
pub(crate) mod approval_rules;
pub(crate) mod ballot_rules;
pub(crate) mod conduct;
pub(crate) mod deciders;
pub(crate) mod delegations;
pub(crate) mod erasures;
pub(crate) mod policies;
pub(crate) mod spaces;
pub(crate) mod verdicts;
pub(crate) mod voting;

use std::collections::BTreeSet;
use std::ops::Range;

use aegis_crypto::Signatures;
use aegis_crypto::merkle::Frontier;

use crate::memory::Signers;
use crate::memory::key_stock::KeyStock;
use crate::tables::{CommitteeRecord, CoreRecord, Index, TrustRoot};
use crate::types::{BALLOTS_LEFT_OUT, LogIndex, Ordinal, ProposalNo, position};
use agenda::Agenda;
use agents::Agents;
use approval_rules::ApprovalRules;
use conduct::Conduct;
use deciders::DecidersRecord;
use delegations::Delegations;
use erasures::Erasures;
use policies::Policies;
use spaces::Spaces;
use verdicts::AwaitedVerdicts;

/// The ledger: the state in memory that is needed to apply the next log entry. [`Ledger::load`] rebuilds it from the
/// tables. History stays on disk.
#[derive(Debug, PartialEq, Eq)]
pub struct Ledger {
    pub(crate) trust: TrustRoot,
    pub(crate) core: CoreRecord,
    pub(crate) agents: Agents,
    pub(crate) agenda: Agenda,
    /// The committee of the newest epoch, if the cluster has one.
    pub(crate) committee: Option<CommitteeRecord>,
    /// The first closing that a committee certifies.
    pub(crate) certified_from: Ordinal,
    pub(crate) policies: Policies,
    pub(crate) spaces: Spaces,
    pub(crate) deciders: DecidersRecord,
    pub(crate) approval_rules: ApprovalRules,
    pub(crate) delegations: Delegations,
    pub(crate) erasures: Erasures,
    pub(crate) conduct: Conduct,
    pub(crate) key_stock: KeyStock,
    pub(crate) signers: Signers,
    pub(crate) verdicts: AwaitedVerdicts,
    /// The numbers of the chores that are still to be done.
    pub(crate) chores: Range<u64>,
    pub(crate) complete_indexes: BTreeSet<Index>,
    pub(crate) tree: Frontier,
    pub(crate) signatures: Signatures,
}

impl Ledger {
    /// Returns the last log entry that erased texts, or 0. The log and the files from before may still contain them.
    pub const fn last_erasure(&self) -> LogIndex {
        self.erasures.last_index()
    }

    /// Returns the number of the next ballot on a proposal.
    pub(crate) fn next_ballot(&self, proposal: ProposalNo) -> u64 {
        let voting = self.agenda.voting(proposal);
        let (earlier, count) = voting.map_or((0, 0), |(_, voting)| (voting.earlier, voting.ballots.size()));
        self.ballot_number(proposal, earlier, count.saturating_add(1))
    }

    /// Returns the number of the ballot that is `count` positions after the ballot with the number `before`.
    pub(crate) fn ballot_number(&self, proposal: ProposalNo, before: u64, count: u64) -> u64 {
        let restores = if proposal.0 <= self.core.proposals_restored { self.core.restores } else { 0 };
        BALLOTS_LEFT_OUT.saturating_mul(restores.into()).saturating_add(position(before)).saturating_add(count)
    }
}
