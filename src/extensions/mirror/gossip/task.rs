//! The task that owns the state of the gossip, makes its calls and writes its files.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_crypto::Digest;
use aegis_verify::{CommitteeChain, Epochs, ForkProof};
use bytes::Bytes;
use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use tokio::sync::{Notify, mpsc, oneshot, watch};
use tokio_util::sync::CancellationToken;
use tokio_util::task::AbortOnDropHandle;

use super::addresses::{MirrorClients, MirrorUrl};
use super::calls::{EndedCall, PreparedCall};
use super::exchange::Exchanges;
use super::files::GossipFiles;
use super::message::MessageFault;
use super::{GossipError, GossipSettings, GossipStatus, HeldHistory, NeighbourStatus};

pub(super) enum GossipEvent {
    Request(IpAddr, Bytes, oneshot::Sender<Result<Bytes, MessageFault>>),
    Fork(Box<ForkProof>, oneshot::Sender<()>),
    Ban(MirrorUrl, oneshot::Sender<()>),
    /// It is answered once no call is open.
    CallAll(oneshot::Sender<()>),
    Ended(EndedCall),
}

pub(super) struct GossipTask {
    started: Instant,
    exchanges: Exchanges,
    clients: MirrorClients,
    files: GossipFiles,
    open_calls: usize,
    /// Those who wait until no call is open.
    waiting: Vec<oneshot::Sender<()>>,
    /// Why the last call to a neighbour failed.
    problems: BTreeMap<MirrorUrl, String>,
    /// Only its counters are current.
    counted: GossipStatus,
    status: watch::Sender<Arc<GossipStatus>>,
    news: Arc<Notify>,
}

impl GossipTask {
    pub(super) fn open(dir: &Path, settings: GossipSettings, first: Epochs) -> Result<Self, GossipError> {
        if let Some(url) = settings.public_url.as_ref().filter(|url| !settings.allows(url)) {
            return Err(GossipError::PublicUrl(url.clone()));
        }
        let trusted = CommitteeChain::new(first);
        let (files, forks) = GossipFiles::open(dir, &trusted)?;
        let saved: Vec<_> = files.addresses().iter().filter(|it| settings.allows(&it.address)).collect();
        let clients = MirrorClients::new(&settings)?;
        let mut seed = [0; 32];
        getrandom::fill(&mut seed).map_err(GossipError::Random)?;
        let mut exchanges = Exchanges::new(Digest::from_bytes(seed), settings, trusted, forks);
        for address in saved {
            exchanges.logic.restore(Duration::ZERO, address);
        }
        let mut task = Self {
            started: Instant::now(),
            exchanges,
            clients,
            files,
            open_calls: 0,
            waiting: Vec::new(),
            problems: BTreeMap::new(),
            counted: GossipStatus::default(),
            status: watch::Sender::default(),
            news: Arc::default(),
        };
        task.publish(Duration::ZERO);
        Ok(task)
    }

    pub(super) fn status(&self) -> watch::Receiver<Arc<GossipStatus>> {
        self.status.subscribe()
    }

    pub(super) fn news(&self) -> Arc<Notify> {
        Arc::clone(&self.news)
    }

    pub(super) async fn run(
        mut self,
        mut inbox: mpsc::Receiver<GossipEvent>,
        mut held: watch::Receiver<Vec<HeldHistory>>,
        stop: CancellationToken,
    ) -> Result<(), GossipError> {
        let mut calls = FuturesUnordered::new();
        loop {
            let deadline = self.started + self.exchanges.logic.deadline();
            let event = tokio::select! {
                () = stop.cancelled() => return Ok(()),
                Some(ended) = calls.next() => match joined(ended) {
                    Some(ended) => Some(GossipEvent::Ended(ended)),
                    None => return Ok(()),
                },
                Some(event) = inbox.recv() => Some(event),
                Ok(()) = held.changed() => None,
                () = tokio::time::sleep_until(deadline.into()) => None,
            };
            let histories = held.borrow_and_update().clone();
            // A step verifies signatures and uses the disk.
            let step = tokio::task::spawn_blocking(move || (self.step(histories, event), self));
            let Some((begun, task)) = joined(step.await) else {
                return Ok(());
            };
            self = task;
            let begun = begun?.into_iter().map(|call| tokio::spawn(call.make()));
            calls.extend(begun.map(AbortOnDropHandle::new));
        }
    }

    /// Handles an event, and returns the calls to begin.
    fn step(
        &mut self,
        histories: Vec<HeldHistory>,
        event: Option<GossipEvent>,
    ) -> Result<Vec<PreparedCall>, GossipError> {
        let (now, shown) = (self.started.elapsed(), self.exchanges.newest_shown());
        self.exchanges.hold(now, histories);
        // Whoever waits for the answer finds its effects on disk and in the status.
        match event {
            Some(GossipEvent::Request(caller, body, done)) => {
                let answer = self.exchanges.on_request(now, caller, &body)?;
                self.count_sent(answer.as_ref().map_or(0, Bytes::len));
                self.counted.exchanges += u64::from(answer.is_ok());
                self.commit(now)?;
                reply(done, answer);
            }
            Some(GossipEvent::Fork(proof, done)) => {
                let added = self.exchanges.add_fork(now, &proof);
                added.map_err(GossipError::OwnProof)?;
                self.commit(now)?;
                reply(done, ());
            }
            Some(GossipEvent::Ban(url, done)) => {
                self.ban(now, &url);
                self.commit(now)?;
                reply(done, ());
            }
            Some(GossipEvent::CallAll(done)) => {
                self.exchanges.logic.call_all(now);
                self.waiting.retain(|waiting| !waiting.is_closed());
                self.waiting.push(done);
                self.commit(now)?;
            }
            Some(GossipEvent::Ended(call)) => {
                self.end_call(now, call)?;
                self.commit(now)?;
            }
            None => self.commit(now)?,
        }
        if self.exchanges.newest_shown() != shown {
            self.news.notify_one();
        }
        Ok(self.begin_calls(now))
    }

    fn begin_calls(&mut self, now: Duration) -> Vec<PreparedCall> {
        let calls = self.exchanges.logic.poll(now);
        self.open_calls += calls.len();
        if self.open_calls == 0 {
            self.waiting.drain(..).for_each(|done| reply(done, ()));
        }
        let prepared = calls.into_iter().map(|call| PreparedCall {
            http: self.clients.of(&call.to),
            timeout: call.timeout,
            bodies: self.exchanges.request(&call),
            to: call.to,
        });
        prepared.collect()
    }

    fn end_call(&mut self, now: Duration, call: EndedCall) -> Result<(), GossipError> {
        self.open_calls -= 1;
        self.count_sent(call.bytes_sent);
        let problem = match call.answer {
            Ok(answer) => {
                let fault = self.exchanges.on_answer(now, &call.to, &answer)?.err();
                if fault.as_ref().is_some_and(MessageFault::is_forgery) {
                    self.ban(now, &call.to);
                }
                fault.map(|fault| fault.in_words())
            }
            Err(problem) => Some(problem),
        };
        if let Some(problem) = problem {
            self.counted.failures += 1;
            self.exchanges.logic.on_failure(now, &call.to);
            self.problems.insert(call.to, problem);
        } else {
            self.counted.exchanges += 1;
            self.problems.remove(&call.to);
        }
        Ok(self.files.save_addresses(self.exchanges.logic.save())?)
    }

    fn ban(&mut self, now: Duration, url: &MirrorUrl) {
        self.counted.bans += 1;
        self.exchanges.logic.ban(now, url);
    }

    fn count_sent(&mut self, bytes: usize) {
        self.counted.bytes_sent += u64::try_from(bytes).unwrap_or_default();
    }

    /// Writes new proofs to disk, and then publishes the status.
    fn commit(&mut self, now: Duration) -> Result<(), GossipError> {
        self.files.save_forks(self.exchanges.forks())?;
        self.publish(now);
        Ok(())
    }

    fn publish(&mut self, now: Duration) {
        let logic = &self.exchanges.logic;
        self.problems.retain(|url, _| logic.neighbours(now).any(|it| it.address == *url));
        let neighbours = logic.neighbours(now).map(|neighbour| NeighbourStatus {
            url: neighbour.address.clone(),
            http: self.clients.of(&neighbour.address),
            is_permanent: neighbour.is_permanent(),
            is_answering: neighbour.is_answering(),
            round_trip: neighbour.round_trip,
            position: neighbour.position,
            problem: self.problems.get(&neighbour.address).cloned(),
        });
        let mut neighbours: Vec<_> = neighbours.collect();
        neighbours.sort_by_key(|neighbour| (!neighbour.is_answering, neighbour.round_trip));
        let behind_since = self.exchanges.behind_since(now);
        self.status.send_replace(Arc::new(GossipStatus {
            neighbours,
            addresses: logic.addresses(),
            forks: self.exchanges.forks().to_vec(),
            behind_since: behind_since.map(|since| self.started + since),
            ..self.counted
        }));
    }
}

/// Sends an answer, unless nobody waits for it any more.
fn reply<T>(done: oneshot::Sender<T>, answer: T) {
    drop(done.send(answer));
}

/// Returns the result of a task, or `None` if the runtime is shutting down. A panic goes on in the caller.
fn joined<T>(result: Result<T, tokio::task::JoinError>) -> Option<T> {
    match result.map_err(tokio::task::JoinError::try_into_panic) {
        Ok(value) => Some(value),
        Err(Ok(panic)) => std::panic::resume_unwind(panic),
        Err(Err(_cancelled)) => None,
    }
}
