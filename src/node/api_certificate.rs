//! The TLS certificate of the API.
//!
//! `aegis init` creates a certificate that is signed by the cluster's certificate authority, so clients that trust
//! `ca.pem` trust every node. Without `api.certificate` in the configuration, the API uses the certificate with which
//! this node connects to other nodes (`peers.certificate`). The files of the certificate and its key are read again
//! when they change, since programs that renew certificates (ACME) replace them.

use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use aegis_answers::node::Alarm;
use aegis_answers::{Condition, RemedyCommand};
use aegis_config::Config;
use aegis_files::{secret, text};
use aegis_http::Security;
use aegis_locks::RwLock;
use anyhow::{Context, Result, ensure};
use rustls::ServerConfig;
use rustls::client::verify_server_name;
use rustls::crypto::{CryptoProvider, aws_lc_rs};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::server::{ClientHello, ParsedCertificate, ResolvesServerCert};
use rustls::sign::CertifiedKey;
use rustls::version::TLS13;
use x509_parser::extensions::GeneralName;
use x509_parser::parse_x509_certificate;
use x509_parser::time::ASN1Time;

use crate::changed_files::WatchedFiles;
use crate::observe::metrics::gauges;
use crate::observe::targets;
use crate::outside;

/// The name of a cluster's own authority begins like this.
const OWN_ISSUER: &str = "CN=aegis ";
/// The protocols offered with ALPN, in order of preference.
const PROTOCOLS: [&[u8]; 2] = [b"h2", b"http/1.1"];
/// The alarm `certificate_ends` is raised when less than a twelfth of a certificate's validity is left, but at most 90
/// days before its end: 68 days before the end for a certificate from `aegis init`, and about a week for a public one.
const LATE_PART: u32 = 12;
const LATE_MAX: Duration = Duration::from_secs(90 * 86_400);

/// The certificate and key for connections from clients.
#[derive(Debug)]
pub struct ApiCertificate {
    certificate: PathBuf,
    key: PathBuf,
    /// The files as they were when the node started.
    files: WatchedFiles,
    provider: Arc<CryptoProvider>,
    current: RwLock<Arc<CertifiedKey>>,
}

/// A certificate that was read and checked, but is not in use yet.
pub struct LoadedCertificate {
    key: Arc<CertifiedKey>,
    ends: SystemTime,
}

impl ApiCertificate {
    /// Reads the configured files. An expired certificate is accepted: without it, the node would serve nobody.
    pub fn read(config: &Config) -> Result<Arc<Self>> {
        let (api, peers) = (&config.api, &config.peers);
        let certificate = api.certificate.as_ref().unwrap_or(&peers.certificate);
        let key = api.key.as_ref().unwrap_or(&peers.key);
        Self::at(certificate, key)
    }

    fn at(certificate: &Path, key: &Path) -> Result<Arc<Self>> {
        let provider = Arc::new(aws_lc_rs::default_provider());
        let files = WatchedFiles::new(&[certificate, key]);
        let current = read(certificate, key, &provider)?;
        Ok(Arc::new(Self {
            certificate: certificate.to_owned(),
            key: key.to_owned(),
            files,
            provider,
            current: RwLock::new(current),
        }))
    }

    /// Reports the certificate's expiry in metrics, and logs an error if the certificate is not valid now.
    pub(crate) fn announce(&self) -> Result<()> {
        let current = self.current.read();
        let validity = validity(&current, &self.certificate)?;
        gauges::api_certificate_ends(*validity.end());
        if let Err(error) = self.check(&validity) {
            tracing::error!(
                target: targets::API_CERTIFICATE, %error,
                "clients refuse the certificate of this node's API"
            );
        }
        Ok(())
    }

    /// Returns an alarm if the certificate should have been renewed by now.
    pub(crate) fn alarm(&self, node: u64) -> Option<Alarm> {
        let current = self.current.read();
        let validity = validity(&current, &self.certificate).ok()?;
        is_late(&validity, SystemTime::now()).then(|| {
            let problem = format!(
                "clients will refuse this node from {} on, when the certificate {} expires",
                format_time(*validity.end()),
                self.certificate.display()
            );
            Alarm::new(Condition::CertificateEnds, problem).with_remedy(format!(
                "renew it with {}, or find out why the program that renews it has not done so",
                RemedyCommand::Renew { id: node }
            ))
        })
    }

    /// Returns an alarm if the certificate is not for the node's address. One of another authority may be meant for a
    /// public name alone.
    pub(crate) fn name_alarm(&self, node: u64, address: &str) -> Option<Alarm> {
        let current = self.current.read();
        let leaf = current.end_entity_cert().ok()?;
        let (_, parsed) = parse_x509_certificate(leaf).ok()?;
        let host = address.rsplit_once(':')?.0.trim_matches(['[', ']']);
        let named = verify_server_name(&ParsedCertificate::try_from(leaf).ok()?, &ServerName::try_from(host).ok()?);
        (named.is_err() && parsed.issuer().to_string().starts_with(OWN_ISSUER)).then(|| {
            let problem = format!(
                "clients refuse this node at {address}, since {} is for other hosts",
                self.certificate.display()
            );
            Alarm::new(Condition::CertificateName, problem)
                .with_remedy(format!("renew it with {}", RemedyCommand::RenewFor { id: node, host }))
        })
    }

    /// Returns `None` for a certificate of another authority.
    pub(crate) fn host_names(&self) -> Option<Vec<String>> {
        let current = self.current.read();
        let (_, parsed) = parse_x509_certificate(current.end_entity_cert().ok()?).ok()?;
        let names = parsed.subject_alternative_name().ok()??.value.general_names.iter();
        let names =
            names.filter_map(|it| if let GeneralName::DNSName(name) = it { Some((*name).to_owned()) } else { None });
        parsed.issuer().to_string().starts_with(OWN_ISSUER).then(|| names.collect())
    }

    /// Creates the TLS configuration for clients' connections, which always uses the newest certificate.
    pub(crate) fn server_config(self: &Arc<Self>) -> Result<Arc<ServerConfig>> {
        let mut config = ServerConfig::builder_with_provider(Arc::clone(&self.provider))
            .with_protocol_versions(&[&TLS13])?
            .with_no_client_auth()
            .with_cert_resolver(Arc::clone(self) as Arc<dyn ResolvesServerCert>);
        config.alpn_protocols = PROTOCOLS.map(<[u8]>::to_vec).to_vec();
        Ok(Arc::new(config))
    }

    /// Reads the files again, and checks that the certificate is valid now.
    pub fn successor(&self) -> Result<LoadedCertificate> {
        let key = read(&self.certificate, &self.key, &self.provider)?;
        let validity = validity(&key, &self.certificate)?;
        self.check(&validity)?;
        Ok(LoadedCertificate { key, ends: *validity.end() })
    }

    /// Uses a new certificate for new connections.
    pub(crate) fn replace(&self, successor: LoadedCertificate) {
        gauges::api_certificate_ends(successor.ends);
        *self.current.write() = successor.key;
    }

    fn check(&self, validity: &RangeInclusive<SystemTime>) -> Result<()> {
        ensure!(
            validity.contains(&SystemTime::now()),
            "{} is valid only from {} to {}",
            self.certificate.display(),
            format_time(*validity.start()),
            format_time(*validity.end())
        );
        Ok(())
    }

    async fn next_successor(self: &Arc<Self>, files: &mut WatchedFiles) -> Result<LoadedCertificate> {
        files.changed().await;
        let this = Arc::clone(self);
        outside::run(move || this.successor()).await
    }

    /// Reads the files again whenever they change. A certificate and its key may be replaced one after the other, so a
    /// pair that does not match is not an error yet.
    pub(crate) async fn follow_files(self: Arc<Self>) {
        let mut files = self.files.clone();
        loop {
            match self.next_successor(&mut files).await {
                Ok(successor) => {
                    self.replace(successor);
                    tracing::info!(
                        target: targets::API_CERTIFICATE,
                        certificate = %self.certificate.display(),
                        "loaded the changed certificate for clients"
                    );
                }
                Err(error) => tracing::warn!(
                    target: targets::API_CERTIFICATE,
                    error = format!("{error:#}"),
                    "cannot use the changed certificate for clients; the old one stays in use"
                ),
            }
        }
    }
}

impl ResolvesServerCert for ApiCertificate {
    fn resolve(&self, _: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        let current = self.current.read();
        Some(Arc::clone(&current))
    }
}

/// Serves another program than a node with this certificate, and with its successors. `warn` hears of those that are useless.
pub fn follow_certificate(certificate: &Path, key: &Path, warn: fn(String)) -> Result<Security> {
    let served = ApiCertificate::at(certificate, key)?;
    let (tls, mut files) = (served.server_config()?, served.files.clone());
    tokio::spawn(async move {
        loop {
            match served.next_successor(&mut files).await {
                Ok(successor) => *served.current.write() = successor.key,
                Err(error) => warn(format!("cannot use the changed certificate; the old one stays in use: {error:#}")),
            }
        }
    });
    Ok(Security { tls, plain_http: false })
}

/// Fails unless the certificate belongs to the key.
pub fn check_pair(certificate: &Path, key: &Path) -> Result<()> {
    ApiCertificate::at(certificate, key).map(drop)
}

fn read(certificate: &Path, key: &Path, provider: &CryptoProvider) -> Result<Arc<CertifiedKey>> {
    let unreadable = || format!("cannot read {}", certificate.display());
    let pem = text::read(certificate).with_context(unreadable)?;
    let chain = CertificateDer::pem_slice_iter(pem.as_bytes()).collect::<Result<Vec<_>, _>>();
    let chain = chain.with_context(unreadable)?;
    ensure!(!chain.is_empty(), "{} has no certificate", certificate.display());
    let pem = secret::read_certificate_key(key)?;
    let secret = PrivateKeyDer::from_pem_slice(pem.as_bytes())
        .with_context(|| format!("{} is not a private key", key.display()))?;
    let certified = CertifiedKey::from_der(chain, secret, provider);
    let certified = certified.with_context(|| {
        format!("the certificate {} and the private key {} do not match", certificate.display(), key.display())
    })?;
    Ok(Arc::new(certified))
}

/// Whether so little of the certificate's validity is left that it should have been renewed by now.
fn is_late(validity: &RangeInclusive<SystemTime>, now: SystemTime) -> bool {
    let whole = validity.end().duration_since(*validity.start());
    let late = (whole.unwrap_or_default() / LATE_PART).min(LATE_MAX);
    validity.end().duration_since(now).unwrap_or_default() < late
}

/// Returns the period in which a certificate is valid.
fn validity(certified: &CertifiedKey, path: &Path) -> Result<RangeInclusive<SystemTime>> {
    let unreadable = || format!("cannot read {}", path.display());
    let leaf = certified.end_entity_cert().with_context(unreadable)?;
    let (_, leaf) = parse_x509_certificate(leaf).with_context(unreadable)?;
    let at = |time: ASN1Time| time.to_datetime().into();
    let validity = leaf.validity();
    Ok(at(validity.not_before)..=at(validity.not_after))
}

fn format_time(time: SystemTime) -> String {
    jiff::Timestamp::try_from(time).map_or_else(|error| error.to_string(), |time| time.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_alarm_is_raised_before_a_certificate_expires() {
        const DAY: Duration = Duration::from_secs(86_400);
        let start = SystemTime::UNIX_EPOCH;
        for (days, in_time, late) in [(825, 69, 68), (90, 8, 7), (3_652, 91, 89)] {
            let end = start + DAY * days;
            assert!(!is_late(&(start..=end), end - DAY * in_time), "{days}");
            assert!(is_late(&(start..=end), end - DAY * late), "{days}");
            assert!(is_late(&(start..=end), end + DAY), "{days}");
        }
    }
}
