//! Shares of a dealt secret: the values of a polynomial, one for each seat.

use std::iter;

use curve25519_dalek::ristretto::RistrettoPoint;
use curve25519_dalek::scalar::Scalar;
use curve25519_dalek::traits::Identity as _;
use zeroize::Zeroizing;

use super::announcement::KeySetup;
use super::encoding::Point;
use super::scalar_hasher::ScalarHasher;
use crate::committee::SeatNo;

/// The number for which a seat receives the value of the polynomial. The value at 0 is the secret itself.
const fn coordinate(seat: SeatNo) -> u8 {
    seat.0.saturating_add(1)
}

/// Returns the value of a polynomial for a seat. The coefficients begin with the constant term.
pub(super) fn value(polynomial: &[Scalar], seat: SeatNo) -> Zeroizing<Scalar> {
    let x = Scalar::from(coordinate(seat));
    let value = polynomial.iter().rev().fold(Scalar::ZERO, |value, coefficient| value * x + coefficient);
    Zeroizing::new(value)
}

/// Returns G times the value of a polynomial for a seat, given G times each coefficient.
pub(super) fn committed_value(commitments: &[Point], seat: SeatNo) -> RistrettoPoint {
    let x = coordinate(seat);
    commitments
        .iter()
        .rev()
        .fold(RistrettoPoint::identity(), |value, commitment| small_multiple(&value, x) + commitment.0)
}

/// Returns the factor of each seat's value when the values of these seats are interpolated at 0.
pub(super) fn lagrange_factors(seats: &[SeatNo]) -> Vec<Scalar> {
    let factor = |seat: &SeatNo| {
        let x = Scalar::from(coordinate(*seat));
        let others = seats.iter().filter(|other| *other != seat);
        let (numerator, denominator) = others
            .map(|other| Scalar::from(coordinate(*other)))
            .fold((Scalar::ONE, Scalar::ONE), |(numerator, denominator), other| {
                (numerator * other, denominator * (other - x))
            });
        numerator * denominator.invert()
    };
    seats.iter().map(factor).collect()
}

/// Multiplies a point by a small public number, which is much faster than by a scalar.
fn small_multiple(point: &RistrettoPoint, factor: u8) -> RistrettoPoint {
    iter::successors(Some(factor), |rest| Some(rest << 1)).take(8).fold(RistrettoPoint::identity(), |product, rest| {
        let doubled = product + product;
        if rest & 0x80 == 0 { doubled } else { doubled + point }
    })
}

/// Returns the number that is added to a share so that only one seat can read it. `exchanged` is the product of the
/// ephemeral secret and the seat's reception key, which only the dealer and the seat can compute.
pub(super) fn mask(
    setup: &KeySetup,
    dealer: SeatNo,
    seat: SeatNo,
    ephemeral: &Point,
    exchanged: &RistrettoPoint,
) -> Zeroizing<Scalar> {
    let hasher = ScalarHasher::tagged("aegis/joint-key/mask/1")
        .digest(setup.digest())
        .u8(dealer.0)
        .u8(seat.0)
        .point(&ephemeral.0)
        .point(exchanged);
    Zeroizing::new(hasher.finish())
}
