//! Columns with a whole ballot in each cell: `Tea;Coffee;Water;` as Microsoft Forms writes it, or `Tea > Coffee`.
//!
//! Forms write the same for a question with check boxes, where the order means nothing. A list with semicolons or commas is
//! therefore a ranking only if every cell names every candidate, or if the heading says so.

use std::collections::BTreeSet;

use super::column::Column;
use super::heading::{has_word, rank};
use crate::names::key;

pub(super) const RANKING_WORDS: [&str; 4] = ["rank", "ranks", "ranked", "ranking"];
const APPROVAL_WORDS: [&str; 3] = ["approve", "approved", "approval"];
const SEPARATORS: [char; 3] = ['>', ';', ','];

/// How the cells of a column list candidates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct NameList {
    separator: char,
    pub(super) meaning: ListMeaning,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ListMeaning {
    Ranking,
    Approval,
    /// A ranking if all lists are complete.
    Unsaid,
}

impl NameList {
    /// Recognizes a column of lists. Also returns whether it is certain that they are ballots.
    pub(super) fn of(column: &Column) -> Option<(Self, bool)> {
        let said = match (
            has_word(&column.heading, &RANKING_WORDS),
            has_word(&column.heading, &APPROVAL_WORDS),
        ) {
            (true, _) => ListMeaning::Ranking,
            (false, true) => ListMeaning::Approval,
            (false, false) => ListMeaning::Unsaid,
        };
        SEPARATORS.into_iter().find_map(|separator| {
            let meaning = if separator == '>' {
                ListMeaning::Ranking
            } else {
                said
            };
            let list = Self { separator, meaning };
            let is_list = |cell: &&String| list.items(cell).nth(1).is_some() || cell.ends_with(';');
            let lists = column.examples.iter().filter(is_list);
            let has_lists = lists.clone().count() * 2 > column.examples.len()
                && lists.clone().any(|cell| cell.contains(separator));
            let is_complete = list.are_permutations(&column.examples);
            // Names and comments have commas too.
            (is_complete || (has_lists && separator != ','))
                .then_some((list, is_complete || said != ListMeaning::Unsaid))
        })
    }

    pub(super) fn items(self, cell: &str) -> impl Iterator<Item = &str> {
        cell.split(self.separator)
            .map(str::trim)
            .filter(|item| !item.is_empty())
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

pub(super) fn has_complete_rankings(column: &Column) -> bool {
    NameList::of(column).is_some_and(|(list, _)| list.are_permutations(&column.examples))
}
