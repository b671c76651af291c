//! Keeps the entries in the log that fewer than a quorum of trusted seats have applied (ADR 32).
//!
//! A seat trusts a snapshot only if f + 1 other seats confirm it. A quorum has f + 1 honest seats. So the seats that
//! were away either get the entries from the log, or find enough seats that confirm a snapshot. Below the level of
//! comparisons, f + 1 trusted nodes must confirm that level instead.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_crypto::{Committee, PublicKey};
use aegis_raft::LogRetention;
use anyhow::Result;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use tokio::time::sleep;

use super::Comparisons;
use crate::observe::targets;

/// Erased texts stay in the log for at most this long for the sake of seats that are away.
const WAIT_MAX: Duration = Duration::from_secs(86_400);
const FIRST_PAUSE: Duration = Duration::from_millis(100);
const LONGEST_PAUSE: Duration = Duration::from_secs(5);

pub(crate) struct SeatRetention(pub(crate) Arc<Comparisons>);

impl LogRetention for SeatRetention {
    fn first_needed(&self) -> BoxFuture<'static, Option<u64>> {
        let comparisons = Arc::clone(&self.0);
        async move {
            comparisons.first_needed().await.unwrap_or_else(|error| {
                tracing::warn!(
                    target: targets::COMPARISON_SURVEY, error = format!("{error:#}"),
                    "cannot find out which entries the seats have; the log keeps all"
                );
                Some(0)
            })
        }
        .boxed()
    }
}

impl SeatRetention {
    /// Waits until a quorum of seats has applied an entry, but no longer than [`WAIT_MAX`].
    pub(crate) async fn wait_for_quorum(&self, index: u64) {
        let (began, mut pause) = (Instant::now(), FIRST_PAUSE);
        while self.first_needed().await.is_some_and(|first| first <= index) && began.elapsed() < WAIT_MAX {
            sleep(pause).await;
            if pause < LONGEST_PAUSE && pause * 2 >= LONGEST_PAUSE {
                tracing::info!(target: targets::CLEANING, index, "the log is not purged yet, because too few seats have this entry");
            }
            pause = LONGEST_PAUSE.min(pause * 2);
        }
    }
}

impl Comparisons {
    async fn first_needed(self: &Arc<Self>) -> Result<Option<u64>> {
        let facts = self.trusted_facts()?;
        let Some(record) = facts.committee.as_ref() else {
            return Ok(None);
        };
        let others = self.peers.nodes();
        // If the members are too few for a quorum, as in a trial, there is nobody to wait for.
        let may_have_quorum = others.len() + 1 >= usize::from(record.committee()?.seats().quorum());
        if !(facts.tolerates_liar() && may_have_quorum) {
            return Ok(None);
        }
        let (committee, applied) = self.applied_by_seats(&others).await?;
        Ok(committee.map(|committee| first_needed(&committee, &applied)))
    }
}

/// Returns the first index that no quorum of seats has applied. `applied` has the claim of each node. A node can claim
/// another seat's key, but it counts only once, and cannot lower that seat's index.
fn first_needed(committee: &Committee, applied: &[(PublicKey, u64)]) -> u64 {
    let mut seats = BTreeMap::new();
    for (key, index) in applied {
        if let Some(seat) = committee.seat_of(key) {
            let highest = seats.entry(seat).or_insert(*index);
            *highest = (*highest).max(*index);
        }
    }
    let mut indexes: Vec<u64> = seats.into_values().collect();
    indexes.sort_unstable();
    let quorum = usize::from(committee.seats().quorum());
    let of_quorum = indexes.iter().rev().nth(quorum.saturating_sub(1));
    of_quorum.map_or(0, |index| index.saturating_add(1))
}

#[cfg(test)]
mod tests {
    use aegis_crypto::SecretKey;

    use super::*;

    #[test]
    fn one_lying_seat_can_neither_hasten_nor_prevent_a_purge() {
        let key = |seat: u8| SecretKey::from_seed(&[seat; 32]).public();
        let committee = Committee::new(0, (1..=4).map(key).collect()).unwrap();
        let needed = |claims: &[(u8, u64)]| {
            let claims = claims.iter().map(|(seat, index)| (key(*seat), *index));
            first_needed(&committee, &Vec::from_iter(claims))
        };
        assert_eq!(needed(&[(1, 90), (2, 80), (3, 70), (4, 10)]), 71);
        assert_eq!(needed(&[(1, 90), (2, 90)]), 0);
        assert_eq!(needed(&[(1, 90), (2, 90), (9, 90)]), 0);
        assert_eq!(needed(&[(1, 90), (2, 20), (3, 10), (4, u64::MAX)]), 21);
        assert_eq!(needed(&[(1, 90), (2, 90), (2, u64::MAX)]), 0);
        assert_eq!(needed(&[(1, 90), (2, 90), (3, 90), (3, 0)]), 91);
    }
}
