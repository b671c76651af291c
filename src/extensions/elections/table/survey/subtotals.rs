//! Finds the rows that sum up the ballots above them, anywhere in a table.

use aegis_spreadsheets::{SheetRow, is_total};

use crate::table::text::cells::{is_address, is_time};

/// A row that has the sums of all ballots above it, or of those since the last such row.
pub(super) struct Subtotal {
    pub(super) line: u64,
    /// Whether it begins with a word like `Total`.
    pub(super) is_labelled: bool,
    /// The positions and numbers of its cells.
    numbers: Vec<(usize, f64)>,
}

#[derive(Clone, Default)]
struct RunningSum {
    section: f64,
    all: f64,
    greatest: f64,
}

#[derive(Default)]
pub(super) struct SubtotalSearch {
    columns: Vec<RunningSum>,
    found: Vec<Subtotal>,
}

impl SubtotalSearch {
    pub(super) fn add(&mut self, row: &SheetRow, numbers: &[(usize, f64)]) {
        let width = numbers.last().map_or(0, |(at, _)| at + 1).max(self.columns.len());
        self.columns.resize(width, RunningSum::default());
        if let Some(subtotal) = self.subtotal(row, numbers) {
            self.found.push(subtotal);
            self.columns.iter_mut().for_each(|it| it.section = 0.0);
            return;
        }
        for (at, number) in numbers {
            let column = &mut self.columns[*at];
            column.section += number;
            column.all += number;
            column.greatest = column.greatest.max(*number);
        }
    }

    pub(super) fn finish(mut self) -> Vec<Subtotal> {
        let mut found = std::mem::take(&mut self.found);
        found.retain(|it| self.stands_out(it));
        found
    }

    fn subtotal(&self, row: &SheetRow, numbers: &[(usize, f64)]) -> Option<Subtotal> {
        let equal =
            |sum: fn(&RunningSum) -> f64| numbers.iter().all(|(at, number)| is_near(sum(&self.columns[*at]), *number));
        if numbers.len() < 2 || !(equal(|it| it.section) || equal(|it| it.all)) {
            return None;
        }
        let label = row.cells().find(|cell| !cell.is_empty())?;
        let subtotal = Subtotal { line: row.line(), is_labelled: is_total(label), numbers: numbers.to_vec() };
        let names_voter = row.filled() > numbers.len() + 1 || is_time(label) || is_address(label);
        (!names_voter && self.stands_out(&subtotal)).then_some(subtotal)
    }

    /// A ballot can add up by chance. Sums also have a label, or a greater number than any ballot.
    fn stands_out(&self, row: &Subtotal) -> bool {
        let greatest = row.numbers.iter().map(|(at, _)| self.columns[*at].greatest).fold(1.0, f64::max);
        row.is_labelled || row.numbers.iter().any(|(_, number)| *number > greatest)
    }
}

/// Spreadsheets show sums with two decimal places.
pub(super) fn is_near(sum: f64, shown: f64) -> bool {
    (sum - shown).abs() < 0.005
}
