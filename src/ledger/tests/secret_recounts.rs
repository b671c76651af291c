//! Recounts of secret votes by somebody who has only the public records.

use std::error::Error as _;

use aegis_crypto::{Digest, SeatNo, Signatures};
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::seats::{SeatWorld as _, Seats};

/// A decided secret vote: its recount without the decryption, and the decryption.
struct Decided {
    world: World,
    no: ProposalNo,
    recounted: Recounted,
    decryption: Decryption,
}

fn decided() -> Decided {
    let mut world = World::with_secret_votes(4, 5, standard(|_| ()));
    let mut seats = Seats::default();
    seats.work(&mut world);
    let no = world.propose_secret(json!({})).unwrap();
    for (voter, side) in (1..).zip(["for", "against", "for", "for", "abstain"]) {
        world.cast_secret(voter, no, &[side]).unwrap();
    }
    let recounted = world.recount_and_certify(no);
    assert_eq!(recounted.outcome(), Outcome::Sealed);
    seats.work(&mut world);
    let closed = world.view(no).record.closed.unwrap();
    let decryption = query::decryption(&world.tables, closed.ordinal).unwrap().unwrap();
    Decided { world, no, recounted, decryption }
}

impl Decided {
    fn decrypt(&self, decryption: &Decryption) -> Result<Recounted, RecountError> {
        let committee = self.world.genesis.committee().unwrap();
        let recounted = self.recounted.clone();
        recounted.decrypt(decryption, committee, &Signatures::default())
    }
}

#[test]
fn the_public_records_prove_the_result() {
    let vote = decided();
    let recounted = vote.decrypt(&vote.decryption).unwrap();
    assert_eq!(recounted.outcome(), Outcome::Approved);
    assert_eq!(recounted.tally().heads, [3, 1, 1]);
    let closed = vote.world.view(vote.no).record.closed.unwrap();
    let statement = vote.world.statement(closed.ordinal.0).unwrap();
    assert_eq!(recounted.check(&statement), Ok(()));
    assert_eq!(recounted.timing(&statement), Ok(Timing::AllVoted));
    let altered = Statement { outcome: Outcome::Rejected, ..statement };
    assert!(recounted.check(&altered).is_err());

    let document = query::document(&vote.world.tables, vote.no).unwrap().unwrap();
    let document = Document::parse(str::from_utf8(&document).unwrap()).unwrap();
    let recount = query::begin_recount(&vote.world.tables, &vote.world.genesis, vote.no);
    let recount = recount.unwrap().unwrap().unwrap();
    assert_eq!(recount.check_opening(&document), Ok(()));
}

#[test]
fn a_false_decryption_proves_nothing() {
    let vote = decided();
    let other = decided();
    type Alter = fn(&mut Decryption, &Decryption);
    let cases: [(&str, Alter); 10] = [
        ("made by the committee", |it, _| it.joint_key.id.committee = Digest::ZERO),
        ("another joint key", |it, other| it.shares = other.shares.clone()),
        ("did not close with encrypted ballots", |it, _| {
            (it.sealed.outcome, it.sealed.supersedes) = (Outcome::Cancelled, None);
        }),
        ("belongs to the cluster", |it, _| it.joint_key.id.cluster = Digest::ZERO),
        ("belongs to epoch 1", |it, _| it.joint_key.id.epoch = 1),
        ("seat 0 has not confirmed", |it, _| it.joint_key.id.number += 1),
        ("2 seats have confirmed", |it, _| {
            it.joint_key.confirmations.retain(|seat, _| *seat < SeatNo(2));
        }),
        ("another joint key", |it, other| it.joint_key = other.joint_key.clone()),
        ("seat 0 is false", |it, other| {
            it.partial_decryptions = other.partial_decryptions.clone();
        }),
        ("3 partial decryptions are needed", |it, _| it.partial_decryptions.truncate(2)),
    ];
    for (expected, alter) in cases {
        let mut altered = vote.decryption.clone();
        alter(&mut altered, &other.decryption);
        let error = vote.decrypt(&altered).unwrap_err();
        let fault = error.source().unwrap();
        let words = match fault.source() {
            Some(source) => source.to_string(),
            None => fault.to_string(),
        };
        assert!(words.contains(expected), "{words}");
    }
    let mut altered = vote.decryption.clone();
    altered.sealed.ballots_count += 1;
    assert!(matches!(vote.decrypt(&altered), Err(RecountError::Statement { .. })));
}
