//! Passes connections on loopback from one port to another, and delays their bytes.

use std::io;
use std::net::Ipv4Addr;
use std::time::Duration;

use anyhow::{Context as _, Result};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::tcp::{ReadHalf, WriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until};

const PIECES_MAX: usize = 4_096;

pub(crate) async fn run(delay: Duration, ports: &[&str]) -> Result<()> {
    let mut listeners = JoinSet::new();
    for pair in ports {
        let (from, to) = pair.split_once(':').context("write two ports as FROM:TO")?;
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, from.parse()?)).await?;
        listeners.spawn(accept(listener, to.parse()?, delay));
    }
    Ok(listeners.join_next().await.context("name some ports")???)
}

async fn accept(listener: TcpListener, to: u16, delay: Duration) -> io::Result<()> {
    loop {
        // An error closes both sides, as on a real link.
        tokio::spawn(connect(listener.accept().await?.0, to, delay));
    }
}

async fn connect(mut near: TcpStream, to: u16, delay: Duration) -> io::Result<()> {
    let mut far = TcpStream::connect((Ipv4Addr::LOCALHOST, to)).await?;
    near.set_nodelay(true)?;
    far.set_nodelay(true)?;
    let (near, far) = (near.split(), far.split());
    tokio::try_join!(copy(near.0, far.1, delay), copy(far.0, near.1, delay)).map(drop)
}

async fn copy(mut from: ReadHalf<'_>, mut to: WriteHalf<'_>, delay: Duration) -> io::Result<()> {
    let (sender, mut pieces) = mpsc::channel(PIECES_MAX);
    let read = async move {
        let mut buffer = vec![0; 64 << 10];
        while let length @ 1.. = from.read(&mut buffer).await? {
            sender.send((Instant::now() + delay, buffer[..length].to_vec())).await.map_err(io::Error::other)?;
        }
        Ok(())
    };
    let write = async {
        while let Some((due, piece)) = pieces.recv().await {
            sleep_until(due).await;
            to.write_all(&piece).await?;
        }
        to.shutdown().await
    };
    tokio::try_join!(read, write).map(drop)
}
