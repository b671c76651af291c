//! `aegis analysis outcomes`: shows what has become of decisions.

use std::fmt::Display;

use aegis_answers::outcomes::{DecisionOutcomes, OutcomeCounts, OutcomeGrouping, OverdueReport};
use aegis_client::Client;
use aegis_explain::advice::quality_sentences;
use aegis_explain::review::outcome_remarks;
use aegis_explain::time::local;
use aegis_language::Text;
use clap::Args;
use clap::builder::{PossibleValuesParser, TypedValueParser as _};

use crate::connection::context::Context;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

#[derive(Debug, Args)]
pub(super) struct OutcomesArgs {
    /// Group the decisions by this; `rule` is the rule of an approval
    #[arg(long, default_value = "category", value_parser =
        PossibleValuesParser::new(OutcomeGrouping::ALL.map(OutcomeGrouping::as_str))
            .try_map(|name| OutcomeGrouping::from_word(&name).ok_or("unknown grouping")))]
    by: OutcomeGrouping,
}

pub(super) async fn run(
    context: &mut Context<'_>,
    client: &Client,
    args: &OutcomesArgs,
    proposals: Option<usize>,
) -> Result<(), Failure> {
    let answer = client.outcomes(args.by, proposals).await?;
    context.console.show_answer(&answer.raw, render(&answer.value, args.by))
}

fn render(outcomes: &DecisionOutcomes, by: OutcomeGrouping) -> String {
    let mut parts = Vec::new();
    if !outcomes.groups.is_empty() {
        parts.push(counts_table(outcomes, by).to_string());
    }
    parts.push(Text::joined(outcome_remarks(outcomes), "\n").to_string());
    if !outcomes.overdue.is_empty() {
        parts.push(overdue_table(&outcomes.overdue).to_string());
    }
    parts.push(Text::joined(quality_sentences(&outcomes.forecasts), "\n").to_string());
    parts.join("\n\n").trim_end().to_owned()
}

fn counts_table(outcomes: &DecisionOutcomes, by: OutcomeGrouping) -> TextTable {
    let columns = |counts: &OutcomeCounts| {
        let all = [
            (">CARRIED OUT", counts.carried_out),
            (">WORKED", counts.worked),
            (">RAN", counts.ran),
            (">FAILED", counts.failed),
            (">NO REPORT", counts.no_report),
            (">OVERDUE", counts.overdue),
        ];
        let is_shown = |(heading, _): &(&str, u64)| *heading != ">RAN" || outcomes.all.ran > 0;
        Vec::from_iter(all.into_iter().filter(is_shown))
    };
    let first = by.as_str().to_uppercase();
    let headings = columns(&outcomes.all).into_iter().map(|(name, _)| name);
    let mut table = TextTable::new(&Vec::from_iter([&*first].into_iter().chain(headings)));
    for group in &outcomes.groups {
        let (name, counts) = (group.name.as_deref().unwrap_or("-"), columns(&group.counts));
        let mut cells: Vec<&dyn Display> = vec![&name];
        cells.extend(counts.iter().map(|(_, count)| count as &dyn Display));
        table.row(&cells);
    }
    table
}

fn overdue_table(reports: &[OverdueReport]) -> TextTable {
    let mut table = TextTable::new(&["OVERDUE", "SINCE", "AUTHOR", "CARRIED OUT", "TITLE"]);
    for report in reports {
        let since = local(report.due_at.timestamp());
        let carried_out = if report.carried_out { "yes" } else { "no" };
        let id = &report.proposal_id;
        table.row(&[id, &since, &report.author, &carried_out, &report.title]);
    }
    table
}
