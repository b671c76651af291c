//! Federations: a body decides for itself, and its result becomes its ballot in a parent.
//!
//! The parent needs none of this to count: for it, a body is an agent whose key nobody holds.

pub(crate) mod question;
pub(crate) mod report;
#[cfg(test)]
mod tests;

pub(crate) use question::{BodyBallot, BodyVote};
pub(crate) use report::BodyReport;
