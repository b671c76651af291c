//! Entries about the cluster's nodes.

use aegis_ledger::*;
use aegis_testkit::*;

const STANDBY: LearnerRecord = LearnerRecord { is_standby: true };
const REPLICA: LearnerRecord = LearnerRecord { is_standby: false };

#[test]
fn a_node_keeps_its_first_role_until_the_operator_or_the_autopilot_changes_it() {
    let mut world = World::new();
    let (peer_address, api_address) = ("b:8004".to_owned(), "b:8003".to_owned());
    for (change, expected) in [
        (MemberChange::Add { role: None }, None),
        (MemberChange::KeepRole(REPLICA), Some(REPLICA)),
        (MemberChange::KeepRole(STANDBY), Some(REPLICA)),
        (MemberChange::Promote, Some(REPLICA)),
        (MemberChange::Move { peer_address, api_address }, Some(REPLICA)),
        (MemberChange::Replace { by: 6 }, Some(STANDBY)),
        (MemberChange::Add { role: Some(REPLICA) }, Some(REPLICA)),
        (MemberChange::Remove, Some(REPLICA)),
    ] {
        let token = (change == MemberChange::Remove).then_some(TokenNo(1));
        world.admin(Command::ChangeMember { node: 5, change, token }).unwrap();
        assert_eq!(LearnerRecord::of(&world.tables, 5).unwrap(), expected);
    }
}

#[test]
fn a_comparison_of_the_tables_is_audited() {
    let mut world = World::new();
    let entries = world.ledger.core().audit_entries;
    world.run(Principal::System, Command::CompareTables).unwrap();
    assert_eq!(world.ledger.core().audit_entries, entries + 1);
}
