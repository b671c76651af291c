//! Random histories of a signer or a body, with changes of its people, erasures, restores and new seats.

use std::collections::BTreeSet;

use aegis_crypto::Digest;
use aegis_crypto::claims::AgentType;
use aegis_ledger::query::SignatureState;
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;

use crate::driver::{Model, check_model};
use crate::erasures::{after_days, all_orders};
use crate::replay::restore_in_place;
use crate::seats::SeatWorld as _;
use crate::signing_seats::*;

const NEED: usize = 2;

/// A step that names a proposal counts back from the newest one.
#[derive(Clone, Copy, Debug)]
enum SignerStep {
    /// Asks for a signature, and casts these votes.
    Ask(&'static str),
    /// Creates or changes the signer.
    Define,
    End,
    RequestSignature {
        back: usize,
        is_built_in: bool,
    },
    Erase(usize),
    /// One seat takes its next step.
    Contribute(u8),
    /// The seats finish all signatures.
    Work,
    WaitDays(u64),
    Restore,
    ReplaceSeat,
}

struct SignerHistory {
    cluster: Signing,
    definition: SignerDefinition,
    proposals: Vec<ProposalNo>,
    /// The requests that have enough votes to be signed.
    supported: BTreeSet<ProposalNo>,
    replaced_seats: u8,
}

impl Model for SignerHistory {
    /// Whether the signer is a body.
    type Start = bool;
    type Step = SignerStep;

    const HISTORIES_MAX: usize = 12;
    const UNCOUNTED: &[&str] = &["Define", "End", "Contribute", "Work", "WaitDays", "Restore", "ReplaceSeat"];

    fn histories() -> impl Strategy<Value = (bool, Vec<SignerStep>)> {
        let sides = proptest::sample::select(&["ff", "fff", "faf", "aaa", "f"][..]);
        let request = (0..3_usize, any::<bool>());
        let step = prop_oneof![
            6 => sides.prop_map(SignerStep::Ask),
            2 => Just(SignerStep::Define),
            1 => Just(SignerStep::End),
            2 => request.prop_map(|(back, is_built_in)| SignerStep::RequestSignature { back, is_built_in }),
            2 => (0..3_usize).prop_map(SignerStep::Erase),
            3 => (0..4_u8).prop_map(SignerStep::Contribute),
            2 => Just(SignerStep::Work),
            2 => (1..10_u64).prop_map(SignerStep::WaitDays),
            1 => Just(SignerStep::Restore),
            1 => Just(SignerStep::ReplaceSeat),
        ];
        (any::<bool>(), proptest::collection::vec(step, 6..14))
    }

    fn begin(is_body: bool) -> Self {
        let mut definition = definition(2, &[1, 2, 3], None);
        if is_body {
            definition.kind = SignerKind::Ballot(BallotSettings {
                parent: Digest::of("parent"),
                relay: id(REQUESTER),
                secret: false,
            });
        }
        let mut history = Self {
            cluster: Signing::in_world(World::recording(genesis_with(4))),
            definition,
            proposals: Vec::new(),
            supported: BTreeSet::new(),
            replaced_seats: 0,
        };
        history.step(&SignerStep::Define);
        history
    }

    fn world(&self) -> &World {
        &self.cluster.world
    }

    fn step(&mut self, step: &SignerStep) {
        let cluster = &mut self.cluster;
        let earlier = |back: usize| self.proposals[self.proposals.len().saturating_sub(back + 1)];
        match *step {
            SignerStep::Ask(_) | SignerStep::End if cluster.find_signer().is_none() => {}
            SignerStep::Ask(sides) => self.ask(sides),
            SignerStep::Define => self.change(&SignerSubject::DefineSigner(self.definition.clone())),
            SignerStep::End => self.change(&SignerSubject::EndSigner {}),
            SignerStep::RequestSignature { back, is_built_in } => {
                let signer = if is_built_in { "decisions" } else { "prod" };
                let outcome = cluster.request(earlier(back), signer);
                assert!(outcome.is_ok() || !is_built_in, "{outcome:?}");
            }
            SignerStep::Erase(back) => {
                let (proposal, ground) = (earlier(back), None);
                let erase = acts::EraseProposal { proposal, ground };
                // A second order for the same proposal is refused.
                drop(cluster.world.act(Principal::Administrator, erase.into()));
            }
            SignerStep::Contribute(seat) => {
                if let Some(step) = cluster.step(seat) {
                    cluster.send(seat, step).unwrap();
                }
            }
            SignerStep::Work => {
                cluster.work();
                assert_eq!(cluster.world.tables.rows(Table::Signings), 0);
            }
            SignerStep::WaitDays(days) => after_days(&mut cluster.world, days),
            SignerStep::Restore => restore_in_place(&mut cluster.world),
            SignerStep::ReplaceSeat => {
                cluster.work();
                let (seat, world) = (self.replaced_seats, &mut cluster.world);
                let change = world.decide_on_seat_key(&format!("v{}", seat % 4), seat + 4);
                world.recount_and_certify(change);
                self.replaced_seats += 1;
            }
        }
        self.assert_invariants();
    }

    fn finish(&mut self) {
        self.step(&SignerStep::Work);
    }
}

impl SignerHistory {
    fn change(&mut self, subject: &SignerSubject) {
        let no = self.cluster.submit(Principal::Administrator, subject);
        let no = no.unwrap();
        self.cluster.decide(no, "ff");
        self.proposals.push(no);
    }

    fn ask(&mut self, sides: &str) {
        let is_body = matches!(self.definition.kind, SignerKind::Ballot(_));
        let (cluster, mut votes) = (&mut self.cluster, sides.matches('f').count());
        let no = match (is_body, self.proposals.len() % 4) {
            (false, _) => cluster.submit(agent(REQUESTER), &payment()),
            (true, 0) => cluster.submit(agent(REQUESTER), &registration()),
            (true, _) => {
                votes = sides.len();
                let document = body_vote(cluster, &self.definition).to_string();
                cluster.world.propose_document(agent(REQUESTER), &document)
            }
        };
        let no = no.unwrap();
        cluster.vote_and_certify(no, sides);
        if !is_body {
            assert_eq!(cluster.execute(no).is_ok(), votes >= NEED);
        }
        let has_begun = cluster.state(SignatureId::of(no)) != SignatureState::NotStarted;
        assert_eq!(has_begun, votes >= NEED);
        self.supported.extend(has_begun.then_some(no));
        self.proposals.push(no);
    }

    fn assert_invariants(&self) {
        let (cluster, tables) = (&self.cluster, &self.cluster.world.tables);
        for no in self.proposals.iter().filter(|no| !self.supported.contains(no)) {
            assert_eq!(cluster.state(SignatureId::of(*no)), SignatureState::NotStarted);
        }
        if let Some(signer) = cluster.find_signer() {
            for no in [signer.created_by, signer.defined_by] {
                assert!(query::signer_definition(tables, no).unwrap().is_some());
            }
        }
        for (_, order) in all_orders(&cluster.world) {
            if let (ErasureSubject::Proposal(no), false) = (&order.subject, order.is_open()) {
                assert_ne!(cluster.world.view(*no).record.title, "T");
            }
        }
    }
}

fn registration() -> SignerSubject {
    let registration = BodyRegistration { agent_id: id(9), r#type: AgentType::System, weight: 1 };
    SignerSubject::Sign(SignatureRequest::Ballot(BallotRequest::Registration(registration)))
}

#[test]
fn signers_and_bodies_sign_only_what_their_people_support_in_every_replay() {
    check_model::<SignerHistory>();
}
