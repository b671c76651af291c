//! Recognizes a snapshot that `aegis snapshot save` has sent through a program, by the first bytes of the file.

use std::path::Path;

use aegis_storage::BadSnapshot;

/// The first bytes of a format, what it does to a file, and the command that undoes it.
const FORMATS: [(&[u8], &str, &str); 9] = [
    (b"\x1f\x8b", "compressed with gzip", "gzip -d"),
    (b"\x28\xb5\x2f\xfd", "compressed with zstd", "zstd -d"),
    (b"\xfd7zXZ\0", "compressed with xz", "xz -d"),
    (b"BZh", "compressed with bzip2", "bzip2 -d"),
    (b"\x04\x22\x4d\x18", "compressed with lz4", "lz4 -d"),
    (b"age-encr", "encrypted with age", "age -d -i KEY"),
    (b"Salted__", "encrypted with openssl", "openssl enc -d OPTIONS"),
    (b"\x85", "probably encrypted with gpg", "gpg -d"),
    (b"\x8c", "probably encrypted with gpg", "gpg -d"),
];

/// Says how to unpack a file that could not be read as a snapshot. Returns `None` if its format is unknown.
pub(crate) fn how_to_unpack(file: &Path, error: &BadSnapshot) -> Option<String> {
    let BadSnapshot::Magic { found } = error else {
        return None;
    };
    let (_, packed, command) = FORMATS.iter().find(|(start, ..)| found.starts_with(start))?;
    Some(format!("{} is {packed}; to read it, end `aegis restore` with: -- {command}", file.display()))
}
