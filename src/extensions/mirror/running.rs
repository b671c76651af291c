//! Puts a mirror together, and runs it.

use std::sync::Arc;
use std::time::Instant;

use aegis_crypto::SecretKey;
use aegis_crypto::note::{NameError, NoteKey};
use aegis_verify::{EpochError, Epochs};
use tokio::runtime::Handle;
use tokio::sync::watch;
use tokio::task::{JoinError, JoinHandle};
use tokio_util::sync::CancellationToken;

use crate::gossip::{self, GossipError, GossipSettings, MirrorUrl};
use crate::handle::MirrorHandle;
use crate::settings::MirrorSettings;
use crate::state::{BundleDownloads, CopyState, LostClosings};
use crate::store::disk::MirrorFileError;
use crate::store::folder::{MirrorFolder, MirrorFolderError};
use crate::sync::error::SyncError;
use crate::sync::follower::{Follower, NetworkWaiter};

/// A mirror cannot start or go on.
#[derive(Debug, thiserror::Error)]
pub enum MirrorError {
    #[error(
        "a mirror copies certified decisions, and needs the first committee; if administrators have appointed it, \
         add --accept-founding"
    )]
    Committee(#[source] EpochError),
    #[error("the public URL cannot be the name of a cosigner")]
    Name(#[source] NameError),
    #[error(transparent)]
    Folder(#[from] MirrorFolderError),
    #[error(transparent)]
    File(#[from] MirrorFileError),
    #[error(transparent)]
    Gossip(#[from] GossipError),
    #[error(transparent)]
    Sync(#[from] SyncError),
    #[error("a task of the mirror has failed")]
    Task(#[from] JoinError),
}

/// A mirror with its folder open. It gossips already, but does not sync yet.
pub struct Mirror {
    follower: Follower,
    handle: MirrorHandle,
    gossiping: JoinHandle<Result<(), GossipError>>,
}

impl Mirror {
    /// Opens or creates the copy. Call it in a Tokio runtime. The mirror ends when `stop` is cancelled, and cancels it
    /// when it ends by itself.
    /// Fails if the cluster has no committee, or the folder cannot be used.
    pub fn open(
        settings: MirrorSettings,
        gossip: GossipSettings,
        stop: CancellationToken,
    ) -> Result<Self, MirrorError> {
        let first = Epochs::of(&settings.genesis, settings.foundings.clone()).map_err(MirrorError::Committee)?;
        let (folder, followed) = MirrorFolder::open(&settings.dir, first.cluster())?;
        let former = folder.incarnations()?.into_iter().filter(|it| *it != followed);
        let mut former = former.map(|number| folder.incarnation(number, &first)).collect::<Result<Vec<_>, _>>()?;
        former.retain(|copy| !copy.is_empty());
        let state = CopyState {
            current: folder.incarnation(followed, &first)?,
            former,
            lost: LostClosings::default(),
            failure: None,
            progress: None,
            downloads: BundleDownloads::default(),
        };
        let (key, public_url) = (folder.key()?, gossip.public_url.clone());
        let name = cosigner(public_url.as_ref(), &key).map_err(MirrorError::Name)?;
        let (gossip, gossiping) = gossip::start(&settings.dir, gossip, first.clone(), stop.clone())?;
        let (published, states) = watch::channel(Arc::new(state.clone()));
        let handle = MirrorHandle {
            settings: Arc::new(settings),
            state: states,
            gossip,
            forgotten: folder.forgotten(),
            vkey: name.vkey().into(),
        };
        let runtime = Handle::current();
        let mut follower = Follower {
            settings: Arc::clone(&handle.settings),
            first,
            verifier: aegis_verify::BundleVerifier::new(
                handle.settings.genesis.clone(),
                handle.settings.foundings.clone(),
            ),
            folder,
            cosigner: (name, key),
            gossip: handle.gossip.clone(),
            public_url,
            network: NetworkWaiter { runtime, stop },
            state,
            published,
            reread_at: Instant::now(),
            growth: None,
            is_patient: false,
        };
        follower.plan_rereading();
        follower.rename_cosignature()?;
        follower.find_lost()?;
        follower.publish_histories();
        Ok(Self { follower, handle, gossiping })
    }

    pub fn handle(&self) -> MirrorHandle {
        self.handle.clone()
    }

    #[cfg(test)]
    pub(crate) fn into_follower(self) -> Follower {
        self.follower
    }

    /// Syncs once, and compares the result with the neighbours.
    /// Fails if the sync has failed or was stopped.
    pub async fn sync_once(self) -> Result<(), MirrorError> {
        self.run(|follower| {
            let synced = follower.sync();
            follower.exchange_with_neighbours().and(synced)
        })
        .await
    }

    /// Keeps the copy up to date until the mirror is stopped.
    /// Fails if the disk has failed, or nothing can ever be copied from the source.
    pub async fn follow(mut self) -> Result<(), MirrorError> {
        self.follower.is_patient = true;
        match self.run(Follower::follow).await {
            Err(MirrorError::Sync(SyncError::Stopped)) => Ok(()),
            ended => ended,
        }
    }

    async fn run(self, work: fn(&mut Follower) -> Result<(), SyncError>) -> Result<(), MirrorError> {
        let mut follower = self.follower;
        let stop = follower.network.stop.clone();
        let _stop_if_dropped = stop.clone().drop_guard();
        let following = tokio::task::spawn_blocking(move || {
            let _stop_at_end = follower.network.stop.clone().drop_guard();
            follower.exchange_with_neighbours()?;
            work(&mut follower)
        });
        let gossiped = self.gossiping.await;
        stop.cancel();
        let followed = following.await;
        gossiped??;
        Ok(followed??)
    }
}

/// A cosigner's name is a URL without its scheme. A mirror without an address is named after its key.
fn cosigner(public_url: Option<&MirrorUrl>, key: &SecretKey) -> Result<NoteKey, NameError> {
    let address = public_url.and_then(|url| url.as_str().split_once("://"));
    let name = match address {
        Some((_, address)) => address.to_owned(),
        None => format!("aegis/mirror/{}", key.public().kid()),
    };
    NoteKey::cosigner(name, key.public())
}
