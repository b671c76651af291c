//! Snapshots and the log for operators, and their reports of backups.

use std::io;
use std::sync::Arc;

use aegis_answers::schema;
use aegis_drafting::DraftingError;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use futures::{Stream, StreamExt as _, TryStreamExt as _, stream};
use http::{HeaderName, HeaderValue};

use crate::backend::{BackupKind, BackupReport, Consistency};
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::query::Query;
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
    let (mut left, backend) = (snapshot.len, Arc::clone(backend));
    let report = BackupReport { index: Some(snapshot.index.0), ..BackupReport::default() };
    let stream = snapshot.stream.inspect_ok(move |piece| {
        left = left.saturating_sub(piece.len() as u64);
        if left == 0 && counts_as_backup {
            backend.report_backup(report);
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

/// Download log entries
///
/// Sends the committed entries after `after` as a log file, for `aegis snapshot follow`. The file ends at `until`, at the
/// last entry that this node has applied, or at about 16 MiB. The answer is 404 if the node has purged the first entry.
#[utoipa::path(
    get,
    path = aegis_answers::cluster::LOG.template(),
    operation_id = "read_log",
    tag = "cluster",
    params(
        ("after" = Option<u64>, Query, description = "The index before the first entry; by default 0"),
        ("until" = Option<u64>, Query, description = "The index of the last entry"),
    ),
    responses(
        (status = 200, description = "The log file", body = Vec<u8>, content_type = "application/octet-stream"),
    ),
    security(("token" = [])),
)]
pub(crate) async fn log(call: &Call) -> HandlerResult {
    let mut query = call.query()?;
    let (after, until) = (number(&mut query, "after")?, number(&mut query, "until")?);
    query.finish()?;
    let file = call.backend().log_file(after.unwrap_or(0), until.unwrap_or(u64::MAX)).await?;
    let file = file.ok_or_else(|| Problem::not_found("this node has purged these entries; take a snapshot"))?;
    Ok(Reply::stream("application/octet-stream", Some(file.len() as u64), stream::iter([Ok(file)]).boxed()))
}

/// Report a backup
///
/// Tells this node that a backup is checked and stored. Its status, its metrics and the alarm `backup_behind` then show
/// how far the backups reach. Report a snapshot only if it was taken with `consistency=linearizable`.
#[utoipa::path(
    post,
    path = aegis_answers::cluster::REPORT_BACKUP.template(),
    operation_id = "report_backup",
    tag = "cluster",
    params(
        ("kind" = inline(Option<BackupKind>), Query, description = "By default `full`"),
        ("incarnation" = Option<u64>, Query, description = "A node of another incarnation ignores the report"),
        ("index" = Option<u64>, Query, description = "The last log entry that a restore would reach"),
        ("received" = Option<u64>, Query, description = "The node keeps the entries after this one for a minute"),
    ),
    responses((status = 204, description = "The backup is recorded")),
    security(("token" = [])),
)]
pub(crate) async fn report(call: &Call) -> HandlerResult {
    let mut query = call.query()?;
    let kind = |word: &str| BackupKind::ALL.into_iter().find(|it| it.as_str() == word);
    let report = BackupReport {
        kind: query.take_parsed("kind", "full, log or drill", kind)?.unwrap_or_default(),
        incarnation: number(&mut query, "incarnation")?,
        index: number(&mut query, "index")?,
        received: number(&mut query, "received")?,
    };
    query.finish()?;
    call.backend().report_backup(report);
    Ok(Reply::no_content())
}

fn number(query: &mut Query<'_>, name: &str) -> Result<Option<u64>, Problem> {
    query.take_parsed(name, "a number", |it| it.parse().ok())
}
