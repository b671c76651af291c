//! Advice: what it finds, and what it must not depend on.

use aegis_ledger::{Act, Category, Command, Entry, Ordered, Policy, Principal, Step, acts};
use serde_json::{Value, json};

use crate::support::board::BoardClient;
use crate::support::world::*;

const DAY_MS: u64 = 86_400_000;

fn pass(world: &ApiWorld, ms: u64) {
    world.node.advance(ms);
    world.node.apply(Entry { principal: Principal::System, request: None, command: Command::Tick });
}

fn pass_days(world: &ApiWorld, days: u64) {
    (0..days).for_each(|_| pass(world, DAY_MS));
}

async fn advice(world: &ApiWorld, proposal: &str) -> Value {
    world.read(&format!("/proposals/{proposal}/advice")).await
}

fn column<'a>(list: &'a Value, name: &str) -> Vec<&'a str> {
    let items = list.as_array().unwrap().iter();
    items.map(|item| item[name].as_str().unwrap()).collect()
}

async fn carry_out(world: &ApiWorld, proposal: &str, effective: bool, report: &str) {
    pass_days(world, 5);
    world.take(proposal, Step::Execute).await.ok(200);
    let body = json!({"effective": effective, "report": report});
    let path = format!("/proposals/{proposal}/effectiveness");
    world.admin(&path, &body).await.ok(200);
}

async fn request(world: &ApiWorld, approvers: &[&str], action: Value) -> String {
    let document = json!({
        "type": "approval", "title": "Deploy", "description": "", "electorate": approvers,
        "quorum": format!("{0}/{0}", approvers.len()),
        "content": {"requester": "administrator", "run_sha256": "00".repeat(32), "action": action},
    });
    let answer = world.admin("/approvals", &document).await.ok(201);
    answer["proposal_id"].as_str().unwrap().to_owned()
}

#[tokio::test]
async fn a_request_is_compared_with_what_its_own_approvers_have_approved() {
    let world = ApiWorld::with_agents(3).await;
    let deploy =
        |arguments: Value, machine| json!({"program": "./deploy.sh", "arguments": arguments, "machine": machine});
    let first = request(&world, &["a1", "a2"], deploy(json!(["77e0"]), "ci-1")).await;
    assert_eq!(advice(&world, &first).await["warnings"], json!([]));
    world.cast(1, &first, "for").await;
    world.cast(2, &first, "for").await;
    carry_out(&world, &first, false, "exit code 1").await;

    // The requester lets a friend approve the action first, and files copies on which nobody votes.
    let risky = deploy(json!(["77e0", "--skip-migrations"]), "ci-7");
    let by_friend = request(&world, &["a3"], risky.clone()).await;
    let warnings = advice(&world, &by_friend).await["warnings"].take();
    assert_eq!(column(&warnings, "kind")[1], "first_request");
    world.cast(3, &by_friend, "for").await;
    carry_out(&world, &by_friend, true, "exit code 0").await;
    for _ in 0..3 {
        request(&world, &["a3"], risky.clone()).await;
    }

    let asked = request(&world, &["a1"], risky).await;
    let index = world.node.index();
    let found = advice(&world, &asked).await;
    assert_eq!(world.node.index(), index, "advice wrote to the log");
    let added = json!({"kind": "item_added", "field": ["arguments"], "before": null, "after": "--skip-migrations"});
    let moved = json!({"kind": "changed", "field": ["machine"], "before": "ci-1", "after": "ci-7"});
    assert_eq!(
        found["changed"],
        json!({"since": first, "same": "program", "approved_by": ["a1", "a2"], "changes": [moved, added], "omitted": 0})
    );
    assert_eq!(
        column(&found["warnings"], "text"),
        [
            r#"The similar prop_1 failed: "exit code 1""#,
            r#"No approved request of administrator came from the machine "ci-7"."#,
            "prop_1 needed 2 approvals, and this request needs only 1.",
        ]
    );
    let next = advice(&world, "prop_3").await;
    assert_eq!(next["changed"]["changes"], json!([]));

    let other = request(&world, &["a1"], json!({"program": "rm", "arguments": []})).await;
    let found = advice(&world, &other).await;
    assert_eq!(column(&found["warnings"], "kind"), ["new_program"]);
    assert_eq!(found["changed"], Value::Null);
}

#[tokio::test]
async fn copies_that_a_friend_approves_do_not_hide_a_refusal() {
    let world = ApiWorld::with_agents(2).await;
    let action = json!({"program": "./deploy.sh", "arguments": []});
    let refused = request(&world, &["a1"], action.clone()).await;
    world.cast(1, &refused, "against").await;
    for _ in 0..3 {
        let copy = request(&world, &["a2"], action.clone()).await;
        world.cast(2, &copy, "for").await;
    }
    let asked = request(&world, &["a1"], action).await;
    let found = advice(&world, &asked).await;
    let kinds = column(&found["warnings"], "kind");
    assert_eq!(kinds, ["precedent_rejected", "first_request"]);
}

#[tokio::test]
async fn calls_of_tools_warn_of_a_new_tool_and_of_nothing_that_is_settled() {
    let world = ApiWorld::with_agents(2).await;
    let call = |tool: &str, number: u32| json!({"tool": tool, "arguments": {"pull_request": number, "port": number}});
    for answer in ["against", "for"] {
        let earlier = request(&world, &["a1"], call("merge", 12)).await;
        world.cast(1, &earlier, answer).await;
    }
    for (tool, expected) in [("merge", &[][..]), ("drop_table", &["new_program"])] {
        let asked = request(&world, &["a1"], call(tool, 431)).await;
        assert_eq!(column(&advice(&world, &asked).await["warnings"], "kind"), expected);
    }
}

#[tokio::test]
async fn a_vote_is_compared_with_earlier_votes_and_their_effects() {
    let world = ApiWorld::with_agents(2).await;
    let roof = |title, amount: Value, to| json!({"title": title, "description": "", "open": true, "content": {"amount": amount, "to": to}});
    let mut first = roof("New roof for the hall", json!(1500), "Roofers");
    first["metadata"] = json!({"review": {"expect": "No leaks"}});
    let first = world.propose_with(first).await;
    world.approve(&first, 2).await;
    carry_out(&world, &first, true, "It is dry").await;
    let rejected = roof("New roof for the hall", json!(90_000), "Roofers");
    let rejected = world.propose_with(rejected).await;
    world.cast(1, &rejected, "against").await;
    world.cast(2, &rejected, "against").await;
    // An amount that only chosen electors have approved says nothing about what is usual.
    let mut alone = roof("Lunch", json!(1_000_000), "Cousin");
    alone["electorate"] = json!(["a1"]);
    let alone = world.propose_with(alone).await;
    let warnings = advice(&world, &alone).await["warnings"].take();
    assert_eq!(column(&warnings, "kind")[2], "chosen_electors");
    world.approve(&alone, 1).await;

    let mut asked = roof("Roof of the hall, new", json!("9000"), "Cousin");
    asked["impact"] = json!({"reversible": false});
    asked["voting_period_s"] = json!(90 * 86_400);
    let asked = world.propose_with(asked).await;
    let found = advice(&world, &asked).await;
    assert_eq!(
        column(&found["warnings"], "text"),
        [
            "The similar prop_2 was rejected in the last 30 days.",
            r#""amount" is 9000. That is 6 times the largest one approved so far, 1500 in prop_1."#,
            r#"Nothing that was approved so far had "Cousin" as its "to"."#,
            "The author says that it cannot be undone.",
        ]
    );
    assert_eq!(
        found["precedents"][1],
        json!({
            "proposal_id": first, "title": "New roof for the hall", "status": "closed", "appeal": null,
            "rolled_back_by": null, "expected": "No leaks", "report": {"result": "worked", "text": "It is dry"},
        })
    );
    pass_days(&world, 31);
    let later = advice(&world, &asked).await;
    assert_eq!(column(&later["warnings"], "kind")[0], "large_number");

    let page = world.get(&format!("//{asked}")).send().await;
    let page = String::from_utf8_lossy(&page.body).into_owned();
    assert!(page.contains("had the intended effect"), "{page}");
}

#[tokio::test]
async fn a_weaker_policy_and_a_rollback_are_warned_of() {
    let world = ApiWorld::with_agents(2).await;
    let mut policy = serde_json::to_value(Policy::initial(Category::Critical)).unwrap();
    (policy["version"], policy["threshold"], policy["appeal_window_s"]) = (json!(2), json!(0.8), json!(3_600));
    let update =
        json!({"title": "Decide faster", "type": "policy_update", "open": true, "content": {"policy": policy}});
    let first = world.propose_with(update.clone()).await;
    let warnings = advice(&world, &first).await["warnings"].take();
    let text = column(&warnings, "text").concat();
    let lowered = "it lowers the threshold from 0.9 to 0.8, and the appeal window from 3 days to 1 hour.";
    assert!(text.ends_with(lowered), "{text}");
    world.approve(&first, 2).await;
    pass_days(&world, 5);
    let rollback = json!({"action": "rollback", "target": first, "category": "significant", "open": true});
    let rollback = world.propose_with(rollback).await;
    world.approve(&rollback, 2).await;
    pass_days(&world, 5);

    let again = world.propose_with(update).await;
    let found = advice(&world, &again).await;
    let kinds = column(&found["warnings"], "kind");
    assert_eq!(kinds, ["precedent_rolled_back", "weaker_policy"]);
    assert_eq!(found["precedents"][0]["rolled_back_by"], rollback);
}

/// Plays a history that differs in hidden answers, erased texts and another space. Returns the bytes of some advice.
async fn advice_beside(answer: &str, erased: &str, elsewhere: &str) -> Vec<String> {
    let board = BoardClient::new().await;
    let world = &board.world;
    let roof = json!({"title": "New roof", "content": {"amount": 50}, "open": true});
    let text = json!({"title": erased, "content": {"amount": erased.len(), "to": erased}, "open": true});
    let to_erase = world.propose_with(text).await;
    world.approve(&to_erase, 2).await;
    carry_out(world, &to_erase, false, erased).await;
    let mut hidden = roof.clone();
    hidden["metadata"] = json!({"aegis": {"results": "at_end"}});
    let cancelled = world.propose_with(hidden.clone()).await;
    world.cast(1, &cancelled, answer).await;
    world.take(&cancelled, Step::Cancel).await.ok(200);
    hidden["voting_period_s"] = json!(90 * 86_400);
    let open = world.propose_with(hidden).await;
    world.cast(1, &open, answer).await;
    let other = document(json!({"title": elsewhere, "open": true}));
    let request = world.post("/proposals").token(&board.members[0].1);
    request.json(&other).send().await.ok(201);
    // The node has used the text before it is erased.
    advice(world, &open).await;
    let erasure = Act::EraseProposal(acts::EraseProposal { proposal: to_erase.parse().unwrap(), ground: None });
    let signature = sign_command(ADMINISTRATOR, &world.order("administrator", &Ordered::Act(erasure)));
    let path = format!("/proposals/{to_erase}/erasures");
    let order = world.post(&path).json(&json!({"signature": signature}));
    order.send().await.ok(200);
    pass_days(world, 20);

    let asked = world.propose_with(roof).await;
    let mut answers = Vec::new();
    for proposal in [asked, open, cancelled, to_erase] {
        let path = format!("/proposals/{proposal}/advice");
        let answer = world.get(&path).token(ADMIN).send().await;
        answer.ok(200);
        answers.push(String::from_utf8(answer.body.to_vec()).unwrap());
    }
    answers
}

#[tokio::test]
async fn hidden_answers_erased_texts_and_other_spaces_make_no_difference() {
    let one = advice_beside("for", "New roof", "New roof").await;
    let other = advice_beside("against", "Lunch at the harbour at noon", "Paint").await;
    assert_eq!(one, other);
    let [asked, open] = [0, 1].map(|at| serde_json::from_str::<Value>(&one[at]).unwrap());
    assert_eq!(column(&asked["precedents"], "status"), ["voting", "cancelled"]);
    assert_eq!(open["outcome"]["withheld"], "hidden");
    assert_eq!(open["turnout"]["voted"], 1);
}

#[tokio::test]
async fn a_hidden_result_is_no_precedent_until_it_is_certified() {
    let world = ApiWorld::with_committee(4, 1).await;
    let hidden = json!({"open": true, "metadata": {"aegis": {"results": "at_end"}}});
    let hidden = world.propose_with(hidden).await;
    world.cast(1, &hidden, "against").await;
    let asked = world.propose().await;
    let found = advice(&world, &asked).await;
    assert_eq!(column(&found["precedents"], "status"), ["voting"]);
    assert_eq!(found["warnings"], json!([]));
    world.certify(1);
    let found = advice(&world, &asked).await;
    assert_eq!(column(&found["precedents"], "status"), ["rejected"]);
}

#[tokio::test]
async fn only_members_get_advice_in_a_private_space() {
    let board = BoardClient::new().await;
    let public = json!({"title": "xylophone", "open": true});
    board.world.propose_with(public).await;
    let (first, second) = (board.propose().await, board.propose().await);
    let (member, token) = &board.members[1];
    let path = format!("/proposals/{second}/advice?agent={member}");
    let found = board.world.get(&path).token(token).send().await.ok(200);
    assert_eq!(column(&found["precedents"], "proposal_id"), [first]);
    for path in [path.as_str(), "/proposals/prop_99/advice"] {
        let answer = board.world.get(path).send().await;
        answer.problem(404, "unknown_proposal");
    }
}

#[tokio::test]
async fn forecasts_appear_once_they_have_worked_and_the_outcome_after_ones_vote() {
    // The quorum is 4. A vote with two early voters reaches it, and one with a single early voter does not.
    let world = ApiWorld::with_agents(10).await;
    let vote = json!({"open": true, "voting_period_s": 100});
    for number in 0..20 {
        let proposal = world.propose_with(vote.clone()).await;
        if number == 10 {
            let turnout = advice(&world, &proposal).await["turnout"].take();
            assert_eq!(turnout["withheld"], "too_little_history", "{turnout}");
        }
        let (early, late) = if number % 2 == 0 { (1..=3, 4..=6) } else { (1..=1, 2..=2) };
        for voter in early {
            world.cast(voter, &proposal, "for").await;
        }
        pass(&world, 90_000);
        for voter in late {
            world.cast(voter, &proposal, "for").await;
        }
        pass(&world, 11_000);
        pass(&world, 3_000);
    }
    let asked = world.propose_with(vote).await;
    world.cast(1, &asked, "for").await;
    pass(&world, 50_000);
    let outcome = async |query: &str| {
        let path = format!("/proposals/{asked}/advice{query}");
        world.read(&path).await["outcome"].take()
    };
    let turnout = advice(&world, &asked).await["turnout"].take();
    let forecast = json!({"low": 2, "high": 4, "scenarios": 20, "reaching_quorum": 0});
    assert_eq!(turnout["forecast"], forecast, "{turnout}");
    assert_eq!(turnout["missing"], json!(["a2"]));
    assert_eq!(outcome("?agent=a1").await["forecast"], "unlikely");
    assert_eq!(outcome("?agent=a2").await["withheld"], "not_voted");
    assert_eq!(outcome("").await["withheld"], "unknown_reader");
    let as_another = world.get(&format!("/proposals/{asked}/advice?agent=a1"));
    let found = as_another.token(&world.token("a2").await).send().await;
    assert_eq!(found.ok(200)["outcome"]["withheld"], "not_voted");

    world.delegate(9, 8).await;
    let delegated = advice(&world, &world.propose().await).await;
    assert_eq!(delegated["outcome"]["withheld"], "unequal_power");
}
