//! Erasing texts: orders, retention rules, and carrying them out.

pub(crate) mod erasing;
pub(crate) mod moving;
pub(crate) mod orders;
pub(crate) mod overrides;
mod repeating;
pub(crate) mod retention;

pub(crate) use erasing::{can_be_voted_on_again, is_document_erased, rows_after, vote_of, without_appeals};
pub(crate) use orders::ERASURE_DELAY_S;
pub(crate) use retention::{check_days, owned_space};
