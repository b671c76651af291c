//! Threshold signatures with faulty seats, forged tables, and other committees.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::{Committee, Digest, Jwk};
use aegis_ledger::query::{DecisionVerifier, SignatureState, SigningAction};
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::forged_tables::forge;
use crate::foundings::{claims, found, sign};
use crate::seats::{SeatWorld as _, seat_key};
use crate::signing_seats::*;

fn begun() -> (Signing, SignatureId) {
    let mut cluster = Signing::with_signer(definition(2, &[1, 2, 3], None));
    let id = cluster.begin("ff");
    (cluster, id)
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Fault {
    Dies,
    Lies,
    /// The seat loses its nonces before each of its steps.
    KeepsRestarting,
    /// The seat loses its nonces once, and another seat is dead, so it is needed.
    RestartsOnce,
}

/// Lets the seats take turns. The fault begins after `healthy` turns.
fn sign_with_fault(mut cluster: Signing, id: SignatureId, faulty: u8, fault: Fault, healthy: u32) {
    let (mut sent, mut sessions) = (Vec::new(), BTreeMap::new());
    for (turn, seat) in (0..40).zip((0..4).cycle()) {
        if (fault, turn) == (Fault::RestartsOnce, healthy) {
            cluster.nonces.remove(&(faulty, id));
        }
        let is_faulty = seat == faulty && turn >= healthy;
        match fault {
            Fault::Dies if is_faulty => continue,
            Fault::RestartsOnce if seat == (faulty + 1) % 4 => continue,
            Fault::KeepsRestarting if is_faulty => drop(cluster.nonces.remove(&(seat, id))),
            _ => {}
        }
        let action = cluster.task(seat).map(|task| task.action);
        let Some(mut step) = cluster.step(seat) else {
            continue;
        };
        if let (Some(SigningAction::Sign(turn, all)), Some(_)) = (action, step.share) {
            let before = sessions.insert(format!("{:?}", all[&turn.seat]), all);
            assert_eq!(before, None, "a nonce signs twice");
            if is_faulty && fault == Fault::Lies {
                step.share = Some(codec::decode(&[1; 32], "share").unwrap());
            }
        }
        sent.push((seat, step.clone()));
        cluster.send(seat, step).unwrap();
        // The leader repeats an old message.
        let (seat, old) = sent[sent.len() / 2].clone();
        cluster.send(seat, old).unwrap();
    }
    let SignatureState::Signed { output, .. } = cluster.state(id) else {
        panic!("seat {faulty} {fault:?} after {healthy} turns, and nothing is signed");
    };
    claims_of(&output.unwrap(), &cluster.key());
}

#[test]
fn one_faulty_seat_cannot_stop_a_signature_at_any_step() {
    use Fault::*;
    let (cluster, id) = begun();
    for fault in [Dies, Lies, KeepsRestarting, RestartsOnce] {
        for (faulty, healthy) in [0, 3].into_iter().flat_map(|it| (0..8).map(move |n| (it, n))) {
            sign_with_fault(cluster.again(), id, faulty, fault, healthy);
        }
    }
}

/// Otherwise the leader could have honest seats excluded for wrong shares.
#[test]
fn a_seat_cannot_take_a_step_for_another_one() {
    let (mut cluster, id) = begun();
    for seat in [0, 1, 2, 0, 1, 2] {
        let step = cluster.step(seat).unwrap();
        let share = Some(codec::decode(&[1; 32], "share").unwrap());
        cluster.send(3, SigningStep { share, ..step.clone() }).unwrap_err();
        cluster.send(seat, step).unwrap();
    }
    claims_of(&cluster.finish(id), &cluster.key());
}

#[test]
fn two_seats_cannot_sign_and_the_others_are_named() {
    let (mut cluster, id) = begun();
    let step = cluster.step(0).unwrap();
    let forged = cluster.send(1, step).unwrap_err().to_string();
    assert!(forged.contains("not signed by its seat"), "{forged}");
    cluster.seats.away = vec![1, 3];
    cluster.work();
    let missing_seats = ["v1", "v3"].map(|it| it.parse().unwrap()).into();
    assert_eq!(cluster.state(id), SignatureState::Signing { missing_seats });

    let due = cluster.world.ledger.next_due().unwrap();
    assert_eq!(due.0, cluster.world.now + SIGNING_S_MAX * 1_000);
    cluster.world.tick_at(due.0);
    assert_eq!(cluster.state(id), SignatureState::NotStarted);
    cluster.seats.away.pop();
    cluster.request(id.proposal, "prod").unwrap();
    claims_of(&cluster.finish(id), &cluster.key());
}

/// Returns why a seat does not sign for a closing, although its tables ask it to.
#[track_caller]
fn refusal(cluster: &Signing, task: &query::SigningTask) -> String {
    let World { tables, genesis, .. } = &cluster.world;
    let key = query::signing_key(tables).unwrap().unwrap().record.key();
    match DecisionVerifier::new(tables, genesis, &BTreeSet::new()).unwrap() {
        None => "unproven committee".to_owned(),
        Some(verifier) => {
            let message = verifier.message(task, Some(key)).unwrap();
            message.unwrap_err().to_string()
        }
    }
}

fn write(world: &mut World, table: Table, key: Vec<u8>, value: String) {
    let value = Some(value.into_bytes());
    world.tables.write(vec![Change { table, key, value }]);
}

fn replace_in_document(world: &mut World, no: ProposalNo, from: &str, to: &str) {
    let text = String::from_utf8(query::document(&world.tables, no).unwrap().unwrap()).unwrap();
    assert!(text.contains(from), "{text}");
    write(world, Table::Documents, key::proposal(no), text.replace(from, to));
}

fn closing_of(world: &World, no: ProposalNo) -> Ordinal {
    world.view(no).record.closed.unwrap().ordinal
}

#[test]
fn forged_documents_and_certificates_yield_no_signature() {
    let (honest, id) = begun();
    let (task, created_by) = (honest.task(0).unwrap(), honest.signer().created_by);
    let check = |alter: &dyn Fn(&mut World), words: &str| {
        let mut cluster = honest.again();
        alter(&mut cluster.world);
        let refusal = refusal(&cluster, &task);
        assert!(refusal.contains(words), "{refusal}");
    };
    check(&|it| replace_in_document(it, id.proposal, ":100", ":999"), "prop_2 was erased");
    check(&|it| replace_in_document(it, created_by, "deploy", "bank"), "prop_1 was erased");
    let delay = |world: &mut World| {
        forge(world, key::proposal(id.proposal), |it: &mut ProposalRecord| {
            it.frozen.as_mut().unwrap().policy.implementation_delay_s = 86_400;
        });
    };
    check(&delay, "do not match its certificate");

    let thieves: Vec<_> = (10..14).map(|seat| seat_key(seat).public()).collect();
    let certify = |world: &mut World, closing: Ordinal, epoch| {
        let statement = world.statement(closing.0).unwrap().to_canonical();
        let thieves = Committee::new(epoch, thieves.clone()).unwrap();
        let envelope = certificate(&thieves, 0, 0, closing.0, &statement);
        write(world, Table::Certificates, key::number(closing.0), envelope);
    };
    for closing in [Ordinal(1), task.closing] {
        check(&|it| certify(it, closing, 0), "do not match its certificate");
    }
    let appoint = |world: &mut World| {
        certify(world, task.closing, 1);
        let mut committee = world.ledger.committee().unwrap().clone();
        (committee.epoch, committee.since) = (1, task.closing);
        for (seat, key) in committee.seats.iter_mut().zip(&thieves) {
            seat.public_key = Jwk::from(*key);
        }
        world.tables.write(vec![committee.put(1)]);
    };
    check(&appoint, "unproven committee");
}

/// The certificates are real here. Only the ledger's checks were skipped.
#[test]
fn a_decision_of_other_people_yields_no_signature() {
    let (honest, _) = begun();
    let task = honest.task(0).unwrap();
    let check = |cluster: &Signing, no, words: &str| {
        let (signature, closing) = (SignatureId::of(no), closing_of(&cluster.world, no));
        let task = query::SigningTask { signature, closing, ..task.clone() };
        let refusal = refusal(cluster, &task);
        assert!(refusal.contains(words), "{refusal}");
    };

    let mut cluster = honest.again();
    let refused = cluster.submit(agent(REQUESTER), &payment()).unwrap();
    cluster.decide(refused, "faa");
    check(&cluster, refused, "has no decision that prod can sign");

    // The tables show friends as the people while they approve a payment, and then a change of the signer.
    let mut cluster = honest.again();
    let (created_by, people, friends) = (ProposalNo(1), r#"["a1","a2","a3"]"#, r#"["a3","a4"]"#);
    replace_in_document(&mut cluster.world, created_by, people, friends);
    let change = SignerSubject::DefineSigner(definition(2, &[3, 4], None));
    let [paid, changed] = [payment(), change].map(|subject| {
        let no = cluster.submit(Principal::Administrator, &subject).unwrap();
        cluster.decide(no, "..ff");
        no
    });
    let under_change = cluster.begin("..ff").proposal;
    check(&cluster, paid, "prop_1 was erased");
    assert_eq!(cluster.signer().defined_by, changed);
    replace_in_document(&mut cluster.world, created_by, friends, people);
    check(&cluster, paid, "the electors");
    check(&cluster, under_change, "the electors");
}

#[test]
fn a_key_serves_only_the_purpose_in_its_id() {
    let (mut cluster, _) = begun();
    let world = &mut cluster.world;
    world.set_parameter(SECRET_BALLOTS_PARAMETER, json!(true), 5);
    cluster.seats.work(world);
    let no = world.propose_secret(json!({})).unwrap();
    crate::secret::vote(world, no);
    world.recount_and_certify(no);
    let for_ballots = world.key_in_use(no).unwrap().id;
    let shares = query::verified_signing_shares(&world.tables, &world.genesis, &for_ballots);
    assert!(shares.unwrap_err().reason.contains("purpose"));

    let for_signing = query::signing_key(&world.tables).unwrap().unwrap().id;
    forge(world, key::number(for_signing.number), |it: &mut JointKeyRecord| {
        it.stage = KeyStage::Used(no);
    });
    let tasks = query::seat_tasks(&world.tables, &world.genesis, &seat_key(0).public(), &[]);
    assert!(tasks.unwrap_err().reason.contains("purpose"));
}

#[test]
fn the_key_outlives_all_seats_that_have_made_it() {
    let (mut cluster, mut id) = begun();
    let key = cluster.key();
    for old in 0..4 {
        // The seat is lost in the middle of a signature, and is then replaced.
        let step = cluster.step(old).unwrap();
        cluster.send(old, step).unwrap();
        cluster.seats.away.push(old);
        let world = &mut cluster.world;
        let change = world.decide_on_seat_key(&format!("v{old}"), old + 4);
        world.recount_and_certify(change);
        let new = json!({"name": format!("v{}", (old + 1) % 4), "public_key": Jwk::from(seat_key(9).public())});
        let early = world.propose_change(json!({"rotate": new})).unwrap_err();
        assert!(early.to_string().contains("too few seats"), "{early}");
        claims_of(&cluster.finish(id), &key);
        id = cluster.begin("ff");
    }
    assert_eq!(cluster.world.tables.rows(Table::JointKeys), 1);
}

#[test]
fn a_committee_of_three_needs_the_authors_consent_to_lose_the_key() {
    let (Signing { mut world, .. }, _) = begun();
    let change = json!({"remove": {"name": "v3"}});
    let refusal = world.propose_change(change.clone()).unwrap_err();
    assert!(refusal.to_string().contains("--abandon-keys"), "{refusal}");
    let document = json!({
        "type": "configuration_change", "content": {"committee": change},
        "metadata": {"aegis": {"abandon_keys": true}},
    });
    world.propose_with(document).unwrap();
}

#[test]
fn a_restore_a_founding_and_the_deciders_replace_the_key_but_keep_the_signer() {
    let (mut before, signed) = begun();
    let old_token = before.finish(signed);
    let events: [fn(&mut World); 3] = [
        |world| *world = world.restored_as(7),
        |world| drop(found(world, vec![sign(&claims(world), ADMINISTRATOR)]).unwrap()),
        |world| world.set_parameter(SIGNING_KEY_PARAMETER, json!("2027"), 5),
    ];
    for event in events {
        let mut cluster = before.again();
        event(&mut cluster.world);
        assert_eq!(query::signing_key(&cluster.world.tables).unwrap(), None);
        let id = cluster.begin("ff");
        let token = cluster.finish(id);
        assert_ne!(cluster.key(), before.key());
        claims_of(&token, &cluster.key());
        assert_eq!(cluster.finish(signed), old_token);
        cluster.request(signed.proposal, "prod").unwrap();
        let again = claims_of(&cluster.finish(signed), &cluster.key());
        assert_eq!(again, claims_of(&old_token, &before.key()));
    }
}

#[test]
fn a_founding_below_level_6_has_no_proof_and_must_be_known() {
    let mut world = World::with_committee_at(Level::Five, 4);
    let statement = sign(&claims(&world), ADMINISTRATOR);
    found(&mut world, vec![statement]).unwrap();
    let World { tables, genesis, .. } = &world;
    let known = query::unproven_committees(tables, genesis).unwrap();
    assert_eq!(known, [world.committee_of(1).digest()].into());
    let accepts = |known| DecisionVerifier::new(tables, genesis, known).unwrap().is_some();
    let other = [Digest::ZERO].into();
    assert!(accepts(&known) && !accepts(&other));
}

#[test]
fn a_founding_keeps_a_safe_only_with_a_quorum_of_the_old_seats() {
    // The old seats have the keys 0 to 3.
    let accepts = |foundings: &[&[u8]]| {
        let mut world = World::with_committee(4);
        for (epoch, keys) in (1..).zip(foundings) {
            let mut claims = claims(&world);
            let seat = |key: &u8| aegis_crypto::claims::FoundedSeat {
                name: format!("w{key}"),
                public_key: seat_key(*key).public().into(),
            };
            (claims.epoch, claims.seats) = (epoch, keys.iter().map(seat).collect());
            found(&mut world, vec![sign(&claims, ADMINISTRATOR)]).unwrap();
        }
        let keeps = |known| query::foundings_keep_seats(&world.tables, &world.genesis, &known);
        let founded = query::founded_committees(&world.tables).unwrap();
        assert_eq!(founded.len(), foundings.len());
        assert!(keeps(founded).unwrap());
        keeps(BTreeSet::new()).unwrap()
    };
    assert!(accepts(&[&[0, 1, 2, 4]]));
    assert!(!accepts(&[&[0, 1, 4, 5]]));
    assert!(!accepts(&[&[0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]]));
    assert!(!accepts(&[&[0, 1, 2, 4], &[0, 1, 4, 5]]));
}
