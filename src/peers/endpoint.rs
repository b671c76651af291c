//! The parts that a node's server and client share.

use std::sync::Arc;

use thiserror::Error;
use tokio::sync::watch;

use crate::inbound::InboundConnections;
use crate::trust::TrustWatch;
use crate::{
    Credentials, LimitsError, Membership, NoTransportObserver, NodeId, PeerIdentity, TransportLimits, TransportObserver,
};

/// The identity, credentials, limits and members that a node's [`crate::PeerServer`] and its [`crate::Peers`] share.
#[derive(Clone)]
pub struct Endpoint {
    pub(crate) identity: PeerIdentity,
    credentials: watch::Sender<Credentials>,
    pub(crate) membership: Arc<dyn Membership>,
    pub(crate) observer: Arc<dyn TransportObserver>,
    pub(crate) limits: TransportLimits,
    pub(crate) inbound: InboundConnections,
    pub(crate) succession: Option<Arc<dyn SuccessionExchange>>,
}

/// A restored node sends a statement with each greeting that it refuses. So a node gets one only from a member that it has
/// called at its known address.
pub trait SuccessionExchange: Send + Sync + 'static {
    /// This node's statement, in visible ASCII.
    fn own(&self) -> Option<&str>;

    /// Takes the statement of a peer. `endpoint` has the keys that can verify it.
    fn receive(&self, from: NodeId, statement: &str, endpoint: &Endpoint);
}

impl Endpoint {
    /// Creates an endpoint with the default limits and without an observer. Fails if the
    /// credentials belong to another node than `identity`.
    pub fn new(
        identity: PeerIdentity,
        credentials: Credentials,
        membership: Arc<dyn Membership>,
    ) -> Result<Self, EndpointError> {
        check(identity, &credentials)?;
        Ok(Self {
            identity,
            credentials: watch::Sender::new(credentials),
            membership,
            observer: Arc::new(NoTransportObserver),
            limits: TransportLimits::default(),
            inbound: InboundConnections::default(),
            succession: None,
        })
    }

    pub fn with_limits(self, limits: TransportLimits) -> Result<Self, LimitsError> {
        limits.check()?;
        Ok(Self { limits, ..self })
    }

    #[must_use]
    pub fn with_observer(self, observer: Arc<dyn TransportObserver>) -> Self {
        Self { observer, ..self }
    }

    #[must_use]
    pub fn with_succession(self, succession: Arc<dyn SuccessionExchange>) -> Self {
        Self { succession: Some(succession), ..self }
    }

    /// The public keys of the authorities that this node trusts now, as DER.
    pub fn authority_keys(&self) -> Arc<Vec<Vec<u8>>> {
        self.credentials.borrow().authority_keys()
    }

    /// Uses other credentials for new connections, and closes each open connection whose peer presented a certificate
    /// that they do not trust. Fails if the credentials belong to another node.
    pub fn renew(&self, credentials: Credentials) -> Result<(), EndpointError> {
        check(self.identity, &credentials)?;
        self.credentials.send_replace(credentials);
        Ok(())
    }

    /// Returns the credentials for a handshake, and a watch that sees every later renewal, also one during the
    /// handshake.
    pub(crate) fn credentials(&self) -> (Credentials, TrustWatch) {
        let mut renewals = self.credentials.subscribe();
        let current = renewals.borrow_and_update().clone();
        (current, TrustWatch::new(renewals))
    }

    pub fn identity(&self) -> PeerIdentity {
        self.identity
    }

    pub fn limits(&self) -> &TransportLimits {
        &self.limits
    }
}

fn check(identity: PeerIdentity, credentials: &Credentials) -> Result<(), EndpointError> {
    let proven = (credentials.cluster_id(), credentials.node_id());
    if proven == (identity.cluster_id, identity.node_id) {
        return Ok(());
    }
    Err(EndpointError::OtherIdentity {
        claimed: format!("{}/{}", identity.cluster_id, identity.node_id),
        proven: format!("{}/{}", proven.0, proven.1),
    })
}

/// The credentials belong to another node.
#[derive(Debug, Error, PartialEq, Eq)]
pub enum EndpointError {
    #[error("the certificate is for {proven}, but this node is {claimed}")]
    OtherIdentity {
        /// The cluster and the node in the configuration and the data folder.
        claimed: String,
        /// The cluster and the node in the certificate.
        proven: String,
    },
}
