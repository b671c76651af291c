//! Keeps every open page true.
//!
//! A page says from which state of the cluster it was made. `scripts/following.js` waits for news about that state at
//! `?seen=`, which a node renders once for all readers with the same rights. The script asks for the whole page again at
//! once if the stage differs: after a restore, when the node loses or finds a leader, or when a vote ends. After any other
//! write it asks a little later. It applies the differences, or marks the page as old while it cannot.

use std::time::Duration;

use aegis_answers::node::{self, ClusterStatus, LastRestore};
use aegis_answers::proposals;
use aegis_crypto::Digest;
use aegis_language::Language;
use askama::Template;
use askama::filters::HtmlSafe;
use jiff::{SignedDuration, Timestamp};

use super::progress::VotingProgress;
use super::{cluster, meetings};
use crate::api::{Api, ApiError, read, read_if_visible};
use crate::following::{Following, NewsSubject};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::possibly_old::lacks_leader;
use crate::shell::{MenuPlace, Shell};

/// Without news, a page is requested again after this time, since it says how much time is left.
const SELDOM: Duration = Duration::from_secs(30);
/// Drafts and comments change without the log, and so does a page for which no leader has answered.
const OFTEN: Duration = Duration::from_secs(2);
/// The pause between two requests for a whole page grows with the number of open pages, which limits a node's load.
const PAUSE_MIN: Duration = Duration::from_secs(1);
const PAUSE_FOR_EACH_PAGE: Duration = Duration::from_millis(20);
/// All pages tell of a restore for this long. The first page and that of the cluster go on for longer.
const RESTORE_ON_ALL_PAGES: SignedDuration = SignedDuration::from_hours(24);
const RESTORE_ON_FIRST_PAGE: SignedDuration = SignedDuration::from_hours(30 * 24);

impl NewsSubject {
    /// Renders the news, and returns them with their version. `open_pages` is the number of pages that wait on this server.
    pub async fn news(
        self,
        api: &dyn Api,
        language: Language,
        open_pages: u32,
    ) -> Result<(String, HtmlPage), ApiError> {
        let status = read_if_visible(api, node::STATUS.target()).await?;
        let (stage, parts) = match self {
            Self::Log => (String::new(), HtmlPage::part(language, &NoParts)),
            Self::Vote(id) => {
                let proposal = read(api, proposals::READ.of(id).stale()).await?;
                let progress = VotingProgress::read(api, &proposal).await?;
                (VotingProgress::stage(&proposal), HtmlPage::part(language, &progress))
            }
            Self::Meeting(id) => meetings::news(api, id, language).await?,
            Self::Cluster => (String::new(), cluster::parts(api, status.as_ref(), language).await?),
        };
        let following = Following { subject: self, stage, ..Following::default() };
        let is_old = status.as_ref().is_some_and(lacks_leader);
        let live = Live::new(status.as_ref(), &following, is_old, RESTORE_ON_ALL_PAGES);
        let parts = String::from_utf8_lossy(&parts.body);
        let version = Digest::of(format!("{} {} {parts}", live.stage, live.index)).to_string();
        let version = String::from_iter(version.chars().take(16));
        let pause = PAUSE_MIN.max(PAUSE_FOR_EACH_PAGE * open_pages);
        let live = Live { news: Some((version.clone(), pause)), ..live };
        Ok((version, HtmlPage::part(language, &News { live, parts: &parts })))
    }
}

#[derive(Template)]
#[template(ext = "html", source = "")]
struct NoParts;

#[derive(Template)]
#[template(ext = "html", source = "{{ live }}{{ parts|safe }}")]
struct News<'p> {
    live: Live,
    parts: &'p str,
}

/// The state from which a page was made, and the notices about it.
#[derive(Template)]
#[template(path = "live.html")]
pub(crate) struct Live {
    subject: NewsSubject,
    /// Begins with the incarnation.
    stage: String,
    index: u64,
    every: Duration,
    is_fixed: bool,
    is_old: bool,
    restore: Option<LastRestore>,
    /// The version of news, and the least pause before the whole page is requested again.
    news: Option<(String, Duration)>,
}

/// A template escapes its own values.
impl HtmlSafe for Live {}

impl Live {
    fn new(status: Option<&ClusterStatus>, following: &Following, is_old: bool, restore_for: SignedDuration) -> Self {
        let (incarnation, index) = status.map_or((0, 0), |it| (it.incarnation, it.applied_index));
        // A restored node has its incarnation before the ledger has recorded the restore, which the notice needs.
        let restore_is_pending = status.is_some_and(|it| it.restore_is_pending);
        let is_recent = |it: &LastRestore| Timestamp::now().duration_since(it.at.timestamp()) < restore_for;
        Self {
            subject: following.subject,
            stage: format!("{incarnation} {restore_is_pending} {is_old} {}", following.stage),
            index,
            every: if is_old || following.shows_drafts { OFTEN } else { SELDOM },
            is_fixed: following.is_fixed,
            is_old,
            restore: status.and_then(|it| it.last_restore).filter(is_recent),
            news: None,
        }
    }
}

impl Shell {
    pub(crate) fn live(&self) -> Live {
        let is_first = matches!(self.place, MenuPlace::ForYou | MenuPlace::Cluster);
        let restore_for = if is_first { RESTORE_ON_FIRST_PAGE } else { RESTORE_ON_ALL_PAGES };
        Live::new(self.status.as_deref(), &self.following, self.possibly_old.is_set(), restore_for)
    }
}

#[cfg(test)]
mod tests {
    use aegis_testkit::released;

    use super::*;

    /// Otherwise a page that was requested just before would lack the notice until its next pause is over.
    #[test]
    fn the_stage_changes_when_a_restore_is_recorded() {
        let status: ClusterStatus = serde_json::from_str(&released::answers(released::NEWEST)["status.json"]).unwrap();
        let stage = |restore_is_pending| {
            let status = ClusterStatus { incarnation: 1, restore_is_pending, ..status.clone() };
            Live::new(Some(&status), &Following::default(), false, RESTORE_ON_ALL_PAGES).stage
        };
        assert_ne!(stage(true), stage(false));
    }
}
