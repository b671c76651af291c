//! The settings in a proposal's metadata.

use aegis_ledger::Level;
use serde_json::{Value, json};

use crate::world::*;

/// The metadata of a proposal whose voting opens in `ms` milliseconds.
fn opens_in(world: &ApiWorld, ms: u64) -> Value {
    let now = world.node.now.load(std::sync::atomic::Ordering::SeqCst);
    let opens_at = aegis_ledger::LedgerTime(now + ms).rfc3339();
    json!({"aegis": {"opens_at": opens_at}})
}

#[tokio::test]
async fn requests_before_the_opening_get_its_time() {
    let world = ApiWorld::with_agents(2).await;
    world.at_least(Level::Three);
    let metadata = opens_in(&world, 60_000);
    let opens_at = metadata["aegis"]["opens_at"].clone();
    let id = world.propose_with(json!({"metadata": metadata})).await;
    let path = format!("/proposals/{id}");
    let waiting = world.read(&path).await;
    assert_eq!(
        (&waiting["status"], &waiting["opens_at"]),
        (&json!("draft"), &opens_at)
    );
    for part in ["ballot", "voting", "results", "electorate"] {
        let reply = world.get(&format!("{path}/{part}")).send().await;
        let detail = reply.problem(409, "not_open");
        assert!(detail.contains(opens_at.as_str().unwrap()), "{detail}");
    }
    world.node.advance(60_001);
    // Any write makes the ledger check its deadlines.
    world.token("a1").await;
    let open = world.read(&path).await;
    assert_eq!(
        (&open["status"], &open["opens_at"]),
        (&json!("voting"), &Value::Null)
    );
    world.approve(&id, 2).await;
}

#[tokio::test]
async fn a_proposal_says_why_voting_did_not_open() {
    let world = ApiWorld::with_agents(1).await;
    world.at_least(Level::Three);
    let metadata = opens_in(&world, 60_000);
    let id = world.propose_with(json!({"metadata": metadata})).await;
    world.delete("/agents/a1").token(ADMIN).send().await.done();
    world.node.advance(60_001);
    world.register_all(vec![world.attested(2)]);
    let ended = world.read(&format!("/proposals/{id}")).await;
    assert_eq!(ended["status"], "expired");
    let reason = ended["unopened"].as_str().unwrap();
    assert!(reason.contains("the electorate has 0 agents"), "{reason}");
}

/// Replaces digests. Digests differ between the compared worlds, but do not reveal votes, since a signature is part of
/// the hashed data.
fn without_digests(text: &str) -> String {
    let mut plain = String::new();
    let mut rest = text;
    while let Some(at) = rest.find(|char: char| char.is_ascii_hexdigit()) {
        let (before, found) = rest.split_at(at);
        let end = found.find(|char: char| !char.is_ascii_hexdigit());
        let (digits, after) = found.split_at(end.unwrap_or(found.len()));
        plain.push_str(before);
        plain.push_str(if digits.len() == 64 { "DIGEST" } else { digits });
        rest = after;
    }
    plain + rest
}

/// All answers of a node during a hidden vote in which the agents have made these choices.
async fn shown(answers: [&str; 3]) -> Vec<(String, String)> {
    let public_url = Some("https://aegis".to_owned());
    let node = crate::node::TestNode::new(genesis_with(0));
    // All compared worlds have the same time.
    let now = &node.now;
    now.store(1_800_000_000_000, std::sync::atomic::Ordering::SeqCst);
    let world = ApiWorld::over(node, |settings| settings.public_url = public_url).await;
    world.at_least(level_under_test());
    world.register(5);
    world.at_least(Level::Three);
    let metadata = json!({"aegis": {"results": "at_end"}});
    let document = json!({"open": true, "metadata": metadata});
    let id = world.propose_with(document).await;
    for (n, answer) in (1..).zip(answers) {
        let reason = format!("because I am {answer} it");
        let mut claims = world.vote(n, &id, answer).await;
        claims.justification_sha256 = Some(aegis_crypto::Digest::of(&reason));
        let mut ballot = ballot(n, &claims);
        ballot["justification"] = json!(reason);
        world.post("/votes").json(&ballot).send().await.ok(201);
    }
    let tokens = [None, Some(world.token("a4").await), Some(ADMIN.to_owned())];
    let document = world.read("//openapi.json").await;
    let mut shown = Vec::new();
    for (path, methods) in document["paths"].as_object().unwrap() {
        // Leave out streams, which do not end, and metrics, which all tests share. Other tests check both.
        if methods.get("get").is_none()
            || ["/events", "/metrics"].iter().any(|it| path.ends_with(it))
        {
            continue;
        }
        let path = path.strip_prefix("/api/v1/consensus");
        let Some(path) = path else { continue };
        let named = match path.split('/').nth(1).unwrap() {
            "votes" => "vote_1_1",
            "agents" => "a1",
            "policies" => "standard",
            _ => &id,
        };
        let path = path.replace("{id}", named).replace("{name}", named);
        for token in &tokens {
            let request = match token {
                Some(token) => world.get(&path).token(token),
                None => world.get(&path),
            };
            let answer = request.send().await;
            let mut text = String::from_utf8_lossy(&answer.body).into_owned();
            // The position in the list of comments is a random id of the process, and the time.
            if let Some((before, position)) = text.split_once("\"next\":\"")
                && path == "/comments"
            {
                text = format!("{before}{}", position.split_once('"').unwrap().1);
            }
            shown.push((format!("{path} {}", answer.status), without_digests(&text)));
        }
    }
    let query = "{ proposals { proposals { votes { for against abstain total } hidden listVotes { votes { \
                 voter vote justification } } results { hidden results { breakdown { for against } } } } } }";
    let request = world.post("//graphql").token(ADMIN);
    let graph = request.json(&json!({"query": query})).send().await.ok(200);
    assert!(graph["errors"].is_null(), "{graph}");
    shown.push(("graph".to_owned(), graph.to_string()));
    let mut stream = crate::events::SseReader::new(&world, "?from=0.0", "").await;
    let mut socket = crate::events::TestSubscriber::new(&world, "?from=0.0").await;
    for events in [stream.events(4).await, socket.events(4).await] {
        let text = serde_json::to_string(&events).unwrap();
        shown.push(("events".to_owned(), without_digests(&text)));
    }
    let cookie = crate::pages::cookie(&world, 4, "a4").await;
    for path in PAGES {
        for cookie in ["", &cookie] {
            let (status, html) = crate::pages::page(&world, path, cookie).await;
            // Only the time that is left follows the real clock.
            let parts = html
                .split('<')
                .filter(|it| !it.contains(" left.") && !it.contains("data-version"));
            shown.push((
                format!("{path} {status}"),
                without_digests(&parts.collect::<String>()),
            ));
        }
    }
    assert!(shown.len() > 150, "{}", shown.len());
    shown
}

/// The pages that could show something of the first vote.
const PAGES: [&str; 11] = [
    "/",
    "/prop_1",
    "/prop_1/votes",
    "/prop_1/not-voted",
    "/prop_1/progress",
    "/prop_1/count.csv",
    "/decisions",
    "/minutes?from=2020-01-01&to=2099-01-01",
    "/members/a1",
    "/search?q=against",
    "/search/results.csv?q=against",
];

/// All answers of the node are the same, no matter how the agents voted.
#[tokio::test]
async fn answers_do_not_reveal_hidden_votes() {
    let one = shown(["for", "for", "against"]).await;
    let other = shown(["against", "abstain", "for"]).await;
    assert_eq!(one.len(), other.len());
    for (one, other) in one.iter().zip(&other) {
        assert_eq!(one, other);
    }
    let votes = one
        .iter()
        .find(|(path, _)| path.starts_with("/proposals/prop_1/votes"));
    let votes: Value = serde_json::from_str(&votes.unwrap().1).unwrap();
    assert_eq!(
        votes["votes"][2]["voter"], "a3",
        "the list does not show who has voted"
    );
}

#[tokio::test]
async fn voters_can_read_their_own_hidden_vote() {
    let world = ApiWorld::with_agents(3).await;
    world.at_least(Level::Three);
    let metadata = json!({"aegis": {"results": "at_end"}});
    let document = json!({"open": true, "metadata": metadata});
    let id = world.propose_with(document).await;
    world.cast(1, &id, "for").await;
    let token = world.token("a1").await;
    for (token, expected) in [(&*token, json!("for")), (ADMIN, Value::Null)] {
        let vote = world
            .get("/votes/vote_1_1")
            .token(token)
            .send()
            .await
            .ok(200);
        assert_eq!(
            (&vote["vote"], &vote["hidden"]),
            (&expected, &json!(expected.is_null()))
        );
        let results = world.get(&format!("/proposals/{id}/results")).token(token);
        let results = results.send().await.ok(200);
        assert_eq!(results["hidden"], true);
        assert_eq!(results["results"]["total_votes"], 1);
        assert_eq!(results["results"]["breakdown"]["for"], 0);
    }
    world.cast(2, &id, "for").await;
    world.cast(3, &id, "against").await;
    let results = world.read(&format!("/proposals/{id}/results")).await;
    assert_eq!(results["hidden"], false);
    assert_eq!(results["results"]["breakdown"]["for"], 2);
}

#[tokio::test]
async fn a_recurring_vote_links_to_the_next_one() {
    let world = ApiWorld::with_agents(1).await;
    world.at_least(Level::Three);
    let repeats = json!({"every": {"days": 1}, "times": 2});
    let document = json!({
        "open": true, "voting_period_s": 60, "metadata": {"aegis": {"repeats": repeats}},
    });
    let id = world.propose_with(document).await;
    let series = |first: &str, number: u32, next: Value| json!({"first": first, "place": number, "next": next, "ended": null});
    let first = world.read(&format!("/proposals/{id}")).await;
    assert_eq!(first["series"], series(&id, 1, json!("prop_2")));
    let next = world.read("/proposals/prop_2").await;
    assert_eq!(next["series"], series(&id, 2, Value::Null));
    assert!(next["opens_at"].is_string());
}

#[tokio::test]
async fn a_delegation_shows_its_end() {
    let world = ApiWorld::with_agents(2).await;
    world.at_least(Level::Three);
    let token = world.token("a1").await;
    let until = |ms: u64| {
        let now = world.node.now.load(std::sync::atomic::Ordering::SeqCst);
        aegis_ledger::LedgerTime(now + ms).rfc3339()
    };
    let delegate = async |until: &str| {
        let body = json!({"to": "a2", "until": until});
        let request = world.post("/delegations/until").token(&token);
        request.json(&body).send().await
    };
    delegate(&until(0)).await.problem(422, "invalid_field");
    let end = until(3_600_000);
    delegate(&end).await.done();
    let all = world.read("/delegations").await;
    assert_eq!(all["delegations"][0]["until"], json!(end));
}
