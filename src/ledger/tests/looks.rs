//! The looks of the cluster and of spaces, and host names.

use aegis_crypto::Digest;
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;

fn name(text: &str) -> Name {
    text.parse().unwrap()
}

fn admin(world: &mut World, act: impl Into<Act>) -> Result<(), String> {
    let done = world.admin(Command::Act(act.into()));
    done.map(drop).map_err(|refusal| refusal.to_string())
}

fn create(space: &str) -> acts::CreateSpace {
    let (space, public) = (name(space), false);
    acts::CreateSpace { space, public }
}

/// A cluster with the private spaces `board` and `club`.
fn world() -> World {
    let mut world = World::with_agents(1);
    admin(&mut world, create("board")).unwrap();
    admin(&mut world, create("club")).unwrap();
    world
}

fn space(world: &World, space: &str) -> SpaceRecord {
    query::space(&world.tables, &name(space)).unwrap().unwrap()
}

fn set_look(space: &str, colour: Option<&str>, footer: Option<&str>) -> acts::SetLook {
    acts::SetLook {
        space: name(space),
        title: None,
        colour: colour.map(str::to_owned),
        footer: footer.map(str::to_owned),
    }
}

pub fn set_title(space: &str, title: &str) -> acts::SetLook {
    acts::SetLook { title: Some(title.to_owned()), ..set_look(space, None, None) }
}

/// Sets a logo whose file has the header of a WebP image, and this many bytes.
pub fn set_logo(space: &str, bytes: Option<usize>) -> acts::SetLogo {
    let file = bytes.map(|bytes| {
        let mut file = b"RIFF\x11\0\0\0WEBPVP8L\x05\0\0\0\x2f".to_vec();
        file.resize(bytes, 0);
        file
    });
    acts::SetLogo::new(name(space), file.as_deref())
}

fn set_host(space: &str, host: Option<&str>) -> acts::SetHostName {
    let (space, host) = (name(space), host.map(str::to_owned));
    acts::SetHostName { space, host }
}

#[test]
fn an_unreadable_colour_is_refused_with_one_that_is_accepted() {
    let mut world = world();
    let refused = admin(&mut world, set_look("board", Some("#ffd700"), None)).unwrap_err();
    let (_, readable) = refused.rsplit_once(' ').unwrap();
    admin(&mut world, set_look("board", Some(readable), None)).unwrap();
    let look = query::look(&world.tables, Some(&space(&world, "board").id)).unwrap();
    assert_eq!(look.colour.unwrap().to_string(), readable);
}

#[test]
fn wrong_values_change_nothing() {
    let mut world = world();
    admin(&mut world, set_host("club", Some("vote.example.org"))).unwrap();
    let long = "é".repeat(FOOTER_CHARS_MAX + 1);
    let svg = acts::SetLogo::new(name("board"), Some(b"<svg/>"));
    let (space, logo) = (name("board"), Some("?".to_owned()));
    for (act, field) in [
        (Act::from(set_look("board", Some("red"), None)), "colour"),
        (set_look("board", None, Some("a\nb")).into(), "footer"),
        (set_look("board", None, Some(&long)).into(), "footer"),
        (set_look("hall", None, None).into(), "space"),
        (svg.into(), "logo"),
        (acts::SetLogo { space, logo }.into(), "logo"),
        (set_logo("board", Some(LOGO_BYTES_MAX + 1)).into(), "logo"),
        (set_host("board", Some("10.0.0.1")).into(), "host"),
        (set_host("board", Some("Vote.Example.org")).into(), "host"),
        (set_title("board", " ").into(), "title"),
    ] {
        let refused = admin(&mut world, act).unwrap_err();
        assert!(refused.starts_with(&format!("`{field}`")), "{refused}");
    }
    let rows = [Table::Looks, Table::Logos, Table::HostNames].map(|it| world.tables.rows(it));
    assert_eq!(rows, [1, 0, 1]);
}

#[test]
fn an_owner_of_default_cannot_change_the_look_of_the_cluster() {
    let mut world = world();
    let (role, owner) = (Role::Owner, id(1));
    admin(&mut world, acts::GrantRole { agent: owner, role }).unwrap();
    let act = set_look(DEFAULT_SPACE, None, Some("Mine"));
    let refused = world.run(agent(1), Command::Act(act.into())).unwrap_err();
    assert_eq!(refused.code(), "forbidden");
}

#[test]
fn a_full_space_can_only_make_its_look_smaller() {
    let mut world = world();
    admin(&mut world, set_logo("board", Some(LOGO_BYTES_MAX))).unwrap();
    let limit = acts::LimitSpace {
        space: name("board"),
        members: None,
        open_proposals: None,
        ballots_a_day: None,
        megabytes: Some(0),
    };
    admin(&mut world, limit).unwrap();
    let refused = admin(&mut world, set_look("board", None, Some("Hello"))).unwrap_err();
    assert!(refused.contains("megabytes"), "{refused}");
    admin(&mut world, set_logo("board", Some(100))).unwrap();
    assert_eq!(space(&world, "board").bytes, 100);
}

#[test]
fn strangers_see_only_the_look_of_the_cluster() {
    let mut world = world();
    for space in [DEFAULT_SPACE, "board"] {
        admin(&mut world, set_logo(space, Some(100))).unwrap();
    }
    admin(&mut world, set_host("board", Some("vote.example.org"))).unwrap();
    let board = space(&world, "board").id;
    let seen = |own: Option<SpaceId>| {
        let access = ReadAccess { own, is_default_closed: true, ..ReadAccess::default() };
        let visible = Visible::new(Box::new(world.tables.clone()), access);
        let [cluster, space] = [None, Some(&board)].map(|space| {
            let logo = query::look(&world.tables, space).unwrap().logo.unwrap();
            let is_seen = query::logo(&visible, &logo.id).unwrap().is_some();
            assert_eq!(query::look(&visible, space).unwrap().logo.is_some(), is_seen);
            is_seen
        });
        let host = visible.get(Table::HostNames, b"vote.example.org").unwrap();
        [cluster, space, host.is_some()]
    };
    assert_eq!(seen(Some(board.clone())), [true, true, true]);
    assert_eq!(seen(Some(space(&world, "club").id)), [true, false, false]);
    assert_eq!(seen(None), [true, false, false]);
}

#[test]
fn the_encoding_of_looks_has_not_changed() {
    let space: SpaceId = "0123456789abcdef".parse().unwrap();
    let image = Image { format: ImageFormat::Webp, width: 300, height: 2 };
    let (id, bytes) = (Digest::ZERO, 3);
    let look = LookRecord {
        title: Some("n".to_owned()),
        colour: Some(Colour([4, 5, 6])),
        footer: Some("f".to_owned()),
        logo: Some(LogoSummary { id, image, bytes }),
        host_name: Some("h".to_owned()),
    };
    let (before, after) = (b"\0\x01\x01n\x01\x04\x05\x06\x01\x01f\x01", b"\x02\xac\x02\x02\x03\x01\x01h");
    assert_eq!(look.encode(), [&before[..], &[0; 32], after].concat());
    assert_eq!(HostSpace(space.clone()).encode(), b"\0\x100123456789abcdef");
    let (space, file) = (Some(space), vec![0xff]);
    assert_eq!(LogoRecord { space, file }.encode(), b"\0\x01\x100123456789abcdef\x01\xff");
}

fn random_act() -> impl Strategy<Value = Act> {
    use proptest::option::of;
    use proptest::sample::select;
    let space = || select(&[DEFAULT_SPACE, "board", "club"][..]);
    let colour = of(select(&["#1d4f91", "#ffffff"][..]));
    let footer = of(select(&["Maple Court", "みどり荘", "\n"][..]));
    let bytes = of(select(&[1_usize, 100, 200][..]));
    let host = of(select(&["a.example", "A.example", "b.example"][..]));
    prop_oneof![
        3 => (space(), colour, footer).prop_map(|(space, colour, footer)| set_look(space, colour, footer).into()),
        3 => (space(), bytes).prop_map(|(space, bytes)| set_logo(space, bytes).into()),
        3 => (space(), host).prop_map(|(space, host)| set_host(space, host).into()),
        1 => space().prop_map(|space| set_title(space, "Genossenschaft Süd").into()),
        1 => space().prop_map(|space| acts::RemoveSpace { space: name(space) }.into()),
        2 => space().prop_map(|space| create(space).into()),
    ]
}

/// Checks that each row of the three tables belongs to the cluster or to a space, and is counted in its size.
fn assert_consistent(tables: &Tables) {
    let spaces = query::spaces(tables, None, 10).unwrap().items;
    let mut rows = [0; 3];
    for space in spaces.iter().map(Some).chain([None]) {
        let look = query::look(tables, space.map(|space| &space.id)).unwrap();
        let logo = look.logo.map(|logo| query::logo(tables, &logo.id).unwrap().unwrap());
        rows[0] += usize::from(look != LookRecord::default());
        rows[1] += usize::from(logo.is_some());
        if let Some(host) = &look.host_name {
            assert_eq!(query::space_of_host(tables, host).unwrap().as_ref(), space);
            rows[2] += 1;
        }
        let texts: String = look.title.into_iter().chain(look.footer).collect();
        let bytes = texts.len() + logo.map_or(0, |it| it.file.len());
        assert!(space.is_none_or(|space| space.bytes == bytes as u64));
    }
    assert_eq!([Table::Looks, Table::Logos, Table::HostNames].map(|it| tables.rows(it)), rows);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    fn random_histories_leave_no_stray_rows_and_replay_from_a_snapshot(
        acts in proptest::collection::vec(random_act(), 30),
    ) {
        let (mut world, mut replica) = (world(), world());
        for act in acts {
            replica.tables = Tables::from_bytes(&replica.tables.to_bytes());
            replica.restart();
            prop_assert_eq!(admin(&mut world, act.clone()), admin(&mut replica, act));
            assert_consistent(&world.tables);
        }
        prop_assert_eq!(world.tables.digest(), replica.tables.digest());
    }
}
