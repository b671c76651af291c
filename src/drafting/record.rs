//! The checksummed records of which files and backups consist.
//!
//! A record is the length of its content (4 bytes, little-endian), the CRC-32C of the length and the content (4 bytes),
//! and the content.

use std::io::{self, Read};

/// Appends a record to a buffer.
pub(crate) fn append(buffer: &mut Vec<u8>, content: &[u8]) {
    let length = u32::try_from(content.len()).expect("an object is far smaller than 4 GiB").to_le_bytes();
    buffer.extend(length);
    buffer.extend(checksum(length, content));
    buffer.extend(content);
}

/// Reads the content of the next record. Returns `None` if the input ends before the record does, or if the record is
/// damaged.
pub(crate) fn read(input: &mut impl Read) -> io::Result<Option<Vec<u8>>> {
    let (mut length, mut stored) = ([0; 4], [0; 4]);
    let head = input.read_exact(&mut length);
    match head.and_then(|()| input.read_exact(&mut stored)) {
        Err(error) if error.kind() == io::ErrorKind::UnexpectedEof => return Ok(None),
        head => head?,
    }
    // The buffer grows with the input, so a damaged length allocates nothing.
    let (mut content, wanted) = (Vec::new(), u64::from(u32::from_le_bytes(length)));
    let found = input.take(wanted).read_to_end(&mut content)?;
    let is_intact = found as u64 == wanted && checksum(length, &content) == stored;
    Ok(is_intact.then_some(content))
}

fn checksum(length: [u8; 4], content: &[u8]) -> [u8; 4] {
    crc32c::crc32c_append(crc32c::crc32c(&length), content).to_le_bytes()
}
