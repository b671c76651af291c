//! Outgoing messages. Each node has its own queue and stream, so a slow or unreachable node does
//! not delay the others.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use aegis_locks::Mutex;
use aegis_peers::{NodeId, PeerMethod};
use bytes::Bytes;
use futures::{StreamExt, stream};
use tokio::runtime::Handle;
use tokio::sync::Notify;
use tokio::task::AbortHandle;

use crate::network::Network;
use crate::observer::{Dropped, ValidatorObserver};

/// Maximum number of messages that wait for a node. The oldest messages are dropped first. The validator sends a
/// message again as long as the protocol needs it.
const WAITING_MAX: usize = 4_096;
/// Maximum size of the messages that wait for a node: two messages of the maximum size.
const WAITING_BYTES_MAX: usize = 2 * aegis_pbft::MESSAGE_BYTES_MAX;
/// Pause before the next attempt to open a stream.
const PAUSE: Duration = Duration::from_millis(100);

#[derive(Debug, Default)]
struct WaitingMessages {
    messages: VecDeque<Bytes>,
    bytes: usize,
    /// The last message that the stream has taken, until it asks for the next one.
    in_transit: Option<Bytes>,
}

#[derive(Debug, Default)]
struct OutboxQueue {
    waiting: Mutex<WaitingMessages>,
    filled: Notify,
}

impl OutboxQueue {
    /// Adds a message, unless it repeats one that has not left yet. Returns how many older messages were dropped to make
    /// room.
    fn push(&self, message: Bytes) -> u64 {
        let mut waiting = self.waiting.lock();
        if waiting.in_transit.as_ref() == Some(&message) || waiting.messages.contains(&message) {
            return 0;
        }
        let mut dropped = 0;
        while waiting.messages.len() >= WAITING_MAX
            || (waiting.bytes + message.len() > WAITING_BYTES_MAX && waiting.bytes > 0)
        {
            let Some(oldest) = waiting.messages.pop_front() else {
                break;
            };
            waiting.bytes -= oldest.len();
            dropped += 1;
        }
        waiting.bytes += message.len();
        waiting.messages.push_back(message);
        drop(waiting);
        self.filled.notify_one();
        dropped
    }

    fn pop(&self) -> Option<Bytes> {
        let mut waiting = self.waiting.lock();
        waiting.in_transit = waiting.messages.pop_front();
        let message = waiting.in_transit.clone()?;
        waiting.bytes -= message.len();
        Some(message)
    }

    async fn next(&self) -> Bytes {
        loop {
            let filled = self.filled.notified();
            if let Some(message) = self.pop() {
                return message;
            }
            filled.await;
        }
    }
}

/// The stream to one node, which ends when the link is dropped.
#[derive(Debug)]
struct NodeStream {
    queue: Arc<OutboxQueue>,
    task: AbortHandle,
}

impl Drop for NodeStream {
    fn drop(&mut self) {
        self.task.abort();
    }
}

/// The queues to all other nodes.
pub(crate) struct Outbox {
    method: PeerMethod,
    network: Network,
    runtime: Handle,
    observer: Arc<dyn ValidatorObserver>,
    links: BTreeMap<NodeId, NodeStream>,
}

impl Outbox {
    /// Creates the queues for one RPC method.
    pub(crate) fn new(
        method: PeerMethod,
        network: Network,
        runtime: Handle,
        observer: Arc<dyn ValidatorObserver>,
    ) -> Self {
        Self { method, network, runtime, observer, links: BTreeMap::new() }
    }

    pub(crate) fn nodes(&self) -> Vec<NodeId> {
        self.network.nodes()
    }

    /// Queues a message for one node or for all nodes. Older messages may be dropped to make room.
    pub(crate) fn send(&mut self, to: Option<NodeId>, message: &Bytes) {
        let nodes = self.network.nodes();
        self.links.retain(|node, _| nodes.contains(node));
        let mut dropped = 0;
        for node in nodes {
            if to.is_none_or(|to| to == node) {
                let link = self
                    .links
                    .entry(node)
                    .or_insert_with(|| open(&self.runtime, self.method, self.network.clone(), node));
                dropped += link.queue.push(message.clone());
            }
        }
        if dropped > 0 {
            self.observer.dropped(Dropped::Unsent, dropped);
        }
    }
}

fn open(runtime: &Handle, method: PeerMethod, network: Network, node: NodeId) -> NodeStream {
    let queue = Arc::new(OutboxQueue::default());
    let task = runtime.spawn(keep_sending(method, network, node, Arc::clone(&queue)));
    NodeStream { queue, task: task.abort_handle() }
}

/// Keeps a stream to the node open while there are messages to send. If a stream breaks, its messages are lost. The
/// validator sends them again as long as the protocol needs them.
async fn keep_sending(method: PeerMethod, network: Network, node: NodeId, queue: Arc<OutboxQueue>) {
    loop {
        let first = queue.next().await;
        let rest = stream::unfold(Arc::clone(&queue), |queue| async move {
            let message = queue.next().await;
            Some((message, queue))
        });
        let messages = stream::once(async { first }).chain(rest);
        let opened = network.stream(node, method, messages.boxed()).await;
        match opened {
            // The node sends no responses, so the first item is the end of the stream.
            Ok(mut answers) => {
                if let Some(Err(error)) = answers.next().await {
                    tracing::debug!(node = node.get(), %error, "the stream to a validator ended");
                }
            }
            Err(error) => {
                tracing::debug!(node = node.get(), %error, "cannot open a stream to a validator")
            }
        }
        tokio::time::sleep(PAUSE).await;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_oldest_messages_are_dropped_first() {
        let queue = OutboxQueue::default();
        let message = |number: usize| Bytes::from(number.to_be_bytes().to_vec());
        let dropped: u64 = (0..WAITING_MAX + 3).map(|n| queue.push(message(n))).sum();
        assert_eq!(dropped, 3);
        assert_eq!(queue.pop(), Some(message(3)));
        let large = |byte| Bytes::from(vec![byte; aegis_pbft::MESSAGE_BYTES_MAX]);
        queue.push(large(1));
        queue.push(large(2));
        assert_eq!(queue.waiting.lock().messages.len(), 2, "the queue exceeds its maximum size");
        assert_eq!(queue.pop(), Some(large(1)));
    }

    #[test]
    fn a_message_is_repeated_only_after_it_has_left() {
        let (queue, message) = (OutboxQueue::default(), Bytes::from_static(b"commit"));
        queue.push(message.clone());
        queue.push(message.clone());
        assert_eq!(queue.pop().as_ref(), Some(&message));
        queue.push(message.clone());
        assert_eq!(queue.pop(), None);
        queue.push(message.clone());
        assert_eq!(queue.pop(), Some(message));
    }
}
