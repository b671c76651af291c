//! Prints the results of measurements.

use std::fs::OpenOptions;
use std::io::Write as _;
use std::path::Path;

use aegis_bench::{BallotRun, MeasuredRun};
use serde::Serialize;

use crate::connection::context::Context;
use crate::terminal::failure::Failure;

pub(super) fn show<R: MeasuredRun>(context: &mut Context<'_>, runs: &[R]) -> Result<(), Failure> {
    show_rows(context, R::HEADING, runs, R::row)
}

/// Prints the runs as a table, or as JSON with `-o json`.
pub(super) fn show_rows<R: Serialize>(
    context: &mut Context<'_>,
    heading: &str,
    runs: &[R],
    row: fn(&R) -> String,
) -> Result<(), Failure> {
    context.console.show(&runs, table(heading, runs, row))
}

fn table<R>(heading: &str, runs: &[R], row: fn(&R) -> String) -> String {
    let lines = std::iter::once(heading.to_owned()).chain(runs.iter().map(row));
    lines.collect::<Vec<_>>().join("\n")
}

/// Appends the table to a file.
pub(super) fn append_markdown(path: &Path, runs: &[BallotRun]) -> Result<(), Failure> {
    let append = || {
        let mut file = OpenOptions::new().create(true).append(true).open(path)?;
        writeln!(file, "{}\n", table(BallotRun::HEADING, runs, BallotRun::row))
    };
    append().map_err(Failure::context(format!("cannot write {}", path.display())))
}
