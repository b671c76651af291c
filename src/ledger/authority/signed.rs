//! Limits that apply to all signed statements: their length and their times.

use crate::refusals::{Reason, Refusal};
use crate::tables::CoreRecord;
use crate::types::LedgerTime;

/// The longest signed statement, in bytes.
pub const STATEMENT_BYTES_MAX: usize = 8 * 1024;
/// How much the times of a statement may differ from ledger time, in seconds.
pub const LEEWAY_S: i64 = 60;
/// How long the answer to a request with an idempotency key is stored, in seconds of ledger time.
pub const REQUEST_KEPT_S: u64 = 86_400;

/// Checks the times of a statement against ledger time, with a tolerance of [`LEEWAY_S`].
/// Returns [`Refusal::ExpiredStatement`] if `iat` or `exp` is out of range.
pub fn check_times(iat: i64, exp: Option<i64>, now: LedgerTime) -> Result<(), Refusal> {
    let now_s = now.0 / 1_000;
    let now_signed = i64::try_from(now_s).unwrap_or(i64::MAX);
    let expired = |field: &str, signed: i64, expected: Reason| {
        Err(Refusal::ExpiredStatement { field: field.to_owned(), signed, now_s, expected })
    };
    let latest = now_signed.saturating_add(LEEWAY_S);
    if iat > latest {
        return expired("iat", iat, Reason::AtMost(latest));
    }
    let earliest = now_signed.saturating_sub(LEEWAY_S);
    match exp {
        Some(exp) if exp < earliest => expired("exp", exp, Reason::AtLeast(earliest)),
        _ => Ok(()),
    }
}

/// Checks the times of a statement that is protected from replay by its `jti` alone. Besides the conditions of
/// [`check_times`], the statement must be younger than the time for which its `jti` is stored. Otherwise somebody could
/// send the statement again after the `jti` was deleted.
/// Returns [`Refusal::ExpiredStatement`] if the times do not meet these conditions.
pub fn check_order_times(iat: i64, exp: Option<i64>, clock: StatementClock) -> Result<(), Refusal> {
    check_times(iat, exp, clock.now)?;
    let kept_s = i64::try_from(REQUEST_KEPT_S).unwrap_or(i64::MAX);
    let [now_s, corrected_s] = [clock.now, clock.corrected_at].map(|time| time.0 / 1_000);
    let earliest = i64::try_from(now_s)
        .unwrap_or(i64::MAX)
        .saturating_sub(kept_s)
        .saturating_add(LEEWAY_S)
        .max(i64::try_from(corrected_s).unwrap_or(i64::MAX));
    if iat < earliest {
        return Err(Refusal::ExpiredStatement {
            field: "iat".to_owned(),
            signed: iat,
            now_s,
            expected: Reason::AtLeast(earliest),
        });
    }
    Ok(())
}

/// The times against which signed statements are checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StatementClock {
    pub now: LedgerTime,
    /// When ledger time was last corrected; 0 if never. Statements that were signed earlier are invalid, since their
    /// `jti` may have been deleted too early because of the wrong time.
    pub corrected_at: LedgerTime,
}

impl From<LedgerTime> for StatementClock {
    /// A clock that was never corrected.
    fn from(now: LedgerTime) -> Self {
        Self { now, corrected_at: LedgerTime(0) }
    }
}

impl CoreRecord {
    /// Returns the times against which statements are checked when ledger time is `now`.
    pub const fn clock_at(&self, now: LedgerTime) -> StatementClock {
        StatementClock { now, corrected_at: self.corrected_at }
    }
}
