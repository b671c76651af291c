//! Governance over HTTP: acts, settings and statistics.

use aegis_ledger::*;
use serde_json::{Value, json};

use crate::support::world::*;

#[tokio::test]
async fn the_default_policies_are_listed_with_all_rules() {
    let world = ApiWorld::with_agents(1).await;
    let all = world.read("/policies").await["policies"].clone();
    let names: Vec<_> = all.as_array().unwrap().iter().map(|policy| &policy["name"]).collect();
    let (for_services, others): (Vec<_>, Vec<_>) =
        names.into_iter().partition(|it| it.as_str().unwrap().starts_with("services-"));
    assert_eq!(others, ["critical", "emergency", "safety", "safety-critical", "significant", "standard"]);
    assert_eq!(for_services.len(), 4);
    let standard = world.read("/policies/standard").await;
    assert_eq!(standard["categories"], json!(["standard"]));
    assert_eq!(standard["threshold"], json!(0.5));
    assert_eq!(standard["proposal_id"], json!(null));
    world.get("/policies/none").send().await.problem(404, "not_found");

    let mut council = standard.clone();
    let members = council.as_object_mut().unwrap();
    for added in ["categories", "since", "proposal_id"] {
        members.remove(added);
    }
    members.insert("name".into(), json!("council"));
    members.insert("threshold".into(), json!("2/3"));
    let body = json!({"policy": council, "category": "standard"});
    world.post("/policies").json(&body).send().await.problem(401, "unauthenticated");
    world.admin("/policies", &body).await.done();
    let installed = world.read("/policies/council").await;
    assert_eq!(installed["threshold"], json!("2/3"));
    assert_eq!(installed["categories"], json!(["standard"]));

    let proposal = world.propose().await;
    let policy = world.read(&format!("/proposals/{proposal}")).await["policy"].clone();
    assert_eq!(policy, json!({"name": "council", "version": 1}));
    world.admin("/policies", &body).await.problem(422, "policy_violation");
}

#[tokio::test]
async fn delegations_can_be_created_listed_and_revoked() {
    let world = ApiWorld::with_agents(3).await;
    let delegate = |body: Value| world.post("/delegations").json(&body).send();
    let signed = |to: u32, scope: &str| {
        let body = json!({"to": id(to), "scope": scope});
        world.signed(1, serde_json::from_value::<acts::Delegate>(body.clone()).unwrap(), body)
    };
    world.delegate(1, 2).await;
    delegate(signed(3, "category:critical")).await.done();
    delegate(signed(1, "all")).await.problem(409, "delegation_cycle");
    delegate(json!({"to": "a2", "scope": "some"})).await.problem(400, "invalid_json");
    for (body, expected) in [
        (json!({"to": "a2", "odd": 1}), "`odd`: unknown field; the known ones are `scope`, `to`, `signature`"),
        (json!({"to": 5}), "`to`: expected"),
        (json!({}), "`body`: missing field `to`"),
        (json!({"to": "a2", "signature": 5}), "`signature`: a string is expected"),
    ] {
        let detail = delegate(body).await.problem(400, "invalid_json");
        assert!(detail.contains(expected), "{detail}");
    }

    let list = world.read("/delegations?limit=1").await;
    assert_eq!(list["delegations"][0]["from"], "a1");
    let cursor = list["next_cursor"].as_str().unwrap();
    let rest = world.read(&format!("/delegations?cursor={cursor}")).await;
    let scopes = [&list, &rest].map(|part| part["delegations"][0]["scope"].clone());
    assert_eq!(scopes, ["all", "category:critical"]);
    assert_eq!(world.read("/delegations?from=a2").await["delegations"], json!([]));

    let proposal = world.propose().await;
    world.cast(2, &proposal, "against").await;
    let results = world.read(&format!("/proposals/{proposal}/results")).await;
    assert_eq!(results["results"]["breakdown"]["against"], 2);
    assert_eq!(results["results"]["delegated"], 1);
    let electors = world.read(&format!("/proposals/{proposal}/electorate?limit=1")).await;
    assert_eq!(
        electors["electors"][0],
        json!({"agent_id": "a1", "power": 1, "status": "active", "credits": 100, "delegate": "a2"})
    );
    assert!(electors["next_cursor"].is_string());
    let one = world.read(&format!("/proposals/{proposal}/electorate?agent=a1")).await;
    assert_eq!(one["electors"], json!([electors["electors"][0]]));

    let revoke = world.signed(1, acts::Revoke { scope: DelegationScope::All }, json!({"scope": "all"}));
    world.delete("/delegations").json(&revoke).send().await.done();
    assert_eq!(world.read("/delegations").await["delegations"].as_array().unwrap().len(), 1);
}

#[tokio::test]
async fn a_decision_can_be_appealed() {
    let world = ApiWorld::with_agents(3).await;
    let proposal = world.propose().await;
    for n in 1..=3 {
        world.cast(n, &proposal, "for").await;
    }
    let path = format!("/proposals/{proposal}/appeals");
    world.get(&path).send().await.problem(404, "not_found");
    let act = acts::Appeal { proposal: proposal.parse().unwrap(), grounds: "unheard".to_owned() };
    let appeal = || world.post(&path).json(&world.signed(1, act.clone(), json!({"grounds": "unheard"}))).send();
    let appealed = appeal().await.ok(200);
    assert_eq!(appealed, json!({"proposal_id": proposal, "status": "appealed"}));
    appeal().await.problem(409, "already_appealed");
    let named = json!({"grounds": "x", "proposal": proposal});
    world.admin(&path, &named).await.problem(422, "invalid_field");

    let of = |what: &str| format!("/appeals/{proposal}/{what}");
    world.admin(&of("review"), &json!({"findings": "true"})).await.done();
    world.admin(&of("hearing"), &json!({"minutes": "heard"})).await.done();
    let revote = json!({"revote": true, "reason": "they were not heard"});
    let reply = world.admin(&of("decision"), &revote).await.ok(200);
    assert_eq!(reply["status"], "voting");
    let appeal = world.read(&path).await;
    assert_eq!(appeal["appellants"][0]["grounds"], "unheard");
    assert_eq!(appeal["decision"]["revote"], true);
    assert_eq!(world.read(&format!("/proposals/{proposal}")).await["round"], 2);
}

#[tokio::test]
async fn the_token_of_an_elector_does_not_speak_for_it() {
    let world = ApiWorld::with_agents(3).await;
    let proposal = world.propose().await;
    world.approve(&proposal, 3).await;
    let (token, index) = (world.token("a1").await, world.node.index());
    for (path, body) in [
        ("/agents/a1/keys/more", json!({"key": jwk(9)})),
        ("/agents/a1/keys", json!({"public_key": jwk(9)})),
        ("/agents/a1/keys", json!({"public_key": jwk(9), "proof": "a.b.c"})),
        ("/agents/a1/keys/end", json!({"kid": secret(1).public().kid()})),
        ("/delegations", json!({"to": "a2"})),
        ("/delegations/until", json!({"to": "a2", "until": "2090-01-01T00:00:00Z"})),
        (&format!("/proposals/{proposal}/appeals"), json!({"grounds": "unheard"})),
    ] {
        world.post(path).token(&token).json(&body).send().await.problem(401, "signature_required");
    }
    assert_eq!(world.node.index(), index);
}

#[tokio::test]
async fn acts_need_a_signature_in_clusters_with_a_committee() {
    let world = ApiWorld::with_committee(4, 2).await;
    let act = Ordered::Act(Act::Delegate(acts::Delegate { scope: DelegationScope::All, to: id(2) }));
    let token = world.token("a1").await;
    let body = json!({"to": "a2", "scope": "all"});
    let unsigned = world.post("/delegations").token(&token).json(&body).send().await;
    unsigned.problem(401, "signature_required");
    let mut signed = body.clone();
    signed["signature"] = sign_command(1, &world.order("a1", &act)).into();
    let other = json!({"to": "a2", "scope": "type:decision", "signature": signed["signature"]});
    let altered = world.post("/delegations").json(&other).send().await;
    altered.problem(422, "statement_mismatch");
    world.post("/delegations").json(&signed).send().await.done();
    assert_eq!(world.read("/delegations").await["delegations"][0]["to"], "a2");
}

#[tokio::test]
async fn results_show_how_ranked_options_were_counted() {
    let world = ApiWorld::with_agents(3).await;
    let extra = json!({"method": "ranked_choice", "options": ["tea", "coffee", "water"], "open": true, "metadata": {"aegis": {"tie": "by_id"}}});
    let proposal = world.propose_with(extra).await;
    for (n, ranking) in [(1, json!(["tea", "water"])), (2, json!(["coffee"])), (3, json!(["water", "tea"]))] {
        let mut claims = world.vote(n, &proposal, "for").await;
        claims.said = BallotAnswer::Ranking(serde_json::from_value(ranking.clone()).unwrap());
        let mut body = ballot(n, &claims);
        body.as_object_mut().unwrap().remove("vote");
        body["ranking"] = ranking;
        world.post("/votes").json(&body).send().await.ok(201);
    }
    let results = world.read(&format!("/proposals/{proposal}/results")).await;
    let full = &results["full_result"];
    assert!(full["count"]["rounds"].as_array().unwrap().len() > 1, "{results}");
    assert_eq!(full["rules"]["options"][0]["id"], "coffee");
    let decided = world.read(&format!("/proposals/{proposal}")).await;
    assert_eq!((&decided["outcome"], &decided["winner"]), (&json!("approved"), &results["winner"]));
}

#[tokio::test]
async fn analyses_show_participation_and_agreement() {
    let world = ApiWorld::with_agents(4).await;
    for sides in ["ffff", "ffaa", "aaff", "ffa-"] {
        let proposal = world.propose().await;
        for (n, side) in (1..).zip(sides.chars()) {
            match side {
                'f' => drop(world.cast(n, &proposal, "for").await),
                'a' => drop(world.cast(n, &proposal, "against").await),
                _ => {}
            }
        }
        // Wait until after the deadline and the grace period for late ballots.
        for _ in 0..2 {
            world.node.advance(700_000_000);
            world.node.apply(Entry { principal: Principal::System, request: None, command: Command::Tick });
        }
    }
    let analysis = async |what: &str| world.read(&format!("/analysis/{what}")).await;
    let all = analysis("participation").await;
    assert_eq!(all["all"], json!({"asked": 16, "answered": 15, "share": 0.9375}));
    assert_eq!(all["agents"][3]["answered"], 3);
    let first = analysis("participation?limit=3").await;
    assert_eq!(first["agents"].as_array().unwrap().len(), 3);
    let next = format!("participation?cursor={}", first["next_cursor"].as_str().unwrap());
    let next = world.read(&format!("/analysis/{next}")).await;
    assert_eq!(next["agents"][0]["agent_id"], "a4");

    let agreement = analysis("agreement?min_answers=1").await;
    assert_eq!(agreement["agents"], json!(["a1", "a2", "a3", "a4"]));
    assert_eq!(agreement["rows"][0]["agreement"], json!([1, 1, 0.25, 0.333333333]));
    let clusters = analysis("clusters?min_answers=1").await;
    assert_eq!(clusters["clusters"], json!([["a1", "a2"], ["a3", "a4"]]));
    let blocs = analysis("blocs?min_answers=3&threshold=0.9").await;
    assert_eq!(blocs["blocs"], json!([["a1", "a2"], ["a3", "a4"]]));
    assert_eq!(analysis("conflicts").await["decisions"], 4);
    assert_eq!(analysis("deadlocks").await["no_quorum"], 0);
    assert_eq!(analysis("health").await["active"], 4);
    assert!(analysis("timeliness").await["all"]["answers"].is_number());
    let summary = analysis("summary?min_answers=1").await;
    assert!(summary["text"].as_str().unwrap().contains("turnout"), "{summary}");

    // If there are more voters than may be compared, a random sample is used and described.
    assert!(clusters["sample"].is_null() && summary["clusters"]["sample"].is_null());
    let sample = json!({"voters": 4, "compared": 2, "seed": 7});
    let drawn = "min_answers=1&voters=2&seed=7";
    let some = analysis(&format!("agreement?{drawn}")).await;
    let (agents, rows) = (some["agents"].as_array().unwrap(), &some["rows"]);
    assert_eq!((agents.len(), rows.as_array().unwrap().len()), (2, 2));
    assert_eq!(some["sample"], sample);
    for what in ["blocs", "clusters", "deadlocks"] {
        assert_eq!(analysis(&format!("{what}?{drawn}")).await["sample"], sample);
    }
    let summary = analysis(&format!("summary?{drawn}")).await;
    assert_eq!(summary["clusters"]["sample"], sample);
    let text = summary["text"].as_str().unwrap();
    assert!(text.contains("2 of 4 voters, drawn by lot"), "{text}");
    for odd in [
        "clusters?groups=0",
        "clusters?voters=0",
        "blocs?voters=1001",
        "agreement?seed=-1",
        "blocs?threshold=2",
        "health?limit=1",
        "summary?proposals=0",
    ] {
        let reply = world.get(&format!("/analysis/{odd}")).send().await;
        reply.problem(400, "invalid_query");
    }
}

#[tokio::test]
async fn the_electorate_says_why_an_agent_may_not_vote() {
    let world = ApiWorld::with_agents(2).await;
    let proposal = world.propose_with(json!({"open": true, "electorate": ["a1"]})).await;
    let asked = |agent: &str| format!("/proposals/{proposal}/electorate?agent={agent}");
    let answer = world.get(&asked("a2")).send().await;
    let answer = answer.problem(403, "not_eligible");
    assert!(answer.contains("the proposal names its electors"), "{answer}");
    let unknown = world.get(&asked("a9")).send().await;
    unknown.problem(404, "unknown_agent");
    let wrong = world.get(&asked("a%20b")).send().await;
    wrong.problem(400, "invalid_query");
}
