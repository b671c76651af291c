//! The registrar of a trial cluster, with which newcomers join in a browser on this machine.

use std::net::SocketAddr;
use std::time::Duration;

use aegis_client::Client;
use aegis_crypto::Digest;
use aegis_files::secret;
use aegis_ledger::AgentId;
use aegis_offline::folder::ClusterFolder;
use aegis_probes::ServiceHealth;
use aegis_registrar::{ClusterFacts, JoinQueue, RegistrarServer};
use tokio::net::TcpListener;

use crate::terminal::console::note_for_operator;
use crate::terminal::failure::Failure;
use crate::tools::trial_agents::key_at;

/// The validity of the link of a trial cluster.
const INVITED_FOR: Duration = Duration::from_secs(30 * 86_400);

/// A registrar that is ready to serve.
pub(crate) struct TrialRegistrar {
    server: RegistrarServer,
    listener: TcpListener,
}

impl TrialRegistrar {
    /// Listens on this port, or on any other if it is taken. `endpoint` is the node that serves the pages.
    pub(crate) async fn new(
        client: Client,
        endpoint: &str,
        folder: &ClusterFolder,
        listen: SocketAddr,
        newcomer: &AgentId,
    ) -> Result<Self, Failure> {
        let listener = match TcpListener::bind(listen).await {
            Ok(listener) => listener,
            Err(_) => {
                TcpListener::bind((listen.ip(), 0)).await.map_err(Failure::context("the registrar cannot listen"))?
            }
        };
        let public_url = format!("http://127.0.0.1:{}", listener.local_addr().map_err(Failure::failed)?.port());
        let genesis = client.genesis_bytes().await?;
        let queue = JoinQueue::open(&folder.dir().join("registrar"))?;
        queue.note_address(&public_url)?;
        let cluster_id = Digest::of(&genesis);
        let genesis = String::from_utf8(genesis.into());
        let cluster = ClusterFacts {
            endpoint: Some(endpoint.to_owned()),
            authority: None,
            genesis: Some(genesis.map_err(Failure::context("the genesis document"))?),
        };
        let key = secret::read_key(&folder.registrar_key()).map_err(Failure::failed)?;
        let first_key = key_at(&folder.newcomer_key())?;
        let server = RegistrarServer::new(&client, key, queue, public_url, cluster_id, cluster);
        let server = server.with_newcomer(newcomer.clone(), first_key);
        Ok(Self { server, listener })
    }

    /// Returns a link with which somebody takes part as this agent, with a key of their own.
    pub(crate) async fn link(&self, agent: &AgentId, name: &str) -> Result<String, Failure> {
        Ok(self.server.browser_link(agent, name, INVITED_FOR).await?)
    }

    /// Serves until `stop` ends.
    pub(crate) async fn serve(self, stop: impl Future<Output = ()> + Send + 'static) {
        let Self { server, listener } = self;
        server.serve(listener, None, stop, &ServiceHealth::default(), note_for_operator).await;
    }
}
