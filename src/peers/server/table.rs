//! The requests in progress of each peer, and their limits.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use aegis_locks::Mutex;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio_util::sync::CancellationToken;

use crate::limits::server_share;
use crate::{Lane, NodeId, PeerMethod, PeerRefusal, RefusalCode, TransportLimits};

/// All peers that have connected since the server started. There are only a few, because each of them needs a
/// certificate of the cluster's authority. No peer is removed, so a peer cannot get a larger share by connecting again.
pub(super) struct PeerTable {
    limits: TransportLimits,
    peers: Mutex<BTreeMap<NodeId, Arc<PeerEntry>>>,
}

/// A peer's share of this server.
pub(super) struct PeerEntry {
    limits: TransportLimits,
    control: PeerQuota,
    bulk: PeerQuota,
    /// The connections, oldest first.
    connections: Mutex<VecDeque<CancellationToken>>,
}

/// The limits of a peer on one lane.
struct PeerQuota {
    calls: Arc<Semaphore>,
    call_bytes: Arc<Semaphore>,
    streams: Arc<Semaphore>,
}

impl PeerTable {
    pub(super) fn new(limits: TransportLimits) -> Self {
        Self { limits, peers: Mutex::default() }
    }

    pub(super) fn peer(&self, node: NodeId) -> Arc<PeerEntry> {
        let mut peers = self.peers.lock();
        let entry = peers.entry(node);
        Arc::clone(entry.or_insert_with(|| Arc::new(PeerEntry::new(self.limits))))
    }
}

impl PeerEntry {
    fn new(limits: TransportLimits) -> Self {
        Self { limits, control: PeerQuota::new(&limits), bulk: PeerQuota::new(&limits), connections: Mutex::default() }
    }

    /// Adds a connection. If the peer then has too many, its oldest connection is closed.
    pub(super) fn enter(self: &Arc<Self>) -> ConnectionSlot {
        let superseded = CancellationToken::new();
        let mut connections = self.connections.lock();
        connections.push_back(superseded.clone());
        if connections.len() > self.limits.connections_per_peer_max
            && let Some(oldest) = connections.pop_front()
        {
            oldest.cancel();
        }
        ConnectionSlot { peer: Arc::clone(self), superseded }
    }

    /// Admits a call of `method` whose request has `bytes` bytes, if the limits allow it.
    pub(super) fn admit_call(
        &self,
        method: PeerMethod,
        bytes: usize,
    ) -> Result<(OwnedSemaphorePermit, OwnedSemaphorePermit), PeerRefusal> {
        let (quota, limits) = (self.quota(method.lane()), &self.limits);
        let (calls, call_bytes) = (limits.calls_in_flight_max, limits.call_bytes_in_flight_max);
        let bytes = limits.call_bytes(method, bytes);
        let call = try_take(&quota.calls, 1).ok_or_else(|| overloaded("calls_in_flight_max", calls))?;
        let room =
            try_take(&quota.call_bytes, bytes).ok_or_else(|| overloaded("call_bytes_in_flight_max", call_bytes))?;
        Ok((call, room))
    }

    /// Admits a stream, if the limits allow it.
    pub(super) fn admit_stream(&self, lane: Lane) -> Result<OwnedSemaphorePermit, PeerRefusal> {
        let streams = self.limits.streams_open_max;
        try_take(&self.quota(lane).streams, 1).ok_or_else(|| overloaded("streams_open_max", streams))
    }

    fn quota(&self, lane: Lane) -> &PeerQuota {
        match lane {
            Lane::Control => &self.control,
            Lane::Bulk => &self.bulk,
        }
    }
}

impl PeerQuota {
    fn new(limits: &TransportLimits) -> Self {
        let semaphore = |bound: u32| Arc::new(Semaphore::new(server_share(bound)));
        Self {
            calls: semaphore(limits.calls_in_flight_max),
            call_bytes: semaphore(limits.call_bytes_in_flight_max),
            streams: semaphore(limits.streams_open_max),
        }
    }
}

/// A connection's position among the connections of its peer. Dropping this value removes the connection from the list.
pub(super) struct ConnectionSlot {
    peer: Arc<PeerEntry>,
    /// Cancelled when the peer opens a newer connection and has too many.
    pub(super) superseded: CancellationToken,
}

impl Drop for ConnectionSlot {
    fn drop(&mut self) {
        // Cancelling has no other effect here, because nobody waits for the token any more. A cancelled token also
        // marks the connection in the list as closed.
        self.superseded.cancel();
        self.peer.connections.lock().retain(|place| !place.is_cancelled());
    }
}

fn try_take(semaphore: &Arc<Semaphore>, count: u32) -> Option<OwnedSemaphorePermit> {
    Arc::clone(semaphore).try_acquire_many_owned(count).ok()
}

fn overloaded(bound: &str, limit: u32) -> PeerRefusal {
    PeerRefusal::new(RefusalCode::Overloaded, format_args!("the limit {bound} of {limit} is reached"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn table(limits: TransportLimits) -> (PeerTable, NodeId) {
        (PeerTable::new(limits), NodeId::new(2).unwrap())
    }

    #[test]
    fn a_connection_above_the_limit_closes_the_oldest() {
        let (table, node) = table(TransportLimits { connections_per_peer_max: 2, ..TransportLimits::default() });
        let peer = table.peer(node);
        let (first, second) = (peer.enter(), peer.enter());
        assert!(!first.superseded.is_cancelled());
        let third = table.peer(node).enter();
        assert!(first.superseded.is_cancelled());
        assert!(!second.superseded.is_cancelled() && !third.superseded.is_cancelled());

        drop(second);
        let _fourth = peer.enter();
        assert!(!third.superseded.is_cancelled());
    }

    #[test]
    fn reconnecting_does_not_raise_the_limits_of_a_peer() {
        const CONTROL: PeerMethod = PeerMethod::call("/control", Lane::Control, 100, 1);
        const BULK: PeerMethod = PeerMethod::call("/bulk", Lane::Bulk, 100, 1);
        // The server allows twice this.
        let (table, node) = table(TransportLimits {
            calls_in_flight_max: 1,
            call_bytes_in_flight_max: 5,
            streams_open_max: 1,
            ..TransportLimits::default()
        });
        let code = |refusal: PeerRefusal| refusal.code();
        let call = |bytes| table.peer(node).admit_call(CONTROL, bytes);
        let first = call(7).unwrap();
        assert!(table.peer(node).admit_call(BULK, 9).is_ok());
        let second = call(4).unwrap();
        assert_eq!(call(0).map_err(code).unwrap_err(), RefusalCode::Overloaded);
        drop(second);
        let second = call(0).unwrap();
        drop((first, second));

        let streams = [(); 2].map(|()| table.peer(node).admit_stream(Lane::Bulk).unwrap());
        assert!(table.peer(node).admit_stream(Lane::Bulk).is_err());
        drop(streams);
        assert!(table.peer(node).admit_stream(Lane::Bulk).is_ok());
    }

    #[test]
    fn the_bytes_of_all_calls_share_one_limit() {
        const METHOD: PeerMethod = PeerMethod::call("/m", Lane::Control, 100, 2);
        let (table, node) = table(TransportLimits { call_bytes_in_flight_max: 6, ..TransportLimits::default() });
        let call = |bytes| table.peer(node).admit_call(METHOD, bytes);
        let _first = call(3).unwrap();
        let _second = call(2).unwrap();
        assert_eq!(call(2).map_err(|refusal| refusal.code()).unwrap_err(), RefusalCode::Overloaded);
        assert!(call(1).is_ok());
    }
}
