//! Guests: agents with the weight 0, who can vote only on proposals that name them or their host.

use aegis_crypto::claims::VoteClaims;
use aegis_crypto::{Digest, Signatures, Typ, jws};
use aegis_ledger::*;
use aegis_testkit::scene::{MEMBER, Scene, SpaceNo, TestCaller, act};
use aegis_testkit::*;
use serde_json::json;

/// Registers an agent with this id and weight, and the key number `n`.
fn register(world: &mut World, n: u32, id: &str, weight: u32) -> Result<AgentReceipt, Refusal> {
    let registration = Registration { id: Some(id.parse().unwrap()), weight, ..unattested(n) };
    world.register(vec![registration]).remove(0)
}

fn electors(world: &World, no: ProposalNo) -> Vec<String> {
    let electorate = query::electorate(&world.tables, no).unwrap().unwrap();
    let ids = electorate.electors.iter().map(|elector| elector.id.to_string());
    ids.collect()
}

#[test]
fn a_guest_can_vote_only_if_it_or_its_host_is_named() {
    let mut world = World::with_agents(2);
    for (n, id, weight) in [
        (10, "fair", 0),
        (11, "fair:1", 0),
        (12, "fair:2", 0),
        (13, "fair:3", 1),
        (14, "fair-play", 0),
        // An agent that is not a guest cannot host guests.
        (15, "a1:1", 0),
    ] {
        register(&mut world, n, id, weight).unwrap();
    }
    for (electorate, expected) in [
        (json!(null), vec!["a1", "a2", "fair:3"]),
        (json!({"types": ["human"]}), vec!["a1", "a2", "fair:3"]),
        (json!(["fair"]), vec!["fair", "fair:1", "fair:2"]),
        (json!(["fair:1", "fair", "a1"]), vec!["a1", "fair", "fair:1", "fair:2"]),
        (json!(["fair:2"]), vec!["fair:2"]),
    ] {
        let document = match electorate {
            serde_json::Value::Null => json!({}),
            electorate => json!({"electorate": electorate}),
        };
        let no = world.propose_with(document).unwrap();
        assert_eq!(electors(&world, no), expected);
    }
}

#[test]
fn level_1_refuses_guests() {
    let mut world = World::at(Level::One).and_agents(1);
    let refusal = register(&mut world, 10, "fair", 0).unwrap_err();
    assert_eq!(refusal.code(), "invalid_field");
}

/// An imported election: the guests `fair`, `fair:1`, `fair:2` and so on. Their key numbers begin at 100.
struct ImportedElection {
    world: World,
    no: ProposalNo,
    guests: u32,
}

const FIRST: u32 = 100;

fn guest(n: u32) -> AgentId {
    let id = match n {
        0 => "fair".to_owned(),
        n => format!("fair:{n}"),
    };
    id.parse().unwrap()
}

impl ImportedElection {
    /// Holds an election in which all guests but the last one vote.
    fn held(level: Level, guests: u32) -> Self {
        let mut world = World::with_committee_at(level, 4).and_agents(3);
        let registrations = (0..guests).map(|n| {
            let registration = Registration { id: Some(guest(n)), weight: 0, ..unattested(FIRST + n) };
            let claims = world.claims(&registration);
            let signed = |key| jws::sign(Typ::REGISTRATION, &secret(key), &claims).ok();
            Registration { attestation: signed(REGISTRAR), proof: signed(FIRST + n), ..registration }
        });
        let registrations = registrations.collect();
        for receipt in world.register(registrations) {
            receipt.unwrap();
        }
        let no = world.propose_with(json!({"electorate": ["fair"]})).unwrap();
        let mut fair = Self { world, no, guests };
        for n in 0..guests - 1 {
            fair.vote(n);
        }
        fair
    }

    fn vote(&mut self, n: u32) {
        let claims = VoteClaims { sub: guest(n).into(), ..self.world.vote(FIRST + n, self.no, Choice::For) };
        let ballot = self.world.sign(FIRST + n, &claims);
        self.world.cast_ballot(ballot).unwrap();
    }

    fn remove_all(&mut self) {
        for n in 0..self.guests {
            let agent = guest(n);
            self.world.administer(Ordered::RemoveAgent { agent }).unwrap();
        }
    }

    /// Lets time pass, so the ledger deletes removed guests.
    fn pass(&mut self) {
        for _ in 0..2 * self.guests {
            self.world.tick_at(self.world.now + 1);
        }
    }

    fn rows(&self, table: Table) -> usize {
        self.world.tables.rows(table)
    }
}

#[test]
fn the_keys_of_deleted_guests_still_verify_their_ballots() {
    let mut fair = ImportedElection::held(Level::Three, 12);
    fair.remove_all();
    fair.world.certify(1);
    fair.pass();
    assert_eq!(fair.rows(Table::Agents), 4, "not exactly three agents and the host are left");
    assert_eq!(fair.rows(Table::AgentSummaries), 4);
    assert_eq!(fair.rows(Table::Conduct), 1, "not only the host's record is left");
    assert_eq!(fair.rows(Table::GuestKeys), 10, "not exactly the voters' keys are left");
    fair.world.restart();

    let (tables, genesis) = (&fair.world.tables, &fair.world.genesis);
    let counted = query::recount(tables, genesis, fair.no).unwrap();
    assert_eq!(counted.unwrap().unwrap().ballots_count, 11);
    let (kid, signatures) = (secret(FIRST + 1).public().kid(), Signatures::default());
    let key = query::agent_key(tables, genesis, &guest(1), &kid, &signatures);
    assert!(key.unwrap().is_some(), "the key is no longer attested");
    let stored_key = tables.get(Table::GuestKeys, &key::kid(&kid)).unwrap();
    assert!(stored_key.unwrap().len() < 500, "the stored key is too long");

    // Neither the keys nor the ids of deleted guests can be used by others.
    let mut register = |n, id: &str| register(&mut fair.world, n, id, 1);
    let refused = register(FIRST + 1, "eve").unwrap_err();
    assert!(matches!(refused, Refusal::KeyInUse { agent, .. } if agent == guest(1)));
    for id in ["fair:1", "fair:11", "fair:99"] {
        assert_eq!(register(900, id).unwrap_err().code(), "agent_removed");
    }
    register(900, "fair-play").unwrap();
    fair.world.restart();
}

#[test]
fn guests_are_not_deleted_while_they_are_electors() {
    let mut fair = ImportedElection::held(Level::Three, 12);
    let other = json!({"electorate": ["fair:3", "a1"]});
    let other = fair.world.propose_with(other).unwrap();
    fair.remove_all();
    fair.world.certify(1);
    fair.pass();
    assert_eq!(fair.rows(Table::Agents), 5, "`fair:3` was deleted");
    fair.world.restart();
    fair.world.cast(1, other, Choice::For).unwrap();
    assert_eq!(fair.world.status(other), Status::Approved);
    fair.pass();
    // The committee may still contest the closing.
    assert_eq!(fair.rows(Table::Agents), 5);
    fair.world.certify(2);
    fair.pass();
    assert_eq!(fair.rows(Table::Agents), 4);
    fair.world.restart();
}

/// The committee can contest a closing with an omitted ballot even if the voter was removed after the closing.
#[test]
fn omitted_ballots_of_removed_guests_can_still_be_verified() {
    let mut fair = ImportedElection::held(Level::Three, 12);
    let last = 11;
    let claims = VoteClaims { sub: guest(last).into(), ..fair.world.vote(FIRST + last, fair.no, Choice::For) };
    let omitted = fair.world.sign(FIRST + last, &claims).jws;
    let deadline = fair.world.view(fair.no).record.frozen.unwrap().deadline;
    fair.world.tick_at(deadline.0 + 1);
    fair.world.tick_at(fair.world.now + INCLUSION_GRACE_MS + 1);
    fair.remove_all();
    for _ in 0..2 {
        let (tables, genesis) = (&fair.world.tables, &fair.world.genesis);
        let mut verifier = query::BallotVerifier::new(Signatures::default());
        let now = LedgerTime(fair.world.now);
        let found = query::inclusion(tables, genesis, &omitted, now, &mut verifier);
        assert_eq!(found.unwrap(), query::Inclusion::Omitted(Ordinal(1)));
        fair.pass();
    }
}

/// The delegations of a deleted guest are deleted, too. A guest that has replaced its key is not deleted.
#[test]
fn the_delegations_of_a_deleted_guest_are_deleted() {
    let mut fair = ImportedElection::held(Level::Three, 12);
    let (scope, to) = (DelegationScope::All, guest(1));
    let delegate = Ordered::Act(acts::Delegate { scope, to }.into());
    for n in [2, 3] {
        let by = Principal::Agent(guest(n));
        let order = delegate.clone();
        fair.world.order_by(by, FIRST + n, order).unwrap();
    }
    let registration = Registration { id: Some(guest(3)), weight: 0, ..unattested(900) };
    let claims = fair.world.claims(&registration);
    let signed = |key| jws::sign(Typ::REGISTRATION, &secret(key), &claims).ok();
    let replace = Command::ReplaceKey {
        agent: guest(3),
        key: registration.key,
        attestation: signed(REGISTRAR),
        proof: signed(900),
    };
    fair.world.run(Principal::Agent(guest(3)), replace).unwrap();
    fair.world.restart();
    fair.remove_all();
    fair.world.restart();
    fair.world.certify(1);
    fair.pass();
    assert_eq!(fair.rows(Table::Agents), 5, "not exactly three agents, the host and `fair:3` are left");
    assert_eq!(fair.rows(Table::Delegations), 1);
    fair.world.restart();
}

#[test]
fn a_series_ends_when_its_author_is_a_deleted_guest() {
    let mut fair = ImportedElection::held(Level::Three, 3);
    let document = json!({
        "title": "T", "description": "D", "type": "decision", "content": {}, "open": true, "voting_period_s": 60,
        "metadata": {"aegis": {"repeats": {"every": {"days": 1}, "times": 9}}},
    });
    let by = Principal::Agent(guest(1));
    let first = fair.world.propose_document(by, &document.to_string());
    let first = first.unwrap();
    let next = fair.world.view(first).schedule.series.unwrap().next;
    let next = next.unwrap();
    fair.remove_all();
    fair.world.approve(first, 1..=3);
    fair.world.certify(1);
    fair.world.certify(2);
    fair.pass();
    assert_eq!(fair.rows(Table::Agents), 4);
    let opens_at = fair.world.view(next).record.opens_at().unwrap();
    fair.world.tick_at(opens_at.0 + 1);
    let schedule = fair.world.view(next).schedule;
    assert_eq!(schedule.unopened.unwrap().code(), "unknown_agent");
    assert_eq!(schedule.series.unwrap().next, None);
}

fn removal(guests: impl IntoIterator<Item = u32>) -> Ordered {
    let agents = guests.into_iter().map(guest).collect();
    Ordered::Act(acts::RemoveAgents { agents }.into())
}

#[test]
fn the_deletion_of_guests_keeps_up_with_their_removal_in_batches() {
    let mut fair = ImportedElection::held(Level::LATEST, 120);
    fair.vote(119);
    fair.world.certify(1);
    for batch in [0..40, 40..80, 80..120] {
        fair.world.administer(removal(batch)).unwrap();
    }
    assert_eq!(fair.rows(Table::Agents), 44, "not exactly three agents, the host and the last batch are left");
    fair.world.restart();
    let counted = query::recount(&fair.world.tables, &fair.world.genesis, fair.no);
    assert_eq!(counted.unwrap().unwrap().unwrap().ballots_count, 120);
}

#[test]
fn a_batch_removes_all_of_its_agents_or_none() {
    let mut fair = ImportedElection::held(Level::LATEST, 4);
    fair.world.administer(removal([2])).unwrap();
    for (batch, code) in [
        (vec![1, 2], "agent_removed"),
        (vec![1, 99], "unknown_agent"),
        (vec![1, 1], "invalid_field"),
        (vec![], "invalid_field"),
    ] {
        let refusal = fair.world.administer(removal(batch)).unwrap_err();
        assert_eq!(refusal.code(), code);
    }
    // A host could otherwise remove the guests who would vote against it.
    let by_host = fair.world.order_by(Principal::Agent(guest(0)), FIRST, removal([0, 3]));
    assert_eq!(by_host.unwrap_err().code(), "forbidden");
    fair.world.administer(removal([0, 1, 3])).unwrap();
    assert_eq!(fair.world.status(fair.no), Status::Approved);
    fair.world.restart();
}

#[test]
fn a_batch_removes_agents_of_only_one_space() {
    let mut scene = Scene::new(SpaceNo::Board);
    let agents = [SpaceNo::Board, SpaceNo::Club].map(|space| scene.id(space, MEMBER)).into();
    let call = act(acts::RemoveAgents { agents });
    let code = scene.ask(SpaceNo::Default, TestCaller::Administrator, call);
    assert_eq!(code, "invalid_field");
}

#[test]
fn below_level_3_removed_guests_are_not_deleted() {
    let mut fair = ImportedElection::held(Level::Two, 12);
    fair.remove_all();
    fair.pass();
    assert_eq!(fair.rows(Table::Agents), 15);
    fair.world.restart();
}

#[test]
fn a_restored_ledger_erases_the_reason_of_a_deleted_guest_again() {
    let mut fair = ImportedElection::held(Level::LATEST, 2);
    let claims = VoteClaims {
        sub: guest(1).into(),
        justification_sha256: Some(Digest::of("because")),
        ..fair.world.vote(FIRST + 1, fair.no, Choice::For)
    };
    let mut ballot = fair.world.sign(FIRST + 1, &claims);
    ballot.justification = Some("because".to_owned());
    let vote = fair.world.cast_ballot(ballot).unwrap().vote;
    fair.remove_all();
    fair.world.certify(1);
    fair.pass();
    let mut world = fair.world;
    assert!(query::agent(&world.tables, &guest(1)).unwrap().is_none());
    let reason = |world: &World| {
        let ballot = query::ballot(&world.tables, vote).unwrap().unwrap();
        query::reason(&world.tables, vote, &ballot).unwrap()
    };
    assert_eq!(reason(&world).as_deref(), Some("because"));

    let now = LedgerTime(world.now);
    let order = ErasureRecord {
        subject: ErasureSubject::Agent(guest(1), None),
        ground: ErasureGround::default(),
        by: Principal::Administrator,
        at: now,
        due: now,
        suspended: None,
        state: ErasureState::Done(now),
        texts: 1,
        last_index: LogIndex(1),
    };
    let orders = vec![(ErasureNo(1), order)];
    let (changes, _) = world.ledger.repeat_erasures(&world.tables, &orders).unwrap();
    world.tables.write(changes);
    for _ in 0..20 {
        world.tick_at(world.now);
    }
    assert!(!world.ledger.has_texts_to_erase());
    assert_eq!(reason(&world), None);
    world.restart();
}
