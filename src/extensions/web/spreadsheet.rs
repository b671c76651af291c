//! Results as a table for spreadsheet programs.

use aegis_explain::FigureTable;
use aegis_language::Text;
use aegis_spreadsheets::CsvWriter;

/// Writes a table as CSV. It is English on every page, since programs read its headings.
pub(crate) fn csv(table: &FigureTable) -> String {
    let headings = table.columns.iter().map(|column| &column.heading);
    let mut csv = CsvWriter::new(std::iter::once(&table.heading).chain(headings).map(Text::to_string));
    for (place, name) in table.rows.iter().enumerate() {
        let figures = table.columns.iter().map(|column| {
            let figure = column.cells.get(place).and_then(Option::as_ref);
            figure.map_or_else(String::new, |figure| figure.value.to_string())
        });
        csv.row(std::iter::once(name.to_string()).chain(figures));
    }
    csv.for_excel()
}

/// Writes texts as CSV.
pub(crate) fn texts<const N: usize>(headings: [&str; N], rows: impl Iterator<Item = [String; N]>) -> String {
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
            heading: Text::verbatim("Option"),
            rows: ["=HYPERLINK(1)", "a,\"b\""].map(Text::verbatim).into(),
            columns: vec![FigureColumn {
                heading: Text::verbatim("Votes"),
                cells: vec![Some(Figure { value: Text::number(4314), gained: None }), None],
            }],
        };
        assert_eq!(csv(&table), "\u{feff}Option,Votes\n'=HYPERLINK(1),4314\n\"a,\"\"b\"\"\",\n");
    }
}
