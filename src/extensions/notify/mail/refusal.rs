//! Tells from a mail server's refusal, and from the step at which it came, whose fault it is.

/// The steps in which a mail is handed over (RFC 5321).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SmtpStep {
    /// The connection, the login, or `MAIL FROM`. The server knows neither the recipient nor the text yet.
    Sender,
    /// `RCPT TO`.
    Recipient,
    /// `DATA`, and the text.
    Text,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RefusalCause {
    /// The recipient's address is wrong, or its mailbox is full.
    Recipient,
    /// The sender may send no more mail for now.
    Quota,
    /// The server takes no mail from this sender, or does not answer.
    Server,
    /// Other mails may still be accepted.
    Unknown,
}

impl RefusalCause {
    /// Reads the enhanced status code (RFC 3463), or the words if that says too little. The answer must not contain the
    /// recipient's address, which members choose.
    pub(super) fn of(step: SmtpStep, answer: &str) -> Self {
        let text = answer.to_lowercase();
        let mentions = |words: &[&str]| words.iter().any(|word| text.contains(word));
        let code = text.split_whitespace().find_map(|word| match word.split('.').collect::<Vec<_>>()[..] {
            ["4" | "5", subject, detail] => Some((subject, detail)),
            _ => None,
        });
        // Postfix and Exim also report the faults of the sender at `RCPT TO`.
        let may_be_recipient = step == SmtpStep::Recipient && !mentions(&["sender"]);
        let otherwise = if step == SmtpStep::Sender { Self::Server } else { Self::Unknown };
        match code {
            Some(("1", "1" | "2" | "3" | "6" | "10") | ("2", "1" | "2")) if may_be_recipient => Self::Recipient,
            Some(("4", "5")) => Self::Quota,
            // These limits are about the size of one mail, and about the connections that are open now.
            Some(("2", "3") | ("3", "2" | "4")) => otherwise,
            _ if may_be_recipient && mentions(&["mailbox", "no such user", "unknown user", "user unknown"]) => {
                Self::Recipient
            }
            _ if mentions(&["quota", "limit", "too many", "per hour", "per day"]) && !mentions(&["size"]) => {
                Self::Quota
            }
            _ => otherwise,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::RefusalCause::{Quota, Recipient, Server, Unknown};
    use super::*;

    #[test]
    fn a_refusal_of_rcpt_to_is_the_recipients_fault_only_for_a_wrong_address_or_a_full_mailbox() {
        for (answer, cause) in [
            ("(550): 5.1.1 no such user", Recipient),
            ("(452): 4.2.2 the account is over quota", Recipient),
            ("(550): Requested action not taken: mailbox unavailable", Recipient),
            ("(550): 5.4.5 Daily user sending limit exceeded", Quota),
            ("(550): Domain has exceeded the max emails per hour", Quota),
            ("(552): 5.3.4 the message exceeds a fixed limit", Unknown),
            ("(550): 5.1.1 Sender address rejected: User unknown in virtual mailbox table", Unknown),
            ("(554): 5.7.1 relay access denied", Unknown),
        ] {
            assert_eq!(RefusalCause::of(SmtpStep::Recipient, answer), cause, "{answer}");
        }
    }

    #[test]
    fn no_refusal_at_another_step_is_the_recipients_fault() {
        for (step, answer, cause) in [
            (SmtpStep::Text, "(554): 5.2.2 mailbox full; STOREDRV.Submission", Unknown),
            (SmtpStep::Text, "(554): 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException", Quota),
            (SmtpStep::Text, "(454): Throttling failure: Daily message quota exceeded", Quota),
            (SmtpStep::Text, "(432): 4.3.2 Concurrent connections limit exceeded", Unknown),
            (SmtpStep::Sender, "(550): 5.1.1 no such user", Server),
            (SmtpStep::Sender, "no connection to 5.1.1.9", Server),
        ] {
            assert_eq!(RefusalCause::of(step, answer), cause, "{answer}");
        }
    }
}
