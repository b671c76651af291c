//! The problems of a node that need an operator's attention.

mod config_changed;
mod links;
mod old_data;
mod raised;
mod seats;
mod set_back;
mod signing;
mod snapshots;
mod undecrypted;

use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_answers::node::Alarm;
use aegis_answers::{Condition, RemedyCommand};
use aegis_api::level_alarm;
use aegis_drafting::Drafting;
use aegis_ledger::{Genesis, LedgerTime, query};
use aegis_locks::Mutex;
use aegis_peers::Peers;
use aegis_raft::{Clock as _, RaftNode, SystemClock};
use aegis_storage::Store;

pub(super) use self::config_changed::ConfigChanges;
pub(super) use self::old_data::OldData;
use self::raised::RaisedAlarms;
pub(super) use self::set_back::SetBackNodes;
use super::admission::AdmissionControl;
use super::api_certificate::ApiCertificate;
use super::backup_progress::BackupProgress;
use super::comparison::{Comparisons, Fork};
use super::drafts;
use super::leaderless::{REMOVED, leader, left_raft};
use super::replica::LedgerReplica;
use super::setup::NodeSetup;
use crate::cluster::reports::PeerReports;
use crate::disk::cleaning_failure::CleaningFailure;
use crate::disk::lost_files;
use crate::observe::founding;
use crate::outside::OutsideValue;
use crate::validators::seat_keys::SeatKeyFiles;
use crate::validators::validator_links::ValidatorLinks;

/// The alarm `ledger_time_ahead` is raised if ledger time is further ahead of the clocks than this.
/// `raft.clock_tolerance_ms`, the difference that nodes accept, is at most a minute.
const LEDGER_AHEAD_MAX: Duration = Duration::from_secs(60);

pub(super) struct NodeAlarms {
    genesis: Arc<Genesis>,
    api_certificate: Arc<ApiCertificate>,
    raft: Arc<RaftNode>,
    store: Store,
    admission: Arc<AdmissionControl>,
    comparisons: Arc<Comparisons>,
    drafting: Arc<Drafting>,
    reports: Arc<PeerReports>,
    set_back: SetBackNodes,
    validators: ValidatorLinks,
    key_files: SeatKeyFiles,
    peers: Peers,
    backups: Arc<BackupProgress>,
    cleaning: CleaningFailure,
    /// The alarms about files beside the store.
    of_files: OutsideValue<Vec<Alarm>>,
    raised: Mutex<RaisedAlarms>,
}

impl NodeAlarms {
    pub(super) fn new(
        setup: &NodeSetup,
        replica: &LedgerReplica,
        reports: Arc<PeerReports>,
        old_data: OldData,
    ) -> Self {
        let config = Arc::clone(&setup.config);
        let changes = ConfigChanges::new(Arc::clone(&config));
        Self {
            genesis: Arc::clone(&setup.genesis),
            api_certificate: Arc::clone(&setup.api_certificate),
            raft: Arc::clone(&replica.raft),
            store: replica.store.clone(),
            admission: Arc::clone(&replica.admission),
            comparisons: Arc::clone(&replica.comparisons),
            drafting: Arc::clone(&replica.drafting),
            set_back: SetBackNodes::new(setup, replica, Arc::clone(&reports)),
            reports,
            validators: replica.validators.clone(),
            key_files: SeatKeyFiles::of(&config),
            peers: replica.peers.clone(),
            backups: Arc::clone(&replica.backups),
            cleaning: replica.cleaning.clone(),
            of_files: OutsideValue::new(move || changes.alarm().into_iter().chain(old_data.alarms(&config)).collect()),
            raised: Mutex::default(),
        }
    }

    /// Returns the alarms that are raised now.
    pub(super) fn current(&self) -> Vec<Alarm> {
        let mut alarms = Vec::from_iter(self.comparisons.fork(&self.raft).map(Fork::alarm));
        let status = self.raft.status();
        if let Some(index) = self.raft.unreadable() {
            let remedy = "if other nodes run a newer version, install it; otherwise a leader has lied, so keep the data folders of all nodes";
            alarms.push(Alarm::new(Condition::EntryUnreadable, left_raft(index)).with_remedy(remedy));
        } else if self.raft.is_removed() {
            let remedy = "stop it, and take it out of the endpoints of all clients";
            alarms.push(Alarm::new(Condition::NodeRemoved, REMOVED).with_remedy(remedy));
        } else if let Err(detail) = leader(&status) {
            alarms.push(Alarm::new(Condition::NoLeader, detail));
        } else {
            alarms.extend(self.level_alarm());
        }
        if self.reports.has_lost_vote() {
            let problem = "this node has lost its vote, and only one voting node is left";
            let remedy = "if you have removed the others, promote this node or remove it too";
            alarms.push(Alarm::new(Condition::VoteLost, problem).with_remedy(remedy));
        }
        alarms.extend(self.seat_alarms());
        alarms.extend(self.set_back.alarms());
        let clock = self.raft.clock_error();
        if let Some(error) = clock.filter(|error| !error.is_tolerated) {
            let remedy = "correct the clock (`chronyc tracking` shows why it is off); no restart is needed";
            alarms.push(Alarm::new(Condition::ClockOff, error.to_string()).with_remedy(remedy));
        }
        alarms.extend(self.ledger_time_ahead());
        alarms.extend(founding::alarm(&self.store));
        alarms.extend(self.disk_alarms());
        alarms.extend(self.raft.missed_deadline().map(links::alarm));
        alarms.extend(links::unresolved_names(&self.peers));
        alarms.extend(snapshots::alarms(status));
        alarms.extend(self.comparisons.alarms());
        alarms.extend(self.backups.alarm());
        alarms.extend(drafts::alarms(&self.drafting));
        let now = LedgerTime(SystemClock.now_ms());
        // The errors can be ignored here, since a node stops if its store cannot be read.
        let view = self.store.view();
        alarms.extend(undecrypted::alarm(&view, &self.genesis, now).ok().flatten());
        alarms.extend(signing::alarms(&view, &self.genesis).unwrap_or_default());
        alarms.extend(self.api_certificate.alarm(self.raft.id().get()));
        let own = self.raft.members().into_iter().find(|member| member.id == self.raft.id());
        alarms.extend(own.and_then(|own| self.api_certificate.name_alarm(own.id.get(), &own.node.api_addr)));
        alarms.extend(self.distrusted_nodes());
        alarms.extend(self.of_files.get());
        self.raised.lock().date(&mut alarms, clock.map_or(0, |error| error.ahead_ms));
        alarms
    }

    /// A cluster that is being founded raises no alarm, nor does a node that replays old entries.
    fn level_alarm(&self) -> Option<Alarm> {
        let status = self.raft.status();
        // The error can be ignored here, since a node stops if its store cannot be read.
        let core = query::core(&self.store.view()).ok()?;
        level_alarm(core.level).filter(|_| core.audit_entries > 0 && status.applied_index >= status.committed_index)
    }

    fn seat_alarms(&self) -> Vec<Alarm> {
        let held = self.reports.seats_by_node();
        // The error can be ignored here, since a node stops if its store cannot be read.
        let committee = query::newest_committee(&self.store.view(), &self.genesis).ok().flatten();
        let signing = held.iter().filter_map(|(_, seat)| committee.as_ref()?.seats.get(usize::from(seat.0)).cloned());
        let of_keys = seats::of_keys(&self.validators.own.borrow(), self.key_files.folder(), &Vec::from_iter(signing));
        seats::shared(&held).chain(of_keys).collect()
    }

    fn ledger_time_ahead(&self) -> Option<Alarm> {
        // The error can be ignored here, since a node stops if its store cannot be read.
        let time = query::core(&self.store.view()).ok()?.time;
        let own_ahead_ms = self.raft.clock_error().map_or(0, |error| error.ahead_ms);
        let now_ms = SystemClock.now_ms().saturating_add_signed(own_ahead_ms.saturating_neg());
        let ahead = Duration::from_millis(time.0.saturating_sub(now_ms));
        (ahead > LEDGER_AHEAD_MAX).then(|| {
            let problem = format!(
                "ledger time is {} s ahead of the nodes' clocks, because a clock was wrong when entries were \
                 written, and no deadline passes until the clocks catch up",
                ahead.as_secs()
            );
            let remedy = format!("run {} to correct it now", RemedyCommand::CorrectTime);
            Alarm::new(Condition::LedgerTimeAhead, problem).with_remedy(remedy)
        })
    }

    fn disk_alarms(&self) -> Vec<Alarm> {
        // The waiting writes would look like a stalled disk.
        if let Some(alarm) = lost_files::alarm(&self.store) {
            return vec![alarm];
        }
        let mut alarms = Vec::new();
        if self.store.is_low_on_space() {
            let problem = "free disk space is below `storage.free_floor_mib`";
            let remedy = "free some space or enlarge the disk, or this node may stop; meanwhile a node with more \
                          space leads, if there is one";
            alarms.push(Alarm::new(Condition::LowSpace, problem).with_remedy(remedy));
        }
        if let Some(bytes) = self.store.space_awaited_by_cleaning() {
            let problem = format!(
                "erased texts or deleted key shares are still in this node's files; removing them needs {} MiB of \
                 free space",
                bytes.div_ceil(1 << 20)
            );
            let remedy = "free some space or enlarge the disk; the node then cleans its files";
            alarms.push(Alarm::new(Condition::NoSpaceForCleaning, problem).with_remedy(remedy));
        } else {
            alarms.extend(self.cleaning.alarm(Instant::now()));
        }
        if let Some(stall) = self.raft.disk_stall() {
            let problem = format!("the disk has not finished a write for {} s", stall.as_secs());
            let remedy = "check the disk (`dmesg` shows its errors); the node continues when the disk does";
            alarms.push(Alarm::new(Condition::DiskStalled, problem).with_remedy(remedy));
        }
        alarms
    }

    fn distrusted_nodes(&self) -> impl Iterator<Item = Alarm> {
        self.admission.distrusted().into_iter().map(|(node, fault)| {
            let problem = format!(
                "this node does not accept node {node} as leader, because validators reported it ({})",
                fault.as_str()
            );
            let remedy = format!("check that node, then run {}", RemedyCommand::Trust { id: node.get() });
            Alarm::new(Condition::DistrustedNode, problem).with_remedy(remedy).about_node(node.get())
        })
    }
}
