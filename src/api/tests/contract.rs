//! Checks that the node keeps to its OpenAPI document: every operation refuses exactly those requests whose form the
//! document does not allow, and its answers have the form that the document describes.

use std::time::Duration;

use http::{Method, StatusCode};
use serde_json::{Value, json};
use tokio::time::timeout;

use crate::schema::Schemas;
use crate::support::client::{BASE, ServerReply, TestRequest};
use crate::support::world::*;

/// How long to wait for an answer. A node delays the answers to some requests, and streams of events never end.
const MOMENT: Duration = Duration::from_millis(200);

struct CheckedOperation<'d> {
    schemas: Schemas<'d>,
    method: Method,
    path: &'d str,
    described: &'d Value,
}

fn items(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn operations(document: &Value) -> Vec<CheckedOperation<'_>> {
    let paths = document["paths"].as_object().unwrap().iter();
    let operations = paths.flat_map(|(path, methods)| {
        let methods = methods.as_object().unwrap().iter();
        methods.map(move |(method, described)| CheckedOperation {
            schemas: Schemas(document),
            method: method.to_uppercase().parse().unwrap(),
            path,
            described,
        })
    });
    let operations: Vec<_> = operations.collect();
    assert!(operations.len() > 100, "{}", operations.len());
    operations
}

/// A node with one object of each kind that a path can name.
async fn world_with_data() -> ApiWorld {
    let world = ApiWorld::with_agents(3).await;
    let space = json!({"space": "board", "public": true});
    world.admin("/spaces", &space).await.done();
    world.token("a1").await;
    let proposal = world.propose().await;
    world.cast(1, &proposal, "for").await;
    let approval = json!({
        "title": "Deploy", "description": "", "type": "approval", "electorate": ["a2", "a3"], "quorum": "2/2",
        "content": {"requester": "administrator", "run_sha256": "00".repeat(32), "action": {"deploy": 1}},
    });
    world.admin("/approvals", &approval).await.ok(201);
    let group = json!({"group": "ops"});
    world.admin("/agents/a2/groups", &group).await.done();
    let rule = json!({"rule": "deploy", "groups": ["ops"], "need": 1, "veto": false});
    world.admin("/approval-rules", &rule).await.done();
    world
}

impl<'d> CheckedOperation<'d> {
    /// The path, with the id of an object from `world_with_data` as its parameter.
    fn path_with_ids(&self) -> String {
        let path = self.path.strip_prefix(BASE);
        let path = path.map_or_else(|| format!("/{}", self.path), str::to_owned);
        let named = match path.split('/').nth(1).unwrap() {
            "agents" => "a1",
            "approvals" => "prop_2",
            "approval-rules" => "deploy",
            "cluster" => "2",
            "policies" => "standard",
            "signers" => "decisions",
            "spaces" => "board",
            "tokens" => "tok_1",
            "votes" => "vote_1_1",
            "" => "index.html",
            "erasures" => "erasure_1",
            "meetings" => &"0".repeat(64),
            _ => "prop_1",
        };
        path.replace("{id}", named).replace("{name}", named).replace("{file}", named)
    }

    fn ask(&self, world: &ApiWorld, query: &str) -> TestRequest {
        let path = format!("{}{query}", self.path_with_ids());
        TestRequest::new(world.address, self.method.clone(), &path).token(ADMIN)
    }

    fn body(&self) -> Option<&'d Value> {
        self.described["requestBody"]["content"]["application/json"].get("schema")
    }

    fn needs_body(&self) -> bool {
        self.described["requestBody"]["required"] == true
    }

    /// The simplest request that the document describes.
    fn plain(&self, world: &ApiWorld, query: &str) -> TestRequest {
        let ask = self.ask(world, query);
        match self.body().filter(|_| self.needs_body()) {
            Some(schema) => ask.json(&self.schemas.valid_values(schema)[0]),
            None => ask,
        }
    }

    fn parameters(&self, location: &str) -> impl Iterator<Item = &'d Value> {
        let parameters = items(&self.described["parameters"]);
        parameters.filter(move |parameter| parameter["in"] == location)
    }

    /// The query with all required parameters except `without`.
    fn required(&self, without: &Value) -> String {
        let required = self.parameters("query").filter(|one| one["required"] == true);
        let others = required.filter(|one| one["name"] != *without);
        let pair = |one: &Value| {
            let value = &self.schemas.valid_values(&one["schema"])[0];
            format!("{}={}", one["name"].as_str().unwrap(), text(value))
        };
        others.map(pair).collect::<Vec<_>>().join("&")
    }

    /// Lists the differences between an answer and the document.
    fn faults(&self, reply: &ServerReply) -> Vec<String> {
        let responses = &self.described["responses"];
        let described = responses.get(reply.status.as_str());
        let Some(described) = described.or_else(|| responses.get("default")) else {
            return vec![format!("the answer {} is not described", reply.status)];
        };
        let content_type = reply.headers.get("content-type");
        let content_type = content_type.map_or("", |value| value.to_str().unwrap());
        let content = &described["content"];
        let essence = content_type.split(';').next().unwrap();
        match content.get(essence) {
            Some(form) if essence.ends_with("/json") || essence.ends_with("+json") => {
                self.schemas.faults(&form["schema"], &reply.json())
            }
            Some(_) => Vec::new(),
            None if reply.body.is_empty() && content.is_null() => Vec::new(),
            None => vec![format!("an answer {} is {content_type:?}", reply.status)],
        }
    }
}

/// Returns true if a node refused a request because of its form, not because of its meaning.
fn refuses_form(reply: &ServerReply) -> bool {
    let status = reply.status;
    status == StatusCode::BAD_REQUEST || status == StatusCode::UNSUPPORTED_MEDIA_TYPE
}

/// Returns true if a node refused a request, or the only item of a batch, because of its form or its meaning. A 401
/// counts as well, since some operations check the signature first.
fn refuses(reply: &ServerReply) -> bool {
    let status = match reply.status {
        StatusCode::OK => reply.json()["results"][0]["status"].as_u64(),
        status => Some(u64::from(status.as_u16())),
    };
    matches!(status, Some(400 | 401 | 422))
}

fn text(value: &Value) -> String {
    let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    form_urlencoded::byte_serialize(text.as_bytes()).collect()
}

fn document() -> Value {
    serde_json::to_value(aegis_api::openapi()).unwrap()
}

fn assert_none(found: &[String]) {
    let shown = found.iter().map(|line| line.chars().take(400).collect());
    let shown: Vec<String> = shown.collect();
    assert!(found.is_empty(), "{}:\n{}", found.len(), shown.join("\n"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn operations_refuse_bodies_that_violate_their_schema() {
    let document = document();
    let mut wrong = Vec::new();
    for operation in operations(&document) {
        let Some(schema) = operation.body() else {
            continue;
        };
        let (schemas, name) = (operation.schemas, &operation.described["operationId"]);
        let world = world_with_data().await;
        // `null` stands for no body.
        for invalid in
            schemas.invalid_values(schema).into_iter().filter(|it| operation.needs_body() || !it.value.is_null())
        {
            let reply = operation.ask(&world, "").json(&invalid.value).send().await;
            if !refuses(&reply) {
                let (why, value) = (&invalid.why, &invalid.value);
                wrong.push(format!("{name} answers {}, although {why}: {value}", reply.status));
            }
        }
        let empty = operation.ask(&world, "").header("content-type", "application/json");
        if refuses_form(&empty.send().await) != operation.needs_body() {
            wrong.push(format!("{name} does not say whether it needs a body"));
        }
        for value in schemas.valid_values(schema) {
            let reply = operation.ask(&world, "").json(&value).send().await;
            // Only the description says that a signed proposal needs more fields.
            if refuses_form(&reply) && !reply.json()["detail"].to_string().contains("a signed proposal needs") {
                wrong.push(format!("{name} says {} of {value}", reply.json()["detail"]));
            }
            let faults = operation.faults(&reply).into_iter();
            wrong.extend(faults.map(|fault| format!("{name} answers: {fault}")));
        }
    }
    assert_none(&wrong);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn operations_refuse_parameters_that_violate_their_schema() {
    /// Values that many query parameters must refuse.
    const CANDIDATES: [&str; 6] = ["?", "-1", "0", "1.5", "7x", "100000000000000000000"];
    let (document, world) = (document(), world_with_data().await);
    let mut wrong = Vec::new();
    for operation in operations(&document) {
        let name = &operation.described["operationId"];
        if !operation.path.starts_with(BASE) {
            continue;
        }
        for parameter in operation.parameters("query") {
            let (schemas, schema) = (operation.schemas, &parameter["schema"]);
            let named = parameter["name"].as_str().unwrap();
            let required = operation.required(&parameter["name"]);
            let refuses = async |value: &str| {
                let query = format!("?{required}&{named}={value}");
                let request = operation.plain(&world, &query).send();
                let reply = timeout(MOMENT, request).await.ok();
                reply.is_some_and(|reply| refuses_form(&reply))
            };
            if parameter["required"] == true && !refuses("").await {
                wrong.push(format!("{name} does not need {named}"));
            }
            // The document cannot say which cursors are valid: only the list that issued a cursor knows.
            if named == "cursor" {
                continue;
            }
            for value in schemas.valid_values(schema) {
                if refuses(&text(&value)).await {
                    wrong.push(format!("{name} refuses {named}={value}"));
                }
            }
            for candidate in CANDIDATES {
                let read = serde_json::from_str(candidate).ok();
                let read = read.filter(|_| schema["type"] != "string");
                let value = read.unwrap_or_else(|| json!(candidate));
                if !schemas.fits(schema, &value) && !refuses(&text(&json!(candidate))).await {
                    wrong.push(format!("{name} takes {named}={candidate}"));
                }
            }
        }
        if operation.method == Method::GET {
            let query = format!("?{}&no_such=1", operation.required(&Value::Null));
            let reply = operation.plain(&world, &query).send().await;
            reply.problem(400, "invalid_query");
        }
    }
    assert_none(&wrong);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn idempotency_keys_work_where_they_are_documented() {
    let document = document();
    let mut wrong = Vec::new();
    for operation in operations(&document) {
        let name = operation.described["operationId"].as_str().unwrap();
        // A new token is shown only once, so a repeated request could not get the same answer.
        if operation.method == Method::GET || name == "issue_token" {
            continue;
        }
        let world = world_with_data().await;
        let mut headers = operation.parameters("header");
        let described = headers.find(|header| header["name"] == "Idempotency-Key");
        let asked = |key: &str| operation.plain(&world, "").header("idempotency-key", key);
        for (key, fits) in [("with space", false), (&*"k".repeat(129), false), ("k-1", true)] {
            if let Some(header) = described {
                assert_eq!(operation.schemas.fits(&header["schema"], &json!(key)), fits);
            }
            let reply = asked(key).send().await;
            let is_refused = !reply.body.is_empty() && reply.json()["code"] == "invalid_header";
            let is_taken = reply.status.is_success() && described.is_some() && !fits;
            if is_taken || (is_refused && (described.is_none() || fits)) {
                wrong.push(format!("{name} answers {} to {key:.20}", reply.status));
            }
        }
    }
    assert_none(&wrong);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn answers_match_their_schemas() {
    let document = document();
    let plain = world_with_data().await;
    let certified = ApiWorld::with_committee(4, 3).await;
    let proposal = certified.propose().await;
    certified.approve(&proposal, 3).await;
    certified.certify(1);
    certified.seat(0, Some(certified.checkpoint(1)));
    let (mut wrong, mut read) = (Vec::new(), 0);
    for operation in operations(&document) {
        if operation.method != Method::GET {
            continue;
        }
        let name = &operation.described["operationId"];
        for world in [&plain, &certified] {
            let query = format!("?{}", operation.required(&Value::Null));
            let query = query.trim_end_matches('?');
            let reply = timeout(MOMENT, operation.ask(world, query).send()).await;
            let Ok(reply) = reply else { continue };
            read += u32::from(reply.status.is_success());
            let faults = operation.faults(&reply).into_iter();
            wrong.extend(faults.map(|fault| format!("{name}: {fault}")));
        }
    }
    assert_none(&wrong);
    assert!(read > 80, "{read}");
}
