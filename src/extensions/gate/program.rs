//! Finds the program file that a command starts, as a shell does, and the interpreters that run it.

use std::env;
use std::fs::{self, File};
use std::io::{self, Read as _};
use std::path::{Path, PathBuf};

use aegis_answers::plain;
use rustix::fs::{Access, access};

use crate::error::ActionError;

/// Linux looks for `#!` and the interpreter in this many bytes at the start of a file.
const FIRST_LINE_BYTES: u64 = 256;
/// An interpreter can itself be a script with an interpreter. Linux follows at most this many of them.
const INTERPRETERS_MAX: usize = 5;
/// Shells run a script without a `#!` line with this interpreter.
const SHELL: &str = "/bin/sh";

/// The folder and the `PATH` in which programs are looked up.
#[derive(Clone, Copy)]
pub(super) struct ProgramSearch<'s> {
    /// The folder that the command runs in.
    pub(super) folder: &'s Path,
    /// The value of `PATH`.
    pub(super) path: &'s str,
}

/// How the system starts a program, judged by the program's first line.
#[derive(Debug, PartialEq, Eq)]
enum ProgramStart {
    /// A binary, which needs no interpreter.
    Binary,
    /// A script whose `#!` line names this interpreter, and perhaps one argument.
    Interpreter(String, Option<String>),
    /// A script without a `#!` line.
    Text,
}

impl ProgramSearch<'_> {
    /// Finds a program as a shell does. A relative path stays relative, since programs can see their own path.
    pub(super) fn find(self, program: &str) -> Result<PathBuf, ActionError> {
        if program.contains('/') {
            let path = PathBuf::from(program);
            self.check_runs(&path).map_err(|reason| ActionError::unfit(format_args!("{program} {reason}")))?;
            return Ok(path);
        }
        let folders = env::split_paths(self.path);
        let mut places = folders.map(|folder| {
            if folder.as_os_str().is_empty() { Path::new(".").join(program) } else { folder.join(program) }
        });
        let found = places.find(|place| self.check_runs(place).is_ok());
        found.ok_or_else(|| {
            let what = format!("no program {program} was found in PATH");
            let is_here = self.folder.join(program).is_file();
            let advice = is_here.then(|| format!("to run the one in this folder, write ./{program}"));
            ActionError::unfit_with(what, advice)
        })
    }

    fn check_runs(self, path: &Path) -> Result<(), String> {
        let path = self.folder.join(path);
        let found = fs::metadata(&path).map_err(|error| format!("cannot be run: {error}"))?;
        if !found.is_file() {
            return Err("is not a file".to_owned());
        }
        access(&path, Access::EXEC_OK).map_err(|_| {
            "is not executable (chmod +x changes that), or its file system is mounted with noexec".to_owned()
        })
    }

    /// Returns the paths of a program's interpreters. For `#!/usr/bin/env python3` these are `env` and Python.
    pub(super) fn interpreters(self, program: &Path) -> Result<Vec<PathBuf>, ActionError> {
        let mut found: Vec<PathBuf> = Vec::new();
        let mut next = Some(program.to_owned());
        while let Some(path) = next.take() {
            if found.len() > INTERPRETERS_MAX {
                let what = format!(
                    "{} needs an interpreter that needs another one, and so on; Linux allows only {INTERPRETERS_MAX}",
                    program.display()
                );
                return Err(ActionError::unfit(what));
            }
            let (interpreter, argument) = match self.start(&path)? {
                ProgramStart::Binary => break,
                ProgramStart::Text => (SHELL.to_owned(), None),
                ProgramStart::Interpreter(interpreter, argument) => (interpreter, argument),
            };
            let named_by = |reason: &str| {
                let what = format!("{} begins with #!{interpreter}, which {reason}", path.display());
                let last = argument.as_ref().unwrap_or(&interpreter);
                let advice = "its lines end with CR LF, as on Windows; dos2unix converts them";
                ActionError::unfit_with(plain(&what), last.ends_with('\r').then_some(advice))
            };
            let interpreter_path = PathBuf::from(&interpreter);
            self.check_runs(&interpreter_path).map_err(|reason| named_by(&reason))?;
            found.push(interpreter_path.clone());
            next = Some(interpreter_path);
            let by_env = argument.as_deref().and_then(|argument| {
                let is_env = Path::new(&interpreter).file_name()? == "env";
                is_env.then(|| program_of_env(argument))?
            });
            if let Some(program) = by_env {
                let program = self.find(program).map_err(|failure| named_by(&format!("finds nothing: {failure}")))?;
                found.push(program.clone());
                next = Some(program);
            }
        }
        Ok(found)
    }

    /// Returns true for a script without a `#!` line. Only shells can start such a script.
    pub(super) fn is_plain_text(self, program: &Path) -> Result<bool, ActionError> {
        Ok(self.start(program)? == ProgramStart::Text)
    }

    fn start(self, program: &Path) -> Result<ProgramStart, ActionError> {
        let mut first = Vec::new();
        let read =
            File::open(self.folder.join(program)).and_then(|file| file.take(FIRST_LINE_BYTES).read_to_end(&mut first));
        match read {
            Ok(_) => Ok(ProgramStart::of(&first)),
            // The system can run a binary that the user may not read, but not such a script.
            Err(error) if error.kind() == io::ErrorKind::PermissionDenied => Ok(ProgramStart::Binary),
            Err(error) => Err(ActionError::context(program.display())(error)),
        }
    }
}

impl ProgramStart {
    fn of(first: &[u8]) -> Self {
        let line = first.split(|byte| *byte == b'\n').next().unwrap_or_default();
        let Some(named) = line.strip_prefix(b"#!") else {
            // Like bash, assume that a file is a binary if its first line has a zero byte.
            return if line.contains(&0) { Self::Binary } else { Self::Text };
        };
        let named = String::from_utf8_lossy(named);
        let named = named.trim_matches([' ', '\t']);
        match named.split_once([' ', '\t']) {
            Some((interpreter, argument)) => {
                let argument = argument.trim_matches([' ', '\t']);
                Self::Interpreter(interpreter.to_owned(), Some(argument.to_owned()))
            }
            None => Self::Interpreter(named.to_owned(), None),
        }
    }
}

/// Returns true if a file is executable, or is a script with a `#!` line.
pub(super) fn is_program(file: &Path) -> bool {
    let is_file = fs::metadata(file).is_ok_and(|found| found.is_file());
    let names_interpreter = || {
        let mut first = [0; 2];
        let read = File::open(file).and_then(|mut file| file.read_exact(&mut first));
        read.is_ok() && &first == b"#!"
    };
    is_file && (access(file, Access::EXEC_OK).is_ok() || names_interpreter())
}

/// Returns the program that `env` starts when a `#!` line gives it this argument.
fn program_of_env(argument: &str) -> Option<&str> {
    let Some(words) = argument.strip_prefix("-S") else {
        return Some(argument).filter(|word| !word.starts_with('-'));
    };
    let mut words = words.split_whitespace();
    words.find(|word| !word.starts_with('-') && !word.contains('='))
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt as _;

    use super::*;

    #[test]
    fn the_first_line_of_a_file_determines_how_it_is_started() {
        let of = |text: &[u8]| ProgramStart::of(text);
        let named = |interpreter: &str, argument: Option<&str>| {
            ProgramStart::Interpreter(interpreter.to_owned(), argument.map(str::to_owned))
        };
        assert_eq!(of(b"#!/bin/sh\necho"), named("/bin/sh", None));
        assert_eq!(of(b"#! /bin/sh -e \n"), named("/bin/sh", Some("-e")));
        let env = named("/usr/bin/env", Some("-S node --trace"));
        assert_eq!(of(b"#!/usr/bin/env -S node --trace\n"), env);
        assert_eq!(of(b"echo deployed\n\0"), ProgramStart::Text);
        assert_eq!(of(b""), ProgramStart::Text);
        assert_eq!(of(b"\x7fELF\x02\x01\x01\0\0"), ProgramStart::Binary);
        for (argument, program) in [
            ("python3", Some("python3")),
            ("-S node --trace", Some("node")),
            ("-S -i A=b node", Some("node")),
            ("-i", None),
        ] {
            assert_eq!(program_of_env(argument), program, "{argument}");
        }
    }

    #[test]
    fn a_program_that_cannot_start_is_refused_with_the_reason() {
        let folder = tempfile::tempdir().unwrap();
        let search = ProgramSearch { folder: folder.path(), path: "/usr/bin:/bin" };
        let refused = |name: &str, text: &str, mode: u32| {
            let file = folder.path().join(name);
            fs::write(&file, text).unwrap();
            fs::set_permissions(&file, fs::Permissions::from_mode(mode)).unwrap();
            let found = search.find(&format!("./{name}"));
            let failure = found.and_then(|path| search.interpreters(&path)).unwrap_err();
            assert!(matches!(failure, ActionError::Unfit { .. }));
            failure.to_string()
        };
        for (name, text, mode, expected) in [
            ("a", "#!/bin/sh\n", 0o600, "chmod +x"),
            ("b", "#!/no/such/shell\n", 0o700, "#!/no/such/shell"),
            ("c", "#!/usr/bin/env no-such-program\n", 0o700, "no program no-such-program"),
            ("d", "#!/bin/sh\r\n", 0o700, "Windows"),
            ("e", "#!/usr/bin/env sh\r\n", 0o700, "Windows"),
        ] {
            let said = refused(name, text, mode);
            assert!(said.contains(expected), "{said}");
        }
        for (program, expected) in [("a", "./a"), ("./none", "No such file"), ("./", "is not a file")] {
            let said = search.find(program).unwrap_err().to_string();
            assert!(said.contains(expected), "{said}");
        }
    }
}
