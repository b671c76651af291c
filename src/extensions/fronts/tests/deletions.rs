//! The answers of all routes and pages after ballots or a space were deleted.

use aegis_crypto::Digest;
use aegis_ledger::{Command, Entry, Principal};
use serde_json::{Value, json};

use crate::pages::{cookie, page};
use crate::support::board::BoardClient;
use crate::support::events::SseReader;
use crate::support::world::*;

/// Returns a space whose members have approved `prop_1`.
async fn board() -> BoardClient {
    let board = BoardClient::within(ApiWorld::new().await).await;
    let proposal = board.propose().await;
    for member in 0..3 {
        board.vote(member, &proposal).await.ok(201);
    }
    board
}

fn wait_days(world: &ApiWorld, days: u32) {
    for _ in 0..days {
        world.node.advance(86_400_000);
        for _ in 0..20 {
            world.node.apply(Entry { principal: Principal::System, request: None, command: Command::Tick });
        }
    }
}

/// Reads every route as the administrator. Returns the paths with their statuses and answers.
async fn read_all(board: &BoardClient) -> Vec<(String, u16, String)> {
    let (world, mut answers) = (&board.world, Vec::new());
    let document = world.read("//openapi.json").await;
    let routes = document["paths"].as_object().unwrap().iter();
    let reads = routes.filter(|(_, methods)| methods.get("get").is_some());
    for route in reads.filter_map(|(path, _)| path.strip_prefix(crate::support::client::BASE)) {
        let subject = match route.split('/').nth(1).unwrap() {
            "events" | "cluster" => continue,
            "proposals" | "approvals" => "prop_1",
            "votes" => "vote_1_1",
            "erasures" => "erasure_1",
            "agents" | "invitations" => &board.members[0].0,
            _ => "board",
        };
        let query = if route == "/search" { "?q=xylophone" } else { "" };
        let path = format!("{}{query}", route.replace("{id}", subject));
        let reply = world.get(&path).token(ADMIN).send().await;
        let text = String::from_utf8_lossy(&reply.body).into_owned();
        assert_ne!(reply.status, 500, "{path}: {text}");
        answers.push((route.to_owned(), reply.status.as_u16(), text));
    }
    answers
}

#[tokio::test]
async fn routes_for_deleted_ballots_name_the_export() {
    let board = board().await;
    let (world, digest) = (&board.world, Digest::of("the manifest").to_string());
    world.admin("/spaces/board/ballot-retention", &json!({"days": 7})).await.done();
    world.admin("/spaces/board/exports", &json!({"digest": digest, "last_closing": 1})).await.done();
    wait_days(world, 20);

    let answers = read_all(&board).await;
    let gone = answers.iter().filter(|(_, status, _)| *status == 410);
    assert!(gone.clone().all(|(_, _, text)| text.contains(&digest)));
    let expected = [
        "/approvals/{id}",
        "/proposals/{id}/bodies",
        "/proposals/{id}/current-votes",
        "/proposals/{id}/electorate",
        "/proposals/{id}/non-voters",
        "/proposals/{id}/votes",
        "/votes/{id}",
        "/votes/{id}/proof",
    ];
    assert_eq!(Vec::from_iter(gone.map(|(route, ..)| route.as_str())), expected);

    let read = async |path: &str| world.get(path).token(&board.members[0].1).send().await;
    assert_eq!(read("/proposals/prop_1").await.ok(200)["ballots_deleted"]["export"], digest);
    assert_eq!(read("/proposals/prop_1/results").await.ok(200)["results"]["total_votes"], 3);
    assert_eq!(read("/retention-rules").await.ok(200)["ballots"][0]["decisions_without_ballots"], 1);
    // Released mirrors would erase the proposal that an order names.
    assert_eq!(read("/erasures/erasure_1").await.ok(200)["proposal_id"], Value::Null);
    let own_votes = format!("/agents/{}/votes", board.members[0].0);
    for path in ["/analysis/participation", "/proposals/prop_1/advice", &own_votes] {
        assert_eq!(read(path).await.header("aegis-decisions-without-ballots"), "1", "{path}");
    }
    let cookie = cookie(world, 11, &board.members[0].0).await;
    let (status, text) = page(world, "/prop_1", &cookie).await;
    assert!(status == 200 && text.contains("The ballots were deleted") && text.contains(&digest), "{text}");
    let (_, text) = page(world, "/export", &cookie).await;
    assert!(text.contains("whose ballots were deleted: 1."), "{text}");
    for path in ["/", "/decisions", "/minutes", "/outcomes", "/export.zip"] {
        let reply = world.get(&format!("/{path}")).header("cookie", &cookie).send().await;
        assert_eq!(reply.status, 200, "{path}: {reply:?}");
    }
}

#[tokio::test]
async fn no_route_has_a_word_of_a_deleted_space() {
    let board = board().await;
    let world = &board.world;
    let order = world.admin("/spaces/board/deletion", &json!({})).await.ok(200);
    let cookie = cookie(world, 11, &board.members[0].0).await;
    assert!(page(world, "/", &cookie).await.1.contains("Your group will be deleted"));
    let space = world.get("/spaces/board").token(ADMIN).send().await.ok(200);
    assert_eq!(space["deletion"]["erasure_id"], order["erasure_id"]);
    wait_days(world, 8);

    for (route, status, text) in read_all(&board).await {
        let has_word = text.to_lowercase().contains("xylophone") && route != "/search";
        assert!(!has_word && (status != 200 || !text.contains("prop_1")), "{route}: {text}");
    }
    let order = world.get("/erasures/erasure_1").token(ADMIN).send().await.ok(200);
    assert_eq!((&order["status"], &order["texts"]), (&json!("done"), &json!(3)));
    assert_eq!(world.get("/status").token(&board.members[0].1).send().await.status, 401);
    for (token, is_withheld) in [(Some(ADMIN), false), (None, true)] {
        let request = token.into_iter().fold(world.get("/audit"), |request, token| request.token(token));
        assert_eq!(request.send().await.ok(200).to_string().contains("withheld"), is_withheld);
    }

    world.register(2);
    let later = world.propose().await;
    let header = format!("authorization: Bearer {ADMIN}\r\n");
    let first = SseReader::new(world, "?from=0.0", &header).await.events(1).await;
    assert_eq!(first[0]["proposal"]["proposal_id"], later);
}
