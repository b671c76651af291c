//! Reads the name, the key and the validity in a certificate.

use std::time::{Duration, SystemTime};

use rustls::pki_types::CertificateDer;
use time::OffsetDateTime;
use x509_parser::prelude::{FromDer, GeneralName, X509Certificate};

use crate::identity::{CertifiedName, CertifiedNameError};

/// A parsed certificate. Its signature is not checked.
pub(crate) struct TlsCertificate<'a>(X509Certificate<'a>);

impl<'a> TlsCertificate<'a> {
    pub(crate) fn parse(der: &'a CertificateDer<'_>) -> Result<Self, CertifiedNameError> {
        match X509Certificate::from_der(der) {
            Ok(([], certificate)) => Ok(Self(certificate)),
            _ => Err(CertifiedNameError::Unreadable),
        }
    }

    /// Returns the name in the certificate's only URI.
    pub(crate) fn name(&self) -> Result<CertifiedName, CertifiedNameError> {
        let names = self.0.subject_alternative_name().map_err(|_| CertifiedNameError::Unreadable)?;
        let uris: Vec<&str> = names
            .iter()
            .flat_map(|extension| &extension.value.general_names)
            .filter_map(|name| match name {
                GeneralName::URI(uri) => Some(*uri),
                _ => None,
            })
            .collect();
        match uris[..] {
            [uri] => uri.parse(),
            _ => Err(CertifiedNameError::UriCount { found: uris.len() }),
        }
    }

    /// Returns the public key as DER.
    pub(crate) fn public_key(&self) -> &[u8] {
        self.0.public_key().raw
    }

    pub(crate) fn not_before(&self) -> SystemTime {
        from_unix_seconds(self.0.validity().not_before.timestamp())
    }

    pub(crate) fn not_after(&self) -> SystemTime {
        from_unix_seconds(self.0.validity().not_after.timestamp())
    }
}

/// Formats a time for messages, e.g. `2026-01-01T00:00:00Z`.
pub(crate) fn rfc3339(time: &SystemTime) -> String {
    let time = OffsetDateTime::from(*time);
    format!(
        "{:04}-{:02}-{:02}T{:02}:{:02}:{:02}Z",
        time.year(),
        u8::from(time.month()),
        time.day(),
        time.hour(),
        time.minute(),
        time.second()
    )
}

/// Converts Unix seconds. A time before 1970 becomes the start of 1970, which makes no difference for the validity of a
/// certificate.
fn from_unix_seconds(seconds: i64) -> SystemTime {
    SystemTime::UNIX_EPOCH + Duration::from_secs(u64::try_from(seconds).unwrap_or(0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_formatted_as_rfc_3339() {
        let time = from_unix_seconds(1_766_443_795);
        assert_eq!(rfc3339(&time), "2025-12-22T22:49:55Z");
    }
}
