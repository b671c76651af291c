//! Operators' commands that change leadership, membership or the cluster's level.
//!
//! Any node takes a command and forwards it to the leader, over the connections between nodes. A command with an
//! unknown outcome is not retried: the operator checks the list of members and decides whether to repeat the command.

use std::sync::Arc;
use std::time::Duration;

use aegis_api::{ChangeError, KeptBack, Leadership, MemberRole, NodeNumber};
use aegis_committee::{MESSAGES, NOTICES, SeatHandle};
use aegis_ledger::codec;
use aegis_peers::{
    FrameStream, Lane, Peer, PeerError, PeerMethod, PeerRefusal, PeerService, Peers, RefusalCode,
};
use aegis_raft::{MemberAddresses, RaftMember, RaftNode, TransferError};
use bytes::Bytes;
use futures::FutureExt;
use futures::future::{self, BoxFuture};
use serde::{Deserialize, Serialize};

use crate::autopilot::Autopilot;
use crate::comparison::{Comparisons, TABLES};
use crate::level::{LEVEL, Levels, RaiseLevelError};
use crate::readings::{OwnReading, READING};

/// The method with which a node forwards a command to the leader.
pub const ORDER: PeerMethod = PeerMethod::call("/admin/order", Lane::Control, 4 << 10, 64 << 10);

/// Extra time, beyond a command's own deadline, before the forwarding node gives up.
const ORDER_SLACK: Duration = Duration::from_secs(2);
/// The deadline of commands that change the membership or the cluster's level.
const CHANGE_DEADLINE: Duration = Duration::from_secs(15);

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum AdminOrder {
    /// Hand leadership to a voter.
    Transfer {
        to: u64,
        deadline_ms: u64,
    },
    AddLearner {
        id: u64,
        node: MemberAddresses,
    },
    /// Make a learner a voter.
    Promote {
        id: u64,
    },
    Remove {
        id: u64,
    },
    /// List the members with their roles and replication lag.
    Members,
    /// Raise the cluster's level by one.
    RaiseLevel {
        /// Members that do not have to support the new level.
        without: Vec<u64>,
    },
    /// Change a member's addresses.
    Relocate {
        id: u64,
        peer_addr: String,
        api_addr: String,
    },
    /// Describe which dead voting nodes the leader would replace.
    Autopilot,
}

impl AdminOrder {
    /// Whether this command removes the node or changes its address.
    fn changes(&self, node: aegis_peers::NodeId) -> bool {
        matches!(self, Self::Remove { id } | Self::Relocate { id, .. } if *id == node.get())
    }

    /// Whether the list of members shows that this command was carried out.
    fn is_visible_in(&self, members: &[aegis_raft::RaftMember]) -> bool {
        match self {
            Self::Remove { id } => members.iter().all(|member| member.id.get() != *id),
            Self::Relocate {
                id,
                peer_addr,
                api_addr,
            } => members.iter().any(|member| {
                let addresses = (&member.node.peer_addr, &member.node.api_addr);
                member.id.get() == *id && addresses == (peer_addr, api_addr)
            }),
            _ => false,
        }
    }

    fn deadline(&self) -> Duration {
        match self {
            Self::Transfer { deadline_ms, .. } => Duration::from_millis(*deadline_ms),
            Self::Members | Self::Autopilot => Duration::from_secs(1),
            Self::AddLearner { .. }
            | Self::Promote { .. }
            | Self::Remove { .. }
            | Self::RaiseLevel { .. }
            | Self::Relocate { .. } => CHANGE_DEADLINE,
        }
    }
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum OrderEffect {
    Changed,
    /// The node `leader` now leads, in this Raft term.
    Leads {
        leader: u64,
        term: u64,
    },
    Members(Vec<RaftMember>),
    /// An [`AutopilotStatus`](aegis_answers::AutopilotStatus) in JSON, to which later versions can add members.
    Autopilot(String),
}

/// The reason why a command failed, as sent between nodes.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum OrderError {
    NotLeader,
    UnknownMember(u64),
    AlreadyMember(u64),
    NotVoter(u64),
    LastVoter(u64),
    /// The member's log is too far behind the leader's.
    Lagging {
        id: u64,
        /// The number of entries that are missing from the member's log.
        lag: u64,
        /// The maximum number of missing entries with which the command is accepted.
        max: u64,
    },
    Unreachable(u64),
    /// Another change of the membership is in progress.
    InProgress,
    /// The command is invalid, so repeating it does not help.
    Invalid(String),
    TimedOut {
        after_ms: u64,
    },
    /// The node is shutting down.
    Stopping,
    Failed(String),
    /// These members keep the next level from taking effect.
    KeptBack(Vec<KeptBack>),
    /// The disk of this node is nearly full, so it cannot become the leader.
    LacksSpace(u64),
}

#[derive(Serialize, Deserialize)]
enum AdminRequest {
    V1(AdminOrder),
}

#[derive(Serialize, Deserialize)]
enum Response {
    V1(Result<OrderEffect, OrderError>),
}

/// The parts of a node that carry out operators' commands.
#[derive(Clone)]
pub(crate) struct Operations {
    pub(crate) raft: Arc<RaftNode>,
    pub(crate) levels: Arc<Levels>,
    pub(crate) autopilot: Arc<Autopilot>,
}

/// Accepts operators' commands on this node.
#[derive(Clone)]
pub struct Orders {
    operations: Operations,
    peers: Peers,
}

impl Orders {
    pub(crate) const fn new(operations: Operations, peers: Peers) -> Self {
        Self { operations, peers }
    }

    /// Carries out a command if this node leads; otherwise forwards it to the leader.
    pub async fn submit(&self, order: AdminOrder) -> Result<OrderEffect, ChangeError> {
        let no_leader = ChangeError::NoLeader {
            retry_after: Duration::from_secs(1),
        };
        let raft = &self.operations.raft;
        let Some(leader) = raft.status().leader else {
            return Err(no_leader);
        };
        if leader == raft.id() {
            return self.operations.carry_out(order).await.map_err(Into::into);
        }
        match self.forward(leader, order.clone()).await {
            // The command may close the connection to the leader before the leader can answer.
            Err(ChangeError::Failed { .. }) if order.changes(leader) => {
                self.wait_until_visible(&order).await
            }
            outcome => outcome?.map_err(Into::into),
        }
    }

    /// Waits until this node's list of members shows that a command was carried out.
    async fn wait_until_visible(&self, order: &AdminOrder) -> Result<OrderEffect, ChangeError> {
        let mut watch = self.operations.raft.watch();
        let changed = watch.wait_for(|status| order.is_visible_in(&status.members));
        match tokio::time::timeout(CHANGE_DEADLINE, changed).await {
            Ok(Some(_)) => Ok(OrderEffect::Changed),
            Ok(None) => Err(ChangeError::Stopping),
            Err(_) => Err(ChangeError::TimedOut {
                deadline: CHANGE_DEADLINE,
            }),
        }
    }

    async fn forward(
        &self,
        leader: aegis_peers::NodeId,
        order: AdminOrder,
    ) -> Result<Result<OrderEffect, OrderError>, ChangeError> {
        let deadline = order.deadline().saturating_add(ORDER_SLACK);
        let request = encode(&AdminRequest::V1(order));
        let response = self
            .peers
            .call(leader, ORDER, request, deadline)
            .await
            .map_err(|error| match error {
                error if error.is_without_effect() => ChangeError::Unreachable {
                    node: NodeNumber(leader.get()),
                },
                PeerError::TimedOut { .. } => ChangeError::TimedOut { deadline },
                error => ChangeError::Failed {
                    reason: error.to_string(),
                },
            })?;
        let Response::V1(outcome) =
            codec::decode(&response, "answer to a command").map_err(|error| {
                ChangeError::Failed {
                    reason: error.to_string(),
                }
            })?;
        Ok(outcome)
    }
}

impl Operations {
    async fn carry_out(&self, order: AdminOrder) -> Result<OrderEffect, OrderError> {
        let Self {
            raft,
            levels,
            autopilot,
        } = self;
        let deadline = order.deadline();
        let change = async {
            match order {
                AdminOrder::Transfer { to, .. } => {
                    // The last regular answer may be from before the disk became full.
                    levels.ask_again(node_id(to)?).await;
                    if levels.lacks_space(node_id(to)?) {
                        return Err(OrderError::LacksSpace(to));
                    }
                    raft.transfer_leader(node_id(to)?, deadline).await?;
                    let status = raft.status();
                    Ok(OrderEffect::Leads {
                        leader: to,
                        term: status.term,
                    })
                }
                AdminOrder::AddLearner { id, node } => {
                    raft.add_learner(node_id(id)?, node).await?;
                    Ok(OrderEffect::Changed)
                }
                AdminOrder::Promote { id } => {
                    raft.promote(node_id(id)?).await?;
                    Ok(OrderEffect::Changed)
                }
                AdminOrder::Remove { id } => {
                    raft.remove(node_id(id)?).await?;
                    Ok(OrderEffect::Changed)
                }
                AdminOrder::Autopilot => {
                    let status = serde_json::to_string(&autopilot.status());
                    let failed = |error: serde_json::Error| OrderError::Failed(error.to_string());
                    Ok(OrderEffect::Autopilot(status.map_err(failed)?))
                }
                AdminOrder::Members => Ok(OrderEffect::Members(raft.members())),
                AdminOrder::RaiseLevel { without } => {
                    levels.raise(&without).await?;
                    Ok(OrderEffect::Changed)
                }
                AdminOrder::Relocate {
                    id,
                    peer_addr,
                    api_addr,
                } => {
                    raft.relocate(node_id(id)?, peer_addr, api_addr).await?;
                    Ok(OrderEffect::Changed)
                }
            }
        };
        let after_ms = u64::try_from(deadline.as_millis()).unwrap_or(u64::MAX);
        // A leadership transfer has its own deadline, and a more helpful error. So this timeout ends a
        // little later.
        let limit = deadline.saturating_add(ORDER_SLACK / 2);
        tokio::time::timeout(limit, change)
            .await
            .unwrap_or(Err(OrderError::TimedOut { after_ms }))
    }
}

fn node_id(id: u64) -> Result<aegis_peers::NodeId, OrderError> {
    aegis_peers::NodeId::new(id)
        .ok_or_else(|| OrderError::Invalid("node ids start at 1".to_owned()))
}

/// Converts a duration to whole milliseconds, as used on the wire and in JSON.
pub(crate) fn millis(time: Duration) -> u64 {
    u64::try_from(time.as_millis()).unwrap_or(u64::MAX)
}

impl From<TransferError> for OrderError {
    fn from(error: TransferError) -> Self {
        match error {
            TransferError::NotLeader { .. } => Self::NotLeader,
            TransferError::NotVoter { to } => Self::NotVoter(to.get()),
            TransferError::Silent { to, .. } => Self::Unreachable(to.get()),
            TransferError::Lagging { to, lag, lag_max } => Self::Lagging {
                id: to.get(),
                lag,
                max: lag_max,
            },
            TransferError::TimedOut { after, .. } => Self::TimedOut {
                after_ms: u64::try_from(after.as_millis()).unwrap_or(u64::MAX),
            },
            TransferError::Stopping => Self::Stopping,
            error @ TransferError::WrongClock { .. } => Self::Invalid(error.to_string()),
            error @ (TransferError::NoSuccessor | TransferError::OtherLeads { .. }) => {
                Self::Failed(error.to_string())
            }
        }
    }
}

impl From<aegis_raft::MembershipError> for OrderError {
    fn from(error: aegis_raft::MembershipError) -> Self {
        use aegis_raft::MembershipError;
        match error {
            MembershipError::NotLeader { .. } => Self::NotLeader,
            MembershipError::InProgress => Self::InProgress,
            MembershipError::AlreadyMember { id, .. } => Self::AlreadyMember(id.get()),
            MembershipError::NotMember { id } => Self::UnknownMember(id.get()),
            MembershipError::Lagging { id, lag, lag_max } => Self::Lagging {
                id: id.get(),
                lag,
                max: lag_max,
            },
            MembershipError::Silent { id, .. } => Self::Unreachable(id.get()),
            MembershipError::LastVoter { id } => Self::LastVoter(id.get()),
            MembershipError::Stopping => Self::Stopping,
            error @ (MembershipError::UsedId { .. }
            | MembershipError::BadAddress { .. }
            | MembershipError::Answers { .. }) => Self::Invalid(error.to_string()),
            error @ MembershipError::Interrupted => Self::Failed(error.to_string()),
        }
    }
}

impl From<RaiseLevelError> for OrderError {
    fn from(error: RaiseLevelError) -> Self {
        match error {
            RaiseLevelError::KeptBack(by) => Self::KeptBack(by),
            RaiseLevelError::Failed(reason) => Self::Failed(reason),
        }
    }
}

impl From<OrderError> for ChangeError {
    fn from(error: OrderError) -> Self {
        match error {
            // The leader changed while the command was on its way.
            OrderError::NotLeader => Self::NoLeader {
                retry_after: Duration::from_secs(1),
            },
            OrderError::UnknownMember(id) => Self::UnknownMember {
                node: NodeNumber(id),
            },
            OrderError::AlreadyMember(id) => Self::AlreadyMember {
                node: NodeNumber(id),
            },
            OrderError::NotVoter(id) => Self::WrongRole {
                node: NodeNumber(id),
                role: MemberRole::Learner,
                expected: MemberRole::Voter,
            },
            OrderError::LastVoter(id) => Self::LastVoter {
                node: NodeNumber(id),
            },
            OrderError::Lagging { id, lag, max } => Self::Lagging {
                node: NodeNumber(id),
                lag,
                max,
            },
            OrderError::Unreachable(id) => Self::Unreachable {
                node: NodeNumber(id),
            },
            OrderError::InProgress => Self::InProgress,
            OrderError::Invalid(reason) => Self::Invalid { reason },
            OrderError::TimedOut { after_ms } => Self::TimedOut {
                deadline: Duration::from_millis(after_ms),
            },
            OrderError::Stopping => Self::Stopping,
            OrderError::Failed(reason) => Self::Failed { reason },
            OrderError::KeptBack(by) => Self::KeptBack { by },
            OrderError::LacksSpace(id) => Self::LacksSpace {
                node: NodeNumber(id),
            },
        }
    }
}

impl From<OrderEffect> for Option<Leadership> {
    fn from(outcome: OrderEffect) -> Self {
        match outcome {
            OrderEffect::Leads { leader, term } => Some(Leadership {
                leader: NodeNumber(leader),
                term,
            }),
            OrderEffect::Changed | OrderEffect::Members(_) | OrderEffect::Autopilot(_) => None,
        }
    }
}

/// Everything that this node does for other nodes: Raft, operators' commands, questions about the cluster's level,
/// about its health and about its tables, and messages of the committee.
pub struct NodeService {
    operations: Operations,
    inner: Arc<dyn PeerService>,
    seat: Option<SeatHandle>,
    reading: OwnReading,
    comparisons: Arc<Comparisons>,
}

impl NodeService {
    pub(crate) fn new(
        operations: Operations,
        seat: Option<SeatHandle>,
        reading: OwnReading,
        comparisons: Arc<Comparisons>,
    ) -> Self {
        Self {
            inner: operations.raft.service(),
            operations,
            seat,
            reading,
            comparisons,
        }
    }
}

impl PeerService for NodeService {
    fn call(
        &self,
        from: Peer,
        method: PeerMethod,
        body: Bytes,
    ) -> BoxFuture<'static, Result<Bytes, PeerRefusal>> {
        if method == LEVEL {
            return future::ready(self.operations.levels.answer(&body)).boxed();
        }
        if method == READING {
            return self.reading.clone().answer().boxed();
        }
        if method == TABLES {
            return Arc::clone(&self.comparisons).answer(body).boxed();
        }
        if method != ORDER {
            return self.inner.call(from, method, body);
        }
        let operations = self.operations.clone();
        async move {
            let AdminRequest::V1(order) = codec::decode(&body, "command")
                .map_err(|error| PeerRefusal::new(RefusalCode::Malformed, error))?;
            tracing::info!(from = from.node_id.get(), ?order, "command from a peer");
            Ok(encode(&Response::V1(operations.carry_out(order).await)))
        }
        .boxed()
    }

    fn stream(
        &self,
        from: Peer,
        method: PeerMethod,
        input: FrameStream,
    ) -> BoxFuture<'static, Result<FrameStream, PeerRefusal>> {
        if method != MESSAGES && method != NOTICES {
            return self.inner.stream(from, method, input);
        }
        let stream = match &self.seat {
            Some(seat) if method == MESSAGES => Ok(seat.receive(from, input)),
            Some(seat) => Ok(seat.receive_notices(from, input)),
            None => Err(PeerRefusal::new(
                RefusalCode::UnknownMethod,
                "this node has no seat in the committee",
            )),
        };
        async move { stream }.boxed()
    }
}

fn encode<T: Serialize>(message: &T) -> Bytes {
    postcard::to_allocvec(message)
        .expect("orders are plain data, which always encodes")
        .into()
}
