//! Registers the agents with which users try out a cluster.

use std::path::{Path, PathBuf};

use aegis_client::{NewAgent, Registrar};
use aegis_crypto::SecretKey;
use aegis_crypto::claims::AgentType;
use aegis_files::secret;
use aegis_ledger::AgentId;

use crate::terminal::failure::Failure;

/// The number of agents that `aegis dev` and `aegis demo` leave to the user.
pub(crate) const TRIAL_AGENTS: u8 = 3;

/// An agent with which the user can try out a cluster.
#[derive(Clone)]
pub(crate) struct TrialAgent {
    pub(crate) id: AgentId,
    pub(crate) key_file: PathBuf,
}

/// Registers the agents for the user, and saves their keys in `folder`.
pub(crate) async fn register_trial_agents(
    registrar: &Registrar<'_>,
    folder: &Path,
    count: u8,
) -> Result<Vec<TrialAgent>, Failure> {
    let (mut guests, mut agents) = (Vec::new(), Vec::new());
    for number in 1..=count {
        let name = format!("demo-{number}");
        let id: AgentId = name.parse().expect("it is plain ASCII and short");
        let key_file = folder.join(format!("{name}.pem"));
        let agent =
            NewAgent { id: id.clone(), name: format!("Demo agent {number}"), agent_type: AgentType::Llm, weight: 1 };
        agents.push((agent, key_at(&key_file)?));
        guests.push(TrialAgent { id, key_file });
    }
    let agents: Vec<_> = agents.iter().map(|(agent, key)| (agent.clone(), key)).collect();
    registrar.register(&agents).await?;
    Ok(guests)
}

/// The person who first votes in a browser.
pub(crate) fn newcomer_id() -> AgentId {
    "demo-voter".parse().expect("it is plain ASCII and short")
}

/// Registers the person who will vote in a browser. The first key only signs the key that the browser adds.
pub(crate) async fn register_newcomer(registrar: &Registrar<'_>, key_file: &Path) -> Result<AgentId, Failure> {
    let id = newcomer_id();
    let agent = NewAgent { id: id.clone(), name: "Demo voter".to_owned(), agent_type: AgentType::Human, weight: 1 };
    registrar.register(&[(agent, &key_at(key_file)?)]).await?;
    Ok(id)
}

/// Reads a key file, or creates it if it does not exist.
pub(crate) fn key_at(file: &Path) -> Result<SecretKey, Failure> {
    if file.exists() {
        return secret::read_key(file).map_err(Failure::failed);
    }
    let key = SecretKey::generate().map_err(Failure::failed)?;
    secret::create(file, &key.to_pem()).map_err(Failure::failed)?;
    Ok(key)
}
