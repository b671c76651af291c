//! Tests of limits. A record that is too long for storage would stop every node at the log entry that writes it.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

/// The longest value that storage accepts.
const VALUE_BYTES_MAX: usize = 16 << 20;

#[test]
fn the_largest_electorate_fits_into_its_record() {
    let largest = Elector {
        agent: AgentNo(u32::MAX),
        id: "a".repeat(AgentId::BYTES_MAX).parse().unwrap(),
        power: Ppb(u64::MAX),
        zero: Some(NoPower::Reported),
        credits: u32::MAX,
        delegate: Some(u32::MAX),
        ignored_delegate: None,
    };
    let record = ElectorateRecord { electors: vec![largest; Level::One.electorate_max()] };
    let value = record.encode();
    assert!(value.len() <= VALUE_BYTES_MAX / 3 * 2, "{} bytes", value.len());
}

#[test]
fn electors_are_sorted_by_id() {
    let mut world = World::with_agents(12);
    let no = world.propose_with(json!({"electorate": ["a9", "a10", "a2", "a1"]})).unwrap();
    let electorate = query::electorate(&world.tables, no).unwrap().unwrap();
    let ids = electorate.electors.iter().map(|elector| elector.id.as_str());
    assert_eq!(ids.collect::<Vec<_>>(), ["a1", "a10", "a2", "a9"]);
}

#[test]
fn the_number_of_former_keys_is_limited() {
    let mut world = World::with_agents(2);
    let mut seed = 1_000;
    let mut replace = |world: &mut World, by: Principal| {
        seed += 1;
        let command =
            Command::ReplaceKey { agent: id(1), key: secret(seed).public().into(), attestation: None, proof: None };
        world.run(by, command)
    };
    for _ in 0..RETIRED_KEYS_BY_AGENT_MAX {
        replace(&mut world, agent(1)).unwrap();
    }
    let refusal = replace(&mut world, agent(1)).unwrap_err();
    assert_eq!(refusal.code(), "policy_violation");
    assert_eq!(
        refusal.to_string(),
        "retired_keys_max: the agent has had 64 keys before this one, at most 64; \
         ask the administrator to replace it"
    );
    // Administrators can still return the agent to its owner if a thief has used up the agent's own replacements.
    for _ in RETIRED_KEYS_BY_AGENT_MAX..RETIRED_KEYS_MAX {
        replace(&mut world, Principal::Administrator).unwrap();
    }
    for by in [agent(1), Principal::Administrator] {
        assert_eq!(replace(&mut world, by).unwrap_err().code(), "policy_violation");
    }
    let record = query::agent(&world.tables, &id(1)).unwrap().unwrap();
    assert_eq!(record.retired.len(), RETIRED_KEYS_MAX);
    // Nobody can register any of these keys again, not even after a restart.
    world.ledger = Ledger::load(&world.tables, &world.genesis).unwrap();
    for seed in [1, 1_001, 1_000 + 64] {
        let registration = Registration { key: secret(seed).public().into(), ..unattested(9) };
        let refusal = world.register(vec![registration]).remove(0).unwrap_err();
        assert_eq!(refusal.code(), "key_in_use");
    }
}

#[test]
fn reports_from_the_future_are_refused() {
    let mut world = World::with_agents(1);
    let report = |measured_at| Command::Report {
        agent: id(1),
        report: Report {
            measured_at,
            phi_ppb: 0,
            coherence_ppb: 0,
            stability_ppb: 0,
            divergence_ppb: 0,
            consciousness_level_ppb: 0,
        },
    };
    let latest = LedgerTime(world.now).plus_s(60).0;
    for measured_at in [latest + 1, 253_402_300_799_999, u64::MAX] {
        let refusal = world.admin(report(measured_at)).unwrap_err();
        assert_eq!(refusal.code(), "invalid_field");
    }
    assert_eq!(
        world.admin(report(u64::MAX)).unwrap_err().to_string(),
        "`measured_at`: it is 9999-12-31T23:59:59.999Z, which is more than 60 s ahead of \
         ledger time 2026-05-28T20:26:40.000Z; set the oracle's clock"
    );
    world.admin(report(latest)).unwrap();
    world.now += 1;
    world.admin(report(latest + 1)).unwrap();
}

#[test]
fn the_ledger_checks_the_limits_of_the_http_api_again() {
    let mut world = World::with_agents(1);
    let refused = |world: &mut World, entry: Entry| {
        let answer = world.apply(entry);
        let refusal = answer.outcome.unwrap_err();
        assert_eq!(refusal.code(), "invalid_field");
        refusal.to_string()
    };
    let by_administrator = |command| Entry { principal: Principal::Administrator, request: None, command };
    let too_many = vec![unattested(2); BATCH_MAX + 1];
    assert_eq!(
        refused(&mut world, by_administrator(Command::RegisterAgents(too_many))),
        "`agents`: it has 257 items, at most 256"
    );
    let ballot = Ballot { jws: String::new(), justification: None };
    let too_many = Command::Cast(vec![ballot; BATCH_MAX + 1]);
    assert_eq!(refused(&mut world, by_administrator(too_many)), "`votes`: it has 257 items, at most 256");
    let with_request_key = |len: usize| Entry {
        request: Some(RequestKey { key: "k".repeat(len), body: aegis_crypto::Digest::ZERO }),
        ..by_administrator(Command::IssueToken { agent: id(1), secret: aegis_crypto::Digest::ZERO })
    };
    assert_eq!(
        refused(&mut world, with_request_key(REQUEST_KEY_BYTES_MAX + 1)),
        "`request`: it has 257 bytes, at most 256"
    );
    assert_eq!(world.tables.rows(Table::Requests), 0);
    assert_eq!(world.tables.rows(Table::Tokens), 0);
    world.apply(with_request_key(REQUEST_KEY_BYTES_MAX)).outcome.unwrap();
    assert_eq!(world.tables.rows(Table::Requests), 1);
}
