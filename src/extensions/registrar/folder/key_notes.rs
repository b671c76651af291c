//! The names of members' devices, and when they were added. Each key has a file, named by its thumbprint.
//!
//! They are not in the ledger, because they tell something about a person that no other member needs to know, and the
//! ledger forgets nothing.

use std::fs;
use std::path::PathBuf;

use aegis_crypto::Kid;
use aegis_files::state::{self, StateError};
use aegis_ledger::AgentId;
use serde::{Deserialize, Serialize};

use crate::folder::kids_of_files;

const NAME_CHARS_MAX: usize = 60;
const EXTENSION: &str = "json";

/// The name of a device. It is one short line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String")]
pub(crate) struct DeviceName(String);

impl TryFrom<String> for DeviceName {
    type Error = String;

    fn try_from(name: String) -> Result<Self, String> {
        let name = name.trim();
        let fits = (1..=NAME_CHARS_MAX).contains(&name.chars().count());
        if fits && !name.contains(char::is_control) {
            Ok(Self(name.to_owned()))
        } else {
            Err(format!("the name of a device is one line of 1 to {NAME_CHARS_MAX} characters"))
        }
    }
}

/// The registrar's notes about a key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct KeyNote {
    pub(crate) agent: AgentId,
    /// The device that has the key. A recovery code has none until it is used.
    pub(crate) name: Option<DeviceName>,
    pub(crate) is_code: bool,
    /// Whether the key came with a link for which an owner had asked.
    pub(crate) is_replacement: bool,
    /// The time when the key was added, in Unix seconds. It is unknown for a key that was named later.
    pub(crate) since: Option<i64>,
}

impl KeyNote {
    pub(crate) const fn new(agent: AgentId, since: Option<i64>) -> Self {
        Self { agent, name: None, is_code: false, is_replacement: false, since }
    }
}

/// The folder with the notes.
pub(crate) struct KeyNotes(pub(crate) PathBuf);

impl KeyNotes {
    fn file(&self, kid: &Kid) -> PathBuf {
        self.0.join(format!("{kid}.{EXTENSION}"))
    }

    pub(crate) fn read(&self, kid: &Kid) -> Result<Option<KeyNote>, StateError> {
        state::read_json(&self.file(kid))
    }

    pub(crate) fn write(&self, kid: &Kid, note: &KeyNote) -> Result<(), StateError> {
        fs::create_dir_all(&self.0).map_err(StateError::at(&self.0))?;
        state::write_json(&self.file(kid), note)
    }

    pub(crate) fn remove(&self, kid: &Kid) -> Result<(), StateError> {
        state::remove(&self.file(kid))
    }

    /// The keys that have a note.
    pub(crate) fn kids(&self) -> Result<Vec<Kid>, StateError> {
        kids_of_files(&self.0, EXTENSION)
    }
}

#[cfg(test)]
mod tests {
    use aegis_crypto::SecretKey;

    use super::*;

    #[test]
    fn a_name_is_one_short_line() {
        let name = |text: &str| DeviceName::try_from(text.to_owned()).ok();
        assert_eq!(name(" 私の電話 "), Some(DeviceName("私の電話".to_owned())));
        assert!(name(&"ü".repeat(NAME_CHARS_MAX)).is_some());
        for text in [" ", "a\nb", &"a".repeat(NAME_CHARS_MAX + 1)] {
            assert_eq!(name(text), None, "{text}");
        }
    }

    #[test]
    fn a_note_stays_until_it_is_removed() {
        let folder = tempfile::tempdir().unwrap();
        let notes = KeyNotes(folder.path().join("devices"));
        let kid = SecretKey::from_seed(&[1; 32]).public().kid();
        assert_eq!(notes.kids().unwrap(), []);
        let note = KeyNote::new("ann".parse().unwrap(), Some(7));
        notes.write(&kid, &note).unwrap();
        assert_eq!(notes.kids().unwrap(), [kid]);
        assert_eq!(notes.read(&kid).unwrap(), Some(note));
        notes.remove(&kid).unwrap();
        assert_eq!(notes.read(&kid).unwrap(), None);
    }
}
