//! Requests with an idempotency key: what a repetition returns, and for how long.

use aegis_crypto::Digest;
use aegis_ledger::*;
use aegis_testkit::*;

/// A request of an administrator that submits a draft.
fn request(key: &str, body: &str) -> Entry {
    Entry {
        principal: Principal::Administrator,
        request: Some(RequestKey { key: key.to_owned(), body: Digest::of(body) }),
        command: Command::Propose {
            document: r#"{"content":{},"description":"","title":"T","type":"decision"}"#.into(),
            signature: None,
        },
    }
}

/// A request that is refused, since its document is invalid.
fn refused(key: &str) -> Entry {
    let mut request = request(key, "b");
    request.command = Command::Propose { document: "{}".into(), signature: None };
    request
}

fn rows(world: &World) -> (usize, usize) {
    (world.tables.rows(Table::Requests), world.tables.rows(Table::RequestExpiry))
}

#[test]
fn a_repeated_request_gets_the_first_answer() {
    let mut world = World::with_agents(1);
    let first = world.apply(request("k", "b"));
    let again = world.apply(request("k", "b"));
    assert_eq!(first, again);
    assert_eq!(query::core(&world.tables).unwrap().proposals, 1);
    let other = world.apply(request("k", "c"));
    assert_eq!(other.outcome.unwrap_err().code(), "idempotency_mismatch");
    world.now += (REQUEST_KEPT_S + 1) * 1_000;
    let later = world.apply(request("k", "c"));
    assert!(later.outcome.is_ok(), "the key could not be used again after a day");
    assert_eq!(rows(&world), (1, 1));
}

/// The answers of the first day are deleted a few at a time. If an idempotency key is used again before that, its old
/// expiry does not delete the new answer.
#[test]
fn the_expiry_of_an_old_answer_does_not_delete_a_new_one() {
    let mut world = World::with_agents(1);
    for n in 0..20 {
        world.apply(request(&format!("k{n}"), "b")).outcome.unwrap();
    }
    world.now += REQUEST_KEPT_S * 1_000 + 1;
    let first = world.apply(request("k19", "b"));
    for n in 0..10 {
        world.apply(request(&format!("n{n}"), "b")).outcome.unwrap();
    }
    assert_eq!(world.apply(request("k19", "b")), first);
    assert_eq!(query::core(&world.tables).unwrap().proposals, 20 + 1 + 10);
    assert_eq!(rows(&world), (11, 11), "answers of the first day are left");

    world.now += REQUEST_KEPT_S * 1_000 + 1;
    for n in 0..4 {
        world.apply(request(&format!("m{n}"), "b")).outcome.unwrap();
    }
    assert_eq!(rows(&world), (4, 4), "answers of the second day are left");
}

#[test]
fn an_answer_is_stored_for_exactly_one_day() {
    let mut world = World::with_agents(1);
    let first = world.apply(request("k", "b"));
    world.now += REQUEST_KEPT_S * 1_000;
    assert_eq!(world.apply(request("k", "b")), first);
    world.now += 1;
    assert_ne!(world.apply(request("k", "b")), first);
}

/// A refusal of level 1 is repeated with its stored text, and one of level 2 with the text of its reason. The same
/// holds after a restart, and for nodes that get the answer from another node.
#[test]
fn a_refusal_is_repeated_across_levels_and_restarts() {
    let mut world = World::at(Level::One).and_agents(1);
    let before = world.apply(refused("before"));
    let mut world = world.raised_to(Level::Six);
    let after = world.apply(refused("after"));
    let message = |answer: &Answer| answer.outcome.as_ref().unwrap_err().to_string();
    assert_eq!(message(&before), message(&after));
    assert_ne!(before.outcome, after.outcome, "level 1 did not store the text of the refusal");
    for _ in 0..2 {
        for (key, first) in [("before", &before), ("after", &after)] {
            let again = world.apply(refused(key));
            assert_eq!(again, *first);
            assert_eq!(again.encode(), first.encode());
            assert_eq!(Answer::decode(&first.encode()).as_ref(), Ok(first));
        }
        world.ledger = Ledger::load(&world.tables, &world.genesis).unwrap();
    }
}

/// Returns the refusal that a node can predict before it writes a proposal to the log.
fn judged(world: &World, entry: &Entry) -> Option<Answer> {
    let (index, now) = (LogIndex(world.index + 1), LedgerTime(world.now));
    let judged = world.ledger.refusal_of(&world.tables, index, now, entry);
    judged.unwrap()
}

#[test]
fn the_log_contains_only_the_digest_of_a_refused_proposal() {
    let mut world = World::with_agents(1);
    let document = serde_json::json!({
        "content": {}, "description": "x".repeat(30_000), "title": "", "type": "decision",
    });
    let whole =
        Entry { command: Command::Propose { document: document.to_string(), signature: None }, ..request("k", "b") };
    let refused = judged(&world, &whole).unwrap();
    let short = whole.shortened(&refused).unwrap();
    assert!(short.clone().encode().len() < 200);
    let mut other = world.again();
    let (first, as_before) = (world.apply(short.clone()), other.apply(whole.clone()));
    assert_eq!(first, as_before, "the short entry changed the answer or the audit log");
    assert_eq!(world.apply(short), first);
    assert_eq!(world.apply(whole.clone()), first);
    let repeated = query::answer(&world.tables, &whole).unwrap();
    assert_eq!(repeated, Some(first));
    world.restart();
}

/// A client that repeats a request gets the first answer, even if the ledger would now refuse the request.
#[test]
fn a_request_that_was_carried_out_is_never_refused_later() {
    let mut world = World::with_agents(1);
    let document = r#"{"content":{},"description":"","title":"T","type":"decision"}"#;
    let request = |world: &World| Entry {
        principal: agent(1),
        command: Command::Propose { document: document.to_owned(), signature: None },
        ..request("k", &world.genesis.cluster_id().to_string())
    };
    let whole = request(&world);
    let first = world.apply(whole.clone());
    assert!(first.outcome.is_ok());
    let agent = id(1);
    world.admin(Command::RemoveAgent { agent }).unwrap();
    let refused = judged(&world, &whole).unwrap();
    let short = whole.shortened(&refused).unwrap();
    assert_eq!(world.apply(short), first);
}

#[test]
fn below_level_3_the_log_contains_refused_proposals() {
    let world = World::at(Level::Two).and_agents(1);
    let whole = refused("k");
    let answer = judged(&world, &whole).unwrap();
    assert_eq!(whole.shortened(&answer), None);
}
