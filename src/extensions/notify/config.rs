//! The configuration of `aegis notify`: who gets which messages. Only its owner may read the file, since the addresses
//! of chats and mail servers contain secrets.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use aegis_explain::time::parse_seconds;
use aegis_files::secret;
use aegis_ledger::{AgentId, Name};
use jiff::SignedDuration;
use lettre::message::Mailbox;
use reqwest::Url;
use serde::{Deserialize, Deserializer, de};

use crate::chat::ChatKind;
use crate::error::NotifyError;
use crate::mail::Mailer;
use crate::message::Kind;

/// The content of `notify.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NotifyConfig {
    /// The folder for the records of sent messages.
    #[serde(default = "default_folder")]
    pub(crate) dir: PathBuf,
    /// Programs that get events.
    #[serde(default)]
    pub(crate) webhook: Vec<Webhook>,
    /// The settings for sending mail.
    #[serde(default, deserialize_with = "mailer")]
    mail: Option<Arc<Mailer>>,
    /// People who are notified when an approval waits for them.
    #[serde(default)]
    pub(crate) approver: Vec<Approver>,
    /// People who are reminded of votes. Their entries have the same fields as those of approvers.
    #[serde(default)]
    pub(crate) voter: Vec<Approver>,
    pub(crate) members: Option<MemberSettings>,
    #[serde(default)]
    pub(crate) reminders: Reminders,
}

/// The settings for mail to members who have entered their address in a browser.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct MemberSettings {
    /// The folder of the registrar that keeps the addresses.
    pub(crate) registrar: PathBuf,
}

/// When voters are reminded.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Reminders {
    /// How long before the end of voting, like `12h`.
    #[serde(default, deserialize_with = "seconds")]
    before: Option<u32>,
}

impl Reminders {
    /// How long before the end of voting people are reminded; a day by default.
    pub(crate) fn before(&self) -> SignedDuration {
        let day_s = 86_400;
        SignedDuration::from_secs(self.before.unwrap_or(day_s).into())
    }
}

fn seconds<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<u32>, D::Error> {
    let text = String::deserialize(deserializer)?;
    let seconds = parse_seconds(&text).map_err(de::Error::custom)?;
    let seconds = u32::try_from(seconds).map_err(de::Error::custom)?;
    Ok(Some(seconds))
}

fn default_folder() -> PathBuf {
    "notify".into()
}

/// A program that gets events.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Webhook {
    pub(crate) name: Name,
    #[serde(deserialize_with = "http_url")]
    pub(crate) url: Url,
    /// The kinds of events that are sent to the webhook; all by default.
    #[serde(default = "Kind::all")]
    pub(crate) events: BTreeSet<Kind>,
    /// The spaces whose verdicts are sent to the webhook, by name or id; none by default.
    #[serde(default)]
    pub(crate) verdicts: BTreeSet<Name>,
    /// Whether the webhook may be in a private network, or on this machine.
    #[serde(default)]
    pub(crate) private: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Mail {
    /// The server, like `smtps://user:password@mail.example.org`.
    server: String,
    from: Mailbox,
}

fn mailer<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Arc<Mailer>>, D::Error> {
    let Mail { server, from } = Mail::deserialize(deserializer)?;
    Ok(Some(Arc::new(Mailer::new(&server, &from).map_err(de::Error::custom)?)))
}

/// A person who approves, and how to reach them.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Approver {
    /// The approver's id in the ledger.
    pub(crate) agent: AgentId,
    pub(crate) mail: Option<Mailbox>,
    /// The incoming webhook of a chat.
    #[serde(default, deserialize_with = "some_http_url")]
    pub(crate) chat: Option<Url>,
    /// The kind of chat, which determines the format of messages. By default it is recognised from the address.
    pub(crate) chat_kind: Option<ChatKind>,
    /// Whether the chat may be in a private network, or on this machine.
    #[serde(default)]
    pub(crate) private: bool,
}

fn http_url<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Url, D::Error> {
    let text = String::deserialize(deserializer)?;
    let url: Url = text.parse().map_err(de::Error::custom)?;
    if !matches!(url.scheme(), "http" | "https") {
        return Err(de::Error::custom("the URL must begin with https:// or http://"));
    }
    aegis_client::others::check_password_in(&url).map_err(de::Error::custom)?;
    Ok(url)
}

fn some_http_url<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Url>, D::Error> {
    http_url(deserializer).map(Some)
}

impl NotifyConfig {
    /// Reads the file. Relative paths in it start at its folder.
    pub fn read(file: &Path) -> Result<Self, NotifyError> {
        let text = secret::read_lines(file)?;
        let mut config = Self::parse(&text).map_err(|reason| NotifyError::Config { path: file.to_owned(), reason })?;
        config.dir = secret::parent(file).join(&config.dir);
        if let Some(members) = &mut config.members {
            members.registrar = secret::parent(file).join(&members.registrar);
        }
        Ok(config)
    }

    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let config: Self = aegis_config::read_toml(text).map_err(|fault| fault.to_string())?;
        let mut names = BTreeSet::new();
        for webhook in &config.webhook {
            if !names.insert(&webhook.name) {
                return Err(format!("two webhooks are called {}", webhook.name));
            }
            if webhook.events.is_empty() && webhook.verdicts.is_empty() {
                return Err(format!("the webhook {} has neither `events` nor `verdicts`", webhook.name));
            }
        }
        for approver in config.people() {
            let agent = &approver.agent;
            if approver.mail.is_none() && approver.chat.is_none() {
                return Err(format!("{agent} has neither `mail` nor `chat`"));
            }
            if approver.chat.is_none() && approver.chat_kind.is_some() {
                return Err(format!("{agent} has a `chat_kind`, but no `chat`"));
            }
            if approver.mail.is_some() && config.mail.is_none() {
                return Err(format!("{agent} has a `mail` address, but there is no [mail] with a server"));
            }
        }
        if config.members.is_some() && config.mail.is_none() {
            return Err("[members] needs a [mail] with a server".to_owned());
        }
        let people = config.approver.len() + config.voter.len();
        if config.webhook.is_empty() && people == 0 && config.members.is_none() {
            return Err(
                "the file names no receiver: add a [[webhook]], an [[approver]], a [[voter]] or [members]".to_owned()
            );
        }
        Ok(config)
    }

    /// The numbers of webhooks, approvers and voters.
    pub fn receivers(&self) -> (usize, usize, usize) {
        (self.webhook.len(), self.approver.len(), self.voter.len())
    }

    pub const fn mails_members(&self) -> bool {
        self.members.is_some()
    }

    /// The entries of voters and approvers.
    pub(crate) fn people(&self) -> impl Iterator<Item = &Approver> {
        self.voter.iter().chain(&self.approver)
    }

    pub(crate) const fn mailer(&self) -> Option<&Arc<Mailer>> {
        self.mail.as_ref()
    }

    /// Describes the settings that have no effect.
    pub fn unused_settings(&self) -> impl Iterator<Item = &'static str> {
        let is_mail_used = self.mails_members() || self.people().any(|person| person.mail.is_some());
        let is_reminding = self.mails_members() || !self.voter.is_empty();
        let mail =
            (self.mail.is_some() && !is_mail_used).then_some("[mail] has no effect, since nobody has a `mail` address");
        let reminders = (self.reminders.before.is_some() && !is_reminding)
            .then_some("[reminders] has no effect, since it is only for a [[voter]] and for [members]");
        mail.into_iter().chain(reminders)
    }

    /// The webhook of this name.
    pub(crate) fn webhook(&self, name: &Name) -> Result<&Webhook, NotifyError> {
        let found = self.webhook.iter().find(|webhook| webhook.name == *name);
        found.ok_or_else(|| NotifyError::UnknownWebhook {
            name: name.clone(),
            known: self.webhook.iter().map(|hook| hook.name.clone()).collect(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_example_in_the_manual_is_valid() {
        let manual = include_str!("../../../docs/notify.md");
        let example = manual.split("```").find_map(|part| part.strip_prefix("toml\n"));
        let config = NotifyConfig::parse(example.unwrap()).unwrap();
        assert_eq!((config.webhook.len(), config.approver.len()), (2, 2));
        assert_eq!((config.voter.len(), config.unused_settings().count()), (1, 0));
        assert_eq!(config.reminders.before(), SignedDuration::from_hours(12));
        assert_eq!(Reminders::default().before(), SignedDuration::from_hours(24));
        assert_eq!(config.webhook[1].events, Kind::all());
    }

    #[test]
    fn a_section_that_serves_nobody_is_named() {
        let text = "[[approver]]\nagent = 'ann'\nchat = 'https://a.org'\n[reminders]\nbefore = '1h'\n\
                    [mail]\nserver = 'smtp://a.org'\nfrom = 'aegis@a.org'";
        let unused = Vec::from_iter(NotifyConfig::parse(text).unwrap().unused_settings());
        assert!(unused[0].starts_with("[mail] has no") && unused[1].starts_with("[reminders] has no"), "{unused:?}");
    }

    #[test]
    fn a_configuration_error_does_not_show_the_secret_in_its_line() {
        let hook = "[[webhook]]\nname = \"ci\"\nurl = ";
        for (text, reason) in [
            (String::new(), "names no receiver"),
            (format!("{hook}\"ftp://ci\""), "line 3: `webhook[0].url`: the URL must begin with"),
            (
                format!("{hook}\"http://ci\"\nevents = [\"vote\"]"),
                "line 4: `webhook[0].events[0]`: unknown variant `vote`, expected one of `proposal.created`",
            ),
            (format!("{hook}\"http://ci\"\n{hook}\"http://ci\""), "two webhooks are called ci"),
            ("[[approver]]\nagent = \"ann\"".to_owned(), "neither `mail` nor `chat`"),
            ("[[approver]]\nagent = \"ann\"\nmail = \"ann@example.org\"".to_owned(), "there is no [mail]"),
            ("[webhook]\nname = 'ci'\nurl = 'http://ci/s3cret'".to_owned(), "line 1: `webhook`: write `[[webhook]]`"),
            (format!("{hook}'http://ci'\nevents = []"), "neither `events` nor `verdicts`"),
            ("[[voter]]\nagent = 'ann'\nmail = 'a@b.org'\nchat_kind = 'slack'".to_owned(), "but no `chat`"),
            ("[members]\nregistrar = \"r\"".to_owned(), "needs a [mail]"),
            ("[mail]\nserver = \"s3cret".to_owned(), "line 2: "),
            ("[mail]\nserver\u{a0}= \"s3cret\"".to_owned(), "line 2: column 7 has a no-break space"),
            ("[reminders]\nbefore = \"soon\"".to_owned(), "90m, 12h or 7d"),
            ("[mail]\nserver = \"smtps://a:s3cret#1@b.org\"\nfrom = \"a@b.org\"".to_owned(), "write # as %23"),
            (
                "[[approver]]\nagent = \"ann\"\nchat = \"https://a.org\"\nchat_kind = \"irc\"".to_owned(),
                "line 4: `approver[0].chat_kind`: unknown variant `irc`, expected one of `slack`, `teams`",
            ),
        ] {
            let refusal = NotifyConfig::parse(&text).err().unwrap();
            assert!(refusal.contains(reason), "{text}: {refusal}");
            assert!(!refusal.contains("s3cret"), "{refusal}");
        }
    }
}
