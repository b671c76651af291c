//! Takes the driver's orders. Each connection has one order and its answer.

use std::net::IpAddr;

use aegis_simulation::order::PORT;
use anyhow::Result;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};

pub(crate) struct Orders(TcpListener);

pub(crate) struct Reply(TcpStream);

impl Orders {
    pub(crate) async fn listen(ip: IpAddr) -> Result<Self> {
        Ok(Self(TcpListener::bind((ip, PORT)).await?))
    }

    pub(crate) async fn next<T: DeserializeOwned>(&self) -> Result<(T, Reply)> {
        let (mut stream, _) = self.0.accept().await?;
        let mut order = Vec::new();
        stream.read_to_end(&mut order).await?;
        Ok((postcard::from_bytes(&order)?, Reply(stream)))
    }
}

impl Reply {
    pub(crate) async fn send(mut self, answer: impl Serialize) -> Result<()> {
        Ok(self.0.write_all(&postcard::to_vec(&answer)?).await?)
    }
}
