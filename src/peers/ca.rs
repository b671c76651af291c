//! The certificate authority of a cluster.
//!
//! `aegis init` creates one authority for each cluster. The authority signs a certificate for each node, which the node
//! uses both as a client and as a server. The authority's key is on no node. Its owner can certify new nodes, but a new
//! node must also become a member before the others accept it.
//!
//! The authority also signs the certificates that clients of the API see. These certificates do not name a node, so
//! their keys cannot be used to act as a node towards other nodes.
//!
//! A node's certificate is valid for ten years, and the authority's for twenty. Both are valid from one hour before
//! their creation, so nodes whose clocks differ a little accept each other. A certificate for clients is valid for 825
//! days, because Safari and iPhones reject a longer validity. No certificate is valid longer than the authority's own
//! certificate. There is no revocation list: to lock a node out, remove it from the cluster, which takes effect at
//! once.
//!
//! Keys are ECDSA over P-256, which every TLS library and hardware module supports. Private keys are wiped from memory
//! when they are dropped, including the PEM texts that this module returns.

use std::fmt;
use std::net::IpAddr;
use std::str::FromStr;
use std::time::SystemTime;

use rcgen::string::Ia5String;
use rcgen::{
    BasicConstraints, CertificateParams, DistinguishedName, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair,
    KeyUsagePurpose, PKCS_ECDSA_P256_SHA256, PublicKeyData, SanType, SerialNumber, SubjectPublicKeyInfo,
};
use rustls::pki_types::pem::{self, PemObject};
use rustls::pki_types::{CertificateDer, DnsName};
use thiserror::Error;
use time::{Duration, OffsetDateTime};
use zeroize::Zeroizing;

use crate::certificate::{TlsCertificate, rfc3339};
use crate::identity::{CertifiedName, CertifiedNameError};
use crate::{ClusterId, NodeId};

/// How long a node's certificate is valid.
pub(crate) const NODE_VALIDITY: Duration = Duration::days(3652);
/// How long a certificate for clients is valid: an hour less than 825 days.
pub(crate) const CLIENTS_VALIDITY: Duration = Duration::hours(825 * 24 - 2);
/// How long the authority's certificate is valid.
pub(crate) const AUTHORITY_VALIDITY: Duration = Duration::days(7305);
/// How far in the past the validity of a new certificate begins, because the clocks of nodes differ.
const BACKDATED: Duration = Duration::hours(1);
/// The names of the local machine, which every certificate contains in addition to the given names.
const OWN_NAMES: [&str; 3] = ["localhost", "127.0.0.1", "::1"];
/// The length of a serial number, in bytes.
const SERIAL_BYTES: usize = 16;

/// A host name or address in a certificate. Nodes ignore these names, because they identify each other by
/// [`crate::NodeId`]. They are only for other tools.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HostName {
    /// An IP address.
    Ip(IpAddr),
    /// A DNS name.
    Dns(String),
}

impl FromStr for HostName {
    type Err = CaError;

    fn from_str(text: &str) -> Result<Self, CaError> {
        if let Ok(address) = text.parse() {
            return Ok(Self::Ip(address));
        }
        match DnsName::try_from(text) {
            Ok(_) => Ok(Self::Dns(text.into())),
            Err(_) => Err(CaError::HostName { name: text.into() }),
        }
    }
}

impl HostName {
    fn to_san(&self) -> Result<SanType, CaError> {
        match self {
            Self::Ip(address) => Ok(SanType::IpAddress(*address)),
            Self::Dns(name) => match Ia5String::try_from(name.as_str()) {
                Ok(name) => Ok(SanType::DnsName(name)),
                Err(_) => Err(CaError::HostName { name: name.clone() }),
            },
        }
    }
}

/// A certificate authority with its private key.
pub struct Ca {
    cluster_id: ClusterId,
    certificate_pem: String,
    not_after: OffsetDateTime,
    key: Zeroizing<KeyPair>,
}

/// A node's certificate with its private key, both as PEM.
pub struct NodeCertificate {
    pub certificate_pem: String,
    /// The private key (PKCS #8).
    pub key_pem: Zeroizing<String>,
}

impl Ca {
    /// Creates the authority of a new cluster.
    pub fn generate(cluster_id: ClusterId) -> Result<Self, CaError> {
        Self::certify(cluster_id, generate_key()?)
    }

    /// Creates a new certificate for an authority that keeps its key. Certificates that the authority has signed stay
    /// valid.
    pub fn renew(cluster_id: ClusterId, key_pem: &str) -> Result<Self, CaError> {
        Self::certify(cluster_id, Zeroizing::new(KeyPair::from_pem(key_pem)?))
    }

    fn certify(cluster_id: ClusterId, key: Zeroizing<KeyPair>) -> Result<Self, CaError> {
        let not_after = now() + AUTHORITY_VALIDITY;
        let mut params = params(CertifiedName::Authority(cluster_id), not_after)?;
        params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
        params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
        let certificate_pem = params.self_signed(&*key)?.pem();
        Ok(Self { cluster_id, certificate_pem, not_after, key })
    }

    /// Reads an authority from its certificate and its private key. Fails if they do not match.
    pub fn from_pem(certificate_pem: &str, key_pem: &str) -> Result<Self, CaError> {
        let key = Zeroizing::new(KeyPair::from_pem(key_pem)?);
        let unreadable = |source| CaError::CertificatePem { source };
        let all = CertificateDer::pem_slice_iter(certificate_pem.as_bytes());
        let all: Vec<_> = all.collect::<Result<_, _>>().map_err(unreadable)?;
        // While a cluster replaces its authority, the file has the certificates of the old and the new authority.
        let own = all.iter().find(|der| {
            TlsCertificate::parse(der).is_ok_and(|found| found.public_key() == key.subject_public_key_info())
        });
        let first = own.or(all.first()).ok_or_else(|| unreadable(pem::Error::NoItemsFound))?;
        let certificate = TlsCertificate::parse(first)?;
        let name = certificate.name()?;
        let CertifiedName::Authority(cluster_id) = name else {
            return Err(CaError::NotAnAuthority { name: name.to_string() });
        };
        if key.subject_public_key_info() != certificate.public_key() {
            return Err(CaError::KeyMismatch);
        }
        Ok(Self { cluster_id, not_after: certificate.not_after().into(), certificate_pem: certificate_pem.into(), key })
    }

    /// The cluster whose nodes this authority certifies.
    pub fn created_at(&self) -> SystemTime {
        (self.not_after - AUTHORITY_VALIDITY).into()
    }

    pub fn cluster_id(&self) -> ClusterId {
        self.cluster_id
    }

    /// The authority's certificate as PEM, which every node gets.
    pub fn certificate_pem(&self) -> &str {
        &self.certificate_pem
    }

    /// The authority's private key (PKCS #8) as PEM. No node gets this key.
    pub fn key_pem(&self) -> Zeroizing<String> {
        Zeroizing::new(self.key.serialize_pem())
    }

    /// Creates a key for `node`, and a certificate with which the node can be both client and server. Earlier
    /// certificates of the node stay valid.
    pub fn issue(&self, node: NodeId, hosts: &[HostName]) -> Result<NodeCertificate, CaError> {
        with_new_key(|key| self.certify_node(node, hosts, key))
    }

    /// Creates a key and a certificate for the API of `node`. Other nodes do not accept this certificate.
    pub fn issue_for_clients(&self, node: NodeId, hosts: &[HostName]) -> Result<NodeCertificate, CaError> {
        with_new_key(|key| self.certify_api(node, hosts, key))
    }

    /// Like [`issue`](Self::issue), for a key from [`public_key_of`].
    pub fn certify_node(&self, node: NodeId, hosts: &[HostName], key: &str) -> Result<String, CaError> {
        let name = CertifiedName::Node(self.cluster_id, node);
        let mut params = params(name, self.ends_after(NODE_VALIDITY))?;
        params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
        self.sign(params, hosts, key)
    }

    /// Like [`issue_for_clients`](Self::issue_for_clients), for a key from [`public_key_of`].
    pub fn certify_api(&self, node: NodeId, hosts: &[HostName], key: &str) -> Result<String, CaError> {
        let name = CertifiedName::Node(self.cluster_id, node);
        let mut params = params(name, self.ends_after(CLIENTS_VALIDITY))?;
        params.subject_alt_names.clear();
        params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
        self.sign(params, hosts, key)
    }

    /// Signs a statement. It must begin with a name for its kind, so that it cannot pass for a certificate.
    pub fn sign_statement(&self, statement: &[u8]) -> Result<Vec<u8>, CaError> {
        Ok(rcgen::SigningKey::sign(&*self.key, statement)?)
    }

    /// Returns the end of the validity of a certificate that is created now. This is never after the end of the
    /// authority's own certificate.
    fn ends_after(&self, validity: Duration) -> OffsetDateTime {
        self.not_after.min(now() + validity)
    }

    fn sign(&self, mut params: CertificateParams, hosts: &[HostName], key: &str) -> Result<String, CaError> {
        if self.not_after <= now() {
            return Err(CaError::Expired { not_after: self.not_after.into() });
        }
        let key = SubjectPublicKeyInfo::from_pem(key)?;
        params.is_ca = IsCa::ExplicitNoCa;
        params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
        params.use_authority_key_identifier_extension = true;
        let mut names = hosts.to_vec();
        for own in OWN_NAMES {
            let own = own.parse()?;
            if !names.contains(&own) {
                names.push(own);
            }
        }
        for name in names {
            params.subject_alt_names.push(name.to_san()?);
        }
        let issuer = Issuer::from_ca_cert_pem(&self.certificate_pem, &*self.key)?;
        Ok(params.signed_by(&key, &issuer)?.pem())
    }
}

impl fmt::Debug for Ca {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Ca").field("cluster_id", &self.cluster_id).finish_non_exhaustive()
    }
}

impl fmt::Debug for NodeCertificate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("NodeCertificate").field("certificate_pem", &self.certificate_pem).finish_non_exhaustive()
    }
}

/// Creates a private key (PKCS #8) for a certificate, as PEM.
pub fn new_key() -> Result<Zeroizing<String>, CaError> {
    Ok(Zeroizing::new(generate_key()?.serialize_pem()))
}

/// Returns the public half of a private key, both as PEM.
pub fn public_key_of(key_pem: &str) -> Result<String, CaError> {
    Ok(Zeroizing::new(KeyPair::from_pem(key_pem)?).public_key_pem())
}

fn with_new_key(certify: impl FnOnce(&str) -> Result<String, CaError>) -> Result<NodeCertificate, CaError> {
    let key_pem = new_key()?;
    Ok(NodeCertificate { certificate_pem: certify(&public_key_of(&key_pem)?)?, key_pem })
}

/// Generates a key that is wiped from memory when it is dropped.
fn generate_key() -> Result<Zeroizing<KeyPair>, CaError> {
    let key = KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256)?;
    Ok(Zeroizing::new(key))
}

fn now() -> OffsetDateTime {
    OffsetDateTime::now_utc()
}

/// The parameters that the certificates of nodes and authorities share.
fn params(name: CertifiedName, not_after: OffsetDateTime) -> Result<CertificateParams, CaError> {
    let (common_name, uri) = (common_name(name), name.to_string());
    let mut params = CertificateParams::default();
    params.distinguished_name = DistinguishedName::new();
    params.distinguished_name.push(DnType::CommonName, common_name);
    params.subject_alt_names = vec![SanType::URI(Ia5String::try_from(uri)?)];
    params.serial_number = Some(random_serial()?);
    params.not_before = now() - BACKDATED;
    params.not_after = not_after;
    Ok(params)
}

/// Builds a short name for people. A common name may have at most 64 characters.
fn common_name(name: CertifiedName) -> String {
    match name {
        CertifiedName::Authority(cluster) => format!("aegis {:.16}", cluster.to_string()),
        CertifiedName::Node(cluster, node) => {
            format!("aegis {:.16} node {node}", cluster.to_string())
        }
    }
}

/// Returns a positive random number that needs no padding: its first bit is 0, and its second bit is 1.
fn random_serial() -> Result<SerialNumber, CaError> {
    let mut serial = [0; SERIAL_BYTES];
    getrandom::fill(&mut serial).map_err(|source| CaError::Randomness { source })?;
    serial[0] = serial[0] & 0x7f | 0x40;
    Ok(SerialNumber::from_slice(&serial))
}

/// Why the authority's certificate cannot be used, or a new certificate cannot be created.
#[derive(Debug, Error)]
pub enum CaError {
    #[error("the operating system returned no random bytes for a serial number")]
    Randomness { source: getrandom::Error },
    #[error("cannot create or read the key or the certificate")]
    Build(#[from] rcgen::Error),
    #[error("the authority's certificate cannot be read")]
    CertificatePem { source: rustls::pki_types::pem::Error },
    #[error("the authority's certificate does not name a cluster")]
    Name(#[from] CertifiedNameError),
    /// The certificate belongs to a node, not to an authority.
    #[error("{name} is the name of a node, not of an authority")]
    NotAnAuthority { name: String },
    #[error("the private key does not match the authority's certificate")]
    KeyMismatch,
    #[error("the authority's certificate expired at {}", rfc3339(.not_after))]
    Expired { not_after: SystemTime },
    #[error("{name:?} is neither an IP address nor a DNS name")]
    HostName { name: String },
}

#[cfg(test)]
mod tests {
    use super::*;

    const CLUSTER: ClusterId = ClusterId([7; 32]);

    fn node(number: u64) -> NodeId {
        NodeId::new(number).unwrap()
    }

    fn der(pem: &str) -> CertificateDer<'static> {
        CertificateDer::from_pem_slice(pem.as_bytes()).unwrap()
    }

    #[test]
    fn an_authority_is_read_back_from_pem() {
        let ca = Ca::generate(CLUSTER).unwrap();
        let again = Ca::from_pem(ca.certificate_pem(), &ca.key_pem()).unwrap();
        assert_eq!(again.cluster_id(), CLUSTER);
        assert_eq!(again.certificate_pem(), ca.certificate_pem());
        assert_eq!(*again.key_pem(), *ca.key_pem());
        again.issue(node(1), &[]).unwrap();
    }

    #[test]
    fn an_authority_needs_its_own_key() {
        let (ca, other) = (Ca::generate(CLUSTER).unwrap(), Ca::generate(CLUSTER).unwrap());
        assert!(matches!(Ca::from_pem(ca.certificate_pem(), &other.key_pem()), Err(CaError::KeyMismatch)));
    }

    #[test]
    fn a_node_certificate_is_rejected_as_an_authority() {
        let issued = Ca::generate(CLUSTER).unwrap().issue(node(1), &[]).unwrap();
        assert!(matches!(Ca::from_pem(&issued.certificate_pem, &issued.key_pem), Err(CaError::NotAnAuthority { .. })));
    }

    #[test]
    fn certificates_have_the_right_names_and_validity() {
        let ca = Ca::generate(CLUSTER).unwrap();
        let hosts = ["127.0.0.1", "::1", "node-3.example.org"].map(|host| host.parse().unwrap());
        let issued = ca.issue(node(3), &hosts).unwrap();
        let (authority, leaf) = (der(ca.certificate_pem()), der(&issued.certificate_pem));
        let (authority, leaf) = (TlsCertificate::parse(&authority).unwrap(), TlsCertificate::parse(&leaf).unwrap());
        assert_eq!(leaf.name(), Ok(CertifiedName::Node(CLUSTER, node(3))));
        assert_eq!(authority.name(), Ok(CertifiedName::Authority(CLUSTER)));

        let years = |certificate: &TlsCertificate<'_>| {
            let valid = certificate.not_after().duration_since(certificate.not_before());
            valid.unwrap().as_secs() / (365 * 24 * 60 * 60)
        };
        assert_eq!((years(&leaf), years(&authority)), (10, 20));
        assert!(leaf.not_before() < SystemTime::now());
        assert!(leaf.not_after() < authority.not_after());
    }

    #[test]
    fn client_certificates_are_valid_for_browsers_but_not_for_nodes() {
        use x509_parser::extensions::GeneralName;

        let ca = Ca::generate(CLUSTER).unwrap();
        let host = "node-3.example.org".parse().unwrap();
        let issued = ca.issue_for_clients(node(3), &[host]).unwrap();
        let leaf = der(&issued.certificate_pem);
        assert!(TlsCertificate::parse(&leaf).unwrap().name().is_err());
        let (_, leaf) = x509_parser::parse_x509_certificate(&leaf).unwrap();
        let validity = leaf.validity();
        let seconds = validity.not_after.timestamp() - validity.not_before.timestamp();
        assert!((824 * 86_400..=825 * 86_400).contains(&seconds));
        let usage = leaf.extended_key_usage().unwrap().unwrap().value;
        assert!(usage.server_auth && !usage.client_auth);
        let names = leaf.subject_alternative_name().unwrap().unwrap().value;
        let names = names.general_names.iter().filter_map(|name| match name {
            GeneralName::DNSName(name) => Some(*name),
            _ => None,
        });
        let names: Vec<_> = names.collect();
        assert_eq!(names, ["node-3.example.org", "localhost"]);
    }

    #[test]
    fn serial_numbers_differ() {
        let (a, b) = (random_serial().unwrap(), random_serial().unwrap());
        assert_eq!(a.len(), SERIAL_BYTES);
        assert_ne!(a.to_bytes(), b.to_bytes());
    }

    #[test]
    fn host_names_are_checked() {
        assert_eq!("10.0.0.1".parse::<HostName>().unwrap(), HostName::Ip("10.0.0.1".parse().unwrap()));
        assert_eq!("node-1".parse::<HostName>().unwrap(), HostName::Dns("node-1".into()));
        for bad in ["", "two words", "a..b", "umlaut-\u{e4}"] {
            assert!(matches!(bad.parse::<HostName>(), Err(CaError::HostName { .. })));
        }
    }

    #[test]
    fn debug_output_contains_no_private_keys() {
        let ca = Ca::generate(CLUSTER).unwrap();
        let issued = ca.issue(node(1), &[]).unwrap();
        for shown in [format!("{ca:?}"), format!("{issued:?}")] {
            assert!(!shown.contains("PRIVATE"), "{shown}");
        }
    }
}
