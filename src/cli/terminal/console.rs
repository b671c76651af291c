//! Writes results to standard output and everything else to standard error, and asks the user questions.
//!
//! A command hands over its result as a value and as text, and the console prints one of them. Lost output does not
//! interrupt the command, unless it is the command's product. [`Console::finish`] chooses the exit code (ADR 68).

use std::collections::BTreeMap;
use std::fmt;
use std::io::{self, IsTerminal as _};
use std::time::{Duration, Instant};

pub(crate) use aegis_answers::plain;
use aegis_client::{ClientError, NodeAnswer, ReportProgress, Reporter};
use serde::Serialize;
use serde_json::value::RawValue;
use serde_json::{Value, json};

use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stream::OutputStream;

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
    Console::standard().note(note);
}

/// The form in which results are printed.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ResultForm {
    Text,
    Json,
    /// The command has printed its only JSON document. The texts of further results go to standard error.
    Notes,
}

pub(crate) struct Console {
    out: OutputStream,
    err: OutputStream,
    in_is_terminal: bool,
    form: ResultForm,
    /// `--yes` answers the questions.
    assumes_yes: bool,
    /// Standard output has a JSON document or a product, so `finish` adds nothing.
    has_result: bool,
}

impl Console {
    const fn new(out: OutputStream, err: OutputStream, in_is_terminal: bool) -> Self {
        Self { out, err, in_is_terminal, form: ResultForm::Text, assumes_yes: false, has_result: false }
    }

    /// The console of this process.
    pub(crate) fn standard() -> Self {
        Self::new(OutputStream::standard_output(), OutputStream::standard_error(), io::stdin().is_terminal())
    }

    /// The console of one of several threads. It writes whole lines, so that theirs do not mix.
    pub(crate) fn beside_others() -> Self {
        let mut console = Self::standard();
        console.err.is_terminal = false;
        console
    }

    pub(crate) fn with_options(self, wants_json: bool, assumes_yes: bool) -> Self {
        let form = if wants_json { ResultForm::Json } else { ResultForm::Text };
        Self { form, assumes_yes, ..self }
    }

    /// Prints how the command has ended, and chooses the exit code. The command's own failure counts before lost output.
    pub(crate) fn finish(mut self, ended: Result<(), Failure>) -> Exit {
        let ended = ended.and_then(|()| {
            if !self.has_result {
                self.json(&json!({"done": true}))?;
            }
            match self.out.storage_error().or(self.err.storage_error()) {
                Some(_) => {
                    Err(Failure::say(Exit::Failed, "the command has done its work, but its output is incomplete"))
                }
                None => Ok(()),
            }
        });
        let Err(failure) = ended else {
            return Exit::Done;
        };
        let text = failure.to_string();
        if !text.is_empty() {
            self.note(format_args!("error: {text}"));
        }
        if let Some(problem) = failure.problem().filter(|_| self.form != ResultForm::Text) {
            self.note(problem);
        }
        failure.exit()
    }

    pub(crate) fn wants_json(&self) -> bool {
        self.form == ResultForm::Json
    }

    pub(crate) const fn out_is_terminal(&self) -> bool {
        self.out.is_terminal
    }

    /// Returns true once a result was lost. A command that only watches stops then.
    pub(crate) const fn out_is_lost(&self) -> bool {
        self.out.error().is_some()
    }

    /// Warns of a full disk at once, since a service may not end for a long time.
    fn write_result(&mut self, text: &str) {
        let was_lost = self.out_is_lost();
        self.out.write(text);
        if let Some(error) = self.out.storage_error().filter(|_| !was_lost) {
            self.warn(unwritten(error));
        }
    }

    /// Prints a result as JSON or as text.
    pub(crate) fn show(&mut self, value: &impl Serialize, text: impl fmt::Display) -> Result<(), Failure> {
        self.line(text);
        self.json(value)
    }

    /// Prints a node's answer unchanged, or as text.
    pub(crate) fn show_answer(&mut self, answer: &NodeAnswer, text: impl fmt::Display) -> Result<(), Failure> {
        self.line(text);
        self.json_answer(answer)
    }

    /// Prints a line of a result's text, unless the user wants JSON.
    pub(crate) fn line(&mut self, text: impl fmt::Display) {
        match self.form {
            ResultForm::Text => self.write_result(&format!("{text}\n")),
            ResultForm::Json => {}
            ResultForm::Notes => self.note(text),
        }
    }

    /// Prints a result on one line, if the user wants JSON.
    pub(crate) fn json(&mut self, value: &impl Serialize) -> Result<(), Failure> {
        if self.wants_json() {
            self.write_result(&json_line(value)?);
            self.has_result = true;
        }
        Ok(())
    }

    /// Prints a node's answer unchanged, if the user wants JSON.
    pub(crate) fn json_answer(&mut self, answer: &NodeAnswer) -> Result<(), Failure> {
        if self.wants_json() && !answer.body.is_empty() { self.json(&answer.read::<&RawValue>()?) } else { Ok(()) }
    }

    /// Prints a node's answer, and the fields of `added`: what the command has found out besides.
    pub(crate) fn json_answer_with(&mut self, answer: &NodeAnswer, added: &Value) -> Result<(), Failure> {
        #[derive(Serialize)]
        struct Joined<'a> {
            #[serde(flatten)]
            answer: BTreeMap<String, &'a RawValue>,
            #[serde(flatten)]
            added: &'a Value,
        }
        self.json(&Joined { answer: answer.read()?, added })
    }

    /// Prints a command's only JSON document. The results of its further steps go to standard error.
    pub(crate) fn last_json(&mut self, value: &impl Serialize) -> Result<(), Failure> {
        self.json(value)?;
        self.form = ResultForm::Notes;
        Ok(())
    }

    /// Prints the command's product, such as a link or a signature, as JSON or as exactly this text. Fails if it is lost.
    pub(crate) fn deliver(&mut self, value: &impl Serialize, text: impl AsRef<[u8]>) -> Result<(), Failure> {
        if self.wants_json() { self.deliver_json(value) } else { self.deliver_bytes(text) }
    }

    /// Prints a product that is always JSON.
    pub(crate) fn deliver_json(&mut self, value: &impl Serialize) -> Result<(), Failure> {
        self.deliver_bytes(json_line(value)?)
    }

    /// Prints a product that is never JSON, since another program prescribes its format.
    pub(crate) fn deliver_text(&mut self, text: impl AsRef<[u8]>) -> Result<(), Failure> {
        if self.wants_json() {
            self.warn("-o json has no effect on this command");
        }
        self.deliver_bytes(text)
    }

    /// Prints a product, or a piece of it, unchanged.
    pub(crate) fn deliver_bytes(&mut self, bytes: impl AsRef<[u8]>) -> Result<(), Failure> {
        self.out.write(bytes);
        self.reserve_output()
    }

    /// Keeps standard output for a product or a protocol. Fails if output was lost already.
    pub(crate) fn reserve_output(&mut self) -> Result<(), Failure> {
        self.has_result = true;
        self.out.error().map_or(Ok(()), |error| Err(unwritten(error)))
    }

    /// Returns the mark for a check's result: ✓ or ✗ on a terminal, `ok` or `FAIL` elsewhere.
    pub(crate) const fn mark(&self, holds: bool) -> &'static str {
        match (self.out.is_terminal, holds) {
            (true, true) => "\u{2713}",
            (true, false) => "\u{2717}",
            (false, true) => "ok  ",
            (false, false) => "FAIL",
        }
    }

    /// Like [`line`](Self::line), but clears a terminal first.
    pub(crate) fn redraw(&mut self, text: impl fmt::Display) {
        let clear = if self.out.is_terminal { REDRAW } else { "" };
        self.line(format_args!("{clear}{text}"));
    }

    /// Writes a line to standard error.
    pub(crate) fn note(&mut self, text: impl fmt::Display) {
        self.err.write(format!("{text}\n"));
    }

    /// Writes a line to standard error that begins with `warning:`.
    pub(crate) fn warn(&mut self, text: impl fmt::Display) {
        self.note(format_args!("warning: {text}"));
    }

    /// Returns the user's answer. There is none at the end of the input, or if the question or a note before it was lost.
    fn ask(&mut self, question: &str, answers: &str) -> Result<Option<String>, Failure> {
        if self.err.error().is_none() {
            self.err.write(format!("{question} [{answers}] "));
        }
        if self.err.error().is_some() {
            return Ok(None);
        }
        let answer = io::stdin().lines().next().transpose();
        answer.map_err(Failure::context("cannot read the answer"))
    }

    /// Returns true if a person sees a question and the result, and has not given `--yes`.
    pub(crate) const fn is_interactive(&self) -> bool {
        self.in_is_terminal && self.out.is_terminal && self.err.is_terminal && !self.assumes_yes
    }

    /// Asks the user to confirm something, unless `--yes` does. Returns false if standard input is not a terminal.
    pub(crate) fn confirm(&mut self, question: &str) -> Result<bool, Failure> {
        Ok(self.assumes_yes || self.confirm_despite_yes(question)?)
    }

    pub(crate) fn confirm_despite_yes(&mut self, question: &str) -> Result<bool, Failure> {
        let is_yes = |answer: String| matches!(answer.trim(), "y" | "Y" | "yes");
        Ok(self.in_is_terminal && self.ask(question, "y/N")?.is_some_and(is_yes))
    }

    /// Asks a question only if a person has typed the command, and returns true otherwise. The commands of a script
    /// that runs on a terminal do not lead their process group.
    pub(crate) fn confirm_if_typed(&mut self, question: &str) -> Result<bool, Failure> {
        if self.in_is_terminal && rustix::process::getpgrp() == rustix::process::getpid() {
            self.confirm(question)
        } else {
            Ok(true)
        }
    }

    /// Prints a remark, and asks whether to continue. Without a terminal or with `--yes`, it only prints the remark and
    /// returns true. So it must not be one that [`settle_doubt`](Self::settle_doubt) is for.
    pub(crate) fn goes_on(&mut self, remark: &str) -> Result<bool, Failure> {
        if self.assumes_yes || !self.in_is_terminal {
            self.note(remark);
            return Ok(true);
        }
        self.confirm(&format!("{remark}. Continue?"))
    }

    /// Fails on a doubt about a secret, a winner or a loss, unless `--yes` or a person at a terminal accepts it.
    pub(crate) fn settle_doubt(&mut self, doubt: impl fmt::Display) -> Result<(), Failure> {
        if !self.assumes_yes && !self.in_is_terminal {
            return Err(Failure::say(Exit::Failed, doubt).advise("nothing was changed; to accept that, add --yes"));
        }
        if self.goes_on(&doubt.to_string())? { Ok(()) } else { Err(Failure::not_confirmed("--yes")) }
    }

    /// Asks until one of the answers is typed. Returns `None` if no answer can come.
    pub(crate) fn choose<'a>(&mut self, question: &str, answers: &[&'a str]) -> Result<Option<&'a str>, Failure> {
        loop {
            let Some(typed) = self.ask(question, &answers.join("/"))? else {
                return Ok(None);
            };
            if let Some(answer) = answers.iter().find(|it| it.eq_ignore_ascii_case(typed.trim())) {
                return Ok(Some(answer));
            }
        }
    }

    /// Shows the progress of a task: a bar on a terminal, a line for each tenth elsewhere.
    pub(crate) fn progress<'c>(&'c mut self, label: &str, total: u64) -> Progress<'c> {
        Progress { console: self, label: label.to_owned(), total, shown: None }
    }

    /// Runs a step that reports its bytes, and shows them if it takes long.
    pub(crate) fn counting<T>(&mut self, label: &str, step: impl FnOnce(&mut dyn FnMut(u64)) -> T) -> T {
        let mut count = self.byte_count(label);
        let result = step(&mut |bytes| count.at(bytes));
        count.finish();
        result
    }

    /// Shows the progress of a download whose length is unknown. A short one shows nothing.
    pub(crate) fn byte_count<'c>(&'c mut self, label: &'c str) -> ByteCount<'c> {
        ByteCount { console: self, label, updated: Instant::now(), is_shown: false }
    }
}

fn json_line(value: &impl Serialize) -> Result<String, Failure> {
    Ok(serde_json::to_string(value).map_err(Failure::context("cannot write JSON"))? + "\n")
}

fn unwritten(error: &io::Error) -> Failure {
    Failure::say(Exit::Failed, format_args!("cannot write the output: {error}"))
}

impl Reporter for Console {
    fn report(&mut self, note: &str) -> Result<(), ClientError> {
        self.note(note);
        Ok(())
    }

    fn begin(&mut self, task: &str, total: u64) -> ReportProgress<'_> {
        let mut progress = self.progress(task, total);
        Box::new(move |done| {
            progress.at(done);
            Ok(())
        })
    }
}

pub(crate) struct ByteCount<'c> {
    console: &'c mut Console,
    label: &'c str,
    updated: Instant,
    is_shown: bool,
}

impl ByteCount<'_> {
    pub(crate) fn at(&mut self, bytes: u64) {
        let (interval, start, end) =
            if self.console.err.is_terminal { (COUNT_INTERVAL, REWRITE, "") } else { (COUNT_LOG_INTERVAL, "", "\n") };
        if self.updated.elapsed() < interval {
            return;
        }
        (self.updated, self.is_shown) = (Instant::now(), true);
        self.console.err.write(format!("{start}{} {bytes} bytes{end}", self.label));
    }

    /// Ends the line on a terminal. Returns true if the download was long enough to be shown.
    pub(crate) fn finish(self) -> bool {
        if self.is_shown && self.console.err.is_terminal {
            self.console.note("");
        }
        self.is_shown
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
    pub(crate) fn at(&mut self, done: u64) {
        let steps = if self.console.err.is_terminal { 200 } else { 10 };
        let step = share(done, self.total, steps);
        if self.shown == Some(step) {
            return;
        }
        self.shown = Some(step);
        let (label, total) = (&self.label, self.total);
        if self.console.err.is_terminal {
            let bar = bar(done, total, PROGRESS_CHARS);
            let end = if done >= total { "\n" } else { "" };
            self.console.err.write(format!("{REWRITE}{label} {bar} {done}/{total}{end}"));
        } else {
            self.console.note(format_args!("{label} {done}/{total}"));
        }
    }
}

/// Converts `done` of `total` to a number of `steps`.
fn share(done: u64, total: u64, steps: u64) -> u64 {
    done.min(total).saturating_mul(steps).checked_div(total).unwrap_or(steps)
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
    format!("{}{}", "█".repeat(filled), "░".repeat(chars.saturating_sub(filled)))
}

#[cfg(test)]
pub(crate) mod tests {
    use std::io::Write;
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
        let stream = |written: &Written| OutputStream::new(written.clone(), terminal);
        let console = Console::new(stream(&out), stream(&err), false);
        (console, out, err)
    }

    #[test]
    fn results_go_to_standard_output_and_notes_to_standard_error() {
        let (mut console, out, err) = console(false);
        console.line("result");
        console.json(&vec![1, 2]).unwrap();
        console.note("note");
        assert!(!console.confirm("sure?").unwrap());
        assert_eq!(out.text(), "result\n");
        assert_eq!(err.text(), "note\n");
    }

    #[test]
    fn without_a_terminal_only_yes_accepts_a_doubt() {
        let refusal = console(false).0.settle_doubt("it may leak").unwrap_err().to_string();
        assert!(refusal.contains("it may leak") && refusal.contains("--yes"), "{refusal}");
        let (console, _, err) = console(false);
        console.with_options(false, true).settle_doubt("it may leak").unwrap();
        assert_eq!(err.text(), "it may leak\n");
    }

    #[test]
    fn a_question_about_a_lost_note_means_no() {
        /// Has space for a question, but not for a long note.
        struct NearlyFull(Written);

        impl Write for NearlyFull {
            fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
                match bytes.len() {
                    ..20 => self.0.write(bytes),
                    _ => Err(io::ErrorKind::StorageFull.into()),
                }
            }

            fn flush(&mut self) -> io::Result<()> {
                Ok(())
            }
        }

        let (mut console, _, err) = console(true);
        console.err = OutputStream::new(NearlyFull(err.clone()), false);
        console.note("This command will run: deploy");
        assert_eq!(console.ask("Approve?", "y/N").unwrap(), None);
        assert_eq!(err.text(), "");
    }

    #[test]
    fn progress_is_a_bar_for_people_and_a_few_lines_for_logs() {
        for (terminal, lines) in [(true, 1), (false, 11)] {
            let (mut console, _, err) = console(terminal);
            let mut progress = console.progress("ballots", 6_960);
            for done in 0..=6_960 {
                progress.at(done);
            }
            let text = err.text();
            assert_eq!(text.lines().count(), lines);
            assert!(text.ends_with("6960/6960\n"));
        }
        let (mut console, _, err) = console(false);
        console.progress("nothing", 0).at(0);
        assert_eq!(err.text(), "nothing 0/0\n");
    }

    #[test]
    fn only_a_long_download_shows_its_bytes() {
        let (mut console, _, err) = console(false);
        let mut count = console.byte_count("snapshot");
        count.at(1);
        count.updated -= COUNT_LOG_INTERVAL;
        count.at(2);
        count.at(3);
        assert!(count.finish());
        assert_eq!(err.text(), "snapshot 2 bytes\n");
    }

    #[test]
    fn bars_are_proportional() {
        for (part, whole, expected) in
            [(0, 4, "░░░░"), (1, 1_000, "█░░░"), (2, 4, "██░░"), (4, 4, "████"), (9, 4, "████"), (0, 0, "░░░░")]
        {
            assert_eq!(bar(part, whole, 4), expected, "{part} of {whole}");
        }
    }
}
