//! Writes mails (RFC 5322) for the mail server that the configuration names.

mod queue;
mod refusal;
mod server;
#[cfg(test)]
pub(crate) mod tests;

use aegis_crypto::Digest;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use lettre::message::header::{HeaderName, HeaderValue};
use lettre::message::{Mailbox, MessageBuilder, SinglePart};
use lettre::{Address, Message as Letter};
use reqwest::Url;

use crate::notice::Notice;
use crate::outbound::DeliveryError;
use queue::MailQueue;
use server::MailServer;

/// The most characters of a mail's text.
const CHARS_MAX: usize = 20_000;

/// Writes mails and hands them to the mail server. A process has one.
pub(crate) struct Mailer {
    pub(crate) queue: MailQueue,
    from: Mailbox,
    /// The sender's domain, if it has one, in ASCII.
    domain: Option<String>,
}

impl Mailer {
    pub(crate) fn new(server: &str, from: &Mailbox) -> Result<Self, String> {
        let url = Url::parse(&format!("http://{}", from.email.domain())).ok();
        let domain = url.as_ref().and_then(Url::domain);
        let queue = MailQueue::new(MailServer::parse(server, domain)?);
        Ok(Self { queue, from: from.clone(), domain: domain.map(str::to_owned) })
    }

    /// The `Message-ID` of a mail. It stays the same when the mail is sent again.
    fn message_id(&self, id: &Digest) -> String {
        let domain = self.domain.as_deref().unwrap_or("localhost");
        format!("<{id:.32}@{domain}>")
    }

    /// Begins a mail with the headers that RFC 5322 requires.
    pub(crate) fn head(&self, to: Mailbox, subject: &str, id: &Digest) -> MessageBuilder {
        // Out-of-office programs do not answer mails with this header (RFC 3834).
        let automatic = header("Auto-Submitted", "auto-generated".to_owned());
        Letter::builder()
            .from(self.from.clone())
            .to(to)
            .raw_header(subject_header(subject))
            .message_id(Some(self.message_id(id)))
            .raw_header(automatic)
    }

    pub(crate) fn sender(&self) -> Address {
        self.from.email.clone()
    }

    /// Writes a notice as a mail. `reminds_of` is the earlier mail that this one refers to.
    fn letter(
        &self,
        to: &Mailbox,
        notice: &Notice,
        id: &Digest,
        reminds_of: Option<&Digest>,
    ) -> Result<Letter, lettre::error::Error> {
        let mut letter = self.head(to.clone(), &notice.subject, id);
        if let Some(first) = reminds_of {
            let first = self.message_id(first);
            letter = letter.in_reply_to(first.clone()).references(first);
        }
        let mut text = notice.text(CHARS_MAX);
        if let Some(link) = &notice.link {
            text.push_str(&format!("In a browser: {link}\n"));
        }
        letter.singlepart(SinglePart::plain(text))
    }

    /// Sends a notice and returns the server's answer.
    pub(crate) async fn send(
        &self,
        to: &Mailbox,
        notice: &Notice,
        id: &Digest,
        reminds_of: Option<&Digest>,
    ) -> Result<String, DeliveryError> {
        let letter = self.letter(to, notice, id, reminds_of);
        let letter = letter.map_err(|error| DeliveryError::because(error.to_string()))?;
        let answer = self.queue.send(&letter).await;
        self.queue.hang_up().await;
        answer
    }
}

pub(crate) fn header(name: &'static str, value: String) -> HeaderValue {
    HeaderValue::new(HeaderName::new_from_ascii_str(name), value)
}

/// lettre leaves a text like `=?utf-8?q?=0A?=` as it is, and mail programs would decode it (RFC 2047). So such a subject
/// is encoded as a whole.
fn subject_header(subject: &str) -> HeaderValue {
    if !subject.contains("=?") {
        return header("Subject", subject.to_owned());
    }
    // Nine characters have at most 36 bytes, which keeps a line within the limit of 76 characters.
    let chars: Vec<char> = subject.chars().collect();
    let words = chars.chunks(9).map(|chars| {
        let word: String = chars.iter().collect();
        format!("=?utf-8?b?{}?=", STANDARD.encode(word))
    });
    let name = HeaderName::new_from_ascii_str("Subject");
    let encoded = words.collect::<Vec<_>>().join("\r\n ");
    HeaderValue::dangerous_new_pre_encoded(name, subject.to_owned(), encoded)
}
