//! The status of a mirror, and its alarms.

use std::time::{Duration, Instant};

use aegis_answers::{ApiPath, Extensible};
use aegis_crypto::Digest;
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};

use crate::gossip::GossipStatus;
use crate::paths;
use crate::state::{BundleDownloads, CopyState, LostClosings};
use crate::store::records::ClosingCounts;

pub const STATUS: ApiPath<MirrorStatus> = ApiPath::new(paths::STATUS);

/// A problem that may pass by itself raises an alarm after this time.
const PATIENCE: Duration = Duration::from_mins(10);

/// The state of a mirror.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct MirrorStatus {
    pub cluster_id: Digest,
    pub cluster_name: String,
    /// The URL at which people reach the cluster, if its operator has set one.
    pub cluster_url: Option<String>,
    /// The incarnation that the mirror follows.
    pub incarnation: u64,
    /// The certificates that decided the later committees, oldest first.
    pub committee_changes: Vec<String>,
    /// Whether the mirror has read the whole list of decisions.
    pub is_filled: bool,
    /// The ordinal up to which the mirror's own list is complete.
    pub listed_through: u64,
    /// The log index of the cluster at the last complete sync, and when that was.
    pub index: u64,
    pub synced_at: Option<Timestamp>,
    /// When a quorum of the committee last confirmed the mirror's history.
    pub confirmed_at: Option<Timestamp>,
    /// Why the last sync failed.
    pub sync_error: Option<String>,
    /// The number of audit entries in the mirror's tree.
    pub entries: u64,
    pub closings: ClosingCounts,
    pub downloads: BundleDownloads,
    pub lost: LostClosings,
    /// The key that verifies the mirror's cosignatures, as a C2SP `vkey`.
    pub cosigner: String,
    pub neighbours: Vec<MirrorNeighbour>,
    pub forks: Vec<MirrorFork>,
    pub alarms: Vec<MirrorAlarm>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct MirrorNeighbour {
    pub url: String,
    /// Whether the operator has named it.
    pub is_permanent: bool,
    pub is_answering: bool,
    pub round_trip_ms: Option<u64>,
    /// The number of audit entries in its checkpoint.
    pub entries: Option<u64>,
    /// Why the last call failed.
    pub problem: Option<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct MirrorFork {
    pub id: Digest,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MirrorAlarm {
    pub kind: Extensible<MirrorAlarmKind>,
    /// Sentences for people.
    pub text: String,
    /// The path on the mirror of what proves it.
    pub proof: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MirrorAlarmKind {
    Fork,
    RetiredFork,
    LostDecisions,
    Restored,
    InvalidBundle,
    MissingBundle,
    MissingCertificate,
    SyncFailing,
    OldCheckpoint,
    Behind,
}

impl MirrorAlarmKind {
    /// All kinds, each with its name.
    pub(crate) const ALL: [(Self, &str); 10] = [
        (Self::Fork, "fork"),
        (Self::RetiredFork, "retired_fork"),
        (Self::LostDecisions, "lost_decisions"),
        (Self::Restored, "restored"),
        (Self::InvalidBundle, "invalid_bundle"),
        (Self::MissingBundle, "missing_bundle"),
        (Self::MissingCertificate, "missing_certificate"),
        (Self::SyncFailing, "sync_failing"),
        (Self::OldCheckpoint, "old_checkpoint"),
        (Self::Behind, "behind"),
    ];
}

impl MirrorAlarm {
    fn new(kind: MirrorAlarmKind, text: String) -> Self {
        Self { kind: kind.into(), text, proof: None }
    }

    /// Whether the alarm says that the cluster's decisions cannot be trusted as they are.
    pub fn is_critical(&self) -> bool {
        use MirrorAlarmKind::{Fork, InvalidBundle, LostDecisions};
        matches!(self.kind.known(), Some(Fork | LostDecisions | InvalidBundle))
    }
}

/// Finds all alarms. `accepted_restores` are the incarnations whose restore the operator has looked at.
pub(crate) fn alarms(state: &CopyState, gossip: &GossipStatus, accepted_restores: &[u64]) -> Vec<MirrorAlarm> {
    let forks = gossip.forks.iter().map(|fork| {
        let kind = if fork.is_retired { MirrorAlarmKind::RetiredFork } else { MirrorAlarmKind::Fork };
        MirrorAlarm {
            proof: Some(format!("/mirror/forks/{}", fork.proven.id)),
            ..MirrorAlarm::new(kind, aegis_explain::sentence(&fork.proven.to_string()))
        }
    });
    let is_accepted = accepted_restores.contains(&state.current.number);
    let restore = restore_alarm(state).filter(|_| !is_accepted);
    let bundles = bundle_alarms(&state.current.counts());
    let ages = age_alarms(state, gossip.behind_since, Instant::now(), Timestamp::now());
    forks.chain(restore).chain(bundles).chain(certificate_alarm(state)).chain(ages).collect()
}

fn decisions(count: u64) -> String {
    match count {
        1 => "1 decision".to_owned(),
        count => format!("{count} decisions"),
    }
}

fn restore_alarm(state: &CopyState) -> Option<MirrorAlarm> {
    let incarnation = state.current.number;
    let restored = format!("The cluster was restored from a backup, as incarnation {incarnation}");
    if state.former.is_empty() {
        let reported = match state.current.position.lost_at_source {
            0 => String::new(),
            lost => format!(" The mirror from which it copies reports the loss of {}.", decisions(lost)),
        };
        let text = format!("{restored}. This mirror has no earlier copy, so it cannot tell what was lost.{reported}");
        return (incarnation != 0).then(|| MirrorAlarm::new(MirrorAlarmKind::Restored, text));
    }
    Some(match state.lost.count {
        0 => MirrorAlarm::new(MirrorAlarmKind::Restored, format!("{restored}.")),
        lost => MirrorAlarm {
            proof: Some("/mirror#lost".to_owned()),
            ..MirrorAlarm::new(MirrorAlarmKind::LostDecisions, format!("{restored}, and has lost {}.", decisions(lost)))
        },
    })
}

fn certificate_alarm(state: &CopyState) -> Option<MirrorAlarm> {
    let position = &state.current.position;
    let ordinal = position.uncertified_from.filter(|_| position.is_held_back)?;
    let text =
        format!("No source has the certificate of closing {ordinal}, so this mirror's list in the API ends before it.");
    Some(MirrorAlarm::new(MirrorAlarmKind::MissingCertificate, text))
}

fn bundle_alarms(counts: &ClosingCounts) -> impl Iterator<Item = MirrorAlarm> + use<> {
    let invalid = (counts.invalid > 0).then(|| {
        let text = format!(
            "This mirror could not confirm the certified result of {} by a recount.",
            decisions(counts.invalid)
        );
        MirrorAlarm::new(MirrorAlarmKind::InvalidBundle, text)
    });
    let missing = (counts.too_large > 0).then(|| {
        let text = format!(
            "This mirror has no room for the ballots of {}: the disk was full, or they are over --bundle-max.",
            decisions(counts.too_large)
        );
        MirrorAlarm::new(MirrorAlarmKind::MissingBundle, text)
    });
    invalid.into_iter().chain(missing)
}

/// Finds the alarms that depend on the time.
pub(crate) fn age_alarms(
    state: &CopyState,
    behind_since: Option<Instant>,
    now: Instant,
    clock: Timestamp,
) -> impl Iterator<Item = MirrorAlarm> + use<> {
    let is_long = |since: Instant| now.saturating_duration_since(since) >= PATIENCE;
    let is_old = |time: Timestamp| clock.duration_since(time) >= SignedDuration::try_from(PATIENCE).unwrap_or_default();
    let position = &state.current.position;
    let failure = state
        .failure
        .as_ref()
        .filter(|failure| !failure.is_transient || is_long(failure.since) || position.synced_at.is_some_and(is_old));
    let failing = failure.map(|failure| {
        let text = format!("This mirror cannot update its copy: {}.", failure.reason);
        MirrorAlarm::new(MirrorAlarmKind::SyncFailing, text)
    });
    // A new committee signs its first checkpoint only after its first closing.
    let epoch = state.current.committees.epochs().newest().committee.epoch();
    let head = position.cosigned.as_ref().filter(|head| head.epoch == epoch);
    let is_synced = state.failure.is_none() && position.synced_at.is_some_and(|at| !is_old(at));
    let old = head.filter(|head| is_synced && is_old(head.signed_at));
    let old = old.map(|head| {
        let text =
            format!("The source answers, but the committee has not confirmed its history since {}.", head.signed_at);
        MirrorAlarm::new(MirrorAlarmKind::OldCheckpoint, text)
    });
    let behind = behind_since.filter(|since| is_long(*since)).map(|_| {
        let text = "Other mirrors have a newer checkpoint than the source shows to this one.";
        MirrorAlarm::new(MirrorAlarmKind::Behind, text.to_owned())
    });
    [failing, old, behind].into_iter().flatten()
}
