//! Chooses the `seq` of statements, also if several programs sign with the same key.
//!
//! The cluster accepts a statement only if its `seq` is higher than the last one of the same key. Another program with the
//! key may have been first, or its clock may be ahead. A refused program then signs again with a higher `seq`. Nothing is
//! done twice: nodes remember the answer to each statement, so a refused one stays refused even if copies of it arrive
//! later. Without an answer, only the same statement may be sent again; the [`Client`] does that.

use std::time::Duration;

use tokio::time::{Instant, sleep};

use crate::error::ClientError;
use crate::nodes::Client;
use crate::pause::pause_after;
use crate::signing::statements::now_us;

/// New attempts are made for at least this time, even if the client's timeout is shorter: one attempt may not be
/// enough if clocks differ.
const TIMEOUT_MIN: Duration = Duration::from_secs(1);
/// The longest pause before the second attempt, which grows to `PAUSE_MAX` for later ones.
const PAUSE: Duration = Duration::from_millis(50);
const PAUSE_MAX: Duration = Duration::from_secs(1);
/// The random part of a `seq` is below this, which keeps programs that sign at the same time apart.
const RANDOM_BELOW: u32 = 1_000;

/// Chooses the `seq` of each attempt to have one request accepted.
pub(crate) struct Numbering {
    deadline: Instant,
    refusals: u32,
    /// The last `seq` of the key, as far as it is known.
    last: u64,
    drawn: u64,
}

impl Numbering {
    /// Attempts are made until the client's timeout ends.
    pub(crate) fn new(client: &Client) -> Self {
        Self { deadline: Instant::now() + client.timeout().max(TIMEOUT_MIN), refusals: 0, last: 0, drawn: 0 }
    }

    /// The `seq` of the next attempt.
    pub(crate) fn draw(&mut self) -> u64 {
        let random = u64::from(random() % RANDOM_BELOW);
        let next = now_us().max(self.last.saturating_add(1));
        self.drawn = next.saturating_add(random);
        self.drawn
    }

    /// Pauses before the next attempt, if the last one was refused for its `seq`.
    ///
    /// # Errors
    /// The given error, if another attempt would not help or the time is over.
    pub(crate) async fn pause(&mut self, error: ClientError) -> Result<(), ClientError> {
        match self.last_seq_in(&error) {
            Some(last) if Instant::now() < self.deadline => self.last = last,
            _ => return Err(error),
        }
        self.refusals = self.refusals.saturating_add(1);
        let share = f64::from(random()) / f64::from(u32::MAX);
        sleep(pause_after(self.refusals, PAUSE, PAUSE_MAX).mul_f64(share)).await;
        Ok(())
    }

    /// If the last attempt was refused because another statement has the same or a higher `seq`, returns that `seq`.
    fn last_seq_in(&self, error: &ClientError) -> Option<u64> {
        let ClientError::Refused(problem) = error else {
            return None;
        };
        // Another command had the same `seq`.
        let same = (problem.code == "idempotency_mismatch").then_some(self.drawn);
        let last = same.or(problem.last_seq)?;
        (last >= self.drawn).then_some(last)
    }
}

fn random() -> u32 {
    getrandom::u32().expect("the system has random numbers, of which keys are made too")
}

#[cfg(test)]
mod tests {
    use aegis_answers::ProblemDocument;

    use super::*;

    fn numbering() -> Numbering {
        // Another test may have installed it.
        drop(rustls::crypto::aws_lc_rs::default_provider().install_default());
        let nodes = ["http://127.0.0.1:1".to_owned()];
        let client = Client::new(&nodes, None, None, Duration::ZERO).unwrap();
        Numbering::new(&client)
    }

    fn refused(code: &str, last_seq: Option<u64>) -> ClientError {
        ClientError::Refused(Box::new(ProblemDocument {
            code: code.to_owned(),
            last_seq,
            ..ProblemDocument::default()
        }))
    }

    #[tokio::test]
    async fn a_statement_refused_for_its_number_gets_a_higher_one() {
        let mut numbering = numbering();
        let first = numbering.draw();
        let hour = 3_600_000_000;
        numbering.pause(refused("stale_seq", Some(first + hour))).await.unwrap();
        let second = numbering.draw();
        assert!(second > first + hour, "the number is not higher than that of a clock that was ahead");
        numbering.pause(refused("idempotency_mismatch", None)).await.unwrap();
        assert!(numbering.draw() > second);
    }

    #[tokio::test]
    async fn only_a_refusal_for_the_number_is_followed_by_another_attempt() {
        let mut numbering = numbering();
        let drawn = numbering.draw();
        for error in [
            refused("illegal_transition", None),
            refused("already_voted", None),
            refused("already_voted", Some(drawn - 1)),
            // The request may have taken effect.
            ClientError::Unknown { endpoint: String::new(), reason: String::new() },
        ] {
            assert!(numbering.pause(error).await.is_err());
        }
    }
}
