//! The alarms about snapshots that do not reach the node that needs them.

use aegis_answers::Condition;
use aegis_answers::node::Alarm;
use aegis_raft::{RaftStatus, SnapshotRefusal, SnapshotRefusalCause, UnwrittenSnapshot};

pub(super) fn alarms(status: RaftStatus) -> impl Iterator<Item = Alarm> {
    let refused = status.snapshot_refusal.map(refused);
    refused.into_iter().chain(status.unwritten_snapshot.map(unwritten))
}

fn refused(SnapshotRefusal { cause, detail }: SnapshotRefusal) -> Alarm {
    let (code, fact, remedy) = match cause {
        SnapshotRefusalCause::NoSpace => (
            Condition::NoSpaceForSnapshot,
            "has no space for a snapshot",
            "free some space or enlarge the disk; the node then catches up",
        ),
        SnapshotRefusalCause::TooLarge => (
            Condition::SnapshotTooLarge,
            "refuses the leader's snapshot because of its size",
            "raise or remove `storage.snapshot_mib_max`, and restart the node",
        ),
        SnapshotRefusalCause::Other => (
            Condition::SnapshotRefused,
            "has refused the leader's last snapshot",
            "the leader keeps trying; if the alarm stays, check this node's log and disk, and let another node lead",
        ),
    };
    let problem = format!("this node is too far behind the leader's log and {fact} ({detail})");
    Alarm::new(code, problem).with_remedy(remedy)
}

fn unwritten(UnwrittenSnapshot { follower, detail }: UnwrittenSnapshot) -> Alarm {
    let problem =
        format!("node {follower} cannot catch up, because this node fails to write a snapshot for it ({detail})");
    let remedy = "check this node's disk and free space, or let another node lead";
    Alarm::new(Condition::SnapshotNotWritten, problem).with_remedy(remedy)
}
