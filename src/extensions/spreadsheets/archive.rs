//! Checks a workbook's ZIP archive before calamine opens it, since calamine has no limits of its own.
//!
//! Not every archive declares its whole size, so its parts are unpacked and counted. That is not enough: calamine keeps
//! every shared string and every style in memory, and copies a font's name into each style that uses it. So a few bytes
//! of XML can cost any amount of memory, and this module also estimates that amount.

use std::io::{Cursor, Read as _};

use zip::ZipArchive;

use crate::error::SheetFault;
use crate::foreign::ForeignFile;

/// The parts may unpack to this multiple of the size limit. A table takes about four times as many bytes in XML as in
/// CSV.
const UNPACKED_FACTOR: usize = 4;
/// Strings, styles and the like may take this multiple of the size limit in memory, besides their own text.
const MEMORY_FACTOR: usize = 6;
const PARTS_MAX: usize = 10_000;
const SHEETS_MAX: usize = 1_000;
/// The memory that calamine needs for a shared string, besides its text.
const STRING_BYTES: usize = 64;
/// The memory that calamine needs for a style or another setting, besides its texts.
const SETTING_BYTES: usize = 512;

/// Counts the elements that calamine keeps in memory, and those that it does not report.
#[derive(Default)]
pub(crate) struct ElementCounts {
    /// The hidden rows of all sheets.
    pub(crate) hidden_rows: usize,
    strings: usize,
    settings: usize,
    styles: usize,
    sheets: usize,
    /// The length of the longest attribute in the parts with settings.
    attribute_bytes: usize,
}

/// Fails unless the archive is a workbook that can be read with little time and memory.
pub(crate) fn check(bytes: &[u8], bytes_max: usize) -> Result<ElementCounts, SheetFault> {
    let too_large = SheetFault::UnpacksTooLarge { bytes_max };
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(SheetFault::damaged)?;
    let mut left = bytes_max.saturating_mul(UNPACKED_FACTOR);
    let declared = archive.decompressed_size().unwrap_or(0);
    if archive.len() > PARTS_MAX || !usize::try_from(declared).is_ok_and(|size| size <= left) {
        return Err(too_large);
    }
    let (mut counts, mut xml) = (ElementCounts::default(), Vec::new());
    for index in 0..archive.len() {
        let part = archive.by_index(index).map_err(SheetFault::damaged)?;
        // One byte more than allowed is enough to see that the part is too large.
        let mut part = part.take(u64::try_from(left).unwrap_or(u64::MAX).saturating_add(1));
        xml.clear();
        part.read_to_end(&mut xml).map_err(SheetFault::damaged)?;
        left = left.checked_sub(xml.len()).ok_or(too_large.clone())?;
        counts.count(&xml);
    }
    if counts.sheets > SHEETS_MAX || counts.bytes() > bytes_max.saturating_mul(MEMORY_FACTOR) {
        return Err(too_large);
    }
    if counts.sheets == 0 {
        let has_part = |name: &str| archive.index_for_name(name).is_some();
        return Err(SheetFault::Foreign(ForeignFile::by_parts(has_part)));
    }
    Ok(counts)
}

impl ElementCounts {
    fn count(&mut self, xml: &[u8]) {
        let settings_before = self.settings;
        for tag in xml.split(|byte| *byte == b'<').skip(1) {
            match local_name(tag) {
                b"si" => self.strings += 1,
                b"row" => self.hidden_rows += usize::from(is_hidden_row(tag)),
                name @ (b"xf" | b"sheet" | b"font" | b"fill" | b"border" | b"numFmt" | b"definedName"
                | b"Relationship") => {
                    self.settings += 1;
                    self.styles += usize::from(name == b"xf");
                    self.sheets += usize::from(name == b"sheet");
                }
                _ => {}
            }
        }
        if self.settings > settings_before {
            let longest = longest_attribute(xml, b'"').max(longest_attribute(xml, b'\''));
            self.attribute_bytes = self.attribute_bytes.max(longest);
        }
    }

    /// Estimates the memory. Each style and each sheet holds copies of up to two attributes of other elements.
    fn bytes(&self) -> usize {
        let copies = (self.styles + self.sheets).saturating_mul(2 * self.attribute_bytes);
        copies.saturating_add(self.strings * STRING_BYTES + self.settings * SETTING_BYTES)
    }
}

/// Returns the name of an element without the prefix of its namespace. `tag` begins after the `<`.
fn local_name(tag: &[u8]) -> &[u8] {
    let mut start = 0;
    for (at, byte) in tag.iter().enumerate() {
        match byte {
            b':' => start = at + 1,
            b'/' | b'>' | b' ' | b'\t' | b'\r' | b'\n' => return &tag[start..at],
            _ => {}
        }
    }
    &tag[start..]
}

/// Whether the tag of a row hides cells. Spreadsheets also hide the empty rows below a table.
fn is_hidden_row(tag: &[u8]) -> bool {
    let hides = |word: &[u8]| word.starts_with(b"hidden=\"1") || word.starts_with(b"hidden=\"true");
    !tag.trim_ascii_end().ends_with(b"/>") && tag.split(u8::is_ascii_whitespace).any(hides)
}

/// Returns the length of the longest text that follows `=` and this quotation mark. No attribute is longer.
fn longest_attribute(xml: &[u8], quote: u8) -> usize {
    let pieces = xml.split(|byte| *byte == quote);
    let values = pieces.clone().zip(pieces.skip(1)).filter(|(before, _)| before.trim_ascii_end().ends_with(b"="));
    values.map(|(_, value)| value.len()).max().unwrap_or(0)
}
