//! Keeps an open page up to date.
//!
//! `scripts/following.js` asks for the page again and replaces the elements that have `data-part` and an id. Forms are
//! never inside of such parts, so nothing that the reader has typed is lost. If the rest of the page is out of date too,
//! the script says so.

use std::time::Duration;

use aegis_language::{Text, t};
use askama::Template;
use askama::filters::HtmlSafe;

/// The pause for something that people wait for, like the answer of an approver.
pub(super) const OFTEN: Duration = Duration::from_secs(3);
/// The pause for lists, and for votes that change by the day.
pub(super) const SELDOM: Duration = Duration::from_secs(30);

/// Tells the script how to refresh a page, and has the notices for a page that is out of date.
#[derive(Debug, Default, Template)]
#[template(path = "live.html")]
pub(super) struct Live {
    /// The time between two requests. `None` if the page does not change any more.
    pub(super) pause: Option<Duration>,
    /// `None` if the script asks for the whole page.
    pub(super) feed: Option<PartsFeed>,
    /// `None` if all that can change is inside of parts.
    pub(super) stage: Option<PageStage>,
}

/// A template escapes its own values.
impl HtmlSafe for Live {}

/// A route that answers with the parts of a page as soon as they differ from a version.
#[derive(Debug)]
pub(super) struct PartsFeed {
    pub(super) address: String,
    pub(super) version: String,
}

/// The state on which the rest of a page depends.
#[derive(Debug)]
pub(super) struct PageStage {
    pub(super) name: String,
    /// Tells the reader that the stage has ended.
    pub(super) news: Text,
    /// The text of the link that loads the page again.
    pub(super) link: Text,
}

impl Live {
    pub(super) fn every(pause: Duration) -> Self {
        Self { pause: Some(pause), ..Self::default() }
    }
}

impl PageStage {
    /// A stage whose end can have several reasons.
    pub(super) fn new(name: String) -> Self {
        Self { name, news: t!("live-something-changed"), link: t!("live-show-what-new") }
    }
}
