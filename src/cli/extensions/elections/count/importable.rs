//! The elections that a cluster can repeat.

use aegis_elections::Election;
use aegis_ledger::ELECTORATE_MAX;

use crate::terminal::failure::{Exit, Failure};

pub(crate) const COUNT_IT: &str = "count it with `aegis election count`, which needs no cluster";

pub(super) fn prepare(election: &mut Election, is_condorcet: bool) -> Result<(), Failure> {
    if election.is_weighted() || election.budget.is_some() {
        let text = "the file has weights or a budget, but an import gives each voter one vote";
        return Err(Failure::say(Exit::Failed, text).advise(COUNT_IT));
    }
    let voters = election.voters();
    if usize::try_from(voters).map_or(true, |voters| voters > ELECTORATE_MAX) {
        let text = format!("the file has {voters} ballots, but a proposal has at most {ELECTORATE_MAX} electors");
        return Err(Failure::say(Exit::Failed, text).advise(COUNT_IT));
    }
    rank_unjudged_last(election, is_condorcet)
}

/// A cluster's ballots cannot leave a candidate out of the comparisons. Fails if that would change the order of the candidates.
fn rank_unjudged_last(election: &mut Election, is_condorcet: bool) -> Result<(), Failure> {
    let order = election.schulze().order();
    election.ballots.rank_unjudged_last();
    if !is_condorcet || election.schulze().order() == order {
        return Ok(());
    }
    let text = "the result depends on the cells with \"No opinion\", which a cluster can only count as the last rank";
    Err(Failure::say(Exit::Failed, text).advise(format_args!("add --no-opinion-last, or {COUNT_IT}")))
}
