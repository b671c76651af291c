//! Spaces: groups of agents that decide separately.

use std::collections::BTreeMap;

use aegis_ledger::{Archive, ArchiveError, Category, LedgerTime, Name, Quota, SpaceId, SpaceRecord, query};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::erasures::Erasure;
use crate::page;
use crate::path::ApiPath;
use crate::values::{Extensible, Time};

pub const LIST: ApiPath<SpaceList> = ApiPath::new("/spaces");
pub const OF_CALLER: ApiPath<CallerSpace> = ApiPath::new("/caller/space");
pub const SIZE: ApiPath<SpaceSize> = ApiPath::new("/spaces/{id}/size");
pub const READ: ApiPath<Space> = ApiPath::new("/spaces/{id}");

/// A space: a group of agents that decide separately from others.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Space {
    /// The space's name.
    #[schema(value_type = String)]
    pub space: Name,
    /// The name that people read, or null if the space has only its `space`.
    #[schema(required = true)]
    pub title: Option<String>,
    /// The space's id. The ids of its agents begin with it, and its proposals name it as `space`.
    #[schema(value_type = String, example = "9f2c01d4e8a7b365")]
    pub id: SpaceId,
    /// Whether everybody may read the space's data.
    pub public: bool,
    /// When the space was created.
    #[schema(value_type = String, format = DateTime)]
    pub created_at: Time,
    /// The number of members.
    pub members: u32,
    /// The size of the space's documents, ballots and justifications, in bytes.
    pub bytes: u64,
    /// The number of proposals that are not decided yet.
    #[schema(value_type = u32)]
    pub open_proposals: Option<u32>,
    /// The number of ballots that were cast today (UTC).
    #[schema(value_type = u32)]
    pub ballots_today: Option<u32>,
    /// The limits of the space.
    pub quota: SpaceQuota,
    /// The names of the policies that the space has chosen, by category. For other categories, the cluster's policies
    /// apply.
    #[schema(value_type = BTreeMap<String, String>)]
    pub policies: BTreeMap<Extensible<Category>, Name>,
    /// The order to delete the space. Absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deletion: Option<Erasure>,
}

/// The room that a space takes in the tables.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SpaceSize {
    /// The bytes of all its rows before compression, without the audit log. Null below level 7, and until a cluster that
    /// has risen to it has indexed its older rows.
    pub stored_bytes: Option<u64>,
}

/// The limits of a space. A limit that is null does not apply.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[schema(as = Quota)]
pub struct SpaceQuota {
    /// The maximum number of members.
    pub members: Option<u32>,
    /// The maximum number of proposals that are not decided yet.
    pub open_proposals: Option<u32>,
    /// The maximum number of ballots per day (UTC). From level 3 on, each voter can still vote once a day on each
    /// proposal.
    pub ballots_a_day: Option<u32>,
    /// The maximum size of documents, ballots and justifications, in megabytes (1,000,000 bytes).
    pub megabytes: Option<u32>,
}

impl From<SpaceQuota> for Quota {
    fn from(quota: SpaceQuota) -> Self {
        Self {
            members: quota.members,
            open_proposals: quota.open_proposals,
            ballots_a_day: quota.ballots_a_day,
            megabytes: quota.megabytes,
        }
    }
}

impl Space {
    /// Describes a space at the time `now`.
    pub fn read(
        archive: &dyn Archive,
        space: SpaceRecord,
        open_proposals: u32,
        now: LedgerTime,
    ) -> Result<Self, ArchiveError> {
        let title = query::look(archive, Some(&space.id))?.title;
        let deletion = query::space_deletion(archive, &space.id)?;
        Ok(Self {
            deletion: deletion.map(|(no, order)| Erasure::new(no, &order)),
            ..Self::new(space, title, open_proposals, now)
        })
    }

    /// Describes a space at the time `now`, and leaves `deletion` empty.
    pub fn new(space: SpaceRecord, title: Option<String>, open_proposals: u32, now: LedgerTime) -> Self {
        let ballots_today = space.ballots_on_day_of(now);
        let policies = space.policies.into_iter();
        Self {
            deletion: None,
            space: space.name,
            title,
            id: space.id,
            public: space.is_public,
            created_at: Time(space.created_at),
            members: space.members,
            bytes: space.bytes,
            open_proposals: Some(open_proposals),
            ballots_today: Some(ballots_today),
            quota: SpaceQuota {
                members: space.quota.members,
                open_proposals: space.quota.open_proposals,
                ballots_a_day: space.quota.ballots_a_day,
                megabytes: space.quota.megabytes,
            },
            policies: policies.map(|(category, name)| (category.into(), name)).collect(),
        }
    }
}

/// A page of the list of spaces.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SpaceList {
    /// The spaces that you may read, sorted by id. The space `default` always exists and is not listed.
    pub spaces: Vec<Space>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(SpaceList, spaces: Space);

/// The space of whoever has sent a request.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct CallerSpace {
    /// The id of the space, or null for `default`. Administrators and callers without a token have that one.
    #[schema(value_type = Option<String>)]
    pub space: Option<SpaceId>,
    /// The agent who owns the token. It is absent for other callers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub agent_id: Option<aegis_ledger::AgentId>,
}
