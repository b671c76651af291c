//! The rows of the table of events.

use serde::{Deserialize, Serialize};

use super::{Record, key, record};
use crate::tables::ArchiveError;
use crate::types::{Event, EventPosition, codec};

/// One or more consecutive events. The key is the number of the last one. New variants are appended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum EventRecord {
    One(Event),
    /// Votes of one log entry. Known from level 6 on.
    Votes(Vec<Event>),
    /// The place of the oldest event, if that was deleted. Without it, the history would seem to begin later. Known from
    /// level 7 on.
    Deleted(EventPosition),
}

impl EventRecord {
    pub(crate) fn into_events(self) -> Vec<Event> {
        match self {
            Self::One(event) => vec![event],
            Self::Votes(events) => events,
            Self::Deleted(_) => Vec::new(),
        }
    }

    pub(crate) fn first_position(&self) -> Option<EventPosition> {
        match self {
            Self::One(event) => Some(event.position),
            Self::Votes(events) => events.first().map(|event| event.position),
            Self::Deleted(position) => Some(*position),
        }
    }
}

impl Record for EventRecord {
    record!(in Events, "event", key::number(number: u64));

    fn encode(&self) -> Vec<u8> {
        codec::encode(self, self.usual_bytes())
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        Ok(codec::decode(bytes, Self::NAME)?)
    }
}
