//! Refuses ballots while more arrive than the cluster can take, before their signatures cost any time. A burst only waits.

use std::time::Duration;

use aegis_http::{Holder, LimitedResource, Share};
use aegis_locks::Mutex;
use tokio::time::Instant;

/// So many ballots in progress keep a cluster busy, also on a long link. Further ones only wait longer.
const BALLOTS_MAX: usize = 1_024;
/// An excess that lasts longer is an overload.
const BURST_MAX: Duration = Duration::from_secs(2);
/// An excess has ended after so much time without one.
const CALM: Duration = Duration::from_secs(1);

pub(super) struct OverloadGuard {
    ballots: LimitedResource,
    /// When the last excess began, and when it was last seen.
    excess: Mutex<Option<(Instant, Instant)>>,
}

#[derive(Debug)]
pub(super) struct Overloaded;

impl OverloadGuard {
    pub(super) fn new() -> Self {
        Self { ballots: LimitedResource::per_holder(BALLOTS_MAX), excess: Mutex::default() }
    }

    /// The caller keeps the result until the ballot is answered.
    pub(super) fn admit(&self, holders: Vec<Holder>) -> Result<Share, Overloaded> {
        let mut share = self.ballots.empty_share(holders);
        if share.grow_to(1) {
            return Ok(share);
        }
        let (mut excess, now) = (self.excess.lock(), Instant::now());
        let began = excess.filter(|(_, seen)| now - *seen < CALM).map_or(now, |(began, _)| began);
        *excess = Some((began, now));
        (now - began < BURST_MAX).then_some(share).ok_or(Overloaded)
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::sleep;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn only_a_lasting_excess_is_refused_and_others_can_still_vote() {
        let guard = OverloadGuard::new();
        let admit = |host| guard.admit(vec![Holder::at([192, 0, 2, host].into())]);
        let mut burst = Vec::from_iter((0..3_000).map(|_| admit(1).unwrap()));
        for _ in 0..20 {
            assert!(admit(1).is_ok());
            sleep(Duration::from_millis(100)).await;
        }
        assert!(admit(1).is_err());
        assert!(admit(2).is_ok());
        burst.clear();
        sleep(CALM).await;
        burst.extend((0..3_000).map_while(|_| admit(1).ok()));
        assert_eq!(burst.len(), 3_000);
    }
}
