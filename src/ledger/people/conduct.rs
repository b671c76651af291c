//! Changes of reputations.

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::memory::Ledger;
use crate::refusals::{Reason, Receipt};
use crate::tables::{AfterRestore, CommandError, CommandResult, Transaction};
use crate::types::{AgentId, AgentNo, AuthorizedGroup, Level, Ppb};

/// The value of both scores after a reset.
const RESET: Ppb = Ppb(700_000_000);

input! {
    /// Reset all reputations to 0.7
    ResetReputations {}
}

impl Operation for ResetReputations {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::One,
        "reset_reputations",
        "POST /reputations/reset",
        AuthorizedGroup::Administrator,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, Reason::ResetReputations)?;
        let now = tx.time;
        let agents: Vec<_> = ledger.agents.iter().map(|agent| agent.no).collect();
        for agent in agents {
            ledger.conduct.change(agent, |conduct| {
                (conduct.behaviour, conduct.accuracy, conduct.since) = (RESET, RESET, now);
            });
        }
        Ok(Receipt::Done)
    }
}

impl Ledger {
    /// Returns the reputation of each agent that can vote, without guests.
    pub fn reputations(&self) -> impl Iterator<Item = Ppb> {
        let agents = self.agents.iter();
        let voters = agents.filter(|agent| !agent.is_guest() && agent.standing.may_vote());
        voters.map(|agent| self.conduct.reputation(agent.no, self.core.time))
    }

    /// Lowers an agent's reputation because of evidence in a round.
    pub(crate) fn penalise(&mut self, tx: &mut Transaction<'_>, agent: AgentNo) {
        let now = tx.time;
        self.conduct.change(agent, |conduct| conduct.penalise(now, false));
    }

    /// Lowers an agent's reputation because of a case that an administrator has judged as severe. The usual minimum
    /// does not apply.
    pub(crate) fn penalise_severely(&mut self, tx: &mut Transaction<'_>, agent: &AgentId) -> Result<(), CommandError> {
        let no = self.known_agent(agent)?.no;
        let now = tx.time;
        self.conduct.change(no, |conduct| conduct.penalise(now, true));
        Ok(())
    }
}
