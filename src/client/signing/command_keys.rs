//! Chooses the key that signs a command. In a cluster with a committee, some commands must be signed.

use std::path::PathBuf;

use aegis_answers::proposals::ProposalStepped;
use aegis_crypto::SecretKey;
use aegis_files::secret;
use aegis_ledger::{Act, AgentId, AuthorizedGroup, Command, Ordered, Principal, ProposalNo, Step};

use crate::answer::Answer;
use crate::error::{ClientError, CommandKeyError};
use crate::home;
use crate::nodes::Client;
use crate::signing::commands::{ActReceipt, CommandSigner, SigningRules};

/// The files of the private keys that may sign a command.
#[derive(Clone, Debug, Default)]
pub struct CommandKeys {
    pub agent: Option<AgentId>,
    /// The agent's key.
    pub key: Option<PathBuf>,
    /// Whether the token is used instead if the cluster takes no signature of the agent. Otherwise that is an error.
    pub is_agent_default: bool,
    pub registrar_key: Option<PathBuf>,
    /// Signs the commands that the registrar may sign, if there is no other key.
    pub default_registrar_key: Option<PathBuf>,
    pub administrator_key: Option<PathBuf>,
    /// Signs if the file exists, and no key is named.
    pub default_administrator_key: Option<PathBuf>,
}

/// The key that signs one command, unless the token is enough.
pub struct CommandKey {
    rules: SigningRules,
    signer: Option<(Principal, SecretKey)>,
}

impl CommandKey {
    /// Returns the principal that signs, or `None` if the token is enough.
    pub fn principal(&self) -> Option<&Principal> {
        self.signer.as_ref().map(|(by, _)| by)
    }

    pub fn signer(&self) -> Option<CommandSigner<'_>> {
        let (by, key) = self.signer.as_ref()?;
        Some(self.rules.signer(by.clone(), key))
    }
}

impl CommandKeys {
    /// Carries out an act, and signs it if necessary.
    pub async fn act(&self, client: &Client, act: Act) -> Result<Answer<ActReceipt>, ClientError> {
        let command = Ordered::Act(act.clone());
        let key = self.key_for(client, &command).await?;
        client.act(act, key.signer().as_ref()).await
    }

    /// Takes a step of a proposal's life cycle, and signs it if necessary.
    pub async fn step(
        &self,
        client: &Client,
        proposal: ProposalNo,
        step: Step,
    ) -> Result<Answer<ProposalStepped>, ClientError> {
        let key = self.key_for(client, &Ordered::Step { proposal, step }).await?;
        client.step(proposal, step, key.signer().as_ref()).await
    }

    /// Reads the key that signs a command, if it needs one.
    pub async fn key_for(&self, client: &Client, command: &Ordered) -> Result<CommandKey, ClientError> {
        let agent = home::agent_if_any(client, self.agent.as_ref()).await?;
        let rules = client.signing_rules().await?;
        let signer = if rules.needs_signature(command) {
            let signer = self.signer(agent.as_ref()).or_else(|| self.default_registrar(command));
            Some(signer.ok_or_else(|| unsigned(command))?)
        } else {
            self.signer_without_committee(rules, agent, command)?
        };
        let signer = signer.map(|(by, file)| secret::read_key(&file).map(|key| (by, key))).transpose()?;
        Ok(CommandKey { rules, signer })
    }

    /// Returns the agent and the file with its key, if the cluster takes its signature for the command.
    fn signer_without_committee(
        &self,
        rules: SigningRules,
        agent: Option<AgentId>,
        command: &Ordered,
    ) -> Result<Option<(Principal, PathBuf)>, ClientError> {
        let (Some(typed), Some(by)) = (&self.agent, agent.map(Principal::Agent)) else {
            return Ok(None);
        };
        if rules.takes_signature(&by, command) {
            return Ok(self.key.clone().map(|file| (by, file)));
        }
        if self.is_agent_default {
            return Ok(None);
        }
        let (command, agent) = (command.kind().to_string(), typed.clone());
        Err(CommandKeyError::NeedsToken { command, agent }.into())
    }

    /// Returns who signs a command, and the file with the key. Keys of an administrator or of the registrar come first:
    /// only a flag can name them, while an environment variable may name the agent.
    fn signer(&self, agent: Option<&AgentId>) -> Option<(Principal, PathBuf)> {
        if let Some(file) = &self.administrator_key {
            return Some((Principal::Administrator, file.clone()));
        }
        if let Some(file) = &self.registrar_key {
            return Some((Principal::Registrar, file.clone()));
        }
        if let (Some(id), Some(file)) = (agent, &self.key) {
            return Some((Principal::Agent(id.clone()), file.clone()));
        }
        let beside = self.default_administrator_key.clone()?;
        beside.exists().then_some((Principal::Administrator, beside))
    }

    /// Returns the registrar's default key, if the registrar may sign the command.
    fn default_registrar(&self, order: &Ordered) -> Option<(Principal, PathBuf)> {
        let declared = Command::from(order.clone()).must_be_signed()?;
        let may_sign = matches!(declared.by, AuthorizedGroup::RegistrarOrAgent | AuthorizedGroup::PresentKey);
        let file = self.default_registrar_key.clone().filter(|_| may_sign)?;
        Some((Principal::Registrar, file))
    }
}

fn unsigned(order: &Ordered) -> CommandKeyError {
    let declared = Command::from(order.clone()).must_be_signed();
    let signers = declared.map_or_else(|| "nobody".to_owned(), |declared| declared.who());
    let command = order.kind().to_string();
    CommandKeyError::Missing { command, signers }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_default_key_of_an_administrator_signs_only_if_it_exists() {
        let folder = tempfile::tempdir().unwrap();
        let key = folder.path().join("administrator.pem");
        assert_eq!(CommandKeys::default().signer(None), None);
        let keys = CommandKeys { default_administrator_key: Some(key.clone()), ..CommandKeys::default() };
        let beside = || keys.signer(None);
        assert_eq!(beside(), None);
        std::fs::write(&key, "").unwrap();
        let found = Some((Principal::Administrator, key));
        assert_eq!(beside(), found);
    }

    #[test]
    fn a_registrar_or_administrator_key_has_priority_over_an_agent() {
        let id: AgentId = "a".parse().unwrap();
        let agent = CommandKeys { agent: Some(id.clone()), key: Some("a.pem".into()), ..CommandKeys::default() };
        let (by, file) = agent.signer(Some(&id)).unwrap();
        assert_eq!((by, file), (Principal::Agent(id.clone()), "a.pem".into()));
        let registrar = CommandKeys { registrar_key: Some("r.pem".into()), ..agent };
        let (by, file) = registrar.signer(Some(&id)).unwrap();
        assert_eq!((by, file), (Principal::Registrar, "r.pem".into()));
    }

    #[test]
    fn a_missing_key_is_reported_with_those_who_may_sign() {
        let order = Ordered::RemoveAgent { agent: "a".parse().unwrap() };
        let said = unsigned(&order).to_string();
        for part in ["remove_agent", "the registrar"] {
            assert!(said.contains(part), "{said}");
        }
        assert!(!said.contains("  "), "{said}");
    }
}
