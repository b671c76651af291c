//! The steps of a proposal's life cycle, such as `aegis proposal open`.

use aegis_answers::proposals::Proposal;
use aegis_client::Client;
use aegis_explain::DocumentEffect;
use aegis_explain::ignored_delegations;
use aegis_explain::missing_shares;
use aegis_explain::rules_of;
use aegis_language::Text;
use aegis_ledger::{ProposalNo, Status, Step};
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
            tell_opening(&mut context.console, client, &proposal).await;
        }
        context
            .console
            .show_answer(&answer.raw, format_args!("{} {}", answer.proposal_id, plain(&answer.status.to_string())))
    }
}

/// Says how a vote is decided, and which values it replaces. The command does not depend on that, so it goes on if the proposal cannot be read.
pub(crate) async fn tell_rules(console: &mut Console, client: &Client, proposal: &str) -> Option<Proposal> {
    let proposal = client.proposal(proposal).await.ok()?.value;
    if proposal.status == Status::Voting {
        if let Some(change) = DocumentEffect::remark_of(&proposal).filter(|_| !proposal.state.replaces.is_empty()) {
            console.note(change.sentence());
        }
        console.note(plain(&Text::paragraph(rules_of(&proposal)).to_string()));
    }
    Some(proposal)
}

/// Tells an author the rules of a vote that has opened, or why it has not. Warns if some seats have no share of the key of a
/// secret vote, or if it ignores delegations.
pub(crate) async fn tell_opening(console: &mut Console, client: &Client, proposal: &str) {
    let Some(proposal) = tell_rules(console, client, proposal).await else {
        return;
    };
    if let Some(reason) = &proposal.state.unopened {
        console.warn(format_args!("voting could not open: {}", plain(reason)));
    }
    let shares = proposal.state.secret_round.as_ref().and_then(missing_shares);
    let delegations = proposal.state.ignored_delegations.map(ignored_delegations);
    shares
        .into_iter()
        .chain(delegations.map(|warning| warning.to_string()))
        .for_each(|warning| console.warn(plain(&warning)));
}
