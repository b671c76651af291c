//! Agents by name, for people: a sorted list, the names of ids, and groups.

use std::collections::BTreeSet;

use aegis_ledger::{AgentId, Name, Role, SpaceId, Standing};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::page;
use crate::path::ApiPath;
use crate::values::{Extensible, Time};

pub const LIST: ApiPath<PersonList> = ApiPath::new("/people");
pub const NAMES: ApiPath<PersonNames> = ApiPath::new("/people/names");
pub const GROUPS: ApiPath<GroupList> = ApiPath::new("/groups");

/// The most ids in one request for [`NAMES`].
pub const IDS_MAX: usize = 100;

/// An agent as other people know it.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct NamedAgent {
    /// The agent's id.
    #[schema(value_type = String)]
    pub agent_id: AgentId,
    /// The agent's display name.
    pub name: String,
    /// A short part of the id that tells the agent from others of its space whose names look the same. Show it in
    /// parentheses after the name. Null if no other name looks the same.
    pub distinction: Option<String>,
    /// The agent's space, or null for `default`.
    pub space: Option<NamedSpace>,
    /// The agent's role in its space: `reader`, `member`, `manager` or `owner`.
    #[schema(value_type = String)]
    pub role: Extensible<Role>,
    /// The agent's groups.
    #[schema(value_type = Vec<String>)]
    pub groups: BTreeSet<Name>,
    /// The agent's voting weight in whole units.
    pub weight: u32,
    /// `active`, `restricted`, `quarantined`, `escalated`, `removed` or `terminated`.
    #[schema(value_type = String)]
    pub status: Extensible<Standing>,
    /// The time of the registration.
    #[schema(value_type = String, format = DateTime)]
    pub registered_at: Time,
}

impl NamedAgent {
    /// The name as plain text, with its distinction if it has one.
    pub fn label(&self) -> String {
        match &self.distinction {
            Some(distinction) => format!("{} ({distinction})", self.name),
            None => self.name.clone(),
        }
    }
}

/// The id and the name of a space.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct NamedSpace {
    /// The space's id.
    #[schema(value_type = String, example = "9f2c01d4e8a7b365")]
    pub id: SpaceId,
    /// The space's name.
    #[schema(value_type = String)]
    pub name: Name,
}

/// A page of the members of a space.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PersonList {
    /// The members, sorted by name.
    pub people: Vec<NamedAgent>,
    /// The number of members on all pages of this list.
    pub total: u64,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(PersonList, people: NamedAgent);

/// The agents with the requested ids.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct PersonNames {
    /// The agents, in the order of the request. Ids that are unknown, or that you may not read, are left out.
    pub people: Vec<NamedAgent>,
}

/// A group of agents.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct Group {
    /// The group's name.
    #[schema(value_type = String)]
    pub name: Name,
    /// The number of its members.
    pub members: u64,
}

/// A page of the groups of a space.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct GroupList {
    /// The groups, sorted by name.
    pub groups: Vec<Group>,
    /// The `cursor` of the next page, or null if there is none.
    pub next_cursor: Option<String>,
}

page!(GroupList, groups: Group);
