//! Notices that files have changed.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use crate::outside;

const CHECK_INTERVAL: Duration = Duration::from_secs(10);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct WatchedFiles(Vec<(PathBuf, Option<SystemTime>)>);

impl WatchedFiles {
    /// Call this before reading the files, so that no change is missed.
    pub(crate) fn new(paths: &[&Path]) -> Self {
        let modified = |path| fs::metadata(path).and_then(|found| found.modified()).ok();
        Self(paths.iter().map(|path| (path.to_path_buf(), modified(path))).collect())
    }

    /// Returns once a file has changed since the last call.
    pub(crate) async fn changed(&mut self) {
        loop {
            tokio::time::sleep(CHECK_INTERVAL).await;
            let last = self.clone();
            let looking = outside::run(move || Ok(Self::new(&Vec::from_iter(last.0.iter().map(|(path, _)| &**path)))));
            if let Some(now) = looking.await.ok().filter(|now| now != self) {
                *self = now;
                return;
            }
        }
    }
}
