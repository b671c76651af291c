//! Tells from a mail server's refusal whether the recipient is the cause, or the sender's quota.

use std::sync::Arc;
use std::time::Duration;

use aegis_locks::Mutex;
use tokio::time::Instant;

use crate::outbound::DeliveryError;

/// The pause after a refusal for a quota that the server calls temporary.
const TEMPORARY_PAUSE: Duration = Duration::from_secs(60);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RefusalCause {
    /// The address is wrong, or its mailbox is full.
    Recipient,
    Quota,
    Other,
}

impl RefusalCause {
    /// Reads the enhanced status code (RFC 3463), or the words if that says too little.
    pub(crate) fn of(error: &DeliveryError) -> Self {
        let text = error.reason.to_lowercase();
        let mentions = |words: &[&str]| words.iter().any(|word| text.contains(word));
        let code = text.split_whitespace().find_map(|word| match word.split('.').collect::<Vec<_>>()[..] {
            ["4" | "5", subject, detail] => Some((subject, detail)),
            _ => None,
        });
        match code {
            Some(("1", "1" | "2" | "3" | "6" | "10") | ("2", "1" | "2")) => Self::Recipient,
            Some(("4", "5")) => Self::Quota,
            // These codes are about the size of one mail.
            Some(("2", "3") | ("3", "4")) => Self::Other,
            _ if mentions(&["mailbox", "no such user", "unknown user", "user unknown"]) && !mentions(&["sender"]) => {
                Self::Recipient
            }
            _ if mentions(&["quota", "limit", "too many", "per hour", "per day"]) && !mentions(&["size"]) => {
                Self::Quota
            }
            _ => Self::Other,
        }
    }
}

/// Holds back all mails after the server has refused one because of the sender's quota.
#[derive(Clone, Default)]
pub(crate) struct QuotaPause(Arc<Mutex<Option<(Instant, String)>>>);

impl QuotaPause {
    pub(crate) fn note(&self, error: &DeliveryError) {
        if RefusalCause::of(error) == RefusalCause::Quota {
            let until = Instant::now() + error.retry_after.unwrap_or(TEMPORARY_PAUSE);
            *self.0.lock() = Some((until, error.reason.clone()));
        }
    }

    /// Repeats the refusal until the pause is over.
    pub(crate) fn check(&self) -> Result<(), DeliveryError> {
        let (pause, now) = (self.0.lock(), Instant::now());
        match pause.as_ref().filter(|(until, _)| *until > now) {
            None => Ok(()),
            Some((until, reason)) => Err(DeliveryError {
                reason: format!("all mails wait because of {reason}"),
                retry_after: Some(*until - now),
            }),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::RefusalCause::{Other, Quota, Recipient};
    use super::*;

    #[test]
    fn only_a_wrong_address_or_a_full_mailbox_is_the_fault_of_the_recipient() {
        for (answer, cause) in [
            ("permanent error (550): 5.1.1 no such user", Recipient),
            ("transient error (452): 4.2.2 the account is over quota", Recipient),
            ("permanent error (550): Requested action not taken: mailbox unavailable", Recipient),
            ("permanent error (550): 5.4.5 Daily user sending limit exceeded", Quota),
            ("transient error (454): Throttling failure: Daily message quota exceeded", Quota),
            ("permanent error (550): Domain has exceeded the max emails per hour", Quota),
            ("permanent error (552): 5.3.4 the message exceeds a fixed limit", Other),
            ("permanent error (553): 5.1.8 bad sender mailbox", Other),
            ("permanent error (554): 5.7.1 relay access denied", Other),
            ("no connection to 5.1.1.9", Other),
        ] {
            assert_eq!(RefusalCause::of(&DeliveryError::because(answer)), cause, "{answer}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn the_pause_for_a_quota_ends() {
        let pause = QuotaPause::default();
        pause.note(&DeliveryError::because("5.1.1 no such user"));
        pause.check().unwrap();
        pause.note(&DeliveryError::because("4.4.5 try later"));
        assert_eq!(pause.check().unwrap_err().retry_after, Some(TEMPORARY_PAUSE));
        tokio::time::advance(TEMPORARY_PAUSE).await;
        pause.check().unwrap();
    }
}
