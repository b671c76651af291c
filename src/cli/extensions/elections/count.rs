//! `aegis election count`: counts an election file without a cluster, with the ledger's own code.

mod budget;
mod field;
mod importable;
mod reading;
mod remarks;
mod report;
mod rules;
#[cfg(test)]
mod tests;

use std::fmt::Write as _;
use std::path::PathBuf;

use aegis_elections::Election;
use aegis_explain::OptionNames;
use clap::Args;

use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;
use crate::voter::sheet;
pub(crate) use importable::COUNT_IT;
pub(crate) use reading::ElectionFileArgs;
pub(crate) use reading::confirm_reading;
use remarks::remarks;
pub(crate) use rules::CountRuleArgs;
use rules::FileCount;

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

pub(crate) fn run(context: &mut Context<'_>, args: &CountArgs) -> Result<(), Failure> {
    let mut election = args.reading.read(context, &args.file, &args.rules)?;
    let counted = args.rules.count(&mut election)?;
    confirm_reading(&mut context.console, &mut election)?;
    show(context, &election, &counted)
}

pub(crate) fn show(context: &mut Context<'_>, election: &Election, counted: &FileCount) -> Result<(), Failure> {
    for remark in counted.budget_remarks(election) {
        context.console.note(plain(&remark));
    }
    context.console.show(&report::report(election, counted), render(election, counted))
}

fn render(election: &Election, counted: &FileCount) -> String {
    let names = election.names();
    let names = OptionNames { names: &names, has_tie_order: counted.field.has_tie_order() };
    let seats = counted.settings.seats;
    let found = match counted.results.as_slice() {
        [one] => sheet::render(&one.count, names),
        several => {
            let winners = if seats == 1 { "WINNER" } else { "ELECTED" };
            let mut table = TextTable::new(&["METHOD", winners, ""]);
            for result in several {
                let (who, how) = result.count.leader(names);
                table.row(&[&result.method.as_str(), &who, &how]);
            }
            table.to_string()
        }
    };
    let mut text = election.title.as_deref().map_or_else(String::new, |title| plain(title) + "\n");
    let (voters, candidates) = (election.voters(), names.names.len());
    let weighted = if election.is_weighted() { " weighted" } else { "" };
    let seats = if seats == 1 { String::new() } else { format!(", {seats} seats") };
    let reading = plain(&election.reading.to_string());
    write!(text, "{voters}{weighted} ballots, {candidates} candidates{seats}\n{reading}\n\n{found}")
        .expect("writing to a string cannot fail");
    match counted.remarks(election).as_slice() {
        [] => text,
        remarks => format!("{text}\n\n{}", Vec::from_iter(remarks.iter().map(|it| plain(it))).join("\n")),
    }
}
