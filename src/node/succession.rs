//! Ends a node as soon as it reaches a node that a restore has put in its cluster's place (ADR 80).

use std::path::Path;
use std::sync::Arc;
use std::{fs, io};

use aegis_answers::RemedyCommand;
use aegis_crypto::succession::{Succession, authority_key};
use aegis_peers::{Endpoint, NodeId, SuccessionExchange};
use aegis_storage::Store;
use anyhow::{Context as _, Result, anyhow};
use tokio::sync::watch;
use tokio::task::spawn_blocking;

/// The file in a restored data folder that has the restore's statement.
pub const OWN_FILE: &str = "succession";
/// The file in an ended data folder that says who has ended it.
const ENDED_FILE: &str = "ended";

pub(crate) struct Successions {
    store: Store,
    own: Option<String>,
    /// Says who has ended this node's incarnation.
    ending: watch::Sender<Option<String>>,
}

impl Successions {
    pub(crate) fn open(store: &Store) -> Result<Arc<Self>> {
        let own = store.read_file(OWN_FILE).context("cannot read the statement of the last restore")?;
        let own = own.map(|bytes| String::from_utf8_lossy(&bytes).into_owned());
        Ok(Arc::new(Self { store: store.clone(), own, ending: watch::Sender::default() }))
    }

    /// Completes when a restore has ended this node's incarnation. The process must then exit with the error.
    pub(crate) async fn ended(&self) -> anyhow::Error {
        let mut ending = self.ending.subscribe();
        let ending = ending.wait_for(Option::is_some).await.ok().and_then(|it| it.clone()).unwrap_or_default();
        let (store, error) = (self.store.clone(), ended_error(&ending, self.store.identity().node_id));
        match spawn_blocking(move || store.replace_file(ENDED_FILE, ending.as_bytes()))
            .await
            .map_err(io::Error::from)
            .flatten()
        {
            Ok(()) => error,
            Err(unsaved) => error.context(format!("cannot record the end of this node ({unsaved})")),
        }
    }
}

impl SuccessionExchange for Successions {
    fn own(&self) -> Option<&str> {
        self.own.as_deref()
    }

    fn receive(&self, from: NodeId, statement: &str, endpoint: &Endpoint) {
        let identity = self.store.identity();
        let statement = Succession::parse(statement);
        if let Some(new) =
            statement.filter(|it| it.ends(&identity.cluster_id, identity.incarnation, &authority_keys(endpoint)))
        {
            let (old, new) = (identity.incarnation, new.incarnation);
            self.ending.send_replace(Some(format!("node {from} belongs to incarnation {new}, and this node to {old}")));
        }
    }
}

pub(crate) fn authority_keys(endpoint: &Endpoint) -> Vec<String> {
    endpoint.authority_keys().iter().map(|der| authority_key(der)).collect()
}

/// Fails if the node with this data folder has learned that a restore has ended its incarnation.
pub(crate) fn check_not_ended(dir: &Path, node: u64) -> Result<()> {
    match fs::read(dir.join(ENDED_FILE)) {
        Ok(ending) => Err(ended_error(&String::from_utf8_lossy(&ending), node)),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        Err(error) => Err(error).with_context(|| format!("cannot read {}", dir.display())),
    }
}

fn ended_error(ending: &str, id: u64) -> anyhow::Error {
    anyhow!(
        "a restore has replaced this node's cluster: {ending}. Keep this node off, and take it out of the endpoints of all clients. \
         Its data is unchanged. To return to that data, stop the restored cluster, and run {}",
        RemedyCommand::RestoreSurvivor { id }
    )
}
