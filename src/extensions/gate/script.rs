//! Finds the script that an interpreter runs: `deploy.sh` in `bash deploy.sh`, `Makefile` in `make`.
//!
//! This covers only well-known interpreters and their common options. A script that is not found is treated like any
//! other argument: approvers are told that the file may change.

use std::path::Path;

/// An interpreter's command-line syntax, as far as it says which script to run.
struct Interpreter {
    /// The names of the program, without a version number at the end.
    names: &'static [&'static str],
    /// True if `-ab` means `-a -b`.
    joins_letters: bool,
    /// Options after which no script can be found: they pass the code itself, a module or another folder.
    inline: &'static [&'static str],
    /// Options whose value is not the script.
    valued: &'static [&'static str],
    /// Options whose value is the script.
    file: &'static [&'static str],
    /// True if the first argument that is not an option is the script.
    takes_first: bool,
    /// Subcommands that can come before the script.
    subcommands: &'static [&'static str],
    /// The scripts to look for if the command line names none. The first that exists is used.
    default: &'static [&'static str],
}

const NONE: Interpreter = Interpreter {
    names: &[],
    joins_letters: false,
    inline: &[],
    valued: &[],
    file: &[],
    takes_first: false,
    subcommands: &[],
    default: &[],
};

const INTERPRETERS: [Interpreter; 12] = [
    Interpreter {
        names: &["sh", "bash", "dash", "ash", "zsh", "ksh", "mksh", "fish"],
        joins_letters: true,
        inline: &["-c", "-s"],
        valued: &["-o", "+o", "-O", "+O", "--rcfile", "--init-file"],
        takes_first: true,
        ..NONE
    },
    Interpreter {
        names: &["python", "pypy"],
        joins_letters: true,
        inline: &["-c", "-m"],
        valued: &["-W", "-X", "--check-hash-based-pycs"],
        takes_first: true,
        ..NONE
    },
    Interpreter {
        names: &["node", "nodejs", "bun", "deno", "tsx", "ts-node"],
        inline: &["-e", "--eval", "-p", "--print", "-pe"],
        valued: &["-r", "--require", "--import", "-C", "--conditions", "--loader", "--experimental-loader"],
        subcommands: &["run", "inspect"],
        takes_first: true,
        ..NONE
    },
    Interpreter {
        names: &["ruby"],
        joins_letters: true,
        inline: &["-e"],
        valued: &["-I", "-r", "-C", "-E"],
        takes_first: true,
        ..NONE
    },
    Interpreter {
        names: &["perl"],
        joins_letters: true,
        inline: &["-e", "-E"],
        valued: &["-I", "-M", "-m"],
        takes_first: true,
        ..NONE
    },
    Interpreter {
        names: &["php"],
        inline: &["-r"],
        valued: &["-c", "-d", "-z"],
        file: &["-f", "--file"],
        takes_first: true,
        ..NONE
    },
    Interpreter {
        names: &["lua", "luajit", "Rscript", "tclsh", "expect"],
        inline: &["-e"],
        valued: &["-l"],
        takes_first: true,
        ..NONE
    },
    Interpreter {
        names: &["java"],
        inline: &["-m", "--module"],
        valued: &[
            "-cp",
            "-classpath",
            "--class-path",
            "-p",
            "--module-path",
            "--upgrade-module-path",
            "--add-modules",
            "--add-opens",
            "--add-exports",
            "--add-reads",
            "--source",
        ],
        takes_first: true,
        ..NONE
    },
    Interpreter {
        names: &["make", "gmake"],
        inline: &["-C", "--directory"],
        valued: &["-I", "-o", "-W", "-j", "-l"],
        file: &["-f", "--file", "--makefile"],
        default: &["GNUmakefile", "makefile", "Makefile"],
        ..NONE
    },
    Interpreter {
        names: &["npm", "pnpm", "yarn"],
        inline: &["--prefix", "--dir", "-C", "--cwd"],
        default: &["package.json"],
        ..NONE
    },
    Interpreter {
        names: &["ansible-playbook"],
        valued: &[
            "-i",
            "--inventory",
            "-e",
            "--extra-vars",
            "-l",
            "--limit",
            "-t",
            "--tags",
            "--skip-tags",
            "-u",
            "--user",
            "-f",
            "--forks",
            "--vault-password-file",
            "--private-key",
        ],
        takes_first: true,
        ..NONE
    },
    Interpreter {
        names: &["docker-compose", "podman-compose", "docker"],
        file: &["-f", "--file"],
        default: &["compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml"],
        ..NONE
    },
];

/// Programs that start another command, such as `sudo`, each with those of its options that take a value.
const LAUNCHERS: [(&str, &[&str]); 10] = [
    ("sudo", &["-u", "-g", "-h", "-p", "-C", "-D", "-R", "-T", "-U"]),
    ("doas", &["-u", "-C"]),
    ("env", &["-u", "-C", "--unset", "--chdir"]),
    ("timeout", &["-k", "-s", "--kill-after", "--signal"]),
    ("nice", &["-n", "--adjustment"]),
    ("ionice", &["-c", "-n"]),
    ("nohup", &[]),
    ("setsid", &[]),
    ("stdbuf", &["-i", "-o", "-e"]),
    ("time", &["-f", "-o"]),
];

/// Returns the files that a command runs, as named on its command line or by default. They may not exist.
pub(super) fn scripts(program: &str, arguments: &[String], folder: &Path) -> Vec<String> {
    let name = Path::new(program).file_name().and_then(|name| name.to_str());
    let Some(name) = name else { return Vec::new() };
    if let Some((_, valued)) = LAUNCHERS.iter().find(|(launcher, _)| *launcher == name) {
        let Some((program, arguments)) = launched(name, valued, arguments) else {
            return Vec::new();
        };
        let itself = program.contains('/').then(|| program.clone());
        let others = scripts(program, arguments, folder);
        return itself.into_iter().chain(others).collect();
    }
    let name = name.trim_end_matches(|char: char| char.is_ascii_digit() || char == '.' || char == '-');
    let mut known = INTERPRETERS.iter();
    let is_compose = arguments.first().is_some_and(|word| word == "compose");
    match known.find(|known| known.names.contains(&name)) {
        Some(interpreter) if name != "docker" || is_compose => {
            interpreter.script(arguments, folder).into_iter().collect()
        }
        _ => Vec::new(),
    }
}

/// Returns the command that a launcher such as `sudo` starts, and that command's arguments.
fn launched<'a>(launcher: &str, valued: &[&str], arguments: &'a [String]) -> Option<(&'a String, &'a [String])> {
    // `timeout` takes a duration before the command.
    let mut skipped = u8::from(launcher == "timeout");
    let mut rest = arguments;
    loop {
        let (word, next) = rest.split_first()?;
        rest = next;
        let is_variable = word.split_once('=').is_some_and(|(name, _)| !name.contains('/'));
        if valued.contains(&word.as_str()) {
            rest = rest.get(1..)?;
        } else if !word.starts_with('-') && !is_variable {
            if skipped == 0 {
                return Some((word, rest));
            }
            skipped -= 1;
        }
    }
}

impl Interpreter {
    fn script(&self, arguments: &[String], folder: &Path) -> Option<String> {
        let mut words = arguments.iter();
        while let Some(word) = words.next() {
            if word == "--" && self.takes_first {
                return words.next().cloned();
            }
            if !word.starts_with(['-', '+']) || word == "-" {
                if self.takes_first && !self.subcommands.contains(&word.as_str()) {
                    return Some(word.clone());
                }
                continue;
            }
            if let Some((option, value)) = word.split_once('=') {
                if self.file.contains(&option) {
                    return Some(value.to_owned());
                }
                if self.inline.contains(&option) {
                    return None;
                }
            }
            for option in self.options(word) {
                let option = option.as_str();
                if self.inline.contains(&option) {
                    return None;
                }
                if self.file.contains(&option) {
                    return words.next().cloned();
                }
                if self.valued.contains(&option) {
                    // The value can be part of the same argument, as in `-Wignore`.
                    if word.ends_with(option.trim_start_matches(['-', '+'])) {
                        words.next();
                    }
                    break;
                }
            }
        }
        let default = self.default.iter().find(|name| folder.join(name).is_file());
        default.map(|name| (*name).to_owned())
    }

    /// Splits combined options, such as `-ab`, into single ones.
    fn options(&self, word: &str) -> Vec<String> {
        let sign = word.chars().next();
        let letters = word.get(1..).unwrap_or_default();
        match sign.filter(|_| self.joins_letters && !letters.starts_with('-')) {
            Some(sign) => letters.chars().map(|letter| format!("{sign}{letter}")).collect(),
            None => vec![word.to_owned()],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_script_of_a_known_interpreter_is_found() {
        let folder = tempfile::tempdir().unwrap();
        for name in ["Makefile", "package.json", "compose.yml"] {
            std::fs::write(folder.path().join(name), "").unwrap();
        }
        for (command, expected) in [
            ("bash deploy.sh 4f2a", Some("deploy.sh")),
            ("/bin/bash -eux -o pipefail ./deploy.sh", Some("./deploy.sh")),
            ("bash -euxo pipefail ./deploy.sh", Some("./deploy.sh")),
            ("sh -ec ./deploy.sh", None),
            ("bash", None),
            ("python3.12 -u -W ignore x.py data.db", Some("x.py")),
            ("python3 -Wignore x.py", Some("x.py")),
            ("python3 -m http.server", None),
            ("node --require ./hook.js --trace-warnings x.js", Some("x.js")),
            ("deno run x.ts", Some("x.ts")),
            ("perl -I lib -w x.pl", Some("x.pl")),
            ("perl -ne print x", None),
            ("java -Xmx1g -jar app.jar --port 80", Some("app.jar")),
            ("java -cp lib Main", Some("Main")),
            ("make -j 2 deploy", Some("Makefile")),
            ("make -f deploy.mk", Some("deploy.mk")),
            ("make --directory=app deploy", None),
            ("make --file=deploy.mk", Some("deploy.mk")),
            ("npm run deploy", Some("package.json")),
            ("ansible-playbook -i prod site.yml", Some("site.yml")),
            ("docker compose -f prod.yml up", Some("prod.yml")),
            ("docker compose up", Some("compose.yml")),
            ("docker run -f x", None),
            ("sqlite3 prod.db", None),
            ("sudo -u deploy STAGE=1 ./deploy.sh 4f2a", Some("./deploy.sh")),
            ("timeout -k 5 60 bash deploy.sh", Some("deploy.sh")),
            ("nohup nice -n 5 python3 x.py", Some("x.py")),
            ("env", None),
        ] {
            let mut words = command.split(' ').map(str::to_owned);
            let program = words.next().unwrap();
            let found = scripts(&program, &words.collect::<Vec<_>>(), folder.path());
            assert_eq!(found, Vec::from_iter(expected), "{command}");
        }
    }
}
