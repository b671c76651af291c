//! The paths and answers of the API, in a module for each resource. Nodes write these types; pages, the command line
//! and other clients read them. They do not depend on HTTP.
//!
//! A reader can be older or newer than the node. So readers ignore unknown fields, a field that a released node lacks
//! has a default, and a word from a list that can grow is [`Extensible`].
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

pub mod advice;
pub mod agents;
pub mod analysis;
pub mod approval_rules;
pub mod approvals;
pub mod audit;
mod batch;
pub mod bundle;
pub mod cluster;
pub mod comments;
pub mod committee;
mod condition;
pub mod drafts;
pub mod erasures;
pub mod events;
pub mod export;
pub mod governance;
pub mod incarnations;
pub mod invitations;
pub mod looks;
pub mod meetings;
pub mod node;
mod numbers;
pub mod outcomes;
pub mod parameters;
mod path;
pub mod people;
mod problem;
pub mod proposals;
mod remedy;
pub mod results;
pub mod schema;
pub mod search;
pub mod shared;
pub mod signers;
pub mod spaces;
pub mod sybil;
mod text;
pub mod tiers;
pub mod tokens;
mod values;
pub mod votes;

pub use aegis_crypto::json::digits::rounded_number;
pub use batch::ItemRefused;
pub use condition::{Condition, NoticedBy};
pub use numbers::exact_json;
pub use path::{ApiPath, BASE, PAGE_ITEMS_MAX, Page, Raw, Target};
pub use problem::{DocumentNeeds, ProblemDocument};
pub use remedy::{RemedyCommand, quoted};
pub use text::plain;
pub use values::{Decimal, Extensible, Text, Time};
