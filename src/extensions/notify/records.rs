//! The files in which `aegis notify` keeps the state of one webhook.
//!
//! | file | what |
//! | --- | --- |
//! | `secret` | the secrets that its messages are signed with |
//! | `next` | the position of the next event |
//! | `refused/17.0` | an event that the receiver has refused, with the reason |
//! | `verdicts-default.json` | the verdicts of a space that were sent, by the space's id |
//! | `ended` | exists if the receiver wants no more events |

use std::fs;
use std::path::{Path, PathBuf};

use aegis_files::secret;
use aegis_files::state::{self, StateError};
use aegis_ledger::{EventPosition, Name, VerdictSpan};

pub(crate) struct WebhookRecords {
    folder: PathBuf,
}

impl WebhookRecords {
    /// Opens a webhook's folder below `dir`. Creates the folder if it does not exist.
    pub(crate) fn open(dir: &Path, webhook: &Name) -> Result<Self, StateError> {
        let all = dir.join("webhooks");
        let folder = all.join(webhook.as_str());
        for folder in [dir, &all, &folder, &folder.join("refused")] {
            if !folder.exists() {
                secret::create_folder(folder)?;
            }
        }
        Ok(Self { folder })
    }

    pub(crate) fn secret_file(&self) -> PathBuf {
        self.folder.join("secret")
    }

    /// The position of the next event; `None` if the webhook has never run.
    pub(crate) fn place(&self) -> Result<Option<EventPosition>, StateError> {
        state::read(&self.folder.join("next"))
    }

    pub(crate) fn keep_place(&self, place: EventPosition) -> Result<(), StateError> {
        let file = self.folder.join("next");
        Ok(secret::replace(&file, &format!("{place}\n"))?)
    }

    fn verdicts_file(&self, space: &str) -> PathBuf {
        self.folder.join(format!("verdicts-{space}.json"))
    }

    /// The verdicts of a space that were sent, or are older than the subscription; `None` if that has never run.
    pub(crate) fn sent_verdicts(&self, space: &str) -> Result<Option<Vec<VerdictSpan>>, StateError> {
        state::read_json(&self.verdicts_file(space))
    }

    pub(crate) fn keep_sent_verdicts(&self, space: &str, sent: &[VerdictSpan]) -> Result<(), StateError> {
        state::write_json(&self.verdicts_file(space), &sent)
    }

    pub(crate) fn has_ended(&self) -> bool {
        self.folder.join("ended").exists()
    }

    pub(crate) fn end(&self, reason: &str) -> Result<(), StateError> {
        Ok(secret::replace(&self.folder.join("ended"), reason)?)
    }

    fn aside(&self, at: EventPosition) -> PathBuf {
        self.folder.join("refused").join(at.to_string())
    }

    pub(crate) fn is_aside(&self, at: EventPosition) -> bool {
        self.aside(at).exists()
    }

    /// Records an event that the receiver refused, with the reason.
    pub(crate) fn set_aside(&self, at: EventPosition, reason: &str) -> Result<(), StateError> {
        Ok(secret::replace(&self.aside(at), reason)?)
    }

    /// Deletes the record of a refused event, if there is one.
    pub(crate) fn settle(&self, at: EventPosition) -> Result<(), StateError> {
        state::remove(&self.aside(at))
    }

    /// All events that the receiver refused, each with the reason.
    pub(crate) fn all_aside(&self) -> Result<Vec<(EventPosition, String)>, StateError> {
        let folder = self.folder.join("refused");
        let unreadable = || StateError::at(&folder);
        let mut found = Vec::new();
        for entry in fs::read_dir(&folder).map_err(unreadable())? {
            let path = entry.map_err(unreadable())?.path();
            let place = path.file_name().and_then(|name| name.to_str()?.parse().ok());
            // Another process may have sent the event meanwhile.
            let reason = secret::read_if_there(&path)?;
            if let (Some(place), Some(reason)) = (place, reason) {
                found.push((place, reason.trim().to_owned()));
            }
        }
        found.sort();
        Ok(found)
    }
}
