//! The log of a run: a digest of all lines, and the last lines as text.

use std::collections::VecDeque;

use aegis_crypto::{Digest, Hasher};

/// Number of lines that are kept as text.
const LINES_MAX: usize = 80;

#[derive(Debug, Default)]
pub struct Trace {
    last: VecDeque<String>,
    digest: Digest,
    lines: u64,
}

impl Trace {
    pub(crate) fn line(&mut self, line: String) {
        self.digest = Hasher::tagged("aegis/sim/trace/1").digest(&self.digest).bytes(line.as_bytes()).finish();
        self.lines += 1;
        if self.last.len() == LINES_MAX {
            self.last.pop_front();
        }
        self.last.push_back(line);
    }

    /// The digest of all lines.
    pub const fn digest(&self) -> Digest {
        self.digest
    }

    /// The number of lines.
    pub const fn lines(&self) -> u64 {
        self.lines
    }

    pub fn tail(&self) -> String {
        let lines: Vec<&str> = self.last.iter().map(String::as_str).collect();
        lines.join("\n")
    }
}
