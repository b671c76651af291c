//! Checks that a command changes the space that `--space` names.

use aegis_client::{Client, home};
use aegis_ledger::{AgentId, DEFAULT_SPACE};

use crate::connection::context::{Context, GlobalOption};
use crate::terminal::failure::{Exit, Failure};

/// The space that a command changes.
#[derive(Clone, Copy)]
pub(crate) enum ChangedSpace<'a> {
    /// The space of the agent that acts, or else of the token's owner.
    Own(Option<&'a AgentId>),
    /// The space of the agent that the command is about.
    Of(&'a AgentId),
    /// The space `default`, which is that of administrators.
    Default,
    Cluster,
}

impl ChangedSpace<'_> {
    /// Fails if `--space` names another space. `AEGIS_SPACE` is only a default, so it gives a warning.
    pub(crate) async fn check(self, context: &mut Context<'_>, client: &Client) -> Result<(), Failure> {
        let Some(named) = client.space() else {
            return Ok(());
        };
        let all = client.in_all_spaces();
        let id = match self {
            Self::Own(Some(agent)) | Self::Of(agent) => home::of_agent(&all, agent).await?,
            Self::Own(None) => client.caller().await?.space,
            Self::Default | Self::Cluster => None,
        };
        let space = match id {
            Some(id) => all.spaces().await?.into_iter().find(|space| space.id == id),
            None => None,
        };
        let changed = space.as_ref().map_or(DEFAULT_SPACE, |space| space.space.as_str());
        if changed == named.as_str() {
            return Ok(());
        }
        let (what, remedy) = match self {
            Self::Own(_) | Self::Default => (
                format!("the space {changed}"),
                format!("an agent of {named} with the necessary role can do this there: add --agent ID --key FILE"),
            ),
            Self::Of(agent) => {
                (format!("{agent} of the space {changed}"), format!("`aegis space members {named}` lists the ids"))
            }
            Self::Cluster => ("the whole cluster".to_owned(), "if you want that, leave out --space".to_owned()),
        };
        if context.global.typed.contains(&GlobalOption::Space) {
            let what = format!("--space names {named}, but this command applies to {what}; nothing was signed");
            Err(Failure::say(Exit::Usage, what).advise(remedy))
        } else {
            context.console.warn(format_args!("AEGIS_SPACE names {named}, but this command applies to {what}"));
            Ok(())
        }
    }
}

/// Completes the id of an agent that a command changes, and checks its space.
pub(crate) async fn changed_agent(
    context: &mut Context<'_>,
    client: &Client,
    typed: &AgentId,
) -> Result<AgentId, Failure> {
    let id = home::agent(client, typed).await?;
    // The command itself reports an agent that does not exist.
    if client.space().is_some() && id == *typed && client.in_all_spaces().agent(&id).await.is_ok() {
        ChangedSpace::Of(&id).check(context, client).await?;
    }
    Ok(id)
}
