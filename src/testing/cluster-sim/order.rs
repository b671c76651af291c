//! The driver sends orders to the programs in guests. They use the simulated network, but its obstacles do not stop them.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde::{Deserialize, Serialize};

/// The agents `a1` to `a5` vote.
pub const AGENTS: u32 = 5;
/// The number of members of [`Load::club`]. The first two stay.
pub const CLUB_MEMBERS: u32 = 8;
/// A member of the club has the key with its own number, plus this one.
pub const CLUB_KEYS: u32 = 50;
/// The number of electors of each vote in the club, of whom one leaves.
pub const CLUB_ELECTORS: u64 = 3;
/// The title of each vote in the club begins with this.
pub const CLUB_TITLE: &str = "Motion before";
/// The port at which a program takes orders.
pub const PORT: u16 = 9000;

#[derive(Debug, Serialize, Deserialize)]
pub enum NodeOrder {
    /// Stops gracefully, as after SIGTERM. The answer is `()`.
    Stop,
    /// As the leader, the node declines these entries from now on. The answer is `()`.
    Decline(Declined),
    /// Writes an entry into the log without any check. The answer is the ledger's, as an `Option<Vec<u8>>`.
    Submit(Vec<u8>),
}

/// The settings of the unscripted liar, which its node gets as an argument, in JSON.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct Lying {
    pub seed: u64,
    /// At most this many of 1,000 messages are false.
    pub permille: u64,
}

/// The forwarded entries that a lying leader declines.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Declined {
    pub ballots_of: BTreeSet<String>,
    pub key_messages_of: Option<u8>,
    pub certificate_of_closing: Option<u64>,
    /// Declines arrivals, departures, proxies and last calls.
    pub meeting_statements: bool,
}

impl Declined {
    /// Declines the ballots of the agent `a<voter>`.
    pub fn ballots(voter: u64) -> Self {
        Self { ballots_of: [format!("a{voter}")].into(), ..Self::default() }
    }
}

#[derive(Debug, Serialize, Deserialize)]
pub enum PretenderOrder {
    /// The answer is a [`Called`].
    Call { to: u64, method: String, request: Vec<u8> },
    /// Sends frames to all other nodes, and keeps the streams open. The answer is the number of streams, a `usize`.
    Stream { method: String, frames: Vec<Vec<u8>> },
    /// Sets how the pretender answers nodes that take it for their leader. The answer is `()`.
    Answer(Answers),
    /// The answer is a [`Requests`].
    ListRequests,
    /// The answer is `()`.
    ForgetRequests,
}

#[derive(Debug, Serialize, Deserialize)]
pub enum Called {
    Answered(Vec<u8>),
    Refused,
    Unanswered,
}

#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Answers {
    /// The commit index that the pretender confirms, if any.
    pub committed: Option<u64>,
    /// If this is set, the pretender declines each forwarded entry after this time. Otherwise the call fails.
    pub delay: Option<Duration>,
}

/// The requests that nodes have sent a pretender while they took it for their leader.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Requests {
    /// The number of times that each node has asked for the commit index.
    pub barriers: BTreeMap<u64, u32>,
    /// The forwarded entries, each with its sender.
    pub forwarded: Vec<(u64, Vec<u8>)>,
}

/// The settings of the program `clients`, which gets them as its argument, in JSON.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Load {
    pub seed: u64,
    pub endpoints: Vec<String>,
    /// The clients submit proposals for this long, and end when the last ballot is answered.
    pub duration: Duration,
    pub idle_ms_max: u64,
    /// Whether some of the votes are secret.
    pub secret_votes: bool,
    /// The id of a space in which members delegate, and leave while votes are open.
    pub club: String,
    /// A planted bug: the clients pass stale reads off as linearizable.
    pub stale_reads: bool,
    /// The endpoint of the node that lies during the whole run.
    pub liar: Option<String>,
}
