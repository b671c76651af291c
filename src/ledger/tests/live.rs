//! The results of open votes, which are read repeatedly.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

#[test]
fn cached_results_include_new_ballots() {
    let mut world = World::with_agents(5);
    let options = json!(["a", "b"]);
    let document = json!({"method": "plurality", "options": options});
    let no = world.propose_with(document).unwrap();
    let live = query::LiveResults::default();
    let heads = |result: &FullResult, option: usize| {
        let result: serde_json::Value = serde_json::from_str(result.as_canonical()).unwrap();
        let path = format!("/count/options/{option}/heads");
        result.pointer(&path).cloned().unwrap_or(json!("0"))
    };
    // The third voter changes its vote. Its last ballot counts, as it does when the round closes.
    for (voter, option, expected) in
        [(1, "a", ["1", "0"]), (3, "a", ["2", "0"]), (3, "b", ["1", "1"]), (2, "b", ["1", "2"])]
    {
        world.now += 1_000;
        let ballot = world.cast_altered(voter, no, |claims| {
            claims.said = option.into();
            claims.jti = format!("{voter}-{option}");
        });
        ballot.unwrap();
        let result = live.result_of(&world.tables, no).unwrap().unwrap();
        let fresh = query::result(&world.tables, no).unwrap().unwrap();
        assert_eq!(result, fresh);
        let found = [0, 1].map(|option| heads(&result, option));
        assert_eq!(found, expected.map(|heads| json!(heads)), "{}", result.as_canonical());
    }
    let before = live.result_of(&world.tables, no).unwrap();
    world.tick_at(world.view(no).record.frozen.unwrap().deadline.0 + 1);
    world.tick_at(world.now + INCLUSION_GRACE_MS + 1);
    assert!(world.view(no).record.closed.is_some());
    assert_eq!(live.result_of(&world.tables, no).unwrap(), before);
}
