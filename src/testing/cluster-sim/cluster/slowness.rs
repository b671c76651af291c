//! The slow worlds in which a cluster must work with its default settings.

use std::time::Duration;

use super::Cluster;
use crate::protocol::Disk;
use crate::world::link::SlowLink;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slowness {
    /// Round trips take 300 ms.
    Distance,
    /// Each node sends and receives 1 Mbit/s.
    Bandwidth,
    /// Syncs take 500 ms.
    Disks,
}

impl Slowness {
    pub const ALL: [Self; 3] = [Self::Distance, Self::Bandwidth, Self::Disks];
}

impl Cluster {
    /// Makes all nodes slow for good.
    pub fn slow_down(&mut self, slowness: Slowness) {
        self.slowness = Some(slowness);
        let link = SlowLink {
            round_trip: Duration::from_millis(if slowness == Slowness::Distance { 300 } else { 0 }),
            bits_per_s: (slowness == Slowness::Bandwidth).then_some(1_000_000),
        };
        for id in self.ids() {
            self.world.network.set_link(id, link);
            self.set_disk(id, self.usual_disk());
        }
    }

    pub(crate) const fn usual_disk(&self) -> Disk {
        match self.slowness {
            Some(Slowness::Disks) => Disk::Throttled(Duration::from_millis(500)),
            _ => Disk::Fast,
        }
    }

    /// Returns the time for something that a fast cluster must do in `time`. A start needs dozens of syncs.
    pub(crate) fn patience(&self, time: Duration) -> Duration {
        time * self.slowness.map_or(1, |_| 6)
    }
}
