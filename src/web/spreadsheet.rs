//! Results as a table for spreadsheet programs.

use aegis_explain::FigureTable;
use aegis_spreadsheets::CsvWriter;

/// Writes a table as CSV.
pub(crate) fn csv(table: &FigureTable) -> String {
    let headings = table.columns.iter().map(|column| column.heading.as_str());
    let mut csv = CsvWriter::new(std::iter::once(table.heading).chain(headings));
    for (place, name) in table.rows.iter().enumerate() {
        let figures = table.columns.iter().map(|column| {
            let figure = column.cells.get(place).and_then(Option::as_ref);
            figure.map_or("", |figure| &figure.value)
        });
        csv.row(std::iter::once(name.as_str()).chain(figures));
    }
    csv.for_excel()
}

/// Writes texts as CSV.
pub(crate) fn texts<const N: usize>(
    headings: [&str; N],
    rows: impl Iterator<Item = [String; N]>,
) -> String {
    let mut csv = CsvWriter::new(headings);
    rows.for_each(|row| csv.row(row));
    csv.for_excel()
}

#[cfg(test)]
mod tests {
    use aegis_explain::{Figure, FigureColumn};

    use super::*;

    #[test]
    fn texts_are_safe_where_semicolons_separate_cells() {
        let rows = std::iter::once(["Müller;=1+2;".to_owned()]);
        assert_eq!(texts(["Text"], rows), "\u{feff}Text\nMüller;'=1+2;\n");
    }

    #[test]
    fn names_cannot_become_formulas() {
        let table = FigureTable {
            heading: "Option",
            rows: vec!["=HYPERLINK(1)".to_owned(), "a,\"b\"".to_owned()],
            columns: vec![FigureColumn {
                heading: "Votes".to_owned(),
                cells: vec![
                    Some(Figure {
                        value: "4314".to_owned(),
                        gained: None,
                    }),
                    None,
                ],
            }],
        };
        assert_eq!(
            csv(&table),
            "\u{feff}Option,Votes\n'=HYPERLINK(1),4314\n\"a,\"\"b\"\"\",\n"
        );
    }
}
