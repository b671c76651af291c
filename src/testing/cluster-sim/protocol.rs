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
/// The extended attribute with the length that a file had at its last sync.
pub const SYNCED_LENGTH: &str = "user.aegis.synced";
/// The extended attribute of a folder that names another one, with links to the files that it had at its last sync.
pub const SYNCED_NAMES: &str = "user.aegis.names";

/// The client of connection n is the end 2n, and its server is 2n + 1.
pub type EndId = usize;

/// The first message to a guest.
#[derive(Debug, Serialize, Deserialize)]
pub struct Boot {
    pub seed: u64,
    /// The file for the standard output.
    pub stdout: PathBuf,
    pub turn: Turn,
}

/// Lets a guest run until all of its threads wait.
#[derive(Debug, Serialize, Deserialize)]
pub struct Turn {
    /// The time since the start of the run.
    pub now: Duration,
    /// Nothing happens elsewhere before this time, unless the guest makes a call.
    pub alone_until: Duration,
    pub machine: Machine,
    pub arrivals: Vec<(EndId, Arrival)>,
}

/// Something that the network delivers to an end of a connection.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Arrival {
    Connection {
        from: SocketAddrV4,
        to: SocketAddrV4,
    },
    Bytes(#[serde(with = "in_one_piece")] Vec<u8>),
    /// The send buffer has become full, or has room again.
    Backlog {
        is_full: bool,
    },
    /// The other end sends no more.
    End,
    /// The connection is gone in both directions.
    Break,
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
    /// Every sync takes this long.
    Throttled(Duration),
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
    /// The guest has waited until this time without ending its turn, because it was alone.
    Slept(Duration),
    Listen(SocketAddrV4),
    StopListening(SocketAddrV4),
    /// The driver answers with the guest's end, or with `None` if the port refuses the connection.
    Connect(SocketAddrV4),
    Send(EndId, #[serde(with = "in_one_piece")] Vec<u8>),
    /// This end sends no more.
    Shutdown(EndId),
    Close(EndId),
    Report(Fact),
}

/// By default, serde handles each byte of a vector alone.
mod in_one_piece {
    use serde::{Deserialize, Deserializer, Serializer};

    pub(super) fn serialize<S: Serializer>(bytes: &[u8], to: S) -> Result<S::Ok, S::Error> {
        to.serialize_bytes(bytes)
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Vec<u8>, D::Error> {
        <&[u8]>::deserialize(from).map(<[u8]>::to_vec)
    }
}

pub fn send(mut to: impl Write, message: &impl Serialize) -> io::Result<()> {
    let mut bytes = Vec::with_capacity(512);
    bytes.extend_from_slice(&[0; 4]);
    postcard::to_extend(message, &mut bytes).map_err(io::Error::other)?;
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
