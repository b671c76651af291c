//! A proxy in front of a node. It disturbs the requests for snapshots, and passes on all others.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, copy_bidirectional};
use tokio::net::{TcpListener, TcpStream};

/// The proxy's treatment of a request for a snapshot.
pub enum Disturbance {
    None,
    /// The proxy sends this answer itself.
    Answer(&'static [u8]),
    /// This node answers from its own state, whatever it is asked for.
    OwnStateOf(SocketAddr),
    /// The connection ends after this many bytes of the answer.
    EndsAfter(usize),
    /// Nothing more arrives after this many bytes of the answer.
    StallsAfter(usize),
    /// The answer arrives in ten pieces, with this pause before each.
    Trickles(Duration),
    /// One bit of this byte of the answer is flipped.
    Flips(usize),
}

/// Starts a proxy, and returns its endpoint. `disturb` is called for each request for a snapshot.
pub async fn start(node: SocketAddr, disturb: impl Fn() -> Disturbance + Send + Sync + 'static) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let endpoint = format!("http://{}", listener.local_addr().unwrap());
    let disturb = Arc::new(disturb);
    tokio::spawn(async move {
        while let Ok((client, _)) = listener.accept().await {
            let disturb = Arc::clone(&disturb);
            tokio::spawn(async move { serve(client, node, &*disturb).await });
        }
    });
    endpoint
}

/// Serves one request. An error means that one side has closed its connection.
async fn serve(mut client: TcpStream, node: SocketAddr, disturb: &impl Fn() -> Disturbance) -> std::io::Result<()> {
    let mut head = String::new();
    while !head.ends_with("\r\n\r\n") {
        head.push(client.read_u8().await?.into());
    }
    let head = head.replacen("\r\n", "\r\nconnection: close\r\n", 1);
    let disturbance = if head.contains("/cluster/snapshot") { disturb() } else { Disturbance::None };
    let (node, head) = match disturbance {
        Disturbance::Answer(answer) => return client.write_all(answer).await,
        Disturbance::OwnStateOf(other) => (other, head.replace("=linearizable", "=stale")),
        _ => (node, head),
    };
    let mut node = TcpStream::connect(node).await?;
    node.write_all(head.as_bytes()).await?;
    let mut answer = Vec::new();
    match disturbance {
        Disturbance::Flips(at) => {
            node.read_to_end(&mut answer).await?;
            answer[at] ^= 1;
            client.write_all(&answer).await
        }
        Disturbance::EndsAfter(bytes) => {
            node.read_to_end(&mut answer).await?;
            client.write_all(&answer[..bytes]).await
        }
        Disturbance::StallsAfter(bytes) => {
            node.read_to_end(&mut answer).await?;
            client.write_all(&answer[..bytes]).await?;
            std::future::pending().await
        }
        Disturbance::Trickles(pause) => {
            node.read_to_end(&mut answer).await?;
            for piece in answer.chunks(answer.len().div_ceil(10)) {
                tokio::time::sleep(pause).await;
                client.write_all(piece).await?;
            }
            Ok(())
        }
        _ => copy_bidirectional(&mut client, &mut node).await.map(drop),
    }
}
