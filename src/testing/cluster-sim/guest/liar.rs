//! The unscripted liar. It changes, drops, repeats and misdirects the messages and answers of a real node.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use aegis_committee::MESSAGES;
use aegis_crypto::SecretKey;
use aegis_peers::{ExchangeKind, FrameStream, Peer, PeerMethod, PeerRefusal, PeerService, Peers, RefusalCode};
use aegis_sim::random::Random;
use aegis_simulation::fact::Fact;
use aegis_simulation::order::Lying;
use aegis_simulation::pretender::{FORWARD, LogId, V1, encode};
use bytes::Bytes;
use futures::future::BoxFuture;
use futures::{FutureExt as _, StreamExt as _, stream};
use tokio::time::{sleep, timeout};

use crate::falsify::{claim, falsify, falsify_signed};
use crate::system::report;

/// The liar remembers this many messages of each kind.
const REMEMBERED: usize = 8;
const CALL_TIMEOUT: Duration = Duration::from_secs(1);
/// Nodes wait for no answer as long as this, except for that to a snapshot.
const SILENCE: Duration = Duration::from_secs(20);

#[derive(Clone)]
pub(crate) struct Liar(Arc<Mutex<LiarState>>);

struct LiarState {
    id: u64,
    key: SecretKey,
    random: Random,
    /// How many of 1,000 messages of each method are false. A liar that spares some methods can stay in office.
    rates: BTreeMap<&'static str, u64>,
    remembered: BTreeMap<(&'static str, Kind), Vec<Bytes>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Request,
    Answer,
}

impl LiarState {
    fn remember(&mut self, method: PeerMethod, kind: Kind, message: Bytes) {
        let known = self.remembered.entry((method.path(), kind)).or_default();
        known.push(message);
        if known.len() > REMEMBERED {
            known.swap_remove(self.random.below(REMEMBERED as u64).try_into().unwrap());
        }
    }

    fn recall(&mut self, method: PeerMethod, kind: Kind) -> Option<Bytes> {
        self.random.pick(self.remembered.get(&(method.path(), kind))?).cloned()
    }

    /// Remembers another node's request as its own, and the entries of an append as ones to forward.
    fn overhear(&mut self, from: Peer, method: PeerMethod, message: &[u8]) {
        type Append = (u8, (u64, u64, bool), Option<LogId>, Option<LogId>, Vec<(u64, Vec<u8>)>);
        let own = claim(message, (from.node_id.get(), self.id), &mut self.random);
        self.remember(method, Kind::Request, own.into());
        if let Ok((.., records)) = postcard::from_bytes::<Append>(message) {
            for entry in records.iter().filter_map(|(_, record)| record.get(9..)) {
                self.remember(FORWARD, Kind::Request, encode(&(V1, vec![entry])).into());
            }
        }
    }

    fn change(&mut self, method: PeerMethod, message: &[u8]) -> Bytes {
        let signed = (method == MESSAGES && self.random.chance(800))
            .then(|| falsify_signed(message, &self.key, &mut self.random));
        signed.flatten().unwrap_or_else(|| falsify(message, &mut self.random)).into()
    }

    /// Returns the messages to send instead of a true one.
    fn tell(&mut self, method: PeerMethod, kind: Kind, message: Bytes) -> Vec<Bytes> {
        self.remember(method, kind, message.clone());
        if !self.random.chance(self.rates[method.path()]) {
            return vec![message];
        }
        let told = match self.random.below(10) {
            0 => Vec::new(),
            1 => vec![message.clone(), message.clone()],
            2 => Vec::from_iter(self.recall(method, kind)),
            _ => vec![self.change(method, &message)],
        };
        let heads = Vec::from_iter(told.iter().map(|it| head(it)));
        report(Fact::Lied(format!("{kind:?} {}: {heads:?} for {}", method.path(), head(&message))));
        told
    }
}

fn head(message: &[u8]) -> String {
    // JSON has figures of the real machine.
    let bytes = message.iter().take(if message.starts_with(b"{") { 1 } else { 24 });
    bytes.fold(String::new(), |text, byte| format!("{text}{byte:02x}"))
}

impl Liar {
    pub(crate) fn new(id: u64, key: SecretKey, lying: Lying) -> Self {
        let mut random = Random::new(lying.seed);
        let rates = aegis_node::peer_methods()
            .map(|method| (method.path(), lying.permille / random.pick(&[1, 1, 4, 20]).unwrap()));
        Self(Arc::new(Mutex::new(LiarState { id, key, rates: rates.collect(), random, remembered: BTreeMap::new() })))
    }

    fn state(&self) -> MutexGuard<'_, LiarState> {
        self.0.lock().unwrap()
    }

    /// A dropped request loses its content. Repeated ones come from [`Self::misdirect`].
    pub(crate) fn peers(&self, honest: Peers) -> Peers {
        tokio::spawn(self.clone().misdirect(honest.clone()));
        let this = self.clone();
        honest.with_filter(Arc::new(move |method, message| {
            this.state().tell(method, Kind::Request, message).pop().unwrap_or_default()
        }))
    }

    pub(crate) fn service(&self, honest: Arc<dyn PeerService>) -> Arc<dyn PeerService> {
        Arc::new(LyingService { liar: self.clone(), honest })
    }

    /// Sends remembered requests to any node. A method of which it has seen none gets the request of another one.
    async fn misdirect(self, peers: Peers) {
        let methods = Vec::from_iter(aegis_node::peer_methods());
        for method in methods.iter().copied().cycle() {
            sleep(Duration::from_millis(100)).await;
            let state = &mut *self.state();
            let other = *state.random.pick(&methods).unwrap();
            let known = state.recall(method, Kind::Request).or_else(|| state.recall(other, Kind::Request));
            let (Some(&to), Some(mut message)) = (state.random.pick(&peers.nodes()), known) else {
                continue;
            };
            for _ in 0..state.random.below(3) {
                message = state.change(method, &message);
            }
            report(Fact::Lied(format!("Request {} to node {to}: {}", method.path(), head(&message))));
            let peers = peers.clone();
            tokio::spawn(timeout(CALL_TIMEOUT, async move {
                match method.shape() {
                    ExchangeKind::Call => peers.call(to, method, message, CALL_TIMEOUT).await.ok(),
                    ExchangeKind::Stream => {
                        peers.stream(to, method, stream::iter([message]), CALL_TIMEOUT).await.ok()?.next().await?.ok()
                    }
                }
            }));
        }
    }
}

struct LyingService {
    liar: Liar,
    honest: Arc<dyn PeerService>,
}

impl PeerService for LyingService {
    fn call(&self, from: Peer, method: PeerMethod, body: Bytes) -> BoxFuture<'static, Result<Bytes, PeerRefusal>> {
        self.liar.state().overhear(from, method, &body);
        let (liar, answer) = (self.liar.clone(), self.honest.call(from, method, body));
        async move {
            let answer = answer.await?;
            let told = liar.state().tell(method, Kind::Answer, answer);
            match &told[..] {
                [answer] => return Ok(answer.clone()),
                [] => sleep(SILENCE).await,
                // A call has one answer, so this becomes a false refusal.
                _ => {}
            }
            let codes =
                [RefusalCode::UnknownMethod, RefusalCode::Malformed, RefusalCode::Failed, RefusalCode::NotAdmitted];
            Err(PeerRefusal::new(*liar.state().random.pick(&codes).unwrap(), "a lie"))
        }
        .boxed()
    }

    fn stream(
        &self,
        from: Peer,
        method: PeerMethod,
        input: FrameStream,
    ) -> BoxFuture<'static, Result<FrameStream, PeerRefusal>> {
        let liar = self.liar.clone();
        let input = input.inspect(move |frame| frame.iter().for_each(|it| liar.state().overhear(from, method, it)));
        let (liar, answers) = (self.liar.clone(), self.honest.stream(from, method, input.boxed()));
        let tell = move |answer| {
            stream::iter(match answer {
                Ok(answer) => liar.state().tell(method, Kind::Answer, answer).into_iter().map(Ok).collect(),
                Err(error) => vec![Err(error)],
            })
        };
        async move { Ok(answers.await?.flat_map(tell).boxed()) }.boxed()
    }
}
