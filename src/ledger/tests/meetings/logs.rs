//! Members and a leader forge the log of a meeting together. Validators and verifiers run these checks on it.

use aegis_crypto::Signatures;
use aegis_ledger::MeetingFault::*;
use aegis_ledger::meetings::{LogSignatures, MeetingEntry, MeetingEvent, Replay};
use aegis_ledger::*;
use aegis_testkit::room::*;
use aegis_testkit::*;
use serde_json::json;

use super::running;

fn fault_with(room: &Room, forged: &[MeetingEntry]) -> Option<MeetingFault> {
    let (meeting, cluster) = (room.record().meeting, room.world.genesis.cluster_id());
    let log = query::meeting_log(&room.world.tables, &meeting, 0..meeting.entries).unwrap();
    let log = [&log, forged].concat();
    let mut signatures = LogSignatures::new(cluster, Signatures::default());
    let signed = log.iter().try_for_each(|entry| {
        let member = entry.by.as_ref().map(|id| id.as_str()[1..].parse().unwrap());
        signatures.check(entry, member.map(|n| secret(n).public()).as_ref())
    });
    signed.and(Replay::of(cluster, meeting.basis, &log)).err().map(|it| it.fault)
}

#[test]
fn a_log_with_an_entry_that_the_ledger_refuses_is_invalid() {
    let (mut room, no) = running(&json!({}));
    room.give_proxy(10, 4);
    room.give_proxy(11, 4);
    room.act(12, room.giving(4)).unwrap();
    room.attend(5, true);
    room.open(no);
    let mut other = room.again();
    other.plan_again(other.plan());

    let arrival = MeetingEvent::Attend(acts::Attend { meeting: room.id, leave: false });
    let by = |n, event| room.signed_entry(n, n, event);
    let old_arrival = query::meeting_log(&room.world.tables, &room.record().meeting, 6..7).unwrap().remove(0);
    assert_eq!((&old_arrival.by, &old_arrival.event), (&Some(id(5)), &arrival));
    for (forged, fault) in [
        (by(9, arrival.clone()), None),
        (room.signed_entry(9, CHAIR, arrival.clone()), Some(Signature)),
        (MeetingEntry { statement: None, ..by(9, arrival) }, Some(Signature)),
        (old_arrival, Some(Signature)),
        (by(SECRETARY, MeetingEvent::CallLast(room.last_call(no))), Some(Preside)),
        (by(4, MeetingEvent::AcceptProxy(room.accepting(12))), Some(TooManyProxies(2))),
        (by(4, MeetingEvent::GiveProxy(room.giving(1))), Some(HoldsProxy)),
        (by(13, MeetingEvent::GiveProxy(other.giving(1))), Some(Misplaced)),
    ] {
        assert_eq!(fault_with(&room, std::slice::from_ref(&forged)), fault, "{forged:?}");
    }
}

#[test]
fn validators_wait_only_for_a_statement_that_an_honest_leader_can_get_into_the_ledger() {
    let (mut room, no) = running(&json!({}));
    // Ledger time stands still without writes.
    room.world.now += 600_000;
    let command = |member, signer, act: Act, ahead_s| {
        let order = Ordered::Act(act);
        let mut claims = room.world.order(&agent(member), &order);
        claims.iat += ahead_s;
        signed(order, signer, &claims)
    };
    let leaving = || acts::Attend { meeting: room.id, leave: true }.into();
    let is_awaited = |world: &World, command: &Command| {
        let statement = query::MeetingStatement::of(command).unwrap();
        statement.is_awaited(&world.tables, &world.genesis, LedgerTime(world.now)).unwrap()
    };
    for (member, command, expected) in [
        (4, command(4, 4, leaving(), 0), true),
        // The ledger refuses this act.
        (4, command(4, 4, room.last_call(no).into(), 0), true),
        (4, command(4, 5, leaving(), 0), false),
        (99, command(99, 99, leaving(), 0), false),
        (4, command(4, 4, leaving(), 55), false),
        (4, command(4, 4, leaving(), -86_400), false),
    ] {
        let mut world = room.world.again();
        assert_eq!(is_awaited(&world, &command), expected, "{command:?}");
        world.run(agent(member), command.clone()).ok();
        assert!(!is_awaited(&world, &command), "{command:?}");
    }
}
