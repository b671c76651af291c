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

use aegis_answers::cluster::LogLevel;
use tracing::field::{Field, Visit};
use tracing::subscriber::Interest;
use tracing::{Level, Metadata};
use tracing_subscriber::Layer as _;
use tracing_subscriber::filter::DynFilterFn;
use tracing_subscriber::fmt::format::Writer;
use tracing_subscriber::fmt::{FmtContext, FormatEvent, FormatFields, MakeWriter};
use tracing_subscriber::layer::SubscriberExt as _;
use tracing_subscriber::registry::LookupSpan;
use tracing_subscriber::util::SubscriberInitExt as _;

use super::log_buffer::{Lines, LogOutput};
use super::recent_lines::RECENT_LINES;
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
pub(crate) fn init(level: Level, format: LineFormat, file: Option<&Path>) -> Result<(), LogsError> {
    let output: LogOutput = match file {
        None => Box::new(io::stderr()),
        Some(path) => open(path)?,
    };
    let lines = Lines::spawn(output).map_err(LogsError::Thread)?;
    install(format, LineRouter { level, output: LINES.get_or_init(|| lines).clone() })?;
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

fn install(format: LineFormat, router: LineRouter) -> Result<(), LogsError> {
    let (level, always) = (router.level, router.level.max(Level::INFO));
    let is_on_request = |line: &Metadata<'_>| is_written(Level::DEBUG, line) && is_own(line);
    let filter = DynFilterFn::new(move |line, _| {
        is_written(always, line) || (is_on_request(line) && RECENT_LINES.wants_debug())
    });
    let filter = filter.with_max_level_hint(level.max(Level::DEBUG)).with_callsite_filter(move |line| {
        match (is_written(always, line), is_on_request(line)) {
            (true, _) => Interest::always(),
            (false, true) => Interest::sometimes(),
            (false, false) => Interest::never(),
        }
    });
    let layer = tracing_subscriber::fmt::layer().with_writer(router).with_ansi(false);
    let layer = match format {
        LineFormat::Text => layer.event_format(TextLine).boxed(),
        LineFormat::Json => layer.json().flatten_event(true).with_current_span(false).boxed(),
    };
    tracing_subscriber::registry().with(layer).with(filter).try_init().map_err(|_| LogsError::Twice)
}

fn is_own(line: &Metadata<'_>) -> bool {
    line.target().starts_with("aegis")
}

/// Below `trace`, the libraries say less than Aegis: openraft logs every step of an election, and h2 every frame.
fn is_written(level: Level, line: &Metadata<'_>) -> bool {
    let most = match level {
        Level::TRACE => level,
        _ if is_own(line) => level,
        Level::DEBUG => Level::INFO,
        _ if line.target().starts_with("openraft") => Level::ERROR,
        _ => level,
    };
    *line.level() <= most
}

/// Sends a line to the node's own log if that has its level, and to the recent lines.
struct LineRouter {
    level: Level,
    output: Lines,
}

struct RoutedLine<'a> {
    output: Option<&'a Lines>,
    recent: Option<LogLevel>,
}

impl<'a> MakeWriter<'a> for LineRouter {
    type Writer = RoutedLine<'a>;

    fn make_writer(&'a self) -> RoutedLine<'a> {
        RoutedLine { output: Some(&self.output), recent: None }
    }

    fn make_writer_for(&'a self, line: &Metadata<'_>) -> RoutedLine<'a> {
        let recent = match *line.level() {
            Level::ERROR => Some(LogLevel::Error),
            Level::WARN => Some(LogLevel::Warn),
            Level::INFO if is_own(line) => Some(LogLevel::Info),
            Level::DEBUG if is_own(line) => Some(LogLevel::Debug),
            _ => None,
        };
        RoutedLine { output: is_written(self.level, line).then_some(&self.output), recent }
    }
}

/// `tracing` passes each line in a single write.
impl io::Write for RoutedLine<'_> {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        if let Some(output) = self.output {
            output.add(line);
        }
        if let Some(level) = self.recent {
            RECENT_LINES.add(level, line);
        }
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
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
