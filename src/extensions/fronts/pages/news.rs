//! The news for which open pages wait.
//!
//! A node renders the news about a subject once after each change, and sends them to all pages that wait for them and have
//! the same rights. So 10,000 open pages of a vote cost one rendering for each new ballot.

use std::collections::HashMap;
use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;
use std::time::Duration;

use aegis_api::front::PageReader;
use aegis_http::RequestSource;
use aegis_language::Language;
use aegis_locks::Mutex;
use aegis_web::{ApiError, HtmlPage, NewsSubject};
use http::request::Parts;
use tokio::sync::watch;

use super::{OwnRoutes, Pages, language_of};

/// A page gets an answer after this time, even without a change.
const WAIT_MAX: Duration = Duration::from_secs(25);
/// The turnout is read again at this interval, since some changes have no event.
const REREAD_INTERVAL: Duration = Duration::from_secs(5);
/// The interval for a meeting, whose attendance changes without events.
const MEETING_INTERVAL: Duration = Duration::from_millis(500);
const LOG_INTERVAL: Duration = Duration::from_secs(1);

/// The last rendering, with its version. `None` until there is one.
type Rendered = Option<Result<(String, HtmlPage), ApiError>>;
/// The readers who share a rendering: those of the same subject with the same rights and language.
type Audience = (NewsSubject, String, Language);

#[derive(Default)]
pub(super) struct SharedNews(Arc<Mutex<HashMap<Audience, watch::Sender<Rendered>>>>);

impl SharedNews {
    /// Waits until the news differ from the version that the reader has seen, and returns them.
    pub(super) async fn next(
        &self,
        pages: &Pages,
        head: &Parts,
        subject: NewsSubject,
        seen: &str,
    ) -> Result<HtmlPage, ApiError> {
        let mut renderings = self.follow(pages, head, subject);
        let is_new = |rendered: &Rendered| match rendered {
            None => false,
            Some(Ok((version, _))) => version != seen,
            Some(Err(_)) => true,
        };
        let stopping = pages.edge.stop_token().cancelled();
        tokio::select! {
            _ = tokio::time::timeout(WAIT_MAX, renderings.wait_for(is_new)) => {}
            () = stopping => {}
        }
        let rendered = renderings.borrow().clone();
        rendered.map_or_else(
            || {
                Err(ApiError {
                    status: 503,
                    code: "busy".to_owned(),
                    detail: "the node could not read the news in time".to_owned(),
                    reason: None,
                })
            },
            |rendered| rendered.map(|(_, page)| page),
        )
    }

    /// Returns the renderings for the readers of this request, and starts to render if nobody follows them yet.
    fn follow(&self, pages: &Pages, head: &Parts, subject: NewsSubject) -> watch::Receiver<Rendered> {
        // Shared parts contain nothing that only one reader may see, like an own hidden ballot.
        let reader = head.extensions.get::<PageReader>().map(|reader| {
            let mut read_access = reader.read_access.clone();
            read_access.voter = None;
            PageReader { agent: None, read_access }
        });
        let rights = reader.as_ref().map(|reader| &reader.read_access);
        let language = language_of(head);
        // The news about the log are the same for the members of all spaces.
        let rights = if subject == NewsSubject::Log { rights.is_some().to_string() } else { format!("{rights:?}") };
        let audience = (subject, rights, language);
        let mut followed = self.0.lock();
        if let Some(sender) = followed.get(&audience) {
            return sender.subscribe();
        }
        let (sender, receiver) = watch::channel(None);
        followed.insert(audience.clone(), sender.clone());
        let (mut own, ()) = http::Request::new(()).into_parts();
        own.extensions.insert(RequestSource { client: IpAddr::V4(Ipv4Addr::LOCALHOST), closes_connection: false });
        if let Some(reader) = reader {
            own.extensions.insert(reader);
        }
        let api = OwnRoutes { routes: pages.routes.clone(), head: own };
        let (all, edge) = (Arc::clone(&self.0), Arc::clone(&pages.edge));
        tokio::spawn(async move {
            let (changes, interval) = match subject {
                NewsSubject::Vote(no) => (edge.changes_of(no), REREAD_INTERVAL),
                NewsSubject::Meeting(_) => (Arc::default(), MEETING_INTERVAL),
                NewsSubject::Log | NewsSubject::Cluster => (Arc::default(), LOG_INTERVAL),
            };
            loop {
                let mut change = Box::pin(changes.notified());
                change.as_mut().enable();
                let open_pages: usize = all.lock().values().map(watch::Sender::receiver_count).sum();
                let rendered = subject.news(&api, language, open_pages.try_into().unwrap_or(u32::MAX)).await;
                let has_failed = rendered.is_err();
                sender.send_replace(Some(rendered));
                if !has_failed {
                    tokio::select! {
                        () = change => continue,
                        () = tokio::time::sleep(interval) => {}
                        () = edge.stop_token().cancelled() => {}
                        // Each picture of the cluster is new, and answers all pages at once.
                        () = sender.closed(), if subject != NewsSubject::Cluster => {}
                    }
                }
                let mut followed = all.lock();
                // Somebody may have subscribed in the meantime.
                if has_failed || edge.stop_token().is_cancelled() || sender.receiver_count() == 0 {
                    followed.remove(&audience);
                    return;
                }
            }
        });
        receiver
    }
}
