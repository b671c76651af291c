//! Finds the socket addresses of a peer. A name server may be slow for all nodes at once, so no look-up is given up, and
//! the last addresses stay in use meanwhile.

use std::io;
use std::net::{SocketAddr, ToSocketAddrs as _};
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::timeout;

use super::{LinkError, PeerAddress};

/// If a look-up takes longer than this, the node dials the addresses from the previous one.
const FRESH_WITHIN: Duration = Duration::from_millis(50);

/// The address of a peer. Its clones share their look-ups.
#[derive(Clone)]
pub(super) struct Destination {
    pub(super) address: PeerAddress,
    lookups: watch::Sender<Lookups>,
}

#[derive(Default)]
struct Lookups {
    is_running: bool,
    /// The result of the last look-up that has worked.
    found: Vec<SocketAddr>,
    /// The error of the last look-up that has ended.
    error: Option<Arc<io::Error>>,
}

impl Destination {
    pub(super) fn new(address: PeerAddress) -> Self {
        Self { address, lookups: watch::Sender::default() }
    }

    /// The addresses that are known without a look-up.
    pub(super) fn known(&self) -> Vec<SocketAddr> {
        self.address.as_str().parse().map_or_else(|_| self.lookups.borrow().found.clone(), |address| vec![address])
    }

    /// Looks the name up, and returns the addresses that are known after at most `limit`.
    pub(super) async fn resolve(&self, limit: Duration) -> Vec<SocketAddr> {
        if self.address.as_str().parse::<SocketAddr>().is_err() {
            let mut lookups = self.lookups.subscribe();
            let limit = if lookups.borrow().found.is_empty() { limit } else { FRESH_WITHIN };
            self.look_up();
            drop(timeout(limit, lookups.wait_for(|lookups| !lookups.is_running)).await);
        }
        self.known()
    }

    /// Returns the failure of the look-ups, unless the last one has worked.
    pub(super) fn failure(&self) -> Option<LinkError> {
        let lookups = self.lookups.borrow();
        let is_late = lookups.is_running && lookups.found.is_empty();
        let late = || Arc::new(io::Error::new(io::ErrorKind::TimedOut, "the look-up has not ended yet"));
        let source = lookups.error.clone().or_else(|| is_late.then(late))?;
        Some(LinkError::Resolve { address: self.address.to_string(), source })
    }

    /// A runtime would wait for the look-up when it stops, so this starts a thread.
    fn look_up(&self) {
        if !self.lookups.send_if_modified(|lookups| !std::mem::replace(&mut lookups.is_running, true)) {
            return;
        }
        let this = self.clone();
        let looking = move || this.record(this.address.as_str().to_socket_addrs().map(Vec::from_iter));
        if let Err(error) = thread::Builder::new().name("look-up".to_owned()).spawn(looking) {
            self.record(Err(error));
        }
    }

    fn record(&self, result: io::Result<Vec<SocketAddr>>) {
        self.lookups.send_modify(|lookups| match result {
            Ok(found) => *lookups = Lookups { found, ..Lookups::default() },
            Err(error) => (lookups.is_running, lookups.error) = (false, Some(Arc::new(error))),
        });
    }
}
