//! `aegis count`: counts an election file without a cluster, with the ledger's own code.

use std::path::PathBuf;

use aegis_elections::{Election, RankedBallots};
use aegis_explain::OptionCount;
use aegis_ledger::count::{self, OptionNo, RunoffRound, Weight};
use clap::{Args, ValueEnum};
use serde_json::{Map, Value, json};

use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;
use crate::voter::sheet;

/// The power of a ballot, in parts per billion.
const ONE_PPB: u128 = 1_000_000_000;

#[derive(Debug, Args)]
pub(crate) struct CountArgs {
    /// The election file: PrefLib (.soc, .soi, .toc, .toi, .cat), .blt, ABIF, or a table (.csv, .xlsx) with a column for each
    /// candidate or for each choice
    file: PathBuf,
    /// How to count the ballots
    #[arg(long, value_enum, default_value_t = CountMethod::All)]
    method: CountMethod,
    /// The file's text encoding, like utf-8, windows-1252 or shift_jis; by default it is detected
    #[arg(long, value_name = "NAME")]
    encoding: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum CountMethod {
    /// All methods, side by side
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
}

/// A counting method, with its name in proposals.
type NamedMethod = (&'static str, fn(&Election) -> OptionCount);

impl CountMethod {
    const fn counts(self) -> &'static [NamedMethod] {
        const EACH: &[NamedMethod] = &[
            ("plurality", plurality),
            ("approval", approval),
            ("ranked_choice", ranked_choice),
            ("condorcet", condorcet),
        ];
        match (self, EACH) {
            (Self::Plurality, [one, ..])
            | (Self::Approval, [_, one, ..])
            | (Self::RankedChoice, [_, _, one, ..])
            | (Self::Condorcet, [_, _, _, one]) => std::slice::from_ref(one),
            (_, all) => all,
        }
    }
}

pub(crate) fn run(context: &mut Context<'_>, args: &CountArgs) -> Result<(), Failure> {
    let election =
        aegis_elections::read(&args.file, args.encoding.as_deref()).map_err(Failure::failed)?;
    for remark in &election.remarks.file {
        context.console.note(plain(remark))?;
    }
    let counted = args
        .method
        .counts()
        .iter()
        .map(|(name, count)| (*name, count(&election)));
    let counted: Vec<(&str, OptionCount)> = counted.collect();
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
    format!("{title}{voters} ballots, {candidates} candidates\n\n{found}{gap}{remarks}")
}

fn methods<'m>(counted: &[(&'m str, OptionCount)]) -> Vec<&'m str> {
    counted.iter().map(|(method, _)| *method).collect()
}

/// Explains how ballots were counted that were not filled in correctly.
pub(crate) fn remarks(election: &Election, methods: &[&str]) -> Vec<String> {
    let count = |is: fn(&RankedBallots) -> bool| -> u64 {
        let ballots = election.ballots.iter().filter(|ballot| is(ballot));
        ballots.map(|ballot| ballot.count).sum()
    };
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
            when("plurality", count(|ballot| ballot.first().len() > 1)),
            "Plurality does not count them.",
        ),
        (
            "Ballots that give several candidates the same rank",
            when("ranked_choice", count(RankedBallots::is_overvoted)),
            "The run-off counts them up to that rank.",
        ),
    ];
    let shown = all.into_iter().filter(|(_, count, _)| *count > 0);
    let lines = shown.map(|(which, count, rule)| format!("{which}: {count}. {rule}"));
    lines.map(|line| line.trim_end().to_owned()).collect()
}

fn weighed(election: &Election) -> impl Iterator<Item = (&RankedBallots, Weight)> {
    election.ballots.iter().map(|ballot| {
        let power = ONE_PPB.saturating_mul(u128::from(ballot.count));
        (
            ballot,
            Weight {
                heads: ballot.count,
                power,
            },
        )
    })
}

fn plurality(election: &Election) -> OptionCount {
    let ballots = weighed(election).filter_map(|(ballot, weight)| match ballot.first() {
        [one] => Some((*one, weight)),
        _ => None,
    });
    OptionCount::Totals(count::plurality(election.candidates.len(), ballots))
}

fn approval(election: &Election) -> OptionCount {
    let ballots = weighed(election).map(|(ballot, weight)| (ballot.first(), weight));
    OptionCount::Totals(count::approval(election.candidates.len(), ballots))
}

fn ranked_choice(election: &Election) -> OptionCount {
    let rankings = weighed(election).map(|(ballot, weight)| (ballot.until_overvote(), weight));
    let rankings: Vec<(Vec<OptionNo>, Weight)> = rankings.collect();
    let ballots = rankings
        .iter()
        .map(|(ranking, weight)| (ranking.as_slice(), *weight));
    OptionCount::Runoff(count::runoff(election.candidates.len(), ballots))
}

fn condorcet(election: &Election) -> OptionCount {
    let ballots = weighed(election).map(|(ballot, weight)| (ballot.ranks.as_slice(), weight));
    OptionCount::Schulze(count::schulze(election.candidates.len(), ballots))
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
            let votes = totals.options.iter().map(|weight| weight.heads.into());
            result["votes"] = by_name(&mut (0..).map(OptionNo).zip(votes));
        }
        OptionCount::Runoff(runoff) => {
            let round = |round: &RunoffRound| {
                let votes = round.continuing.iter();
                let mut votes = votes.map(|(option, weight)| (*option, weight.heads.into()));
                let left = round.elimination.as_ref();
                let tied = left.and_then(|left| left.tie.as_ref());
                let tied = tied.map(|tie| tie.options.iter().filter_map(name).collect::<Vec<_>>());
                json!({
                    "votes": by_name(&mut votes),
                    "exhausted": round.exhausted.heads,
                    "eliminated": left.and_then(|left| name(&left.option)),
                    "tied": tied.unwrap_or_default(),
                })
            };
            result["rounds"] = runoff.rounds.iter().map(round).collect();
        }
        OptionCount::Schulze(schulze) => {
            let votes =
                |power: &u128| Value::from(u64::try_from(power / ONE_PPB).unwrap_or(u64::MAX));
            let row =
                |row: &Vec<u128>| by_name(&mut (0..).map(OptionNo).zip(row.iter().map(votes)));
            result["pairwise"] =
                by_name(&mut (0..).map(OptionNo).zip(schulze.pairwise.iter().map(row)));
        }
        OptionCount::Funded(_) => {}
    }
    result
}

#[cfg(test)]
mod tests;
