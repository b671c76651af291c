//! The minutes, the search and the files that a group keeps are complete, and agree with the pages.

use std::collections::BTreeMap;
use std::io::{Cursor, read_to_string};

use aegis_ledger::{Registration, acts};
use serde_json::json;

use crate::pages::{cookie, page, words};
use crate::support::board::BoardClient;
use crate::support::world::*;

/// Returns the files of an export by their paths in its folder.
pub fn unzipped(file: Vec<u8>) -> BTreeMap<String, String> {
    let mut archive = zip::ZipArchive::new(Cursor::new(file)).unwrap();
    let files = (0..archive.len()).map(|at| {
        let path = archive.name_for_index(at).unwrap().unwrap().into_owned();
        (path.replacen("export/", "", 1), read_to_string(archive.by_index(at).unwrap()).unwrap())
    });
    files.collect()
}

async fn vote(world: &ApiWorld, proposal: &str, answers: &[&str]) {
    for (voter, answer) in (1..).zip(answers) {
        world.cast(voter, proposal, answer).await;
    }
}

async fn appealed() -> (ApiWorld, String) {
    let world = ApiWorld::with_agents(3).await;
    let proposal = world.propose().await;
    vote(&world, &proposal, &["for"; 3]).await;
    let grounds = "The tenants were not heard";
    let act = acts::Appeal { proposal: proposal.parse().unwrap(), grounds: grounds.to_owned() };
    let appeal = world.signed(2, act, json!({"grounds": grounds}));
    world.post(&format!("/proposals/{proposal}/appeals")).json(&appeal).send().await.ok(200);
    (world, proposal)
}

#[tokio::test]
async fn the_minutes_mention_an_appeal_and_the_second_vote() {
    let (world, proposal) = appealed().await;
    let minutes = async || words(&world, "/minutes?from=2020-01-01&to=2099-01-01", "").await;
    let shown = minutes().await;
    assert!(shown.contains("Agent 2 has appealed") && !shown.contains("second"), "{shown}");
    let revote = json!({"revote": true, "reason": "True"});
    world.admin(&format!("/appeals/{proposal}/decision"), &revote).await.ok(200);
    let shown = minutes().await;
    assert!(!shown.contains("that of the second vote"), "{shown}");
    vote(&world, &proposal, &["against"; 3]).await;
    let shown = minutes().await;
    for expected in ["Rejected", "Agent 2 has appealed", "The result above is that of the second vote."] {
        assert!(shown.contains(expected), "{expected}: {shown}");
    }
}

#[tokio::test]
async fn the_grounds_of_an_appeal_are_found() {
    let (world, proposal) = appealed().await;
    let (_, html) = page(&world, "/search?q=tenant", "").await;
    assert!(html.contains("s were not heard") && html.contains(&format!("/{proposal}/appeal")), "{html}");
}

#[tokio::test]
async fn an_id_is_found_only_by_those_who_may_read_its_proposal() {
    let board = BoardClient::new().await;
    let (world, proposal) = (&board.world, board.propose().await);
    let member = cookie(world, 11, &board.members[0].0).await;
    for (id, cookie, is_found) in [(&*proposal, &*member, true), (&proposal, "", false), ("prop_99", &member, false)] {
        let (status, html) = page(world, &format!("/search?q={id}"), cookie).await;
        assert_eq!((status, html.contains(&format!("href=\"/{id}\""))), (200, is_found), "{html}");
        assert_eq!(html.contains("Nothing was found"), !is_found);
    }
}

#[tokio::test]
async fn an_empty_search_is_answered_in_plain_words() {
    let world = ApiWorld::with_agents(1).await;
    for path in ["/search", "/search?q=%3F"] {
        let shown = words(&world, path, "").await;
        assert!(shown.contains("There is no word to search for.") && !shown.contains('`'), "{shown}");
    }
}

#[tokio::test]
async fn the_file_of_a_count_leaves_abstentions_out_of_the_shares_as_the_page_does() {
    let world = ApiWorld::with_agents(5).await;
    let proposal = world.propose().await;
    vote(&world, &proposal, &["abstain", "against", "for", "for", "for"]).await;
    assert!(words(&world, &format!("/{proposal}"), "").await.contains("75.0"));
    let (_, file) = page(&world, &format!("/{proposal}/count.csv"), "").await;
    assert_eq!(file, "\u{feff}Answer,Votes,Share\nFor,3,75.0 %\nAgainst,1,25.0 %\nAbstain,1,\n");
}

#[tokio::test]
async fn an_export_has_the_comments_on_drafts_and_tables_in_which_texts_stay_texts() {
    let world = ApiWorld::with_agents(2).await;
    world.register_all(vec![Registration { name: "=1+1".to_owned(), ..world.attested(3) }]);
    let proposal = world.propose_with(json!({"title": "@Roof", "open": true})).await;
    vote(&world, &proposal, &["abstain", "for", "for"]).await;
    world.propose().await;
    let token = world.token("a1").await;
    let draft = world.post("/drafts").token(&token).json(&json!({"title": "Door"})).send().await.ok(201);
    let draft = format!("drafts/{}", draft["id"].as_str().unwrap());
    let comment = world.post(&format!("/{draft}/comments")).token(&token).json(&json!({"text": "Paint it green"}));
    assert!(comment.send().await.status.is_success());

    let file = world.get("//export.zip").header("cookie", &cookie(&world, 2, "a2").await).send().await;
    let files = unzipped(file.body.into());
    assert!(files[&format!("{draft}.json")].contains("Paint it green"));
    assert!(files["members.csv"].contains("\na3,'=1+1,"), "{}", files["members.csv"]);
    let [_, row] = Vec::from_iter(files["decisions.csv"].lines())[..] else { panic!("{}", files["decisions.csv"]) };
    assert!(row.starts_with("prop_1,'@Roof,approved,,") && row.ends_with(",1,3,3,2,0,1"), "{row}");
    assert_eq!(files["SHA256SUMS"].lines().count(), files.len() - 1);
}
