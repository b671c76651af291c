//! `aegis verdict follow`: delivers each verdict of a space, verified and in order.

use std::fs::{File, TryLockError};
use std::io::{ErrorKind, Seek as _, Write as _};
use std::path::{Path, PathBuf};

use aegis_client::{DecidedError, ProvenVerdict, VerdictCursor, VerdictFeed};
use aegis_files::{secret, text};
use aegis_ledger::Verdict;
use clap::{Args, Subcommand};
use serde::Serialize;
use serde_json::value::RawValue;
use tokio::process::Command;

use super::trust::SpaceTrustArgs;
use super::warn_of_stalls;
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;

#[derive(Debug, Subcommand)]
pub(crate) enum VerdictCommand {
    /// Verify each verdict of a space, in order, and print it as a line of JSON or hand it to a program
    ///
    /// The command runs until it is stopped, or until it cannot go on without skipping something. A verdict comes at least
    /// once, and its `id` never changes.
    Follow(FollowArgs),
}

#[derive(Debug, Args)]
pub(crate) struct FollowArgs {
    /// The file that remembers which verdicts are handled; without it, or if it is empty, the command begins with the first one
    #[arg(long, value_name = "FILE")]
    cursor: Option<PathBuf>,
    /// Run this shell command for each yes of the whole group, with the verdict on standard input; stop if it fails
    #[arg(long, value_name = "COMMAND", requires = "cursor")]
    exec: Option<String>,
    /// Run the program for all verdicts: also for a no, an election, an approval, and electors whom the author has chosen
    #[arg(long, requires = "exec")]
    all: bool,
    /// Deliver a verdict whose document is erased, instead of stopping
    #[arg(long)]
    allow_erased: bool,
    /// Go on although the restore with this incarnation has lost verdicts that were delivered
    #[arg(long, value_name = "INCARNATION")]
    accept_restore: Option<u64>,
    #[command(flatten)]
    trust: SpaceTrustArgs,
}

#[derive(Serialize)]
struct DeliveredVerdict<'v> {
    id: String,
    /// Whether the whole group has said yes.
    carried: bool,
    verdict: &'v Verdict,
    document: Option<&'v RawValue>,
}

impl<'v> DeliveredVerdict<'v> {
    fn of(proven: &'v ProvenVerdict) -> Result<Self, Failure> {
        let document = proven.document().map(serde_json::from_str).transpose();
        let document = document.map_err(Failure::context("the document of a verdict is not JSON"))?;
        Ok(Self { id: proven.id(), carried: proven.is_yes_of_group(), verdict: proven.verdict(), document })
    }
}

pub(crate) async fn run(
    context: &mut Context<'_>,
    VerdictCommand::Follow(args): &VerdictCommand,
) -> Result<(), Failure> {
    let (client, trusted) = args.trust.open(context).await?;
    let cursor_file = args.cursor.as_deref().map(CursorFile::lock).transpose()?;
    let saved = cursor_file.as_ref().map(CursorFile::read).transpose()?.flatten();
    let needs_document: fn(&ProvenVerdict) -> bool = match args {
        FollowArgs { allow_erased: true, .. } => |_| false,
        FollowArgs { exec: Some(_), all: false, .. } => ProvenVerdict::is_yes_of_group,
        FollowArgs { .. } => |_| true,
    };
    let feed_from =
        |cursor| Ok::<_, Failure>(VerdictFeed::new(&client, &trusted, cursor)?.needing_documents(needs_document));
    let save = |cursor: &VerdictCursor| cursor_file.as_ref().map_or(Ok(()), |file| file.write(cursor));
    let mut feed = feed_from(saved.unwrap_or_else(|| trusted.first_cursor()))?;
    save(feed.cursor())?;
    let mut signals = StopSignals::new()?;
    context.console.reserve_output()?;
    loop {
        let (handled, stalls) = (feed.cursor().clone(), feed.stalls());
        let next = tokio::select! {
            biased;
            () = signals.asked() => return save(&handled),
            next = warn_of_stalls(context, stalls, feed.next()) => next,
        };
        let proven = match next {
            Err(DecidedError::Restored(lost)) if args.accept_restore == Some(lost.incarnation) => {
                context.console.warn(&lost);
                save(&lost.kept)?;
                feed = feed_from(*lost.kept)?;
                continue;
            }
            next => next?,
        };
        let delivered = DeliveredVerdict::of(&proven)?;
        let program = args.exec.as_deref().filter(|_| args.all || delivered.carried);
        match program {
            Some(program) => execute(program, &delivered).await?,
            None if args.exec.is_none() => context.console.deliver_json(&delivered)?,
            None => {}
        }
        if program.is_some() || !feed.has_more() {
            save(feed.cursor())?;
        }
    }
}

async fn execute(program: &str, delivered: &DeliveredVerdict<'_>) -> Result<(), Failure> {
    // With a file in place of a pipe, the program need not read its input.
    let input = || {
        let mut file = tempfile::tempfile()?;
        file.write_all(&[serde_json::to_vec(delivered)?, vec![b'\n']].concat())?;
        file.rewind().map(|()| file)
    };
    let input = input().map_err(Failure::context("cannot write the input of the program"))?;
    let status = Command::new("/bin/sh").args(["-c", program]).stdin(input).status().await;
    let status = status.map_err(Failure::context("cannot run /bin/sh"))?;
    status.success().ok_or_else(|| {
        let (id, proposal) = (&delivered.id, delivered.verdict.proposal);
        Failure::say(Exit::Failed, format_args!("the program has failed for verdict {id} of {proposal}, with {status}"))
            .advise("the next run begins with this verdict")
    })
}

/// Two followers with one cursor would deliver each verdict twice, so a lock beside the file keeps the second one out.
struct CursorFile<'p> {
    path: &'p Path,
    _lock: File,
}

impl<'p> CursorFile<'p> {
    fn lock(path: &'p Path) -> Result<Self, Failure> {
        let lock_path = path.with_added_extension("lock");
        let lock = File::create(&lock_path).map_err(Failure::context(lock_path.display()))?;
        lock.try_lock().map_err(|error| match error {
            TryLockError::WouldBlock => {
                Failure::say(Exit::Failed, format_args!("another follower uses {}", path.display()))
            }
            TryLockError::Error(error) => Failure::context(lock_path.display())(error),
        })?;
        Ok(Self { path, _lock: lock })
    }

    fn read(&self) -> Result<Option<VerdictCursor>, Failure> {
        match text::read(self.path) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            Ok(text) if text.trim().is_empty() => Ok(None),
            read => {
                let cursor = read.map_err(Failure::context(self.path.display()))?.parse();
                cursor.map(Some).map_err(Failure::context(self.path.display()))
            }
        }
    }

    fn write(&self, cursor: &VerdictCursor) -> Result<(), Failure> {
        secret::replace_public(self.path, format!("{cursor}\n")).map_err(Failure::failed)
    }
}
