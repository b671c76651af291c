//! An honest replica asks for nothing that is forbidden. So these tests give the safety modules any drafts, and replay
//! those that they accept.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::sync::Arc;
use std::sync::mpsc::{self, Sender};

use aegis_crypto::SeatNo;
use aegis_pbft::{
    Disk, Draft, Guard, GuardStep, Message, PreparedProof, Safety, SafetyWrite, Sequence, SignOutcome, Signature,
    Value, View, ViewChange,
};
use aegis_sim::forge::Forge;
use aegis_sim::node::key;
use aegis_sim::random::Random;
use aegis_sim::replay::{self, Recording};
use aegis_sim::world::{committee, scope};

const FAULTY: SeatNo = SeatNo(3);
const CLOSING: Sequence = Sequence(1);
const STATEMENTS: [&str; 2] = [r#"{"outcome":"approved"}"#, r#"{"outcome":"rejected"}"#];

/// These safety modules never restart, so they need only the record of their steps.
struct Steps(Sender<GuardStep>);

impl Disk for Steps {
    type Error = Infallible;

    fn write(&mut self, _: Vec<SafetyWrite>) -> Result<(), Infallible> {
        Ok(())
    }

    fn accepted(&mut self, safety: &Safety, draft: &Draft) {
        self.0.send(GuardStep::of(safety, draft).unwrap()).unwrap();
    }
}

/// Lets `play` use the three honest seats of a committee of four.
fn record(name: String, play: impl FnOnce(Vec<Guard<Steps>>)) -> Recording {
    let (sender, steps) = mpsc::channel();
    let open = |seat| Guard::open(key(SeatNo(seat)), scope(), committee(4), &[], Steps(sender.clone())).unwrap();
    play((0..3).map(open).collect());
    let steps = steps.try_iter().map(|step| serde_json::to_value(step).unwrap()).collect();
    Recording { name, faulty: vec![FAULTY.0], is_founded: false, steps }
}

/// All that the honest seats have signed. The replica verifies proofs and new views, so only valid ones are drawn.
struct Signed {
    forge: Forge,
    prepares: BTreeMap<(View, &'static str), BTreeSet<usize>>,
    view_changes: BTreeMap<View, BTreeMap<SeatNo, Arc<ViewChange>>>,
}

impl Signed {
    /// Two honest seats and the faulty one are a quorum. A safety module checks no signatures.
    fn proof(&self, random: &mut Random, allows: impl Fn(View) -> bool) -> Option<Arc<PreparedProof>> {
        let proven = self.prepares.iter().filter(|((view, _), seats)| allows(*view) && seats.len() >= 2);
        let (view, statement) = *random.pick(&Vec::from_iter(proven.map(|(it, _)| *it)))?;
        let proposal = self.forge.propose(view, CLOSING, &Value::new(statement, b"").unwrap());
        let bytes = postcard::to_vec(&(proposal, Vec::<(SeatNo, Signature)>::new())).unwrap();
        Some(postcard::from_bytes(&bytes).unwrap())
    }

    fn new_view(&self, random: &mut Random, view: View) -> Option<Draft> {
        let mut changes = Vec::from_iter(self.view_changes.get(&view).filter(|it| it.len() >= 2)?.values().cloned());
        if changes.len() == 3 {
            changes.remove(usize::try_from(random.below(3)).unwrap());
        }
        changes.push(self.forge.view_change(view, None, Vec::new()));
        let newest = changes.iter().flat_map(|change| &change.prepared).max_by_key(|proof| proof.view());
        let carried = Vec::from_iter(newest.map(|proof| (CLOSING, proof.value().clone())));
        let Message::NewView(new_view) = self.forge.new_view(view, changes, &carried) else { unreachable!() };
        Some(Draft::Enter { new_view })
    }

    fn draft(&self, random: &mut Random, view: View, statement: &str) -> Option<Draft> {
        let value = Value::new(statement, b"").unwrap();
        Some(match random.below(12) {
            0..2 => Draft::PrePrepare { view, sequence: CLOSING, value },
            2..6 => Draft::Prepare { view, sequence: CLOSING, digest: value.full_digest() },
            6..8 => Draft::Commit { proof: self.proof(random, |_| true)? },
            8 => {
                let proof = self.proof(random, |earlier| earlier < view).filter(|_| random.chance(600));
                Draft::ViewChange { view, stable: None, prepared: Vec::from_iter(proof) }
            }
            _ => self.new_view(random, view)?,
        })
    }
}

fn play(seed: u64, mut guards: Vec<Guard<Steps>>) {
    let (mut random, forge) = (Random::new(seed), Forge::new(key(FAULTY), scope(), FAULTY));
    let mut signed = Signed { forge, prepares: BTreeMap::new(), view_changes: BTreeMap::new() };
    for step in 0..400 {
        let (seat, statement) = (usize::try_from(random.below(3)).unwrap(), *random.pick(&STATEMENTS).unwrap());
        let view = View((step / 80 + 1_u64).saturating_sub(random.below(3)));
        let Some(draft) = signed.draft(&mut random, view, statement) else { continue };
        match guards[seat].sign(vec![draft]).unwrap().remove(0) {
            SignOutcome::Signed(Message::PrePrepare(_) | Message::Prepare(_)) => {
                signed.prepares.entry((view, statement)).or_default().insert(seat);
            }
            SignOutcome::Signed(Message::ViewChange(change)) => {
                signed.view_changes.entry(view).or_default().insert(change.seat, change);
            }
            _ => {}
        }
    }
}

#[test]
fn the_proof_allows_all_that_safety_modules_accept_of_random_drafts() {
    let recordings = (0..200).map(|seed| record(format!("seed {seed}"), |guards| play(seed, guards)));
    let taken = replay::check(&Vec::from_iter(recordings)).unwrap();
    for action in ["choose", "prepare_carried", "commit", "ask", "ask_with_proof", "enter", "enter_with_value"] {
        assert!(taken.contains(&format!(" {action}\n")), "{taken}");
    }
}

#[test]
fn the_replay_detects_a_seat_that_goes_on_after_a_change_that_is_only_proposed() {
    for (first, is_allowed) in [(STATEMENTS[0], true), (r#"{"next_committee":{"epoch":"2"}}"#, false)] {
        let recording = record(first.to_owned(), |mut guards| {
            for (closing, statement) in [(1, first), (2, STATEMENTS[1])] {
                let value = Value::new(statement, b"").unwrap();
                guards[0].sign(vec![Draft::PrePrepare { view: View(0), sequence: Sequence(closing), value }]).unwrap();
            }
        });
        let refusal = replay::check(&[recording]).err();
        assert_eq!(refusal.map(|it| it.contains("nothing after a change")), (!is_allowed).then_some(true));
    }
}
