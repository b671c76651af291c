//! An empty file which says that [zstd is allowed](crate::compression). RocksDB writes files while it opens, before the
//! tables can be read.

use std::fs::File;
use std::path::PathBuf;
use std::sync::Once;

pub(crate) struct ZstdMark {
    path: PathBuf,
    once: Once,
}

impl ZstdMark {
    pub(crate) const fn new(path: PathBuf) -> Self {
        Self { path, once: Once::new() }
    }

    /// Does not sync the file, since the node sets it again after each start.
    pub(crate) fn set(&self) {
        self.once.call_once(|| {
            if let Err(error) = File::create(&self.path) {
                tracing::warn!(path = %self.path.display(), %error, "cannot note that zstd is allowed");
            }
        });
    }
}
