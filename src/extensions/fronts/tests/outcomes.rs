//! Reports on decisions, and the decisions that agents have tipped.

use aegis_ledger::{Command, Entry, Principal, Step};
use serde_json::{Value, json};

use crate::pages::page;
use crate::support::board::BoardClient;
use crate::support::world::*;

const DAY_MS: u64 = 86_400_000;

/// Lets days pass, with enough ticks for all automatic steps.
fn wait_days(world: &ApiWorld, days: u64) {
    for _ in 0..days {
        world.node.advance(DAY_MS);
        world.node.apply(Entry { principal: Principal::System, request: None, command: Command::Tick });
    }
}

/// Opens a vote, and casts the answers of `a1`, `a2` and so on. A hyphen stands for no ballot.
async fn voted(world: &ApiWorld, mut extra: Value, sides: &str) -> String {
    extra["open"] = json!(true);
    let id = world.propose_with(extra).await;
    for (n, side) in (1..).zip(sides.chars()).filter(|(_, side)| *side != '-') {
        let choice = if side == 'f' { "for" } else { "against" };
        world.cast(n, &id, choice).await;
    }
    id
}

#[tokio::test]
async fn reports_are_counted_and_a_missing_one_is_no_success() {
    let world = ApiWorld::with_agents(2).await;
    let review = |days: u64| json!({"metadata": {"review": {"after_s": days * 86_400}}});
    let mut ids = Vec::new();
    for extra in [
        review(1),
        json!({"category": "significant"}),
        review(1),
        review(100),
        json!({"metadata": {"review": "by the board"}}),
        review(2),
    ] {
        ids.push(voted(&world, extra, "ff").await);
    }
    voted(&world, review(1), "aa").await;
    wait_days(&world, 6);
    for id in &ids[..5] {
        world.take(id, Step::Execute).await.ok(200);
    }
    for (id, effective) in ids.iter().zip([true, false]) {
        let report = json!({"effective": effective, "report": "<b>So</b> it went"});
        let path = format!("/proposals/{id}/effectiveness");
        world.admin(&path, &report).await.ok(200);
    }

    let found = world.read("/analysis/outcomes").await;
    let counts = |[carried_out, worked, failed, no_report, overdue]: [u64; 5]| {
        json!({"carried_out": carried_out, "worked": worked, "ran": 0, "failed": failed, "no_report": no_report,
            "overdue": overdue})
    };
    let expected = json!([
        {"name": "standard", "counts": counts([4, 1, 0, 3, 1])},
        {"name": "significant", "counts": counts([1, 0, 1, 0, 0])},
    ]);
    assert_eq!(found["groups"], expected);
    let overdue = found["overdue"].as_array().unwrap().iter();
    let overdue = overdue.map(|it| json!([it["proposal_id"], it["carried_out"]]));
    assert_eq!(Value::from_iter(overdue), json!([[ids[2], true], [ids[5], false]]));
    for (by, name) in [("author", json!("administrator")), ("rule", Value::Null)] {
        let groups = world.read(&format!("/analysis/outcomes?by={by}")).await["groups"].take();
        assert_eq!(groups, json!([{"name": name, "counts": counts([5, 1, 1, 3, 1])}]));
    }
    let newest = world.read("/analysis/outcomes?proposals=3").await;
    assert_eq!(newest["complete"], false);
    assert_eq!(newest["all"], counts([1, 0, 0, 1, 0]));

    let (status, html) = page(&world, &format!("/{}", ids[1]), "").await;
    assert_eq!(status, 200);
    assert!(html.contains("did not have the intended effect") && !html.contains("<b>So</b>"), "{html}");
}

#[tokio::test]
async fn strangers_learn_nothing_about_a_private_space() {
    let board = BoardClient::new().await;
    board.propose().await;
    let (world, (member, token)) = (&board.world, &board.members[0]);
    let own = world.get("/analysis/outcomes").token(token).send().await;
    assert_eq!(own.ok(200)["analysed"], 1);
    assert_eq!(world.read("/analysis/outcomes").await["analysed"], 0);
    let tipped = world.get(&format!("/analysis/tipped?agents={member}"));
    tipped.send().await.problem(404, "unknown_agent");
}

#[tokio::test]
async fn decisions_are_counted_again_without_the_named_agents() {
    let world = ApiWorld::with_agents(5).await;
    let plain = || json!({});
    let approved = voted(&world, plain(), "faaff").await;
    voted(&world, plain(), "ffaff").await;
    let rejected = voted(&world, plain(), "ffaaa").await;
    // Agents can block a decision by staying away, and a proposal that fails anyway is not tipped.
    let blocked = voted(&world, json!({"quorum": "4/5"}), "fff--").await;
    voted(&world, json!({"quorum": "4/5"}), "aaa--").await;
    let hidden = json!({"metadata": {"aegis": {"results": "at_end"}}});
    let hidden = voted(&world, hidden, "aa-ff").await;
    world.take(&hidden, Step::Cancel).await.ok(200);

    let options = json!({"open": true, "method": "plurality", "options": ["tea", "gin"]});
    let election = world.propose_with(options).await;
    for (n, option) in (1..).zip(["tea", "tea", "gin", "gin", "gin"]) {
        world.cast(n, &election, option).await;
    }
    // a4 casts the ballots of a1 and a2 too.
    world.delegate(1, 4).await;
    world.delegate(2, 4).await;
    let delegated = voted(&world, plain(), "--afa").await;
    wait_days(&world, 9);

    let all = world.read("/analysis/tipped?agents=a4,a5").await;
    let tipped = all["influence"]["tipped"].as_array().unwrap().iter();
    let tipped = tipped.map(|it| json!([it["proposal_id"], it["with"]["outcome"], it["without"]]));
    let counted = |outcome: &str| json!({"outcome": outcome, "chosen": []});
    let expected = json!([
        [delegated, "approved", counted("rejected")],
        [election, "approved", {"outcome": "approved", "chosen": ["tea"]}],
        [blocked, "no_quorum", counted("approved")],
        [rejected, "rejected", counted("approved")],
        [approved, "approved", counted("rejected")],
    ]);
    assert_eq!(Value::from_iter(tipped), expected);
    assert_eq!(all["analysed"], 7);

    let first = world.read("/analysis/tipped?agents=a4,a5&limit=6").await;
    let cursor = first["next_cursor"].as_str().unwrap();
    let rest = format!("/analysis/tipped?agents=a4,a5&cursor={cursor}");
    let rest = world.read(&rest).await;
    assert_eq!(rest["influence"]["tipped"][0]["proposal_id"], approved);
    assert_eq!((&rest["analysed"], &rest["next_cursor"]), (&json!(1), &Value::Null));

    let too_many = Vec::from_iter((0..=200).map(|n| format!("a{n}"))).join(",");
    for odd in [
        "tipped",
        "tipped?agents=a1,",
        &format!("tipped?agents={too_many}"),
        "newcomers?threshold=2",
        "newcomers?min_answers=0",
        "outcomes?by=mood",
    ] {
        let reply = world.get(&format!("/analysis/{odd}")).send().await;
        reply.problem(400, "invalid_query");
    }
}
