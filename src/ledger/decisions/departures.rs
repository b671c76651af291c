//! Carries each change of an agent's right to vote into the open votes, whatever its cause is.
//!
//! A ballot that is accepted after an elector has lost that right does not count for it. What counted for it before
//! stays, so an owner cannot remove votes that he has seen. The quorum stays too. An elector who gets the right back is
//! counted as if it had never lost it.

use crate::memory::{Ledger, Voting};
use crate::tables::{
    AgentSummary, ArchiveError, Departure, DepartureCause, DepartureRecord, ElectorateRecord, ProposalRecord,
    Transaction,
};
use crate::types::{AgentId, AgentNo, ProposalNo, Role};

impl AgentSummary {
    /// Returns why the agent cannot vote at present, or `None` if it can.
    pub(crate) fn departure_cause(&self) -> Option<DepartureCause> {
        if self.standing.is_final() {
            Some(DepartureCause::Removed)
        } else if !self.standing.may_vote() {
            Some(DepartureCause::Suspended)
        } else {
            (self.role == Role::Reader).then_some(DepartureCause::Reader)
        }
    }
}

impl Ledger {
    /// Updates the open votes of an agent whose standing or role has changed, and closes those that need no more ballots.
    pub(crate) fn review_right_to_vote(&mut self, tx: &mut Transaction<'_>, id: &AgentId) -> Result<(), ArchiveError> {
        let Some(agent) = self.agents.get(id) else {
            return Ok(());
        };
        let (no, may_vote, cause) = (agent.no, agent.standing.may_vote(), agent.departure_cause());
        let votings = self.agenda.votings_mut();
        let own: Vec<_> = votings.filter_map(|(proposal, voting)| voting.index_of(no).map(|_| proposal)).collect();
        for proposal in own.iter().copied() {
            if let Some(voting) = self.agenda.voting_mut(proposal) {
                voting.set_may_vote(no, may_vote);
            }
            if self.core.level.records_departures() {
                self.record_departure(tx, proposal, (id, no), cause)?;
                self.store_tally(tx, proposal);
            }
            if cause.is_some() {
                self.sign_out_former_voter(tx, proposal, id)?;
            }
        }
        // A closing can change the standing of another agent, and close further votes.
        own.into_iter().try_for_each(|proposal| self.close_early(tx, proposal))
    }

    /// Records that an elector without a ballot has departed from an open vote, or without a cause that it has returned.
    fn record_departure(
        &mut self,
        tx: &mut Transaction<'_>,
        proposal: ProposalNo,
        (id, agent): (&AgentId, AgentNo),
        cause: Option<DepartureCause>,
    ) -> Result<(), ArchiveError> {
        let Some((record, voting)) = self.agenda.voting(proposal) else {
            return Ok(());
        };
        let Some(index) = voting.index_of(agent).filter(|index| !voting.poll.has_voted(*index)) else {
            return Ok(());
        };
        let earlier = tx.read::<DepartureRecord>((proposal, record.round, id))?;
        let now = || {
            let through = voting.counted_through(index).and_then(|by| self.agents.id(by));
            let (elector, after_ballots) = (id.clone(), voting.poll.ballots());
            (Departure { elector, after_ballots }, through.cloned())
        };
        let after_ballots = match (cause, earlier) {
            (None, None) => return Ok(()),
            (None, Some(_)) => {
                tx.remove::<DepartureRecord>((proposal, record.round, id));
                None
            }
            (Some(cause), earlier) => {
                let (departure, counted_through) = earlier.map_or_else(now, |it| (it.departure, it.counted_through));
                let after_ballots = departure.after_ballots;
                tx.put((proposal, record.round, id), &DepartureRecord { departure, cause, counted_through });
                Some(after_ballots)
            }
        };
        if let Some(voting) = self.agenda.voting_mut(proposal) {
            voting.set_departure(index, after_ballots);
        }
        Ok(())
    }

    /// Records the electors who cannot vote when a later round begins.
    pub(crate) fn record_absent_electors(
        &self,
        tx: &mut Transaction<'_>,
        record: &ProposalRecord,
        electorate: &ElectorateRecord,
        voting: &mut Voting,
    ) {
        if !self.core.level.records_departures() {
            return;
        }
        for elector in &electorate.electors {
            // A removed guest can be deleted, and another agent can have its id.
            let agent = self.agents.get(&elector.id).filter(|agent| agent.no == elector.agent);
            let cause = agent.map_or(Some(DepartureCause::Removed), AgentSummary::departure_cause);
            let Some((cause, index)) = cause.zip(voting.index_of(elector.agent)) else {
                continue;
            };
            let departure = Departure { elector: elector.id.clone(), after_ballots: 0 };
            tx.put(
                (record.no, record.round, &elector.id),
                &DepartureRecord { departure, cause, counted_through: None },
            );
            voting.set_departure(index, Some(0));
        }
    }
}
