//! Serves TLS and plain HTTP on the same port. A client's first byte shows which of the two it uses.

use std::io;
use std::sync::Arc;

use rustls::{PeerIncompatible, ServerConfig};
use tokio::net::TcpStream;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::server::TlsStream;
use tokio_util::either::Either;

use crate::targets;

/// The first byte of a TLS connection: the type of a handshake record (RFC 8446, section 5.1). No HTTP method begins
/// with it.
const HANDSHAKE: u8 = 22;

/// The TLS settings for connections of clients.
#[derive(Clone, Debug)]
pub struct Security {
    /// The configuration of TLS, with the certificate.
    pub tls: Arc<ServerConfig>,
    /// Whether clients on other machines may also connect without TLS.
    pub plain_http: bool,
}

/// A client's connection, either plain or within TLS.
pub(crate) type ClientStream = Either<TcpStream, Box<TlsStream<TcpStream>>>;

/// A connection whose first byte has arrived.
pub(crate) enum ArrivedConnection {
    /// The connection can be served.
    Stream(ClientStream),
    /// The connection is not encrypted although it comes from another machine, and the settings do not allow that.
    Exposed(TcpStream),
}

/// Completes the TLS handshake, if the client begins one.
pub(crate) async fn open(security: Option<&Security>, stream: TcpStream) -> io::Result<ArrivedConnection> {
    let Some(security) = security else {
        return Ok(ArrivedConnection::Stream(Either::Left(stream)));
    };
    let mut first = [0];
    let read = stream.peek(&mut first).await?;
    if read == 1 && first == [HANDSHAKE] {
        let client = stream.peer_addr()?.ip();
        let acceptor = TlsAcceptor::from(Arc::clone(&security.tls));
        let accepted = acceptor.accept(stream).await;
        let stream = accepted.inspect_err(|error| {
            if lacks_tls13(error) {
                tracing::info!(target: targets::SECURE, %client, "a client was refused because it does not support TLS 1.3");
            }
        })?;
        return Ok(ArrivedConnection::Stream(Either::Right(Box::new(stream))));
    }
    // Connections from this machine need no encryption, since nobody else can listen.
    let is_local = stream.peer_addr()?.ip().to_canonical().is_loopback();
    Ok(if security.plain_http || is_local {
        ArrivedConnection::Stream(Either::Left(stream))
    } else {
        ArrivedConnection::Exposed(stream)
    })
}

/// Whether a handshake failed because the client only supports versions older than TLS 1.3.
fn lacks_tls13(error: &io::Error) -> bool {
    let error = error.get_ref().and_then(|error| error.downcast_ref());
    matches!(
        error,
        Some(rustls::Error::PeerIncompatible(
            PeerIncompatible::SupportedVersionsExtensionRequired
                | PeerIncompatible::Tls12NotOffered
                | PeerIncompatible::Tls12NotOfferedOrEnabled
        ))
    )
}
