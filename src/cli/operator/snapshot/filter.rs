//! Sends a snapshot through a program, such as one that encrypts it, on its way to the file.
//!
//! The unencrypted snapshot is never written to disk, so it cannot be read back and checked. Instead, its digest is
//! checked while it passes.

use std::fs::File;
use std::io::{Read as _, Write as _};
use std::path::Path;
use std::process::Stdio;

use aegis_client::AnswerStream;
use aegis_crypto::Digest;
use sha2::{Digest as _, Sha256};
use tokio::io::AsyncWriteExt as _;
use tokio::process::{Child, ChildStdin, Command};

use crate::terminal::failure::{Exit, Failure};
use crate::terminal::local::Local;

/// A snapshot ends with the SHA-256 of everything before.
const DIGEST_BYTES: usize = 32;
/// The first bytes of a snapshot.
const MAGIC: &[u8] = b"AEGISNAP";
/// No program can make a snapshot shorter than this, since it contains its own digest and that of the genesis document.
const OUTPUT_BYTES_MIN: usize = 2 * DIGEST_BYTES;

/// Checks a snapshot while it passes.
struct StreamChecker {
    hasher: Sha256,
    /// The last bytes so far, which may be the digest.
    tail: Vec<u8>,
}

impl StreamChecker {
    fn new() -> Self {
        Self {
            hasher: Sha256::new(),
            tail: Vec::new(),
        }
    }

    fn pass(&mut self, piece: &[u8]) {
        self.tail.extend_from_slice(piece);
        let complete = self.tail.len().saturating_sub(DIGEST_BYTES);
        self.hasher
            .update(self.tail.get(..complete).unwrap_or_default());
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
}

impl Filter {
    fn start(program: &[String], file: File) -> Result<Self, Failure> {
        let (name, arguments) = program
            .split_first()
            .ok_or_else(|| Failure::say(Exit::Usage, "name a program after --"))?;
        let started = Command::new(name)
            .args(arguments)
            .stdin(Stdio::piped())
            .stdout(file)
            .kill_on_drop(true)
            .spawn();
        let mut child = started.map_err(Failure::context(format!("cannot run {name}")))?;
        let input = child.stdin.take().expect("its standard input is a pipe");
        Ok(Self {
            child,
            input,
            name: name.clone(),
        })
    }

    /// Waits until the program has written everything.
    async fn finish(mut self) -> Result<(), Failure> {
        drop(self.input);
        let ended = self.child.wait().await;
        let status = ended.map_err(Failure::context(format!("cannot wait for {}", self.name)))?;
        match status.success() {
            true => Ok(()),
            false => Err(Failure::say(
                Exit::Failed,
                format_args!("{} failed ({status})", self.name),
            )),
        }
    }
}

/// Receives a snapshot and sends it through a program into a file. Returns the snapshot's digest.
pub(super) async fn receive(
    stream: &mut AnswerStream,
    program: &[String],
    file: File,
    mut progress: impl FnMut(u64) -> Result<(), Failure>,
) -> Result<Digest, Failure> {
    let mut filter = Filter::start(program, file)?;
    let mut checker = StreamChecker::new();
    let mut received: u64 = 0;
    while let Some(piece) = stream.next().await? {
        checker.pass(&piece);
        // If the program has ended early, its exit status says more than the closed pipe.
        if filter.input.write_all(&piece).await.is_err() {
            let name = filter.name.clone();
            filter.finish().await?;
            let message = format!("{name} has not read the whole backup");
            return Err(Failure::say(Exit::Failed, message));
        }
        received = received.saturating_add(u64::try_from(piece.len()).unwrap_or(u64::MAX));
        progress(received)?;
    }
    filter.finish().await?;
    checker.finish().ok_or_else(damaged)
}

/// Receives a backup of drafts into a file. Like a snapshot, it ends with its digest.
pub(super) async fn receive_plain(
    stream: &mut AnswerStream,
    mut file: File,
) -> Result<(), Failure> {
    let mut checker = StreamChecker::new();
    while let Some(piece) = stream.next().await? {
        checker.pass(&piece);
        let written = file.write_all(&piece);
        written.map_err(Failure::context("cannot write the drafts"))?;
    }
    checker.finish().map(drop).ok_or_else(damaged)
}

fn damaged() -> Failure {
    let message = "the backup arrived incomplete or damaged";
    Failure::say(Exit::Failed, message)
}

/// Checks what a program has written, as far as this is possible without knowing the program.
pub(super) fn check_output(
    local: &dyn Local,
    file: &Path,
    program: &[String],
) -> Result<(), Failure> {
    let mut start = Vec::new();
    File::open(file)
        .and_then(|file| file.take(OUTPUT_BYTES_MIN as u64).read_to_end(&mut start))
        .map_err(Failure::context(format!("cannot read {}", file.display())))?;
    if start.len() < OUTPUT_BYTES_MIN {
        let message = format!(
            "`{}` wrote {} bytes, which cannot be a snapshot",
            program.join(" "),
            start.len()
        );
        return Err(Failure::say(Exit::Failed, message)
            .advise("the program must write its result to standard output"));
    }
    if start.starts_with(MAGIC) {
        local.snapshot_status(file)?;
    }
    Ok(())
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
