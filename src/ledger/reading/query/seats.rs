//! What a seat of the committee reads to check a closing, and to sign.

pub(crate) mod anchor;
pub(crate) mod contributions;
pub(crate) mod inclusion;
pub(crate) mod recount;
pub(crate) mod signing;
pub(crate) mod succession;
pub(crate) mod timing;
