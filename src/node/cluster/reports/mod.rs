//! Members report to each other which level they support, whether their disks are nearly full, which
//! committee seats they have, and whether they are standbys.
//!
//! Every node asks all others. So each node can inform an operator, and a new leader can continue where the last one
//! stopped. An answer that this node does not understand counts as silence.

mod protocol;
mod seats;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_answers::cluster::NodeNumber;
use aegis_api::ChangeError;
use aegis_committee::SeatDelays as _;
use aegis_config::AutopilotConfig;
use aegis_crypto::SeatNo;
use aegis_ledger::{Level, codec};
use aegis_locks::Mutex;
use aegis_peers::{NodeId, PeerError, PeerRefusal, Peers, RefusalCode};
use aegis_raft::{RaftMemberRole, RaftNode};
use aegis_storage::Store;
use bytes::Bytes;
use futures::future::join_all;

pub(crate) use self::protocol::{LEVEL, LevelReport};
use self::protocol::{LevelReply, Question, QuestionKind, StandbyReport, encode};
use self::seats::{Nonce, SeatHolders};
use super::member_records::learner_role;
use crate::admission::AdmissionControl;
use crate::observe::contacts::Contacts;
use crate::observe::targets;
use crate::replica::LedgerReplica;
use crate::setup::NodeSetup;
use crate::validators::delays::Delays;

/// The flag that is set on the node while an operator holds the level.
const HOLD_FLAG: &str = "level-held";
/// The flag that is set on a node that has voted in Raft.
const VOTED_FLAG: &str = "has-voted";
const ANSWER_TIMEOUT: Duration = Duration::from_secs(1);
/// A member writes an order to its disk before it answers.
const ORDER_TIMEOUT: Duration = Duration::from_secs(5);

/// A member's last answer (`None` if it did not answer), and the time since which the answer about the level has been
/// the same.
#[derive(Clone, Debug)]
struct LastReport {
    report: Option<LevelReport>,
    since: Instant,
    /// The last one that the member sent. It stays known while the member is silent.
    standby: StandbyReport,
}

/// A member's last answer, and the time since which its answer about the level has been the same. `None` if the member
/// is silent.
pub(super) type LevelAnswer = Option<(LevelReport, Instant)>;

/// Asks the members for their reports, remembers the last ones, and answers with this node's own.
pub(crate) struct PeerReports {
    raft: Arc<RaftNode>,
    peers: Peers,
    pub(super) store: Store,
    seats: SeatHolders,
    admission: Arc<AdmissionControl>,
    delays: Arc<Delays>,
    /// The highest level that this node supports.
    known: Level,
    autopilot: AutopilotConfig,
    last_reports: Mutex<BTreeMap<NodeId, LastReport>>,
    pub(crate) contacts: Arc<Contacts>,
}

impl PeerReports {
    pub(super) fn new(setup: &NodeSetup, replica: &LedgerReplica) -> Self {
        let config = &setup.config;
        Self {
            raft: Arc::clone(&replica.raft),
            peers: replica.peers.clone(),
            store: replica.store.clone(),
            seats: SeatHolders::new(Arc::clone(&setup.genesis), replica),
            admission: Arc::clone(&replica.admission),
            delays: Arc::clone(&replica.delays),
            known: config.known_level(),
            autopilot: config.autopilot.clone(),
            last_reports: Mutex::default(),
            contacts: Arc::default(),
        }
    }

    /// Returns what each member last said about the level.
    pub(super) fn level_answers(&self) -> Vec<(NodeId, LevelAnswer)> {
        let members = self.raft.members().into_iter();
        let last_reports = self.last_reports.lock();
        let answer = |id| {
            let last = last_reports.get(&id)?;
            Some((last.report?, last.since))
        };
        members.map(|member| (member.id, answer(member.id))).collect()
    }

    pub(crate) fn seats_by_node(&self) -> Vec<(NodeNumber, SeatNo)> {
        self.seats.by_node()
    }

    /// Whether the member's last answer said that its disk is nearly full.
    pub(crate) fn lacks_space(&self, node: NodeId) -> bool {
        let last_reports = self.last_reports.lock();
        let report = last_reports.get(&node).and_then(|last_report| last_report.report);
        report.is_some_and(|report| report.lacks_space)
    }

    /// Returns what a member last told the autopilot.
    pub(crate) fn standby_report(&self, node: NodeId) -> StandbyReport {
        let last_reports = self.last_reports.lock();
        let report = last_reports.get(&node);
        report.map_or_else(StandbyReport::default, |last| last.standby.clone())
    }

    pub(crate) fn is_standby(&self, node: NodeId) -> bool {
        self.standby_report(node).is_standby && learner_role(&self.store, node).is_some_and(|it| it.is_standby)
    }

    pub(super) fn voters(&self) -> Vec<NodeId> {
        self.raft.members().into_iter().filter(|it| it.role == RaftMemberRole::Voter).map(|it| it.id).collect()
    }

    pub(crate) fn votes(&self, node: NodeId) -> bool {
        self.voters().contains(&node)
    }

    /// Only the autopilot takes the vote from a member, and it needs three voters.
    pub(crate) fn has_lost_vote(&self) -> bool {
        let own = self.raft.id();
        matches!(self.voters()[..], [only] if only != own)
            && self.raft.members().iter().any(|it| it.id == own)
            && self.store.is_marked(VOTED_FLAG)
    }

    fn own_report(&self) -> LevelReport {
        LevelReport {
            supported: self.known.number(),
            holds: self.store.is_marked(HOLD_FLAG),
            lacks_space: self.store.is_low_on_space() || self.store.lost_file().is_some(),
            seat: None,
        }
    }

    fn own_standby_report(&self) -> StandbyReport {
        StandbyReport {
            replaces: Some(self.autopilot.replace),
            is_standby: self.autopilot.standby || self.store.is_marked(VOTED_FLAG),
            zone: self.autopilot.zone.clone(),
        }
    }

    /// Records on the disk that this node votes. If it is replaced later, it is a standby from then on.
    async fn mark_as_voter(&self) -> std::io::Result<()> {
        if self.votes(self.raft.id()) && !self.store.is_marked(VOTED_FLAG) {
            let store = self.store.clone();
            tokio::task::spawn_blocking(move || store.mark(VOTED_FLAG, true)).await?
        } else {
            Ok(())
        }
    }

    /// Answers a question of another node.
    pub(crate) async fn answer(self: Arc<Self>, from: NodeId, body: Bytes) -> Result<Bytes, PeerRefusal> {
        let question = codec::decode(&body, "question about the level")
            .map_err(|error| PeerRefusal::new(RefusalCode::Malformed, error))?;
        let (kind, nonce) = match question {
            Question::V1 => return Err(PeerRefusal::new(RefusalCode::Malformed, "the question is too old")),
            Question::V2(kind) => (kind, None),
            Question::V3(kind, nonce) => (kind, Some(nonce)),
        };
        // A voter's word counts for an operator's order, since the other members must not see the token.
        match kind {
            QuestionKind::SupportedLevel => {}
            QuestionKind::Hold(holds) if self.votes(from) => {
                self.hold_on_this_node(holds).map_err(PeerRefusal::failed)?
            }
            QuestionKind::Trust(node) if self.votes(from) && node != from => {
                self.admission.trust(node).await.map_err(PeerRefusal::failed)?
            }
            QuestionKind::Hold(_) | QuestionKind::Trust(_) => {
                return Err(PeerRefusal::failed("the sender may not give this order"));
            }
        }
        let reply = nonce.map(|nonce| LevelReply::V3 {
            presence: self.seats.prove(nonce),
            level: self.own_report(),
            standby: self.own_standby_report(),
            sync_ms: u16::try_from(self.delays.own().as_millis()).unwrap_or(u16::MAX),
        });
        Ok(reply.as_ref().map(encode).unwrap_or_default())
    }

    fn hold_on_this_node(&self, holds: bool) -> std::io::Result<()> {
        self.store.mark(HOLD_FLAG, holds)?;
        tracing::info!(
            target: targets::LEVEL,
            holds,
            "an operator told this node to hold or release the cluster's level"
        );
        Ok(())
    }

    async fn ask(&self, node: NodeId, kind: QuestionKind) -> Option<(LevelReport, StandbyReport)> {
        let mut nonce = Nonce::default();
        let is_fresh = getrandom::fill(&mut nonce).is_ok();
        let asked_at = Instant::now();
        let reply = self.peers.call(node, LEVEL, encode(&Question::V3(kind, nonce)), ANSWER_TIMEOUT).await;
        let answered = matches!(reply, Ok(_) | Err(PeerError::Refused { .. }));
        self.contacts.record(node, answered.then(|| asked_at.elapsed()));
        let (report, key, sync_ms) = match reply.as_ref().map(|reply| codec::decode(reply, "answer about the level")) {
            Ok(Ok(LevelReply::V3 { level, standby, sync_ms, presence })) => {
                let key = presence.filter(|_| is_fresh).and_then(|it| self.seats.verify(node, nonce, &it));
                (Some((level, standby)), key, sync_ms)
            }
            _ => (None, None, 0),
        };
        let delay = Duration::from_millis(sync_ms.into()) + self.peers.round_trip(node) / 2;
        self.delays.record_other(node, self.seats.record(node, key).then_some(delay));
        report
    }

    /// Tells every member to hold the level, or to release it.
    ///
    /// One member is enough to hold the level, so members that do not answer are skipped. Releasing it fails unless all
    /// members answer.
    pub(crate) async fn hold(&self, holds: bool) -> Result<(), ChangeError> {
        let failed = |reason: String| ChangeError::Failed { reason };
        self.hold_on_this_node(holds).map_err(|error| failed(error.to_string()))?;
        let others = self.others();
        let answers = others.iter().map(|node| self.ask(*node, QuestionKind::Hold(holds)));
        for (node, report) in others.iter().zip(join_all(answers).await) {
            let missed = report.is_none();
            self.record_report(*node, report);
            if missed && !holds {
                let node = NodeNumber(node.get());
                return Err(ChangeError::Unreachable { node });
            }
        }
        Ok(())
    }

    /// Tells a member to accept a node as leader again.
    pub(crate) async fn trust(&self, node: NodeId, member: NodeId) -> Result<(), ChangeError> {
        if member == self.raft.id() {
            return self.admission.trust(node).await.map_err(|reason| ChangeError::Failed { reason });
        }
        let question = encode(&Question::V2(QuestionKind::Trust(node)));
        let told = self.peers.call(member, LEVEL, question, ORDER_TIMEOUT).await;
        told.map(drop).map_err(|_| ChangeError::Unreachable { node: NodeNumber(member.get()) })
    }

    fn others(&self) -> Vec<NodeId> {
        let members = self.raft.members().into_iter().map(|member| member.id);
        members.filter(|id| *id != self.raft.id()).collect()
    }

    fn record_report(&self, node: NodeId, report: Option<(LevelReport, StandbyReport)>) {
        let (report, standby) = report.unzip();
        let mut last_reports = self.last_reports.lock();
        let before = last_reports.get(&node);
        // `since` only changes with the answer about the level. The state of the member's disk does not matter.
        let of_level = |report: Option<LevelReport>| report.map(|report| (report.supported, report.holds));
        let since = before
            .filter(|before| of_level(before.report) == of_level(report))
            .map_or_else(Instant::now, |before| before.since);
        let standby = standby.or_else(|| before.map(|before| before.standby.clone()));
        let last_report = LastReport { report, since, standby: standby.unwrap_or_default() };
        last_reports.insert(node, last_report);
    }

    /// Asks every member for its state.
    pub(crate) async fn ask_all(&self) {
        if let Err(error) = self.mark_as_voter().await {
            tracing::warn!(
                target: targets::LEVEL, %error,
                "cannot record on the disk that this node votes; will retry"
            );
        }
        let own = (self.own_report(), self.own_standby_report());
        self.record_report(self.raft.id(), Some(own));
        let others = self.others();
        self.delays.forget_all_but(&others);
        let reports = join_all(others.iter().map(|node| self.ask(*node, QuestionKind::SupportedLevel))).await;
        for (node, report) in others.into_iter().zip(reports) {
            self.record_report(node, report);
        }
    }

    /// Asks another member for its state now. If it does not answer, its last answer stays valid.
    pub(crate) async fn ask_again(&self, node: NodeId) {
        if self.others().contains(&node)
            && let Some(report) = self.ask(node, QuestionKind::SupportedLevel).await
        {
            self.record_report(node, Some(report));
        }
    }
}
