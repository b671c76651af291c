//! Whole mirrors, with nodes and neighbours that do what real ones rarely do.

mod lies;
mod made_node;

use std::path::Path;
use std::time::{Duration, Instant};

use aegis_answers::BASE;
use aegis_client::Client;
use aegis_crypto::Digest;
use axum::body::{Body, to_bytes};
use axum::middleware::map_response;
use axum::response::Response;
use jiff::Timestamp;
use serde_json::json;
use tempfile::TempDir;
use tokio_util::sync::CancellationToken;

use crate::server::MirrorRoutes;
use crate::state::{CopyState, SyncFailure};
use crate::status::age_alarms;
use crate::store::records::CosignedHead;
use crate::{GossipSettings, Mirror, MirrorAlarmKind, MirrorError, MirrorSettings, MirrorStatus, SyncError};
use made_node::{MadeNode, serve, statement};

const BUNDLE: &str = include_str!("../../../../tests/data/released/9009866/approved.bundle");

/// A mirror's folder, and the settings of its next run.
struct MirrorRun {
    dir: TempDir,
    node: MadeNode,
    from: Vec<String>,
    peers: Vec<String>,
    bundle_bytes_max: u64,
    rereads: bool,
}

impl MirrorRun {
    fn of(node: &MadeNode) -> Self {
        // An error means that another test has already installed the provider.
        drop(rustls::crypto::aws_lc_rs::default_provider().install_default());
        Self {
            dir: TempDir::new().unwrap(),
            node: node.clone(),
            from: vec![node.url.clone()],
            peers: Vec::new(),
            bundle_bytes_max: 1 << 20,
            rereads: true,
        }
    }

    fn open(&self) -> Result<Mirror, MirrorError> {
        let settings = MirrorSettings {
            genesis: self.node.genesis.clone(),
            foundings: Vec::new(),
            source: Client::new(&self.from, None, None, Duration::from_mins(1)).unwrap(),
            dir: self.dir.path().to_owned(),
            bundle_bytes_max: self.bundle_bytes_max,
            rereads: self.rereads,
            accepted_restores: Vec::new(),
        };
        let gossip = GossipSettings {
            peers: self.peers.iter().map(|url| url.parse().unwrap()).collect(),
            ..GossipSettings::default()
        };
        Mirror::open(settings, gossip, CancellationToken::new())
    }

    async fn try_sync(&self) -> (Result<(), MirrorError>, MirrorStatus) {
        let mirror = self.open().unwrap();
        let handle = mirror.handle();
        (mirror.sync_once().await, handle.status())
    }

    async fn sync(&self) -> MirrorStatus {
        let (synced, status) = self.try_sync().await;
        synced.unwrap();
        status
    }

    /// Serves the copy as it is, with a change to each answer. Returns the URL, and the mirror that must be kept.
    async fn serve(&self, change: fn(&mut Vec<u8>)) -> (String, Mirror) {
        let mirror = self.open().unwrap();
        let routes = MirrorRoutes::of(mirror.handle());
        let changed = map_response(move |response: Response| async move {
            let (head, body) = response.into_parts();
            let mut body = to_bytes(body, usize::MAX).await.unwrap().to_vec();
            change(&mut body);
            Response::from_parts(head, Body::from(body))
        });
        let routes = routes.with_bodies.merge(routes.without_bodies);
        (serve(routes.layer(changed)).await, mirror)
    }

    fn has_text(&self, text: &str) -> bool {
        has_text(self.dir.path(), text)
    }
}

fn has_text(path: &Path, text: &str) -> bool {
    match std::fs::read_dir(path) {
        Ok(mut entries) => entries.any(|entry| has_text(&entry.unwrap().path(), text)),
        Err(_) => String::from_utf8_lossy(&std::fs::read(path).unwrap()).contains(text),
    }
}

fn alarms(status: &MirrorStatus) -> Vec<MirrorAlarmKind> {
    status.alarms.iter().filter_map(|it| it.kind.known()).collect()
}

#[tokio::test]
async fn closings_are_found_wherever_they_appear_in_the_list_and_withdrawn_when_they_leave_it() {
    let node = MadeNode::with_closings(14).await;
    let (mirror, mut second) = (MirrorRun::of(&node), MirrorRun::of(&node));
    node.content().unlisted = [1, 5].into();
    node.content().uncertified = [9].into();
    let counts = |status: MirrorStatus| (status.closings.withheld, status.closings.not_public);
    assert_eq!(counts(mirror.sync().await), (11, 3));
    let (url, serving) = mirror.serve(|_| {}).await;
    second.from = vec![url];
    assert_eq!(counts(second.sync().await), (6, 8), "it must not pass the uncertified closing");
    drop(serving);

    node.content().unlisted = [4, 15].into();
    node.content().uncertified.clear();
    node.content().close(2);
    assert_eq!(counts(mirror.sync().await), (14, 2));
    let (url, _serving) = mirror.serve(|_| {}).await;
    second.from = vec![url];
    assert_eq!(counts(second.sync().await), (14, 2));
    for mirror in [&mirror, &second] {
        assert!(mirror.has_text("title-5.") && !mirror.has_text("title-4."));
    }
}

#[tokio::test]
async fn a_running_mirror_reads_only_the_new_part_of_the_list() {
    let node = MadeNode::with_closings(12).await;
    let mut mirror = MirrorRun::of(&node);
    mirror.from.insert(0, serve(axum::Router::new()).await);
    let mut follower = mirror.open().unwrap().into_follower();
    let asked = tokio::task::spawn_blocking(move || {
        follower.sync().unwrap();
        node.content().close(4);
        node.content().asked.clear();
        follower.sync().unwrap();
        assert_eq!(follower.state.current.counts().withheld, 16);
        std::mem::take(&mut node.content().asked)
    });
    let asked = asked.await.unwrap();
    let count = |end: &str| asked.iter().filter(|path| path.ends_with(end)).count();
    assert_eq!((count("/decisions"), count("/certificate"), count("/bundle")), (3, 4, 4));
}

#[tokio::test]
async fn entries_come_from_a_neighbour_unless_its_tiles_are_wrong() {
    let node = MadeNode::with_closings(1).await;
    node.content().close_privately(600);
    let first = MirrorRun::of(&node);
    assert_eq!(first.sync().await.entries, 602);
    let damage_tiles: fn(&mut Vec<u8>) = |body| {
        if body.starts_with(&[0, 32]) {
            body[2] ^= 1;
        }
    };
    for (change, is_honest) in [(damage_tiles, false), (|_| {}, true)] {
        let (url, _serving) = first.serve(change).await;
        let mut mirror = MirrorRun::of(&node);
        mirror.peers = vec![url];
        node.content().asked.clear();
        let status = mirror.sync().await;
        let has_asked_node = node.content().asked.iter().any(|it| it.ends_with("/audit"));
        assert_eq!(status.entries, 602);
        assert_eq!((has_asked_node, status.neighbours.is_empty()), (!is_honest, !is_honest));
    }
}

#[tokio::test]
async fn a_source_that_lags_or_shows_another_history_changes_nothing() {
    let node = MadeNode::with_closings(2).await;
    let (mirror, common) = (MirrorRun::of(&node), node.content().log.clone().unwrap());
    node.content().close(2);
    let held = mirror.sync().await;
    node.content().certificates.split_off(&3);
    node.content().log = Some(common.clone());
    let (synced, status) = mirror.try_sync().await;
    assert!(matches!(synced, Err(MirrorError::Sync(SyncError::Behind { .. }))), "{synced:?}");
    assert_eq!((status.closings, alarms(&status)), (held.closings, vec![]));

    // Without a checkpoint, the certificate of another closing in the same place proves the fork.
    let mut other = common.grown("other", 1);
    other.entries.insert(0, Digest::ZERO);
    node.content().certificates.insert(3, other.certificate(None));
    node.content().log = None;
    let (synced, status) = mirror.try_sync().await;
    assert!(matches!(synced, Err(MirrorError::Sync(SyncError::OtherHistory { .. }))), "{synced:?}");
    assert_eq!((status.closings, status.forks.len()), (held.closings, 1));
}

#[tokio::test]
async fn a_bundle_is_kept_only_if_it_fits_and_gives_the_certified_result() {
    let node = MadeNode::with_bundle(BUNDLE).await;
    let mut mirror = MirrorRun::of(&node);
    let set_bundle = |text: String| node.content().bundles.values_mut().for_each(|it| it.clone_from(&text));
    set_bundle(BUNDLE.replacen(r#"\"title\":\""#, r#"\"title\":\"forged "#, 1));
    assert_eq!(alarms(&mirror.sync().await), [MirrorAlarmKind::InvalidBundle]);
    assert!(!mirror.has_text("forged"));
    set_bundle(BUNDLE.to_owned());
    mirror.bundle_bytes_max = 1_000;
    assert_eq!(alarms(&mirror.sync().await), [MirrorAlarmKind::MissingBundle]);
    mirror.bundle_bytes_max = 1 << 20;
    let status = mirror.sync().await;
    assert_eq!((status.closings.recounted, alarms(&status)), (1, vec![]));
}

#[tokio::test]
async fn a_text_is_hidden_once_its_erasure_is_due_and_removed_once_it_is_done() {
    let node = MadeNode::with_bundle(BUNDLE).await;
    let mirror = MirrorRun::of(&node);
    let proposal = statement(node.content().certificates.values().next().unwrap()).proposal;
    let (past, future) = ("2020-01-01T00:00:00Z", "2999-01-01T00:00:00Z");
    for (number, status, due_at, suspended_until, expected) in [
        (1, "waiting", future, None, (200, true)),
        (1, "waiting", past, None, (410, true)),
        (1, "waiting", past, Some(future), (200, true)),
        (1, "withdrawn", past, None, (200, true)),
        (2, "erasing", past, None, (410, false)),
    ] {
        node.content().erasures = vec![json!({
            "erasure_id": format!("erasure_{number}"), "proposal_id": proposal.to_string(), "ground": "request",
            "ordered_by": "administrator", "ordered_at": past, "due_at": due_at, "suspended_until": suspended_until,
            "status": status, "texts": 0,
        })];
        mirror.sync().await;
        let (url, _serving) = mirror.serve(|_| {}).await;
        let http = reqwest::Client::builder().no_proxy().tls_certs_only([]).build().unwrap();
        let bundle = http.get(format!("{url}{BASE}/proposals/{proposal}/bundle")).send().await;
        let found = (bundle.unwrap().status().as_u16(), mirror.has_text("description"));
        assert_eq!(found, expected, "{status} {due_at} {suspended_until:?}");
    }
}

#[tokio::test]
async fn the_page_of_a_budget_has_the_votes_of_options_that_are_not_funded() {
    let node = MadeNode::with_bundle(include_str!("../../../../tests/data/budget.bundle")).await;
    let mirror = MirrorRun::of(&node);
    mirror.sync().await;
    let (url, _serving) = mirror.serve(|_| {}).await;
    let http = reqwest::Client::builder().no_proxy().tls_certs_only([]).build().unwrap();
    let page = http.get(format!("{url}/prop_1")).send().await.unwrap().text().await.unwrap();
    let texts = page.split('<').filter_map(|tag| Some(tag.split_once('>')?.1));
    let shown = Vec::from_iter(texts.flat_map(str::split_whitespace)).join(" ");
    for row in ["Trees 4 1,500 Yes", "Pond 2 2,800 No", "Bench 1 900 No"] {
        assert!(shown.contains(row), "{row}: {shown}");
    }
}

#[tokio::test]
async fn a_mirror_says_why_it_cannot_start() {
    let (node, other) = (MadeNode::with_closings(0).await, MadeNode::with_bundle(BUNDLE).await);
    let mut mirror = MirrorRun::of(&node);
    let refusal = |mirror: &MirrorRun| mirror.open().err().unwrap().to_string();
    let running = mirror.open().unwrap();
    assert!(refusal(&mirror).starts_with("another mirror is using"));
    node.content().needs_token = true;
    let error = running.follow().await.unwrap_err().to_string();
    assert!(error.contains("api.open_reads"), "{error}");
    mirror.from = vec![other.url.clone()];
    let error = mirror.open().unwrap().follow().await.unwrap_err().to_string();
    assert!(error.contains("belongs to the cluster"), "{error}");
    mirror.node = other;
    assert!(refusal(&mirror).contains("has a copy of the cluster"));
    std::fs::remove_file(mirror.dir.path().join("mirror.json")).unwrap();
    assert!(refusal(&mirror).contains("has other files"));
}

#[tokio::test]
async fn no_damaged_answer_keeps_the_next_sync_from_copying_everything() {
    let node = MadeNode::with_closings(4).await;
    for seed in 0..24_u64 {
        let mirror = MirrorRun::of(&node);
        let random = Digest::of(seed.to_be_bytes());
        let [at_high, at_low, kind, ..] = *random.as_bytes();
        let mut answers = 0;
        node.content().damage = Some(Box::new(move |body| {
            answers += 1;
            let at = usize::from(u16::from_be_bytes([at_high, at_low])) % body.len();
            match kind % 4 {
                _ if answers != 1 + seed % 12 => {}
                0 => body.truncate(at),
                1 => _ = body.remove(at),
                _ => body[at] = b"0189af\"]"[usize::from(kind / 32)],
            }
        }));
        let (synced, _) = mirror.try_sync().await;
        assert!(matches!(synced, Ok(()) | Err(MirrorError::Sync(_))), "seed {seed}: {synced:?}");
        node.content().damage = None;
        let status = mirror.sync().await;
        let found = (status.closings.withheld, status.entries, status.forks.len());
        assert_eq!(found, (4, 5, 0), "seed {seed}");
    }
}

#[tokio::test]
async fn problems_that_can_pass_raise_an_alarm_after_ten_minutes() {
    use MirrorAlarmKind::{Behind, OldCheckpoint, SyncFailing};
    let mirror = MirrorRun::of(&MadeNode::with_closings(0).await);
    let mut state = (*mirror.open().unwrap().handle().state()).clone();
    let (start, clock) = (Instant::now(), Timestamp::UNIX_EPOCH);
    let after = |minutes, state: &CopyState, behind_since| -> Vec<_> {
        let time = Duration::from_mins(minutes);
        let alarms = age_alarms(state, behind_since, start + time, clock + time);
        alarms.filter_map(|alarm| alarm.kind.known()).collect()
    };
    state.current.position.synced_at = Some(clock + Duration::from_mins(9));
    state.current.position.cosigned =
        Some(CosignedHead { note: String::new(), own_line: String::new(), size: 1, epoch: 0, signed_at: clock });
    assert_eq!(after(9, &state, Some(start)), []);
    assert_eq!(after(10, &state, Some(start)), [OldCheckpoint, Behind]);
    for (is_transient, minutes, is_raised) in [(true, 9, false), (true, 10, true), (false, 0, true)] {
        state.failure = Some(SyncFailure { since: start, reason: String::new(), is_transient });
        assert_eq!(after(minutes, &state, None), Vec::from_iter(is_raised.then_some(SyncFailing)));
    }
    for (kind, name) in MirrorAlarmKind::ALL {
        assert_eq!(json!(kind), name);
    }
}
