//! The messages between the driver and a guest. Only one of them runs at a time.

use std::io::{self, Read, Write};
use std::net::SocketAddrV4;
use std::path::PathBuf;
use std::time::Duration;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::fact::Fact;

/// The wall clock at the start of every run: 2030-01-01, in time since 1970.
pub const START: Duration = Duration::from_secs(1_893_456_000);
/// The Unix socket at which the driver accepts all connections of guests, in the run's folder.
pub const HUB: &str = "network/hub";
/// The extended attribute with the length that a file had at its last sync.
pub const SYNCED_LENGTH: &str = "user.aegis.synced";

/// The Unix socket that stands for a TCP port, in the run's folder.
#[must_use]
pub fn socket_path(address: SocketAddrV4) -> PathBuf {
    format!("network/{address}").into()
}

/// The first message to a guest.
#[derive(Debug, Serialize, Deserialize)]
pub struct Boot {
    pub seed: u64,
    pub turn: Turn,
}

/// Lets a guest run until all of its threads wait.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Turn {
    /// The time since the start of the run.
    pub now: Duration,
    pub machine: Machine,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Machine {
    /// The wall clock is this far ahead of simulated time.
    pub clock_offset_ms: i64,
    pub disk: Disk,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Disk {
    /// A sync takes up to 2 ms.
    #[default]
    Fast,
    /// A sync takes up to this long.
    Slow(Duration),
    /// No sync ends.
    Stalled,
    /// Every write fails with `ENOSPC`.
    Full,
    /// Every sync fails with `EIO`.
    Failing,
    /// A sync succeeds, but makes nothing durable.
    Lying,
}

/// A message from a guest.
#[derive(Debug, Serialize, Deserialize)]
pub enum Call {
    /// Ends the turn. The driver answers with the next [`Turn`], at `until` or when bytes have arrived.
    Wait {
        now: Duration,
        until: Option<Duration>,
    },
    Listen(SocketAddrV4),
    /// The guest has connected to [`HUB`]. The driver answers with `false` if the port refuses the connection.
    Connect(SocketAddrV4),
    Report(Fact),
}

pub fn send(mut to: impl Write, message: &impl Serialize) -> io::Result<()> {
    let mut bytes = postcard::to_extend(message, vec![0; 4]).map_err(io::Error::other)?;
    let length = u32::try_from(bytes.len() - 4).map_err(io::Error::other)?;
    bytes[..4].copy_from_slice(&length.to_le_bytes());
    to.write_all(&bytes)
}

pub fn receive<T: DeserializeOwned>(mut from: impl Read) -> io::Result<T> {
    let mut length = [0; 4];
    from.read_exact(&mut length)?;
    let mut bytes = vec![0; u32::from_le_bytes(length) as usize];
    from.read_exact(&mut bytes)?;
    postcard::from_bytes(&bytes).map_err(io::Error::other)
}
