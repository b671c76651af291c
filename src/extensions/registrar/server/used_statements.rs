//! Remembers signed requests, so that each one works once.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use aegis_language::t;
use aegis_ledger::AgentId;
use aegis_locks::Mutex;
use http::StatusCode;

use crate::refusal::{JoinRefusal, not_signed, refusal};

/// The most statements of one member that are used and have not expired.
const USED_MAX: usize = 500;

/// The statements that were accepted and have not expired: for each member, the digests of their `jti` with their
/// expiry times.
#[derive(Default)]
pub(crate) struct UsedStatements(Mutex<BTreeMap<AgentId, Vec<(Digest, i64)>>>);

impl UsedStatements {
    pub(crate) fn use_once(&self, member: &AgentId, jti: &str, exp: i64, now: i64) -> Result<(), JoinRefusal> {
        let mut members = self.0.lock();
        members.retain(|_, used| {
            used.retain(|(_, exp)| *exp > now);
            !used.is_empty()
        });
        let (used, jti) = (members.entry(member.clone()).or_default(), Digest::of(jti));
        if used.iter().any(|(earlier, _)| *earlier == jti) {
            return Err(not_signed(t!("registrar-request-sent-before")));
        }
        if used.len() >= USED_MAX {
            let detail = t!("registrar-you-sent-too");
            return Err(refusal(StatusCode::TOO_MANY_REQUESTS, "busy", detail));
        }
        used.push((jti, exp));
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_statement_works_once_and_a_member_has_a_limited_number() {
        let (used, ann) = (UsedStatements::default(), "ann".parse().unwrap());
        let works = |jti: usize, exp, now| used.use_once(&ann, &jti.to_string(), exp, now).is_ok();
        assert!(works(0, 1_000, 1));
        assert!(!works(0, 1_000, 2));
        for jti in 1..=USED_MAX {
            assert_eq!(works(jti, 1_000, 2), jti < USED_MAX);
        }
        assert!(works(USED_MAX, 2_000, 1_000));
    }
}
