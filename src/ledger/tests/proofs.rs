//! Every proof that a node can serve from its tables verifies: the bundle of every round, and the proof of every ballot.

use std::collections::BTreeSet;
use std::io::Cursor;

use aegis_answers::bundle::writer::{self, ArrayPosition, BundleHead, BundleRequest};
use aegis_crypto::{Digest, merkle};
use aegis_ledger::*;
use aegis_testkit::*;
use aegis_verify::{BundleFile, Check, Checks, ProvenBundle};

use crate::restores::restored;
use crate::verdicts::assert_verdicts_hold;

/// Returns the numbers of the bundles and of the ballots that were verified.
pub fn assert_proofs_verify(world: &World) -> (usize, usize) {
    let (tables, mut verified) = (&world.tables, (0, 0));
    let mut records = Vec::new();
    ProposalRecord::each(tables, &[], None, |_, record| {
        records.push(record);
        Ok(())
    })
    .unwrap();
    for record in records.iter().filter(|it| query::deleted_ballots(tables, it.no).unwrap().is_none()) {
        let rounds = query::rounds(tables, record.no, None, usize::MAX).unwrap().items;
        let closings = rounds.iter().map(|(_, round)| round.closing).chain(record.closed.as_ref().map(|it| it.ordinal));
        let is_whole = query::document(tables, record.no).unwrap().is_some_and(|it| Digest::of(it) == record.digest);
        for ordinal in BTreeSet::from_iter(closings.filter(|_| is_whole)) {
            verified.0 += usize::from(verified_bundle(world, record.no, ordinal).is_some());
        }
        for (vote, ballot) in query::ballots(tables, record.no, None, 10_000).unwrap().items {
            let counted = query::counted_ballot(tables, vote, ballot.round).unwrap();
            assert_eq!(counted.is_some(), rounds.iter().any(|(number, _)| *number == ballot.round), "{vote}");
            if let Some(counted) = counted {
                let proof = query::BallotTree::read(tables, &counted).unwrap().prove(&counted).unwrap();
                let leaf = merkle::leaf_hash(ballot.jws.as_bytes());
                merkle::verify_inclusion(&leaf, counted.index, counted.size, &proof, &counted.root).unwrap();
                verified.1 += 1;
            }
        }
    }
    assert_verdicts_hold(world, &records);
    verified
}

pub fn foundings(world: &World) -> Vec<Founding> {
    let records = FoundingRecord::all(&world.tables).unwrap().into_iter();
    records.map(|founding| Founding::read(&world.genesis, &founding.statements).unwrap()).collect()
}

/// Returns `None` if the closing has no certificate, or if a test has contested it with something that is no ballot.
fn verified_bundle(world: &World, proposal: ProposalNo, ordinal: Ordinal) -> Option<ProvenBundle> {
    let World { tables, genesis, .. } = world;
    let certificate = query::certificate(tables, ordinal).unwrap()?;
    if query::omissions(tables, ordinal).unwrap().iter().any(|it| CheckedBallot::parse(&it.jws).is_err()) {
        return None;
    }
    let request = BundleRequest { proposal, ordinal, certificate, justifications: true, author_signature: true };
    let BundleHead { head, arrays } = writer::begin(genesis, tables, request, |_| Ok(Err("none".to_owned()))).unwrap();
    let (mut text, mut next) = (head.into_bytes(), Some(ArrayPosition::FIRST));
    while let Some(position) = next {
        let piece;
        (piece, next) = arrays.write(genesis, tables, position).unwrap();
        text.extend(piece);
    }
    let foundings = foundings(world);
    let mut report = Vec::<Check>::new();
    let checks = &mut Checks::new(&mut report);
    let proven = BundleFile::open(checks, Cursor::new(text))
        .and_then(|file| file.recount(checks, genesis, foundings))
        .and_then(|proven| proven.check_log(checks).map(|()| proven));
    Some(proven.unwrap_or_else(|error| panic!("the bundle of closing {ordinal} of {proposal}: {error:?} {report:#?}")))
}

#[test]
fn the_rounds_before_an_appeal_and_the_ballots_after_a_restore_have_proofs() {
    for level in [Level::Three, Level::Nine, Level::LATEST] {
        let mut world = World::with_committee_at(level, 4).and_agents(5);
        world.install(standard(|it| (it.threshold, it.max_rounds) = ("0.8".parse().unwrap(), 2))).unwrap();
        let proposal = world.propose();
        for _ in 0..2 {
            for sides in ["..faa", "..fff"] {
                world.sides(proposal, "ff");
                world = restored(&world);
                world.sides(proposal, sides);
                world.recount_and_certify(proposal);
            }
            if !world.view(proposal).record.is_second {
                world.act(agent(1), acts::Appeal { proposal, grounds: "Unheard".to_owned() }.into()).unwrap();
                let granted = acts::DecideAppeal { proposal, revote: true, reason: "Rushed".to_owned() };
                world.act(Principal::Administrator, granted.into()).unwrap();
            }
        }
        assert_eq!(assert_proofs_verify(&world.raised_to(Level::LATEST)), (4, 20));
    }
}
