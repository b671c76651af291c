//! Buffers log lines, and writes them out on a thread. No other thread touches the output, which may hang.

use std::io::{self, Write};
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use aegis_locks::{Condvar, Mutex};

use super::targets;

/// How long the first buffered line waits for other lines, so that they are written together.
const WRITE_DELAY: Duration = Duration::from_millis(20);
/// The buffer is written at once when it has reached this size.
const WRITE_BYTES: usize = 64 << 10;
/// The maximum size of the buffer. Lines that do not fit are dropped and counted.
const BUFFER_BYTES_MAX: usize = 4 << 20;

pub(super) type LogOutput = Box<dyn Write + Send>;

/// Accepts log lines. Cheap to clone.
#[derive(Clone, Default)]
pub(super) struct Lines(Arc<SharedLines>);

#[derive(Default)]
struct SharedLines {
    buffer: Mutex<Buffer>,
    arrived: Condvar,
    written: Condvar,
}

#[derive(Default)]
struct Buffer {
    lines: Vec<u8>,
    /// The bytes that were ever added.
    added: usize,
    /// The bytes that were ever passed to the output.
    written: usize,
    /// The lines that were lost since the last report.
    dropped: usize,
    next_output: Option<LogOutput>,
    is_closed: bool,
}

impl Lines {
    /// Starts the thread that writes to `output`. It runs until the process ends.
    pub(super) fn spawn(output: LogOutput) -> io::Result<Self> {
        let lines = Self::default();
        let shared = Arc::clone(&lines.0);
        thread::Builder::new().name("log-lines".to_owned()).spawn(move || shared.run(output))?;
        Ok(lines)
    }

    pub(super) fn add(&self, line: &[u8]) {
        self.0.add(line);
    }

    pub(super) fn write_to(&self, output: LogOutput) {
        self.0.buffer.lock().next_output = Some(output);
    }

    /// Drops all later lines.
    pub(super) fn close(&self) {
        self.0.buffer.lock().is_closed = true;
    }

    pub(super) fn is_closed(&self) -> bool {
        self.0.buffer.lock().is_closed
    }

    /// Waits until the lines so far are written, but no longer than `limit`.
    pub(super) fn flush(&self, limit: Duration) {
        let buffer = self.0.buffer.lock();
        let added = buffer.added;
        drop(self.0.written.wait_while(buffer, Some(limit), |buffer| buffer.written < added));
    }
}

impl SharedLines {
    fn run(&self, mut output: LogOutput) {
        let mut batch = Vec::new();
        loop {
            if let Some(next) = self.take(&mut batch) {
                output = next;
            }
            let is_written = output.write_all(&batch).and_then(|()| output.flush()).is_ok();
            let mut buffer = self.buffer.lock();
            buffer.written += batch.len();
            let mut lost = 0;
            if is_written {
                lost = std::mem::take(&mut buffer.dropped)
            } else {
                buffer.dropped += batch.iter().filter(|byte| **byte == b'\n').count()
            }
            drop(buffer);
            self.written.notify_all();
            batch.clear();
            if lost > 0 {
                tracing::warn!(
                    target: targets::PROCESS,
                    lines = lost,
                    "log lines were lost, because they could not be written in time"
                );
            }
        }
    }

    /// Waits for lines, and moves them to `batch`. Returns their output, if it has changed.
    fn take(&self, batch: &mut Vec<u8>) -> Option<LogOutput> {
        let buffer = self.arrived.wait_while(self.buffer.lock(), None, |buffer| buffer.lines.is_empty());
        let mut buffer = self.arrived.wait_while(buffer, Some(WRITE_DELAY), |buffer| buffer.lines.len() < WRITE_BYTES);
        std::mem::swap(batch, &mut buffer.lines);
        buffer.next_output.take()
    }

    fn add(&self, line: &[u8]) {
        let mut buffer = self.buffer.lock();
        let before = buffer.lines.len();
        let after = before + line.len();
        if after > BUFFER_BYTES_MAX || buffer.is_closed {
            buffer.dropped += 1;
            return;
        }
        buffer.lines.extend_from_slice(line);
        buffer.added += line.len();
        drop(buffer);
        if before == 0 || (before < WRITE_BYTES && after >= WRITE_BYTES) {
            self.arrived.notify_one();
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::mpsc;

    use super::*;

    const LONG: Duration = Duration::from_secs(600);

    /// Sends every write to a channel, and blocks while that is full.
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

    fn output(capacity: usize) -> (LogOutput, mpsc::Receiver<Vec<u8>>) {
        let (sender, written) = mpsc::sync_channel(capacity);
        (Box::new(ChannelWriter(sender)), written)
    }

    /// Returns lines whose thread is blocked while it writes `line`.
    fn blocked(line: &[u8]) -> (Lines, mpsc::Receiver<Vec<u8>>) {
        let (output, written) = output(0);
        let lines = Lines::spawn(output).unwrap();
        lines.0.add(line);
        while !lines.0.buffer.lock().lines.is_empty() {
            thread::yield_now();
        }
        (lines, written)
    }

    #[test]
    fn buffered_lines_are_written_together() {
        let (lines, written) = blocked(b"first\n");
        lines.0.add(b"second\n");
        lines.0.add(b"third\n");
        assert_eq!(written.recv().unwrap(), b"first\n");
        assert_eq!(written.recv().unwrap(), b"second\nthird\n");
    }

    #[test]
    fn lines_beyond_the_buffer_are_dropped_and_counted() {
        let line = [vec![b'x'; (1 << 20) - 1], vec![b'\n']].concat();
        let (lines, written) = blocked(&line);
        for _ in 0..6 {
            lines.0.add(&line);
        }
        lines.flush(Duration::from_millis(1));
        assert_eq!(lines.0.buffer.lock().dropped, 2);
        drop(written);
        lines.flush(LONG);
        assert_eq!(lines.0.buffer.lock().dropped, 2 + 5, "lines that could not be written were not counted");
    }

    #[test]
    fn a_flush_waits_for_the_lines_and_later_ones_go_to_the_new_output() {
        let [(before, earlier), (after, later)] = [output(8), output(8)];
        let lines = Lines::spawn(before).unwrap();
        lines.0.add(b"a\n");
        lines.flush(LONG);
        lines.write_to(after);
        lines.0.add(b"b\n");
        lines.flush(LONG);
        let text = |written: mpsc::Receiver<Vec<u8>>| written.try_iter().flatten().collect::<Vec<u8>>();
        assert_eq!((text(earlier), text(later)), (b"a\n".to_vec(), b"b\n".to_vec()));
    }
}
