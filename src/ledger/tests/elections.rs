//! Tests the counting settings from the proposal to the certified result: seats, limits, ties and thresholds.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

/// Returns a cluster at the newest level, with a committee.
fn cluster(agents: u32, alter: impl FnOnce(&mut Policy)) -> World {
    let mut world = World::with_committee(4).and_agents(agents);
    world.install(standard(alter)).unwrap();
    world
}

fn motion(settings: &Value) -> Value {
    json!({"metadata": {"aegis": settings}})
}

fn election(method: &str, settings: &Value) -> Value {
    let mut document = motion(settings);
    document["method"] = method.into();
    document["options"] = json!(["d", "c", "b", "a"]);
    if method == "budget" {
        let option = |(id, cost)| json!({"id": id, "cost": cost});
        document["options"] = [("a", 50), ("b", 40), ("c", 70)].map(option).into();
        document["budget"] = 100.into();
    }
    document
}

trait ElectionWorld {
    /// Casts a ballot for each agent. Each has the letters of its options.
    fn mark(&mut self, no: ProposalNo, ballots: &str);
    /// Returns the letters of the elected and of the tied options.
    fn winners(&self, no: ProposalNo) -> (String, String);
    fn outcome(&self, no: ProposalNo) -> Option<Outcome>;
}

impl ElectionWorld for World {
    fn mark(&mut self, no: ProposalNo, ballots: &str) {
        let method = self.view(no).record.frozen.unwrap().method;
        for (voter, ballot) in (1..).zip(ballots.split(' ')) {
            let options: Vec<_> = ballot.split_inclusive(|_| true).collect();
            let said = match method {
                Method::Plurality => ballot.into(),
                Method::Quadratic => allocation(&[(ballot, 4)]),
                Method::Approval | Method::Budget => approvals(&options),
                _ => ranking(&options),
            };
            self.say(voter, no, said).unwrap();
            self.restart();
        }
    }

    fn winners(&self, no: ProposalNo) -> (String, String) {
        let Winners { elected, tied } = self.view(no).winners;
        let letters = |ids: Vec<OptionId>| ids.iter().map(OptionId::as_str).collect();
        (letters(elected), letters(tied))
    }

    fn outcome(&self, no: ProposalNo) -> Option<Outcome> {
        self.view(no).record.closed.map(|closed| closed.outcome)
    }
}

#[test]
fn each_method_fills_its_seats_and_names_its_ties() {
    use Outcome::{Approved, NoConsensus};
    let two = json!({"seats": 2});
    let open = json!({"seats": 2, "tie": "undecided"});
    let one = json!({"tie": "undecided"});
    let usual = json!({"seats": 1, "tie": "by_id", "complete": false});
    let mut world = cluster(4, |_| ());
    for (method, settings, ballots, outcome, elected, tied) in [
        ("approval", &two, "dc dc db a", Approved, "dc", ""),
        ("approval", &two, "dc db d d", Approved, "db", "bc"),
        ("approval", &open, "dc db d d", NoConsensus, "d", "bc"),
        ("approval", &open, "d d d d", Approved, "d", ""),
        ("plurality", &two, "d d c b", Approved, "db", "bc"),
        ("plurality", &one, "d d c c", NoConsensus, "", "cd"),
        ("plurality", &one, "d d c b", Approved, "d", ""),
        ("plurality", &usual, "d d c c", Approved, "c", "cd"),
        ("quadratic", &two, "d d d c", Approved, "dc", ""),
        ("condorcet", &two, "dcb dcb dbc cd", Approved, "dc", ""),
        ("condorcet", &open, "dcb dcb dbc dbc", NoConsensus, "d", "bc"),
        ("condorcet", &one, "dc cd dc cd", NoConsensus, "", "cd"),
        ("condorcet", &usual, "dc cd dc cd", Approved, "c", "cd"),
        ("ranked_choice", &two, "dc dc dc dc", Approved, "dc", ""),
        ("ranked_choice", &open, "d d c b", NoConsensus, "d", "bc"),
        ("ranked_choice", &one, "d d c c", NoConsensus, "", "cd"),
        ("ranked_choice", &one, "d d cd bd", Approved, "d", ""),
        ("ranked_choice", &usual, "d d c c", Approved, "c", "cd"),
    ] {
        let case = format!("{method} {settings} {ballots}");
        let no = world.propose_with(election(method, settings)).unwrap();
        world.mark(no, ballots);
        assert_eq!(world.recount_and_certify(no).outcome(), outcome, "{case}");
        assert_eq!(world.winners(no), (elected.into(), tied.into()), "{case}");

        let result = world.result(no);
        let version = if *settings == usual { "2" } else { "4" };
        assert_eq!(result["rules"]["tally_version"], version, "{case}");
        let names_tie = *settings != usual && !tied.is_empty();
        assert_eq!(result.get("tied").is_some(), names_tie, "{case}");
        // Released programs print a winner from these fields.
        let has_one_winner = settings["seats"] != 2 && outcome == Approved;
        let fields = ["leaders", "winners", "rounds"].map(|name| result["count"].get(name));
        assert_eq!(fields.iter().any(Option::is_some), has_one_winner, "{case}");
        assert_eq!(result.get("winner").is_some(), has_one_winner, "{case}");
        assert_eq!(world.view(no).winner().is_some(), has_one_winner, "{case}");
    }
}

#[test]
fn the_result_of_an_election_has_not_changed() {
    let mut world = cluster(3, |_| ());
    let settings = json!({"seats": 2, "tie": "undecided"});
    let no = world.propose_with(election("ranked_choice", &settings));
    let no = no.unwrap();
    assert!(world.ledger.has_slow_count());
    world.mark(no, "dc dc d");
    assert!(!world.ledger.has_slow_count());
    let result = world.result(no);
    let [two, three] = ["2000000000", "3000000000"];
    let stage = |votes: Value, elected: Value| json!({"transfer": null, "votes": votes, "exhausted": "0", "lost": "0", "elected": elected});
    let stages = [stage(json!({"2": "0", "3": three}), json!(["3", "2"]))];
    assert_eq!(result["count"], json!({"quota": two, "stages": stages}));
    assert_eq!(result["elected"], json!(["d", "c"]));
    assert_eq!(result["rules"]["seats"], "2");
    assert_eq!(result["rules"]["tie"], "undecided");
}

#[test]
fn the_order_of_a_condorcet_vote_can_be_read_with_any_number_of_seats() {
    let mut world = cluster(3, |_| ());
    for seats in [1, 3] {
        let document = election("condorcet", &json!({"seats": seats}));
        let no = world.propose_with(document).unwrap();
        world.mark(no, "dc cd d");
        let order = FullResult::order_in(&world.result(no).to_string()).unwrap();
        assert_eq!(json!(order), json!([["d"], ["c"], ["a", "b"]]));
    }
}

#[test]
fn a_ballot_above_the_limit_is_refused() {
    let mut world = cluster(4, |_| ());
    for method in ["approval", "budget"] {
        let document = election(method, &json!({"choose": 2}));
        let no = world.propose_with(document).unwrap();
        let refusal = world.say(1, no, approvals(&["a", "b", "c"])).unwrap_err();
        assert_eq!(refusal.code(), "invalid_choice");
        let text = refusal.to_string();
        assert!(text.ends_with("use at most 2 of the options, not 3"), "{text}");
        world.mark(no, "ab a a a");
        assert_eq!(world.recount_and_certify(no).outcome(), Outcome::Approved);
    }
}

#[test]
fn a_completed_budget_funds_what_equal_shares_leave_over() {
    let mut world = cluster(4, |_| ());
    let mut count = |complete: bool| {
        let document = election("budget", &json!({"complete": complete}));
        let no = world.propose_with(document).unwrap();
        world.mark(no, "a a a b");
        world.recount_and_certify(no);
        world.result(no)["count"].clone()
    };
    let (plain, completed) = (count(false), count(true));
    assert_eq!(plain["left_ppb"], "50000000000");
    assert_eq!(plain.get("completion"), None);
    assert_eq!(completed["left_ppb"], "10000000000");
    assert_eq!(completed["completion"], json!({"added": "15", "budget": "160"}));
}

#[test]
fn impossible_settings_are_refused_when_they_are_proposed() {
    let mut world = cluster(4, |_| ());
    let with = |mut document: Value, field: &str, value: Value| {
        document[field] = value;
        document
    };
    let high = motion(&json!({"threshold": 0.9}));
    let weighted = with(high.clone(), "method", json!("confidence_weighted"));
    let long = "18446744073709551614/18446744073709551615";
    for (document, told) in [
        (election("approval", &json!({"seats": 5})), "1 to 4 seats, not 5"),
        (election("condorcet", &json!({"seats": 0})), "1 to 4 seats, not 0"),
        (election("approval", &json!({"seats": -1})), "metadata.aegis"),
        (election("approval", &json!({"seat": 2})), "seats"),
        (election("budget", &json!({"seats": 2})), "has no seats"),
        (motion(&json!({"seats": 2})), "only a vote on options"),
        (election("approval", &json!({"choose": 5})), "from 1 to 4, not 5"),
        (election("approval", &json!({"choose": 0})), "from 1 to 4, not 0"),
        (election("plurality", &json!({"choose": 1})), "take a limit"),
        (election("approval", &json!({"complete": true})), "only the method `budget`"),
        (election("budget", &json!({"tie": "undecided"})), "cannot leave a tie"),
        (motion(&json!({"tie": "undecided"})), "the policy says"),
        (election("plurality", &json!({"threshold": 0.9})), "for or against"),
        (motion(&json!({"threshold": "1/3"})), "can only raise"),
        (motion(&json!({"threshold": long})), "denominator"),
        (with(high, "method", json!("unanimous")), "needs all votes"),
        (with(weighted, "consensus_threshold", json!(0.7)), "one of the two"),
        (with(motion(&json!({"threshold": 0.6})), "method", json!("super_majority")), "needs 2/3"),
        (election("approval", &json!([null, null, null, "always", null, null, 2])), "metadata.aegis"),
    ] {
        for opens in [true, false] {
            let refusal = world.propose_with(with(document.clone(), "open", opens.into()));
            let text = refusal.unwrap_err().to_string();
            assert!(text.contains(told), "{document}: {text}");
        }
    }
}

#[test]
fn earlier_levels_do_not_know_the_settings() {
    let document = election("approval", &json!({"seats": 2}));
    let mut world = World::with_committee_at(Level::Five, 4).and_agents(2);
    let text = world.propose_with(document.clone()).unwrap_err().to_string();
    let known = "`rule`, `use_until`, `opens_at`, `results`, `repeats`";
    assert!(text.contains(known) && !text.contains("choose"), "{text}");

    // At level 1 the field is free text, and stays so after an upgrade.
    let mut world = World::with_committee_at(Level::One, 4).and_agents(2);
    let mut draft = document;
    draft["open"] = false.into();
    let no = world.propose_with(draft).unwrap();
    let mut world = world.raised_to(Level::Six);
    let open = Ordered::Step { proposal: no, step: Step::Open };
    world.administer(open).unwrap();
    world.mark(no, "dc d");
    world.recount_and_certify(no);
    assert_eq!(world.winners(no), ("d".into(), String::new()));
}

#[test]
fn neither_later_rounds_nor_an_arbiter_approve_below_a_raised_threshold() {
    let mut world = cluster(5, |policy| {
        policy.max_rounds = 5;
        policy.arbiter = Some(id(1));
    });
    let raised = motion(&json!({"threshold": "4/5"}));
    let scores = world.scores(1);
    let no = world.propose_with(raised.clone()).unwrap();
    world.sides(no, "fffaa");
    assert_eq!(world.recount_and_certify(no).outcome(), Outcome::Rejected);
    assert_eq!(world.status(no), Status::Rejected);
    assert_eq!(world.scores(1), scores);

    // A round without a quorum is still repeated.
    let no = world.propose_with(raised).unwrap();
    world.end_round(no);
    assert_eq!(world.recount_and_certify(no).outcome(), Outcome::NoQuorum);
    world.sides(no, "ffffa");
    assert_eq!(world.recount_and_certify(no).outcome(), Outcome::Approved);
    assert_eq!(world.result(no)["rules"]["threshold"], "0.8");
}

#[test]
fn a_raised_threshold_settles_a_vote_only_when_it_is_out_of_reach() {
    let mut world = cluster(5, |policy| policy.early_close = EarlyClose::Settled);
    let no = world.propose_with(motion(&json!({"threshold": 0.8})));
    let no = no.unwrap();
    world.sides(no, "fffa");
    assert_eq!(world.outcome(no), None);
    world.sides(no, "....f");
    assert_eq!(world.recount_and_certify(no).outcome(), Outcome::Approved);
}

#[test]
fn an_undecided_tie_is_voted_on_again_if_the_policy_has_rounds() {
    let mut world = cluster(2, |policy| policy.max_rounds = 2);
    let document = election("plurality", &json!({"tie": "undecided"}));
    let no = world.propose_with(document).unwrap();
    world.mark(no, "c d");
    assert_eq!(world.recount_and_certify(no).outcome(), Outcome::NoConsensus);
    assert_eq!(world.view(no).winners, Winners::default());
    world.mark(no, "d d");
    world.recount_and_certify(no);
    assert_eq!(world.winners(no), ("d".into(), String::new()));
}

#[test]
fn a_vote_without_a_quorum_or_a_cancelled_one_elects_nobody() {
    let mut world = cluster(9, |_| ());
    let document = election("approval", &json!({"seats": 2}));
    let no = world.propose_with(document.clone()).unwrap();
    world.mark(no, "abc");
    world.end_round(no);
    assert_eq!(world.recount_and_certify(no).outcome(), Outcome::NoQuorum);
    assert_eq!(world.result(no).get("elected"), None);
    assert_eq!(world.view(no).winners, Winners::default());

    let no = world.propose_with(document).unwrap();
    world.mark(no, "a a a a b b b b");
    let cancel = Ordered::Step { proposal: no, step: Step::Cancel };
    world.administer(cancel).unwrap();
    assert_eq!(world.view(no).winners, Winners::default());
}

#[test]
fn a_run_off_without_settings_names_the_tie_that_has_saved_its_winner() {
    let mut world = cluster(7, |_| ());
    let document = election("ranked_choice", &json!({}));
    let no = world.propose_with(document).unwrap();
    world.mark(no, "a a a bc bc cb cb");
    world.recount_and_certify(no);
    assert_eq!(world.winners(no), ("b".into(), "bc".into()));
}

#[test]
fn hidden_answers_hide_the_winners_until_they_are_certified() {
    let mut world = cluster(2, |_| ());
    let settings = json!({"seats": 2, "results": "at_end"});
    let no = world.propose_with(election("approval", &settings)).unwrap();
    world.mark(no, "dc db");
    let seen = |world: &World| {
        let visible = Visible::new(Box::new(world.tables.clone()), ReadAccess::everything());
        query::proposal(&visible, no).unwrap().unwrap().winners
    };
    assert_eq!(seen(&world), Winners::default());
    world.recount_and_certify(no);
    assert_eq!(seen(&world).tied.len(), 2);
}

#[test]
fn a_recount_refuses_terms_that_differ_from_the_settings_of_the_document() {
    let mut world = cluster(2, |_| ());
    let no = world.propose_with(election("approval", &json!({"seats": 2})));
    let no = no.unwrap();
    type Alter = fn(&mut FrozenTerms);
    let cases: [(Alter, &str); 4] = [
        (|frozen| frozen.counting.seats = 3, "settings"),
        (|frozen| frozen.counting.seats = 1, "tally_version"),
        (|frozen| frozen.tally_version = 2, "tally_version"),
        (|frozen| frozen.tally_version = 5, "tally_version"),
    ];
    for (alter, expected) in cases {
        let (mut tables, mut record) = (world.tables.clone(), world.view(no).record);
        alter(record.frozen.as_mut().unwrap());
        tables.write(vec![record.put(no)]);
        match query::begin_recount(&tables, &world.genesis, no).unwrap() {
            Some(Err(RecountError::Terms { field, .. })) => assert_eq!(field, expected),
            other => panic!("{expected}: {:?}", other.map(Result::err)),
        }
    }
}

#[test]
fn an_election_keeps_its_seats_after_an_appeal_and_an_erasure() {
    let mut world = cluster(2, |_| ());
    let document = election("ranked_choice", &json!({"seats": 2}));
    let proposal = world.propose_with(document).unwrap();
    world.mark(proposal, "a b");
    world.recount_and_certify(proposal);
    let grounds = "It was rushed".to_owned();
    let appeal = acts::Appeal { proposal, grounds };
    world.act(agent(1), appeal.into()).unwrap();
    let revote = crate::decisions::decide(proposal, true);
    world.act(Principal::Administrator, revote).unwrap();
    world.mark(proposal, "c d");
    world.recount_and_certify(proposal);

    let ground = None;
    let erase = acts::EraseProposal { proposal, ground };
    world.act(Principal::Administrator, erase.into()).unwrap();
    crate::erasures::after_days(&mut world, 60);
    assert_eq!(world.view(proposal).record.title, "(erased)");
    assert_eq!(world.winners(proposal), ("cd".into(), String::new()));
    let recount = query::begin_recount(&world.tables, &world.genesis, proposal);
    recount.unwrap().unwrap().unwrap();
}

#[test]
fn the_encoding_of_the_settings_has_not_changed() {
    let counting = CountingSettings {
        seats: 3,
        choose: Some(2),
        complete: true,
        tie: TieRule::Undecided,
        threshold: Some(Ratio::new(4, 5).unwrap()),
        absent: Some(Ratio::new(1, 10).unwrap()),
        hold_s: Some(60),
        ..CountingSettings::default()
    };
    let settings = |counting| ProposalSettings { counting, ..ProposalSettings::default() };
    let usual = CountingSettings::default();
    let encoded = "030102010101040501010a013c";
    assert_eq!(hex::encode(settings(usual).encode()), "000000000000");
    assert_eq!(hex::encode(settings(counting).encode()), format!("010000000000{encoded}00"));

    let mut world = World::at(Level::Nine).and_agents(1);
    let no = world.propose();
    let mut record = world.view(no).record;
    let (safeguarded, plain) = (record.frozen.as_mut().unwrap().safeguards.take(), record.clone());
    let first = hex::encode(record.encode());
    record.frozen.as_mut().unwrap().counting = counting;
    let fields = first.strip_prefix("00").unwrap();
    assert_eq!(hex::encode(record.encode()), format!("03{fields}0000{encoded}00"));
    assert_eq!(ProposalRecord::decode(&record.encode()).unwrap(), record);
    if safeguarded.is_some() {
        for (mut record, further) in [(plain, "00".to_owned()), (record, format!("010000{encoded}000000000000"))] {
            record.frozen.as_mut().unwrap().safeguards.clone_from(&safeguarded);
            assert_eq!(hex::encode(record.encode()), format!("06{fields}00018088b2a002{further}"));
            assert_eq!(ProposalRecord::decode(&record.encode()).unwrap(), record);
        }
    }
}
