//! Limits the work on broken files, so that they are refused as fast as others are read.

/// The length of the part of a heading that can name the rank of its column, in bytes.
const HEADING_BYTES_MAX: usize = 200;

/// Returns the part of a heading that is searched for a rank. The search tries every word, and a file without line ends is
/// a single heading.
pub(super) fn heading(text: &str) -> &str {
    text.get(..text.floor_char_boundary(HEADING_BYTES_MAX))
        .unwrap_or(text)
}
