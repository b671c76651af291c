//! The delay from which a validator learns its timeout (ADR 82).

use std::time::Duration;

/// The time that seats take to sync a message and deliver it. This is not measured on the committee's own messages,
/// whose times a dishonest primary can choose.
pub trait SeatDelays: Send + Sync {
    fn own(&self) -> Duration;

    /// The delays of the other seats that answer. They rest on what each says about itself.
    fn others(&self) -> Vec<Duration>;
}

/// Returns the delay of the fastest quorum to which this seat belongs. Seats that no quorum needs cannot raise it.
pub(crate) fn of_quorum(own: Duration, mut others: Vec<Duration>, quorum: u8) -> Duration {
    others.sort_unstable();
    others.into_iter().take(usize::from(quorum).saturating_sub(1)).fold(own, Duration::max)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_seats_that_a_quorum_needs_raise_the_delay() {
        let delay = |own, others: &[u64], quorum| {
            let others = others.iter().copied().map(Duration::from_millis).collect();
            of_quorum(Duration::from_millis(own), others, quorum).as_millis()
        };
        assert_eq!(delay(1, &[60_000, 2, 3], 3), 3);
        assert_eq!(delay(1, &[60_000, 60_000, 2, 3, 4, 5], 5), 5);
        assert_eq!(delay(1, &[500, 2, 400], 3), 400);
        assert_eq!(delay(1, &[500, 2], 3), 500);
        assert_eq!(delay(500, &[1, 2, 3], 3), 500);
        assert_eq!(delay(7, &[], 1), 7);
    }
}
