//! Overrides: they are signed while the cluster is not available, can be verified with a key alone, and are recorded
//! later.

use aegis_crypto::claims::OverrideClaims;
use aegis_crypto::{Digest, Signatures, Typ, jws};
use aegis_ledger::*;
use aegis_testkit::*;

use crate::approval_rules::{act, rule, with_groups};

const DOCUMENT: &str = r#"{"title":"Restart the database"}"#;
/// The only agent in `managers`, whose members may override the rule.
const NAMED: u32 = 5;

fn with_a_rule() -> World {
    let mut world = with_groups(0);
    act(&mut world, Principal::Administrator, rule(&["ops"], 2)).unwrap();
    world
}

pub fn overriding(world: &World, by: u32) -> OverrideClaims {
    OverrideClaims {
        aud: world.genesis.cluster_id(),
        sub: id(by).into(),
        rule: "deploy".to_owned(),
        version: 1,
        digest: Digest::of(DOCUMENT),
        reason: "The site is down.".to_owned(),
        iat: (world.now / 1_000) as i64,
    }
}

pub fn signed(key: u32, claims: &OverrideClaims) -> acts::RecordOverride {
    acts::RecordOverride {
        statement: jws::sign(Typ::OVERRIDE, &secret(key), claims).unwrap(),
        document: Some(DOCUMENT.to_owned()),
    }
}

fn recorded(world: &World) -> Vec<OverrideRecord> {
    let page = query::overrides(&world.tables, None, 10).unwrap();
    page.items.into_iter().map(|(_, record)| record).collect()
}

#[test]
fn an_override_can_be_recorded_later_and_causes_one_event() {
    let mut world = with_a_rule();
    let signed_at = LedgerTime(world.now / 1_000 * 1_000);
    let statement = signed(NAMED, &overriding(&world, NAMED));
    world.now += 9 * 86_400_000;
    world.events.clear();
    act(&mut world, agent(9), statement.clone()).unwrap();
    act(&mut world, Principal::Administrator, statement.clone()).unwrap();
    let event = EventKind::ApprovalOverridden {
        agent: id(NAMED),
        rule: "deploy".parse().unwrap(),
        document: Digest::of(DOCUMENT),
        reason: "The site is down.".to_owned(),
    };
    assert_eq!(world.events, [event]);
    let [record] = &recorded(&world)[..] else {
        panic!("expected one override");
    };
    assert_eq!((&record.agent, &record.recorded_by), (&id(NAMED), &agent(9)));
    assert_eq!(record.signed_at, signed_at);
    assert_eq!(record.document.as_deref(), Some(DOCUMENT));
    world.restart();
    assert_eq!(Tables::from_bytes(&world.tables.to_bytes()), world.tables);
    assert_eq!(query::core(&world.tables).unwrap().proposals, 0, "the override was stored as a proposal");
}

#[test]
fn the_document_can_be_as_long_as_that_of_a_request() {
    let mut world = with_a_rule();
    for (len, is_taken) in [(64 * 1024, true), (64 * 1024 + 1, false)] {
        let document = "x".repeat(len);
        let claims = OverrideClaims { digest: Digest::of(&document), ..overriding(&world, NAMED) };
        let with_document = acts::RecordOverride { document: Some(document), ..signed(NAMED, &claims) };
        let outcome = act(&mut world, agent(9), with_document);
        assert_eq!(outcome.is_ok(), is_taken, "{outcome:?}");
    }
}

#[test]
fn an_override_can_be_verified_with_only_a_key() {
    let world = with_a_rule();
    let acts::RecordOverride { statement, .. } = signed(NAMED, &overriding(&world, NAMED));
    let signed = SignedOverride::parse(&statement).unwrap();
    assert_eq!((signed.agent(), signed.rule().as_str()), (&id(NAMED), "deploy"));
    let verify = |cluster, key: u32| signed.verify(cluster, &secret(key).public(), &Signatures::default());
    let cluster = world.genesis.cluster_id();
    verify(cluster, NAMED).unwrap();
    assert_eq!(verify(cluster, 1).unwrap_err().code(), "bad_signature");
    let elsewhere = verify(Digest::of("another"), NAMED);
    assert_eq!(elsewhere.unwrap_err().code(), "statement_mismatch");
}

#[test]
fn only_agents_that_a_rule_names_can_override_it() {
    let mut world = with_a_rule();
    type Alter = fn(&mut OverrideClaims);
    let cases: [(u32, u32, Alter, &str); 9] = [
        (1, 1, |_| (), "forbidden"),
        (1, NAMED, |_| (), "bad_signature"),
        (NAMED, 1, |_| (), "bad_signature"),
        (NAMED, NAMED, |it| it.aud = Digest::ZERO, "statement_mismatch"),
        (NAMED, NAMED, |it| it.version = 2, "invalid_field"),
        (NAMED, NAMED, |it| it.rule = "de ploy".to_owned(), "invalid_field"),
        (NAMED, NAMED, |it| it.digest = Digest::ZERO, "statement_mismatch"),
        (NAMED, NAMED, |it| it.reason = " ".to_owned(), "invalid_field"),
        (NAMED, NAMED, |it| it.iat += 3_600, "expired_statement"),
    ];
    for (by, key, alter, code) in cases {
        let mut claims = overriding(&world, by);
        alter(&mut claims);
        let refusal = act(&mut world, agent(9), signed(key, &claims)).unwrap_err();
        assert_eq!(refusal.code(), code, "{refusal}");
    }
    assert_eq!(recorded(&world), []);
}

#[test]
fn an_override_is_valid_after_its_key_was_replaced() {
    let mut world = with_a_rule();
    let statement = signed(NAMED, &overriding(&world, NAMED));
    let replace =
        Command::ReplaceKey { agent: id(NAMED), key: secret(50).public().into(), attestation: None, proof: None };
    world.admin(replace).unwrap();
    world.admin(Command::RemoveAgent { agent: id(NAMED) }).unwrap();
    act(&mut world, agent(9), statement).unwrap();
    assert_eq!(recorded(&world).len(), 1);
}
