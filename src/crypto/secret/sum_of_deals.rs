//! The last step to a joint key: the deals are added up.
//!
//! For a new key, all deals count equally. For new shares of an existing key, each deal is multiplied by the Lagrange
//! factor of its dealer, so that the constant terms add up to the same joint secret as before.

use std::collections::BTreeSet;

use curve25519_dalek::ristretto::RistrettoPoint;
use curve25519_dalek::scalar::Scalar;
use curve25519_dalek::traits::VartimeMultiscalarMul as _;
use thiserror::Error;
use zeroize::Zeroizing;

use super::announcement::{KeySecret, KeySetup};
use super::deal::{Deal, WrongShare};
use super::encoding::Point;
use super::joint_key::{JointKey, KeyRecord, KeyShare};
use super::share::{committed_value, lagrange_factors};
use crate::committee::SeatNo;

/// Why deals do not result in a joint key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum KeyRecordError {
    /// If all dealers were dishonest, they would know the secret.
    #[error("a joint key needs {needed} deals, but there are {found}")]
    TooFewDeals { needed: usize, found: usize },
    #[error("there are two deals of seat {dealer}")]
    SameDealer { dealer: SeatNo },
    #[error("the deals add up to the identity point, which is no key")]
    Identity,
}

/// Returns the factor of each deal.
fn factors(setup: &KeySetup, deals: &[&Deal]) -> Vec<Scalar> {
    let dealers: Vec<SeatNo> = deals.iter().map(|deal| deal.dealer()).collect();
    match setup.previous() {
        None => vec![Scalar::ONE; dealers.len()],
        Some(_) => lagrange_factors(&dealers),
    }
}

impl KeyRecord {
    /// Adds up the deals that everybody accepts. Each must have passed [`Deal::check`], and no valid complaint may be
    /// against it.
    /// Fails if there are too few deals.
    pub fn from_deals<'a>(setup: &KeySetup, deals: impl IntoIterator<Item = &'a Deal>) -> Result<Self, KeyRecordError> {
        let deals: Vec<&Deal> = deals.into_iter().collect();
        let mut dealers = BTreeSet::new();
        if let Some(deal) = deals.iter().find(|deal| !dealers.insert(deal.dealer())) {
            let dealer = deal.dealer();
            return Err(KeyRecordError::SameDealer { dealer });
        }
        let threshold = setup.threshold();
        let needed = setup.previous().map_or(threshold, Self::threshold).into();
        let found = deals.len();
        if found < needed {
            return Err(KeyRecordError::TooFewDeals { needed, found });
        }
        let factors = factors(setup, &deals);
        let sum = |power: usize| {
            let commitments = deals.iter().map(|deal| deal.commitments().get(power));
            let commitments = commitments.map(|point| point.map(|point| point.0));
            let sum = RistrettoPoint::optional_multiscalar_mul(&factors, commitments);
            Point(sum.expect("a checked deal has a commitment for each coefficient"))
        };
        let sums: Vec<Point> = (0..threshold.into()).map(sum).collect();
        let constant = sums.first().copied().and_then(JointKey::new);
        let public_share = |seat| (seat, Point(committed_value(&sums, seat)));
        Ok(Self {
            key: constant.ok_or(KeyRecordError::Identity)?,
            threshold,
            public_shares: setup.seats().map(public_share).collect(),
        })
    }
}

impl KeyShare {
    /// Decrypts and adds up the shares of a seat. `deals` must be the same as for the [`KeyRecord`].
    /// Fails if a deal has no valid share for the seat.
    pub fn from_deals<'a>(
        setup: &KeySetup,
        deals: impl IntoIterator<Item = &'a Deal>,
        seat: SeatNo,
        secret: &KeySecret,
    ) -> Result<Self, WrongShare> {
        let deals: Vec<&Deal> = deals.into_iter().collect();
        let mut sum = Zeroizing::new(Scalar::ZERO);
        for (deal, factor) in deals.iter().zip(factors(setup, &deals)) {
            *sum += factor * *deal.share(setup, seat, secret)?;
        }
        Ok(Self { seat, secret: sum })
    }
}
