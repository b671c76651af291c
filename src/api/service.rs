//! Carries out the requests of clients.
//!
//! Each operation takes an [`ApiCaller`] and its input, and returns a receipt. This module does not know HTTP, except
//! for the status of a [`Problem`], so that other interfaces besides REST can use it.

mod activity;
mod ballot_groups;
mod ballot_trees;
pub(crate) mod ballots;
pub(crate) mod batch;
mod caller;
mod changes;
mod draft_access;
pub(crate) mod forwarded;
mod keys;
pub(crate) mod levels;
mod members;
pub(crate) mod orders;
mod proposals;
mod rate_limit;
mod rates;
mod read_pass;
pub(crate) mod reasons;
pub(crate) mod recent;
mod repetitions;
pub(crate) mod result_cache;
mod tokens;
mod vote_cache;
mod write_queue;

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread::available_parallelism;
use std::time::Duration;

use aegis_crypto::Digest;
use aegis_http::Holder;
use aegis_ledger::{
    Answer, Archive, ArchiveError, Command, CoreRecord, Entry, LedgerTime, LogIndex, Principal, ProblemCode, Receipt,
    ReceivedBallot, Refused, query,
};

pub(crate) use caller::{ApiCaller, CallerIdentity};
pub(crate) use draft_access::{DraftCaller, DraftCredential, member_record};
pub use read_pass::ReadPass;

use crate::backend::{Backend, Consistency, Credential, LedgerView, ReadError};
use crate::directory::Directories;
use crate::fair_queue::{FairQueue, Turn};
use crate::metrics::PROPOSALS_FAILED;
use crate::problem::Problem;
use crate::settings::ApiSettings;
use ballot_groups::BallotGroups;
use ballot_trees::BallotTrees;
use changes::ChangeNotifier;
use keys::KeyCache;
use rates::Rates;
use tokens::TokenSettings;
use vote_cache::VoteCache;
use write_queue::{Overloaded, WriteQueue, WriteTurn};

/// The maximum number of large reads at the same time, for each core: of all callers, and of one caller. Others wait.
const SCANS_PER_CORE: (usize, usize) = (4, 2);
/// The maximum number of pieces of batches whose signatures are verified at the same time, for each core: of all
/// callers, and of one caller.
const CHECKS_PER_CORE: (usize, usize) = (2, 1);
/// The maximum number of reads of drafts that share the queue with writes: of all callers, and of one caller.
const DRAFT_READS: (usize, usize) = (32, 2);

/// The maximum length of a proposal's document in canonical form, and of a ballot's justification, in bytes.
pub(crate) const TEXT_BYTES_MAX: usize = 64 * 1024;

/// The suggested pause before a write is sent again because too many are in progress.
const WRITE_RETRY: Duration = Duration::from_secs(1);

/// The suggested pause before another attempt while a restore is not recorded yet.
const RESTORE_RETRY: Duration = Duration::from_secs(1);

/// Converts the ledger's answer to the result for the client.
pub(crate) fn to_result(answer: Answer) -> Result<(LogIndex, Receipt), Problem> {
    match answer.outcome {
        Ok(receipt) => Ok((answer.index, receipt)),
        Err(refusal) if refusal.is_space_taken() => {
            let detail = refusal.to_string();
            let problem = Problem::new(ProblemCode::SpaceExists, detail);
            Err(problem.at(answer.index))
        }
        Err(refusal) => {
            let tier = refusal.required_tier().cloned();
            Err(Problem::from(refusal).with_tier(tier).at(answer.index))
        }
    }
}

/// An answer has up to 20 KiB.
const PROVED_PARAMETERS: usize = 1_024;

/// Carries out the operations for all interfaces.
pub(crate) struct Service {
    pub(crate) backend: Arc<dyn Backend>,
    read_queue: FairQueue,
    /// Analyses, which read and compare large amounts of data. They may use half of the cores, and each caller can run
    /// one at a time.
    analysis_queue: FairQueue,
    write_queue: WriteQueue,
    pub(crate) rates: Rates,
    pub(crate) draft_reads: FairQueue,
    ballot_groups: Arc<BallotGroups>,
    pub(crate) result_cache: result_cache::ResultCache,
    pub(crate) vote_cache: VoteCache,
    /// The answers for versions of parameters that have their proofs, by the digest of the space, the name and the version.
    pub(crate) proved_parameters: recent::Recent<Digest, bytes::Bytes>,
    pub(crate) activity: activity::ActivityCounts,
    pub(crate) advice_cache: Arc<aegis_advice::AdviceCache>,
    pub(crate) ballot_trees: BallotTrees,
    token_settings: TokenSettings,
    pub(crate) live_results: Arc<query::LiveResults>,
    pub(crate) space_names: Arc<query::SpaceNames>,
    pub(crate) directories: Arc<Directories>,
    pub(crate) changes: ChangeNotifier,
    keys: KeyCache,
    /// The digests of the passes whose signatures were verified.
    verified_passes: recent::Recent<Digest, ()>,
    checked_passes: recent::Recent<Digest, read_pass::CheckedPass>,
    signature_queue: FairQueue,
    cores: usize,
    request_ids: RequestIds,
    pub(crate) reason_rules: reasons::ReasonRules,
}

/// Generates unique request ids from a random number that this node chooses at its start, and a counter.
struct RequestIds {
    node_random: u64,
    next: AtomicU64,
}

impl Service {
    pub(crate) fn new(backend: Arc<dyn Backend>, settings: &ApiSettings) -> Result<Self, getrandom::Error> {
        let cores = available_parallelism().map_or(1, usize::from);
        let per_core = |(all, per_caller)| FairQueue::new(all * cores, per_caller * cores);
        Ok(Self {
            ballot_groups: BallotGroups::new({
                let backend = Arc::clone(&backend);
                move |ballots| {
                    let backend = Arc::clone(&backend);
                    Box::pin(async move { repetitions::cast_new(&*backend, ballots).await })
                }
            }),
            directories: Arc::new(Directories::new(backend.agent_changes())),
            backend,
            activity: activity::ActivityCounts::default(),
            read_queue: per_core(SCANS_PER_CORE),
            analysis_queue: FairQueue::new(cores.div_ceil(2), 1),
            write_queue: WriteQueue::new(settings.writes_max),
            rates: Rates::new(settings.rates),
            draft_reads: FairQueue::new(DRAFT_READS.0, DRAFT_READS.1),
            result_cache: result_cache::ResultCache::default(),
            vote_cache: VoteCache::default(),
            proved_parameters: recent::Recent::with_generation(PROVED_PARAMETERS),
            advice_cache: Arc::default(),
            ballot_trees: BallotTrees::default(),
            token_settings: TokenSettings::new(settings),
            live_results: Arc::default(),
            space_names: Arc::default(),
            changes: ChangeNotifier::default(),
            keys: KeyCache::default(),
            verified_passes: recent::Recent::default(),
            checked_passes: recent::Recent::default(),
            signature_queue: per_core(CHECKS_PER_CORE),
            cores,
            reason_rules: reasons::ReasonRules::default(),
            request_ids: RequestIds { node_random: getrandom::u64()?, next: AtomicU64::new(0) },
        })
    }

    /// Returns an id that no other request has, on any node.
    pub(crate) fn fresh_request_id(&self) -> String {
        let number = self.request_ids.next.fetch_add(1, Ordering::Relaxed);
        format!("{:016x}-{number:x}", self.request_ids.node_random)
    }

    /// Waits for the caller's turn. Members can share its address, so a first `ballot` waits even if the caller is told to slow down.
    async fn write_turn(
        &self,
        identity: &CallerIdentity,
        items: usize,
        ballot: Option<&ReceivedBallot>,
    ) -> Result<WriteTurn, Problem> {
        let caller = identity.sender();
        if self.write_queue.tells_to_slow_down(&caller) {
            let view = self.backend.view(Consistency::Stale).await?;
            if !ballot.map_or(Ok(false), |it| ballots::is_first(&*self.backend, &*view.archive, it))? {
                return Err(too_many_writes());
            }
        }
        self.write_queue.wait(caller, items).await.map_err(|Overloaded| too_many_writes())
    }

    /// Writes an entry to the log and returns its receipt. `statement` is the signed one that authorises it, if there is one.
    async fn submit(
        &self,
        caller: &ApiCaller<'_>,
        entry: Entry,
        statement: Option<&str>,
    ) -> Result<(LogIndex, Receipt), Problem> {
        let identity = caller.identity;
        let credential = statement.map_or_else(|| caller.credential(), |it| it.to_owned().into());
        identity.identify(&entry.principal);
        self.check_level(entry.command.level()).await?;
        let _turn = self.write_turn(identity, 1, None).await?;
        let can_be_repeated = statement.is_some() || caller.idempotency_key.is_some();
        let first = if can_be_repeated { self.first_answer(&entry, Consistency::Stale).await? } else { None };
        let (answer, is_replayed) = match first {
            Some(answer) => (answer, true),
            None => self.write(identity, entry, credential).await?,
        };
        identity.was_written.fetch_or(!answer.is_refused(), Ordering::Relaxed);
        if !(is_replayed && can_be_repeated) {
            return to_result(answer);
        }
        let remedy =
            if statement.is_some() { "sign it with a new `jti` or `seq`" } else { "use a new Idempotency-Key" };
        identity.is_replayed.store(true, Ordering::Relaxed);
        let stored =
            format!(". This is the stored answer of {}; to try the request again, {remedy}", answer.time.rfc3339());
        to_result(answer).map_err(|problem| problem.with_more_detail(&stored))
    }

    /// Returns the ledger's answer, and whether it is that of an earlier entry.
    async fn write(
        &self,
        identity: &CallerIdentity,
        entry: Entry,
        credential: Credential,
    ) -> Result<(Answer, bool), Problem> {
        self.rates.admit_write(identity)?;
        let repeat = entry.request.is_some().then(|| entry.clone());
        let (index, mut answer) = self.backend.submit(entry, credential).await?;
        if answer.is_refused() || answer.index != index {
            self.rates.count_refusal(identity);
        }
        // The ledger compares the bytes of request bodies. This rule cannot change, or nodes of different versions
        // would disagree. But a client may repeat a request with other white space, so the commands are compared here.
        if let (Err(Refused::IdempotencyMismatch { .. }), Some(repeat)) = (&answer.outcome, repeat) {
            answer = self.first_answer(&repeat, Consistency::Linearizable).await?.unwrap_or(answer);
        }
        let is_replayed = answer.index != index;
        Ok((answer, is_replayed))
    }

    async fn first_answer(&self, entry: &Entry, consistency: Consistency) -> Result<Option<Answer>, Problem> {
        let view = self.backend.view(consistency).await?;
        let Some(answer) = query::answer(&*view.archive, entry)? else {
            return Ok(None);
        };
        let now = query::core(&*view.archive)?.time.max(self.backend.now());
        Ok((now < answer.expires()).then_some(answer))
    }

    /// Carries out a command on behalf of `principal`. If the request is repeated, the command is still carried out
    /// only once.
    pub(crate) async fn carry_out(
        &self,
        caller: &ApiCaller<'_>,
        principal: Principal,
        command: Command,
    ) -> Result<(LogIndex, Receipt), Problem> {
        let entry = Entry { principal, request: Some(self.key(caller)?), command };
        self.submit(caller, entry, None).await
    }

    /// Returns true if the cluster has a committee, either from its genesis document or appointed later.
    pub(crate) async fn has_committee(&self) -> Result<bool, Problem> {
        let genesis = self.backend.genesis();
        if genesis.committee().is_some() {
            return Ok(true);
        }
        let view = self.backend.view(Consistency::Stale).await?;
        Ok(query::newest_committee(&*view.archive, genesis)?.is_some())
    }

    /// Loads the names of all existing spaces, so that they can be found by name.
    pub(crate) async fn learn_spaces(&self) -> Result<(), Problem> {
        let view = self.backend.view(Consistency::Stale).await?;
        Ok(self.space_names.update(&*view.archive)?)
    }

    /// Fails after a restore until the first leader has recorded the restore in the ledger, which takes a moment.
    pub(crate) fn check_restore_is_recorded(&self, core: &CoreRecord) -> Result<(), Problem> {
        if core.incarnation == self.backend.status().incarnation {
            return Ok(());
        }
        let retry_after = RESTORE_RETRY;
        Err(ReadError::NoLeader { retry_after }.into())
    }

    /// Runs a large read on the thread pool for blocking work.
    pub(crate) async fn off_thread<T: Send + 'static>(
        &self,
        caller: Holder,
        view: LedgerView,
        read: impl FnOnce(&dyn Archive) -> Result<T, Problem> + Send + 'static,
    ) -> Result<T, Problem> {
        run(self.wait_for_read(caller).await, view, read).await
    }

    /// Waits until the caller may start a large read.
    pub(crate) async fn wait_for_read(&self, caller: Holder) -> Turn {
        self.read_queue.wait(caller).await
    }

    /// Runs an analysis. Other reads can continue at the same time.
    pub(crate) async fn run_analysis<T: Send + 'static>(
        &self,
        caller: Holder,
        view: LedgerView,
        read: impl FnOnce(&dyn Archive) -> Result<T, Problem> + Send + 'static,
    ) -> Result<T, Problem> {
        run(self.analysis_queue.wait(caller).await, view, read).await
    }
}

fn too_many_writes() -> Problem {
    PROPOSALS_FAILED.with([("reason", "busy")]).increment(1);
    Problem::busy("too many of your writes are in progress; send this one again after a pause", WRITE_RETRY)
}

/// The time of this node's clock.
fn wall_clock() -> LedgerTime {
    let now = jiff::Timestamp::now().as_millisecond();
    LedgerTime(u64::try_from(now).unwrap_or(0))
}

/// The present time. Ledger time only advances with writes, so this is the later of ledger time and this node's clock.
pub(crate) fn clock(archive: &dyn Archive) -> Result<LedgerTime, ArchiveError> {
    Ok(query::core(archive)?.time.max(wall_clock()))
}

/// Runs a read on the thread pool for blocking work. It keeps its turn until it ends, even if the client disconnects.
async fn run<T: Send + 'static>(
    turn: Turn,
    view: LedgerView,
    read: impl FnOnce(&dyn Archive) -> Result<T, Problem> + Send + 'static,
) -> Result<T, Problem> {
    let done = tokio::task::spawn_blocking(move || {
        let done = read(&*view.archive);
        drop(turn);
        done
    });
    done.await.map_err(Problem::task_failed)?
}
