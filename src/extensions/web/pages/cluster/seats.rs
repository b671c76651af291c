//! The seats of the committee.

use aegis_answers::committee::CommitteeOverview;
use aegis_answers::node::ClusterStatus;
use aegis_language::{Text, t};

pub(super) struct SeatRow {
    pub(super) name: String,
    pub(super) is_primary: bool,
    pub(super) is_silent: bool,
    /// The last closing that the seat has signed, as far as this node knows.
    pub(super) signed: Option<u64>,
}

impl SeatRow {
    pub(super) fn all(status: &ClusterStatus, committee: &CommitteeOverview) -> Vec<Self> {
        let silent = status.committee.iter().flat_map(|it| &it.silent_seats);
        let rows = committee.members.iter().map(|seat| Self {
            name: seat.name.to_string(),
            is_primary: committee.primary == Some(seat.seat),
            is_silent: silent.clone().any(|name| *name == seat.name),
            signed: seat.committed,
        });
        rows.collect()
    }
}

pub(super) fn quorum_text(committee: &CommitteeOverview) -> Text {
    let (quorum, seats, epoch) = (u64::from(committee.quorum), u64::from(committee.n), committee.epoch);
    let view = committee.view.map(|view| t!("cluster-epoch-and-view", epoch, view));
    Text::paragraph([Some(t!("cluster-signatures-needed", quorum, seats)), view])
}
