//! The signer of commands. In a cluster with a committee, some commands must be signed.

use std::path::{Path, PathBuf};

use aegis_client::{ActReceipt, Answer, Client, CommandSigner, SigningRules};
use aegis_crypto::SecretKey;
use aegis_files::secret;
use aegis_ledger::{Act, AgentId, AuthorizedGroup, Command, Ordered, Principal};
use aegis_node::folder::ADMINISTRATOR_KEY;
use clap::Args;

use crate::connection::home;
use crate::terminal::failure::{Exit, Failure};

/// The environment variable with the file of the registrar's key.
pub(crate) const REGISTRAR_KEY: &str = "AEGIS_REGISTRAR_KEY";

/// Who signs a command, if the cluster has a committee.
#[derive(Debug, Default, Args)]
pub(crate) struct OrderSigner {
    /// Sign as this agent
    #[arg(
        long,
        global = true,
        value_name = "ID",
        env = "AEGIS_AGENT",
        requires = "key"
    )]
    agent: Option<AgentId>,
    /// The agent's private key (PKCS#8 PEM, mode 0600)
    #[arg(
        long,
        global = true,
        value_name = "FILE",
        env = "AEGIS_KEY_FILE",
        requires = "agent"
    )]
    key: Option<PathBuf>,
    /// Sign as the registrar, with this private key
    #[arg(
        long,
        global = true,
        value_name = "FILE",
        conflicts_with = "administrator_key"
    )]
    registrar_key: Option<PathBuf>,
    /// Sign as an administrator, with this private key; by default administrator.pem beside the token file
    #[arg(long, global = true, value_name = "FILE")]
    administrator_key: Option<PathBuf>,
}

/// The key that signs one command, unless the token is enough.
pub(crate) struct CommandKey {
    rules: SigningRules,
    signer: Option<(Principal, SecretKey)>,
}

impl CommandKey {
    pub(crate) fn signer(&self) -> Option<CommandSigner<'_>> {
        let (by, key) = self.signer.as_ref()?;
        Some(self.rules.signer(by.clone(), key))
    }
}

impl OrderSigner {
    /// Signs as this agent, or as an administrator if no agent is given.
    pub(crate) fn of(agent: Option<AgentId>, key: Option<PathBuf>) -> Self {
        Self {
            agent,
            key,
            ..Self::default()
        }
    }

    /// The agent that signs, if one was given.
    pub(crate) const fn agent(&self) -> Option<&AgentId> {
        self.agent.as_ref()
    }

    /// The file of the registrar's key, if it was given.
    pub(crate) fn registrar_key(&self) -> Option<&Path> {
        self.registrar_key.as_deref()
    }

    /// Carries out an act, and signs it if necessary.
    pub(crate) async fn act(
        &self,
        token_file: Option<&Path>,
        client: &Client,
        act: Act,
    ) -> Result<Answer<ActReceipt>, Failure> {
        let command = Ordered::Act(act.clone());
        let key = self.key_for(token_file, client, &command).await?;
        Ok(client.act(act, key.signer().as_ref()).await?)
    }

    /// Reads the key that signs a command, if it needs one. An administrator's key may be in the same folder as
    /// `token_file`.
    pub(crate) async fn key_for(
        &self,
        token_file: Option<&Path>,
        client: &Client,
        command: &Ordered,
    ) -> Result<CommandKey, Failure> {
        let agent = home::agent_if_any(client, self.agent.as_ref()).await?;
        let rules = client.signing_rules().await?;
        let signer = match rules.has_committee {
            true => {
                let signer = self.signer(agent.as_ref(), token_file);
                let signer = signer.or_else(|| registrar_in_environment(command));
                Some(signer.ok_or_else(|| unsigned(command))?)
            }
            false => self.signer_without_committee(rules, agent, command)?,
        };
        let signer = signer.map(|(by, file)| secret::read_key(&file).map(|key| (by, key)));
        let signer = signer.transpose().map_err(Failure::failed)?;
        Ok(CommandKey { rules, signer })
    }

    /// Returns the agent and the file with its key, if the cluster takes its signature for the command.
    fn signer_without_committee(
        &self,
        rules: SigningRules,
        agent: Option<AgentId>,
        command: &Ordered,
    ) -> Result<Option<(Principal, PathBuf)>, Failure> {
        let (Some(typed), Some(by)) = (&self.agent, agent.map(Principal::Agent)) else {
            return Ok(None);
        };
        if rules.takes_signature(&by, command) {
            return Ok(self.key.clone().map(|file| (by, file)));
        }
        if std::env::var_os("AEGIS_AGENT").is_some() {
            return Ok(None);
        }
        let text = format!(
            "the cluster has no committee, so {} needs a token, not a signature of {typed}",
            command.kind()
        );
        let advice = "leave out --agent and --key, and pass the file with a token in --token-file";
        Err(Failure::say(Exit::Usage, text).advise(advice))
    }

    /// Returns who signs a command, and the file with the key. Keys of an administrator or of the registrar come first:
    /// only a flag can name them, while an environment variable may name the agent.
    fn signer(
        &self,
        agent: Option<&AgentId>,
        token_file: Option<&Path>,
    ) -> Option<(Principal, PathBuf)> {
        if let Some(file) = &self.administrator_key {
            return Some((Principal::Administrator, file.clone()));
        }
        if let Some(file) = &self.registrar_key {
            return Some((Principal::Registrar, file.clone()));
        }
        if let (Some(id), Some(file)) = (agent, &self.key) {
            return Some((Principal::Agent(id.clone()), file.clone()));
        }
        let beside = token_file?.parent()?.join(ADMINISTRATOR_KEY);
        beside
            .exists()
            .then_some((Principal::Administrator, beside))
    }
}

/// Returns the registrar's key of `AEGIS_REGISTRAR_KEY`, if the registrar may sign the command.
fn registrar_in_environment(order: &Ordered) -> Option<(Principal, PathBuf)> {
    let declared = Command::from(order.clone()).must_be_signed()?;
    let may_sign = matches!(
        declared.by,
        AuthorizedGroup::RegistrarOrAgent | AuthorizedGroup::PresentKey
    );
    let file = std::env::var_os(REGISTRAR_KEY).filter(|_| may_sign)?;
    Some((Principal::Registrar, file.into()))
}

fn unsigned(order: &Ordered) -> Failure {
    let declared = Command::from(order.clone()).must_be_signed();
    let signers = declared.map_or_else(|| "nobody".to_owned(), |declared| declared.who());
    Failure::say(
        Exit::Usage,
        format_args!(
            "the cluster has a committee, so {} must be signed by {signers}",
            order.kind()
        ),
    )
    .advise(
        "pass --agent ID and --key FILE, --registrar-key FILE or --administrator-key FILE; \
         `aegis init` created registrar.pem and administrator.pem in the folder `operator`",
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_administrators_key_is_found_beside_the_token() {
        let folder = tempfile::tempdir().unwrap();
        let token = folder.path().join("admin.token");
        assert_eq!(OrderSigner::default().signer(None, None), None);
        let beside = || OrderSigner::default().signer(None, Some(&token));
        assert_eq!(beside(), None);
        let key = folder.path().join(ADMINISTRATOR_KEY);
        std::fs::write(&key, "").unwrap();
        let found = Some((Principal::Administrator, key));
        assert_eq!(beside(), found);
    }

    #[test]
    fn a_registrar_or_administrator_key_has_priority_over_an_agent() {
        let id: AgentId = "a".parse().unwrap();
        let agent = OrderSigner {
            agent: Some(id.clone()),
            key: Some("a.pem".into()),
            ..OrderSigner::default()
        };
        let (by, file) = agent.signer(Some(&id), None).unwrap();
        assert_eq!((by, file), (Principal::Agent(id.clone()), "a.pem".into()));
        let registrar = OrderSigner {
            registrar_key: Some("r.pem".into()),
            ..agent
        };
        let (by, file) = registrar.signer(Some(&id), None).unwrap();
        assert_eq!((by, file), (Principal::Registrar, "r.pem".into()));
    }

    #[test]
    fn a_missing_key_is_reported_with_the_flags_that_name_one() {
        let order = Ordered::RemoveAgent {
            agent: "a".parse().unwrap(),
        };
        let failure = unsigned(&order);
        assert_eq!(failure.exit(), Exit::Usage);
        let said = failure.to_string();
        for part in ["remove_agent", "the registrar", "--administrator-key FILE"] {
            assert!(said.contains(part), "{said}");
        }
        assert!(!said.contains("  "), "{said}");
    }
}
