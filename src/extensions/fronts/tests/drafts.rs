//! Drafts, threads and shared state over HTTP: who may do what, submissions, and limits.

use std::sync::atomic::Ordering;
use std::time::Duration;

use aegis_api::ReadError;
use aegis_crypto::{Typ, jws};
use http::Method;
use serde_json::{Value, json};

use crate::pages::cookie;
use crate::support::board::BoardClient;
use crate::support::client::{BASE, ServerReply, TestRequest};
use crate::support::world::*;

const ORIGIN: &str = "https://board.example";

/// Somebody with a value for the header `Authorization`.
struct DraftUser<'w> {
    world: &'w ApiWorld,
    authorization: String,
}

impl<'w> DraftUser<'w> {
    fn with_token(world: &'w ApiWorld, token: &str) -> Self {
        let authorization = format!("Bearer {token}");
        Self { world, authorization }
    }

    fn with_pass(world: &'w ApiWorld, typ: Typ, key: u32, agent: &str) -> Self {
        let now = jiff::Timestamp::now().as_second();
        let claims = json!({"aud": world.cluster_id(), "sub": agent, "iat": now, "exp": now + 3_600, "origin": ORIGIN});
        let pass = jws::sign(typ, &secret(key), &claims).unwrap();
        Self { world, authorization: format!("DraftPass {pass}") }
    }

    fn request(&self, method: &str, path: &str, body: &Value) -> TestRequest {
        let mut request = TestRequest::new(self.world.address, method.parse().unwrap(), path);
        if !self.authorization.is_empty() {
            request = request.header("authorization", &self.authorization);
        }
        match body {
            Value::Null => request,
            body => request.json(body),
        }
    }

    /// Sends a request, and again if it exceeds the limit of writes in a second.
    async fn send(&self, method: &str, path: &str, body: &Value) -> ServerReply {
        loop {
            let reply = self.request(method, path, body).send().await;
            if reply.status != 429 {
                return reply;
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    async fn get(&self, path: &str) -> Value {
        self.send("GET", path, &Value::Null).await.ok(200)
    }

    async fn post(&self, path: &str, body: Value) -> ServerReply {
        self.send("POST", path, &body).await
    }

    /// Creates a draft, and returns its path.
    async fn create(&self, body: Value) -> String {
        let created = self.post("/drafts", body).await.ok(201);
        format!("/drafts/{}", text(&created["id"]))
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("{value}"))
}

async fn users<const N: usize>(world: &ApiWorld) -> [DraftUser<'_>; N] {
    let mut tokens = Vec::new();
    for n in 1..=N {
        tokens.push(world.token(&format!("a{n}")).await);
    }
    std::array::from_fn(|index| DraftUser::with_token(world, &tokens[index]))
}

async fn take_step(world: &ApiWorld, proposal: &str, step: &str) {
    let request = world.post(&format!("/proposals/{proposal}/{step}"));
    request.token(ADMIN).send().await.ok(200);
}

fn lose_majority(world: &ApiWorld) {
    world.node.faults.lock().unwrap().read = Some(|| ReadError::NoLeader { retry_after: Duration::from_secs(1) });
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_route_is_tried_with_every_role() {
    let board = BoardClient::new().await;
    let (world, ids) = (&board.world, &board.members);
    let mut others = Vec::new();
    for (n, role) in [(14, "manager"), (15, "reader")] {
        let agent = json!({"space": "board", "name": role, "type": "human", "public_key": jwk(n)});
        let agent = world.admin("/agents", &agent).await.ok(201);
        let agent = text(&agent["agent_id"]);
        let path = format!("/agents/{agent}/role");
        world.admin(&path, &json!({"role": role})).await.done();
        others.push(world.token(agent).await);
    }
    let operator = world.admin("/tokens", &json!({"role": "operator"})).await;
    let token = |token: &str| DraftUser::with_token(world, token);
    let callers = [
        token(&ids[0].1),
        DraftUser::with_pass(world, Typ::DRAFT_PASS, 12, &ids[1].0),
        token(&ids[2].1),
        token(&others[0]),
        token(&others[1]),
        token(ADMIN),
        token(&world.token("a1").await),
        token(text(&operator.ok(201)["token"])),
        DraftUser::with_pass(world, Typ::READ_PASS, 11, &ids[0].0),
        DraftUser { world, authorization: String::new() },
    ];
    let (owner, proposal) = (&callers[0], board.propose().await);
    let edit = json!({"field": "text", "old": "oak", "new": "elm"});
    let proposed = json!({"version": "0", "proposal": document(json!({}))});
    let (null, note) = (Value::Null, json!({"comment": "NOTE"}));
    let (said, chosen) = (json!({"text": "Why?"}), json!({"suggestion": "NOTE"}));
    // The columns: owner, editor, member, manager, reader, administrator, and a member of another space.
    #[rustfmt::skip]
    let table = [
        ("POST /drafts", &json!({}),                                [201, 201, 201, 201, 403, 403, 201]),
        ("GET /drafts?space=board", &null,                          [200, 200, 200, 200, 200, 200, 404]),
        ("GET DRAFT", &null,                                        [200, 200, 200, 200, 200, 200, 404]),
        ("GET DRAFT/kept", &null,                                   [200, 200, 200, 200, 200, 200, 404]),
        ("DELETE DRAFT", &null,                                     [204, 403, 403, 204, 403, 204, 404]),
        ("POST DRAFT/edits", &edit,                                 [200, 200, 403, 403, 403, 403, 404]),
        ("POST DRAFT/settings", &json!({"period_s": 60}),           [200, 200, 403, 403, 403, 403, 404]),
        ("POST DRAFT/editors", &json!({}),                          [200, 403, 403, 403, 403, 403, 404]),
        ("POST DRAFT/support", &json!({"supports": true}),          [200, 200, 200, 200, 403, 403, 404]),
        ("POST DRAFT/comments", &said,                              [200, 200, 200, 200, 403, 403, 404]),
        ("POST DRAFT/comments/delete", &note,                       [200, 403, 200, 200, 403, 200, 404]),
        ("POST DRAFT/suggestions", &edit,                           [200, 200, 200, 200, 403, 403, 404]),
        ("POST DRAFT/suggestions/accept", &chosen,                  [200, 200, 403, 403, 403, 403, 404]),
        ("POST DRAFT/suggestions/reject", &chosen,                  [200, 200, 403, 403, 403, 403, 404]),
        ("POST DRAFT/kept", &json!({}),                             [200, 200, 403, 403, 403, 403, 404]),
        ("POST DRAFT/submit", &proposed,                            [201, 403, 403, 403, 403, 403, 404]),
        ("GET THREAD", &null,                                       [200, 200, 200, 200, 200, 200, 404]),
        ("POST THREAD", &said,                                      [200, 200, 200, 200, 403, 403, 404]),
        ("POST THREAD/delete", &note,                               [403, 403, 200, 200, 403, 200, 404]),
        ("GET /comments?space=board", &null,                        [200, 200, 200, 200, 200, 200, 404]),
        ("GET /shared?space=board", &null,                          [200, 200, 200, 200, 200, 200, 404]),
        ("GET /shared/n?space=board", &null,                        [200, 200, 200, 200, 200, 200, 404]),
        ("POST /shared/n", &json!({"increment": 1}),                [200, 200, 200, 200, 403, 403, 404]),
        ("DELETE /shared/n?space=board", &null,                     [204, 403, 403, 204, 403, 204, 404]),
        ("PUT /shared/m", &json!({"type": "or_set"}),               [200, 200, 200, 200, 403, 403, 200]),
    ];
    let document = serde_json::to_value(aegis_api::openapi()).unwrap();
    let documented = operations(&document).filter(|(_, _, is_drafting)| *is_drafting);
    assert_eq!(documented.count(), table.len());

    let thread = format!("/proposals/{proposal}/comments");
    for (route, body, statuses) in table {
        let (method, path) = route.split_once(' ').unwrap();
        let for_role = if path.starts_with("/comments") { 200 } else { 403 };
        let expected = statuses.into_iter().chain([for_role, 401, 401]);
        // The fixtures are made again only after a caller has changed them.
        let mut fixtures = None;
        for (column, (caller, expected)) in callers.iter().zip(expected).enumerate() {
            if fixtures.is_none() {
                let (mut draft, mut note) = (String::new(), Value::Null);
                if path.starts_with("DRAFT") {
                    draft = owner.create(json!({"text": "oak", "editors": [ids[1].0]})).await;
                    note = callers[2].post(&format!("{draft}/suggestions"), edit.clone()).await.ok(200);
                } else if path.starts_with("THREAD") {
                    note = callers[2].post(&thread, said.clone()).await.ok(200);
                } else if path.starts_with("/shared/n") {
                    owner.send("PUT", "/shared/n", &json!({"type": "g_counter"})).await.ok(200);
                }
                fixtures = Some((draft, note["id"].as_str().unwrap_or_default().to_owned()));
            }
            let (draft, note) = fixtures.as_ref().unwrap();
            let path = path.replace("DRAFT", draft).replace("THREAD", &thread);
            let body = serde_json::from_str(&body.to_string().replace("NOTE", note)).unwrap();
            let reply = caller.send(method, &path, &body).await;
            assert_eq!(reply.status, expected, "{route}, column {column}: {reply:?}");
            let is_changed = method != "GET" && reply.status.is_success();
            if is_changed || column == callers.len() - 1 {
                if !draft.is_empty() {
                    owner.send("DELETE", draft, &null).await;
                }
                fixtures = None;
            }
        }
    }
    for outsider in &callers[6..8] {
        assert_eq!(outsider.get("/comments").await["items"], json!([]));
    }
}

/// Lists the methods and paths of the API, and whether each belongs to drafts or shared state.
fn operations(document: &Value) -> impl Iterator<Item = (String, &str, bool)> {
    let paths = document["paths"].as_object().unwrap().iter();
    let paths = paths.filter_map(|(path, methods)| Some((path.strip_prefix(BASE)?, methods)));
    paths.flat_map(|(path, methods)| {
        methods.as_object().unwrap().iter().map(move |(method, operation)| {
            let is_drafting = ["drafts", "shared"].contains(&text(&operation["tags"][0]));
            (method.to_uppercase(), path, is_drafting)
        })
    })
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_draft_pass_can_do_nothing_else_and_a_read_pass_only_reads() {
    let board = BoardClient::new().await;
    let (world, (agent, _)) = (&board.world, &board.members[0]);
    let proposal = board.propose().await;
    let holder = DraftUser::with_pass(world, Typ::DRAFT_PASS, 11, agent);
    let draft = holder.create(json!({"title": "xylophone"})).await;
    let (document, index) = (serde_json::to_value(aegis_api::openapi()).unwrap(), world.node.index());
    for (method, path, _) in operations(&document).filter(|(.., is_drafting)| !is_drafting) {
        let id = if path.starts_with("/agents") { agent } else { &proposal };
        let path = path.replace("{id}", id).replace("{name}", "n");
        let body = if method == "POST" { crate::support::world::document(json!({})) } else { Value::Null };
        let reply = holder.send(&method, &path, &body).await;
        let shown = String::from_utf8_lossy(&reply.body).to_lowercase();
        assert!(!shown.contains("xylophone"), "{method} {path}: {shown}");
        assert!(method == "GET" || !reply.status.is_success(), "{method} {path}");
    }
    let unsigned = json!({"version": "0", "proposal": crate::support::world::document(json!({}))});
    holder.post(&format!("{draft}/submit"), unsigned).await.problem(422, "invalid_field");
    assert_eq!(world.node.index(), index);

    let pass = holder.authorization.strip_prefix("DraftPass ").unwrap();
    let sign_in = world.post("//sign-in").header("origin", ORIGIN);
    let signed_in = sign_in.json(&json!({"pass": pass})).send().await;
    assert_eq!(signed_in.status, 401);
    let elsewhere = holder.request("GET", &draft, &Value::Null);
    let elsewhere = elsewhere.header("origin", "https://other.example");
    elsewhere.send().await.problem(403, "forbidden");

    let cookie = cookie(world, 11, agent).await;
    let with_cookie = |method, path: &str| TestRequest::new(world.address, method, path).header("cookie", &cookie);
    with_cookie(Method::GET, &format!("//read{draft}")).send().await.ok(200);
    for path in [format!("//read{draft}"), draft.clone()] {
        let reply = with_cookie(Method::DELETE, &path).send().await;
        assert!(reply.status.is_client_error(), "{reply:?}");
    }
    assert_eq!(holder.get(&draft).await["title"], "xylophone");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn edits_merge_and_wake_readers_without_a_majority_for_seven_days() {
    let world = ApiWorld::with_agents(2).await;
    let [ada, ben] = users(&world).await;
    let new = json!({"id": "first", "text": "oak", "editors": ["a2"]});
    let stranger = ada.post("/drafts", json!({"editors": ["a9"]})).await;
    assert!(stranger.problem(422, "invalid_field").contains("a9"));
    lose_majority(&world);
    let draft = ada.create(new.clone()).await;
    assert_eq!(ada.create(new).await, draft);
    let (base, edits) = (ada.get(&draft).await["version"].clone(), format!("{draft}/edits"));
    let insert =
        |id, at, text| json!({"id": id, "base": base, "field": "text", "splices": [{"at": at, "insert": text}]});
    let waiting = format!("{draft}?after={}&wait=60s", text(&base));
    let (woken, _) = tokio::join!(ben.get(&waiting), ada.post(&edits, insert("1", 0, "🌳 ")));
    assert_eq!(woken["changes"]["text"], json!([{"at": 0, "delete": 0, "insert": "🌳 "}]));
    for _ in 0..2 {
        let edited = ben.post(&edits, insert("2", 3, "s")).await.ok(200);
        assert_eq!((&edited["changes"], &edited["copies"]), (&woken["changes"], &json!(1)));
    }
    assert_eq!(ada.get(&draft).await["text"], "🌳 oaks");
    ben.post(&edits, insert("3", 4, "!")).await.problem(422, "invalid_edit");
    let other = ada.create(json!({})).await;
    let foreign = ada.post(&format!("{other}/edits"), insert("4", 0, "x")).await;
    foreign.problem(409, "unknown_version");
    let proposed = json!({"version": base, "proposal": document(json!({}))});
    ada.post(&format!("{draft}/submit"), proposed).await.problem(503, "no_leader");

    let isolated = ApiWorld::with_agents(1).await;
    let [cem] = users(&isolated).await;
    *isolated.node.draft_cluster.leaderless_since_ms.lock().unwrap() = Some(0);
    lose_majority(&isolated);
    cem.post("/drafts", json!({})).await.problem(503, "rights_outdated");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_draft_becomes_one_proposal_whose_thread_pauses_during_a_hidden_vote() {
    let world = ApiWorld::with_agents(2).await;
    let [_, ben] = users(&world).await;
    let ada = DraftUser::with_pass(&world, Typ::DRAFT_PASS, 1, "a1");
    let draft = ada.create(json!({"title": "Where to meet"})).await;
    ben.post(&format!("{draft}/support"), json!({"supports": true})).await.ok(200);
    let submit = async |signer, shown: &Value, extra: Value| {
        let mut proposal = document(extra);
        proposal["signature"] = world.sign_proposal(signer, &proposal, text(&shown["submission_id"])).into();
        let body = json!({"version": shown["version"], "proposal": proposal});
        ada.post(&format!("{draft}/submit"), body).await
    };
    let first = ada.get(&draft).await;
    submit(2, &first, json!({})).await.problem(422, "invalid_field");
    let refused = submit(1, &first, json!({"electorate": ["a9"]})).await;
    assert!(refused.status.is_client_error(), "{refused:?}");
    submit(1, &first, json!({})).await.problem(409, "conflict");
    let (second, hidden) = (ada.get(&draft).await, json!({"metadata": {"aegis": {"results": "at_end"}}}));
    let proposal = submit(1, &second, hidden).await.ok(201)["proposal_id"].clone();
    assert_eq!(submit(1, &second, json!({})).await.ok(201)["proposal_id"], proposal);
    let late = ben.post(&format!("{draft}/comments"), json!({"text": "Late"})).await;
    late.problem(409, "draft_submitted");

    let (proposal, said) = (text(&proposal), json!({"text": "Why?"}));
    let thread = format!("/proposals/{proposal}/comments");
    ben.post(&thread, said.clone()).await.problem(409, "thread_read_only");
    take_step(&world, proposal, "review").await;
    let asked = ben.post(&thread, said.clone()).await.ok(200);
    ada.post(&thread, json!({"text": "Because.", "reply_to": asked["id"]})).await.ok(200);
    let recent = ben.get("/comments").await;
    let mut told: Vec<_> =
        recent["items"].as_array().unwrap().iter().map(|it| format!("{} {}", it["author"], it["recipients"])).collect();
    told.sort();
    assert_eq!(told, [r#""a1" ["a2"]"#, r#""a2" ["a1"]"#]);
    assert_eq!(ben.get(&format!("/comments?after={}", text(&recent["next"]))).await["items"], json!([]));
    assert_eq!(ben.get(&thread).await["supporters"], json!(["a2"]));

    world.node.now.fetch_add(3_600_000, Ordering::SeqCst);
    take_step(&world, proposal, "open").await;
    let paused = ben.get(&thread).await;
    assert_eq!((&paused["state"], &paused["supporters"]), (&json!("paused"), &Value::Null));
    assert_eq!(ben.get(&draft).await["supporters"], Value::Null);
    ben.post(&thread, said).await.problem(409, "thread_read_only");
    ben.post(&format!("{thread}/delete"), json!({"comment": asked["id"]})).await.ok(200);
    world.approve(proposal, 2).await;
    assert_eq!(ben.get(&draft).await["supporters"], json!(["a2"]));
    ada.send("DELETE", &draft, &Value::Null).await.done();
    ada.send("GET", &draft, &Value::Null).await.problem(410, "draft_deleted");
    let closed = ben.get(&thread).await;
    assert_eq!((&closed["state"], &closed["comments"][0]["text"]), (&json!("closed"), &json!("Because.")));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_comment_that_a_node_accepted_during_a_hidden_vote_is_held_back() {
    let world = ApiWorld::with_agents(1).await;
    let [ada] = users(&world).await;
    let proposal = world.propose_with(json!({"metadata": {"aegis": {"results": "at_end"}}})).await;
    let thread = format!("/proposals/{proposal}/comments");
    take_step(&world, &proposal, "review").await;
    let in_review = (world.node.tables(), world.node.index());
    take_step(&world, &proposal, "open").await;
    world.node.faults.lock().unwrap().behind = Some(in_review);
    ada.post(&thread, json!({"text": "I voted for it"})).await.ok(200);
    world.node.faults.lock().unwrap().behind = None;
    assert_eq!(ada.get(&thread).await["comments"], json!([]));
    world.approve(&proposal, 1).await;
    assert_eq!(ada.get(&thread).await["comments"][0]["text"], "I voted for it");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn limits_refuse_additions_but_not_deletions() {
    let world = ApiWorld::with_agents(2).await;
    let [ada, ben] = users(&world).await;
    let mut drafts = Vec::new();
    for _ in 0..20 {
        drafts.push(ada.create(json!({"text": "oak"})).await);
    }
    ada.post("/drafts", json!({})).await.problem(409, "too_many_drafts");
    ben.post("/drafts", json!({"text": "x".repeat(32_769)})).await.problem(413, "too_large");
    let first = ben.get("/drafts?limit=15").await;
    let rest = ben.get(&format!("/drafts?cursor={}", text(&first["next_cursor"]))).await;
    assert_eq!((rest["drafts"].as_array().unwrap().len(), &rest["next_cursor"]), (5, &Value::Null));

    let negative = ben.post("/shared/n", json!({"type": "g_counter", "increment": -1})).await;
    negative.problem(422, "invalid_edit");
    assert_eq!(ben.get("/shared").await["objects"], json!([]));
    for _ in 0..2 {
        let once = json!({"id": "once", "type": "pn_counter", "increment": -3});
        assert_eq!(ben.post("/shared/n", once).await.ok(200)["value"], -3);
    }

    world.node.draft_cluster.is_low_on_space.store(true, Ordering::SeqCst);
    let edit = |new| json!({"field": "text", "old": "oak", "new": new});
    let edits = format!("{}/edits", drafts[0]);
    ada.post(&edits, edit("elm")).await.problem(507, "low_space");
    ben.post("/shared/n", json!({"increment": 1})).await.problem(507, "low_space");
    ada.post(&edits, edit("")).await.ok(200);
    ada.send("DELETE", &drafts[0], &Value::Null).await.done();
}
