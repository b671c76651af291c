//! What browsers, programs and the tools of other transparency logs get from a mirror.

use std::collections::BTreeSet;

use aegis_crypto::Digest;
use reqwest::{Response, StatusCode};
use serde_json::Value;
use signed_note::{Note, VerifierList};
use tlog_tiles::{Checkpoint, Hash, Tile, TileHashReader, TileReader, record_hash};

use super::process::MirrorProcess;
use crate::committee::witnesses::Cosigner;
use crate::support::cluster::{PATIENCE, client, eventually};

pub const API: &str = "/api/v1/consensus";

pub async fn get(mirror: &MirrorProcess, path: &str) -> Response {
    let request = client(PATIENCE).get(format!("{}{path}", mirror.url));
    request.send().await.unwrap()
}

pub async fn text(mirror: &MirrorProcess, path: &str) -> String {
    let response = get(mirror, path).await.error_for_status().unwrap();
    response.text().await.unwrap()
}

/// Checks that a page has these words, and nothing that runs or sends.
pub async fn check_page(mirror: &MirrorProcess, path: &str, words: &[&str]) {
    let response = get(mirror, path).await;
    let policy = response.headers()["content-security-policy"].clone();
    assert!(!policy.to_str().unwrap().contains("script"), "{policy:?}");
    let page = response.text().await.unwrap();
    for words in words {
        assert!(page.contains(words), "{path} lacks {words:?}: {page}");
    }
    for absent in ["<script", "<form", "Proposed by", "Your computer"] {
        assert!(!page.contains(absent), "{path} has {absent:?}: {page}");
    }
}

pub async fn check_headers(mirror: &MirrorProcess, proposal: &str) {
    let (http, path) = (client(PATIENCE), format!("{API}/proposals/{proposal}/bundle"));
    let bundle = get(mirror, &path).await;
    let kept = bundle.headers()["cache-control"].to_str().unwrap();
    assert!(kept.contains("max-age=60"), "a cache would keep an erased text: {kept}");
    let again = http.get(bundle.url().clone());
    let again = again.header("if-none-match", &bundle.headers()["etag"]);
    assert_eq!(again.send().await.unwrap().status(), StatusCode::NOT_MODIFIED);
    let unknown = get(mirror, &format!("{API}/proposals/prop_99/bundle")).await;
    assert_eq!(unknown.status(), StatusCode::NOT_FOUND);
    assert_eq!(unknown.headers()["cache-control"], "no-store");
    let vote = http.post(format!("{}{API}/votes", mirror.url)).body("{}");
    let refused = vote.send().await.unwrap();
    assert_eq!(refused.status(), StatusCode::METHOD_NOT_ALLOWED);
    assert!(refused.text().await.unwrap().contains("read-only mirror"));

    let metrics = text(mirror, "/metrics").await;
    assert!(metrics.contains("\nprocess_resident_memory_bytes "));
    let names = metrics.lines().filter(|line| line.starts_with("aegis_"));
    let names: BTreeSet<_> = names.filter_map(|it| it.split(['{', ' ']).next()).collect();
    assert_eq!(names, aegis_mirror::metric_names().collect());
}

/// The only tile of a small log.
struct FirstTile(String, Vec<u8>);

impl TileReader for FirstTile {
    fn height(&self) -> u8 {
        8
    }

    fn read_tiles(&self, tiles: &[Tile]) -> Result<Vec<Vec<u8>>, tlog_tiles::Error> {
        // This library also names the height, which the specification has dropped.
        let paths: Vec<_> = tiles.iter().map(|it| it.path().replace("tile/8/", "tile/")).collect();
        assert_eq!(paths, [self.0.as_str()]);
        Ok(vec![self.1.clone()])
    }

    fn save_tiles(&self, _: &[Tile], _: &[Vec<u8>]) {}
}

/// Follows the log with libraries that do not know this project.
pub async fn check_log(mirror: &MirrorProcess, status: &Value) {
    let (cluster, incarnation) = (status["cluster_id"].as_str().unwrap(), &status["incarnation"]);
    let origin = format!("aegis/{cluster}/incarnation/{incarnation}");
    let log = format!("/{}", Digest::of(&origin));
    let note = eventually("the mirror has cosigned", async || {
        let response = get(mirror, &format!("{log}/checkpoint")).await;
        response.error_for_status().ok()?.bytes().await.ok()
    })
    .await;
    let note = Note::from_bytes(&note).unwrap();
    let cosigner = Cosigner::new(status["cosigner"].as_str().unwrap());
    let (verified, of_seats) = note.verify(&VerifierList::new(vec![Box::new(cosigner)])).unwrap();
    assert!(verified.len() == 1 && of_seats.len() >= 6);
    let checkpoint = Checkpoint::from_bytes(note.text()).unwrap();
    assert_eq!(checkpoint.origin(), origin);

    let (size, root): (u64, Hash) = (checkpoint.size(), *checkpoint.hash());
    let bytes = async |path: &str| {
        let tile = get(mirror, &format!("{log}/{path}")).await;
        assert!(tile.headers()["cache-control"].to_str().unwrap().contains("immutable"));
        tile.bytes().await.unwrap().to_vec()
    };
    let path = format!("tile/0/000.p/{size}");
    let tile = FirstTile(path.clone(), bytes(&path).await);
    let hashes = TileHashReader::new(size, root, &tile);
    let entries = bytes(&format!("tile/entries/000.p/{size}")).await;
    assert_eq!(entries.len() as u64, size * 34);
    for (number, entry) in (0..).zip(entries.chunks(34)) {
        let proof = tlog_tiles::prove_record(size, number, &hashes).unwrap();
        let leaf = record_hash(entry.strip_prefix(&[0, 32]).unwrap());
        tlog_tiles::check_record(&proof, size, root, number, leaf).unwrap();
    }
}
