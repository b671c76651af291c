//! The registrar of a trial cluster, with which newcomers join in a browser on this machine.

use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;

use aegis_client::Client;
use aegis_crypto::Digest;
use aegis_crypto::claims::AgentType;
use aegis_ledger::AgentId;
use tokio::net::TcpListener;
use tokio::sync::Mutex;

use super::desk::{ClusterFacts, RegisteredKeys, RegistrarState};
use super::invitation::Invitation;
use super::queue::JoinQueue;
use super::serve::serve;
use crate::connection::folder::ClusterFolder;
use crate::connection::orders::OrderSigner;
use crate::terminal::failure::Failure;
use crate::terminal::secret;

/// The validity of the link of a trial cluster.
const INVITED_FOR: Duration = Duration::from_secs(30 * 86_400);

/// A registrar that is ready to serve.
pub(crate) struct TrialRegistrar {
    state: Arc<RegistrarState>,
    listener: TcpListener,
}

impl TrialRegistrar {
    /// Listens on this port, or on any other if it is taken. `endpoint` is the node that serves the pages.
    pub(crate) async fn new(
        client: Client,
        endpoint: &str,
        folder: &ClusterFolder,
        port: u16,
        newcomer: &AgentId,
    ) -> Result<Self, Failure> {
        let at = |port| SocketAddr::from((Ipv4Addr::LOCALHOST, port));
        let listener = match TcpListener::bind(at(port)).await {
            Ok(listener) => listener,
            Err(_) => TcpListener::bind(at(0))
                .await
                .map_err(Failure::context("the registrar cannot listen"))?,
        };
        let public_url = format!("http://{}", listener.local_addr()?);
        let genesis = client.get("/genesis").await?.body;
        let queue = JoinQueue::open(&folder.dir().join("registrar"))?;
        queue.note_address(&public_url)?;
        let state = RegistrarState {
            cluster_id: Digest::of(&genesis),
            space: None,
            cluster: ClusterFacts {
                endpoint: Some(endpoint.to_owned()),
                authority: None,
                genesis: Some(
                    String::from_utf8(genesis.into())
                        .map_err(Failure::context("the genesis document"))?,
                ),
            },
            client,
            key: secret::read_key(&folder.registrar_key()).map_err(Failure::failed)?,
            orderer: OrderSigner::registrar(folder.registrar_key()),
            newcomer: Some(OrderSigner::of(
                Some(newcomer.clone()),
                Some(folder.newcomer_key()),
            )),
            token_file: Some(folder.admin_token()),
            public_url,
            logins: None,
            queue,
            adding: Mutex::default(),
        };
        Ok(Self {
            state: Arc::new(state),
            listener,
        })
    }

    /// Returns a link with which somebody takes part as this registered agent, with a key of their own.
    pub(crate) async fn link(&self, agent: &AgentId, name: &str) -> Result<String, Failure> {
        let registered = self.state.registered(agent).await?;
        let invitation = Invitation {
            aud: self.state.cluster_id,
            agent_id: agent.clone(),
            name: name.to_owned(),
            r#type: AgentType::Human,
            exp: Invitation::until(INVITED_FOR),
            kid: None,
            keys: registered.as_ref().map(RegisteredKeys::keys),
        };
        let page = self.state.join_page().unwrap_or_default();
        Ok(format!("{page}#{}", invitation.sign(&self.state.key)))
    }

    /// Serves until `stop` ends.
    pub(crate) async fn serve(self, stop: impl Future<Output = ()>) {
        serve(self.state, self.listener, stop).await;
    }
}
