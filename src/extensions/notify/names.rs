//! Looks up the agents, the spaces and the folder that the configuration names.

use std::collections::BTreeSet;

use aegis_client::{Client, ClientError, home, until_answered};
use aegis_ledger::{AgentId, DEFAULT_SPACE, Name};
use aegis_mailing::MailFolder;

use crate::config::NotifyConfig;
use crate::error::NotifyError;
use crate::notes::Notes;

pub(crate) struct ConfiguredNames {
    agents: BTreeSet<AgentId>,
    spaces: BTreeSet<Name>,
    registrar: Option<MailFolder>,
}

/// A receiver that would get nothing, and the reason.
pub(crate) type UnknownName = (String, String);

impl ConfiguredNames {
    pub(crate) fn of(config: &NotifyConfig) -> Self {
        Self {
            agents: config.people().map(|person| person.agent.clone()).collect(),
            spaces: config.webhook.iter().flat_map(|webhook| webhook.verdicts.clone()).collect(),
            registrar: config.members.as_ref().map(|members| MailFolder::of_registrar(&members.registrar)),
        }
    }

    pub(crate) async fn unknown(&self, client: &Client) -> Result<Vec<UnknownName>, ClientError> {
        let mut unknown = Vec::new();
        for id in &self.agents {
            unknown.extend(home::why_absent(client, id).await?.map(|reason| (id.to_string(), reason)));
        }
        for name in self.spaces.iter().filter(|name| name.as_str() != DEFAULT_SPACE) {
            match client.space_named(name).await {
                Err(ClientError::Refused(problem)) => unknown.push((format!("verdicts of {name}"), problem.detail)),
                found => drop(found?),
            }
        }
        if self.registrar.as_ref().is_some_and(|folder| !folder.is_prepared()) {
            let reason = "no registrar has run in the folder that [members] names";
            unknown.push(("members".to_owned(), reason.to_owned()));
        }
        Ok(unknown)
    }

    /// The notifier goes on, since the agents and spaces may be created later.
    pub(crate) async fn warn(&self, client: &Client, notes: &Notes) -> Result<(), NotifyError> {
        for (receiver, reason) in until_answered(|| self.unknown(client)).await? {
            notes.say(format!("warning: {receiver}: {reason}")).await?;
        }
        Ok(())
    }
}
