//! Tests the progress of a secret vote, as voters and seats see it.

use aegis_crypto::SeatNo;
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::contested::contest;
use crate::restores::restored;
use crate::seats::{SeatWorld as _, Seats};
use crate::secret::{vote, world, world_with};

fn progress(world: &World, no: ProposalNo) -> Option<(SecretStage, Option<RepeatCause>)> {
    let progress = query::secret_progress(&world.tables, &world.genesis, no).unwrap();
    progress.map(|progress| (progress.stage, progress.repeated))
}

/// Returns the status and the outcome that readers see.
fn seen(world: &World, no: ProposalNo) -> (Status, Option<Outcome>) {
    let visible = Visible::new(Box::new(world.tables.clone()), ReadAccess::everything());
    let record = query::proposal(&visible, no).unwrap().unwrap().record;
    (record.status, record.closed.map(|closed| closed.outcome))
}

fn open(without_share: &[&str]) -> SecretStage {
    let without_share = without_share.iter().map(|name| name.parse().unwrap());
    SecretStage::Open { without_share: without_share.collect() }
}

fn is_awaited(world: &World, command: &Command) -> bool {
    query::awaits_contribution(&world.tables, &world.genesis, command).unwrap()
}

#[test]
fn a_vote_names_the_seats_that_it_depends_on() {
    let mut world = World::with_secret_votes(4, 5, standard(|_| ()));
    let mut seats = Seats { away: vec![3], ..Seats::default() };
    seats.work(&mut world);
    let no = world.propose_secret(json!({})).unwrap();
    assert_eq!(progress(&world, no), Some((open(&["v3"]), None)));
    vote(&mut world, no);
    let since = LedgerTime(world.now);
    world.recount_and_certify(no);
    seats.away = vec![2];
    seats.work(&mut world);
    let waits_for = vec!["v2".parse().unwrap()];
    let sealed = SealedRound { since, waits_for };
    let oldest = query::oldest_sealed_round(&world.tables, &world.genesis).unwrap();
    assert_eq!(oldest.as_ref(), Some(&sealed));
    assert_eq!(progress(&world, no), Some((SecretStage::Sealed(sealed), None)));
    seats.away.clear();
    seats.work(&mut world);
    assert_eq!(progress(&world, no), None);
}

#[test]
fn a_restore_names_the_votes_that_it_repeats() {
    let (mut world, mut seats) = world(5);
    let all = [(); 2].map(|()| world.propose_secret(json!({})).unwrap());
    let plain = world.propose();
    vote(&mut world, all[0]);
    world.recount_and_certify(all[0]);
    assert_eq!(query::secret_votes(&world.tables).unwrap(), all);
    let void = Some((SecretStage::Void, Some(RepeatCause::Restore)));
    let (mut before, mut world) = (restored(&world), world.restored_as(7));
    before.tick_at(before.now);
    for no in all {
        assert_eq!(progress(&before, no), void);
        assert_eq!(progress(&world, no), void);
        assert_eq!(seen(&world, no), (Status::Voting, None));
    }
    world.recount_and_certify(all[1]);
    assert_eq!(seen(&world, all[1]), (Status::Voting, None));
    for _ in all {
        seats.work(&mut world);
    }
    for no in all {
        assert_eq!(progress(&world, no), Some((open(&[]), Some(RepeatCause::Restore))));
    }
    assert_eq!(progress(&world, plain), None);
}

/// Reads all pages of the proposals with the status `voting`.
fn voting(world: &World, limit: usize) -> Vec<ProposalNo> {
    let visible = Visible::new(Box::new(world.tables.clone()), ReadAccess::everything());
    let filter = query::ProposalFilter { statuses: vec![Status::Voting], ..Default::default() };
    let (mut found, mut before) = (Vec::new(), None);
    loop {
        let page = query::proposal_records(&visible, &filter, before, limit).unwrap();
        assert!(page.items.len() <= limit);
        found.extend(page.items.iter().map(|record| record.no));
        before = page.next;
        if before.is_none() {
            return found;
        }
    }
}

#[test]
fn votes_that_wait_for_their_decryption_or_for_a_key_are_listed_as_voting() {
    let (mut world, mut seats) = world_with(4, 5, standard(|policy| policy.vote_change = true));
    let repeated = world.propose_secret(json!({})).unwrap();
    let plain = world.propose();
    let sealed = world.propose_secret(json!({})).unwrap();
    let newest = world.propose();
    vote(&mut world, repeated);
    let closing = world.view(repeated).record.closed.unwrap().ordinal;
    contest(&mut world, closing.0);
    vote(&mut world, sealed);
    let stage = |world: &World, no| progress(world, no).unwrap().0;
    assert_eq!(stage(&world, repeated), SecretStage::Void);
    assert!(matches!(stage(&world, sealed), SecretStage::Sealed(_)));
    for limit in 1..=5 {
        assert_eq!(voting(&world, limit), [newest, sealed, plain, repeated]);
    }
    world.recount_and_certify(sealed);
    seats.work(&mut world);
    world.tick_at(world.now);
    assert_eq!(voting(&world, 10), [newest, plain, repeated]);
}

#[test]
fn a_contested_vote_says_why_it_is_repeated() {
    let (mut world, _) = world_with(4, 5, standard(|policy| policy.vote_change = true));
    let no = world.propose_secret(json!({})).unwrap();
    vote(&mut world, no);
    let sealed = world.view(no).record.closed.unwrap().ordinal;
    contest(&mut world, sealed.0);
    assert_eq!(progress(&world, no), Some((open(&[]), Some(RepeatCause::Omission))));
}

#[test]
fn the_ledger_awaits_each_contribution_until_it_has_it() {
    let mut world = World::with_secret_votes(4, 5, standard(|_| ()));
    let mut seats = Seats::default();
    let mut contribute = |world: &mut World, seat| {
        let command = seats.command(seat, &world.seat_task(seat).unwrap());
        assert!(is_awaited(world, &command), "{command:?}");
        let mut forged = command.clone();
        match &mut forged {
            Command::JointKey(message) => message.seat = SeatNo((seat + 1) % 4),
            Command::Decrypt { proposal, .. } => proposal.0 += 1,
            other => panic!("{other:?}"),
        }
        assert!(!is_awaited(world, &forged), "{forged:?}");
        world.run(Principal::System, command.clone()).unwrap();
        assert!(!is_awaited(world, &command), "{command:?}");
    };
    // Two keys take three steps each.
    for seat in (0..4).cycle().take(24) {
        contribute(&mut world, seat);
    }
    let all = [(); 2].map(|()| world.propose_secret(json!({})).unwrap());
    for no in all {
        vote(&mut world, no);
        world.recount_and_certify(no);
    }
    for seat in 0..3 {
        contribute(&mut world, seat);
    }
    assert_eq!(world.status(all[0]), Status::Approved);
}
