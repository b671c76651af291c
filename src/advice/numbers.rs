//! Converts between counts and floats.

#[expect(clippy::cast_precision_loss, reason = "counts are far below 2^53")]
pub(crate) const fn float(count: u64) -> f64 {
    count as f64
}

pub(crate) fn size(len: usize) -> f64 {
    float(count(len))
}

pub(crate) fn count(len: usize) -> u64 {
    u64::try_from(len).unwrap_or(u64::MAX)
}

#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "the cast saturates")]
pub(crate) const fn rounded(number: f64) -> u64 {
    number.round() as u64
}

/// Estimates a chance from a few cases. The estimate is never 0 or 1.
pub(crate) fn chance(hits: usize, cases: usize) -> f64 {
    (size(hits) + 0.5) / (size(cases) + 1.0)
}
