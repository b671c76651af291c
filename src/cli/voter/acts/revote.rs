//! Warns a reviewer before a secret vote is repeated after an appeal.

use aegis_client::Client;
use aegis_ledger::Act;

use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};

const TWO_RESULTS: &str = "this vote is secret, and both of its results will be public: if only a few people stay away \
    or change their minds, the difference reveals their choices";

/// Fails if the act would repeat a secret vote, and the reviewer does not want to continue.
pub(super) async fn confirm(console: &mut Console, client: &Client, act: &Act) -> Result<(), Failure> {
    let proposal = match act {
        Act::DecideAppeal(decision) if decision.revote => decision.proposal,
        _ => return Ok(()),
    };
    // A reviewer who may not read the proposal can still decide.
    let answer = client.proposal(proposal).await;
    if !answer.is_ok_and(|proposal| proposal.state.secret) || console.goes_on(TWO_RESULTS)? {
        Ok(())
    } else {
        Err(Failure::say(Exit::Failed, "nothing was signed"))
    }
}
