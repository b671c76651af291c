//! Renaming agents and spaces. Their ids stay the same.

use aegis_ledger::*;
use aegis_testkit::*;

fn name(text: &str) -> Name {
    text.parse().unwrap()
}

fn rename(world: &mut World, by: Principal, agent: u32, name: &str) -> Result<Receipt, Refusal> {
    let act = acts::RenameAgent { agent: id(agent), name: name.to_owned() };
    world.run(by, Command::Act(act.into()))
}

#[test]
fn an_agent_renames_itself() {
    let mut world = World::with_agents(2);
    rename(&mut world, agent(1), 1, "Ada Lovelace").unwrap();
    let found = query::agent(&world.tables, &id(1)).unwrap().unwrap();
    assert_eq!(found.name, "Ada Lovelace");
    assert!(found.is_attested(), "the new name ended the attestation");
    let refused = rename(&mut world, agent(2), 1, "Eve").unwrap_err();
    assert_eq!(refused.code(), "forbidden");
    for wrong in [" ", "two\nlines"] {
        let refused = rename(&mut world, agent(1), 1, wrong).unwrap_err();
        assert_eq!(refused.code(), "invalid_field", "{wrong:?}");
    }
    world.restart();
}

#[test]
fn a_space_is_found_only_by_its_present_name() {
    let mut world = World::with_agents(1);
    for space in ["board", "club"] {
        let (space, public) = (name(space), true);
        let create = acts::CreateSpace { space, public };
        world.admin(Command::Act(create.into())).unwrap();
    }
    let names = query::SpaceNames::default();
    let find = |world: &World, text: &str| {
        names.update(&world.tables).unwrap();
        let found = names.find(&world.tables, &name(text)).unwrap();
        found.map(|space| space.id)
    };
    let (board, club) = (find(&world, "board"), find(&world, "club"));
    assert!(board.is_some() && board != club);
    let rename = |world: &mut World, from: &str, to: &str| {
        let act = acts::RenameSpace { space: name(from), name: name(to) };
        world.admin(Command::Act(act.into())).map(drop)
    };
    for taken in ["club", "default"] {
        let refused = rename(&mut world, "board", taken).unwrap_err();
        assert_eq!(refused.code(), "invalid_field");
    }
    rename(&mut world, "board", "council").unwrap();
    assert_eq!(find(&world, "council"), board);
    assert_eq!(find(&world, "board"), None);
    // A name that is no longer used can be given to another space.
    rename(&mut world, "club", "board").unwrap();
    assert_eq!(find(&world, "board"), club);
    world.restart();
}

/// If nothing was renamed, the counters have the older format, so older nodes can read them.
#[test]
fn counters_use_the_newer_format_only_if_necessary() {
    let mut world = World::at(Level::Three).and_agents(1);
    let written = |world: &World| world.tables.get(Table::Core, &[]).unwrap().unwrap()[0];
    assert_eq!(written(&world), 1);
    let (space, public) = (name("board"), true);
    let create = acts::CreateSpace { space, public };
    world.admin(Command::Act(create.into())).unwrap();
    let act = acts::RenameSpace { space: name("board"), name: name("council") };
    world.admin(Command::Act(act.into())).unwrap();
    assert_eq!(written(&world), 2);
    world.restart();
}
