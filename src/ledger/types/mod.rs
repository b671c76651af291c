//! Basic types: ids, numbers, enumerations and events.

pub(crate) mod audit;
pub(crate) mod choice;
pub mod codec;
pub(crate) mod colour;
pub(crate) mod condition;
pub(crate) mod counting;
pub(crate) mod event;
pub(crate) mod ids;
pub(crate) mod image;
pub(crate) mod joint_key;
pub(crate) mod kinds;
pub(crate) mod level;
pub(crate) mod lifecycle;
pub(crate) mod number;
pub(crate) mod numbers;
pub(crate) mod principal;
pub(crate) mod salted;
pub(crate) mod signing;
pub(crate) mod tally_version;
pub(crate) mod tier;
