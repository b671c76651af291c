//! Proposes to undo the decisions that some agents have tipped.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::path::PathBuf;

use aegis_answers::Text;
use aegis_answers::proposals::ProposalDraft;
use aegis_answers::sybil::TippedDecision;
use aegis_client::Client;
use aegis_ledger::{AgentId, Document, ProposalNo};
use clap::Args;

use crate::author::propose::Author;
use crate::connection::context::Context;
use crate::terminal::failure::Failure;

#[derive(Debug, Args)]
pub(super) struct RollbackArgs {
    /// Create a draft of a rollback for each tipped decision that the ledger can undo. Voting does not open
    #[arg(long)]
    propose_rollbacks: bool,
    /// Sign the drafts as this agent; by default the owner of the token proposes, without a signature
    #[arg(long, value_name = "ID", env = "AEGIS_AGENT")]
    agent: Option<AgentId>,
    /// The agent's private key (PKCS#8 PEM, mode 0600)
    #[arg(long, value_name = "FILE", env = "AEGIS_KEY_FILE")]
    key: Option<PathBuf>,
}

impl RollbackArgs {
    /// Proposes the missing rollbacks if the user has asked for that, and adds their ids to the decisions.
    pub(super) async fn propose(
        &self,
        context: &mut Context<'_>,
        client: &Client,
        decisions: Vec<&mut TippedDecision>,
    ) -> Result<(), Failure> {
        if !self.propose_rollbacks {
            return Ok(());
        }
        let mut author = Author::of(self.agent.clone(), self.key.clone())?;
        author.complete(context, client).await?;
        // Several groups can have tipped the same decision.
        let mut proposed = BTreeMap::new();
        for decision in decisions.into_iter().filter(|it| lacks_rollback(it)) {
            let target = *decision.proposal_id;
            if let Entry::Vacant(entry) = proposed.entry(target) {
                let rollback = propose_rollback(client, &author, target).await?;
                context.console.note(format_args!("Proposed {rollback} to roll back {target}."));
                entry.insert(rollback);
            }
            decision.rollback_id = proposed.get(&target).copied();
        }
        Ok(())
    }
}

pub(super) const fn lacks_rollback(decision: &TippedDecision) -> bool {
    decision.can_roll_back && decision.rollback_id.is_none()
}

/// The rollback gets the type and the category of its target, so that it needs the same majority.
async fn propose_rollback(client: &Client, author: &Author, target: ProposalNo) -> Result<Text<ProposalNo>, Failure> {
    let decision = client.proposal(&target.to_string()).await?.value;
    // The draft does not repeat the title, which would stay if the decision's texts were erased.
    let draft = ProposalDraft {
        title: format!("Roll back {target}"),
        description: format!("This undoes {target}, which would not have been approved without some suspected agents."),
        kind: Some(decision.r#type.to_string()),
        category: Some(decision.category.to_string()),
        action: Some("rollback".to_owned()),
        target: Some(target.to_string()),
        ..ProposalDraft::default()
    };
    let mut text = draft.into_document().to_string();
    if let Some(space) = &decision.space {
        text = Document::with_space(&text, space);
    }
    Ok(author.submit(client, &text).await?.proposal_id)
}
