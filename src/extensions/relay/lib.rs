//! Registers a body in its parent, and relays votes between the two. This is `aegis federation`.

mod error;
mod join;
mod parent_file;
mod relay;
mod requests;

pub use error::RelayError;
pub use join::{Joining, register};
pub use parent_file::{ParentAccess, ParentFile};
pub use relay::BodyRelay;
pub use requests::Body;
