//! A command as approvers see it, and as it runs.
//!
//! A program runs where it is, since many programs look for other files in their own folder or in the current folder.
//! The program, its interpreters and its script are hashed before anybody is asked, and compared right before the
//! command starts and after it has ended.

mod again;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::fs;
use std::io::{self, IsTerminal as _};
use std::os::unix::process::{CommandExt as _, ExitStatusExt as _};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use aegis_answers::plain;
use aegis_crypto::Digest;
use rustix::process::{Pid, Signal, geteuid, kill_process};
use serde::{Deserialize, Serialize};

use super::copies::{Copies, check_runs};
use super::environment::Environment;
use super::fixed::{FileContent, FixedFile};
use super::input::standard_input;
use super::program::{ProgramSearch, is_program};
use super::script::scripts;
use crate::error::ActionError;

/// Runs scripts that have no `#!` line, as shells do.
const SHELL: &str = "/bin/sh";
/// Linux shows the host name in this file.
const MACHINE: &str = "/proc/sys/kernel/hostname";
/// Approvers see this in place of the machine's name if the command may run on any machine.
const ANY_MACHINE: &str = "any that has the same files";
/// The longest script that is searched for the variables that it reads, in bytes.
const SCRIPT_BYTES_MAX: u64 = 1 << 20;

/// The description of the command that approvers see. Clients print each field under its name, so released versions
/// show a renamed field under its new name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommandDescription {
    pub program: String,
    arguments: Vec<String>,
    folder: String,
    machine: String,
    user: String,
    environment: BTreeMap<String, String>,
    /// Names of the environment variables whose values approvers do not see.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    secret_environment: Vec<String>,
    /// SHA-256 of every file that must not change.
    files: BTreeMap<String, Digest>,
    /// Real paths of the fixed files that were found through `PATH` or a symbolic link, by the names that approvers
    /// see.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    found_at: BTreeMap<String, String>,
    /// Files and folders that may still change after the approval, since they have no digest.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    not_fixed: Vec<String>,
    /// The source of the command's standard input, such as a file or a pipe. Its content may still change.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    standard_input: Option<String>,
    /// Whether a private copy of the program runs instead of the original.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    private_copy: bool,
}

/// The time and the machine at which a command starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommandStart {
    /// The process that asks for the approval starts the command as soon as it is approved.
    Now,
    /// `aegis gate --resume` starts the command later.
    Later { on_any_machine: bool },
}

/// A command line, with the options of `aegis gate` that apply to it.
#[derive(Clone, Copy, Debug)]
pub struct CommandRequest<'r> {
    pub words: &'r [String],
    pub folder: &'r Path,
    pub bound: &'r [PathBuf],
    pub environment: &'r Environment,
    /// Whether a private copy of the program runs instead of the original.
    pub copies_program: bool,
    pub start: CommandStart,
}

/// A command that waits for its approval.
#[derive(Debug)]
pub struct Action {
    pub shown: CommandDescription,
    /// The path of the file that is executed.
    program: PathBuf,
    /// The program's name as the program itself sees it (`argv[0]`).
    called: PathBuf,
    /// Whether the program is a script without a `#!` line, which only a shell can run.
    needs_shell: bool,
    arguments: Vec<String>,
    environment: Environment,
    fixed: Vec<FixedFile>,
    start: CommandStart,
    /// Keeps the copies until the command has ended.
    _copies: Option<Copies>,
}

/// The result of a command that was run.
#[derive(Debug, PartialEq, Eq)]
pub struct FinishedCommand {
    pub code: u8,
    /// Descriptions of the fixed files that changed while the command ran.
    pub changed: Vec<String>,
    /// The machine that the command ran on, if the approved description does not name one.
    machine: Option<String>,
}

impl fmt::Display for FinishedCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the command ended with exit code {}", self.code)?;
        if let Some(machine) = &self.machine {
            write!(f, " on {machine}")?;
        }
        for changed in &self.changed {
            write!(f, "; while it ran: {changed}")?;
        }
        Ok(())
    }
}

impl Action {
    /// Captures a command and its files as they are now. Fails if the command could not be started.
    pub fn prepare(request: CommandRequest<'_>) -> Result<Self, ActionError> {
        let CommandRequest { words, folder, environment, copies_program, .. } = request;
        let (program, arguments) =
            words.split_first().ok_or_else(|| ActionError::unfit("no command was given; write it after --"))?;
        let search = ProgramSearch { folder, path: environment.get("PATH").unwrap_or_default() };
        let found = search.find(program)?;
        let mut files = CommandFiles::new(folder);
        files.fix_programs(request, search, program, arguments, &found)?;
        let runs = if copies_program { files.copy(program, &found)? } else { found.clone() };
        if copies_program {
            check_runs(&runs)?;
        }
        let actual = files.bind(request, arguments)?;
        let machine = match request.start {
            CommandStart::Later { on_any_machine: true } => ANY_MACHINE.to_owned(),
            _ => machine()?,
        };
        Ok(Self {
            needs_shell: search.is_plain_text(&found)?,
            called: if copies_program { folder.join(&found) } else { program.into() },
            program: runs,
            arguments: actual,
            shown: CommandDescription {
                program: program.clone(),
                arguments: arguments.to_vec(),
                folder: text(folder)?,
                machine,
                user: user(),
                environment: environment.shown.clone(),
                secret_environment: environment.secret.keys().cloned().collect(),
                files: files.digests(),
                found_at: files.found_at()?,
                not_fixed: files.not_fixed(arguments),
                standard_input: match request.start {
                    CommandStart::Now => standard_input(),
                    CommandStart::Later { .. } => None,
                },
                private_copy: copies_program,
            },
            environment: environment.clone(),
            fixed: files.fixed,
            start: request.start,
            _copies: files.copies,
        })
    }

    /// Warnings for the requester, for example about files that may still change.
    pub fn warnings(&self) -> Vec<String> {
        let missing = Vec::from_iter(self.missing_variables()).join(", ");
        let mut warnings = Vec::new();
        if !missing.is_empty() {
            warnings.push(format!(
                "the command reads environment variables that it will not get: {missing}; to pass one on, add --env \
                 NAME"
            ));
        }
        if !self.shown.not_fixed.is_empty() {
            let words = self.shown.not_fixed.iter().map(|word| plain(word)).collect::<Vec<_>>().join(", ");
            warnings.push(format!(
                "these may still change before the command runs: {words}; to fix a file, add --bind FILE"
            ));
        }
        if let Some(input) = &self.shown.standard_input {
            let input = plain(input);
            warnings.push(format!("the command's input, from {input}, may also still change"));
        }
        warnings
    }

    /// Variables of this process that the program or its script reads, but that are not passed on to it.
    fn missing_variables(&self) -> BTreeSet<String> {
        let scripts = self.fixed.iter().filter(|file| {
            let found = fs::metadata(&file.real_path);
            found.is_ok_and(|found| found.len() <= SCRIPT_BYTES_MAX)
        });
        let texts = scripts.filter_map(|file| String::from_utf8(fs::read(&file.real_path).ok()?).ok());
        texts.flat_map(|text| self.environment.missing_in(&text)).collect()
    }

    /// Describes each fixed file that has changed since the approval was asked for.
    fn differences(&self) -> Vec<String> {
        self.fixed.iter().filter_map(FixedFile::difference).collect()
    }

    /// Runs the command and waits until it ends. Whenever `terminated` returns, the command gets SIGTERM.
    pub async fn run(&self, mut terminated: impl AsyncFnMut()) -> Result<FinishedCommand, ActionError> {
        let differences = self.differences();
        if !differences.is_empty() {
            return Err(ActionError::Changed(differences.join("; ")));
        }
        let mut command = if self.needs_shell {
            let mut shell = Command::new(SHELL);
            shell.arg(&self.program);
            shell
        } else {
            let mut program = Command::new(&self.program);
            program.arg0(&self.called);
            program
        };
        command.args(&self.arguments).current_dir(&self.shown.folder).env_clear().envs(self.environment.all());
        // Approvers could not know the input of a later run, so it gets none.
        if self.start != CommandStart::Now && !io::stdin().is_terminal() {
            command.stdin(Stdio::null());
        }
        let unable = || ActionError::context(format!("cannot run {}", self.shown.program));
        let mut child = tokio::process::Command::from(command).spawn().map_err(unable())?;
        let status = loop {
            tokio::select! {
                status = child.wait() => break status.map_err(unable())?,
                () = terminated() => {
                    let running = child.id().and_then(|id| Pid::from_raw(id.try_into().ok()?));
                    if let Some(running) = running {
                        kill_process(running, Signal::TERM).map_err(|error| unable()(error.into()))?;
                    }
                }
            }
        };
        // Like shells, report a command that a signal ended as 128 plus the signal's number.
        let code = status.code().or(status.signal().map(|signal| 128 + signal));
        let is_elsewhere = self.shown.machine == ANY_MACHINE;
        Ok(FinishedCommand {
            code: code.and_then(|code| u8::try_from(code).ok()).unwrap_or(u8::MAX),
            changed: self.differences(),
            machine: is_elsewhere.then(machine).transpose()?,
        })
    }
}

/// The files that a command is known to need.
struct CommandFiles<'f> {
    folder: &'f Path,
    /// Files that the command uses in place, without a private copy.
    fixed: Vec<FixedFile>,
    /// SHA-256 of each private copy, by the name that approvers see.
    copied: BTreeMap<String, Digest>,
    copies: Option<Copies>,
}

impl<'f> CommandFiles<'f> {
    const fn new(folder: &'f Path) -> Self {
        Self { folder, fixed: Vec::new(), copied: BTreeMap::new(), copies: None }
    }

    /// Fixes the program, its interpreters, and the scripts that well-known programs run.
    fn fix_programs(
        &mut self,
        request: CommandRequest<'_>,
        search: ProgramSearch<'_>,
        program: &str,
        arguments: &[String],
        found: &Path,
    ) -> Result<(), ActionError> {
        if !request.copies_program {
            self.fix(program, found)?;
        }
        for interpreter in search.interpreters(found)? {
            self.fix(&text(&interpreter)?, &interpreter)?;
        }
        // If the program runs as a copy, a script that `--bind` names is copied as well.
        let is_copied =
            |script: &str| request.copies_program && request.bound.iter().any(|bound| bound == Path::new(script));
        for script in scripts(program, arguments, self.folder) {
            if self.folder.join(&script).is_file() && !is_copied(&script) {
                self.fix(&script, Path::new(&script))?;
            }
        }
        Ok(())
    }

    /// Fixes or copies the files that `--bind` names. Returns the arguments, with the paths of the copies in place of
    /// the originals.
    fn bind(&mut self, request: CommandRequest<'_>, arguments: &[String]) -> Result<Vec<String>, ActionError> {
        let mut actual = arguments.to_vec();
        for path in request.bound {
            let name = text(path)?;
            let original = self.folder.join(path);
            let is_argument = arguments.contains(&name);
            let stays = !request.copies_program && (self.is_fixed(&original) || is_program(&original));
            if request.copies_program || (is_argument && !stays) {
                let copy = text(&self.copy(&name, path)?)?;
                let named = actual.iter_mut().filter(|word| **word == name);
                named.for_each(|word| word.clone_from(&copy));
            }
            if stays || !is_argument {
                self.fix(&name, path)?;
            }
        }
        Ok(actual)
    }

    fn fix(&mut self, name: &str, path: &Path) -> Result<(), ActionError> {
        let path = self.folder.join(path);
        let unusable = ActionError::context(path.display());
        let mut file = FixedFile::new(name.to_owned(), path.clone()).map_err(unusable)?;
        match self.fixed.iter().find(|known| known.name == name) {
            Some(known) if known.real_path == file.real_path => return Ok(()),
            // A program in PATH may have the same name as a file in this folder.
            Some(_) => file.name = text(&path)?,
            None => {}
        }
        self.fixed.push(file);
        Ok(())
    }

    fn is_fixed(&self, path: &Path) -> bool {
        let real_path = fs::canonicalize(path).ok();
        self.fixed.iter().any(|file| Some(&file.real_path) == real_path.as_ref())
    }

    fn copy(&mut self, name: &str, path: &Path) -> Result<PathBuf, ActionError> {
        let copies = match self.copies.take() {
            Some(copies) => copies,
            None => Copies::begin()?,
        };
        let copies = self.copies.insert(copies);
        let path = self.folder.join(path);
        let (copy, digest) = copies.add(&path, self.folder)?;
        let is_taken = self.fixed.iter().any(|file| file.name == name);
        let name = if is_taken { text(&path)? } else { name.to_owned() };
        self.copied.insert(name, digest);
        Ok(copy)
    }

    fn digests(&self) -> BTreeMap<String, Digest> {
        let fixed = self.fixed.iter().filter_map(|file| match file.content {
            FileContent::Digest(digest) => Some((file.name.clone(), digest)),
            FileContent::Unreadable(_) => None,
        });
        fixed.chain(self.copied.clone()).collect()
    }

    /// Real paths of the fixed files whose names are not their real paths.
    fn found_at(&self) -> Result<BTreeMap<String, String>, ActionError> {
        let is_elsewhere = |file: &&FixedFile| {
            let named = self.folder.join(&file.name);
            !named.components().eq(file.real_path.components())
        };
        let elsewhere = self.fixed.iter().filter(is_elsewhere);
        elsewhere.map(|file| Ok((file.name.clone(), text(&file.real_path)?))).collect()
    }

    /// Programs that cannot be read, and arguments that name a file or folder without a digest.
    fn not_fixed(&self, arguments: &[String]) -> Vec<String> {
        let is_unreadable = |file: &&FixedFile| matches!(file.content, FileContent::Unreadable(_));
        let unreadable = self.fixed.iter().filter(is_unreadable).map(|file| file.name.clone());
        let digests = self.digests();
        let others = arguments.iter().filter(|word| !digests.contains_key(*word));
        let others = others.filter(|word| names_file(word, self.folder));
        unreadable.chain(others.cloned()).collect()
    }
}

/// Whether an argument names an existing file or folder, directly (`plan`) or after an equals sign (`--file=plan`).
fn names_file(word: &str, folder: &Path) -> bool {
    let value = word.split_once('=').map_or("", |(_, value)| value);
    let exists = |path: &str| !path.is_empty() && path != "/dev/null" && folder.join(path).exists();
    exists(word) || exists(value)
}

/// The name of this machine.
fn machine() -> Result<String, ActionError> {
    let name = fs::read_to_string(MACHINE).map_err(ActionError::context("cannot read this machine's name"))?;
    Ok(name.trim().to_owned())
}

/// The name of the current user, or the numeric id if there is no name. The program `id` also knows the users of a
/// directory service.
fn user() -> String {
    let found = Command::new("id").arg("-un").output().ok();
    let name = found.filter(|output| output.status.success()).and_then(|output| String::from_utf8(output.stdout).ok());
    name.map_or_else(|| geteuid().as_raw().to_string(), |name| name.trim().to_owned())
}

fn text(path: &Path) -> Result<String, ActionError> {
    let text = path.to_str().map(str::to_owned);
    text.ok_or_else(|| {
        let what = format!("the path {} is not valid UTF-8, so approvers could not read it", path.display());
        ActionError::unfit(what)
    })
}

#[cfg(test)]
mod tests;
