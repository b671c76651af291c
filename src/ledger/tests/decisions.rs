//! What follows a decision: appeals, the delay, changes of the ledger, and how these are undone.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

const DAY_S: u64 = 86_400;

fn appeal(proposal: ProposalNo) -> Act {
    Act::Appeal(acts::Appeal { proposal, grounds: "It was rushed".to_owned() })
}

pub fn decide(proposal: ProposalNo, revote: bool) -> Act {
    Act::DecideAppeal(acts::DecideAppeal { proposal, revote, reason: "Both were heard".to_owned() })
}

fn report(proposal: ProposalNo) -> Act {
    Act::ReportEffect(acts::ReportEffect { proposal, effective: true, report: "It works".to_owned() })
}

fn execute(proposal: ProposalNo) -> Ordered {
    let step = Step::Execute;
    Ordered::Step { proposal, step }
}

fn configuration(content: &Value) -> Value {
    json!({"type": "configuration_change", "content": content})
}

fn emergency(action: &str, target: &str) -> Value {
    json!({"type": "emergency_action", "action": action, "target": target})
}

fn parameter(world: &World, name: &str) -> Option<String> {
    ParameterRecord::find(&world.tables, None, &name.parse().unwrap()).unwrap()?.value
}

fn module(world: &World, name: &str) -> Option<bool> {
    let setting = SettingRecord::<bool>::read(&world.tables, name).unwrap();
    setting.map(|setting| setting.value)
}

fn standing(world: &World, n: u32) -> Standing {
    query::agent(&world.tables, &id(n)).unwrap().unwrap().standing
}

/// Has the first three agents approve a proposal, and certifies the closing.
fn approve(world: &mut World, document: Value) -> ProposalNo {
    let no = world.propose_with(document).unwrap();
    world.approve(no, 1..=3);
    world.recount_and_certify(no);
    no
}

#[test]
fn a_decision_goes_through_all_steps_up_to_its_report() {
    let mut world = World::with_committee(4).and_agents(3);
    let no = world.propose_with(configuration(&json!({"limit": 5}))).unwrap();
    world.approve(no, 1..=3);
    world.refuse(agent(1), appeal(no), "not_certified");
    world.recount_and_certify(no);
    let closed_at = world.now;

    world.tick_at(closed_at + 3 * DAY_S * 1_000);
    assert_eq!(world.status(no), Status::Approved, "the decision was final before the appeal window ended");
    world.tick_at(world.now + 1);
    assert_eq!(world.status(no), Status::Implementation);
    world.refuse(agent(1), appeal(no), "illegal_transition");
    world.tick_at(closed_at + 4 * DAY_S * 1_000);
    assert_eq!((world.status(no), parameter(&world, "limit")), (Status::Implementation, None));
    world.refuse(Principal::Administrator, report(no), "illegal_transition");
    world.restart();
    world.tick_at(world.now + 1);
    assert_eq!(world.status(no), Status::Monitoring);
    assert_eq!(parameter(&world, "limit"), Some("5".to_owned()));
    assert_eq!(world.administer(execute(no)).unwrap_err().code(), "illegal_transition");

    world.refuse(agent(1), report(no), "forbidden");
    world.act(Principal::Administrator, report(no)).unwrap();
    assert_eq!(world.status(no), Status::Closed);
    world.refuse(Principal::Administrator, report(no), "illegal_transition");
    world.restart();
}

/// Auditors want to know when something was changed, and by which decision.
#[test]
fn automatic_changes_have_their_own_audit_entry() {
    let mut world = World::with_committee(4).and_agents(3);
    let no = approve(&mut world, configuration(&json!({"mode": "calm"})));
    world.wait_s(5 * DAY_S);
    assert_eq!(parameter(&world, "mode").as_deref(), Some("\"calm\""));
    let entries = query::audit(&world.tables, 0, 1_000).unwrap().items;
    let executions: Vec<_> = entries
        .iter()
        .filter(|entry| entry.kind == "execution")
        .map(|entry| (entry.principal.as_str(), entry.payload, entry.outcome.as_str()))
        .collect();
    assert_eq!(executions, [("system", world.view(no).record.digest, "ok")]);
}

#[test]
fn external_effects_are_acknowledged_once_after_the_delay() {
    let mut world = World::with_committee(4).and_agents(3);
    let no = world.propose();
    world.approve(no, 1..=3);
    assert_eq!(world.administer(execute(no)).unwrap_err().code(), "not_certified");
    world.recount_and_certify(no);
    let due = world.now + 4 * DAY_S * 1_000;
    for early in [world.now, due - DAY_S * 1_000, due - 1] {
        world.now = early;
        assert_eq!(world.administer(execute(no)).unwrap_err().code(), "too_early");
    }
    world.now = due;
    assert_eq!(world.order_by(agent(1), 1, execute(no)).unwrap_err().code(), "forbidden");
    world.administer(execute(no)).unwrap();
    assert_eq!(world.status(no), Status::Monitoring);
    assert_eq!(world.administer(execute(no)).unwrap_err().code(), "illegal_transition");
}

/// At this exact millisecond `execute` is allowed, but the ledger has not carried out the change yet.
#[test]
fn a_change_is_carried_out_once_if_executed_when_it_is_due() {
    let mut world = World::with_committee(4).and_agents(3);
    let no = approve(&mut world, configuration(&json!({"limit": 5})));
    let closed_at = world.now;
    world.tick_at(closed_at + 3 * DAY_S * 1_000 + 1);
    world.now = closed_at + 4 * DAY_S * 1_000;
    world.administer(execute(no)).unwrap();
    assert_eq!(parameter(&world, "limit"), Some("5".to_owned()));
    world.restart();
    let before = world.rows_without_log();
    world.wait_s(DAY_S);
    assert_eq!(world.rows_without_log(), before, "the change was carried out again");
}

#[test]
fn each_elector_can_appeal_once_within_the_window() {
    let reviewed = standard(|policy| policy.reviewers = vec![id(4)]);
    let mut world = World::with_policy(4, 5, reviewed);
    let no = approve(&mut world, json!({"electorate": ["a1", "a2", "a3"]}));
    let until = world.now + 3 * DAY_S * 1_000;
    world.refuse(agent(5), appeal(no), "forbidden");
    world.refuse(Principal::Administrator, appeal(no), "forbidden");
    world.refuse(agent(1), appeal(ProposalNo(9)), "unknown_proposal");
    let silent = Act::Appeal(acts::Appeal { proposal: no, grounds: " ".to_owned() });
    world.refuse(agent(1), silent, "invalid_field");

    world.now = until;
    world.act(agent(1), appeal(no)).unwrap();
    world.refuse(agent(1), appeal(no), "already_appealed");
    world.act(agent(2), appeal(no)).unwrap();
    world.now = until + 1;
    world.refuse(agent(3), appeal(no), "too_late");

    let findings = |proposal| Act::ReviewAppeal(acts::ReviewAppeal { proposal, findings: "Nothing new".to_owned() });
    let minutes = Act::HearAppeal(acts::HearAppeal { proposal: no, minutes: "Both spoke".to_owned() });
    for act in [findings(no), minutes.clone(), decide(no, false)] {
        world.refuse(agent(1), act, "forbidden");
    }
    world.act(agent(4), findings(no)).unwrap();
    world.act(agent(4), minutes).unwrap();
    assert_eq!(world.administer(execute(no)).unwrap_err().code(), "illegal_transition");
    world.act(agent(4), decide(no, false)).unwrap();
    assert_eq!(world.status(no), Status::Implementation);
    world.refuse(agent(4), decide(no, true), "illegal_transition");
    world.refuse(agent(4), findings(no), "illegal_transition");

    let record = AppealRecord::read(&world.tables, no).unwrap().unwrap();
    assert_eq!(record.appellants.len(), 2);
    assert_eq!(record.findings.as_deref(), Some("Nothing new"));
    assert_eq!(record.decision.map(|decision| (decision.revote, decision.by)), Some((false, agent(4))));
    world.restart();
}

#[test]
fn an_undecided_appeal_delays_and_then_upholds_the_decision() {
    let mut world = World::with_committee(4).and_agents(3);
    let no = approve(&mut world, configuration(&json!({"limit": 5})));
    world.wait_s(2 * DAY_S);
    world.act(agent(1), appeal(no)).unwrap();
    world.wait_s(3 * DAY_S);
    assert_eq!((world.status(no), parameter(&world, "limit")), (Status::Appealed, None));
    world.restart();
    world.tick_at(world.now + 1);
    assert_eq!(world.status(no), Status::Implementation);
    world.wait_s(DAY_S);
    assert_eq!(world.status(no), Status::Monitoring);
    assert_eq!(parameter(&world, "limit"), Some("5".to_owned()));
}

#[test]
fn a_second_decision_is_final() {
    for (sides, expected) in [("fff", Status::Approved), ("aaf", Status::Rejected)] {
        let mut world = World::with_committee(4).and_agents(3);
        let no = approve(&mut world, json!({}));
        world.act(agent(1), appeal(no)).unwrap();
        world.act(Principal::Administrator, decide(no, true)).unwrap();
        let record = world.view(no).record;
        assert_eq!((record.status, record.round), (Status::Voting, 2));
        assert_eq!((record.round_of_series(), record.supersedes), (1, Some(Ordinal(1))));
        world.sides(no, sides);
        assert_eq!(world.status(no), expected);
        world.recount_and_certify(no);
        let statement = world.statement(2).unwrap();
        assert_eq!(statement.final_after, statement.closed_at);
        let refused = if expected == Status::Approved { "too_late" } else { "illegal_transition" };
        world.refuse(agent(2), appeal(no), refused);
        if expected == Status::Approved {
            world.tick_at(world.now + 1);
            assert_eq!(world.status(no), Status::Implementation);
        }
        world.restart();
    }
}

#[test]
fn emergency_actions_take_effect_with_their_certificate() {
    for (action, expected, votes, proposes) in
        [("quarantine", Standing::Quarantined, false, false), ("restrict", Standing::Restricted, true, false)]
    {
        let mut world = World::with_committee(4).and_agents(4);
        let running = world.propose();
        let no = world.propose_with(emergency(action, "a4")).unwrap();
        world.sides(no, "fff");
        assert_eq!(standing(&world, 4), Standing::Active, "the action took effect before its certificate");
        world.recount_and_certify(no);
        assert_eq!((world.status(no), standing(&world, 4)), (Status::Executed, expected));
        let vote = world.cast(4, running, Choice::For);
        assert_eq!(vote.err().map(|refusal| refusal.code()), (!votes).then_some("not_eligible"));
        let raw = r#"{"title":"T","description":"","type":"decision","content":{}}"#;
        let proposed = world.propose_document(agent(4), raw);
        assert_eq!(proposed.is_ok(), proposes);

        // The appeal window follows, and then the decision is monitored.
        world.wait_s(3 * DAY_S);
        assert_eq!(world.status(no), Status::Executed);
        world.tick_at(world.now + 1);
        assert_eq!(world.status(no), Status::Monitoring);
        world.restart();
        let release = world.propose_with(emergency("release", "a4")).unwrap();
        world.sides(release, "fff.");
        if world.status(release) == Status::Voting {
            world.end_round(release);
        }
        world.recount_and_certify(release);
        assert_eq!(standing(&world, 4), Standing::Active);
    }
}

#[test]
fn a_successful_appeal_undoes_an_emergency_action() {
    for (sides, then, status) in
        [("aa..", Standing::Active, Status::Rejected), ("fff.", Standing::Quarantined, Status::Monitoring)]
    {
        let mut world = World::with_committee(4).and_agents(4);
        let no = world.propose_with(emergency("quarantine", "a4")).unwrap();
        world.sides(no, "fff");
        world.recount_and_certify(no);
        world.act(agent(1), appeal(no)).unwrap();
        world.act(Principal::Administrator, decide(no, true)).unwrap();
        assert_eq!(standing(&world, 4), Standing::Quarantined, "the action was undone before the new vote ended");
        world.sides(no, sides);
        assert_eq!(
            standing(&world, 4),
            Standing::Quarantined,
            "the action was undone before the new result was certified"
        );
        world.recount_and_certify(no);
        assert_eq!((standing(&world, 4), world.status(no)), (then, status), "{sides}");
        let audit = query::audit(&world.tables, 0, 1_000).unwrap().items;
        let compensations = audit.iter().filter(|entry| entry.kind == "compensation").count();
        assert_eq!(compensations, usize::from(then == Standing::Active));
        assert_eq!(query::verify_audit(&world.tables).unwrap().fault, None);
        world.restart();
    }
}

#[test]
fn an_upheld_emergency_action_is_monitored() {
    let mut world = World::with_committee(4).and_agents(4);
    let no = world.propose_with(emergency("quarantine", "a4")).unwrap();
    world.sides(no, "fff");
    world.recount_and_certify(no);
    world.act(agent(1), appeal(no)).unwrap();
    world.act(Principal::Administrator, decide(no, false)).unwrap();
    world.wait_s(3 * DAY_S + 1);
    assert_eq!(world.status(no), Status::Monitoring);
    assert_eq!(standing(&world, 4), Standing::Quarantined);
}

#[test]
fn termination_is_critical_and_permanent() {
    let critical = policy(Category::Critical, |policy| policy.awareness_floor = Ppb(0));
    let mut world = World::with_policy(4, 4, critical);
    let no = world.propose_with(emergency("terminate", "a4")).unwrap();
    world.sides(no, "ffff");
    world.recount_and_certify(no);
    assert_eq!(standing(&world, 4), Standing::Active, "the agent was excluded before the appeal window ended");
    world.wait_s(3 * DAY_S + 1);
    world.wait_s(DAY_S + 1);
    assert_eq!(standing(&world, 4), Standing::Terminated);
    for action in ["release", "quarantine"] {
        let refusal = world.propose_with(emergency(action, "a4")).unwrap_err();
        assert_eq!(refusal.code(), "agent_removed");
    }
    let rollback = world.propose_with(emergency("rollback", "prop_1")).unwrap_err();
    assert_eq!(rollback.code(), "invalid_field");
}

/// Waits for the appeal window and the implementation delay.
fn pass(world: &mut World) {
    world.wait_s(3 * DAY_S + 1);
    world.wait_s(DAY_S + 1);
}

fn weights(phi: f64, divergence: f64) -> Value {
    let weights =
        json!({"phi": phi, "coherence": 0, "stability": 0, "divergence": divergence, "consciousness_level": 0});
    configuration(&json!({"report_weights": weights}))
}

#[test]
fn decided_weights_count_for_later_reports_until_a_rollback() {
    let power = |world: &World, n| query::agent(&world.tables, &id(n)).unwrap().unwrap().metrics_power.to_string();
    let reported = |world: &mut World, n| {
        let report = Report {
            measured_at: 1,
            phi_ppb: 800_000_000,
            coherence_ppb: 0,
            stability_ppb: 0,
            divergence_ppb: 600_000_000,
            consciousness_level_ppb: 1_000_000_000,
        };
        world.order_by(agent(9), 9, Ordered::Report { agent: id(n), report }).unwrap();
        power(world, n)
    };
    let mut world = World::with_committee_at(Level::Seven, 4).and_agents(3);
    assert!(world.propose_with(weights(0.5, 0.5)).is_err());
    approve(&mut world, configuration(&json!({"report_weights": 1, "report_weights.phi": 1})));
    pass(&mut world);
    let mut world = world.raised_to(Level::Eight);
    let oracle = Registration { agent_type: AgentType::Oracle, weight: 0, ..unattested(9) };
    let oracle = attest(&world.genesis, oracle, 9);
    world.register(vec![oracle]).remove(0).unwrap();
    assert_eq!(reported(&mut world, 1), "0.41");

    for wrong in [0.499_999_999, 0.500_000_001, 0.500_000_000_1, -0.5] {
        assert_eq!(world.propose_with(weights(0.5, wrong)).unwrap_err().code(), "invalid_field");
    }
    let decision = approve(&mut world, weights(0.5, 0.5));
    pass(&mut world);
    world.restart();
    assert_eq!([power(&world, 1), reported(&mut world, 2)], ["0.41", "0.6"]);
    approve(&mut world, emergency("rollback", &decision.to_string()));
    assert_eq!(reported(&mut world, 3), "0.41");
}

#[test]
fn a_rollback_undoes_the_changes_of_a_decision() {
    let mut world = World::with_committee(4).and_agents(3);
    for content in [json!({"limit": 5, "name": "x"}), json!({"limit": 7, "name": null, "on": true})] {
        approve(&mut world, configuration(&content));
        pass(&mut world);
    }
    let parameters = |world: &World| ["limit", "name", "on"].map(|name| parameter(world, name));
    let text = |text: &str| Some(text.to_owned());
    assert_eq!(parameters(&world), [text("7"), None, text("true")]);
    let enabled = json!({"type": "module_management", "content": {"module": "search", "enabled": false}});
    let switched = approve(&mut world, enabled);
    pass(&mut world);
    assert_eq!(module(&world, "search"), Some(false));

    approve(&mut world, emergency("rollback", "prop_2"));
    assert_eq!(parameters(&world), [text("5"), text("\"x\""), None]);
    let again = world.propose_with(emergency("rollback", "prop_2")).unwrap_err();
    assert_eq!(again.code(), "invalid_field", "the decision was undone twice");
    // A rollback is an ordinary decision, and can itself be undone.
    approve(&mut world, emergency("rollback", "prop_4"));
    assert_eq!(parameters(&world), [text("7"), None, text("true")]);
    approve(&mut world, emergency("rollback", &switched.to_string()));
    assert_eq!(module(&world, "search"), None);
    world.restart();
}

#[test]
fn proposals_with_impossible_effects_are_refused() {
    let mut world = World::with_committee(4).and_agents(2);
    let before = world.rows_without_log();
    let many: serde_json::Map<_, _> = (0..65).map(|n| (format!("p{n}"), json!(n))).collect();
    for (document, code) in [
        (configuration(&json!({"a b": 1})), "invalid_field"),
        (configuration(&json!({"a": [1]})), "invalid_field"),
        (configuration(&json!({"a": {"b": 1}})), "invalid_field"),
        (configuration(&json!(many)), "invalid_field"),
        (json!({"type": "module_management"}), "invalid_field"),
        (json!({"type": "module_management", "content": {"module": "m", "enabled": 1}}), "invalid_field"),
        (emergency("quarantine", "a9"), "unknown_agent"),
        (emergency("quarantine", ""), "invalid_field"),
        (emergency("rollback", "a1"), "invalid_field"),
        (emergency("rollback", "prop_1"), "invalid_field"),
    ] {
        let refusal = world.propose_with(document.clone()).unwrap_err();
        assert_eq!(refusal.code(), code, "{document}: {refusal}");
        assert_eq!(world.rows_without_log(), before);
    }
}
