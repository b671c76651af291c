//! Hands the mails for members to the mail server, within the daily limits.

use std::sync::Arc;

use aegis_ledger::AgentId;
use aegis_mailing::{MailFolder, SpaceMail};
use aegis_probes::WatchedTask;
use jiff::{SignedDuration, Timestamp};

use super::letters::{LetterWriter, MemberLetter};
use super::records::{DailyCounts, MemberRecords};
use crate::cluster::NotifyingCluster;
use crate::error::NotifyError;
use crate::mail::Mailer;
use crate::notes::Notes;
use crate::outbound::DeliveryError;
use crate::schedule::{AddressedMessage, Retries};

/// The most people who are considered in one turn.
pub(super) const TURN_MAX: usize = 100;
/// The most warnings that a member gets in a day.
const WARNINGS_A_DAY: u32 = 5;
/// The most mails about comments that a member gets in a day.
const COMMENT_MAILS_A_DAY: u32 = 5;
/// A mail whose recipient the server refuses permanently is given up after this many attempts.
const REFUSALS_MAX: u32 = 3;
/// The pause after which a limit is read again, since the operator may raise it.
const LIMIT_PAUSE: SignedDuration = SignedDuration::from_secs(60);
const DAY_S: i64 = 86_400;

/// The number of mails that may be sent in a day for one purpose.
pub(super) enum Allowance<'a> {
    Space(&'a SpaceMail, u32),
    /// Warnings do not count towards the limit of the space. Otherwise an owner could use it up before asking for a
    /// member's key.
    Warnings(&'a AgentId),
    /// Mails about comments do not count either. Otherwise any member could hold back the mails about votes.
    Comments(&'a AgentId),
}

impl Allowance<'_> {
    const fn mails_a_day(&self) -> u32 {
        match self {
            Self::Space(_, limit) => *limit,
            Self::Warnings(_) => WARNINGS_A_DAY,
            Self::Comments(_) => COMMENT_MAILS_A_DAY,
        }
    }
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum PostResult {
    Sent,
    /// The server has refused the recipient for good.
    GivenUp,
    /// The mail can be tried again from this time on.
    Failed(Timestamp),
}

pub(super) struct Post {
    mailer: Arc<Mailer>,
    /// Its name is the title of the cluster's look, if there is one.
    pub(super) cluster: NotifyingCluster,
    pub(super) notes: Notes,
    pub(super) retries: Retries,
    records: MemberRecords,
    counts: DailyCounts,
}

impl Post {
    pub(super) fn new(
        mailer: Arc<Mailer>,
        cluster: NotifyingCluster,
        records: MemberRecords,
        notes: Notes,
        task: WatchedTask,
    ) -> Result<Self, NotifyError> {
        Ok(Self { mailer, cluster, notes, retries: Retries::new(task), counts: records.counts()?, records })
    }

    pub(super) fn writer(&self, folder: &MailFolder) -> Result<LetterWriter, NotifyError> {
        Ok(LetterWriter { cluster: self.cluster.clone(), links: folder.links()? })
    }

    /// The counter of today's mails.
    fn count(&mut self, allowance: &Allowance<'_>) -> &mut u32 {
        let day = Timestamp::now().as_second().div_euclid(DAY_S);
        if self.counts.day != day {
            self.counts = DailyCounts { day, ..DailyCounts::default() };
        }
        let counts = &mut self.counts;
        match allowance {
            Allowance::Space(space, _) => counts.spaces.entry(space.name().to_owned()).or_default(),
            Allowance::Warnings(member) => counts.warnings.entry((*member).clone()).or_default(),
            Allowance::Comments(member) => counts.comments.entry((*member).clone()).or_default(),
        }
    }

    /// Connects to the server. Returns when to ask again if no mail of this allowance can be sent now.
    pub(super) async fn delay(&mut self, allowance: &Allowance<'_>) -> Result<Option<Timestamp>, NotifyError> {
        let now = Timestamp::now();
        if *self.count(allowance) >= allowance.mails_a_day() {
            return Ok(Some(now + LIMIT_PAUSE));
        }
        let connecting = AddressedMessage::default();
        let at = self.retries.at(&connecting);
        if at > now {
            return Ok(Some(at));
        }
        match self.mailer.queue.connect().await {
            Ok(()) => {
                self.retries.succeed(&connecting);
                Ok(None)
            }
            Err(error) => self.fail(connecting, "members", &error).await.map(Some),
        }
    }

    /// Sends a mail, once [`delay`](Self::delay) has allowed it. Its attempts are counted under the name `attempt`.
    pub(super) async fn send(
        &mut self,
        attempt: AddressedMessage,
        allowance: &Allowance<'_>,
        letter: &MemberLetter,
    ) -> Result<PostResult, NotifyError> {
        *self.count(allowance) += 1;
        self.records.keep_counts(&self.counts)?;
        let member = letter.member.as_str();
        let result = match self.hand_over(letter).await {
            Ok(()) => PostResult::Sent,
            Err(error)
                if error.retry_after.is_some()
                    && error.is_recipients_fault
                    && self.retries.refusals(&attempt) + 1 >= REFUSALS_MAX =>
            {
                self.notes.say(format!("gave up a mail to {member}: {error}")).await?;
                PostResult::GivenUp
            }
            Err(error) => {
                let count = self.count(allowance);
                *count = count.saturating_sub(1);
                self.records.keep_counts(&self.counts)?;
                return self.fail(attempt, member, &error).await.map(PostResult::Failed);
            }
        };
        self.retries.succeed(&attempt);
        if let Allowance::Space(space, limit) = allowance
            && *self.count(allowance) == *limit
        {
            let space = space.name();
            let note = format!(
                "the space {space} has reached its limit of {limit} mails a day; further mails wait until 00:00 UTC"
            );
            self.notes.say(note).await?;
        }
        Ok(result)
    }

    async fn hand_over(&self, letter: &MemberLetter) -> Result<(), DeliveryError> {
        let message = letter.message(&self.mailer, &self.cluster.id)?;
        self.mailer.queue.send(&message).await.map(drop)
    }

    /// Records a failure, and returns the time of the next attempt.
    async fn fail(
        &mut self,
        attempt: AddressedMessage,
        whom: &str,
        error: &DeliveryError,
    ) -> Result<Timestamp, NotifyError> {
        // Members enter their own addresses, so a wrong one must not raise an alert.
        let pause = if error.is_recipients_fault {
            self.retries.fail_unreported(attempt, error)
        } else {
            self.retries.fail(attempt, error)
        };
        let again = pause.as_secs();
        let note = format!("cannot send mail to {whom}: {error}; next attempt in {again} s");
        self.notes.say(note).await?;
        Ok(Timestamp::now() + pause)
    }

    pub(super) async fn hang_up(&self) {
        self.mailer.queue.hang_up().await;
    }
}
