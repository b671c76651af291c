//! Decodes text files: with or without a byte order mark, in UTF-8, UTF-16 or an older encoding, and with the line ends of
//! any system.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{
    DecoderResult, Encoding, ISO_8859_2, ISO_8859_4, ISO_8859_13, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1250,
    WINDOWS_1252, WINDOWS_1254, WINDOWS_1257,
};

use crate::error::{SheetError, SheetFault};
use crate::foreign::ForeignFile;

/// The number of bytes from which an older encoding is guessed.
const SAMPLE_BYTES: usize = 64 << 10;
/// Characters that are usual in Western Europe. `æ`, `õ` and `û` are left out, since their bytes are the only sign of
/// Croatian or Hungarian in many names.
const WESTERN: &str = "àáâãäåçèéêëìíîïñòóôöøùúüßœÀÁÂÄÅÇÈÉÊÍÎÑÓÔÖØÚÜŒ’–€\u{a0}";
/// These bytes are letters in ISO-8859-2, and symbols in Windows-1250.
const ISO_8859_2_LETTERS: &[u8] = b"\xa1\xa6\xa9\xab\xac\xae\xb1\xb5\xb6\xbb";

/// Returns the encoding of a text, and whether it is a guess.
pub(crate) fn encoding_of(bytes: &[u8], label: Option<&str>) -> Result<(&'static Encoding, bool), SheetFault> {
    let named = label.map(|label| {
        Encoding::for_label(label.as_bytes()).ok_or_else(|| SheetFault::UnknownEncoding { label: label.to_owned() })
    });
    let marked = Encoding::for_bom(bytes).map(|(encoding, _)| encoding);
    let known = marked.or(named.transpose()?).or_else(|| utf_16(bytes));
    Ok(match known {
        Some(encoding) => (encoding, false),
        None if is_utf_8(bytes) => (UTF_8, false),
        None => (guess(bytes), true),
    })
}

/// Decodes a text, and converts all line ends to `\n`.
pub(crate) fn text(bytes: Vec<u8>, encoding: &'static Encoding) -> Result<String, SheetError> {
    let (mut text, is_complete) = until_error(bytes, encoding);
    if text.contains('\0') {
        return Err(SheetFault::Foreign(ForeignFile::BINARY).into());
    }
    if text.contains('\r') {
        // Programs on Windows write `\r\r\n` if they convert line ends twice.
        text = text.replace("\r\r\n", "\n").replace("\r\n", "\n");
        text = text.replace('\r', "\n");
    }
    if !is_complete {
        let line = text.split('\n').fold(0, |lines, _| lines + 1);
        let encoding = encoding.name();
        return Err(SheetFault::Undecodable { encoding }.at(line));
    }
    // Programs from the time of DOS end a file with this character.
    text.truncate(text.trim_end_matches('\u{1a}').len());
    Ok(without_fences(text))
}

/// Decodes bytes up to the first that is not valid. Also returns whether that is all of them.
fn until_error(bytes: Vec<u8>, encoding: &'static Encoding) -> (String, bool) {
    // Most large files are UTF-8, which needs no copy.
    let bytes = match String::from_utf8(bytes) {
        Ok(mut text) if encoding == UTF_8 => {
            if text.starts_with('\u{feff}') {
                text.remove(0);
            }
            return (text, true);
        }
        Ok(text) => text.into_bytes(),
        Err(error) => error.into_bytes(),
    };
    let mut decoder = encoding.new_decoder_with_bom_removal();
    let bytes_max = decoder.max_utf8_buffer_length_without_replacement(bytes.len());
    let mut text = String::with_capacity(bytes_max.expect("the file's size is limited"));
    let (result, _) = decoder.decode_to_string_without_replacement(&bytes, &mut text, true);
    (text, result == DecoderResult::InputEmpty)
}

/// Empties lines with three backticks, which stay when people copy a file from a chat or a README. The other lines keep
/// their numbers.
fn without_fences(text: String) -> String {
    const FENCE: &str = "```";
    if !text.contains(FENCE) {
        return text;
    }
    let is_fence = |line: &str| line.trim_start().starts_with(FENCE);
    let lines = text.split_inclusive('\n').map(|line| if is_fence(line) { "\n" } else { line });
    lines.collect()
}

/// Whether a text was meant as UTF-8, even if it is damaged. In older encodings, few bytes form a character of UTF-8 by
/// chance.
fn is_utf_8(bytes: &[u8]) -> bool {
    if str::from_utf8(bytes).is_ok() {
        return true;
    }
    let (mut valid, mut invalid) = (0, 0);
    for chunk in bytes.utf8_chunks() {
        valid += chunk.valid().bytes().filter(|byte| *byte >= 0xc0).count();
        invalid += usize::from(!chunk.invalid().is_empty());
    }
    valid >= invalid
}

fn guess(bytes: &[u8]) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    let lines = bytes.split_inclusive(|byte| matches!(byte, b'\n' | b'\r'));
    let sample: Vec<u8> = lines.filter(|line| !line.is_ascii()).flatten().copied().take(SAMPLE_BYTES).collect();
    // A full sample may end within a character.
    detector.feed(&sample, sample.len() < SAMPLE_BYTES);
    let guessed = detector.guess(None, Utf8Detection::Deny);
    // The detector knows prose, and a few names tell it little: it reads "Hélène" as "Hélčne", and "Dąbrowska" as
    // "Dšbrowska". So the more common encoding is taken if it fits too.
    let latin = [WINDOWS_1250, WINDOWS_1254, WINDOWS_1257, ISO_8859_2, ISO_8859_4, ISO_8859_13];
    let (western, _) = WINDOWS_1252.decode_without_bom_handling(&sample);
    let is_western = |char: char| char.is_ascii() || WESTERN.contains(char);
    let is_iso_letter = |byte| ISO_8859_2_LETTERS.contains(byte);
    if latin.contains(&guessed) && western.chars().all(is_western) {
        WINDOWS_1252
    } else if guessed == ISO_8859_2 && !sample.iter().any(is_iso_letter) {
        WINDOWS_1250
    } else {
        guessed
    }
}

/// Detects UTF-16 without a byte order mark. It has a zero byte in every space, separator and line end, and always on the
/// same side. A few zeros in another text must not turn it into Chinese.
fn utf_16(bytes: &[u8]) -> Option<&'static Encoding> {
    const LOOKED_AT: usize = 512;
    /// At least one of this many characters is ASCII, in any script.
    const ASCII_EVERY: usize = 16;
    let pairs = bytes.as_chunks::<2>().0.iter().take(LOOKED_AT);
    let zeros = |place: usize| pairs.clone().filter(|pair| pair[place] == 0).count();
    let (first, second) = (zeros(0), zeros(1));
    let (most, fewest) = (first.max(second), first.min(second));
    let is_regular = most > 1 && most * ASCII_EVERY >= pairs.len() && most > 3 * fewest;
    let is_binary = pairs.clone().any(|pair| *pair == [0, 0]);
    (is_regular && !is_binary).then_some(if first > second { UTF_16BE } else { UTF_16LE })
}
