//! The words of the mails to members, each in the language of its recipient.
//!
//! A mail to an address that is not confirmed contains nothing that an owner or a member has chosen, not even a name.
//! Mails about votes contain the title, but no description, ballot or count.

use aegis_answers::meetings::MeetingAnswer;
use aegis_answers::plain;
use aegis_crypto::{Digest, Hasher};
use aegis_explain::meeting::{labelled_title, meeting_rules};
use aegis_explain::{ElectionOutcome, outcome_text};
use aegis_language::{Language, Text, ToText, t};
use aegis_ledger::{AgentId, Method, Outcome, Status};
use aegis_mailing::{MailAddress, MailLinks, MailPurpose, MailSubscription, MailWarning, QueuedMail};
use lettre::Message;
use lettre::address::Envelope;
use lettre::message::SinglePart;

use super::announcement::Announcement;
use crate::cluster::NotifyingCluster;
use crate::comments::CommentNews;
use crate::mail::{Mailer, header};
use crate::outbound::DeliveryError;
use crate::voters::{RemindedVote, local_time};

/// The most characters of a title.
const TITLE_CHARS_MAX: usize = 150;

pub(super) struct LetterRecipient {
    pub(super) member: AgentId,
    pub(super) address: MailAddress,
    pub(super) language: Language,
}

impl LetterRecipient {
    /// Returns `None` unless the member has confirmed an address.
    pub(super) fn subscribed(member: &AgentId, subscription: MailSubscription) -> Option<Self> {
        Some(Self { member: member.clone(), address: subscription.confirmed?, language: subscription.language })
    }
}

/// A mail to one member.
pub(super) struct MemberLetter {
    pub(super) member: AgentId,
    to: MailAddress,
    language: Language,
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
    /// `sender` is the name of the group or the site, with which the subject begins.
    fn letter(
        &self,
        to: &LetterRecipient,
        sender: &str,
        subject: &Text,
        text: &Text,
        occasion: String,
    ) -> MemberLetter {
        let unsubscribe = self.links.unsubscribe(&to.member, &to.address);
        MemberLetter {
            member: to.member.clone(),
            to: to.address.clone(),
            language: to.language,
            subject: format!("[{sender}] {}", subject.in_language(to.language)),
            text: text.in_language(to.language),
            unsubscribe,
            occasion,
        }
    }

    pub(super) fn queued(&self, mail: &QueuedMail, to: &LetterRecipient) -> MemberLetter {
        let site = plain(&self.cluster.name);
        let confirm = self.links.confirm(&to.member, &to.address);
        let only_mail = t!("letter-if-you-did");
        let keys = self.cluster.page("keys").unwrap_or_default();
        let (subject, text) = match &mail.purpose {
            MailPurpose::Invitation { link, .. } => {
                (t!("letter-invitation-subject"), paragraphs([t!("letter-invitation", site, link, confirm), only_mail]))
            }
            MailPurpose::Confirmation { .. } => {
                (t!("letter-confirmation-subject"), paragraphs([t!("letter-confirmation", site, confirm), only_mail]))
            }
            MailPurpose::Warning(MailWarning::KeyRequested) => {
                (t!("letter-key-requested-subject"), t!("letter-key-requested", keys))
            }
            MailPurpose::Warning(MailWarning::KeyAdded) => {
                (t!("letter-key-added-subject"), t!("letter-key-added", site, keys))
            }
            MailPurpose::Warning(MailWarning::ErasureOrdered) => (
                t!("letter-erasure-subject"),
                t!("letter-erasure", page = self.cluster.page("mail").unwrap_or_default(), site),
            ),
        };
        self.letter(to, &site, &subject, &text, format!("{subject} {}", mail.until))
    }

    pub(super) fn about_comments(&self, news: &CommentNews, to: &LetterRecipient) -> MemberLetter {
        let page = self.cluster.page(&news.page());
        let link = page.map(|page| t!("letter-read-answer", page));
        let text = paragraphs([Some(news.sentence()), link]);
        self.letter(to, &plain(&self.cluster.name), &news.heading(), &text, news.occasion())
    }

    pub(super) fn about_meeting(&self, meeting: &MeetingAnswer, group: &str, to: &LetterRecipient) -> MemberLetter {
        let (group, title) = (plain(group), short_title(&meeting.title));
        let (before, after) = meeting.agenda_texts();
        let text = |line: &String| Text::verbatim(plain(line));
        let votes = meeting
            .items
            .iter()
            .filter(|item| item.is_noticed && item.amended_motion().is_none() && item.status != Status::Cancelled)
            .map(|item| t!("letter-vote-title", title = plain(&item.title)));
        let agenda = before.iter().map(text).chain(votes).chain(after.iter().map(text));
        let agenda = (1..)
            .zip(agenda)
            .map(|(number, line): (u32, _)| indented("    ", Text::joined([Text::number(number), line], ". ")));
        let start = local_time(meeting.starts_at.timestamp());
        let facts = [title.to_text(), start, plain(&meeting.place).to_text()];
        let page = self.cluster.page(&format!("meetings/{}", meeting.meeting_id));
        let text = paragraphs([
            t!("letter-you-called-meeting", group),
            lines(facts.map(|fact| indented("    ", fact))),
            lines([t!("letter-agenda")].into_iter().chain(agenda)),
            lines(meeting_rules(&meeting.rules.rules())),
            page.map(|page| t!("letter-read-proposals-give-proxy", page)).to_text(),
        ]);
        let subject = t!("letter-meeting-title", title);
        self.letter(to, &group, &subject, &text, format!("{} notice", meeting.meeting_id))
    }

    /// `group` is the name of the vote's space.
    pub(super) fn about_vote(
        &self,
        (vote, announcement): (&RemindedVote, &Announcement),
        group: &str,
        to: &LetterRecipient,
    ) -> MemberLetter {
        let (group, title) = (plain(group), labelled_title(&short_title(&vote.0.title), vote.0.amended_motion()));
        let page = self.cluster.page_of(*vote.0.proposal_id);
        let (subject, news, details, link) = match announcement {
            Announcement::Opened { until, .. } => (
                t!("letter-vote-title", title),
                match vote.0.state.round {
                    1 => t!("letter-vote-open", group),
                    round => t!("letter-everybody-votes-again-round", group, round),
                },
                vote.time_to_vote(*until),
                t!("letter-read-vote", page),
            ),
            Announcement::Reminder { until } => (
                t!("letter-reminder-title", title),
                t!("letter-your-vote-still-missing", group),
                lines([vote.repeated(), Some(vote.time_to_vote(*until))]),
                t!("letter-read-vote", page),
            ),
            Announcement::Result { outcome, .. } => (
                t!("letter-result-title", title),
                t!("letter-vote-ended", group),
                result(vote, outcome.known()),
                t!("letter-see-count-proof", page),
            ),
            Announcement::ReportDue => (
                t!("letter-report-title", title),
                t!("letter-your-report-decision-due", group),
                t!("letter-did-effect-you-expected"),
                t!("letter-read-report", page),
            ),
        };
        let details = lines([Some(details), page.and(Some(link))]);
        let text = paragraphs([news, indented("    ", title.to_text()), details]);
        let occasion = format!("{} {}", vote.0.proposal_id, announcement.name(vote));
        self.letter(to, &group, &subject, &text, occasion)
    }
}

fn paragraphs(parts: impl IntoIterator<Item: ToText>) -> Text {
    Text::joined(parts, "\n\n")
}

fn lines(parts: impl IntoIterator<Item: ToText>) -> Text {
    Text::joined(parts, "\n")
}

fn indented(indent: &str, line: Text) -> Text {
    Text::joined([indent.to_text(), line], "")
}

/// A title on one line, so that it cannot pass for another part of the mail.
fn short_title(title: &str) -> String {
    let title = plain(title);
    match title.char_indices().nth(TITLE_CHARS_MAX) {
        Some((end, _)) => format!("{}…", title.split_at(end).0),
        None => title,
    }
}

fn result(vote: &RemindedVote, outcome: Option<Outcome>) -> Text {
    let proposal = &vote.0;
    match (outcome, ElectionOutcome::with_names(proposal, short_title)) {
        (Some(Outcome::Approved), _) if proposal.method == Method::Budget => {
            t!("letter-budget-decided")
        }
        (Some(Outcome::Approved | Outcome::NoConsensus), Some(election)) => {
            // A line never begins with a label, so that no label can pass for another part of the mail.
            t!("letter-election-result", sentences = Text::paragraph(election.sentences()))
        }
        (Some(outcome), _) => outcome_text(outcome).sentence(),
        (None, _) => t!("letter-voting-over"),
    }
}

impl MemberLetter {
    pub(super) fn message(&self, mailer: &Mailer, cluster_id: &Digest) -> Result<Message, DeliveryError> {
        let id = Hasher::tagged("aegis/member-mail/1")
            .digest(cluster_id)
            .bytes(self.unsubscribe.as_bytes())
            .bytes(self.occasion.as_bytes())
            .finish();
        let unsubscribe = &self.unsubscribe;
        let footer = t!("letter-footer", unsubscribe).in_language(self.language);
        let text = format!("{}\n\n-- \n{footer}\n", self.text);
        let one_click = "List-Unsubscribe=One-Click".to_owned();
        let build = || -> Result<Message, Box<dyn std::error::Error>> {
            let envelope = Envelope::new(Some(mailer.sender()), vec![self.to.to_string().parse()?])?;
            // Whoever types an address can put words into its suffix, so the reader does not see that part.
            let shown: lettre::Address = self.to.without_suffix().to_string().parse()?;
            Ok(mailer
                .head(shown.into(), &self.subject, &id)
                .envelope(envelope)
                .raw_header(header("Content-Language", self.language.tag().to_owned()))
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
        folder.prepare("https://prod.example.org/registrar").unwrap();
        LetterWriter { cluster: cluster("prod"), links: folder.links().unwrap() }
    }

    fn ann(language: Language) -> LetterRecipient {
        LetterRecipient { member: "ann".parse().unwrap(), address: "ann@example.org".parse().unwrap(), language }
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
            language: Language::ENGLISH,
        };
        let recipient = LetterRecipient { member: mail.member.clone(), address: to.clone(), language: mail.language };
        let letter = writer().queued(&mail, &recipient);
        let message = message(&letter);
        let head = head(&message);
        assert!(!head.contains("buy.pills") && !letter.text.contains("buy.pills"));
        assert_eq!(message.envelope().to()[0].to_string(), to.to_string());
        for line in [
            "To: ann@example.org",
            "Content-Language: en",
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
        vote.0.core.content = serde_json::from_str(r#"{"alternatives": ["Zoë", "Bo\nBcc"]}"#).unwrap();
        (vote.0.state.winner, vote.0.state.tied) = (Some(a.clone()), vec![a, b]);
        let tied = "Result: Zoë and Bo\u{fffd}Bcc are tied.";
        let told = result(&vote, Some(Outcome::Approved));
        assert_eq!(told.to_string(), format!("{tied} By the rule for ties, Zoë wins."));
        vote.0.state.winner = None;
        let told = result(&vote, Some(Outcome::NoConsensus));
        assert_eq!(told.to_string(), format!("{tied} In this vote, a tie decides nothing."));
    }

    #[test]
    fn a_title_stays_text_and_a_result_has_no_count() {
        let mut vote = closed(Outcome::NoQuorum);
        vote.0.core.title = "Roof\r\nBcc: eve@example.org =?utf-8?q?=0A?=".to_owned();
        let result = Announcement::Result { at: time("2027-01-08T09:00:00Z"), outcome: Outcome::NoQuorum.into() };

        let letter = writer().about_vote((&vote, &result), "Süd\n", &ann(Language::ENGLISH));
        assert_eq!(
            letter.text,
            "A vote has ended in Süd\u{fffd}:\n\n    Roof\u{fffd}\u{fffd}Bcc: eve@example.org =?utf-8?q?=0A?=\n\n\
             No quorum: too few took part.\nSee the count and the proof: https://prod.example.org/prop_7"
        );
        let head = head(&message(&letter));
        assert!(!head.contains("Bcc") && !head.contains("?q?"), "{head}");
    }

    #[test]
    fn a_mail_in_another_language_has_no_english_words() {
        let (writer, to) = (writer(), ann(Language::PSEUDO));
        let mut vote = closed(Outcome::NoQuorum);
        vote.0.core.title = "7".to_owned();
        let at = time("2027-01-08T09:00:00Z");
        let outcome = Outcome::NoQuorum.into();
        let announcements = [
            Announcement::Opened { at, until: at },
            Announcement::Reminder { until: at },
            Announcement::Result { at, outcome },
            Announcement::ReportDue,
        ];
        let about_votes = announcements.map(|it| writer.about_vote((&vote, &it), "prod", &to));
        let purposes = [
            MailPurpose::Invitation { to: to.address.clone(), link: "https://a.org".to_owned() },
            MailPurpose::Confirmation { to: to.address.clone() },
            MailPurpose::Warning(MailWarning::KeyRequested),
            MailPurpose::Warning(MailWarning::KeyAdded),
            MailPurpose::Warning(MailWarning::ErasureOrdered),
        ];
        let queued = purposes.map(|purpose| {
            let mail = QueuedMail { member: to.member.clone(), until: 0, purpose, language: to.language };
            writer.queued(&mail, &to)
        });
        for letter in about_votes.into_iter().chain(queued) {
            let text = format!("{} {}", letter.subject, letter.text).replace("prod", "");
            let mut words = text.split_whitespace().filter(|word| !word.starts_with("https:"));
            // The name of a time zone has capital letters.
            assert!(!words.any(|word| word.contains(|char: char| char.is_ascii_lowercase())), "{text}");
        }
    }
}
