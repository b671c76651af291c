//! The validator's own counts of the open votes.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::sync::Arc;

use aegis_crypto::Signatures;
use aegis_ledger::query::{self, KnownKeys};
use aegis_ledger::{
    Archive, ArchiveError, ClosedVoting, Genesis, Ordinal, Outcome, ProposalNo, Recount, RecountError, Statement,
};

use crate::inbox::AcceptedBallot;
use crate::sums::SealedSums;

struct RoundCount {
    round: u32,
    recount: Result<Recount, RecountError>,
}

/// Counts ballots as the ledger passes them on. Ballots that it has missed, for example before a restart, are read from
/// the disk and verified again.
pub(crate) struct Counts {
    genesis: Arc<Genesis>,
    signatures: Signatures,
    keys: KnownKeys,
    by_proposal: BTreeMap<ProposalNo, RoundCount>,
    sums: Arc<SealedSums>,
}

impl Counts {
    pub(crate) fn new(genesis: Arc<Genesis>, signatures: Signatures, sums: Arc<SealedSums>) -> Self {
        Self { genesis, keys: KnownKeys::new(signatures.clone()), signatures, by_proposal: BTreeMap::new(), sums }
    }

    /// Counts a ballot, unless its round needs no check any more: its closing is one up to `last_read`, or it is certified.
    /// The ledger may already have deleted the rows of such a round.
    pub(crate) fn add(
        &mut self,
        archive: &dyn Archive,
        (vote, signed): &AcceptedBallot,
        last_read: Ordinal,
    ) -> Result<(), ArchiveError> {
        let round = signed.ballot().round;
        self.begin(archive, vote.proposal, round, |closed| {
            closed.ordinal <= last_read || closed.certified_at.is_some()
        })?;
        if let Some(count) = self.by_proposal.get_mut(&vote.proposal)
            && let Ok(recount) = &mut count.recount
            && let Err(error) = query::recount_next(archive, &self.genesis, recount, &mut self.keys, *vote, signed)?
        {
            count.recount = Err(error);
        }
        Ok(())
    }

    /// Returns the count of all ballots in the round that a statement closes.
    pub(crate) fn complete(
        &mut self,
        archive: &dyn Archive,
        statement: &Statement,
    ) -> Result<Result<Recount, RecountError>, ArchiveError> {
        let no = statement.proposal;
        self.begin(archive, no, statement.round, |_| false)?;
        let mut count = self
            .by_proposal
            .remove(&no)
            .ok_or_else(|| ArchiveError { reason: format!("{no} was voted on but has no record of its opening") })?;
        if let Ok(recount) = &mut count.recount
            && let Err(error) = query::complete_recount(archive, &self.genesis, recount, &mut self.keys)?
        {
            count.recount = Err(error);
        }
        if statement.outcome == Outcome::Sealed {
            let recount = count.recount.clone();
            self.by_proposal.insert(no, RoundCount { recount, ..count });
            self.end_round(statement);
        }
        Ok(count.recount)
    }

    /// Drops the count of a round that a statement closes. A sealed round keeps it for its second closing.
    pub(crate) fn end_round(&mut self, statement: &Statement) {
        let Entry::Occupied(count) = self.by_proposal.entry(statement.proposal) else {
            return;
        };
        if count.get().round > statement.round {
            return;
        }
        let recount = count.get().recount.as_ref().ok();
        let sealed = recount.filter(|_| statement.outcome == Outcome::Sealed);
        match sealed.and_then(Recount::sealed_sum) {
            Some(sum) => self.sums.add(sum),
            None => drop(count.remove()),
        }
    }

    /// Begins to count the present round of a proposal, unless `round` or a later one is being counted, or the present
    /// round has a closing that `needs_no_check`.
    fn begin(
        &mut self,
        archive: &dyn Archive,
        no: ProposalNo,
        round: u32,
        needs_no_check: impl FnOnce(&ClosedVoting) -> bool,
    ) -> Result<(), ArchiveError> {
        if self.by_proposal.get(&no).is_some_and(|count| count.round >= round) {
            return Ok(());
        }
        self.by_proposal.remove(&no);
        let record = query::proposal(archive, no)?.map(|view| view.record);
        let unchecked = record.filter(|it| !it.closed.as_ref().is_some_and(needs_no_check));
        if let Some(round) = unchecked.map(|record| record.round)
            && let Some(recount) = query::begin_recount(archive, &self.genesis, no)?
        {
            let recount = recount.map(|it| it.with_signatures(self.signatures.clone()));
            self.by_proposal.insert(no, RoundCount { round, recount });
        }
        Ok(())
    }
}
