//! Reads lists of members as people save them, and decides whom to invite. Nothing here reads a file or asks a node.
//!
//! [`MemberList::read`] finds the headings and turns each row into a person. [`MemberList::plan`] compares these people
//! with those who were invited before. Both refuse a row instead of guessing, since a wrong guess gives somebody a vote.

mod columns;
mod error;
mod layout;
mod name;
mod person;
mod plan;
mod read;
#[cfg(test)]
mod tests;
mod text;
mod typed;

pub use columns::{ListColumn, Meaning};
pub use error::{BYTES_MAX, ROWS_MAX, RefusedRow, RowFault, UnreadableList};
pub use person::{ListedPerson, RowFingerprint};
pub use plan::{KnownPerson, KnownState, ListPlan, PlanRules, PlannedRow, RowStep};
pub use read::{MemberList, Understood};
pub(crate) use typed::TypedPerson;
