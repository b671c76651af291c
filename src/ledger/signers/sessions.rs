//! The coordination of FROST, as in ROAST (Ruffing and others, 2022).
//!
//! A session begins whenever enough seats have unused commitments. Each share brings the seat's next commitment, so a
//! seat is awaited in at most one session, and a silent seat blocks only that one. An invalid share excludes its seat.
//! With f faulty seats, one of the first f + 1 sessions succeeds, and no step has a timeout.
//!
//! Unlike in ROAST, a seat that has lost its nonces in a restart can replace its commitment. It can do so only every
//! [`REJOIN_MS`], since a lying seat could otherwise get into every session.

use std::collections::BTreeMap;

use aegis_crypto::committee::SeatNo;
use aegis_crypto::secret::NonceCommitment;

use crate::tables::{OpenSession, SigningSessions};
use crate::types::LedgerTime;

/// The shortest time between two replacements of a seat's commitment, in milliseconds of ledger time.
pub const REJOIN_MS: u64 = 10_000;

impl SigningSessions {
    /// Returns the sessions for the shares with this number. New shares start over.
    pub(crate) fn with_key(self, key: u64) -> Self {
        if self.key == key { self } else { Self { key, ..Self::default() } }
    }

    pub(crate) fn steps_of(&self, seat: SeatNo) -> u32 {
        self.steps.get(&seat).copied().unwrap_or(0)
    }

    /// Returns the session that waits for the seat's share.
    pub(crate) fn session_of(&self, seat: SeatNo) -> Option<&OpenSession> {
        self.open.iter().find(|session| session.awaits(seat))
    }

    pub(super) fn session_of_mut(&mut self, seat: SeatNo) -> Option<&mut OpenSession> {
        self.open.iter_mut().find(|session| session.awaits(seat))
    }

    /// Takes a seat's next commitment, and begins a session if there are `threshold` unused ones. Returns false if the
    /// seat replaces its commitment too often.
    pub(super) fn commit(&mut self, seat: SeatNo, commitment: NonceCommitment, threshold: u8, now: LedgerTime) -> bool {
        if self.unused.contains_key(&seat) || self.session_of(seat).is_some() {
            let is_recent = |at: &LedgerTime| at.0.abs_diff(now.0) < REJOIN_MS;
            if self.rejoined.get(&seat).is_some_and(is_recent) {
                return false;
            }
            self.rejoined.insert(seat, now);
            self.open.retain(|session| !session.awaits(seat));
        }
        let steps = self.steps_of(seat).saturating_add(1);
        self.steps.insert(seat, steps);
        self.unused.insert(seat, commitment);
        if self.unused.len() >= threshold.into() {
            self.open.push(OpenSession { commitments: std::mem::take(&mut self.unused), shares: BTreeMap::new() });
        }
        true
    }

    pub(super) fn exclude(&mut self, seat: SeatNo) {
        self.excluded.insert(seat);
        self.open.retain(|session| !session.awaits(seat));
    }
}

impl OpenSession {
    fn awaits(&self, seat: SeatNo) -> bool {
        self.commitments.contains_key(&seat) && !self.shares.contains_key(&seat)
    }
}
