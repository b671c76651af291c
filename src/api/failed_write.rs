//! Tells the client of a failed write whether it may take effect, and how to repeat it (ADR 83).

use aegis_ledger::ProblemCode;

use crate::problem::{Problem, WriteEffect};

/// Tells a client how to repeat a write that had no idempotency key.
pub(crate) enum Repetition {
    WithKey {
        key: String,
        place: &'static str,
    },
    /// The answer has a new token, which no node can give again.
    Impossible,
}

impl Problem {
    /// Converts a problem that came after the write was done. Released clients take the statuses 429, 503 and 507 to mean that
    /// nothing was changed.
    pub(crate) fn after_write(self) -> Self {
        if !matches!(self.code().status(), 429 | 503 | 507) {
            return self;
        }
        Self::outcome_unknown(format!(
            "the write may have happened, but the answer failed with `{}`",
            self.code().as_str()
        ))
    }

    /// Completes the answer to a write. `was_written` says whether the ledger has accepted a part of the request.
    pub(crate) fn of_write(self, was_written: bool, repetition: Option<&Repetition>) -> Self {
        use ProblemCode::{ChangeTimedOut, ClosedEarly, DraftsUnavailable, Internal, OutcomeUnknown, TimedOut};
        // A change of a draft stays in memory if its file cannot be written.
        let problem = if was_written || self.code() == DraftsUnavailable { self.after_write() } else { self };
        if !matches!(problem.code(), Internal | OutcomeUnknown | TimedOut) {
            let is_possible = was_written || matches!(problem.code(), ChangeTimedOut | ClosedEarly);
            return problem.with_effect(WriteEffect { is_possible, key: None });
        }
        let (advice, key) = match repetition {
            None => ("Send the same request again to find out; it takes effect only once".to_owned(), None),
            Some(Repetition::WithKey { key, place }) => {
                (format!("Send it again with `{key}` in {place}, or it may take effect twice"), Some(key.clone()))
            }
            Some(Repetition::Impossible) => (
                "A token may have been issued, whose secret is lost: revoke it if GET /tokens lists it. Sending the \
                 request again issues another one"
                    .to_owned(),
                None,
            ),
        };
        problem.with_more_detail(&format!(". {advice}")).with_effect(WriteEffect { is_possible: true, key })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The statuses after which released clients do not say that nothing was changed.
    const IN_DOUBT: [u16; 3] = [500, 502, 504];

    #[test]
    fn each_code_says_whether_the_write_may_take_effect() {
        let open =
            ["change_timed_out", "closed_early", "drafts_unavailable", "internal", "outcome_unknown", "timed_out"];
        for (code, _) in ProblemCode::ALL {
            let answer = |was_written| Problem::new(*code, "").of_write(was_written, None).document();
            let (before, after) = (answer(false), answer(true));
            let is_open = open.contains(&code.as_str());
            assert_eq!((before.may_take_effect, after.may_take_effect), (Some(is_open), Some(true)), "{code:?}");
            // That ballot can only have the vote repeated. It counts in no round.
            let can_count = is_open && *code != ProblemCode::ClosedEarly;
            assert_eq!(IN_DOUBT.contains(&before.status), can_count, "{code:?}");
            assert!(![429, 503, 507].contains(&after.status), "{code:?}");
        }
    }
}
