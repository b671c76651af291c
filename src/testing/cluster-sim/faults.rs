//! The faults of a random run, and the operator's commands during it.

use std::time::Duration;

use crate::cluster::{Cluster, OPERATOR, PEER_PORT};
use crate::fact::Fact;
use crate::invariants::CLOCK_ERROR_MAX_MS;
use crate::protocol::Disk;
use crate::world::Obstacle;

/// A crash waits at most this long for a chosen event, such as a sync.
const MOMENT_WAIT: Duration = Duration::from_secs(2);

/// Ends a fault.
pub type Repair = Box<dyn FnOnce(&mut Cluster)>;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    Delay,
    Reset,
    OneWayCut,
    Isolation,
    Partition,
    SilentPeerPort,
    ClosedPeerPort,
    Kill,
    PowerLoss,
    /// All nodes lose power at once.
    Blackout,
    /// Up to half of the nodes are down, and every few seconds others take their turn.
    RollingOutage,
    Pause,
    Stop,
    SlowDisk,
    StalledDisk,
    FullDisk,
    /// The syncs of all nodes fail at once.
    FailedSyncs,
    /// A clock steps to another time that is still right.
    ClockStep,
    WrongClock,
    /// All clocks move ahead together.
    Skip,
    Transfer,
    Comparison,
    Backup,
}

impl Fault {
    pub const ALL: [Self; 23] = [
        Self::Delay,
        Self::Reset,
        Self::OneWayCut,
        Self::Isolation,
        Self::Partition,
        Self::SilentPeerPort,
        Self::ClosedPeerPort,
        Self::Kill,
        Self::PowerLoss,
        Self::Blackout,
        Self::RollingOutage,
        Self::Pause,
        Self::Stop,
        Self::SlowDisk,
        Self::StalledDisk,
        Self::FullDisk,
        Self::ClockStep,
        Self::WrongClock,
        Self::Skip,
        Self::Transfer,
        Self::Comparison,
        Self::Backup,
        Self::FailedSyncs,
    ];

    /// The other nodes must go on working while one of these hits a node.
    pub(crate) const OF_ONE_NODE: [Self; 10] = [
        Self::Isolation,
        Self::SilentPeerPort,
        Self::ClosedPeerPort,
        Self::Kill,
        Self::PowerLoss,
        Self::Pause,
        Self::Stop,
        Self::StalledDisk,
        Self::FullDisk,
        Self::WrongClock,
    ];

    /// Whether the fault needs the node's process, disk and clock for itself.
    pub const fn occupies_node(self) -> bool {
        use Fault::*;
        matches!(
            self,
            Kill | PowerLoss
                | Blackout
                | RollingOutage
                | Pause
                | Stop
                | SlowDisk
                | StalledDisk
                | FullDisk
                | FailedSyncs
                | ClockStep
                | WrongClock
        )
    }

    /// Begins the fault. `nodes` has the node that it hits, or all that it may hit.
    pub fn begin(self, cluster: &mut Cluster, nodes: &[u64]) -> Repair {
        let (node, all) = (nodes[0], cluster.ids());
        let random = &mut cluster.world.random;
        match self {
            Self::Delay => {
                let longest = Duration::from_millis(*random.pick(&[10, 50, 200, 700]).unwrap());
                cluster.world.network.set_delay(node, Some(longest));
                Box::new(move |cluster| cluster.world.network.set_delay(node, None))
            }
            Self::Reset => once(cluster, |cluster| cluster.world.network.reset(node)),
            Self::OneWayCut => {
                let other = *random.pick(&all).unwrap();
                let cuts = [Obstacle::Cut(node, other), Obstacle::Cut(other, node)];
                let cut = *random.pick(&cuts).unwrap();
                obstruct(cluster, vec![cut])
            }
            Self::Isolation => obstruct(cluster, vec![Obstacle::Unplugged(node)]),
            Self::Partition => {
                let (with, without): (Vec<_>, Vec<_>) =
                    all.into_iter().partition(|id| random.chance(300) || *id == node);
                let pairs = with.iter().flat_map(|a| without.iter().map(move |b| (*a, *b)));
                let cuts = pairs.flat_map(|(a, b)| [Obstacle::Cut(a, b), Obstacle::Cut(b, a)]);
                obstruct(cluster, cuts.collect())
            }
            Self::SilentPeerPort => obstruct(cluster, vec![Obstacle::SilentPort(node, PEER_PORT)]),
            Self::ClosedPeerPort => obstruct(cluster, vec![Obstacle::ClosedPort(node, PEER_PORT)]),
            Self::Kill => {
                await_moment(cluster, node);
                cluster.kill(node);
                Box::new(move |cluster| cluster.start(node))
            }
            Self::PowerLoss | Self::Blackout => lose_power(cluster, nodes.to_vec()),
            Self::RollingOutage => take_turns(cluster, nodes.to_vec()),
            Self::Pause => {
                await_moment(cluster, node);
                cluster.set_paused(node, true);
                Box::new(move |cluster| cluster.set_paused(node, false))
            }
            Self::Stop => {
                cluster.ask_to_stop(node);
                Box::new(move |cluster| restart(cluster, node))
            }
            Self::SlowDisk => {
                let longest = Duration::from_millis(*random.pick(&[20, 100, 400]).unwrap());
                break_disk(cluster, node, Disk::Slow(longest))
            }
            Self::StalledDisk => break_disk(cluster, node, Disk::Stalled),
            Self::FullDisk | Self::FailedSyncs => {
                let disk = if self == Self::FullDisk { Disk::Full } else { Disk::Failing };
                let repairs = Vec::from_iter(nodes.iter().map(|node| (*node, break_disk(cluster, *node, disk))));
                Box::new(move |cluster| {
                    for (node, repair) in repairs {
                        repair(cluster);
                        restart(cluster, node);
                    }
                })
            }
            Self::ClockStep => {
                let offset = random.below(2 * CLOCK_ERROR_MAX_MS).cast_signed();
                once(cluster, |cluster| cluster.set_clock(node, offset - CLOCK_ERROR_MAX_MS.cast_signed()))
            }
            Self::WrongClock => {
                let distance = *random.pick(&[4_500, 7_000, 60_000, 3_600_000]).unwrap();
                let sign = *random.pick(&[1, -1]).unwrap();
                cluster.set_clock(node, sign * distance);
                Box::new(move |cluster| cluster.set_clock(node, 0))
            }
            Self::Skip => {
                let time = Duration::from_secs(*random.pick(&[60, 3_600, 2 * 86_400]).unwrap());
                once(cluster, |cluster| cluster.skip(time))
            }
            Self::Transfer => command(cluster, &format!("cluster transfer-leader {node}")),
            Self::Comparison => command(cluster, "cluster compare"),
            Self::Backup => {
                let file = format!("backup-{}.snap", cluster.now_ms());
                command(cluster, &format!("snapshot save {file}"))
            }
        }
    }
}

/// Does something that needs no repair.
pub(crate) fn once(cluster: &mut Cluster, action: impl FnOnce(&mut Cluster)) -> Repair {
    action(cluster);
    Box::new(|_| {})
}

/// The command runs beside the faults, and may fail.
fn command(cluster: &mut Cluster, line: &str) -> Repair {
    once(cluster, |cluster| _ = cluster.spawn_cli(line))
}

pub(crate) fn obstruct(cluster: &mut Cluster, obstacles: Vec<Obstacle>) -> Repair {
    cluster.note(OPERATOR, format_args!("* the network has {obstacles:?}"));
    for obstacle in &obstacles {
        cluster.world.network.add(*obstacle);
    }
    Box::new(|cluster| {
        for obstacle in obstacles {
            cluster.world.network.remove(obstacle);
        }
    })
}

fn break_disk(cluster: &mut Cluster, node: u64, disk: Disk) -> Repair {
    cluster.set_disk(node, disk);
    Box::new(move |cluster| cluster.set_disk(node, cluster.usual_disk()))
}

pub(crate) fn restart(cluster: &mut Cluster, node: u64) {
    if cluster.runs(node) {
        cluster.kill(node);
    }
    cluster.start(node);
}

/// A machine without power does not close its connections.
fn lose_power(cluster: &mut Cluster, nodes: Vec<u64>) -> Repair {
    await_moment(cluster, nodes[0]);
    let plug_in = obstruct(cluster, nodes.iter().copied().map(Obstacle::Unplugged).collect());
    for node in &nodes {
        cluster.lose_power(*node);
    }
    Box::new(|cluster| {
        plug_in(cluster);
        for node in nodes {
            cluster.start(node);
        }
    })
}

fn take_turns(cluster: &mut Cluster, nodes: Vec<u64>) -> Repair {
    let mut down = Vec::new();
    for _ in 0..cluster.world.random.between(2, 4) {
        let (mut up, random) = (nodes.clone(), &mut cluster.world.random);
        let next = Vec::from_iter((0..nodes.len() / 2).map(|_| {
            let place = random.below(up.len().try_into().unwrap());
            up.remove(place.try_into().unwrap())
        }));
        let time = Duration::from_millis(random.between(2_000, 8_000));
        for node in &nodes {
            match (down.contains(node), next.contains(node)) {
                (false, true) => cluster.kill(*node),
                (true, false) => cluster.start(*node),
                _ => {}
            }
        }
        down = next;
        cluster.run_for(time);
    }
    Box::new(|cluster| down.into_iter().for_each(|node| cluster.start(node)))
}

/// Goes on to a moment at which a crash is likely to do harm, or stays at this one.
fn await_moment(cluster: &mut Cluster, node: u64) {
    const LINES: [&str; 4] = ["sending a signed vote", "applying an entry", "leader changed", "snapshot"];
    let choice = usize::try_from(cluster.world.random.below(8)).unwrap();
    let has_come = |fact: &Fact| match (fact, choice) {
        (Fact::Logged(line), 0..4) => line.message.contains(LINES[choice]),
        (Fact::Synced, 4) | (Fact::Cast(_), 5) => true,
        _ => false,
    };
    if choice <= 5 {
        cluster.run_until_fact(MOMENT_WAIT, |host, fact| {
            (host == node || matches!(fact, Fact::Cast(_))) && has_come(fact)
        });
    }
}
