//! Helpers for the tests of this crate.

mod convergence;
mod deletions;
mod rules;
mod shared;
mod trace;
mod untrusted;

use aegis_ledger::AgentId;
use proptest::test_runner::{Config, RngSeed};

use crate::*;

/// `PROPTEST_CASES` sets the number of cases.
fn seeded() -> Config {
    Config { rng_seed: RngSeed::Fixed(45), ..Config::default() }
}

fn agent(name: &str) -> AgentId {
    name.parse().unwrap()
}

fn actor(name: &str) -> Actor {
    Actor { agent: agent(name), is_manager: name == "manager" }
}

fn splice(at: usize, delete: usize, insert: &str) -> Splice {
    let insert = insert.to_owned();
    Splice { at, delete, insert }
}

fn spliced(text: &str, splices: &[Splice]) -> String {
    let mut chars: Vec<char> = text.chars().collect();
    for splice in splices.iter().rev() {
        chars.splice(splice.at..splice.at + splice.delete, splice.insert.chars());
    }
    chars.into_iter().collect()
}

fn comment(request: &str, text: &str) -> NewComment {
    NewComment { request: request.to_owned(), text: text.to_owned(), reply_to: None, place: None }
}

/// A replica of one object. Every delta passes through its encoding.
#[derive(Clone, Debug)]
struct TestNode {
    crdt: Crdt,
    writer: Writer,
}

impl TestNode {
    fn new(number: u8) -> Self {
        Self { crdt: Crdt::default(), writer: Writer { replica: ReplicaId::new([number; 8]), now_ms: 1_000 } }
    }

    /// Creates nodes that have the same draft, of which ada is the owner and ben an editor.
    fn with_draft<const COUNT: usize>(text: &str) -> [Self; COUNT] {
        let new = NewDraft {
            owner: agent("ada"),
            texts: Texts { text: text.to_owned(), ..Texts::default() },
            editors: vec![agent("ben")],
            method: None,
            period_s: None,
        };
        let first = draft::create(&Self::new(0).writer, new).unwrap();
        std::array::from_fn(|index| {
            let mut node = Self::new(u8::try_from(index + 1).unwrap());
            node.merge(&first).unwrap();
            node
        })
    }

    fn draft(&self) -> DraftState<'_> {
        DraftState::of(&self.crdt).unwrap()
    }

    fn text(&self) -> String {
        self.draft().text(DraftText::Text)
    }

    fn merge(&mut self, delta: &Delta) -> Result<Merged, MergeError> {
        self.crdt.merge(&Delta::decode(&delta.encode())?)
    }

    fn repair_from(&mut self, other: &Self) -> Merged {
        self.merge(&other.crdt.delta_since(self.crdt.clock())).unwrap()
    }

    fn sync(&mut self, other: &mut Self) {
        self.repair_from(other);
        other.repair_from(self);
    }

    fn whole_state(&self) -> Vec<u8> {
        self.crdt.delta_since(&VersionVector::default()).encode()
    }

    fn stores(&self, words: &str) -> bool {
        let state = self.whole_state();
        state.windows(words.len()).any(|it| it == words.as_bytes())
    }

    /// Makes a request against the present version, with an id that this node has not used.
    fn request(&self, change: TextChange) -> TextEdit {
        let base = self.crdt.version();
        TextEdit {
            request: format!("{:?}{}", self.writer.replica, self.crdt.digest()),
            base,
            field: DraftText::Text,
            change,
        }
    }

    fn replacing(&self, old: &str, new: &str) -> TextEdit {
        let (old, new) = (old.to_owned(), new.to_owned());
        self.request(TextChange::Replace { old, new })
    }

    fn edit(&mut self, name: &str, edit: &TextEdit) -> Result<(Delta, Version), DraftRefusal> {
        let (delta, own) = self.draft().edit(&self.writer, &actor(name), edit)?;
        self.merge(&delta).unwrap();
        Ok((delta, own))
    }

    fn replace(&mut self, old: &str, new: &str) -> Result<(), DraftRefusal> {
        self.edit("ada", &self.replacing(old, new)).map(drop)
    }

    fn change(&mut self, name: &str, change: DraftChange) -> Result<(Delta, Option<NoteId>), DraftRefusal> {
        let (delta, id) = self.draft().change(&self.writer, &actor(name), change)?;
        self.merge(&delta).unwrap();
        Ok((delta, id))
    }

    fn add(&mut self, name: &str, change: DraftChange) -> NoteId {
        self.change(name, change).unwrap().1.unwrap()
    }

    fn suggest(&mut self, name: &str, old: &str, new: &str) -> NoteId {
        let (edit, note) = (self.replacing(old, new), String::new());
        self.add(name, DraftChange::Suggest { edit, note })
    }
}

/// Lets every node learn from every other one.
fn heal(nodes: &mut [TestNode]) {
    let (first, others) = nodes.split_first_mut().unwrap();
    for _ in 0..2 {
        others.iter_mut().for_each(|other| first.sync(other));
    }
}
