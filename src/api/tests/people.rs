//! Members by name: the list follows every change, and shows nothing of a private space to others.

use serde_json::{Value, json};

use crate::support::board::BoardClient;
use crate::support::world::*;

async fn read(board: &BoardClient, path: &str) -> Value {
    let request = board.world.get(path).token(&board.members[0].1);
    request.send().await.ok(200)
}

fn names(list: &Value) -> Vec<&str> {
    let people = list["people"].as_array().unwrap().iter();
    people.map(|one| one["name"].as_str().unwrap()).collect()
}

async fn change(board: &BoardClient, member: usize, what: &str, body: Value) {
    let path = format!("/agents/{}/{what}", board.members[member].0);
    board.world.admin(&path, &body).await.done();
}

#[tokio::test]
async fn the_list_of_members_follows_every_change() {
    let board = BoardClient::new().await;
    let first = read(&board, "/people?limit=2").await;
    assert_eq!(names(&first), ["Xylophone 11", "Xylophone 12"]);
    assert_eq!(first["total"], 3);
    let cursor = first["next_cursor"].as_str().unwrap();
    let last = read(&board, &format!("/people?cursor={cursor}")).await;
    assert_eq!(names(&last), ["Xylophone 13"]);
    assert!(last["next_cursor"].is_null());

    change(&board, 2, "name", json!({"name": "Åsa Berg"})).await;
    assert_eq!(names(&read(&board, "/people").await)[0], "Åsa Berg");
    assert_eq!(names(&read(&board, "/people?q=asa").await), ["Åsa Berg"]);

    change(&board, 1, "groups", json!({"group": "garden"})).await;
    let groups = read(&board, "/groups").await;
    assert_eq!(groups["groups"], json!([{"name": "garden", "members": 1}]));
    let garden = read(&board, "/people?group=garden").await;
    assert_eq!(names(&garden), ["Xylophone 12"]);

    let agent = json!({"space": "board", "name": "Bo", "type": "human", "public_key": jwk(20)});
    board.world.admin("/agents", &agent).await.ok(201);
    assert_eq!(names(&read(&board, "/people").await)[1], "Bo");

    let removal = board.world.delete(&format!("/agents/{}", board.members[1].0));
    assert_eq!(removal.token(ADMIN).send().await.status, 204);
    let all = read(&board, "/people").await;
    assert_eq!(names(&all), ["Åsa Berg", "Bo", "Xylophone 11"]);
    assert_eq!(read(&board, "/groups").await["groups"], json!([]));
}

#[tokio::test]
async fn namesakes_are_told_apart_even_if_only_one_is_read() {
    let board = BoardClient::new().await;
    let path = format!("/people/names?ids=nobody,{}", board.members[0].0);
    assert!(read(&board, &path).await["people"][0]["distinction"].is_null());
    change(&board, 1, "name", json!({"name": "xylophone  11"})).await;
    let found = read(&board, &path).await;
    assert_eq!(names(&found), ["Xylophone 11"]);
    let distinction = found["people"][0]["distinction"].as_str().unwrap();
    assert!(board.members[0].0.contains(&format!(".{distinction}")));
}

#[tokio::test]
async fn a_read_of_an_older_state_hides_no_change_from_later_reads() {
    let board = BoardClient::new().await;
    board.world.node.fall_behind();
    change(&board, 2, "name", json!({"name": "Åsa Berg"})).await;
    let older = read(&board, "/people?consistency=stale").await;
    assert_eq!(names(&older)[2], "Xylophone 13");
    assert_eq!(names(&read(&board, "/people").await)[0], "Åsa Berg");
    read(&board, "/people?consistency=stale").await;
    assert_eq!(names(&read(&board, "/people?q=asa").await), ["Åsa Berg"]);
}

#[tokio::test]
async fn strangers_learn_no_name_of_a_private_space() {
    let board = BoardClient::new().await;
    read(&board, "/people").await;
    let world = &board.world;
    let path = format!("/people/names?ids={}", board.members[0].0);
    assert_eq!(world.get(&path).send().await.ok(200)["people"], json!([]));
    assert_eq!(world.get("/people").send().await.ok(200)["total"], 2);
    for path in ["/people?space=board", "/groups?space=board"] {
        world.get(path).send().await.problem(404, "unknown_space");
    }
}
