//! Demonstrations, test clusters, keys and completions.

pub(crate) mod completions;
pub(crate) mod demo;
pub(crate) mod dev;
pub(crate) mod first_votes;
pub(crate) mod keygen;
pub(crate) mod next;
mod trial_agents;
pub(crate) mod trial_registrar;
