//! Buffers log lines, and writes them out on a thread.
//!
//! A busy node needs only one wake-up and one write for many lines. Error lines may be the last of
//! the process, so the thread that logs one writes it at once, after all lines that are still
//! buffered.

use std::io::{self, Write};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use tracing::{Level, Metadata};
use tracing_subscriber::fmt::MakeWriter;

/// How long the first buffered line waits for other lines, so that they are written together.
const WRITE_DELAY: Duration = Duration::from_millis(20);
/// The buffer is written at once when it has reached this size.
const WRITE_BYTES: usize = 64 << 10;
/// The maximum size of the buffer. Lines that do not fit are dropped and counted.
const BUFFER_BYTES_MAX: usize = 4 << 20;

/// Accepts log lines. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Lines {
    shared: Arc<SharedLines>,
}

struct SharedLines {
    buffer: Mutex<Buffer>,
    /// Wakes the thread when lines arrive or the writer closes.
    arrived: Condvar,
    /// Locked before `buffer`, so lines keep their order.
    sink: Mutex<Sink>,
}

#[derive(Default)]
struct Buffer {
    lines: Vec<u8>,
    dropped: usize,
    is_closing: bool,
}

struct Sink {
    out: Box<dyn Write + Send>,
    /// The lines that are being written. The memory is reused.
    batch: Vec<u8>,
}

/// Owns the thread that writes. Dropping it writes all buffered lines.
pub(crate) struct LineWriter {
    lines: Lines,
    thread: Option<JoinHandle<()>>,
}

impl LineWriter {
    /// Starts the thread, which writes to `out`.
    pub(crate) fn spawn(out: Box<dyn Write + Send>) -> io::Result<(Self, Lines)> {
        let lines = Lines {
            shared: Arc::new(SharedLines {
                buffer: Mutex::default(),
                arrived: Condvar::new(),
                sink: Mutex::new(Sink { out, batch: Vec::new() }),
            }),
        };
        let shared = Arc::clone(&lines.shared);
        let thread = thread::Builder::new().name("log-lines".to_owned()).spawn(move || shared.run())?;
        let writer = Self { lines: lines.clone(), thread: Some(thread) };
        Ok((writer, lines))
    }

    /// Writes the buffered lines to the old output, and later ones to `out`.
    pub(crate) fn write_to(&self, out: Box<dyn Write + Send>) {
        let shared = &self.lines.shared;
        shared.write_out(&[]);
        shared.sink.lock().unwrap_or_else(PoisonError::into_inner).out = out;
    }

    /// The number of lines that were lost because the writer could not keep up or could not write.
    pub(crate) fn dropped(&self) -> usize {
        self.lines.shared.buffer().dropped
    }
}

impl Drop for LineWriter {
    fn drop(&mut self) {
        self.lines.shared.buffer().is_closing = true;
        self.lines.shared.arrived.notify_one();
        if let Some(thread) = self.thread.take() {
            // If the thread panicked, the panic hook has already reported that.
            thread.join().ok();
        }
    }
}

impl SharedLines {
    fn buffer(&self) -> MutexGuard<'_, Buffer> {
        self.buffer.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn run(&self) {
        let mut is_closing = false;
        while !is_closing {
            let buffer = self
                .arrived
                .wait_while(self.buffer(), |buffer| buffer.lines.is_empty() && !buffer.is_closing)
                .unwrap_or_else(PoisonError::into_inner);
            let (buffer, _) = self
                .arrived
                .wait_timeout_while(buffer, WRITE_DELAY, |buffer| {
                    buffer.lines.len() < WRITE_BYTES && !buffer.is_closing
                })
                .unwrap_or_else(PoisonError::into_inner);
            is_closing = buffer.is_closing;
            drop(buffer);
            self.write_out(&[]);
        }
    }

    fn add(&self, line: &[u8]) {
        let mut buffer = self.buffer();
        let before = buffer.lines.len();
        let after = before + line.len();
        if after > BUFFER_BYTES_MAX {
            buffer.dropped += 1;
            return;
        }
        buffer.lines.extend_from_slice(line);
        drop(buffer);
        if before == 0 || (before < WRITE_BYTES && after >= WRITE_BYTES) {
            self.arrived.notify_one();
        }
    }

    /// Writes all buffered lines, followed by `last`.
    fn write_out(&self, last: &[u8]) {
        let mut sink = self.sink.lock().unwrap_or_else(PoisonError::into_inner);
        let Sink { out, batch } = &mut *sink;
        std::mem::swap(batch, &mut self.buffer().lines);
        batch.extend_from_slice(last);
        if out.write_all(batch).and_then(|()| out.flush()).is_err() {
            let lost = batch.iter().filter(|byte| **byte == b'\n').count();
            self.buffer().dropped += lost;
        }
        batch.clear();
    }
}

/// Accepts one log line, which `tracing` passes in a single write.
pub(crate) struct LogLine<'a> {
    lines: &'a SharedLines,
    is_urgent: bool,
}

impl Write for LogLine<'_> {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        if self.is_urgent {
            self.lines.write_out(line);
        } else {
            self.lines.add(line);
        }
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl<'a> MakeWriter<'a> for Lines {
    type Writer = LogLine<'a>;

    fn make_writer(&'a self) -> LogLine<'a> {
        LogLine { lines: &self.shared, is_urgent: false }
    }

    /// Error lines are written at once, since the process may exit right after.
    fn make_writer_for(&'a self, metadata: &Metadata<'_>) -> LogLine<'a> {
        LogLine { lines: &self.shared, is_urgent: *metadata.level() == Level::ERROR }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;

    use super::*;

    /// Sends every write to a channel, and blocks until it is received.
    struct ChannelWriter(mpsc::SyncSender<Vec<u8>>);

    impl Write for ChannelWriter {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0.send(bytes.to_vec()).map_err(|_| io::ErrorKind::BrokenPipe)?;
            Ok(bytes.len())
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    fn writer() -> (LineWriter, Lines, mpsc::Receiver<Vec<u8>>) {
        let (sender, written) = mpsc::sync_channel(0);
        let (writer, lines) = LineWriter::spawn(Box::new(ChannelWriter(sender))).unwrap();
        (writer, lines, written)
    }

    #[test]
    fn urgent_lines_are_written_at_once_in_order() {
        let (sender, written) = mpsc::sync_channel(8);
        let (_writer, lines) = LineWriter::spawn(Box::new(ChannelWriter(sender))).unwrap();
        for n in 0..100 {
            lines.shared.add(format!("{n}\n").as_bytes());
        }
        lines.shared.write_out(b"last\n");
        let text: Vec<u8> = written.try_iter().flatten().collect();
        let text = String::from_utf8(text).unwrap();
        let expected = (0..100).map(|n| n.to_string()).chain(["last".to_owned()]);
        assert!(text.lines().eq(expected), "{text}");
    }

    /// Logs a line, and waits until the thread is blocked while writing it.
    fn block_writer(lines: &Lines, line: &[u8]) {
        lines.shared.add(line);
        while !lines.shared.buffer().lines.is_empty() {
            thread::yield_now();
        }
    }

    #[test]
    fn buffered_lines_are_written_together() {
        let (_writer, lines, written) = writer();
        block_writer(&lines, b"first\n");
        lines.shared.add(b"second\n");
        lines.shared.add(b"third\n");
        assert_eq!(written.recv().unwrap(), b"first\n");
        assert_eq!(written.recv().unwrap(), b"second\nthird\n");
    }

    #[test]
    fn lines_beyond_the_buffer_are_dropped_and_counted() {
        let (writer, lines, written) = writer();
        let line = [vec![b'x'; (1 << 20) - 1], vec![b'\n']].concat();
        block_writer(&lines, &line);
        for _ in 0..6 {
            lines.shared.add(&line);
        }
        assert_eq!(writer.dropped(), 2);
        drop(written);
        let lines = lines.shared;
        drop(writer);
        assert_eq!(lines.buffer().dropped, 2 + 5, "lines that could not be written were not counted");
    }

    #[test]
    fn later_lines_go_to_the_new_output() {
        let [(before, earlier), (after, later)] = [mpsc::sync_channel(8), mpsc::sync_channel(8)];
        let (writer, lines) = LineWriter::spawn(Box::new(ChannelWriter(before))).unwrap();
        lines.shared.add(b"a\n");
        writer.write_to(Box::new(ChannelWriter(after)));
        lines.shared.add(b"b\n");
        drop(writer);
        drop(lines);
        let text = |written: mpsc::Receiver<Vec<u8>>| written.iter().flatten().collect::<Vec<u8>>();
        assert_eq!((text(earlier), text(later)), (b"a\n".to_vec(), b"b\n".to_vec()));
    }

    #[test]
    fn dropping_the_writer_writes_buffered_lines() {
        let (writer, lines, written) = writer();
        let reader = thread::spawn(move || written.iter().flatten().collect::<Vec<u8>>());
        lines.shared.add(b"a\n");
        lines.shared.add(b"b\n");
        drop(writer);
        drop(lines);
        assert_eq!(reader.join().unwrap(), b"a\nb\n");
    }
}
