//! A bounded, exhaustive model check of four validators. It uses the real [`Replica`] and the real
//! [`Safety`], and tries every order of deliveries, losses, timeouts and restarts, and every useful
//! lie of a faulty validator.
//!
//! ```text
//! cargo test -p aegis-pbft --lib -- --ignored --nocapture model
//! ```
//!
//! # What it checks
//! - Agreement: no two values are committed for the same sequence number, even in different views.
//! - Validity: a value that no honest validator accepts is never committed.
//! - The safety module never has to refuse a draft of the replica.
//!
//! Honest validators run the production code. Signatures are assumed to be unforgeable and are left
//! out: a [`VerifiedFrame`] is created without them. A faulty validator can create messages only
//! in its own name, and proofs only from messages that were really sent. A lost message is one that
//! the search never delivers. A timeout can happen at any moment.
//!
//! A faulty validator can tell each validator something else. As the primary it proposes any value.
//! As a backup it sends a prepare whenever that completes a quorum, and it always commits. Its view
//! change contains or hides any proof that it can build. Its new view uses any quorum of view
//! changes.
//!
//! The model leaves out what cannot lead to additional states:
//! - Commits are counted when they are sent, and never delivered. A validator that knows the
//!   decision accepts nothing that it would otherwise reject.
//! - View changes are delivered only to the primary of their view. Joining a view change has the
//!   same effect as a timeout.
//! - Messages for another view are delivered once the receiver has entered that view.
//! - Votes that complete a quorum are delivered together, since fewer have no effect.
//! - A faulty primary sends one proposal to each validator. A second one has the same effect as a
//!   timeout.
//!
//! # What it does not cover
//! Checkpoints and watermarks, the disk, the buffer of early messages, timers, repeated messages,
//! objections, and more than four seats: transcripts, property tests and the simulation cover
//! these. [`SearchBounds`] limits each search. The small searches completely cover one sequence number
//! and two views. The large search completely covers one sequence number and three views, unless
//! the faulty seat is the primary of the last view. In that case, and with two sequence numbers, it
//! stops after [`SearchBounds::states_max`] states and reports this.
//!
//! # Why no library
//! `stateright` needs states that can be hashed and compared, which a replica cannot, and it keeps
//! all of them in memory. It would also add an HTTP server to the tests of a crate that uses no
//! network. The function [`search`] is all that is needed here.

use std::collections::hash_map::DefaultHasher;
use std::collections::{BTreeMap, HashSet};
use std::fmt::{self, Write as _};
use std::hash::Hasher as _;
use std::rc::Rc;

use super::*;
use crate::effect::ViewChangeReason;
use crate::normal_case::PrePrepare;
use crate::proof::PreparedProof;
use crate::testing::{Seat, committee, scope, value};
use crate::verify::selection;

const SEATS: u8 = 4;

/// The limits of a search.
#[derive(Clone, Copy)]
struct SearchBounds {
    /// The faulty seats.
    faulty_seats: &'static [u8],
    sequences: u64,
    /// The highest view in the search.
    view_max: u64,
    /// The false outcomes that a faulty primary proposes.
    lies: &'static [&'static str],
    /// Whether honest validators can restart at any moment.
    restarts: bool,
    /// The search stops after this many states.
    states_max: usize,
}

/// The outcome in the ledgers of honest validators. They also accept every other outcome except `UNACCEPTABLE`.
const TRUTH: &str = "approved";
const UNACCEPTABLE: &str = "forged";

/// Identifies a message by its type, view, sequence number and content. Details without an effect, such as the signers
/// of a proof, are left out.
type MessageKey = (&'static str, View, Sequence, Digest);

/// An honest validator and all messages that it has sent.
#[derive(Clone)]
struct Honest {
    seat: u8,
    replica: Replica,
    safety: Safety,
    sent: BTreeMap<MessageKey, VerifiedMessage>,
}

/// The state of all honest validators. It determines what faulty validators can send.
#[derive(Clone)]
struct ModelState {
    honest: Vec<(Rc<Honest>, u128)>,
}

fn message_key(known: &VerifiedMessage) -> MessageKey {
    match known {
        VerifiedMessage::PrePrepare(message) => {
            let digest = message.value.digest();
            ("pre_prepare", message.view, message.sequence, digest)
        }
        VerifiedMessage::Prepare(message) => ("prepare", message.view, message.sequence, message.digest),
        VerifiedMessage::Commit(message) => {
            let digest = message.value.digest();
            ("commit", message.view, message.sequence, digest)
        }
        VerifiedMessage::ViewChange(message) => {
            let digest = scope().view_change_digest(message.view, None, &message.prepared);
            ("view_change", message.view, Sequence(0), digest)
        }
        VerifiedMessage::NewView(message) => {
            let proposals = message.proposals.iter().map(|one| (one.sequence, one.value.digest()));
            let digest = scope().new_view_digest(message.view, &[], proposals);
            ("new_view", message.view, Sequence(0), digest)
        }
        other => panic!("unexpected message: {other:?}"),
    }
}

impl Honest {
    fn new(seat: u8, bounds: &SearchBounds) -> Self {
        let committee = committee(SEATS);
        let (safety, _) = Safety::restore(SeatNo(seat), scope(), committee.clone(), &[]).unwrap();
        let base = EpochStart::default();
        let (replica, _) = Replica::start(PbftSettings::default(), committee, base, &safety, MonotonicTime(0));
        let mut honest = Self { seat, replica, safety, sent: BTreeMap::new() };
        honest.read_ledger(bounds);
        honest
    }

    fn read_ledger(&mut self, bounds: &SearchBounds) {
        for sequence in 1..=bounds.sequences {
            self.step(Input::Request(Request {
                sequence: Sequence(sequence),
                value: value(sequence, TRUTH),
                tree_size: 1,
                tree_root: Digest::of("tree"),
                has_objection: false,
            }));
        }
    }

    /// Restarts the validator's process. Only the records that the safety module has written survive.
    fn restart(&mut self, bounds: &SearchBounds) {
        let (replica, outputs) = Replica::start(
            PbftSettings::default(),
            committee(SEATS),
            EpochStart::default(),
            &self.safety,
            MonotonicTime(0),
        );
        self.replica = replica;
        self.carry_out(outputs);
        self.read_ledger(bounds);
    }

    fn step(&mut self, input: Input) {
        let outputs = self.replica.step(MonotonicTime(0), input);
        self.carry_out(outputs);
    }

    /// Does the work of the guard, without a disk and without a key.
    fn carry_out(&mut self, outputs: Vec<Output>) {
        let mut outputs = VecDeque::from(outputs);
        while let Some(output) = outputs.pop_front() {
            let input = match output {
                Output::Sign(draft) => {
                    self.safety.review(&draft).unwrap_or_else(|why| panic!("{draft:?}: {why}"));
                    let Some(message) = Seat::unsigned(self.seat).sign_draft(draft) else {
                        continue;
                    };
                    let own = VerifiedFrame::own(scope(), message).unwrap();
                    self.sent.insert(message_key(&own.0), own.0.clone());
                    Input::Own(own)
                }
                Output::Act(ReplicaEffect::Judge { sequence, value, .. }) => Input::Verdict {
                    sequence,
                    digest: value.digest(),
                    acceptable: !value.statement().contains(UNACCEPTABLE),
                },
                _ => continue,
            };
            outputs.extend(self.replica.step(MonotonicTime(0), input));
        }
    }

    fn time_out(&mut self) {
        let view = self.replica.view.next();
        self.replica.change_view(view, ViewChangeReason::NewViewTimeout);
        let outputs = std::mem::take(&mut self.replica.out);
        self.carry_out(outputs);
    }

    fn proposal(&self, sequence: u64) -> Option<&slot::SlotProposal> {
        self.replica.slots.get(&Sequence(sequence))?.proposal.as_ref()
    }

    /// Hashes all parts of the state that can still have an effect into 128 bits. Prepares are delivered together (see
    /// [`ModelState::receivable`]), so only their result is included.
    fn fingerprint(&self) -> u128 {
        struct Both(DefaultHasher, DefaultHasher);

        impl fmt::Write for Both {
            fn write_str(&mut self, text: &str) -> fmt::Result {
                self.0.write(text.as_bytes());
                self.1.write(text.as_bytes());
                Ok(())
            }
        }

        let mut both = Both(DefaultHasher::new(), DefaultHasher::new());
        both.1.write_u8(1);
        let Replica { view, slots, .. } = &self.replica;
        let normal = self.replica.is_normal();
        write!(both, "{view} {normal} {:?}", self.sent.keys()).unwrap();
        for slot in slots.values() {
            let prepared = slot.prepared.as_ref().map(|proof| (proof.view(), proof.value().digest()));
            let proposal = slot.proposal.as_ref().map(|proposal| {
                let digest = proposal.message.value.digest();
                (digest, proposal.locked, proposal.state)
            });
            let asked = (slot.proposing, slot.preparing, slot.committing);
            write!(both, "{prepared:?} {proposal:?} {asked:?}").unwrap();
        }
        u128::from(both.0.finish()) << 64 | u128::from(both.1.finish())
    }
}

impl ModelState {
    fn new(bounds: &SearchBounds) -> Self {
        let honest = (0..SEATS)
            .filter(|seat| !bounds.faulty_seats.contains(seat))
            .map(|seat| {
                let honest = Honest::new(seat, bounds);
                let fingerprint = honest.fingerprint();
                (Rc::new(honest), fingerprint)
            })
            .collect();
        Self { honest }
    }

    fn fingerprint(&self) -> u128 {
        self.honest
            .iter()
            .fold(0, |all, (_, one)| all.rotate_left(41).wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_0c5a_93b1_0b4d) ^ one)
    }

    /// All messages that honest validators have sent.
    fn sent(&self) -> impl Iterator<Item = (&Honest, &VerifiedMessage)> {
        self.honest.iter().flat_map(|(honest, _)| honest.sent.values().map(move |known| (&**honest, known)))
    }

    /// The values that a quorum has committed in the same view, counting the faulty seats.
    fn committed(&self, bounds: &SearchBounds, sequence: u64) -> HashSet<Digest> {
        let quorum = usize::from(committee(SEATS).seats().quorum());
        let mut votes: BTreeMap<(View, Digest), usize> = BTreeMap::new();
        for (_, known) in self.sent() {
            if let VerifiedMessage::Commit(commit) = known
                && commit.sequence.0 == sequence
            {
                let key = (commit.view, commit.value.digest());
                *votes.entry(key).or_insert(bounds.faulty_seats.len()) += 1;
            }
        }
        let committed = votes.into_iter().filter(|(_, count)| *count >= quorum);
        committed.map(|((_, digest), _)| digest).collect()
    }

    /// All proofs of values prepared in views below `below` that a faulty seat can build.
    fn proofs(&self, bounds: &SearchBounds, sequence: u64, below: View) -> Vec<Arc<PreparedProof>> {
        let committee = committee(SEATS);
        let mut proposals: BTreeMap<(View, Digest), Arc<PrePrepare>> = BTreeMap::new();
        for (_, known) in self.sent() {
            let new_views = match known {
                VerifiedMessage::NewView(message) => message.proposals.clone(),
                VerifiedMessage::PrePrepare(message) => vec![message.clone()],
                _ => continue,
            };
            for proposal in new_views.into_iter().filter(|one| one.sequence.0 == sequence) {
                proposals.insert((proposal.view, proposal.value.digest()), proposal);
            }
        }
        for view in 0..below.0 {
            let primary = committee.seats().primary(view).0;
            for lie in bounds.lies.iter().filter(|_| bounds.faulty_seats.contains(&primary)) {
                let value = value(sequence, lie);
                let proposal = Seat::unsigned(primary).pre_prepare(view, sequence, &value);
                proposals.insert((View(view), value.digest()), proposal);
            }
        }
        let mut proofs = Vec::new();
        for ((view, digest), proposal) in proposals {
            let primary = committee.seats().primary(view.0);
            let honest = self.sent().filter_map(|(_, known)| match known {
                VerifiedMessage::Prepare(sent)
                    if (sent.view, sent.sequence.0, sent.digest) == (view, sequence, digest) =>
                {
                    Some((sent.seat, sent.signature))
                }
                _ => None,
            });
            let faulty = bounds.faulty_seats.iter().map(|faulty_seat| {
                let lie = Seat::unsigned(*faulty_seat).prepare(view.0, sequence, digest);
                (lie.seat, lie.signature)
            });
            let mut prepares: Vec<_> = honest.chain(faulty).collect();
            prepares.retain(|(seat, _)| *seat != primary);
            prepares.sort_by_key(|(seat, _)| *seat);
            let proof = PreparedProof::assemble(&committee, proposal, prepares.into_iter());
            proofs.extend(proof.filter(|_| view < below).map(Arc::new));
        }
        proofs
    }

    /// All view changes to a view that a faulty seat can build.
    fn faulty_view_changes(&self, bounds: &SearchBounds, faulty_seat: u8, view: View) -> Vec<Arc<ViewChange>> {
        let mut claims: Vec<Vec<Arc<PreparedProof>>> = vec![Vec::new()];
        for sequence in 1..=bounds.sequences {
            let proofs = self.proofs(bounds, sequence, view);
            let longer_claims = claims.iter().flat_map(|claim| {
                proofs.iter().map(|proof| {
                    let mut claim = claim.clone();
                    claim.push(proof.clone());
                    claim
                })
            });
            let longer_claims: Vec<_> = longer_claims.collect();
            claims.extend(longer_claims);
        }
        let faulty_seat = Seat::unsigned(faulty_seat);
        let changes = claims.into_iter().map(|claim| faulty_seat.view_change(view.0, None, claim));
        changes.collect()
    }

    /// All quorums of view changes to a view, including view changes of faulty seats. With `own`, only the quorums that
    /// the seat `own` can have collected.
    fn quorums(&self, bounds: &SearchBounds, view: View, own: Option<u8>) -> Vec<Vec<Arc<ViewChange>>> {
        let mut candidates: Vec<Vec<Arc<ViewChange>>> = Vec::new();
        for (_, known) in self.sent() {
            if let VerifiedMessage::ViewChange(change) = known
                && change.view == view
            {
                candidates.push(vec![change.clone()]);
            }
        }
        let quorum = usize::from(committee(SEATS).seats().quorum());
        if candidates.len() + bounds.faulty_seats.len() < quorum {
            return Vec::new();
        }
        for faulty in bounds.faulty_seats {
            candidates.push(self.faulty_view_changes(bounds, *faulty, view));
        }
        let mut sets: Vec<Vec<Arc<ViewChange>>> = vec![Vec::new()];
        for choices in candidates {
            let longer: Vec<_> = sets
                .iter()
                .filter(|set| set.len() < quorum)
                .flat_map(|set| {
                    choices.iter().map(|choice| {
                        let mut set = set.clone();
                        set.push(choice.clone());
                        set
                    })
                })
                .collect();
            sets.extend(longer);
        }
        sets.retain(|set| {
            let has_own = set.iter().any(|change| Some(change.seat.0) == own);
            set.len() == quorum && (own.is_none() || has_own)
        });
        for set in &mut sets {
            set.sort_by_key(|change| change.seat);
        }
        // Keeps one of the quorums that lead to the same proposals.
        let mut distinct = BTreeMap::new();
        for set in sets {
            let selected: Vec<_> =
                selection(&set).iter().map(|(sequence, value)| (*sequence, value.digest())).collect();
            distinct.entry(selected).or_insert(set);
        }
        distinct.into_values().collect()
    }

    /// All messages that an honest validator could receive next, including those of faulty seats. Prepares, and view
    /// changes for the new primary, are delivered together when they form a quorum, because fewer of them have no
    /// effect.
    fn receivable(&self, bounds: &SearchBounds, to: &Honest) -> Vec<Vec<VerifiedMessage>> {
        let replica = &to.replica;
        let (view, primary) = (replica.view, replica.primary().0);
        let mut all = Vec::new();
        if replica.is_normal() {
            for sequence in 1..=bounds.sequences {
                match to.proposal(sequence) {
                    None => all.extend(self.proposals(bounds, view, sequence)),
                    Some(proposal) => {
                        let digest = proposal.message.value.digest();
                        all.push(self.agreeing(bounds, to.seat, view, sequence, digest));
                    }
                }
            }
        } else if primary == to.seat {
            for set in self.quorums(bounds, view, Some(to.seat)) {
                let others = set.into_iter().filter(|change| change.seat.0 != to.seat);
                all.push(others.map(VerifiedMessage::ViewChange).collect());
            }
        }
        let first = view.0 + u64::from(replica.is_normal());
        for view in first.max(1)..=bounds.view_max {
            let primary = committee(SEATS).seats().primary(view).0;
            if bounds.faulty_seats.contains(&primary) {
                for set in self.quorums(bounds, View(view), None) {
                    let new_view = Seat::unsigned(primary).new_view_from(view, set);
                    all.push(vec![VerifiedMessage::NewView(new_view)]);
                }
            } else if primary != to.seat {
                let sent = self
                    .sent()
                    .filter(|(_, known)| matches!(known, VerifiedMessage::NewView(message) if message.view.0 == view));
                all.extend(sent.map(|(_, known)| vec![known.clone()]));
            }
        }
        all
    }

    /// All pre-prepares that the view's primary can send for a sequence number.
    fn proposals(&self, bounds: &SearchBounds, view: View, sequence: u64) -> Vec<Vec<VerifiedMessage>> {
        let primary = committee(SEATS).seats().primary(view.0).0;
        if bounds.faulty_seats.contains(&primary) {
            let lies = bounds.lies.iter().map(|lie| {
                let value = value(sequence, lie);
                let lie = Seat::unsigned(primary).pre_prepare(view.0, sequence, &value);
                vec![VerifiedMessage::PrePrepare(lie)]
            });
            return lies.collect();
        }
        let sent = self.sent().filter(|(_, known)| {
            matches!(known, VerifiedMessage::PrePrepare(message)
                if (message.view, message.sequence.0) == (view, sequence))
        });
        sent.map(|(_, known)| vec![known.clone()]).collect()
    }

    /// All prepares for a value that a validator could receive.
    fn agreeing(
        &self,
        bounds: &SearchBounds,
        to: u8,
        view: View,
        sequence: u64,
        digest: Digest,
    ) -> Vec<VerifiedMessage> {
        let honest = self.sent().filter(|(from, known)| {
            from.seat != to
                && matches!(known, VerifiedMessage::Prepare(sent)
                    if (sent.view, sent.sequence.0, sent.digest) == (view, sequence, digest))
        });
        let faulty = bounds.faulty_seats.iter().map(|faulty_seat| {
            VerifiedMessage::Prepare(Seat::unsigned(*faulty_seat).prepare(view.0, sequence, digest))
        });
        honest.map(|(_, known)| known.clone()).chain(faulty).collect()
    }

    /// All states that are one event away.
    fn next(&self, bounds: &SearchBounds) -> Vec<Self> {
        let mut worlds = Vec::new();
        for (index, (honest, before)) in self.honest.iter().enumerate() {
            let mut then = |honest: Honest| {
                let after = honest.fingerprint();
                if after != *before {
                    let mut world = self.clone();
                    world.honest[index] = (Rc::new(honest), after);
                    worlds.push(world);
                }
            };
            for batch in self.receivable(bounds, honest) {
                let mut honest = Honest::clone(honest);
                for known in batch {
                    honest.step(Input::Received(VerifiedFrame(known, scope())));
                }
                then(honest);
            }
            if honest.replica.view.0 < bounds.view_max {
                let mut honest = Honest::clone(honest);
                honest.time_out();
                then(honest);
            }
            if bounds.restarts {
                let mut honest = Honest::clone(honest);
                honest.restart(bounds);
                then(honest);
            }
        }
        worlds
    }
}

/// The result of a search.
#[derive(Debug)]
struct SearchResult {
    states: usize,
    /// True if the search has visited all states within its limits.
    exhausted: bool,
    /// All values that were committed in any state.
    committed: HashSet<Digest>,
    disagreement: bool,
}

/// Visits every reachable state once, depth first.
fn search(bounds: &SearchBounds) -> SearchResult {
    let first = ModelState::new(bounds);
    let mut seen = HashSet::from([first.fingerprint()]);
    let mut open = vec![first];
    let mut found = SearchResult { states: 0, exhausted: true, committed: HashSet::new(), disagreement: false };
    while let Some(world) = open.pop() {
        found.states += 1;
        for sequence in 1..=bounds.sequences {
            let committed = world.committed(bounds, sequence);
            found.disagreement |= committed.len() > 1;
            found.committed.extend(committed);
        }
        if found.disagreement || found.states >= bounds.states_max {
            found.exhausted = open.is_empty();
            break;
        }
        for next in world.next(bounds) {
            if seen.insert(next.fingerprint()) {
                open.push(next);
            }
        }
    }
    found
}

/// Searches, and checks that no two values and no unacceptable value are committed.
fn check(bounds: &SearchBounds) -> SearchResult {
    let found = search(bounds);
    assert!(!found.disagreement, "two values were committed for one sequence number");
    for sequence in 1..=bounds.sequences {
        let forged = value(sequence, UNACCEPTABLE).digest();
        assert!(!found.committed.contains(&forged), "a value was committed that no honest validator accepts");
    }
    found
}

const ONE_SEQUENCE: SearchBounds = SearchBounds {
    faulty_seats: &[0],
    sequences: 1,
    view_max: 1,
    lies: &[TRUTH, "rejected"],
    restarts: true,
    states_max: 1_000_000,
};

#[test]
fn a_faulty_primary_cannot_cause_disagreement() {
    let found = check(&ONE_SEQUENCE);
    assert!(found.exhausted, "{found:?}");
    // Both outcomes must be decided in some state. This shows that the search reaches decisions.
    for outcome in [TRUTH, "rejected"] {
        assert!(found.committed.contains(&value(1, outcome).digest()));
    }
}

#[test]
fn a_faulty_second_primary_cannot_cause_disagreement() {
    let bounds = SearchBounds { faulty_seats: &[1], lies: &["rejected", UNACCEPTABLE], ..ONE_SEQUENCE };
    let found = check(&bounds);
    assert!(found.exhausted, "{found:?}");
    assert!(found.committed.contains(&value(1, TRUTH).digest()));
}

/// A committee of four tolerates only one faulty seat. With two faulty seats, the search must find a disagreement,
/// which shows that it can find one.
#[test]
fn the_search_finds_the_disagreement_of_two_faulty_seats() {
    let bounds = SearchBounds { faulty_seats: &[0, 3], ..ONE_SEQUENCE };
    assert!(search(&bounds).disagreement);
}

/// The large search: up to two sequence numbers and three views, once for each seat as the faulty one.
#[test]
#[ignore = "takes long; see the module documentation"]
#[expect(clippy::print_stderr, reason = "a long search reports its progress")]
fn model_two_sequences_and_three_views() {
    for (sequences, view_max) in [(1, 2), (2, 1), (2, 2)] {
        for faulty_seats in [&[0_u8] as &[u8], &[1], &[2], &[3]] {
            let bounds = SearchBounds {
                faulty_seats,
                sequences,
                view_max,
                lies: &[TRUTH, "rejected", UNACCEPTABLE],
                restarts: true,
                // States with two sequence numbers are larger, and more of them wait to be visited.
                states_max: if sequences == 1 { 3_000_000 } else { 300_000 },
            };
            let found = check(&bounds);
            let SearchResult { states, exhausted, .. } = found;
            eprintln!(
                "faulty seat {faulty_seats:?}, {sequences} sequences, views to {view_max}: {states} states, \
                 exhausted: {exhausted}"
            );
        }
    }
}
