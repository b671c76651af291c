//! Writes results to standard output and everything else to standard error, and asks the user questions.

use std::fmt;
use std::io::{self, BufRead as _, IsTerminal as _, Write};
use std::time::{Duration, Instant};

pub(crate) use aegis_answers::plain;
use aegis_client::{ClientError, ReportProgress, Reporter};
use serde::Serialize;

use crate::terminal::failure::Failure;

/// Clears the terminal and moves the cursor to the top left corner.
const REDRAW: &str = "\x1b[H\x1b[2J";
/// Moves the cursor to the beginning of the line and clears the line.
const REWRITE: &str = "\r\x1b[2K";
/// The width of a progress bar, in characters.
const PROGRESS_CHARS: usize = 30;
/// The time between two updates of a [`ByteCount`] on a terminal, and elsewhere.
const COUNT_INTERVAL: Duration = Duration::from_millis(500);
const COUNT_LOG_INTERVAL: Duration = Duration::from_secs(10);

/// Prints a note of a running service.
pub(crate) fn note_for_operator(note: String) {
    // The service continues even if nobody can read the note.
    drop(Console::standard().note(note));
}

pub(crate) struct Console {
    out: Box<dyn Write + Send>,
    err: Box<dyn Write + Send>,
    out_is_terminal: bool,
    err_is_terminal: bool,
    in_is_terminal: bool,
}

impl Console {
    /// The console of this process.
    pub(crate) fn standard() -> Self {
        Self {
            out_is_terminal: io::stdout().is_terminal(),
            err_is_terminal: io::stderr().is_terminal(),
            in_is_terminal: io::stdin().is_terminal(),
            out: Box::new(io::stdout()),
            err: Box::new(io::stderr()),
        }
    }

    pub(crate) const fn out_is_terminal(&self) -> bool {
        self.out_is_terminal
    }

    /// Writes results to standard output, and a newline.
    pub(crate) fn line(&mut self, text: impl fmt::Display) -> Result<(), Failure> {
        writeln!(self.out, "{text}")?;
        Ok(self.out.flush()?)
    }

    /// Returns the mark for a check's result: ✓ or ✗ on a terminal, `ok` or `FAIL` elsewhere.
    pub(crate) const fn mark(&self, holds: bool) -> &'static str {
        match (self.out_is_terminal, holds) {
            (true, true) => "\u{2713}",
            (true, false) => "\u{2717}",
            (false, true) => "ok  ",
            (false, false) => "FAIL",
        }
    }

    /// Writes bytes to standard output unchanged.
    pub(crate) fn raw(&mut self, bytes: &[u8]) -> Result<(), Failure> {
        self.out.write_all(bytes)?;
        Ok(self.out.flush()?)
    }

    /// Writes a JSON document on a line of its own.
    pub(crate) fn json(&mut self, value: &impl Serialize) -> Result<(), Failure> {
        let text = serde_json::to_string(value).map_err(Failure::context("cannot write JSON"))?;
        self.line(text)
    }

    /// Writes a command's only JSON document. The results of its further steps go to standard error.
    pub(crate) fn last_json(&mut self, value: &impl Serialize) -> Result<(), Failure> {
        self.json(value)?;
        (self.out, self.out_is_terminal) = (Box::new(io::stderr()), self.err_is_terminal);
        Ok(())
    }

    /// Clears the terminal and writes a text.
    pub(crate) fn redraw(&mut self, text: impl fmt::Display) -> Result<(), Failure> {
        self.line(format_args!("{REDRAW}{text}"))
    }

    /// Writes a line to standard error.
    pub(crate) fn note(&mut self, text: impl fmt::Display) -> Result<(), Failure> {
        Ok(self.write_note(text)?)
    }

    fn write_note(&mut self, text: impl fmt::Display) -> io::Result<()> {
        writeln!(self.err, "{text}")?;
        self.err.flush()
    }

    /// Asks the user to confirm something. Returns false if standard input is not a terminal.
    pub(crate) fn confirm(&mut self, question: &str) -> Result<bool, Failure> {
        if !self.in_is_terminal {
            return Ok(false);
        }
        write!(self.err, "{question} [y/N] ")?;
        self.err.flush()?;
        let mut answer = String::new();
        io::stdin().lock().read_line(&mut answer)?;
        Ok(matches!(answer.trim(), "y" | "Y" | "yes"))
    }

    /// Asks a question only if a person has typed the command, and returns true otherwise. A script that runs on a terminal
    /// must not meet a question that an earlier version did not ask. Its commands do not lead their process group.
    pub(crate) fn confirm_if_typed(&mut self, question: &str) -> Result<bool, Failure> {
        match self.in_is_terminal && rustix::process::getpgrp() == rustix::process::getpid() {
            true => self.confirm(question),
            false => Ok(true),
        }
    }

    /// Writes a line to standard error that begins with `warning:`.
    pub(crate) fn warn(&mut self, text: impl fmt::Display) -> Result<(), Failure> {
        self.note(format_args!("warning: {text}"))
    }

    /// Prints a warning and asks the user whether to continue. Without a terminal, it only prints the warning and returns
    /// true. Use [`confirm`](Self::confirm) for steps that need consent.
    pub(crate) fn goes_on(&mut self, doubt: &str) -> Result<bool, Failure> {
        if !self.in_is_terminal {
            self.note(doubt)?;
            return Ok(true);
        }
        self.confirm(&format!("{doubt}. Continue?"))
    }

    /// Asks until one of the answers is typed. Returns `None` at the end of the input.
    pub(crate) fn choose<'a>(
        &mut self,
        question: &str,
        answers: &[&'a str],
    ) -> Result<Option<&'a str>, Failure> {
        loop {
            write!(self.err, "{question} [{}] ", answers.join("/"))?;
            self.err.flush()?;
            let mut typed = String::new();
            if io::stdin().lock().read_line(&mut typed)? == 0 {
                return Ok(None);
            }
            if let Some(answer) = answers
                .iter()
                .find(|it| it.eq_ignore_ascii_case(typed.trim()))
            {
                return Ok(Some(answer));
            }
        }
    }

    /// Shows the progress of a task: a bar on a terminal, a line for each tenth elsewhere.
    pub(crate) fn progress<'c>(&'c mut self, label: &str, total: u64) -> Progress<'c> {
        Progress {
            console: self,
            label: label.to_owned(),
            total,
            shown: None,
        }
    }

    /// Shows the progress of a download whose length is unknown. A short one shows nothing.
    pub(crate) fn byte_count<'c>(&'c mut self, label: &'c str) -> ByteCount<'c> {
        ByteCount {
            console: self,
            label,
            updated: Instant::now(),
            is_shown: false,
        }
    }
}

impl Reporter for Console {
    fn report(&mut self, note: &str) -> Result<(), ClientError> {
        self.write_note(note).map_err(ClientError::Unreported)
    }

    fn begin(&mut self, task: &str, total: u64) -> ReportProgress<'_> {
        let mut progress = self.progress(task, total);
        Box::new(move |done| progress.at(done).map_err(ClientError::Unreported))
    }
}

pub(crate) struct ByteCount<'c> {
    console: &'c mut Console,
    label: &'c str,
    updated: Instant,
    is_shown: bool,
}

impl ByteCount<'_> {
    pub(crate) fn at(&mut self, bytes: u64) -> Result<(), Failure> {
        let (interval, start, end) = match self.console.err_is_terminal {
            true => (COUNT_INTERVAL, REWRITE, ""),
            false => (COUNT_LOG_INTERVAL, "", "\n"),
        };
        if self.updated.elapsed() < interval {
            return Ok(());
        }
        (self.updated, self.is_shown) = (Instant::now(), true);
        write!(self.console.err, "{start}{} {bytes} bytes{end}", self.label)?;
        Ok(self.console.err.flush()?)
    }

    /// Ends the line on a terminal. Returns true if the download was long enough to be shown.
    pub(crate) fn finish(self) -> Result<bool, Failure> {
        if self.is_shown && self.console.err_is_terminal {
            self.console.note("")?;
        }
        Ok(self.is_shown)
    }
}

/// The progress of a long task.
pub(crate) struct Progress<'c> {
    console: &'c mut Console,
    label: String,
    total: u64,
    /// The last step that was shown, of 200 on a terminal and of 10 elsewhere.
    shown: Option<u64>,
}

impl Progress<'_> {
    /// Shows how much is done, if that is a new step.
    pub(crate) fn at(&mut self, done: u64) -> io::Result<()> {
        let steps = if self.console.err_is_terminal {
            200
        } else {
            10
        };
        let step = share(done, self.total, steps);
        if self.shown == Some(step) {
            return Ok(());
        }
        self.shown = Some(step);
        let (label, total) = (&self.label, self.total);
        if self.console.err_is_terminal {
            let bar = bar(done, total, PROGRESS_CHARS);
            let end = if done >= total { "\n" } else { "" };
            write!(
                self.console.err,
                "{REWRITE}{label} {bar} {done}/{total}{end}"
            )?;
        } else {
            writeln!(self.console.err, "{label} {done}/{total}")?;
        }
        self.console.err.flush()
    }
}

/// Converts `done` of `total` to a number of `steps`.
fn share(done: u64, total: u64, steps: u64) -> u64 {
    done.min(total)
        .saturating_mul(steps)
        .checked_div(total)
        .unwrap_or(steps)
}

/// Draws a bar of `chars` characters for `part` of `whole`. Any part above zero fills at least one character.
pub(crate) fn bar(part: u64, whole: u64, chars: usize) -> String {
    let width = u64::try_from(chars).unwrap_or(u64::MAX);
    let filled = match share(part, whole, width) {
        _ if whole == 0 => 0,
        0 if part > 0 => 1,
        filled => filled,
    };
    let filled = usize::try_from(filled).unwrap_or(chars);
    format!(
        "{}{}",
        "█".repeat(filled),
        "░".repeat(chars.saturating_sub(filled))
    )
}

#[cfg(test)]
pub(crate) mod tests {
    use std::sync::{Arc, Mutex};

    use super::*;

    /// The output of a console.
    #[derive(Clone, Default)]
    pub(crate) struct Written(Arc<Mutex<Vec<u8>>>);

    impl Written {
        pub(crate) fn text(&self) -> String {
            String::from_utf8(self.0.lock().unwrap().clone()).unwrap()
        }
    }

    impl Write for Written {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0.lock().unwrap().write(bytes)
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    /// Creates a console in memory. Returns it with its standard output and standard error.
    pub(crate) fn console(terminal: bool) -> (Console, Written, Written) {
        let (out, err) = (Written::default(), Written::default());
        let console = Console {
            out: Box::new(out.clone()),
            err: Box::new(err.clone()),
            out_is_terminal: terminal,
            err_is_terminal: terminal,
            in_is_terminal: false,
        };
        (console, out, err)
    }

    #[test]
    fn results_go_to_standard_output_and_notes_to_standard_error() {
        let (mut console, out, err) = console(false);
        console.line("result").unwrap();
        console.json(&vec![1, 2]).unwrap();
        console.note("note").unwrap();
        assert!(!console.confirm("sure?").unwrap());
        assert_eq!(out.text(), "result\n[1,2]\n");
        assert_eq!(err.text(), "note\n");
    }

    #[test]
    fn progress_is_a_bar_for_people_and_a_few_lines_for_logs() {
        for (terminal, lines) in [(true, 1), (false, 11)] {
            let (mut console, _, err) = console(terminal);
            let mut progress = console.progress("ballots", 6_960);
            for done in 0..=6_960 {
                progress.at(done).unwrap();
            }
            let text = err.text();
            assert_eq!(text.lines().count(), lines);
            assert!(text.ends_with("6960/6960\n"));
        }
        let (mut console, _, err) = console(false);
        console.progress("nothing", 0).at(0).unwrap();
        assert_eq!(err.text(), "nothing 0/0\n");
    }

    #[test]
    fn only_a_long_download_shows_its_bytes() {
        let (mut console, _, err) = console(false);
        let mut count = console.byte_count("snapshot");
        count.at(1).unwrap();
        count.updated -= COUNT_LOG_INTERVAL;
        count.at(2).unwrap();
        count.at(3).unwrap();
        assert!(count.finish().unwrap());
        assert_eq!(err.text(), "snapshot 2 bytes\n");
    }

    #[test]
    fn bars_are_proportional() {
        for (part, whole, expected) in [
            (0, 4, "░░░░"),
            (1, 1_000, "█░░░"),
            (2, 4, "██░░"),
            (4, 4, "████"),
            (9, 4, "████"),
            (0, 0, "░░░░"),
        ] {
            assert_eq!(bar(part, whole, 4), expected, "{part} of {whole}");
        }
    }
}
