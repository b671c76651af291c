//! Refusals: the answer of a peer that received a request and did not carry it out.
//!
//! A refusal is sent in HTTP header fields, or in trailer fields if the stream is already open. So a node can read a
//! refusal even if it does not know the version of the messages.

use std::fmt;

use http::{HeaderMap, HeaderValue, StatusCode};
use thiserror::Error;

pub(crate) const CODE_FIELD: &str = "aegis-refusal";
/// The header field with the text of a refusal.
const TEXT_FIELD: &str = "aegis-refusal-text";
/// The header field with the version that the refusing side uses.
pub(crate) const VERSION_FIELD: &str = "aegis-version";
pub(crate) const SUCCESSION_FIELD: &str = "aegis-succession";

/// The maximum length of the text in a refusal, in bytes.
pub const REFUSAL_TEXT_BYTES_MAX: usize = 512;

/// Declares each code once, with its text and its HTTP status.
macro_rules! codes {
    ($($(#[$doc:meta])* $name:ident = $text:literal, $status:ident;)*) => {
        /// Why a request was refused. New codes are added at the end. A code that this node does
        /// not know becomes [`RefusalCode::Unknown`].
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum RefusalCode {
            $($(#[$doc])* $name,)*
        }

        impl RefusalCode {
            pub const ALL: &'static [Self] = &[$(Self::$name),*];

            /// The name in header fields and messages.
            pub const fn name(self) -> &'static str {
                match self { $(Self::$name => $text,)* }
            }

            pub(crate) const fn status(self) -> StatusCode {
                match self { $(Self::$name => StatusCode::$status,)* }
            }
        }
    };
}

codes! {
    /// The request does not follow the protocol.
    Malformed = "malformed", BAD_REQUEST;
    /// The peer does not know the version of the messages.
    Version = "version", NOT_ACCEPTABLE;
    /// The peer does not know this node as a member.
    NotAdmitted = "not-admitted", FORBIDDEN;
    /// This node belongs to another incarnation of the cluster.
    OtherIncarnation = "other-incarnation", CONFLICT;
    /// This node's id is bound to another data folder.
    OtherStore = "other-store", CONFLICT;
    /// The peer cannot check this node's data folder at the moment.
    StoreUnpinned = "store-unpinned", SERVICE_UNAVAILABLE;
    /// The connection did not begin with a greeting.
    NoGreeting = "no-greeting", PRECONDITION_REQUIRED;
    /// The peer has no such method.
    UnknownMethod = "unknown-method", NOT_FOUND;
    /// The message exceeds the limit of its method.
    TooLarge = "too-large", PAYLOAD_TOO_LARGE;
    /// The message did not arrive in time.
    TooSlow = "too-slow", REQUEST_TIMEOUT;
    /// This node has too many requests in progress at the peer.
    Overloaded = "overloaded", TOO_MANY_REQUESTS;
    /// The peer is stopping.
    ShuttingDown = "shutting-down", SERVICE_UNAVAILABLE;
    /// The service cannot handle the request at the moment. Another node may be able to, or this peer later.
    Unavailable = "unavailable", SERVICE_UNAVAILABLE;
    /// The service failed while it handled the request.
    Failed = "failed", INTERNAL_SERVER_ERROR;
    /// A code from a newer version of the protocol.
    Unknown = "unknown", INTERNAL_SERVER_ERROR;
}

impl RefusalCode {
    /// Returns true if the request certainly had no effect. Only a refusal with the code [`Failed`](Self::Failed) or
    /// [`Unknown`](Self::Unknown) may have had one.
    pub const fn is_without_effect(self) -> bool {
        !matches!(self, Self::Failed | Self::Unknown)
    }
}

impl fmt::Display for RefusalCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// A refusal: a code for programs and a text for people.
#[derive(Clone, Debug, Error, PartialEq, Eq)]
#[error("{code}: {text}")]
pub struct PeerRefusal {
    code: RefusalCode,
    text: String,
}

impl PeerRefusal {
    /// Creates a refusal. Characters of `text` that are not visible ASCII become `?`, and the text is cut after
    /// [`REFUSAL_TEXT_BYTES_MAX`] bytes.
    pub fn new(code: RefusalCode, text: impl fmt::Display) -> Self {
        let mut text: String = text.to_string().chars().map(|c| if matches!(c, ' '..='~') { c } else { '?' }).collect();
        text.truncate(REFUSAL_TEXT_BYTES_MAX);
        Self { code, text }
    }

    /// Creates a refusal because the service cannot take the request now. The request had no
    /// effect.
    pub fn unavailable(text: impl fmt::Display) -> Self {
        Self::new(RefusalCode::Unavailable, text)
    }

    /// Creates a refusal because the service failed. The request may have had an effect.
    pub fn failed(text: impl fmt::Display) -> Self {
        Self::new(RefusalCode::Failed, text)
    }

    pub fn code(&self) -> RefusalCode {
        self.code
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    /// Converts the refusal to header fields.
    pub(crate) fn to_fields(&self) -> HeaderMap {
        let text = HeaderValue::from_str(&self.text).expect("the constructor leaves visible ASCII and spaces alone");
        HeaderMap::from_iter([
            (http::HeaderName::from_static(CODE_FIELD), HeaderValue::from_static(self.code.name())),
            (http::HeaderName::from_static(TEXT_FIELD), text),
        ])
    }

    /// Reads the refusal from header fields, if they contain one.
    pub(crate) fn from_fields(fields: &HeaderMap) -> Option<Self> {
        let code = fields.get(CODE_FIELD)?.as_bytes();
        let code = RefusalCode::ALL
            .iter()
            .find(|known| known.name().as_bytes() == code)
            .copied()
            .unwrap_or(RefusalCode::Unknown);
        let text = fields.get(TEXT_FIELD).and_then(|text| text.to_str().ok());
        Some(Self::new(code, text.unwrap_or_default()))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn refusals_are_read_back_from_header_fields() {
        for &code in RefusalCode::ALL {
            let refusal = PeerRefusal::new(code, "ours 3, theirs 2");
            assert_eq!(PeerRefusal::from_fields(&refusal.to_fields()), Some(refusal));
            assert!(!code.status().is_success());
        }
        let names: BTreeSet<_> = RefusalCode::ALL.iter().map(|code| code.name()).collect();
        assert_eq!(names.len(), RefusalCode::ALL.len());
    }

    #[test]
    fn refusal_texts_are_valid_header_values() {
        let refusal = PeerRefusal::failed(format!("a\r\nb\u{e9}{}", "x".repeat(9000)));
        assert!(refusal.text().starts_with("a??b?xx"));
        assert_eq!(refusal.text().len(), REFUSAL_TEXT_BYTES_MAX);
        assert_eq!(PeerRefusal::from_fields(&refusal.to_fields()), Some(refusal));
    }

    #[test]
    fn an_unknown_refusal_code_is_accepted() {
        let mut fields = PeerRefusal::failed("x").to_fields();
        fields.insert(CODE_FIELD, HeaderValue::from_static("from-the-future"));
        assert_eq!(PeerRefusal::from_fields(&fields).map(|refusal| refusal.code()), Some(RefusalCode::Unknown));
        assert_eq!(PeerRefusal::from_fields(&HeaderMap::new()), None);
    }
}
