//! Follows the events of a cluster, from any of its nodes.

use std::time::Duration;

use aegis_answers::events::FOLLOW;
use aegis_ledger::EventPosition;
use bytes::{Buf as _, BytesMut};

use crate::error::ClientError;
use crate::nodes::{AnswerStream, Client};
use crate::pause::pause_after;

/// The longest pause before a new connection.
const PAUSE_MAX: Duration = Duration::from_secs(5);
const PAUSE_MIN: Duration = Duration::from_millis(100);
/// The end of an event in the stream.
const END: &[u8] = b"\n\n";
/// The longest event, in bytes. The largest events contain a proposal's document.
const EVENT_BYTES_MAX: usize = 1024 * 1024;

/// An event.
#[derive(Debug, PartialEq, Eq)]
pub struct FollowedEvent {
    pub at: EventPosition,
    /// The event as JSON.
    pub text: String,
}

/// Reads events in order. If a connection fails, it continues at the same position with any node that answers.
pub struct EventFollower<'c> {
    client: &'c Client,
    /// The proposal to which the events are limited, if any.
    about: Option<String>,
    /// The position of the next event to read.
    next: EventPosition,
    stream: Option<AnswerStream>,
    /// Received bytes that were not read yet.
    rest: BytesMut,
    /// The number of failures in a row.
    failures: u32,
}

impl<'c> EventFollower<'c> {
    /// Creates a follower that begins at a position.
    pub fn new(client: &'c Client, from: EventPosition) -> Self {
        Self { client, about: None, next: from, stream: None, rest: BytesMut::new(), failures: 0 }
    }

    /// Selects the events of one proposal.
    pub fn about(mut self, proposal: &str) -> Self {
        self.about = Some(proposal.to_owned());
        self
    }

    /// The position after the last event.
    pub const fn place(&self) -> EventPosition {
        self.next
    }

    /// Waits for the next event. Dropping the future loses no event.
    pub async fn next(&mut self) -> Result<FollowedEvent, ClientError> {
        loop {
            if let Some(event) = take(&mut self.rest) {
                self.next = event.at.next();
                self.failures = 0;
                return Ok(event);
            }
            match self.read().await {
                Ok(true) => {}
                Err(error @ ClientError::Refused(_)) => return Err(error),
                Ok(false) | Err(_) => {
                    // The node may be cut off. It would accept the subscription again, and have no news.
                    if let Some(ended) = self.stream.take() {
                        self.client.pass_over(&ended.endpoint);
                    }
                    self.rest.clear();
                    self.failures = self.failures.saturating_add(1);
                    tokio::time::sleep(pause_after(self.failures, PAUSE_MIN, PAUSE_MAX)).await;
                }
            }
        }
    }

    /// Receives the next bytes. Returns false if the stream has ended, or if an event is too long.
    async fn read(&mut self) -> Result<bool, ClientError> {
        if self.stream.is_none() {
            let target = FOLLOW.target().with("from", self.next).with_some("proposal", self.about.as_ref());
            let target = target.with_some("space", self.client.space());
            self.stream = Some(self.client.download(&target).await?);
        }
        let Some(stream) = &mut self.stream else {
            return Ok(false);
        };
        let Some(piece) = stream.next().await? else {
            return Ok(false);
        };
        self.rest.extend_from_slice(&piece);
        Ok(self.rest.len() <= EVENT_BYTES_MAX || self.rest.windows(END.len()).any(|end| end == END))
    }
}

/// Removes the first complete event from the received bytes. Comments before it are skipped.
fn take(rest: &mut BytesMut) -> Option<FollowedEvent> {
    loop {
        let end = rest.windows(END.len()).position(|end| end == END)?;
        let event = std::str::from_utf8(&rest[..end]).ok().and_then(read);
        rest.advance(end + END.len());
        if event.is_some() {
            return event;
        }
    }
}

fn read(lines: &str) -> Option<FollowedEvent> {
    let member = |name: &str| lines.lines().find_map(|line| line.strip_prefix(name));
    Some(FollowedEvent { at: member("id: ")?.parse().ok()?, text: member("data: ")?.to_owned() })
}

/// Returns the position of the next event.
pub async fn now(client: &Client) -> Result<EventPosition, ClientError> {
    let applied_index = client.status().await?.applied_index;
    Ok(EventPosition { index: aegis_ledger::LogIndex(applied_index + 1), ordinal: 0 })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_are_complete_however_the_stream_is_divided() {
        let text = ":\n\nid: 7.0\ndata: {\"a\":1}\n\n:\n\nid: 7.1\ndata: {}\n\nid: 8";
        for size in 1..text.len() {
            let (mut rest, mut events) = (BytesMut::new(), Vec::new());
            for piece in text.as_bytes().chunks(size) {
                rest.extend_from_slice(piece);
                events.extend(std::iter::from_fn(|| take(&mut rest)));
            }
            let events: Vec<_> = events.iter().map(|event| (event.at.to_string(), event.text.as_str())).collect();
            let expected = [("7.0".to_owned(), "{\"a\":1}"), ("7.1".to_owned(), "{}")];
            assert_eq!(events, expected, "in pieces of {size}");
            assert_eq!(&rest[..], b"id: 8");
        }
    }
}
