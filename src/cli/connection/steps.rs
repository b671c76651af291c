//! The steps of a proposal's life cycle, such as `aegis proposal open`.

use aegis_client::Client;
use aegis_explain::ignored_delegations;
use aegis_explain::missing_shares;
use aegis_ledger::{ProposalNo, Step};
use clap::Args;

use crate::connection::context::Context;
use crate::connection::orders::OrderSigner;
use crate::terminal::console::{Console, plain};
use crate::terminal::failure::Failure;

/// The arguments of a step.
#[derive(Debug, Args)]
pub(crate) struct StepArgs {
    /// The proposal, like prop_17
    proposal: ProposalNo,
    #[command(flatten)]
    by: OrderSigner,
}

impl StepArgs {
    pub(crate) async fn take(&self, context: &mut Context<'_>, client: &Client, step: Step) -> Result<(), Failure> {
        let keys = self.by.keys(context.global.token_file.as_deref());
        let answer = keys.step(client, self.proposal, step).await?;
        if step == Step::Open {
            let proposal = self.proposal.to_string();
            warn_about_secret_vote(&mut context.console, client, &proposal).await;
        }
        context
            .console
            .show_answer(&answer.raw, format_args!("{} {}", answer.proposal_id, plain(&answer.status.to_string())))
    }
}

/// Warns if a secret vote has opened with a key of which some seats have no share, or ignores delegations.
/// The vote is open already, so the command does not fail if the proposal cannot be read.
pub(crate) async fn warn_about_secret_vote(console: &mut Console, client: &Client, proposal: &str) {
    let Ok(proposal) = client.proposal(proposal).await else {
        return;
    };
    let shares = proposal.state.secret_round.as_ref().and_then(missing_shares);
    let delegations = proposal.state.ignored_delegations.map(ignored_delegations);
    shares
        .into_iter()
        .chain(delegations.map(|warning| warning.to_string()))
        .for_each(|warning| console.warn(plain(&warning)));
}
