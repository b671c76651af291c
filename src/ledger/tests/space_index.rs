//! The index by space: readers get the same rows with it as without it, also while it is filled.

use std::ops::ControlFlow;

use aegis_ledger::query::EventsPage;
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

type Rows = Vec<(Vec<u8>, Vec<u8>)>;

const LISTS: [Table; 13] = [
    Table::Agents,
    Table::Proposals,
    Table::Open,
    Table::Closings,
    Table::Delegations,
    Table::Judgements,
    Table::Spaces,
    Table::ApprovalRules,
    Table::Overrides,
    Table::Erasures,
    Table::Retention,
    Table::Invitations,
    Table::Signers,
];

pub fn rows(archive: &dyn Archive, table: Table, order: ScanOrder) -> Rows {
    let mut rows = Vec::new();
    let mut visit = |key: &[u8], value: &[u8]| {
        rows.push((key.to_vec(), value.to_vec()));
        ControlFlow::Continue(())
    };
    archive.scan(table, &[], None, order, &mut visit).unwrap();
    rows
}

pub fn events(tables: &Tables, reader: &ReadAccess, mut from: u64) -> Vec<Event> {
    let mut found = Vec::new();
    while from < query::core(tables).unwrap().events {
        let EventsPage::Page { events, next } = query::events_for(tables, reader, from, 7).unwrap() else {
            panic!("events are gone");
        };
        let is_seen = |event: &Event| reader.sees(query::space_of_event(tables, &event.kind).unwrap().as_ref());
        found.extend(events.into_iter().filter(is_seen));
        from = next;
    }
    found
}

fn readers(tables: &Tables) -> Vec<ReadAccess> {
    let spaces = query::spaces(tables, None, 2).unwrap().items.into_iter();
    let readers = spaces.map(|space| Some(space.id)).chain([None]).flat_map(|space| {
        let member = ReadAccess { is_default_closed: space.is_some(), own: space.clone(), ..ReadAccess::default() };
        let narrowed = ReadAccess { only: Some(space), ..ReadAccess::everything() };
        [member, narrowed]
    });
    readers.collect()
}

/// Checks that the index leads to all rows that a reader sees, and to no deleted row.
pub fn check_index(tables: &Tables) {
    let mut plain = tables.clone();
    let progress = rows(tables, Table::IndexProgress, ScanOrder::Ascending).into_iter();
    plain.write(progress.map(|(key, _)| Change { table: Table::IndexProgress, key, value: None }).collect());
    check_proposal_index(tables, &plain);
    for reader in readers(tables) {
        let views = [tables, &plain].map(|it| Visible::new(Box::new(it.clone()), reader.clone()));
        for (table, order) in LISTS.into_iter().flat_map(|it| [(it, ScanOrder::Ascending), (it, ScanOrder::Descending)])
        {
            assert!(rows(&views[0], table, order) == rows(&views[1], table, order), "{table:?} {reader:?}");
        }
        assert!(events(tables, &reader, 1) == events(&plain, &reader, 1), "{reader:?}");
    }
    for (key, _) in rows(tables, Table::SpaceIndex, ScanOrder::Ascending) {
        let (table, row_key) = key[2 + usize::from(key[1])..].split_first().unwrap();
        let table = Table::from_id(*table).unwrap();
        assert!(tables.get(table, row_key).unwrap().is_some(), "{table:?} {row_key:?}");
    }
}

/// Checks that filters find the same as they do in `plain`, which lacks the indexes.
fn check_proposal_index(tables: &Tables, plain: &Tables) {
    let all = query::proposal_records(tables, &Default::default(), None, usize::MAX).unwrap().items;
    let mut filters = Vec::new();
    for record in all.iter().step_by(all.len() / 12 + 1) {
        let (kind, author, outcome) =
            (Some(record.kind), Some(record.author.clone()), record.closed.as_ref().map(|it| it.outcome));
        filters.push(query::ProposalFilter { statuses: vec![record.status, Status::Voting], ..Default::default() });
        filters.push(query::ProposalFilter {
            statuses: vec![record.status],
            kind,
            author,
            outcome,
            ..Default::default()
        });
        let of_proposal = |tables: &Tables| {
            let (mut from, mut found) = (1, Vec::new());
            while from < query::core(tables).unwrap().events {
                let page = query::events_of_proposal(tables, &ReadAccess::everything(), record.no, from, 3).unwrap();
                let EventsPage::Page { events, next } = page else { panic!("events are gone") };
                found.extend(events.into_iter().filter(|event| event.kind.proposal() == Some(record.no)));
                from = next;
            }
            found
        };
        assert_eq!(of_proposal(tables), of_proposal(plain));
    }
    filters.dedup();
    for (reader, filter) in readers(tables).iter().flat_map(|reader| filters.iter().map(move |it| (reader, it))) {
        let [indexed, scanned] = [tables, plain].map(|tables| {
            let view = Visible::new(Box::new(tables.clone()), reader.clone());
            let page = |before| query::proposal_records(&view, filter, before, 50).unwrap();
            let pages = std::iter::successors(Some(page(None)), |last| last.next.map(|next| page(Some(next))));
            Vec::from_iter(pages.flat_map(|page| page.items).map(|record| record.no))
        });
        assert_eq!(indexed, scanned, "{filter:?} {reader:?}");
    }
    for (key, _) in rows(tables, Table::EventIndex, ScanOrder::Ascending) {
        assert!(tables.get(Table::Events, &key[8..]).unwrap().is_some(), "{key:?}");
    }
}

/// Creates a space with two members, who have the keys `first` and the next one. Returns their ids.
pub fn add_space(world: &mut World, first: u32, public: bool) -> [AgentId; 2] {
    let space: Name = format!("s{first}").parse().unwrap();
    let create = acts::CreateSpace { space: space.clone(), public };
    world.act(Principal::Administrator, create.into()).unwrap();
    let space = query::space(&world.tables, &space).unwrap().unwrap().id;
    [first, first + 1].map(|n| {
        let id: AgentId = format!("{space}.a{n}").parse().unwrap();
        let registration = Registration { id: Some(id.clone()), ..unattested(n) };
        let registration = attest(&world.genesis, registration, n);
        world.register(vec![registration]).remove(0).unwrap();
        id
    })
}

pub fn propose(world: &mut World, author: &AgentId) -> ProposalNo {
    let mut document = json!({"title": "T", "description": "D", "type": "decision", "content": {}, "open": true});
    if let Some(space) = author.space() {
        document["space"] = json!(space);
    }
    world.propose_document(Principal::Agent(author.clone()), &document.to_string()).unwrap()
}

/// Decides a proposal in each of these spaces. All ballots are in one log entry.
pub fn decide(world: &mut World, spaces: &[(u32, [AgentId; 2])]) {
    let mut ballots = Vec::new();
    for (first, members) in spaces {
        let no = propose(world, &members[0]);
        for (n, member) in (*first..).zip(members) {
            let mut claims = world.vote(n, no, Choice::For);
            claims.sub = member.to_string();
            ballots.push(world.sign(n, &claims));
        }
    }
    world.run(Principal::Voters, Command::Cast(ballots)).unwrap();
}

#[test]
fn an_old_cluster_fills_its_indexes_step_by_step_while_it_works() {
    fill_index(Level::Six, Level::Seven);
    fill_index(Level::Nine, Level::Ten);
}

fn fill_index(from: Level, to: Level) {
    let mut world = World::at(from).and_agents(2);
    let mut spaces = vec![(1, [id(1), id(2)])];
    for first in [11, 21, 31] {
        spaces.push((first, add_space(&mut world, first, first == 21)));
    }
    for _ in 0..110 {
        decide(&mut world, &spaces);
    }
    let open = spaces.iter().map(|(_, members)| propose(&mut world, &members[1]));
    let mut open = Vec::from_iter(open);
    world.settle();
    world.apply(raising(to));
    let mut entries = 0;
    while world.ledger.is_due(LedgerTime(world.now)) {
        assert_eq!(world.ledger.next_due(), Some(LedgerTime(world.now)));
        world.restart();
        let index_rows = |world: &World| world.tables.rows(Table::SpaceIndex) + world.tables.rows(Table::EventIndex);
        let rows_before = index_rows(&world);
        match open.pop() {
            Some(proposal) => drop(world.administer(Ordered::Step { proposal, step: Step::Cancel }).unwrap()),
            None => world.tick_at(world.now),
        }
        assert!(index_rows(&world) < rows_before + 2_000);
        entries += 1;
    }
    assert!(entries >= 2, "{entries}");
    decide(&mut world, &spaces);
    world.restart();
    check_index(&world.tables);
}

#[test]
fn a_reader_sees_all_public_spaces_however_many_there_are() {
    let mut world = World::at(Level::Seven);
    for number in 1..=66 {
        let members = add_space(&mut world, 10 * number, true);
        propose(&mut world, &members[0]);
        let visible = Visible::new(Box::new(world.tables.clone()), ReadAccess::default());
        assert_eq!(rows(&visible, Table::Proposals, ScanOrder::Descending).len(), number as usize);
    }
}
