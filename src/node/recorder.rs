//! A validator's access to the ledger and to the leader.

use std::sync::Arc;

use aegis_committee::{CommitReport, Leader, LeaderReport, RecordError, Recorder};
use aegis_ledger::{
    Answer, Ballot, Command, Entry, HeadSignature, LedgerTime, LogIndex, OmittedBallot, Ordinal, Principal, query,
};
use aegis_peers::NodeId;
use aegis_raft::{Clock, RaftMemberRole, RaftNode, RaftSubmitError};
use aegis_storage::Store;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use tokio::sync::watch;

use super::admission::AdmissionControl;
use super::comparison::Comparisons;
use super::replica::LedgerReplica;

/// Maximum number of committed entries that a node may still have to apply while it judges its
/// leader by its own ledger.
const BEHIND_MAX: u64 = 64;
/// A leader works on a step that is due if the timestamp of its last entry is at most this old.
const WORKING_WITHIN_S: u64 = 10;

/// Lets a validator write certificates and ballots to the ledger through the leader, and watch that
/// leader.
pub(super) struct LeaderRecorder {
    raft: Arc<RaftNode>,
    store: Store,
    /// The time of the ledger's next automatic step, such as the end of a vote.
    due: watch::Receiver<Option<LedgerTime>>,
    clock: Arc<dyn Clock>,
    admission: Arc<AdmissionControl>,
    comparisons: Arc<Comparisons>,
}

impl LeaderRecorder {
    pub(super) fn new(replica: &LedgerReplica) -> Self {
        Self {
            raft: Arc::clone(&replica.raft),
            store: replica.store.clone(),
            due: replica.progress.due.clone(),
            clock: Arc::clone(&replica.clock),
            admission: Arc::clone(&replica.admission),
            comparisons: Arc::clone(&replica.comparisons),
        }
    }

    fn submit(&self, principal: Principal, command: Command) -> BoxFuture<'static, Result<(), RecordError>> {
        let raft = Arc::clone(&self.raft);
        let entry = Entry { principal, request: None, command };
        async move {
            let not_recorded = |error: String| RecordError::NotAccepted(error);
            let committed = raft.submit(entry.encode().into()).await.map_err(|error| match error {
                RaftSubmitError::Busy { .. } => RecordError::Busy,
                error => not_recorded(error.to_string()),
            })?;
            let answer = Answer::decode(&committed.answer).map_err(|error| not_recorded(error.to_string()))?;
            match answer.outcome {
                Ok(_) => Ok(()),
                Err(refusal) => Err(RecordError::Refused(refusal.to_string())),
            }
        }
        .boxed()
    }
}

impl Recorder for LeaderRecorder {
    fn record(
        &self,
        ordinal: Ordinal,
        envelope: String,
        omitted: Vec<OmittedBallot>,
    ) -> BoxFuture<'static, Result<(), RecordError>> {
        let command = Command::RecordCertificate { ordinal, envelope, omitted };
        self.submit(Principal::System, command)
    }

    fn sign_verdicts(&self, signatures: Vec<HeadSignature>) -> BoxFuture<'static, Result<(), RecordError>> {
        self.submit(Principal::System, Command::SignVerdicts(signatures))
    }

    fn leader(&self) -> LeaderReport {
        let Self { raft, store, due, clock, admission, comparisons } = self;
        let status = raft.status();
        let committed = status.committed_index.unwrap_or(0);
        let applied = status.applied_index.unwrap_or(0);
        let is_behind = committed.saturating_sub(applied) > BEHIND_MAX;
        let leader = status
            .leader
            .filter(|leader| *leader != status.id && !is_behind && raft.could_commit(*leader))
            // The leader of another history may be honest.
            .filter(|_| comparisons.fork(raft).is_none());
        let is_irreplaceable = leader.is_some_and(|leader| raft.is_irreplaceable(leader));
        let due = due.borrow().map(|due| due.0);
        let now = LedgerTime(clock.now_ms());
        // A deletion stays due for many entries. The error can be ignored here, since a node stops if its store cannot be read.
        let is_under_way = |due| {
            query::core(&store.view()).is_ok_and(|core| due <= core.time.0 && now < core.time.plus_s(WORKING_WITHIN_S))
        };
        let voters = status.members.iter();
        let leader = leader.map(|leader| Leader { node: leader.get(), term: status.term });
        LeaderReport {
            leader,
            has_wrong_tables: leader.is_some_and(|leader| comparisons.has_wrong_tables(leader)),
            is_behind,
            is_irreplaceable,
            applied,
            is_applying: applied < committed.max(comparisons.applied_by_quorum()),
            now,
            overdue: due.filter(|due| *due < now.0 && !is_under_way(*due)),
            stamps_refused: admission.timestamps_refused(),
            voters: voters.filter(|member| member.role == RaftMemberRole::Voter).count(),
        }
    }

    fn leading_node(&self) -> Option<NodeId> {
        self.raft.status().leader
    }

    fn now(&self) -> LedgerTime {
        LedgerTime(self.clock.now_ms())
    }

    fn commit_report(&self) -> Option<CommitReport> {
        self.raft
            .confirmed_commit()
            .map(|commit| CommitReport { index: LogIndex(commit.index), at: LedgerTime(commit.at_ms) })
    }

    fn contradicted(&self) {
        self.comparisons.contradict();
    }

    fn is_led(&self) -> BoxFuture<'static, bool> {
        let raft = Arc::clone(&self.raft);
        async move { raft.read_barrier().await.is_ok() }.boxed()
    }

    fn cast(&self, ballots: Vec<Ballot>) -> BoxFuture<'static, Result<(), RecordError>> {
        self.submit(Principal::Voters, Command::Cast(ballots))
    }

    fn contribute(&self, contribution: Command) -> BoxFuture<'static, Result<(), RecordError>> {
        let member = aegis_ledger::query::MeetingStatement::of(&contribution).map(|it| it.member);
        let submission = self.submit(member.map_or(Principal::System, Principal::Agent), contribution);
        let raft = Arc::clone(&self.raft);
        async move {
            submission.await?;
            let applied = raft.read_barrier().await;
            applied.map_err(|error| RecordError::NotAccepted(error.to_string()))?;
            Ok(())
        }
        .boxed()
    }
}
