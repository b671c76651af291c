//! Demonstrations, test clusters, measurements, keys and election files.

pub(crate) mod bench;
pub(crate) mod completions;
pub(crate) mod count;
pub(crate) mod demo;
pub(crate) mod dev;
pub(crate) mod first_votes;
pub(crate) mod import;
pub(crate) mod keygen;
pub(crate) mod next;
pub(crate) mod trial_registrar;
