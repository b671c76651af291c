//! Selects the voters that analyses compare: all voters, or a sample if there are too many.
//!
//! The sample is a simple random one. Each voter who voted often enough gets a lot, which is the SHA-256 of the seed
//! and the voter's number, and the voters with the smallest lots are selected. Agents cannot choose their numbers, and
//! so not their lots. With the same seed, all nodes select the same voters, and a smaller sample is part of a larger
//! one.
//!
//! The answers are read from the short records that each closing leaves, and not from the signed ballots, which would
//! take about a hundred times as long.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use aegis_crypto::{Digest, Hasher};

use super::{HISTORY_BALLOTS_MAX, closings, core, deleted_ballots, electorate};
use crate::analysis::{Ending, History, Panel, PanelCriteria, SidesTaken};
use crate::tables::{Answered, AnswersRecord, Archive, ArchiveError, Transaction};
use crate::types::{AgentId, AgentNo, Choice, ProposalNo};

/// Once the answers of about this many ballots are read, no further decision is read.
const BALLOTS_MAX: u64 = 20_000_000;
/// The number of closings that are read at once.
const ITEMS_PER_READ: usize = 1_000;

/// Selects voters from those who voted on the newest decisions, of which at most `count` are read. `history` must
/// return the same decisions with all their ballots. It is called only if there are few voters and ballots.
pub fn panel(
    archive: &dyn Archive,
    count: usize,
    draw: &PanelCriteria,
    history: impl FnOnce() -> Result<Arc<History>, ArchiveError>,
) -> Result<Panel, ArchiveError> {
    let crowd = FrequentVoters::read(archive, count, draw.answers_min)?;
    // A history that has reached its limit lacks older decisions.
    let are_few = crowd.voters.len() <= draw.voters_max && crowd.ballots < HISTORY_BALLOTS_MAX;
    // The history also contains electors who never voted, so it may have too many agents.
    if are_few && let Some(everyone) = history()?.panel(draw) {
        return Ok(everyone);
    }
    crowd.draw(archive, draw)
}

/// The voters who voted often enough on the newest decisions.
struct FrequentVoters {
    /// The decisions, newest first.
    decisions: Vec<ProposalNo>,
    ballots: u64,
    voters: Vec<AgentNo>,
}

impl FrequentVoters {
    /// Finds the voters with at least `answers_min` votes, and at least one, on the newest `count` decisions.
    fn read(archive: &dyn Archive, count: usize, answers_min: u32) -> Result<Self, ArchiveError> {
        let (decisions, ballots) = newest(archive, count)?;
        let agents = core(archive)?.agents;
        let mut answers_by_no = vec![0_u32; (agents as usize).saturating_add(1)];
        for proposal in &decisions {
            for Answered { agent, .. } in answers(archive, *proposal)? {
                if let Some(answers) = answers_by_no.get_mut(agent.0 as usize) {
                    *answers = answers.saturating_add(1);
                }
            }
        }
        let often = answers_by_no.iter().zip(0..).filter(|(answers, _)| **answers >= answers_min.max(1));
        Ok(Self { voters: often.map(|(_, no)| AgentNo(no)).collect(), decisions, ballots })
    }

    /// Selects the voters of the panel.
    fn draw(&self, archive: &dyn Archive, draw: &PanelCriteria) -> Result<Panel, ArchiveError> {
        let mut lots: Vec<_> = self.voters.iter().map(|no| (lot(draw.seed, *no), *no)).collect();
        lots.sort_unstable();
        lots.truncate(draw.voters_max);
        let drawn: Vec<AgentNo> = lots.into_iter().map(|(_, no)| no).collect();
        let mut ids = self.ids(archive, &drawn)?;
        let mut sides = self.sides(archive, &drawn)?;
        let voters = drawn.iter().filter_map(|no| Some((ids.remove(no)?, sides.remove(no)?)));
        let proposals = self.decisions.clone();
        Ok(Panel::drawn(proposals, voters, self.voters.len(), draw.seed))
    }

    /// Returns the ids of some voters. Most of them are electors of the newest decision.
    fn ids(&self, archive: &dyn Archive, voters: &[AgentNo]) -> Result<BTreeMap<AgentNo, AgentId>, ArchiveError> {
        let mut unnamed: BTreeSet<AgentNo> = voters.iter().copied().collect();
        let mut ids = BTreeMap::new();
        for proposal in &self.decisions {
            if unnamed.is_empty() {
                break;
            }
            let electorate = electorate(archive, *proposal)?;
            let electors = electorate.into_iter().flat_map(|found| found.electors);
            let named = electors.filter(|elector| unnamed.remove(&elector.agent));
            ids.extend(named.map(|elector| (elector.agent, elector.id)));
        }
        Ok(ids)
    }

    /// Returns the sides that some voters took.
    fn sides(&self, archive: &dyn Archive, voters: &[AgentNo]) -> Result<BTreeMap<AgentNo, SidesTaken>, ArchiveError> {
        let none = voters.iter().map(|no| (*no, SidesTaken::default()));
        let mut sides: BTreeMap<_, _> = none.collect();
        for (proposal, index) in self.decisions.iter().zip(0..) {
            for Answered { agent, choice, .. } in answers(archive, *proposal)? {
                if let Some(taken) = sides.get_mut(&agent) {
                    match choice {
                        Some(Choice::For) => taken.favour.push(index),
                        Some(Choice::Against) => taken.against.push(index),
                        Some(Choice::Abstain) | None => {}
                    }
                }
            }
        }
        Ok(sides)
    }
}

/// Returns those of the newest `count` final decisions that still have their ballots, and the number of these.
fn newest(archive: &dyn Archive, count: usize) -> Result<(Vec<ProposalNo>, u64), ArchiveError> {
    let (mut decisions, mut ballots, mut seen) = (Vec::new(), 0_u64, BTreeSet::new());
    let (mut before, mut found) = (None, 0_usize);
    loop {
        let page = closings(archive, before, ITEMS_PER_READ)?;
        for (_, closing) in page.items {
            let is_last = seen.insert(closing.proposal);
            if is_last && !closing.followed && Ending::of(closing.outcome).is_some() {
                found = found.saturating_add(1);
                if deleted_ballots(archive, closing.proposal)?.is_none() {
                    decisions.push(closing.proposal);
                    ballots = ballots.saturating_add(closing.ballots);
                }
            }
            if found >= count || ballots >= BALLOTS_MAX {
                return Ok((decisions, ballots));
            }
        }
        match page.next {
            Some(next) => before = Some(next),
            None => return Ok((decisions, ballots)),
        }
    }
}

/// Returns the answers of a decision's voters. Empty while the proposal is voted on again.
fn answers(archive: &dyn Archive, proposal: ProposalNo) -> Result<Vec<Answered>, ArchiveError> {
    let answers = Transaction::reading(archive).list::<AnswersRecord>(proposal)?;
    Ok(answers.unwrap_or_default())
}

fn lot(seed: u32, AgentNo(no): AgentNo) -> Digest {
    Hasher::tagged("aegis/sample/1").u64(seed.into()).u64(no.into()).finish()
}
