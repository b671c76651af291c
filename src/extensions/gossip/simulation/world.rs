//! The simulated mirrors, and the network between them.

use std::collections::BTreeMap;
use std::net::Ipv6Addr;
use std::time::Duration;

use aegis_crypto::{Digest, Hasher};

use super::cost::{ADDRESS_BYTES, DELAY_MAX, DELAY_MIN, FORK_ID_BYTES, MESSAGE_BYTES, PROOF_BYTES, Traffic};
use super::{FALSE_ADDRESSES, GossipScenario, News};
use crate::logic::{ADDRESSES_PER_MESSAGE_MAX, Gossip, Offer, Summary};
use crate::neighbour::Position;
use crate::network::Network;
use crate::random::Dice;

/// The number of a mirror. Numbers from `scenario.mirrors` on are false addresses.
type MirrorNo = u32;

/// Mirrors are at whole degrees of longitude.
const DEGREES: u32 = 360;
/// The mirrors start within this time, in the order of their numbers.
const START_TIME: Duration = Duration::from_secs(60);
const FORK: Digest = Digest::ZERO;
const OLD: Position = Position { incarnation: 0, size: 1 };
const NEW: Position = Position { size: 2, ..OLD };

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Conduct {
    Honest,
    Silent,
    Liar,
}

struct SimulatedMirror {
    gossip: Gossip<MirrorNo>,
    conduct: Conduct,
    longitude: u32,
    position: Position,
    /// When the news arrived, and after how many hops.
    arrival: Option<(Duration, u32)>,
    wakes_at: Duration,
    bytes_sent: u64,
}

/// A call that has not ended.
#[derive(Clone, Copy)]
struct OpenCall {
    caller: MirrorNo,
    callee: MirrorNo,
    began_at: Duration,
    deadline: Duration,
}

struct SimulatedMessage {
    summary: Summary<MirrorNo>,
    has_proof: bool,
    /// The hops after which the sender got the news.
    hops: u32,
}

enum WorldEvent {
    Wake(MirrorNo),
    Request(OpenCall, Box<SimulatedMessage>),
    Answer(OpenCall, Box<SimulatedMessage>),
    Timeout(OpenCall),
}

pub(super) struct MirrorWorld {
    scenario: GossipScenario,
    dice: Dice,
    mirrors: Vec<SimulatedMirror>,
    now: Duration,
    /// The events by their time, and by the order in which they were added.
    events: BTreeMap<(Duration, u64), WorldEvent>,
    events_added: u64,
    messages: u64,
    honest: usize,
    informed: usize,
    false_neighbours_max: usize,
}

impl MirrorWorld {
    pub(super) fn new(scenario: GossipScenario) -> Self {
        let mut world = Self {
            scenario,
            dice: Dice::new(Hasher::tagged("world").u64(scenario.seed).finish()),
            mirrors: Vec::new(),
            now: Duration::ZERO,
            events: BTreeMap::new(),
            events_added: 0,
            messages: 0,
            honest: 0,
            informed: 0,
            false_neighbours_max: 0,
        };
        let mut honest = Vec::new();
        for number in 0..scenario.mirrors {
            let conduct = world.conduct_of(number);
            let peer = world.dice.place_in(&honest).map(|place| honest[place]);
            world.start(number, conduct, peer);
            if conduct == Conduct::Honest {
                honest.push(number);
            }
        }
        world.honest = honest.len();
        world
    }

    fn below(&mut self, end: u32) -> u32 {
        u32::try_from(self.dice.below(end.into())).expect("the number is below a u32")
    }

    /// The first mirror is honest, so that every other one can have an honest permanent neighbour.
    fn conduct_of(&mut self, number: MirrorNo) -> Conduct {
        let liars = u32::from(self.scenario.liars_percent);
        let silent = u32::from(self.scenario.silent_percent);
        match self.below(100) {
            _ if number == 0 => Conduct::Honest,
            drawn if drawn < liars => Conduct::Liar,
            drawn if drawn < liars + silent => Conduct::Silent,
            _ => Conduct::Honest,
        }
    }

    fn start(&mut self, number: MirrorNo, conduct: Conduct, peer: Option<MirrorNo>) {
        let at = START_TIME * number / self.scenario.mirrors;
        let seed = Hasher::tagged("mirror").u64(self.scenario.seed).u64(number.into()).finish();
        let mut gossip = Gossip::new(at, seed, self.scenario.mode, Some(number), peer.as_slice());
        gossip.on_checkpoint(at, OLD);
        let longitude = self.below(DEGREES);
        self.mirrors.push(SimulatedMirror {
            gossip,
            conduct,
            longitude,
            position: OLD,
            arrival: None,
            wakes_at: at,
            bytes_sent: 0,
        });
        self.schedule(at, WorldEvent::Wake(number));
    }

    pub(super) const fn honest(&self) -> usize {
        self.honest
    }

    pub(super) const fn false_neighbours_max(&self) -> usize {
        self.false_neighbours_max
    }

    /// The time and the hops after which each informed mirror got the news.
    pub(super) fn arrivals(&self) -> impl Iterator<Item = (Duration, u32)> {
        self.mirrors.iter().filter_map(|mirror| mirror.arrival)
    }

    /// Returns what honest mirrors have sent since the last call.
    pub(super) fn take_traffic(&mut self) -> Traffic {
        let mut traffic = Traffic { messages: std::mem::take(&mut self.messages), ..Traffic::default() };
        for mirror in &mut self.mirrors {
            let bytes = std::mem::take(&mut mirror.bytes_sent);
            traffic.bytes += bytes;
            traffic.busiest_bytes = traffic.busiest_bytes.max(bytes);
        }
        traffic
    }

    /// Tells the news to a random honest mirror.
    pub(super) fn publish(&mut self, news: News) {
        let honest = (0..).zip(&self.mirrors).filter(|(_, mirror)| mirror.conduct == Conduct::Honest);
        if let Some((number, _)) = self.dice.pick(honest) {
            self.inform(number, news, 0);
            self.poll(number);
        }
    }

    /// Runs until this time, or until every honest mirror has the news.
    pub(super) fn run_until(&mut self, end: Duration) {
        while self.informed < self.honest {
            let Some(next) = self.events.first_entry().filter(|it| it.key().0 <= end) else {
                self.now = end;
                return;
            };
            let ((at, _), event) = next.remove_entry();
            self.now = at;
            self.handle(event);
        }
    }

    fn schedule(&mut self, at: Duration, event: WorldEvent) {
        self.events_added += 1;
        self.events.insert((at, self.events_added), event);
    }

    /// Returns `None` for a false address.
    fn mirror(&mut self, number: MirrorNo) -> Option<&mut SimulatedMirror> {
        self.mirrors.get_mut(usize::try_from(number).ok()?)
    }

    fn handle(&mut self, event: WorldEvent) {
        let now = self.now;
        match event {
            WorldEvent::Wake(number) => {
                if self.mirror(number).is_some_and(|it| it.wakes_at == now) {
                    self.poll(number);
                }
            }
            WorldEvent::Request(call, request) => {
                self.receive(call.callee, &request);
                let network = self.network_of(call.caller);
                let callee = self.mirror(call.callee);
                let offer = callee.map(|it| it.gossip.on_request(network, &request.summary));
                let answer = self.message(call.callee, offer);
                self.send(call, WorldEvent::Answer(call, answer));
                self.poll(call.callee);
            }
            WorldEvent::Answer(call, answer) => {
                self.receive(call.caller, &answer);
                let network = self.network_of(call.callee);
                let round_trip = now.saturating_sub(call.began_at);
                if let Some(SimulatedMirror { gossip, .. }) = self.mirror(call.caller) {
                    gossip.on_answer(now, &call.callee, network, round_trip, &answer.summary);
                }
                self.count_false_neighbours(call.caller);
                self.poll(call.caller);
            }
            WorldEvent::Timeout(call) => {
                if let Some(caller) = self.mirror(call.caller) {
                    caller.gossip.on_failure(now, &call.callee);
                }
                self.poll(call.caller);
            }
        }
    }

    fn poll(&mut self, caller: MirrorNo) {
        let now = self.now;
        let Some(mirror) = self.mirror(caller) else {
            return;
        };
        let calls = mirror.gossip.poll(now);
        let wakes_at = mirror.gossip.deadline();
        if std::mem::replace(&mut mirror.wakes_at, wakes_at) != wakes_at {
            self.schedule(wakes_at, WorldEvent::Wake(caller));
        }
        for call in calls {
            let open = OpenCall { caller, callee: call.to, began_at: now, deadline: now + call.timeout };
            let request = self.message(caller, Some(call.offer));
            self.send(open, WorldEvent::Request(open, request));
        }
    }

    /// Makes the message that a mirror sends, and counts it. A false address has no `offer`.
    fn message(&mut self, from: MirrorNo, offer: Option<Offer<MirrorNo>>) -> Box<SimulatedMessage> {
        let sender = self.mirror(from).filter(|it| it.conduct != Conduct::Liar);
        let Some((sender, offer)) = sender.zip(offer) else {
            return self.lie(from);
        };
        let message = SimulatedMessage {
            summary: Summary {
                from: Some(from),
                position: Some(sender.position),
                forks: sender.gossip.forks().collect(),
                addresses: offer.addresses,
            },
            has_proof: offer.fork.is_some(),
            hops: sender.arrival.map_or(0, |(_, hops)| hops),
        };
        if sender.conduct == Conduct::Honest {
            sender.bytes_sent += message.bytes();
            self.messages += 1;
        }
        Box::new(message)
    }

    /// A liar can claim to have a proof, but cannot show a checkpoint without passing it on.
    fn lie(&mut self, from: MirrorNo) -> Box<SimulatedMessage> {
        let false_address = |_| self.scenario.mirrors + self.below(FALSE_ADDRESSES);
        Box::new(SimulatedMessage {
            summary: Summary {
                from: Some(from),
                position: Some(OLD),
                forks: vec![FORK],
                addresses: (0..ADDRESSES_PER_MESSAGE_MAX).map(false_address).collect(),
            },
            has_proof: false,
            hops: 0,
        })
    }

    /// Lets a request or an answer arrive, or the call time out.
    fn send(&mut self, call: OpenCall, event: WorldEvent) {
        let ends = [call.caller, call.callee].map(|number| self.mirror(number).map(|mirror| mirror.longitude));
        // The servers behind false addresses are near everybody, to be chosen for their speed.
        let (degrees, is_cut) = match ends {
            [Some(one), Some(other)] => {
                let apart = one.abs_diff(other);
                let is_cut = (one < DEGREES / 2) != (other < DEGREES / 2);
                (apart.min(DEGREES - apart), is_cut && self.is_partitioned())
            }
            _ => (0, false),
        };
        let delay = DELAY_MIN + DELAY_MAX.saturating_sub(DELAY_MIN) * degrees / (DEGREES / 2);
        if is_cut || self.below(100) < self.scenario.loss_percent.into() {
            self.schedule(call.deadline, WorldEvent::Timeout(call));
        } else {
            self.schedule(self.now + delay, event);
        }
    }

    fn is_partitioned(&self) -> bool {
        let begin = self.scenario.warmup;
        (begin..begin + self.scenario.partition).contains(&self.now)
    }

    fn network_of(&self, number: MirrorNo) -> Network {
        let prefix = match number.checked_sub(self.scenario.mirrors) {
            Some(false_address) => u32::MAX - false_address % 2,
            None => number + 1,
        };
        Network::of(Ipv6Addr::from_bits(u128::from(prefix) << 96).into())
    }

    fn receive(&mut self, to: MirrorNo, message: &SimulatedMessage) {
        if message.has_proof {
            self.inform(to, News::Fork, message.hops + 1);
        } else if message.summary.position == Some(NEW) {
            self.inform(to, News::Checkpoint, message.hops + 1);
        }
    }

    fn inform(&mut self, number: MirrorNo, news: News, hops: u32) {
        let now = self.now;
        let is_waiting = |it: &&mut SimulatedMirror| it.conduct == Conduct::Honest && it.arrival.is_none();
        let Some(mirror) = self.mirror(number).filter(is_waiting) else {
            return;
        };
        mirror.arrival = Some((now, hops));
        match news {
            News::Fork => mirror.gossip.on_fork(now, FORK, true),
            News::Checkpoint => {
                mirror.position = NEW;
                mirror.gossip.on_checkpoint(now, NEW);
            }
        }
        self.informed += 1;
    }

    fn count_false_neighbours(&mut self, number: MirrorNo) {
        let (now, mirrors) = (self.now, self.scenario.mirrors);
        let honest = self.mirror(number).filter(|it| it.conduct == Conduct::Honest);
        let neighbours = honest.into_iter().flat_map(|it| it.gossip.neighbours(now));
        let count = neighbours.filter(|it| it.address >= mirrors).count();
        self.false_neighbours_max = self.false_neighbours_max.max(count);
    }
}

impl SimulatedMessage {
    fn bytes(&self) -> u64 {
        let addresses = self.summary.addresses.iter().map(|_| ADDRESS_BYTES);
        let ids = self.summary.forks.iter().map(|_| FORK_ID_BYTES);
        let proof = self.has_proof.then_some(PROOF_BYTES);
        MESSAGE_BYTES + addresses.chain(ids).chain(proof).sum::<u64>()
    }
}
