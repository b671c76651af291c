//! The random factors with which several equations are checked as one.

use curve25519_dalek::scalar::Scalar;

/// Returns `count` random numbers of 128 bits, or `None` if the operating system has no random bytes.
///
/// Multiply each equation in a group of prime order by one of them, and add up the results. If one equation is false,
/// the sum is true for at most one value of its factor.
pub(crate) fn random_factors(count: usize) -> Option<Vec<Scalar>> {
    let mut bytes = vec![[0; 16]; count];
    getrandom::fill(bytes.as_flattened_mut()).ok()?;
    let numbers = bytes.into_iter().map(u128::from_le_bytes);
    Some(numbers.map(Scalar::from).collect())
}
