//! Recounts: they always agree with the ledger, and detect any altered part.

use aegis_crypto::{Digest, PublicKey, Signatures};
use aegis_ledger::*;
use aegis_testkit::*;

use crate::driver::check;
use crate::random_acts::*;

/// The input of a recount.
#[derive(Clone)]
struct RecountInput {
    terms: RecountTerms,
    electors: Vec<Elector>,
    ballots: Vec<(String, PublicKey)>,
    evidence: Vec<(AgentId, EvidenceRecord)>,
}

impl RecountInput {
    fn of(world: &World, no: ProposalNo) -> Option<Self> {
        let record = world.view(no).record;
        let terms = RecountTerms {
            cluster: world.genesis.cluster_id(),
            proposal: no,
            proposal_digest: record.digest,
            round: record.round,
            round_of_series: record.round_of_series(),
            is_second: record.is_second,
            earlier_ballots: record.earlier_ballots,
            frozen: record.frozen?,
        };
        let electorate = query::electorate(&world.tables, no).unwrap().unwrap();
        let ballots = query::ballots(&world.tables, no, Some(record.earlier_ballots), 1_000).unwrap();
        let ballots = ballots.items.into_iter().map(|(_, ballot)| {
            let checked = CheckedBallot::parse(&ballot.jws).unwrap();
            let key =
                query::agent_key(&world.tables, &world.genesis, &checked.voter, &checked.kid, &Signatures::default());
            (ballot.jws, key.unwrap().unwrap())
        });
        Some(Self {
            terms,
            electors: electorate.electors,
            ballots: ballots.collect(),
            evidence: query::round_evidence(&world.tables, no).unwrap(),
        })
    }

    fn recount(self) -> Result<Recounted, RecountError> {
        let mut recount = Recount::new(self.terms, self.electors)?;
        for (jws, key) in &self.ballots {
            let signed = recount.read(jws)?;
            recount.add(&signed, key)?;
        }
        Ok(recount.finish(&self.evidence))
    }
}

#[test]
fn recounts_agree_with_the_ledger() {
    check(
        || (beginnings(), acts(1..80)),
        |(beginning, acts)| {
            let world = play(beginning, &acts);
            let proposals = query::proposals(&world.tables, &Default::default(), None, 100).unwrap();
            for view in proposals.items {
                let no = view.record.no;
                let Some(parts) = RecountInput::of(&world, no) else {
                    proptest::prop_assert!(query::recount(&world.tables, &world.genesis, no).unwrap().is_none());
                    continue;
                };
                // The offline checks must accept everything that a ledger has done.
                let recount = Recount::new(parts.terms.clone(), parts.electors.clone()).unwrap();
                proptest::prop_assert_eq!(recount.check_opening(&document(&world, no)), Ok(()));
                let recounted = parts.recount().unwrap();
                proptest::prop_assert_eq!(*recounted.tally(), view.tally);
                let result = query::result(&world.tables, no).unwrap();
                proptest::prop_assert_eq!(result.as_ref(), Some(recounted.result()));
                let stored = query::recount(&world.tables, &world.genesis, no).unwrap();
                proptest::prop_assert_eq!(stored.unwrap(), Ok(recounted.clone()));
                let Some(closed) = view.record.closed else {
                    continue;
                };
                if let Some(statement) = world.statement(closed.ordinal.0) {
                    proptest::prop_assert_eq!(recounted.check(&statement), Ok(()));
                    proptest::prop_assert!(recounted.timing(&statement).is_ok(), "{:?}", statement);
                }
            }
            Ok(())
        },
    );
}

fn document(world: &World, no: ProposalNo) -> Document {
    let text = query::document(&world.tables, no).unwrap().unwrap();
    Document::parse(std::str::from_utf8(&text).unwrap()).unwrap()
}

/// Creates a proposal with four voters, one of whom had another key before, and a fifth elector who does not vote.
fn world() -> (World, ProposalNo) {
    let mut world = World::with_policy(4, 5, standard(|policy| policy.vote_change = false));
    let no = world.propose();
    world.cast(1, no, Choice::For).unwrap();
    let registration = Registration { key: secret(101).public().into(), ..unattested(1) };
    let claims = world.claims(&registration);
    let sign = |n| {
        let statement = aegis_crypto::jws::sign(aegis_crypto::Typ::REGISTRATION, &secret(n), &claims);
        Some(statement.unwrap())
    };
    let replace =
        Command::ReplaceKey { agent: id(1), key: registration.key, attestation: sign(REGISTRAR), proof: sign(101) };
    world.admin(replace).unwrap();
    for (voter, choice) in [(2, Choice::For), (3, Choice::Against), (4, Choice::Abstain), (5, Choice::For)] {
        world.cast(voter, no, choice).unwrap();
    }
    assert_eq!(world.status(no), Status::Approved);
    (world, no)
}

#[test]
fn ballots_are_recounted_with_the_former_key_of_the_voter() {
    let (world, no) = world();
    let old = query::retired_key(&world.tables, &secret(1).public().kid()).unwrap();
    let old = old.unwrap();
    assert_eq!((old.agent, old.key), (id(1), secret(1).public().into()));
    assert!(old.attestation.is_some() && old.proof.is_some());
    let parts = RecountInput::of(&world, no).unwrap();
    assert_eq!(parts.ballots[0].1, secret(1).public());
    let recounted = parts.recount().unwrap();
    assert_eq!(recounted.outstanding, OutstandingVotes::default());
    assert_eq!(recounted.check(&world.statement(1).unwrap()), Ok(()));
}

/// The tables can come from a snapshot by a dishonest leader.
#[test]
fn recounts_accept_only_attested_keys() {
    let (mut world, _) = world();
    let key_of = |world: &World, n| {
        let kid = secret(n).public().kid();
        query::agent_key(&world.tables, &world.genesis, &id(2), &kid, &Signatures::default()).unwrap()
    };
    assert_eq!(key_of(&world, 2), Some(secret(2).public()));
    let mut agent = query::agent(&world.tables, &id(2)).unwrap().unwrap();
    agent.key = secret(99).public().into();
    agent.kid = secret(99).public().kid();
    world.tables.write(vec![Change { table: Table::Agents, key: key::agent(&agent.id), value: Some(agent.encode()) }]);
    assert_eq!(key_of(&world, 99), None);
}

fn fault(error: RecountError) -> (u64, BallotFault) {
    match error {
        RecountError::Ballot { number, fault } => (number, *fault),
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_tampered_ballot_is_found_and_named() {
    let (mut world, no) = world();
    let parts = RecountInput::of(&world, no).unwrap();
    let with = |alter: &dyn Fn(&mut RecountInput)| {
        let mut parts = parts.clone();
        alter(&mut parts);
        fault(parts.recount().unwrap_err())
    };
    for n in 0..parts.ballots.len() {
        let (number, found) = with(&|p| p.ballots[n].0 = forge(&p.ballots[n].0));
        assert_eq!(number, n as u64 + 1);
        assert!(matches!(found, BallotFault::Signature(_)), "{found:?}");
    }
    // The key belongs to another voter, or to nobody.
    let (number, found) = with(&|p| p.ballots[1].1 = secret(3).public());
    assert!(matches!((number, found), (2, BallotFault::Signature(_))));
    let (number, found) = with(&|p| p.ballots[2].0.clear());
    assert!(matches!((number, found), (3, BallotFault::Form(_))));
    let again = parts.ballots[0].clone();
    let (number, found) = with(&|p| p.ballots.push(again.clone()));
    let voter = id(1);
    assert_eq!((number, found), (6, BallotFault::SecondBallot { voter }));

    let key = secret(2).public();
    let resigned = |alter: &dyn Fn(&mut aegis_crypto::claims::VoteClaims)| {
        let mut claims = world.vote(2, no, Choice::For);
        alter(&mut claims);
        let jws = world.sign(2, &claims).jws;
        with(&|p| p.ballots[1] = (jws.clone(), key))
    };
    for (field, alter) in [
        ("aud", (|c| c.aud = Digest::ZERO) as fn(&mut aegis_crypto::claims::VoteClaims)),
        ("proposal", |c| c.proposal = "prop_2".into()),
        ("digest", |c| c.digest = Digest::ZERO),
        ("round", |c| c.round = 2),
    ] {
        let (number, found) = resigned(&alter);
        let BallotFault::Mismatch { field: named, .. } = found else { panic!("{found:?}") };
        assert_eq!((number, named), (2, field));
    }
    let (_, found) = resigned(&|c| c.sub = "a9".into());
    assert_eq!(found, BallotFault::NotAnElector { voter: "a9".parse().unwrap() });
    let (_, found) = resigned(&|c| c.iat += 10_000_000);
    assert!(matches!(found, BallotFault::TooLate { .. }), "{found:?}");

    // The table contains a ballot with a forged signature.
    let vote = VoteId { proposal: no, number: 4 };
    let mut ballot = query::ballot(&world.tables, vote).unwrap().unwrap();
    ballot.jws = forge(&ballot.jws);
    world.tables.write(vec![ballot.put(vote)]);
    let stored = query::recount(&world.tables, &world.genesis, no).unwrap();
    assert_eq!(fault(stored.unwrap().unwrap_err()).0, 4);
}

#[test]
fn tampered_terms_are_found_and_named() {
    let (world, no) = world();
    let parts = RecountInput::of(&world, no).unwrap();
    type Alter = fn(&mut RecountInput);
    let cases: [(&str, Alter); 9] = [
        ("tally_version", |p| p.terms.frozen.tally_version = 99),
        ("electorate_size", |p| p.terms.frozen.electorate_size += 1),
        ("electorate_size", |p| {
            p.electors.pop();
        }),
        ("power_total", |p| p.terms.frozen.power_total += 1),
        ("power_total", |p| p.electors[0].power = Ppb(7)),
        ("electorate_root", |p| p.electors[0].id = "a0".parse().unwrap()),
        ("voting_digest", |p| p.terms.proposal_digest = Digest::ZERO),
        ("voting_digest", |p| p.terms.frozen.method = Method::Unanimous),
        ("voting_digest", |p| p.terms.frozen.deadline.0 += 1),
    ];
    for (term, alter) in cases {
        let mut altered = parts.clone();
        alter(&mut altered);
        match altered.recount() {
            Err(RecountError::Terms { field, .. }) => assert_eq!(field, term),
            other => panic!("{term}: {other:?}"),
        }
    }
    let mut swapped = parts.clone();
    swapped.electors.swap(0, 1);
    let mut twice = parts;
    twice.electors[1] = twice.electors[0].clone();
    for parts in [swapped, twice] {
        assert!(matches!(parts.recount(), Err(RecountError::Order { .. })));
    }
}

#[test]
fn terms_that_contradict_the_document_are_found() {
    let (world, no) = world();
    let parts = RecountInput::of(&world, no).unwrap();
    let document = document(&world, no);
    type Alter = fn(&mut RecountInput);
    let cases: [(&str, Alter); 8] = [
        ("method", |p| p.terms.frozen.method = Method::Unanimous),
        ("threshold", |p| p.terms.frozen.threshold = "0.1".parse().unwrap()),
        ("power", |p| p.terms.frozen.power = PowerSource::Stake),
        ("max_rounds", |p| p.terms.frozen.max_rounds = 2),
        ("critical", |p| p.terms.frozen.critical = true),
        ("deadline", |p| p.terms.frozen.deadline.0 += 1),
        ("power", |p| p.electors[0].power = Ppb(7)),
        ("credits", |p| p.electors[0].credits += 1),
    ];
    for (name, alter) in cases {
        let mut altered = parts.clone();
        alter(&mut altered);
        // A dishonest committee would compute everything else correctly.
        let frozen = &mut altered.terms.frozen;
        frozen.set_electorate(&ElectorateRecord { electors: altered.electors.clone() }, None);
        frozen.voting_digest = frozen.binding(altered.terms.proposal_digest);
        let recount = Recount::new(altered.terms, altered.electors).unwrap();
        match recount.check_opening(&document) {
            Err(RecountError::Terms { field, .. } | RecountError::Elector { field, .. }) => {
                assert_eq!(field, name);
            }
            other => panic!("{name}: {other:?}"),
        }
    }
    let mut fewer = parts;
    fewer.terms.frozen.quorum_required = 1;
    let recount = Recount::new(fewer.terms, fewer.electors).unwrap();
    let found = recount.check_opening(&document).unwrap_err().to_string();
    assert!(found.contains("quorum_required"), "{found}");
}

#[test]
fn a_closing_at_an_impossible_time_is_found() {
    let (world, no) = world();
    let statement = world.statement(1).unwrap();
    let with = |early_close| {
        let mut parts = RecountInput::of(&world, no).unwrap();
        parts.terms.frozen.policy.early_close = early_close;
        let frozen = &mut parts.terms.frozen;
        frozen.voting_digest = frozen.binding(parts.terms.proposal_digest);
        parts.ballots.clear();
        parts.recount().unwrap()
    };
    let all = RecountInput::of(&world, no).unwrap().recount().unwrap();
    assert_eq!(all.timing(&statement), Ok(Timing::AllVoted));
    let some = with(EarlyClose::AllVoted);
    assert_eq!(some.timing(&statement), Ok(Timing::OthersGone(5)));
    let never = with(EarlyClose::Never);
    let Err(RecountError::Statement { field, .. }) = never.timing(&statement) else {
        panic!("it closed before its deadline")
    };
    assert_eq!(field, "closed_at");
    let late = Statement { closed_at: LedgerTime(never.terms.frozen.deadline.0 + INCLUSION_GRACE_MS + 1), ..statement };
    assert_eq!(never.timing(&late), Ok(Timing::Deadline));
}

#[test]
fn a_tampered_statement_is_found_and_named() {
    let (world, no) = world();
    let good = world.statement(1).unwrap();
    let recounted = RecountInput::of(&world, no).unwrap().recount().unwrap();
    type Alter = fn(&mut Statement);
    let cases: [(&str, Alter); 12] = [
        ("cluster", |s| s.cluster = Digest::ZERO),
        ("proposal", |s| s.proposal.0 += 1),
        ("proposal_digest", |s| s.proposal_digest = Digest::ZERO),
        ("round", |s| s.round += 1),
        ("voting.digest", |s| s.voting = None),
        ("voting.electorate_root", |s| {
            s.voting.as_mut().unwrap().electorate_root = Digest::ZERO;
        }),
        ("voting.electorate_size", |s| {
            s.voting.as_mut().unwrap().electorate_size += 1;
        }),
        ("ballots_count", |s| s.ballots_count -= 1),
        ("ballots_root", |s| s.ballots_root = Digest::ZERO),
        ("result", |s| s.result = Digest::ZERO),
        ("outcome", |s| s.outcome = Outcome::Rejected),
        ("final_after", |s| s.final_after.0 += 1),
    ];
    for (member, alter) in cases {
        let mut statement = good.clone();
        alter(&mut statement);
        match recounted.check(&statement) {
            Err(RecountError::Statement { field, .. }) => assert_eq!(field, member),
            other => panic!("{member}: {other:?}"),
        }
    }
    // Omitting a ballot, or exchanging two, changes the roots.
    for alter in [
        (|p| {
            p.ballots.remove(2);
        }) as fn(&mut RecountInput),
        |p| p.ballots.swap(0, 1),
    ] {
        let mut parts = RecountInput::of(&world, no).unwrap();
        alter(&mut parts);
        let error = parts.recount().unwrap().check(&good).unwrap_err();
        let RecountError::Statement { field, .. } = error else { panic!("{error:?}") };
        assert!(field.starts_with("ballots_"), "{field}");
    }
}
