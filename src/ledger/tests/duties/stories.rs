//! Short stories that write the tables which the samples of operations miss, since their scene has no committee.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use aegis_crypto::claims::VoteClaims;
use aegis_crypto::note::PostQuantumSecret;
use aegis_crypto::{Digest, SeatNo};
use aegis_ledger::*;
use aegis_testkit::scene::MARK;
use aegis_testkit::*;
use serde_json::{Value, json};

use crate::seats::{SeatWorld as _, Seats, seat_key};
use crate::signing_seats::{Signing, body_vote, definition};

/// The ids of these agents are so long that random bytes do not contain them.
const PEOPLE: RangeInclusive<u32> = AUTHOR..=AUTHOR + 4;
const AUTHOR: u32 = 700_001;

/// A name, and a cluster that has recorded its log.
pub type Story = (&'static str, World);

pub fn stories() -> Vec<Story> {
    let mut stories = vec![
        ("changes of the cluster", changes_of_the_cluster()),
        ("requests", requests()),
        ("recurring payments", recurring_payments()),
        ("guests", guests()),
        ("a full subtree of the audit log", full_subtree()),
        ("delegations that do not count", uncounted_delegations()),
        ("a large electorate", large_electorate()),
        ("deleted ballots", deleted_ballots()),
        ("a signed verdict", signed_verdict()),
        ("parameters of level 9", earlier_parameters()),
        ("a logo", logo()),
        ("a standby", standby()),
        ("a token", token(allowing(acts::AllowSigners {}))),
        ("a body", body()),
        ("quantum-safe keys", quantum_safe_keys()),
    ];
    stories.extend(hidden_votes().map(|(name, [world, _])| (name, world)));
    stories
}

/// Returns pairs of clusters that differ only in the answers of a vote that is still hidden.
pub fn hidden_votes() -> [(&'static str, [World; 2]); 3] {
    let answers = [["red", "red", "red", "blue", "blue"], ["green", "blue", "green", "red", "red"]];
    let contested = |level| answers.map(|answers| contested_election(level, answers));
    [
        ("a contested election", contested(Level::LATEST)),
        ("an election of level 3", contested(Level::Three)),
        ("a secret election", secret_elections(allowing(acts::AllowSecretVotes {}), answers)),
    ]
}

fn cluster(level: Level, seats: u32) -> World {
    let mut world = World::recording(genesis_with(seats)).raised_to(level);
    world.register(PEOPLE.map(|n| world.attested(n)).collect());
    world
}

/// Creates a cluster with a committee, whose administrator allows a feature.
pub fn allowing(act: impl Into<Act>) -> World {
    let mut world = cluster(Level::LATEST, 4);
    administer(&mut world, act);
    world
}

fn administer(world: &mut World, act: impl Into<Act>) {
    world.act(Principal::Administrator, act.into()).unwrap();
}

fn document(extra: &Value) -> String {
    let mut document = json!({
        "title": MARK, "description": MARK, "type": "decision", "content": {"text": MARK}, "open": true,
    });
    for (field, value) in extra.as_object().unwrap() {
        document[field] = value.clone();
    }
    aegis_crypto::canonicalize(&document.to_string(), 16).unwrap()
}

fn propose(world: &mut World, extra: &Value) -> ProposalNo {
    let proposed = world.propose_document(agent(AUTHOR), &document(extra));
    proposed.unwrap()
}

fn election(results: &str) -> Value {
    json!({
        "method": "plurality", "options": ["red", "green", "blue"], "metadata": {"aegis": {"results": results}},
    })
}

fn ballot(world: &World, voter: u32, no: ProposalNo, answer: &str) -> Ballot {
    let reason = format!("{MARK} {answer} {voter}");
    let claims = VoteClaims {
        said: answer.into(),
        justification_sha256: Some(Digest::of(&reason)),
        ..world.vote(voter, no, Choice::For)
    };
    Ballot { justification: Some(reason), ..world.sign(voter, &claims) }
}

/// Lets people vote until a proposal is approved, and certifies that.
fn approve(world: &mut World, no: ProposalNo) {
    for voter in PEOPLE.rev() {
        if world.status(no) == Status::Voting {
            world.cast_ballot(ballot(world, voter, no, "for")).unwrap();
        }
    }
    world.certify_waiting();
}

fn signed_verdict() -> World {
    let mut world = cluster(Level::LATEST, 4);
    let no = propose(&mut world, &json!({}));
    approve(&mut world, no);
    world.final_file(no);
    world
}

fn earlier_parameters() -> World {
    let mut world = cluster(Level::Nine, 0);
    let no = propose(&mut world, &json!({"type": "configuration_change"}));
    approve(&mut world, no);
    wait_for_decisions(&mut world);
    world
}

fn deleted_ballots() -> World {
    let mut world = cluster(Level::LATEST, 0);
    let no = propose(&mut world, &json!({}));
    approve(&mut world, no);
    let space: Name = DEFAULT_SPACE.parse().unwrap();
    administer(&mut world, acts::SetBallotRetention { space: space.clone(), days: Some(7) });
    administer(
        &mut world,
        acts::RecordExport { space, digest: Digest::ZERO, last_closing: 1, ballots_root: None, after_closing: None },
    );
    wait_for_decisions(&mut world);
    wait_for_decisions(&mut world);
    world
}

fn large_electorate() -> World {
    let mut world = cluster(Level::LATEST, 0);
    let electors = AUTHOR + 10..AUTHOR + 140;
    world.register(electors.clone().map(unattested).collect());
    let proposal = propose(&mut world, &json!({}));
    for voter in electors.clone().take(50) {
        world.cast(voter, proposal, Choice::For).unwrap();
    }
    world.end_round(proposal);
    for elector in electors.take(APPELLANTS_MAX + 1) {
        world.act(agent(elector), acts::Appeal { proposal, grounds: MARK.to_owned() }.into()).unwrap();
    }
    world.wait_s(4 * 86_400);
    world.end_round(proposal);
    world
}

/// Waits until the time for appeals and the delays of decisions have passed.
pub fn wait_for_decisions(world: &mut World) {
    for _ in 0..3 {
        world.wait_s(5 * 86_400);
    }
}

/// The second value of the parameter leaves the first in the record for a rollback.
fn changes_of_the_cluster() -> World {
    let mut world = cluster(Level::LATEST, 0);
    let deciders = PEOPLE.map(id).collect();
    administer(&mut world, acts::NameDeciders { deciders });
    for (kind, content) in [
        ("configuration_change", json!({"motto": MARK})),
        ("configuration_change", json!({"motto": format!("New {MARK}")})),
        (
            "configuration_change",
            json!({"report_weights": {"phi": 1, "coherence": 0, "stability": 0, "divergence": 0, "consciousness_level": 0}}),
        ),
        ("module_management", json!({"module": "search", "enabled": true})),
    ] {
        let no = propose(&mut world, &json!({"type": kind, "content": content}));
        approve(&mut world, no);
        wait_for_decisions(&mut world);
    }
    world
}

/// Sends proposals with idempotency keys. The refusal of the second quotes its document.
fn requests() -> World {
    let mut world = cluster(Level::LATEST, 0);
    for (key, extra, is_valid) in [("1", json!({}), true), ("2", json!({"method": MARK}), false)] {
        let (document, signature) = (document(&extra), None);
        let command = Command::Propose { document, signature };
        let (key, body) = (key.to_owned(), command.digest());
        let answer = world.apply(Entry { principal: agent(AUTHOR), request: Some(RequestKey { key, body }), command });
        assert_eq!(answer.outcome.is_ok(), is_valid);
    }
    world
}

/// The votes close together, and equal reasons make more chores than one entry does.
fn recurring_payments() -> World {
    let mut world = cluster(Level::LATEST, 0);
    administer(&mut world, spending(&json!({"window_s": 60})));
    let payment = json!({
        "content": {"amount": 1, "purpose": MARK},
        "metadata": {"aegis": {"repeats": {"every": {"weeks": 2}, "times": 2}}},
    });
    let payments = [(); 5].map(|()| propose(&mut world, &payment));
    for (no, voters) in payments.into_iter().zip([1, 4, 4, 4, 4]) {
        for voter in PEOPLE.take(voters) {
            world.reason(voter, no, Choice::For, "1", MARK).unwrap();
        }
    }
    world.end_round(payments[0]);
    wait_for_decisions(&mut world);
    world
}

/// A guest votes, and is deleted with its host.
fn guests() -> World {
    let mut world = cluster(Level::LATEST, 0);
    let guest =
        |n, id: &str| Registration { id: Some(id.parse().unwrap()), name: MARK.to_owned(), weight: 0, ..unattested(n) };
    let ids = ["harvest-fair", "harvest-fair:1"];
    world.register(vec![guest(1, ids[0]), guest(2, ids[1])]);
    let no = propose(&mut world, &json!({"electorate": [ids[0]]}));
    let claims = VoteClaims { sub: ids[1].to_owned(), ..world.vote(2, no, Choice::For) };
    world.cast_ballot(world.sign(2, &claims)).unwrap();
    world.end_round(no);
    for agent in ids.map(|id| id.parse().unwrap()) {
        world.admin(Command::RemoveAgent { agent }).unwrap();
    }
    wait_for_decisions(&mut world);
    world
}

/// A secret vote ignores a delegation, and the delegator is removed during an open one.
fn uncounted_delegations() -> World {
    let mut world = allowing(acts::AllowSecretVotes {});
    Seats::default().work(&mut world);
    world.act(agent(AUTHOR + 1), crate::delegation::delegate("all", AUTHOR)).unwrap();
    propose(&mut world, &election("secret"));
    let no = world.propose_signed(AUTHOR, &document(&json!({}))).unwrap();
    world.administer(Ordered::RemoveAgent { agent: id(AUTHOR + 1) }).unwrap();
    world.cast_ballot(ballot(&world, AUTHOR, no, "for")).unwrap();
    world.end_round(no);
    world.certify_waiting();
    world
}

fn full_subtree() -> World {
    let mut world = cluster(Level::LATEST, 0);
    while world.ledger.core().audit_entries < 256 {
        administer(&mut world, acts::ResetReputations {});
    }
    world
}

fn standby() -> World {
    let mut world = cluster(Level::LATEST, 0);
    let change = MemberChange::Add { role: Some(LearnerRecord { is_standby: true }) };
    let command = Command::ChangeMember { node: 5, change, token: None };
    world.run(Principal::Administrator, command).unwrap();
    world
}

fn logo() -> World {
    let mut world = cluster(Level::LATEST, 0);
    let (space, public) = ("board".parse::<Name>().unwrap(), false);
    let file = [b"RIFF\x11\0\0\0WEBPVP8L\x05\0\0\0\x2f\0\0\0\0\0", MARK.as_bytes()].concat();
    let logo = acts::SetLogo::new(space.clone(), Some(&file));
    administer(&mut world, acts::CreateSpace { space, public });
    administer(&mut world, logo);
    world
}

fn with_signer(world: World, definition: SignerDefinition) -> Signing {
    let mut cluster = Signing { world, seats: Seats::default(), nonces: BTreeMap::new() };
    let subject = SignerSubject::DefineSigner(definition);
    let no = cluster.submit(Principal::Administrator, &subject).unwrap();
    cluster.work();
    approve(&mut cluster.world, no);
    wait_for_decisions(&mut cluster.world);
    cluster
}

fn signer_definition() -> SignerDefinition {
    definition(2, &Vec::from_iter(PEOPLE.skip(1)), None)
}

pub fn token(world: World) -> World {
    let mut cluster = with_signer(world, signer_definition());
    let request = json!({"sign": {"jwt": {"action": {"purpose": MARK}, "lifetime_s": 600}}});
    let subject = serde_json::from_str(&request.to_string()).unwrap();
    let no = cluster.submit(agent(AUTHOR), &subject).unwrap();
    approve(&mut cluster.world, no);
    cluster.world.wait_s(1);
    cluster.execute(no).unwrap();
    cluster.send_invalid_share(0);
    cluster.finish(SignatureId::of(no));
    administer(&mut cluster.world, acts::RevokeRequest { proposal: no });
    cluster.world
}

fn body() -> World {
    let kind = SignerKind::Ballot(BallotSettings { parent: Digest::of("parent"), relay: id(AUTHOR), secret: false });
    let definition = SignerDefinition { kind, ..signer_definition() };
    let mut cluster = with_signer(allowing(acts::AllowSigners {}), definition.clone());
    let document = body_vote(&cluster, &definition).to_string();
    let no = cluster.world.propose_document(agent(AUTHOR), &document).unwrap();
    approve(&mut cluster.world, no);
    cluster.finish(SignatureId::of(no));
    cluster.world
}

/// The only seat announces its key, and signs the list.
fn quantum_safe_keys() -> World {
    let mut world = cluster(Level::LATEST, 1);
    let (cluster, seat) = (world.genesis.cluster_id(), seat_key(0));
    let secret = PostQuantumSecret::derive(&seat, &cluster);
    let mut next = Some(PostQuantumStep::Start);
    while let Some(step) = next {
        world.run(Principal::System, Command::PostQuantum(step)).unwrap();
        let keys = query::post_quantum_keys(&world.tables).unwrap().unwrap();
        let committee = world.ledger.committee().unwrap();
        next = keys.next_step(&world.tables, &cluster, committee, (&seat, &secret)).unwrap();
    }
    world
}

/// The committee contests the closing, since it omits the last ballot. Then the cluster rises to the newest level.
fn contested_election(level: Level, answers: [&str; 5]) -> World {
    let mut world = cluster(level, 4);
    let no = propose(&mut world, &election("at_end"));
    let ballots = PEOPLE.zip(answers).map(|(voter, answer)| ballot(&world, voter, no, answer));
    let mut ballots: Vec<_> = ballots.collect();
    let (seat, jws) = (SeatNo(0), ballots.pop().unwrap().jws);
    for ballot in ballots {
        world.cast_ballot(ballot).unwrap();
    }
    world.end_round(no);
    let objections = objections_digest([(seat, jws.as_str())]);
    let statement = world.statement(1).unwrap().contested(objections);
    let envelope = certificate(&world.committee_of(1), 0, 0, 1, &statement.to_canonical());
    world.record_contested(1, envelope, &[OmittedBallot { seat, jws }]).unwrap();
    let mut world = world.raised_to(Level::LATEST);
    for node in 1..=4 {
        let index = LogIndex(world.index);
        world.run(Principal::System, Command::ReportCleaning { node, index }).unwrap();
    }
    world
}

/// The clusters use the same joint key. The seats decrypt the count, but do not certify it yet.
pub fn secret_elections<const N: usize>(mut common: World, answers: [[&str; 5]; N]) -> [World; N] {
    let mut seats = Seats::default();
    seats.work(&mut common);
    let no = propose(&mut common, &election("secret"));
    seats.work(&mut common);
    answers.map(|answers| {
        let mut world = common.again();
        world.log.clone_from(&common.log);
        for (voter, answer) in PEOPLE.zip(answers) {
            world.cast_secret(voter, no, &[answer]).unwrap();
        }
        world.certify_waiting();
        seats.clone().work(&mut world);
        world
    })
}
