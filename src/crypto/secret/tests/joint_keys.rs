use curve25519_dalek::RistrettoPoint;

use super::*;

#[test]
fn every_seat_gets_its_share_of_the_joint_key() {
    for count in [4, 5, 7, 31] {
        let seats = Seats::new(count);
        let deals = seats.deals();
        for deal in &deals {
            assert_eq!(deal.check(&seats.setup), Ok(()));
        }
        let record = KeyRecord::from_deals(&seats.setup, &deals).unwrap();
        assert!(record.seats().eq((0..count).map(SeatNo)));
        for share in seats.shares(&deals) {
            let public = RistrettoPoint::mul_base(share.secret());
            assert_eq!(record.public_share(share.seat()), Some(&public));
        }
        // The joint secret, which no seat ever has.
        let context = seats.setup.context();
        let polynomials = seats.secrets.values();
        let secret: Scalar = polynomials.map(|secret| secret.polynomial(context, record.threshold())[0]).sum();
        assert_eq!(record.key().point(), &RistrettoPoint::mul_base(&secret));
    }
}

#[test]
fn a_seat_that_is_away_has_no_share_and_deals_none() {
    let all = Seats::new(5);
    let context = *all.setup.context();
    let present = |seat: &SeatNo| *seat != SeatNo(2);
    let secrets: BTreeMap<SeatNo, KeySecret> = all.secrets.into_iter().filter(|(seat, _)| present(seat)).collect();
    let announcements = secrets.iter().map(|(seat, secret)| (*seat, secret.announce(&context, 4))).collect();
    let setup = KeySetup::new(context, 4, announcements).unwrap();
    let seats = Seats { setup, secrets };
    let deals = seats.deals();
    let record = KeyRecord::from_deals(&seats.setup, &deals).unwrap();
    assert!(record.seats().eq([0, 1, 3, 4].map(SeatNo)));
    assert_eq!(seats.shares(&deals).len(), 4);
    let (dealer, seat) = (SeatNo(0), SeatNo(2));
    let absent = deals[0].check_share(&seats.setup, seat, &KeySecret::from_bytes([2; 32]));
    assert_eq!(absent, Err(WrongShare { dealer, seat }));
}

#[test]
fn too_few_seats_or_deals_make_no_key() {
    let seats = Seats::new(4);
    let setup = |threshold, seats: &[SeatNo]| {
        let context = Digest::of("a key");
        let announcement = KeySecret::from_bytes([1; 32]).announce(&context, threshold);
        let announcements = seats.iter().map(|seat| (*seat, announcement.clone()));
        KeySetup::new(context, threshold, announcements.collect())
    };
    let three = [0, 1, 2].map(SeatNo);
    assert!(setup(3, &three).is_ok());
    for threshold in [0, 4] {
        let refused = Err(KeySetupError::Threshold { threshold, seats: 3 });
        assert_eq!(setup(threshold, &three), refused);
    }
    let seat = SeatNo(31);
    assert_eq!(setup(1, &[seat]), Err(KeySetupError::Seat { seat }));

    let deals = seats.deals();
    let record = |deals| KeyRecord::from_deals(&seats.setup, deals).map(|_| ());
    assert_eq!(record(&deals[1..]), Ok(()));
    let (needed, found) = (3, 2);
    let refused = Err(KeyRecordError::TooFewDeals { needed, found });
    assert_eq!(record(&deals[2..]), refused);
    let dealer = SeatNo(1);
    let twice = [1, 1, 2].map(|dealer: usize| deals[dealer].clone());
    assert_eq!(record(&twice), Err(KeyRecordError::SameDealer { dealer }));
}

#[test]
fn keys_are_different_for_each_context_and_threshold() {
    let secret = KeySecret::generate().unwrap();
    let [first, second] = ["first", "second"].map(Digest::of);
    let polynomials = [(first, 3), (second, 3), (first, 4)]
        .map(|(context, threshold)| secret.polynomial(&context, threshold).to_vec());
    let mut coefficients: Vec<[u8; 32]> = polynomials
        .concat()
        .iter()
        .map(Scalar::to_bytes)
        .chain([first, second].map(|context| secret.reception_secret(&context).to_bytes()))
        .collect();
    coefficients.sort_unstable();
    coefficients.dedup();
    assert_eq!(coefficients.len(), 12);
    assert_ne!(secret.as_bytes(), KeySecret::generate().unwrap().as_bytes());
    assert_eq!(format!("{secret:?}"), "KeySecret");
}

#[test]
fn the_identity_point_is_no_key() {
    let identity = [0; 32];
    assert_eq!(JointKey::from_bytes(&identity), None);
    assert!(postcard::from_bytes::<JointKey>(&identity).is_err());
    let mut announcement = serde_json::to_value(KeySecret::from_bytes([1; 32]).announce(&Digest::ZERO, 1)).unwrap();
    announcement["reception_key"] = hex::encode(identity).into();
    let announcement = serde_json::from_value(announcement).unwrap();
    let seat = SeatNo(0);
    let setup = KeySetup::new(Digest::ZERO, 1, BTreeMap::from([(seat, announcement)]));
    assert_eq!(setup, Err(KeySetupError::Identity { seat }));
}

#[test]
fn a_joint_key_has_one_text_and_one_binary_form() {
    let seats = Seats::new(4);
    let record = KeyRecord::from_deals(&seats.setup, &seats.deals()).unwrap();
    let key = record.key();
    let text = format!("\"{}\"", hex::encode(key.to_bytes()));
    assert_eq!(serde_json::to_string(&key).unwrap(), text);
    assert_eq!(serde_json::from_str::<JointKey>(&text).unwrap(), key);
    assert_eq!(postcard::to_vec(&key).unwrap(), key.to_bytes());
    let json = serde_json::to_string(&record).unwrap();
    assert_eq!(serde_json::from_str::<KeyRecord>(&json).unwrap(), record);

    let mut odd = key.to_bytes();
    odd[0] |= 1;
    assert_eq!(JointKey::from_bytes(&odd), None);
    let error = serde_json::from_str::<JointKey>(&format!("\"{}\"", hex::encode(odd)));
    let error = error.unwrap_err().to_string();
    assert!(error.starts_with("not the encoding of a point of ristretto255"), "{error}");
}

/// Seats with different versions of this program make joint keys together.
#[test]
fn the_messages_for_a_joint_key_are_stable() {
    let seats = Seats::new(4);
    let seat = SeatNo(1);
    let secret = &seats.secrets[&seat];
    let announcement = secret.announce(seats.setup.context(), seats.setup.threshold());
    let deal = Deal::new_with(&seats.setup, seat, secret, &mut Pseudorandom(0)).unwrap();
    let random = &mut Pseudorandom(0);
    let complaint = Complaint::new_with(&seats.setup, &deal, seat, secret, random).unwrap();
    let digest = |bytes: Result<Vec<u8>, _>| Digest::of(bytes.unwrap()).to_string();
    assert_eq!(
        [
            digest(postcard::to_vec(&announcement)),
            digest(postcard::to_vec(&deal)),
            digest(postcard::to_vec(&complaint)),
        ],
        [
            "3ad90ae925210de911ca503eb593707f1ba09fe9144603c6ee6d066f95d7d5d0",
            "ec3c2241388e29f6c467099df41b0c634691ca3fec10e070b9f9c2c363a66914",
            "532af3d152c0ad71c798bf49da0ba62e3d6b9be939f26208b7c0abf7277db33f",
        ]
    );
}
