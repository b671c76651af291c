//! Notices that files have changed.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

const CHECK_INTERVAL: Duration = Duration::from_secs(10);

#[derive(Clone, Debug)]
pub(crate) struct WatchedFiles(Vec<(PathBuf, Option<SystemTime>)>);

impl WatchedFiles {
    /// Call this before reading the files, so that no change is missed.
    pub(crate) fn new(paths: &[&Path]) -> Self {
        Self(paths.iter().map(|path| (path.to_path_buf(), modified(path))).collect())
    }

    /// Returns once a file has changed since the last call.
    pub(crate) async fn changed(&mut self) {
        let mut has_changed = false;
        while !has_changed {
            tokio::time::sleep(CHECK_INTERVAL).await;
            for (path, last) in &mut self.0 {
                let now = modified(path);
                has_changed |= std::mem::replace(last, now) != now;
            }
        }
    }
}

fn modified(path: &Path) -> Option<SystemTime> {
    fs::metadata(path).and_then(|found| found.modified()).ok()
}
