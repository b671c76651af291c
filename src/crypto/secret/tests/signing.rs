use curve25519_dalek::edwards::EdwardsPoint;
use curve25519_dalek::ristretto::RistrettoPoint;
use proptest::prelude::*;
use zeroize::Zeroizing;

use super::*;
use crate::secret::edwards::to_edwards;
use crate::secret::encoding::Point;

fn bytes<const N: usize>(digits: &str) -> [u8; N] {
    hex::decode(digits).unwrap().try_into().unwrap()
}

fn scalar(digits: &str) -> Scalar {
    Scalar::from_canonical_bytes(bytes(digits)).unwrap()
}

fn public(secret: &Scalar) -> Point {
    Point(RistrettoPoint::mul_base(secret))
}

/// The numbers are those of RFC 9591, appendix E.1. The key goes through ristretto255, as the seats' keys do.
#[test]
fn the_vectors_of_rfc_9591_pass() {
    let secret = scalar("7b1c33d3f5291d85de664833beb1ad469f7fb6025a0ec78b3a790c6e13a98304");
    let participants = [
        (
            0,
            "929dcc590407aae7d388761cddb0c0db6f5627aea8e217f4a033f2ec83d93509",
            "06894e04ee4aceec8619d5f6a0a180e2f47194d2ac306cba586b555e7c48d765\
             40d6f879ff22e22409f7d808fed81f37118e7d3e4af71c0f44c60207553bcbce",
            "9b116f12589591a7e23fe8048059ab10ab48e67739e7a2fb3890f61a7999478c\
             c39b66b7dfccb122da24f13587f9a08c4347cae70046ca15169adf90ba65854d",
            "60997f0142e43e8005027fe5ab7447dac00d22c2d7ddd9571a02613ba7d81c08",
        ),
        (
            2,
            "d3cb090a075eb154e82fdb4b3cb507f110040905468bb9c46da8bdea643a9a02",
            "fa5d950626782aade9e33fa781376d4888c2d1de7c37518bc248eb818ed0cdde\
             7459a4d14ded0e365b085271be8dc6600d5b88f3978a2174297ffa32001a5afc",
            "e679a2a971748ccfaabead4dbe8ac1def61275c186c79d471e1e45091ad1e687\
             b2a942478453fabb6bd3181c56ba657413447b4136e1daea2484d396d1a516b3",
            "79390e78bc59699c7af831f8f5fb478ec871a85f561a8641b5670ac4443f720f",
        ),
    ];
    let signers = participants.map(|(seat, secret, random, commitment, expected)| {
        let (seat, secret) = (SeatNo(seat), Zeroizing::new(scalar(secret)));
        let share = KeyShare { seat, secret };
        let nonces = SigningNonces::from_random(&share, &bytes(random));
        assert_eq!(hex::encode(nonces.commitment().0.concat()), commitment);
        (share, nonces, expected)
    });
    let shares = signers.iter().map(|(it, ..)| (it.seat, public(&it.secret)));
    let record =
        KeyRecord { key: JointKey::new(public(&secret)).unwrap(), threshold: 2, public_shares: shares.collect() };
    assert_eq!(
        hex::encode(to_edwards(record.key.point()).compress().0),
        "15d21ccd7ee42959562fc8aa63224c8851fb3ec85a3faf66040d380fb9738673"
    );
    let commitments = signers.iter().map(|it| (it.0.seat, it.1.commitment()));
    let session = SigningSession::with_offset(&record, Scalar::ZERO, &commitments.collect(), b"test");
    let session = session.unwrap();
    let shares = signers.map(|(share, nonces, expected)| {
        let made = session.sign(&share, nonces).unwrap();
        assert_eq!(hex::encode(made.0), expected);
        session.verify(share.seat, &made).unwrap();
        (share.seat, made)
    });
    assert_eq!(
        hex::encode(session.combine(&shares.into()).unwrap()),
        "154fb694ee7fcb37bf2381d94488c2a84b03b3352ad085feca81ad26d45852b7\
         ecfe971ce4da95c4a95db93ac376b053897fca212ef85f99cf696bffeb178f07"
    );
}

/// The page's values were computed with Python's integers and hashlib.
#[test]
fn the_vectors_of_the_format_page_pass() {
    let page = include_str!("../../../../docs/signer-format.md");
    for secret in [1_u8, 2, 5] {
        let point = public(&secret.into());
        let [from, to] = [point.to_bytes(), to_edwards(&point.0).compress().0].map(hex::encode);
        assert!(page.contains(&format!("| {secret} | `{from}` | `{to}` |")));
    }
    let key = JointKey::new(public(&5_u8.into())).unwrap();
    let id = "14befeb78062f104f7690b3dda164028348a7853b10bf273119750632f20e42b";
    let signer = id.parse().unwrap();
    let offset = hex::encode(key.offset(&signer).as_bytes());
    let derived = hex::encode(key.signing_key(&signer).to_bytes());
    assert!(page.contains(&format!("| offset | `{offset}` |")));
    assert!(page.contains(&format!("| public key | `{derived}` |")));
}

#[test]
fn every_quorum_signs_for_one_signer_and_one_message() {
    let seats = Seats::new(4);
    let deals = seats.deals();
    let record = KeyRecord::from_deals(&seats.setup, &deals).unwrap();
    let (signer, other) = (Digest::of("prod"), Digest::of("test"));
    for absent in 0..4 {
        let mut shares = seats.shares(&deals);
        shares.remove(absent);
        let nonces = shares.iter().map(|it| SigningNonces::generate(it).unwrap());
        let nonces: Vec<_> = nonces.collect();
        let commitments = shares.iter().zip(&nonces);
        let commitments = commitments.map(|(share, it)| (share.seat, it.commitment()));
        let commitments = commitments.collect();
        let session = |signer, message: &[u8]| SigningSession::new(&record, signer, &commitments, message).unwrap();
        let honest = session(&signer, b"pay");
        let sign = |(share, nonces): (&KeyShare, _)| (share.seat, honest.sign(share, nonces).unwrap());
        let mut made: BTreeMap<_, _> = shares.iter().zip(nonces).map(sign).collect();
        for (seat, share) in &made {
            assert_eq!(honest.verify(*seat, share), Ok(()));
            assert!(session(&other, b"pay").verify(*seat, share).is_err());
            assert!(session(&signer, b"pay more").verify(*seat, share).is_err());
        }
        let signature = honest.combine(&made).unwrap();
        let verify = |signer| record.key.signing_key(signer).verify(b"pay", &signature);
        assert!(verify(&signer).is_ok() && verify(&other).is_err());
        made.pop_first();
        assert!(honest.combine(&made).is_err());
    }
}

#[test]
fn a_commitment_of_small_order_is_invalid() {
    let valid = EdwardsPoint::mul_base(&Scalar::ONE).compress().0;
    assert!(NonceCommitment([valid; 2]).is_valid());
    for point in curve25519_dalek::constants::EIGHT_TORSION {
        assert!(!NonceCommitment([valid, point.compress().0]).is_valid());
    }
}

proptest! {
    #[test]
    fn a_converted_point_has_the_same_logarithm(secret: [u8; 32]) {
        let secret = Scalar::from_bytes_mod_order(secret);
        prop_assert_eq!(to_edwards(&public(&secret).0), EdwardsPoint::mul_base(&secret));
    }
}
