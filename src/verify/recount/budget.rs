//! Counts the voters of each option of a budget, since its result has figures only for the funded ones.

use std::collections::BTreeMap;

use aegis_answers::bundle::BundleElector;
use aegis_ledger::{AgentId, BallotAnswer, CheckedBallot};

/// Larger electorates are not counted, because every ballot is kept in memory.
const ELECTORS_MAX: usize = 10_000;

/// The number of voters who approve each option, by its id.
pub(crate) type OptionVoters = BTreeMap<String, u64>;

pub(crate) struct BudgetBallots {
    /// Each elector, with the index of its delegate.
    electors: Vec<(AgentId, Option<u32>)>,
    approved: BTreeMap<AgentId, Vec<String>>,
}

impl BudgetBallots {
    pub(crate) fn new(electorate: &[BundleElector]) -> Option<Self> {
        let electors = electorate.iter().map(|elector| (elector.id.clone(), elector.delegate));
        (electorate.len() <= ELECTORS_MAX).then(|| Self { electors: electors.collect(), approved: BTreeMap::new() })
    }

    /// Takes a ballot that counts, and replaces the voter's earlier one.
    pub(crate) fn take(&mut self, ballot: &CheckedBallot) {
        let approved = match &ballot.said {
            BallotAnswer::Approvals(options) => options.clone(),
            said => said.choice().map(str::to_owned).into_iter().collect(),
        };
        self.approved.insert(ballot.voter.clone(), approved);
    }

    /// Returns `None` unless it finds as many voters as the recount, which has found `heads`.
    pub(crate) fn voters(&self, heads: u64) -> Option<OptionVoters> {
        let of_delegate = |index: Option<u32>| self.approved.get(&self.electors.get(usize::try_from(index?).ok()?)?.0);
        let ballots = self.electors.iter();
        let ballots = ballots.filter_map(|(id, delegate)| self.approved.get(id).or_else(|| of_delegate(*delegate)));
        let mut voters = OptionVoters::new();
        for option in ballots.clone().flatten() {
            let count = voters.entry(option.clone()).or_default();
            *count = count.saturating_add(1);
        }
        (u64::try_from(ballots.count()) == Ok(heads)).then_some(voters)
    }
}
