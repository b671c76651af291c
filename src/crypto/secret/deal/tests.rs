use super::*;
use crate::secret::tests::{Pseudorandom, Seats};
use crate::secret::{Complaint, KeyShare, Verdict};

const DEALER: SeatNo = SeatNo(1);
const VICTIM: SeatNo = SeatNo(2);

/// Makes a deal with a valid proof, after `alter` has changed its contents.
fn altered(seats: &Seats, alter: impl FnOnce(&mut Contents)) -> Deal {
    let setup = &seats.setup;
    let polynomial = seats.secrets[&DEALER].polynomial(setup.context(), setup.threshold());
    let mut random = Pseudorandom(0);
    let ephemeral = random.scalar().unwrap();
    let mut contents = Contents::new(setup, DEALER, &polynomial, &ephemeral);
    alter(&mut contents);
    let secrets = [&polynomial[0], &ephemeral];
    let proof = Proof::new(setup, &contents, secrets, &mut random).unwrap();
    Deal { contents, proof }
}

#[test]
fn a_dealer_of_a_wrong_share_is_convicted() {
    let seats = Seats::new(4);
    let setup = &seats.setup;
    let deal = altered(&seats, |contents| {
        contents.masked_shares[2].0 += Scalar::ONE;
    });
    assert_eq!(deal.check(setup), Ok(()));
    for (seat, secret) in &seats.secrets {
        let wrong = Err(WrongShare { dealer: DEALER, seat: *seat });
        let expected = if *seat == VICTIM { wrong } else { Ok(()) };
        assert_eq!(deal.check_share(setup, *seat, secret), expected);
    }
    let secret = &seats.secrets[&VICTIM];
    assert!(KeyShare::from_deals(setup, [&deal], VICTIM, secret).is_err());

    let complaint = Complaint::new(setup, &deal, VICTIM, secret).unwrap();
    assert_eq!((complaint.seat(), complaint.dealer()), (VICTIM, DEALER));
    assert_eq!(complaint.judge(setup, &deal), Verdict::WrongShare);

    // The complaint is about this deal only, and its proof is valid only as it is.
    let honest = altered(&seats, |_| ());
    assert_eq!(complaint.judge(setup, &honest), Verdict::FalseComplaint);
    let bytes = postcard::to_vec(&complaint).unwrap();
    for byte in 0..bytes.len() {
        let mut altered = bytes.clone();
        altered[byte] ^= 1 << (byte % 8);
        if let Ok(complaint) = postcard::from_bytes::<Complaint>(&altered) {
            let verdict = complaint.judge(setup, &deal);
            assert_eq!(verdict, Verdict::FalseComplaint, "byte {byte}");
        }
    }
}

#[test]
fn a_false_complaint_is_void() {
    let seats = Seats::new(4);
    let setup = &seats.setup;
    let deal = altered(&seats, |_| ());
    assert_eq!(deal.check(setup), Ok(()));
    let accuse = |seat, secret| {
        let complaint = Complaint::new(setup, &deal, seat, secret).unwrap();
        complaint.judge(setup, &deal)
    };
    for (seat, secret) in &seats.secrets {
        assert_eq!(accuse(*seat, secret), Verdict::FalseComplaint);
    }
    // The point of another seat decrypts a wrong share, but the proof shows that it is not the right point.
    let stranger = &seats.secrets[&SeatNo(3)];
    assert_eq!(accuse(VICTIM, stranger), Verdict::FalseComplaint);
    assert_eq!(accuse(SeatNo(9), stranger), Verdict::FalseComplaint);
}

#[test]
fn a_deal_must_fit_the_setup() {
    let seats = Seats::new(4);
    let setup = &seats.setup;
    let check = |alter: fn(&mut Contents)| altered(&seats, alter).check(setup);
    let (expected, found) = (3, 2);
    let refused = Err(DealError::Commitments { expected, found });
    assert_eq!(check(|contents| contents.commitments.truncate(2)), refused);
    let (expected, found) = (4, 3);
    let refused = Err(DealError::Shares { expected, found });
    assert_eq!(check(|contents| contents.masked_shares.truncate(3)), refused);

    let dealer = DEALER;
    let refused = Err(DealError::OtherSecret { dealer });
    assert_eq!(check(|contents| contents.commitments.reverse()), refused);
    let other = Deal::new(setup, dealer, &seats.secrets[&VICTIM]);
    assert_eq!(other.map(|_| ()), refused);
    let dealer = VICTIM;
    let refused = Err(DealError::OtherSecret { dealer });
    assert_eq!(check(|contents| contents.dealer = VICTIM), refused);
    let dealer = SeatNo(200);
    let refused = Err(DealError::OtherSecret { dealer });
    assert_eq!(check(|contents| contents.dealer = SeatNo(200)), refused);
}

/// With the ephemeral point of another deal, a dealer could have a complaint reveal a share of that deal.
#[test]
fn an_ephemeral_point_cannot_be_copied() {
    let seats = Seats::new(4);
    let other = Deal::new(&seats.setup, VICTIM, &seats.secrets[&VICTIM]).unwrap();
    let copied = altered(&seats, |contents| {
        contents.ephemeral = other.contents.ephemeral;
    });
    let dealer = DEALER;
    let refused = Err(DealError::Proof { dealer });
    assert_eq!(copied.check(&seats.setup), refused);
}

#[test]
fn an_altered_deal_is_refused() {
    let seats = Seats::new(4);
    let deal = altered(&seats, |_| ());
    let bytes = postcard::to_vec(&deal).unwrap();
    for byte in 0..bytes.len() {
        let mut altered = bytes.clone();
        altered[byte] ^= 1 << (byte % 8);
        if let Ok(altered) = postcard::from_bytes::<Deal>(&altered) {
            assert!(altered.check(&seats.setup).is_err(), "byte {byte}");
        }
    }
    let other = Seats::of("another joint key", 4);
    assert!(deal.check(&other.setup).is_err());
}
