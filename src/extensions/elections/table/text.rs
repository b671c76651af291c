//! What the texts in cells and headings can mean.

pub(crate) mod cells;
pub(crate) mod commas;
pub(crate) mod form;
pub(crate) mod heading;
pub(crate) mod identity;
pub(crate) mod scale;
pub(crate) mod spellings;
