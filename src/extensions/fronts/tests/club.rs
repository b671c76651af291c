//! The pages tell the members of a club what will really happen.

use std::io::{Cursor, Read as _};

use aegis_crypto::Certificate;
use aegis_ledger::{Registration, Statement, Step};
use jiff::{SignedDuration, Timestamp};
use serde_json::json;

use crate::pages::{cookie, sign_in, words, words_in};
use crate::support::world::*;

#[track_caller]
fn assert_says(shown: &str, expected: &str) {
    assert!(shown.contains(expected), "{expected}: {shown}");
}

async fn words_for(world: &ApiWorld, agent: u32, path: &str) -> String {
    words(world, path, &cookie(world, agent, &format!("a{agent}")).await).await
}

async fn grant(world: &ApiWorld, agent: &str, role: &str) {
    let path = format!("/agents/{agent}/role");
    world.admin(&path, &json!({"role": role})).await.done();
}

/// Sends the form for a new proposal.
async fn checked(world: &ApiWorld, form: &str) -> String {
    let request = world.post("//propose").header("cookie", &cookie(world, 1, "a1").await);
    let request = request.header("content-type", "application/x-www-form-urlencoded");
    let answer = request.raw(format!("title=Tea&{form}")).send().await;
    words_in(std::str::from_utf8(&answer.body).unwrap())
}

#[tokio::test]
async fn a_weight_that_does_not_count_is_marked() {
    let world = ApiWorld::with_agents(1).await;
    world.register_all(vec![Registration { weight: 3, attestation: None, proof: None, ..world.attested(2) }]);
    for path in ["/members", "/members/a2"] {
        assert_says(&words_for(&world, 1, path).await, "Votes here do not use weights");
    }
    let mut policy = world.read("/policies/significant").await;
    policy.as_object_mut().unwrap().retain(|name, _| !["categories", "since", "proposal_id"].contains(&name.as_str()));
    (policy["version"], policy["power"]) = (json!(2), json!("weight"));
    world.admin("/policies", &json!({"policy": policy})).await.done();
    assert_says(&words_for(&world, 1, "/members").await, "Only significant votes use weights");
}

#[tokio::test]
async fn a_delegate_sees_for_whom_his_ballot_counts() {
    let world = ApiWorld::with_agents(6).await;
    for (from, to) in [(2, 1), (3, 1), (4, 3), (5, 1)] {
        world.delegate(from, to).await;
    }
    let proposal = world.propose().await;
    let ballot = format!("/{proposal}");
    world.delegate(6, 1).await;
    let shown = words_for(&world, 1, &ballot).await;
    assert_says(&shown, "You also vote for Agent 2 , Agent 3 , Agent 4 and Agent 5 ,");
    assert_says(&words_for(&world, 3, &ballot).await, "You also vote for Agent 4 ,");
    assert!(!words_for(&world, 2, &ballot).await.contains("You also"));

    world.cast(3, &proposal, "for").await;
    world.delete("/agents/a5").token(ADMIN).send().await.done();
    assert_says(&words_for(&world, 1, &ballot).await, "You also vote for Agent 2 , unless");
    let standing = "Agent 2 on everything, Agent 3 on everything, Agent 6 on everything";
    assert_says(&words_for(&world, 1, "/members").await, standing);
    assert_says(&words_for(&world, 4, "/members/a1").await, standing);
}

#[tokio::test]
async fn an_open_vote_says_for_whom_it_waits() {
    let world = ApiWorld::with_agents(6).await;
    world.delegate(6, 1).await;
    let proposal = world.propose().await;
    let ballot = format!("/{proposal}");
    assert_says(&words_for(&world, 1, &ballot).await, "2 more are needed for a valid result");
    for voter in 1..=5 {
        assert!(!words_for(&world, 6, &ballot).await.contains("waits for you"));
        world.cast(voter, &proposal, "for").await;
    }
    assert_says(&words_for(&world, 2, &ballot).await, "may still vote themselves: Agent 6");
    assert_says(&words_for(&world, 6, &ballot).await, "Voting waits for you");

    world.register_all(vec![world.attested(7)]);
    let shown = words_for(&world, 7, "/").await;
    assert_says(&shown, "Open votes");
    assert!(!words_for(&world, 6, "/").await.contains("Open votes"));
}

#[tokio::test]
async fn the_last_owner_is_asked_to_name_another() {
    let world = ApiWorld::with_agents(3).await;
    for (other, is_last) in [("a1", true), ("a2", false)] {
        grant(&world, other, "owner").await;
        for path in ["/members/a1/role?role=member", "/members/a1/remove"] {
            let shown = words_for(&world, 1, path).await;
            assert_eq!(shown.contains("You are the only owner"), is_last, "{shown}");
            assert_eq!(shown.contains("Cancel"), !is_last, "{shown}");
        }
    }
    assert!(!words_for(&world, 3, "/members/a2/remove").await.contains("Remove"));
}

#[tokio::test]
async fn only_the_holder_of_a_key_learns_that_its_member_was_removed() {
    let world = ApiWorld::with_agents(2).await;
    world.delete("/agents/a2").token(ADMIN).send().await.done();
    for (key, expected) in [(2, "a former member"), (1, "no member")] {
        let answer = sign_in(&world, key, "a2", json!({})).await;
        assert_eq!(answer.status, 401);
        assert_says(answer.json()["detail"].as_str().unwrap(), expected);
    }
}

#[tokio::test]
async fn a_quorum_can_be_a_number_of_people() {
    let world = ApiWorld::with_agents(7).await;
    grant(&world, "a7", "reader").await;
    for (agent, group) in [("a1", "board"), ("a2", "board"), ("a2", "garden"), ("a3", "garden")] {
        let path = format!("/agents/{agent}/groups");
        world.admin(&path, &json!({"group": group})).await.done();
    }
    for (form, expected) in [
        ("quorum=4", "4/6 (at present 4 of 6)"),
        ("quorum=4+members", "(at present 4 of 6)"),
        ("quorum=50%25", "50 % (at present 3 of 6)"),
        ("quorum=2&group=board&group=garden&people=yes", "(at present 2 of 3)"),
        ("quorum=2&who=a1&who=a2&who=a7", "(at present 2 of 2)"),
        ("quorum=50", "At present, 6 can vote"),
        ("quorum=1", "Enter at least 2 people or 34 %"),
    ] {
        assert_says(&checked(&world, form).await, expected);
    }
}

#[tokio::test]
async fn the_check_refuses_what_the_policy_would_refuse() {
    let world = ApiWorld::with_agents(3).await;
    let after =
        |minutes| (Timestamp::now() + SignedDuration::from_mins(minutes)).strftime("%Y-%m-%dT%H:%M").to_string();
    let significant = |end| format!("category=significant&period=until&closes={}", after(end));
    for (form, expected) in [
        (significant(25), "A significant vote lasts at least 1 hour."),
        (significant(65), "Check your proposal"),
        (format!("{}&start=later&opens={}", significant(65), after(30)), "lasts at least 1 hour"),
        (significant(10_000_000), "lasts at most 1098 days"),
        ("rounds=2".to_owned(), "A vote has only one round"),
        ("majority=confidence_weighted&rounds=2".to_owned(), "Check your proposal"),
        ("majority=confidence_weighted&category=significant".to_owned(), "Check your proposal"),
    ] {
        assert_says(&checked(&world, &form).await, expected);
    }
}

#[tokio::test]
async fn the_minutes_can_be_checked() {
    let world = ApiWorld::with_committee(4, 2).await;
    let proposal = world.propose().await;
    world.approve(&proposal, 2).await;
    let period = "?from=2020-01-01&to=2099-01-01";
    let file = async || world.get(&format!("//minutes/bundles.zip{period}")).send().await;
    let shown = words_for(&world, 1, &format!("/minutes{period}")).await;
    assert!(!shown.contains("have signed") && !shown.contains("Save the files"), "{shown}");
    assert_eq!(file().await.status, 404);

    let envelope = world.certify(1);
    let statement = Statement::parse(Certificate::parse(envelope.as_bytes()).unwrap().statement()).unwrap();
    let shown = words_for(&world, 1, &format!("/minutes{period}")).await;
    assert_says(&shown, "Voted: Agent 1 , Agent 2 .");
    assert_says(&shown, &format!("entry {}, with the hash {}", statement.audit_entry, statement.audit_hash));
    let mut archive = zip::ZipArchive::new(Cursor::new(file().await.body)).unwrap();
    let mut bundle = Vec::new();
    archive.by_name("prop_1.bundle").unwrap().read_to_end(&mut bundle).unwrap();
    assert_eq!(bundle, world.get("/proposals/prop_1/bundle").send().await.body);
}

#[tokio::test]
async fn the_minutes_keep_the_answers_of_a_cancelled_hidden_vote_hidden() {
    let world = ApiWorld::with_committee(4, 2).await;
    let settings = json!({"open": true, "metadata": {"aegis": {"results": "at_end"}}});
    let proposal = world.propose_with(settings).await;
    world.cast(1, &proposal, "for").await;
    world.take(&proposal, Step::Cancel).await.ok(200);
    world.certify(1);
    world.approve(&world.propose().await, 2).await;
    world.certify(2);
    let period = "?from=2020-01-01&to=2099-01-01";
    let shown = words_for(&world, 2, &format!("/minutes{period}")).await;
    assert!(shown.contains("prop_2") && !shown.contains("prop_1"), "{shown}");
    let file = world.get(&format!("//minutes/bundles.zip{period}")).send().await;
    let archive = zip::ZipArchive::new(Cursor::new(file.body)).unwrap();
    assert!(archive.index_for_name("prop_1.bundle").is_none());
    assert!(archive.index_for_name("prop_2.bundle").is_some());
}
