//! Hands all mails of the process to the mail server, in turn and over one connection. Microsoft 365 allows a sender only
//! three connections.
//!
//! lettre's transport does not say at which step the server has refused, and waits for the answer to `QUIT` without limit.

use std::time::Duration;

use aegis_client::others::one_line;
use lettre::Message as Letter;
use lettre::transport::smtp::Error as SmtpError;
use lettre::transport::smtp::client::AsyncSmtpConnection;
use lettre::transport::smtp::commands::{Data, Mail, Rcpt};
use lettre::transport::smtp::extension::{MailBodyParameter, MailParameter};
use lettre::transport::smtp::response::{Response, Severity};
use tokio::sync::Mutex;
use tokio::time::{Instant, timeout};

use super::refusal::{RefusalCause, SmtpStep};
use super::server::MailServer;
use crate::outbound::DeliveryError;
use crate::schedule::PAUSES;

/// The longest time for one step.
const TIMEOUT: Duration = Duration::from_secs(120);
/// The longest wait for the server's answer to `QUIT`.
const GOODBYE: Duration = Duration::from_secs(5);
/// The pause after a refusal that the server calls permanent. Servers block senders that repeat such mails often.
pub(super) const REFUSED_PAUSE: Duration = Duration::from_secs(3_600);
/// The pause after a refusal for a quota that the server calls temporary.
const QUOTA_PAUSE: Duration = Duration::from_secs(60);

/// tokio's mutex serves its callers in order. Each task limits the number of mails that it sends at once.
pub(crate) struct MailQueue {
    server: MailServer,
    state: Mutex<QueueState>,
}

#[derive(Default)]
struct QueueState {
    connection: Option<AsyncSmtpConnection>,
    /// After a refusal that would meet any mail, all mails fail with its reason until this time.
    pause: Option<(Instant, String)>,
}

struct FailedStep {
    step: SmtpStep,
    reason: String,
    /// The first digit of the refusal's code; `None` if the server has not answered as it must.
    severity: Option<Severity>,
}

impl MailQueue {
    pub(super) fn new(server: MailServer) -> Self {
        Self { server, state: Mutex::default() }
    }

    /// Logs in, unless a connection is open.
    pub(crate) async fn connect(&self) -> Result<(), DeliveryError> {
        let mut state = self.state.lock().await;
        state.check_pause()?;
        if state.connection.is_none() {
            let connection = at(SmtpStep::Sender, self.server.log_in()).await;
            state.connection = Some(connection.map_err(|failed| state.record(failed, None))?);
        }
        Ok(())
    }

    /// Returns the server's answer. The connection stays open until [`hang_up`](Self::hang_up).
    pub(crate) async fn send(&self, letter: &Letter) -> Result<String, DeliveryError> {
        let mut state = self.state.lock().await;
        state.check_pause()?;
        let sent = self.hand_over(&mut state, letter).await;
        let answer = sent.map_err(|failed| state.record(failed, Some(letter)))?;
        Ok(shown(&answer))
    }

    async fn hand_over(&self, state: &mut QueueState, letter: &Letter) -> Result<Response, FailedStep> {
        loop {
            let (mut connection, is_new) = match state.connection.take() {
                Some(connection) => (connection, false),
                None => (at(SmtpStep::Sender, self.server.log_in()).await?, true),
            };
            let sent = transact(&mut connection, letter).await;
            match &sent {
                Ok(_) => state.connection = Some(connection),
                Err(_) => quit(connection).await,
            }
            // Servers end connections that were idle, or have carried many mails.
            if is_new || !matches!(sent, Err(FailedStep { step: SmtpStep::Sender, .. })) {
                return sent;
            }
        }
    }

    /// Closes the connection, unless another task is using it. That task hangs up later.
    pub(crate) async fn hang_up(&self) {
        if let Ok(mut state) = self.state.try_lock()
            && let Some(connection) = state.connection.take()
        {
            quit(connection).await;
        }
    }
}

impl QueueState {
    fn check_pause(&self) -> Result<(), DeliveryError> {
        let now = Instant::now();
        match self.pause.as_ref().filter(|(until, _)| *until > now) {
            None => Ok(()),
            Some((until, reason)) => Err(DeliveryError {
                retry_after: Some(*until - now),
                ..DeliveryError::because(format!("all mails wait because of {reason}"))
            }),
        }
    }

    fn record(&mut self, failed: FailedStep, letter: Option<&Letter>) -> DeliveryError {
        let recipients =
            letter.iter().flat_map(|letter| letter.envelope().to()).map(|to| to.to_string().to_lowercase());
        let words = recipients.fold(failed.reason.to_lowercase(), |text, to| text.replace(&to, ""));
        let cause = failed.severity.map_or(RefusalCause::Server, |_| RefusalCause::of(failed.step, &words));
        let reason = format!("the mail server: {}", failed.reason);
        let retry_after = (failed.severity == Some(Severity::PermanentNegativeCompletion)).then_some(REFUSED_PAUSE);
        let pause = match cause {
            RefusalCause::Quota => Some(retry_after.unwrap_or(QUOTA_PAUSE)),
            RefusalCause::Server => Some(PAUSES.0),
            RefusalCause::Recipient | RefusalCause::Unknown => None,
        };
        self.pause = pause.map(|pause| (Instant::now() + pause, reason.clone()));
        DeliveryError { reason, retry_after, is_recipients_fault: cause == RefusalCause::Recipient }
    }
}

async fn transact(connection: &mut AsyncSmtpConnection, letter: &Letter) -> Result<Response, FailedStep> {
    let (envelope, text) = (letter.envelope(), letter.formatted());
    // Everything but the addresses is encoded in ASCII.
    let unicode = [MailParameter::SmtpUtfEight, MailParameter::Body(MailBodyParameter::EightBitMime)];
    let options = if text.is_ascii() { Vec::new() } else { unicode.into() };
    at(SmtpStep::Sender, connection.command(Mail::new(envelope.from().cloned(), options))).await?;
    for to in envelope.to() {
        at(SmtpStep::Recipient, connection.command(Rcpt::new(to.clone(), Vec::new()))).await?;
    }
    expect(Severity::PositiveIntermediate, at(SmtpStep::Text, connection.command(Data)).await?)?;
    expect(Severity::PositiveCompletion, at(SmtpStep::Text, connection.message(&text)).await?)
}

async fn at<T>(step: SmtpStep, work: impl Future<Output = Result<T, SmtpError>>) -> Result<T, FailedStep> {
    let (reason, severity) = match timeout(TIMEOUT, work).await {
        Ok(Ok(done)) => return Ok(done),
        Ok(Err(error)) => (one_line(&error.to_string()), error.status().map(|code| code.severity)),
        Err(_) => (format!("no answer within {} s", TIMEOUT.as_secs()), None),
    };
    Err(FailedStep { step, reason, severity })
}

/// A server that does not wait for the text would read its lines as commands.
fn expect(severity: Severity, answer: Response) -> Result<Response, FailedStep> {
    if answer.code().severity == severity {
        return Ok(answer);
    }
    Err(FailedStep { step: SmtpStep::Text, reason: format!("unexpected answer {}", shown(&answer)), severity: None })
}

fn shown(answer: &Response) -> String {
    one_line(&format!("{} {}", answer.code(), answer.message().collect::<Vec<_>>().join(" ")))
}

/// The server has answered for each mail already, so its answer to `QUIT` does not matter.
async fn quit(mut connection: AsyncSmtpConnection) {
    let _ = timeout(GOODBYE, connection.quit()).await;
}
