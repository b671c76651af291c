use std::io::{Cursor, Write as _};

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use super::*;

const BYTES_MAX: usize = 1 << 20;
const TOO_LARGE: SheetFault = SheetFault::UnpacksTooLarge { bytes_max: BYTES_MAX };
const RELATIONSHIPS: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

/// Returns the rows that are not blank, each with its line.
fn read(bytes: impl Into<Vec<u8>>) -> Result<Vec<(u64, Vec<String>)>, SheetError> {
    let file = DecodedFile::read(bytes.into(), None, BYTES_MAX)?;
    let (mut rows, mut found) = (file.sheet().rows(), Vec::new());
    while let Some(row) = rows.next_row()? {
        if !row.is_blank() {
            found.push((row.line(), row.cells().map(str::to_owned).collect()));
        }
    }
    Ok(found)
}

/// Returns the rows in the form `1:a|b`.
fn shown(bytes: impl Into<Vec<u8>>) -> Vec<String> {
    let rows = read(bytes).unwrap().into_iter();
    rows.map(|(line, cells)| format!("{line}:{}", cells.join("|"))).collect()
}

fn archive(parts: &[(&str, &str)], method: CompressionMethod) -> Vec<u8> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in parts {
        let options = SimpleFileOptions::default().compression_method(method);
        archive.start_file(*name, options).unwrap();
        archive.write_all(content.as_bytes()).unwrap();
    }
    archive.finish().unwrap().into_inner()
}

/// Makes a workbook with a hidden sheet, an empty one, one with these rows, another empty one, and a last one.
fn workbook(rows: &str, strings: &str, styles: &str) -> Vec<u8> {
    let relationship = |id: &str, kind: &str, target: &str| {
        format!(r#"<Relationship Id="{id}" Type="{RELATIONSHIPS}/{kind}" Target="{target}"/>"#)
    };
    let package = relationship("w", "officeDocument", "xl/workbook.xml");
    let sheets = relationship("a", "worksheet", "a.xml") + &relationship("b", "worksheet", "b.xml");
    let names = r#"<workbook><sheets><sheet name="Old" state="hidden" r:id="b"/><sheet name="Empty" r:id="a"/>
        <sheet name="Members" r:id="b"/><sheet name="Sheet3" r:id="a"/><sheet name="Notes" r:id="b"/></sheets></workbook>"#;
    let parts = [
        ("_rels/.rels", &*format!("<Relationships>{package}</Relationships>")),
        ("xl/_rels/workbook.xml.rels", &format!("<Relationships>{sheets}</Relationships>")),
        ("xl/workbook.xml", names),
        ("xl/sharedStrings.xml", &format!("<sst>{strings}</sst>")),
        ("xl/styles.xml", &format!("<styleSheet>{styles}</styleSheet>")),
        ("xl/a.xml", "<worksheet><sheetData/></worksheet>"),
        ("xl/b.xml", &format!("<worksheet><sheetData>{rows}</sheetData></worksheet>")),
    ];
    archive(&parts, CompressionMethod::Deflated)
}

#[test]
fn the_separator_is_detected_or_declared() {
    for (text, expected) in [
        ("a,b\n\"c,d\", e \n", ["1:a|b", "2:c,d|e"]),
        ("a;b\nc,d;e\n", ["1:a|b", "2:c,d|e"]),
        ("a, b\tc\rd, e\tf\r", ["1:a, b|c", "2:d, e|f"]),
        ("sep=;\r\na,b,c;d\r\ne,f,g;h", ["2:a,b,c|d", "3:e,f,g|h"]),
        ("\"SEP=:\"\na:b\nc:d", ["2:a|b", "3:c|d"]),
        ("\n\na\n\n\nb\n", ["3:a", "6:b"]),
        ("a,\"b\nc\"\nd, \"e\"\n", ["1:a|b\nc", "3:d|e"]),
    ] {
        assert_eq!(shown(text), expected, "{text:?}");
    }
}

#[test]
fn a_stray_quotation_mark_does_not_swallow_rows() {
    for text in ["a,b\n\nc,\"d\ne,f\n", "a,b\n\nc,\"d\ne,\"f\ng,h\n"] {
        assert_eq!(read(text), Err(SheetFault::Quotation.at(3)), "{text:?}");
    }
}

#[test]
fn an_older_encoding_is_read_only_if_it_is_named() {
    let bytes = b"Name\r\nH\xe9l\xe8ne\r\n";
    for (label, expected) in [("windows-1252", "Name\nHélène\n"), ("windows-1250", "Name\nHélčne\n")] {
        assert_eq!(DecodedFile::read(bytes.into(), Some(label), BYTES_MAX).unwrap().text(), expected);
    }
    let error = read(bytes).unwrap_err().to_string();
    for part in ["line 2: the text is not valid UTF-8", "--encoding windows-1252", "\"CSV UTF-8\"", "workbook"] {
        assert!(error.contains(part), "{error}");
    }
}

#[test]
fn damaged_text_is_refused_with_its_line() {
    let mixed = ["Zoë\r\nJosé\r\n".as_bytes(), b"M\xfcller"].concat();
    let encoding = "UTF-8";
    assert_eq!(read(mixed), Err(SheetFault::Undecodable { encoding }.at(3)));
}

#[test]
fn the_error_for_another_kind_of_file_names_it() {
    let zipped = |name| archive(&[(name, "text")], CompressionMethod::Stored);
    for (bytes, expected) in [
        (zipped("content.xml"), "an OpenDocument file"),
        (zipped("members.csv"), "unpack it first"),
        (b"PK\x03\x04".to_vec(), "the workbook is damaged"),
        (b"\xd0\xcf\x11\xe0".to_vec(), "(.xls)"),
        (b"\x89PNG\r\n\x1a\n\0\0\0\r".to_vec(), "not valid UTF-8"),
        (b"Z\0o\0\xeb\0".to_vec(), "UTF-16 without a byte order mark"),
        (b"Name\nAnn Lee\0\n".to_vec(), "not a text"),
        (vec![b'a'; BYTES_MAX + 1], "larger than 1 MB"),
    ] {
        let error = read(bytes).unwrap_err().to_string();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn a_row_is_refused_at_its_limit() {
    let bytes_max = BYTES_MAX / 4;
    let (longest, gap) = ("x".repeat(bytes_max - 1), "\n".repeat(bytes_max + 9_000));
    assert_eq!(read(format!("{longest}\n{gap}{longest}\nAnn")).unwrap().len(), 3);

    let (commas, letters) = (",".repeat(3 * bytes_max), "ä".repeat(bytes_max));
    for row in [format!("x{longest}"), commas, format!("x{letters}"), letters] {
        let error = read(format!("a,b\n\n{row}\nc,d\n")).unwrap_err();
        assert_eq!(error, SheetFault::RowTooLong { bytes_max }.at(3));
    }
    let unclosed = format!("a\n\"{}", "ä\n".repeat(bytes_max));
    assert_eq!(read(unclosed).unwrap_err(), SheetFault::Quotation.at(2));
}

#[test]
fn a_workbook_keeps_the_numbers_of_its_rows() {
    let rows = r#"<row r="2"><c r="A2" t="s"><v>0</v></c><c r="C2"><v>3</v></c><c r="D2" s="1"><v>45292</v></c></row>
        <row r="5" hidden="1"><c r="B5" t="inlineStr"><is><t>two&#10;lines</t></is></c><c r="C5" t="e"><v>#N/A</v></c></row>
        <row r="70000"><c r="A70000"><v>1.5</v></c><c r="XFD70000" s="1"/></row>"#;
    let styles = r#"<cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs>"#;
    let bytes = workbook(rows, "<si><t>Lee, \"Ann\"</t></si>", styles);
    assert_eq!(shown(bytes.clone()), ["2:Lee, \"Ann\"||3|2024-01-01", "5:|two lines|#N/A", "70000:1.5"]);
    let file = DecodedFile::read(bytes, None, BYTES_MAX).unwrap();
    assert_eq!(
        file.origin().remarks(),
        [
            "Only the sheet \"Members\" was read, not \"Notes\".",
            "The workbook has hidden or filtered rows. They are read like all others."
        ]
    );
}

#[test]
fn a_small_workbook_that_would_fill_the_memory_is_refused() {
    let long = "x".repeat(100_000);
    let far: String = (1..100).map(|row| format!(r#"<c r="XFD{row}"><v>1</v></c>"#)).collect();
    let repeated = r#"<c t="s"><v>0</v></c>"#.repeat(100);
    let styles = r#"<xf fontId="0"/>"#.repeat(100);
    let font = format!("<fonts><font><name val = '{long}'/></font></fonts><cellXfs>{styles}</cellXfs>");
    for (what, bytes) in [
        ("cells far apart", workbook(&far, "", "")),
        ("a string in many cells", workbook(&repeated, &format!("<si><t>{long}</t></si>"), "")),
        ("many empty strings", workbook("", &"<x:si/>".repeat(200_000), "")),
        ("a font in many styles", workbook("", "", &font)),
    ] {
        assert_eq!(read(bytes), Err(TOO_LARGE.into()), "{what}");
    }
}

#[test]
fn an_archive_is_refused_even_if_it_lies_about_its_size() {
    let spaces = " ".repeat(4 * BYTES_MAX + 1);
    let mut bytes = archive(&[("xl/a.xml", &spaces)], CompressionMethod::Deflated);
    assert_eq!(read(bytes.clone()), Err(TOO_LARGE.into()));
    let size = u32::try_from(spaces.len()).unwrap().to_le_bytes();
    while let Some(at) = bytes.windows(4).position(|window| window == size) {
        bytes[at..at + 4].copy_from_slice(&100_u32.to_le_bytes());
    }
    let error = read(bytes).unwrap_err().to_string();
    assert!(error.contains("larger than its declared"), "{error}");
}

#[test]
fn written_texts_cannot_become_formulas() {
    let mut table = CsvWriter::new(["Müller", "a-b@c.org"]);
    table.row(["=1+1", "a;=1+2; @b"]);
    table.row(["a\n+1", "\t-1", "＝1", "-"]);
    assert_eq!(table.for_excel(), "\u{feff}Müller,a-b@c.org\n'=1+1,a;'=1+2;' @b\n\"a\n'+1\",\t'-1,'＝1,-\n");
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn a_table_is_read_back_however_it_was_saved(
        cells in prop::collection::vec(prop::array::uniform3("[a-zé山]([a-zé山 ,;\"\n]{0,6}[a-z])?"), 1..8),
        separator in prop::sample::select(vec![",", ";", "\t", "|"]),
        line_end in prop::sample::select(vec!["\n", "\r\n", "\r"]),
        form in 0..4,
    ) {
        let quoted = |cell: &String| if cell.contains([',', ';', '"', '\n']) { format!("\"{}\"", cell.replace('"', "\"\"")) } else { cell.clone() };
        let mut text = ["a", "b", "c"].join(separator) + "\n";
        let mut expected = vec![(1, ["a", "b", "c"].map(str::to_owned).to_vec())];
        for row in &cells {
            expected.push((u64::try_from(text.split('\n').count()).unwrap(), row.to_vec()));
            text += &(row.each_ref().map(quoted).join(separator) + "\n");
        }
        let text = text.replace('\n', line_end);
        let marked = format!("\u{feff}{text}");
        let bytes: Vec<u8> = match form {
            0 => text.into(),
            1 => marked.into(),
            2 => marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
            _ => marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        };
        prop_assert_eq!(read(bytes).unwrap(), expected);
    }

    #[test]
    fn the_rows_of_any_bytes_have_rising_lines(
        bytes in prop::collection::vec(prop::sample::select(b"sep=a,;\t\" \r\n\n\0\xef\xbb\xbf\xff\xfe".to_vec()), 0..60),
    ) {
        let rows = read(bytes).unwrap_or_default();
        prop_assert!(rows.is_sorted_by(|a, b| a.0 < b.0));
    }

    #[test]
    fn a_damaged_workbook_is_read_or_refused(
        changes in prop::collection::vec((any::<prop::sample::Index>(), prop::sample::select(b"<>\"/ 09AZ-.e".to_vec())), 1..4),
        is_in_archive: bool,
    ) {
        let change = |mut bytes: Vec<u8>| {
            changes.iter().for_each(|(at, byte)| *at.get_mut(&mut bytes) = *byte);
            bytes
        };
        let rows = r#"<row r="1"><c r="A1" t="s"><v>0</v></c><c r="B1" s="0"><v>45292.25</v></c></row><c r="A22"><v>1</v></c>"#;
        let book = |rows: &str| workbook(rows, "<si><t>a</t></si>", r#"<cellXfs><xf numFmtId="22"/></cellXfs>"#);
        let bytes = if is_in_archive { change(book(rows)) } else { book(str::from_utf8(&change(rows.into())).unwrap()) };
        let rows = read(bytes).unwrap_or_default();
        prop_assert!(rows.is_sorted_by(|a, b| a.0 < b.0));
    }

    #[test]
    fn no_written_cell_is_a_formula_with_any_separator(
        cells in prop::array::uniform3("[a=+@;,\" \t\n-]{0,8}"),
        separator in prop::sample::select(vec![b',', b';', b'\t']),
    ) {
        let mut table = CsvWriter::new(["a"]);
        table.row(&cells);
        let text = table.plain();
        let mut reader = csv::ReaderBuilder::new();
        for row in reader.flexible(true).delimiter(separator).from_reader(text.as_bytes()).records() {
            let is_formula = |cell: &str| cell != "-" && cell.trim_start_matches(' ').starts_with(['=', '+', '-', '@']);
            prop_assert!(!row.unwrap().iter().any(is_formula), "{text:?}");
        }
    }
}
