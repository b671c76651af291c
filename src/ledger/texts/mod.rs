//! Erasing texts: orders, retention rules, and carrying them out.

pub(crate) mod erasing;
pub(crate) mod moving;
pub(crate) mod orders;
pub(crate) mod overrides;
mod repeating;
pub(crate) mod retention;
