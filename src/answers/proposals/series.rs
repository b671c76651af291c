//! Recurring votes.

use aegis_ledger::{Interval, ProposalNo, Repeats, Series, ZoneOffsets};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Text, Time};

/// The position of a proposal in a series of recurring votes.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Series)]
pub struct SeriesPosition {
    /// The id of the first proposal.
    #[schema(value_type = String)]
    pub first: Text<ProposalNo>,
    /// The position in the series, from 1. Votes that did not happen are counted too.
    pub place: u32,
    /// The id of the next proposal, or null if there is none. To end the series, cancel the next proposal before its
    /// voting opens.
    #[schema(value_type = Option<String>)]
    pub next: Option<Text<ProposalNo>>,
    /// Why the series ended early. Otherwise null.
    pub ended: Option<String>,
}

impl From<&Series> for SeriesPosition {
    fn from(series: &Series) -> Self {
        Self {
            first: Text(series.first),
            place: series.place,
            next: series.next.map(Text),
            ended: series.ended.as_ref().map(ToString::to_string),
        }
    }
}

/// The interval and the end of a series of recurring votes, as its author has set them.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SeriesPlan {
    /// The time between two votes, like `{"weeks": 1}`.
    #[schema(value_type = BTreeMap<String, u32>)]
    pub every: Interval,
    /// The number of votes, including the first one. Null if the series ends at a time.
    pub times: Option<u32>,
    /// The latest time at which a vote can open. Null if the series has a number of votes.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub until: Option<Time>,
    /// The name of the time zone in which the votes keep their local time, or null if they follow UTC.
    pub time_zone: Option<String>,
}

impl SeriesPlan {
    pub(super) fn new(repeats: &Repeats, zone: Option<&ZoneOffsets>) -> Self {
        Self {
            every: repeats.every,
            times: repeats.times,
            until: repeats.until.map(Time),
            time_zone: zone.map(|zone| zone.name.clone()),
        }
    }
}
