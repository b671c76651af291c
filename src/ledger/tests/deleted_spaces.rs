//! Deleting a space.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::deleted_ballots::mark_as_restored;
use crate::erasures::{after_days, all_orders, find, restore_orders};
use crate::seats::SeatWorld as _;
use crate::space_index::{add_space, check_index, decide, events, propose, rows};

/// The tables in which a deleted space still has rows.
pub const KEPT: [Table; 9] = [
    Table::Spaces,
    Table::SpaceDeletions,
    Table::Erasures,
    Table::Agents,
    Table::AgentSummaries,
    Table::Tokens,
    Table::ProposalSpaces,
    Table::Closings,
    Table::Certificates,
];

fn create(world: &mut World, name: &str) -> SpaceId {
    let space: Name = name.parse().unwrap();
    let act = acts::CreateSpace { space: space.clone(), public: false };
    world.act(Principal::Administrator, act.into()).unwrap();
    query::space(&world.tables, &space).unwrap().unwrap().id
}

fn delete(world: &mut World, space: &str) -> Result<ErasureNo, Refusal> {
    let act = acts::DeleteSpace { space: space.parse().unwrap() };
    match world.act(Principal::Administrator, act.into())? {
        Receipt::ErasureOrdered { erasure, .. } => Ok(erasure),
        other => panic!("{other:?}"),
    }
}

fn exists(world: &World, space: &str) -> bool {
    query::space(&world.tables, &space.parse().unwrap()).unwrap().is_some()
}

fn try_to_propose(world: &mut World, author: &AgentId) -> Result<ProposalNo, Refusal> {
    let document =
        json!({"title": "T", "description": "D", "type": "decision", "content": {}, "space": author.space()});
    world.propose_document(Principal::Agent(author.clone()), &document.to_string())
}

#[test]
fn no_reader_sees_a_row_of_the_space_at_any_step_and_other_spaces_lose_nothing() {
    let mut world = World::new();
    let members = add_space(&mut world, 11, true);
    let (space, first) = (members[0].space().unwrap(), propose(&mut world, &members[0]));
    let mut world = world.and_agents(2);
    let spaces = [(1, [id(1), id(2)]), (11, members.clone()), (21, add_space(&mut world, 21, true))];
    for _ in 0..40 {
        decide(&mut world, &spaces);
    }
    after_days(&mut world, 20);
    let draft = try_to_propose(&mut world, &members[1]).unwrap();
    let order = delete(&mut world, "s11").unwrap();
    after_days(&mut world, 6);
    assert!(exists(&world, "s11"));

    let spaces = [space.clone()].into();
    let others = WithoutSpaces { archive: &world.tables, owners: &world.tables, spaces: &spaces };
    let lists = [Table::Agents, Table::Proposals, Table::Ballots, Table::VotesByVoter, Table::Closings, Table::Spaces];
    let expected = lists.map(|table| rows(&others, table, ScanOrder::Ascending));
    let is_foreign =
        |event: &Event| query::space_of_event(&world.tables, &event.kind).unwrap().is_none_or(|it| it.id != space);
    let foreign: Vec<_> = events(&world.tables, &ReadAccess::everything(), 0).into_iter().filter(is_foreign).collect();
    let member = ReadAccess { own: Some(space.clone()), ..ReadAccess::default() };
    world.now += 86_400_000;
    while find(&world, order).is_open() {
        world.tick_at(world.now);
        world.restart();
        for reader in [ReadAccess::default(), ReadAccess::everything(), member.clone()] {
            assert_eq!(events(&world.tables, &reader, 0), foreign);
            let view = Visible::new(Box::new(world.tables.clone()), reader);
            assert!(lists.map(|table| rows(&view, table, ScanOrder::Ascending)) == expected);
        }
        let open = Ordered::Step { proposal: draft, step: Step::Open };
        assert_eq!(world.administer(open).unwrap_err().code(), "unknown_proposal");
        assert!(try_to_propose(&mut world, &members[0]).is_err());
        let withdraw = acts::WithdrawErasure { erasure: order };
        assert!(world.act(Principal::Administrator, withdraw.into()).is_err());
    }
    assert_eq!(query::proposal(&world.tables, first).unwrap(), None);
    assert_eq!((world.tables.rows(Table::Ballots), find(&world, order).texts), (160, 80));
    assert_eq!(query::verify_audit(&world.tables).unwrap().fault, None);
    check_index(&world.tables);
    assert_eq!(world.ledger.next_due(), None);

    let old_id = Registration { id: Some(format!("{space}.new").parse().unwrap()), ..unattested(99) };
    let refusals = world.register(vec![old_id, unattested(11)]).into_iter().map(|it| it.unwrap_err().code());
    assert_eq!(refusals.collect::<Vec<_>>(), ["policy_violation", "key_in_use"]);
    create(&mut world, "s11");
}

#[test]
fn an_order_closes_the_space_until_it_is_withdrawn() {
    let mut world = World::new();
    let [member, _] = add_space(&mut world, 11, false);
    assert!(delete(&mut world, DEFAULT_SPACE).is_err());
    let erasure = delete(&mut world, "s11").unwrap();
    assert!(delete(&mut world, "s11").unwrap_err().to_string().contains("erasure_1"));
    assert!(try_to_propose(&mut world, &member).unwrap_err().to_string().contains("deletion"));
    after_days(&mut world, 6);
    world.act(Principal::Administrator, acts::WithdrawErasure { erasure }.into()).unwrap();
    after_days(&mut world, 30);
    try_to_propose(&mut world, &member).unwrap();
    assert_eq!(query::space_deletion(&world.tables, &member.space().unwrap()).unwrap(), None);
}

#[test]
fn a_space_stays_while_it_has_an_operator() {
    let mut world = World::new();
    let [agent, _] = add_space(&mut world, 11, false);
    let appoint = Act::from(acts::AppointOperator { agent: agent.clone() });
    let dismiss = Act::from(acts::DismissOperator { agent });
    world.act(Principal::Administrator, appoint.clone()).unwrap();
    assert!(delete(&mut world, "s11").unwrap_err().to_string().contains("dismiss-operator"));
    world.act(Principal::Administrator, dismiss.clone()).unwrap();
    let order = delete(&mut world, "s11").unwrap();
    world.act(Principal::Administrator, appoint).unwrap();
    after_days(&mut world, 10);
    assert!(exists(&world, "s11"));
    assert!(find(&world, order).remains(&world.tables).unwrap().dependent.is_some());
    world.act(Principal::Administrator, dismiss).unwrap();
    after_days(&mut world, 1);
    assert!(!exists(&world, "s11"));
}

#[test]
fn the_rows_wait_until_the_committee_has_certified_the_cancellations() {
    let mut world = World::with_committee_at(Level::LATEST, 4);
    let space = create(&mut world, "s11");
    let document = json!({"title": "T", "description": "D", "type": "decision", "content": {}, "space": space});
    let no = world.propose_document(Principal::Administrator, &document.to_string()).unwrap();
    let order = delete(&mut world, "s11").unwrap();
    after_days(&mut world, 8);
    assert!(!exists(&world, "s11") && find(&world, order).is_open());
    assert_eq!(world.status(no), Status::Cancelled);

    let certificate = world.certificate(1);
    world.certify_waiting();
    after_days(&mut world, 1);
    assert_eq!(query::proposal(&world.tables, no).unwrap(), None);
    assert_eq!(world.statement(1).unwrap().outcome, Outcome::Cancelled);
    world.record(1, certificate).unwrap();
}

#[test]
fn a_secret_vote_ends_while_it_waits_for_decryption_or_for_a_key() {
    for is_restored in [false, true] {
        let (world, mut seats) = crate::secret::world(1);
        let mut world = world.raised_to(Level::LATEST);
        let space = create(&mut world, "s11");
        let member = |n: u32| format!("{space}.a{n}").parse::<AgentId>().unwrap();
        for n in 11..=15 {
            let registration = Registration { id: Some(member(n)), ..unattested(n) };
            let attested = attest(&world.genesis, registration, n);
            world.register(vec![attested]).remove(0).unwrap();
        }
        let no = world.propose_secret(json!({"space": space})).unwrap();
        for n in 11..=15 {
            let ballot = world.encrypt_as(&member(n), no, &["for"]);
            let encrypted = |claims: &mut aegis_crypto::claims::VoteClaims| {
                claims.said = aegis_crypto::claims::BallotAnswer::Encrypted(ballot);
                (claims.sub, claims.seq) = (member(n).to_string(), Some(1));
            };
            world.cast_altered(n, no, encrypted).unwrap();
        }
        world.certify_waiting();
        assert!(world.view(no).record.sealed_by().is_some());
        let order = delete(&mut world, "s11").unwrap();
        if is_restored {
            world = world.restored_as(7);
        }
        for _ in 0..12 {
            world.certify_waiting();
            after_days(&mut world, 1);
            world.restart();
        }
        assert!(!find(&world, order).is_open());
        seats.work(&mut world);
        after_days(&mut world, 1);
        assert_eq!(world.tables.rows(Table::Proposals), 0);
        assert!(world.key_in_use(no).is_none());
    }
}

#[test]
fn a_restore_repeats_a_deletion_from_any_step_and_lets_a_waiting_one_wait_again() {
    let mut world = World::new();
    let spaces = [(11, add_space(&mut world, 11, false))];
    decide(&mut world, &spaces);
    let mut snapshots = vec![world.again()];
    let order = delete(&mut world, "s11").unwrap();
    after_days(&mut world, 6);
    let mut waiting = world.again();
    world.now += 86_400_000;
    while find(&world, order).is_open() {
        snapshots.push(world.again());
        world.tick_at(world.now);
    }
    for mut snapshot in snapshots {
        restore_orders(&mut snapshot, &all_orders(&world));
        assert!(!exists(&snapshot, "s11"));
        assert_eq!([Table::Proposals, Table::Ballots].map(|it| snapshot.tables.rows(it)), [0; 2]);
    }

    mark_as_restored(&mut waiting);
    waiting.tick_at(world.now + 86_400_000);
    after_days(&mut waiting, 6);
    assert!(exists(&waiting, "s11"));
    after_days(&mut waiting, 1);
    assert!(!exists(&waiting, "s11"));
}
