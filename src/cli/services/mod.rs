//! The commands with which programs read what was decided.

pub(crate) mod follow;
pub(crate) mod parameter;
mod trust;
