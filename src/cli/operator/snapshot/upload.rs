//! Uploads the files of a backup with a command of the operator.
//!
//! The command's standard input is the file itself, not a pipe. Both processes share the position in the file, which
//! shows how far the command has come. And if `aegis` is killed, the command does not take half a file for a whole one.

use std::fs::File;
use std::io::{self, Seek as _};
use std::path::Path;
use std::process::ExitStatus;
use std::str::FromStr;
use std::time::Duration;

use rustix::process::{Pid, Signal, kill_process_group};
use serde::Serialize;
use tokio::process::{Child, Command};
use tokio::time::{Instant, timeout};

use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};

const NAME: &str = "{name}";
const BYTES: &str = "{bytes}";
/// The time between two looks at the position in the file.
const WATCH_INTERVAL: Duration = Duration::from_millis(200);

/// A shell command that stores its standard input under a name.
#[derive(Clone, Debug, Serialize)]
pub(super) struct UploadCommand(String);

impl FromStr for UploadCommand {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        if text.contains(NAME) {
            Ok(Self(text.to_owned()))
        } else {
            Err(format!("the command must contain {NAME}, or the files of a backup would overwrite each other"))
        }
    }
}

impl UploadCommand {
    /// Uploads one file. Fails if the command neither reads nor ends for the time `patience`. A console shows the progress.
    pub(super) async fn upload(
        &self,
        console: Option<&mut Console>,
        path: &Path,
        patience: Duration,
    ) -> Result<(), Failure> {
        let name = plain_name(path)?;
        let unreadable = || Failure::context(format!("cannot read {}", path.display()));
        let mut file = File::open(path).map_err(unreadable())?;
        let bytes = file.metadata().map_err(unreadable())?.len();
        let line = self.0.replace(NAME, name).replace(BYTES, &bytes.to_string());
        let started = RunningUpload::start(&line, &file);
        let mut running = started.map_err(Failure::context("cannot run sh"))?;
        // The messages do not repeat the command, since it may contain a password.
        let failed =
            |reason: String| Failure::say(Exit::Failed, format_args!("cannot upload {name}: the command {reason}"));
        let mut bar = console.map(|it| it.progress(&format!("uploading {name}"), bytes));
        let (mut read, mut advanced) = (0, Instant::now());
        loop {
            let ended = running.end_within(WATCH_INTERVAL).await?;
            let position = file.stream_position().map_err(unreadable())?;
            if position != read {
                (read, advanced) = (position, Instant::now());
                bar.iter_mut().for_each(|bar| bar.at(read));
            }
            match ended {
                Some(status) if !status.success() => {
                    return Err(failed(format!("failed ({status})")));
                }
                Some(_) if read < bytes => {
                    return Err(failed(format!("has read only {read} of {bytes} bytes"))
                        .advise("the command must read the file from its standard input"));
                }
                Some(_) => return Ok(()),
                None if advanced.elapsed() >= patience => {
                    return Err(failed(format!(
                        "has read {read} of {bytes} bytes, and made no progress for {} s (--stall-timeout)",
                        patience.as_secs()
                    )));
                }
                None => {}
            }
        }
    }
}

/// Returns the name of a file, if a shell takes it literally, both with and without quotes.
pub(super) fn plain_name(path: &Path) -> Result<&str, Failure> {
    let is_plain = |c: char| c.is_alphanumeric() || "._-+:".contains(c);
    let name = path.file_name().and_then(|name| name.to_str());
    name.filter(|name| name.chars().all(is_plain)).ok_or_else(|| {
        let refusal = "with --upload, the file's name may have only letters, digits and . _ - + :";
        Failure::say(Exit::Usage, refusal)
    })
}

/// A shell in a process group of its own. Dropping it kills the group, so no part of a pipeline runs on.
struct RunningUpload(Child);

impl RunningUpload {
    fn start(line: &str, file: &File) -> io::Result<Self> {
        Command::new("sh")
            .args(["-c", line])
            .stdin(file.try_clone()?)
            // Standard output is reserved for the result of `save`, which may be JSON.
            .stdout(io::stderr())
            .process_group(0)
            .spawn()
            .map(Self)
    }

    async fn end_within(&mut self, time: Duration) -> Result<Option<ExitStatus>, Failure> {
        let ended = timeout(time, self.0.wait()).await.ok().transpose();
        ended.map_err(Failure::context("cannot wait for the upload"))
    }
}

impl Drop for RunningUpload {
    fn drop(&mut self) {
        // A shell that has ended has no id any more.
        let group = self.0.id().and_then(|id| Pid::from_raw(id.try_into().ok()?));
        if let Some(group) = group {
            // This fails only if the group has just ended.
            kill_process_group(group, Signal::KILL).ok();
        }
    }
}
