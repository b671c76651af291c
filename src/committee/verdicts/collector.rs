//! Holds the signatures of verdicts that other seats have sent. The ledger verifies them.

use std::collections::BTreeMap;

use aegis_ledger::{BATCH_MAX, HeadSignature, SpaceId};
use aegis_peers::NodeId;
use tokio::sync::watch;

/// The signatures in each node's last notice.
type SentSignatures = BTreeMap<NodeId, BTreeMap<Option<SpaceId>, HeadSignature>>;

#[derive(Clone, Default)]
pub(crate) struct SignatureCollector(watch::Sender<SentSignatures>);

impl SignatureCollector {
    /// Replaces what a node has sent before.
    pub(crate) fn add(&self, from: NodeId, signatures: Vec<HeadSignature>) {
        let by_space = signatures.into_iter().take(BATCH_MAX).map(|it| (it.space.clone(), it));
        self.0.send_modify(|sent| drop(sent.insert(from, by_space.collect())));
    }

    /// Completes when each of these signatures makes a quorum with those of other nodes.
    pub(super) async fn await_quorum(&self, own: &[HeadSignature], quorum: usize) {
        let has_quorum = |sent: &SentSignatures| own.iter().all(|own| 1 + of_same_head(sent, own).count() >= quorum);
        drop(self.0.subscribe().wait_for(has_quorum).await.expect("the collector is the sender"));
    }

    /// Adds the other nodes' signatures of the same heads.
    pub(super) fn complete(&self, own: Vec<HeadSignature>) -> Vec<HeadSignature> {
        let sent = self.0.borrow();
        let others = Vec::from_iter(own.iter().flat_map(|own| of_same_head(&sent, own)).cloned());
        [own, others].concat()
    }
}

fn of_same_head<'a>(sent: &'a SentSignatures, own: &'a HeadSignature) -> impl Iterator<Item = &'a HeadSignature> {
    sent.values().filter_map(|by_space| by_space.get(&own.space)).filter(|other| other.size == own.size)
}

#[cfg(test)]
mod tests {
    use aegis_crypto::{SeatNo, SecretKey};
    use aegis_ledger::SeatSignature;
    use futures::FutureExt as _;

    use super::*;

    const CLUB: Option<&str> = Some("0123456789abcdef");
    const SHOP: Option<&str> = Some("fedcba9876543210");

    fn signature(seat: u8, space: Option<&str>, size: u64) -> HeadSignature {
        let signature = SeatSignature::new(&SecretKey::from_seed(&[seat; 32]).sign(b"head"));
        HeadSignature { space: space.map(|it| it.parse().unwrap()), size, seat: SeatNo(seat), signature }
    }

    #[test]
    fn each_node_adds_one_signature_to_the_quorum_of_a_head() {
        let (collector, node) = (SignatureCollector::default(), |id| NodeId::new(id).unwrap());
        let own = vec![signature(0, None, 5), signature(0, CLUB, 2)];
        let has_quorum = || collector.await_quorum(&own, 3).now_or_never().is_some();

        collector.add(node(2), vec![signature(3, None, 5), signature(1, None, 5), signature(1, CLUB, 2)]);
        assert!(!has_quorum(), "one node has made a quorum");
        collector.add(node(3), vec![signature(2, None, 5), signature(2, CLUB, 1)]);
        assert!(!has_quorum(), "the signature of an earlier head has counted");
        collector.add(node(3), vec![signature(2, None, 5), signature(2, CLUB, 2), signature(2, SHOP, 1)]);
        assert!(has_quorum());

        let all = collector.complete(own.clone());
        assert_eq!(
            Vec::from_iter(all.iter().map(|it| (it.seat.0, it.size))),
            [(0, 5), (0, 2), (1, 5), (2, 5), (1, 2), (2, 2)]
        );
    }
}
