//! The network between the validators: connections between nodes, or channels inside the process if it runs all seats
//! for a trial.

use std::sync::Arc;
use std::time::Duration;

use aegis_peers::{FrameStream, Lane, NodeId, PeerError, PeerMethod, Peers};
use bytes::Bytes;
use futures::stream::BoxStream;
use futures::{FutureExt, StreamExt, future::BoxFuture};

use crate::inbox::Inbox;
use crate::observer::ValidatorObserver;
use crate::service;

/// The RPC method for the messages of the PBFT protocol: a stream without responses.
pub const MESSAGES: PeerMethod =
    PeerMethod::stream("/committee/messages", Lane::Bulk, aegis_pbft::MESSAGE_BYTES_MAX, 0);

/// The RPC method for notices: a stream without responses.
pub const NOTICES: PeerMethod = PeerMethod::stream("/committee/notices", Lane::Bulk, NOTICE_BYTES_MAX, 0);

/// The maximum size of a notice.
pub(crate) const NOTICE_BYTES_MAX: usize = 2 << 20;

/// How long a node may take to accept the stream.
pub(crate) const OPEN_TIMEOUT: Duration = Duration::from_secs(2);

/// The connections to the other validators.
#[derive(Clone)]
pub enum Network {
    /// Each validator runs on its own node.
    Nodes(Peers),
    /// All validators run in this process and share a store.
    Process(InProcess),
}

impl Network {
    /// The other nodes with a validator.
    pub(crate) fn nodes(&self) -> Vec<NodeId> {
        match self {
            Self::Nodes(peers) => peers.nodes(),
            Self::Process(validators) => validators.nodes(),
        }
    }

    /// Opens a stream to a node. The stream sends the items of `messages` as fast as the node accepts them, and returns
    /// the node's responses.
    pub(crate) fn stream(
        &self,
        to: NodeId,
        method: PeerMethod,
        messages: BoxStream<'static, Bytes>,
    ) -> BoxFuture<'_, Result<FrameStream, PeerError>> {
        match self {
            Self::Nodes(peers) => peers.stream(to, method, messages, OPEN_TIMEOUT).boxed(),
            Self::Process(validators) => std::future::ready(validators.stream(to, method, messages)).boxed(),
        }
    }
}

/// The network of one of several validators in the same process. Each validator has a node number, starting at 1, so it
/// has its own limits in every inbox and its own queue in every outbox.
#[derive(Clone)]
pub struct InProcess {
    me: NodeId,
    all: Arc<[(NodeId, InProcessReceiver)]>,
}

struct InProcessReceiver {
    inbox: Arc<Inbox>,
    observer: Arc<dyn ValidatorObserver>,
}

impl InProcess {
    /// Returns the networks of the validators with these inboxes, in the same order.
    pub fn of(validators: Vec<(Arc<Inbox>, Arc<dyn ValidatorObserver>)>) -> Vec<Self> {
        let numbers = (1..).filter_map(NodeId::new);
        let all: Arc<[_]> = numbers
            .zip(validators)
            .map(|(node, (inbox, observer))| (node, InProcessReceiver { inbox, observer }))
            .collect();
        let nodes = all.iter().map(|(node, _)| *node);
        nodes.map(|me| Self { me, all: Arc::clone(&all) }).collect()
    }

    fn nodes(&self) -> Vec<NodeId> {
        let nodes = self.all.iter().map(|(node, _)| *node);
        nodes.filter(|node| *node != self.me).collect()
    }

    fn stream(
        &self,
        to: NodeId,
        method: PeerMethod,
        messages: BoxStream<'static, Bytes>,
    ) -> Result<FrameStream, PeerError> {
        let (_, receiver) = self.all.iter().find(|(node, _)| *node == to).ok_or(PeerError::UnknownPeer { node: to })?;
        let push = if method == NOTICES { Inbox::push_notice } else { Inbox::push };
        Ok(service::receive(
            self.me,
            messages.map(Ok).boxed(),
            push,
            Arc::clone(&receiver.inbox),
            Arc::clone(&receiver.observer),
        ))
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use aegis_crypto::SeatNo;
    use aegis_pbft::{Phase, ReplicaStatus, Sequence, ViewChangeReason};
    use futures::stream;

    use super::*;
    use crate::distrust::LeaderFault;
    use crate::observer::Dropped;

    struct NoValidatorObserver;

    impl ValidatorObserver for NoValidatorObserver {
        fn dropped(&self, _: Dropped, _: u64) {}
        fn reports_status(&self, _: &ReplicaStatus) {}
        fn reached(&self, _: Sequence, _: Phase, _: Duration) {}
        fn decided(&self, _: Sequence, _: Duration) {}
        fn recorded(&self, _: Duration) {}
        fn changes_view(&self, _: ViewChangeReason) {}
        fn evidence(&self, _: SeatNo) {}
        fn disagrees(&self, _: SeatNo, _: &str) {}
        fn miscounted(&self) {}
        fn diverged(&self) {}
        fn refused_to_sign(&self) {}
        fn holds(&self, _: usize) {}
        fn resubmitted(&self, _: usize) {}
        fn objected(&self, _: SeatNo) {}
        fn contested(&self) {}
        fn complained(&self, _: SeatNo, _: LeaderFault) {}
        fn distrusts(&self, _: usize) {}
    }

    #[test]
    fn validators_of_one_process_exchange_messages() {
        let inboxes: Vec<Arc<Inbox>> = (0..3).map(|_| Arc::new(Inbox::closed())).collect();
        inboxes.iter().for_each(|inbox| inbox.open());
        let observed =
            inboxes.iter().cloned().map(|inbox| (inbox, Arc::new(NoValidatorObserver) as Arc<dyn ValidatorObserver>));
        let validators = InProcess::of(observed.collect());
        let number = |node: &NodeId| node.get();
        let reached = |validator: &InProcess| -> Vec<u64> { validator.nodes().iter().map(number).collect() };
        let others: Vec<_> = validators.iter().map(reached).collect();
        assert_eq!(others, [[2, 3], [1, 3], [1, 2]]);

        let (second, third) = (NodeId::new(2).unwrap(), NodeId::new(3).unwrap());
        for (from, to, method) in
            [(0, third, MESSAGES), (1, third, MESSAGES), (2, second, MESSAGES), (1, third, NOTICES)]
        {
            let message = Bytes::from(format!("from {from}"));
            let network = Network::Process(validators[from].clone());
            let opened = network.stream(to, method, stream::iter([message]).boxed());
            let mut answers = futures::executor::block_on(opened).unwrap();
            let answer = futures::executor::block_on(answers.next());
            assert!(answer.is_none(), "the stream did not end after the last message");
        }
        let received = |validator: usize| inboxes[validator].take(Some(std::time::Instant::now()));
        let from = |node: NodeId| (node, Bytes::from(format!("from {}", node.get() - 1)));
        assert_eq!(received(0).messages, []);
        assert_eq!(received(1).messages, [from(third)]);
        let last = received(2);
        assert_eq!(last.messages, [from(NodeId::new(1).unwrap()), from(second)]);
        assert_eq!(last.notices, [from(second)]);

        let unknown = NodeId::new(4).unwrap();
        let network = Network::Process(validators[0].clone());
        let opened = network.stream(unknown, NOTICES, stream::empty().boxed());
        assert!(matches!(
            futures::executor::block_on(opened),
            Err(PeerError::UnknownPeer { node }) if node == unknown
        ));
    }
}
