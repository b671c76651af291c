//! Votes whose answers are hidden until voting ends. What others can read must not depend on the answers.

use std::ops::ControlFlow;

use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use serde_json::{Value, json};

/// Tables in which rows differ only by digests. Nobody can guess the hashed data, since they include signatures.
const DIGESTS: [Table; 3] = [Table::Core, Table::Audit, Table::Tree];

fn world(seats: u32, voters: u32, policy: Policy) -> World {
    let mut world = World::with_committee(seats).and_agents(voters);
    world.install(policy).unwrap();
    world
}

fn propose(world: &mut World, extra: Value) -> ProposalNo {
    let mut document = json!({"metadata": {"aegis": {"results": "at_end"}}});
    for (member, value) in extra.as_object().unwrap() {
        document[member] = value.clone();
    }
    world.propose_with(document).unwrap()
}

/// The tables as an agent can read them. `None` stands for a reader who is not an agent.
pub fn read_by(world: &World, voter: Option<u32>) -> Visible {
    let read_access = ReadAccess { voter: voter.map(id), ..ReadAccess::everything() };
    Visible::new(Box::new(world.tables.clone()), read_access)
}

fn rows(archive: &dyn Archive) -> Vec<(Table, Vec<u8>, Vec<u8>)> {
    let mut rows = Vec::new();
    for table in Table::ALL {
        if !DIGESTS.contains(&table) {
            let mut row = |key: &[u8], value: &[u8]| {
                let single = archive.get(table, key).unwrap();
                assert_eq!(single.as_deref(), Some(value), "{table:?}");
                rows.push((table, key.to_vec(), value.to_vec()));
                ControlFlow::Continue(())
            };
            archive.scan(table, &[], None, ScanOrder::Ascending, &mut row).unwrap();
        }
    }
    rows
}

/// Returns the number of votes for, against and abstaining, and their total.
fn counted(archive: &dyn Archive, no: ProposalNo) -> ([u64; 3], u64) {
    let tally = query::proposal(archive, no).unwrap().unwrap().tally;
    (tally.heads, tally.heads_cast())
}

#[test]
fn readers_see_who_has_voted_but_only_their_own_answer() {
    let mut world = world(0, 3, standard(|_| ()));
    let no = propose(&mut world, json!({}));
    world.cast(1, no, Choice::For).unwrap();
    world.cast(2, no, Choice::Against).unwrap();
    let answers = |voter: Option<u32>| {
        let ballots = query::ballots(&read_by(&world, voter), no, None, 10).unwrap();
        let ballots = ballots.items.into_iter();
        let answers = ballots.map(|(_, ballot)| (ballot.voter, ballot.marks, ballot.jws.is_empty()));
        answers.collect::<Vec<_>>()
    };
    let hidden = |n| (id(n), Marks::Hidden, true);
    assert_eq!(answers(None), [hidden(1), hidden(2)]);
    let own = (id(2), Marks::Side(Choice::Against), false);
    assert_eq!(answers(Some(2)), [hidden(1), own]);
    assert_eq!(counted(&read_by(&world, Some(2)), no), ([0, 0, 0], 2));
    let told = world.events.iter().filter_map(|event| match event {
        EventKind::VoteCast { marks, .. } => Some(marks),
        _ => None,
    });
    assert!(told.eq([&Marks::Hidden, &Marks::Hidden]));
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!(counted(&read_by(&world, None), no), ([2, 1, 0], 3));
    let shown = query::ballots(&read_by(&world, None), no, None, 10).unwrap();
    assert!(shown.items.iter().all(|(_, ballot)| !ballot.is_hidden()));
}

#[test]
fn answers_stay_hidden_if_another_round_follows() {
    let rounds = standard(|policy| (policy.max_rounds, policy.quorum_heads_min) = (2, 2));
    for seats in [0, 4] {
        let mut world = world(seats, 2, rounds.clone());
        let no = propose(&mut world, json!({"voting_period_s": 120}));
        world.cast(1, no, Choice::For).unwrap();
        world.end_round(no);
        let is_hidden = |world: &World| {
            let visible = read_by(world, None);
            let closings = query::closings(&visible, None, 10).unwrap().items;
            let rounds = query::rounds(&visible, no, None, 10).unwrap().items;
            assert_eq!(closings.len(), rounds.len());
            closings.is_empty() && counted(&visible, no).0 == [0, 0, 0]
        };
        assert!(is_hidden(&world));
        if seats > 0 {
            world.recount_and_certify(no);
            assert!(is_hidden(&world));
        }
        assert_eq!(world.view(no).record.round, 2);
        world.sides(no, "fa");
        if seats > 0 {
            assert!(is_hidden(&world), "the answers were shown before the certificate");
            world.recount_and_certify(no);
        }
        assert!(!is_hidden(&world));
        let visible = read_by(&world, None);
        assert_eq!(query::rounds(&visible, no, None, 10).unwrap().items.len(), 2);
    }
}

#[test]
fn patterns_in_hidden_answers_are_not_reported() {
    let rounds = standard(|policy| (policy.max_rounds, policy.quorum_heads_min) = (2, 4));
    for (results, expected) in [("always", 3), ("at_end", 0)] {
        let mut world = world(0, 4, rounds.clone());
        let settings = json!({"metadata": {"aegis": {"results": results}}});
        let no = propose(&mut world, settings);
        for voter in 1..=3 {
            let cast = world.reason(voter, no, Choice::For, "1", "The same words");
            cast.unwrap();
        }
        world.end_round(no);
        world.settle();
        assert_eq!(world.view(no).record.round, 2);
        let told = world.events.iter();
        let told = told.filter(|event| matches!(event, EventKind::EvidenceFound { .. }));
        assert_eq!(told.count(), expected);
    }
}

#[test]
fn the_answers_of_a_withdrawn_vote_stay_hidden() {
    let mut world = world(0, 3, standard(|_| ()));
    let no = propose(&mut world, json!({}));
    world.cast(1, no, Choice::For).unwrap();
    let (proposal, step) = (no, Step::Cancel);
    world.admin(Command::Step { proposal, step }).unwrap();
    assert_eq!(counted(&read_by(&world, None), no), ([0, 0, 0], 1));
    assert!(query::result(&read_by(&world, None), no).unwrap().is_none());
}

#[test]
fn a_settled_hidden_vote_does_not_close_early() {
    let settled = standard(|policy| {
        (policy.early_close, policy.vote_change) = (EarlyClose::Settled, false);
    });
    let mut world = world(0, 3, settled);
    let open = world.propose();
    let hidden = propose(&mut world, json!({}));
    for no in [open, hidden] {
        world.sides(no, "ff");
    }
    assert_eq!(world.status(open), Status::Approved);
    assert_eq!(world.status(hidden), Status::Voting);
    world.cast(3, hidden, Choice::For).unwrap();
    assert_eq!(world.status(hidden), Status::Approved);
}

#[test]
fn an_approval_cannot_be_hidden() {
    let mut world = world(0, 3, standard(|_| ()));
    let document = json!({
        "type": "approval", "electorate": ["a1"], "quorum": "1/1",
        "metadata": {"aegis": {"results": "at_end"}},
        "content": {"requester": "administrator", "run_sha256": "00".repeat(32), "action": {}},
    });
    let refusal = world.propose_with(document).unwrap_err().to_string();
    assert!(refusal.contains("always shown"), "{refusal}");
}

/// Returns the visible rows after agents have given these answers, and the first one has contradicted itself. If `ends`
/// is true, the round has ended and another one has followed.
fn shown(method: &Value, answers: &[usize], ends: bool) -> Vec<(Table, Vec<u8>, Vec<u8>)> {
    let voters = u32::try_from(answers.len()).unwrap() + 2;
    let rounds = standard(|policy| (policy.max_rounds, policy.quorum_heads_min) = (2, 9));
    let mut world = world(0, voters, rounds);
    let no = propose(&mut world, method.clone());
    let sides = ["for", "against", "abstain"];
    let options = ["tea", "milk", "abstain"];
    let words = if method["options"].is_null() { sides } else { options };
    for (voter, answer) in (1..).zip(answers) {
        let said = |n: usize| words[n % 3];
        for (jti, said) in [("one", said(*answer)), ("two", said(answer + 1))] {
            let cast = world.cast_altered(voter, no, |claims| {
                (claims.jti, claims.said, claims.seq) = (jti.to_owned(), said.into(), Some(1));
                claims.confidence = ["1", "0.9", "0.5"][*answer].to_owned();
            });
            assert_eq!(cast.is_ok(), jti == "one");
            if voter > 1 {
                break;
            }
        }
    }
    if ends {
        world.end_round(no);
        world.settle();
        assert_eq!(world.view(no).record.round, 2);
    }
    assert_eq!(world.status(no), Status::Voting);
    rows(&read_by(&world, None))
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn visible_rows_do_not_depend_on_hidden_answers(
        answers in proptest::collection::vec((0_usize..3, 0_usize..3), 1..5),
        method in 0_usize..3,
        ends: bool,
    ) {
        let method = [
            json!({}),
            json!({"method": "plurality", "options": ["milk", "tea"]}),
            json!({"method": "confidence_weighted"}),
        ][method].clone();
        let (one, other): (Vec<_>, Vec<_>) = answers.into_iter().unzip();
        prop_assert!(shown(&method, &one, ends) == shown(&method, &other, ends));
    }
}

/// This shows that the test above can detect a leak: the tables themselves do depend on the answers.
#[test]
fn the_tables_contain_the_hidden_answers() {
    let tables = |choice| {
        let mut world = world(0, 2, standard(|_| ()));
        let no = propose(&mut world, json!({}));
        world.cast(1, no, choice).unwrap();
        rows(&world.tables as &Tables)
    };
    assert!(tables(Choice::For) != tables(Choice::Against));
}
