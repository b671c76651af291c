//! The options that say how to read an election file.

use std::path::Path;

use aegis_elections::{CellContent, Election, Expectation, ReadElectionError, ReadFlag, ReadOptions, RepeatedVoters};
use clap::{Args, ValueEnum};

use super::CountRuleArgs;
use crate::connection::context::Context;
use crate::terminal::console::{Console, plain};
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::shell::quoted;

const OTHER_READING: &str = "`aegis election count --help` lists the options that say how to read a table";

#[derive(Debug, Args)]
pub(crate) struct ElectionFileArgs {
    /// The file's text encoding, like windows-1252 or shift_jis, if it is not UTF-8 and has no byte order mark
    #[arg(long, value_name = "NAME", hide_short_help = true)]
    encoding: Option<String>,
    /// End a ballot where it leaves out more than this many ranks in a row; the law of Maine says 1
    #[arg(long, value_name = "N", hide_short_help = true)]
    max_skipped_ranks: Option<usize>,
    /// Fail unless the file is read as this many ballots, including blank ones
    #[arg(long, value_name = "N")]
    expect_ballots: Option<u64>,
    /// Fail unless the file is read with exactly these candidates, in any order, with commas between them; can be repeated
    #[arg(long, value_name = "NAMES", value_parser = clap::builder::NonEmptyStringValueParser::new())]
    expect_candidates: Vec<String>,
    /// The question to count if a table has several: its number, or a part of its text
    #[arg(long)]
    question: Option<String>,
    /// The column of a table with the weight of each ballot; by default one with a heading like `weight` or `voting power`
    #[arg(long, value_name = "COLUMN", hide_short_help = true)]
    weights: Option<String>,
    /// A column of a table that has a candidate's ranks or ticks, although it looks like something else; can be repeated
    #[arg(long, value_name = "COLUMN", hide_short_help = true)]
    candidate: Vec<String>,
    /// A column of a table that is not counted; can be repeated
    #[arg(long, value_name = "COLUMN")]
    ignore: Vec<String>,
    /// What the cells of a table say; by default it is detected, and a table with two readings is refused
    #[arg(long, value_enum, value_name = "KIND")]
    cells: Option<CellsArg>,
    /// The line of a table with its headings, or 0 if it has none
    #[arg(long, value_name = "LINE", hide_short_help = true)]
    headings: Option<u64>,
    /// A line of a table that sums up the others, or 0 if none does; can be repeated
    #[arg(long, value_name = "LINE", hide_short_help = true)]
    sums: Vec<u64>,
    /// The table has a column for each ballot, and a row for each candidate or choice
    #[arg(long, hide_short_help = true)]
    transpose: bool,
    /// The table has a row for each ballot, although it looks like the other way round
    #[arg(long, conflicts_with = "transpose", hide_short_help = true)]
    no_transpose: bool,
    /// A column of a table with a choice of each ballot, if the headings do not show their order; repeat it, the best first
    #[arg(long, value_name = "COLUMN", conflicts_with = "question", hide_short_help = true)]
    choice: Vec<String>,
    /// The rows that count if a voter has several; by default such a table is refused
    #[arg(long, value_enum, value_name = "WHICH", hide_short_help = true)]
    repeated_voters: Option<RepeatedArg>,
    /// Also count the answers to a form that were not submitted
    #[arg(long, hide_short_help = true)]
    unfinished: bool,
    /// The names of the candidates that a table calls 1, 2, 3, with commas between them; repeat it if names have commas
    #[arg(long, value_name = "NAMES", hide_short_help = true)]
    names: Vec<String>,
    /// Read a cell of a table as another text, or as empty: `Anne=Ann`, `0=`; can be repeated
    #[arg(long, value_name = "CELL=TEXT", value_parser = replacement, hide_short_help = true, allow_hyphen_values = true)]
    replace: Vec<(String, String)>,
    /// With `condorcet`, read "No opinion" as the last rank; by default the ballot counts in no pair with that candidate
    #[arg(long, hide_short_help = true)]
    no_opinion_last: bool,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum CellsArg {
    /// Numbers of which 1 is the best, or lists with the best first
    Ranks,
    /// Numbers of which the highest is the best
    Scores,
    /// Ticks, or names in no order
    Approvals,
    /// One candidate in each cell, also if it is a number or has commas
    Choices,
    /// The parts into which each voter divides the vote
    Shares,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum RepeatedArg {
    First,
    Last,
    All,
}

fn replacement(text: &str) -> Result<(String, String), &'static str> {
    let (from, to) = text.rsplit_once('=').ok_or("write the cell, `=`, and the text to read instead")?;
    Ok((from.trim().to_owned(), to.trim().to_owned()))
}

impl ElectionFileArgs {
    /// Reads a file, and prints the remarks about it. Other formats than tables say what they mean, so only the reading of a
    /// table is printed.
    pub(crate) fn read(
        &self,
        context: &mut Context<'_>,
        file: &Path,
        rules: &CountRuleArgs,
    ) -> Result<Election, Failure> {
        let election = self.election(file, rules)?;
        let reading = election.reading.table.iter().flat_map(|_| election.reading_in_words());
        for line in reading.chain(election.remarks.file.iter().cloned()) {
            context.console.note(plain(&line));
        }
        Ok(election)
    }

    pub(super) fn election(&self, file: &Path, rules: &CountRuleArgs) -> Result<Election, Failure> {
        let options = ReadOptions {
            encoding: self.encoding.clone(),
            skipped_ranks_max: self.max_skipped_ranks,
            question: self.question.clone(),
            weights: self.weights.clone(),
            candidates: self.candidate.clone(),
            ignored: self.ignore.clone(),
            cells: self.cells.map(|cells| match cells {
                CellsArg::Ranks => CellContent::Ranks,
                CellsArg::Scores => CellContent::Scores,
                CellsArg::Approvals => CellContent::Approvals,
                CellsArg::Choices => CellContent::Choices,
                CellsArg::Shares => CellContent::Shares,
            }),
            is_for_approval: rules.is_for_approval(),
            limits_approvals: rules.limits_approvals(),
            seats: rules.seats(),
            headings: self.headings,
            sums: self.sums.clone(),
            transposes: (self.transpose || self.no_transpose).then_some(self.transpose),
            choices: self.choice.clone(),
            repeated_voters: self.repeated_voters.map(|which| match which {
                RepeatedArg::First => RepeatedVoters::First,
                RepeatedArg::Last => RepeatedVoters::Last,
                RepeatedArg::All => RepeatedVoters::All,
            }),
            counts_unfinished: self.unfinished,
            names: match self.names.as_slice() {
                [list] => list.split(',').map(str::to_owned).collect(),
                names => names.to_vec(),
            },
            replacements: self.replace.clone(),
            expected: Expectation {
                ballots: self.expect_ballots,
                candidates: self.expect_candidates.clone(),
                withdrawn: rules.withdrawn().to_vec(),
            },
        };
        let prepared = |mut election: Election| {
            election.reading.is_confirmed = !options.expected.is_empty();
            if self.no_opinion_last {
                election.ballots.rank_unjudged_last();
            }
            election
        };
        let winners = |election: &Election| rules.winners(prepared(election.clone()));
        aegis_elections::read(file, &options, &winners).map(prepared).map_err(refusal)
    }
}

/// A table does not say what it means, so a person or an option has to confirm how it was read.
pub(crate) fn confirm_reading(console: &mut Console, election: &mut Election) -> Result<(), Failure> {
    if election.reading.table.is_none() {
        return Ok(());
    }
    if console.is_interactive() {
        if !console.confirm_despite_yes("Is this what the file means?")? {
            return Err(Failure::say(Exit::Failed, "not confirmed; nothing was counted").advise(OTHER_READING));
        }
        election.reading.is_confirmed = true;
    } else if !election.reading.is_confirmed {
        console.settle_doubt(
            "this reading may not be what the file means; confirm it with --expect-ballots and --expect-candidates, and \
             with --cells if the table has numbers",
        )?;
    }
    Ok(())
}

/// Adds this command line once for each reading that can be counted.
fn refusal(error: ReadElectionError) -> Failure {
    let ReadElectionError::Uncountable { source, .. } = &error else {
        return Failure::failed(error);
    };
    let typed = Vec::from_iter(std::env::args_os().map(|word| word.to_string_lossy().into_owned()));
    let end = typed.iter().position(|word| word == "--").unwrap_or(typed.len());
    let offers = Vec::from_iter(source.readings.iter().filter_map(|reading| {
        let mut words = typed.clone();
        words.splice(end..end, reading.flags.iter().flat_map(ReadFlag::words));
        let line = Vec::from_iter(words.iter().map(|word| quoted(word))).join(" ");
        let lines = String::from_iter(reading.lines.iter().map(|it| plain(it) + "\n"));
        (plain(&line) == line).then(|| format!("\n{lines}    {line}\n"))
    }));
    if offers.is_empty() {
        return Failure::failed(error);
    }
    Failure::failed(error).advise(format_args!(
        "check whether one of these readings is what the file means. All of them can be wrong.\n{}\nOtherwise, {OTHER_READING}",
        offers.concat()
    ))
}
