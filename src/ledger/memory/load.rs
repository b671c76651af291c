//! Loading the ledger from the tables.

use std::ops::ControlFlow;

use aegis_crypto::Signatures;

use crate::memory::key_stock::KeyStock;
use crate::memory::settlement::chores_left;
use crate::memory::state::agenda::Agenda;
use crate::memory::state::agents::Agents;
use crate::memory::state::approval_rules::ApprovalRules;
use crate::memory::state::conduct::Conduct;
use crate::memory::state::delegations::Delegations;
use crate::memory::state::erasures::Erasures;
use crate::memory::state::spaces::Spaces;
use crate::memory::state::verdicts::AwaitedVerdicts;
use crate::memory::state::voting::{RecordedBallot, half};
use crate::memory::{DecidersRecord, Ledger, OpenProposal, Policies, ProposalSpace, Signers, StatementId, Voting};
use crate::tables::{
    Archive, ArchiveError, BallotRecord, CoreRecord, ElectorateRecord, FrozenTerms, Genesis, Index, ProposalRecord,
    Record, ScanOrder, Table, Transaction, epochs, key, tree,
};
use crate::types::{ProposalNo, Status, VoteId};

impl Ledger {
    /// Loads the ledger from the tables. If the tables are empty, returns the ledger of a new cluster.
    /// Fails if the archive cannot be read or its records contradict each other.
    pub fn load(archive: &dyn Archive, genesis: &Genesis) -> Result<Self, ArchiveError> {
        let trust = genesis.trust().clone();
        let core = CoreRecord::read(archive, ())?.unwrap_or_default();
        let mut ledger = Self {
            committee: epochs::newest(archive, &trust)?,
            certified_from: epochs::certified_from(archive, &trust)?,
            tree: tree::load(archive, core.audit_entries)?,
            policies: Policies::read(archive)?,
            spaces: Spaces::read(archive)?,
            deciders: DecidersRecord::read(archive, ())?.unwrap_or_default(),
            approval_rules: ApprovalRules::read(archive)?,
            delegations: Delegations::read(archive)?,
            erasures: Erasures::read(archive)?,
            conduct: Conduct::read(archive)?,
            key_stock: KeyStock::read(archive)?,
            signers: Signers::read(archive)?,
            verdicts: AwaitedVerdicts::read(archive)?,
            chores: chores_left(archive)?,
            complete_indexes: Index::complete(archive)?,
            agents: Agents::read(archive, core.level)?,
            trust,
            core,
            agenda: Agenda::default(),
            signatures: Signatures::default(),
        };
        for proposal in open_proposals(archive)? {
            ledger.load_open(archive, proposal)?;
        }
        Ok(ledger)
    }

    fn load_open(&mut self, archive: &dyn Archive, no: ProposalNo) -> Result<(), ArchiveError> {
        let record = ProposalRecord::read(archive, no)?.ok_or_else(|| missing("proposal", no))?;
        let voting = match &record.frozen {
            Some(frozen) if record.status == Status::Voting => {
                Some(self.load_voting(archive, &record, frozen.clone())?)
            }
            _ => None,
        };
        let space = ProposalSpace::read(archive, no)?;
        self.agenda.load(OpenProposal { record, voting }, space.map(|it| it.0));
        Ok(())
    }

    /// Creates the state of a new round, in which nobody has voted yet. The round can close without electors who cannot
    /// vote.
    pub(crate) fn fresh_voting(
        &self,
        electorate: &ElectorateRecord,
        frozen: FrozenTerms,
        earlier: u64,
        hides_answers: bool,
    ) -> Voting {
        let mut voting = Voting::new(frozen, electorate, earlier, hides_answers);
        for agent in self.agents.idle() {
            voting.set_may_vote(agent, false);
        }
        let electors = electorate.electors.iter().map(|elector| elector.agent);
        for forgotten in electors.filter(|agent| self.agents.id(*agent).is_none()) {
            voting.set_may_vote(forgotten, false);
        }
        voting
    }

    /// Restores the state of an open round from its electorate, its ballots and its evidence.
    pub(crate) fn load_voting(
        &self,
        archive: &dyn Archive,
        record: &ProposalRecord,
        frozen: FrozenTerms,
    ) -> Result<Voting, ArchiveError> {
        let (no, earlier) = (record.no, record.earlier_ballots);
        let view = Transaction::reading(archive);
        let electorate = view.electorate(no)?;
        let electorate = electorate.ok_or_else(|| missing("electorate", no))?;
        let hides_answers = self.hides_answers(&view, no)?;
        let mut voting = self.fresh_voting(&electorate, frozen, earlier, hides_answers);
        let from = key::vote(VoteId { proposal: no, number: earlier.saturating_add(1) });
        let end = key::after_prefix(&key::proposal(no));
        BallotRecord::each(archive, &from, end.as_deref(), |found, ballot| {
            let number = found.last_chunk().map(|bytes| u64::from_be_bytes(*bytes));
            self.count_loaded(&mut voting, no, number.unwrap_or_default(), ballot)
        })?;
        self.load_evidence(archive, record, &mut voting)?;
        for departure in view.departures(no, record.round)? {
            // The agent can be a guest that was deleted since.
            let electors = &electorate.electors;
            let at = electors.binary_search_by(|elector| elector.id.cmp(&departure.elector));
            let index = at.ok().and_then(|at| voting.index_of(electors.get(at)?.agent));
            let index = index.ok_or_else(|| missing("elector for a departure", no))?;
            voting.set_departure(index, Some(departure.after_ballots));
        }
        Ok(voting)
    }

    fn load_evidence(
        &self,
        archive: &dyn Archive,
        record: &ProposalRecord,
        voting: &mut Voting,
    ) -> Result<(), ArchiveError> {
        let view = Transaction::reading(archive);
        for (id, piece) in view.round_evidence(record.no, record.round)? {
            let agent = self.agents.get(&id).map(|agent| agent.no);
            let agent = agent.ok_or_else(|| ArchiveError {
                reason: format!("{} has evidence against {id}, who is unknown", record.no),
            })?;
            voting.apply_evidence(agent, &piece);
        }
        Ok(())
    }

    fn count_loaded(
        &self,
        voting: &mut Voting,
        no: ProposalNo,
        number: u64,
        ballot: BallotRecord,
    ) -> Result<(), ArchiveError> {
        let stray = || ArchiveError { reason: format!("{no} has a ballot of {}, who is not an elector", ballot.voter) };
        let agent = self.agents.get(&ballot.voter).ok_or_else(stray)?.no;
        voting.ballots.push_leaf(ballot.jws.as_bytes());
        let index = voting.index_of(agent).ok_or_else(stray)?;
        let cast = RecordedBallot {
            number,
            statement: StatementId::of(&ballot.jti),
            seq: ballot.seq,
            words: ballot.justification.map(|text| half(&text.normal)),
        };
        voting.count_ballot(index, cast, ballot.marks, ballot.confidence);
        Ok(())
    }
}

fn missing(what: &str, no: ProposalNo) -> ArchiveError {
    ArchiveError { reason: format!("{no} is open but has no {what} record") }
}

/// Returns the numbers of the proposals that are not closed, in ascending order.
fn open_proposals(archive: &dyn Archive) -> Result<Vec<ProposalNo>, ArchiveError> {
    let mut numbers = Vec::new();
    let mut strays = 0_u64;
    archive.scan(Table::Open, &[], None, ScanOrder::Ascending, &mut |row_key, _| {
        match <[u8; 8]>::try_from(row_key) {
            Ok(bytes) => numbers.push(ProposalNo(u64::from_be_bytes(bytes))),
            Err(_) => strays = strays.saturating_add(1),
        }
        ControlFlow::Continue(())
    })?;
    if strays > 0 {
        return Err(ArchiveError {
            reason: format!("the table of open proposals has {strays} keys of a wrong length"),
        });
    }
    Ok(numbers)
}
