//! A backup in one file, as docs/formats/backup.md describes it. No length is needed in advance, so it can be written to a pipe.

use std::fs::File;
use std::io::{self, BufReader, ErrorKind, Read, Write};
use std::os::unix::fs::FileExt as _;
use std::path::Path;

use aegis_crypto::Digest;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};

pub(super) const MAGIC: &[u8; 8] = b"AEGISBAK";
const VERSION: u8 = 1;
const NO_MORE_PARTS: u8 = 0;
/// These lengths of a piece end a part.
const COMPLETE: u32 = 0;
const FAILED: u32 = u32::MAX;
const PIECE_BYTES_MAX: u32 = 1 << 20;
const HEAD_BYTES_MAX: u64 = 4 << 10;
/// The length and the digest at the end of the file.
const TRAILER_BYTES: u64 = 8 + 32;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum BackupPart {
    Drafts = 1,
    Snapshot = 2,
    DeletedDrafts = 3,
    ErasedTexts = 4,
    Settings = 5,
}

impl BackupPart {
    const ALL: [Self; 5] = [Self::Drafts, Self::Snapshot, Self::DeletedDrafts, Self::ErasedTexts, Self::Settings];

    pub const fn name(self) -> &'static str {
        match self {
            Self::Drafts => "the drafts",
            Self::Snapshot => "the snapshot",
            Self::DeletedDrafts => "the list of deleted drafts",
            Self::ErasedTexts => "the list of erased texts",
            Self::Settings => "the nodes' settings",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BackupHead {
    pub cluster_id: Digest,
    pub incarnation: u64,
    /// The snapshot has reached at least this log index.
    pub index: u64,
    pub saved_at: Timestamp,
    /// Whether the backup may lack acknowledged writes.
    pub stale: bool,
    /// The number of entries that a stopped node had in its log, but not in its tables.
    pub unapplied: u64,
}

impl BackupHead {
    /// Fails if the file is no backup, or was cut. It does not check the content.
    pub fn read(path: &Path) -> io::Result<Self> {
        let (file, mut stated) = (File::open(path)?, [0; 8]);
        let length = file.metadata()?.len().saturating_sub(TRAILER_BYTES);
        file.read_exact_at(&mut stated, length)?;
        if u64::from_be_bytes(stated) == length {
            BackupReader::new(file).map(|(_, head)| head)
        } else {
            Err(damaged())
        }
    }
}

/// Returns true if the file begins like a backup.
pub fn is_backup(path: &Path) -> bool {
    let mut start = [0; MAGIC.len()];
    File::open(path).and_then(|mut file| file.read_exact(&mut start)).is_ok() && start == *MAGIC
}

/// Reads a small part of a backup, and checks the whole file. The error is `NotFound` if the backup lacks the part.
pub fn read_part(path: &Path, wanted: BackupPart) -> io::Result<String> {
    let (mut reader, _) = BackupReader::new(File::open(path)?)?;
    let mut text = None;
    while let Some(part) = reader.next_part()? {
        if part == wanted {
            text = Some(io::read_to_string(&mut reader)?);
        }
    }
    text.filter(|_| !reader.failed().contains(&wanted)).ok_or_else(|| ErrorKind::NotFound.into())
}

/// The bytes that are written to it belong to the part that was begun last.
pub struct BackupWriter<W> {
    output: W,
    hasher: Sha256,
    bytes: u64,
}

impl<W: Write> BackupWriter<W> {
    pub fn new(output: W, head: &BackupHead) -> io::Result<Self> {
        let mut writer = Self { output, hasher: Sha256::new(), bytes: 0 };
        writer.put(MAGIC)?;
        writer.put(&[VERSION])?;
        writer.write_all(&serde_json::to_vec(head)?)?;
        writer.end(true)?;
        Ok(writer)
    }

    pub const fn output(&mut self) -> &mut W {
        &mut self.output
    }

    pub fn begin(&mut self, part: BackupPart) -> io::Result<()> {
        self.put(&[part as u8])
    }

    pub fn end(&mut self, is_complete: bool) -> io::Result<()> {
        self.put(&if is_complete { COMPLETE } else { FAILED }.to_be_bytes())
    }

    pub fn finish(mut self) -> io::Result<W> {
        self.put(&[NO_MORE_PARTS])?;
        self.put(&self.bytes.to_be_bytes())?;
        self.output.write_all(&self.hasher.finalize())?;
        self.output.flush().map(|()| self.output)
    }

    fn put(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.hasher.update(bytes);
        self.bytes += bytes.len() as u64;
        self.output.write_all(bytes)
    }
}

impl<W: Write> Write for BackupWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let length = PIECE_BYTES_MAX.min(bytes.len().try_into().unwrap_or(u32::MAX));
        if length > 0 {
            self.put(&length.to_be_bytes())?;
            self.put(&bytes[..length as usize])?;
        }
        Ok(length as usize)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.output.flush()
    }
}

/// Reads one part at a time. The bytes may be damaged until [`Self::next_part`] has returned `None`.
pub struct BackupReader<R> {
    input: BufReader<R>,
    hasher: Sha256,
    part: Option<BackupPart>,
    /// The unread bytes of the present piece, or `None` at the end of a part.
    unread: Option<usize>,
    failed: Vec<BackupPart>,
}

impl<R: Read> BackupReader<R> {
    pub fn new(input: R) -> io::Result<(Self, BackupHead)> {
        let mut reader = Self {
            input: BufReader::new(input),
            hasher: Sha256::new(),
            part: None,
            unread: Some(0),
            failed: Vec::new(),
        };
        if reader.array()? != *MAGIC {
            return Err(damaged());
        }
        if reader.array()? != [VERSION] {
            return Err(io::Error::new(ErrorKind::InvalidData, "it is damaged, or needs a newer version of aegis"));
        }
        let mut head = Vec::new();
        (&mut reader).take(HEAD_BYTES_MAX).read_to_end(&mut head)?;
        Ok((reader, serde_json::from_slice(&head).map_err(|_| damaged())?))
    }

    pub fn next_part(&mut self) -> io::Result<Option<BackupPart>> {
        io::copy(self, &mut io::sink())?;
        let [number] = self.array()?;
        if number == NO_MORE_PARTS {
            return self.check_trailer().map(|()| None);
        }
        let part = BackupPart::ALL.into_iter().find(|part| *part as u8 == number);
        (self.part, self.unread) = (Some(part.ok_or_else(damaged)?), Some(0));
        Ok(self.part)
    }

    /// Returns the parts that could not be saved. Their bytes must not be used.
    pub fn failed(&self) -> &[BackupPart] {
        &self.failed
    }

    fn check_trailer(&mut self) -> io::Result<()> {
        self.array::<8>()?;
        let digest: [u8; 32] = self.hasher.clone().finalize().into();
        if self.array()? == digest && self.input.read(&mut [0])? == 0 { Ok(()) } else { Err(damaged()) }
    }

    fn array<const N: usize>(&mut self) -> io::Result<[u8; N]> {
        let mut bytes = [0; N];
        self.fill(&mut bytes).map(|()| bytes)
    }

    fn fill(&mut self, buffer: &mut [u8]) -> io::Result<()> {
        match self.input.read_exact(buffer) {
            Err(error) if error.kind() == ErrorKind::UnexpectedEof => Err(damaged()),
            read => read.map(|()| self.hasher.update(buffer)),
        }
    }
}

impl<R: Read> Read for BackupReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.unread == Some(0) {
            let length = u32::from_be_bytes(self.array()?);
            self.failed.extend(self.part.filter(|_| length == FAILED));
            self.unread = (![COMPLETE, FAILED].contains(&length)).then_some(length as usize);
        }
        let count = self.unread.unwrap_or(0).min(buffer.len());
        self.unread = self.unread.map(|unread| unread - count);
        self.fill(&mut buffer[..count]).map(|()| count)
    }
}

fn damaged() -> io::Error {
    io::Error::new(ErrorKind::InvalidData, "it is incomplete or damaged")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parts(file: &[u8]) -> io::Result<Vec<(BackupPart, Vec<u8>)>> {
        let ((mut reader, _), mut parts) = (BackupReader::new(file)?, Vec::new());
        while let Some(part) = reader.next_part()? {
            let mut bytes = Vec::new();
            reader.read_to_end(&mut bytes)?;
            parts.push((part, bytes));
        }
        parts.retain(|(part, _)| !reader.failed().contains(part));
        Ok(parts)
    }

    #[test]
    fn every_cut_and_every_changed_byte_is_refused() {
        let head = BackupHead {
            cluster_id: Digest::ZERO,
            incarnation: 0,
            index: 7,
            saved_at: Timestamp::UNIX_EPOCH,
            stale: false,
            unapplied: 0,
        };
        let mut writer = BackupWriter::new(Vec::new(), &head).unwrap();
        for (part, is_complete) in [(BackupPart::Drafts, false), (BackupPart::Snapshot, true)] {
            writer.begin(part).unwrap();
            for piece in ["two ", "pieces"] {
                writer.write_all(piece.as_bytes()).unwrap();
            }
            writer.end(is_complete).unwrap();
        }
        let file = writer.finish().unwrap();
        assert_eq!(parts(&file).unwrap(), [(BackupPart::Snapshot, "two pieces".into())]);
        let is_refused = |file: &[u8]| parts(file).is_err_and(|it| it.kind() == ErrorKind::InvalidData);
        assert!(is_refused(&[&file[..], b"\n"].concat()));
        for at in 0..file.len() {
            assert!(is_refused(&file[..at]), "{at} bytes");
            for bits in 1..=u8::MAX {
                let mut changed = file.clone();
                changed[at] ^= bits;
                assert!(is_refused(&changed), "byte {at}");
            }
        }
    }
}
