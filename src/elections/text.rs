//! Decodes text files: with or without a byte order mark, in UTF-8, UTF-16 or an older encoding, and with the line ends of
//! any system.

use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};

use super::fault::{FileFault, ForeignFile, UncountableFile};

const SAVE_AS_CSV: &str = "open it and save it as CSV";
pub(super) const MARKUP: ForeignFile = ForeignFile {
    what: "a web page or XML",
    way_out: "download the file itself, not the page that shows it",
};
pub(super) const JSON: ForeignFile = ForeignFile {
    what: "JSON, for which there is no common election format",
    way_out: "export it as CSV, .blt or ABIF",
};

/// The first bytes of files that are not text.
const SIGNATURES: [(&[u8], ForeignFile); 6] = [
    (
        b"\xd0\xcf\x11\xe0",
        ForeignFile {
            what: "an Excel workbook (.xls)",
            way_out: SAVE_AS_CSV,
        },
    ),
    (
        b"%PDF",
        ForeignFile {
            what: "a PDF",
            way_out: "ask for the ballots as CSV",
        },
    ),
    (
        b"{\\rtf",
        ForeignFile {
            what: "a text document (.rtf)",
            way_out: "save it as plain text",
        },
    ),
    (
        b"\x1f\x8b",
        ForeignFile {
            what: "compressed (gzip)",
            way_out: "unpack it with `gunzip` first",
        },
    ),
    (
        b"BZh",
        ForeignFile {
            what: "compressed (bzip2)",
            way_out: "unpack it with `bunzip2` first",
        },
    ),
    (
        b"SQLite format 3",
        ForeignFile {
            what: "a database",
            way_out: "export the ballots as CSV",
        },
    ),
];

/// Decodes a text, and converts all line ends to `\n`. `named` is the encoding that the user gave, if any. Also returns
/// a remark if the encoding was guessed.
pub(super) fn decode(
    bytes: Vec<u8>,
    named: Option<&str>,
) -> Result<(String, Option<String>), UncountableFile> {
    if let Some(foreign) = foreign(&bytes) {
        return Err(FileFault::Foreign(foreign).at(1));
    }
    let named = named.map(|label| {
        let encoding = Encoding::for_label(label.as_bytes());
        encoding.ok_or_else(|| {
            FileFault::UnknownEncoding {
                label: label.to_owned(),
            }
            .at(1)
        })
    });
    let marked = Encoding::for_bom(&bytes).map(|(encoding, _)| encoding);
    let detected = marked.or(named.transpose()?).or_else(|| wide(&bytes));
    let (encoding, guess) = match detected {
        Some(encoding) => (encoding, None),
        None if is_utf8(&bytes) => (UTF_8, None),
        None => {
            let guess = "The file's encoding is unknown, so it was read as Windows-1252; if names look wrong, pass \
                         the right one with --encoding.";
            (WINDOWS_1252, Some(guess.to_owned()))
        }
    };
    let text = if encoding == UTF_8 {
        let text = String::from_utf8(bytes).map_err(|error| {
            let before = error.as_bytes().get(..error.utf8_error().valid_up_to());
            let line = before.map_or(1, |before| before.split(|byte| *byte == b'\n').count());
            let line = u64::try_from(line).unwrap_or(u64::MAX);
            FileFault::Undecodable {
                encoding: encoding.name(),
            }
            .at(line)
        })?;
        match text.strip_prefix('\u{feff}') {
            Some(rest) => rest.to_owned(),
            None => text,
        }
    } else {
        let (text, _, is_damaged) = encoding.decode(&bytes);
        if is_damaged {
            return Err(FileFault::Undecodable {
                encoding: encoding.name(),
            }
            .at(1));
        }
        text.into_owned()
    };
    if !text.contains('\r') {
        return Ok((text, guess));
    }
    Ok((text.replace("\r\n", "\n").replace('\r', "\n"), guess))
}

/// Empties lines with three backticks, which stay when people copy a file from a chat or a README. The other lines keep
/// their numbers.
pub(super) fn without_fences(text: String) -> String {
    const FENCE: &str = "```";
    if !text.contains(FENCE) {
        return text;
    }
    let is_fence = |line: &str| line.trim_start().starts_with(FENCE);
    let lines = text.split('\n');
    let lines = lines.map(|line| if is_fence(line) { "" } else { line });
    lines.collect::<Vec<_>>().join("\n")
}

/// Whether a text was meant as UTF-8, even if it is damaged: it has a valid character outside of ASCII before the first
/// error. Texts in older encodings practically never have one.
fn is_utf8(bytes: &[u8]) -> bool {
    let faulty = std::str::from_utf8(bytes).err();
    let sound = faulty.and_then(|error| bytes.get(..error.valid_up_to()));
    sound.is_none_or(|sound| !sound.is_ascii())
}

fn foreign(bytes: &[u8]) -> Option<ForeignFile> {
    let known = SIGNATURES
        .iter()
        .find(|(signature, _)| bytes.starts_with(signature));
    if let Some((_, foreign)) = known {
        return Some(*foreign);
    }
    if !bytes.starts_with(b"PK\x03\x04") {
        return None;
    }
    let has = |part: &[u8]| bytes.windows(part.len()).any(|window| window == part);
    let (what, way_out) = if has(b"xl/workbook") {
        ("an Excel workbook (.xlsx)", SAVE_AS_CSV)
    } else if has(b"opendocument.spreadsheet") {
        ("an OpenDocument spreadsheet", SAVE_AS_CSV)
    } else {
        ("a ZIP archive", "unpack it first")
    };
    Some(ForeignFile { what, way_out })
}

/// Detects UTF-16 without a byte order mark, in which every other byte of plain text is zero.
fn wide(bytes: &[u8]) -> Option<&'static Encoding> {
    const LOOKED_AT: usize = 512;
    let pairs = bytes.as_chunks::<2>().0;
    let pairs = pairs.get(..pairs.len().min(LOOKED_AT))?;
    let zeros = |place: usize| {
        pairs
            .iter()
            .filter(|pair| pair.get(place) == Some(&0))
            .count()
    };
    let most = pairs.len() / 2;
    match (zeros(0), zeros(1)) {
        (high, low) if high > most && low == 0 => Some(UTF_16BE),
        (high, low) if low > most && high == 0 => Some(UTF_16LE),
        _ => None,
    }
}
