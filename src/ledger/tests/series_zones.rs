//! Recurring votes that keep their local time.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

use crate::restores::restored;

const HOUR_MS: u64 = 3_600_000;
const WEEK_MS: u64 = 7 * 24 * HOUR_MS;

/// Proposes four weekly votes, each of which lasts a week, in a zone whose clocks go forward after the first vote and
/// back after the third.
fn propose(world: &mut World, change: impl FnOnce(&mut Value)) -> Result<ProposalNo, Refusal> {
    let at = |hours: u64| LedgerTime(world.now + hours * HOUR_MS).rfc3339();
    let changes = json!([{"at": at(100), "offset_minutes": -240}, {"at": at(400), "offset_minutes": -300}]);
    let mut settings = json!({
        "opens_at": at(1), "repeats": {"every": {"weeks": 1}, "times": 4},
        "time_zone": {"name": "No/Such_Zone", "offset_minutes": -300, "changes": changes},
    });
    change(&mut settings);
    let document = json!({
        "title": "Shifts", "description": "", "type": "decision", "content": {},
        "voting_period_s": WEEK_MS / 1_000, "metadata": {"aegis": settings},
    });
    world.propose_document(agent(1), &document.to_string())
}

#[test]
fn a_series_follows_the_offsets_in_its_document_and_no_other_data() {
    let mut world = World::with_agents(2);
    let first = world.now + HOUR_MS;
    let mut next = Some(propose(&mut world, |_| ()).unwrap());
    for expected in [0, WEEK_MS - HOUR_MS, 2 * WEEK_MS - HOUR_MS, 3 * WEEK_MS] {
        let no = next.unwrap();
        let view = world.view(no);
        assert_eq!(view.record.opens_at(), Some(LedgerTime(first + expected)));
        assert_eq!(view.repeats.unwrap().times, Some(4));
        world = restored(&world);
        world.tick_at(first + expected + 1);
        let view = world.view(no);
        assert_eq!(view.record.frozen.unwrap().tally_version, 2);
        assert_eq!(view.time_zone.unwrap().name, "No/Such_Zone");
        next = view.schedule.series.unwrap().next;
    }
    assert_eq!(next, None);
}

#[test]
fn a_zone_needs_a_series_of_days_and_plausible_offsets() {
    let mut world = World::with_agents(2);
    for (pointer, value, expected) in [
        ("/repeats", Value::Null, "days, weeks or months"),
        ("/repeats/every", json!({"hours": 168}), "days, weeks or months"),
        ("/time_zone/offset_minutes", json!(600), "two hours"),
        ("/time_zone", json!("Europe/Berlin"), "expected an object"),
    ] {
        let change = |settings: &mut Value| *settings.pointer_mut(pointer).unwrap() = value;
        let refusal = propose(&mut world, change).unwrap_err().to_string();
        assert!(refusal.contains(expected), "{refusal}");
    }
}

#[test]
fn level_5_knows_no_zones() {
    let mut world = World::at(Level::Five).and_agents(2);
    let refusal = propose(&mut world, |_| ()).unwrap_err().to_string();
    assert!(refusal.contains("time_zone") && refusal.contains("unknown"), "{refusal}");
}
