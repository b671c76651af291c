//! Records the clients' writes and their acknowledgements. Invariants 4, 13 and 14 are checked on their answers.

use std::collections::{BTreeMap, BTreeSet};

use super::Invariant;
use crate::fact::{Ballot, Fact};

#[derive(Clone, Default)]
pub struct ClientHistory {
    /// The id of each acknowledged proposal, by its title.
    pub proposals: BTreeMap<String, String>,
    /// Each ballot with the time at which it was sent.
    pub sent: Vec<(u64, Ballot)>,
    pub acknowledged: Vec<Ballot>,
    pub reads: Vec<Vec<Ballot>>,
    pub used: BTreeSet<String>,
    /// For votes in the club: whether they must be approved.
    pub foreseen: BTreeMap<String, bool>,
    /// The proposals whose rounds `aegis cluster correct-time` has said to repeat.
    pub started_again: Vec<String>,
}

impl ClientHistory {
    pub(super) fn check(&mut self, clock_ms: u64, fact: &Fact, trusts_raft: bool) {
        match fact {
            Fact::Proposed { title, proposal } => {
                self.proposals.insert(title.clone(), proposal.clone());
                // A fork can give the id of a lost proposal to another one.
                self.foreseen.remove(proposal);
            }
            Fact::Casting(ballot) => self.sent.push((clock_ms, ballot.clone())),
            Fact::Cast(ballot) => self.acknowledged.push(ballot.clone()),
            Fact::Foreseen { proposal, is_approved } if trusts_raft => {
                self.foreseen.insert(proposal.clone(), *is_approved);
            }
            Fact::Read { after, after_reads, proposal, ballots } if trusts_raft => {
                let missing = self.first_missing(*after, proposal, ballots);
                Invariant::LinearizableReads
                    .require(missing.is_none(), || format!("a read lacks {}", missing.unwrap()));
                for earlier in self.reads[..*after_reads].iter().flatten().filter(|it| it.proposal == *proposal) {
                    Invariant::LinearizableReads.require(ballots.iter().any(|it| earlier.shows(it)), || {
                        format!("a read lacks {earlier}, which an earlier read has shown")
                    });
                }
                self.reads.push(ballots.clone());
            }
            Fact::Used(approval) if trusts_raft => {
                Invariant::UsedOnce.require(self.used.insert(approval.clone()), || format!("{approval} is used twice"))
            }
            Fact::Followed { seen, stored } if trusts_raft && !seen.is_empty() && !stored.is_empty() => {
                let missed = stored.iter().find(|it| Some(*it) < seen.last() && !seen.contains(it));
                Invariant::NoGap.require(missed.is_none() && seen.is_sorted_by(|a, b| a < b), || {
                    format!("{missed:?} is missing, or an event is repeated: {seen:?}")
                });
            }
            _ => {}
        }
    }

    /// Returns one of the first `count` acknowledged ballots that is missing in the list of a proposal's ballots.
    #[must_use]
    pub fn first_missing(&self, count: usize, proposal: &str, listed: &[Ballot]) -> Option<&Ballot> {
        let mut expected = self.acknowledged[..count].iter().filter(|it| it.proposal == proposal);
        expected.find(|ballot| !listed.iter().any(|it| it.shows(ballot)))
    }
}
