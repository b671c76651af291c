//! Runs `aegis cluster folder` on a node's machine, through a command of the operator such as `ssh`.

use std::fmt;
use std::io::{self, BufRead as _, BufReader, BufWriter, Read as _, Write};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use aegis_answers::quoted;
use aegis_offline::folder::{FolderState, pack};
use aegis_offline::{ByteProgress, CountedBytes};
use serde::de::DeserializeOwned;

use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

/// This much of an unexpected answer is shown.
const SHOWN_CHARS: usize = 200;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct RemoteFolder {
    pub(crate) host: String,
    prefix: String,
}

/// The answer, or the reason why there is none yet.
pub(crate) type RemoteAnswer<T> = Result<Result<T, String>, Failure>;

impl fmt::Display for RemoteFolder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.host)
    }
}

impl RemoteFolder {
    pub(crate) fn new(through: &str, host: &str) -> Result<Self, Failure> {
        // The host may come from a node, and must not become an option or a second command.
        let is_plain = |char: char| char.is_ascii_alphanumeric() || "-_.:".contains(char);
        if host.starts_with('-') || !host.chars().all(is_plain) {
            return Err(Failure::say(
                Exit::Failed,
                format_args!("{} is no host name or IP address", quoted(&plain(host))),
            ));
        }
        let name = host.split('.').next().unwrap_or(host);
        Ok(Self { host: host.to_owned(), prefix: through.replace("{host}", host).replace("{name}", name) })
    }

    pub(crate) fn line(&self, command: &str) -> String {
        // The machine may allow only this command line.
        [&self.prefix, "aegis", "folder", command].join(" ")
    }

    fn start(&self, command: &str, input: Stdio, errors: Stdio) -> Result<Child, Failure> {
        let mut shell = Command::new("sh");
        shell.args(["-c", &self.line(command)]).stdin(input).stdout(Stdio::piped()).stderr(errors);
        shell.spawn().map_err(Failure::context("cannot run sh"))
    }

    fn parse<T: DeserializeOwned>(&self, command: &str, output: &[u8]) -> Result<T, Failure> {
        serde_json::from_slice(output).map_err(|error| {
            let start = String::from_iter(String::from_utf8_lossy(output).trim().chars().take(SHOWN_CHARS));
            let what = format!("the answer of {} is not what `aegis cluster folder {command}` prints", self.host);
            Failure::context(what)(error)
                .advise("if a login script of the machine prints this, let it print only to terminals")
                .noting(&format!("it begins with: {}", plain(&start.replace('\n', " "))))
        })
    }

    /// Gives up if the machine has sent nothing within `patience`.
    pub(crate) fn ask<T: DeserializeOwned>(&self, command: &str, patience: Duration) -> RemoteAnswer<T> {
        let mut child = self.start(command, Stdio::null(), Stdio::piped())?;
        let (mut output, (begun, has_begun)) =
            (BufReader::new(child.stdout.take().expect("it is a pipe")), mpsc::channel());
        let mut errors = child.stderr.take().expect("it is a pipe");
        let errors = thread::spawn(move || io::read_to_string(&mut errors));
        let output = thread::spawn(move || {
            output.fill_buf()?;
            // Sending fails only if the caller has given up.
            let _ = begun.send(());
            let mut bytes = Vec::new();
            output.read_to_end(&mut bytes).map(|_| bytes)
        });
        let broken = |error| Failure::context("cannot run sh")(error);
        if has_begun.recv_timeout(patience) == Err(RecvTimeoutError::Timeout) {
            child.kill().and_then(|()| child.wait()).map_err(broken)?;
            return Ok(Err(format!(
                "`{}` has not answered within {} s",
                self.line(command),
                patience.as_secs_f64().round()
            )));
        }
        let output = output.join().expect("reading does not panic").map_err(broken)?;
        if child.wait().map_err(broken)?.success() {
            return self.parse(command, &output).map(Ok);
        }
        let errors = errors.join().expect("reading does not panic").unwrap_or_else(|error| error.to_string());
        Ok(Err(format!("`{}` fails: {}", self.line(command), plain(errors.trim()))))
    }

    pub(crate) fn state(&self, patience: Duration) -> RemoteAnswer<FolderState> {
        self.ask("state", patience)
    }

    /// Gives a folder to a command as a tar stream, and returns its answer.
    pub(crate) fn send<T: DeserializeOwned>(
        &self,
        command: &str,
        dir: &Path,
        progress: ByteProgress<'_>,
    ) -> Result<T, Failure> {
        let mut child = self.start(&format!("{command} -o json"), Stdio::piped(), Stdio::inherit())?;
        let input = CountedBytes::new(child.stdin.take().expect("it is a pipe"), progress);
        let (sent, mut answer) = (pack(dir, BufWriter::new(input)), Vec::new());
        let read = child.stdout.take().expect("it is a pipe").read_to_end(&mut answer);
        self.finish(child, "taken its files", sent.and(read.map(drop)))?;
        self.parse(command, &answer)
    }

    pub(crate) fn receive(&self, command: &str, mut to: impl Write) -> Result<(), Failure> {
        let mut child = self.start(command, Stdio::null(), Stdio::inherit())?;
        let copied = io::copy(&mut child.stdout.take().expect("it is a pipe"), &mut to);
        self.finish(child, "sent its data", copied.map(drop))
    }

    fn finish(&self, mut child: Child, task: &str, copied: io::Result<()>) -> Result<(), Failure> {
        let status = child.wait().map_err(Failure::context("cannot run sh"))?;
        let ended = if status.success() { Ok(()) } else { Err(io::Error::other(status.to_string())) };
        copied.and(ended).map_err(Failure::context(format!("{} has not {task}", self.host)))
    }
}
