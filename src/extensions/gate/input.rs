//! Describes the standard input of a command that `aegis gate` runs.

use std::fs;
use std::io::{self, IsTerminal as _};
use std::path::Path;

use rustix::fs::{FileType, fstat};

/// Describes the source of standard input to approvers; `None` if it is a terminal, empty or closed.
pub(super) fn standard_input() -> Option<String> {
    let input = io::stdin();
    let kind = FileType::from_raw_mode(fstat(&input).ok()?.st_mode);
    let path = fs::read_link("/proc/self/fd/0").ok();
    let is_empty = path.as_deref() == Some(Path::new("/dev/null"));
    if is_empty || input.is_terminal() {
        return None;
    }
    Some(match (kind, path) {
        (FileType::RegularFile, Some(path)) => path.to_string_lossy().into_owned(),
        (FileType::RegularFile, None) => "a file".to_owned(),
        (FileType::Fifo, _) => "a pipe".to_owned(),
        (FileType::Socket, _) => "a connection".to_owned(),
        _ => "a device".to_owned(),
    })
}
