//! Tests functions that are public only because programs for released versions can call them.

use std::io::Cursor;

use aegis_client::answers::spaces::Space;
use aegis_client::answers::votes::OpenVote;
use aegis_client::crypto::Digest;
use aegis_client::ledger::{LedgerTime, Quota, Refusal, SpaceRecord, Table};
use aegis_testkit::released;
use aegis_verify::{BundleFile, Checks, Pin, last_ballot};

const BUNDLE: &str = include_str!("../../../tests/data/released/f2c475c/approved.bundle");

const _: () = assert!(Table::Answers.is_in_all_versions() && !Table::Meetings.is_in_all_versions());

#[test]
fn the_last_ballot_of_a_voter_is_found_only_among_the_certified_ballots() {
    let mut report = Vec::new();
    let mut checks = Checks::new(&mut report);
    let bundle = BundleFile::open(&mut checks, Cursor::new(BUNDLE)).unwrap();
    let genesis = bundle.genesis(&mut checks, Pin::None).unwrap();
    let proven = bundle.recount(&mut checks, &genesis, Vec::new()).unwrap();
    let certified = &proven.decision().statement;
    let find = |statement, voter: &str| last_ballot(Cursor::new(BUNDLE), statement, &voter.parse().unwrap());

    let ballot = find(certified, "ben").unwrap().unwrap();
    assert_eq!(ballot.jti, "46a97fc7-7e15-4a7a-8012-8d72d3156cbc");
    assert_eq!(find(certified, "zoe").unwrap(), None);

    let mut altered = certified.clone();
    altered.ballots_root = Digest::of(b"other ballots");
    assert!(find(&altered, "ben").is_err());
}

#[test]
fn a_vote_does_not_depend_on_an_agent_with_a_delegate() {
    let proposal = &released::answers(released::NEWEST)["proposals_prop_1.json"];
    let mut open = OpenVote::without_reader(serde_json::from_str(proposal).unwrap());
    assert!(open.depends_on_agent());
    open.delegate = Some("ben".parse().unwrap());
    assert!(open.awaits_agent() && !open.depends_on_agent());
}

#[test]
fn a_ballot_is_not_the_cause_if_its_justification_was_replaced() {
    let mismatch = |field: &str| Refusal::StatementMismatch {
        field: field.to_owned(),
        signed: "a".to_owned(),
        expected: "b".to_owned(),
    };
    assert!(mismatch("aud").is_caused_by_ballot());
    assert!(!mismatch("justification_sha256").is_caused_by_ballot());
}

#[test]
fn a_space_is_described_without_an_archive() {
    let now = LedgerTime::default();
    let record = SpaceRecord {
        id: "0123456789abcdef".parse().unwrap(),
        name: "board".parse().unwrap(),
        is_public: false,
        created_at: now,
        quota: Quota::default(),
        policies: [].into(),
        members: 5,
        bytes: 0,
        day: 0,
        ballots: 3,
        is_deleted: false,
    };
    let space = Space::new(record, Some("The board".to_owned()), 2, now);
    assert_eq!(space.title.as_deref(), Some("The board"));
    assert_eq!((space.open_proposals, space.ballots_today), (Some(2), Some(3)));
    assert!(space.deletion.is_none());
}
