//! The slow link over which a node reaches the other nodes.

use std::time::Duration;

#[derive(Clone, Copy, Debug, Default)]
pub struct SlowLink {
    pub round_trip: Duration,
    /// `None` stands for no limit.
    pub bits_per_s: Option<u32>,
}

/// One direction of a link. All connections share its buffer, in which bytes wait for their turn.
#[derive(Default)]
pub(super) struct LinkQueue {
    empty_at: Duration,
    pub(super) carried: usize,
}

impl LinkQueue {
    /// Returns the time at which these bytes have left the buffer.
    pub(super) fn carry(&mut self, link: SlowLink, bytes: usize, now: Duration) -> Duration {
        self.carried += bytes;
        let Some(rate) = link.bits_per_s else {
            return now;
        };
        self.empty_at = self.empty_at.max(now) + Duration::from_secs(8) * bytes.try_into().unwrap() / rate;
        self.empty_at
    }
}
