//! What the node's validators need of it: their keys, their shared state, and the delays of the other seats.

pub(crate) mod delays;
pub(crate) mod key_choice;
pub mod seat_keys;
pub(crate) mod validator_links;
