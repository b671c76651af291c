//! Spaces over HTTP: members can work in them, and others cannot even notice a private space.

use serde_json::{Value, json};

use crate::support::board::BoardClient;
use crate::support::events::SseReader;
use crate::support::world::*;

/// Words that only occur in the data of the space `board`.
const SECRETS: [&str; 3] = ["xylophone", "board", "Xylophone"];

#[tokio::test]
async fn existing_space_names_have_their_own_error_code() {
    let world = BoardClient::new().await.world;
    for name in ["board", "default"] {
        let again = json!({"space": name, "public": true});
        let answer = world.admin("/spaces", &again).await;
        let answer = answer.problem(422, "space_exists");
        assert!(answer.contains(name), "{answer}");
    }
}

#[tokio::test]
async fn members_vote_on_proposals_of_their_space() {
    let board = BoardClient::new().await;
    let proposal = board.propose().await;
    let document = board.read(&format!("/proposals/{proposal}/document")).await;
    assert_eq!(document["space"], json!(board.id));
    for member in 0..3 {
        board.vote(member, &proposal).await.ok(201);
    }
    let decided = board.read(&format!("/proposals/{proposal}")).await;
    assert_eq!(decided["status"], "approved");
    let agents = board.read("/agents?space=board").await;
    assert_eq!(agents["agents"].as_array().unwrap().len(), 3);
    let all = board.read("/agents").await;
    assert_eq!(all["agents"].as_array().unwrap().len(), 5);
    let others = board.read("/agents?space=default").await;
    assert_eq!(others["agents"].as_array().unwrap().len(), 2);
}

#[tokio::test]
async fn managers_register_members_and_owners_remove_them() {
    let board = BoardClient::new().await;
    let world = &board.world;
    let (member, token) = &board.members[0];
    let agent = |n: u32| json!({"space": "board", "name": "X", "type": "human", "public_key": jwk(n)});
    let register = async |n| {
        let request = world.post("/agents").token(token).json(&agent(n));
        request.send().await
    };
    register(20).await.problem(403, "forbidden");
    let role = |role: &str| json!({"role": role});
    let path = format!("/agents/{member}/role");
    world.admin(&path, &role("manager")).await.done();
    let new = register(20).await.ok(201)["agent_id"].clone();
    let issue = async |agent: &Value| {
        let request = world.post("/tokens").token(token);
        request.json(&json!({"agent_id": agent})).send().await
    };
    issue(&new).await.problem(403, "forbidden");
    let remove = async |agent: &str| {
        let request = world.delete(&format!("/agents/{agent}")).token(token);
        request.send().await
    };
    let new = new.as_str().unwrap();
    remove(new).await.problem(403, "forbidden");
    world.admin(&path, &role("owner")).await.done();
    issue(&json!(new)).await.ok(201);
    issue(&json!("a1")).await.problem(403, "forbidden");
    remove(new).await.done();
    remove("a1").await.problem(404, "unknown_agent");
    let wrong = world.admin(&path, &role("king")).await;
    assert!(wrong.status.is_client_error(), "{wrong:?}");
}

/// All reading routes answer in the same way for things in the private space and for things that do not exist.
#[tokio::test]
async fn private_spaces_are_invisible_to_others() {
    let board = BoardClient::new().await;
    let world = &board.world;
    let proposal = board.propose().await;
    board.vote(0, &proposal).await.ok(201);
    let vote = format!("vote_{}_1", proposal.trim_start_matches("prop_"));
    let other = world.propose().await;
    world.cast(1, &other, "for").await;
    let reader = json!({"role": "reader"});
    let reader = world.admin("/tokens", &reader).await.ok(201)["token"].clone();
    let strangers = [None, Some(world.token("a1").await), reader.as_str().map(str::to_owned)];
    let document = world.read("//openapi.json").await;
    let reads = document["paths"].as_object().unwrap().iter();
    // Leave out streams of events, which do not end. They are checked below.
    let reads = reads.filter(|(path, methods)| {
        path.starts_with("/api/") && !path.ends_with("/events") && methods.get("get").is_some()
    });
    let mut asked = 0;
    for (path, _) in reads {
        let path = path.trim_start_matches("/api/v1/consensus");
        let there_and_nowhere = match path.split('/').nth(1).unwrap() {
            "proposals" => [proposal.clone(), "prop_99".to_owned()],
            "votes" => [vote.clone(), "vote_99_1".to_owned()],
            "agents" => [board.members[0].0.clone(), "a99".to_owned()],
            "spaces" => ["board".to_owned(), "nowhere".to_owned()],
            _ => ["x".to_owned(), "x".to_owned()],
        };
        for token in &strangers {
            let mut answers = Vec::new();
            for subject in &there_and_nowhere {
                let path = path.replace("{id}", subject).replace("{name}", subject);
                let mut request = world.get(&path);
                if let Some(token) = token {
                    request = request.token(token);
                }
                let answer = request.send().await;
                let text = String::from_utf8_lossy(&answer.body).replace(subject, "SUBJECT");
                for secret in SECRETS.into_iter().chain([&*board.id]) {
                    assert!(!text.contains(secret), "{path}: {text}");
                }
                asked += 1;
                answers.push((answer.status, text));
            }
            if path.contains("{id}") {
                assert_eq!(answers[0], answers[1], "{path}");
            }
        }
    }
    assert!(asked > 200, "{asked}");
    for token in &strangers {
        let token = token.as_ref();
        let header = token.map(|token| format!("authorization: Bearer {token}\r\n"));
        let mut reader = SseReader::new(world, "?from=0.0", &header.unwrap_or_default()).await;
        for event in reader.events(2).await {
            let about = [&event["proposal_id"], &event["proposal"]["proposal_id"]];
            assert!(about.contains(&&json!(other)), "{event}");
        }
    }
    let narrowed = async |space: &str| {
        let request = world.get(&format!("/proposals?space={space}"));
        request.send().await.problem(404, "unknown_space")
    };
    let (there, nowhere) = (narrowed("board").await, narrowed("nowhere").await);
    assert_eq!(there, nowhere.replace("nowhere", "board"));
}

#[tokio::test]
async fn everybody_can_read_a_public_space() {
    let board = BoardClient::new().await;
    let create = json!({"space": "club", "public": true});
    board.world.admin("/spaces", &create).await.done();
    let spaces = board.world.read("/spaces").await;
    let names: Vec<_> = spaces["spaces"].as_array().unwrap().iter().map(|space| &space["space"]).collect();
    assert_eq!(names, ["club"]);
}

/// An operator can see all spaces and their sizes, but not read their content.
#[tokio::test]
async fn operators_see_spaces_but_not_their_content() {
    let board = BoardClient::new().await;
    let world = &board.world;
    let proposal = board.propose().await;
    let agent = world.token("a1").await;
    let create = json!({"space": "club", "public": false});
    let ask = async |path: &str, body: &Value| {
        let ask = world.post(path).token(&agent).json(body);
        ask.send().await
    };
    ask("/spaces", &create).await.problem(403, "forbidden");
    let appoint = world.admin("/agents/a1/operator", &json!({})).await;
    appoint.done();
    ask("/spaces", &create).await.done();
    let limit = json!({"members": 9});
    ask("/spaces/board/quota", &limit).await.done();
    let role = json!({"role": "operator"});
    let bearer = world.admin("/tokens", &role).await.ok(201)["token"].clone();
    for token in [&agent, bearer.as_str().unwrap()] {
        let read = async |path: &str| world.get(path).token(token).send().await;
        let spaces = read("/spaces").await.ok(200);
        assert_eq!(spaces["spaces"].as_array().unwrap().len(), 2);
        let space = read("/spaces/board").await.ok(200);
        assert_eq!(space["quota"]["members"], 9);
        assert_eq!(space["open_proposals"], 1);
        assert_eq!(space["ballots_today"], 0);
        let hidden = read(&format!("/proposals/{proposal}")).await;
        hidden.problem(404, "unknown_proposal");
        let agents = read("/agents").await.ok(200);
        assert_eq!(agents["agents"].as_array().unwrap().len(), 2);
    }
    let dismiss = world.delete("/agents/a1/operator").token(ADMIN);
    dismiss.send().await.done();
    ask("/spaces/board/quota", &limit).await.problem(403, "forbidden");
}
