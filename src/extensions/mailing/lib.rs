//! The folder `mail` inside a registrar's folder. The registrar keeps the members' addresses there, and the notifier
//! reads them. Only the owner of the files may read them.
//!
//! | file | content | written by |
//! | --- | --- | --- |
//! | `url` | the registrar's public URL | the registrar |
//! | `secret` | the key that authenticates the links in mails | the registrar |
//! | `blocked/TAG` | nothing; this mailbox gets no further invitation or confirmation | both |
//! | `spaces/SPACE/limit` | the most mails a day; without this file, the space gets no mail | the operator's command |
//! | `spaces/SPACE/members/MEMBER` | a [`MailSubscription`] | the registrar |
//! | `spaces/SPACE/outbox/NAME` | a [`QueuedMail`] | both; the notifier removes it once it is sent |
//!
//! `SPACE` is the id of a space, or `default`. `MEMBER` is an agent's id in hexadecimal digits, since file systems may
//! ignore case. `TAG` is a [`MailboxTag`]. Each file is replaced as a whole, so the two programs need no lock.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod address;
mod files;
mod folder;
mod links;
mod outbox;
mod space;

pub use address::{InvalidMailAddress, MailAddress};
pub use folder::MailFolder;
pub use links::{ALLOW_PATH, CONFIRM_PATH, MailLinks, MailboxTag, UNSUBSCRIBE_PATH};
pub use outbox::{MailOutbox, MailPurpose, MailWarning, QueuedMail, QueuedName};
pub use space::{MailSubscription, SpaceMail};
