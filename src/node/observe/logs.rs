//! Logs: one line per event, as text for people or JSON for machines.
//!
//! A text line is `<time> <LEVEL> <target>: <message> key=value ...`; the ledger's own
//! events read `<time> <EVENT> <principal> key=value ...`, so
//! `grep 'VOTE_CAST member-017 '` finds a voter's ballots. Lines wait in a bounded buffer;
//! if the output cannot keep up, lines are dropped and counted, so votes are not delayed.

use std::backtrace::{Backtrace, BacktraceStatus};
use std::fmt::{self, Write as _};
use std::fs::OpenOptions;
use std::io;
use std::os::unix::fs::OpenOptionsExt;
use std::panic::{self, PanicHookInfo};
use std::path::{Path, PathBuf};
use std::sync::OnceLock;
use std::time::Duration;

use tracing::field::{Field, Visit};
use tracing_subscriber::EnvFilter;
use tracing_subscriber::fmt::format::Writer;
use tracing_subscriber::fmt::{FmtContext, FormatEvent, FormatFields};
use tracing_subscriber::registry::LookupSpan;

use super::log_buffer::{Lines, LogOutput};
use super::targets;

/// An exiting process waits this long for its log to be written.
const FLUSH_LIMIT: Duration = Duration::from_secs(1);

static LINES: OnceLock<Lines> = OnceLock::new();

/// The format of log lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LineFormat {
    /// Text for people.
    Text,
    /// One JSON object per line.
    Json,
}

/// An error while setting up logs.
#[derive(Debug, thiserror::Error)]
pub(crate) enum LogsError {
    /// The filter does not parse.
    #[error("`{filter}` is not a log level or filter such as `info` or `info,aegis::http=warn`")]
    Filter {
        filter: String,
        /// The error of the parser.
        #[source]
        source: tracing_subscriber::filter::ParseError,
    },
    #[error("cannot append to the log file {}", .path.display())]
    File {
        path: PathBuf,
        /// The error of the system.
        #[source]
        source: io::Error,
    },
    #[error("cannot start the thread that writes logs")]
    Thread(#[source] io::Error),
    #[error("logs are set up already")]
    Twice,
}

/// Opens the log file again, after a rotation has renamed it. After an error, lines still go to the old one.
pub(crate) fn reopen(file: &Path) -> Result<(), LogsError> {
    let output = open(file)?;
    if let Some(lines) = LINES.get() {
        lines.write_to(output);
    }
    Ok(())
}

/// Call this before the process ends. It does not return after [`close`], so that its caller chooses the exit code.
pub(crate) fn flush() {
    if let Some(lines) = LINES.get() {
        lines.flush(FLUSH_LIMIT);
        while lines.is_closed() {
            std::thread::park();
        }
    }
}

/// Makes the last line so far the last one of the process. The caller must then end it.
pub(crate) fn close() {
    if let Some(lines) = LINES.get() {
        lines.close();
        lines.flush(FLUSH_LIMIT);
    }
}

/// Sends all logs of the process, including panics, to standard error or to a file, which is
/// created with mode 0640.
pub(crate) fn init(filter: &str, format: LineFormat, file: Option<&Path>) -> Result<(), LogsError> {
    let filter =
        EnvFilter::try_new(filter).map_err(|source| LogsError::Filter { filter: filter.to_owned(), source })?;
    let output: LogOutput = match file {
        None => Box::new(io::stderr()),
        Some(path) => open(path)?,
    };
    let lines = Lines::spawn(output).map_err(LogsError::Thread)?;
    install(filter, format, LINES.get_or_init(|| lines).clone())?;
    panic::set_hook(Box::new(log_panic));
    Ok(())
}

fn open(path: &Path) -> Result<LogOutput, LogsError> {
    let opened = OpenOptions::new().append(true).create(true).mode(0o640).open(path);
    let file = opened.map_err(|source| LogsError::File { path: path.to_owned(), source })?;
    Ok(Box::new(file))
}

/// Logs a panic with its location in the source code.
fn log_panic(info: &PanicHookInfo<'_>) {
    let thread = std::thread::current();
    let backtrace = Backtrace::capture();
    tracing::error!(
        target: targets::PANICS,
        thread = thread.name(),
        at = info.location().map(tracing::field::display),
        backtrace = (backtrace.status() == BacktraceStatus::Captured)
            .then(|| tracing::field::display(&backtrace)),
        "panic: {}",
        info.payload_as_str().unwrap_or("without a message")
    );
    flush();
}

fn install(filter: EnvFilter, format: LineFormat, lines: Lines) -> Result<(), LogsError> {
    let builder = tracing_subscriber::fmt().with_env_filter(filter).with_writer(lines).with_ansi(false);
    match format {
        LineFormat::Text => builder.event_format(TextLine).try_init(),
        LineFormat::Json => builder.json().flatten_event(true).with_current_span(false).try_init(),
    }
    .map_err(|_| LogsError::Twice)
}

/// Formats events as text.
struct TextLine;

impl<S, N> FormatEvent<S, N> for TextLine
where
    S: tracing::Subscriber + for<'a> LookupSpan<'a>,
    N: for<'a> FormatFields<'a> + 'static,
{
    fn format_event(
        &self,
        _: &FmtContext<'_, S, N>,
        mut writer: Writer<'_>,
        event: &tracing::Event<'_>,
    ) -> fmt::Result {
        let mut fields = LogFields::new();
        event.record(&mut fields);
        let LogFields { subject, rest, .. } = fields;
        let metadata = event.metadata();
        write!(writer, "{:.3} ", jiff::Timestamp::now())?;
        if metadata.target() != targets::EVENTS {
            write!(writer, "{} {}: ", metadata.level(), metadata.target())?;
        }
        [&subject, &rest, "\n"].into_iter().try_for_each(|part| writer.write_str(part))
    }
}

/// An event's fields.
struct LogFields {
    /// The message, or the name and the principal of a ledger's event.
    subject: String,
    /// The other fields, as `key=value`.
    rest: String,
    is_ledger_event: bool,
    /// The value that is being formatted.
    value: String,
}

impl LogFields {
    /// Every vote has a line on every node, so the buffers are large enough from the start.
    fn new() -> Self {
        Self {
            subject: String::with_capacity(128),
            rest: String::with_capacity(256),
            is_ledger_event: false,
            value: String::with_capacity(64),
        }
    }

    fn add(&mut self, name: &str, value: &str) {
        match name {
            "message" => push_on_one_line(&mut self.subject, value),
            "event" => {
                self.is_ledger_event = true;
                push_value(&mut self.subject, value);
            }
            "principal" if self.is_ledger_event => {
                self.subject.push(' ');
                push_value(&mut self.subject, value);
            }
            _ => {
                self.rest.extend([" ", name, "="]);
                push_value(&mut self.rest, value);
            }
        }
    }
}

/// Writes a value without quotes if that is unambiguous, and otherwise with quotes. So text from a client cannot forge
/// a line or a field.
fn push_value(out: &mut String, value: &str) {
    let bare = |c: char| !c.is_whitespace() && !c.is_control() && c != '"' && c != '=';
    if !value.is_empty() && value.chars().all(bare) {
        out.push_str(value);
    } else {
        // Writing to a string cannot fail.
        let _ = write!(out, "{value:?}");
    }
}

/// Writes a text with control characters escaped, so it stays on its line.
fn push_on_one_line(out: &mut String, text: &str) {
    for c in text.chars() {
        if c.is_control() { out.extend(c.escape_default()) } else { out.push(c) }
    }
}

impl Visit for LogFields {
    fn record_str(&mut self, field: &Field, value: &str) {
        self.add(field.name(), value);
    }

    fn record_debug(&mut self, field: &Field, value: &dyn fmt::Debug) {
        let mut text = std::mem::take(&mut self.value);
        text.clear();
        // Writing to a string cannot fail.
        let _ = write!(text, "{value:?}");
        self.add(field.name(), &text);
        self.value = text;
    }
}

#[cfg(test)]
mod tests {
    use std::sync::{Arc, Mutex};

    use aegis_ledger::{Event, EventKind};
    use tracing_subscriber::fmt::MakeWriter;

    use super::*;
    use crate::observe::event_log::log_event;

    #[derive(Clone, Default)]
    struct Captured(Arc<Mutex<Vec<u8>>>);

    impl io::Write for Captured {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0.lock().unwrap().extend_from_slice(bytes);
            Ok(bytes.len())
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    impl MakeWriter<'_> for Captured {
        type Writer = Self;

        fn make_writer(&self) -> Self {
            self.clone()
        }
    }

    fn lines(log: impl FnOnce()) -> Vec<String> {
        let captured = Captured::default();
        let subscriber =
            tracing_subscriber::fmt().with_writer(captured.clone()).with_ansi(false).event_format(TextLine).finish();
        tracing::subscriber::with_default(subscriber, log);
        let bytes = captured.0.lock().unwrap().clone();
        let text = String::from_utf8(bytes).unwrap();
        // The time differs in each run.
        text.lines().map(|line| line.split_once(' ').unwrap().1.to_owned()).collect()
    }

    #[test]
    fn ledger_events_can_be_grepped() {
        let event = Event {
            position: aegis_ledger::EventPosition { index: aegis_ledger::LogIndex(9), ordinal: 0 },
            time: aegis_ledger::LedgerTime(0),
            kind: EventKind::VoteCast {
                vote: "vote_3_7".parse().unwrap(),
                voter: "member-017".parse().unwrap(),
                marks: aegis_ledger::Marks::Side(aegis_ledger::Choice::For),
            },
        };
        assert_eq!(
            lines(|| log_event(&event)),
            ["VOTE_CAST member-017 proposal=prop_3 vote=vote_3_7 choice=for index=9"]
        );
    }

    #[test]
    fn client_text_cannot_forge_lines_or_fields() {
        let hostile = "x\n2026 VOTE_CAST admin choice=for";
        assert_eq!(
            lines(|| tracing::warn!(target: "t", path = hostile, n = 3, "refused")),
            [r#"WARN t: refused path="x\n2026 VOTE_CAST admin choice=for" n=3"#]
        );
        assert_eq!(lines(|| tracing::warn!(target: "t", "{hostile}")).len(), 1);
    }
}
