//! Reading the stored tables.

pub(crate) mod erased_rows;
pub mod query;
pub(crate) mod remains;
pub(crate) mod visible;
pub(crate) mod without_spaces;
