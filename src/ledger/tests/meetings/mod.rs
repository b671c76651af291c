//! General meetings. Validators recount every vote that these tests close.

mod calling;
mod items;
mod logs;
mod voting;

use aegis_ledger::{Act, MeetingFault, ProposalNo, Refusal};
use aegis_testkit::agent;
use aegis_testkit::room::{CHAIR, Room};
use serde_json::{Value, json};

#[track_caller]
fn assert_is(refusal: &Refusal, fault: &MeetingFault) {
    assert!(refusal.to_string().contains(&fault.to_string()), "{refusal}");
}

/// Checks that an act is refused for this reason, and changes nothing.
#[track_caller]
fn refuses(room: &Room, by: u32, act: impl Into<Act>, fault: &MeetingFault) {
    let act = act.into();
    let refusal = room.again().act(by, act.clone()).unwrap_err();
    assert_is(&refusal, fault);
    room.world.again().refuse(agent(by), act, refusal.code());
}

fn settings(aegis: &Value) -> Value {
    json!({"metadata": {"aegis": aegis}})
}

/// Returns a meeting of twenty members at its start. Five are present, and the notice has named one proposal.
fn running(changes: &Value) -> (Room, ProposalNo) {
    let mut room = Room::planned(20, &json!({}));
    let no = room.submit(CHAIR, "Motion", changes).unwrap();
    room.begin(1..=5);
    (room, no)
}
