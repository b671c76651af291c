//! Signed orders: which commands need one in a cluster with a committee, and that only a new statement by the right
//! signer for exactly this command is accepted.

use aegis_crypto::claims::{AgentType, CommandClaims, OrderClaims};
use aegis_crypto::{Digest, Typ, jws};
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;

use crate::random_acts::forge;

/// Creates a cluster with a committee of four, three attested voters, the attested oracle a4, and a5, which is not
/// attested. a1 has a draft.
fn world() -> (World, ProposalNo) {
    let mut world = World::with_committee(4).and_agents(3);
    let oracle = world.attested_as(4, AgentType::Oracle);
    let plain = Registration { agent_type: AgentType::Oracle, ..unattested(5) };
    for receipt in world.register(vec![oracle, plain]) {
        receipt.unwrap();
    }
    let raw = r#"{"title": "T", "description": "D", "type": "decision", "content": {}}"#;
    let no = world.propose_document(agent(1), raw).unwrap();
    (world, no)
}

fn step(proposal: ProposalNo, step: Step) -> Ordered {
    Ordered::Step { proposal, step }
}

fn remove(n: u32) -> Ordered {
    Ordered::RemoveAgent { agent: id(n) }
}

fn replace(n: u32, key: u32) -> Ordered {
    Ordered::ReplaceKey { agent: id(n), key: secret(key).public().into() }
}

fn report(world: &World, n: u32) -> Ordered {
    Ordered::Report {
        agent: id(n),
        report: Report {
            measured_at: world.now,
            phi_ppb: 500_000_000,
            coherence_ppb: 1_000_000_000,
            stability_ppb: 0,
            divergence_ppb: 1,
            consciousness_level_ppb: 700_000_000,
        },
    }
}

fn code(outcome: Result<Receipt, Refusal>) -> &'static str {
    outcome.map_or_else(|refusal| refusal.code(), |_| "ok")
}

#[test]
fn commands_that_need_a_signature_are_refused_without_one() {
    let (mut world, no) = world();
    let expected_text = "where there is a committee, cancel is carried out only as a statement orders it: \
                 send in `signature` a compact JWS (aegis-command+jws) by the proposal's author or \
                 an administrator";
    let refusal = world.admin(step(no, Step::Cancel).into()).unwrap_err();
    assert_eq!(refusal.to_string(), expected_text);
    assert_eq!(refusal.problem_code().status(), 401);
    let steps = [Step::Review, Step::Open, Step::Cancel, Step::Tally, Step::Execute];
    let steps = steps.map(|kind| step(no, kind));
    let others = [remove(1), replace(5, 50), report(&world, 1)];
    let before = world.tables.rows(Table::OrderSeqs);
    for ordered in steps.into_iter().chain(others) {
        for by in [Principal::Administrator, Principal::Registrar, agent(1), agent(4)] {
            let outcome = world.run(by.clone(), ordered.clone().into());
            assert_eq!(code(outcome), "signature_required", "{by} {ordered:?}");
        }
    }
    assert_eq!(world.tables.rows(Table::OrderSeqs), before);
    assert_eq!(world.status(no), Status::Draft);
}

/// Each kind of signed command, and which signers may give it.
#[test]
fn only_permitted_signers_can_give_an_order() {
    let signers = [
        (Principal::Administrator, ADMINISTRATOR),
        (Principal::Registrar, REGISTRAR),
        (agent(1), 1),
        (agent(2), 2),
        (agent(4), 4),
        (agent(5), 5),
    ];
    type Make = fn(&World, ProposalNo) -> Ordered;
    // The expected results have the same order as the signers.
    let cases: [(Make, [&str; 6]); 4] = [
        (|_, no| step(no, Step::Cancel), ["ok", "forbidden", "ok", "forbidden", "forbidden", "forbidden"]),
        (|_, _| remove(2), ["ok", "ok", "forbidden", "ok", "forbidden", "forbidden"]),
        (|_, _| replace(5, 50), ["ok", "ok", "forbidden", "forbidden", "forbidden", "ok"]),
        (
            |world, _| report(world, 1),
            // An oracle that is not attested cannot report in a cluster with a committee.
            ["ok", "forbidden", "forbidden", "forbidden", "ok", "forbidden"],
        ),
    ];
    for (make, expected) in cases {
        for ((by, signer), expected) in signers.iter().zip(expected) {
            let (mut world, no) = world();
            let ordered = make(&world, no);
            let outcome = world.order_by(by.clone(), *signer, ordered.clone());
            assert_eq!(code(outcome), expected, "{by} {ordered:?}");
            world.restart();
        }
    }
}

#[test]
fn an_author_can_open_and_cancel_its_proposal() {
    let (mut world, no) = world();
    world.order_by(agent(1), 1, step(no, Step::Open)).unwrap();
    assert_eq!(world.status(no), Status::Voting);
    world.order_by(agent(1), 1, step(no, Step::Cancel)).unwrap();
    assert_eq!(world.status(no), Status::Cancelled);
    let kinds: Vec<_> = query::audit(&world.tables, 0, 100)
        .unwrap()
        .items
        .into_iter()
        .map(|entry| format!("{} {} {}", entry.principal, entry.kind, entry.outcome))
        .collect();
    assert!(kinds.contains(&"a1 open ok".to_owned()), "{kinds:?}");
    assert!(kinds.contains(&"a1 cancel ok".to_owned()), "{kinds:?}");
}

/// A dishonest leader or a thief cannot alter a statement, use it for something else, or sign for somebody else.
#[test]
fn a_statement_is_valid_for_one_order_cluster_and_signer() {
    let (mut world, no) = world();
    let raw = r#"{"title": "U", "description": "D", "type": "decision", "content": {}}"#;
    let other = world.propose_document(agent(1), raw).unwrap();
    let cancel = step(no, Step::Cancel);
    type Alter = fn(&mut CommandClaims);
    let cases: [(&str, &str, Alter); 12] = [
        ("statement_mismatch", "`aud`", |c| c.aud = Digest::ZERO),
        ("statement_mismatch", "`sub`", |c| c.sub = "a2".into()),
        ("statement_mismatch", "`sub`", |c| c.sub = "administrator".into()),
        ("statement_mismatch", "`sub`", |c| c.sub = "registrar".into()),
        ("unknown_agent", "not an id", |c| c.sub = "not an id".into()),
        ("statement_mismatch", "`command`", |c| {
            c.order = Ordered::RemoveAgent { agent: id(1) }.claims();
        }),
        ("unknown_proposal", "prop_x", |c| {
            c.order = OrderClaims::Step { step: Step::Cancel, proposal: "prop_x".into() };
        }),
        ("invalid_field", "`seq`", |c| c.seq = None),
        ("expired_statement", "iat", |c| c.iat += LEEWAY_S + 1),
        ("expired_statement", "iat", |c| c.iat -= 86_400 - LEEWAY_S + 1),
        ("expired_statement", "exp", |c| c.exp = Some(c.iat - LEEWAY_S - 1)),
        ("stale_seq", "seq is 0", |c| c.seq = Some(0)),
    ];
    // This order sets the last `seq` of the key.
    world.order_by(agent(1), 1, step(other, Step::Review)).unwrap();
    for (expected, said, alter) in cases {
        let mut claims = world.order(&agent(1), &cancel);
        alter(&mut claims);
        let outcome = world.give(agent(1), cancel.clone(), 1, &claims);
        let refusal = outcome.unwrap_err();
        assert_eq!(refusal.code(), expected, "{refusal}");
        assert!(refusal.to_string().contains(said), "{refusal}");
    }
    let claims = world.order(&agent(1), &cancel);
    for (expected, by, ordered) in [
        // The leader submits another command than the one that was signed.
        ("statement_mismatch", agent(1), step(no, Step::Open)),
        ("statement_mismatch", agent(1), step(other, Step::Cancel)),
        ("statement_mismatch", agent(1), remove(1)),
        ("statement_mismatch", agent(2), cancel.clone()),
        ("statement_mismatch", Principal::Administrator, cancel.clone()),
        ("statement_mismatch", Principal::System, cancel.clone()),
    ] {
        let outcome = world.give(by.clone(), ordered.clone(), 1, &claims);
        assert_eq!(code(outcome), expected, "{by} {ordered:?}");
    }
    for stranger in [2, 9, REGISTRAR, ADMINISTRATOR, VALIDATOR] {
        let outcome = world.give(agent(1), cancel.clone(), stranger, &claims);
        assert_eq!(code(outcome), "bad_signature", "{stranger}");
    }
    let as_administrator = world.order(&Principal::Administrator, &cancel);
    for stranger in [1, REGISTRAR, VALIDATOR] {
        let by = Principal::Administrator;
        let outcome = world.give(by, cancel.clone(), stranger, &as_administrator);
        assert_eq!(code(outcome), "bad_signature", "{stranger}");
    }
    let good = jws::sign(Typ::COMMAND, &secret(1), &claims).unwrap();
    let otherwise = jws::sign(Typ::VOTE, &secret(1), &claims).unwrap();
    for statement in [forge(&good), otherwise, String::new(), "a.b.c".into()] {
        let command = Command::Signed { order: cancel.clone(), statement };
        assert_eq!(code(world.run(agent(1), command)), "bad_signature");
    }
    assert_eq!(world.status(no), Status::Draft);
    // None of the refused commands has used the `seq`.
    world.give(agent(1), cancel, 1, &claims).unwrap();
}

#[test]
fn each_order_of_a_key_needs_a_higher_seq() {
    let (mut world, no) = world();
    let review = step(no, Step::Review);
    let claims = world.order(&agent(1), &review);
    world.give(agent(1), review.clone(), 1, &claims).unwrap();
    let last = claims.seq.unwrap();
    let again = world.give(agent(1), review.clone(), 1, &claims);
    assert_eq!(again, Err(Refusal::StaleSeq { seq: last, last }));
    let open = step(no, Step::Open);
    let mut claims = world.order(&agent(1), &open);
    claims.seq = Some(last - 1);
    assert_eq!(code(world.give(agent(1), open.clone(), 1, &claims)), "stale_seq");
    // The last `seq` survives restarts, and is part of snapshots.
    world.restart();
    assert_eq!(code(world.give(agent(1), review, 1, &claims)), "statement_mismatch");
    assert_eq!(code(world.give(agent(1), open.clone(), 1, &claims)), "stale_seq");
    world.tables = Tables::from_bytes(&world.tables.to_bytes());
    world.restart();
    assert_eq!(code(world.give(agent(1), open.clone(), 1, &claims)), "stale_seq");
    // Each key has its own `seq`, independent of other keys.
    claims.sub = Principal::Administrator.to_string();
    claims.seq = Some(0);
    let by = Principal::Administrator;
    world.give(by, open, ADMINISTRATOR, &claims).unwrap();
    assert_eq!(world.tables.rows(Table::OrderSeqs), 2);
}

/// Nobody can keep a command that was given too early, and use it when it is allowed.
#[test]
fn a_refused_order_cannot_be_given_again() {
    let (mut world, _) = world();
    let no = world.propose();
    for voter in 1..=4 {
        world.cast(voter, no, Choice::For).unwrap();
    }
    let execute = step(no, Step::Execute);
    let by = Principal::Administrator;
    let claims = world.order(&by, &execute);
    let early = world.give(by.clone(), execute.clone(), ADMINISTRATOR, &claims);
    assert_eq!(code(early), "not_certified");
    world.certify(1);
    let kept = world.give(by, execute, ADMINISTRATOR, &claims);
    assert_eq!(code(kept), "stale_seq");
}

#[test]
fn a_repeated_order_gets_the_first_answer() {
    let (mut world, no) = world();
    let review = step(no, Step::Review);
    let claims = world.order(&agent(1), &review);
    let command = signed(review, 1, &claims);
    let entry =
        Entry { principal: agent(1), request: Some(RequestKey { key: "k".into(), body: command.digest() }), command };
    let first = world.apply(entry.clone());
    assert!(first.outcome.is_ok());
    assert_eq!(world.apply(entry), first);
}

/// Programs that share a key rely on the first answer: they sign a command again if its `seq` was refused, and send the
/// same command again if they got no answer.
#[test]
fn a_repeated_order_gets_the_first_answer_after_later_orders() {
    let (mut world, no) = world();
    let (review, open) = (step(no, Step::Review), step(no, Step::Open));
    let request = |order: &Ordered, claims: &CommandClaims| {
        let command = signed(order.clone(), 1, claims);
        Entry {
            principal: agent(1),
            request: Some(RequestKey { key: format!("{:?}", claims.seq), body: command.digest() }),
            command,
        }
    };
    let claims = world.order(&agent(1), &review);
    let done = request(&review, &claims);
    let mut claims = world.order(&agent(1), &open);
    claims.seq = Some(0);
    let late = request(&open, &claims);

    let first = [done.clone(), late.clone()].map(|entry| world.apply(entry));
    assert!(first[0].outcome.is_ok());
    assert_eq!(first[1].outcome.as_ref().unwrap_err().code(), "stale_seq");
    world.order_by(agent(1), 1, open).unwrap();
    assert_eq!([done, late].map(|entry| world.apply(entry)), first);
}

#[test]
fn a_replaced_key_cannot_sign_and_the_new_key_restarts_its_seq() {
    let (mut world, no) = world();
    world.order_by(agent(5), 5, replace(5, 50)).unwrap();
    let claims = world.order(&agent(5), &replace(5, 51));
    let old = world.give(agent(5), replace(5, 51), 5, &claims);
    assert_eq!(code(old), "bad_signature");
    let mut claims = claims;
    claims.seq = Some(0);
    world.give(agent(5), replace(5, 51), 50, &claims).unwrap();
    // An agent that removed itself can give no more commands.
    world.order_by(agent(1), 1, remove(1)).unwrap();
    let outcome = world.order_by(agent(1), 1, step(no, Step::Cancel));
    assert_eq!(code(outcome), "agent_removed");
}

/// The audit log proves who has signed each command.
#[test]
fn the_digest_of_a_command_covers_its_statement() {
    let (world, no) = world();
    let cancel = step(no, Step::Cancel);
    let mut claims = world.order(&agent(1), &cancel);
    let first = signed(cancel.clone(), 1, &claims);
    claims.seq = Some(7);
    let second = signed(cancel.clone(), 1, &claims);
    let digests = [first, second, cancel.into()].map(|command| command.digest());
    assert_ne!(digests[0], digests[1]);
    assert_ne!(digests[0], digests[2]);
}

/// A cached signature is valid only for the key that made it.
#[test]
fn a_cached_signature_is_valid_only_for_its_key() {
    let (mut world, no) = world();
    let ledger = Ledger::load(&world.tables, &world.genesis).unwrap();
    world.ledger = ledger.with_signatures(accept_all_signatures());
    let cancel = step(no, Step::Cancel);
    let claims = world.order(&agent(1), &cancel);
    assert_eq!(code(world.give(agent(1), cancel, 2, &claims)), "bad_signature");
}

#[test]
fn figures_are_compared_as_numbers() {
    let (mut world, _) = world();
    let ordered = report(&world, 1);
    let mut claims = world.order(&agent(4), &ordered);
    let OrderClaims::Report { report, .. } = &mut claims.order else { panic!() };
    report.phi = "0.50".into();
    report.measured_at = report.measured_at.replace('Z', "+00:00");
    let spelled = claims.clone();
    for (field, said, alter) in [
        ("report.phi", "statement_mismatch", ("0.51", "0.5")),
        ("report.phi", "invalid_field", ("1.5", "")),
        ("report.phi", "invalid_field", (".5", "")),
    ] {
        let mut claims = spelled.clone();
        let OrderClaims::Report { report, .. } = &mut claims.order else { panic!() };
        report.phi = alter.0.into();
        let refusal = world.give(agent(4), ordered.clone(), 4, &claims).unwrap_err();
        assert_eq!(refusal.code(), said, "{refusal}");
        assert!(refusal.to_string().contains(field), "{refusal}");
        assert!(refusal.to_string().contains(alter.1), "{refusal}");
    }
    world.give(agent(4), ordered, 4, &spelled).unwrap();
    let record = query::agent(&world.tables, &id(1)).unwrap().unwrap();
    assert_eq!(record.report.unwrap().phi_ppb, 500_000_000);
}

/// Without a committee, the API authenticates callers by their tokens.
#[test]
fn without_a_committee_nothing_must_be_signed() {
    let mut world = World::with_agents(2);
    let no = world.propose();
    world.admin(step(no, Step::Cancel).into()).unwrap();
    world.admin(report(&world, 1).into()).unwrap();
    world.run(agent(1), replace(1, 50).into()).unwrap();
    assert_eq!(code(world.run(agent(2), remove(2).into())), "forbidden");
    world.admin(remove(2).into()).unwrap();
    assert_eq!(world.tables.rows(Table::OrderSeqs), 0);
}

proptest! {
    /// However often and in whatever order the commands of a key arrive, each accepted one has a higher `seq` than the
    /// one before.
    #[test]
    fn accepted_orders_have_increasing_seqs(seqs in proptest::collection::vec(0..12_u64, 1..30)) {
        let (mut world, _) = world();
        let mut last = None;
        for (n, seq) in seqs.into_iter().enumerate() {
            let ordered = replace(5, 100 + u32::try_from(n).unwrap());
            let by = Principal::Registrar;
            let mut claims = world.order(&by, &ordered);
            claims.seq = Some(seq);
            let outcome = world.give(by, ordered, REGISTRAR, &claims);
            prop_assert_eq!(outcome.is_ok(), last.is_none_or(|last| seq > last));
            last = last.max(Some(seq));
        }
    }
}
