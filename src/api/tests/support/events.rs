//! Clients for both streams of events.

use std::net::SocketAddr;
use std::time::Duration;

use futures::StreamExt as _;
use serde_json::Value;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader, Lines};
use tokio::net::TcpStream;
use tokio_tungstenite::tungstenite::client::IntoClientRequest as _;
use tokio_tungstenite::tungstenite::protocol::CloseFrame;
use tokio_tungstenite::tungstenite::{Error, Message};
use tokio_tungstenite::{WebSocketStream, client_async};

use crate::support::client::BASE;
use crate::support::world::*;

pub const SOON: Duration = Duration::from_secs(20);

pub struct TestSubscriber(pub WebSocketStream<TcpStream>);

impl TestSubscriber {
    pub async fn new(world: &ApiWorld, query: &str) -> Self {
        Self::try_new(world, query).await.unwrap()
    }

    pub async fn try_new(world: &ApiWorld, query: &str) -> Result<Self, Error> {
        Self::at(world.events, query, None).await
    }

    /// Subscribes at an address, like a web page with this origin.
    pub async fn at(address: SocketAddr, query: &str, origin: Option<&str>) -> Result<Self, Error> {
        let stream = TcpStream::connect(address).await.unwrap();
        let mut request = format!("ws://aegis/consensus{query}").into_client_request()?;
        if let Some(origin) = origin {
            request.headers_mut().insert("origin", origin.parse().unwrap());
        }
        let (socket, _) = client_async(request, stream).await?;
        Ok(Self(socket))
    }

    pub async fn message(&mut self) -> Message {
        let message = tokio::time::timeout(SOON, self.0.next()).await;
        message.expect("nothing came").unwrap().unwrap()
    }

    pub async fn event(&mut self) -> Value {
        loop {
            match self.message().await {
                Message::Text(text) => return serde_json::from_str(&text).unwrap(),
                Message::Ping(_) => {}
                other => panic!("{other:?}"),
            }
        }
    }

    pub async fn events(&mut self, count: usize) -> Vec<Value> {
        let mut events = Vec::new();
        while events.len() < count {
            events.push(self.event().await);
        }
        events
    }

    /// Skips events until the server closes the connection, and returns the close frame.
    pub async fn close(&mut self) -> CloseFrame {
        loop {
            match self.message().await {
                Message::Close(frame) => return frame.unwrap(),
                Message::Text(_) | Message::Ping(_) => {}
                other => panic!("{other:?}"),
            }
        }
    }
}

/// A client for server-sent events.
pub struct SseReader(pub Lines<BufReader<TcpStream>>);

impl SseReader {
    pub async fn new(world: &ApiWorld, query: &str, headers: &str) -> Self {
        let mut stream = TcpStream::connect(world.address).await.unwrap();
        let head = format!("GET {BASE}/events{query} HTTP/1.1\r\nhost: aegis\r\nconnection: close\r\n{headers}\r\n");
        stream.write_all(head.as_bytes()).await.unwrap();
        Self(BufReader::new(stream).lines())
    }

    /// Returns the rest of the next line that begins with `word`, or `None` if the stream has ended.
    pub async fn next(&mut self, word: &str) -> Option<String> {
        loop {
            let line = tokio::time::timeout(SOON, self.0.next_line()).await;
            let line = line.expect("nothing came").unwrap()?;
            if let Some(rest) = line.strip_prefix(word) {
                return Some(rest.to_owned());
            }
        }
    }

    pub async fn events(&mut self, count: usize) -> Vec<Value> {
        let mut events = Vec::new();
        while events.len() < count {
            let id = self.next("id: ").await.unwrap();
            let event = self.next("data: ").await.unwrap();
            let event = serde_json::from_str(&event).unwrap();
            assert_eq!(id, position_of(&event));
            events.push(event);
        }
        events
    }
}

pub fn position_of(event: &Value) -> String {
    format!("{}.{}", event["index"], event["ordinal"])
}
