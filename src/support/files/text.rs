//! Turns the bytes of a file into text. A byte order mark decides the encoding, else the user, else it is UTF-8.

use std::fs::{self, File};
use std::io::{self, BufRead as _, BufReader, Seek as _, Write as _};
use std::path::Path;

pub use encoding_rs::Encoding;
use encoding_rs::{Decoder, DecoderResult, UTF_8};
use icu_properties::CodePointSetData;
use icu_properties::props::DefaultIgnorableCodePoint;
use zeroize::Zeroizing;

/// The bytes of a file are not a text in its encoding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum NotText {
    #[error("line {line} is not valid {encoding}; save the file as UTF-8")]
    Malformed { line: u64, encoding: &'static str },
    #[error("the file has zero bytes, so it is not a text, or is UTF-16 without a byte order mark; save it as UTF-8")]
    ZeroByte,
}

impl From<NotText> for io::Error {
    fn from(error: NotText) -> Self {
        Self::new(io::ErrorKind::InvalidData, error)
    }
}

/// Returns the encoding in which [`decode`] reads these bytes.
pub fn encoding_of(bytes: &[u8], given: Option<&'static Encoding>) -> &'static Encoding {
    Encoding::for_bom(bytes).map_or(given.unwrap_or(UTF_8), |(marked, _)| marked)
}

/// Decodes a text, and removes its byte order mark. No other copy of the text stays in memory, so it may be a secret.
pub fn decode(bytes: &[u8], given: Option<&'static Encoding>) -> Result<String, NotText> {
    decode_part(&mut encoding_of(bytes, given).new_decoder_with_bom_removal(), bytes, 1, true)
}

fn decode_part(decoder: &mut Decoder, bytes: &[u8], first_line: u64, is_last: bool) -> Result<String, NotText> {
    let capacity = decoder.max_utf8_buffer_length_without_replacement(bytes.len());
    let mut text = Zeroizing::new(String::with_capacity(capacity.expect("the bytes fit into memory")));
    let (result, _) = decoder.decode_to_string_without_replacement(bytes, &mut text, is_last);
    if text.contains('\0') {
        Err(NotText::ZeroByte)
    } else if result == DecoderResult::InputEmpty {
        Ok(std::mem::take(&mut text))
    } else {
        Err(NotText::Malformed { line: first_line + line_ends(&text), encoding: decoder.encoding().name() })
    }
}

fn line_ends(text: &str) -> u64 {
    text.matches('\n').count() as u64
}

pub fn read(path: impl AsRef<Path>) -> io::Result<String> {
    Ok(decode(&fs::read(path)?, None)?)
}

/// Reads a file whose exact bytes are hashed or signed, such as a genesis document. Plain UTF-8 stays as it is. A file
/// with a byte order mark has been saved again on Windows, so it also gets back the line ends with which it was issued.
pub fn read_issued(path: impl AsRef<Path>) -> io::Result<String> {
    let bytes = fs::read(path)?;
    let text = decode(&bytes, None)?;
    Ok(if text.as_bytes() == bytes { text } else { text.replace("\r\n", "\n") })
}

/// Opens a text of any size as UTF-8 that can be read more than once. The text of a pipe, or of a file with a byte order
/// mark, is copied to a temporary file.
pub fn open(path: &Path) -> io::Result<File> {
    let mut source = BufReader::new(File::open(path)?);
    let is_plain = source.stream_position().is_ok() && Encoding::for_bom(source.fill_buf()?).is_none();
    let mut copy = (!is_plain).then(tempfile::tempfile).transpose()?;
    let (mut decoder, mut line) = (UTF_8.new_decoder(), 1);
    loop {
        let bytes = source.fill_buf()?;
        let (text, read) = (decode_part(&mut decoder, bytes, line, bytes.is_empty())?, bytes.len());
        if let Some(copy) = &mut copy {
            copy.write_all(text.as_bytes())?;
        }
        if read == 0 {
            let mut file = copy.unwrap_or_else(|| source.into_inner());
            return file.rewind().map(|()| file);
        }
        source.consume(read);
        line += line_ends(&text);
    }
}

/// Whether a character has Unicode's property `Default_Ignorable_Code_Point`.
pub fn is_invisible(char: char) -> bool {
    !char.is_ascii() && CodePointSetData::new::<DefaultIgnorableCodePoint>().contains(char)
}

#[cfg(test)]
mod tests {
    use std::os::fd::AsRawFd as _;

    use encoding_rs::WINDOWS_1252;
    use tempfile::NamedTempFile;

    use super::*;

    fn saved(bytes: &[u8]) -> NamedTempFile {
        let file = NamedTempFile::new().unwrap();
        fs::write(&file, bytes).unwrap();
        file
    }

    fn with_marks(text: &str) -> [Vec<u8>; 3] {
        let marked = format!("\u{feff}{text}");
        let wide = |order: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(order).collect();
        [wide(u16::to_le_bytes), wide(u16::to_be_bytes), marked.into()]
    }

    #[test]
    fn a_mark_decides_the_encoding_else_the_user_else_it_is_utf_8() {
        for bytes in with_marks("Zoë") {
            assert_eq!(decode(&bytes, Some(WINDOWS_1252)).unwrap(), "Zoë");
        }
        assert_eq!(decode(b"Zo\xeb", Some(WINDOWS_1252)).unwrap(), "Zoë");
        assert_eq!(decode(b"Zo\xc3\xab", None).unwrap(), "Zoë");
    }

    #[test]
    fn a_long_text_is_the_same_however_it_is_saved_and_read() {
        for text in [String::new(), "Zoë 山田 🗳\r\n".repeat(9_000)] {
            for bytes in with_marks(&text).into_iter().chain([text.clone().into()]) {
                let file = saved(&bytes);
                assert!(read(&file).unwrap() == text);
                assert!(io::read_to_string(open(file.path()).unwrap()).unwrap() == text);
            }
        }
    }

    #[test]
    fn the_text_of_a_pipe_can_be_read_twice() {
        let (reader, mut writer) = io::pipe().unwrap();
        writer.write_all("Zoë".as_bytes()).unwrap();
        drop(writer);
        let mut file = open(Path::new(&format!("/proc/self/fd/{}", reader.as_raw_fd()))).unwrap();
        for _ in 0..2 {
            assert_eq!(io::read_to_string(&file).unwrap(), "Zoë");
            file.rewind().unwrap();
        }
    }

    #[test]
    fn the_error_names_the_cause_and_the_remedy() {
        let late = ["Zoë\n".repeat(9_000).as_bytes(), b"Zo\xeb\n"].concat();
        for (bytes, cause) in [
            (&late[..], "line 9001 is not valid UTF-8"),
            (b"a\nZo\xc3", "line 2 is not valid UTF-8"),
            (b"\xff\xfea\0\n\0b", "line 2 is not valid UTF-16LE"),
            (b"Z\0o\0\xeb\0", "UTF-16 without a byte order mark"),
            (b"\0Z\0o", "UTF-16 without a byte order mark"),
        ] {
            let file = saved(bytes);
            for error in [read(&file).unwrap_err(), open(file.path()).unwrap_err()].map(|it| it.to_string()) {
                assert!(error.contains(cause) && error.ends_with(" as UTF-8"), "{error}");
            }
        }
    }

    #[test]
    fn an_issued_file_in_plain_utf_8_keeps_every_byte() {
        assert_eq!(read_issued(saved(b"{\r\n}\n")).unwrap(), "{\r\n}\n");
        for bytes in with_marks("{\r\n}\r\n") {
            assert_eq!(read_issued(saved(&bytes)).unwrap(), "{\n}\n");
        }
    }
}
