//! Logs the rejection of a peer as a warning only once, no matter how often the peer connects again.

use std::collections::BTreeMap;
use std::fmt;
use std::net::{IpAddr, SocketAddr};

use aegis_locks::Mutex;
use tracing::{debug, warn};

use crate::{FailureKind, NodeId};

/// The maximum number of remembered sources. Above this number, all sources are forgotten, so unknown addresses cannot
/// fill the memory. Their next rejections are then logged as warnings again.
const SOURCES_MAX: usize = 1024;

/// The source of a rejected connection: the node, if a certificate proves it, or else the address.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum RejectionSource {
    Node(NodeId),
    Address(IpAddr),
}

/// The rejections that were logged.
#[derive(Default)]
pub(super) struct Rejections {
    logged: Mutex<BTreeMap<RejectionSource, FailureKind>>,
}

impl Rejections {
    /// Logs a rejection. It is a warning if the source is new or the reason has changed, and a debug message if not.
    pub(super) fn report(
        &self,
        node: Option<NodeId>,
        address: SocketAddr,
        kind: FailureKind,
        reason: &dyn fmt::Display,
    ) {
        let source = node.map_or(RejectionSource::Address(address.ip()), RejectionSource::Node);
        let peer = node.map(u64::from);
        if self.is_new(source, kind) {
            warn!(peer, %address, kind = kind.as_str(), %reason, "peer rejected");
        } else {
            debug!(peer, %address, kind = kind.as_str(), %reason, "peer rejected again");
        }
    }

    /// Forgets a peer that was accepted, so its next rejection is logged as a warning.
    pub(super) fn forget(&self, node: NodeId) {
        self.logged.lock().remove(&RejectionSource::Node(node));
    }

    fn is_new(&self, source: RejectionSource, kind: FailureKind) -> bool {
        let mut logged = self.logged.lock();
        if logged.len() >= SOURCES_MAX && !logged.contains_key(&source) {
            logged.clear();
        }
        logged.insert(source, kind) != Some(kind)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn repeated_rejections_are_not_new() {
        let rejections = Rejections::default();
        let node = NodeId::new(3).unwrap();
        let source = RejectionSource::Node(node);
        assert!(rejections.is_new(source, FailureKind::NotAdmitted));
        assert!(!rejections.is_new(source, FailureKind::NotAdmitted));
        assert!(rejections.is_new(source, FailureKind::Store));
        rejections.forget(node);
        assert!(rejections.is_new(source, FailureKind::Store));
    }

    #[test]
    fn the_number_of_remembered_sources_is_limited() {
        let rejections = Rejections::default();
        for number in 0..u32::try_from(SOURCES_MAX).unwrap() * 3 {
            let source = RejectionSource::Address(IpAddr::V4(number.into()));
            assert!(rejections.is_new(source, FailureKind::Handshake));
            assert!(rejections.logged.lock().len() <= SOURCES_MAX);
        }
    }
}
