//! Removes erased texts and deleted key shares from this node's files.
//!
//! The ledger deletes erased texts from its tables. But the log, old snapshots and RocksDB's files still contain them
//! until this task has purged and rewritten these files, and the files of drafts are clean too. It then reports
//! that to the cluster.
//!
//! The same holds for the shares of a joint key, which a seat deletes after a secret vote. The shares of enough seats
//! would decrypt every single ballot, so they are removed within seconds.

use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_api::metrics as catalogue;
use aegis_committee::KeyPrefix;
use aegis_drafting::Drafting;
use aegis_ledger::{
    CleanedNodeRecord, Command, Entry, KeyQueueRecord, LedgerTime, LogIndex, Principal, Record as _, erased_rows,
};
use aegis_raft::{Clock, RaftNode};
use aegis_storage::Store;
use anyhow::{Context, Result};
use serde::{Deserialize, Serialize};
use tokio::sync::watch;
use tokio::time::sleep;

use super::backup_progress::BackupProgress;
use super::comparison::SeatRetention;
use crate::disk::cleaning_failure::CleaningFailure;
use crate::disk::own_records;
use crate::observe::metrics::values::flag;
use crate::observe::targets;

const TEXTS: &str = "erased texts";
const SHARES: &str = "deleted key shares";

/// How long the task waits until the log is purged.
const PURGE_DEADLINE: Duration = Duration::from_secs(30);
/// The pause before the task tries again.
const RETRY: Duration = Duration::from_secs(10);
/// The shortest time between two removals of key shares, since each flushes all tables.
const SHARES_INTERVAL: Duration = Duration::from_secs(5);
/// A cleaning waits for the orders that are due within this fraction of its interval: an hour, with the default of a day.
const LOOKAHEAD_DIVISOR: u32 = 24;

/// The last log entry whose erased texts this node has removed from its files, and when it did so.
#[derive(Serialize, Deserialize)]
enum CleaningRecord {
    V1 { index: LogIndex, at: LedgerTime },
}

pub(crate) struct FileCleaner {
    pub(crate) raft: Arc<RaftNode>,
    pub(crate) store: Store,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) drafting: Arc<Drafting>,
    pub(crate) seats: SeatRetention,
    pub(crate) backups: Arc<BackupProgress>,
    pub(crate) failure: CleaningFailure,
    /// The shortest time between two cleanings.
    pub(crate) interval: Duration,
    /// The last log entry that erased texts.
    pub(crate) erased: watch::Receiver<LogIndex>,
    /// The time at which the next order to erase texts is due.
    pub(crate) next_erasure: watch::Receiver<Option<LedgerTime>>,
}

impl FileCleaner {
    pub(crate) async fn run(self) {
        let shares = remove_shares(self.store.clone(), self.failure.clone());
        tokio::select! {
            () = self.remove_texts() => {}
            () = shares => {}
        }
    }

    async fn remove_texts(mut self) {
        let mut last = loop {
            match report(&self.failure, TEXTS, self.last_report()) {
                Some(last) => break last,
                None => sleep(RETRY).await,
            }
        };
        let pending = catalogue::CLEANING_PENDING.with([]);
        loop {
            pending.set(flag(false));
            let clean = last.map_or(LogIndex(0), |last| last.index);
            if self.erased.wait_for(|erased| *erased > clean).await.is_err() {
                return;
            }
            pending.set(flag(true));
            if let Some(last) = last {
                let now = LedgerTime(self.clock.now_ms());
                let since = Duration::from_millis(now.0.saturating_sub(last.at.0));
                sleep(self.interval.saturating_sub(since)).await;
            }
            if self.orders_due_soon().await.is_err() {
                return;
            }
            last = loop {
                match report(&self.failure, TEXTS, self.clean(last).await) {
                    None => sleep(RETRY).await,
                    cleaned => break cleaned,
                }
            };
        }
    }

    /// Waits until the orders that are due now or soon were carried out. Their texts would otherwise stay in the files
    /// for another interval.
    async fn orders_due_soon(&mut self) -> Result<(), watch::error::RecvError> {
        let lookahead = self.interval / LOOKAHEAD_DIVISOR;
        let soon = LedgerTime(self.clock.now_ms()).plus_s(lookahead.as_secs());
        let is_later = |next: &Option<LedgerTime>| next.is_none_or(|due| due > soon);
        self.next_erasure.wait_for(is_later).await.map(drop)
    }

    /// The ledger has a report too, but the leader can write that one.
    fn last_report(&self) -> Result<Option<CleanedNodeRecord>> {
        let record = own_records::read(&self.store, KeyPrefix::Cleaning, "record of the last cleaning")?;
        Ok(record.map(|CleaningRecord::V1 { index, at }| CleanedNodeRecord { index, at }))
    }

    async fn clean(&self, last: Option<CleanedNodeRecord>) -> Result<CleanedNodeRecord> {
        let index = *self.erased.borrow();
        let first = self.store.log_bounds().first;
        if first.is_some_and(|first| first <= index.0) {
            self.store.check_space_for_cleaning()?;
            self.seats.wait_for_quorum(index.0).await;
            self.backups.wait_for_follower(index.0).await;
        }
        self.raft.purge_log(index.0, PURGE_DEADLINE).await?;
        let store = self.store.clone();
        let clean = move || -> Result<()> {
            let rows = erased_rows(&store.view(), last)?;
            Ok(store.clean(index.0, &rows)?)
        };
        tokio::task::spawn_blocking(clean).await.context("the cleaning panicked")??;
        self.drafting.erase().await?;
        let entry = Entry {
            principal: Principal::System,
            request: None,
            command: Command::ReportCleaning { node: self.raft.id().get(), index },
        };
        self.raft.submit(entry.encode().into()).await?;
        tracing::info!(
            target: targets::CLEANING,
            index = index.0,
            "erased texts were removed from this node's files"
        );
        let at = LedgerTime(self.clock.now_ms());
        let (store, record) = (self.store.clone(), own_records::encode(&CleaningRecord::V1 { index, at }));
        tokio::task::spawn_blocking(move || own_records::save(&store, [(KeyPrefix::Cleaning, record)])).await??;
        Ok(CleanedNodeRecord { index, at })
    }
}

async fn remove_shares(store: Store, failure: CleaningFailure) {
    // The node may have stopped right after a deletion, and older versions never removed shares from the files.
    let queue = KeyQueueRecord::read(&store.view(), ());
    let has_made_no_key = queue.is_ok_and(|queue| queue.is_none_or(|queue| queue.last_key == 0));
    if !has_made_no_key {
        store.request_committee_cleaning();
    }
    loop {
        let store = store.clone();
        let cleaned = tokio::task::spawn_blocking(move || store.clean_committee()).await;
        let cleaned = cleaned.context("the cleaning panicked");
        report(&failure, SHARES, cleaned.and_then(|cleaned| Ok(cleaned?)));
        sleep(SHARES_INTERVAL).await;
    }
}

fn report<T>(failure: &CleaningFailure, data: &'static str, attempt: Result<T>) -> Option<T> {
    let error = attempt.as_ref().err().map(|error| format!("{error:#}"));
    if let Some(error) = &error {
        tracing::info!(target: targets::CLEANING, error, "{data} are still in this node's files; will retry");
    }
    failure.record(data, error, Instant::now());
    attempt.ok()
}
