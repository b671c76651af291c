//! Runs the real [`Gossip`](crate::Gossip) of many mirrors in one thread, with losses, partitions and liars. The same scenario always
//! gives the same result.
//!
//! Mirrors are spread around the world, each in a network of its own. Each starts with one permanent neighbour and finds
//! the others by gossip. Messages are not encoded or signed; they have the sizes in [`cost`].

pub mod cost;
#[cfg(test)]
mod tests;
mod world;

use std::time::Duration;

use crate::logic::GossipMode;
use cost::Traffic;
use world::MirrorWorld;

/// The number of addresses that the liars hand out. All of them answer, from one of two networks.
pub const FALSE_ADDRESSES: u32 = 10_000;
/// News that has not reached everybody after this time is given up.
const SPREAD_TIME_MAX: Duration = Duration::from_mins(20);

/// The conditions of a simulation.
#[derive(Clone, Copy, Debug)]
pub struct GossipScenario {
    pub mirrors: u32,
    pub mode: GossipMode,
    /// The share of messages that are lost.
    pub loss_percent: u8,
    /// The share of mirrors that answer, but pass on no news.
    pub silent_percent: u8,
    /// The share of mirrors that are silent, claim to have all news, and hand out [`FALSE_ADDRESSES`].
    pub liars_percent: u8,
    /// How long the mirrors run before there is news.
    pub warmup: Duration,
    /// How long the two halves of the world cannot reach each other, from the time of the news on.
    pub partition: Duration,
    pub seed: u64,
}

/// What one honest mirror learns, and all others should.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum News {
    /// A mirror that hears of a checkpoint is assumed to have it at once.
    Checkpoint,
    Fork,
}

/// When news had reached a share of the honest mirrors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reach {
    pub time: Duration,
    /// This share of the mirrors got the news within this many hops.
    pub hops: u32,
}

/// The result of spreading news.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SpreadReport {
    pub honest: usize,
    pub informed: usize,
    /// `None` if the news did not reach 99 % of the honest mirrors.
    pub most: Option<Reach>,
    pub all: Option<Reach>,
    /// Everything that honest mirrors sent until all of them knew, including the rounds that had no news.
    pub traffic: Traffic,
    /// The most neighbours with false addresses that an honest mirror ever had.
    pub false_neighbours_max: usize,
}

/// Lets one honest mirror learn the news after the warm-up, and runs until all honest mirrors know it.
pub fn spread(scenario: GossipScenario, news: News) -> SpreadReport {
    let mut world = MirrorWorld::new(scenario);
    world.run_until(scenario.warmup);
    world.take_traffic();
    world.publish(news);
    world.run_until(scenario.warmup + scenario.partition + SPREAD_TIME_MAX);
    let (mut times, mut hops): (Vec<_>, Vec<_>) = world.arrivals().unzip();
    times.sort_unstable();
    hops.sort_unstable();
    let honest = world.honest();
    let reach = |count: usize| {
        let last = count.checked_sub(1)?;
        Some(Reach { time: times.get(last)?.saturating_sub(scenario.warmup), hops: *hops.get(last)? })
    };
    SpreadReport {
        honest,
        informed: times.len(),
        most: reach((honest * 99).div_ceil(100)),
        all: reach(honest),
        traffic: world.take_traffic(),
        false_neighbours_max: world.false_neighbours_max(),
    }
}

/// Runs for an hour without news or a partition after the warm-up. Returns the bytes that the average honest mirror would send in a
/// day, if each call needs a new TLS connection.
pub fn idle_bytes_per_day(scenario: GossipScenario) -> u64 {
    let mut world = MirrorWorld::new(GossipScenario { partition: Duration::ZERO, ..scenario });
    world.run_until(scenario.warmup);
    world.take_traffic();
    world.run_until(scenario.warmup + Duration::from_hours(1));
    let traffic = world.take_traffic();
    let bytes = traffic.bytes + traffic.messages / 2 * cost::HANDSHAKE_BYTES;
    bytes * 24 / u64::try_from(world.honest()).unwrap_or(u64::MAX)
}
