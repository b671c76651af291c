//! Seats that are away or lie. Neither stops a secret vote or changes its result while a quorum is honest.

use aegis_crypto::secret::{Announcement, Complaint, Deal, KeySecret, PartialDecryption};
use aegis_crypto::{Digest, Hasher, SeatNo};
use aegis_ledger::*;
use aegis_testkit::*;
use curve25519_dalek::{RistrettoPoint, Scalar};
use serde_json::json;
use sha2::{Digest as _, Sha512};

use crate::seats::{SeatWorld as _, Seats, seat_key, signed_step};

const LIAR: u8 = 3;

/// A dealer who deals nobody a right share, but proves everything else.
pub struct LyingDealer {
    polynomial: Vec<Scalar>,
    ephemeral: Scalar,
}

fn point(secret: &Scalar) -> Digest {
    Digest::from_bytes(RistrettoPoint::mul_base(secret).compress().to_bytes())
}

fn scalar(record: &[&[u8]]) -> Scalar {
    let hashed = record.iter().fold(Sha512::new(), |hasher, part| hasher.chain_update(part));
    Scalar::from_bytes_mod_order_wide(&hashed.finalize().into())
}

fn text(scalar: &Scalar) -> String {
    hex::encode(scalar.to_bytes())
}

impl LyingDealer {
    pub fn new(threshold: u8) -> Self {
        Self {
            polynomial: (1..=threshold).map(|n| Scalar::from(u64::from(n))).collect(),
            ephemeral: Scalar::from(7_u64),
        }
    }

    fn commitments(&self) -> Vec<Digest> {
        self.polynomial.iter().map(point).collect()
    }

    /// Announces the lying deal, with the reception key of an honest secret.
    pub fn announce(&self, id: &JointKeyId, secret: &KeySecret, threshold: u8) -> Announcement {
        let hasher = Hasher::tagged("aegis/joint-key/commitments/1").digest(&id.context());
        let commitments = self.commitments();
        let digest = commitments.iter().fold(hasher, Hasher::digest).finish();
        let honest = secret.announce(&id.context(), threshold);
        let mut announcement = serde_json::to_value(honest).unwrap();
        announcement["commitments"] = json!(digest);
        serde_json::from_value(announcement).unwrap()
    }

    pub fn deal(&self, dealer: SeatNo, joint_key: &JointKeyRecord) -> Deal {
        let threshold = joint_key.threshold;
        let hasher = Hasher::tagged("aegis/joint-key/setup/1").digest(&joint_key.id.context()).u8(threshold);
        let setup = joint_key.announcements.iter().fold(hasher, |hasher, (seat, (it, _))| {
            let it = serde_json::to_value(it).unwrap();
            let field = |name: &str| serde_json::from_value::<Digest>(it[name].clone()).unwrap();
            let hasher = hasher.u8(seat.0).digest(&field("reception_key"));
            hasher.digest(&field("commitments"))
        });
        let setup = setup.finish();
        let (commitments, ephemeral) = (self.commitments(), point(&self.ephemeral));
        let shares: Vec<_> = (10_u64..).map(Scalar::from).take(joint_key.announcements.len()).collect();
        let shares: Vec<_> = shares.iter().map(|share: &Scalar| share.to_bytes()).collect();

        let nonces = [Scalar::from(11_u64), Scalar::from(12_u64)];
        let list = |items: &[[u8; 32]]| {
            let len = u64::try_from(32 * items.len()).unwrap();
            [&len.to_be_bytes(), items.as_flattened()].concat()
        };
        let bytes = |digests: &[Digest]| {
            let items: Vec<_> = digests.iter().map(|digest| *digest.as_bytes()).collect();
            list(&items)
        };
        let tag = b"aegis/joint-key/deal/1";
        let challenge = scalar(&[
            &u64::try_from(tag.len()).unwrap().to_be_bytes(),
            tag,
            setup.as_bytes(),
            &[dealer.0],
            &bytes(&commitments),
            ephemeral.as_bytes(),
            &list(&shares),
            &bytes(&nonces.each_ref().map(point)),
        ]);
        let deal = json!({
            "contents": {
                "dealer": dealer,
                "commitments": commitments,
                "ephemeral": ephemeral,
                "masked_shares": shares.iter().map(hex::encode).collect::<Vec<_>>(),
            },
            "proof": {
                "challenge": text(&challenge),
                "constant": text(&(nonces[0] + challenge * self.polynomial[0])),
                "ephemeral": text(&(nonces[1] + challenge * self.ephemeral)),
            },
        });
        serde_json::from_value(deal).unwrap()
    }
}

fn key_being_made(world: &World) -> JointKeyRecord {
    let mut keys = query::joint_keys(&world.tables).unwrap();
    keys.retain(JointKeyRecord::is_being_made);
    keys.remove(0)
}

fn send(world: &mut World, id: &JointKeyId, step: JointKeyStep) -> Result<Receipt, Refusal> {
    let message = JointKeyMessage::sign(id, SeatNo(LIAR), step, &seat_key(LIAR));
    world.run(Principal::System, Command::JointKey(Box::new(message)))
}

/// Lets the honest seats take one step each.
fn honest_step(world: &mut World, seats: &mut Seats) {
    for seat in 0..LIAR {
        let task = world.seat_task(seat).unwrap();
        let command = seats.command(seat, &task);
        world.run(Principal::System, command).unwrap();
    }
}

#[test]
fn a_lying_seat_neither_stops_nor_changes_a_secret_vote() {
    let mut world = World::with_secret_votes(4, 5, standard(|_| ()));
    let mut seats = Seats::default();
    let id = key_being_made(&world).id;
    let (secret, threshold) = (KeySecret::generate().unwrap(), 3);
    let liar = LyingDealer::new(threshold);
    let announcement = liar.announce(&id, &secret, threshold);
    send(&mut world, &id, JointKeyStep::Announce(announcement)).unwrap();
    honest_step(&mut world, &mut seats);

    let joint_key = key_being_made(&world);
    assert_eq!(joint_key.stage, KeyStage::Dealing);
    let task = world.seat_task(0).unwrap();
    let SeatAction::Deal { setup } = &task.action else {
        panic!("{task:?}");
    };
    let of_other = Deal::new(setup, SeatNo(0), seats.secret(0, &id).unwrap()).unwrap();
    let refused = send(&mut world, &id, JointKeyStep::Deal(of_other));
    assert_eq!(refused.unwrap_err().code(), "invalid_field");
    send(&mut world, &id, JointKeyStep::Deal(liar.deal(SeatNo(LIAR), &joint_key))).unwrap();
    honest_step(&mut world, &mut seats);

    let joint_key = key_being_made(&world);
    assert_eq!((joint_key.stage, joint_key.deals.len()), (KeyStage::Confirming, 4));
    let SeatAction::CheckShares { shares, .. } = world.seat_task(0).unwrap().action else {
        panic!("the seats do not check their shares");
    };
    // Its own deal is the only wrong one, so each complaint about another seat is false.
    for deal in &shares.deals[..3] {
        let complaint = Complaint::new(&shares.setup, deal, SeatNo(LIAR), &secret).unwrap();
        let refused = send(&mut world, &id, JointKeyStep::Complain(complaint)).unwrap_err();
        assert!(refused.to_string().contains("has dealt a right share"), "{refused}");
    }
    let task = world.seat_task(0).unwrap();
    let complaint = seats.command(0, &task);
    world.run(Principal::System, complaint).unwrap();
    world.restart();
    let dealers = key_being_made(&world).deals.into_keys();
    assert!(dealers.eq([0, 1, 2].map(SeatNo)));
    honest_step(&mut world, &mut seats);
    // The liar does not confirm the key, so the others wait for it.
    world.tick_at(world.now + KEY_STEP_MS);
    let no = world.propose_secret(json!({})).unwrap();
    for (voter, side) in (1..).zip(["against", "for", "against", "for", "against"]) {
        world.cast_secret(voter, no, &[side]).unwrap();
    }
    world.recount_and_certify(no);

    let task = world.seat_task(0).unwrap();
    let SeatAction::Decrypt { shares, sums, .. } = &task.action else {
        panic!("{task:?}");
    };
    let share = shares.share(SeatNo(LIAR), &secret).unwrap();
    let partial = PartialDecryption::new(&share, sums, &Digest::ZERO).unwrap();
    let decrypt = Command::Decrypt { proposal: no, partial_decryption: Box::new(partial) };
    let refused = world.run(Principal::System, decrypt).unwrap_err();
    assert!(refused.to_string().contains("seat 3 is false"), "{refused}");
    honest_step(&mut world, &mut seats);
    assert_eq!(world.status(no), Status::Rejected);
    assert_eq!(world.view(no).tally.heads, [2, 3, 0]);
    world.recount_and_certify(no);
}

/// Lets the seats work. The leader sends each step about a key first with its own signature, and repeats all earlier
/// messages after each one.
fn work_under_lying_leader(world: &mut World, seats: &mut Seats, sent: &mut Vec<Command>) {
    world.tick_at(world.now);
    while let Some((seat, task)) = (0..=LIAR).find_map(|seat| Some((seat, world.seat_task(seat)?))) {
        let command = seats.command(seat, &task);
        if let Command::JointKey(message) = &command
            && seat != LIAR
        {
            let forged = signed_step(LIAR, &task, message.step.clone());
            world.run(Principal::System, forged).unwrap_err();
        }
        world.run(Principal::System, command.clone()).unwrap();
        world.tick_at(world.now);
        sent.push(command);
        let state = |world: &World| (query::joint_keys(&world.tables).unwrap(), world.ledger.core().closings);
        let before = state(world);
        for old in &*sent {
            world.apply(Entry { principal: Principal::System, request: None, command: old.clone() });
        }
        assert_eq!(state(world), before);
    }
}

#[test]
fn forged_and_repeated_messages_of_seats_change_no_secret_vote() {
    let mut world = World::with_secret_votes(4, 5, standard(|_| ()));
    let (mut seats, mut sent) = (Seats::default(), Vec::new());
    work_under_lying_leader(&mut world, &mut seats, &mut sent);
    for (side, heads) in [("for", [5, 0, 0]), ("against", [0, 5, 0])] {
        let no = world.propose_secret(json!({})).unwrap();
        for voter in 1..=5 {
            world.cast_secret(voter, no, &[side]).unwrap();
        }
        world.recount_and_certify(no);
        for mut old in sent.clone() {
            if let Command::Decrypt { proposal, .. } = &mut old {
                *proposal = no;
                world.run(Principal::System, old).unwrap_err();
            }
        }
        work_under_lying_leader(&mut world, &mut seats, &mut sent);
        assert_eq!(world.view(no).tally.heads, heads);
        world.recount_and_certify(no);
    }
}

#[test]
fn one_of_four_seats_can_be_away() {
    let mut world = World::with_secret_votes(4, 5, standard(|_| ()));
    let mut seats = Seats { away: vec![2], ..Seats::default() };
    seats.work(&mut world);
    let no = world.propose_secret(json!({})).unwrap();
    for voter in 1..=5 {
        world.cast_secret(voter, no, &["for"]).unwrap();
    }
    world.recount_and_certify(no);
    seats.work(&mut world);
    assert_eq!(world.status(no), Status::Approved);
}

#[test]
fn a_key_waits_for_a_quorum_without_new_attempts() {
    let mut world = World::with_secret_votes(4, 5, standard(|_| ()));
    let mut seats = Seats { away: vec![2, 3], ..Seats::default() };
    seats.work(&mut world);
    let refusal = world.propose_secret(json!({})).unwrap_err().to_string();
    assert!(refusal.ends_with("waits for the seats v2, v3"), "{refusal}");
    assert_eq!(world.ledger.next_due(), None);
    let first = key_being_made(&world).id;
    world.wait_s(3_600);
    seats.away.pop();
    seats.work(&mut world);
    let no = world.propose_secret(json!({})).unwrap();
    assert_eq!(world.key_in_use(no).unwrap().id, first);
}

/// Any node can put such an entry into the log.
#[test]
fn a_claimed_restore_ends_no_secret_vote() {
    let mut world = World::with_secret_votes(4, 5, standard(|_| ()));
    let mut seats = Seats::default();
    seats.work(&mut world);
    let no = world.propose_secret(json!({})).unwrap();
    for voter in 1..=5 {
        let (incarnation, head) = (voter.into(), Digest::ZERO);
        let claimed = Command::Restored { incarnation, head };
        world.run(Principal::System, claimed).unwrap_err();
        world.cast_secret(voter, no, &["for"]).unwrap();
    }
    world.recount_and_certify(no);
    seats.work(&mut world);
    let record = world.view(no).record;
    assert_eq!((record.status, record.round), (Status::Approved, 1));
}
