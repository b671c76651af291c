//! The rules for the mail addresses of members. The registrar keeps them in its folder, and the notifier sends the mails.
//!
//! A member gets mail only if two things have happened: the member has chosen the address with a signed request, and
//! somebody has used a link that was mailed to this address. An owner who types an address has done neither.

use aegis_client::others::with_causes;
use aegis_files::state::StateError;
use aegis_language::{Language, Text, ToText, t};
use aegis_ledger::AgentId;
use aegis_locks::Mutex;
use aegis_mailing::{
    InvalidMailAddress, MailAddress, MailFolder, MailLinks, MailPurpose, MailSubscription, MailboxTag, QueuedMail,
    QueuedName, SpaceMail,
};
use serde::Serialize;

use crate::invitation::Invitation;

/// The most addresses that a member can enter in a day. One member must not use up the limit of the space.
const ENTERED_MAX: usize = 3;
const DAY_S: i64 = 86_400;
/// How long a confirmation waits for the notifier, in seconds.
const CONFIRMATION_WAITS_S: i64 = 7 * DAY_S;

#[derive(Debug, thiserror::Error)]
#[error("{}", self.to_text())]
pub(crate) enum MailError {
    Off,
    #[error(transparent)]
    Address(#[from] InvalidMailAddress),
    TooMany,
    LimitReached,
    Link,
    NotEntered,
    #[error(transparent)]
    State(#[from] StateError),
}

impl ToText for MailError {
    fn to_text(&self) -> Text {
        match self {
            Self::Off => t!("registrar-mail-not-turned"),
            Self::Address(error) => error.to_text(),
            Self::TooMany => t!("registrar-you-can-enter", max = ENTERED_MAX),
            Self::LimitReached => t!("registrar-your-group-sent"),
            Self::Link => t!("registrar-link-incomplete-changed"),
            Self::NotEntered => t!("registrar-open-link-browser"),
            Self::State(error) => Text::untranslated(with_causes(error)),
        }
    }
}

/// What has become of an invitation or a confirmation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum MailQueuing {
    Queued,
    Off,
    Invalid,
    /// The mailbox has got its one mail, or will get it for somebody else.
    MailedBefore,
    /// As many mails wait as the space may send in a day.
    LimitReached,
}

/// Queues invitations and confirmations for one space.
pub(crate) struct FirstMails {
    folder: MailFolder,
    space: SpaceMail,
    /// `None` if mail is off.
    links: Option<MailLinks>,
    /// The number of mails that can still be added to the outbox.
    room: usize,
}

impl FirstMails {
    /// Queues the invitation of a new member.
    pub(crate) fn invite(
        &mut self,
        member: &AgentId,
        address: &str,
        link: &str,
        language: Language,
    ) -> Result<MailQueuing, StateError> {
        let Ok(to) = address.parse::<MailAddress>() else {
            return Ok(MailQueuing::Invalid);
        };
        let claims = link.split_once('#').map(|(_, text)| Invitation::read(text));
        let mail = QueuedMail {
            member: member.clone(),
            until: claims.and_then(Result::ok).map_or(0, |claims| claims.exp),
            purpose: MailPurpose::Invitation { to: to.clone(), link: link.to_owned() },
            language,
        };
        self.queue(&to, &mail)
    }

    fn queue(&mut self, to: &MailAddress, mail: &QueuedMail) -> Result<MailQueuing, StateError> {
        let Some(links) = &self.links else {
            return Ok(MailQueuing::Off);
        };
        let (mailbox, outbox) = (links.tag(to), self.space.outbox());
        let name = QueuedName::First(mailbox);
        // The notifier blocks a mailbox before it removes its mail from the outbox, so they are read in this order.
        let waiting = outbox.get(&name)?;
        let is_taken = waiting.as_ref().is_some_and(|other| other.member != mail.member);
        if is_taken || self.folder.is_blocked(mailbox)? {
            return Ok(MailQueuing::MailedBefore);
        }
        if waiting.is_none() {
            let Some(room) = self.room.checked_sub(1) else {
                return Ok(MailQueuing::LimitReached);
            };
            self.room = room;
        }
        outbox.put(&name, mail)?;
        Ok(MailQueuing::Queued)
    }
}

pub(crate) struct MailDesk {
    pub(crate) folder: MailFolder,
    /// Held while a subscription is read and written, so that an erasure or another change is not lost.
    changing: Mutex<()>,
}

impl MailDesk {
    pub(crate) fn new(folder: MailFolder) -> Self {
        Self { folder, changing: Mutex::default() }
    }

    pub(crate) fn first_mails(&self, space: SpaceMail) -> Result<FirstMails, StateError> {
        let limit = usize::try_from(space.limit()?).unwrap_or(usize::MAX);
        Ok(FirstMails {
            folder: self.folder.clone(),
            links: (limit > 0).then(|| self.folder.links()).transpose()?,
            room: limit.saturating_sub(space.outbox().names()?.len()),
            space,
        })
    }

    /// Changes a member's subscription. Nothing is stored if `change` fails or leaves it as it is.
    fn change<T>(
        &self,
        member: &AgentId,
        change: impl FnOnce(&mut MailSubscription) -> Result<T, MailError>,
    ) -> Result<T, MailError> {
        let (_turn, space) = (self.changing.lock(), self.folder.space_of(member));
        let before = space.subscription(member)?;
        let mut after = before.clone();
        let result = change(&mut after)?;
        if after != before {
            space.save(member, &after)?;
        }
        Ok(result)
    }

    /// Records the address that a member has entered, and queues its confirmation. Returns `None` if it needs none.
    pub(crate) fn enter(
        &self,
        member: &AgentId,
        address: &str,
        language: Language,
        now: i64,
    ) -> Result<Option<MailQueuing>, MailError> {
        let to: MailAddress = address.parse()?;
        self.change(member, |subscription| {
            subscription.language = language;
            if subscription.confirmed.as_ref() == Some(&to) {
                subscription.pending = None;
                return Ok(None);
            }
            subscription.entered_at.retain(|at| now - at < DAY_S);
            if subscription.entered_at.len() >= ENTERED_MAX {
                return Err(MailError::TooMany);
            }
            let mail = QueuedMail {
                member: member.clone(),
                until: now + CONFIRMATION_WAITS_S,
                purpose: MailPurpose::Confirmation { to: to.clone() },
                language,
            };
            let mut mails = self.first_mails(self.folder.space_of(member))?;
            match mails.queue(&to, &mail)? {
                MailQueuing::Off => Err(MailError::Off),
                MailQueuing::LimitReached => Err(MailError::LimitReached),
                queuing => {
                    subscription.entered_at.push(now);
                    subscription.pending = Some(to);
                    Ok(Some(queuing))
                }
            }
        })
    }

    /// Confirms the address in a mailed link, and returns it.
    ///
    /// With a `signer`, that member chooses the address, whoever the mail was for. So a mailbox that has got its one
    /// mail is not lost to its owner. Otherwise the member for whom the mail was must have entered the address.
    pub(crate) fn confirm(
        &self,
        token: &str,
        signer: Option<&AgentId>,
        language: Language,
        now: i64,
    ) -> Result<MailAddress, MailError> {
        let links = self.folder.links()?;
        let (mailed_for, address) = links.read_confirm(token).ok_or(MailError::Link)?;
        let (member, mailbox) = (signer.unwrap_or(&mailed_for), links.tag(&address));
        if self.folder.space_of(member).limit()? == 0 {
            return Err(MailError::Off);
        }
        self.change(member, |subscription| {
            let mut chosen = subscription.pending.iter().chain(&subscription.confirmed);
            if signer.is_none() && !chosen.any(|chosen| links.tag(chosen) == mailbox) {
                return Err(MailError::NotEntered);
            }
            subscription.language = language;
            if subscription.confirmed.as_ref() != Some(&address) {
                subscription.confirmed = Some(address.clone());
                subscription.confirmed_at = now;
                subscription.pending = None;
            }
            Ok(())
        })?;
        self.folder.unblock(mailbox)?;
        Ok(address)
    }

    /// Changes the language of a member's mails. Nothing is stored about a member without an address.
    pub(crate) fn set_language(&self, member: &AgentId, language: Language) -> Result<(), MailError> {
        self.change(member, |subscription| {
            if subscription.confirmed.is_some() || subscription.pending.is_some() {
                subscription.language = language;
            }
            Ok(())
        })
    }

    /// Deletes a member's addresses at the member's request.
    pub(crate) fn remove(&self, member: &AgentId) -> Result<(), MailError> {
        self.change(member, |subscription| {
            (subscription.confirmed, subscription.pending) = (None, None);
            let outbox = self.folder.space_of(member).outbox();
            Ok(outbox.discard(|mail| mail.member == *member)?)
        })
    }

    pub(crate) fn withdraw_invitation(&self, invitee: &AgentId) -> Result<(), StateError> {
        let outbox = self.folder.space_of(invitee).outbox();
        outbox.withdraw_invitation(invitee)
    }

    /// The member and the mailbox in a link for unsubscribing.
    pub(crate) fn subscriber(&self, token: &str) -> Result<(AgentId, MailboxTag), MailError> {
        let read = self.folder.links()?.read_unsubscribe(token);
        read.ok_or(MailError::Link)
    }

    /// Ends a member's mail to a mailbox, and lets nobody send it an invitation or a confirmation.
    pub(crate) fn unsubscribe(&self, member: &AgentId, mailbox: MailboxTag) -> Result<(), MailError> {
        let links = self.folder.links()?;
        self.folder.block(mailbox)?;
        self.change(member, |subscription| {
            for address in [&mut subscription.confirmed, &mut subscription.pending] {
                address.take_if(|address| links.tag(address) == mailbox);
            }
            Ok(())
        })
    }

    /// Deletes everything about a member, unless the member has entered or confirmed an address after this time.
    pub(crate) fn erase(&self, member: &AgentId, until: i64) -> Result<(), StateError> {
        let (_turn, space) = (self.changing.lock(), self.folder.space_of(member));
        let subscription = space.subscription(member)?;
        let mut times = subscription.entered_at.iter().chain([&subscription.confirmed_at]);
        if times.all(|at| *at <= until) { space.erase(member) } else { Ok(()) }
    }
}

#[cfg(test)]
mod tests {
    use tempfile::TempDir;

    use super::*;

    const EN: Language = Language::ENGLISH;
    const ANN: &str = "ann@example.org";

    fn desk(limit: u32) -> (TempDir, MailDesk) {
        let dir = tempfile::tempdir().unwrap();
        let folder = MailFolder::of_registrar(dir.path());
        folder.prepare("https://example.org").unwrap();
        folder.space(None).set_limit(limit).unwrap();
        (dir, MailDesk::new(folder))
    }

    fn id(text: &str) -> AgentId {
        text.parse().unwrap()
    }

    impl MailDesk {
        fn token(&self, member: &str, address: &str) -> String {
            let links = self.folder.links().unwrap();
            let link = links.confirm(&id(member), &address.parse().unwrap());
            link.split_once('#').unwrap().1.to_owned()
        }

        fn confirmed(&self, member: &str) -> Option<String> {
            let subscription = self.folder.space(None).subscription(&id(member));
            subscription.unwrap().confirmed.map(String::from)
        }

        fn invite(&self, member: &str, address: &str) -> MailQueuing {
            let mut mails = self.first_mails(self.folder.space(None)).unwrap();
            mails.invite(&id(member), address, "link", EN).unwrap()
        }
    }

    #[test]
    fn an_owner_cannot_confirm_the_address_that_they_typed_for_a_member() {
        let (_dir, desk) = desk(9);
        assert_eq!(desk.invite("ann", "owner@example.org"), MailQueuing::Queued);
        let token = desk.token("ann", "owner@example.org");
        desk.enter(&id("ann"), ANN, EN, 1).unwrap();
        let refused = desk.confirm(&token, None, EN, 2);
        assert!(matches!(refused, Err(MailError::NotEntered)));
        desk.confirm(&token, Some(&id("owner")), EN, 2).unwrap();
        assert_eq!(desk.confirmed("ann"), None);
        desk.confirm(&desk.token("ann", ANN), None, EN, 3).unwrap();
        assert_eq!(desk.confirmed("ann").as_deref(), Some(ANN));
    }

    #[test]
    fn first_mails_need_an_enabled_space_a_free_mailbox_and_room() {
        let (_dir, desk) = desk(0);
        assert_eq!(desk.invite("ann", ANN), MailQueuing::Off);
        assert!(matches!(desk.enter(&id("ann"), ANN, EN, 1), Err(MailError::Off)));
        assert_eq!(desk.folder.space(None).members().unwrap(), []);
        desk.folder.space(None).set_limit(2).unwrap();
        for (member, address, expected) in [
            ("ann", "Ann <ann@example.org>", MailQueuing::Invalid),
            ("ann", ANN, MailQueuing::Queued),
            ("bob", "ANN+bob@example.org", MailQueuing::MailedBefore),
            ("bob", "bob@example.org", MailQueuing::Queued),
            ("cy", "cy@example.org", MailQueuing::LimitReached),
            // A newer link replaces one that was not sent yet.
            ("ann", ANN, MailQueuing::Queued),
        ] {
            assert_eq!(desk.invite(member, address), expected, "{member} {address}");
        }
    }

    #[test]
    fn a_member_enters_few_addresses_a_day() {
        let (_dir, desk) = desk(9);
        let enter = |number, now| desk.enter(&id("ann"), &format!("a{number}@example.org"), EN, now);
        for number in 0..ENTERED_MAX {
            enter(number, 1).unwrap();
            desk.remove(&id("ann")).unwrap();
        }
        assert!(matches!(enter(9, DAY_S), Err(MailError::TooMany)));
        enter(9, DAY_S + 1).unwrap();
    }

    #[test]
    fn unsubscribing_ends_mail_to_this_mailbox_only_and_blocks_it() {
        let (_dir, desk) = desk(9);
        let tag = |address: &str| desk.folder.links().unwrap().tag(&address.parse().unwrap());
        desk.confirm(&desk.token("ann", ANN), Some(&id("ann")), EN, 1).unwrap();
        desk.unsubscribe(&id("ann"), tag("owner@example.org")).unwrap();
        assert_eq!(desk.confirmed("ann").as_deref(), Some(ANN));
        desk.unsubscribe(&id("ann"), tag(ANN)).unwrap();
        assert_eq!(desk.confirmed("ann"), None);
        assert_eq!(desk.invite("bob", ANN), MailQueuing::MailedBefore);
    }

    #[test]
    fn an_erasure_deletes_what_was_entered_before_it() {
        let (_dir, desk) = desk(9);
        let space = desk.folder.space(None);
        desk.enter(&id("ann"), ANN, EN, 5).unwrap();
        for (erased_at, left) in [(4, 1), (5, 0)] {
            desk.erase(&id("ann"), erased_at).unwrap();
            assert_eq!(space.members().unwrap().len(), left);
            assert_eq!(space.outbox().names().unwrap().len(), left);
        }
    }

    #[test]
    fn the_language_is_kept_only_beside_an_address() {
        let (_dir, desk) = desk(9);
        let (space, ann) = (desk.folder.space(None), id("ann"));
        let language = || space.subscription(&ann).unwrap().language;
        desk.set_language(&ann, Language::PSEUDO).unwrap();
        assert_eq!(space.members().unwrap(), []);
        desk.enter(&ann, ANN, Language::PSEUDO, 1).unwrap();
        let name = space.outbox().names().unwrap().remove(0);
        let mail = space.outbox().get(&name).unwrap().unwrap();
        assert_eq!([mail.language, language()], [Language::PSEUDO; 2]);
        desk.confirm(&desk.token("ann", ANN), None, EN, 2).unwrap();
        assert_eq!(language(), EN);
        desk.set_language(&ann, Language::PSEUDO).unwrap();
        assert_eq!(language(), Language::PSEUDO);
    }
}
