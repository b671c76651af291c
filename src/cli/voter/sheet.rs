//! Prints the count of a vote between options.

use std::fmt::{self, Write as _};

use aegis_explain::{Figure, FigureTable, OptionCount, OptionNames};
use aegis_language::Text;

use crate::terminal::table::{TextTable, width};

/// The largest width of a table, in characters. Further columns continue in another table below.
const WIDTH_MAX: usize = 100;

pub(crate) fn render<'n>(count: &OptionCount, names: impl Into<OptionNames<'n>>) -> String {
    let sheet = count.sheet(names);
    let mut text = Grid(&sheet.table).to_string();
    let stages = (1_u32..).zip(&sheet.stages).map(|(number, stage)| format!("Stage {number}: {stage}"));
    for note in stages.chain(sheet.notes.iter().map(Text::to_string)) {
        writeln!(text, "{note}").expect("writing to a string cannot fail");
    }
    format!("{text}\n{}", Text::joined(&sheet.conclusion, "\n"))
}

/// Prints a table of figures. Columns that do not fit continue in another table below. Empty rows are left out.
struct Grid<'t>(&'t FigureTable);

impl fmt::Display for Grid<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self(table) = self;
        let widest = |texts: &[String]| texts.iter().map(|text| width(text)).max().unwrap_or(0);
        let columns = table.columns.iter();
        let columns: Vec<_> =
            columns.map(|column| (column.heading.to_string().to_uppercase(), aligned(&column.cells))).collect();
        let margin = widest(&Vec::from_iter(table.rows.iter().map(Text::to_string)));
        let mut columns = columns.as_slice();
        while !columns.is_empty() {
            let mut taken = margin;
            let fitting = columns.iter().take_while(|(heading, cells)| {
                taken += 2 + widest(cells).max(width(heading));
                taken <= WIDTH_MAX
            });
            let (block, rest) = columns.split_at(fitting.count().max(1));
            let headings = block.iter().map(|(heading, _)| format!(">{heading}"));
            let headings: Vec<_> = std::iter::once(table.heading.to_string().to_uppercase()).chain(headings).collect();
            let mut shown = TextTable::new(&headings);
            for (place, name) in table.rows.iter().enumerate() {
                let cells = block.iter().filter_map(|(_, cells)| cells.get(place));
                let cells: Vec<&dyn fmt::Display> = cells.map(|cell| cell as _).collect();
                if cells.iter().any(|cell| !cell.to_string().is_empty()) {
                    shown.row(&[&[name as &dyn fmt::Display], cells.as_slice()].concat());
                }
            }
            writeln!(f, "{shown}")?;
            if !rest.is_empty() {
                writeln!(f)?;
            }
            columns = rest;
        }
        Ok(())
    }
}

/// Renders the cells of a column. What a figure has gained stands before it, like `+2  6`.
fn aligned(cells: &[Option<Figure>]) -> Vec<String> {
    let figures = cells.iter().flatten();
    let widest = figures.map(|figure| figure.value.to_string().len()).max().unwrap_or(0);
    let cell = |figure: &Option<Figure>| match figure {
        None => String::new(),
        Some(Figure { value, gained: None }) => value.to_string(),
        Some(Figure { value, gained: Some(gained) }) => format!("+{gained}  {value:>widest$}"),
    };
    cells.iter().map(cell).collect()
}

#[cfg(test)]
mod tests;
