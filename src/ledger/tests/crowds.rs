//! Proposals with many voters. Their electorates and answers are stored in parts, and their closings are settled step
//! by step. The results are the same as with few voters.

use std::collections::BTreeSet;

use aegis_ledger::*;
use aegis_testkit::*;

/// Enough agents for three parts of a list.
const CROWD: u32 = 2_500;

/// Creates a cluster at the newest level with `count` agents.
fn crowd(count: u32) -> World {
    crowd_in(World::new(), count)
}

fn crowd_in(mut world: World, count: u32) -> World {
    let all: Vec<u32> = (1..=count).collect();
    for some in all.chunks(BATCH_MAX) {
        let registrations = some.iter().map(|n| unattested(*n)).collect();
        for receipt in world.register(registrations) {
            receipt.unwrap();
        }
    }
    world
}

/// Casts a ballot for each voter, all with the same justification.
fn all_agree(world: &mut World, no: ProposalNo, voters: std::ops::RangeInclusive<u32>) {
    let justification = "It is what we said.";
    let ballots: Vec<Ballot> = voters
        .map(|voter| {
            let mut claims = world.vote(voter, no, Choice::For);
            claims.justification_sha256 = Some(aegis_crypto::Digest::of(justification));
            Ballot { justification: Some(justification.to_owned()), ..world.sign(voter, &claims) }
        })
        .collect();
    for some in ballots.chunks(BATCH_MAX) {
        match world.run(Principal::Voters, Command::Cast(some.to_vec())).unwrap() {
            Receipt::Cast(receipts) => assert!(receipts.iter().all(Result::is_ok)),
            other => panic!("{other:?}"),
        }
    }
}

#[test]
fn another_vote_of_the_same_members_adds_almost_nothing() {
    let added_bytes = |world: &mut World| {
        let before = world.tables.clone();
        world.propose();
        let rows = world.tables.written_since(&before).into_iter();
        let new_rows = rows.filter(|(table, key, _)| before.get(*table, key).unwrap().is_none());
        new_rows.map(|(_, key, value)| key.len() + value.len()).sum::<usize>()
    };
    let mut world = World::at(Level::Six);
    let all = Vec::from_iter(1..=10_000_u32);
    let member = |n: &u32| Registration {
        id: Some(aegis_crypto::Digest::of(n.to_be_bytes()).to_string()[..32].parse().unwrap()),
        ..unattested(*n)
    };
    for some in all.chunks(BATCH_MAX) {
        world.register(some.iter().map(member).collect());
    }
    let released = added_bytes(&mut world);
    world = world.raised_to(Level::Seven);
    while world.ledger.is_due(LedgerTime(world.now)) {
        world.tick_at(world.now);
    }
    let (first, again) = (added_bytes(&mut world), added_bytes(&mut world));
    world.register(vec![member(&10_001)]);
    let after_a_new_member = added_bytes(&mut world);
    let sizes = format!("{released} {first} {again} {after_a_new_member}");
    assert!(again * 50 <= released && after_a_new_member * 10 <= released, "{sizes}");
    world.restart();
}

#[test]
fn pages_of_an_electorate_equal_the_whole_list() {
    check_pages(crowd_in(World::at(Level::Six), CROWD), 3);
    check_pages(crowd_in(World::at(Level::Seven), CROWD), 0);
}

fn check_pages(mut world: World, rows_of_list: usize) {
    let delegate = |from: u32, to: u32| {
        let (scope, to) = (DelegationScope::All, id(to));
        (agent(from), Command::Act(acts::Delegate { scope, to }.into()))
    };
    for (from, to) in [(1, 2_400), (2_400, 7), (1_001, 1_000)] {
        let (by, command) = delegate(from, to);
        world.run(by, command).unwrap();
    }
    let no = world.propose();
    let record = world.view(no).record;
    let whole = query::electorate(&world.tables, no).unwrap().unwrap().electors;
    assert_eq!(whole.len(), CROWD as usize);
    assert_eq!(world.tables.rows(Table::Electorates), rows_of_list);
    for (first, count) in [(0, 1), (999, 2), (1_000, 1_000), (1_500, 5_000), (2_499, 9), (2_500, 9)] {
        let page = query::electors(&world.tables, no, first, count).unwrap();
        let (from, to) = (first as usize, (first as usize + count).min(whole.len()));
        assert_eq!(page, whole[from..to.max(from)], "{count} from {first}");
    }
    let mut after = None;
    let mut seen = Vec::new();
    loop {
        let page = query::electors_after(&world.tables, &record, after.as_ref(), 700).unwrap();
        seen.extend(page.items);
        match page.next {
            Some(next) => after = Some(next),
            None => break,
        }
    }
    assert_eq!(seen.len(), whole.len());
    for ((found, represented), elector) in seen.iter().zip(&whole) {
        let delegate = elector.delegate.map(|index| &whole[index as usize].id);
        assert_eq!((found, represented.as_ref()), (elector, delegate));
    }
    // For an agent that is not an elector, the page begins at the position that it would have.
    let stranger = "a1:x".parse().unwrap();
    let page = query::electors_after(&world.tables, &record, Some(&stranger), 1).unwrap();
    let next = whole.iter().find(|elector| elector.id > stranger).unwrap();
    assert_eq!(page.items[0].0, *next);
    for index in [0, 999, 1_000, 2_499] {
        let elector = &whole[index];
        let found = query::elector(&world.tables, &world.genesis, no, &elector.id).unwrap();
        assert_eq!(found.unwrap().0, *elector);
    }
    world.restart();
}

#[test]
fn a_large_closing_is_settled_over_several_log_entries() {
    let mut world = crowd(CROWD);
    let no = world.propose();
    world.events.clear();
    all_agree(&mut world, no, 1..=CROWD);
    assert_eq!(world.status(no), Status::Approved);
    let mut entries = 0;
    while world.ledger.is_unsettled() {
        // Other commands arrive in the meantime, and nodes may restart at any time.
        let before = world.tables.clone();
        world.tick_at(world.now);
        world.restart();
        let changed = world.tables.rows(Table::Evidence) - before.rows(Table::Evidence);
        assert!(changed <= 4_000, "{changed} rows of evidence by one entry");
        entries += 1;
    }
    assert!(entries > 1, "{entries}");
    assert_eq!(world.tables.rows(Table::Chores), 0);
    assert_eq!(world.tables.rows(Table::Evidence), CROWD as usize);
    assert_eq!(world.tables.rows(Table::Conduct), CROWD as usize);
    let conduct = query::conduct(&world.tables, AgentNo(CROWD)).unwrap();
    assert_eq!((conduct.ballots, conduct.always), (1, Some(Choice::For)));
    // One event summarizes all findings.
    let reported =
        |event: &&EventKind| matches!(event, EventKind::EvidenceFound { .. } | EventKind::HabitsFound { .. });
    let kind = EvidenceKind::SharedJustification;
    let once = EventKind::HabitsFound { proposal: no, kind, agents: CROWD.into() };
    let reported: Vec<_> = world.events.iter().filter(reported).collect();
    assert_eq!(reported, [&once]);
}

#[test]
fn the_previous_round_is_settled_before_its_answers_are_replaced() {
    let mut world = crowd(CROWD);
    let no = world.propose();
    all_agree(&mut world, no, 1..=CROWD);
    assert!(world.ledger.is_unsettled());
    // An appeal undoes the effect of the decision before the closing is completely settled.
    let (grounds, reason) = ("It was too quick.".to_owned(), "So it was.".to_owned());
    let appeal = acts::Appeal { proposal: no, grounds };
    world.run(agent(1), Command::Act(appeal.into())).unwrap();
    let decision = acts::DecideAppeal { proposal: no, revote: true, reason };
    world.admin(Command::Act(decision.into())).unwrap();
    all_agree(&mut world, no, 1..=CROWD);
    while world.ledger.is_unsettled() {
        world.tick_at(world.now);
        world.restart();
    }
    assert_eq!(world.tables.rows(Table::Answers), 3);
    let conducts: BTreeSet<_> = (1..=CROWD)
        .map(|n| query::conduct(&world.tables, AgentNo(n)).unwrap())
        .map(|conduct| (conduct.ballots, conduct.accuracy))
        .collect();
    assert_eq!(conducts, [(2, Ppb::ONE)].into());
}

#[test]
fn present_and_former_keys_cannot_be_used_again() {
    let mut world = crowd(3);
    let replace = |n: u32, key: u32| Command::ReplaceKey {
        agent: id(n),
        key: secret(key).public().into(),
        attestation: None,
        proof: None,
    };
    world.admin(replace(1, 101)).unwrap();
    world.restart();
    // Neither present nor former keys can be used again.
    for taken in [1, 2, 101] {
        let refusal = world.admin(replace(3, taken)).unwrap_err();
        assert_eq!(refusal.code(), "key_in_use", "{taken}");
    }
}

#[test]
fn raising_the_level_creates_summaries_of_all_agents() {
    let mut world = World::at(Level::One).and_agents(4);
    world.admin(Command::RemoveAgent { agent: id(4) }).unwrap();
    assert_eq!(world.tables.rows(Table::AgentSummaries), 0);
    world.restart();
    let no = world.propose();
    let mut world = world.raised_to(Level::Six);
    assert_eq!(world.tables.rows(Table::AgentSummaries), 4);
    world.restart();
    // This proposal opened before the level rose, and closes after it.
    world.approve(no, 1..=3);
    while world.ledger.is_unsettled() {
        world.tick_at(world.now);
        world.restart();
    }
}

#[test]
fn more_than_100_findings_of_one_kind_have_one_event() {
    for (voters, summaries) in [(100, 0), (101, 1)] {
        let mut world = crowd(voters);
        let no = world.propose();
        all_agree(&mut world, no, 1..=voters);
        world.settle();
        let found = world.events.iter().filter(|it| matches!(it, EventKind::HabitsFound { .. }));
        assert_eq!(found.count(), summaries, "{voters}");
    }
}
