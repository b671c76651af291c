//! Random histories on three nodes, whose messages are lost, repeated and reordered.

use std::collections::BTreeSet;

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::Index;

use super::*;

#[derive(Clone, Debug)]
pub(super) enum HistoryStep {
    /// A client edits a text that any client has seen at any time, or suggests the edit.
    Edit {
        seen: Index,
        at: Index,
        delete: usize,
        insert: usize,
        is_suggestion: bool,
    },
    Retry(Index),
    Accept(Index),
    Reject(Index),
    Comment,
    RemoveComment(Index),
    Support(bool),
    SetPeriod(u64),
    Deliver(Index),
    RepairFrom(usize),
    Restart,
}

pub(super) fn steps(count_max: usize) -> impl Strategy<Value = Vec<(usize, HistoryStep)>> {
    let edit = (any::<Index>(), any::<Index>(), 0..4_usize, 0..4_usize, prop::bool::weighted(0.2));
    let edit = edit.prop_map(|(seen, at, delete, insert, is_suggestion)| HistoryStep::Edit {
        seen,
        at,
        delete,
        insert,
        is_suggestion,
    });
    let step = prop_oneof![
        10 => edit,
        2 => any::<Index>().prop_map(HistoryStep::Retry),
        2 => any::<Index>().prop_map(HistoryStep::Accept),
        1 => any::<Index>().prop_map(HistoryStep::Reject),
        2 => Just(HistoryStep::Comment),
        1 => any::<Index>().prop_map(HistoryStep::RemoveComment),
        1 => any::<bool>().prop_map(HistoryStep::Support),
        1 => (0..9_u64).prop_map(HistoryStep::SetPeriod),
        6 => any::<Index>().prop_map(HistoryStep::Deliver),
        3 => (0..3_usize).prop_map(HistoryStep::RepairFrom),
        1 => Just(HistoryStep::Restart),
    ];
    vec((0..3_usize, step), 1..count_max)
}

/// No character is typed twice, so the model of a text is two sets.
#[derive(Clone, Debug, Default)]
struct TypedChars {
    inserted: BTreeSet<char>,
    deleted: BTreeSet<char>,
}

pub(super) struct PlayedHistory {
    pub(super) nodes: [TestNode; 3],
    pub(super) messages: Vec<Delta>,
    seen: Vec<(Version, String)>,
    edits: Vec<TextEdit>,
    suggested: Vec<(NoteId, TypedChars)>,
    typed: TypedChars,
    comments: BTreeSet<NoteId>,
    count: u32,
}

impl PlayedHistory {
    pub(super) fn play(steps: Vec<(usize, HistoryStep)>) -> Self {
        let nodes = TestNode::with_draft("abc");
        let mut history = Self {
            seen: vec![(nodes[0].crdt.version(), "abc".to_owned())],
            nodes,
            messages: Vec::new(),
            edits: Vec::new(),
            suggested: Vec::new(),
            typed: TypedChars::default(),
            comments: BTreeSet::new(),
            count: 0,
        };
        history.typed.inserted.extend("abc".chars());
        for (node, step) in steps {
            history.count += 4;
            history.take(node, step);
            let node = &history.nodes[node];
            history.seen.push((node.crdt.version(), node.text()));
        }
        history
    }

    fn take(&mut self, index: usize, step: HistoryStep) {
        let node = &mut self.nodes[index];
        match step {
            HistoryStep::Edit { seen, at, delete, insert, is_suggestion } => {
                let (base, text) = seen.get(&self.seen).clone();
                let len = text.chars().count();
                let at = at.index(len + 1);
                let fresh = (0x4e00 + self.count..).filter_map(char::from_u32);
                let insert: String = fresh.take(insert).collect();
                let splice = splice(at, delete.min(len - at), &insert);
                self.edit(index, base, &text, splice, is_suggestion);
            }
            HistoryStep::Retry(edit) if !self.edits.is_empty() => match node.edit("ada", edit.get(&self.edits)) {
                Ok((delta, _)) => self.messages.push(delta),
                Err(refusal) => assert_eq!(refusal, DraftRefusal::UnknownVersion),
            },
            HistoryStep::Accept(chosen) if !self.suggested.is_empty() => {
                let (id, typed) = chosen.get(&self.suggested).clone();
                if self.change(index, DraftChange::Accept(id)) {
                    self.record(typed);
                }
            }
            HistoryStep::Reject(chosen) if !self.suggested.is_empty() => {
                self.change(index, DraftChange::Reject(chosen.get(&self.suggested).0.clone()));
            }
            HistoryStep::Comment => {
                let comment = comment(&self.count.to_string(), "Why?");
                let (delta, id) = node.change("cy", DraftChange::Comment(comment)).unwrap();
                self.messages.push(delta);
                self.comments.extend(id);
            }
            HistoryStep::RemoveComment(chosen) if !node.draft().comments().is_empty() => {
                let id = chosen.get(&node.draft().comments()).id.clone();
                self.comments.remove(&id);
                assert!(self.change(index, DraftChange::RemoveNote(id)));
            }
            HistoryStep::Support(supports) => {
                assert!(self.change(index, DraftChange::Support(supports)))
            }
            HistoryStep::SetPeriod(period_s) => {
                let (method, period_s) = (None, Some(period_s));
                assert!(self.change(index, DraftChange::Settings { method, period_s }));
            }
            HistoryStep::Deliver(message) if !self.messages.is_empty() => {
                let merged = node.merge(message.get(&self.messages));
                assert!(matches!(merged, Ok(_) | Err(MergeError::Gap)), "{merged:?}");
            }
            HistoryStep::RepairFrom(other) => {
                let delta = self.nodes[other].crdt.delta_since(self.nodes[index].crdt.clock());
                self.nodes[index].merge(&delta).unwrap();
                self.messages.push(delta);
            }
            HistoryStep::Restart => {
                let mut restarted = TestNode::new(u8::try_from(self.count / 4 + 9).unwrap());
                restarted.repair_from(node);
                assert_eq!(shown(&restarted), shown(node));
                *node = restarted;
            }
            _ => {}
        }
    }

    fn edit(&mut self, index: usize, base: Version, text: &str, splice: Splice, is_suggestion: bool) {
        let typed = TypedChars {
            inserted: splice.insert.chars().collect(),
            deleted: text.chars().skip(splice.at).take(splice.delete).collect(),
        };
        let own_text = spliced(text, std::slice::from_ref(&splice));
        let node = &mut self.nodes[index];
        if own_text == text || !node.crdt.knows(&base) {
            return;
        }
        let edit =
            TextEdit { base, request: self.count.to_string(), ..node.request(TextChange::Splices(vec![splice])) };
        if is_suggestion {
            let note = String::new();
            let (delta, id) = node.change("cy", DraftChange::Suggest { edit, note }).unwrap();
            self.messages.push(delta);
            return self.suggested.push((id.unwrap(), typed));
        }
        let (delta, own) = node.edit("ada", &edit).unwrap();
        assert_eq!(own.to_string().parse(), Ok(own.clone()));
        self.messages.push(delta);
        self.edits.push(edit);
        self.seen.push((own, own_text));
        self.record(typed);
    }

    fn record(&mut self, typed: TypedChars) {
        self.typed.inserted.extend(typed.inserted);
        self.typed.deleted.extend(typed.deleted);
    }

    /// Returns whether the node has accepted the change.
    fn change(&mut self, index: usize, change: DraftChange) -> bool {
        let changed = self.nodes[index].change("ada", change);
        changed.map(|(delta, _)| self.messages.push(delta)).is_ok()
    }
}

/// Returns everything that readers can see of a draft.
pub(super) fn shown(node: &TestNode) -> String {
    let shown = DraftState::of(&node.crdt).map(|draft| {
        let notes = (draft.comments(), draft.suggestions(), draft.kept());
        let people = (draft.owner(), draft.editors(), draft.supporters());
        let settings = (draft.method(), draft.period_s(), draft.age());
        (draft.texts(), notes, people, settings)
    });
    format!("{shown:?}")
}

fn merged(states: &[&TestNode]) -> TestNode {
    let mut node = TestNode::new(0);
    for state in states {
        node.merge(&Delta::decode(&state.whole_state()).unwrap()).unwrap();
    }
    node
}

proptest! {
    #![proptest_config(seeded())]

    #[test]
    fn all_nodes_converge_and_no_text_is_lost_or_returns(steps in steps(120)) {
        let mut history = PlayedHistory::play(steps);
        heal(&mut history.nodes);
        let TypedChars { inserted, deleted } = &history.typed;
        for node in &history.nodes {
            prop_assert_eq!(shown(node), shown(&history.nodes[0]));
            prop_assert_eq!(node.whole_state(), history.nodes[0].whole_state());
            let mut chars: Vec<char> = node.text().chars().collect();
            chars.sort_unstable();
            prop_assert!(chars.iter().eq(inserted.difference(deleted)));
            let comments: BTreeSet<_> = node.draft().comments().into_iter().map(|it| it.id).collect();
            prop_assert_eq!(&comments, &history.comments);
        }
    }

    /// A splice inserts only characters that the old text lacks, so no character has changed its place either.
    #[test]
    fn every_text_that_a_client_saw_leads_to_the_final_text(steps in steps(80)) {
        let mut history = PlayedHistory::play(steps);
        heal(&mut history.nodes);
        let node = &history.nodes[1];
        for (version, text) in &history.seen {
            let splices = node.draft().splices_since(DraftText::Text, version).unwrap();
            prop_assert_eq!(spliced(text, &splices), node.text());
            prop_assert!(splices.iter().flat_map(|it| it.insert.chars()).all(|it| !text.contains(it)));
        }
    }

    #[test]
    fn merging_is_commutative_associative_and_idempotent(steps in steps(80)) {
        let [a, b, c] = &PlayedHistory::play(steps).nodes;
        let state = |states: &[&TestNode]| (merged(states).whole_state(), shown(&merged(states)));
        prop_assert_eq!(state(&[a, b]), state(&[b, a]));
        prop_assert_eq!(state(&[&merged(&[a, b]), c]), state(&[a, &merged(&[b, c])]));
        prop_assert_eq!(state(&[a, b, a, b]), state(&[a, b]));
    }

    #[test]
    fn the_splices_between_two_texts_lead_from_one_to_the_other(old in "[ab é\n字]{0,40}", new in "[ab é\n字]{0,40}") {
        let [mut node] = TestNode::with_draft(&old);
        node.replace(&old, &new).unwrap();
        prop_assert_eq!(node.text(), new);
    }
}

#[test]
fn texts_with_too_many_differences_for_the_search_are_replaced_too() {
    for separator in [" ", "\n"] {
        let [old, new] = ["a", "b"].map(|word| vec![word; 3_000].join(separator));
        let [mut node] = TestNode::with_draft(&old);
        node.replace(&old, &new).unwrap();
        assert_eq!(node.text(), new);
    }
}

#[test]
fn words_that_two_people_type_at_one_place_do_not_interleave() {
    let mut nodes: [_; 2] = TestNode::with_draft("<>");
    for (node, word) in nodes.iter_mut().zip(["left", "RIGHT"]) {
        for (at, letter) in (1..).zip(word.chars()) {
            let typed = TextChange::Splices(vec![splice(at, 0, &letter.to_string())]);
            node.edit("ada", &node.request(typed)).unwrap();
        }
    }
    heal(&mut nodes);
    assert!(["<leftRIGHT>", "<RIGHTleft>"].contains(&nodes[0].text().as_str()));
}

#[test]
fn an_operation_waits_for_what_it_depends_on() {
    let [mut a, mut b] = TestNode::with_draft("one");
    let (first, _) = a.edit("ada", &a.replacing("one", "one two")).unwrap();
    let (second, _) = a.edit("ada", &a.replacing("two", "two three")).unwrap();
    assert_eq!(b.merge(&second), Err(MergeError::Gap));
    let refused = b.edit("ada", &a.replacing("one", "1"));
    assert_eq!(refused, Err(DraftRefusal::UnknownVersion));
    b.merge(&first).unwrap();
    b.merge(&second).unwrap();
    assert_eq!((b.text(), b.crdt.digest()), (a.text(), a.crdt.digest()));
}
