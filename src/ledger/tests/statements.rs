//! Statements: their canonical form, and the source of each field.

use aegis_crypto::{Digest, Jwk, canonicalize, merkle};
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

/// Creates an approved proposal with three voters, one of whom has also signed a contradicting ballot.
fn world() -> World {
    let mut world = World::with_committee(4).and_agents(3).and_equal_seqs();
    let no = world.propose();
    for (voter, choice) in [(1, Choice::For), (2, Choice::Against)] {
        world.now += 1_000;
        world.cast(voter, no, choice).unwrap();
    }
    world.cast(2, no, Choice::For).unwrap_err();
    world.now += 1_000;
    world.cast(3, no, Choice::For).unwrap();
    world
}

fn value(statement: &Statement) -> Value {
    serde_json::from_str(&statement.to_canonical()).unwrap()
}

#[test]
fn a_statement_has_the_documented_fields() {
    let world = world();
    let statement = world.statement(1).unwrap();
    let record = world.view(ProposalNo(1)).record;
    let frozen = record.frozen.unwrap();
    let ballots = query::ballots(&world.tables, ProposalNo(1), None, 10).unwrap();
    let closing = query::closing(&world.tables, Ordinal(1)).unwrap().unwrap();
    let audit = query::audit(&world.tables, closing.audit_entry, 1).unwrap();
    let document = query::document(&world.tables, ProposalNo(1)).unwrap();
    let jws = |n: usize| ballots.items[n].1.jws.as_bytes();
    let result = concat!(
        r#"{"choices":{"abstain":{"heads":"0","power":"0"},"#,
        r#""against":{"heads":"0","power":"0"},"for":{"heads":"2","power":"2000000000"}},"#,
        r#""delegated":"0","excluded":"1","flagged":"1","options":{"heads":"0","power":"0"},"#,
        r#""rules":{"budget":"0","electorate_size":"3","max_rounds":"1","#,
        r#""method":"simple_majority","options":[],"#,
        r#""policy":{"name":"standard","version":"2"},"power_total":"3000000000","#,
        r#""quorum_required":"1","tally_version":"2","threshold":"0.5"}}"#
    );
    // Computes the evidence digest as the documentation of the module `statement` describes it.
    let evidence = {
        let [piece] = &world.evidence(ProposalNo(1))[..] else { panic!() };
        let other = piece.other.as_ref().unwrap();
        let mut bytes = Vec::new();
        let mut text = |text: &[u8]| {
            bytes.extend((text.len() as u64).to_be_bytes());
            bytes.extend(text);
        };
        text(b"aegis/evidence/1");
        text(b"equivocation");
        text(b"a2");
        for number in [1_u64, 2, 1, 2] {
            bytes.extend(number.to_be_bytes());
        }
        bytes.extend((other.len() as u64).to_be_bytes());
        bytes.extend(other.as_bytes());
        bytes.extend(piece.time.0.to_be_bytes());
        Digest::of(bytes)
    };
    assert_eq!(
        value(&statement),
        json!({
            "audit_entry": closing.audit_entry.to_string(),
            "audit_hash": audit.items[0].hash,
            "ballots_count": "3",
            "ballots_root": merkle::root([jws(0), jws(1), jws(2)].into_iter()),
            "closed_at": world.now.to_string(),
            "cluster": world.genesis.cluster_id(),
            "evidence": evidence,
            "final_after": (world.now + 259_200_000).to_string(),
            "incarnation": "0",
            "index": world.index.to_string(),
            "ordinal": "1",
            "outcome": "approved",
            "proposal": "prop_1",
            "proposal_digest": Digest::of(document.unwrap()),
            "result": Digest::of(result),
            "round": "1",
            "version": "1",
            "voting": {
                "digest": frozen.voting_digest,
                "electorate_root": frozen.electorate_root,
                "electorate_size": "3",
            },
        })
    );
    assert_eq!(audit.items[0].kind, "closing");
}

#[test]
fn a_statement_is_canonical_and_parses_back() {
    let mut world = world();
    let change = json!({"add": {"name": "v9", "public_key": Jwk::from(secret(VALIDATOR + 9).public())}});
    let no = world.propose_change(change).unwrap();
    world.approve(no, 1..=3);
    for ordinal in [1, 2] {
        let statement = world.statement(ordinal).unwrap();
        let text = statement.to_canonical();
        assert_eq!(canonicalize(&text, 16).unwrap(), text);
        aegis_crypto::certificate::check_statement(&text).unwrap();
        assert_eq!(Statement::parse(&text), Ok(statement.clone()));
        assert_eq!(statement.differs_from(&text), None);
    }
    let next = world.statement(2).unwrap();
    let text = next.to_canonical();
    for invalid in [
        text.replace("{", "{ "),
        text.replace("\"round\":\"1\"", "\"round\":1"),
        text.replace("\"round\":\"1\"", "\"round\":\"01\""),
        text.replace("\"round\":\"1\"", "\"round\":\"+1\""),
        text.replace("\"round\":\"1\"", "\"round\":\"4294967296\""),
        text.replace("\"round\":\"1\",", ""),
        text.replace("\"round\":\"1\"", "\"round\":\"1\",\"supersedes\":null"),
        text.replace("\"round\":\"1\"", "\"round\":\"1\",\"surprise\":\"1\""),
        text.replace("\"version\":\"1\"", "\"version\":\"2\""),
        text.replace("\"prop_2\"", "\"prop_02\""),
        text.replace("approved", "adopted"),
        text.replace("\"epoch\":\"1\"", "\"epoch\":\"-1\""),
        format!("{text} "),
        "{}".to_owned(),
        "[]".to_owned(),
        format!("{}{}", text, " ".repeat(Statement::WITH_COMMITTEE_BYTES_MAX)),
    ] {
        assert_ne!(invalid, text);
        assert!(Statement::parse(&invalid).is_err(), "{invalid}");
    }
    let superseding = Statement { supersedes: Some(Ordinal(1)), ..next };
    let text = superseding.to_canonical();
    assert!(text.contains("\"round\":\"1\",\"supersedes\":\"1\",\"version\""));
    assert_eq!(Statement::parse(&text), Ok(superseding));
}

/// The longest possible statement: all numbers, the number of seats and their names have their greatest length.
#[test]
fn the_longest_statement_is_within_the_limits() {
    let seat =
        |n: u32| SeatRecord { name: format!("v{n:063}").parse().unwrap(), public_key: secret(n).public().into() };
    let plain = Statement {
        audit_entry: u64::MAX,
        ballots_count: u64::MAX,
        closed_at: LedgerTime(u64::MAX),
        final_after: LedgerTime(u64::MAX),
        incarnation: u64::MAX,
        index: LogIndex(u64::MAX),
        ordinal: Ordinal(u64::MAX),
        proposal: ProposalNo(u64::MAX),
        round: u32::MAX,
        supersedes: Some(Ordinal(u64::MAX)),
        outcome: Outcome::NoQuorum,
        ..world().statement(1).unwrap()
    };
    let len = plain.to_canonical().len();
    assert!(len <= Statement::BYTES_MAX / 2, "{len}");
    let with_committee = Statement {
        next_committee: Some(NextCommittee { epoch: u64::MAX, seats: (0..31).map(seat).collect() }),
        ..plain
    };
    let len = with_committee.to_canonical().len();
    assert!(len <= Statement::WITH_COMMITTEE_BYTES_MAX / 2, "{len}");
    assert_eq!(Statement::parse(&with_committee.to_canonical()), Ok(with_committee));
}

/// A restore begins a new incarnation. Validators sign the uncertified closings in it, and certified closings keep
/// their statements.
#[test]
fn a_statement_contains_the_incarnation_that_certifies_it() {
    let mut world = World::with_committee(4).and_agents(3);
    for _ in 0..2 {
        let no = world.propose();
        world.approve(no, 1..=3);
    }
    world.certify(1);
    let certified = world.statement(1).unwrap();
    let mut world = crate::restores::restored(&world);
    let head = query::core(&world.tables).unwrap().audit_head;
    let restored = Command::Restored { incarnation: 7, head };
    world.run(Principal::System, restored).unwrap();
    assert_eq!(world.statement(1).unwrap(), certified);
    assert_eq!(certified.incarnation, 0);
    assert_eq!(world.statement(2).unwrap().incarnation, 7);
    world.certify(2);
    assert_eq!(world.statement(2).unwrap().incarnation, 7);
    assert_eq!(world.statement(3), None);
}

/// One log entry can contain both the contradicting ballot and the one that closes the vote.
#[test]
fn a_statement_covers_evidence_from_the_closing_log_entry() {
    let ballots = |world: &World| {
        let no = ProposalNo(1);
        vec![world.sign(1, &world.vote(1, no, Choice::Against)), world.sign(2, &world.vote(2, no, Choice::For))]
    };
    let closed = |together: bool| {
        let mut world = World::with_agents(2).and_equal_seqs();
        let no = world.propose();
        world.cast(1, no, Choice::For).unwrap();
        let ballots = ballots(&world);
        let batches = if together { vec![ballots] } else { ballots.into_iter().map(|ballot| vec![ballot]).collect() };
        for batch in batches {
            world.run(Principal::Voters, Command::Cast(batch)).unwrap();
        }
        world.statement(1).unwrap().evidence
    };
    assert_eq!(closed(true), closed(false));
    let none = Digest::of([&16_u64.to_be_bytes()[..], b"aegis/evidence/1"].concat());
    assert_ne!(closed(true), none);
}
