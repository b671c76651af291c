//! Finds the questions of a table, and chooses the one to count.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::column::{Column, ColumnRole, is_unranked};
use super::heading::{ChoiceColumns, names_choice};
use super::lists::NameList;
use super::questions::{Certainty, QuestionLayout, TableQuestion, unplaced};
use super::ranks;
use super::survey::ElectionTable;
use crate::fault::{FileFault, listed, quoted};
use crate::names::{key, title};

pub(super) fn choose(
    table: &ElectionTable<'_>,
    wanted: Option<&str>,
) -> Result<TableQuestion, FileFault> {
    let mut all = find(table)?;
    all.sort_by_key(|question| {
        (
            Reverse(question.certainty),
            question.columns.iter().min().copied(),
        )
    });
    let described = |questions: &[TableQuestion]| {
        listed(questions.iter().enumerate().map(|(at, question)| {
            format!("{} {:?}", at + 1, title(&question.name).unwrap_or_default())
        }))
    };
    let Some(best) = all.first().map(|question| question.certainty) else {
        let mut choices = table
            .open()
            .filter(|column| !column.is_empty() && names_choice(&column.heading));
        return Err(choices.next_back().map_or(FileFault::NoLayout, unplaced));
    };
    let rivals = all.partition_point(|question| question.certainty == best);
    let at = match wanted {
        Some(given) => position(&all, given).ok_or_else(|| FileFault::UnknownQuestion {
            given: given.to_owned(),
            questions: described(&all),
        })?,
        None if rivals > 1 => {
            return Err(FileFault::Questions {
                questions: described(&all[..rivals]),
            });
        }
        None => 0,
    };
    let mut question = all.swap_remove(at);
    if wanted.is_some() {
        question.title = title(&question.name);
        question.others = all.into_iter().flat_map(|other| other.columns).collect();
    }
    Ok(question)
}

/// Finds a question by its number, its name, or a part of its name that no other has.
fn position(questions: &[TableQuestion], given: &str) -> Option<usize> {
    if let Some(number) = given
        .parse::<usize>()
        .ok()
        .filter(|number| (1..=questions.len()).contains(number))
    {
        return Some(number - 1);
    }
    let wanted = key(given);
    let only = |fits: fn(&str, &str) -> bool| {
        let mut found = (0..questions.len()).filter(|at| fits(&key(&questions[*at].name), &wanted));
        found.next().filter(|_| found.next().is_none())
    };
    only(|name, wanted| name == wanted).or_else(|| only(|name, wanted| name.contains(wanted)))
}

fn find(table: &ElectionTable<'_>) -> Result<Vec<TableQuestion>, FileFault> {
    let mut questions = Vec::new();
    let series = ChoiceColumns::find(
        table
            .open()
            .map(|column| (column.at, column.heading.as_str())),
    );
    let (said, unsaid): (Vec<_>, Vec<_>) = series.iter().partition(|series| series.are_said());
    questions.extend(
        said.into_iter()
            .filter_map(|series| of_series(table, series)),
    );
    let mut taken = columns_of(&questions);
    let lists = table
        .open()
        .filter(|column| !taken.contains(&column.at))
        .filter_map(|column| {
            let (list, is_certain) = NameList::of(column)?;
            let certainty = if is_certain {
                Certainty::Certain
            } else {
                Certainty::Possible
            };
            Some(TableQuestion::new(
                &column.label(),
                QuestionLayout::List(list),
                vec![column.at],
                certainty,
            ))
        });
    questions.extend(lists);
    taken = columns_of(&questions);
    for series in unsaid
        .into_iter()
        .filter(|series| series.columns.iter().all(|at| !taken.contains(at)))
    {
        let question = of_series(table, series);
        let mut columns = series.columns.iter().map(|at| &table.columns[*at]);
        if question.is_none() && series.are_bare && columns.any(|column| column.numbers > 0) {
            return Err(FileFault::Ambiguous);
        }
        match question {
            Some(question) if series.are_questions() && !is_ranking(table, &question) => {
                let columns = question.columns.iter().map(|at| &table.columns[*at]);
                questions.extend(columns.filter(|column| column.texts > column.numbers).map(
                    |column| {
                        TableQuestion::new(
                            &column.heading,
                            QuestionLayout::Places,
                            vec![column.at],
                            Certainty::Possible,
                        )
                    },
                ));
            }
            question => questions.extend(question),
        }
    }
    taken = columns_of(&questions);
    questions.extend(grids(table, &taken));
    taken = columns_of(&questions);
    if !questions.iter().any(|question| {
        question.layout == QuestionLayout::Grid && question.certainty == Certainty::Certain
    }) {
        questions.extend(of_plain_ranks(table, &taken));
    }
    Ok(questions)
}

/// Whether columns have the same names, and hardly any row has its first name twice.
fn is_ranking(table: &ElectionTable<'_>, question: &TableQuestion) -> bool {
    let [first, second, ..] = question.columns[..] else {
        return false;
    };
    let repeating = table
        .sample
        .iter()
        .filter(|row| !is_unranked(row.cell(first)) && row.cell(first) == row.cell(second));
    question.certainty == Certainty::Certain && repeating.count() * 10 <= table.sample.len()
}

fn columns_of(questions: &[TableQuestion]) -> BTreeSet<usize> {
    questions
        .iter()
        .flat_map(|question| &question.columns)
        .copied()
        .collect()
}

/// Returns the question of numbered headings, unless their cells are ranks.
fn of_series(table: &ElectionTable<'_>, series: &ChoiceColumns) -> Option<TableQuestion> {
    let columns: Vec<_> = series
        .columns
        .iter()
        .map(|at| &table.columns[*at])
        .collect();
    let texts: u64 = columns.iter().map(|column| column.texts).sum();
    let numbers: u64 = columns.iter().map(|column| column.numbers).sum();
    if texts <= numbers && !(numbers > 0 && series.are_said()) {
        return None;
    }
    let certainty = match columns.as_slice() {
        [_] if series.are_said() => Certainty::Likely,
        [_, _, ..] if series.are_said() => Certainty::Certain,
        [first, second, ..]
            if first
                .examples
                .iter()
                .any(|name| second.examples.contains(name)) =>
        {
            Certainty::Certain
        }
        _ => Certainty::Possible,
    };
    Some(TableQuestion::new(
        &columns.first()?.heading,
        QuestionLayout::Places,
        series.columns.clone(),
        certainty,
    ))
}

/// Finds the columns of ranks whose headings begin with the same question: `Chair [Ann]`, `Chair - Ann`.
fn grids(table: &ElectionTable<'_>, taken: &BTreeSet<usize>) -> Vec<TableQuestion> {
    let grouped = |question_of: fn(&str) -> Option<&str>| {
        let mut groups = BTreeMap::<_, Vec<&Column>>::new();
        for column in table.open().filter(|column| !taken.contains(&column.at)) {
            if let Some(question) = question_of(&column.heading) {
                groups.entry(question).or_default().push(column);
            }
        }
        groups.retain(|_, columns| {
            columns.len() > 1 && columns.iter().any(|column| column.greatest.is_some())
        });
        groups
    };
    let mut groups = grouped(|heading| Some(ranks::bracketed(heading)?.0));
    if groups.is_empty() {
        // Names can have a dash too, but in one question most ballots do not have several first ranks.
        groups = grouped(|heading| Some(heading.rsplit_once(" - ")?.0));
        groups.retain(|_, columns| {
            columns.iter().map(|column| column.firsts).sum::<u64>() * 2 > table.rows
        });
        if groups.len() == 1 {
            groups.clear();
        }
    }
    let questions = groups.into_iter().map(|(name, columns)| {
        let certainty = if ranks::asks_for_ratings(name) {
            Certainty::Possible
        } else {
            Certainty::Certain
        };
        TableQuestion::new(
            name,
            QuestionLayout::Grid,
            columns.iter().map(|column| column.at).collect(),
            certainty,
        )
    });
    questions.collect()
}

/// Returns the question of the remaining columns with ranks.
fn of_plain_ranks(table: &ElectionTable<'_>, taken: &BTreeSet<usize>) -> Option<TableQuestion> {
    let columns = table.columns.iter().filter(|column| match column.role {
        ColumnRole::Open => !taken.contains(&column.at) && ranks::is_candidate(column),
        role => role == ColumnRole::Candidate,
    });
    let ranked: Vec<_> = columns
        .clone()
        .filter(|column| column.numbers > 0)
        .collect();
    let firsts: u64 = ranked.iter().map(|column| column.firsts).sum();
    let certainty = match ranked.len() {
        0 => return None,
        2.. if firsts * 2 > table.rows => Certainty::Likely,
        2.. if firsts > 0 => Certainty::Plausible,
        _ if taken.is_empty() => Certainty::Possible,
        _ => return None,
    };
    let names = listed(ranked.iter().map(|column| quoted(&column.label())));
    Some(TableQuestion::new(
        &names,
        QuestionLayout::Ranks,
        columns.map(|column| column.at).collect(),
        certainty,
    ))
}
