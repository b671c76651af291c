//! Complaints about wrong shares, which everybody can judge.

use serde::{Deserialize, Serialize};

use super::announcement::{KeySecret, KeySetup};
use super::deal::Deal;
use super::encoding::Point;
use super::equal_logarithms::EqualLogarithms;
use super::random::{OperatingSystem, RandomError, ScalarSource};
use super::scalar_hasher::ScalarHasher;
use crate::committee::SeatNo;

/// A seat's statement that it was dealt a wrong share. It reveals the point with which the share was encrypted, and
/// proves that this is the right point. So everybody can decrypt the share and check it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Complaint {
    seat: SeatNo,
    dealer: SeatNo,
    exchanged: Point,
    proof: EqualLogarithms,
}

/// The result of a complaint. It is the same on every node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// The dealer has dealt a wrong share, so its deal must not be used.
    WrongShare,
    /// The share is right, or the complaint has no valid proof. The deal stays.
    FalseComplaint,
}

impl Complaint {
    /// Complains about the share that a deal has for this seat. The complaint makes the share public, so use this only
    /// after [`Deal::check_share`] has failed.
    /// Fails if the operating system returns no random bytes.
    pub fn new(setup: &KeySetup, deal: &Deal, seat: SeatNo, secret: &KeySecret) -> Result<Self, RandomError> {
        Self::new_with(setup, deal, seat, secret, &mut OperatingSystem)
    }

    /// Makes the complaint with one scalar from `random`.
    pub(super) fn new_with(
        setup: &KeySetup,
        deal: &Deal,
        seat: SeatNo,
        secret: &KeySecret,
        random: &mut impl ScalarSource,
    ) -> Result<Self, RandomError> {
        let reception = secret.reception_secret(setup.context());
        let exchanged = Point(deal.ephemeral().0 * *reception);
        let proof =
            EqualLogarithms::prove(record(setup, deal, seat), &reception, &[deal.ephemeral()], &[exchanged], random)?;
        Ok(Self { seat, dealer: deal.dealer(), exchanged, proof })
    }

    pub const fn seat(&self) -> SeatNo {
        self.seat
    }

    pub const fn dealer(&self) -> SeatNo {
        self.dealer
    }

    /// Decides whether the dealer or the complaining seat is wrong. `deal` must have passed [`Deal::check`].
    pub fn judge(&self, setup: &KeySetup, deal: &Deal) -> Verdict {
        let proved = self.dealer == deal.dealer()
            && setup.reception_key(self.seat).is_some_and(|key| {
                let record = record(setup, deal, self.seat);
                self.proof.verify(record, key, &[deal.ephemeral()], &[self.exchanged])
            });
        if proved && deal.decrypt(setup, self.seat, &self.exchanged.0).is_none() {
            Verdict::WrongShare
        } else {
            Verdict::FalseComplaint
        }
    }
}

fn record(setup: &KeySetup, deal: &Deal, seat: SeatNo) -> ScalarHasher {
    ScalarHasher::tagged("aegis/joint-key/complaint/1").digest(setup.digest()).u8(deal.dealer().0).u8(seat.0)
}
