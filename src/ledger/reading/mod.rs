//! Reading the stored tables.

pub mod query;
pub(crate) mod remains;
pub(crate) mod visible;
