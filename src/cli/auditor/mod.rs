//! Commands that verify decisions.

pub(crate) mod audit;
pub(crate) mod checkpoint;
pub(crate) mod export;
pub(crate) mod post_quantum;
pub(crate) mod verify;
