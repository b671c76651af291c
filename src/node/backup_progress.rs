//! Remembers how far the backups reach, and keeps log entries for `aegis snapshot follow` (ADR 94).

use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_answers::Condition;
use aegis_answers::Time;
use aegis_answers::cluster::BackupStatus;
use aegis_answers::node::Alarm;
use aegis_api::{BackupKind, BackupReport, metrics as catalogue};
use aegis_ledger::{ArchiveError, LedgerTime, query};
use aegis_locks::Mutex;
use aegis_raft::{Clock as _, LogRetention, SystemClock};
use aegis_storage::Store;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;
use tokio::time::sleep;

use crate::comparison::SeatRetention;
use crate::observe::metrics::values::value;
use crate::observe::targets;
use crate::stopped::is_write;

const FILE: &str = "backups.json";
/// Entries stay in the log for a follower that has advanced within this time.
const HOLD_MAX: Duration = Duration::from_secs(60);
/// The alarm `backup_behind` is raised beyond this lag.
const LAG_S_MAX: u64 = 60;
/// If so many audit entries after the backup are no writes, the last of them counts as one.
const ENTRIES_READ_MAX: usize = 32;
const SAMPLE_INTERVAL: Duration = Duration::from_secs(1);

#[derive(Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
struct BackupRecord {
    saved_at: Option<LedgerTime>,
    drilled_at: Option<LedgerTime>,
    /// The last log entry that the backups have.
    index: Option<u64>,
    followed_since: Option<LedgerTime>,
}

pub(crate) struct BackupProgress {
    store: Store,
    record: watch::Sender<BackupRecord>,
    /// The last entry that the follower has received, and when it has last advanced or lacked nothing.
    follower: Mutex<Option<(u64, Instant)>>,
}

impl BackupProgress {
    /// A record that cannot be read counts as no backup, and must not keep the node from starting.
    pub(crate) fn open(store: Store) -> Self {
        let bytes = store.read_file(FILE).map_err(anyhow::Error::from);
        let record = bytes.and_then(|it| Ok(it.map(|bytes| serde_json::from_slice(&bytes)).transpose()?));
        let record = record.unwrap_or_else(|error| {
            tracing::warn!(target: targets::BACKEND, %error, "cannot read how far the backups reach");
            None
        });
        let progress =
            Self { store, record: watch::Sender::new(record.unwrap_or_default()), follower: Mutex::new(None) };
        progress.show();
        progress
    }

    pub(crate) fn report(&self, report: BackupReport, applied: u64) {
        if report.incarnation.is_some_and(|it| it != self.store.identity().incarnation) {
            return;
        }
        let now = Some(LedgerTime(SystemClock.now_ms()));
        self.record.send_if_modified(|record| {
            let before = *record;
            match report.kind {
                BackupKind::Full => (record.saved_at, record.followed_since) = (now, None),
                BackupKind::Log => record.followed_since = record.followed_since.or(now),
                BackupKind::Drill => record.drilled_at = now,
            }
            record.index = record.index.max(report.index.map(|index| index.min(applied)));
            *record != before
        });
        if let Some(received) = report.received {
            let mut follower = self.follower.lock();
            if received >= applied || follower.is_none_or(|(known, _)| known != received) {
                *follower = Some((received, Instant::now()));
            }
        }
        self.show();
    }

    /// Returns `None` if no backup was ever reported.
    pub(crate) fn status(&self) -> Option<BackupStatus> {
        let record = Some(*self.record.borrow()).filter(|it| *it != BackupRecord::default())?;
        let is_known = record.index.is_some() || record.followed_since.is_some();
        Some(BackupStatus {
            saved_at: record.saved_at.map(Time),
            drilled_at: record.drilled_at.map(Time),
            index: record.index,
            // The error can be ignored here, since a node stops if its store cannot be read.
            lag_s: is_known.then(|| self.lag_s(record.index.unwrap_or(0)).ok()).flatten(),
            is_followed: record.followed_since.is_some(),
        })
    }

    /// Returns the age of the oldest write after this index.
    fn lag_s(&self, index: u64) -> Result<u64, ArchiveError> {
        let view = self.store.view();
        let later = query::audit(&view, query::audit_entries_until(&view, index)?, ENTRIES_READ_MAX)?.items;
        let oldest = later.iter().find(|entry| is_write(entry)).or(later.get(ENTRIES_READ_MAX - 1));
        Ok(oldest.map_or(0, |entry| seconds_since(entry.time)))
    }

    pub(crate) fn alarm(&self) -> Option<Alarm> {
        let followed_s = seconds_since(self.record.borrow().followed_since?);
        let lag_s = self.status()?.lag_s.filter(|lag_s| followed_s.min(*lag_s) > LAG_S_MAX)?;
        let problem = format!("the loss of all machines would cost the writes of the last {lag_s} s");
        let remedy = "start the follower of the backups, or read its messages. To do without it, save a backup instead";
        Some(Alarm::new(Condition::BackupBehind, problem).with_remedy(remedy))
    }

    fn show(&self) {
        let seconds = |time: Option<LedgerTime>| time.map_or(0.0, |it| value(it.0) / 1e3);
        let record = *self.record.borrow();
        catalogue::BACKUP_LAST_SUCCESS.with([]).set(seconds(record.saved_at));
        catalogue::BACKUP_LAST_DRILL.with([]).set(seconds(record.drilled_at));
    }

    /// Saves each change of the record, and samples the lag.
    pub(crate) async fn run(self: Arc<Self>) {
        let mut record = self.record.subscribe();
        record.mark_changed();
        loop {
            let changed = record.has_changed().is_ok_and(|it| it).then(|| *record.borrow_and_update());
            let progress = Arc::clone(&self);
            let sampled = tokio::task::spawn_blocking(move || progress.sample(changed)).await;
            if let Err(error) = sampled.map_err(anyhow::Error::from).flatten() {
                tracing::warn!(target: targets::BACKEND, %error, "cannot record how far the backups reach");
            }
            let mut next = record.clone();
            tokio::select! {
                _ = next.changed() => {}
                () = sleep(SAMPLE_INTERVAL) => {}
            }
        }
    }

    fn sample(&self, changed: Option<BackupRecord>) -> anyhow::Result<()> {
        let Some(status) = self.status() else {
            return Ok(());
        };
        if let Some(lag_s) = status.lag_s {
            catalogue::BACKUP_LAG.with([]).set(value(lag_s));
        }
        changed.map_or(Ok(()), |record| Ok(self.store.replace_file(FILE, &serde_json::to_vec(&record)?)?))
    }

    fn first_needed(&self) -> Option<u64> {
        let follower = self.follower.lock().filter(|(_, at)| at.elapsed() < HOLD_MAX);
        follower.map(|(received, _)| received.saturating_add(1))
    }

    /// Waits until the follower has an entry, but no longer than [`HOLD_MAX`].
    pub(crate) async fn wait_for_follower(&self, index: u64) {
        let began = Instant::now();
        while self.first_needed().is_some_and(|first| first <= index) && began.elapsed() < HOLD_MAX {
            sleep(SAMPLE_INTERVAL).await;
        }
    }
}

fn seconds_since(time: LedgerTime) -> u64 {
    SystemClock.now_ms().saturating_sub(time.0) / 1_000
}

/// Keeps the entries that the seats or the follower need.
pub(crate) struct NodeRetention(pub(crate) SeatRetention, pub(crate) Arc<BackupProgress>);

impl LogRetention for NodeRetention {
    fn first_needed(&self) -> BoxFuture<'static, Option<u64>> {
        let of_follower = self.1.first_needed();
        self.0.first_needed().map(move |of_seats| of_seats.into_iter().chain(of_follower).min()).boxed()
    }
}
