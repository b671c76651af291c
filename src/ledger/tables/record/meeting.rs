//! The terms that a meeting adds to a vote.

use aegis_crypto::Digest;
use serde::{Deserialize, Serialize};

use crate::count::Weight;
use crate::types::LedgerTime;

/// The terms of a round in a meeting. The full result contains them, so the certificate covers the meeting's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MeetingTerms {
    /// The length of the meeting's log after the round's last call, or after its opening if it has none.
    pub entries: u32,
    /// The root of these entries.
    pub root: Digest,
    /// Whether the notice has named the proposal, or one from which it derives.
    pub is_noticed: bool,
    /// The number of electors who were present at the opening.
    pub present: u64,
    /// The number of other electors whose proxies they held.
    pub represented: u64,
    pub last_call: Option<LastCall>,
    /// Those of both groups for whom no ballot counts. It is set at the closing.
    pub silent: Weight,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastCall {
    pub at: LedgerTime,
    pub ends: LedgerTime,
}
