//! What commands share: the client and its settings, keys, signed commands, and waiting.

pub(crate) mod advice;
pub(crate) mod certificates;
pub(crate) mod chat;
pub(crate) mod cluster_settings;
pub(crate) mod comparison;
pub(crate) mod context;
pub(crate) mod deciders;
pub(crate) mod electors;
pub(crate) mod node_files;
pub(crate) mod orders;
pub(crate) mod polling;
pub(crate) mod schedule;
pub(crate) mod settings;
pub(crate) mod space;
pub(crate) mod steps;
pub(crate) mod verification;
pub(crate) mod waiting;
pub(crate) mod whole_list;
