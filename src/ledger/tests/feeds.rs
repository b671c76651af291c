//! Pages of verdicts, from honest nodes and from liars. The expected values follow from docs/formats/verdict.md.

use aegis_ledger::*;
use aegis_testkit::*;
use aegis_verify::{PageFault, VerdictCursor, VerdictFault, VerdictTrust};

use crate::parameters::services;
use crate::proofs::foundings;
use crate::restores::restored;
use crate::safeguards::decide;

fn reject(world: &mut World, proposals: usize) {
    for _ in 0..proposals {
        let no = world.propose();
        decide(world, no, "aaaa");
    }
    world.sign_verdicts();
}

fn page(world: &World, after: u64, limit: usize) -> VerdictPage {
    query::verdict_page(&world.tables, &world.genesis, None, after, limit).unwrap()
}

/// Advances the cursor, and returns the ids of the verdicts.
fn take(world: &World, cursor: &mut VerdictCursor, page: VerdictPage) -> Result<Vec<String>, PageFault> {
    let trust = VerdictTrust { genesis: &world.genesis, foundings: &[], accepts_uncertified: false };
    let verdicts = cursor.verify(page, trust)?;
    verdicts.iter().for_each(|verdict| cursor.advance(verdict));
    assert_eq!(cursor.to_string().parse().as_ref(), Ok(&*cursor));
    Ok(verdicts.iter().map(|verdict| verdict.id()).collect())
}

fn follow(world: &World, cursor: &mut VerdictCursor) -> Result<Vec<String>, PageFault> {
    take(world, cursor, page(world, cursor.number(), 9))
}

fn restored_as(world: &World, incarnation: u64) -> World {
    let mut world = restored(world);
    let head = world.ledger.core().audit_head;
    world.run(Principal::System, Command::Restored { incarnation, head }).unwrap();
    world
}

#[test]
fn a_page_ends_with_the_last_signed_verdict_and_no_change_of_it_is_accepted() {
    let mut world = services(4, &[]);
    reject(&mut world, 5);
    let unsigned = world.propose();
    decide(&mut world, unsigned, "aaaa");
    let mut cursor = VerdictCursor::new(world.genesis.cluster_id(), None);
    assert_eq!(take(&world, &mut cursor, page(&world, 0, 2)).unwrap(), ["0/default/1", "0/default/2"]);

    let lies: [fn(&mut VerdictPage); 8] = [
        |page| drop(page.verdicts.remove(0)),
        |page| drop(page.verdicts.remove(1)),
        |page| drop(page.verdicts.pop()),
        |page| page.verdicts.swap(0, 1),
        |page| page.previous = Some(page.verdicts.remove(0).verdict),
        |page| page.previous = None,
        |page| page.verdicts[0].verdict = page.verdicts[0].verdict.replace(r#""no""#, r#""yes""#),
        |page| page.verdicts[1].document.as_mut().unwrap().push(' '),
    ];
    for (at, lie) in lies.into_iter().enumerate() {
        let mut forged = page(&world, 2, 9);
        lie(&mut forged);
        assert!(matches!(take(&world, &mut cursor, forged), Err(PageFault::Invalid(_))), "{at}");
    }
    assert!(take(&world, &mut cursor, page(&world, 0, 9)).is_err());
    let mut other = VerdictCursor::new(cursor.cluster, Some("0123456789abcdef".parse().unwrap()));
    assert!(follow(&world, &mut other).is_err());
    assert_eq!(follow(&world, &mut cursor).unwrap(), ["0/default/3", "0/default/4", "0/default/5"]);
}

#[test]
fn a_follower_learns_which_of_its_verdicts_a_restore_has_lost() {
    let mut world = services(4, &[]);
    reject(&mut world, 2);
    let (early, mut cursor) = (world.again(), VerdictCursor::new(world.genesis.cluster_id(), None));
    reject(&mut world, 3);
    follow(&world, &mut cursor).unwrap();
    assert!(matches!(follow(&early, &mut cursor), Err(PageFault::Behind)));
    assert_eq!(follow(&restored_as(&world, 3), &mut cursor).unwrap(), [""; 0]);

    let mut first = restored_as(&early, 7);
    reject(&mut first, 4);
    let Err(PageFault::Restored(lost)) = follow(&first, &mut cursor) else { panic!("the restore is not noticed") };
    assert_eq!((lost.incarnation, lost.lost.as_str()), (7, "0/default/3 to 0/default/5"));
    let hidden = VerdictPage { history: page(&world, 0, 1).history, ..page(&first, 5, 9) };
    assert!(matches!(take(&first, &mut cursor, hidden), Err(PageFault::Invalid(_))));
    cursor = *lost.kept;
    assert_eq!(take(&first, &mut cursor, page(&first, 2, 1)).unwrap(), ["7/default/3"]);

    let Err(PageFault::Restored(lost)) = follow(&restored_as(&world, 5), &mut cursor) else {
        panic!("it is not noticed")
    };
    assert_eq!((lost.lost.as_str(), lost.kept.number()), ("7/default/3", 2));
}

#[test]
fn each_space_gets_the_event_of_a_restore() {
    let mut world = services(4, &[]);
    let space = "shop".parse().unwrap();
    world.act(Principal::Administrator, acts::CreateSpace { space, public: false }.into()).unwrap();
    reject(&mut world, 1);
    let events = |world: &World| crate::space_index::events(&world.tables, &ReadAccess::everything(), 0);
    let kept = events(&world).last().map(|event| event.position);
    let own = query::spaces(&world.tables, None, 1).unwrap().items.pop().map(|space| space.id);
    let after = restored_as(&world, 7);
    for space in [None, own] {
        let reader = ReadAccess { is_default_closed: space.is_some(), own: space.clone(), ..ReadAccess::default() };
        let last = crate::space_index::events(&after.tables, &reader, 0).pop().unwrap();
        assert_eq!(last.kind, EventKind::ClusterRestored { space, incarnation: 7, kept });
    }
}

#[test]
fn a_verdict_from_before_a_founding_is_uncertified_although_a_signed_one_follows() {
    let (world, _) = aegis_testkit::verdicts::founded_between_verdicts();
    let (foundings, mut cursor) = (foundings(&world), VerdictCursor::new(world.genesis.cluster_id(), None));
    let trust =
        |accepts_uncertified| VerdictTrust { genesis: &world.genesis, foundings: &foundings, accepts_uncertified };
    let refused = cursor.verify(page(&world, 0, 9), trust(false));
    assert!(matches!(refused, Err(PageFault::Invalid(VerdictFault::Uncertified))), "{refused:?}");
    let verdicts = cursor.verify(page(&world, 0, 9), trust(true)).unwrap();
    assert_eq!(Vec::from_iter(verdicts.iter().map(|it| it.signed_by().is_some())), [false, true]);
    cursor.advance(&verdicts[0]);
    assert_eq!(cursor.verify(page(&world, 1, 9), trust(false)).unwrap().len(), 1);
}
