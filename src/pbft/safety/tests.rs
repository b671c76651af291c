use std::collections::BTreeMap;

use proptest::prelude::*;

use super::*;
use crate::testing::{Seat, committee, head, prepared, scope, stable, value};

/// The safety module of a seat in a committee of four, which has signed nothing yet.
fn safety(me: u8) -> Safety {
    restored(me, &SafetyRecords::default()).unwrap()
}

/// The records on a disk.
#[derive(Clone, Default)]
struct SafetyRecords(BTreeMap<Vec<u8>, Vec<u8>>);

impl SafetyRecords {
    fn write(&mut self, changes: Vec<SafetyWrite>) {
        for SafetyWrite { key, value } in changes {
            match value {
                Some(value) => self.0.insert(key, value),
                None => self.0.remove(&key),
            };
        }
    }

    fn records(&self) -> Vec<(Vec<u8>, Vec<u8>)> {
        self.0.clone().into_iter().collect()
    }
}

fn restored(me: u8, disk: &SafetyRecords) -> Result<Safety, SafetyRestoreError> {
    Safety::restore(SeatNo(me), scope(), committee(4), &disk.records()).map(|(safety, _)| safety)
}

fn opened(me: u8) -> (Safety, SafetyRecords) {
    let mut disk = SafetyRecords::default();
    let (safety, changes) = Safety::restore(SeatNo(me), scope(), committee(4), &disk.records()).unwrap();
    disk.write(changes);
    (safety, disk)
}

fn pre_prepare(view: u64, sequence: u64, outcome: &str) -> Draft {
    Draft::PrePrepare { view: View(view), sequence: Sequence(sequence), value: value(sequence, outcome) }
}

fn prepare(view: u64, sequence: u64, outcome: &str) -> Draft {
    Draft::Prepare { view: View(view), sequence: Sequence(sequence), digest: value(sequence, outcome).digest() }
}

fn proof(view: u64, sequence: u64, outcome: &str) -> Arc<PreparedProof> {
    let value = value(sequence, outcome);
    prepared(&committee(4), Seat::unsigned, view, sequence, &value)
}

fn commit(view: u64, sequence: u64, outcome: &str) -> Draft {
    let proof = proof(view, sequence, outcome);
    Draft::Commit { proof }
}

fn view_change(view: u64, prepared: Vec<Arc<PreparedProof>>) -> Draft {
    Draft::ViewChange { view: View(view), stable: None, prepared }
}

/// A new view that starts with values for some sequence numbers.
fn new_view_message(view: u64, values: &[(u64, &str)]) -> Arc<NewView> {
    let primary = Seat::unsigned(u8::try_from(view % 4).unwrap());
    let proposals = values
        .iter()
        .map(|(sequence, outcome)| primary.pre_prepare(view, *sequence, &value(*sequence, outcome)))
        .collect();
    primary.new_view(view, vec![], proposals)
}

fn enter(view: u64, values: &[(u64, &str)]) -> Draft {
    let new_view = new_view_message(view, values);
    Draft::Enter { new_view }
}

fn new_view(view: u64, outcome: &str) -> Draft {
    Draft::NewView { view: View(view), view_changes: vec![], proposals: vec![(Sequence(1), value(1, outcome))] }
}

fn checkpoint(sequence: u64, tree: &str) -> Draft {
    let head = head(sequence, tree);
    Draft::Checkpoint { head }
}

fn stable_checkpoint(sequence: u64) -> Draft {
    let stable = stable(&committee(4), Seat::unsigned, head(sequence, "tree"));
    Draft::Stable { stable }
}

fn name(sequence: u64, outcome: &str) -> Digest {
    value(sequence, outcome).digest()
}

/// Checks that a draft is signed. The draft must need a write the first time, and none when it is repeated.
fn signed(safety: &mut Safety, draft: &Draft) {
    assert_ne!(safety.review(draft).unwrap(), vec![], "{draft:?}");
    assert_eq!(safety.review(draft), Ok(vec![]), "{draft:?} again");
}

#[test]
fn a_seat_signs_one_value_for_each_view_sequence_and_phase() {
    let mut backup = safety(1);
    signed(&mut backup, &prepare(0, 1, "approved"));
    let contradiction = |phase, said, asked| UnsafeDraft::Contradiction {
        phase,
        view: View(0),
        sequence: Sequence(1),
        signed: name(1, said),
        requested: name(1, asked),
    };
    assert_eq!(backup.review(&prepare(0, 1, "rejected")), Err(contradiction(Phase::Prepare, "approved", "rejected")));
    let mut primary = safety(0);
    signed(&mut primary, &pre_prepare(0, 1, "approved"));
    assert_eq!(
        primary.review(&pre_prepare(0, 1, "rejected")),
        Err(contradiction(Phase::PrePrepare, "approved", "rejected"))
    );
    signed(&mut primary, &commit(0, 1, "approved"));
}

#[test]
fn a_commit_must_match_the_signed_proposal_and_prepare() {
    for (me, said, phase) in
        [(1, prepare(0, 1, "approved"), Phase::Prepare), (0, pre_prepare(0, 1, "approved"), Phase::PrePrepare)]
    {
        let mut safety = safety(me);
        signed(&mut safety, &said);
        assert_eq!(
            safety.review(&commit(0, 1, "rejected")),
            Err(UnsafeDraft::Contradiction {
                phase,
                view: View(0),
                sequence: Sequence(1),
                signed: name(1, "approved"),
                requested: name(1, "rejected"),
            })
        );
    }
    let mut safety = safety(1);
    signed(&mut safety, &commit(0, 1, "approved"));
    assert!(matches!(
        safety.review(&commit(0, 1, "rejected")),
        Err(UnsafeDraft::Contradiction { phase: Phase::Commit, .. })
    ));
}

#[test]
fn a_seat_signs_only_in_the_view_that_it_has_entered() {
    let mut safety = safety(1);
    assert_eq!(
        safety.review(&prepare(2, 1, "approved")),
        Err(UnsafeDraft::NotEntered { requested: View(2), entered: View(0) })
    );
    signed(&mut safety, &view_change(2, vec![]));
    let past = |asked| Err(UnsafeDraft::PastView { requested: View(asked), promised: View(2) });
    assert_eq!(safety.review(&prepare(0, 1, "approved")), past(0));
    assert_eq!(safety.review(&commit(1, 1, "approved")), past(1));
    assert_eq!(safety.review(&view_change(1, vec![])), past(1));
    assert_eq!(safety.review(&enter(1, &[])), past(1));
    assert_eq!(safety.review(&new_view(1, "approved")), past(1));
    assert_eq!(
        safety.review(&prepare(2, 1, "approved")),
        Err(UnsafeDraft::NotEntered { requested: View(2), entered: View(0) })
    );
    assert_ne!(safety.review(&enter(2, &[])), Ok(vec![]));
    signed(&mut safety, &prepare(2, 1, "approved"));
    // A view can be entered only once, and cannot be requested after that.
    let past = Err(UnsafeDraft::PastView { requested: View(2), promised: View(3) });
    assert_eq!(safety.review(&enter(2, &[])), past);
    assert_eq!(
        safety.review(&view_change(2, vec![])),
        Err(UnsafeDraft::PastView { requested: View(2), promised: View(2) })
    );
}

#[test]
fn only_the_primary_proposes_and_only_backups_prepare() {
    let role = |me, what, view, primary| {
        Err(UnsafeDraft::Role { me: SeatNo(me), what, view: View(view), primary: SeatNo(primary) })
    };
    assert_eq!(safety(1).review(&pre_prepare(0, 1, "approved")), role(1, "proposal", 0, 0));
    assert_eq!(safety(0).review(&prepare(0, 1, "approved")), role(0, "prepare", 0, 0));
    assert_eq!(safety(2).review(&new_view(1, "approved")), role(2, "new view", 1, 1));
}

#[test]
fn votes_must_match_the_proposals_of_the_new_view() {
    let (mut safety, mut disk) = opened(1);
    disk.write(safety.review(&enter(2, &[(3, "approved")])).unwrap());
    let other = Err(UnsafeDraft::NotInNewView {
        view: View(2),
        sequence: Sequence(3),
        expected: name(3, "approved"),
        requested: name(3, "rejected"),
    });
    for mut safety in [safety, restored(1, &disk).unwrap()] {
        assert_eq!(safety.review(&prepare(2, 3, "rejected")), other);
        assert_eq!(safety.review(&commit(2, 3, "rejected")), other);
        signed(&mut safety, &prepare(2, 3, "approved"));
        signed(&mut safety, &prepare(2, 4, "rejected"));
    }
}

#[test]
fn a_view_change_contains_all_prepared_values() {
    let mut safety = safety(1);
    signed(&mut safety, &commit(0, 1, "approved"));
    signed(&mut safety, &commit(0, 2, "approved"));
    let omitted = |sequence| Err(UnsafeDraft::ProofOmitted(Sequence(sequence)));
    assert_eq!(safety.review(&view_change(1, vec![])), omitted(1));
    let first = proof(0, 1, "approved");
    assert_eq!(safety.review(&view_change(1, vec![first.clone()])), omitted(2));
    let other = proof(0, 2, "rejected");
    assert_eq!(safety.review(&view_change(1, vec![first.clone(), other])), omitted(2));
    // A checkpoint that is not stable for this seat is no reason to omit the proof.
    let unknown = Draft::ViewChange {
        view: View(1),
        stable: Some(stable(&committee(4), Seat::unsigned, head(9, "tree"))),
        prepared: vec![],
    };
    assert_eq!(safety.review(&unknown), omitted(1));
    let second = proof(0, 2, "approved");
    signed(&mut safety, &view_change(1, vec![first, second]));
}

/// A proof from a later view replaces the proof of an earlier commit.
#[test]
fn a_view_change_may_contain_a_proof_from_a_later_view() {
    let mut safety = safety(1);
    signed(&mut safety, &commit(0, 1, "approved"));
    assert_ne!(safety.review(&enter(2, &[])), Ok(vec![]));
    signed(&mut safety, &view_change(3, vec![proof(2, 1, "rejected")]));
}

#[test]
fn a_seat_signs_one_view_change_and_one_new_view_per_view() {
    let mut safety = safety(1);
    signed(&mut safety, &view_change(1, vec![]));
    let twice = |what| Err(UnsafeDraft::Twice { what, view: View(1) });
    let more = view_change(1, vec![proof(0, 1, "approved")]);
    assert_eq!(safety.review(&more), twice("view change"));
    signed(&mut safety, &new_view(1, "approved"));
    assert_eq!(safety.review(&new_view(1, "rejected")), twice("new view"));
}

#[test]
fn a_seat_signs_one_head_for_each_checkpoint() {
    let mut safety = safety(1);
    signed(&mut safety, &checkpoint(32, "tree"));
    assert_eq!(safety.review(&checkpoint(32, "another tree")), Err(UnsafeDraft::OtherHead(Sequence(32))));
}

#[test]
fn a_seat_signs_nothing_at_or_below_the_stable_checkpoint() {
    let (mut safety, mut disk) = opened(1);
    for draft in [
        prepare(0, 1, "approved"),
        commit(0, 1, "approved"),
        prepare(0, 2, "approved"),
        commit(0, 2, "approved"),
        checkpoint(1, "tree"),
    ] {
        disk.write(safety.review(&draft).unwrap());
    }
    let before = disk.0.len();
    disk.write(safety.review(&stable_checkpoint(1)).unwrap());
    // The proof, the two votes and the head are deleted, and the checkpoint is added.
    assert_eq!(disk.0.len(), before - 4 + 1);
    let gone = Err(UnsafeDraft::BelowCheckpoint { requested: Sequence(1), stable: Sequence(1) });
    for mut safety in [safety, restored(1, &disk).unwrap()] {
        assert_eq!(safety.review(&prepare(0, 1, "rejected")), gone);
        assert_eq!(safety.review(&commit(0, 1, "approved")), gone);
        assert_eq!(safety.review(&checkpoint(1, "tree")), gone);
        assert_eq!(safety.review(&stable_checkpoint(1)), Ok(vec![]));
        signed(&mut safety, &view_change(1, vec![proof(0, 2, "approved")]));
    }
}

/// A view change is repeated exactly as it was signed, even if a checkpoint has become stable since
/// and the records that it covers are deleted.
#[test]
fn a_restarted_seat_repeats_the_same_view_change() {
    let (mut safety, mut disk) = opened(1);
    let asked = view_change(1, vec![proof(0, 1, "approved")]);
    for draft in [commit(0, 1, "approved"), asked.clone(), stable_checkpoint(1)] {
        disk.write(safety.review(&draft).unwrap());
    }
    let mut safety = restored(1, &disk).unwrap();
    assert_eq!(safety.prepared().count(), 0);
    assert_eq!(safety.signed_view_change(), Some(asked.clone()));
    assert_eq!(safety.review(&asked), Ok(vec![]));
    disk.write(safety.review(&enter(1, &[])).unwrap());
    assert_eq!(restored(1, &disk).unwrap().signed_view_change(), None);
}

#[test]
fn records_of_an_older_epoch_are_deleted_and_newer_ones_rejected() {
    let (mut safety, mut disk) = opened(1);
    for draft in [prepare(0, 1, "approved"), view_change(1, vec![])] {
        disk.write(safety.review(&draft).unwrap());
    }
    let keys = committee(4).keys().to_vec();
    let next = Scope { epoch: 1, ..scope() };
    let following = Arc::new(Committee::new(1, keys).unwrap());
    let (mut safety, changes) = Safety::restore(SeatNo(1), next, following, &disk.records()).unwrap();
    assert_eq!(safety.promised(), View(0));
    disk.write(changes);
    assert_eq!(disk.0.len(), 1, "other records than the scope are left");
    disk.write(safety.review(&prepare(0, 1, "rejected")).unwrap());

    assert!(matches!(restored(1, &disk), Err(SafetyRestoreError::Epoch { found: 1, requested: 0 })));
}

#[test]
fn records_of_another_incarnation_are_deleted() {
    let (mut safety, mut disk) = opened(1);
    disk.write(safety.review(&prepare(0, 1, "approved")).unwrap());
    let incarnation = Scope { incarnation: 99, ..scope() };
    let (mut safety, changes) = Safety::restore(SeatNo(1), incarnation, committee(4), &disk.records()).unwrap();
    disk.write(changes);
    assert_eq!(disk.0.len(), 1);
    signed(&mut safety, &prepare(0, 1, "rejected"));
}

#[test]
fn invalid_records_are_rejected() {
    let (mut safety, mut disk) = opened(1);
    disk.write(safety.review(&prepare(0, 1, "approved")).unwrap());
    let mut unscoped = disk.clone();
    unscoped.0.remove(&vec![0]);
    assert!(matches!(restored(1, &unscoped), Err(SafetyRestoreError::NoScope { found: 1 })));
    let mut misplaced = disk.clone();
    let vote = disk.0.last_key_value().unwrap().1.clone();
    misplaced.0.insert(vec![9], vote.clone());
    assert!(matches!(restored(1, &misplaced), Err(SafetyRestoreError::Key)));
    let mut broken = disk.clone();
    broken.0.insert(vec![9], vote[..vote.len() - 1].to_vec());
    assert!(matches!(restored(1, &broken), Err(SafetyRestoreError::Record(_))));
}

/// The records are on the disks of existing nodes, so their bytes must not change.
#[test]
fn the_encoding_of_records_is_stable() {
    let proof = proof(0, 1, "approved");
    let stable = stable(&committee(4), Seat::unsigned, head(32, "tree"));
    let (view, sequence, digest) = (View(0), Sequence(1), name(1, "approved"));
    let records = [
        SafetyRecord::Scope(scope()),
        SafetyRecord::Promised { view, view_change: None },
        SafetyRecord::Promised {
            view,
            view_change: Some(SignedViewChange { stable: Some(stable.clone()), prepared: vec![proof.clone()] }),
        },
        SafetyRecord::Entered(new_view_message(1, &[(1, "approved")])),
        SafetyRecord::SignedNewView { view, digest },
        SafetyRecord::Stable(stable),
        SafetyRecord::Prepared(proof),
        SafetyRecord::Vote(PhaseVote {
            view,
            sequence,
            phase: Phase::PrePrepare,
            digest,
            proposed: Some(value(1, "approved")),
        }),
        SafetyRecord::Vote(PhaseVote { view, sequence, phase: Phase::Commit, digest, proposed: None }),
        SafetyRecord::Head { sequence, digest },
    ];
    let pins: Vec<String> = records
        .iter()
        .map(|record| {
            let SafetyWrite { key, value } = record.put();
            let value = value.unwrap();
            let hash: String = Digest::of(&value).to_string().chars().take(12).collect();
            let key: String = key.iter().map(|byte| format!("{byte:02x}")).collect();
            format!("{key} {} {hash}", value.len())
        })
        .collect();
    assert_eq!(pins, PINNED_RECORDS);
}

/// Key, length and hash of each record.
const PINNED_RECORDS: [&str; 10] = [
    "00 36 140ee172f662",
    "01 4 bf5e8ffa51a9",
    "01 605 a65270c30d78",
    "02 271 44dc3724d794",
    "03 35 9b96d9bae3e9",
    "04 267 67f26c05eaf0",
    "050000000000000001 336 496f32056e08",
    "060000000000000001000000000000000000 172 cd5212287dd5",
    "060000000000000001000000000000000002 38 84ce0852e77d",
    "070000000000000001 35 5528d343fb57",
];

#[test]
fn the_restored_state_equals_the_original() {
    let (mut safety, mut disk) = opened(1);
    let drafts = [
        prepare(0, 1, "approved"),
        commit(0, 1, "approved"),
        checkpoint(32, "tree"),
        view_change(1, vec![proof(0, 1, "approved")]),
        new_view(1, "approved"),
        enter(1, &[(1, "approved")]),
        pre_prepare(1, 2, "approved"),
        stable_checkpoint(1),
    ];
    for draft in &drafts {
        disk.write(safety.review(draft).unwrap());
        let restored = restored(1, &disk).unwrap();
        assert_eq!(format!("{restored:?}"), format!("{safety:?}"));
    }
}

/// A simple implementation of the safety rules, which searches all drafts that were signed so far.
struct SafetyModel<'a> {
    me: u8,
    signed: &'a [Draft],
}

impl SafetyModel<'_> {
    fn entered(&self) -> (u64, Option<&Arc<NewView>>) {
        let entered = self.signed.iter().rev().find_map(|draft| match draft {
            Draft::Enter { new_view } => Some(new_view),
            _ => None,
        });
        (entered.map_or(0, |new_view| new_view.view.0), entered)
    }

    fn promised(&self) -> u64 {
        let views = self.signed.iter().map(|draft| match draft {
            Draft::ViewChange { view, .. } => view.0,
            Draft::Enter { new_view } => new_view.view.0,
            _ => 0,
        });
        views.max().unwrap_or(0)
    }

    fn stable(&self) -> u64 {
        let stable = self.signed.iter().map(|draft| match draft {
            Draft::Stable { stable } => stable.head().sequence.0,
            _ => 0,
        });
        stable.max().unwrap_or(0)
    }

    fn votes(&self) -> impl Iterator<Item = (u64, u64, Phase, Digest)> {
        self.signed.iter().filter_map(vote_of)
    }

    /// The newest proof for each sequence number with a commit.
    fn prepared(&self) -> BTreeMap<u64, (u64, Digest)> {
        let mut newest = BTreeMap::new();
        for (view, sequence, phase, digest) in self.votes() {
            if phase == Phase::Commit && sequence > self.stable() {
                let kept = newest.entry(sequence).or_insert((view, digest));
                *kept = (*kept).max((view, digest));
            }
        }
        newest
    }

    fn vote_is_safe(&self, (view, sequence, phase, digest): (u64, u64, Phase, Digest)) -> bool {
        let (entered, new_view_message) = self.entered();
        let leads = view % 4 == u64::from(self.me);
        let new_view_value = new_view_message.and_then(|new_view_message| {
            let proposals = new_view_message.proposals.iter();
            proposals.filter(|proposal| proposal.sequence.0 == sequence).map(|proposal| proposal.value.digest()).next()
        });
        let contradicted = self.votes().any(|(v, s, said, named)| {
            (v, s) == (view, sequence) && named != digest && (said == phase || phase == Phase::Commit)
        });
        sequence > self.stable()
            && view == entered
            && view == self.promised()
            && (phase == Phase::Commit || leads == (phase == Phase::PrePrepare))
            && new_view_value.is_none_or(|new_view_message| new_view_message == digest)
            && !contradicted
    }

    fn is_safe(&self, draft: &Draft) -> bool {
        if let Some(vote) = vote_of(draft) {
            return self.vote_is_safe(vote);
        }
        match draft {
            Draft::Checkpoint { head } => {
                head.sequence.0 > self.stable()
                    && !self.signed.iter().any(|said| {
                        matches!(said, Draft::Checkpoint { head: said }
                            if said.sequence == head.sequence && said != head)
                    })
            }
            Draft::ViewChange { view, prepared, .. } => {
                let complete = self.prepared().iter().all(|(sequence, (view, digest))| {
                    prepared.iter().any(|proof| {
                        proof.sequence().0 == *sequence && (proof.view().0, proof.value().digest()) == (*view, *digest)
                    })
                });
                let said = self.signed.contains(draft);
                let waiting = self.entered().0 < self.promised();
                complete && (view.0 > self.promised() || (said && waiting && view.0 == self.promised()))
            }
            Draft::NewView { view, .. } => {
                let later =
                    self.signed.iter().any(|said| matches!(said, Draft::NewView { view: said, .. } if said >= view));
                view.0 % 4 == u64::from(self.me) && view.0 == self.promised() && (!later || self.signed.contains(draft))
            }
            Draft::Enter { new_view } => new_view.view.0 >= self.promised() && new_view.view.0 > self.entered().0,
            Draft::Stable { .. } => true,
            other => panic!("{other:?} is a vote"),
        }
    }
}

fn vote_of(draft: &Draft) -> Option<(u64, u64, Phase, Digest)> {
    match draft {
        Draft::PrePrepare { view, sequence, value } => Some((view.0, sequence.0, Phase::PrePrepare, value.digest())),
        Draft::Prepare { view, sequence, digest } => Some((view.0, sequence.0, Phase::Prepare, *digest)),
        Draft::Commit { proof } => {
            let digest = proof.value().digest();
            Some((proof.view().0, proof.sequence().0, Phase::Commit, digest))
        }
        _ => None,
    }
}

/// A draft that a faulty replica might request. Its view changes contain the proofs of all commits, or omit one of the
/// proofs.
#[derive(Clone, Debug)]
enum RandomDraft {
    PrePrepare(u64, u64, bool),
    Prepare(u64, u64, bool),
    Commit(u64, u64, bool),
    Checkpoint(u64, bool),
    ViewChange(u64, Option<u64>),
    NewView(u64, bool),
    Enter(u64, Option<(u64, bool)>),
    Stable(u64),
    Again(prop::sample::Index),
}

fn random_draft() -> impl Strategy<Value = RandomDraft> {
    let (view, sequence) = (0..4_u64, 1..4_u64);
    let vote = (view.clone(), sequence.clone(), any::<bool>());
    prop_oneof![
        3 => vote.clone().prop_map(|(view, sequence, which)| RandomDraft::PrePrepare(view, sequence, which)),
        3 => vote.clone().prop_map(|(view, sequence, which)| RandomDraft::Prepare(view, sequence, which)),
        4 => vote.clone().prop_map(|(view, sequence, which)| RandomDraft::Commit(view, sequence, which)),
        2 => (sequence.clone(), any::<bool>()).prop_map(|(sequence, which)| RandomDraft::Checkpoint(sequence, which)),
        2 => (view.clone(), prop::option::of(sequence.clone())).prop_map(|(view, left)| RandomDraft::ViewChange(view, left)),
        1 => (view.clone(), any::<bool>()).prop_map(|(view, which)| RandomDraft::NewView(view, which)),
        2 => (view, prop::option::of((sequence.clone(), any::<bool>()))).prop_map(|(view, new_view_message)| RandomDraft::Enter(view, new_view_message)),
        1 => sequence.prop_map(RandomDraft::Stable),
        2 => any::<prop::sample::Index>().prop_map(RandomDraft::Again),
    ]
}

fn outcome(which: bool) -> &'static str {
    if which { "approved" } else { "rejected" }
}

fn drafted(random_draft: RandomDraft, model: &SafetyModel<'_>) -> Draft {
    match random_draft {
        RandomDraft::PrePrepare(view, sequence, which) => pre_prepare(view, sequence, outcome(which)),
        RandomDraft::Prepare(view, sequence, which) => prepare(view, sequence, outcome(which)),
        RandomDraft::Commit(view, sequence, which) => commit(view, sequence, outcome(which)),
        RandomDraft::Checkpoint(sequence, which) => checkpoint(sequence, outcome(which)),
        RandomDraft::ViewChange(view, omitted) => {
            let kept = model.prepared().into_iter();
            let included = kept.filter(|(sequence, _)| Some(*sequence) != omitted);
            let prepared = included
                .map(|(sequence, (view, digest))| {
                    let which = digest == name(sequence, "approved");
                    proof(view, sequence, outcome(which))
                })
                .collect();
            view_change(view, prepared)
        }
        RandomDraft::NewView(view, which) => new_view(view, outcome(which)),
        RandomDraft::Enter(view, new_view_message) => {
            let values: Vec<_> =
                new_view_message.map(|(sequence, which)| (sequence, outcome(which))).into_iter().collect();
            enter(view, &values)
        }
        RandomDraft::Stable(sequence) => stable_checkpoint(sequence),
        RandomDraft::Again(which) => match model.signed {
            [] => stable_checkpoint(1),
            signed => which.get(signed).clone(),
        },
    }
}

proptest! {
    /// A random draft must be signed exactly if the rules allow it after all drafts that were signed before. A restart
    /// at any point must not change a result, and a refused draft must not change the state.
    #[test]
    fn the_safety_module_agrees_with_the_model(
        me in 0..4_u8,
        random_drafts in prop::collection::vec((random_draft(), any::<bool>()), 1..60),
    ) {
        let (mut safety, mut disk) = opened(me);
        let mut signed = Vec::new();
        for (random_draft, restarts) in random_drafts {
            if restarts {
                safety = restored(me, &disk).unwrap();
            }
            let model = SafetyModel { me, signed: &signed };
            let draft = drafted(random_draft, &model);
            let before = format!("{safety:?}");
            let verdict = safety.review(&draft);
            prop_assert_eq!(verdict.is_ok(), model.is_safe(&draft), "{:?}: {:?}", draft, verdict);
            match verdict {
                Ok(changes) => {
                    disk.write(changes);
                    let restored = restored(me, &disk).unwrap();
                    prop_assert_eq!(format!("{restored:?}"), format!("{safety:?}"));
                    signed.push(draft);
                }
                Err(_) => prop_assert_eq!(before, format!("{safety:?}")),
            }
        }
    }
}
