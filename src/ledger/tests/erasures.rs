//! Erasing texts: orders, suspensions, retention rules, and the reasons of old ballots.

use aegis_crypto::Digest;
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::approval_rules::{act, rule};
use crate::overrides::{overriding, signed};

const DAY_MS: u64 = 86_400_000;

/// Votes with a reason. Returns the ballot's id.
fn vote(world: &mut World, voter: u32, no: ProposalNo, reason: &str) -> VoteId {
    let mut claims = world.vote(voter, no, Choice::For);
    claims.justification_sha256 = Some(Digest::of(reason));
    let mut ballot = world.sign(voter, &claims);
    ballot.justification = Some(reason.to_owned());
    world.cast_ballot(ballot).unwrap().vote
}

fn reason(world: &World, vote: VoteId) -> Option<String> {
    let ballot = query::ballot(&world.tables, vote).unwrap().unwrap();
    query::reason(&world.tables, vote, &ballot).unwrap()
}

fn erase(world: &mut World, by: Principal, agent: u32) -> Result<ErasureNo, Refusal> {
    let act = acts::EraseTexts { agent: id(agent), proposal: None, ground: None };
    order(world, by, act.into())
}

fn order(world: &mut World, by: Principal, act: Act) -> Result<ErasureNo, Refusal> {
    match world.run(by, Command::Act(act))? {
        Receipt::ErasureOrdered { erasure, due } => {
            assert_eq!(due.0, world.now + 7 * DAY_MS);
            Ok(erasure)
        }
        other => panic!("{other:?}"),
    }
}

pub fn find(world: &World, no: ErasureNo) -> ErasureRecord {
    query::erasure(&world.tables, no).unwrap().unwrap()
}

/// Applies ticks until nothing is due any more, as a leader does.
pub fn settle(world: &mut World) {
    for _ in 0..10_000 {
        if !world.ledger.is_due(LedgerTime(world.now)) {
            world.restart();
            return;
        }
        world.tick_at(world.now);
    }
    panic!("something stays due");
}

/// Lets days pass. The leader adds a tick at least once a day.
pub fn after_days(world: &mut World, days: u64) {
    settle(world);
    for _ in 0..days {
        world.tick_at(world.now + DAY_MS);
        settle(world);
    }
}

fn decided(world: &mut World, reasons: &[&str]) -> (ProposalNo, Vec<VoteId>) {
    let no = world.propose();
    let votes = (1..).zip(reasons);
    let votes = votes.map(|(voter, reason)| vote(world, voter, no, reason));
    (no, votes.collect())
}

#[test]
fn erasing_one_reason_keeps_the_same_words_of_others() {
    let mut world = World::with_agents(3);
    let salted = salted("because", [7; 16]);
    let (no, votes) = decided(&mut world, &["because", &salted, "because"]);
    after_days(&mut world, 30);
    for vote in &votes {
        assert_eq!(reason(&world, *vote).as_deref(), Some("because"));
    }
    let erasure = erase(&mut world, agent(2), 2).unwrap();
    after_days(&mut world, 6);
    assert!(reason(&world, votes[1]).is_some(), "erased too early");
    after_days(&mut world, 1);
    let order = find(&world, erasure);
    assert!(matches!(order.state, ErasureState::Done(_)), "{order:?}");
    assert_eq!(order.texts, 1);
    assert!(order.last_index.0 > 0);
    assert_eq!(reason(&world, votes[1]), None);
    assert_eq!(reason(&world, votes[0]).as_deref(), Some("because"));
    assert_eq!(reason(&world, votes[2]).as_deref(), Some("because"));
    // Nothing that is left allows to guess the words.
    let ballot = query::ballot(&world.tables, votes[1]).unwrap().unwrap();
    let left = ballot.justification.unwrap();
    assert_eq!(left.digest, Digest::of(&salted));
    assert_eq!((left.chars, left.normal), (0, Digest::ZERO));
    let answers = AnswersRecord::read_row(&world.tables, &key::proposal(no)).unwrap();
    let words = answers.unwrap().answers.into_iter().map(|answer| answer.words.is_some());
    assert_eq!(words.collect::<Vec<_>>(), [true, false, true]);
}

#[test]
fn reasons_stay_until_the_decision_is_final() {
    let mut world = World::with_agents(3);
    let erasure = erase(&mut world, agent(1), 1).unwrap();
    world.tick_at(world.now + 6 * DAY_MS);
    let no = world.propose_with(json!({"voting_period_s": 5 * 86_400})).unwrap();
    // The order covers only what was written before it.
    let later = vote(&mut world, 1, no, "later");
    after_days(&mut world, 1);
    assert!(!find(&world, erasure).is_open());
    assert!(reason(&world, later).is_some());

    let second = world.propose_with(json!({"voting_period_s": 20 * 86_400})).unwrap();
    let open = vote(&mut world, 2, second, "open");
    let again = erase(&mut world, Principal::Registrar, 2).unwrap();
    after_days(&mut world, 10);
    assert!(reason(&world, open).is_some(), "voting is still open");
    assert!(find(&world, again).is_open());
    after_days(&mut world, 30);
    assert_eq!(reason(&world, open), None);
    assert!(!find(&world, again).is_open());
}

#[test]
fn an_order_can_be_suspended_resumed_and_withdrawn() {
    let mut world = World::with_agents(2);
    let (_, votes) = decided(&mut world, &["mine", "yours"]);
    after_days(&mut world, 30);
    let erasure = erase(&mut world, agent(1), 1).unwrap();
    assert_eq!(erase(&mut world, agent(1), 1).unwrap_err().code(), "invalid_field");
    assert_eq!(erase(&mut world, agent(2), 1).unwrap_err().code(), "forbidden");
    let suspend = |world: &mut World, by, days: u64| {
        let until = LedgerTime(world.now + days * DAY_MS);
        let act = acts::SuspendErasure { erasure, until };
        world.run(by, Command::Act(act.into()))
    };
    assert_eq!(suspend(&mut world, agent(1), 30).unwrap_err().code(), "forbidden");
    assert!(suspend(&mut world, Principal::Administrator, 400).is_err());
    suspend(&mut world, Principal::Administrator, 100).unwrap();
    after_days(&mut world, 90);
    assert!(reason(&world, votes[0]).is_some());
    let resume = acts::ResumeErasure { erasure };
    world.admin(Command::Act(resume.into())).unwrap();
    after_days(&mut world, 0);
    assert_eq!(reason(&world, votes[0]), None);

    let other = erase(&mut world, agent(2), 2).unwrap();
    let withdraw = Command::Act(acts::WithdrawErasure { erasure: other }.into());
    assert_eq!(world.run(agent(1), withdraw.clone()).unwrap_err().code(), "forbidden");
    world.run(agent(2), withdraw.clone()).unwrap();
    assert_eq!(world.run(agent(2), withdraw).unwrap_err().code(), "invalid_field");
    after_days(&mut world, 30);
    assert!(reason(&world, votes[1]).is_some());
}

#[test]
fn the_texts_of_a_proposal_are_erased_and_its_result_stays() {
    let mut world = World::with_agents(3);
    let no = world
        .propose_with(json!({
            "title": "Ann's sick leave", "description": "She has the flu", "justification": "J",
            "content": {"who": "Ann"}, "metadata": {"note": "private", "aegis": {"results": "at_end"}},
            "electorate": [id(1), id(2), id(3)],
        }))
        .unwrap();
    let votes: Vec<_> = (1..=3).map(|voter| vote(&mut world, voter, no, "flu")).collect();
    after_days(&mut world, 60);
    let before = world.view(no);
    let act = acts::EraseProposal { proposal: no, ground: Some(ErasureGround::Unlawful) };
    let erasure = order(&mut world, Principal::Administrator, act.into()).unwrap();
    after_days(&mut world, 7);
    assert_eq!(find(&world, erasure).texts, 4);
    let after = world.view(no);
    assert_eq!(after.record.title, "(erased)");
    assert_eq!(after.tally, before.tally);
    let document = query::document(&world.tables, no).unwrap().unwrap();
    let document = String::from_utf8(document).unwrap();
    assert_eq!(
        document,
        r#"{"content":{},"description":"(erased)","electorate":["a1","a2","a3"],"metadata":{"aegis":{"results":"at_end"}},"open":true,"title":"(erased)","type":"decision"}"#
    );
    assert_ne!(Digest::of(&document), after.record.digest);
    assert!(votes.iter().all(|vote| reason(&world, *vote).is_none()));
    // Answers that need the document still work.
    let genesis = &world.genesis;
    let elector = query::elector(&world.tables, genesis, no, &id(1)).unwrap();
    assert!(elector.is_ok());
}

#[test]
fn a_rule_erases_old_texts_after_its_period() {
    let mut world = World::with_agents(2);
    let (first, old) = decided(&mut world, &["old", "old"]);
    after_days(&mut world, 60);
    let (second, new) = decided(&mut world, &["new", "new"]);
    after_days(&mut world, 10);
    let set = |world: &mut World, days| {
        let act = acts::SetRetention { space: "default".parse().unwrap(), category: Category::Standard, days };
        world.admin(Command::Act(act.into()))
    };
    assert!(set(&mut world, Some(6)).is_err());
    set(&mut world, Some(30)).unwrap();
    settle(&mut world);
    let orders = query::erasures(&world.tables, None, None, 10).unwrap().items;
    assert_eq!(orders.len(), 1, "{orders:?}");
    assert_eq!(orders[0].1.subject, ErasureSubject::Proposal(first));
    after_days(&mut world, 7);
    assert!(old.iter().all(|vote| reason(&world, *vote).is_none()));
    assert!(new.iter().all(|vote| reason(&world, *vote).is_some()));
    // Without any other entry, the leader still has a time for the next tick.
    let due = world.ledger.next_due().unwrap();
    assert!(due.0 < world.now + 30 * DAY_MS);
    after_days(&mut world, 30);
    assert!(new.iter().all(|vote| reason(&world, *vote).is_none()));
    assert_eq!(world.view(second).record.title, "(erased)");
    set(&mut world, None).unwrap();
    let (_, kept) = decided(&mut world, &["kept", "kept"]);
    after_days(&mut world, 300);
    assert!(reason(&world, kept[0]).is_some());
}

#[test]
fn reasons_from_before_level_4_get_rows_of_their_own() {
    let mut world = World::at(Level::Three).and_agents(4);
    let mut votes = Vec::new();
    for _ in 0..150 {
        votes.extend(decided(&mut world, &["same", "same", "other"]).1);
    }
    assert_eq!(world.tables.rows(Table::Justifications), 2);
    world.tick_at(world.now + 30 * DAY_MS);
    let mut world = world.raised_to(Level::Four);
    // Reasons can be read while they are moved.
    assert_eq!(reason(&world, votes[0]).as_deref(), Some("same"));
    settle(&mut world);
    assert_eq!(world.tables.rows(Table::Justifications), 0);
    assert_eq!(world.tables.rows(Table::MovedReasons), 0);
    assert_eq!(world.tables.rows(Table::Texts), votes.len());
    erase(&mut world, agent(1), 1).unwrap();
    after_days(&mut world, 7);
    let left = |position| votes.iter().skip(position).step_by(3);
    assert!(left(0).all(|vote| reason(&world, *vote).is_none()));
    assert!(left(1).all(|vote| reason(&world, *vote).as_deref() == Some("same")));
    assert!(left(2).all(|vote| reason(&world, *vote).as_deref() == Some("other")));
}

#[test]
fn members_of_other_spaces_cannot_see_or_touch_an_order() {
    let mut world = World::with_agents(2);
    let create = acts::CreateSpace { space: "board".parse().unwrap(), public: false };
    world.admin(Command::Act(create.into())).unwrap();
    let erasure = erase(&mut world, agent(1), 1).unwrap();
    let board = query::spaces(&world.tables, None, 10).unwrap().items.remove(0);
    let member: AgentId = format!("{}.eve", board.id).parse().unwrap();
    let eve = Registration { id: Some(member.clone()), ..unattested(9) };
    world.register(vec![eve]).remove(0).unwrap();
    let withdraw = Command::Act(acts::WithdrawErasure { erasure }.into());
    let refused = world.run(Principal::Agent(member.clone()), withdraw).unwrap_err();
    assert!(refused.to_string().contains("there is no order"), "{refused}");
    let view = Visible::new(
        Box::new(world.tables.clone()),
        ReadAccess { own: Some(board.id.clone()), is_default_closed: true, ..ReadAccess::default() },
    );
    assert!(query::erasures(&view, None, None, 10).unwrap().items.is_empty());
    assert!(query::erasure(&view, erasure).unwrap().is_none());
}

#[test]
fn the_shortest_rule_does_not_keep_the_leader_busy() {
    let mut world = World::with_agents(2);
    let act = acts::SetRetention { space: "default".parse().unwrap(), category: Category::Standard, days: Some(7) };
    world.admin(Command::Act(act.into())).unwrap();
    settle(&mut world);
    let (_, votes) = decided(&mut world, &["short", "short"]);
    after_days(&mut world, 30);
    assert!(votes.iter().all(|vote| reason(&world, *vote).is_none()));
    // A proposal whose text was erased is not ordered again.
    let orders = query::erasures(&world.tables, None, None, 10).unwrap().items;
    assert_eq!(orders.len(), 1, "{orders:?}");
}

#[test]
fn all_texts_of_a_proposal_are_erased_also_later_ones() {
    let mut world = World::with_agents(3);
    let no = world.propose_with(json!({"title": "(erased)", "description": "secret", "target": "Ann"})).unwrap();
    let first = vote(&mut world, 1, no, "first");
    let act = acts::EraseProposal { proposal: no, ground: None };
    order(&mut world, Principal::Administrator, act.into()).unwrap();
    let later = vote(&mut world, 2, no, "later");
    after_days(&mut world, 60);
    assert_eq!(reason(&world, first), None);
    assert_eq!(reason(&world, later), None);
    let document = query::document(&world.tables, no).unwrap().unwrap();
    let document = String::from_utf8(document).unwrap();
    assert!(!document.contains("secret") && !document.contains("Ann"), "{document}");
}

/// Creates a cluster in which the agents 1 and 2 may override a rule.
fn with_overriders(level: Level) -> World {
    let mut world = World::at(level).and_agents(3);
    for n in [1, 2] {
        let (agent, group) = (id(n), "managers".parse().unwrap());
        let join = acts::JoinGroup { agent, group };
        act(&mut world, Principal::Administrator, join).unwrap();
    }
    act(&mut world, Principal::Administrator, rule(&["managers"], 1)).unwrap();
    world
}

/// Records an override. Returns the act with its signed statement.
fn override_rule(world: &mut World, by: u32, reason: &str) -> acts::RecordOverride {
    world.now += 1_000;
    let mut claims = overriding(world, by);
    reason.clone_into(&mut claims.reason);
    let record = signed(by, &claims);
    act(world, agent(by), record.clone()).unwrap();
    record
}

fn is_stored(world: &World, text: &str) -> bool {
    let bytes = world.tables.to_bytes();
    let mut parts = bytes.windows(text.len());
    parts.any(|part| part == text.as_bytes())
}

#[test]
fn the_reason_for_an_override_is_erased_from_all_tables() {
    let mut world = with_overriders(Level::LATEST);
    // One log entry checks neither all overrides nor all events.
    for _ in 0..70 {
        override_rule(&mut world, 2, "by another agent");
    }
    for _ in 0..1_100 {
        world.propose_with(json!({"open": false})).unwrap();
    }
    let own = override_rule(&mut world, 1, "Ann is ill");
    let erasure = erase(&mut world, agent(1), 1).unwrap();
    override_rule(&mut world, 1, "after the order");
    after_days(&mut world, 7);
    assert_eq!(find(&world, erasure).texts, 1);
    assert!(!find(&world, erasure).remains(&world.tables).unwrap().has_overrides);
    // Recording the statement again does not bring the reason back.
    act(&mut world, agent(2), own.clone()).unwrap();
    assert!(!is_stored(&world, "Ann is ill") && !is_stored(&world, &own.statement));
    assert!(is_stored(&world, "by another agent") && is_stored(&world, "after the order"));
    let mut newest = query::overrides(&world.tables, None, 2).unwrap().items;
    let (_, erased) = newest.remove(1);
    assert_eq!((erased.agent, erased.rule.as_str()), (id(1), "deploy"));
    assert_eq!((erased.reason.as_str(), erased.document), ("(erased)", None));
}

#[test]
fn below_level_6_an_order_reports_that_it_leaves_overrides() {
    let mut world = with_overriders(Level::Five);
    override_rule(&mut world, 1, "Ann is ill");
    let first = erase(&mut world, agent(1), 1).unwrap();
    after_days(&mut world, 7);
    assert!(is_stored(&world, "Ann is ill") && find(&world, first).remains(&world.tables).unwrap().has_overrides);
    let mut world = world.raised_to(Level::Six);
    erase(&mut world, agent(1), 1).unwrap();
    after_days(&mut world, 7);
    assert!(!is_stored(&world, "Ann is ill") && !find(&world, first).remains(&world.tables).unwrap().has_overrides);
}

fn erase_proposal(world: &mut World, proposal: ProposalNo) -> ErasureNo {
    let ground = None;
    let act = acts::EraseProposal { proposal, ground };
    order(world, Principal::Administrator, act.into()).unwrap()
}

#[test]
fn an_order_reports_what_it_waits_for_and_which_proposals_stay() {
    let mut world = World::with_agents(3);
    let document = r#"{"title": "T", "description": "D", "type": "decision", "content": {}}"#;
    let draft = world.propose_document(agent(1), document).unwrap();
    let long = json!({"voting_period_s": 100 * 86_400});
    let [with_reason, without] = [(); 2].map(|()| world.propose_with(long.clone()).unwrap());
    vote(&mut world, 1, with_reason, "mine");
    world.cast(1, without, Choice::For).unwrap();
    vote(&mut world, 2, without, "yours");
    let of_agent = erase(&mut world, agent(1), 1).unwrap();
    let of_draft = erase_proposal(&mut world, draft);
    after_days(&mut world, 10);
    let left = find(&world, of_agent).remains(&world.tables).unwrap();
    assert_eq!(left.undecided, [(with_reason, Status::Voting)]);
    assert_eq!(left.proposals, [draft]);
    assert_eq!(find(&world, of_draft).remains(&world.tables).unwrap().undecided, [(draft, Status::Draft)]);

    let (proposal, step) = (draft, Step::Cancel);
    world.admin(Command::Step { proposal, step }).unwrap();
    after_days(&mut world, 1);
    assert!(!find(&world, of_draft).is_open());
    assert_eq!(find(&world, of_agent).remains(&world.tables).unwrap().proposals, []);
}

pub fn all_orders(world: &World) -> Vec<(ErasureNo, ErasureRecord)> {
    let page = query::erasures(&world.tables, None, None, 100);
    page.unwrap().items
}

/// Brings the orders in a snapshot up to date, as a restore does. Returns the number of orders that changed.
pub fn restore_orders(snapshot: &mut World, later: &[(ErasureNo, ErasureRecord)]) -> usize {
    let repeated = snapshot.ledger.repeat_erasures(&snapshot.tables, later);
    let (changes, repeated) = repeated.unwrap();
    let count = repeated.len();
    let index = snapshot.ledger.index_changes(&snapshot.tables, &changes).unwrap();
    snapshot.tables.write([changes, index].concat());
    settle(snapshot);
    let ledger = &mut snapshot.ledger;
    let pending = ledger.restore_pending_erasures(&snapshot.tables, later);
    let (changes, orders) = pending.unwrap();
    snapshot.tables.write(changes);
    snapshot.restart();
    count + orders.len()
}

#[test]
fn a_restore_keeps_orders_that_wait_or_were_suspended_or_withdrawn() {
    let mut world = World::with_agents(5);
    let (_, votes) = decided(&mut world, &["1", "2", "3", "4", "5"]);
    after_days(&mut world, 30);
    let [withdrawn, suspended, done] = [1, 2, 3].map(|n| erase(&mut world, agent(n), n).unwrap());
    let mut snapshot = world.again();
    let outdated = all_orders(&world);
    let withdraw = acts::WithdrawErasure { erasure: withdrawn };
    act(&mut world, agent(1), withdraw).unwrap();
    let until = LedgerTime(world.now + 100 * DAY_MS);
    let erasure = suspended;
    let suspend = acts::SuspendErasure { erasure, until };
    act(&mut world, Principal::Administrator, suspend).unwrap();
    after_days(&mut world, 7);
    assert!(!find(&world, done).is_open());
    let waiting = erase(&mut world, agent(4), 4).unwrap();

    let later = [outdated, all_orders(&world)].concat();
    assert_eq!(restore_orders(&mut snapshot, &later), 4);
    assert_eq!(restore_orders(&mut snapshot, &later), 0);
    assert_eq!(find(&snapshot, waiting), find(&world, waiting));
    let left = |world: &World| -> String {
        let reasons = votes.iter().filter_map(|vote| reason(world, *vote));
        reasons.collect()
    };
    assert_eq!(left(&snapshot), "1245");
    after_days(&mut snapshot, 14);
    assert_eq!(left(&snapshot), "125");
    after_days(&mut snapshot, 100);
    assert_eq!(left(&snapshot), "15");
}

#[test]
fn a_snapshot_of_a_lower_level_does_not_bring_the_reason_for_an_override_back() {
    let mut world = with_overriders(Level::Five);
    override_rule(&mut world, 1, "Ann is ill");
    let mut snapshot = world.again();
    let mut world = world.raised_to(Level::Six);
    erase(&mut world, agent(1), 1).unwrap();
    after_days(&mut world, 7);
    restore_orders(&mut snapshot, &all_orders(&world));
    assert!(!is_stored(&snapshot, "Ann is ill"));
}
