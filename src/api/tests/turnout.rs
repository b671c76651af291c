//! The lists of who has voted in the current round, and who has not.

use serde_json::{Value, json};

use crate::support::world::*;

/// Reads all pages of a list, one item at a time.
async fn items(world: &ApiWorld, path: &str, name: &str) -> Vec<Value> {
    let (mut items, mut cursor) = (Vec::new(), String::new());
    loop {
        let page = world.read(&format!("{path}?limit=1&cursor={cursor}")).await;
        items.extend(page[name].as_array().unwrap().iter().cloned());
        match page["next_cursor"].as_str() {
            Some(next) => next.clone_into(&mut cursor),
            None => return items,
        }
    }
}

#[tokio::test]
async fn a_changed_vote_is_listed_once() {
    let world = ApiWorld::with_agents(3).await;
    let proposal = world.propose().await;
    for (voter, choice) in [(1, "for"), (2, "for"), (1, "against")] {
        world.node.advance(1_000);
        world.cast(voter, &proposal, choice).await;
    }
    let path = format!("/proposals/{proposal}/current-votes");
    let votes = items(&world, &path, "votes").await;
    let votes: Vec<_> = votes.iter().map(|it| json!([it["voter"], it["vote"]])).collect();
    assert_eq!(votes, [json!(["a2", "for"]), json!(["a1", "against"])]);
}

#[tokio::test]
async fn a_non_voter_is_counted_through_the_nearest_delegate_that_voted() {
    let world = ApiWorld::with_agents(4).await;
    world.delegate(1, 2).await;
    world.delegate(2, 3).await;
    let proposal = world.propose().await;
    let path = format!("/proposals/{proposal}/non-voters");
    let listed = async || {
        let electors = items(&world, &path, "non_voters").await.into_iter();
        Value::from_iter(electors.map(|it| json!([it["agent_id"], it["counted_through"]])))
    };
    world.cast(3, &proposal, "for").await;
    assert_eq!(listed().await, json!([["a1", "a3"], ["a2", "a3"], ["a4", null]]));
    world.cast(2, &proposal, "against").await;
    assert_eq!(listed().await, json!([["a1", "a2"], ["a4", null]]));

    let only = async |agent| world.read(&format!("{path}?agent={agent}")).await["non_voters"].take();
    assert_eq!(only("a1").await, json!([{"agent_id": "a1", "counted_through": "a2", "may_vote": true}]));
    assert_eq!(only("a2").await, json!([]));
}

#[tokio::test]
async fn each_non_voter_of_a_large_electorate_is_listed_once() {
    let world = ApiWorld::with_agents(250).await;
    world.register_all((251..=500).map(|n| world.attested(n)).collect());
    let proposal = world.propose().await;
    let path = format!("/proposals/{proposal}/non-voters?limit=300");
    let first = world.read(&path).await;
    let cursor = first["next_cursor"].as_str().unwrap();
    let second = world.read(&format!("{path}&cursor={cursor}")).await;
    assert!(second["next_cursor"].is_null());

    let pages = [&first, &second].map(|page| page["non_voters"].as_array().unwrap());
    let listed = pages.into_iter().flatten().map(|it| it["agent_id"].clone());
    let mut expected = Vec::from_iter((1..=500).map(|n| format!("a{n}")));
    expected.sort();
    assert_eq!(Value::from_iter(listed), json!(expected));
}
