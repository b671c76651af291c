//! The alarms for a node whose data folder was set back to an older copy.
//!
//! The node itself or its leader notices this, and the node often catches up within moments. So the alarm `node_set_back` is a
//! file in the data folder of the one that has noticed. The file has the epoch of the committee at that time.

use std::io;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use aegis_answers::node::Alarm;
use aegis_answers::{Condition, RemedyCommand};
use aegis_files::secret;
use aegis_ledger::{Genesis, SeatRecord, query};
use aegis_peers::NodeId;
use aegis_raft::RaftNode;
use aegis_storage::Store;
use anyhow::Result;
use tokio::task::spawn_blocking;
use tokio::time::sleep;

use crate::cluster::reports::PeerReports;
use crate::disk::data_folder::SET_BACK_MARK;
use crate::observe::targets;
use crate::replica::LedgerReplica;
use crate::seat::has_forgotten;
use crate::setup::NodeSetup;
use crate::validators::seat_keys::SEAT_KEYS;
use crate::validators::validator_links::ValidatorLinks;

/// The pause before a node tries again to save the alarm.
const RETRY: Duration = Duration::from_secs(10);

pub(crate) struct SetBackNodes {
    raft: Arc<RaftNode>,
    store: Store,
    genesis: Arc<Genesis>,
    reports: Arc<PeerReports>,
    validators: ValidatorLinks,
}

impl SetBackNodes {
    pub(crate) fn new(setup: &NodeSetup, replica: &LedgerReplica, reports: Arc<PeerReports>) -> Self {
        Self {
            raft: Arc::clone(&replica.raft),
            store: replica.store.clone(),
            genesis: Arc::clone(&setup.genesis),
            reports,
            validators: replica.validators.clone(),
        }
    }

    /// Saves an alarm for each node that Raft finds.
    pub(crate) async fn record(self) {
        loop {
            let node = self.raft.next_set_back().await;
            while let Err(error) = self.save(node).await {
                let error = format!("{error:#}");
                tracing::error!(target: targets::NODE, %node, error, "cannot save an alarm; will retry");
                sleep(RETRY).await;
            }
        }
    }

    async fn save(&self, node: NodeId) -> Result<()> {
        let committee = query::newest_committee(&self.store.view(), &self.genesis)?;
        let epoch = committee.map_or_else(String::new, |committee| committee.epoch.to_string());
        let file = self.file(node);
        Ok(spawn_blocking(move || secret::replace_public(&file, &epoch)).await??)
    }

    fn file(&self, node: NodeId) -> PathBuf {
        self.store.dir().join(format!("{SET_BACK_MARK}{node}"))
    }

    pub(super) fn alarms(&self) -> Vec<Alarm> {
        let of_seat = self.seat_alarm();
        let members = self.raft.members().into_iter().map(|member| member.id);
        let members = members.filter(|node| *node != self.raft.id() || of_seat.is_none());
        let alarms = members.filter_map(|node| {
            let advice =
                self.advice(node).unwrap_or_else(|error| Some(format!("check this node's disk ({error:#}), then")))?;
            Some(self.alarm(node, &advice))
        });
        let of_log = self.raft.lacks_own_entries().then(|| {
            let problem = "this node was set back, and votes only for a node that has the entries that it has lost";
            Alarm::new(Condition::LogSetBack, problem).with_remedy("start the other voting nodes")
        });
        alarms.chain(of_log).chain(of_seat.clone()).collect()
    }

    fn seat_alarm(&self) -> Option<Alarm> {
        let key = self.validators.key().map(|it| it.public());
        if !has_forgotten(&self.raft.own_past().borrow(), key) {
            return None;
        }
        // The error can be ignored here, since a node stops if its store cannot be read.
        let committee = query::newest_committee(&self.store.view(), &self.genesis).ok().flatten()?;
        let seat = committee.seats.into_iter().find(|seat| Some(seat.public_key.public_key()) == key.as_ref());
        let remedy = match &seat {
            Some(seat) => new_key_steps(seat),
            None => format!("put a new key into this node's folder {SEAT_KEYS}"),
        };
        let problem = "this node was set back, so its seat has forgotten what it has signed, and is silent until it has a new key";
        Some(Alarm::new(Condition::SeatSetBack, problem).with_remedy(remedy).about_seat(seat.map(|seat| seat.name)))
    }

    /// Says what to do before the alarm is ended. Returns `None` if there is no alarm, and ends it once the node's
    /// seat has a new key.
    fn advice(&self, node: NodeId) -> Result<Option<String>> {
        const WHY: &str = "since it may contradict what it has signed";
        let Some(epoch) = if_there(std::fs::read_to_string(self.file(node)))? else {
            return Ok(None);
        };
        if epoch.is_empty() {
            return Ok(Some("find out who has done this, then".to_owned()));
        }
        let Some(seat) = self.seat_of(node)? else {
            return Ok(Some(format!("if the node has a seat, give it a new key, {WHY}; otherwise")));
        };
        let then = query::committee(&self.store.view(), &self.genesis, epoch.parse()?)?;
        let has_old_key = |old: &SeatRecord| old.public_key == seat.public_key;
        if then.is_none_or(|then| then.seats.iter().any(has_old_key)) {
            let steps = new_key_steps(&seat);
            return Ok(Some(format!(
                "give the seat {} a new key, {WHY}: {steps}. To accept the risk instead,",
                seat.name
            )));
        }
        if_there(std::fs::remove_file(self.file(node)))?;
        Ok(None)
    }

    fn seat_of(&self, node: NodeId) -> Result<Option<SeatRecord>> {
        let mut holders = self.reports.seats_by_node().into_iter();
        let seat = holders.find(|(holder, _)| holder.0 == node.get());
        let committee = query::newest_committee(&self.store.view(), &self.genesis)?;
        let seat = committee.zip(seat);
        Ok(seat.and_then(|(committee, (_, seat))| committee.seats.get(usize::from(seat.0)).cloned()))
    }

    fn alarm(&self, node: NodeId, advice: &str) -> Alarm {
        let file = self.file(node);
        let path = std::path::absolute(&file).unwrap_or(file);
        let remove = RemedyCommand::RemoveFile { path: &path.to_string_lossy() };
        let problem =
            format!("node {node} has lost writes that it had synced, so its data folder was set back to an older copy");
        Alarm::new(Condition::NodeSetBack, problem)
            .with_remedy(format!("{advice} end this alarm with {remove} on this node's machine"))
            .about_node(node.get())
    }
}

fn new_key_steps(seat: &SeatRecord) -> String {
    format!(
        "run {}, and move that file into the folder {SEAT_KEYS} of the seat's node; --through in place of --out does both",
        RemedyCommand::RotateKey { seat: seat.name.as_str() }
    )
}

fn if_there<T>(outcome: io::Result<T>) -> io::Result<Option<T>> {
    match outcome {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        outcome => outcome.map(Some),
    }
}
