//! The paths below the API's base that only mirrors have.

use aegis_answers::{BASE, Raw, Target};

pub(crate) const STATUS: &str = "/mirror/status";

/// `file` is `certificate` or `bundle`.
pub(crate) fn closing_file(incarnation: u64, ordinal: u64, file: &str) -> Target<Raw> {
    Target::raw(format!("/mirror/closings/{incarnation}/{ordinal}/{file}"))
}

/// The path of a target from the root of the server.
pub(crate) fn from_root(target: &Target<Raw>) -> String {
    format!("{BASE}{}", target.as_str())
}
