//! Columns with a whole ballot in each cell: `Tea;Coffee;Water;` as Microsoft Forms writes it, or `Tea > Coffee`.
//!
//! Forms write the same for a question with check boxes, where the order means nothing. A list with semicolons or commas is
//! therefore a ranking only if every cell names every candidate, or if the heading or the user says so.

use std::collections::BTreeSet;

use super::column::Column;
use super::text::commas::CommaParts;
use super::text::heading::{has_word, rank};
use super::text::scale::RANKING_WORDS;
use crate::names::key;

const APPROVAL_WORDS: [&str; 3] = ["approve", "approved", "approval"];
const SEPARATORS: [char; 3] = ['>', ';', ','];

/// How the cells of a column list candidates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct NameList {
    separator: char,
    pub(super) meaning: ListMeaning,
    /// Whether the cells name the same candidates in different orders.
    pub(super) is_complete: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ListMeaning {
    Ranking,
    Approval,
    /// A ranking if all lists are complete.
    Unsaid,
}

impl ListMeaning {
    fn of(column: &Column) -> Self {
        match (has_word(&column.heading, &RANKING_WORDS), has_word(&column.heading, &APPROVAL_WORDS)) {
            (true, _) => Self::Ranking,
            (false, true) => Self::Approval,
            (false, false) => Self::Unsaid,
        }
    }
}

impl NameList {
    /// Recognizes a column of lists. Also returns whether it is certain that they are ballots.
    pub(super) fn of(column: &Column) -> Option<(Self, bool)> {
        let said = ListMeaning::of(column);
        let lists = SEPARATORS.into_iter().filter_map(|separator| {
            let meaning = if separator == '>' { ListMeaning::Ranking } else { said };
            let list = Self { separator, meaning, is_complete: false };
            let is_list = |cell: &&String| list.items(cell).nth(1).is_some() || cell.ends_with(';');
            let lists = column.examples.iter().filter(is_list);
            let has_lists =
                lists.clone().count() * 2 > column.examples.len() && lists.clone().any(|cell| cell.contains(separator));
            let is_complete = list.are_permutations(&column.examples);
            // Names and comments have commas too, and `Spend > 500` is one name.
            let is_in_names = separator == ',' || (separator == '>' && list.compares_amounts(column));
            (is_complete || (has_lists && !is_in_names))
                .then_some((Self { is_complete, ..list }, is_complete || said != ListMeaning::Unsaid))
        });
        // A wrong separator joins the parts of neighbours to further names.
        lists.min_by_key(|(list, _)| {
            let names = BTreeSet::from_iter(column.answers().flat_map(|cell| list.items(cell)));
            (!list.is_complete, names.iter().any(|name| name.ends_with(';')), names.len())
        })
    }

    fn compares_amounts(self, column: &Column) -> bool {
        let is_amount = |item: &str| item.chars().find(|it| it.is_alphanumeric()).is_some_and(char::is_numeric);
        column.answers().all(|cell| self.items(cell).enumerate().all(|(at, item)| is_amount(item) == (at > 0)))
    }

    /// Recognizes lists in a column in which most cells have one answer, or in which answers have commas too.
    pub(super) fn among_answers(column: &Column, wants_lists: bool) -> Option<Self> {
        let has = |separator| column.answers().any(|cell| cell.contains(separator));
        let has_comma_lists = || {
            let mut parts = CommaParts::default();
            column.answers().for_each(|cell| parts.add(cell));
            parts.settle().has_lists
        };
        let separator = match () {
            () if has(';') => ';',
            () if has(',') && (wants_lists || has_comma_lists()) => ',',
            () => return None,
        };
        Some(Self { separator, meaning: ListMeaning::of(column), is_complete: false })
    }

    /// Whether a separator can also be a part of a name.
    pub(super) const fn has_unclear_commas(self) -> bool {
        self.separator == ',' && !self.is_complete
    }

    pub(super) fn items(self, cell: &str) -> impl Iterator<Item = &str> {
        cell.split(self.separator).map(str::trim).filter(|item| !item.is_empty())
    }

    /// Whether several cells have the same names in another order.
    fn are_permutations(self, cells: &[String]) -> bool {
        let names = |cell: &String| self.items(cell).map(key).collect::<BTreeSet<_>>();
        let Some((first, others)) = cells.split_first() else {
            return false;
        };
        let first = names(first);
        let has_names = first.len() > 1 && first.iter().any(|name| rank(name).is_none());
        has_names && !others.is_empty() && others.iter().all(|cell| names(cell) == first)
    }
}

/// Whether the lines of a table, read as one column, are lists of names.
pub(super) fn is_whole_table(column: &Column) -> bool {
    let has_lists = |list: NameList| {
        let mut names = column.answers().flat_map(|cell| list.items(cell));
        let mut first = column.examples.first().into_iter().flat_map(|cell| list.items(cell));
        // Otherwise the first of these lines has the headings of several columns.
        names.all(|name| rank(name).is_none())
            && first.all(|name| column.answers().filter(|cell| list.items(cell).any(|it| it == name)).count() > 1)
    };
    NameList::of(column).is_some_and(|(list, _)| list.is_complete)
        || NameList::among_answers(column, false).is_some_and(has_lists)
}
