//! `aegis count`: counts an election file without a cluster, with the ledger's own code.

use std::path::{Path, PathBuf};

use aegis_elections::{Election, ElectionBudget, ReadOptions};
use aegis_explain::{FundedOption, Funding, OptionCount, votes};
use aegis_ledger::count::{OptionNo, RunoffRound};
use clap::{Args, ValueEnum};
use serde_json::{Map, Value, json};

use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;
use crate::voter::sheet;

#[derive(Debug, Args)]
pub(crate) struct CountArgs {
    /// The election file: PrefLib (.soc, .soi, .toc, .toi, .cat), .blt, ABIF, Pabulib (.pb), or a table (.csv, .xlsx) with
    /// a ballot in each row
    file: PathBuf,
    /// How to count the ballots
    #[arg(long, value_enum, default_value_t = CountMethod::All)]
    method: CountMethod,
    #[command(flatten)]
    reading: ElectionFileArgs,
}

#[derive(Debug, Args)]
pub(crate) struct ElectionFileArgs {
    /// The file's text encoding, like utf-8, windows-1252 or shift_jis; by default it is detected
    #[arg(long, value_name = "NAME")]
    encoding: Option<String>,
    /// End a ballot where it leaves out more than this many ranks in a row; the law of Maine says 1
    #[arg(long, value_name = "N")]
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

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum CountMethod {
    /// All methods side by side, or `budget` if the file has one
    All,
    /// The candidate with the most first choices wins
    Plurality,
    /// Like plurality, but a ballot can have several first choices
    Approval,
    /// Instant run-off: each round eliminates the candidate with the fewest votes
    #[value(alias = "ranked_choice")]
    RankedChoice,
    /// Each candidate is compared with each other one (Schulze method)
    Condorcet,
    /// Projects are funded by the method of equal shares; needs a Pabulib file
    Budget,
}

impl CountMethod {
    /// Counts an election. Each result comes with the name of its method in proposals.
    fn count(self, election: &Election) -> Result<Vec<(&'static str, OptionCount)>, Failure> {
        let counted = match (self, &election.budget) {
            (Self::Plurality, _) => ("plurality", OptionCount::Totals(election.plurality())),
            (Self::Approval, _) => ("approval", OptionCount::Totals(election.approval(None))),
            (Self::RankedChoice, _) => ("ranked_choice", OptionCount::Runoff(election.runoff())),
            (Self::Condorcet, _) => ("condorcet", OptionCount::Schulze(election.schulze())),
            (Self::Budget | Self::All, Some(budget)) => ("budget", equal_shares(election, budget)),
            (Self::Budget, None) => {
                let failure = Failure::say(Exit::Failed, "the file has no budget and no costs");
                return Err(failure.advise("use a Pabulib file (.pb), or another method"));
            }
            (Self::All, None) => {
                let each = [
                    Self::Plurality,
                    Self::Approval,
                    Self::RankedChoice,
                    Self::Condorcet,
                ];
                let each = each.into_iter().map(|method| method.count(election));
                return Ok(each.collect::<Result<Vec<_>, _>>()?.concat());
            }
        };
        Ok(vec![counted])
    }
}

pub(crate) fn run(context: &mut Context<'_>, args: &CountArgs) -> Result<(), Failure> {
    let election = args.reading.read(context, &args.file)?;
    let counted = args.method.count(&election)?;
    if context.wants_json() {
        return context.console.json(&report(&election, &counted));
    }
    context.console.line(sheet(&election, &counted))
}

/// Renders the result as text.
fn sheet(election: &Election, counted: &[(&str, OptionCount)]) -> String {
    let names = election.names();
    let title = election
        .title
        .as_deref()
        .map_or_else(String::new, |title| plain(title) + "\n");
    let (voters, candidates) = (election.voters(), names.len());
    let found = match counted {
        [(_, one)] => sheet::render(one, &names),
        several => {
            let mut table = TextTable::new(&["METHOD", "WINNER", ""]);
            for (method, found) in several {
                let (who, how) = found.leader(&names);
                table.row(&[method, &who, &how]);
            }
            table.to_string()
        }
    };
    let remarks = remarks(election, &methods(counted));
    let gap = if remarks.is_empty() { "" } else { "\n\n" };
    let remarks = remarks.join("\n");
    let weighted = if election.is_weighted() {
        " weighted"
    } else {
        ""
    };
    format!("{title}{voters}{weighted} ballots, {candidates} candidates\n\n{found}{gap}{remarks}")
}

fn methods<'m>(counted: &[(&'m str, OptionCount)]) -> Vec<&'m str> {
    counted.iter().map(|(method, _)| *method).collect()
}

/// Explains how ballots were counted that were not filled in correctly.
pub(crate) fn remarks(election: &Election, methods: &[&str]) -> Vec<String> {
    let when = |method: &str, count: u64| {
        if methods.contains(&method) { count } else { 0 }
    };
    let remarks = &election.remarks;
    let all = [
        ("Blank ballots", remarks.blank, ""),
        (
            "Ballots that leave out a rank",
            remarks.skipped,
            "The next one takes its place.",
        ),
        (
            "Ballots that name somebody twice",
            remarks.repeated,
            "The better rank counts.",
        ),
        (
            "Ballots with several marks for one rank, in a file that does not name the candidates",
            remarks.unnamed,
            "They count up to that rank.",
        ),
        (
            "Ballots with several first choices",
            when(
                "plurality",
                election.voters_with(|ballot| ballot.first().len() > 1),
            ),
            "Plurality does not count them.",
        ),
        (
            "Ballots that give several candidates the same rank",
            when(
                "ranked_choice",
                election.voters_with(|ballot| ballot.is_overvoted()),
            ),
            "The run-off counts them up to that rank.",
        ),
    ];
    let shown = all.into_iter().filter(|(_, count, _)| *count > 0);
    let lines = shown.map(|(which, count, rule)| format!("{which}: {count}. {rule}"));
    lines.map(|line| line.trim_end().to_owned()).collect()
}

fn equal_shares(election: &Election, budget: &ElectionBudget) -> OptionCount {
    let counted = election.equal_shares(budget);
    let scale = u128::from(budget.scale);
    let funded = counted.funded.iter().map(|funded| FundedOption {
        option: funded.option,
        supporters: funded.supporters,
        paid_ppb: funded.paid_ppb / scale,
    });
    OptionCount::Funded(Funding {
        funded: funded.collect(),
        left_ppb: counted.left_ppb / scale,
    })
}

/// Converts votes or money to a JSON number, which has decimals only if it needs them.
fn number(ppb: u128) -> Value {
    Value::Number(votes(ppb).parse().expect("a decimal is a JSON number"))
}

/// Builds the JSON output. With a single method, its result is merged into the fields of the election.
fn report(election: &Election, counted: &[(&str, OptionCount)]) -> Value {
    let names = election.names();
    let mut report = json!({
        "title": election.title,
        "ballots": election.voters(),
        "candidates": names,
        "remarks": remarks(election, &methods(counted)),
    });
    if election.is_weighted() {
        report["weighted"] = true.into();
    }
    let results = counted
        .iter()
        .map(|(method, found)| result(method, found, &names));
    let mut results: Vec<Value> = results.collect();
    match (results.as_mut_slice(), &mut report) {
        ([Value::Object(one)], Value::Object(report)) => report.append(one),
        _ => report["results"] = results.into(),
    }
    report
}

fn result(method: &str, found: &OptionCount, names: &[String]) -> Value {
    let name = |option: &OptionNo| names.get(usize::from(option.0)).cloned();
    let by_name = |figures: &mut dyn Iterator<Item = (OptionNo, Value)>| -> Value {
        let named = figures.filter_map(|(option, figure)| Some((name(&option)?, figure)));
        named.collect::<Map<_, _>>().into()
    };
    let mut result = json!({"method": method, "winner": found.winner().as_ref().and_then(name)});
    match found {
        OptionCount::Totals(totals) => {
            let votes = totals.options.iter().map(|weight| number(weight.power));
            result["votes"] = by_name(&mut (0..).map(OptionNo).zip(votes));
        }
        OptionCount::Runoff(runoff) => {
            let round = |round: &RunoffRound| {
                let votes = round.continuing.iter();
                let mut votes = votes.map(|(option, weight)| (*option, number(weight.power)));
                let left = round.elimination.as_ref();
                let tied = left.and_then(|left| left.tie.as_ref());
                let tied = tied.map(|tie| tie.options.iter().filter_map(name).collect::<Vec<_>>());
                json!({
                    "votes": by_name(&mut votes),
                    "exhausted": number(round.exhausted.power),
                    "eliminated": left.and_then(|left| name(&left.option)),
                    "tied": tied.unwrap_or_default(),
                })
            };
            result["rounds"] = runoff.rounds.iter().map(round).collect();
        }
        OptionCount::Schulze(schulze) => {
            let row = |row: &Vec<u128>| {
                by_name(&mut (0..).map(OptionNo).zip(row.iter().copied().map(number)))
            };
            result["pairwise"] =
                by_name(&mut (0..).map(OptionNo).zip(schulze.pairwise.iter().map(row)));
        }
        OptionCount::Funded(funding) => {
            let funded = funding.funded.iter().map(|funded| {
                json!({
                    "name": name(&funded.option),
                    "paid": number(funded.paid_ppb),
                    "supporters": funded.supporters.heads,
                })
            });
            let funded: Value = funded.collect();
            return json!({"method": method, "funded": funded, "left": number(funding.left_ppb)});
        }
    }
    result
}

#[cfg(test)]
mod tests;
