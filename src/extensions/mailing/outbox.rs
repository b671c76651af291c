//! Mails to single people that wait for the notifier. They contain no words, so a registrar cannot choose any.

use std::fmt;
use std::path::PathBuf;

use aegis_files::state::{self, StateError};
use aegis_language::Language;
use aegis_ledger::AgentId;
use aegis_words::words;
use serde::{Deserialize, Serialize};

use crate::address::MailAddress;
use crate::files::{create_parents, is_english, member_named, name_of, names_in};
use crate::links::MailboxTag;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QueuedMail {
    pub member: AgentId,
    /// The time from which the mail is of no use, in Unix seconds.
    pub until: i64,
    pub purpose: MailPurpose,
    /// The language of an invitation or a confirmation. A warning has that of the member's subscription.
    #[serde(default, skip_serializing_if = "is_english")]
    pub language: Language,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MailPurpose {
    /// An owner or manager has invited somebody, and has given this address.
    Invitation { to: MailAddress, link: String },
    /// The member has entered this address.
    Confirmation { to: MailAddress },
    /// It goes to the member's confirmed address.
    Warning(MailWarning),
}

words! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
    #[serde(rename_all = "kebab-case")]
    pub enum MailWarning {
        /// Somebody else has asked for a key that signs for the member.
        KeyRequested = "key-requested",
        /// A further key now signs for the member.
        KeyAdded = "key-added",
        /// The member's address will be erased. Without this warning, an owner could end the others unnoticed.
        ErasureOrdered = "erasure-ordered",
    }
}

/// The name of a waiting mail. A mail replaces an earlier one with the same name, which limits their number.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum QueuedName {
    Warning(MailWarning, AgentId),
    /// The invitation or confirmation for a mailbox.
    First(MailboxTag),
}

impl QueuedName {
    fn parse(name: &str) -> Option<Self> {
        match name.split_once('.')? {
            (mailbox, "first") => mailbox.parse().ok().map(Self::First),
            (member, kind) => {
                let warning = MailWarning::from_word(kind);
                Some(Self::Warning(warning?, member_named(member)?))
            }
        }
    }
}

impl fmt::Display for QueuedName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Warning(warning, member) => write!(f, "{}.{}", name_of(member), warning.as_str()),
            Self::First(mailbox) => write!(f, "{mailbox}.first"),
        }
    }
}

/// The waiting mails of one space.
pub struct MailOutbox(pub(crate) PathBuf);

impl MailOutbox {
    /// The names of all mails. Warnings come first.
    pub fn names(&self) -> Result<Vec<QueuedName>, StateError> {
        names_in(&self.0, QueuedName::parse)
    }

    pub fn get(&self, name: &QueuedName) -> Result<Option<QueuedMail>, StateError> {
        state::read_json(&self.0.join(name.to_string()))
    }

    pub fn put(&self, name: &QueuedName, mail: &QueuedMail) -> Result<(), StateError> {
        let file = self.0.join(name.to_string());
        create_parents(&file)?;
        state::write_json(&file, mail)
    }

    pub fn remove(&self, name: &QueuedName) -> Result<(), StateError> {
        state::remove(&self.0.join(name.to_string()))
    }

    /// Drops the waiting mail with an invitation that has ended. It would use up the one mail that its address can get.
    pub fn withdraw_invitation(&self, invitee: &AgentId) -> Result<(), StateError> {
        self.discard(|mail| mail.member == *invitee && matches!(mail.purpose, MailPurpose::Invitation { .. }))
    }

    /// Removes the mails that should not be sent any more.
    pub fn discard(&self, is_unwanted: impl Fn(&QueuedMail) -> bool) -> Result<(), StateError> {
        for name in self.names()? {
            if self.get(&name)?.is_some_and(|mail| is_unwanted(&mail)) {
                self.remove(&name)?;
            }
        }
        Ok(())
    }
}
