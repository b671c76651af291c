//! Leadership, membership and levels, for operators.

use std::time::Duration;

use aegis_answers::cluster::{
    AutopilotStatus, ComparisonReceipt, HoldLevelRequest, Leadership, MemberRole, MembershipChanged, NewLearner,
    NodeAddresses, PromoteRequest, RaiseLevelRequest, TablesComparison, TransferRequest,
};
use aegis_ledger::{Command, Principal};
use http::StatusCode;

use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::reply::{HandlerResult, Reply};

/// The default time limit for a transfer of leadership.
const TRANSFER_DEFAULT: Duration = Duration::from_secs(10);
/// The maximum time limit for a transfer of leadership. It is shorter than the timeout of requests, so that the client
/// gets an answer.
const TRANSFER_MAX: Duration = Duration::from_secs(25);

/// Transfer the leadership
///
/// Answers once the target leads.
#[utoipa::path(
    post,
    path = aegis_answers::cluster::TRANSFER_LEADER.template(),
    operation_id = "transfer_leader",
    tag = "cluster",
    request_body = TransferRequest,
    responses((status = 200, description = "The target leads", body = Leadership)),
    security(("token" = [])),
)]
pub(crate) async fn transfer_leader(call: &Call) -> HandlerResult {
    let request: TransferRequest = call.json()?;
    let deadline = request.timeout_ms.map_or(TRANSFER_DEFAULT, Duration::from_millis);
    if deadline.is_zero() || deadline > TRANSFER_MAX {
        let reason = format!("it must be from 1 to {}", TRANSFER_MAX.as_millis());
        return Err(Problem::invalid_field("timeout_ms", reason));
    }
    let backend = call.backend();
    let leadership = backend.transfer_leader(call.caller().credential(), request.to, deadline).await?;
    Ok(Reply::json(&leadership))
}

/// Add a learner
///
/// A learner receives the log but does not vote. Refused with `invalid_member` if another member has its name, or answers
/// at one of its addresses.
#[utoipa::path(
    post,
    path = aegis_answers::cluster::ADD_LEARNER.template(),
    operation_id = "add_learner",
    tag = "cluster",
    params(("standby" = Option<bool>, Query, description = "Whether the autopilot may give the node a vote. By default, the node's first report decides.")),
    request_body = NewLearner,
    responses((status = 201, description = "Added", body = MembershipChanged)),
    security(("token" = [])),
)]
pub(crate) async fn add_learner(call: &Call) -> HandlerResult {
    let learner: NewLearner = call.json()?;
    let standby = call.query()?.take_parsed("standby", "true or false", |it| it.parse().ok())?;
    let body = MembershipChanged { id: learner.id, role: MemberRole::Learner };
    call.service().add_learner(call.caller().credential(), learner, standby).await?;
    Ok(Reply::json(&body).status(StatusCode::CREATED))
}

/// Make a learner a voter
///
/// Refused with `quorum_risk` if the next failure would then stop the cluster, unless `force=true`.
#[utoipa::path(
    post,
    path = aegis_answers::cluster::PROMOTE.template(),
    operation_id = "promote_member",
    tag = "cluster",
    params(super::parameters::ForceParameter),
    request_body = PromoteRequest,
    responses((status = 200, description = "The node votes now", body = MembershipChanged)),
    security(("token" = [])),
)]
pub(crate) async fn promote(call: &Call) -> HandlerResult {
    let PromoteRequest { id } = call.json()?;
    call.service().promote(call.caller().credential(), id, is_forced(call)?).await?;
    Ok(Reply::json(&MembershipChanged { id, role: MemberRole::Voter }))
}

/// Change a member's address
///
/// Call this once the member listens at the new address. If so many members have moved that there is no leader, set
/// `cluster.members` in the nodes' configurations first, so that they find each other.
#[utoipa::path(
    post,
    path = aegis_answers::cluster::RELOCATE.template(),
    operation_id = "relocate_member",
    tag = "cluster",
    params(("id" = u64, Path, description = "The node's number")),
    request_body = NodeAddresses,
    responses((status = 204, description = "The other members use the new address")),
    security(("token" = [])),
)]
pub(crate) async fn relocate(call: &Call) -> HandlerResult {
    let addresses: NodeAddresses = call.json()?;
    call.service().relocate(call.caller().credential(), call.node()?, addresses).await?;
    Ok(Reply::no_content())
}

/// Remove a node from the cluster
///
/// Refused with `quorum_risk` if the next failure would then stop the cluster, or if the committee would lose its
/// quorum, unless `force=true`.
#[utoipa::path(
    delete,
    path = aegis_answers::cluster::REMOVE.template(),
    operation_id = "remove_member",
    tag = "cluster",
    params(("id" = u64, Path, description = "The node's number"), super::parameters::ForceParameter),
    responses((status = 204, description = "The node was removed")),
    security(("token" = [])),
)]
pub(crate) async fn remove(call: &Call) -> HandlerResult {
    let is_forced = is_forced(call)?;
    call.service().remove(call.caller().credential(), call.node()?, is_forced).await?;
    Ok(Reply::no_content())
}

/// Accept a node as leader again
///
/// A node stops following a leader about which validators have complained. `GET /status` of the node then has the alarm
/// `distrusted_node`. Call this on each node that has the alarm.
#[utoipa::path(
    delete,
    path = aegis_answers::cluster::TRUST.template(),
    operation_id = "trust_node",
    tag = "cluster",
    params(("id" = u64, Path, description = "The node's number"), super::parameters::MemberParameter),
    responses((status = 204, description = "This node accepts the other one as leader again")),
    security(("token" = [])),
)]
pub(crate) async fn trust(call: &Call) -> HandlerResult {
    let member = call.query()?.member()?;
    call.backend().trust(call.caller().credential(), call.node()?, member).await?;
    Ok(Reply::no_content())
}

/// Raise the cluster's level now
///
/// The level rises by itself once every member has supported the next one for ten minutes. `GET /status` shows which
/// members prevent this. A member in `without` that does not support the new level stops until it is upgraded.
#[utoipa::path(
    post,
    path = aegis_answers::cluster::RAISE_LEVEL.template(),
    operation_id = "raise_level",
    tag = "cluster",
    request_body = RaiseLevelRequest,
    responses((status = 204, description = "The cluster has the highest level that all other members support")),
    security(("token" = [])),
)]
pub(crate) async fn raise_level(call: &Call) -> HandlerResult {
    let RaiseLevelRequest { without } = call.json()?;
    call.backend().raise_level(call.caller().credential(), without).await?;
    Ok(Reply::no_content())
}

/// Hold or release the cluster's level
///
/// While the level is held, no node writes data that an older version could not read. So every node can still return to
/// the older version.
#[utoipa::path(
    post,
    path = aegis_answers::cluster::HOLD_LEVEL.template(),
    operation_id = "hold_level",
    tag = "cluster",
    request_body = HoldLevelRequest,
    responses((status = 204, description = "The level is held or released")),
    security(("token" = [])),
)]
pub(crate) async fn hold_level(call: &Call) -> HandlerResult {
    let HoldLevelRequest { hold } = call.json()?;
    call.backend().hold_level(call.caller().credential(), hold).await?;
    Ok(Reply::no_content())
}

/// Compare the tables of all nodes
///
/// Every node computes the digest of its tables after the same log entry.
#[utoipa::path(
    post,
    path = aegis_answers::cluster::COMPARE.template(),
    operation_id = "compare_tables",
    tag = "cluster",
    params(super::parameters::Idempotent),
    responses((status = 202, description = "The nodes are computing their digests", body = ComparisonReceipt)),
    security(("token" = [])),
)]
pub(crate) async fn compare(call: &Call) -> HandlerResult {
    let (service, caller) = (call.service(), call.caller());
    let compared = service.carry_out(&caller, Principal::System, Command::CompareTables);
    let (index, _) = compared.await?;
    let receipt = ComparisonReceipt { index: index.0 };
    Ok(Reply::json(&receipt).status(StatusCode::ACCEPTED).at(index))
}

/// Read the digests of a comparison
///
/// Ask again while a node is `hashing` or `behind`.
#[utoipa::path(
    get,
    path = aegis_answers::cluster::COMPARISON.template(),
    operation_id = "read_comparison",
    tag = "cluster",
    params(("id" = u64, Path, description = "The `index` of the comparison")),
    responses((status = 200, description = "What each member reports", body = TablesComparison)),
    security(("token" = [])),
)]
pub(crate) async fn comparison(call: &Call) -> HandlerResult {
    call.query()?.finish()?;
    let index = call.param().parse();
    let index = index.map_err(|_| Problem::invalid_field("id", "it must be the index of a log entry"))?;
    Ok(Reply::json(&call.backend().comparison(index).await?))
}

/// Read which voting nodes are dead, and what replaces them
///
/// The leader gives the vote of a dead node to a standby if its configuration allows it. Otherwise this answer shows
/// what it would do.
#[utoipa::path(
    get,
    path = aegis_answers::cluster::AUTOPILOT.template(),
    operation_id = "read_autopilot",
    tag = "cluster",
    responses((status = 200, description = "The autopilot, as the leader sees it", body = AutopilotStatus)),
    security(("token" = [])),
)]
pub(crate) async fn autopilot(call: &Call) -> HandlerResult {
    call.query()?.finish()?;
    Ok(Reply::json(&call.backend().autopilot().await?))
}

fn is_forced(call: &Call) -> Result<bool, Problem> {
    let mut parameters = call.query()?;
    let is_forced = parameters.flag("force")?;
    parameters.finish()?;
    Ok(is_forced)
}
