//! A node. `start` puts it together from its parts, `running` stops them, and `process` does both for `aegis serve`.

mod admission;
mod alarms;
pub(crate) mod api_certificate;
mod backend;
mod cleaning;
mod comparison;
mod connections;
pub(crate) mod data_folder;
mod drafts;
mod founders;
mod leaderless;
mod machine;
mod own_records;
mod preparer;
pub(crate) mod process;
mod received;
mod recorder;
mod renewal;
mod replica;
mod running;
mod seat;
pub(crate) mod servers;
pub(crate) mod setup;
mod start;
mod tasks;
mod validator_links;

pub use admission::AdmissionControl;
pub use running::Node;
pub use start::start;
