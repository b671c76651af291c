//! Lets a node learn that its data folder was set back to an older copy (ADR 79).
//!
//! A node gives each member *milestones*: notes of how far it has got, which only the node itself can make and check. After a
//! start, it asks for the last one back. If that is further than its folder, the node has lost writes. From then on it acts as if
//! it still had its vote and its log of that time.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::sync::Arc;
use std::time::Duration;

use aegis_crypto::SecretKey;
use aegis_locks::Mutex;
use aegis_peers::{NodeId, PeerRefusal, Peers};
use aegis_storage::Store;
use bytes::Bytes;
use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use openraft::raft::VoteRequest;
use serde::{Deserialize, Serialize};
use tokio::sync::watch;
use tokio::time::{Instant, MissedTickBehavior, interval, sleep};
use tokio_util::sync::CancellationToken;
use zeroize::{Zeroize as _, Zeroizing};

use crate::apply::state::Core;
use crate::log::set_back::Acknowledgements;
use crate::snapshot::blocking;
use crate::types::{LogId, RaftVote, RawId, Types, node_id};
use crate::wire::{self, MILESTONE, Milestone, MilestoneAnswer, MilestoneRequest, Progress, WireLogId};

const LOG_TARGET: &str = "aegis_raft::milestones";
const FILE: &str = "milestones";

/// A node that has written something tells the members this soon.
const TELL_EVERY: Duration = Duration::from_millis(200);
/// A member writes the milestones of the others to its disk this soon.
const SAVE_EVERY: Duration = Duration::from_secs(2);
/// After a start, a node waits at most this long for members that are slow to answer.
const ASK_WITHIN: Duration = Duration::from_secs(3);
const RETRY_AFTER: Duration = Duration::from_secs(1);
/// A node gets the addresses of the members within moments of its start.
const ADDRESS_PAUSE: Duration = Duration::from_millis(5);

/// The writes that this node is known to have lost.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct LostWrites {
    /// The node may have voted in this term.
    term: u64,
    last: Option<WireLogId>,
    /// The public keys of the seats that may have signed something that they no longer know.
    seats: BTreeSet<[u8; 32]>,
}

impl LostWrites {
    pub fn includes_seat(&self, key: &[u8; 32]) -> bool {
        self.seats.contains(key)
    }

    /// Returns true if a log that ends like this has every committed entry that the node has lost.
    pub(crate) fn are_covered_by(&self, last: Option<LogId>) -> bool {
        last >= self.last.map(Into::into)
    }

    fn add(&mut self, progress: &Progress) {
        self.term = self.term.max(progress.term);
        self.last = self.last.map(LogId::from).max(progress.last.map(Into::into)).map(Into::into);
        self.seats.extend(progress.seat);
    }

    /// A pre-vote ignores the term, since a candidate raises its term only by running.
    fn allows(&self, request: &VoteRequest<Types>, is_pre_vote: bool) -> bool {
        self.are_covered_by(request.last_log_id) && (is_pre_vote || request.vote.leader_id.term > self.term)
    }
}

/// The content of the file.
#[derive(Serialize, Deserialize)]
enum Saved {
    V1(Memory),
}

#[derive(Clone, Serialize, Deserialize)]
struct Memory {
    secret: [u8; 32],
    /// The counter of milestones is the store's number of synced batches plus this. It keeps the counter above lost ones.
    offset: u64,
    lost: Option<LostWrites>,
    of_members: BTreeMap<RawId, Milestone>,
}

impl Drop for Memory {
    fn drop(&mut self) {
        self.secret.zeroize();
    }
}

struct State {
    memory: Memory,
    /// The deadline for saving `memory`; `None` if it has no unsaved changes.
    save_at: Option<Instant>,
}

/// Says whether this node's data folder was set back to an older copy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OwnPast {
    /// The node has just started, and is asking the members.
    Unknown,
    /// No member that has answered knows more than the node.
    Intact,
    SetBack(LostWrites),
}

#[derive(Clone)]
pub(crate) struct Milestones {
    store: Store,
    state: Arc<Mutex<State>>,
    past: watch::Sender<OwnPast>,
    counter_at_start: u64,
    /// A random number for this start.
    run: u64,
}

impl Milestones {
    pub(crate) fn open(store: Store) -> io::Result<Self> {
        let state = match store.read_file(FILE)?.map(Zeroizing::new) {
            Some(bytes) => {
                let Saved::V1(memory) = postcard::from_bytes(&bytes).map_err(|error| {
                    io::Error::other(format!(
                        "{} is damaged ({error}); replace this node",
                        store.dir().join(FILE).display()
                    ))
                })?;
                State { memory, save_at: None }
            }
            None => {
                let mut memory = Memory { secret: [0; 32], offset: 0, lost: None, of_members: BTreeMap::new() };
                getrandom::fill(&mut memory.secret)?;
                State { memory, save_at: Some(Instant::now()) }
            }
        };
        let counter_at_start = store.synced_batches().saturating_add(state.memory.offset);
        Ok(Self {
            store,
            state: Arc::new(Mutex::new(state)),
            past: watch::Sender::new(OwnPast::Unknown),
            counter_at_start,
            run: getrandom::u64()?,
        })
    }

    pub(crate) fn past(&self) -> watch::Receiver<OwnPast> {
        self.past.subscribe()
    }

    /// Waits until the members have been asked, and then fails if this node knows of lost writes that forbid something.
    async fn require(&self, allows: impl FnOnce(&LostWrites) -> bool) -> Result<(), PeerRefusal> {
        let mut past = self.past();
        let past = past.wait_for(|past| *past != OwnPast::Unknown).await.map_err(PeerRefusal::unavailable)?;
        match &*past {
            OwnPast::SetBack(lost) if !allows(lost) => {
                Err(PeerRefusal::unavailable("this node was set back, and had got further before"))
            }
            _ => Ok(()),
        }
    }

    /// Checks a candidacy of this node or of another one.
    pub(crate) async fn check_candidate(
        &self,
        request: &VoteRequest<Types>,
        is_pre_vote: bool,
    ) -> Result<(), PeerRefusal> {
        self.require(|lost| lost.allows(request, is_pre_vote)).await
    }

    pub(crate) async fn check_leader(&self, leader: &RaftVote) -> Result<(), PeerRefusal> {
        self.require(|lost| !leader.committed || leader.leader_id.term >= lost.term).await
    }

    /// Checks that this node can take over from a leader whose log ends like this.
    pub(crate) async fn check_transfer(&self, last: Option<LogId>) -> Result<(), PeerRefusal> {
        self.require(|lost| lost.are_covered_by(last)).await
    }

    /// Keeps or returns the milestone of another member.
    pub(crate) fn answer(&self, from: NodeId, body: &[u8]) -> Result<Bytes, PeerRefusal> {
        let MilestoneRequest::V1(given) = wire::decode(body).map_err(|error| error.to_refusal())?;
        let state = &mut *self.state.lock();
        if let Some(given) = given {
            state.memory.of_members.insert(from.get(), given);
            state.save_at.get_or_insert_with(|| Instant::now() + SAVE_EVERY);
        }
        let kept = state.memory.of_members.get(&from.get()).filter(|_| given.is_none());
        Ok(wire::encode(&MilestoneAnswer::V1(kept.copied())))
    }

    fn seal(&self, progress: Progress) -> Milestone {
        let identity = self.store.identity();
        let context = wire::encode(&(identity.incarnation, identity.store_id, progress));
        let key = SecretKey::from_seed(&self.state.lock().memory.secret);
        Milestone { progress, code: *key.derive("aegis/milestone/1", &context) }
    }

    /// Returns true if a milestone shows that this node has lost writes. The node has started with the key `seat`, with
    /// which it may have signed before it changed to the key in the milestone.
    fn learn(&self, keeper: RawId, milestone: Milestone, seat: Option<[u8; 32]>) -> bool {
        let progress = milestone.progress;
        if progress.run == self.run || progress.counter <= self.counter_at_start || self.seal(progress) != milestone {
            return false;
        }
        tracing::error!(target: LOG_TARGET, keeper, "this node has lost writes: its data folder was set back");
        let state = &mut *self.state.lock();
        let lost = state.memory.lost.get_or_insert_default();
        lost.add(&progress);
        lost.seats.extend(seat);
        state.memory.offset = state.memory.offset.max(progress.counter.saturating_sub(self.store.synced_batches()));
        state.save_at = Some(Instant::now());
        true
    }

    fn publish(&self) {
        let past = self.state.lock().memory.lost.clone().map_or(OwnPast::Intact, OwnPast::SetBack);
        self.past.send_if_modified(|known| std::mem::replace(known, past.clone()) != past);
    }

    /// Writes the memory to the disk whenever that is due, and reports the offset that is safely there.
    async fn save(&self, saved_offset: &watch::Sender<u64>) {
        loop {
            sleep(TELL_EVERY).await;
            let memory = {
                let state = &mut *self.state.lock();
                state.save_at.take_if(|at| *at <= Instant::now()).map(|_| state.memory.clone())
            };
            let Some(memory) = memory else { continue };
            let (store, offset) = (self.store.clone(), memory.offset);
            let bytes = Zeroizing::new(postcard::to_vec(&Saved::V1(memory)).expect("plain data always encodes"));
            match blocking(move || store.replace_file(FILE, &bytes)).await {
                Ok(()) => _ = saved_offset.send_replace(offset),
                Err(error) => {
                    tracing::warn!(target: LOG_TARGET, %error, "cannot save the milestones; will retry");
                    self.state.lock().save_at = Some(Instant::now() + SAVE_EVERY);
                }
            }
        }
    }
}

/// Exchanges milestones with the members.
pub(crate) struct MilestoneExchange {
    pub(crate) milestones: Milestones,
    pub(crate) core: Core,
    pub(crate) peers: Peers,
    pub(crate) seat: watch::Receiver<Option<[u8; 32]>>,
    pub(crate) findings: Arc<Acknowledgements>,
}

#[derive(Clone, Copy, Default)]
struct Keeper {
    is_busy: bool,
    was_tried: bool,
    /// The counter that the member has. `None` until it has returned the milestone of an earlier run.
    told: Option<u64>,
}

impl MilestoneExchange {
    pub(crate) async fn run(self, stop: CancellationToken) {
        let saved_offset = watch::Sender::new(self.milestones.state.lock().memory.offset);
        tokio::select! {
            () = stop.cancelled() => {}
            () = self.milestones.save(&saved_offset) => {}
            () = self.exchange(&saved_offset) => {}
        }
        // Requests that still wait must not keep the node from stopping.
        self.milestones.publish();
    }

    async fn exchange(&self, saved_offset: &watch::Sender<u64>) {
        let (milestones, began) = (&self.milestones, Instant::now());
        let (own, first_seat) = (milestones.store.identity().node_id, *self.seat.borrow());
        let (mut keepers, mut calls) = (BTreeMap::<RawId, Keeper>::new(), FuturesUnordered::new());
        let mut ticks = interval(TELL_EVERY);
        ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            tokio::select! {
                _ = ticks.tick() => {
                    let offset = *saved_offset.borrow();
                    let Some((members, progress)) = self.progress(offset).await else { return };
                    keepers.retain(|member, _| members.contains(member));
                    // Until the finding is on disk, the members must keep its proof.
                    let may_tell = offset == milestones.state.lock().memory.offset;
                    for member in members.into_iter().filter(|member| *member != own) {
                        let keeper = keepers.entry(member).or_default();
                        if !keeper.is_busy && keeper.told.is_none_or(|told| may_tell && told < progress.counter) {
                            keeper.is_busy = true;
                            calls.push(self.call(member, keeper.told.map(|_| milestones.seal(progress))));
                        }
                    }
                }
                Some((member, answer)) = calls.next() => {
                    let keeper = keepers.entry(member).or_default();
                    (keeper.is_busy, keeper.was_tried) = (false, true);
                    if let Some((told, returned)) = answer
                        && keeper.told.replace(told).is_none()
                        && returned.is_some_and(|milestone| milestones.learn(member, milestone, first_seat))
                    {
                        self.findings.report(own);
                    }
                }
            }
            if keepers.values().all(|keeper| keeper.was_tried)
                || began.elapsed() >= ASK_WITHIN
                || *milestones.past.borrow() != OwnPast::Unknown
            {
                milestones.publish();
            }
        }
    }

    /// Returns the members and this node's progress, or `None` if the core has stopped.
    async fn progress(&self, offset: u64) -> Option<(BTreeSet<RawId>, Progress)> {
        // The counter is read first, so that the vote and the log are at least as new.
        let (counter, seat) = (self.milestones.store.synced_batches().saturating_add(offset), *self.seat.borrow());
        let run = self.milestones.run;
        let read = self.core.with_raft_state(move |state| {
            let members = state.membership_state.effective().nodes().map(|(member, _)| *member).collect();
            let (term, last) = (state.vote_ref().leader_id.term, state.log_ids.last().copied().map(Into::into));
            (members, Progress { run, counter, term, last, seat })
        });
        let (members, mut progress): (_, Progress) = read.await.ok()?;
        // The node may be set back again before it has caught up.
        if let Some(mut lost) = self.milestones.state.lock().memory.lost.clone() {
            lost.add(&progress);
            (progress.term, progress.last) = (lost.term, lost.last);
        }
        Some((members, progress))
    }

    /// Gives a member a milestone, or asks for the one that it has. Returns the counter that it was told, and its answer.
    async fn call(&self, member: RawId, given: Option<Milestone>) -> (RawId, Option<(u64, Option<Milestone>)>) {
        while self.peers.status(node_id(member)).is_none() {
            sleep(ADDRESS_PAUSE).await;
        }
        let request = wire::encode(&MilestoneRequest::V1(given));
        let told = given.map_or(0, |it| it.progress.counter);
        let answer = self.peers.call(node_id(member), MILESTONE, request, ASK_WITHIN).await.ok();
        let answer = answer.and_then(|it| wire::decode(&it).ok()).map(|MilestoneAnswer::V1(returned)| (told, returned));
        if answer.is_none() && given.is_some() {
            sleep(RETRY_AFTER).await;
        }
        (member, answer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::log_id;

    #[test]
    fn a_node_votes_as_if_it_still_had_its_lost_log_and_had_voted_in_its_lost_term() {
        let mut lost = LostWrites::default();
        for (term, last) in [(5, log_id(4, 9)), (4, log_id(3, 12))] {
            lost.add(&Progress { run: 1, counter: 1, term, last: Some(last.into()), seat: None });
        }
        for (term, last, expected) in [
            (6, log_id(4, 9), [true, true]),
            (6, log_id(5, 2), [true, true]),
            (6, log_id(4, 8), [false, false]),
            (6, log_id(3, 12), [false, false]),
            (5, log_id(4, 9), [true, false]),
        ] {
            let request = VoteRequest::new(RaftVote::new(term, 2), Some(last));
            assert_eq!([true, false].map(|is_pre_vote| lost.allows(&request, is_pre_vote)), expected, "{term} {last}");
        }
    }
}
