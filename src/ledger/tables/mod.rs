//! The tables: records, keys, and the transaction that collects the changes of a log entry.

pub(crate) mod archive;
pub(crate) mod ballot_form;
pub mod duties;
pub(crate) mod epochs;
pub(crate) mod events;
pub(crate) mod genesis;
pub(crate) mod lists;
pub(crate) mod record;
pub(crate) mod space_index;
pub(crate) mod statement;
pub(crate) mod table;
pub(crate) mod terms;
pub(crate) mod transaction;
pub(crate) mod tree;
