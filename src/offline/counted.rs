//! Reports how many bytes a long step has read or written.

use std::io::{self, Read, Write};

/// Gets the number of bytes so far.
pub type ByteProgress<'p> = &'p mut dyn FnMut(u64);

pub struct CountedBytes<'p, T> {
    inner: T,
    bytes: u64,
    progress: ByteProgress<'p>,
}

impl<'p, T> CountedBytes<'p, T> {
    pub fn new(inner: T, progress: ByteProgress<'p>) -> Self {
        Self { inner, bytes: 0, progress }
    }

    fn count(&mut self, bytes: usize) {
        self.bytes += bytes as u64;
        (self.progress)(self.bytes);
    }
}

impl<T: Read> Read for CountedBytes<'_, T> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.inner.read(buffer).inspect(|bytes| self.count(*bytes))
    }
}

impl<T: Write> Write for CountedBytes<'_, T> {
    fn write(&mut self, buffer: &[u8]) -> io::Result<usize> {
        self.inner.write(buffer).inspect(|bytes| self.count(*bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        self.inner.flush()
    }
}
