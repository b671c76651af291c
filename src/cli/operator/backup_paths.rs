//! The paths of the files that are saved beside a snapshot.

use std::path::{Path, PathBuf};

use aegis_offline::SNAPSHOT;

pub(super) const SETTINGS_ENDING: &str = "settings.json";

/// Returns the path of the file with the drafts that are saved together with a snapshot.
pub(super) fn drafts_file(snapshot: &Path) -> PathBuf {
    beside(snapshot, "drafts")
}

/// Returns the path of the file with the settings that the nodes had when a snapshot was saved.
pub(super) fn settings_file(snapshot: &Path) -> PathBuf {
    beside(snapshot, SETTINGS_ENDING)
}

/// Only the ending `.snapshot` is replaced, so `backup.1` and `backup.2` do not share a file.
fn beside(snapshot: &Path, ending: &str) -> PathBuf {
    if snapshot.extension().is_some_and(|it| it == SNAPSHOT) {
        snapshot.with_extension(ending)
    } else {
        snapshot.with_added_extension(ending)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn snapshots_with_other_endings_do_not_share_their_drafts() {
        for (snapshot, drafts) in [
            ("a/backup.snapshot", "a/backup.drafts"),
            ("backup.2027-01-31", "backup.2027-01-31.drafts"),
            ("backup.drafts", "backup.drafts.drafts"),
        ] {
            assert_eq!(drafts_file(Path::new(snapshot)), Path::new(drafts));
        }
    }
}
