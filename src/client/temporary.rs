//! Temporary agents, which vote only while one command runs: the voters of an election file, or of a measurement.
//!
//! They are guests of the first one, so no other proposal asks them or waits for them, even if the command is killed
//! before it can remove them. Their keys are never stored.

use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::Relaxed;

use aegis_crypto::SecretKey;
use aegis_crypto::claims::AgentType;
use aegis_ledger::{ACT_LIST_MAX, AgentId, BATCH_MAX, Genesis, Level, Principal, ProposalNo, Step};
use futures::stream::{self, StreamExt as _, TryStreamExt as _};
use serde_json::Value;
use uuid::Uuid;

use crate::error::ClientError;
use crate::nodes::Client;
use crate::reporter::Reporter;
use crate::signing::commands::{CommandSigner, SigningRules};
use crate::signing::registering::Registrar;
use crate::signing::statements::{NewAgent, Signer};

/// The first cluster level that supports guests.
pub const LEVEL_OF_GUESTS: Level = Level::Two;
/// The message for a user who interrupts the removal of the agents.
pub const STILL_REGISTERED: &str = "interrupted: some of the temporary voters stay registered. They are guests, who vote \
     on nothing else; `aegis agent remove ID --guests` removes them.";
/// How many requests are sent at the same time.
const IN_FLIGHT: usize = 64;

/// An agent whose key exists only while the command runs.
pub struct TemporaryAgent {
    pub id: AgentId,
    pub key: SecretKey,
}

impl TemporaryAgent {
    pub const fn signer(&self) -> Signer<'_> {
        Signer { id: &self.id, key: &self.key }
    }
}

/// The agents of one command. The first is the host of the others, and the author of their proposals.
pub struct TemporaryAgents<'c> {
    client: &'c Client,
    genesis: Genesis,
    rules: SigningRules,
    all: Vec<TemporaryAgent>,
    /// The number of agents whose registration was sent.
    sent: AtomicUsize,
}

impl<'c> TemporaryAgents<'c> {
    /// Makes keys and ids, like `bench-1f00a2b3` and `bench-1f00a2b3:1`. Nobody is registered yet.
    pub async fn new(client: &'c Client, prefix: &str, count: u64) -> Result<Self, ClientError> {
        let run = Uuid::new_v4().simple().to_string();
        let host = format!("{prefix}-{}", &run[..8]);
        let agents = (0..count).map(|number| {
            let id = match number {
                0 => host.clone(),
                number => format!("{host}:{number}"),
            };
            let id = id.parse().expect("it is plain ASCII and short");
            let key = SecretKey::generate();
            key.map(|key| TemporaryAgent { id, key }).map_err(ClientError::NewKey)
        });
        let genesis = client.genesis().await?;
        Ok(Self {
            client,
            rules: client.signing_rules().await?,
            sent: AtomicUsize::new(0),
            genesis,
            all: agents.collect::<Result<_, ClientError>>()?,
        })
    }

    pub fn all(&self) -> &[TemporaryAgent] {
        &self.all
    }

    pub fn host(&self) -> Result<&TemporaryAgent, ClientError> {
        self.all.first().ok_or(ClientError::NoVoters)
    }

    pub const fn genesis(&self) -> &Genesis {
        &self.genesis
    }

    /// Registers all of the agents as guests.
    pub async fn register(
        &self,
        reporter: &mut dyn Reporter,
        registrar: &Registrar<'_>,
        agent_type: AgentType,
    ) -> Result<(), ClientError> {
        self.register_with(reporter, registrar, agent_type, 0).await
    }

    /// Registers all of the agents with this voting weight.
    pub async fn register_with(
        &self,
        reporter: &mut dyn Reporter,
        registrar: &Registrar<'_>,
        agent_type: AgentType,
        weight: u32,
    ) -> Result<(), ClientError> {
        let agent = |agent: &TemporaryAgent| NewAgent {
            id: agent.id.clone(),
            name: format!("Voter {}", agent.id),
            agent_type,
            weight,
        };
        let mut progress = reporter.begin("voters registered", count(&self.all));
        let mut sent = 0;
        for batch in self.all.chunks(BATCH_MAX) {
            let agents: Vec<_> = batch.iter().map(|one| (agent(one), &one.key)).collect();
            sent += batch.len();
            self.sent.store(sent, Relaxed);
            registrar.register(&agents).await?;
            progress(count(&self.all[..sent]))?;
        }
        Ok(())
    }

    /// Submits a proposal in the host's name.
    pub async fn propose(&self, document: &Value) -> Result<ProposalNo, ClientError> {
        let (document, host) = (document.to_string(), self.host()?.signer());
        Ok(*self.client.submit_signed(&document, host).await?.proposal_id)
    }

    /// Takes a step of a proposal's lifecycle, such as cancelling it, in the host's name.
    pub async fn step(&self, proposal: ProposalNo, step: Step) -> Result<(), ClientError> {
        let signer = self.signer(self.host()?);
        self.client.step(proposal, step, signer.as_ref()).await?;
        Ok(())
    }

    /// An agent signs its commands only if the cluster has a committee. Otherwise the token is enough.
    fn signer<'a>(&self, agent: &'a TemporaryAgent) -> Option<CommandSigner<'a>> {
        let by = Principal::Agent(agent.id.clone());
        self.rules.has_committee.then(|| self.rules.signer(by, &agent.key))
    }

    /// Cancels a proposal. Returns false if it has ended before.
    pub async fn cancel(&self, proposal: ProposalNo) -> Result<bool, ClientError> {
        match self.step(proposal, Step::Cancel).await {
            Ok(()) => Ok(true),
            Err(failure) if failure.refusal() == Some("illegal_transition") => Ok(false),
            Err(failure) => Err(failure),
        }
    }

    /// Removes all of the agents. The host comes first, so that the ledger can delete its guests meanwhile.
    pub async fn remove(&self, reporter: &mut dyn Reporter, registrar: &Registrar<'_>) -> Result<(), ClientError> {
        let agents = &self.all[..self.sent.load(Relaxed)];
        let signer = self.rules.signer(Principal::Registrar, &registrar.key);
        let mut progress = reporter.begin("voters removed", count(agents));
        let mut removed = 0;
        for batch in agents.chunks(ACT_LIST_MAX) {
            let ids = Vec::from_iter(batch.iter().map(|agent| agent.id.clone()));
            if !self.client.remove_together(&ids, Some(&signer)).await? {
                self.remove_each(batch).await?;
            }
            removed += count(batch);
            progress(removed)?;
        }
        Ok(())
    }

    /// Each agent signs its own removal, so that none has to wait for another.
    async fn remove_each(&self, agents: &[TemporaryAgent]) -> Result<(), ClientError> {
        let removals = agents.iter().map(|agent| async move {
            let signer = self.signer(agent);
            match self.client.remove_agent(&agent.id, signer.as_ref()).await {
                Err(error) if !matches!(error.refusal(), Some("unknown_agent" | "agent_removed")) => Err(error),
                _ => Ok(()),
            }
        });
        stream::iter(removals).buffer_unordered(IN_FLIGHT).try_collect().await
    }
}

fn count<T>(items: &[T]) -> u64 {
    u64::try_from(items.len()).unwrap_or(u64::MAX)
}

/// The level that the cluster is at.
pub async fn level(client: &Client) -> Result<u32, ClientError> {
    let status = client.status().await?.value;
    Ok(status.level()?.number)
}
