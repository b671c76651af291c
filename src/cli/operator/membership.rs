//! Changes which nodes vote in the replication, after the user has confirmed it.

use aegis_answers::cluster::NodeNumber;
use aegis_client::{Client, ClientError, NodeAnswer};
use clap::Args;

use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;

/// The API's error code for a change after which the next failure of a node could stop the cluster.
const QUORUM_RISK: &str = "quorum_risk";

/// Options that confirm a dangerous change.
#[derive(Clone, Copy, Debug, Args)]
pub(crate) struct Consent {
    /// Do it even if the next failure of a node could then stop the cluster
    #[arg(long)]
    force: bool,
}

/// A change of the voting nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MembershipChange {
    Promote(NodeNumber),
    Remove(NodeNumber),
}

impl MembershipChange {
    fn question(self) -> String {
        match self {
            Self::Promote(id) => format!("Let node {id} vote?"),
            Self::Remove(id) => {
                format!("Remove node {id} from the cluster? It can only come back as a new node.")
            }
        }
    }

    pub(crate) fn outcome(self) -> String {
        match self {
            Self::Promote(id) => format!("Node {id} can vote now."),
            Self::Remove(id) => {
                format!("Removed node {id} from the cluster. Stop it if it still runs.")
            }
        }
    }

    pub(crate) async fn send(self, client: &Client, force: bool) -> Result<NodeAnswer, ClientError> {
        match self {
            Self::Promote(id) => Ok(client.promote_member(id, force).await?.raw),
            Self::Remove(id) => client.remove_member(id, force).await,
        }
    }

    /// Asks the user, and sends the change. If the cluster refuses because of the risk, asks the user again.
    pub(crate) async fn carry_out(
        self,
        context: &mut Context<'_>,
        client: &Client,
        consent: Consent,
    ) -> Result<(), Failure> {
        if !context.console.confirm(&self.question())? {
            return Err(Failure::not_confirmed("--yes"));
        }
        let answer = match self.send(client, consent.force).await {
            Err(ClientError::Refused(problem)) if problem.code == QUORUM_RISK => {
                context.console.note(format_args!("warning: {}", plain(&problem.detail)));
                if !context.console.confirm_despite_yes("Continue anyway?")? {
                    return Err(Failure::not_confirmed("--force"));
                }
                self.send(client, true).await?
            }
            other => other?,
        };
        context.console.show_answer(&answer, self.outcome())
    }
}
