//! The nodes, and how far each has the log.

use aegis_answers::cluster::{Member, MemberState};
use aegis_answers::node::{ClusterStatus, NodeReading};
use aegis_explain::DISK_FREE;
use aegis_language::{Text, t};

/// The number of the newest entries that are drawn.
const CELLS: u64 = 12;

pub(super) struct NodeRow {
    pub(super) name: String,
    pub(super) role: Text,
    pub(super) mark: &'static str,
    pub(super) state: Text,
    /// `None` if neither the node nor the leader has told it.
    pub(super) last_index: Option<u64>,
    /// Whether the node has each of the newest entries.
    pub(super) cells: Vec<bool>,
    pub(super) version: String,
    pub(super) free: Text,
    pub(super) address: String,
}

impl NodeRow {
    pub(super) fn all(status: &ClusterStatus, readings: &[NodeReading]) -> Vec<Self> {
        let reading = |member: &Member| readings.iter().find(|it| it.id == member.id.0);
        let last_index = |member: &Member| {
            let of_leader = member.lag.map(|lag| status.last_index.saturating_sub(lag));
            of_leader.or_else(|| reading(member)?.last_index)
        };
        let newest = status.members.iter().filter_map(last_index).max().unwrap_or(0);
        let shown = newest.saturating_sub(CELLS - 1)..=newest;
        let row = |member: &Member| {
            let (mark, state) = match member.state.known() {
                Some(MemberState::Leading) => ("is lead", t!("cluster-leading")),
                Some(MemberState::Following) => ("is", t!("cluster-following")),
                Some(MemberState::Silent) => ("is late", t!("cluster-silent")),
                Some(MemberState::Unknown) | None => ("is off", t!("cluster-unknown")),
            };
            let free = reading(member).and_then(|it| it.metrics.get(DISK_FREE));
            let free = free.map(|bytes| t!("cluster-gigabytes", size = Text::number(format!("{:.1}", bytes / 1e9))));
            let last_index = last_index(member);
            Self {
                name: member.name.clone(),
                role: role_of(member),
                mark,
                state,
                last_index,
                cells: shown.clone().map(|index| last_index >= Some(index)).collect(),
                version: reading(member).map(|it| it.version.clone()).unwrap_or_default(),
                free: free.unwrap_or_default(),
                address: member.api_address.clone(),
            }
        };
        status.members.iter().map(row).collect()
    }
}

fn role_of(member: &Member) -> Text {
    match (member.witness, member.standby, member.votes()) {
        (true, ..) => t!("cluster-witness"),
        (_, true, _) => t!("cluster-standby"),
        (.., true) => t!("cluster-role-voter"),
        (.., false) => t!("cluster-learner"),
    }
}
