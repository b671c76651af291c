//! The limit of files that this process may have open.

use std::io;

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

/// Raises the limit to the highest value that the process may set. Containers and services often start with 1,024,
/// which the connections of a few clients can use up.
pub fn raise_limit() -> io::Result<()> {
    let limits = getrlimit(Resource::Nofile);
    let raised = Rlimit { current: limits.maximum, ..limits };
    Ok(setrlimit(Resource::Nofile, raised)?)
}

/// Returns `None` if there is no limit.
pub fn limit() -> Option<u64> {
    getrlimit(Resource::Nofile).current
}
