//! Measures how long a federation takes to decide, in a new cluster on this machine.
//!
//! The time runs from the parent's proposal to its certificate. It includes the relays as `aegis federation serve` runs
//! them, a request for each member's ballot, and the certificates and threshold signatures of all bodies.

use aegis_answers::signers;
use aegis_client::temporary::{TemporaryAgent, TemporaryAgents};
use aegis_client::{Client, ClientError, Registrar, Reporter, certificate};
use aegis_crypto::claims::AgentType;
use aegis_crypto::{Digest, SecretKey};
use aegis_files::secret;
use aegis_ledger::{AgentId, BallotSettings, BodyRegistration, Name, SignerKind};
use aegis_probes::ServiceHealth;
use aegis_relay::{Body, BodyRelay, register};
use futures::StreamExt as _;
use futures::future::try_join_all;
use futures::stream::select_all;
use serde::Serialize;
use tokio::time::Instant;

use super::opened::OpenedProposals;
use super::report::{MeasuredRun, ms};
use super::signatures::{allow_signers, create_signer, until, vote_for};
use super::{PATIENCE, PREFIX, us};
use crate::error::BenchError;
use crate::measurement::NewCluster;

#[derive(Serialize)]
pub struct FederationRun {
    bodies: u16,
    agents: u32,
    voted_us: u64,
    certified_us: u64,
}

impl MeasuredRun for FederationRun {
    const HEADING: &'static str = "\
| bodies | agents | proposal to the last member's ballot, ms | to the parent's certificate, ms |
| ---: | ---: | ---: | ---: |";

    fn row(&self) -> String {
        let (voted, certified) = (ms(self.voted_us), ms(self.certified_us));
        format!("| {} | {} | {voted} | {certified} |", self.bodies, self.agents)
    }
}

impl FederationRun {
    /// Measures `decisions` decisions of `bodies` bodies with `members` agents each.
    pub async fn measure(
        reporter: &mut dyn Reporter,
        cluster: &NewCluster,
        bodies: u16,
        members: u16,
        decisions: u16,
    ) -> Result<Vec<Self>, BenchError> {
        let client = allow_signers(cluster).await?;
        let count = u32::from(bodies) * u32::from(members);
        let agents = TemporaryAgents::new(&client, PREFIX, u64::from(count) + 1).await?;
        let registrar = Registrar::new(&client, &cluster.registrar_key).await?;
        agents.register_with(reporter, &registrar, AgentType::Llm, 1).await?;
        let key = secret::read_key(&cluster.registrar_key).map_err(ClientError::Secret)?;
        let federation = Federation { client: &client, relay: agents.host()?, cluster: registrar.cluster_id };
        let groups: Vec<_> = agents.all()[1..].chunks(members.into()).collect();
        let (mut voters, mut relays) = (Vec::new(), Vec::new());
        for (members, number) in groups.iter().zip(1..) {
            let name: Name = format!("body-{number}").parse().map_err(ClientError::invalid)?;
            let voter = federation.add_body(&name, members, &key).await?;
            let relay = BodyRelay::new(
                &client,
                name,
                federation.relay.signer(),
                client.in_all_spaces(),
                voter.clone(),
                &ServiceHealth::default(),
                |error| error.to_string(),
            );
            relays.push(Box::pin(relay.run()));
            voters.push(voter);
        }
        reporter.report(&format!("{bodies} bodies have joined"))?;
        let deciding = async {
            let mut runs = Vec::new();
            for _ in 0..decisions {
                let (voted_us, certified_us) = federation.decide(&voters, &groups).await?;
                runs.push(Self { bodies, agents: count, voted_us, certified_us });
            }
            Ok(runs)
        };
        tokio::select! {
            runs = deciding => runs,
            _ = select_all(relays).count() => Err(BenchError::Unexpected("the relays have ended".to_owned())),
        }
    }
}

struct Federation<'f> {
    client: &'f Client,
    relay: &'f TemporaryAgent,
    cluster: Digest,
}

impl Federation<'_> {
    /// Creates a body that needs all of its members, and registers it. Returns its id in the parent.
    async fn add_body(
        &self,
        name: &Name,
        members: &[TemporaryAgent],
        registrar: &SecretKey,
    ) -> Result<AgentId, BenchError> {
        let client = self.client;
        let settings = BallotSettings { parent: self.cluster, relay: self.relay.id.clone(), secret: false };
        create_signer(client, name, SignerKind::Ballot(settings), members).await?;
        let body = Body::read(client, name, self.relay.signer()).await?;
        let registration = BodyRegistration {
            agent_id: name.as_str().parse().map_err(ClientError::invalid)?,
            r#type: AgentType::System,
            weight: 1,
        };
        let asked = body.ask_to_join(&registration).await?;
        vote_for(client, asked, members).await?;
        let proof = until("the body's registration", async || {
            Ok(client.read(&signers::SIGNATURE.of(asked)).await?.value.output)
        });
        register(client, &body, &registration, proof.await?, registrar).await?;
        Ok(registration.agent_id)
    }

    /// Returns the times until all members have voted, and until the parent's decision is certified, in microseconds.
    async fn decide(&self, voters: &[AgentId], groups: &[&[TemporaryAgent]]) -> Result<(u64, u64), BenchError> {
        let (client, began) = (self.client, Instant::now());
        let electorate = voters.iter().map(AgentId::as_str).collect();
        let opened = OpenedProposals::default();
        let parent = opened.open(client, "Measure".to_owned(), electorate, false).await?;
        let voting = groups.iter().map(async |members| {
            let local = until("the body's vote", async || {
                let open = client.open_votes(&members[0].id).await?;
                Ok(open.first().map(|open| *open.proposal.proposal_id))
            });
            vote_for(client, local.await?, members).await
        });
        try_join_all(voting).await?;
        let voted_us = us(began.elapsed());
        until("the end of the parent's vote", async || Ok(client.proposal(&parent).await?.value.state.outcome)).await?;
        certificate(client, &parent, PATIENCE).await?;
        Ok((voted_us, us(began.elapsed())))
    }
}
