//! The subjects whose news open pages wait for. `pages/live.rs` renders the news.

use aegis_crypto::Digest;
use aegis_ledger::ProposalNo;

pub(crate) const CLUSTER_PAGE: &str = "cluster";

/// The thing whose news a page waits for. Those about a vote, a meeting or the cluster bring parts of their pages.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum NewsSubject {
    #[default]
    Log,
    Vote(ProposalNo),
    Meeting(Digest),
    Cluster,
}

impl NewsSubject {
    /// Reads the subject of a request for news, and the version that the page has seen.
    pub fn asked_for<'q>(path: &str, query: &'q str) -> Option<(Self, &'q str)> {
        let subject = match path.strip_prefix("meetings/") {
            Some(id) => Self::Meeting(id.parse().ok()?),
            None if path.is_empty() => Self::Log,
            None if path == CLUSTER_PAGE => Self::Cluster,
            None => Self::Vote(path.parse().ok()?),
        };
        Some((subject, query.strip_prefix("seen=")?))
    }

    pub(crate) fn address(self) -> String {
        match self {
            Self::Log => "/".to_owned(),
            Self::Vote(id) => format!("/{id}"),
            Self::Meeting(id) => format!("/meetings/{id}"),
            Self::Cluster => format!("/{CLUSTER_PAGE}"),
        }
    }
}

/// Says how a page follows the cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct Following {
    pub(crate) subject: NewsSubject,
    /// Differs whenever the subject has changed so much that the whole page must follow at once.
    pub(crate) stage: String,
    pub(crate) shows_drafts: bool,
    /// Whether the page cannot be requested again, because it answers a form or has an invitation. It gets only notices.
    pub(crate) is_fixed: bool,
}
