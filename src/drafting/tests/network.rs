//! A cluster of nodes in one process.

use std::collections::BTreeMap;
use std::fs;
use std::ops::ControlFlow;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, Weak};
use std::time::Duration;

use aegis_drafts::{
    Actor, Crdt, Delta, DraftChange, DraftId, DraftState, DraftText, NewComment, NewDraft, TextChange, TextEdit, Texts,
    Writer, draft,
};
use aegis_ledger::{
    Archive, ArchiveError, ErasureGround, ErasureRecord, ErasureState, ErasureSubject, LedgerTime, LogIndex, Principal,
    Record as _, RetentionRecord, ScanOrder, Table,
};
use futures::FutureExt as _;
use futures::future::BoxFuture;
use tempfile::TempDir;
use tokio::sync::Notify;
use tokio::time::sleep;
use tokio_util::task::AbortOnDropHandle;

use crate::*;

pub(super) const DAY_MS: u64 = 86_400_000;

#[derive(Default)]
pub(super) struct NetworkState {
    nodes: BTreeMap<u64, Weak<Drafting>>,
    /// The nodes that can neither send nor receive, and that no leader answers.
    pub(super) cut_off: Vec<u64>,
    pub(super) leader: Option<u64>,
    pub(super) now_ms: u64,
    pub(super) calls: usize,
    pub(super) orders: Vec<ErasureRecord>,
    pub(super) retention: Option<RetentionRecord>,
}

pub(super) type Network = Arc<Mutex<NetworkState>>;

struct NetworkPort {
    id: u64,
    network: Network,
    erasures: Arc<Notify>,
}

/// A ledger that has only orders to erase texts, and a rule of retention.
struct OrderTable(Vec<ErasureRecord>, Option<Vec<u8>>);

impl Archive for OrderTable {
    fn get(&self, table: Table, _: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
        Ok(self.1.clone().filter(|_| table == Table::Retention))
    }

    fn scan(
        &self,
        _: Table,
        _: &[u8],
        _: Option<&[u8]>,
        _: ScanOrder,
        visit: &mut dyn FnMut(&[u8], &[u8]) -> ControlFlow<()>,
    ) -> Result<(), ArchiveError> {
        let visited = self.0.iter().try_for_each(|it| visit(&[], &it.encode()));
        assert!(visited.is_continue());
        Ok(())
    }
}

impl DraftCluster for NetworkPort {
    fn peers(&self) -> Vec<u64> {
        let network = self.network.lock().unwrap();
        let nodes = network.nodes.keys().copied();
        nodes.filter(|id| *id != self.id).collect()
    }

    fn call(&self, peer: u64, message: Vec<u8>, timeout: Duration) -> BoxFuture<'_, Result<Vec<u8>, CallFailure>> {
        let mut network = self.network.lock().unwrap();
        network.calls += 1;
        let is_cut = network.cut_off.iter().any(|id| [self.id, peer].contains(id));
        let node = network.nodes[&peer].upgrade().filter(|_| !is_cut);
        async move {
            let Some(node) = node else {
                sleep(timeout).await;
                return Err(CallFailure("no answer".to_owned()));
            };
            let answer = node.answer(message).await;
            answer.map_err(|error| CallFailure(error.to_string()))
        }
        .boxed()
    }

    fn tables(&self) -> Box<dyn Archive> {
        let network = self.network.lock().unwrap();
        Box::new(OrderTable(network.orders.clone(), network.retention.as_ref().map(RetentionRecord::encode)))
    }

    fn erasures_changed(&self) -> BoxFuture<'_, ()> {
        self.erasures.notified().boxed()
    }

    fn is_up_to_date(&self) -> BoxFuture<'_, bool> {
        std::future::ready(self.leaderless_since_ms().is_none()).boxed()
    }

    /// Like a node that has just restarted, this one does not remember since when it is cut off.
    fn leaderless_since_ms(&self) -> Option<u64> {
        let network = self.network.lock().unwrap();
        network.cut_off.contains(&self.id).then_some(network.now_ms)
    }

    fn keeps_time(&self) -> bool {
        self.network.lock().unwrap().leader == Some(self.id)
    }

    fn now_ms(&self) -> u64 {
        self.network.lock().unwrap().now_ms
    }

    fn is_low_on_space(&self) -> bool {
        false
    }
}

pub(super) struct DraftNode {
    id: u64,
    network: Network,
    data: TempDir,
    pub(super) erasures: Arc<Notify>,
    pub(super) drafting: Arc<Drafting>,
    task: AbortOnDropHandle<()>,
}

pub(super) fn start<const N: usize>() -> (Network, [DraftNode; N]) {
    let network = Network::default();
    let start = |index| DraftNode::start(index as u64 + 1, &network, TempDir::new().unwrap());
    let nodes = std::array::from_fn(start);
    (network, nodes)
}

pub(super) fn actor(name: &str) -> Actor {
    Actor { agent: name.parse().unwrap(), is_manager: false }
}

pub(super) fn key(name: &str) -> ObjectKey {
    ObjectKey::Draft(DraftId::derive(&actor("ada").agent, name))
}

pub(super) fn comment(text: &str) -> NewComment {
    NewComment { request: text.to_owned(), text: text.to_owned(), reply_to: None, place: None }
}

/// An order that was given and carried out at this time.
pub(super) fn order(subject: ErasureSubject, at_ms: u64) -> ErasureRecord {
    ErasureRecord {
        subject,
        ground: ErasureGround::default(),
        by: Principal::Administrator,
        at: LedgerTime(at_ms),
        due: LedgerTime(at_ms),
        suspended: None,
        state: ErasureState::Done(LedgerTime(at_ms)),
        texts: 0,
        last_index: LogIndex(0),
    }
}

pub(super) async fn seconds(count: u64) {
    sleep(Duration::from_secs(count)).await;
}

impl DraftNode {
    fn start(id: u64, network: &Network, data: TempDir) -> Self {
        let erasures = Arc::new(Notify::new());
        let port = NetworkPort { id, network: Arc::clone(network), erasures: Arc::clone(&erasures) };
        let drafting = Drafting::new(data.path().join(FOLDER), Arc::new(port));
        let nodes = &mut network.lock().unwrap().nodes;
        nodes.insert(id, Arc::downgrade(&drafting));
        Self {
            id,
            network: Arc::clone(network),
            data,
            erasures,
            task: AbortOnDropHandle::new(tokio::spawn(Arc::clone(&drafting).run())),
            drafting,
        }
    }

    /// Stops the node, lets `meanwhile` change its files, and starts it again.
    pub(super) async fn restart(self, meanwhile: impl FnOnce()) -> Self {
        drop((self.task, self.drafting));
        // The paused clock advances only after the last job has ended.
        sleep(Duration::from_millis(1)).await;
        meanwhile();
        Self::start(self.id, &self.network, self.data)
    }

    pub(super) fn dir(&self) -> PathBuf {
        self.data.path().join(FOLDER)
    }

    pub(super) fn file(&self, key: &ObjectKey) -> PathBuf {
        self.dir().join(format!("{key}.deltas"))
    }

    /// Searches the files in a job, so that none is replaced meanwhile.
    pub(super) async fn stores(&self, word: &'static str) -> bool {
        let dir = self.dir();
        let search = move |_: &mut Objects| {
            let files = fs::read_dir(dir)?;
            let mut contents = files.map(|file| fs::read(file.unwrap().path()).unwrap());
            Ok::<_, DraftingError>(contents.any(|it| String::from_utf8_lossy(&it).contains(word)))
        };
        self.drafting.read(search).await.unwrap()
    }

    /// Commits the delta that `prepare` returns. Returns the number of copies.
    pub(super) async fn write(
        &self,
        key: &ObjectKey,
        prepare: impl FnOnce(&Crdt, &Writer) -> Delta + Send + 'static,
    ) -> Result<usize, DraftingError> {
        let job = |objects: &mut Objects, key: &ObjectKey| {
            let writer = objects.writer();
            let delta = prepare(objects.get(key)?, &writer);
            objects.commit(key, &delta)
        };
        Ok(self.drafting.write(key.clone(), job).await?.1)
    }

    pub(super) async fn create(&self, key: &ObjectKey, text: &str) -> usize {
        let new = NewDraft {
            owner: actor("ada").agent,
            texts: Texts { text: text.to_owned(), ..Texts::default() },
            editors: Vec::new(),
            method: None,
            period_s: None,
        };
        let created = self.write(key, |_, writer| draft::create(writer, new).unwrap());
        created.await.unwrap()
    }

    pub(super) async fn replace(&self, key: &ObjectKey, old: &str, new: &str) -> Result<usize, DraftingError> {
        let (old, new) = (old.to_owned(), new.to_owned());
        self.write(key, |crdt, writer| {
            let edit = TextEdit {
                request: "edit".to_owned(),
                base: crdt.version(),
                field: DraftText::Text,
                change: TextChange::Replace { old, new },
            };
            let draft = DraftState::of(crdt).unwrap();
            draft.edit(writer, &actor("ada"), &edit).unwrap().0
        })
        .await
    }

    pub(super) async fn change(&self, key: &ObjectKey, agent: &'static str, change: DraftChange) {
        let changed = self.write(key, |crdt, writer| {
            let draft = DraftState::of(crdt).unwrap();
            draft.change(writer, &actor(agent), change).unwrap().0
        });
        changed.await.unwrap();
    }

    /// Returns `None` if the node has no such draft.
    pub(super) async fn text(&self, key: &ObjectKey) -> Option<String> {
        let key = key.clone();
        let read = move |objects: &mut Objects| {
            let draft = DraftState::of(objects.get(&key)?).ok();
            Ok::<_, DraftingError>(draft.map(|draft| draft.text(DraftText::Text)))
        };
        self.drafting.read(read).await.unwrap()
    }
}
