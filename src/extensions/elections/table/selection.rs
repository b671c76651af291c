//! Chooses the question to count.

use super::column::{Column, ColumnRole};
use super::discovery;
use super::named::named;
use super::questions::{Certainty, QuestionLayout, TableQuestion, as_choices, unplaced};
use super::ranks::are_rankings;
use super::survey::ElectionTable;
use super::text::heading::names_choice;
use super::ticks::{are_ticks, has_signs, may_be_motion};
use super::voters::can_be_weights;
use crate::fault::{FileFault, listed, quoted};
use crate::names::title;
use crate::{CellContent, ReadFlag};

/// Returns the question that the user has named, or else the only one that is more certain than the others.
pub(super) fn choose(table: &mut ElectionTable<'_>) -> Result<TableQuestion, FileFault> {
    let mut all = discovery::find(table)?;
    let at = match &table.options.question {
        None => most_certain(table, &all)?,
        Some(given) => named(table, &mut all, given).ok_or_else(|| FileFault::UnknownQuestion {
            given: given.clone(),
            questions: described(all.iter().enumerate().collect()),
        })?,
    };
    let mut question = all.swap_remove(at);
    if table.options.question.is_some() {
        question.title = title(&question.name);
        // A column that seems to be a plain question can also be a lost part of this one.
        all.retain(|other| other.certainty > Certainty::Plain || question.certainty <= Certainty::Plain);
        question.others.extend(all.into_iter().flat_map(|other| other.columns));
    }
    check_options(table, &question)?;
    if question.has_candidate_columns() {
        let named = table.columns.iter().filter(|column| column.role == ColumnRole::Candidate);
        question.columns.extend(named.map(|column| column.at));
        question.columns.sort_unstable();
        question.columns.dedup();
    }
    Ok(question)
}

/// Returns the question whose columns the user has named.
pub(super) fn of_choices(table: &ElectionTable<'_>) -> Result<TableQuestion, FileFault> {
    let named = table.options.choices.iter().map(|given| table.named("--choice", given));
    let columns = named.collect::<Result<Vec<_>, _>>()?.concat();
    let name = table.columns[columns[0]].label();
    let question = TableQuestion::new(&name, QuestionLayout::Places, columns, Certainty::Certain);
    check_options(table, &question)?;
    Ok(TableQuestion { others: (0..table.columns.len()).collect(), ..question })
}

fn check_options(table: &ElectionTable<'_>, question: &TableQuestion) -> Result<(), FileFault> {
    let is_excluded = |it: &&Column| matches!(it.role, ColumnRole::Ignored | ColumnRole::Weights);
    if let Some(column) = table.pick(&question.columns).into_iter().find(is_excluded) {
        return Err(FileFault::TwoRoles { column: quoted(&column.label()) });
    }
    match table.options.cells.filter(|cells| !question.can_have(*cells)) {
        Some(cells) => Err(FileFault::UnfitCells { cells: cells.as_str(), question: quoted(&question.name) }),
        None => Ok(()),
    }
}

fn described(questions: Vec<(usize, &TableQuestion)>) -> String {
    let questions = questions.into_iter();
    listed(questions.map(|(at, question)| format!("{} {:?}", at + 1, title(&question.name).unwrap_or_default())))
}

fn most_certain(table: &ElectionTable<'_>, all: &[TableQuestion]) -> Result<usize, FileFault> {
    let fits = |question: &TableQuestion| {
        table.options.cells.is_none_or(|cells| question.can_have(cells))
            && (table.options.candidates.is_empty() || question.has_candidate_columns())
    };
    let has_fitting = all.iter().any(fits);
    let mut rivals: Vec<_> = all.iter().enumerate().filter(|(_, question)| fits(question) || !has_fitting).collect();
    let best = rivals.first().map(|(_, question)| question.certainty);
    let choices = table.open().filter(|column| !column.is_empty() && names_choice(&column.heading));
    if best.is_none_or(|best| best <= Certainty::Plain)
        && let Some(column) = choices.clone().next_back()
    {
        return Err(unplaced(column).or(as_choices(&Vec::from_iter(choices))));
    }
    let best = best.ok_or(FileFault::NoLayout)?;
    let asks = |question: &TableQuestion| table.columns[question.columns[0]].asks();
    let is_single = rivals[0].1.columns.len() == 1;
    let is_unmarked = is_single && !asks(rivals[0].1);
    // Ones look like first ranks, but only a ranking goes before other questions.
    let has_ones = best > Certainty::Plain && are_ticks(table, &table.pick(&rivals[0].1.columns));
    rivals.retain(|(_, question)| match (best, question.certainty) {
        (Certainty::Certain, Certainty::Likely) => {
            let columns = table.pick(&question.columns);
            columns.iter().filter(|it| it.firsts > 0).count() > 1 && are_rankings(table, &columns)
        }
        (_, Certainty::Plain) if has_ones => {
            !table.options.wants_approvals() || asks(question) || question.layout != QuestionLayout::Places
        }
        (Certainty::Possible, Certainty::Plain) => true,
        (Certainty::Plausible, Certainty::Plain) => asks(question),
        (Certainty::Likely, Certainty::Plain) => is_single && asks(question),
        (Certainty::Plain, Certainty::Weak) => is_unmarked,
        (best, certainty) => certainty == best,
    });
    if let [(at, _)] = rivals[..] {
        return Ok(at);
    }
    let single = rivals.iter().filter(|(_, question)| question.columns.len() == 1);
    let columns: Vec<_> = single.map(|(_, question)| &table.columns[question.columns[0]]).collect();
    let motions = columns.iter().filter(|column| may_be_motion(column) && !column.asks());
    let shares_names = |pair: &[&Column]| pair[0].examples.iter().any(|name| pair[1].examples.contains(name));
    let (hint, joined) = match (motions.count(), columns.windows(2).any(shares_names)) {
        (2.., _) => (
            "; if the columns with yes and no are candidates, add --cells approvals",
            Some(vec![ReadFlag::Cells(CellContent::Approvals)]),
        ),
        (_, _) if columns.len() > 1 && table.options.is_for_approval => {
            let approvals = [ReadFlag::Cells(CellContent::Approvals)];
            ("", Some(as_choices(&columns).chain(approvals).collect()))
        }
        (_, true) => (
            "; if they are the choices of one ballot, name each with --choice, the best first",
            Some(as_choices(&columns).collect()),
        ),
        _ => ("", None),
    };
    let fault = FileFault::Questions { questions: described(rivals.clone()), hint };
    let fault = fault.or_any(rivals.iter().map(|(at, _)| ReadFlag::Question((at + 1).to_string())));
    let marked = columns.iter().filter(|column| has_signs(column));
    let fault = fault.or_any(marked.map(|column| ReadFlag::Candidate(column.reference())));
    let amounts = columns.iter().filter(|column| can_be_weights(table, column));
    let fault = fault.or_any(amounts.map(|column| ReadFlag::Weights(column.reference())));
    Err(joined.into_iter().fold(fault, FileFault::or))
}
