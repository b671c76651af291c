//! Applies committed entries to the machine.

pub(crate) mod applier;
pub(crate) mod overlay;
pub(crate) mod roster;
pub(crate) mod state;
