//! Remembers why snapshots do not reach a follower, for the node's status.

use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_locks::Mutex;
use aegis_peers::NodeId;

/// A leader keeps trying, so it forgets a failure that has not come again for this long. The follower no longer needs a
/// snapshot then.
const UNWRITTEN_REMEMBERED: Duration = Duration::from_secs(600);

/// The reason why a node has refused the leader's snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SnapshotRefusal {
    pub cause: SnapshotRefusalCause,
    pub detail: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SnapshotRefusalCause {
    NoSpace,
    /// The snapshot exceeds the configured limit.
    TooLarge,
    Other,
}

/// A snapshot that the leader could not write for a follower.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnwrittenSnapshot {
    pub follower: NodeId,
    pub detail: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TransferStage {
    Offer,
    Chunk,
    Install,
}

pub(crate) struct RefusedStep {
    pub(crate) refusal: SnapshotRefusal,
    pub(crate) stage: TransferStage,
    /// The last index in the snapshot.
    pub(crate) index: u64,
    /// The last index that the node had applied.
    pub(crate) applied: Option<u64>,
}

#[derive(Default)]
struct LastFailures {
    refused: Option<RefusedStep>,
    unwritten: Option<(UnwrittenSnapshot, Instant)>,
}

/// The last failures of this node, as a follower and as a leader. Cheap to clone.
#[derive(Clone, Default)]
pub(crate) struct TransferFailures(Arc<Mutex<LastFailures>>);

impl TransferFailures {
    pub(crate) fn refused(&self, step: RefusedStep) {
        self.0.lock().refused = Some(step);
    }

    /// Ends a refusal at this stage. Earlier stages succeed again in each attempt, and must not hide it. A lack of space
    /// ends with any success, since each stage checks the space.
    pub(crate) fn passed(&self, stage: TransferStage) {
        self.0
            .lock()
            .refused
            .take_if(|step| step.stage == stage || step.refusal.cause == SnapshotRefusalCause::NoSpace);
    }

    /// Returns the last refusal, unless the node has got entries in another way since then.
    pub(crate) fn refusal(&self, applied: Option<u64>) -> Option<SnapshotRefusal> {
        let last = self.0.lock();
        let step = last.refused.as_ref()?;
        (applied <= step.applied && applied < Some(step.index)).then(|| step.refusal.clone())
    }

    /// Records the outcome of writing a snapshot for a follower.
    pub(crate) fn wrote(&self, failure: Option<UnwrittenSnapshot>) {
        self.0.lock().unwritten = failure.map(|failure| (failure, Instant::now()));
    }

    pub(crate) fn unwritten(&self) -> Option<UnwrittenSnapshot> {
        let last = self.0.lock();
        let (failure, at) = last.unwritten.as_ref()?;
        (at.elapsed() < UNWRITTEN_REMEMBERED).then(|| failure.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_refusal_lasts_until_its_stage_succeeds_or_the_node_catches_up() {
        let failures = TransferFailures::default();
        failures.refused(RefusedStep {
            refusal: SnapshotRefusal { cause: SnapshotRefusalCause::Other, detail: "it is damaged".to_owned() },
            stage: TransferStage::Install,
            index: 900,
            applied: Some(7),
        });
        failures.passed(TransferStage::Offer);
        failures.passed(TransferStage::Chunk);
        assert!(failures.refusal(Some(7)).is_some());
        assert_eq!(failures.refusal(Some(8)), None);
        failures.passed(TransferStage::Install);
        assert_eq!(failures.refusal(Some(7)), None);
    }
}
