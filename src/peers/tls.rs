//! Mutual TLS 1.3: how this node proves its identity, and which peers it accepts.
//!
//! Only TLS 1.3 is used, with a key exchange that is also safe against future quantum computers (X25519MLKEM768, or
//! plain X25519 if a peer does not support it). So recorded traffic cannot be decrypted later. Sessions are never
//! resumed: a resumed session would skip the check of the certificate's validity, and a full handshake takes well under
//! a millisecond.

use std::fmt;
use std::sync::Arc;
use std::time::SystemTime;

use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{Resumption, verify_server_cert_signed_by_trust_anchor};
use rustls::crypto::{CryptoProvider, aws_lc_rs, verify_tls13_signature};
use rustls::pki_types::pem::{self, PemObject};
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::server::danger::{ClientCertVerified, ClientCertVerifier};
use rustls::server::{NoServerSessionStorage, ParsedCertificate, WebPkiClientVerifier};
use rustls::sign::{CertifiedKey, SingleCertAndKey};
use rustls::version::TLS13;
use rustls::{
    CertificateError, ClientConfig, DigitallySignedStruct, DistinguishedName, OtherError, RootCertStore, ServerConfig,
    SignatureScheme,
};
use thiserror::Error;

use crate::certificate::{TlsCertificate, rfc3339};
use crate::identity::{CertifiedName, CertifiedNameError};
use crate::{ClusterId, NodeId};

/// The protocol that both sides must agree on (RFC 9113, section 3.2).
pub(crate) const ALPN: &[u8] = b"h2";

/// The certificate and key of a node, and the authorities that it trusts. Cheap to clone.
#[derive(Clone)]
pub struct Credentials {
    cluster_id: ClusterId,
    node_id: NodeId,
    not_after: SystemTime,
    provider: Arc<CryptoProvider>,
    roots: Arc<RootCertStore>,
    authority_keys: Arc<Vec<Vec<u8>>>,
    key: Arc<CertifiedKey>,
    server: Arc<ServerConfig>,
}

impl Credentials {
    /// Reads the authority's certificate, and a node's certificate with its private key. Checks that they belong
    /// together and are valid now. While a cluster replaces its authority, `authority_pem` has the certificates of the
    /// old and the new authority, and nodes with a certificate of either authority are accepted. The caller keeps
    /// `key_pem`, and should wipe it from memory.
    pub fn from_pem(authority_pem: &str, certificate_pem: &str, key_pem: &str) -> Result<Self, CredentialsError> {
        let authorities = read_authorities(authority_pem)?;
        let leaf = read_certificate(certificate_pem, "node")?;
        let (authorities, names) = check_certificates(authorities, &leaf)?;
        let (cluster_id, node_id, not_after) = names;

        let provider = Arc::new(provider());
        let mut roots = RootCertStore::empty();
        let mut authority_keys = Vec::new();
        for authority in authorities {
            authority_keys.push(TlsCertificate::parse(&authority)?.public_key().to_vec());
            roots.add(authority)?;
        }
        let roots = Arc::new(roots);
        // Nodes use the certificate both as clients and as servers. This code verifies it as the certificate of a
        // server, because only that verifier reports the reason of a failure.
        verify_chain(&leaf, &[], &roots, &provider, UnixTime::now())?;

        let key =
            PrivateKeyDer::from_pem_slice(key_pem.as_bytes()).map_err(|source| CredentialsError::KeyPem { source })?;
        let key = Arc::new(CertifiedKey::from_der(vec![leaf], key, &provider)?);
        let server = Arc::new(server_config(cluster_id, &provider, &roots, &key)?);
        Ok(Self {
            cluster_id,
            node_id,
            not_after,
            provider,
            roots,
            authority_keys: Arc::new(authority_keys),
            key,
            server,
        })
    }

    pub fn cluster_id(&self) -> ClusterId {
        self.cluster_id
    }

    pub fn node_id(&self) -> NodeId {
        self.node_id
    }

    /// The public keys of the trusted authorities, as DER.
    pub(crate) fn authority_keys(&self) -> Arc<Vec<Vec<u8>>> {
        Arc::clone(&self.authority_keys)
    }

    /// The end of the certificate's validity. After this time, a running node cannot open new connections, and its
    /// peers close the open ones when they renew their credentials.
    pub fn not_after(&self) -> SystemTime {
        self.not_after
    }

    /// Checks that a trusted authority has signed a peer's certificate, and that the certificate is valid now.
    pub(crate) fn verify_peer(&self, chain: &[CertificateDer<'_>]) -> Result<(), rustls::Error> {
        let (leaf, intermediates) = chain.split_first().ok_or(rustls::Error::NoCertificatesPresented)?;
        let now = UnixTime::now();
        verify_chain(leaf, intermediates, &self.roots, &self.provider, now)
    }

    pub(crate) fn server_config(&self) -> Arc<ServerConfig> {
        Arc::clone(&self.server)
    }

    /// Returns the configuration for a connection to `expected`. The handshake fails if another
    /// node answers.
    pub(crate) fn client_config(&self, expected: NodeId) -> Result<ClientConfig, rustls::Error> {
        let verifier = ServerIdentity {
            cluster_id: self.cluster_id,
            expected,
            roots: Arc::clone(&self.roots),
            provider: Arc::clone(&self.provider),
        };
        let mut config = ClientConfig::builder_with_provider(Arc::clone(&self.provider))
            .with_protocol_versions(&[&TLS13])?
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(verifier))
            .with_client_cert_resolver(Arc::new(SingleCertAndKey::from(Arc::clone(&self.key))));
        config.alpn_protocols = vec![ALPN.to_vec()];
        config.resumption = Resumption::disabled();
        config.enable_sni = false;
        Ok(config)
    }
}

impl fmt::Debug for Credentials {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Credentials")
            .field("cluster_id", &self.cluster_id)
            .field("node_id", &self.node_id)
            .field("not_after", &self.not_after)
            .finish_non_exhaustive()
    }
}

fn read_certificate(pem: &str, whose: &'static str) -> Result<CertificateDer<'static>, CredentialsError> {
    CertificateDer::from_pem_slice(pem.as_bytes()).map_err(|source| CredentialsError::CertificatePem { whose, source })
}

fn read_authorities(pem: &str) -> Result<Vec<CertificateDer<'static>>, CredentialsError> {
    let unreadable = |source| CredentialsError::CertificatePem { whose: "authority", source };
    let all: Vec<_> = CertificateDer::pem_slice_iter(pem.as_bytes()).collect::<Result<_, _>>().map_err(unreadable)?;
    if all.is_empty() {
        return Err(unreadable(pem::Error::NoItemsFound));
    }
    Ok(all)
}

type Authorities = Vec<CertificateDer<'static>>;

/// Checks that all certificates belong to one cluster, and that the node's certificate is valid now. Returns the valid
/// authorities. While a cluster replaces its authority, the old certificate may have expired, or the new one may not be
/// valid yet.
fn check_certificates(
    authorities: Authorities,
    leaf: &CertificateDer<'_>,
) -> Result<(Authorities, (ClusterId, NodeId, SystemTime)), CredentialsError> {
    let leaf = TlsCertificate::parse(leaf)?;
    let CertifiedName::Node(cluster_id, node_id) = leaf.name()? else {
        return Err(CredentialsError::NotANode);
    };
    check_valid("node", &leaf)?;
    let mut valid = Vec::new();
    let mut invalid = None;
    for der in authorities {
        let authority = TlsCertificate::parse(&der)?;
        let CertifiedName::Authority(cluster_of_authority) = authority.name()? else {
            return Err(CredentialsError::NotAnAuthority);
        };
        if cluster_of_authority != cluster_id {
            return Err(CredentialsError::OtherCluster { authority: cluster_of_authority, node: cluster_id });
        }
        match check_valid("authority", &authority) {
            Ok(()) => valid.push(der),
            Err(error) => invalid = Some(error),
        }
    }
    match invalid.filter(|_| valid.is_empty()) {
        Some(error) => Err(error),
        None => Ok((valid, (cluster_id, node_id, leaf.not_after()))),
    }
}

fn check_valid(whose: &'static str, certificate: &TlsCertificate) -> Result<(), CredentialsError> {
    let now = SystemTime::now();
    let (not_before, not_after) = (certificate.not_before(), certificate.not_after());
    if not_before <= now && now <= not_after {
        return Ok(());
    }
    Err(CredentialsError::NotValidNow { whose, not_before, not_after })
}

fn provider() -> CryptoProvider {
    CryptoProvider {
        kx_groups: vec![aws_lc_rs::kx_group::X25519MLKEM768, aws_lc_rs::kx_group::X25519],
        ..aws_lc_rs::default_provider()
    }
}

fn server_config(
    cluster_id: ClusterId,
    provider: &Arc<CryptoProvider>,
    roots: &Arc<RootCertStore>,
    key: &Arc<CertifiedKey>,
) -> Result<ServerConfig, CredentialsError> {
    let chain = WebPkiClientVerifier::builder_with_provider(Arc::clone(roots), Arc::clone(provider)).build()?;
    let mut config = ServerConfig::builder_with_provider(Arc::clone(provider))
        .with_protocol_versions(&[&TLS13])?
        .with_client_cert_verifier(Arc::new(ClientIdentity { cluster_id, chain }))
        .with_cert_resolver(Arc::new(SingleCertAndKey::from(Arc::clone(key))));
    config.alpn_protocols = vec![ALPN.to_vec()];
    config.session_storage = Arc::new(NoServerSessionStorage {});
    config.send_tls13_tickets = 0;
    Ok(config)
}

fn verify_chain(
    leaf: &CertificateDer<'_>,
    intermediates: &[CertificateDer<'_>],
    roots: &RootCertStore,
    provider: &CryptoProvider,
    now: UnixTime,
) -> Result<(), rustls::Error> {
    let algorithms = provider.signature_verification_algorithms.all;
    let leaf = ParsedCertificate::try_from(leaf)?;
    verify_server_cert_signed_by_trust_anchor(&leaf, roots, intermediates, now, algorithms)
}

/// Returns the node of `cluster_id` that a certificate names. Does not check the signature.
pub(crate) fn certified_node(certificate: &CertificateDer<'_>, cluster_id: ClusterId) -> Result<NodeId, IdentityError> {
    match TlsCertificate::parse(certificate)?.name()? {
        CertifiedName::Node(cluster, node) if cluster == cluster_id => Ok(node),
        CertifiedName::Node(cluster, _) => Err(IdentityError::OtherCluster { ours: cluster_id, theirs: cluster }),
        CertifiedName::Authority(_) => Err(IdentityError::NotANode),
    }
}

/// Why a correctly signed certificate does not prove the expected identity.
#[derive(Clone, Debug, Error, PartialEq, Eq)]
pub enum IdentityError {
    #[error("the certificate does not name a node")]
    Nameless(#[from] CertifiedNameError),
    #[error("the certificate belongs to an authority, not to a node")]
    NotANode,
    #[error("the certificate belongs to cluster {theirs}, but this node belongs to {ours}")]
    OtherCluster { ours: ClusterId, theirs: ClusterId },
    /// The certificate belongs to another node than the expected one.
    #[error("node {found} answers where node {dialled} was expected")]
    OtherNode { dialled: NodeId, found: NodeId },
}

impl From<IdentityError> for rustls::Error {
    fn from(error: IdentityError) -> Self {
        CertificateError::Other(OtherError(Arc::new(error))).into()
    }
}

impl IdentityError {
    /// Returns the identity error that made a TLS handshake fail, if there was one.
    pub(crate) fn within(error: &std::io::Error) -> Option<&Self> {
        match error.get_ref()?.downcast_ref()? {
            rustls::Error::InvalidCertificate(CertificateError::Other(OtherError(inner))) => inner.downcast_ref(),
            _ => None,
        }
    }
}

/// Accepts clients whose certificate is signed by the authority and names a node of this cluster.
#[derive(Debug)]
struct ClientIdentity {
    cluster_id: ClusterId,
    chain: Arc<dyn ClientCertVerifier>,
}

impl ClientCertVerifier for ClientIdentity {
    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        self.chain.root_hint_subjects()
    }

    fn verify_client_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        now: UnixTime,
    ) -> Result<ClientCertVerified, rustls::Error> {
        let verified = self.chain.verify_client_cert(end_entity, intermediates, now)?;
        certified_node(end_entity, self.cluster_id)?;
        Ok(verified)
    }

    fn verify_tls12_signature(
        &self,
        _message: &[u8],
        _cert: &CertificateDer<'_>,
        _dss: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        Err(only_tls13())
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        cert: &CertificateDer<'_>,
        dss: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        self.chain.verify_tls13_signature(message, cert, dss)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.chain.supported_verify_schemes()
    }
}

/// Accepts a server whose certificate is signed by the authority and names the expected node. The server's address is
/// not checked.
#[derive(Debug)]
struct ServerIdentity {
    cluster_id: ClusterId,
    expected: NodeId,
    roots: Arc<RootCertStore>,
    provider: Arc<CryptoProvider>,
}

impl ServerCertVerifier for ServerIdentity {
    fn verify_server_cert(
        &self,
        end_entity: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        _server_name: &ServerName<'_>,
        _ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        verify_chain(end_entity, intermediates, &self.roots, &self.provider, now)?;
        match certified_node(end_entity, self.cluster_id)? {
            found if found == self.expected => Ok(ServerCertVerified::assertion()),
            found => Err(IdentityError::OtherNode { dialled: self.expected, found }.into()),
        }
    }

    fn verify_tls12_signature(
        &self,
        _message: &[u8],
        _cert: &CertificateDer<'_>,
        _dss: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        Err(only_tls13())
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        cert: &CertificateDer<'_>,
        dss: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        let algorithms = &self.provider.signature_verification_algorithms;
        verify_tls13_signature(message, cert, dss, algorithms)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.provider.signature_verification_algorithms.supported_schemes()
    }
}

/// TLS 1.2 is never negotiated. If it were, this error would reject every signature.
fn only_tls13() -> rustls::Error {
    rustls::PeerIncompatible::Tls12NotOfferedOrEnabled.into()
}

/// Why the given certificates and key cannot be used.
#[derive(Debug, Error)]
pub enum CredentialsError {
    /// A certificate is not PEM.
    #[error("the {whose} certificate cannot be read")]
    CertificatePem {
        whose: &'static str,
        /// The error of the PEM reader.
        source: rustls::pki_types::pem::Error,
    },
    /// The private key is not PEM.
    #[error("the private key cannot be read")]
    KeyPem { source: rustls::pki_types::pem::Error },
    #[error("a certificate names neither a node nor an authority of a cluster")]
    Name(#[from] CertifiedNameError),
    /// A node's certificate was given instead of the authority's.
    #[error("the authority certificate belongs to a node")]
    NotAnAuthority,
    /// An authority's certificate was given instead of the node's.
    #[error("the node certificate belongs to an authority")]
    NotANode,
    #[error("the node certificate belongs to cluster {node}, but the authority certificate to {authority}")]
    OtherCluster { authority: ClusterId, node: ClusterId },
    #[error(
        "the {whose} certificate is valid only from {} to {}",
        rfc3339(.not_before), rfc3339(.not_after)
    )]
    NotValidNow { whose: &'static str, not_before: SystemTime, not_after: SystemTime },
    /// The authority did not sign the certificate, or the key does not match it.
    #[error("the authority, the node certificate and the private key do not match")]
    Mismatch(#[from] rustls::Error),
    #[error("the authority certificate cannot verify peers")]
    Verifier(#[from] rustls::server::VerifierBuilderError),
}
