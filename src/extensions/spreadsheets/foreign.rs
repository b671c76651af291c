//! Recognises files that are not tables, so that the error can say what to do with them.

const SAVE_AGAIN: &str = "open it and save it as CSV or .xlsx";

/// A file of another kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ForeignFile {
    pub what: &'static str,
    pub way_out: &'static str,
}

/// The first bytes of files that are not text.
const SIGNATURES: [(&[u8], &str, &str); 6] = [
    (b"\xd0\xcf\x11\xe0", "an old Excel workbook (.xls), or one with a password", SAVE_AGAIN),
    (b"%PDF", "a PDF", "ask for the table as CSV"),
    (b"{\\rtf", "a text document (.rtf)", "save it as plain text"),
    (b"\x1f\x8b", "compressed (gzip)", "unpack it with `gunzip` first"),
    (b"BZh", "compressed (bzip2)", "unpack it with `bunzip2` first"),
    (b"SQLite format 3", "a database", "export the table as CSV"),
];

/// The parts by which ZIP archives of other programs are known.
const PARTS: [(&str, &str, &str); 4] = [
    ("content.xml", "an OpenDocument file", SAVE_AGAIN),
    ("xl/workbook.bin", "a binary workbook (.xlsb)", SAVE_AGAIN),
    ("Index/Document.iwa", "a file of Numbers or Pages", "export it as CSV or .xlsx"),
    ("word/document.xml", "a Word document", "copy the table into a spreadsheet"),
];

impl ForeignFile {
    pub const MARKUP: Self =
        Self { what: "a web page or XML", way_out: "download the file itself, not the page that shows it" };
    pub(crate) const BINARY: Self = Self {
        what: "not a text, or UTF-16 without a byte order mark",
        way_out: "save the table as \"CSV UTF-8\" or .xlsx",
    };

    pub(crate) fn by_signature(bytes: &[u8]) -> Option<Self> {
        let mut known = SIGNATURES.into_iter();
        let (_, what, way_out) = known.find(|(signature, ..)| bytes.starts_with(signature))?;
        Some(Self { what, way_out })
    }

    /// Describes a ZIP archive that is not a workbook.
    pub(crate) fn by_parts(has_part: impl Fn(&str) -> bool) -> Self {
        let known = PARTS.into_iter().find(|(part, ..)| has_part(part));
        let (_, what, way_out) = known.unwrap_or(("", "a ZIP archive", "unpack it first"));
        Self { what, way_out }
    }
}
