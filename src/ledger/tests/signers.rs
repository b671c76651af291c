//! Signers: who creates and changes them, and which decisions they sign.

use aegis_crypto::{Digest, Typ, jws};
use aegis_ledger::query::SignatureState;
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

use crate::approval_rules::name;
use crate::erasures::{after_days, all_orders, find, restore_orders};
use crate::given_keys::give_key;
use crate::seats::SeatWorld as _;
use crate::signing_seats::*;

fn two_of_three() -> SignerDefinition {
    definition(2, &[1, 2, 3], None)
}

fn define(definition: SignerDefinition) -> SignerSubject {
    SignerSubject::DefineSigner(definition)
}

#[track_caller]
fn assert_refused<T: std::fmt::Debug>(outcome: Result<T, Refusal>, words: &str) {
    let text = outcome.unwrap_err().to_string();
    assert!(text.contains(words), "{text}");
}

#[test]
fn an_approval_becomes_a_token_with_the_step_execute() {
    let mut cluster = Signing::with_signer(two_of_three());
    let no = cluster.submit(agent(REQUESTER), &payment()).unwrap();
    cluster.decide(no, "f.f");
    let id = SignatureId::of(no);
    assert_eq!(cluster.state(id), SignatureState::NotStarted);
    assert_refused(cluster.request(no, "prod"), "has no decision that prod");
    cluster.execute(no).unwrap();
    let token = cluster.finish(id);

    let record = cluster.world.view(no).record;
    let closed = record.closed.unwrap();
    let statement = cluster.world.statement(closed.ordinal.0).unwrap();
    let at = closed.at.0 / 1_000;
    let expected = json!({
        "action": {"pay": 100}, "aud": "deploy", "exp": at + 600, "iat": at, "nbf": at,
        "iss": format!("urn:aegis:{}", statement.cluster), "jti": Digest::of(statement.to_canonical()),
        "outcome": "approved", "proposal_digest": record.digest, "requester": "a5",
        "run_sha256": Digest::of("run"), "signer": "prod", "sub": no.to_string(),
    });
    assert_eq!(claims_of(&token, &cluster.key()), expected);
    let (proposal, signer) = (no, name("prod"));
    let event = EventKind::SignatureMade { proposal, signer };
    assert_eq!(cluster.world.events.last(), Some(&event));
    assert_eq!(cluster.world.tables.rows(Table::Signings), 0);
    cluster.request(no, "prod").unwrap();
    assert_eq!(cluster.finish(id), token);
}

#[test]
fn the_built_in_signer_signs_any_certified_statement_and_has_the_first_key_made() {
    let mut cluster = Signing::new();
    let proposal = cluster.world.propose();
    assert_eq!(cluster.request(proposal, "decisions").unwrap_err().code(), "not_certified");
    cluster.decide(proposal, "aaaaa");
    cluster.work();
    assert_eq!(cluster.world.tables.rows(Table::JointKeys), 0);
    assert_eq!(cluster.world.ledger.next_due(), None);

    cluster.request(proposal, "decisions").unwrap();
    let is_built_in = true;
    let token = cluster.finish(SignatureId { proposal, is_built_in });
    let key = cluster.key_of(&decisions_signer_id(cluster.world.genesis.cluster_id()));
    let claims = claims_of(&token, &key);
    assert_eq!(claims["outcome"], "rejected");
    assert_eq!(claims["statement"], json!(cluster.world.statement(1)));
    assert_eq!(cluster.world.tables.rows(Table::JointKeys), 1);
}

#[test]
fn signers_need_level_6_the_experiment_and_four_seats() {
    let document = Signing::new().document(&Principal::Administrator, &define(two_of_three()));
    let submit = |world: &mut World| world.propose_document(Principal::Administrator, &document.to_string());
    let world = |seats| World::with_committee(seats).and_agents(3);
    assert_refused(submit(&mut World::with_committee_at(Level::Five, 4).and_agents(3)), "unknown field");

    let (mut small, allow) = (world(3).raised_to(Level::Six), acts::AllowSigners {});
    small.act(Principal::Administrator, allow.clone().into()).unwrap();
    assert_refused(submit(&mut small), "at least 4 seats");

    let mut world = world(4).raised_to(Level::Six);
    assert_refused(submit(&mut world), "are an experiment");
    world.set_parameter(SIGNERS_PARAMETER, json!(true), 3);
    let late = world.act(Principal::Administrator, allow.into());
    assert_refused(late, "already has proposals");
    submit(&mut world).unwrap();
}

#[test]
fn an_author_cannot_choose_the_terms_of_a_request() {
    let mut cluster = Signing::with_signer(two_of_three());
    let honest = cluster.document(&agent(REQUESTER), &payment());
    let (request, signer) = ("/content/action/sign/jwt", "/metadata/aegis/signer");
    let cases = [
        ("", "electorate", json!(["a1", "a2", "a4"]), "the electors"),
        ("", "quorum", json!("1/3"), "needs 2 of 3"),
        (request, "lifetime_s", json!(3_601), "from 1 to 3600"),
        (request, "action", json!("pay"), "object"),
        (request, "exp", json!(1), "unknown field"),
        (signer, "name", json!("test"), "no signer test"),
        (signer, "definition", json!("prop_9"), "prop_1 has changed"),
        (signer, "definition", Value::Null, "name the proposal"),
        ("/metadata/aegis", "rule", json!({"name": "r", "version": 1}), "cannot have"),
    ];
    for (place, field, value, words) in cases {
        let mut document = honest.clone();
        document.pointer_mut(place).unwrap()[field] = value;
        let world = &mut cluster.world;
        let outcome = world.propose_document(agent(REQUESTER), &document.to_string());
        assert_eq!(outcome.clone().unwrap_err().problem_code().status(), 422);
        assert_refused(outcome, words);
    }
    // The author leaves out the one who would refuse.
    let mut document = honest;
    (document["electorate"], document["quorum"]) = (json!(["a1", "a2"]), json!(1));
    let world = &mut cluster.world;
    let outcome = world.propose_document(agent(REQUESTER), &document.to_string());
    assert_refused(outcome, "the electors");
}

#[test]
fn only_an_owner_defines_a_signer_and_only_a_valid_one() {
    let mut cluster = Signing::new();
    let by_member = cluster.submit(agent(1), &define(two_of_three()));
    assert_eq!(by_member.unwrap_err().code(), "forbidden");
    let honest = cluster.document(&Principal::Administrator, &define(two_of_three()));
    let (new, signer) = ("/content/action/define_signer", "/metadata/aegis/signer");
    for (place, field, value, words) in [
        (new, "need", json!(0), "`need` is 0"),
        (new, "need", json!(4), "`need` is 4"),
        (new, "people", json!(["a2", "a1", "a3"]), "sorted by id"),
        (new, "people", json!(["a1", "a2", "a3", "a9"]), "a9 cannot"),
        (new, "people", json!(["a1", "a2", "a3", "a4"]), "electors"),
        (new, "category", json!("emergency"), "standard"),
        (signer, "name", json!("decisions"), "already has"),
    ] {
        let mut document = honest.clone();
        document.pointer_mut(place).unwrap()[field] = value;
        let (world, document) = (&mut cluster.world, document.to_string());
        assert_refused(world.propose_document(Principal::Administrator, &document), words);
    }
}

#[test]
fn a_manager_who_invites_a_majority_gets_no_payment() {
    let board = definition(2, &[1, 2, 3], Some(Category::Standard));
    let mut cluster = Signing::with_signer(board.clone());
    let world = &mut cluster.world;
    let friends = (6..=9).map(|n| world.attested(n)).collect();
    world.register(friends);
    for n in 6..=9 {
        let (agent, group) = (id(n), name("members"));
        let join = acts::JoinGroup { agent, group };
        world.act(Principal::Administrator, join.into()).unwrap();
    }
    let newcomers = query::signer_newcomers(&world.tables, None, &board).unwrap();
    assert_eq!(newcomers, (6..=9).map(id).collect::<Vec<_>>());

    let honest = cluster.document(&agent(3), &payment());
    for (field, value, words) in [
        ("electorate", json!({"groups": ["members"]}), "the electors"),
        ("electorate", json!(["a3", "a6", "a7"]), "the electors"),
        ("method", json!("confidence_weighted"), "cannot have `method`"),
        ("category", json!("critical"), "of the category standard"),
    ] {
        let mut document = honest.clone();
        document[field] = value;
        let outcome = cluster.world.propose_document(agent(3), &document.to_string());
        assert_refused(outcome, words);
    }
    let no = cluster.submit(agent(3), &payment()).unwrap();
    let by_friend = cluster.world.cast(6, no, Choice::For);
    assert_eq!(by_friend.unwrap_err().code(), "not_eligible");

    // The policy is content with one vote and two abstentions, but the signer is not.
    cluster.decide(no, "oof");
    assert_eq!(cluster.world.status(no), Status::Implementation);
    assert_refused(cluster.execute(no), "votes of 2 of its people, but has 1");

    // The friends count once the people have approved them.
    let larger = definition(4, &[1, 2, 3, 6, 7, 8, 9], board.category);
    let no = cluster.submit(Principal::Administrator, &define(larger));
    cluster.decide(no.unwrap(), "ffa");
    let id = cluster.begin("aa...ffff");
    let token = cluster.finish(id);
    assert_eq!(claims_of(&token, &cluster.key())["run_sha256"], Value::Null);
}

#[test]
fn neither_a_given_key_nor_a_delegate_votes_for_one_of_the_people() {
    let mut cluster = Signing::with_signer(definition(2, &[1, 2, 3], Some(Category::Standard)));
    let delegate = r#"{"delegate":{"to":"a1","scope":"all"}}"#;
    let delegate = serde_json::from_str(delegate).unwrap();
    cluster.world.act(agent(2), delegate).unwrap();
    give_key(&mut cluster.world, 3);
    let no = cluster.submit(agent(REQUESTER), &payment()).unwrap();
    let world = &mut cluster.world;
    let ballot = world.sign(crate::given_keys::NEW + 3, &world.vote(3, no, Choice::For));
    assert_eq!(world.cast_ballot(ballot).unwrap_err().code(), "not_eligible");
    world.cast(1, no, Choice::For).unwrap();
    assert_eq!(world.view(no).tally.heads, [1, 0, 0]);
}

#[test]
fn a_change_keeps_the_key_and_voids_what_was_asked_before_it() {
    let mut cluster = Signing::with_signer(two_of_three());
    let key = cluster.key();
    let unused = cluster.submit(agent(REQUESTER), &payment()).unwrap();
    cluster.decide(unused, "ff");
    let unfinished = cluster.begin("ff");
    let [change, rival] = [[2, 3, 4], [1, 4, 5]].map(|people| {
        let subject = define(definition(2, &people, None));
        cluster.submit(Principal::Administrator, &subject).unwrap()
    });
    assert!(cluster.world.cast(4, change, Choice::For).is_err());
    cluster.decide(change, "ff");
    cluster.decide(rival, "ff");
    assert_eq!((cluster.signer().defined_by, cluster.key()), (change, key));
    assert_eq!(cluster.state(unfinished), SignatureState::NotStarted);
    for no in [unused, rival] {
        assert_refused(cluster.execute(no), "has changed the signer prod");
    }
    let id = cluster.begin("..ff");
    claims_of(&cluster.finish(id), &key);

    let end = cluster.submit(Principal::Administrator, &SignerSubject::EndSigner {});
    cluster.decide(end.unwrap(), ".ff");
    assert_eq!(cluster.find_signer(), None);
    let no = cluster.submit(Principal::Administrator, &define(two_of_three()));
    cluster.decide(no.unwrap(), "ff");
    assert_ne!(cluster.key(), key);
}

#[test]
fn the_others_sign_when_one_of_the_people_was_removed() {
    let mut cluster = Signing::with_signer(two_of_three());
    let agent = id(1);
    cluster.world.administer(Ordered::RemoveAgent { agent }).unwrap();
    let id = cluster.begin(".ff");
    claims_of(&cluster.finish(id), &cluster.key());
}

#[test]
fn an_erasure_removes_the_output_and_waits_for_the_end_of_a_signer() {
    let mut cluster = Signing::with_signer(two_of_three());
    let signed = cluster.begin("ff");
    cluster.finish(signed);
    let unused = cluster.submit(agent(REQUESTER), &payment()).unwrap();
    cluster.decide(unused, "ff");
    let (created_by, mut snapshot) = (cluster.signer().created_by, cluster.world.again());
    for proposal in [created_by, signed.proposal, unused] {
        let ground = None;
        let erase = acts::EraseProposal { proposal, ground };
        let world = &mut cluster.world;
        world.act(Principal::Administrator, erase.into()).unwrap();
    }
    after_days(&mut cluster.world, 31);
    let state = cluster.state(signed);
    assert!(matches!(state, SignatureState::Signed { output: None, .. }));
    assert_refused(cluster.execute(unused), "was erased");
    let id = cluster.begin("ff");
    claims_of(&cluster.finish(id), &cluster.key());

    let order = ErasureNo(1);
    let awaited = |world: &World| find(world, order).remains(&world.tables).unwrap().signer;
    assert_eq!(awaited(&cluster.world), Some(name("prod")));
    let end = cluster.submit(Principal::Administrator, &SignerSubject::EndSigner {});
    cluster.decide(end.unwrap(), "ff");
    after_days(&mut cluster.world, 1);
    assert!(!find(&cluster.world, order).is_open());
    let definition = query::signer_definition(&cluster.world.tables, created_by);
    assert!(definition.unwrap().is_none());

    // A restore brings the signer back, so the order waits again.
    restore_orders(&mut snapshot, &all_orders(&cluster.world));
    assert_eq!(awaited(&snapshot), Some(name("prod")));
}

#[test]
fn the_people_can_decide_in_a_secret_vote() {
    let people = definition(3, &[1, 2, 3, 4, 5], Some(Category::Standard));
    let mut cluster = Signing::with_signer(people);
    let world = &mut cluster.world;
    world.set_parameter(SECRET_BALLOTS_PARAMETER, json!(true), 5);
    cluster.work();
    let mut document = cluster.document(&agent(REQUESTER), &payment());
    document["metadata"]["aegis"]["results"] = json!("secret");
    let Signing { world, seats, .. } = &mut cluster;
    let no = world.propose_document(agent(REQUESTER), &document.to_string());
    let no = no.unwrap();
    crate::secret::vote(world, no);
    crate::secret::decrypt(world, seats, no);

    // A cancellation is certified, and hides nothing that was public.
    let (mut cancelled, step) = (world.again().raised_to(Level::Seven), Step::Cancel);
    cancelled.administer(Ordered::Step { proposal: no, step }).unwrap();
    cancelled.recount_and_certify(no);
    assert_eq!(query::rounds(&crate::hidden::read_by(&cancelled, None), no, None, 10).unwrap().items.len(), 1);

    for _ in 0..3 {
        world.wait_s(5 * 86_400);
    }
    cluster.execute(no).unwrap();
    claims_of(&cluster.finish(SignatureId::of(no)), &cluster.key());
}

#[test]
fn a_private_space_has_its_own_signers_and_hides_them() {
    let mut cluster = Signing::with_signer(two_of_three());
    let world = &mut cluster.world;
    let (space, public) = (name("board"), false);
    let create = acts::CreateSpace { space, public };
    world.act(Principal::Administrator, create.into()).unwrap();
    let space = query::space(&world.tables, &name("board")).unwrap().unwrap().id;
    let [owner, member] = [11, 12].map(|n| {
        let id: AgentId = format!("{space}.a{n}").parse().unwrap();
        let mut registration = unattested(n);
        registration.id = Some(id.clone());
        let claims = world.claims(&registration);
        let sign = |key| jws::sign(Typ::REGISTRATION, &secret(key), &claims).ok();
        (registration.attestation, registration.proof) = (sign(REGISTRAR), sign(n));
        world.register(vec![registration]).remove(0).unwrap();
        id
    });
    let (agent, role) = (owner.clone(), Role::Owner);
    let grant = acts::GrantRole { agent, role };
    world.act(Principal::Administrator, grant.into()).unwrap();

    // The owner is one of the people, and the other one is enough to create the signer.
    let definition = SignerDefinition { people: vec![owner.clone(), member.clone()], ..definition(1, &[], None) };
    let (owner, mut defined_by) = (Principal::Agent(owner), None);
    let [_, request] = [define(definition.clone()), payment()].map(|subject| {
        let proposal = SignerProposal {
            signer: NamedSigner { name: name("prod"), definition: defined_by },
            definition: &definition,
            voters: &definition.people,
            requester: &owner,
            run_sha256: Digest::ZERO,
            subject: &subject,
        };
        let mut document = document_of(&proposal);
        document["space"] = json!(space);
        let world = &mut cluster.world;
        let no = world.propose_document(owner.clone(), &document.to_string());
        let no = no.unwrap();
        world.cast_altered(12, no, |it| it.sub = member.to_string()).unwrap();
        cluster.decide(no, "");
        defined_by = Some(no);
        no
    });
    cluster.execute(request).unwrap();
    let token = cluster.finish(SignatureId::of(request));
    let find = |archive: &dyn Archive| query::signer(archive, Some(&space), &name("prod")).unwrap();
    let key = cluster.key_of(&find(&cluster.world.tables).unwrap().id);
    assert_ne!(key, cluster.key());
    claims_of(&token, &key);

    let outside = Visible::new(Box::new(cluster.world.tables.clone()), ReadAccess::default());
    assert_eq!(find(&outside), None);
    let seen = query::signature(&outside, &cluster.world.genesis, SignatureId::of(request));
    assert_eq!(seen.unwrap(), SignatureState::NotStarted);
    let by_stranger = cluster.request(request, "decisions");
    assert_eq!(by_stranger.unwrap_err().code(), "unknown_proposal");
}

/// The values were computed with Python's hashlib.
#[test]
fn the_ids_of_the_format_page_are_right() {
    let page = include_str!("../../../docs/signer-format.md");
    let (cluster, document) = (Digest::of("cluster"), Digest::of("document"));
    let id = signer_id(cluster, None, &name("prod"), ProposalNo(17), document);
    assert!(page.contains(&format!("| id | `{id}` |")));
    let id = decisions_signer_id(cluster);
    assert!(page.contains(&format!("| id of `decisions` | `{id}` |")));
}

#[test]
fn a_body_is_asked_once_about_a_vote_of_its_parent() {
    let kind = SignerKind::Ballot(BallotSettings { parent: Digest::of("parent"), relay: id(REQUESTER), secret: false });
    let definition = SignerDefinition { kind, ..two_of_three() };
    let mut cluster = Signing::with_signer(definition.clone());
    let document = body_vote(&cluster, &definition).to_string();
    let mut ask = || cluster.world.propose_document(agent(REQUESTER), &document);
    let proposal = ask().unwrap();
    assert_eq!(ask(), Err(Refusal::AlreadyAsked { proposal }));
}
