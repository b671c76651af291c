//! Invariant 15, as far as a run shows it: the heads of verdicts that honest seats sign.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_ledger::SpaceId;

use super::Invariant;
use crate::fact::LogLine;
use crate::world::Host;

pub(crate) struct SignedHead {
    pub(crate) size: u64,
    pub(crate) root: Digest,
    /// The time on the seat's clock.
    pub(crate) signed_ms: u64,
}

/// The heads by incarnation, space and node, in the order in which the node has signed them.
#[derive(Default)]
pub(crate) struct SignedHeads(pub(crate) BTreeMap<(u64, Option<SpaceId>, Host), Vec<SignedHead>>);

impl SignedHeads {
    pub(super) fn check(&mut self, node: Host, signed_ms: u64, line: &LogLine) {
        if line.message != "signing a head of verdicts" {
            return;
        }
        let (size, root) = (line.field("size"), line.field("root"));
        let earlier = self.0.entry((line.field("incarnation"), line.optional("space"), node)).or_default();
        let is_alone = earlier.iter().all(|it| it.size != size || it.root == root);
        Invariant::OneVerdict.require(is_alone, || format!("node {node} signs a second head: {line}"));
        earlier.push(SignedHead { size, root, signed_ms });
    }
}
