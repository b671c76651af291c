//! Shared state: counters, sets and registers that the agents of a space change without a Raft majority.

use aegis_ledger::AgentId;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use crate::path::{ApiPath, Raw};
use crate::values::Extensible;
use crate::{page, schema};

pub const LIST: ApiPath<SharedList> = ApiPath::new("/shared");
pub const READ: ApiPath<SharedObject> = ApiPath::new("/shared/{name}");
pub const REGISTER: ApiPath<SharedObject> = ApiPath::new("/shared/{name}");
pub const CHANGE: ApiPath<SharedObject> = ApiPath::new("/shared/{name}");
pub const DELETE: ApiPath<Raw> = ApiPath::new("/shared/{name}");

/// The type of a shared object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum SharedType {
    /// A counter that only grows.
    GCounter,
    /// A counter that grows and shrinks.
    PnCounter,
    /// A set of strings, in which adding wins over a concurrent removal.
    OrSet,
    /// A JSON value, of which the last one written wins.
    LwwRegister,
}

/// A shared object, as this node knows it.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SharedObject {
    /// The object's name in its space.
    pub name: String,
    /// The object's type.
    #[schema(value_type = SharedType)]
    pub r#type: Extensible<SharedType>,
    /// The agent that registered the object.
    #[schema(value_type = String)]
    pub creator: AgentId,
    /// The number of a counter, the sorted strings of a set, or the value of a register (null before its first write).
    pub value: Value,
    /// The version of this answer. Send it as `after` to wait for a change.
    pub version: String,
    /// Only for a register: the `time_ms` for your next write.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub write_time_ms: Option<u64>,
    /// Only after a write: the number of nodes that are known to have it on disk.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub copies: Option<usize>,
}

/// A page of the shared objects of a space, by name.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SharedList {
    /// The objects.
    pub objects: Vec<SharedSummary>,
    /// The `cursor` of the next page, or null on the last one.
    pub next_cursor: Option<String>,
}

page!(SharedList, objects: SharedSummary);

/// A shared object in a list.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct SharedSummary {
    /// The object's name in its space.
    pub name: String,
    /// The object's type.
    #[schema(value_type = SharedType)]
    pub r#type: Extensible<SharedType>,
}

/// Registers a shared object.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct NewSharedObject {
    /// The object's type.
    pub r#type: SharedType,
}

/// A change of a shared object. Give exactly one of `increment`, `add`, `remove` and `set`.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields)]
pub struct SharedChangeRequest {
    /// A random name for this request. A request that is sent again with the same `id` applies once.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<schema::IdempotencyKey>)]
    pub id: Option<String>,
    /// Registers the object with this type if it does not exist.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub r#type: Option<SharedType>,
    /// The number to add to a counter. Only a `pn_counter` accepts a negative one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub increment: Option<i64>,
    /// The string to add to a set.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub add: Option<String>,
    /// The string to remove from a set.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub remove: Option<String>,
    /// The new value of a register. It can be null.
    #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "present")]
    pub set: Option<Value>,
    /// With `set`: the `write_time_ms` that you have just read. The write then never replaces a later one, however late it
    /// is sent again. Without it, the write gets the time at which it arrives.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub time_ms: Option<u64>,
}

/// Reads `null` as a value, and not as an absent field.
fn present<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Value>, D::Error> {
    Value::deserialize(deserializer).map(Some)
}
