//! The cluster's level: which members block the next one, and how it rises.
//!
//! The leader raises the level once all members have supported the next one for ten minutes. Until then, any of them
//! may still go back to its older version. An operator can tell a node to hold the level, which blocks it for the whole
//! cluster.
//!
//! Below [`Level::OLDEST_SERVED`], which includes a new cluster, the leader raises the level at once, in one entry. It needs
//! only a majority of the voters for that, since a hold or a lost node must not keep old data closed (ADR 16).

use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_answers::cluster::{Hindrance, KeptBack, NodeNumber};
use aegis_api::LevelStanding;
use aegis_config::Config;
use aegis_ledger::{Answer, Command, Entry, Level, Principal, query};
use aegis_peers::NodeId;
use aegis_raft::RaftNode;
use aegis_storage::Store;
use futures::FutureExt as _;

use super::reports::{LevelAnswer, LevelReport, PeerReports};
use crate::observe::targets;

/// How long all members must have supported the next level before it rises automatically.
const RAISE_DELAY: Duration = Duration::from_secs(600);
/// The interval between questions to the members.
const ASK_INTERVAL: Duration = Duration::from_secs(5);
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// A member is reported as silent only after this many unanswered questions, since a busy member may miss one.
const QUESTIONS_MAX: usize = 3;

/// Why the level was not raised.
#[derive(Debug)]
pub(crate) enum RaiseLevelError {
    /// These members block the next level.
    KeptBack(Vec<KeptBack>),
    /// The change could not be committed.
    Failed(String),
}

/// A node's view of the cluster's level.
pub(crate) struct Levels {
    raft: Arc<RaftNode>,
    store: Store,
    reports: Arc<PeerReports>,
    /// The highest level that this node supports.
    known: Level,
    /// The level at which a new cluster begins.
    founding: Level,
}

impl Levels {
    pub(super) fn new(config: &Config, raft: Arc<RaftNode>, store: Store, reports: Arc<PeerReports>) -> Self {
        Self { raft, store, reports, known: config.known_level(), founding: config.founding_level() }
    }

    /// The current level, as far as this node has applied the log.
    fn current(&self) -> Level {
        // The result does not matter if the store cannot be read, since the node stops then.
        query::core(&self.store.view()).map_or(Level::One, |core| core.level)
    }

    /// The level to which the cluster rises next, if this node supports it.
    fn next(&self) -> Option<Level> {
        let core = query::core(&self.store.view()).ok()?;
        match (core.level.is_served(), core.proposals) {
            (true, _) => Level::from_number(core.level.number() + 1).filter(|next| self.known.reaches(*next)),
            (false, 0) => Some(self.founding),
            (false, _) => Some(Level::OLDEST_SERVED),
        }
    }

    /// Describes the level for operators.
    pub(crate) fn standing(&self) -> LevelStanding {
        let (current, next) = (self.current(), self.next());
        let (mut kept_back, mut rises_in) = self.outlook(next.unwrap_or(self.known).number());
        if next.is_none() || !current.is_served() {
            // There is no next level yet, or it waits only for a leader. But an operator may already hold the level, before
            // the nodes get a version that supports the next one.
            kept_back.retain(|blocker| blocker.reason == Hindrance::Holds);
            rises_in = None;
        }
        LevelStanding { number: current.number(), known: self.known.number(), kept_back, rises_in }
    }

    /// Returns the members that block the next level, or else the time until the level rises.
    fn outlook(&self, next: u32) -> (Vec<KeptBack>, Option<Duration>) {
        outlook(next, self.reports.level_answers(), Instant::now())
    }

    /// Raises the level now, as the leader. The members in `without` need not support it.
    pub(crate) async fn raise(&self, without: &[u64]) -> Result<(), RaiseLevelError> {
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
    pub(crate) async fn may_rise(&self, without: &[u64]) -> Result<(), Vec<KeptBack>> {
        let next = self.current().number() + 1;
        let mut kept_back = Vec::new();
        for _ in 0..QUESTIONS_MAX {
            self.reports.ask_all().await;
            if !self.is_known(next) {
                return Ok(());
            }
            (kept_back, _) = self.outlook(next);
            let leader = self.raft.status().leader.map(|leader| leader.get());
            kept_back.retain(|blocker| {
                let leads = blocker.reason == Hindrance::Older && leader == Some(blocker.node.0);
                leads || !without.contains(&blocker.node.0)
            });
            if kept_back.iter().all(|blocker| blocker.reason != Hindrance::Silent) {
                break;
            }
        }
        if kept_back.is_empty() { Ok(()) } else { Err(kept_back) }
    }

    /// Whether any member supports this level.
    fn is_known(&self, level: u32) -> bool {
        let mut answers = self.reports.level_answers().into_iter().filter_map(|(_, answer)| answer);
        answers.any(|(report, _)| report.supported >= level)
    }

    async fn propose(&self, to: Level) -> Result<(), String> {
        // From level 7 on, the ledger records only a restore that was made at that level.
        let core = query::core(&self.store.view()).map_err(|error| error.to_string())?;
        if core.incarnation != self.store.identity().incarnation {
            return Err("the ledger has not recorded the restore yet".to_owned());
        }
        let entry = Entry { principal: Principal::System, request: None, command: Command::RaiseLevel { to } };
        let committed = self.raft.submit(entry.encode().into()).await.map_err(|error| error.to_string())?;
        let answer = Answer::decode(&committed.answer).map_err(|error| error.to_string())?;
        answer.outcome.map_err(|refusal| refusal.to_string())?;
        tracing::info!(target: targets::LEVEL, to = to.number(), "raised the cluster's level");
        Ok(())
    }

    /// Raises a level that is not served, as the leader.
    async fn rise_to_served(&self) -> Result<(), String> {
        // The raise may be in the log already.
        self.raft.read_barrier().await.map_err(|error| error.to_string())?;
        let Some(next) = self.next().filter(|_| !self.current().is_served()) else {
            return Ok(());
        };
        self.reports.ask_all().await;
        if !has_majority(next.number(), &self.reports.voters(), &self.reports.level_answers()) {
            return Err(format!("no majority of the voting nodes supports level {next}"));
        }
        self.propose(next).await
    }

    /// Raises the level to one that is served. Then keeps asking the members, and raises the level when it is due.
    pub(crate) async fn follow_members(self: Arc<Self>) {
        while !self.current().is_served() {
            tokio::select! {
                () = self.raft.leads(true) => pause_after_failure(self.rise_to_served().await).await,
                // Another node leads the cluster, and raises the level. If none can, the doctor needs the round trips.
                () = tokio::time::sleep(RETRY_DELAY).then(|()| self.reports.ask_all()) => {}
            }
        }
        loop {
            self.reports.ask_all().await;
            if let Some(next) = self.next() {
                let is_due = self.outlook(next.number()).1 == Some(Duration::ZERO);
                if is_due && self.raft.status().leader == Some(self.raft.id()) {
                    pause_after_failure(self.propose(next).await).await;
                }
            }
            tokio::time::sleep(ASK_INTERVAL).await;
        }
    }
}

/// A raise may fail while there is no leader, so the caller repeats it.
async fn pause_after_failure(raised: Result<(), String>) {
    if let Err(error) = raised {
        tracing::warn!(target: targets::LEVEL, error, "could not raise the cluster's level; will retry");
        tokio::time::sleep(RETRY_DELAY).await;
    }
}

fn has_majority(level: u32, voters: &[NodeId], answers: &[(NodeId, LevelAnswer)]) -> bool {
    let of_voters = answers.iter().filter(|(id, _)| voters.contains(id));
    let supporting = of_voters.filter(|(_, answer)| answer.is_some_and(|(report, _)| report.supported >= level));
    supporting.count() > voters.len() / 2
}

/// Returns the members that block the next level, or else the time until the level rises.
fn outlook(
    next: u32,
    members: impl IntoIterator<Item = (NodeId, LevelAnswer)>,
    now: Instant,
) -> (Vec<KeptBack>, Option<Duration>) {
    let mut kept_back = Vec::new();
    let mut longest_wait = Duration::ZERO;
    for (id, report) in members {
        let reason = match report {
            Some((report, _)) => hindrance(report, next),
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

/// Returns why a member with this answer blocks the next level, if it does.
const fn hindrance(report: LevelReport, next: u32) -> Option<Hindrance> {
    match report {
        LevelReport { supported, .. } if supported < next => Some(Hindrance::Older),
        LevelReport { holds: true, .. } => Some(Hindrance::Holds),
        LevelReport { .. } => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const REPORT: LevelReport = LevelReport { supported: 2, holds: false, lacks_space: false, seat: Some(3) };

    fn outlook_after(reports: &[Option<LevelReport>], minutes: u64) -> (Vec<(u64, Hindrance)>, Option<u64>) {
        let since = Instant::now();
        let members = (1..).zip(reports).map(|(id, report)| {
            let answer = report.map(|report| (report, since));
            (NodeId::new(id).unwrap(), answer)
        });
        let now = since + Duration::from_secs(60 * minutes);
        let (kept_back, rises_in) = outlook(2, members, now);
        let kept_back = kept_back.iter().map(|blocker| (blocker.node.0, blocker.reason));
        (kept_back.collect(), rises_in.map(|left| left.as_secs()))
    }

    #[test]
    fn the_level_rises_after_all_members_support_it() {
        let all = [Some(REPORT); 3];
        assert_eq!(outlook_after(&all, 0), (vec![], Some(600)));
        assert_eq!(outlook_after(&all, 9), (vec![], Some(60)));
        assert_eq!(outlook_after(&all, 10), (vec![], Some(0)));
        let holds = LevelReport { holds: true, ..REPORT };
        let reports = [Some(REPORT), Some(LevelReport { supported: 1, ..REPORT }), None, Some(holds)];
        let expected = vec![(2, Hindrance::Older), (3, Hindrance::Silent), (4, Hindrance::Holds)];
        assert_eq!(outlook_after(&reports, 99), (expected, None));
    }

    #[test]
    fn old_data_opens_with_a_majority_of_the_voters_despite_a_hold() {
        let id = |number| NodeId::new(number).unwrap();
        let opens = |reports: [Option<LevelReport>; 4]| {
            let answers = (1..).map(id).zip(reports.map(|report| report.map(|it| (it, Instant::now()))));
            has_majority(2, &[1, 2, 3].map(id), &Vec::from_iter(answers))
        };
        let (holds, older) = (LevelReport { holds: true, ..REPORT }, LevelReport { supported: 1, ..REPORT });
        assert!(opens([Some(holds), Some(holds), None, Some(older)]));
        assert!(!opens([Some(REPORT), Some(older), None, Some(REPORT)]), "node 4 has no vote");
    }
}
