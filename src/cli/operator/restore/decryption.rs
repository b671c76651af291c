//! Reads backups through the program that the operator has named after `--`.

use std::fs::File;
use std::io::{self, Read as _, Write};
use std::path::Path;
use std::process::{Command, Stdio};

use aegis_offline::{LogFile, starts_like_backup};

use crate::terminal::failure::{Exit, Failure};

/// Returns true if the file can be read as it is, and more than once.
pub(in crate::operator) fn is_plain(file: &Path) -> bool {
    let mut start = [0; 8];
    file.is_file()
        && File::open(file).and_then(|mut file| file.read_exact(&mut start)).is_ok()
        && (starts_like_backup(&start) || LogFile::starts_like_one(&start))
}

/// Copies a file or a pipe. A file that is not plain passes through the program, if there is one.
pub(super) fn copy(file: &Path, program: &[String], to: &mut dyn Write) -> Result<(), Failure> {
    let unreadable = || Failure::context(format!("cannot read {}", file.display()));
    let mut input = File::open(file).map_err(unreadable())?;
    let Some((name, arguments)) = program.split_first().filter(|_| !is_plain(file)) else {
        return io::copy(&mut input, to).map(drop).map_err(unreadable());
    };
    let unstarted = || Failure::context(format!("cannot run {name}"));
    let started = Command::new(name).args(arguments).stdin(input).stdout(Stdio::piped()).spawn();
    let mut child = started.map_err(unstarted())?;
    let copied = io::copy(&mut child.stdout.take().expect("it is a pipe"), to);
    let status = child.wait().map_err(unstarted())?;
    copied.map_err(unreadable())?;
    if status.success() {
        Ok(())
    } else {
        Err(Failure::say(Exit::Negative, format_args!("{name} cannot read {} ({status})", file.display())))
    }
}
