//! Finds the space of each row, and keeps the [index by space](crate::tables::space_index) up to date.

pub(crate) mod owner;
mod proposals;
mod upkeep;

pub(crate) use owner::{RowKey, RowOwner};
