//! Log entries, and how they change the ledger.

pub mod acts;
pub(crate) mod apply;
mod automatic;
pub(crate) mod closing;
pub(crate) mod command;
pub(crate) mod events;
pub(crate) mod founding;
pub(crate) mod members;
pub(crate) mod order;
pub(crate) mod orders;
pub(crate) mod post_quantum;
pub(crate) mod precheck;
pub(crate) mod prepared;
pub(crate) mod proof;

pub(crate) use acts::Act;
pub(crate) use command::{Command, Entry};
pub(crate) use founding::{Founding, signed_tables};
pub(crate) use orders::{CheckedOrder, OrderAuthor, Ordered};
