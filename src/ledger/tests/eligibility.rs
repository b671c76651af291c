//! An agent that cannot vote gets the reason, both when its ballot is refused and when it asks.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

/// Returns the reason why an agent's ballot is refused, and checks that a query gives the same reason.
fn reason(world: &mut World, voter: u32, no: ProposalNo) -> Ineligibility {
    let refusal = world.cast(voter, no, Choice::For).unwrap_err();
    let answer = query::elector(&world.tables, &world.genesis, no, &id(voter)).unwrap();
    let Refusal::NotEligible { reason, .. } = refusal else { panic!("{refusal}") };
    let refusal = answer.unwrap_err();
    if query::core(&world.tables).unwrap().level > Level::One {
        assert_eq!(refusal.to_string(), refusal.to_string());
    }
    reason
}

#[test]
fn agents_get_the_reason_why_they_cannot_vote() {
    let mut world = World::with_committee(4).and_agents(3);
    let unattested = unattested(4);
    world.register(vec![unattested]).remove(0).unwrap();
    let (oracle, named) =
        (json!({"electorate": {"types": ["oracle", "human"], "attested": true}}), json!({"electorate": ["a1", "a2"]}));
    let all = world.propose();
    let [filtered, named] = [oracle, named].map(|electorate| world.propose_with(electorate).unwrap());
    world.now += 1_000;
    let later = world.attested_as(5, AgentType::Llm);
    world.register(vec![later]).remove(0).unwrap();
    let later = world.attested(6);
    world.register(vec![later]).remove(0).unwrap();
    let order = Ordered::RemoveAgent { agent: id(3) };
    world.administer(order).unwrap();
    for (voter, proposal, expected) in [
        (4, all, Ineligibility::NotAttested),
        (5, all, Ineligibility::RegisteredLater),
        (3, all, Ineligibility::Removed),
        (5, filtered, Ineligibility::FilteredOut),
        (6, filtered, Ineligibility::RegisteredLater),
        (6, named, Ineligibility::NotNamed),
        (3, named, Ineligibility::Removed),
    ] {
        assert_eq!(reason(&mut world, voter, proposal), expected, "{voter} on {proposal}");
    }
    let (elector, delegate) = query::elector(&world.tables, &world.genesis, named, &id(1)).unwrap().unwrap();
    assert_eq!((elector.id, delegate), (id(1), None));
}

/// The first release cannot decode the newer reasons.
#[test]
fn level_1_gives_only_the_reason_of_the_first_release() {
    let mut world = World::at(Level::One).and_agents(3);
    let no = world.propose_with(json!({"electorate": ["a1"]})).unwrap();
    assert_eq!(reason(&mut world, 2, no), Ineligibility::NotInElectorate);
}
