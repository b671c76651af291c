//! Warns a reviewer before a secret vote is repeated after an appeal.

use aegis_client::Client;
use aegis_ledger::Act;

use crate::terminal::console::Console;
use crate::terminal::failure::Failure;

const TWO_RESULTS: &str = "this vote is secret, and both of its results will be public: if only a few people stay away \
    or change their minds, the difference reveals their choices";

/// Fails if the act would repeat a secret vote, unless the reviewer accepts that.
pub(super) async fn confirm(console: &mut Console, client: &Client, act: &Act) -> Result<(), Failure> {
    let proposal = match act {
        Act::DecideAppeal(decision) if decision.revote => decision.proposal,
        _ => return Ok(()),
    };
    // A reviewer who may not read the proposal can still decide.
    let answer = client.proposal(proposal).await;
    if answer.is_ok_and(|proposal| proposal.state.secret) { console.settle_doubt(TWO_RESULTS) } else { Ok(()) }
}
