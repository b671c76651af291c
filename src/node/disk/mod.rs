//! The node's files: opening the data folder, watching it, and the records that belong to this machine.

pub(crate) mod cleaning_failure;
pub mod data_folder;
pub(crate) mod file_budget;
pub(crate) mod lost_files;
pub(crate) mod own_records;
pub mod ownership;
