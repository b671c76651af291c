//! Mail (RFC 5322), handed to the mail server that the configuration names.

use std::time::Duration;

use aegis_client::others::one_line;
use aegis_crypto::Digest;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use lettre::message::header::{HeaderName, HeaderValue};
use lettre::message::{Mailbox, MessageBuilder, SinglePart};
use lettre::transport::smtp::Error as SmtpError;
use lettre::transport::smtp::authentication::{Credentials, DEFAULT_MECHANISMS};
use lettre::transport::smtp::client::{AsyncSmtpConnection, TlsParameters};
use lettre::transport::smtp::extension::ClientId;
use lettre::{Address, Message as Letter};
use percent_encoding::percent_decode_str;
use reqwest::Url;

use crate::mail_refusals::QuotaPause;
use crate::notice::Notice;
use crate::outbound::DeliveryError;

/// The longest time for connecting, and for sending one mail.
const TIMEOUT: Duration = Duration::from_secs(120);
/// The longest wait for the server's answer to `QUIT`.
const GOODBYE: Duration = Duration::from_secs(5);
/// The pause after a refusal that the server calls permanent. Servers block senders that repeat such mails often.
const REFUSED_PAUSE: Duration = Duration::from_secs(3_600);
/// The most characters of a mail's text.
const CHARS_MAX: usize = 20_000;

/// How the connection to the mail server is encrypted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Encryption {
    Never,
    /// With `STARTTLS`, if the server offers it.
    IfOffered,
    /// With `STARTTLS`; nothing is sent without it.
    Required,
    /// With TLS from the first byte on.
    Always,
}

/// A mail server, parsed from an address like `smtps://user:password@mail.example.org`.
struct MailServer {
    host: String,
    port: u16,
    encryption: Encryption,
    /// The name for `EHLO`, if the address has one.
    hello: Option<String>,
    credentials: Option<Credentials>,
}

impl MailServer {
    fn parse(text: &str) -> Result<Self, String> {
        let after_scheme = text.split_once("://").map_or("", |(_, rest)| rest);
        let authority_ends = after_scheme.find(['/', '?', '#']);
        if authority_ends.is_some_and(|end| after_scheme[end..].contains('@')) {
            return Err(
                "the user or password in the mail server's address has a special character: write # as %23, / as %2F, \
                 ? as %3F and % as %25"
                    .to_owned(),
            );
        }
        let example = "write it like smtps://user:password@mail.example.org";
        let url = Url::parse(text).map_err(|error| format!("the address of the mail server: {error}; {example}"))?;
        let tls = url.query_pairs().find(|(name, _)| name == "tls").map(|(_, value)| value);
        let (encryption, port) = match (url.scheme(), tls.as_deref()) {
            ("smtp", None) if url.password().is_some() => (Encryption::Required, 25),
            ("smtp", None | Some("none")) => (Encryption::Never, 25),
            ("smtp", Some("opportunistic")) => (Encryption::IfOffered, 587),
            ("smtp", Some("required")) => (Encryption::Required, 587),
            ("smtps", _) => (Encryption::Always, 465),
            _ => {
                return Err(format!("this is not the address of a mail server; {example}"));
            }
        };
        let host = url.host_str().ok_or_else(|| format!("the address of the mail server has no host; {example}"))?;
        let decoded = |part: &str| {
            let text = percent_decode_str(part).decode_utf8();
            text.map(String::from).map_err(|_| "the mail server's user or password is not valid UTF-8".to_owned())
        };
        let credentials = url
            .password()
            .map(|password| Ok::<_, String>(Credentials::new(decoded(url.username())?, decoded(password)?)));
        let hello = url.path().trim_matches('/');
        Ok(Self {
            host: host.trim_start_matches('[').trim_end_matches(']').to_owned(),
            port: url.port().unwrap_or(port),
            encryption,
            hello: Some(hello.to_owned()).filter(|name| !name.is_empty()),
            credentials: credentials.transpose()?,
        })
    }
}

/// Writes mails and hands them to the mail server.
pub(crate) struct Mailer {
    server: MailServer,
    from: Mailbox,
    /// The sender's domain, if it has one, in ASCII.
    domain: Option<String>,
    quota: QuotaPause,
}

impl Mailer {
    /// Prepares to send mail from the address `from` through `server`. Errors do not repeat the server's address, since
    /// it can contain a password.
    pub(crate) fn new(server: &str, from: &Mailbox) -> Result<Self, String> {
        let url = Url::parse(&format!("http://{}", from.email.domain())).ok();
        let domain = url.as_ref().and_then(Url::domain).map(str::to_owned);
        Ok(Self { server: MailServer::parse(server)?, from: from.clone(), domain, quota: QuotaPause::default() })
    }

    /// The name for `EHLO`. Google's relay refuses `localhost` and loopback addresses, and recommends the sender's own
    /// domain.
    fn hello(&self) -> ClientId {
        let name = self.server.hello.as_ref().or(self.domain.as_ref());
        name.cloned().map_or_else(ClientId::default, ClientId::Domain)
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

    /// Sends a mail and returns the server's answer.
    pub(crate) async fn send(
        &self,
        to: &Mailbox,
        notice: &Notice,
        id: &Digest,
        reminds_of: Option<&Digest>,
    ) -> Result<String, DeliveryError> {
        let letter = self.letter(to, notice, id, reminds_of);
        let letter = letter.map_err(|error| DeliveryError::because(error.to_string()))?;
        let mut connection = self.connect().await?;
        let answer = connection.send(&letter).await?;
        connection.close().await;
        Ok(answer)
    }

    /// Connects to the server, and logs in.
    pub(crate) async fn connect(&self) -> Result<MailConnection, DeliveryError> {
        self.quota.check()?;
        Ok(MailConnection(in_time(self.log_in()).await?, self.quota.clone()))
    }

    async fn log_in(&self) -> Result<AsyncSmtpConnection, SmtpError> {
        let MailServer { host, port, encryption, credentials, .. } = &self.server;
        let hello = self.hello();
        let tls = match encryption {
            Encryption::Never => None,
            _ => Some(TlsParameters::new(host.clone())?),
        };
        let (at_once, later) = match encryption {
            Encryption::Always => (tls, None),
            _ => (None, tls),
        };
        let server = (host.as_str(), *port);
        let mut connection = AsyncSmtpConnection::connect_tokio1(server, Some(TIMEOUT), &hello, at_once, None).await?;
        if let Some(tls) = later
            && (*encryption == Encryption::Required || connection.can_starttls())
        {
            connection.starttls(tls, &hello).await?;
        }
        if let Some(credentials) = credentials {
            connection.auth(DEFAULT_MECHANISMS, credentials).await?;
        }
        Ok(connection)
    }
}

/// A connection to the mail server. It replaces lettre's transport, which waits for the answer to `QUIT` without limit,
/// and does not report that the server had already accepted the mail.
pub(crate) struct MailConnection(AsyncSmtpConnection, QuotaPause);

impl MailConnection {
    /// Hands a mail to the server, and returns its answer. After a failure, the connection cannot be used again.
    pub(crate) async fn send(&mut self, letter: &Letter) -> Result<String, DeliveryError> {
        let taken = in_time(self.0.send(letter.envelope(), &letter.formatted())).await;
        let taken = taken.inspect_err(|error| self.1.note(error))?;
        let words = taken.message().collect::<Vec<_>>().join(" ");
        Ok(one_line(&format!("{} {words}", taken.code())))
    }

    pub(crate) async fn close(mut self) {
        // The server has already accepted the mails, so its answer to `QUIT` does not matter.
        let _ = tokio::time::timeout(GOODBYE, self.0.quit()).await;
    }
}

async fn in_time<T>(step: impl Future<Output = Result<T, SmtpError>>) -> Result<T, DeliveryError> {
    match tokio::time::timeout(TIMEOUT, step).await {
        Ok(Ok(answer)) => Ok(answer),
        Ok(Err(error)) => Err(DeliveryError {
            reason: format!("the mail server: {}", one_line(&error.to_string())),
            retry_after: error.is_permanent().then_some(REFUSED_PAUSE),
        }),
        Err(_) => {
            let limit = TIMEOUT.as_secs();
            let reason = format!("the mail server has not accepted the mail within {limit} s");
            Err(DeliveryError::because(reason))
        }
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

#[cfg(test)]
pub(crate) mod tests {
    use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
    use tokio::net::{TcpListener, TcpStream};

    use super::*;

    /// The behaviour of the mock mail server.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub(crate) enum Behaviour {
        Takes,
        /// The server accepts the connection and sends nothing.
        IsSilent,
        /// The server accepts a mail, but does not answer `QUIT`.
        HasNoGoodbye,
        Refuses,
        WantsALogin,
        HasNoQuotaLeft,
    }

    /// Starts a mail server for one connection. Returns its port and the lines that it receives.
    pub(crate) async fn server(behaviour: Behaviour) -> (u16, tokio::task::JoinHandle<Vec<String>>) {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let task = tokio::spawn(async move {
            let (stream, _) = listener.accept().await.unwrap();
            serve(stream, behaviour).await
        });
        (port, task)
    }

    async fn serve(mut stream: TcpStream, behaviour: Behaviour) -> Vec<String> {
        let (reader, mut writer) = stream.split();
        let mut lines = BufReader::new(reader).lines();
        let (mut received, mut in_letter, mut logged_in) = (Vec::new(), false, false);
        if behaviour != Behaviour::IsSilent {
            writer.write_all(b"220 mail.example.org\r\n").await.unwrap();
        }
        while let Ok(Some(line)) = lines.next_line().await {
            let answer = match line.split(' ').next().unwrap() {
                "." if in_letter => {
                    in_letter = false;
                    "250 2.0.0 taken as 4f2a"
                }
                _ if in_letter => "",
                "EHLO" => "250-mail.example.org\r\n250 AUTH PLAIN LOGIN",
                "AUTH" => {
                    logged_in = true;
                    "235 welcome"
                }
                "MAIL" if behaviour == Behaviour::WantsALogin && !logged_in => "530 5.7.0 Authentication required",
                "RCPT" if behaviour == Behaviour::Refuses => "550-5.1.1 No such\r\n550 5.1.1 person",
                "DATA" if behaviour == Behaviour::HasNoQuotaLeft => "550 5.4.5 Daily user sending limit exceeded",
                "DATA" => {
                    in_letter = true;
                    "354 go on"
                }
                "QUIT" if behaviour == Behaviour::HasNoGoodbye => "",
                "QUIT" => "221 bye",
                _ => "250 well",
            };
            received.push(line);
            if !answer.is_empty() {
                let answer = format!("{answer}\r\n");
                writer.write_all(answer.as_bytes()).await.unwrap();
            }
        }
        received
    }

    async fn send(login: &str, behaviour: Behaviour) -> (Result<String, DeliveryError>, Vec<String>) {
        let (port, task) = server(behaviour).await;
        let from = "Aegis <aegis@ex\u{e4}mple.org>".parse().unwrap();
        let server = format!("smtp://{login}127.0.0.1:{port}?tls=none");
        let mailer = Mailer::new(&server, &from).unwrap();
        // Only some servers accept a domain with non-ASCII characters in the envelope.
        let mailer = Mailer { from: "Aegis <aegis@example.org>".parse().unwrap(), ..mailer };
        let notice = Notice::new("[prod] Bitte: f\u{fc}r dich", "deploy 4f2a", "Approve: ...");
        let notice = notice.linked("https://a.org/prop_7".to_owned());
        let (id, first) = (Digest::of("2"), Digest::of("1"));
        let to = "Ann <ann@example.org>".parse().unwrap();
        let sent = mailer.send(&to, &notice, &id, Some(&first)).await;
        (sent, task.await.unwrap())
    }

    #[tokio::test]
    async fn a_mail_has_the_headers_that_gmail_and_the_standards_require() {
        let (sent, received) = send("", Behaviour::Takes).await;
        assert_eq!(sent.unwrap(), "250 2.0.0 taken as 4f2a");
        assert_eq!(received[0], "EHLO xn--exmple-cua.org");
        let count = |start: &str| received.iter().filter(|line| line.starts_with(start)).count();
        let id = |text| format!("<{:.32}@xn--exmple-cua.org>", Digest::of(text));
        for header in [
            &format!("Message-ID: {}", id("2")),
            &format!("In-Reply-To: {}", id("1")),
            &format!("References: {}", id("1")),
            "MIME-Version: 1.0",
            "Auto-Submitted: auto-generated",
            "Date: ",
            "From: ",
            "To: ",
            "Subject: ",
            "Content-Type: text/plain; charset=utf-8",
        ] {
            assert_eq!(count(header), 1, "{header}: {received:#?}");
        }
        assert!(received.contains(&"In a browser: https://a.org/prop_7".to_owned()));
        assert!(received.iter().all(|line| line.is_ascii() && line.len() <= 998));
    }

    /// The paused clock advances by itself while all tasks are idle.
    #[tokio::test(start_paused = true)]
    async fn a_mail_server_that_does_not_answer_is_given_up() {
        let (sent, _) = send("", Behaviour::IsSilent).await;
        let error = sent.unwrap_err();
        assert!(error.reason.contains("within 120 s"), "{error}");
        assert_eq!(error.retry_after, None);
    }

    #[tokio::test]
    async fn a_mail_is_sent_even_if_the_server_does_not_answer_quit() {
        let (sent, _) = send("", Behaviour::HasNoGoodbye).await;
        sent.unwrap();
    }

    #[tokio::test]
    async fn the_error_has_the_mail_servers_reason_for_refusing() {
        let (sent, _) = send("", Behaviour::Refuses).await;
        let error = sent.unwrap_err();
        assert!(error.reason.contains("No such person"), "{error}");
        assert_eq!(error.retry_after, Some(REFUSED_PAUSE));
    }

    #[tokio::test]
    async fn a_mail_servers_password_can_have_any_character() {
        let (sent, _) = send("", Behaviour::WantsALogin).await;
        let error = sent.unwrap_err();
        assert!(error.reason.contains("Authentication required"), "{error}");
        let (sent, received) = send("ann:p%23%2F%3F%25@", Behaviour::WantsALogin).await;
        sent.unwrap();
        let login = STANDARD.encode("\0ann\0p#/?%");
        assert!(received.contains(&format!("AUTH PLAIN {login}")), "{received:?}");
    }

    #[test]
    fn an_invalid_mail_server_address_is_explained_without_its_password() {
        for password in ["s3cret#1", "s3cret/1", "s3cret?1", "12/s3cret"] {
            let text = format!("smtps://ann:{password}@mail.example.org");
            let error = MailServer::parse(&text).err().unwrap();
            assert!(error.contains("# as %23, / as %2F"), "{error}");
            assert!(!error.contains("s3cret"), "{error}");
        }
        for text in ["mail.example.org", "https://mail.example.org", "smtps:", ""] {
            let error = MailServer::parse(text).err().unwrap();
            assert!(error.contains("smtps://user:password@"), "{text}: {error}");
        }
    }

    #[test]
    fn port_and_encryption_follow_from_the_mail_servers_address() {
        for (text, port, encryption) in [
            ("smtps://a.org", 465, Encryption::Always),
            ("smtp://a.org?tls=required", 587, Encryption::Required),
            ("smtp://a.org?tls=opportunistic", 587, Encryption::IfOffered),
            ("smtp://a.org", 25, Encryption::Never),
            ("smtp://a.org:2525", 2525, Encryption::Never),
            ("smtp://ann:secret@a.org", 25, Encryption::Required),
            ("smtp://ann:secret@a.org?tls=none", 25, Encryption::Never),
        ] {
            let server = MailServer::parse(text).unwrap();
            assert_eq!((server.port, server.encryption), (port, encryption), "{text}");
        }
        let server = MailServer::parse("smtps://a.org/relay.b.org").unwrap();
        assert_eq!(server.hello.as_deref(), Some("relay.b.org"));
    }

    #[tokio::test]
    async fn a_full_quota_pauses_all_mails() {
        let (port, _task) = server(Behaviour::HasNoQuotaLeft).await;
        let from = "aegis@example.org".parse().unwrap();
        let mailer = Mailer::new(&format!("smtp://127.0.0.1:{port}"), &from).unwrap();
        let notice = Notice::new("Vote", "Benches", "");
        // The server takes only one connection.
        for to in ["ann@example.org", "ben@example.org"] {
            let error = mailer.send(&to.parse().unwrap(), &notice, &Digest::ZERO, None).await.unwrap_err();
            assert!(error.reason.contains("5.4.5") && error.retry_after > Some(REFUSED_PAUSE / 2), "{error:?}");
        }
    }
}
