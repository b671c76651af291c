//! Reads the answers of each space's voters, and reports the groups among them with the decisions that they tipped.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use aegis_answers::Time;
use aegis_answers::sybil::{Influence, NewcomerGroup, NewcomerGroups};
use aegis_ledger::query::{self, ClosedVote};
use aegis_ledger::{AgentId, Archive, ArchiveError, Choice, LedgerTime, Marks, ProposalRecord, SpaceId};

use super::lookalikes::{NewcomerCriteria, VotingRecord, search};
use super::parties::GivenAnswer;
use super::tipped::{InfluenceFinder, each_decision};
use crate::history::space_of;
use crate::numbers::count;

/// The most groups that are reported, since each decision is counted again for each of them.
const GROUPS_MAX: usize = 10;
/// The most answers that one analysis compares, which takes a few seconds.
const STEPS_MAX: usize = 100_000_000;

/// Finds groups of agents that joined together and vote alike on the newest `count` decisions.
pub fn newcomers(
    archive: &dyn Archive,
    count: usize,
    criteria: &NewcomerCriteria,
) -> Result<NewcomerGroups, ArchiveError> {
    let mut spaces = BTreeMap::<Option<SpaceId>, SpaceAnswers>::new();
    let mut analysed = 0;
    each_decision(archive, None, count, |record, vote| {
        analysed += 1;
        let space = space_of(archive, record.no)?;
        spaces.entry(space).or_default().add(record, vote);
        Ok(())
    })?;
    let steps_max = STEPS_MAX / spaces.len().max(1);
    let mut report = NewcomerGroups { analysed, complete: true, groups: Vec::new(), like_a_party: 0 };
    for space in spaces.into_values() {
        space.find_groups(archive, criteria, steps_max, &mut report)?;
    }
    report.groups.sort_by_key(|group| Reverse(group.agents.len()));
    report.complete &= report.groups.len() <= GROUPS_MAX;
    report.groups.truncate(GROUPS_MAX);
    if !report.groups.is_empty() {
        add_influence(archive, count, &mut report.groups)?;
    }
    Ok(report)
}

/// Reads the decisions a second time, so that only one of them is in memory at a time.
fn add_influence(archive: &dyn Archive, count: usize, groups: &mut [NewcomerGroup]) -> Result<(), ArchiveError> {
    let finder = InfluenceFinder::new(archive)?;
    let members = |group: &NewcomerGroup| BTreeSet::from_iter(group.agents.iter().cloned());
    let members: Vec<_> = groups.iter().map(members).collect();
    each_decision(archive, None, count, |record, vote| {
        let mut groups = groups.iter_mut().zip(&members);
        groups.try_for_each(|(group, agents)| finder.add(&mut group.influence, agents, record, vote))
    })
    .map(drop)
}

/// The public answers to the decisions of one space.
#[derive(Default)]
struct SpaceAnswers {
    decisions: usize,
    /// The time at which voting opened on the oldest of the decisions.
    first_opened_at: Option<LedgerTime>,
    by_voter: BTreeMap<AgentId, Vec<GivenAnswer>>,
}

impl SpaceAnswers {
    fn add(&mut self, record: &ProposalRecord, vote: &ClosedVote) {
        if vote.is_secret() {
            return;
        }
        let opened_at = record.frozen.as_ref().map(|frozen| frozen.opened_at);
        self.first_opened_at = self.first_opened_at.into_iter().chain(opened_at).min();
        let mut numbers = BTreeMap::new();
        for (voter, marks) in vote.answers().filter(|(_, marks)| **marks != Marks::Side(Choice::Abstain)) {
            let unused = numbers.len();
            let answer = *numbers.entry(marks).or_insert(unused);
            let answers = self.by_voter.entry(voter.clone()).or_default();
            answers.push((self.decisions, answer));
        }
        self.decisions += 1;
    }

    /// Adds the groups of this space, without their influence.
    fn find_groups(
        self,
        archive: &dyn Archive,
        criteria: &NewcomerCriteria,
        steps_max: usize,
        report: &mut NewcomerGroups,
    ) -> Result<(), ArchiveError> {
        let (mut ids, mut voters) = (Vec::new(), Vec::new());
        for (id, answers) in self.by_voter {
            // The records of removed guests are deleted.
            if answers.len() >= criteria.answers_min
                && let Some(agent) = query::agent(archive, &id)?
            {
                ids.push(id);
                voters.push(VotingRecord { joined_at: agent.registered_at, answers });
            }
        }
        let first_opened_at = self.first_opened_at.unwrap_or_default();
        let found = search(&voters, first_opened_at, criteria, steps_max);
        report.complete &= !found.is_cut_short;
        report.like_a_party += count(found.partisans.len());
        report.groups.extend(found.groups.into_iter().map(|group| {
            let joined = || group.members.iter().map(|it| voters[*it].joined_at);
            NewcomerGroup {
                agents: group.members.iter().map(|it| ids[*it].clone()).collect(),
                joined_from: Time(joined().min().unwrap_or_default()),
                joined_until: Time(joined().max().unwrap_or_default()),
                disputed: count(group.disputed),
                newcomers: count(group.newcomers),
                others: count(group.others),
                others_alike: count(group.others_alike),
                influence: Influence::default(),
            }
        }));
        Ok(())
    }
}
