//! Runs `aegis cluster folder` on a node's machine, through a command of the operator such as `ssh`.

use std::io::{self, BufWriter, Read as _, Write};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::thread;
use std::time::{Duration, Instant};

use aegis_answers::quoted;
use aegis_node::folder::{FolderState, NodeKeys, pack};
use aegis_node::offline::{ByteProgress, CountedBytes};
use serde::de::DeserializeOwned;

use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

const PAUSE: Duration = Duration::from_secs(1);

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RemoteFolder {
    pub(super) host: String,
    prefix: String,
}

/// The answer, or the reason why there is none yet.
pub(super) type RemoteAnswer<T> = Result<Result<T, String>, Failure>;

impl RemoteFolder {
    pub(super) fn new(through: &str, host: &str) -> Result<Self, Failure> {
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

    pub(super) fn line(&self, command: &str) -> String {
        // The machine may have a released version, or allow only the released command line.
        [&self.prefix, "aegis", "folder", command].join(" ")
    }

    fn start(&self, command: &str, input: Stdio, errors: Stdio) -> Result<Child, Failure> {
        let mut shell = Command::new("sh");
        shell.args(["-c", &self.line(command)]).stdin(input).stdout(Stdio::piped()).stderr(errors);
        shell.spawn().map_err(Failure::context("cannot run sh"))
    }

    fn parse<T: DeserializeOwned>(&self, command: &str, output: &[u8]) -> Result<T, Failure> {
        let what = format!("the answer of {} is not what `aegis cluster folder {command}` prints", self.host);
        serde_json::from_slice(output).map_err(Failure::context(what))
    }

    pub(super) fn ask<T: DeserializeOwned>(&self, command: &str) -> RemoteAnswer<T> {
        let output = self.start(command, Stdio::null(), Stdio::piped())?.wait_with_output();
        let output = output.map_err(Failure::context("cannot run sh"))?;
        if output.status.success() {
            return self.parse(command, &output.stdout).map(Ok);
        }
        Ok(Err(format!("`{}` fails: {}", self.line(command), plain(String::from_utf8_lossy(&output.stderr).trim()))))
    }

    pub(super) fn state(&self) -> RemoteAnswer<FolderState> {
        match self.ask("state")? {
            // Version 0.5 can tell only of an empty folder.
            Err(reason) if reason.contains("unrecognized subcommand") => {
                Ok(self.ask("keys")?.and_then(|keys: NodeKeys| match keys.member {
                    None => Ok(FolderState::default()),
                    Some(_) => Err("it has a node, and an older version of aegis".to_owned()),
                }))
            }
            answer => Ok(answer),
        }
    }

    /// Tries until `--timeout`, since the node's machine may still be starting.
    pub(super) fn wait_for<T>(
        &self,
        context: &mut Context<'_>,
        attempt: impl Fn() -> RemoteAnswer<T>,
    ) -> Result<T, Failure> {
        let (host, mut told) = (&self.host, None);
        let end = Instant::now() + Duration::from_secs(context.global.timeout);
        loop {
            let reason = match attempt()? {
                Ok(answer) => return Ok(answer),
                Err(reason) => reason,
            };
            if Instant::now() >= end {
                return Err(Failure::say(Exit::Failed, format_args!("{host}: {reason}; nothing was changed")));
            }
            if told.as_ref() != Some(&reason) {
                context.console.note(format_args!("Waiting for {host}: {reason}"));
            }
            told = Some(reason);
            thread::sleep(PAUSE);
        }
    }

    /// Gives a folder to a command as a tar stream, and returns its answer.
    pub(super) fn send<T: DeserializeOwned>(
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

    pub(super) fn receive(&self, command: &str, mut to: impl Write) -> Result<(), Failure> {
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
