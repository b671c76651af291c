//! Checks the certificate of an open connection again whenever this node's credentials are renewed.

use futures::FutureExt as _;
use futures::future::BoxFuture;
use rustls::CommonState;
use tokio::sync::watch;

use crate::Credentials;

/// Ends with the reason once the peer's certificate is no longer trusted. The connection must then be dropped, and not
/// shut down gracefully, since the peer could keep its streams open.
pub(crate) type TrustLoss = BoxFuture<'static, rustls::Error>;

/// The renewals of the credentials with which a handshake began.
pub(crate) struct TrustWatch(watch::Receiver<Credentials>);

impl TrustWatch {
    pub(crate) fn new(renewals: watch::Receiver<Credentials>) -> Self {
        Self(renewals)
    }

    /// Watches the certificate that the peer has presented in the completed handshake `tls`.
    pub(crate) fn loss(self, tls: &CommonState) -> TrustLoss {
        let Self(mut renewals) = self;
        let chain = tls.peer_certificates().unwrap_or_default().to_vec();
        async move {
            while renewals.changed().await.is_ok() {
                let credentials = renewals.borrow_and_update().clone();
                if let Err(reason) = credentials.verify_peer(&chain) {
                    return reason;
                }
            }
            // The endpoint was dropped, so there are no more renewals.
            std::future::pending().await
        }
        .boxed()
    }
}
