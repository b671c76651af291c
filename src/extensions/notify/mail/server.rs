//! The address of a mail server, and the login.

use lettre::transport::smtp::Error as SmtpError;
use lettre::transport::smtp::authentication::{Credentials, DEFAULT_MECHANISMS};
use lettre::transport::smtp::client::{AsyncSmtpConnection, TlsParameters};
use lettre::transport::smtp::extension::ClientId;
use percent_encoding::percent_decode_str;
use reqwest::Url;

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
pub(super) struct MailServer {
    host: String,
    port: u16,
    encryption: Encryption,
    /// The name for `EHLO`. Google's relay refuses `localhost` and loopback addresses, and recommends the sender's domain.
    hello: ClientId,
    credentials: Option<Credentials>,
}

impl MailServer {
    /// `domain` is that of the sender. Errors do not repeat the text, since it can contain a password.
    pub(super) fn parse(text: &str, domain: Option<&str>) -> Result<Self, String> {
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
        if url.query_pairs().count() > 1 || url.query_pairs().any(|(name, _)| name != "tls") {
            return Err("the mail server's address can have only one option, `tls`".to_owned());
        }
        if !url.username().is_empty() && url.password().is_none() {
            return Err(format!("the mail server's address has a user, but no password; {example}"));
        }
        let tls = url.query_pairs().next().map(|(_, value)| value);
        let (encryption, port) = match (url.scheme(), tls.as_deref()) {
            ("smtp", None) if url.password().is_some() => (Encryption::Required, 25),
            ("smtp", None | Some("none")) => (Encryption::Never, 25),
            ("smtp", Some("opportunistic")) => (Encryption::IfOffered, 587),
            ("smtp", Some("required")) => (Encryption::Required, 587),
            ("smtps", None | Some("required")) => (Encryption::Always, 465),
            ("smtp", Some(_)) => return Err("`tls` is one of required, opportunistic and none".to_owned()),
            ("smtps", Some(_)) => return Err("smtps:// always encrypts; remove `tls`, or write smtp://".to_owned()),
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
        let named = |name: &str| ClientId::Domain(name.to_owned());
        Ok(Self {
            host: host.trim_start_matches('[').trim_end_matches(']').to_owned(),
            port: url.port().unwrap_or(port),
            encryption,
            hello: Some(hello).filter(|name| !name.is_empty()).or(domain).map_or_else(ClientId::default, named),
            credentials: credentials.transpose()?,
        })
    }

    pub(super) async fn log_in(&self) -> Result<AsyncSmtpConnection, SmtpError> {
        let Self { host, port, encryption, hello, credentials } = self;
        let tls = match encryption {
            Encryption::Never => None,
            _ => Some(TlsParameters::new(host.clone())?),
        };
        let (at_once, later) = match encryption {
            Encryption::Always => (tls, None),
            _ => (None, tls),
        };
        let server = (host.as_str(), *port);
        let mut connection = AsyncSmtpConnection::connect_tokio1(server, None, hello, at_once, None).await?;
        if let Some(tls) = later
            && (*encryption == Encryption::Required || connection.can_starttls())
        {
            connection.starttls(tls, hello).await?;
        }
        if let Some(credentials) = credentials {
            connection.auth(DEFAULT_MECHANISMS, credentials).await?;
        }
        Ok(connection)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_invalid_mail_server_address_is_explained_without_its_password() {
        for password in ["s3cret#1", "s3cret/1", "s3cret?1", "12/s3cret"] {
            let text = format!("smtps://ann:{password}@mail.example.org");
            let error = MailServer::parse(&text, None).err().unwrap();
            assert!(error.contains("# as %23, / as %2F"), "{error}");
            assert!(!error.contains("s3cret"), "{error}");
        }
        for text in ["mail.example.org", "https://mail.example.org", "smtps:", ""] {
            let error = MailServer::parse(text, None).err().unwrap();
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
            let server = MailServer::parse(text, None).unwrap();
            assert_eq!((server.port, server.encryption), (port, encryption), "{text}");
        }
        let server = MailServer::parse("smtps://a.org/relay.b.org", Some("b.org")).unwrap();
        assert_eq!(server.hello.to_string(), "relay.b.org");
    }

    #[test]
    fn a_part_of_the_address_that_would_have_no_effect_is_refused() {
        for (text, cause) in [
            ("smtp://a.org?tsl=required", "only one option, `tls`"),
            ("smtp://a.org?tls=none&tls=required", "only one option, `tls`"),
            ("smtp://a.org?tls=true", "one of required, opportunistic and none"),
            ("smtps://a.org?tls=none", "always encrypts"),
            ("smtps://ann@a.org", "a user, but no password"),
        ] {
            let error = MailServer::parse(text, None).err().unwrap();
            assert!(error.contains(cause), "{text}: {error}");
        }
    }
}
