//! Converts points of ristretto255 to Ed25519. The groups have the same order and corresponding generators, so a secret
//! of one is a secret of the other.

use curve25519_dalek::edwards::{CompressedEdwardsY, EdwardsPoint};
use curve25519_dalek::ristretto::RistrettoPoint;
use curve25519_dalek::scalar::Scalar;
use num_bigint::BigUint;

/// Returns the point of Ed25519's prime-order subgroup that has the same discrete logarithm.
///
/// This is the decoding of RFC 9496, section 4.3.1, which yields an even x and y = (1 − s²) / (1 + s²). It does not take
/// constant time, so the point must be public.
#[expect(clippy::arithmetic_side_effects, reason = "big integers cannot overflow, and no difference is negative")]
pub(super) fn to_edwards(point: &RistrettoPoint) -> EdwardsPoint {
    let prime = (BigUint::from(1_u8) << 255_u8) - 19_u8;
    let square = BigUint::from_bytes_le(point.compress().as_bytes()).pow(2) % &prime;
    let inverse = (&square + 1_u8).modinv(&prime).expect("no valid encoding is a square root of -1");
    let y = (&prime + 1_u8 - square) * inverse % &prime;
    let mut bytes = [0; 32];
    for (byte, digit) in bytes.iter_mut().zip(y.to_bytes_le()) {
        *byte = digit;
    }
    let with_torsion = CompressedEdwardsY(bytes).decompress();
    let with_torsion = with_torsion.expect("a valid encoding stands for a point of the curve");
    with_torsion.mul_by_cofactor() * Scalar::from(8_u8).invert()
}
