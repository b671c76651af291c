//! The order of the steps of a sync, and the pauses between syncs.

use std::time::{Duration, Instant};

use aegis_crypto::Digest;
use aegis_gossip::Interval;
use jiff::Timestamp;

use super::error::{FirstError, SyncError, SyncResult, with_causes};
use super::follower::Follower;
use super::source::SourceServer;
use crate::state::SyncFailure;

/// The lists are read from their beginning this often, since old items can appear and disappear: a space can become
/// public or private.
const REREAD_INTERVAL: Duration = Duration::from_hours(1);
/// Neighbours cannot make the mirror ask its source more often than this.
const PAUSE_MIN: Duration = Duration::from_secs(1);

impl Follower {
    /// Syncs again and again. It ends if the disk fails, or if the source is one from which nothing can ever be copied.
    pub(crate) fn follow(&mut self) -> SyncResult<()> {
        let mut interval = Interval::default();
        loop {
            let before = self.extent();
            match self.sync() {
                Err(SyncError::File(error)) if error.is_disk_full() || error.is_out_of_files() => {}
                Err(error) if error.is_own() => return Err(error),
                // A cluster must not be able to stop a mirror that has something to serve.
                Err(error @ (SyncError::Closed { .. } | SyncError::OtherCluster { .. }))
                    if self.state.incarnations().all(|copy| copy.is_empty()) =>
                {
                    return Err(error);
                }
                // The state has the reason of a failure.
                Ok(()) | Err(_) => {}
            }
            if self.extent() != before {
                interval.reset();
            }
            let pause = interval.next().saturating_sub(PAUSE_MIN);
            self.network.wait(async {
                tokio::time::sleep(PAUSE_MIN).await;
                tokio::select! {
                    () = tokio::time::sleep(pause) => {}
                    () = self.gossip.heard_of_news() => {}
                }
            })?;
        }
    }

    /// Changes whenever there is news.
    fn extent(&self) -> impl PartialEq + use<> {
        let copy = &self.state.current;
        let awaited = (copy.position.uncertified_from, self.state.failure.is_some());
        (copy.number, copy.tree.size(), copy.counts(), awaited)
    }

    pub(crate) fn sync(&mut self) -> SyncResult<()> {
        let result = self.sync_with_any();
        let since = self.state.failure.take().map(|failure| failure.since);
        self.state.failure = result.as_ref().err().map(|error| SyncFailure {
            since: since.unwrap_or_else(Instant::now),
            reason: with_causes(error),
            is_transient: error.is_transient(),
        });
        self.state.progress = None;
        self.publish();
        result
    }

    fn sync_with_any(&mut self) -> SyncResult<()> {
        self.remove_forgotten()?;
        let mut servers = self.choose_servers()?;
        self.follow_incarnation(servers[0].incarnation)?;
        let (mut failed, mut is_synced) = (FirstError::default(), false);
        for _ in 0..servers.len() {
            is_synced |= failed.keep(self.sync_with(&servers))?.is_some();
            if is_synced && !self.state.current.position.is_held_back {
                break;
            }
            servers.rotate_left(1);
        }
        if is_synced { Ok(()) } else { failed.finish() }
    }

    /// Continues the interval between readings of the whole list from the last run. Other sources may list more, and a missing
    /// bundle is asked for only in such a reading.
    pub(crate) fn plan_rereading(&mut self) {
        let (copy, now) = (&self.state.current, Timestamp::now());
        let counts = copy.counts();
        let is_due = self.settings.rereads || !copy.position.is_filled || counts.invalid + counts.too_large > 0;
        let last = copy.position.reread.filter(|(_, sources)| !is_due && *sources == self.sources());
        let age = last.and_then(|(at, _)| Duration::try_from(now.duration_since(at)).ok());
        self.reread_at += age.map_or(Duration::ZERO, |age| REREAD_INTERVAL.saturating_sub(age));
    }

    fn sources(&self) -> Digest {
        Digest::of(self.settings.source.endpoints().collect::<Vec<_>>().join(","))
    }

    /// Syncs with the first of the servers. The others help out with checkpoints and bundles.
    fn sync_with(&mut self, servers: &[SourceServer]) -> SyncResult<()> {
        let (server, started) = (&servers[0], Instant::now());
        let rereads = self.reread_at <= started;
        self.apply_erasures(server, rereads)?;
        // The list has the certificate that names a new committee.
        match self.follow_log(servers) {
            Ok(()) | Err(SyncError::UnknownEpoch { .. }) => {}
            Err(error) => return Err(error),
        }
        let mut failed = FirstError::default();
        let changes = self.state.current.committees.changes().len();
        if let Some(list) = failed.keep(self.read_list(server, rereads))? {
            if rereads {
                self.reread_at = started + REREAD_INTERVAL;
                let reread = Some((Timestamp::now(), self.sources()));
                self.state.current.save(|position| position.reread = reread)?;
            } else if list.has_missed_rounds {
                failed.keep(self.read_list(server, true))?;
            }
            // A new committee may have signed the certificate that replaces a missing one.
            if self.state.current.position.is_held_back && self.state.current.committees.changes().len() > changes {
                failed.keep(self.read_list(server, false))?;
            }
            self.find_lost()?;
        }
        // By now, the checkpoint usually covers the newest closing.
        failed.keep(self.follow_log(servers))?;
        failed.keep(self.work_off_queue(servers))?;
        failed.keep(self.fetch_verdicts(server))?;
        failed.keep(self.cosign(servers))?;
        self.find_lost()?;
        failed.finish()?;
        Ok(self.state.current.save(|position| {
            position.index = server.index;
            position.lost_at_source = servers.iter().map(|it| it.lost).max().unwrap_or(0);
            position.synced_at = Some(Timestamp::now());
            position.cluster_url.clone_from(&server.cluster_url);
        })?)
    }
}
