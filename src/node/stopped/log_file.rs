//! A range of committed log entries, as docs/formats/backup.md describes it.

use std::io::{self, ErrorKind, Read};

use aegis_crypto::Digest;
use aegis_ledger::{ArchiveError, AuditEntry, Record as _, query};
use aegis_storage::{LogRecord, StoreView};

const MAGIC: &[u8; 8] = b"AEGISLOG";
const VERSION: u8 = 1;
/// The entries of a file have at most this size, unless it has only one.
pub const LOG_FILE_BYTES: usize = 16 << 20;
/// A reader takes no larger file. It has room for the lengths of the smallest entries, and for the largest entry.
pub const LOG_FILE_BYTES_MAX: usize = 64 << 20;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogFile {
    pub cluster_id: Digest,
    pub incarnation: u64,
    /// The index before the first entry.
    pub after: u64,
    /// The SHA-256 of the file before this one, or zero.
    pub previous: Digest,
    /// The hash of the newest audit entry after the last log entry, or zero.
    pub audit_head: Digest,
    pub records: Vec<LogRecord>,
}

impl LogFile {
    /// `view` must have applied the records.
    pub fn of(view: &StoreView, after: u64, records: Vec<LogRecord>) -> Result<Self, ArchiveError> {
        let audited = query::audit_entries_until(view, records.last().map_or(after, |it| it.index))?;
        let head = audited.checked_sub(1).map(|last| AuditEntry::read(view, last)).transpose()?.flatten();
        Ok(Self {
            cluster_id: view.identity().cluster_id,
            incarnation: view.identity().incarnation,
            after,
            previous: Digest::ZERO,
            audit_head: head.map_or(Digest::ZERO, |it| it.hash),
            records,
        })
    }

    pub fn last(&self) -> u64 {
        self.records.last().map_or(self.after, |it| it.index)
    }

    pub fn starts_like_one(bytes: &[u8]) -> bool {
        bytes.starts_with(MAGIC)
    }

    /// Returns the bytes, and the digest at their end.
    pub fn encode(&self) -> (Vec<u8>, Digest) {
        let length = |bytes: usize| u32::try_from(bytes).expect("a log file is small").to_be_bytes();
        let mut bytes = [
            &MAGIC[..],
            &[VERSION],
            self.cluster_id.as_bytes(),
            &self.incarnation.to_be_bytes(),
            &self.after.to_be_bytes(),
            self.previous.as_bytes(),
            self.audit_head.as_bytes(),
            &length(self.records.iter().map(|it| 4 + it.payload.len()).sum()),
        ]
        .concat();
        for LogRecord { payload, .. } in &self.records {
            bytes.extend(length(payload.len()));
            bytes.extend_from_slice(payload);
        }
        let digest = Digest::of(&bytes);
        bytes.extend(digest.as_bytes());
        (bytes, digest)
    }

    /// Reads one file from a stream, and returns it with its digest.
    pub fn read(input: &mut impl Read) -> io::Result<(Self, Digest)> {
        let mut reader = FieldReader { input, bytes: Vec::new() };
        if reader.array()? != *MAGIC || reader.array()? != [VERSION] {
            return Err(io::Error::new(ErrorKind::InvalidData, "it is no log file, or needs a newer version of aegis"));
        }
        let mut file = Self {
            cluster_id: Digest::from_bytes(reader.array()?),
            incarnation: u64::from_be_bytes(reader.array()?),
            after: u64::from_be_bytes(reader.array()?),
            previous: Digest::from_bytes(reader.array()?),
            audit_head: Digest::from_bytes(reader.array()?),
            records: Vec::new(),
        };
        let length = Some(u32::from_be_bytes(reader.array()?)).filter(|it| *it as usize <= LOG_FILE_BYTES_MAX);
        let mut content = bytes::Bytes::copy_from_slice(reader.take(length.ok_or_else(damaged)?.into())?);
        let digest = Digest::of(&reader.bytes);
        if reader.array()? != *digest.as_bytes() {
            return Err(damaged());
        }
        while !content.is_empty() {
            let end = content.first_chunk().map(|it| 4 + u32::from_be_bytes(*it) as usize);
            let payload = content.split_to(end.filter(|end| *end <= content.len()).ok_or_else(damaged)?).slice(4..);
            file.records.push(LogRecord { index: file.last().checked_add(1).ok_or_else(damaged)?, payload });
        }
        Ok((file, digest))
    }

    /// Like [`Self::read`], but fails if anything follows the file.
    pub fn decode(mut bytes: &[u8]) -> io::Result<(Self, Digest)> {
        Self::read(&mut bytes).and_then(|read| if bytes.is_empty() { Ok(read) } else { Err(damaged()) })
    }
}

/// Keeps the bytes that it has read.
struct FieldReader<'a, R> {
    input: &'a mut R,
    bytes: Vec<u8>,
}

impl<R: Read> FieldReader<'_, R> {
    fn take(&mut self, count: u64) -> io::Result<&[u8]> {
        let start = self.bytes.len();
        let read = self.input.by_ref().take(count).read_to_end(&mut self.bytes)?;
        if read as u64 == count { Ok(&self.bytes[start..]) } else { Err(damaged()) }
    }

    fn array<const N: usize>(&mut self) -> io::Result<[u8; N]> {
        self.take(N as u64).map(|bytes| bytes.try_into().expect("so many bytes were read"))
    }
}

fn damaged() -> io::Error {
    io::Error::new(ErrorKind::InvalidData, "it is incomplete or damaged")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_bytes_are_those_of_the_manual_and_every_cut_or_change_is_refused() {
        let digest = |byte| Digest::from_bytes([byte; 32]);
        let records = [(8, "ab"), (9, "c")].map(|(index, payload)| LogRecord { index, payload: payload.into() });
        let file = LogFile {
            cluster_id: digest(1),
            incarnation: 5,
            after: 7,
            previous: digest(2),
            audit_head: digest(3),
            records: records.into(),
        };
        let numbers = b"\0\0\0\0\0\0\0\x05\0\0\0\0\0\0\0\x07";
        let entries = b"\0\0\0\x0b\0\0\0\x02ab\0\0\0\x01c";
        let content = [&b"AEGISLOG\x01"[..], &[1; 32], numbers, &[2; 32], &[3; 32], entries].concat();
        let (bytes, sum) = ([&content[..], Digest::of(&content).as_bytes()].concat(), Digest::of(&content));
        assert_eq!(file.encode(), (bytes.clone(), sum));
        assert_eq!(LogFile::decode(&bytes).unwrap(), (file, sum));
        assert!(LogFile::decode(&bytes.repeat(2)).is_err());
        for at in 0..bytes.len() {
            let mut changed = bytes.clone();
            changed[at] ^= 1;
            assert!(LogFile::decode(&changed).is_err() && LogFile::decode(&bytes[..at]).is_err(), "byte {at}");
        }
    }
}
