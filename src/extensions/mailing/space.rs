//! The files of one space: its daily limit, and the addresses of its members.

use std::path::PathBuf;

use aegis_files::secret;
use aegis_files::state::{self, StateError};
use aegis_language::Language;
use aegis_ledger::{AgentId, DEFAULT_SPACE, SpaceId};
use serde::{Deserialize, Serialize};

use crate::address::MailAddress;
use crate::files::{create_parents, is_english, member_named, name_of, names_in};
use crate::outbox::MailOutbox;

const LIMIT: &str = "limit";
const MEMBERS: &str = "members";

/// The mail addresses of a member. Times are in Unix seconds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MailSubscription {
    /// The address that gets mail. Both the member and the owner of the mailbox have agreed to that.
    pub confirmed: Option<MailAddress>,
    pub confirmed_at: i64,
    /// An address that the member has entered. It replaces the other one when it is confirmed.
    pub pending: Option<MailAddress>,
    /// When the member has entered addresses lately.
    pub entered_at: Vec<i64>,
    /// The language in which the member last entered, confirmed or read the address.
    #[serde(default, skip_serializing_if = "is_english")]
    pub language: Language,
}

#[derive(Clone, Debug)]
pub struct SpaceMail {
    /// `None` for the space `default`.
    pub id: Option<SpaceId>,
    pub(crate) folder: PathBuf,
}

impl SpaceMail {
    /// The id of the space, or `default`.
    pub fn name(&self) -> &str {
        self.id.as_ref().map_or(DEFAULT_SPACE, SpaceId::as_str)
    }

    /// The most mails a day. It is 0 unless the operator has enabled mail.
    pub fn limit(&self) -> Result<u32, StateError> {
        Ok(state::read(&self.folder.join(LIMIT))?.unwrap_or(0))
    }

    pub fn set_limit(&self, mails_a_day: u32) -> Result<(), StateError> {
        let file = self.folder.join(LIMIT);
        create_parents(&file)?;
        Ok(secret::replace(&file, &mails_a_day.to_string())?)
    }

    pub fn outbox(&self) -> MailOutbox {
        MailOutbox(self.folder.join("outbox"))
    }

    /// The members who have ever entered an address, sorted.
    pub fn members(&self) -> Result<Vec<AgentId>, StateError> {
        names_in(&self.folder.join(MEMBERS), member_named)
    }

    fn file_of(&self, member: &AgentId) -> PathBuf {
        self.folder.join(MEMBERS).join(name_of(member))
    }

    /// A member's subscription, which has no address unless the member has entered one.
    pub fn subscription(&self, member: &AgentId) -> Result<MailSubscription, StateError> {
        Ok(state::read_json(&self.file_of(member))?.unwrap_or_default())
    }

    pub fn save(&self, member: &AgentId, subscription: &MailSubscription) -> Result<(), StateError> {
        let file = self.file_of(member);
        create_parents(&file)?;
        state::write_json(&file, subscription)
    }

    /// Deletes a member's addresses, and the mails that wait for the member.
    pub fn erase(&self, member: &AgentId) -> Result<(), StateError> {
        self.outbox().discard(|mail| mail.member == *member)?;
        state::remove(&self.file_of(member))
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;
    use crate::MailFolder;

    #[test]
    fn a_file_of_a_released_version_stands_for_english_and_can_get_a_language() {
        let dir = tempfile::tempdir().unwrap();
        let space = MailFolder::of_registrar(dir.path()).space(None);
        let member = "ann".parse().unwrap();
        let file = space.file_of(&member);
        space.save(&member, &MailSubscription::default()).unwrap();
        let released = r#"{"confirmed":"ann@example.org","confirmed_at":7,"pending":null,"entered_at":[]}"#;
        fs::write(&file, released).unwrap();
        let mut subscription = space.subscription(&member).unwrap();
        assert_eq!(subscription.language, Language::ENGLISH);
        subscription.language = Language::PSEUDO;
        space.save(&member, &subscription).unwrap();
        assert_eq!(space.subscription(&member).unwrap(), subscription);
    }
}
