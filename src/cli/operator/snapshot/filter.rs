//! Sends a snapshot through a program, such as one that encrypts it, on its way to the file.
//!
//! The unencrypted snapshot is never written to disk, so it cannot be read back and checked. Instead, its digest is
//! checked while it passes.

use std::fs::File;
use std::io::Write as _;
use std::process::Stdio;
use std::time::Duration;

use aegis_client::AnswerStream;
use aegis_crypto::Digest;
use sha2::{Digest as _, Sha256};
use tokio::io::AsyncWriteExt as _;
use tokio::process::{Child, ChildStdin, Command};
use tokio::time::timeout;

use crate::terminal::console::ByteCount;
use crate::terminal::failure::{Exit, Failure};

/// A snapshot ends with the SHA-256 of everything before.
const DIGEST_BYTES: usize = 32;

/// Checks a snapshot while it passes.
struct StreamChecker {
    hasher: Sha256,
    /// The last bytes so far, which may be the digest.
    tail: Vec<u8>,
    bytes: u64,
}

impl StreamChecker {
    fn new() -> Self {
        Self { hasher: Sha256::new(), tail: Vec::new(), bytes: 0 }
    }

    fn pass(&mut self, piece: &[u8]) {
        self.bytes += piece.len() as u64;
        self.tail.extend_from_slice(piece);
        let complete = self.tail.len().saturating_sub(DIGEST_BYTES);
        self.hasher.update(self.tail.get(..complete).unwrap_or_default());
        self.tail.drain(..complete);
    }

    /// Returns the snapshot's digest, if it is complete and undamaged.
    fn finish(self) -> Option<Digest> {
        let digest = Digest::from_bytes(self.hasher.finalize().into());
        (self.tail == digest.as_bytes()).then_some(digest)
    }
}

/// A running program that reads the snapshot and writes to the file.
struct Filter {
    child: Child,
    input: ChildStdin,
    name: String,
    /// The longest time for which the program may neither read nor end.
    patience: Duration,
}

impl Filter {
    fn start((name, arguments): (&String, &[String]), file: File, patience: Duration) -> Result<Self, Failure> {
        let started = Command::new(name).args(arguments).stdin(Stdio::piped()).stdout(file).kill_on_drop(true).spawn();
        let mut child = started.map_err(Failure::context(format!("cannot run {name}")))?;
        let input = child.stdin.take().expect("its standard input is a pipe");
        Ok(Self { child, input, name: name.clone(), patience })
    }

    /// Waits until the program has written everything.
    async fn finish(mut self) -> Result<(), Failure> {
        drop(self.input);
        let ended = timeout(self.patience, self.child.wait()).await.map_err(|_| stalled(&self.name, self.patience))?;
        let status = ended.map_err(Failure::context(format!("cannot wait for {}", self.name)))?;
        if status.success() {
            Ok(())
        } else {
            Err(Failure::say(Exit::Failed, format_args!("{} failed ({status})", self.name)))
        }
    }
}

fn stalled(name: &str, patience: Duration) -> Failure {
    let seconds = patience.as_secs();
    let message = format!("{name} has made no progress for {seconds} s (--stall-timeout)");
    Failure::say(Exit::Failed, message)
}

/// Takes the bytes of a download.
pub(super) trait PieceSink {
    async fn put(&mut self, piece: &[u8]) -> Result<(), Failure>;
}

/// A file, with a program in front of it if the user has named one.
pub(super) struct FilteredFile {
    file: File,
    filter: Option<Filter>,
    is_broken: bool,
}

impl FilteredFile {
    pub(super) fn start(file: &File, program: &[String], patience: Duration) -> Result<Self, Failure> {
        let handle = || file.try_clone().map_err(Failure::context("cannot write the backup"));
        let filter = program.split_first().map(|program| Filter::start(program, handle()?, patience));
        Ok(Self { file: handle()?, filter: filter.transpose()?, is_broken: false })
    }

    /// Returns true if bytes could not be written.
    pub(super) const fn is_broken(&self) -> bool {
        self.is_broken
    }

    async fn write(&mut self, piece: &[u8]) -> Result<(), Failure> {
        let Some(filter) = &mut self.filter else {
            return self.file.write_all(piece).map_err(Failure::context("cannot write the backup"));
        };
        let written = timeout(filter.patience, filter.input.write_all(piece)).await;
        if written.map_err(|_| stalled(&filter.name, filter.patience))?.is_ok() {
            return Ok(());
        }
        // If the program has ended early, its exit status says more than the closed pipe.
        let message = format!("{} has not read the whole backup", filter.name);
        self.finish().await?;
        Err(Failure::say(Exit::Failed, message))
    }

    pub(super) async fn finish(&mut self) -> Result<(), Failure> {
        match self.filter.take() {
            Some(filter) => filter.finish().await,
            None => Ok(()),
        }
    }
}

impl PieceSink for FilteredFile {
    async fn put(&mut self, piece: &[u8]) -> Result<(), Failure> {
        self.write(piece).await.inspect_err(|_| self.is_broken = true)
    }
}

pub(super) struct ReceivedStream {
    pub(super) bytes: u64,
    /// An error if the bytes do not end with their digest.
    pub(super) digest: Result<Digest, Failure>,
}

/// Receives a snapshot or drafts.
pub(super) async fn receive(
    mut stream: AnswerStream,
    sink: &mut impl PieceSink,
    mut count: ByteCount<'_>,
) -> Result<ReceivedStream, Failure> {
    let mut checker = StreamChecker::new();
    while let Some(piece) = stream.next().await? {
        checker.pass(&piece);
        sink.put(&piece).await?;
        count.at(checker.bytes);
    }
    count.finish();
    Ok(ReceivedStream { bytes: checker.bytes, digest: checker.finish().ok_or_else(damaged) })
}

fn damaged() -> Failure {
    let message = "the backup arrived incomplete or damaged";
    Failure::say(Exit::Failed, message)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_snapshot_is_checked_in_pieces_of_any_size() {
        let content = b"AEGISNAP and more than thirty-two bytes of records";
        let whole = [&content[..], Digest::of(content).as_bytes()].concat();
        for size in [1, 7, 32, 33, 1_000] {
            let check = |bytes: &[u8]| {
                let mut checker = StreamChecker::new();
                bytes.chunks(size).for_each(|piece| checker.pass(piece));
                checker.finish()
            };
            assert_eq!(check(&whole), Some(Digest::of(content)), "{size}");
            assert_eq!(check(&whole[..whole.len() - 1]), None);
            assert_eq!(check(&whole[1..]), None);
            assert_eq!(check(b""), None);
        }
    }
}
