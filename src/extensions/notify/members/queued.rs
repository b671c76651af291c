//! Sends the mails in the outbox of a space.

use aegis_language::Language;
use aegis_ledger::AgentId;
use aegis_mailing::{MailFolder, MailPurpose, MailWarning, QueuedMail, QueuedName, SpaceMail};
use jiff::Timestamp;

use super::letters::LetterRecipient;
use super::post::{Allowance, Post, PostResult, TURN_MAX};
use crate::error::NotifyError;

/// How long a warning waits for the mail server, in seconds.
const WARNING_VALID_S: i64 = 7 * 86_400;

/// Puts a warning into the outbox, if the member gets mail.
pub(super) fn warn(folder: &MailFolder, member: AgentId, warning: MailWarning) -> Result<(), NotifyError> {
    let space = folder.space_of(&member);
    if space.limit()? == 0 || space.subscription(&member)?.confirmed.is_none() {
        return Ok(());
    }
    let name = QueuedName::Warning(warning, member.clone());
    let mail = QueuedMail {
        member,
        until: Timestamp::now().as_second() + WARNING_VALID_S,
        purpose: MailPurpose::Warning(warning),
        language: Language::default(),
    };
    Ok(space.outbox().put(&name, &mail)?)
}

/// Takes one turn for a space.
pub(super) async fn send(folder: &MailFolder, space: &SpaceMail, post: &mut Post) -> Result<(), NotifyError> {
    let (names, limit) = (space.outbox().names()?, space.limit()?);
    let about = space.name().to_owned();
    if names.is_empty() || limit == 0 {
        post.retries.forget(&about);
        return Ok(());
    }
    let mut left = TURN_MAX;
    for name in names {
        let attempt = (about.clone(), name.to_string());
        let allowance = match &name {
            QueuedName::First(_) => Allowance::Space(space, limit),
            QueuedName::Warning(_, member) => Allowance::Warnings(member),
        };
        if post.retries.at(&attempt) > Timestamp::now() {
            continue;
        }
        match (post.delay(&allowance).await?, &name) {
            (None, _) => {}
            // All further mails have the same allowance.
            (Some(_), QueuedName::First(_)) => break,
            (Some(_), _) => continue,
        }
        let Some((mail, to)) = read_sendable(folder, space, &name)? else {
            space.outbox().remove(&name)?;
            continue;
        };
        let letter = post.writer(folder)?.queued(&mail, &to);
        // After a crash, the block keeps a first mail from being sent again. A warning is rather repeated than lost.
        if let QueuedName::First(mailbox) = &name {
            folder.block(*mailbox)?;
        }
        let result = post.send(attempt, &allowance, &letter).await?;
        if let (QueuedName::First(mailbox), false) = (&name, result == PostResult::Sent) {
            folder.unblock(*mailbox)?;
        }
        if !matches!(result, PostResult::Failed(_)) {
            space.outbox().remove(&name)?;
        }
        left -= 1;
        if left == 0 {
            break;
        }
    }
    post.hang_up().await;
    Ok(())
}

/// Returns a waiting mail with its recipient, unless it must not be sent any more.
fn read_sendable(
    folder: &MailFolder,
    space: &SpaceMail,
    name: &QueuedName,
) -> Result<Option<(QueuedMail, LetterRecipient)>, NotifyError> {
    let mail = space.outbox().get(name)?;
    let Some(mail) = mail.filter(|mail| mail.until > Timestamp::now().as_second()) else {
        return Ok(None);
    };
    if let QueuedName::First(mailbox) = name
        && folder.is_blocked(*mailbox)?
    {
        return Ok(None);
    }
    let to = match &mail.purpose {
        MailPurpose::Invitation { to, .. } | MailPurpose::Confirmation { to } => {
            Some(LetterRecipient { member: mail.member.clone(), address: to.clone(), language: mail.language })
        }
        MailPurpose::Warning(_) => LetterRecipient::subscribed(&mail.member, space.subscription(&mail.member)?),
    };
    Ok(to.map(|to| (mail, to)))
}

#[cfg(test)]
mod tests {
    use std::path::Path;
    use std::sync::Arc;

    use aegis_mailing::MailSubscription;
    use aegis_probes::WatchedTask;
    use tokio::sync::mpsc;

    use super::*;
    use crate::cluster::tests::cluster;
    use crate::mail::Mailer;
    use crate::mail::tests::{Behaviour, server, server_for};
    use crate::members::records::MemberRecords;
    use crate::notes::Notes;

    fn post_to(port: u16, dir: &Path) -> (Post, mpsc::Receiver<String>) {
        let from = "aegis@example.org".parse().unwrap();
        let mailer = Arc::new(Mailer::new(&format!("smtp://127.0.0.1:{port}"), &from).unwrap());
        let (notes, unread) = mpsc::channel(16);
        let records = MemberRecords::open(dir).unwrap();
        (Post::new(mailer, cluster("prod"), records, Notes(notes), WatchedTask::default()).unwrap(), unread)
    }

    /// Takes one turn like a notifier that has just started. Returns the lines that the server has received.
    async fn session(dir: &Path, behaviour: Behaviour) -> Vec<String> {
        let (port, received) = server(behaviour).await;
        let (mut post, _unread) = post_to(port, dir);
        let folder = MailFolder::of_registrar(dir);
        send(&folder, &folder.space(None), &mut post).await.unwrap();
        received.await.unwrap()
    }

    /// Takes one turn, and returns the recipients that the server was offered.
    async fn turn(dir: &Path, behaviour: Behaviour) -> Vec<String> {
        let lines = session(dir, behaviour).await.into_iter();
        let recipients = lines.filter_map(|line| Some(line.strip_prefix("RCPT TO:")?.to_owned()));
        recipients.collect()
    }

    fn enabled(dir: &Path, limit: u32) -> MailFolder {
        let folder = MailFolder::of_registrar(dir);
        folder.prepare("https://prod.example.org/registrar").unwrap();
        folder.space(None).set_limit(limit).unwrap();
        folder
    }

    fn enter(folder: &MailFolder, address: &str) {
        let to = address.parse().unwrap();
        let name = QueuedName::First(folder.links().unwrap().tag(&to));
        let mail = QueuedMail {
            member: "ann".parse().unwrap(),
            until: i64::MAX,
            purpose: MailPurpose::Confirmation { to },
            language: Language::ENGLISH,
        };
        folder.space(None).outbox().put(&name, &mail).unwrap();
    }

    #[tokio::test]
    async fn a_mailbox_gets_one_mail_even_if_the_first_attempt_fails() {
        let dir = tempfile::tempdir().unwrap();
        let folder = enabled(dir.path(), 2);
        enter(&folder, "ann@example.org");
        for behaviour in [Behaviour::Refuses, Behaviour::Takes] {
            assert_eq!(turn(dir.path(), behaviour).await, ["<ann@example.org>"]);
        }
        enter(&folder, "Ann+again@example.org");
        assert_eq!(turn(dir.path(), Behaviour::Takes).await, [""; 0]);
        assert_eq!(folder.space(None).outbox().names().unwrap(), []);
    }

    #[tokio::test]
    async fn only_a_refused_recipient_is_given_up_and_leaves_the_notifier_healthy() {
        for (behaviour, is_given_up) in [(Behaviour::Refuses, true), (Behaviour::HasAFullMailbox, false)] {
            let dir = tempfile::tempdir().unwrap();
            let (folder, member) = (enabled(dir.path(), 9), "ann".parse::<AgentId>().unwrap());
            let (port, _received) = server_for(3, behaviour).await;
            let (mut post, _unread) = post_to(port, dir.path());
            let address = "ann@example.org".parse().unwrap();
            let to = LetterRecipient { member: member.clone(), address, language: Language::ENGLISH };
            let purpose = MailPurpose::Warning(MailWarning::KeyAdded);
            let mail = QueuedMail { member: member.clone(), until: i64::MAX, purpose, language: Language::ENGLISH };
            let letter = post.writer(&folder).unwrap().queued(&mail, &to);
            for attempt in 1..=3 {
                let result = post.send(Default::default(), &Allowance::Warnings(&member), &letter).await.unwrap();
                assert_eq!(result == PostResult::GivenUp, is_given_up && attempt == 3, "{behaviour:?}");
                assert_eq!(post.retries.task.behind().is_none(), is_given_up, "{behaviour:?}");
            }
        }
    }

    #[tokio::test]
    async fn the_daily_limit_survives_a_restart_and_does_not_hold_back_warnings() {
        let dir = tempfile::tempdir().unwrap();
        let folder = enabled(dir.path(), 2);
        for name in ["a", "b", "c"] {
            enter(&folder, &format!("{name}@example.org"));
        }
        assert_eq!(turn(dir.path(), Behaviour::Takes).await.len(), 2);
        let member: AgentId = "ann".parse().unwrap();
        let subscription =
            MailSubscription { confirmed: "ann@example.org".parse().ok(), ..MailSubscription::default() };
        folder.space(None).save(&member, &subscription).unwrap();
        warn(&folder, member, MailWarning::KeyRequested).unwrap();
        assert_eq!(turn(dir.path(), Behaviour::Takes).await, ["<ann@example.org>"]);
        folder.space(None).set_limit(3).unwrap();
        assert_eq!(turn(dir.path(), Behaviour::Takes).await.len(), 1);
    }

    #[tokio::test]
    async fn a_warning_is_queued_in_english_and_sent_in_the_language_of_its_member() {
        let dir = tempfile::tempdir().unwrap();
        let folder = enabled(dir.path(), 2);
        let member: AgentId = "ann".parse().unwrap();
        for language in Language::all().chain([Language::PSEUDO]) {
            let subscription =
                MailSubscription { confirmed: "ann@example.org".parse().ok(), language, ..MailSubscription::default() };
            folder.space(None).save(&member, &subscription).unwrap();
            warn(&folder, member.clone(), MailWarning::KeyAdded).unwrap();
            let lines = session(dir.path(), Behaviour::Takes).await;
            assert!(lines.contains(&format!("Content-Language: {}", language.tag())), "{lines:#?}");
            for english in ["A new key can vote", "Unsubscribe: https"] {
                let is_found = lines.iter().any(|line| line.contains(english));
                assert_eq!(is_found, language == Language::ENGLISH, "{lines:#?}");
            }
        }
    }
}
