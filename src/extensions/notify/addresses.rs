//! The mail addresses and chats of the people in the configuration.

use std::collections::BTreeMap;
use std::sync::Arc;

use aegis_crypto::Digest;
use lettre::message::Mailbox;

use crate::chat::Chat;
use crate::config::{Approver, NotifyConfig};
use crate::error::NotifyError;
use crate::mail::Mailer;
use crate::notice::Notice;
use crate::outbound::DeliveryError;

/// The addresses of each agent, by its id.
pub(crate) type AddressBook = BTreeMap<String, Vec<Arc<Address>>>;

pub(crate) enum Address {
    Mail(Arc<Mailer>, Mailbox),
    Chat(Chat),
}

impl Address {
    /// An agent with several entries has the addresses of all of them, each once.
    pub(crate) fn book<'c>(
        config: &NotifyConfig,
        entries: impl IntoIterator<Item = &'c Approver>,
    ) -> Result<AddressBook, NotifyError> {
        let mut book = AddressBook::new();
        for entry in entries {
            let mail = config.mailer().cloned().zip(entry.mail.clone()).map(|(mailer, to)| Self::Mail(mailer, to));
            let chat = entry.chat.as_ref().map(|url| Chat::new(url, entry.chat_kind, entry.private).map(Self::Chat));
            let chat = chat.transpose().map_err(|source| NotifyError::Chat { agent: entry.agent.clone(), source })?;
            let known = book.entry(entry.agent.to_string()).or_default();
            for address in mail.into_iter().chain(chat) {
                if !known.iter().any(|known| known.is(&address)) {
                    known.push(Arc::new(address));
                }
            }
        }
        Ok(book)
    }

    fn is(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Mail(_, one), Self::Mail(_, other)) => one.email == other.email,
            (Self::Chat(one), Self::Chat(other)) => one.url == other.url,
            _ => false,
        }
    }

    /// Sends a notice, and returns the server's answer. A notice keeps its id when it is sent again.
    pub(crate) async fn send(
        &self,
        notice: &Notice,
        id: &Digest,
        reminds_of: Option<&Digest>,
    ) -> Result<String, DeliveryError> {
        match self {
            Self::Mail(mailer, to) => mailer.send(to, notice, id, reminds_of).await,
            Self::Chat(chat) => chat.send(notice).await,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_address_of_an_agent_is_used_once() {
        let entry = |kind: &str, name: &str| format!("[[{kind}]]\nagent = 'ann'\nmail = '{name}@example.org'\n");
        let entries =
            [entry("voter", "home"), entry("voter", "work"), entry("approver", "work"), entry("approver", "pager")];
        let text = entries.concat() + "[mail]\nserver = 'smtp://a.org'\nfrom = 'aegis@a.org'";
        let config = NotifyConfig::parse(&text).unwrap();
        assert_eq!(Address::book(&config, &config.voter).unwrap()["ann"].len(), 2);
        assert_eq!(Address::book(&config, config.people()).unwrap()["ann"].len(), 3);
    }
}
