//! Standard output or standard error, which can be closed or full.

use std::io::{self, ErrorKind, IsTerminal, Write};
use std::os::fd::AsFd;
use std::sync::atomic::{AtomicBool, Ordering};

use rustix::fs::{OFlags, fcntl_getfl};

static OUT_BEGAN_CLOSED: AtomicBool = AtomicBool::new(false);
static ERR_BEGAN_CLOSED: AtomicBool = AtomicBool::new(false);

#[used]
#[cfg_attr(target_os = "linux", unsafe(link_section = ".init_array"))]
#[allow(unsafe_code, reason = "before `main`, Rust opens /dev/null in place of a descriptor that `>&-` has closed")]
static BEFORE_MAIN: extern "C" fn() = find_closed_descriptors;

extern "C" fn find_closed_descriptors() {
    OUT_BEGAN_CLOSED.store(!is_writable(io::stdout()), Ordering::Relaxed);
    ERR_BEGAN_CLOSED.store(!is_writable(io::stderr()), Ordering::Relaxed);
}

fn is_writable(descriptor: impl AsFd) -> bool {
    fcntl_getfl(descriptor).is_ok_and(|flags| flags.intersects(OFlags::WRONLY | OFlags::RDWR))
}

/// A stream that keeps the error of a write instead of returning it.
pub(super) struct OutputStream {
    writer: Box<dyn Write + Send>,
    pub(super) is_terminal: bool,
    error: Option<io::Error>,
}

impl OutputStream {
    pub(super) fn new(writer: impl Write + Send + 'static, is_terminal: bool) -> Self {
        Self { writer: Box::new(writer), is_terminal, error: None }
    }

    pub(super) fn standard_output() -> Self {
        Self::standard(io::stdout(), &OUT_BEGAN_CLOSED)
    }

    pub(super) fn standard_error() -> Self {
        Self::standard(io::stderr(), &ERR_BEGAN_CLOSED)
    }

    fn standard(writer: impl Write + IsTerminal + Send + 'static, began_closed: &AtomicBool) -> Self {
        let is_terminal = writer.is_terminal();
        let closed = || io::Error::new(ErrorKind::BrokenPipe, "it is closed");
        Self { error: began_closed.load(Ordering::Relaxed).then(closed), ..Self::new(writer, is_terminal) }
    }

    /// Also writes after an error, so the log of a service continues when its disk has space again.
    pub(super) fn write(&mut self, bytes: impl AsRef<[u8]>) {
        let written = self.writer.write_all(bytes.as_ref());
        if let Err(error) = written.and_then(|()| self.writer.flush()) {
            self.error.get_or_insert(error);
        }
    }

    /// Returns the first error, if any output was lost.
    pub(super) const fn error(&self) -> Option<&io::Error> {
        self.error.as_ref()
    }

    /// Returns the first error, unless it only means that nobody reads the stream.
    pub(super) fn storage_error(&self) -> Option<&io::Error> {
        let unread = [ErrorKind::BrokenPipe, ErrorKind::ConnectionReset];
        self.error().filter(|error| !unread.contains(&error.kind()))
    }
}
