//! Receives messages from other nodes.

use std::sync::Arc;

use aegis_peers::{FrameStream, NodeId};
use bytes::Bytes;
use futures::{StreamExt, stream};

use crate::inbox::Inbox;
use crate::observer::{Dropped, ValidatorObserver};

/// Adds a node's message to the inbox. Returns false if the node has sent too much.
pub(crate) type Push = fn(&Inbox, NodeId, Bytes) -> bool;

/// Puts a node's messages into the inbox as they arrive. The returned stream has no items, because these methods have
/// no responses. It ends together with `input`.
pub(crate) fn receive(
    from: NodeId,
    input: FrameStream,
    push: Push,
    inbox: Arc<Inbox>,
    observer: Arc<dyn ValidatorObserver>,
) -> FrameStream {
    let taking = stream::unfold((input, inbox, observer), move |(mut input, inbox, observer)| async move {
        while let Some(message) = input.next().await {
            match message {
                Ok(message) => {
                    if !push(&inbox, from, message) {
                        observer.dropped(Dropped::Flood, 1);
                    }
                }
                Err(error) => {
                    tracing::debug!(node = from.get(), %error, "a validator's stream broke");
                    break;
                }
            }
        }
        None
    });
    taking.boxed()
}
