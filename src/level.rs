//! The cluster's level: which members support the next one, which of them block it, and how it rises.
//!
//! Every node asks the others which level they support, whether their disks are nearly full, which committee seats they
//! have, and whether they are standbys. So each node can inform an operator, and a new leader can continue where the last
//! one stopped.
//!
//! The leader raises the level once all members have supported the next one for ten minutes. Until then, any of them
//! may still go back to its older version. Nodes that are too old to answer this question count as level 1. An operator
//! can tell a node to hold the level, which blocks it for the whole cluster.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use aegis_api::{ChangeError, Hindrance, KeptBack, LevelStanding, NodeNumber};
use aegis_committee::SeatHandle;
use aegis_config::AutopilotConfig;
use aegis_crypto::SeatNo;
use aegis_ledger::{Answer, Command, Entry, Level, Principal, codec, query};
use aegis_peers::{Lane, PeerError, PeerMethod, PeerRefusal, Peers, RefusalCode};
use aegis_raft::{RaftMemberRole, RaftNode};
use aegis_storage::Store;
use bytes::Bytes;
use futures::future::join_all;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::contacts::Contact;
use crate::observe;

/// The method by which nodes ask each other about the level.
pub const LEVEL: PeerMethod = PeerMethod::call("/level", Lane::Control, 64, 64);

/// The flag that is set on the node while an operator holds the level.
const HOLD_FLAG: &str = "level-held";
/// The flag that is set on a node that has voted in Raft.
const VOTED_FLAG: &str = "has-voted";
/// How long all members must have supported the next level before it rises automatically.
const RAISE_DELAY: Duration = Duration::from_secs(600);
/// The interval between questions to the members.
const ASK_INTERVAL: Duration = Duration::from_secs(5);
const ANSWER_TIMEOUT: Duration = Duration::from_secs(1);
/// A member is reported as silent only after this many unanswered questions, since a busy member may miss one.
const QUESTIONS_MAX: usize = 3;

#[derive(Serialize, Deserialize)]
enum Question {
    V1(QuestionKind),
    /// Like `V1`, but the answer also has a [`StandbyReport`]. Unknown to version 7534562.
    V2(QuestionKind),
}

#[derive(Clone, Copy, Serialize, Deserialize)]
enum QuestionKind {
    /// Asks which level the member supports.
    SupportedLevel,
    /// Tells the member to hold the level, or to release it.
    Hold(bool),
}

#[derive(Serialize, Deserialize)]
enum LevelReply {
    V1(LevelReport),
    V2(LevelReport, StandbyReport),
}

/// What a member tells the autopilot about itself.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StandbyReport {
    /// Whether the member, when it leads, replaces dead voting nodes. `None` if it did not say.
    pub(crate) replaces: Option<bool>,
    /// Whether the member can replace a voting node.
    pub(crate) is_standby: bool,
    pub(crate) zone: Option<String>,
}

/// A member's answer about itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct LevelReport {
    /// The number of the highest level that the member supports.
    supported: u32,
    /// Whether an operator told the member to hold the level.
    holds: bool,
    /// Whether the member's disk is nearly full, so it should not lead.
    lacks_space: bool,
    /// The member's committee seat, if it has one.
    seat: Option<u8>,
}

impl LevelReport {
    /// The answer that is assumed for nodes too old to know the question.
    const OLDEST: Self = Self {
        supported: Level::One.number(),
        holds: false,
        lacks_space: false,
        seat: None,
    };

    /// Returns why a member with this answer blocks the next level, if it does.
    fn hindrance(self, next: u32) -> Option<Hindrance> {
        match self {
            Self { supported, .. } if supported < next => Some(Hindrance::Older),
            Self { holds: true, .. } => Some(Hindrance::Holds),
            Self { .. } => None,
        }
    }
}

/// A member's last answer (`None` if it did not answer), and the time since which the answer about the level has been
/// the same.
#[derive(Clone, Debug)]
struct LastReport {
    report: Option<LevelReport>,
    since: Instant,
    /// The last one that the member sent. It stays known while the member is silent.
    standby: StandbyReport,
}

/// Why the level was not raised.
#[derive(Debug)]
pub enum RaiseLevelError {
    /// These members block the next level.
    KeptBack(Vec<KeptBack>),
    /// The change could not be committed.
    Failed(String),
}

/// A node's view of the cluster's level.
pub struct Levels {
    raft: Arc<RaftNode>,
    peers: Peers,
    store: Store,
    /// The node's committee seat, if it has one.
    seat: Option<SeatHandle>,
    /// The highest level that this node supports.
    known: Level,
    /// The level at which the cluster is founded, if one is configured.
    founding: Option<Level>,
    autopilot: AutopilotConfig,
    last_reports: Mutex<BTreeMap<aegis_peers::NodeId, LastReport>>,
    contacts: Mutex<BTreeMap<aegis_peers::NodeId, Contact>>,
}

impl Levels {
    #[must_use]
    pub fn new(
        raft: Arc<RaftNode>,
        peers: Peers,
        store: Store,
        seat: Option<SeatHandle>,
        known: Level,
        founding: Option<Level>,
        autopilot: AutopilotConfig,
    ) -> Self {
        Self {
            raft,
            peers,
            store,
            seat,
            known,
            founding,
            autopilot,
            last_reports: Mutex::default(),
            contacts: Mutex::default(),
        }
    }

    /// The current level, as far as this node has applied the log.
    fn current(&self) -> Level {
        // The result does not matter if the store cannot be read, since the node stops then.
        query::core(&self.store.view()).map_or(Level::One, |core| core.level)
    }

    /// The level after the current one, if this node supports it.
    fn next(&self) -> Option<Level> {
        self.after(self.current())
    }

    fn after(&self, current: Level) -> Option<Level> {
        let mut later = Level::ALL.into_iter().filter(|level| *level > current);
        later.next().filter(|next| *next <= self.known)
    }

    /// Describes the level for operators.
    #[must_use]
    pub fn standing(&self) -> LevelStanding {
        let current = self.current();
        let next = self.after(current);
        let (mut kept_back, mut rises_in) = self.outlook(next.unwrap_or(self.known).number());
        if next.is_none() {
            // There is no next level yet. But an operator may already hold the level, before the nodes get a version
            // that supports the next one.
            kept_back.retain(|blocker| blocker.reason == Hindrance::Holds);
            rises_in = None;
        }
        LevelStanding {
            number: current.number(),
            known: self.known.number(),
            kept_back,
            rises_in,
        }
    }

    /// Returns the members that block the next level, or else the time until the level rises.
    fn outlook(&self, next: u32) -> (Vec<KeptBack>, Option<Duration>) {
        let members = self.raft.members();
        let last_reports = self
            .last_reports
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        let members = members
            .iter()
            .map(|member| (member.id, last_reports.get(&member.id).cloned()));
        outlook(next, members, Instant::now())
    }

    /// Returns the committee seats of the members that answered.
    pub(crate) fn seats_by_node(&self) -> Vec<(NodeNumber, SeatNo)> {
        let last_reports = self
            .last_reports
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        let members = self.raft.members().into_iter();
        let seated = members.filter_map(|member| {
            let seat = last_reports.get(&member.id)?.report?.seat?;
            Some((NodeNumber(member.id.get()), SeatNo(seat)))
        });
        seated.collect()
    }

    /// Whether the member's last answer said that its disk is nearly full.
    pub(crate) fn lacks_space(&self, node: aegis_peers::NodeId) -> bool {
        let last_reports = self
            .last_reports
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        let report = last_reports
            .get(&node)
            .and_then(|last_report| last_report.report);
        report.is_some_and(|report| report.lacks_space)
    }

    /// Returns what a member last told the autopilot.
    pub(crate) fn standby_report(&self, node: aegis_peers::NodeId) -> StandbyReport {
        let last_reports = self
            .last_reports
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        let report = last_reports.get(&node);
        report.map_or_else(StandbyReport::default, |last| last.standby.clone())
    }

    /// Returns how a member has answered this node's questions; `None` if it was not asked yet.
    pub(crate) fn contact(&self, node: aegis_peers::NodeId) -> Option<Contact> {
        let contacts = self.contacts.lock().unwrap_or_else(PoisonError::into_inner);
        contacts.get(&node).cloned()
    }

    fn record_contact(&self, node: aegis_peers::NodeId, round_trip: Option<Duration>) {
        let now = Timestamp::now();
        let mut contacts = self.contacts.lock().unwrap_or_else(PoisonError::into_inner);
        let contact = contacts.entry(node).or_insert_with(|| Contact::new(now));
        contact.record(round_trip, now);
        observe::round_trip(node, contact.round_trip());
    }

    fn own_report(&self) -> LevelReport {
        LevelReport {
            supported: self.known.number(),
            holds: self.store.is_marked(HOLD_FLAG),
            lacks_space: self.store.is_low_on_space(),
            seat: self
                .seat
                .as_ref()
                .and_then(|seat| Some(seat.status()?.seat.0)),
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
    fn mark_as_voter(&self) -> std::io::Result<()> {
        let members = self.raft.members();
        let mut voters = members
            .iter()
            .filter(|member| member.role == RaftMemberRole::Voter);
        match voters.any(|voter| voter.id == self.raft.id()) && !self.store.is_marked(VOTED_FLAG) {
            true => self.store.mark(VOTED_FLAG, true),
            false => Ok(()),
        }
    }

    /// Answers a question of another node.
    pub fn answer(&self, body: &[u8]) -> Result<Bytes, PeerRefusal> {
        let question = codec::decode(body, "question about the level")
            .map_err(|error| PeerRefusal::new(RefusalCode::Malformed, error))?;
        let (Question::V1(kind) | Question::V2(kind)) = question;
        if let QuestionKind::Hold(holds) = kind {
            self.hold_on_this_node(holds)
                .map_err(|error| PeerRefusal::new(RefusalCode::Failed, error))?;
        }
        Ok(encode(&match question {
            Question::V1(_) => LevelReply::V1(self.own_report()),
            Question::V2(_) => LevelReply::V2(self.own_report(), self.own_standby_report()),
        }))
    }

    fn hold_on_this_node(&self, holds: bool) -> std::io::Result<()> {
        self.store.mark(HOLD_FLAG, holds)?;
        tracing::info!(
            holds,
            "an operator told this node to hold or release the cluster's level"
        );
        Ok(())
    }

    async fn ask(
        &self,
        node: aegis_peers::NodeId,
        kind: QuestionKind,
    ) -> Result<(LevelReport, StandbyReport), PeerError> {
        let call = |question: Question| {
            let question = encode(&question);
            self.peers.call(node, LEVEL, question, ANSWER_TIMEOUT)
        };
        let asked_at = Instant::now();
        let reply = match call(Question::V2(kind)).await {
            Err(PeerError::Refused { source, .. }) if source.code() == RefusalCode::Malformed => {
                call(Question::V1(kind)).await
            }
            reply => reply,
        };
        let answered = matches!(reply, Ok(_) | Err(PeerError::Refused { .. }));
        self.record_contact(node, answered.then(|| asked_at.elapsed()));
        let oldest = || (LevelReport::OLDEST, StandbyReport::default());
        match reply {
            // An answer that this version cannot read comes from a newer node. It counts like the answer of a node that
            // does not know the question.
            Ok(reply) => Ok(match codec::decode(&reply, "answer about the level") {
                Ok(LevelReply::V1(level)) => (level, StandbyReport::default()),
                Ok(LevelReply::V2(level, standby)) => (level, standby),
                Err(_) => oldest(),
            }),
            Err(PeerError::Refused { source, .. })
                if source.code() == RefusalCode::UnknownMethod =>
            {
                Ok(oldest())
            }
            Err(error) => Err(error),
        }
    }

    /// Tells every member to hold the level, or to release it.
    ///
    /// One member is enough to hold the level, so members that do not answer are skipped. Releasing it fails unless all
    /// members answer.
    pub async fn hold(&self, holds: bool) -> Result<(), ChangeError> {
        let failed = |reason: String| ChangeError::Failed { reason };
        self.hold_on_this_node(holds)
            .map_err(|error| failed(error.to_string()))?;
        let others = self.others();
        let answers = others
            .iter()
            .map(|node| self.ask(*node, QuestionKind::Hold(holds)));
        for (node, report) in others.iter().zip(join_all(answers).await) {
            let missed = report.is_err();
            self.record_report(*node, report.ok());
            if missed && !holds {
                let node = NodeNumber(node.get());
                return Err(ChangeError::Unreachable { node });
            }
        }
        Ok(())
    }

    fn others(&self) -> Vec<aegis_peers::NodeId> {
        let members = self.raft.members().into_iter().map(|member| member.id);
        members.filter(|id| *id != self.raft.id()).collect()
    }

    fn record_report(
        &self,
        node: aegis_peers::NodeId,
        report: Option<(LevelReport, StandbyReport)>,
    ) {
        let (report, standby) = report.unzip();
        let mut last_reports = self
            .last_reports
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        let before = last_reports.get(&node);
        // `since` only changes with the answer about the level. The state of the member's disk does not matter.
        let of_level =
            |report: Option<LevelReport>| report.map(|report| (report.supported, report.holds));
        let since = before
            .filter(|before| of_level(before.report) == of_level(report))
            .map_or_else(Instant::now, |before| before.since);
        let standby = standby.or_else(|| before.map(|before| before.standby.clone()));
        let last_report = LastReport {
            report,
            since,
            standby: standby.unwrap_or_default(),
        };
        last_reports.insert(node, last_report);
    }

    /// Raises the level now, as the leader. The members in `without` need not support it.
    pub async fn raise(&self, without: &[u64]) -> Result<(), RaiseLevelError> {
        let may_rise = self.may_rise(without).await;
        may_rise.map_err(RaiseLevelError::KeptBack)?;
        match self.next() {
            Some(next) => self.propose(next).await.map_err(RaiseLevelError::Failed),
            None => Ok(()),
        }
    }

    /// Asks every member whether the next level may take effect, and returns those that block it. Succeeds if no member
    /// supports a higher level. The members in `without` need not support the next level, except the leader: it cannot
    /// propose a level that it does not know.
    pub async fn may_rise(&self, without: &[u64]) -> Result<(), Vec<KeptBack>> {
        let next = self.current().number() + 1;
        let mut kept_back = Vec::new();
        for _ in 0..QUESTIONS_MAX {
            self.ask_all().await;
            if !self.is_known(next) {
                return Ok(());
            }
            (kept_back, _) = self.outlook(next);
            let leader = self.raft.status().leader.map(|leader| leader.get());
            kept_back.retain(|blocker| {
                let leads = blocker.reason == Hindrance::Older && leader == Some(blocker.node.0);
                leads || !without.contains(&blocker.node.0)
            });
            if kept_back
                .iter()
                .all(|blocker| blocker.reason != Hindrance::Silent)
            {
                break;
            }
        }
        if kept_back.is_empty() {
            Ok(())
        } else {
            Err(kept_back)
        }
    }

    /// Whether any member supports this level.
    fn is_known(&self, level: u32) -> bool {
        let last_reports = self
            .last_reports
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        let members = self.raft.members().into_iter();
        let mut reports = members.filter_map(|member| last_reports.get(&member.id)?.report);
        reports.any(|report| report.supported >= level)
    }

    async fn propose(&self, to: Level) -> Result<(), String> {
        let entry = Entry {
            principal: Principal::System,
            request: None,
            command: Command::RaiseLevel { to },
        };
        let committed = self.raft.submit(entry.encode().into()).await;
        let committed = committed.map_err(|error| error.to_string())?;
        let answer = Answer::decode(&committed.answer).map_err(|error| error.to_string())?;
        answer.outcome.map_err(|refusal| refusal.to_string())?;
        tracing::info!(to = to.number(), "raised the cluster's level");
        Ok(())
    }

    /// Asks every member for its state.
    pub(crate) async fn ask_all(&self) {
        if let Err(error) = self.mark_as_voter() {
            tracing::warn!(%error, "cannot record on the disk that this node votes; will retry");
        }
        let own = (self.own_report(), self.own_standby_report());
        self.record_report(self.raft.id(), Some(own));
        let others = self.others();
        let reports = join_all(
            others
                .iter()
                .map(|node| self.ask(*node, QuestionKind::SupportedLevel)),
        )
        .await;
        for (node, report) in others.into_iter().zip(reports) {
            self.record_report(node, report.ok());
        }
    }

    /// Asks another member for its state now. If it does not answer, its last answer stays valid.
    pub(crate) async fn ask_again(&self, node: aegis_peers::NodeId) {
        if self.others().contains(&node)
            && let Ok(report) = self.ask(node, QuestionKind::SupportedLevel).await
        {
            self.record_report(node, Some(report));
        }
    }

    /// Whether the cluster has not reached yet the level at which it is founded.
    #[must_use]
    pub fn is_being_founded(&self) -> bool {
        self.founding_level().is_some()
    }

    fn founding_level(&self) -> Option<Level> {
        let core = query::core(&self.store.view()).ok()?;
        self.founding
            .filter(|founding| core.level < *founding && core.proposals == 0)
    }

    /// Raises a new cluster to the level at which it is founded. Then keeps asking the members, and raises the level
    /// when it is due.
    pub async fn follow(self: Arc<Self>) {
        while let Some(level) = self.founding_level() {
            tokio::select! {
                () = self.raft.leads(true) => self.try_to_propose(level).await,
                // Another node leads the cluster, and raises the level.
                () = tokio::time::sleep(ANSWER_TIMEOUT) => {}
            }
        }
        loop {
            self.ask_all().await;
            if let Some(next) = self.next() {
                let is_due = self.outlook(next.number()).1 == Some(Duration::ZERO);
                if is_due && self.raft.status().leader == Some(self.raft.id()) {
                    self.try_to_propose(next).await;
                }
            }
            tokio::time::sleep(ASK_INTERVAL).await;
        }
    }

    /// Proposes a level. It may fail while there is no leader, so the caller repeats it.
    async fn try_to_propose(&self, level: Level) {
        if let Err(error) = self.propose(level).await {
            tracing::warn!(error, "could not raise the cluster's level; will retry");
            tokio::time::sleep(ANSWER_TIMEOUT).await;
        }
    }
}

/// Returns the members that block the next level, or else the time until the level rises.
fn outlook(
    next: u32,
    members: impl Iterator<Item = (aegis_peers::NodeId, Option<LastReport>)>,
    now: Instant,
) -> (Vec<KeptBack>, Option<Duration>) {
    let mut kept_back = Vec::new();
    let mut longest_wait = Duration::ZERO;
    for (id, last_report) in members {
        let report =
            last_report.and_then(|last_report| Some((last_report.report?, last_report.since)));
        let reason = match report {
            Some((report, _)) => report.hindrance(next),
            None => Some(Hindrance::Silent),
        };
        if let Some(reason) = reason {
            let node = NodeNumber(id.get());
            kept_back.push(KeptBack { node, reason });
        } else if let Some((_, since)) = report {
            let known_for = now.saturating_duration_since(since);
            longest_wait = longest_wait.max(RAISE_DELAY.saturating_sub(known_for));
        }
    }
    let rises_in = kept_back.is_empty().then_some(longest_wait);
    (kept_back, rises_in)
}

fn encode<T: Serialize>(message: &T) -> Bytes {
    postcard::to_allocvec(message)
        .expect("messages about the level are plain data, which always encodes")
        .into()
}

#[cfg(test)]
mod tests {
    use super::*;

    const REPORT: LevelReport = LevelReport {
        supported: 2,
        holds: false,
        lacks_space: false,
        seat: Some(3),
    };

    fn outlook_after(
        reports: &[Option<LevelReport>],
        minutes: u64,
    ) -> (Vec<(u64, Hindrance)>, Option<u64>) {
        let since = Instant::now();
        let members = (1..).zip(reports).map(|(id, report)| {
            let last_report = LastReport {
                report: *report,
                since,
                standby: StandbyReport::default(),
            };
            (aegis_peers::NodeId::new(id).unwrap(), Some(last_report))
        });
        let now = since + Duration::from_secs(60 * minutes);
        let (kept_back, rises_in) = outlook(2, members, now);
        let kept_back = kept_back
            .iter()
            .map(|blocker| (blocker.node.0, blocker.reason));
        (kept_back.collect(), rises_in.map(|left| left.as_secs()))
    }

    #[test]
    fn the_level_rises_after_all_members_support_it() {
        let all = [Some(REPORT); 3];
        assert_eq!(outlook_after(&all, 0), (vec![], Some(600)));
        assert_eq!(outlook_after(&all, 9), (vec![], Some(60)));
        assert_eq!(outlook_after(&all, 10), (vec![], Some(0)));
        let holds = LevelReport {
            holds: true,
            ..REPORT
        };
        let reports = [Some(REPORT), Some(LevelReport::OLDEST), None, Some(holds)];
        let expected = vec![
            (2, Hindrance::Older),
            (3, Hindrance::Silent),
            (4, Hindrance::Holds),
        ];
        assert_eq!(outlook_after(&reports, 99), (expected, None));
    }

    #[test]
    fn messages_have_a_fixed_encoding() {
        assert_eq!(
            &encode(&Question::V1(QuestionKind::SupportedLevel))[..],
            [0, 0]
        );
        assert_eq!(
            &encode(&Question::V1(QuestionKind::Hold(true)))[..],
            [0, 1, 1]
        );
        assert_eq!(&encode(&LevelReply::V1(REPORT))[..], [0, 2, 0, 0, 1, 3]);
        assert_eq!(
            &encode(&Question::V2(QuestionKind::SupportedLevel))[..],
            [1, 0]
        );
        let standby = StandbyReport {
            replaces: Some(false),
            is_standby: true,
            zone: Some("z".repeat(32)),
        };
        let reply = encode(&LevelReply::V2(REPORT, standby));
        assert_eq!(reply[..11], [1, 2, 0, 0, 1, 3, 1, 0, 1, 1, 32]);
        assert!(
            reply.len() < 64,
            "the longest reply has {} bytes",
            reply.len()
        );
    }
}
