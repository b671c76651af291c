//! Runs `aegis cluster folder` on a node's machine, through a command of the operator such as `ssh`.

use std::fmt;
use std::io::{self, BufWriter, Write};
use std::path::Path;
use std::time::Duration;

use aegis_answers::quoted;
use aegis_offline::folder::{FolderState, pack};
use aegis_offline::{ByteProgress, CountedBytes};
use serde::de::DeserializeOwned;

use super::runner::{self, EndedCommand};
use super::signs::SIGN_OF_LIFE;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

/// This much of an unexpected answer is shown.
const SHOWN_CHARS: usize = 200;
/// A login needs some time, however short `--timeout` is.
const PATIENCE_MIN: Duration = Duration::from_secs(5);
/// The exit code of `ssh` for its own errors.
const SSH_FAILED: i32 = 255;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct RemoteFolder {
    pub(crate) host: String,
    prefix: String,
    patience: Duration,
}

#[derive(Clone, Debug, thiserror::Error)]
#[error("{reason}")]
pub(crate) struct NoAnswer {
    pub(crate) reason: String,
    /// Whether asking again cannot help, and may lock the operator out.
    pub(crate) is_final: bool,
}

pub(crate) type RemoteAnswer<T> = Result<Result<T, NoAnswer>, Failure>;

impl fmt::Display for RemoteFolder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.host)
    }
}

impl RemoteFolder {
    pub(crate) fn new(context: &Context<'_>, through: &str, host: &str) -> Result<Self, Failure> {
        // The host may come from a node, and must not become an option or a second command.
        let is_plain = |char: char| char.is_ascii_alphanumeric() || "-_.:".contains(char);
        if host.starts_with('-') || !host.chars().all(is_plain) {
            return Err(Failure::say(
                Exit::Failed,
                format_args!("{} is no host name or IP address", quoted(&plain(host))),
            ));
        }
        let name = host.split('.').next().unwrap_or(host);
        Ok(Self {
            host: host.to_owned(),
            prefix: through.replace("{host}", host).replace("{name}", name),
            patience: Duration::from_secs(context.global.timeout).max(PATIENCE_MIN),
        })
    }

    fn run(
        &self,
        command: &str,
        input: impl FnOnce(&mut dyn Write) -> io::Result<()>,
        output: &mut dyn Write,
    ) -> RemoteAnswer<()> {
        // The machine may allow only this command line.
        let line = [&self.prefix, "aegis", "folder", command].join(" ");
        let ended = runner::run(&line, self.patience, input, output).map_err(Failure::context("cannot run sh"))?;
        let messages = ended.messages.lines().map(|line| plain(line.trim())).filter(|line| !line.is_empty());
        let said = String::from_iter(messages.map(|line| format!("\n  {line}")));
        let fault = match (ended.status, &ended.copied) {
            (None, _) => format!("has not answered within {} s", self.patience.as_secs()),
            // The command has ended, so its own words say more than the closed pipe.
            (_, Err(error)) if error.kind() != io::ErrorKind::BrokenPipe => format!("was ended: {error}"),
            (Some(status), _) if !status.success() => format!("fails ({status})"),
            (_, Err(_)) => "has not read all its input".to_owned(),
            (_, Ok(())) => return Ok(Ok(())),
        };
        Ok(Err(NoAnswer { reason: format!("`{line}` {fault}{said}"), is_final: !may_connect_later(&ended) }))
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

    pub(crate) fn ask<T: DeserializeOwned>(&self, command: &str) -> RemoteAnswer<T> {
        let mut output = Vec::new();
        let answer = self.run(command, |_| Ok(()), &mut output)?;
        // Only a terminal mixes standard error into the output.
        if output.contains(&SIGN_OF_LIFE) {
            let what =
                format_args!("--through runs the command on {} in a terminal, which changes its data", self.host);
            return Err(Failure::say(Exit::Usage, what).advise(
                "remove -t from the command. If sudo demands a terminal, set `Defaults:USER !requiretty` on the machine",
            ));
        }
        answer.map_or_else(|it| Ok(Err(it)), |()| self.parse(command, &output).map(Ok))
    }

    pub(crate) fn state(&self) -> RemoteAnswer<FolderState> {
        self.ask("state")
    }

    /// Gives a folder to a command as a tar stream, and returns its answer.
    pub(crate) fn send<T: DeserializeOwned>(
        &self,
        command: &str,
        dir: &Path,
        progress: ByteProgress<'_>,
    ) -> Result<T, Failure> {
        let input = |to: &mut dyn Write| pack(dir, BufWriter::new(CountedBytes::new(to, progress)));
        let mut answer = Vec::new();
        let sent = self.run(&format!("{command} -o json"), input, &mut answer)?;
        sent.map_err(Failure::context(format!("{} has not taken its files", self.host)))?;
        self.parse(command, &answer)
    }

    pub(crate) fn receive(&self, command: &str, to: &mut dyn Write) -> Result<(), Failure> {
        self.run(command, |_| Ok(()), to)?.map_err(Failure::context(format!("{} has not sent its data", self.host)))
    }
}

/// Returns true if the machine may still be starting. Only the words of `ssh` tell that from a refused login or host key.
fn may_connect_later(ended: &EndedCommand) -> bool {
    let said = ended.messages.to_lowercase();
    let has = |words: &[&str]| words.iter().any(|word| said.contains(word));
    match ended.status.and_then(|status| status.code()) {
        // The connection or the container has ended.
        None | Some(128..) if ended.has_arrived => true,
        Some(SSH_FAILED) => has(&["connect", "resolve"]) && !has(&["denied", "disconnect", "host key"]),
        // The shell cannot run a program.
        Some(126 | 127) => false,
        _ => !ended.has_arrived,
    }
}

#[cfg(test)]
mod tests {
    use std::time::Instant;

    use super::*;

    fn through(script: &str) -> RemoteFolder {
        RemoteFolder { host: "h".to_owned(), prefix: format!("{script} #"), patience: Duration::from_secs(2) }
    }

    fn no_answer(script: &str) -> NoAnswer {
        through(script).ask::<u8>("state").unwrap().unwrap_err()
    }

    #[test]
    fn only_failures_to_connect_are_repeated() {
        for (code, message, is_final) in [
            (255, "ssh: connect to host h port 22: Connection refused", false),
            (255, "ssh: Could not resolve hostname h: Name or service not known", false),
            (255, "aegis@h: Permission denied (publickey).", true),
            (255, "Host key verification failed.", true),
            (255, "Received disconnect from h port 22:2: Too many authentication failures", true),
            (1, "error: unable to upgrade connection: container not found", false),
            (127, "sh: aegis: not found", true),
            (1, "\\006error: the folder has data", true),
        ] {
            let answer = no_answer(&format!("printf '{message}\\r\\n' >&2; exit {code}"));
            assert_eq!(answer.is_final, is_final, "{message}");
            assert!(answer.reason.ends_with(message.trim_start_matches("\\006")), "{answer}");
        }
    }

    #[test]
    fn a_silence_in_either_direction_ends_all_processes_of_the_command() {
        let dir = tempfile::tempdir().unwrap();
        let lock = dir.path().join("lock");
        std::fs::write(dir.path().join("large"), vec![7; 1 << 20]).unwrap();
        let hangs = format!("printf '['; flock {} sleep 600; true", lock.display());
        assert!(no_answer(&hangs).reason.contains("has not answered within 2 s"));
        let unsent = through(&hangs).send::<u8>("take", dir.path(), &mut drop).unwrap_err();
        assert!(unsent.to_string().contains("has not answered within 2 s"), "{unsent}");
        let (file, began) = (std::fs::File::open(lock).unwrap(), Instant::now());
        while file.try_lock().is_err() {
            assert!(began.elapsed().as_secs() < 60, "a process has stayed behind");
            std::thread::yield_now();
        }
    }

    #[test]
    fn a_machine_that_works_may_take_longer_than_the_timeout() {
        let works = "for _ in $(seq 30); do printf '\\006' >&2; sleep 0.1; done; echo 7";
        assert_eq!(through(works).ask::<u8>("state").unwrap().unwrap(), 7);
    }
}
