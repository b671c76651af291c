//! A cluster with signers, and the seats as they make threshold signatures.

use std::collections::BTreeMap;

use aegis_crypto::secret::{SigningNonces, SigningSession};
use aegis_crypto::{Digest, PublicKey, canonicalize};
use aegis_ledger::query::{DecisionVerifier, SignatureState, SigningAction, SigningTask};
use aegis_ledger::*;
use aegis_testkit::*;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::{Value, json};

use crate::approval_rules::name;
use crate::seats::{SEAT_KEYS, Seats, seat_key};

/// The agent that asks for signatures. It is none of the signer's people.
pub const REQUESTER: u32 = 5;

pub struct Signing {
    pub world: World,
    pub seats: Seats,
    pub nonces: BTreeMap<(u8, SignatureId), SigningNonces>,
}

/// Returns the definition of a signer of the kind `jwt`.
pub fn definition(need: u32, people: &[u32], category: Option<Category>) -> SignerDefinition {
    let (audience, longest_s) = (Some("deploy".to_owned()), 3_600);
    SignerDefinition {
        kind: SignerKind::Jwt(JwtSettings { audience, longest_s }),
        people: people.iter().copied().map(id).collect(),
        need,
        category,
        group: Some(name("members")),
        signed_requests: false,
    }
}

pub fn payment() -> SignerSubject {
    let request = r#"{"sign":{"jwt":{"action":{"pay":100},"lifetime_s":600}}}"#;
    serde_json::from_str(request).unwrap()
}

pub fn document_of(proposal: &SignerProposal<'_>) -> Value {
    let fields = serde_json::to_string(&proposal.fields().unwrap()).unwrap();
    let mut document: Value = serde_json::from_str(&fields).unwrap();
    (document["title"], document["description"]) = (json!("T"), json!("D"));
    document
}

/// Returns the document with which a relay asks its body about a new proposal of the parent.
pub fn body_vote(cluster: &Signing, definition: &SignerDefinition) -> Value {
    let world = &cluster.world;
    let parent = json!({"title": "T", "description": scene::MARK, "type": "decision", "content": {}});
    let parent = canonicalize(&parent.to_string(), 16).unwrap();
    let vote = BodyVote {
        voter: id(9),
        cluster: Digest::of("parent"),
        proposal: ProposalNo(world.index),
        round: 1,
        document_sha256: Digest::of(&parent),
        terms: Terms {
            policy: "{}".to_owned(),
            method: "simple_majority".to_owned(),
            threshold: "1/2".to_owned(),
            power: "equal".to_owned(),
            max_rounds: 1,
            critical: false,
            options: Vec::new(),
            budget: 0,
            electorate_root: Digest::ZERO,
            deadline_ms: world.now + 1_000_000,
            joint_key: None,
            proves_abstentions: false,
        },
    };
    let copied = vote.copy(&parent, LedgerTime(world.now)).unwrap();
    let mut document = json!(copied.document);
    let signer = json!({"name": "prod", "definition": cluster.signer().defined_by.to_string()});
    document["metadata"] = json!({"aegis": {"signer": signer}});
    (document["type"], document["open"]) = (json!("decision"), json!(true));
    (document["electorate"], document["content"]) = (json!(definition.people), json!(copied.content));
    document["content"]["sign"] = json!({"ballot": {"vote": vote}});
    document
}

/// Verifies a token, and returns its claims.
pub fn claims_of(token: &str, key: &PublicKey) -> Value {
    let (input, signature) = token.rsplit_once('.').unwrap();
    let signature = URL_SAFE_NO_PAD.decode(signature).unwrap();
    key.verify(input.as_bytes(), &signature.try_into().unwrap()).unwrap();
    let (_, claims) = input.split_once('.').unwrap();
    serde_json::from_slice(&URL_SAFE_NO_PAD.decode(claims).unwrap()).unwrap()
}

impl Signing {
    /// Creates a cluster with four seats and five agents that allows signers.
    pub fn new() -> Self {
        Self::in_world(World::with_committee(4))
    }

    /// Adds five agents to an empty cluster, and allows signers.
    pub fn in_world(world: World) -> Self {
        let mut world = world.and_agents(5).raised_to(Level::Six);
        let allow = acts::AllowSigners {}.into();
        world.act(Principal::Administrator, allow).unwrap();
        Self { world, seats: Seats::default(), nonces: BTreeMap::new() }
    }

    /// Creates a cluster with the signer `prod`, and with the signing key.
    pub fn with_signer(definition: SignerDefinition) -> Self {
        Self::with_signer_at(Level::Six, definition)
    }

    /// Like [`Self::with_signer`], at this level or a higher one.
    pub fn with_signer_at(level: Level, definition: SignerDefinition) -> Self {
        let mut cluster = Self::in_world(World::with_committee(4).raised_to(level));
        let subject = SignerSubject::DefineSigner(definition);
        let no = cluster.submit(Principal::Administrator, &subject).unwrap();
        cluster.seats.work(&mut cluster.world);
        cluster.decide(no, "fff");
        assert_eq!(cluster.signer().created_by, no);
        cluster
    }

    pub fn again(&self) -> Self {
        Self { world: self.world.again(), seats: self.seats.clone(), nonces: BTreeMap::new() }
    }

    pub fn find_signer(&self) -> Option<SignerRecord> {
        query::signer(&self.world.tables, None, &name("prod")).unwrap()
    }

    pub fn signer(&self) -> SignerRecord {
        self.find_signer().unwrap()
    }

    pub fn key_of(&self, signer: &Digest) -> PublicKey {
        let key = query::signing_key(&self.world.tables).unwrap().unwrap();
        key.record.key().signing_key(signer)
    }

    pub fn key(&self) -> PublicKey {
        self.key_of(&self.signer().id)
    }

    /// Returns the document that an honest client builds.
    pub fn document(&self, author: &Principal, subject: &SignerSubject) -> Value {
        let tables = &self.world.tables;
        let defined_by = self.find_signer().map(|signer| signer.defined_by);
        let definition = match (defined_by, subject) {
            (Some(no), _) => query::signer_definition(tables, no).unwrap().unwrap(),
            (None, SignerSubject::DefineSigner(first)) => first.clone(),
            (None, _) => panic!("there is no signer"),
        };
        let proposal = SignerProposal {
            signer: NamedSigner { name: name("prod"), definition: defined_by },
            definition: &definition,
            voters: &query::signer_voters(tables, &definition).unwrap(),
            requester: author,
            run_sha256: Digest::of("run"),
            subject,
        };
        document_of(&proposal)
    }

    pub fn submit(&mut self, author: Principal, subject: &SignerSubject) -> Result<ProposalNo, Refusal> {
        let document = self.document(&author, subject).to_string();
        self.world.propose_document(author, &document)
    }

    /// Casts the ballots of `sides` while the vote is open, and certifies the result.
    pub fn vote_and_certify(&mut self, no: ProposalNo, sides: &str) {
        let world = &mut self.world;
        for (before, side) in sides.chars().enumerate() {
            if world.status(no) == Status::Voting {
                world.sides(no, &format!("{}{side}", ".".repeat(before)));
            }
        }
        if world.status(no) == Status::Voting {
            world.end_round(no);
        }
        world.recount_and_certify(no);
    }

    /// Votes, and then waits for appeals and delays.
    pub fn decide(&mut self, no: ProposalNo, sides: &str) {
        self.vote_and_certify(no, sides);
        let world = &mut self.world;
        let is_approval = world.view(no).record.kind == ProposalType::Approval;
        for _ in 0..3 {
            world.wait_s(if is_approval { 1 } else { 5 * 86_400 });
        }
    }

    pub fn execute(&mut self, proposal: ProposalNo) -> Result<Receipt, Refusal> {
        let step = Step::Execute;
        self.world.administer(Ordered::Step { proposal, step })
    }

    /// Asks for a payment, has it approved, and starts the signing.
    pub fn begin(&mut self, sides: &str) -> SignatureId {
        let no = self.submit(agent(REQUESTER), &payment()).unwrap();
        self.decide(no, sides);
        self.execute(no).unwrap();
        SignatureId::of(no)
    }

    pub fn request(&mut self, proposal: ProposalNo, signer: &str) -> Result<Receipt, Refusal> {
        let signer = name(signer);
        let act = acts::RequestSignature { proposal, signer };
        self.world.act(agent(REQUESTER), act.into())
    }

    pub fn task(&self, seat: u8) -> Option<SigningTask> {
        let (world, key) = (&self.world, seat_key(seat).public());
        let tasks = query::signing_tasks(&world.tables, &world.genesis, &key);
        tasks.unwrap().into_iter().next()
    }

    /// Returns the next step of an honest seat.
    pub fn step(&mut self, seat: u8) -> Option<SigningStep> {
        let (task, World { tables, genesis, .. }) = (self.task(seat)?, &self.world);
        let (turn, slot) = (task.action.turn()?, (seat, task.signature));
        let own = self.nonces.get(&slot).map(SigningNonces::commitment);
        if matches!(task.action, SigningAction::Wait(_, it) if Some(it) == own) {
            return None;
        }
        let dealt = query::verified_signing_shares(tables, genesis, &turn.key);
        let (dealt, record) = dealt.unwrap().unwrap();
        let secret = self.seats.secret(seat, &turn.key)?;
        let key_share = dealt.share(turn.seat, secret).unwrap();
        let mut share = None;
        if let SigningAction::Sign(_, commitments) = &task.action
            && commitments.get(&turn.seat) == own.as_ref()
        {
            let verifier = DecisionVerifier::new(tables, genesis, &[].into());
            let built = verifier.unwrap().unwrap().message(&task, Some(record.key()));
            let built = built.unwrap().unwrap();
            let Message::Joint(message) = &built.message else {
                panic!("{built:?}");
            };
            let signer = &built.definition.signer;
            let session = SigningSession::new(&record, signer, commitments, message).unwrap();
            let nonces = self.nonces.remove(&slot).unwrap();
            share = Some(session.sign(&key_share, nonces).unwrap());
        }
        let nonces = SigningNonces::generate(&key_share).unwrap();
        let commitment = nonces.commitment();
        self.nonces.insert(slot, nonces);
        Some(SigningStep { turn, share, commitment })
    }

    /// Submits a step, and checks that the seats would blame a leader only for dropping one that has an effect.
    pub fn send(&mut self, seat: u8, step: SigningStep) -> Result<Receipt, Refusal> {
        let (world, row_key) = (&mut self.world, key::signature(step.turn.signature));
        let command = Command::Sign(Box::new(step.sign(&seat_key(seat))));
        let is_awaited = query::awaits_contribution(&world.tables, &world.genesis, &command);
        let before = SigningRecord::read_row(&world.tables, &row_key).unwrap();
        let outcome = world.run(Principal::System, command);
        let after = SigningRecord::read_row(&world.tables, &row_key).unwrap();
        assert_eq!(is_awaited.unwrap(), before != after);
        outcome
    }

    /// Lets the first three seats begin a session, in which one of them sends an invalid share.
    pub fn send_invalid_share(&mut self, liar: u8) -> SigningStep {
        for seat in 0..3 {
            let step = self.step(seat).unwrap();
            self.send(seat, step).unwrap();
        }
        let share = Some(codec::decode(&[1; 32], "share").unwrap());
        let step = SigningStep { share, ..self.step(liar).unwrap() };
        self.send(liar, step.clone()).unwrap();
        step
    }

    pub fn state(&self, id: SignatureId) -> SignatureState {
        query::signature(&self.world.tables, &self.world.genesis, id).unwrap()
    }

    /// Lets the seats work until none has anything to do.
    pub fn work(&mut self) {
        self.seats.work(&mut self.world);
        let seats: Vec<_> = (0..SEAT_KEYS).filter(|it| !self.seats.away.contains(it)).collect();
        let mut is_idle = false;
        while !std::mem::replace(&mut is_idle, true) {
            for seat in &seats {
                if let Some(step) = self.step(*seat) {
                    self.send(*seat, step).unwrap();
                    is_idle = false;
                }
            }
        }
        self.world.restart();
    }

    /// Lets the seats finish a signature, and returns its output.
    pub fn finish(&mut self, id: SignatureId) -> String {
        self.work();
        match self.state(id) {
            SignatureState::Signed { output, .. } => output.unwrap(),
            other => panic!("{other:?}"),
        }
    }
}
