//! Limits and timeouts.

/// The number of sequence numbers between the low and the high watermark (OSDI '99, section 4.2). This is the maximum
/// number of closings on which the validators can agree at the same time.
pub const WINDOW: u64 = 128;

/// The number of undecided closings that the primary must propose, and whose timeouts run. Later ones wait.
pub(crate) const PIPELINE: usize = 8;

/// There is a checkpoint at every multiple of this sequence number. The window contains several of them, so the
/// validators can go on while a checkpoint becomes stable.
pub(crate) const CHECKPOINT_INTERVAL: u64 = 32;

/// The maximum number of messages that are kept for each seat because they are for a later view or just above the high
/// watermark. The oldest messages are dropped first. Their sender repeats them.
pub const EARLY_PER_SEAT_MAX: usize = 256;

/// The maximum number of sequence numbers whose votes are repeated at once.
pub(crate) const RESENT_MAX: usize = 32;

/// The number of delayed proposals in a row after which a primary is replaced.
pub const SLOW_PROPOSALS_MAX: u32 = 8;

/// The timeout is at least this many times the [delay](crate::Input::Delay) of the seats. A decision has three steps, each
/// of which may wait for another sync first, and the primary may get the closing two steps after a backup.
pub(crate) const DELAYS_PER_TIMEOUT: u64 = 10;

/// Timeouts, in milliseconds of the local clock. Safety does not depend on them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PbftSettings {
    /// The least time within which a closing must be decided. After this time, validators request a view change. The timeout
    /// doubles with each view change that brings no progress (OSDI '99, section 4.5.2).
    pub timeout_ms: u64,
    /// The longest timeout.
    pub timeout_max_ms: u64,
    /// The time after which a validator sends its messages again if nothing has changed. The interval doubles each
    /// time, up to eight times this value.
    pub resend_ms: u64,
    /// After this time without undecided closings there is an extra checkpoint, which covers the latest decisions.
    pub quiet_ms: u64,
}

impl Default for PbftSettings {
    fn default() -> Self {
        Self { timeout_ms: 1_000, timeout_max_ms: 60_000, resend_ms: 250, quiet_ms: 250 }
    }
}
