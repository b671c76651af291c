//! The words of the mails to members.
//!
//! A mail to an address that is not confirmed contains nothing that an owner or a member has chosen, not even a name.
//! Mails about votes contain the title, but no description, ballot or count.

use aegis_answers::meetings::MeetingAnswer;
use aegis_answers::plain;
use aegis_crypto::{Digest, Hasher};
use aegis_explain::meeting::meeting_rules;
use aegis_explain::{ElectionOutcome, outcome_text, sentence, time};
use aegis_ledger::{AgentId, Method, Outcome};
use aegis_mailing::{MailAddress, MailLinks, MailPurpose, MailWarning, QueuedMail};
use lettre::Message;
use lettre::address::Envelope;
use lettre::message::SinglePart;

use super::announcement::Announcement;
use crate::cluster::NotifyingCluster;
use crate::comments::CommentNews;
use crate::mail::{Mailer, header};
use crate::outbound::DeliveryError;
use crate::voters::RemindedVote;

/// The most characters of a title.
const TITLE_CHARS_MAX: usize = 150;

/// A mail to one member.
pub(super) struct MemberLetter {
    pub(super) member: AgentId,
    to: MailAddress,
    subject: String,
    text: String,
    unsubscribe: String,
    /// Tells the mail apart from all others to this member. It stays the same when the mail is tried again.
    occasion: String,
}

/// Writes mails in the name of a cluster, with the links of its registrar.
pub(super) struct LetterWriter {
    pub(super) cluster: NotifyingCluster,
    pub(super) links: MailLinks,
}

impl LetterWriter {
    pub(super) fn queued(&self, mail: &QueuedMail, to: &MailAddress) -> MemberLetter {
        let site = plain(&self.cluster.name);
        let confirm = self.links.confirm(&mail.member, to);
        let only_mail = "If you did not expect this mail, ignore it. You will get no other.";
        let keys = self.cluster.page("keys").unwrap_or_default();
        let (subject, text) = match &mail.purpose {
            MailPurpose::Invitation { link, .. } => (
                "You are invited to vote",
                format!(
                    "A group that votes on {site} has invited you.\n\n\
                     1. To join, open this link in the browser in which you want to vote. It works once, so do not \
                     pass it on:\n\n{link}\n\n\
                     2. If you want mail when a vote opens, open this link afterwards in the same browser:\n\n{confirm}\n\n\
                     {only_mail}"
                ),
            ),
            MailPurpose::Confirmation { .. } => (
                "Confirm your mail address",
                format!(
                    "Somebody wants to get mail about votes on {site} at this address. If that was you, open this \
                     link and choose Confirm:\n\n{confirm}\n\n{only_mail}"
                ),
            ),
            MailPurpose::Warning(MailWarning::KeyRequested) => (
                "Somebody has asked for a new key in your name",
                format!(
                    "An owner of your group has asked for a replacement key for you. Whoever gets this key can vote \
                     in your name. It can work after two days, or earlier if an operator approves it.\n\n\
                     If you have lost your device and asked for help, you do not need to do anything. If not, \
                     refuse the key now under Your keys, in the browser in which you vote:\n\n{keys}"
                ),
            ),
            MailPurpose::Warning(MailWarning::KeyAdded) => (
                "A new key can vote in your name",
                format!(
                    "A new device or recovery code can now vote in your name.\n\n\
                     If it is yours, you do not need to do anything. If not, tell whoever runs {site}, check your \
                     open votes, and revoke the key under Your keys:\n\n{keys}"
                ),
            ),
            MailPurpose::Warning(MailWarning::ErasureOrdered) => (
                "Your texts and your address will be erased",
                format!(
                    "You, an owner of your group or whoever runs {site} has ordered that the texts that you wrote \
                     are erased. This usually happens after seven days, and also deletes your mail address.\n\n\
                     You will then get no mail about votes, and no warning if somebody asks for a key in your name. \
                     If you still want them, enter your address again afterwards:\n\n{}",
                    self.cluster.page("mail").unwrap_or_default()
                ),
            ),
        };
        MemberLetter {
            member: mail.member.clone(),
            to: to.clone(),
            subject: format!("[{site}] {subject}"),
            text,
            unsubscribe: self.links.unsubscribe(&mail.member, to),
            occasion: format!("{subject} {}", mail.until),
        }
    }

    pub(super) fn about_comments(&self, news: &CommentNews, to: &MailAddress) -> MemberLetter {
        let page = self.cluster.page(&news.page());
        let link = page.map_or_else(String::new, |page| format!("\n\nRead and answer: {page}"));
        MemberLetter {
            member: news.recipient.clone(),
            to: to.clone(),
            subject: format!("[{}] {}", plain(&self.cluster.name), news.heading()),
            text: format!("{}{link}", news.sentence()),
            unsubscribe: self.links.unsubscribe(&news.recipient, to),
            occasion: news.occasion(),
        }
    }

    pub(super) fn about_meeting(
        &self,
        meeting: &MeetingAnswer,
        group: &str,
        member: &AgentId,
        to: &MailAddress,
    ) -> MemberLetter {
        let (group, title) = (plain(group), short_title(&meeting.title));
        let texts = meeting
            .notice
            .iter()
            .flat_map(|notice| &notice.agenda)
            .map(|line| plain(line));
        let votes = meeting
            .items
            .iter()
            .filter(|item| item.is_noticed && item.amends.is_none());
        let agenda = texts.chain(votes.map(|item| format!("Vote: {}", plain(&item.title))));
        let agenda: String = agenda.map(|line| format!("    - {line}\n")).collect();
        let start = time::local(meeting.starts_at.timestamp());
        let (place, rules) = (
            plain(&meeting.place),
            meeting_rules(&meeting.rules.rules()).join("\n"),
        );
        let page = self
            .cluster
            .page(&format!("meetings/{}", meeting.meeting_id));
        let link = page.map_or_else(String::new, |page| {
            format!("\n\nRead the proposals, or give a proxy: {page}")
        });
        MemberLetter {
            member: member.clone(),
            to: to.clone(),
            subject: format!("[{group}] Meeting: {title}"),
            text: format!(
                "You are called to a meeting of {group}:\n\n    {title}\n    {start}\n    {place}\n\nAgenda:\n{agenda}\n{rules}{link}"
            ),
            unsubscribe: self.links.unsubscribe(member, to),
            occasion: format!("{} notice", meeting.meeting_id),
        }
    }

    /// `group` is the name of the vote's space.
    pub(super) fn about_vote(
        &self,
        (vote, announcement): (&RemindedVote, &Announcement),
        group: &str,
        member: &AgentId,
        to: &MailAddress,
    ) -> MemberLetter {
        let (group, title) = (plain(group), short_title(&vote.0.title));
        let (heading, news, details, action) = match announcement {
            Announcement::Opened { until, .. } => (
                "Vote",
                match vote.0.state.round {
                    1 => format!("A vote is open in {group}"),
                    round => format!("Everybody in {group} votes again, in round {round}"),
                },
                vote.time_to_vote(*until),
                "Read it and vote",
            ),
            Announcement::Reminder { until } => {
                let repeated = vote.repeated().map(|why| sentence(&why) + "\n");
                let repeated = repeated.unwrap_or_default();
                (
                    "Reminder",
                    format!("Your vote is still missing in {group}"),
                    format!("{repeated}{}", vote.time_to_vote(*until)),
                    "Read it and vote",
                )
            }
            Announcement::Result { outcome, .. } => (
                "Result",
                format!("A vote has ended in {group}"),
                result(vote, outcome.known()),
                "See the count and the proof",
            ),
            Announcement::ReportDue => (
                "Report",
                format!("Your report on a decision is due in {group}"),
                "Did it have the effect that you expected?".to_owned(),
                "Read it and report",
            ),
        };
        let page = self.cluster.page_of(*vote.0.proposal_id);
        let link = page.map_or_else(String::new, |page| format!("\n{action}: {page}"));
        MemberLetter {
            member: member.clone(),
            to: to.clone(),
            subject: format!("[{group}] {heading}: {title}"),
            text: format!("{news}:\n\n    {title}\n\n{details}{link}"),
            unsubscribe: self.links.unsubscribe(member, to),
            occasion: format!("{} {}", vote.0.proposal_id, announcement.name(vote)),
        }
    }
}

/// A title on one line, so that it cannot pass for another part of the mail.
fn short_title(title: &str) -> String {
    let title = plain(title);
    match title.char_indices().nth(TITLE_CHARS_MAX) {
        Some((end, _)) => format!("{}…", title.split_at(end).0),
        None => title,
    }
}

fn result(vote: &RemindedVote, outcome: Option<Outcome>) -> String {
    let proposal = &vote.0;
    match (outcome, ElectionOutcome::with_names(proposal, short_title)) {
        (Some(Outcome::Approved), _) if proposal.method == Method::Budget => {
            "The budget is decided.".to_owned()
        }
        (Some(Outcome::Approved | Outcome::NoConsensus), Some(election)) => {
            // A line never begins with a label, so that no label can pass for another part of the mail.
            format!("Result: {}", election.sentences().join(" "))
        }
        (Some(outcome), _) => sentence(&outcome_text(outcome)),
        (None, _) => "Voting is over.".to_owned(),
    }
}

impl MemberLetter {
    pub(super) fn message(
        &self,
        mailer: &Mailer,
        cluster_id: &Digest,
    ) -> Result<Message, DeliveryError> {
        let id = Hasher::tagged("aegis/member-mail/1")
            .digest(cluster_id)
            .bytes(self.unsubscribe.as_bytes())
            .bytes(self.occasion.as_bytes())
            .finish();
        let unsubscribe = &self.unsubscribe;
        let text = format!("{}\n\n-- \nUnsubscribe: {unsubscribe}\n", self.text);
        let one_click = "List-Unsubscribe=One-Click".to_owned();
        let build = || -> Result<Message, Box<dyn std::error::Error>> {
            let envelope =
                Envelope::new(Some(mailer.sender()), vec![self.to.to_string().parse()?])?;
            // Whoever types an address can put words into its suffix, so the reader does not see that part.
            let shown: lettre::Address = self.to.without_suffix().to_string().parse()?;
            Ok(mailer
                .head(shown.into(), &self.subject, &id)
                .envelope(envelope)
                .raw_header(header("List-Unsubscribe", format!("<{unsubscribe}>")))
                .raw_header(header("List-Unsubscribe-Post", one_click))
                .singlepart(SinglePart::plain(text))?)
        };
        build().map_err(|error| DeliveryError::because(error.to_string()))
    }
}

#[cfg(test)]
mod tests {
    use aegis_mailing::MailFolder;

    use super::*;
    use crate::cluster::tests::cluster;
    use crate::members::announcement::tests::closed;
    use crate::voters::tests::time;

    fn writer() -> LetterWriter {
        let dir = tempfile::tempdir().unwrap();
        let folder = MailFolder::of_registrar(dir.path());
        folder
            .prepare("https://prod.example.org/registrar")
            .unwrap();
        LetterWriter {
            cluster: cluster("prod"),
            links: folder.links().unwrap(),
        }
    }

    fn message(letter: &MemberLetter) -> Message {
        let from = "aegis@example.org".parse().unwrap();
        let mailer = Mailer::new("smtp://mail.example.org", &from).unwrap();
        letter.message(&mailer, &Digest::ZERO).unwrap()
    }

    fn head(message: &Message) -> String {
        let text = String::from_utf8(message.formatted()).unwrap();
        let head = text.split_once("\r\n\r\n").unwrap().0;
        head.replace("\r\n ", " ").replace("  ", " ")
    }

    #[test]
    fn a_first_mail_has_no_chosen_words_and_can_be_stopped_with_one_click() {
        let to: MailAddress = "ann+buy.pills@example.org".parse().unwrap();
        let mail = QueuedMail {
            member: "buy.pills".parse().unwrap(),
            until: 0,
            purpose: MailPurpose::Confirmation { to: to.clone() },
        };
        let letter = writer().queued(&mail, &to);
        let message = message(&letter);
        let head = head(&message);
        assert!(!head.contains("buy.pills") && !letter.text.contains("buy.pills"));
        assert_eq!(message.envelope().to()[0].to_string(), to.to_string());
        for line in [
            "To: ann@example.org",
            &format!("List-Unsubscribe: <{}>", letter.unsubscribe),
            "List-Unsubscribe-Post: List-Unsubscribe=One-Click",
        ] {
            assert!(head.lines().any(|found| found == line), "{line}: {head}");
        }
    }

    #[test]
    fn a_result_names_a_tie_with_its_winner() {
        let mut vote = closed(Outcome::Approved);
        let [a, b]: [aegis_ledger::OptionId; 2] = ["a", "b"].map(|id| id.parse().unwrap());
        vote.0.core.options = serde_json::from_str(r#"["a", "b"]"#).unwrap();
        vote.0.core.content =
            serde_json::from_str(r#"{"alternatives": ["Zoë", "Bo\nBcc"]}"#).unwrap();
        (vote.0.state.winner, vote.0.state.tied) = (Some(a.clone()), vec![a, b]);
        let tied = "Result: Zoë and Bo\u{fffd}Bcc are tied.";
        let told = result(&vote, Some(Outcome::Approved));
        assert_eq!(told, format!("{tied} By the rule for ties, Zoë wins."));
        vote.0.state.winner = None;
        let told = result(&vote, Some(Outcome::NoConsensus));
        assert_eq!(told, format!("{tied} In this vote, a tie decides nothing."));
    }

    #[test]
    fn a_title_stays_text_and_a_result_has_no_count() {
        let mut vote = closed(Outcome::NoQuorum);
        vote.0.core.title = "Roof\r\nBcc: eve@example.org =?utf-8?q?=0A?=".to_owned();
        let result = Announcement::Result {
            at: time("2027-01-08T09:00:00Z"),
            outcome: Outcome::NoQuorum.into(),
        };
        let (member, to) = ("ann".parse().unwrap(), "ann@example.org".parse().unwrap());
        let letter = writer().about_vote((&vote, &result), "Süd\n", &member, &to);
        assert_eq!(
            letter.text,
            "A vote has ended in Süd\u{fffd}:\n\n    Roof\u{fffd}\u{fffd}Bcc: eve@example.org =?utf-8?q?=0A?=\n\n\
             No quorum: too few took part.\nSee the count and the proof: https://prod.example.org/prop_7"
        );
        let head = head(&message(&letter));
        assert!(!head.contains("Bcc") && !head.contains("?q?"), "{head}");
    }
}
