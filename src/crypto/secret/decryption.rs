//! Decryption of sums by several seats.

use std::collections::BTreeMap;

use curve25519_dalek::constants::RISTRETTO_BASEPOINT_POINT as G;
use curve25519_dalek::ristretto::RistrettoPoint;
use curve25519_dalek::scalar::Scalar;
use curve25519_dalek::traits::{Identity as _, VartimeMultiscalarMul as _};
use serde::{Deserialize, Serialize};
use thiserror::Error;

use super::ciphertexts::{Ciphertext, Ciphertexts};
use super::encoding::Point;
use super::equal_logarithms::EqualLogarithms;
use super::joint_key::{KeyRecord, KeyShare};
use super::random::{OperatingSystem, RandomError, ScalarSource};
use super::scalar_hasher::ScalarHasher;
use super::share::lagrange_factors;
use crate::committee::SeatNo;
use crate::digest::Digest;

/// A seat's contribution to the decryption of sums, with a proof that it is right.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PartialDecryption {
    seat: SeatNo,
    /// The pad of each sum times the seat's share.
    points: Vec<Point>,
    proof: EqualLogarithms,
}

/// The seat's partial decryption must not be used.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("the partial decryption of seat {seat} is false")]
pub struct FalsePartialDecryption {
    pub seat: SeatNo,
}

/// Why partial decryptions do not decrypt a sum.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum CombineError {
    #[error("{needed} partial decryptions are needed, but there are {found}")]
    TooFew { needed: usize, found: usize },
    #[error("there are two partial decryptions of seat {seat}")]
    SameSeat { seat: SeatNo },
    #[error("the partial decryption of seat {seat} is for {found} sums instead of {expected}")]
    Sums { seat: SeatNo, expected: usize, found: usize },
    /// With such shares, a committee could prove any result.
    #[error("the public shares of these seats do not add up to the joint key")]
    OtherKey,
}

/// A decrypted sum: the number of votes for an option, times G.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DecryptedSum(pub(super) Point);

impl PartialDecryption {
    /// Decrypts sums with the share of one seat. `context` identifies the vote; the proof is valid for it only.
    /// Fails if the operating system returns no random bytes.
    pub fn new(share: &KeyShare, sums: &Ciphertexts, context: &Digest) -> Result<Self, RandomError> {
        Self::new_with(share, sums, context, &mut OperatingSystem)
    }

    /// Decrypts the sums with one scalar from `random`.
    pub(super) fn new_with(
        share: &KeyShare,
        sums: &Ciphertexts,
        context: &Digest,
        random: &mut impl ScalarSource,
    ) -> Result<Self, RandomError> {
        let seat = share.seat();
        let pads = pads(sums);
        let points: Vec<Point> = pads.iter().map(|pad| Point(pad.0 * share.secret())).collect();
        let record = record(context, seat);
        let proof = EqualLogarithms::prove(record, share.secret(), &pads, &points, random)?;
        Ok(Self { seat, points, proof })
    }

    pub const fn seat(&self) -> SeatNo {
        self.seat
    }

    /// Checks that the seat has decrypted these sums with its share of the joint secret.
    /// Fails if the seat has no share, or if the proof is invalid.
    pub fn verify(&self, key: &KeyRecord, sums: &Ciphertexts, context: &Digest) -> Result<(), FalsePartialDecryption> {
        let seat = self.seat;
        let valid = key
            .public_share(seat)
            .is_some_and(|share| self.proof.verify(record(context, seat), share, &pads(sums), &self.points));
        if valid { Ok(()) } else { Err(FalsePartialDecryption { seat }) }
    }
}

fn record(context: &Digest, seat: SeatNo) -> ScalarHasher {
    ScalarHasher::tagged("aegis/secret-ballot/partial-decryption/1").digest(context).u8(seat.0)
}

fn pads(sums: &Ciphertexts) -> Vec<Point> {
    sums.0.iter().map(|ciphertext| ciphertext.pad).collect()
}

impl KeyRecord {
    /// Combines partial decryptions, each of which must have passed [`PartialDecryption::verify`]. If there are more
    /// than the threshold, those of the first seats are used.
    /// Fails if there are fewer partial decryptions than the threshold, if one is for other sums, or if the public
    /// shares do not belong to the joint key.
    pub fn combine<'a>(
        &self,
        sums: &Ciphertexts,
        partial_decryptions: impl IntoIterator<Item = &'a PartialDecryption>,
    ) -> Result<Vec<DecryptedSum>, CombineError> {
        let expected = sums.options();
        let mut by_seat = BTreeMap::new();
        for partial in partial_decryptions {
            let (seat, found) = (partial.seat, partial.points.len());
            if found != expected {
                return Err(CombineError::Sums { seat, expected, found });
            }
            if by_seat.insert(seat, partial).is_some() {
                return Err(CombineError::SameSeat { seat });
            }
        }
        let (needed, found) = (self.threshold().into(), by_seat.len());
        if found < needed {
            return Err(CombineError::TooFew { needed, found });
        }
        let seats: Vec<SeatNo> = by_seat.keys().copied().take(needed).collect();
        let factors = lagrange_factors(&seats);
        let shares = seats.iter().map(|seat| self.public_share(*seat).copied());
        if RistrettoPoint::optional_multiscalar_mul(&factors, shares) != Some(*self.key().point()) {
            return Err(CombineError::OtherKey);
        }
        let decrypt = |(index, sum): (usize, &Ciphertext)| {
            let points = by_seat.values().take(needed);
            let points: Vec<RistrettoPoint> =
                points.filter_map(|partial| partial.points.get(index)).map(|point| point.0).collect();
            let mask = RistrettoPoint::vartime_multiscalar_mul(&factors, points);
            DecryptedSum(Point(sum.data.0 - mask))
        };
        Ok(sums.0.iter().enumerate().map(decrypt).collect())
    }
}

impl DecryptedSum {
    /// Returns true if the sum is `count`. This takes one multiplication.
    pub fn is(&self, count: u64) -> bool {
        self.0.0 == multiple(count)
    }

    /// Finds the sum, which is at most `max`. The time and the memory grow with the square root of `max`: a million
    /// takes some milliseconds. Returns `None` if the sum is greater.
    pub fn count(&self, max: u64) -> Option<u64> {
        // Baby steps and giant steps (Shanks). Every number up to `max` is a multiple of `stride` plus a smaller rest.
        let stride = max.isqrt().saturating_add(1);
        let rests: BTreeMap<[u8; 32], u64> = (0..stride)
            .scan(RistrettoPoint::identity(), |point, rest| {
                let bytes = point.compress().to_bytes();
                *point += G;
                Some((bytes, rest))
            })
            .collect();
        let giant_step = multiple(stride);
        let mut point = self.0.0;
        (0..stride).find_map(|giant_steps| {
            let rest = rests.get(&point.compress().to_bytes());
            point -= giant_step;
            let count = giant_steps.checked_mul(stride)?.checked_add(*rest?)?;
            (count <= max).then_some(count)
        })
    }
}

fn multiple(count: u64) -> RistrettoPoint {
    RistrettoPoint::mul_base(&Scalar::from(count))
}
