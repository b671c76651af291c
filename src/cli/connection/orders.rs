//! The signer of commands. In a cluster with a committee, some commands must be signed.

use std::env;
use std::path::{Path, PathBuf};

use aegis_client::CommandKeys;
use aegis_ledger::AgentId;
use aegis_offline::folder::ADMINISTRATOR_KEY;
use clap::Args;

/// The environment variable with the file of the registrar's key.
pub(crate) const REGISTRAR_KEY: &str = "AEGIS_REGISTRAR_KEY";

/// Who signs a command, if the cluster has a committee.
#[derive(Debug, Default, Args)]
pub(crate) struct OrderSigner {
    /// Sign as this agent
    #[arg(long, global = true, value_name = "ID", env = "AEGIS_AGENT", requires = "key")]
    agent: Option<AgentId>,
    /// The agent's private key (PKCS#8 PEM, mode 0600)
    #[arg(long, global = true, value_name = "FILE", env = "AEGIS_KEY_FILE", requires = "agent")]
    key: Option<PathBuf>,
    /// Sign as the registrar, with this private key
    #[arg(long, global = true, value_name = "FILE", conflicts_with = "administrator_key")]
    registrar_key: Option<PathBuf>,
    /// Sign as an administrator, with this private key; by default administrator.pem beside the token file
    #[arg(long, global = true, value_name = "FILE")]
    administrator_key: Option<PathBuf>,
}

impl OrderSigner {
    /// Signs as this agent, or as an administrator if no agent is given.
    pub(crate) fn of(agent: Option<AgentId>, key: Option<PathBuf>) -> Self {
        Self { agent, key, ..Self::default() }
    }

    /// The agent that signs, if one was given.
    pub(crate) const fn agent(&self) -> Option<&AgentId> {
        self.agent.as_ref()
    }

    /// The file of the registrar's key, if it was given.
    pub(crate) fn registrar_key(&self) -> Option<&Path> {
        self.registrar_key.as_deref()
    }

    /// Returns the keys that the options and the environment name. An administrator's key may be in the same folder as
    /// `token_file`.
    pub(crate) fn keys(&self, token_file: Option<&Path>) -> CommandKeys {
        CommandKeys {
            agent: self.agent.clone(),
            key: self.key.clone(),
            is_agent_default: env::var_os("AEGIS_AGENT").is_some(),
            registrar_key: self.registrar_key.clone(),
            default_registrar_key: env::var_os(REGISTRAR_KEY).map(PathBuf::from),
            administrator_key: self.administrator_key.clone(),
            default_administrator_key: token_file.and_then(Path::parent).map(|folder| folder.join(ADMINISTRATOR_KEY)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_administrators_key_is_looked_for_beside_the_token() {
        let found = |token| OrderSigner::default().keys(token).default_administrator_key;
        assert_eq!(found(None), None);
        assert_eq!(found(Some(Path::new("operator/admin.token"))), Some("operator/administrator.pem".into()));
    }
}
