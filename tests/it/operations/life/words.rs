//! The search for words in places where they must not be.
//!
//! Every private text has the word [`PRIVATE`], and every text that gets erased has a word of its own. Each place must also
//! have a word that belongs there, which shows that the search can read it.

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::io::Write as _;
use std::path::Path;
use std::process::Command;
use std::time::Duration;

use futures::{StreamExt as _, stream};
use serde_json::Value;
use tokio::time::timeout;

use super::group::Group;
use super::shell::{API, Shell, retry, text};
use super::site::Site;
use crate::support::cluster::{PATIENCE, client};
use crate::support::files::files;

pub const PRIVATE: &str = "Thistlewick";
pub const PUBLIC: &str = "Riverside";
const ERASED: &str = "Marigold";

pub fn erased_word(number: u32) -> String {
    format!("{ERASED}{number:07}")
}

pub async fn assert_none_has_leaked(site: &Site, group: &Group) {
    let (operator, cluster) = (&site.operator, site.cluster());
    let [(orders, erased), (_, waiting)] = group.record.erasures();
    assert!(!erased.is_empty());
    // The first order is from the release.
    for order in orders.iter().map(String::as_str).chain(["/erasures/erasure_1"]) {
        operator.wait_for(order, is_carried_out).await;
    }
    let secret = [&erased[..], &[PRIVATE.to_owned()]].concat();

    for id in cluster.ids() {
        search(&cluster.node_dir(id), PRIVATE, &erased).unwrap();
        // The words of orders that still wait show that the search would find a leak.
        assert!(waiting.is_empty() || search(&cluster.node_dir(id), PRIVATE, &waiting).is_err());
    }
    for log in files(cluster.dir.path(), "node-*.log") {
        search(Path::new(&log), "VOTE_CAST", &secret).unwrap();
    }
    let backups = operator.path("backups");
    fs::create_dir(&backups).unwrap();
    operator.ok("snapshot save --into backups --drafts").await;
    search(&backups, PRIVATE, &erased).unwrap();
    fs::remove_dir_all(backups).unwrap();

    let (paths, answers) = (paths(operator).await, operator.path("answers"));
    let node = operator.endpoints().remove(0);
    for (token, expected, forbidden) in [
        (Some(group.residents[0].token()), PRIVATE, &erased),
        (Some(group.deciders[0].token()), PUBLIC, &secret),
        (None, PUBLIC, &secret),
    ] {
        save_answers(&node, &paths, token, &answers).await;
        search(&answers, expected, forbidden).unwrap();
    }
    for node in operator.endpoints() {
        save_answers(&node, &["/metrics".to_owned()], None, &answers).await;
        search(&answers, "aegis_term", &secret).unwrap();
    }
    for mirror in &site.mirrors {
        // A mirror removes a text at its next sync. Its log is beside its folder.
        retry(async || search(mirror.dir.parent().unwrap(), PUBLIC, &secret)).await;
        save_answers(&mirror.url, &paths, None, &answers).await;
        search(&answers, PUBLIC, &secret).unwrap();
    }
}

fn is_carried_out(order: &Value) -> bool {
    let is_clean = |node: &Value| node["clean_since"].is_string();
    order["status"] == "done" && order["nodes"].as_array().unwrap().iter().all(is_clean)
}

/// Searches a file or a folder, in upper and lower case. The error has the places of the forbidden words.
fn search(place: &Path, expected: &str, forbidden: &[String]) -> Result<(), String> {
    let pattern = format!("{expected}|{PRIVATE}|{ERASED}[0-9]{{7}}");
    let clear = tempfile::NamedTempFile::with_prefix("decompressed").unwrap();
    fs::write(&clear, aegis_testkit::files::decompressed(place)).unwrap();
    let mut grep = Command::new("grep");
    let found = grep.env("LC_ALL", "C").args(["-rHaoiE", &pattern]).args([place, clear.path()]).output();
    let found = String::from_utf8(found.unwrap().stdout).unwrap();
    let found: BTreeSet<_> = found.lines().filter_map(|line| line.rsplit_once(':')).collect();
    if !found.iter().any(|(_, word)| *word == expected) {
        return Err(format!("{} lacks {expected}", place.display()));
    }
    let is_forbidden = |word: &str| forbidden.iter().any(|it| it.eq_ignore_ascii_case(word));
    let leaks: Vec<_> = found.iter().filter(|(_, word)| is_forbidden(word)).collect();
    leaks.is_empty().then_some(()).ok_or(format!("these words have leaked: {leaks:?}"))
}

/// Returns the pages, and every route of the API that reads. Routes with an id are asked about the first proposal of
/// each kind, and about its author.
async fn paths(operator: &Shell) -> Vec<String> {
    let (mut kinds, mut ids) = (BTreeSet::new(), BTreeSet::new());
    for proposal in operator.proposals("limit=1000").await.iter().rev() {
        let title = text(&proposal["title"]).replace(|it: char| it.is_ascii_digit(), "");
        let is_of_release = proposal["author"] == operator.id;
        if !is_of_release && kinds.insert((title, proposal["space"].is_null())) {
            ids.extend([text(&proposal["proposal_id"]), text(&proposal["author"])]);
        }
    }

    let document = client(PATIENCE).get(format!("{}/openapi.json", operator.endpoints()[0]));
    let document: Value = document.send().await.unwrap().json().await.unwrap();
    let routes = document["paths"].as_object().unwrap().iter();
    let routes = routes.filter(|(_, item)| item["get"].is_object());
    let pages = ["/", "/decisions", "/cluster", "/mirror", "/{id}", "/{id}/questions"];
    let queries = ["search?q=house", "search?q=mr", "events?from=0.0", "proposals?limit=1000"];
    let mut paths = BTreeSet::from(queries.map(|query| format!("{API}/{query}")));
    for route in routes.map(|(route, _)| route.as_str()).chain(pages) {
        paths.extend(ids.iter().map(|id| route.replace("{id}", id)));
    }
    paths.into_iter().collect()
}

/// Fills a folder with the answers of a server, including its refusals.
async fn save_answers(server: &str, paths: &[String], token: Option<String>, folder: &Path) {
    if folder.exists() {
        fs::remove_dir_all(folder).unwrap();
    }
    fs::create_dir(folder).unwrap();
    let http = client(PATIENCE);
    let save = async |path: &String| {
        let mut request = http.get(format!("{server}{path}"));
        if let Some(token) = &token {
            request = request.bearer_auth(token);
        }
        let mut answer = request.send().await.expect(path);
        let mut file = File::create(folder.join(format!("GET{}", path.replace('/', " ")))).unwrap();
        // The stream of events has no end, but it pauses after the last one.
        let pause = if path.contains("/events") { Duration::from_millis(500) } else { PATIENCE };
        while let Ok(Ok(Some(chunk))) = timeout(pause, answer.chunk()).await {
            file.write_all(&chunk).unwrap();
        }
    };
    stream::iter(paths).for_each_concurrent(4, &save).await;
}
