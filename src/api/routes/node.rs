//! The node: status, health, metrics, genesis and documentation.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use aegis_answers::Time;
use aegis_answers::agents::Deciders;
use aegis_answers::cluster::{LevelStatus, LogLevel, NodeLog, NodeSettings};
use aegis_answers::committee::CommitteeStatus;
use aegis_answers::node::{Activity, ClusterReadings, ClusterStatus, HealthPart, NodeHealth};
use aegis_crypto::SeatNo;
use aegis_ledger::{SeatName, SeatRecord, Status, query};
use bytes::Bytes;
use http::StatusCode;
use tokio::time::timeout;

use crate::backend::{Backend, Consistency, LedgerView};
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::reply::{HandlerResult, Reply};
use crate::service::clock;

/// How long to wait for the leader's view of the members. Only the leader knows their progress.
const LEADER_TIMEOUT: Duration = Duration::from_millis(500);

fn silent_seats(backend: &dyn Backend, seats: &[SeatRecord]) -> Vec<SeatName> {
    let held: BTreeSet<_> = backend.seats_by_node().into_iter().map(|(_, seat)| seat).collect();
    let silent = (0..).map(SeatNo).zip(seats).filter(|(seat, _)| !held.contains(seat));
    silent.map(|(_, seat)| seat.name.clone()).collect()
}

/// Read the status of the node and the cluster
///
/// The status as this node knows it. It is available without a leader too. Only with `consistency=linearizable`,
/// `proposals` is up to date with the cluster.
#[utoipa::path(
    get,
    path = aegis_answers::node::STATUS.template(),
    operation_id = "read_status",
    tag = "cluster",
    params(super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The status", body = ClusterStatus)),
)]
pub(crate) async fn status(call: &Call) -> HandlerResult {
    let consistency = call.query()?.finish_or(Consistency::Stale)?;
    let view = call.read(consistency).await?;
    let public_url = call.edge.settings.public_url.clone();
    let body = ClusterStatus { public_url, ..describe_status(&**call.backend(), &view).await? };
    Ok(Reply::json(&body).at(view.index))
}

pub(crate) async fn describe_status(backend: &dyn Backend, view: &LedgerView) -> Result<ClusterStatus, Problem> {
    let core = query::core(&*view.archive)?;
    let genesis = backend.genesis();
    let committee = query::newest_committee(&*view.archive, genesis)?;
    let certified_from = query::certified_from(&*view.archive, genesis)?;
    let newest_certified = query::newest_certified(&*view.archive)?;
    let mut status = backend.status();
    let committee = committee.map(|record| {
        let standing = backend.seat().filter(|standing| standing.epoch == record.epoch);
        CommitteeStatus {
            silent_seats: silent_seats(backend, &record.seats),
            seats: Some(record.seats.len()),
            epoch: record.epoch,
            view: standing.as_ref().map(|standing| standing.view),
            primary: standing.map(|standing| standing.primary.0),
            certified: core.certified,
            certified_from: Some(certified_from.0),
            newest_certified: newest_certified.map(|ordinal| ordinal.0),
            contradicted: status.is_contradicted,
            uncertified: core.uncertified(certified_from),
        }
    });
    let older_policies = query::policies(&*view.archive)?.upgrade(core.level);
    let older_policies = older_policies.into_iter().map(|policy| policy.name).collect();
    if status.leader.is_some_and(|leader| leader != status.id)
        && let Ok(Ok(members)) = timeout(LEADER_TIMEOUT, backend.members()).await
    {
        status.members = members;
    }
    let statuses = Status::ALL.map(|status| status.as_str().to_owned());
    Ok(ClusterStatus {
        cluster_id: genesis.cluster_id(),
        cluster_name: genesis.name().to_owned(),
        incarnation: status.incarnation,
        succession: status.succession,
        authority_keys: status.authority_keys,
        public_url: None,
        node_id: status.id,
        node_name: status.name,
        role: status.role.into(),
        leader: status.leader,
        leaderless_since: status.leaderless_since.map(Time),
        term: status.term,
        last_index: status.last_index.0,
        committed_index: status.committed_index.0,
        applied_index: status.applied_index.0,
        ledger_time: Some(Time(core.time)),
        members: status.members,
        removed_members: Some(status.removed_members),
        proposals: statuses.into_iter().zip(core.statuses).collect(),
        committee,
        free_bytes: status.free_bytes,
        disk_encryption: Some(status.disk_encryption.to_owned()),
        alarms: status.alarms,
        version: status.version,
        level: Some(LevelStatus {
            number: status.level.number,
            known: status.level.known,
            kept_back: status.level.kept_back,
            rises_in_s: status.level.rises_in.map(|left| left.as_secs()),
            older_policies,
        }),
        deciders: Some(Deciders::read(&*view.archive)?),
        backup: status.backup,
        has_drafts: backend.drafting().is_used(),
        restore_is_pending: core.incarnation != status.incarnation,
        last_restore: (core.last_restore)
            .map(|it| aegis_answers::node::LastRestore { at: Time(it.at), returned_to: Time(it.returned_to) }),
    })
}

/// Read the health of all nodes
///
/// This node asks the other members for their alarms, their version, and the metrics from which `aegis doctor` and the
/// page on the cluster find problems. Members that do not answer are left out. The answer can be a second old.
#[utoipa::path(
    get,
    path = aegis_answers::node::READINGS.template(),
    operation_id = "read_node_health",
    tag = "cluster",
    responses((status = 200, description = "What the nodes report", body = ClusterReadings)),
)]
pub(crate) async fn readings(call: &Call) -> HandlerResult {
    call.query()?.finish()?;
    // The view is only needed to check that the caller may read.
    call.read(Consistency::Stale).await?;
    Ok(Reply::json(&call.backend().readings().await))
}

/// Read the recent activity
///
/// The numbers of votes and decisions in the last five minutes, as this node knows them. After very many votes, the
/// answer covers a shorter time.
#[utoipa::path(
    get,
    path = aegis_answers::node::ACTIVITY.template(),
    operation_id = "read_activity",
    tag = "cluster",
    responses((status = 200, description = "The numbers", body = Activity)),
)]
pub(crate) async fn activity(call: &Call) -> HandlerResult {
    call.query()?.finish()?;
    let view = call.read_unfiltered(Consistency::Stale).await?;
    let (service, reader) = (Arc::clone(call.service()), call.read_access());
    call.answer_from(view, move |archive| Ok(service.activity.read(archive, &reader, clock(archive)?)?)).await
}

/// Read the settings of the node
///
/// The settings with which this node runs, from its configuration file and its environment. Backups record them, and
/// new nodes take them over.
#[utoipa::path(
    get,
    path = aegis_answers::cluster::SETTINGS.template(),
    operation_id = "read_node_settings",
    tag = "cluster",
    params(super::parameters::MemberParameter),
    responses((status = 200, description = "The settings", body = NodeSettings)),
    security(("token" = [])),
)]
pub(crate) async fn settings(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let member = parameters.member()?;
    parameters.finish()?;
    Ok(Reply::json(&call.backend().settings(member).await?))
}

/// Read the recent log lines of a node
///
/// A node keeps its last lines in memory. A request with the level `debug` makes it write such lines there for the next
/// five seconds, without changing its own log. To follow a log, repeat the request with the `next` of the last answer.
#[utoipa::path(
    get,
    path = aegis_answers::cluster::LOG_LINES.template(),
    operation_id = "read_log_lines",
    tag = "cluster",
    params(
        super::parameters::MemberParameter,
        ("level" = Option<LogLevel>, Query, description = "The least severe level that is wanted; by default `info`"),
        ("from" = Option<u64>, Query, description = "The number of the first line. 0 asks for all lines that the node has; without it, the answer has none."),
    ),
    responses((status = 200, description = "The lines", body = NodeLog)),
    security(("token" = [])),
)]
pub(crate) async fn log_lines(call: &Call) -> HandlerResult {
    let mut parameters = call.query()?;
    let member = parameters.member()?;
    let level = parameters.take_parsed("level", "error, warn, info or debug", LogLevel::from_word)?;
    let from = parameters.take_parsed("from", "the number of a line", |text| text.parse().ok())?;
    parameters.finish()?;
    Ok(Reply::json(&call.backend().log_lines(member, level.unwrap_or(LogLevel::Info), from).await?))
}

/// Read the genesis document
///
/// The exact bytes of the document. Their SHA-256 is the cluster's id.
#[utoipa::path(
    get,
    path = aegis_answers::node::GENESIS.template(),
    operation_id = "read_genesis",
    tag = "cluster",
    responses(
        (status = 200, description = "The document", body = std::collections::BTreeMap<String, serde_json::Value>),
    ),
)]
pub(crate) async fn genesis(call: &Call) -> HandlerResult {
    call.query()?.finish()?;
    let bytes = call.backend().genesis().bytes();
    Ok(Reply::bytes("application/json", Bytes::copy_from_slice(bytes)))
}

/// Check whether the process works
#[utoipa::path(
    get,
    path = aegis_answers::node::LIVEZ.template(),
    operation_id = "is_alive",
    tag = "health",
    responses(
        (status = 200, description = "The process works", body = NodeHealth),
        (status = 503, description = "The process does not work", body = NodeHealth),
    ),
)]
pub(crate) async fn livez(call: &Call) -> HandlerResult {
    let parts = call.backend().liveness();
    Ok(health_reply(call, parts))
}

/// Check whether the node can serve requests
///
/// The node is ready if it knows a leader, can do a linearizable read, and has applied the newest log entries.
#[utoipa::path(
    get,
    path = aegis_answers::node::READYZ.template(),
    operation_id = "is_ready",
    tag = "health",
    params(("seat" = Option<bool>, Query, description = "Also fail while a seat of the committee is silent and this node has none.")),
    responses(
        (status = 200, description = "The node is ready", body = NodeHealth),
        (status = 503, description = "The node is not ready", body = NodeHealth),
    ),
)]
pub(crate) async fn readyz(call: &Call) -> HandlerResult {
    let mut parts = call.backend().readiness().await;
    if call.query()?.flag("seat")? {
        parts.extend(seat_check(call).await?);
    }
    Ok(health_reply(call, parts))
}

/// A node with a seat passes while another one is down. So the nodes that are left stay ready.
async fn seat_check(call: &Call) -> Result<Option<HealthPart>, Problem> {
    let view = call.backend().view(Consistency::Stale).await?;
    let committee = query::newest_committee(&*view.archive, call.backend().genesis())?;
    Ok(committee.map(|record| {
        let has_seat = call.backend().seat().is_some_and(|seat| seat.epoch == record.epoch);
        let (ok, detail) = match (has_seat, silent_seats(&**call.backend(), &record.seats).is_empty()) {
            (true, _) => (true, "this node has a seat"),
            (false, true) => (true, "other nodes have all seats"),
            (false, false) => (false, "a seat is silent, and this node has none"),
        };
        HealthPart { name: "seat".to_owned(), ok, detail: detail.to_owned() }
    }))
}

/// Check everything that `/livez` and `/readyz` check
#[utoipa::path(
    get,
    path = aegis_answers::node::HEALTH.template(),
    operation_id = "read_health",
    tag = "health",
    responses(
        (status = 200, description = "All checks passed", body = NodeHealth),
        (status = 503, description = "A check failed", body = NodeHealth),
    ),
)]
pub(crate) async fn health(call: &Call) -> HandlerResult {
    let mut parts = call.backend().liveness();
    parts.extend(call.backend().readiness().await);
    Ok(health_reply(call, parts))
}

fn health_reply(call: &Call, parts: Vec<HealthPart>) -> Reply {
    let (status, code) = if parts.iter().all(|part| part.ok) {
        ("ok", StatusCode::OK)
    } else {
        ("failing", StatusCode::SERVICE_UNAVAILABLE)
    };
    let body = NodeHealth { status: status.to_owned(), parts, alarms: call.backend().status().alarms };
    Reply::json(&body).status(code)
}

/// Read metrics in Prometheus' text format
#[utoipa::path(
    get,
    path = aegis_answers::node::METRICS.template(),
    operation_id = "read_metrics",
    tag = "health",
    responses((status = 200, description = "The metrics", body = String, content_type = "text/plain")),
)]
pub(crate) async fn metrics(call: &Call) -> HandlerResult {
    let text = (call.edge.render_metrics)();
    Ok(Reply::bytes("text/plain; version=0.0.4; charset=utf-8", text))
}
