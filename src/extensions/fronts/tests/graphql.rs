//! The GraphQL endpoint.

use std::time::{Duration, Instant};

use aegis_ledger::BallotAnswer;
use serde_json::{Value, json};

use crate::support::world::*;

/// A world with this many agents, whose public URL has the host name in the requests of these tests.
async fn named_world(agents: u32) -> ApiWorld {
    let public_url = Some("https://aegis".to_owned());
    let world = ApiWorld::with_settings(|settings| settings.public_url = public_url).await;
    world.register(agents);
    world
}

async fn ask(world: &ApiWorld, query: &str) -> Value {
    let request = world.post("//graphql").token(ADMIN);
    request.json(&json!({"query": query})).send().await.ok(200)
}

#[tokio::test]
async fn one_query_reads_nested_objects() {
    let world = named_world(2).await;
    let proposal = world.propose().await;
    world.cast(1, &proposal, "for").await;
    let query = "{ proposals { proposals { proposalId title listVotes { votes { voter vote } } \
                 results { electorateSize results { status } } } } agent(id: \"a2\") { weight } }";
    let answer = ask(&world, query).await;
    let found = &answer["data"]["proposals"]["proposals"][0];
    assert_eq!(found["proposalId"], proposal, "{answer}");
    assert_eq!(found["listVotes"]["votes"][0]["voter"], "a1", "{answer}");
    assert_eq!(found["results"]["results"]["status"], "voting", "{answer}");
    assert_eq!(answer["data"]["agent"]["weight"], 1, "{answer}");
}

#[tokio::test]
async fn an_election_has_its_winners_ties_and_order() {
    let world = named_world(1).await;
    let extra = json!({
        "method": "condorcet", "options": ["ada", "ben", "cy"], "open": true,
        "metadata": {"aegis": {"seats": 2}},
    });
    let proposal = world.propose_with(extra).await;
    let ranking = json!(["cy", ["ada", "ben"]]);
    let mut claims = world.vote(1, &proposal, "for").await;
    claims.said = BallotAnswer::Ranking(serde_json::from_value(ranking.clone()).unwrap());
    let mut body = ballot(1, &claims);
    body.as_object_mut().unwrap().remove("vote");
    body["ranking"] = ranking;
    world.post("/votes").json(&body).send().await.ok(201);
    let query = "{ proposals { proposals { winner elected tied counting results { order } } } }";
    let answer = ask(&world, query).await;
    let expected = json!({
        "winner": null, "elected": ["cy"], "tied": ["ada", "ben"],
        "counting": {"seats": 2, "complete": false, "tie": "undecided"},
        "results": {"order": [["cy"], ["ada", "ben"]]},
    });
    let found = &answer["data"]["proposals"]["proposals"][0];
    assert_eq!(*found, expected, "{answer}");
}

#[tokio::test]
async fn the_mutation_submits_a_proposal_and_opens_voting() {
    let world = named_world(3).await;
    let query = "mutation { achieveConsensus(title: \"Tea \\\" } { status }\", description: \"\", \
                 type: \"decision\", content: {cups: 3}) { proposalId status } }";
    let answer = ask(&world, query).await;
    let submitted = &answer["data"]["achieveConsensus"];
    assert_eq!(submitted["status"], "voting", "{answer}");
    let read = world.read("/proposals/prop_1").await;
    assert_eq!(read["title"], "Tea \" } { status }");
    assert_eq!(read["content"], json!({"cups": 3}));
    let refused = ask(&world, "{ proposal(id: \"prop_9\") { title } }").await;
    assert_eq!(refused["errors"][0]["extensions"]["code"], "unknown_proposal");
}

#[tokio::test]
async fn queries_are_limited_in_depth_and_operations() {
    let world = named_world(1).await;
    for _ in 0..101 {
        world.propose().await;
    }
    let costly = "{ proposals(limit: 101) { proposals { results { certified } } } }";
    let refused = ask(&world, costly).await;
    assert_eq!(refused["errors"][0]["extensions"]["code"], "too_much", "{refused}");
    let type_of = "ofType { ".repeat(20) + "name" + &" }".repeat(20);
    let deep = format!("{{ __schema {{ types {{ fields {{ type {{ {type_of} }} }} }} }} }}");
    let refused = ask(&world, &deep).await;
    assert!(refused["errors"][0]["message"].as_str().unwrap().contains("deep"), "{refused}");
}

/// The introspection query of graphql-js, with which tools load the schema.
const INTROSPECTION: &str = "query IntrospectionQuery { __schema { queryType { name } mutationType { name } \
    subscriptionType { name } types { ...FullType } directives { name description locations args { ...InputValue } } } } \
    fragment FullType on __Type { kind name description fields(includeDeprecated: true) { name description \
    args { ...InputValue } type { ...TypeRef } isDeprecated deprecationReason } inputFields { ...InputValue } \
    interfaces { ...TypeRef } enumValues(includeDeprecated: true) { name description isDeprecated deprecationReason } \
    possibleTypes { ...TypeRef } } fragment InputValue on __InputValue { name description type { ...TypeRef } \
    defaultValue } fragment TypeRef on __Type { kind name ofType { kind name ofType { kind name ofType { kind name \
    ofType { kind name ofType { kind name ofType { kind name ofType { kind name ofType { kind name ofType { kind name \
    } } } } } } } } } }";

#[tokio::test]
async fn answers_are_limited_in_size() {
    let world = named_world(1).await;
    let long = json!({"open": true, "description": "long ".repeat(6_000)});
    for _ in 0..40 {
        world.propose_with(long.clone()).await;
    }
    let aliases = |count: usize, of: &str| -> String { (0..count).map(|n| format!("a{n}: {of} ")).collect() };
    let greedy = [
        // This query reads much and returns little.
        format!("{{ {} }}", aliases(100, "proposals { proposals { title } }")),
        // This query reads little and returns it many times.
        format!("{{ proposals {{ proposals {{ {} }} }} }}", aliases(500, "description")),
        // This query only reads the schema.
        format!("{{ __schema {{ {} }} }}", aliases(200, "types { description fields { description } }")),
    ];
    for query in greedy {
        let begun = Instant::now();
        let refused = ask(&world, &query).await;
        let shown: String = query.chars().take(80).collect();
        let (code, length) = (&refused["errors"][0]["extensions"]["code"], refused.to_string().len());
        assert_eq!(code, "too_much", "{shown}: {length} bytes");
        assert_eq!(refused["data"], Value::Null, "{shown}");
        assert!(begun.elapsed() < Duration::from_secs(20), "{shown}");
    }
    let modest = ask(&world, "{ proposals(limit: 30) { proposals { description } } }").await;
    let found = modest["data"]["proposals"]["proposals"].as_array();
    assert_eq!(found.unwrap().len(), 30, "{modest}");
}

#[tokio::test]
async fn introspection_returns_the_schema() {
    let world = named_world(0).await;
    let answer = ask(&world, INTROSPECTION).await;
    assert_eq!(answer.get("errors"), None, "{answer}");
    let types = answer["data"]["__schema"]["types"].as_array().unwrap();
    assert!(types.iter().any(|known| known["name"] == "Proposal"));
}

#[tokio::test]
async fn invalid_requests_are_answered_with_an_example() {
    let world = named_world(0).await;
    for ask in [world.get("//graphql"), world.post("//graphql").json(&json!({"q": 1}))] {
        let answer = ask.send().await;
        assert_eq!(answer.status, 400);
        assert!(answer.json()["errors"][0]["message"].as_str().unwrap().contains("POST"));
    }
}
