//! Snapshots for operators, and the time of the last backup.

use std::io;
use std::sync::Arc;
use std::time::{SystemTime, UNIX_EPOCH};

use aegis_answers::schema;
use aegis_drafting::DraftingError;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use futures::{Stream, StreamExt as _, TryStreamExt as _};
use http::{HeaderName, HeaderValue};

use crate::backend::Consistency;
use crate::metrics;
use crate::server::call::Call;
use crate::server::reply::{HandlerResult, Reply};

/// Take a snapshot
///
/// Works on every node, without interrupting writes. The header `Repr-Digest` has the SHA-256 of the whole file. If the
/// answer is shorter than its `Content-Length`, it was cut short. The node writes the whole file to its disk before it
/// answers, which takes minutes for a large cluster. `GET /cluster/snapshot/stream` answers at once.
///
/// With `consistency=linearizable`, the snapshot has every write that was acknowledged before the request, or the request
/// fails. Report the backup with `POST /cluster/backups` once you have stored it. Without `consistency`, the node also
/// answers if it has no leader, and counts a complete download as a backup only if it was up to date.
#[utoipa::path(
    get,
    path = aegis_answers::cluster::SNAPSHOT.template(),
    operation_id = "read_snapshot",
    tag = "cluster",
    params((
        "consistency" = inline(Option<schema::Consistency>), Query,
        description = "`linearizable` fails without a leader; `stale` does not ask for one",
    )),
    responses(
        (status = 200, description = "The snapshot", body = Vec<u8>, content_type = "application/octet-stream"),
    ),
    security(("token" = [])),
)]
pub(crate) async fn snapshot(call: &Call) -> HandlerResult {
    let backend = call.backend();
    let counts_as_backup = match call.query()?.finish_optional()? {
        Some(consistency) => {
            backend.view(consistency).await?;
            false
        }
        None => backend.view(Consistency::Linearizable).await.is_ok(),
    };
    let snapshot = backend.snapshot().await?;
    let digest = format!("sha-256=:{}:", STANDARD.encode(snapshot.digest.as_bytes()));
    let digest = HeaderValue::try_from(digest).expect("base64 is visible ASCII");
    // An HTTP/1.1 connection knows the length and reads nothing after the last byte, so the stream never reports its end.
    let mut left = snapshot.len;
    let stream = snapshot.stream.inspect_ok(move |piece| {
        left = left.saturating_sub(piece.len() as u64);
        if left == 0 && counts_as_backup {
            record_backup();
        }
    });
    let reply = Reply::stream("application/octet-stream", Some(snapshot.len), stream.boxed());
    Ok(reply.header(HeaderName::from_static("repr-digest"), digest).at(snapshot.index))
}

/// Stream a snapshot
///
/// Sends the same bytes as `GET /cluster/snapshot` while the node makes them, so the answer begins at once and needs no
/// space on the node's disk. It has no `Content-Length`. A complete snapshot ends with the SHA-256 of everything before.
///
/// The download does not count as a backup. Report it with `POST /cluster/backups` once you have stored it.
#[utoipa::path(
    get,
    path = aegis_answers::cluster::LIVE_SNAPSHOT.template(),
    operation_id = "stream_snapshot",
    tag = "cluster",
    params((
        "consistency" = inline(Option<schema::Consistency>), Query,
        description = "`linearizable`, the default, fails without a leader; `stale` does not ask for one",
    )),
    responses(
        (status = 200, description = "The snapshot", body = Vec<u8>, content_type = "application/octet-stream"),
    ),
    security(("token" = [])),
)]
pub(crate) async fn live_snapshot(call: &Call) -> HandlerResult {
    let consistency = call.query()?.finish_or(Consistency::Linearizable)?;
    call.backend().view(consistency).await?;
    let snapshot = call.backend().live_snapshot()?;
    Ok(Reply::stream("application/octet-stream", None, snapshot.stream).at(snapshot.index))
}

/// Download the drafts
///
/// A backup of all drafts, comments and shared objects that this node has, for `aegis restore`. It ends with the
/// SHA-256 of everything before.
#[utoipa::path(
    get,
    path = aegis_answers::cluster::DRAFTS.template(),
    operation_id = "read_drafts_backup",
    tag = "cluster",
    responses(
        (status = 200, description = "The backup", body = Vec<u8>, content_type = "application/octet-stream"),
    ),
    security(("token" = [])),
)]
pub(crate) async fn drafts(call: &Call) -> HandlerResult {
    call.query()?.finish()?;
    let (drafting, genesis) = (call.backend().drafting(), call.backend().genesis());
    let pieces = Arc::clone(drafting).backup(genesis.cluster_id()).await?;
    Ok(download(pieces.map_ok(Bytes::from)))
}

/// Download the list of deleted drafts
///
/// Has a line with the ids of each draft or comment that was deleted, and of each draft that was submitted. It also
/// names deleted passages and shared objects. With this list, `aegis restore` leaves out what was deleted or erased after
/// an older backup.
#[utoipa::path(
    get,
    path = aegis_answers::cluster::DRAFT_DELETIONS.template(),
    operation_id = "read_draft_deletions",
    tag = "cluster",
    responses(
        (status = 200, description = "The list", body = Vec<u8>, content_type = "application/octet-stream"),
    ),
    security(("token" = [])),
)]
pub(crate) async fn draft_deletions(call: &Call) -> HandlerResult {
    call.query()?.finish()?;
    let lines = Arc::clone(call.backend().drafting()).deletions().await?;
    Ok(download(lines.map_ok(Bytes::from)))
}

fn download(pieces: impl Stream<Item = Result<Bytes, DraftingError>> + Send + 'static) -> Reply {
    let stream = pieces.map_err(io::Error::other).boxed();
    Reply::stream("application/octet-stream", None, stream)
}

/// Report a backup
///
/// Sets this node's metric `aegis_backup_last_success_timestamp_seconds` to the current time. Call it when a snapshot
/// that was taken with `consistency=linearizable` is checked and stored.
#[utoipa::path(
    post,
    path = aegis_answers::cluster::REPORT_BACKUP.template(),
    operation_id = "report_backup",
    tag = "cluster",
    responses((status = 204, description = "The backup is recorded")),
    security(("token" = [])),
)]
pub(crate) async fn report(call: &Call) -> HandlerResult {
    call.query()?.finish()?;
    record_backup();
    Ok(Reply::no_content())
}

fn record_backup() {
    let now = SystemTime::now().duration_since(UNIX_EPOCH);
    let seconds = now.unwrap_or_default().as_secs_f64();
    metrics::BACKUP_LAST_SUCCESS.with([]).set(seconds);
}
