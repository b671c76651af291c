//! The state of one mirror's gossip, and when it calls whom.
//!
//! News spreads in two ways (Demers et al., "Epidemic algorithms for replicated database maintenance", PODC '87). A push
//! sends it on at once. A round exchanges the whole state with one neighbour, and repairs what pushes have missed.

mod membership;
#[cfg(test)]
mod tests;

use std::collections::VecDeque;
use std::time::Duration;

use aegis_crypto::Digest;

use crate::book::AddressBook;
use crate::neighbour::{Neighbour, NeighbourRole, Position};
use crate::network::Network;
use crate::random::Dice;
use crate::timing::{CALL_TIMEOUT_MAX, INTERVAL_MIN, Interval, call_timeout, smoothed};
use membership::{Ban, ROTATION};

/// The number of neighbours that a mirror looks for. It has more only if its operator names more.
pub const NEIGHBOURS: usize = 8;
pub const ADDRESSES_PER_MESSAGE_MAX: usize = 8;
/// The number of neighbours to which a new checkpoint is pushed.
const CHECKPOINT_FANOUT: usize = 3;
/// The number of callers to which a new proof is pushed.
const CALLERS_KEPT: usize = 8;
/// The shortest time between two pushes of checkpoints.
const PUSH_PAUSE: Duration = Duration::from_secs(1);
/// One in this many rounds calls a mirror that is not a neighbour.
const ROUNDS_PER_PROBE: u64 = 4;
/// A neighbour is replaced after this many failed calls in a row.
const FAILURES_MAX: u8 = 3;

/// How fork proofs spread. Mirrors use both ways; the simulation compares them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GossipMode {
    Push,
    Pull,
    PushPull,
}

/// What another mirror has said in a request or an answer.
#[derive(Clone, Debug)]
pub struct Summary<A> {
    /// The address that it advertises.
    pub from: Option<A>,
    /// Its checkpoint, if that is verified.
    pub position: Option<Position>,
    /// The ids of the fork proofs that it claims to have.
    pub forks: Vec<Digest>,
    pub addresses: Vec<A>,
}

/// What a request or an answer carries besides the mirror's checkpoint and the ids of its proofs.
#[derive(Clone, Debug)]
pub struct Offer<A> {
    pub addresses: Vec<A>,
    /// The id of a proof that the receiver seems to lack.
    pub fork: Option<Digest>,
}

/// A call to make. Each one must end in [`Gossip::on_answer`] or [`Gossip::on_failure`].
#[derive(Clone, Debug)]
pub struct GossipCall<A> {
    pub to: A,
    pub timeout: Duration,
    pub offer: Offer<A>,
}

/// The gossip of one mirror. `A` is the address of a mirror.
pub struct Gossip<A> {
    own: Option<A>,
    mode: GossipMode,
    dice: Dice,
    book: AddressBook<A>,
    /// The oldest neighbour comes first.
    neighbours: Vec<Neighbour<A>>,
    /// The mirrors that are being called, and are not neighbours.
    probes: Vec<A>,
    /// The last mirrors that have called, one for each network, oldest first. A new mirror is nobody's neighbour yet, so
    /// proofs are pushed to them too.
    callers: VecDeque<(Network, A)>,
    are_callers_owed_push: bool,
    bans: VecDeque<Ban<A>>,
    position: Option<Position>,
    /// The ids of the proofs that this mirror has, each with whether it is urgent.
    forks: Vec<(Digest, bool)>,
    interval: Interval,
    rounds: u64,
    round_at: Duration,
    rotation_at: Duration,
    /// When to push the checkpoint, if it has changed since the last push.
    push_at: Option<Duration>,
    no_push_before: Duration,
}

impl<A: Clone + Eq> Gossip<A> {
    /// `own` is the address that this mirror advertises, and `peers` are its permanent neighbours. Nobody else may know
    /// `seed`.
    pub fn new(now: Duration, seed: Digest, mode: GossipMode, own: Option<A>, peers: &[A]) -> Self {
        let mut gossip = Self {
            own,
            mode,
            dice: Dice::new(seed),
            book: AddressBook::new(),
            neighbours: Vec::new(),
            probes: Vec::new(),
            callers: VecDeque::new(),
            are_callers_owed_push: false,
            bans: VecDeque::new(),
            position: None,
            forks: Vec::new(),
            interval: Interval::default(),
            rounds: 0,
            round_at: now,
            rotation_at: now + ROTATION,
            push_at: None,
            no_push_before: now,
        };
        for peer in peers {
            if gossip.own.as_ref() != Some(peer) && gossip.place_of(peer).is_none() {
                let peer = Neighbour::new(peer.clone(), NeighbourRole::Permanent, None);
                gossip.neighbours.push(peer);
            }
        }
        gossip.call_all(now);
        gossip
    }

    /// Calls every neighbour with the next [`Self::poll`].
    pub fn call_all(&mut self, now: Duration) {
        for neighbour in &mut self.neighbours {
            neighbour.due = Some(now);
        }
    }

    /// Notes the checkpoint that this mirror holds.
    pub fn on_checkpoint(&mut self, now: Duration, position: Position) {
        if self.position.replace(position) != Some(position) {
            self.push_at = Some(now.max(self.no_push_before));
            self.speed_up(now);
        }
    }

    /// Notes a verified proof that this mirror has stored. Urgent proofs are passed on before all others.
    pub fn on_fork(&mut self, now: Duration, id: Digest, is_urgent: bool) {
        if self.forks().any(|known| known == id) {
            return;
        }
        self.forks.push((id, is_urgent));
        if self.mode != GossipMode::Pull {
            self.are_callers_owed_push = true;
            for neighbour in &mut self.neighbours {
                neighbour.is_owed_push = true;
            }
        }
        self.speed_up(now);
    }

    /// The ids of the proofs that this mirror has.
    pub fn forks(&self) -> impl Iterator<Item = Digest> {
        self.forks.iter().map(|(id, _)| *id)
    }

    /// Answers a mirror that calls from `network`. A caller can only add addresses to the share of its network. It does
    /// not become a neighbour by calling, and changes nothing that is known about the neighbour it claims to be.
    pub fn on_request(&mut self, network: Network, summary: &Summary<A>) -> Offer<A> {
        self.hear(network, summary);
        self.callers.retain(|(known, _)| *known != network);
        // If a push is waiting, this caller has brought the proof or gets it in the answer.
        let caller = summary.from.clone().filter(|_| !self.are_callers_owed_push);
        self.callers.extend(caller.map(|caller| (network, caller)));
        if self.callers.len() > CALLERS_KEPT {
            self.callers.pop_front();
        }
        self.offer(&summary.forks, false)
    }

    /// Ends a call that a server in `network` has answered.
    pub fn on_answer(&mut self, now: Duration, to: &A, network: Network, round_trip: Duration, summary: &Summary<A>) {
        let is_advertised = summary.from.as_ref() == Some(to);
        let is_permanent = self.neighbour(to).is_some_and(|it| it.is_permanent());
        // A forger must not be able to get an honest neighbour in its network dropped.
        let new_network = self.place_of(to).is_none().then_some(network);
        let is_refused = !is_advertised || self.is_banned(now, to, new_network);
        if is_refused && !is_permanent {
            return self.on_failure(now, to);
        }
        if !is_refused {
            self.book.confirm(&mut self.dice, to, network);
        }
        self.hear(network, summary);
        if self.end_probe(to) {
            self.consider(now, to, network, round_trip);
        }
        let repairs = self.mode == GossipMode::PushPull;
        let Some(neighbour) = self.neighbour(to) else {
            return;
        };
        neighbour.is_being_called = false;
        neighbour.failures = 0;
        neighbour.round_trip = Some(smoothed(neighbour.round_trip, round_trip));
        neighbour.position = summary.position;
        neighbour.forks.clone_from(&summary.forks);
        // The answer may show that it lacks a proof. If it has just refused one, it waits for its next round.
        neighbour.is_owed_push |= repairs && !neighbour.was_sent_proof;
        self.locate(to, network);
    }

    /// Ends a call that was not answered, or not with a gossip message.
    pub fn on_failure(&mut self, now: Duration, to: &A) {
        self.book.fail(now, to);
        self.end_probe(to);
        let Some(neighbour) = self.neighbour(to) else {
            return;
        };
        neighbour.is_being_called = false;
        neighbour.failures = neighbour.failures.saturating_add(1);
        if neighbour.failures < FAILURES_MAX {
            neighbour.due.get_or_insert(now + INTERVAL_MIN);
        } else if !neighbour.is_permanent() {
            self.drop_neighbour(now, to);
        }
    }

    /// Returns the calls to make now. Call it after every other method, and at [`Self::deadline`].
    pub fn poll(&mut self, now: Duration) -> Vec<GossipCall<A>> {
        if self.push_at.take_if(|at| *at <= now).is_some() {
            self.push_checkpoint(now);
        }
        let mut calls = Vec::new();
        if std::mem::take(&mut self.are_callers_owed_push) {
            for (_, caller) in std::mem::take(&mut self.callers) {
                if self.is_stranger(now, &caller, None) {
                    calls.push(self.call_stranger(caller, true));
                }
            }
        }
        if self.round_at <= now {
            for probed in self.begin_round(now) {
                calls.push(self.call_stranger(probed, false));
            }
        }
        calls.extend((0..self.neighbours.len()).filter_map(|place| self.call_if_due(now, place)));
        calls
    }

    /// The time at which [`Self::poll`] has work, unless something happens before.
    pub fn deadline(&self) -> Duration {
        let free = self.neighbours.iter().filter(|it| !it.is_being_called);
        let due = free.filter_map(|neighbour| neighbour.due);
        due.chain(self.push_at).fold(self.round_at, Duration::min)
    }

    fn speed_up(&mut self, now: Duration) {
        self.interval.reset();
        self.round_at = self.round_at.min(now + INTERVAL_MIN);
    }

    fn push_checkpoint(&mut self, now: Duration) {
        self.no_push_before = now + PUSH_PAUSE;
        let is_behind = |it: &&mut Neighbour<A>| it.failures == 0 && it.position < self.position;
        let mut behind: Vec<_> = self.neighbours.iter_mut().filter(is_behind).collect();
        let chosen = std::iter::from_fn(|| self.dice.take(&mut behind));
        for neighbour in chosen.take(CHECKPOINT_FANOUT) {
            neighbour.due = Some(now);
        }
    }

    /// Chooses the neighbour of this round, and returns the mirrors to probe.
    fn begin_round(&mut self, now: Duration) -> Vec<A> {
        // Mirrors that have heard the same news would otherwise call at the same time.
        let pause_ms = u64::try_from(self.interval.next().as_millis()).unwrap_or(u64::MAX);
        let pause_ms = pause_ms - pause_ms / 8 + self.dice.below(pause_ms / 4);
        self.round_at = now + Duration::from_millis(pause_ms);
        self.rounds += 1;
        let mut probes = self.probes_for_free_places(now);
        if probes.is_empty() && self.rounds.is_multiple_of(ROUNDS_PER_PROBE) {
            probes.extend(self.begin_probe(now, false));
            if !probes.is_empty() {
                return probes;
            }
        }
        // Neighbours take turns, so that an honest one among seven liars is called in time.
        let free = self.neighbours.iter_mut().filter(|it| !it.is_being_called);
        if let Some(neighbour) = free.min_by_key(|neighbour| neighbour.called_at) {
            neighbour.due = Some(now);
        }
        probes
    }

    fn call_stranger(&mut self, to: A, is_push: bool) -> GossipCall<A> {
        GossipCall { to, timeout: CALL_TIMEOUT_MAX, offer: self.offer(&[], is_push) }
    }

    fn call_if_due(&mut self, now: Duration, place: usize) -> Option<GossipCall<A>> {
        let neighbour = &mut self.neighbours[place];
        if neighbour.is_being_called {
            return None;
        }
        let is_push = std::mem::take(&mut neighbour.is_owed_push)
            && (self.forks.iter()).any(|(id, _)| !neighbour.forks.contains(id));
        if !is_push && neighbour.due.is_none_or(|due| due > now) {
            return None;
        }
        let known = neighbour.forks.clone();
        let offer = self.offer(&known, is_push);
        let neighbour = &mut self.neighbours[place];
        neighbour.due = None;
        neighbour.called_at = Some(now);
        neighbour.is_being_called = true;
        neighbour.was_sent_proof = offer.fork.is_some();
        Some(GossipCall {
            to: neighbour.address.clone(),
            timeout: call_timeout(neighbour.round_trip, neighbour.failures),
            offer,
        })
    }

    /// Chooses what to send to a mirror that has the proofs `known`.
    fn offer(&mut self, known: &[Digest], is_push: bool) -> Offer<A> {
        let carries_proof = is_push || self.mode != GossipMode::Push;
        let lacking = self.forks.iter().filter(|(id, _)| carries_proof && !known.contains(id));
        let urgent = lacking.clone().filter(|(_, is_urgent)| *is_urgent);
        let fork = self.dice.pick(urgent).or_else(|| self.dice.pick(lacking));
        Offer { fork: fork.map(|(id, _)| *id), addresses: self.book.sample(&mut self.dice, ADDRESSES_PER_MESSAGE_MAX) }
    }
}
