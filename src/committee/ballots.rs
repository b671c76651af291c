//! Carries ballots to the validators beside the log, so that a leader cannot drop one unnoticed.

pub(crate) mod fetch;
pub(crate) mod forwarder;
pub(crate) mod held;
pub(crate) mod kept;
