//! A node that serves whatever a test wants, in small pages.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, LazyLock, Mutex, MutexGuard};

use aegis_answers::bundle::Bundle;
use aegis_answers::{BASE, Time};
use aegis_crypto::{Certificate, Digest};
use aegis_ledger::{Genesis, Statement};
use aegis_testkit::{MadeLog, released};
use axum::Router;
use axum::response::{IntoResponse as _, Response};
use http::{StatusCode, Uri};
use serde_json::{Value, json};
use tokio::net::TcpListener;

use crate::problem::problem;

const PAGE_ITEMS: usize = 3;
static STATUS: LazyLock<String> = LazyLock::new(|| released::answers("9009866").remove("status.json").unwrap());

pub(super) type AnswerDamage = Box<dyn FnMut(&mut Vec<u8>) + Send>;

#[derive(Default)]
pub(super) struct NodeContent {
    /// The log of the checkpoint.
    pub(super) log: Option<MadeLog>,
    /// The certificates and the bundles of the closings, by their ordinals.
    pub(super) certificates: BTreeMap<u64, String>,
    pub(super) bundles: BTreeMap<u64, String>,
    pub(super) unlisted: BTreeSet<u64>,
    pub(super) uncertified: BTreeSet<u64>,
    pub(super) erasures: Vec<Value>,
    pub(super) needs_token: bool,
    /// Changes each answer.
    pub(super) damage: Option<AnswerDamage>,
    /// The paths of all requests.
    pub(super) asked: Vec<String>,
}

#[derive(Clone)]
pub(super) struct MadeNode {
    pub(super) url: String,
    pub(super) genesis: Genesis,
    content: Arc<Mutex<NodeContent>>,
}

/// Serves routes on a loopback address until the test ends, and returns the URL.
pub(super) async fn serve(routes: Router) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(axum::serve(listener, routes).into_future());
    url
}

pub(super) fn statement(envelope: &str) -> Statement {
    Statement::parse(Certificate::parse(envelope.as_bytes()).unwrap().statement()).unwrap()
}

impl MadeNode {
    async fn start(genesis: Genesis, content: NodeContent) -> Self {
        let (cluster, content) = (genesis.cluster_id(), Arc::new(Mutex::new(content)));
        let shared = Arc::clone(&content);
        let answer = move |uri: Uri| std::future::ready(shared.lock().unwrap().respond(cluster, &uri));
        let url = serve(Router::new().fallback(answer)).await;
        Self { url, genesis, content }
    }

    /// A node whose closings have no bundles.
    pub(super) async fn with_closings(count: usize) -> Self {
        let log = MadeLog::new(4);
        let genesis = log.genesis.clone();
        let mut content = NodeContent { log: Some(log), ..NodeContent::default() };
        content.close(count);
        Self::start(genesis, content).await
    }

    /// A node with one real closing, and no checkpoint.
    pub(super) async fn with_bundle(text: &str) -> Self {
        let bundle = Bundle::parse(text.as_bytes()).unwrap();
        let ordinal = statement(&bundle.certificate).ordinal.0;
        let content = NodeContent {
            certificates: BTreeMap::from([(ordinal, bundle.certificate)]),
            bundles: BTreeMap::from([(ordinal, text.to_owned())]),
            ..NodeContent::default()
        };
        Self::start(Genesis::parse(bundle.genesis.into_bytes()).unwrap(), content).await
    }

    pub(super) fn content(&self) -> MutexGuard<'_, NodeContent> {
        self.content.lock().unwrap()
    }
}

impl NodeContent {
    /// Adds public closings.
    pub(super) fn close(&mut self, count: usize) {
        for _ in 0..count {
            let log = self.log.as_ref().unwrap().grown("public", 1);
            self.certificates.insert(log.size() - 1, log.certificate(None));
            self.log = Some(log);
        }
    }

    pub(super) fn close_privately(&mut self, count: usize) {
        self.log = self.log.as_ref().map(|log| log.grown("private", count));
    }

    fn respond(&mut self, cluster: Digest, uri: &Uri) -> Response {
        self.asked.push(uri.path().to_owned());
        match self.answer(cluster, uri) {
            Ok(body) => {
                let mut body = body.into_bytes();
                self.damage.iter_mut().for_each(|damage| damage(&mut body));
                body.into_response()
            }
            Err((status, code)) => problem(status, code, String::new()),
        }
    }

    fn answer(&self, cluster: Digest, uri: &Uri) -> Result<String, (StatusCode, &'static str)> {
        let not_found = (StatusCode::NOT_FOUND, "not_found");
        let number = |name: &str| {
            let mut parameters = form_urlencoded::parse(uri.query()?.as_bytes());
            parameters.find(|(found, _)| found == name)?.1.parse::<usize>().ok()
        };
        let listed = self.certificates.iter().filter(|it| !self.unlisted.contains(it.0));
        let closing = |id: &str| {
            let found = listed.clone().find(|it| statement(it.1).proposal.to_string() == id);
            found.filter(|it| !self.uncertified.contains(it.0)).ok_or(not_found)
        };
        let path = uri.path().strip_prefix(BASE).ok_or(not_found)?;
        Ok(match path.split('/').skip(1).collect::<Vec<_>>()[..] {
            _ if self.needs_token => return Err((StatusCode::UNAUTHORIZED, "unauthenticated")),
            ["status"] => {
                let mut status: Value = serde_json::from_str(&STATUS).unwrap();
                status["cluster_id"] = json!(cluster);
                status["applied_index"] = json!(1 << 20);
                status.to_string()
            }
            ["checkpoint"] => self.log.as_ref().ok_or(not_found)?.note(),
            ["erasures"] => json!({"erasures": self.erasures}).to_string(),
            ["audit"] => {
                let entries = self.log.as_ref().ok_or(not_found)?.entries.iter();
                let entries = entries.skip(number("from").unwrap()).take(number("limit").unwrap());
                let entry = |hash| {
                    json!({
                        "seq": 0, "index": 0, "time": "2027-01-01T00:00:00Z", "principal": "", "kind": "", "payload": hash,
                        "outcome": "", "previous": hash, "hash": hash,
                    })
                };
                json!({"entries": entries.map(entry).collect::<Vec<_>>()}).to_string()
            }
            ["decisions"] => {
                let below = number("cursor").map_or(u64::MAX, |it| it as u64);
                let page = listed.clone().rev().filter(|it| *it.0 < below).take(PAGE_ITEMS);
                let page: Vec<_> = page.map(|(_, envelope)| self.item(&statement(envelope))).collect();
                let next = page.get(PAGE_ITEMS - 1).map(|last| last["ordinal"].to_string());
                json!({"decisions": page, "next_cursor": next}).to_string()
            }
            ["proposals", id, "certificate"] => closing(id)?.1.clone(),
            ["proposals", id, "bundle"] => {
                let bundle = self.bundles.get(closing(id)?.0);
                bundle.ok_or((StatusCode::GONE, "withheld"))?.clone()
            }
            _ => return Err(not_found),
        })
    }

    fn item(&self, it: &Statement) -> Value {
        json!({
            "ordinal": it.ordinal.0, "proposal_id": it.proposal.to_string(), "title": format!("title-{}.", it.ordinal),
            "outcome": it.outcome, "round": it.round, "closed_at": Time(it.closed_at), "index": it.index.0,
            "votes": {"for": 0, "against": 0, "abstain": 0, "total": 0},
            "certified": !self.uncertified.contains(&it.ordinal.0),
        })
    }
}
