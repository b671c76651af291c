//! Decides about a snapshot from the leader, and records what the node may trust after it is installed.

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use aegis_committee::Leader;
use aegis_ledger::query::Anchor;
use aegis_pbft::SnapshotVerdict;
use aegis_peers::NodeId;
use aegis_raft::{Clock as _, Installation, ReceivedSnapshot, SnapshotGuard, SystemClock};
use aegis_storage::StoreView;
use anyhow::Result;
use bytes::Bytes;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use tokio::sync::OwnedMutexGuard;
use tokio::time::sleep;

use super::record::{Doubt, DoubtCause, TablesDigest, TrustedFacts};
use super::survey::Urgency;
use super::{Comparisons, comparison_entry};
use crate::observe::targets;

/// The pause between two surveys about a snapshot.
const ASK_INTERVAL: Duration = Duration::from_millis(200);
/// A node concludes that too few seats can be reached only after it has missed them for this long.
const UNREACHABLE_AFTER: Duration = Duration::from_secs(5);
/// A seat that is behind and applies nothing for this long needs a snapshot itself. If both nodes waited for each other,
/// neither would catch up. While a node does not answer, [`UNREACHABLE_AFTER`] applies instead: the majority may then need
/// this node, and until a new leader has its majority, no seat learns of earlier commits.
const STALLED_AFTER: Duration = Duration::from_secs(15);

/// Connects Raft's snapshots to the comparisons.
pub(crate) struct SnapshotCheck(pub(crate) Arc<Comparisons>);

impl SnapshotGuard for SnapshotCheck {
    fn comparison(&self) -> Option<Bytes> {
        // If the tables cannot be read, writing the snapshot fails too, and reports it.
        let facts = TrustedFacts::of(&self.0.store.view(), &self.0.genesis).ok()?;
        (facts.compares && facts.tolerates_liar()).then(comparison_entry)
    }

    fn compare(&self, view: StoreView) {
        let applied = view.applied();
        let index = applied.map(|applied| applied.map_or(0, |applied| applied.index));
        match index.map(|index| self.0.queue.add(index, view)) {
            Ok(true) => {}
            Ok(false) => {
                tracing::warn!(
                    target: targets::COMPARISON_SNAPSHOTS,
                    "skipped a comparison of the tables, because too many are waiting"
                )
            }
            Err(error) => self.0.findings.lock().hashed(Some(error.to_string())),
        }
    }

    fn anchor(&self) -> io::Result<Option<Anchor>> {
        self.0.anchor().map_err(io::Error::other)
    }

    fn check(&self, snapshot: ReceivedSnapshot) -> BoxFuture<'static, Option<Box<dyn Installation>>> {
        let comparisons = Arc::clone(&self.0);
        async move {
            let accepted = comparisons.check(snapshot).await.unwrap_or_else(|error| {
                tracing::error!(
                    target: targets::COMPARISON_SNAPSHOTS, error = format!("{error:#}"),
                    "cannot check a snapshot"
                );
                None
            });
            Some(Box::new(accepted?) as Box<dyn Installation>)
        }
        .boxed()
    }
}

impl Comparisons {
    async fn check(self: Arc<Self>, snapshot: ReceivedSnapshot) -> Result<Option<AcceptedSnapshot>> {
        let (verdict, founded) = self.verdict(&snapshot).await?;
        let index = snapshot.info.header.applied.index;
        let leader = Leader { node: snapshot.leader.get(), term: snapshot.term };
        self.findings.lock().checked_snapshot(leader, verdict);
        if let SnapshotVerdict::Forged | SnapshotVerdict::Refuse = verdict {
            let node = leader.node;
            tracing::warn!(
                target: targets::COMPARISON_SNAPSHOTS,
                node,
                index,
                ?verdict,
                "refused a snapshot that the seats do not confirm"
            );
            return Ok(None);
        }
        let exclusive = Arc::clone(&self.tables).lock_owned().await;
        Ok(Some(AcceptedSnapshot {
            digest: TablesDigest { index, digest: snapshot.tables, at_ms: SystemClock.now_ms() },
            is_confirmed: AtomicBool::new(verdict == SnapshotVerdict::Confirmed),
            anchor: snapshot.anchor,
            founded,
            comparisons: self,
            _exclusive: exclusive,
        }))
    }

    /// Asks the other nodes until there is a verdict. Also returns the epoch of the founding on which it relies.
    ///
    /// A snapshot that needs no confirmation is installed as unconfirmed too. The [review](super::review) then finds
    /// that the node may trust it.
    async fn verdict(&self, snapshot: &ReceivedSnapshot) -> Result<(SnapshotVerdict, u64)> {
        if self.validators.key().is_none() && !self.trusted_facts()?.tolerates_liar() {
            return Ok((SnapshotVerdict::Unconfirmed, 0));
        }
        let index = snapshot.info.header.applied.index;
        let subject = self.claims(index, snapshot.tables, true);
        let mut progress = Progress::default();
        let (began, mut answered_at) = (Instant::now(), BTreeMap::new());
        loop {
            let nodes = self.peers.nodes();
            let survey = self.survey(&nodes, Some(index), Urgency::Awaited).await?;
            answered_at.extend(survey.reports.keys().map(|node| (*node, Instant::now())));
            let patience = if survey.is_complete { STALLED_AFTER } else { UNREACHABLE_AFTER };
            let needs_confirmation = survey.facts.compares && survey.facts.tolerates_liar();
            let verdict = match survey.committee().filter(|_| needs_confirmation) {
                Some(committee) => {
                    let is_advancing = |node, applied| progress.stalled_for(node, applied) < patience;
                    let sender = Some(snapshot.leader);
                    let confirmations = survey.confirmations(&committee, subject, sender, is_advancing);
                    confirmations.verdict()
                }
                None => SnapshotVerdict::Unconfirmed,
            };
            let is_final = match verdict {
                SnapshotVerdict::Wait => false,
                SnapshotVerdict::Unconfirmed if !survey.is_below_level() => {
                    let mut silent = nodes.iter().filter(|node| !survey.reports.contains_key(node));
                    silent.all(|node| answered_at.get(node).unwrap_or(&began).elapsed() >= UNREACHABLE_AFTER)
                }
                _ => true,
            };
            if is_final {
                return Ok((verdict, survey.founded));
            }
            // Another leader has brought this node up to date. The file must not stay, since it may have erased texts.
            if self.store.read_applied()?.is_some_and(|applied| applied.index >= index) {
                return Ok((SnapshotVerdict::Refuse, survey.founded));
            }
            sleep(ASK_INTERVAL).await;
        }
    }
}

/// The last applied index of each node that is behind, and since when it has been the same.
#[derive(Default)]
struct Progress(BTreeMap<NodeId, (u64, Instant)>);

impl Progress {
    fn stalled_for(&mut self, node: NodeId, applied: u64) -> Duration {
        let now = (applied, Instant::now());
        let last = self.0.entry(node).or_insert(now);
        if applied > last.0 {
            *last = now;
        }
        last.1.elapsed()
    }
}

struct AcceptedSnapshot {
    comparisons: Arc<Comparisons>,
    digest: TablesDigest,
    is_confirmed: AtomicBool,
    /// The anchor that the snapshot was found to have.
    anchor: Option<Anchor>,
    founded: u64,
    _exclusive: OwnedMutexGuard<()>,
}

impl AcceptedSnapshot {
    fn prepare(&self) -> Result<()> {
        let comparisons = &self.comparisons;
        let anchor = comparisons.anchor()?;
        // The node has applied more entries since the check, so the review must look for them in the new tables.
        if anchor != self.anchor {
            self.is_confirmed.store(false, Ordering::Relaxed);
        }
        if self.is_confirmed.load(Ordering::Relaxed) {
            return comparisons.update(|record| record.rely_on(self.founded));
        }
        let doubt = Doubt { cause: DoubtCause::Snapshot, facts: comparisons.trusted_facts()? };
        // The snapshot's own index would be wrong if the node crashed before it has replaced the tables.
        let applied = comparisons.store.read_applied()?;
        let base = applied.map_or(0, |applied| applied.index + 1);
        comparisons.update(|record| record.distrust(doubt, base, anchor))
    }
}

impl Installation for AcceptedSnapshot {
    fn begin(&self) -> io::Result<()> {
        self.prepare().map_err(io::Error::other)
    }

    fn complete(&self) -> io::Result<()> {
        let (index, confirmed) = (self.digest.index, self.is_confirmed.load(Ordering::Relaxed));
        let saved = self.comparisons.update(|record| {
            record.add(self.digest);
            if confirmed {
                record.trust(self.digest.index);
            }
        });

        tracing::info!(target: targets::COMPARISON_SNAPSHOTS, index, confirmed, "replaced the tables");
        saved.map_err(io::Error::other)
    }
}
