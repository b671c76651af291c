//! Records the clients' writes and their acknowledgements. Invariants 4, 13 and 14 are checked on their answers.

use std::collections::{BTreeMap, BTreeSet};

use super::Invariant;
use crate::fact::{Ballot, Fact, LogLine};
use crate::world::Host;

/// The id of a proposal, and for a ballot also its voter.
type WriteKey = (String, Option<String>);

#[derive(Clone, Default)]
pub struct ClientHistory {
    /// The id of each acknowledged proposal, by its title.
    pub proposals: BTreeMap<String, String>,
    /// Each ballot with the time at which it was sent.
    pub sent: Vec<(u64, Ballot)>,
    pub acknowledged: Vec<Ballot>,
    /// The titles of the proposals, and the ballots, that were said to have no effect.
    pub not_proposed: BTreeSet<String>,
    pub not_cast: Vec<Ballot>,
    /// The ballots that may have gone to a liar.
    pub exposed: Vec<Ballot>,
    pub reads: Vec<Vec<Ballot>>,
    pub used: BTreeSet<String>,
    /// The acknowledged appeals, by proposal and agent.
    pub appeals: BTreeSet<(String, String)>,
    /// The proposals that may have a second vote.
    pub granted: BTreeSet<String>,
    /// For votes in the club: whether they must be approved.
    pub foreseen: BTreeMap<String, bool>,
    /// The proposals whose rounds `aegis cluster correct-time` has said to repeat.
    pub started_again: Vec<String>,
    /// The nodes and indexes at which each write was applied.
    pub(crate) applied: BTreeMap<WriteKey, BTreeSet<(Host, u64)>>,
}

impl ClientHistory {
    pub(super) fn check(&mut self, clock_ms: u64, fact: &Fact, trusts_raft: bool) {
        match fact {
            Fact::Proposed { title, proposal } => {
                self.proposals.insert(title.clone(), proposal.clone());
            }
            Fact::Casting(ballot) => self.sent.push((clock_ms, ballot.clone())),
            Fact::Cast(ballot) => self.acknowledged.push(ballot.clone()),
            Fact::NotProposed(title) if trusts_raft => drop(self.not_proposed.insert(title.clone())),
            Fact::NotCast(ballot) if trusts_raft => self.not_cast.push(ballot.clone()),
            Fact::Appealed { proposal, agent } => drop(self.appeals.insert((proposal.clone(), agent.clone()))),
            Fact::Granting(proposal) => drop(self.granted.insert(proposal.clone())),
            Fact::Exposed(ballot) => self.exposed.push(ballot.clone()),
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

    pub(super) fn note_applied(&mut self, node: Host, line: &LogLine) {
        let voter = match line.message.as_str() {
            "PROPOSAL_CREATED" => None,
            "VOTE_CAST" => Some(line.field("principal")),
            _ => return,
        };
        self.applied.entry((line.field("proposal"), voter)).or_default().insert((node, line.field("index")));
    }

    /// Forgets the writes that only a liar has acknowledged: no honest node has applied as many with their id and voter.
    pub(crate) fn forget_false_acknowledgements(&mut self, liars: &BTreeSet<Host>) {
        let mut claimed = BTreeMap::<_, usize>::new();
        let ballots = self.acknowledged.iter().map(|it| (it.proposal.clone(), Some(it.voter.clone())));
        for key in self.proposals.values().map(|id| (id.clone(), None)).chain(ballots) {
            *claimed.entry(key).or_default() += 1;
        }
        claimed.retain(|key, count| {
            let honest = self.applied.get(key).into_iter().flatten().filter(|(node, _)| !liars.contains(node));
            BTreeSet::from_iter(honest.map(|(_, index)| index)).len() >= *count
        });
        let is_real = |id: &String| claimed.contains_key(&(id.clone(), None));
        self.proposals.retain(|_, id| is_real(id));
        self.foreseen.retain(|id, _| is_real(id));
        self.acknowledged
            .retain(|it| is_real(&it.proposal) && claimed.contains_key(&(it.proposal.clone(), Some(it.voter.clone()))));
    }

    /// Forgets the writes that a restore has named as lost in its output, unless they were `saved`.
    #[must_use]
    pub(crate) fn after_restore(mut self, said: &str, saved: &Self) -> Self {
        let named =
            |id: &str, what: &str| said.lines().find_map(|line| line.strip_prefix(&format!("  {id}: the {what} of ")));
        let is_named = |ballot: &Ballot| {
            let has_voter = |voters: &str| voters.split(", ").any(|it| it == ballot.voter);
            named(&ballot.proposal, "ballots").is_some_and(has_voter)
        };
        self.proposals.retain(|title, id| saved.proposals.contains_key(title) || named(id, "proposal").is_none());
        self.foreseen.retain(|id, _| named(id, "proposal").or(named(id, "ballots")).is_none());
        self.acknowledged.retain(|ballot| saved.acknowledged.contains(ballot) || !is_named(ballot));
        self
    }

    /// Returns one of the first `count` acknowledged ballots that is missing in the list of a proposal's ballots.
    pub fn first_missing(&self, count: usize, proposal: &str, listed: &[Ballot]) -> Option<&Ballot> {
        let mut expected = self.acknowledged[..count].iter().filter(|it| it.proposal == proposal);
        expected.find(|ballot| !listed.iter().any(|it| it.shows(ballot)))
    }
}
