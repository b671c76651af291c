use std::collections::BTreeSet;
use std::net::Ipv4Addr;

use super::membership::BAN;
use super::*;
use crate::book::{ADDRESSES_MAX, ADDRESSES_PER_NETWORK_MAX, SavedAddress};

const OWN: u32 = 0;
const SECOND: Duration = Duration::from_secs(1);

/// Addresses are in the network of their last three digits.
fn network(address: u32) -> Network {
    Network::of(Ipv4Addr::from_bits((address % 1_000) << 16).into())
}

fn summary(from: u32, addresses: impl IntoIterator<Item = u32>) -> Summary<u32> {
    Summary { from: Some(from), position: None, forks: Vec::new(), addresses: addresses.into_iter().collect() }
}

/// One mirror, whose calls a test answers at once.
struct Probed {
    gossip: Gossip<u32>,
    now: Duration,
}

impl Probed {
    fn new(peers: &[u32]) -> Self {
        let (now, mode) = (Duration::ZERO, GossipMode::PushPull);
        let gossip = Gossip::new(now, Digest::of("seed"), mode, Some(OWN), peers);
        Self { gossip, now }
    }

    /// A mirror with the permanent neighbour 1 among the mirrors 1 to 100, once it has found its other neighbours.
    fn settled() -> Self {
        let mut mirror = Self::new(&[1]);
        mirror.run(SECOND * 200, |to| Some(honest(to)));
        assert_eq!(mirror.neighbours().len(), NEIGHBOURS);
        mirror
    }

    fn neighbours(&self) -> BTreeSet<u32> {
        let neighbours = self.gossip.neighbours(self.now);
        neighbours.map(|neighbour| neighbour.address).collect()
    }

    /// Runs for some time, and returns the calls. `answer` gives the answer and its round-trip time in milliseconds.
    fn run(
        &mut self,
        time: Duration,
        mut answer: impl FnMut(u32) -> Option<(Summary<u32>, u64)>,
    ) -> Vec<GossipCall<u32>> {
        let (end, mut made) = (self.now + time, Vec::new());
        loop {
            let calls = self.gossip.poll(self.now);
            for GossipCall { to, .. } in &calls {
                match answer(*to) {
                    Some((summary, ms)) => {
                        let took = Duration::from_millis(ms);
                        (self.gossip).on_answer(self.now, to, network(*to), took, &summary);
                    }
                    None => self.gossip.on_failure(self.now, to),
                }
            }
            if calls.is_empty() {
                assert!(self.gossip.deadline() > self.now);
                self.now = self.gossip.deadline().min(end);
                if self.gossip.deadline() > end {
                    return made;
                }
            }
            made.extend(calls);
            assert!(made.len() < 10_000, "the mirror calls without a pause");
        }
    }
}

fn honest(to: u32) -> (Summary<u32>, u64) {
    (summary(to, (0..8).map(|step| (to * 8 + step) % 100 + 1)), 50)
}

fn callees(calls: &[GossipCall<u32>]) -> BTreeSet<u32> {
    calls.iter().map(|call| call.to).collect()
}

fn position(size: u64) -> Position {
    let incarnation = 0;
    Position { incarnation, size }
}

#[test]
fn a_checkpoint_is_pushed_to_three_neighbours_at_most_once_a_second() {
    let mut mirror = Probed::settled();
    let mut pushes = |size, ms| {
        mirror.gossip.on_checkpoint(mirror.now, position(size));
        let calls = mirror.run(Duration::from_millis(ms), |to| Some(honest(to)));
        calls.len()
    };
    assert_eq!([pushes(1, 400), pushes(2, 400), pushes(3, 400)], [3, 0, 3]);
    assert_eq!(pushes(3, 2_000), 0);
}

#[test]
fn a_proof_is_pushed_once_to_all_neighbours_and_to_the_last_callers() {
    let (mut mirror, id) = (Probed::settled(), Digest::of("fork"));
    for caller in (201..=220).chain([1_220, 2_220]) {
        mirror.gossip.on_request(network(caller), &summary(caller, []));
    }
    let neighbours = mirror.neighbours();
    mirror.gossip.on_fork(mirror.now, id, true);
    // Nobody takes the proof.
    let calls = mirror.run(SECOND, |to| Some(honest(to)));
    assert!(calls.iter().all(|call| call.offer.fork == Some(id)));
    let expected = neighbours.iter().copied().chain(213..=219).chain([2_220]);
    assert_eq!((calls.len(), callees(&calls)), (16, expected.collect()));
    assert_eq!(mirror.neighbours(), neighbours);
}

#[test]
fn a_caller_gets_a_proof_that_it_lacks_and_urgent_ones_first() {
    let mut mirror = Probed::new(&[]);
    let ids = ["old", "older", "urgent"].map(Digest::of);
    for id in ids {
        mirror.gossip.on_fork(mirror.now, id, id == ids[2]);
    }
    let (mut request, mut received) = (summary(7, []), Vec::new());
    while let Some(id) = mirror.gossip.on_request(network(7), &request).fork {
        received.push(id);
        request.forks.push(id);
    }
    assert_eq!((received.len(), received[0]), (3, ids[2]));
}

#[test]
fn an_idle_mirror_calls_once_a_minute_and_news_speeds_it_up() {
    let mut mirror = Probed::settled();
    mirror.run(SECOND * 200, |to| Some(honest(to)));
    let idle = mirror.run(Duration::from_hours(1), |to| Some(honest(to)));
    assert!((57..=63).contains(&idle.len()), "{}", idle.len());
    mirror.gossip.on_checkpoint(mirror.now, position(1));
    let busy = mirror.run(SECOND * 25, |to| Some(honest(to)));
    assert_eq!(busy.len(), CHECKPOINT_FANOUT + 3);
}

#[test]
fn three_failures_in_a_row_replace_a_neighbour_unless_it_is_permanent() {
    let mut mirror = Probed::settled();
    let dead = *mirror.neighbours().last().unwrap();
    let answer = |to| (to != dead && to != 1).then(|| honest(to));
    mirror.gossip.call_all(mirror.now);
    mirror.run(INTERVAL_MIN + SECOND, answer);
    assert!(mirror.neighbours().contains(&dead));
    mirror.run(SECOND * 60, answer);
    let neighbours = mirror.neighbours();
    assert!(neighbours.contains(&1) && !neighbours.contains(&dead));
    assert_eq!(neighbours.len(), NEIGHBOURS);
}

#[test]
fn a_mirror_finds_its_neighbours_again_after_a_long_outage_of_its_own() {
    let mut mirror = Probed::settled();
    mirror.run(Duration::from_hours(24), |_| None);
    assert_eq!(mirror.neighbours(), [1].into());
    mirror.run(Duration::from_mins(15), |to| (to != 1).then(|| honest(to)));
    assert_eq!(mirror.neighbours().len(), NEIGHBOURS);
}

#[test]
fn random_neighbours_rotate_and_near_ones_stay() {
    let mut mirror = Probed::settled();
    let is_near = |address: &u32| address.is_multiple_of(10);
    let answer = |to| Some((honest(to).0, if is_near(&to) { 5 } else { 50 }));
    mirror.run(Duration::from_hours(12), answer);
    let before = mirror.neighbours();
    mirror.run(Duration::from_mins(30), answer);
    let replaced = before.difference(&mirror.neighbours()).count();
    assert!((2..=4).contains(&replaced), "{replaced}");
    let neighbours = mirror.gossip.neighbours.iter();
    let near: Vec<_> = neighbours.filter(|it| it.role == NeighbourRole::Near).collect();
    assert!(near.len() == 2 && near.iter().all(|it| is_near(&it.address)));
}

#[test]
fn ten_thousand_false_addresses_from_two_networks_take_two_neighbours() {
    let false_address = |number: u32| (number + 1) * 1_000 + 500 + number % 2;
    let mut mirror = Probed::new(&[1]);
    // The flood arrives before the first honest address.
    for number in 0..10_000 {
        let from = false_address(number);
        mirror.gossip.on_request(network(from), &summary(from, []));
    }
    assert_eq!(mirror.gossip.addresses(), 2 * ADDRESSES_PER_NETWORK_MAX);
    let (mut named, mut most) = (0, 0);
    for _ in 0..6 * 60 {
        mirror.run(SECOND * 60, |to| {
            named += 8;
            let flood = summary(to, (named..named + 8).map(false_address));
            Some(if to > 1_000 { (flood, 1) } else { honest(to) })
        });
        most = most.max(mirror.neighbours().range(1_000..).count());
    }
    assert_eq!((most, mirror.neighbours().len()), (2, NEIGHBOURS));
    let passed_on = mirror.gossip.on_request(network(1), &summary(1, []));
    assert!(passed_on.addresses.iter().filter(|it| **it > 1_000).count() <= 2);
}

#[test]
fn callers_from_many_networks_evict_no_neighbour_and_no_address_that_answered() {
    let mut mirror = Probed::settled();
    let (neighbours, saved) = (mirror.neighbours(), mirror.gossip.save().len());
    for caller in 1_000..6_000 {
        let request = summary(caller, (1..=8).map(|step| caller + step * 10_000));
        let offer = mirror.gossip.on_request(network(caller), &request);
        assert!(offer.addresses.iter().all(|address| *address <= 100));
    }
    assert_eq!(mirror.gossip.addresses(), ADDRESSES_MAX);
    assert_eq!(mirror.gossip.save().len(), saved);
    assert_eq!(mirror.neighbours(), neighbours);
}

#[test]
fn an_address_that_the_mirror_behind_it_does_not_advertise_is_not_used_or_passed_on() {
    let mut mirror = Probed::new(&[1]);
    mirror.run(Duration::from_mins(10), |to| {
        // 1 is a private address of its mirror, and 2 is another name of this mirror.
        let from = (to == 2).then_some(OWN);
        Some((Summary { from, ..summary(to, [2, OWN]) }, 50))
    });
    assert_eq!(mirror.neighbours(), [1].into());
    assert_eq!(mirror.gossip.save(), []);
}

#[test]
fn a_ban_lasts_an_hour_and_covers_other_names_in_the_network() {
    let mut mirror = Probed::new(&[1]);
    let answer = |to| Some((summary(to, [2, 1_002]), 50));
    mirror.run(SECOND * 60, answer);
    let liar = *mirror.neighbours().last().unwrap();
    for banned in [1, liar] {
        mirror.gossip.ban(mirror.now, &banned);
    }
    let calls = mirror.run(BAN.saturating_sub(SECOND), answer);
    assert!(callees(&calls).contains(&1) && !callees(&calls).contains(&liar));
    assert_eq!(mirror.neighbours(), [].into());
    mirror.run(Duration::from_mins(15), answer);
    assert_eq!(mirror.neighbours().len(), 2);
}

#[test]
fn a_ban_does_not_cost_a_neighbour_in_the_same_network() {
    let mut mirror = Probed::new(&[1]);
    let answer = |to| Some((summary(to, [2, 1_002]), 50));
    mirror.run(SECOND * 60, answer);
    let neighbours = mirror.neighbours();
    let forger = if neighbours.contains(&2) { 1_002 } else { 2 };
    assert!(mirror.gossip.save().iter().any(|it| it.address == forger));
    mirror.gossip.ban(mirror.now, &forger);
    mirror.run(BAN / 2, answer);
    assert_eq!(mirror.neighbours(), neighbours);
}

#[test]
fn neighbours_survive_a_restart() {
    let before = Probed::settled();
    let mut after = Probed::new(&[1]);
    let saved: Vec<SavedAddress<u32>> = before.gossip.save();
    for address in &saved {
        after.gossip.restore(after.now, address);
    }
    assert_eq!(after.neighbours(), before.neighbours());
    let calls = after.gossip.poll(after.now);
    assert_eq!(callees(&calls), before.neighbours());
}
