//! `aegis count`: counts an election file without a cluster, with the ledger's own code.

mod remarks;
mod report;
mod rules;
#[cfg(test)]
mod tests;

use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use aegis_elections::{Election, ReadOptions};
use clap::Args;

use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;
use crate::voter::sheet;
pub(crate) use remarks::remarks;
pub(crate) use rules::seats;
use rules::{CountRuleArgs, FileCount};

#[derive(Debug, Args)]
pub(crate) struct CountArgs {
    /// The election file: PrefLib (.soc, .soi, .toc, .toi, .cat), .blt, ABIF, Pabulib (.pb), or a table (.csv, .xlsx) with
    /// a ballot in each row
    file: PathBuf,
    #[command(flatten)]
    rules: CountRuleArgs,
    #[command(flatten)]
    reading: ElectionFileArgs,
}

#[derive(Debug, Args)]
pub(crate) struct ElectionFileArgs {
    /// The file's text encoding, like utf-8, windows-1252 or shift_jis; by default it is detected
    #[arg(long, value_name = "NAME")]
    encoding: Option<String>,
    /// End a ballot where it leaves out more than this many ranks in a row; the law of Maine says 1
    #[arg(long, value_name = "N", hide_short_help = true)]
    max_skipped_ranks: Option<usize>,
    /// The question to count if a table has several: its number, or a part of its text
    #[arg(long)]
    question: Option<String>,
    /// The column of a table with the weight of each ballot; by default one with a heading like `weight` or `voting power`
    #[arg(long, value_name = "COLUMN")]
    weights: Option<String>,
    /// A column of a table that has a candidate's ranks, although it looks like something else; can be repeated
    #[arg(long, value_name = "COLUMN")]
    candidate: Vec<String>,
    /// A column of a table that is not counted; can be repeated
    #[arg(long, value_name = "COLUMN")]
    ignore: Vec<String>,
}

impl ElectionFileArgs {
    /// Reads a file, and prints the remarks about it.
    pub(crate) fn read(&self, context: &mut Context<'_>, file: &Path) -> Result<Election, Failure> {
        let options = ReadOptions {
            encoding: self.encoding.clone(),
            skipped_ranks_max: self.max_skipped_ranks,
            question: self.question.clone(),
            weights: self.weights.clone(),
            candidates: self.candidate.clone(),
            ignored: self.ignore.clone(),
        };
        let election = aegis_elections::read(file, &options).map_err(Failure::failed)?;
        for remark in &election.remarks.file {
            context.console.note(plain(remark))?;
        }
        Ok(election)
    }
}

pub(crate) fn run(context: &mut Context<'_>, args: &CountArgs) -> Result<(), Failure> {
    let election = args.reading.read(context, &args.file)?;
    let counted = args.rules.count(&election)?;
    if context.wants_json() {
        return context.console.json(&report::report(&election, &counted));
    }
    context.console.line(render(&election, &counted))
}

fn render(election: &Election, counted: &FileCount) -> String {
    let names = election.names();
    let seats = counted.settings.seats;
    let found = match counted.results.as_slice() {
        [one] => sheet::render(&one.count, &names),
        several => {
            let winners = if seats == 1 { "WINNER" } else { "ELECTED" };
            let mut table = TextTable::new(&["METHOD", winners, ""]);
            for result in several {
                let (who, how) = result.count.leader(&names);
                table.row(&[&result.method.as_str(), &who, &how]);
            }
            table.to_string()
        }
    };
    let mut text = election
        .title
        .as_deref()
        .map_or_else(String::new, |title| plain(title) + "\n");
    let (voters, candidates) = (election.voters(), names.len());
    let weighted = if election.is_weighted() {
        " weighted"
    } else {
        ""
    };
    let seats = if seats == 1 {
        String::new()
    } else {
        format!(", {seats} seats")
    };
    write!(
        text,
        "{voters}{weighted} ballots, {candidates} candidates{seats}\n\n{found}"
    )
    .expect("writing to a string cannot fail");
    match counted.remarks(election).as_slice() {
        [] => text,
        remarks => format!("{text}\n\n{}", remarks.join("\n")),
    }
}
