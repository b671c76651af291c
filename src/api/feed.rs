//! Pages of events as JSON texts, shared by all subscribers.
//!
//! Most subscribers want the same newest events at the same time, so these are rendered once and cached. A subscriber
//! that continues further back reads the tables on its own, and skips the events of other spaces.

mod render;

use std::collections::VecDeque;
use std::sync::Arc;

use aegis_http::Holder;
use aegis_ledger::query::{self, EventsPage};
use aegis_ledger::{Archive, ArchiveError, EventPosition, LogIndex, ProposalNo, ReadAccess, SpaceRecord};
use tokio::sync::{Mutex, watch};
use tokio_tungstenite::tungstenite::Utf8Bytes;

use crate::backend::Consistency;
use crate::problem::Problem;
use crate::service::Service;
use render::render;

/// The maximum number of events in a page.
const PAGE_EVENTS: usize = 256;
/// The maximum number of cached events.
const CACHED_EVENTS_MAX: usize = 4_096;
/// The maximum size of the cached events, in bytes.
const CACHED_BYTES_MAX: usize = 4 * 1024 * 1024;

/// An event as JSON text.
#[derive(Clone)]
pub(crate) struct Rendered {
    pub(crate) position: EventPosition,
    pub(crate) text: Utf8Bytes,
    /// The proposal to which the event belongs, if there is one.
    pub(crate) proposal: Option<ProposalNo>,
    /// The space to which the event belongs. `None` stands for `default`.
    pub(crate) space: Option<Arc<SpaceRecord>>,
}

pub(crate) enum FeedPage {
    /// The events, and the number with which the next page begins. It is that of this page if there are no more yet.
    Events(Vec<Rendered>, u64),
    /// The events are no longer stored. The value is the position of the oldest stored event.
    Gone(EventPosition),
}

#[derive(Default)]
struct EventCache {
    /// The number of the first cached event.
    first: u64,
    events: VecDeque<Rendered>,
    bytes: usize,
    /// The last log entry that had erased texts when the events were read. Events can contain texts.
    erased: LogIndex,
}

impl EventCache {
    /// The number that follows the last cached event.
    fn end(&self) -> u64 {
        self.first + u64::try_from(self.events.len()).unwrap_or(u64::MAX)
    }

    fn page(&self, from: u64) -> Vec<Rendered> {
        let skipped = usize::try_from(from - self.first).unwrap_or(usize::MAX);
        let page = self.events.iter().skip(skipped).take(PAGE_EVENTS);
        page.cloned().collect()
    }

    /// Clears the cache, and lets it begin at this number.
    fn restart(&mut self, first: u64) {
        *self = Self { first, erased: self.erased, ..Self::default() };
    }

    fn extend(&mut self, events: &[Rendered]) {
        for event in events {
            self.bytes += event.text.len();
            self.events.push_back(event.clone());
        }
        while self.events.len() > CACHED_EVENTS_MAX || self.bytes > CACHED_BYTES_MAX {
            let Some(removed) = self.events.pop_front() else {
                return;
            };
            self.first += 1;
            self.bytes -= removed.text.len();
        }
    }
}

/// Reads the events of a node, and caches the newest ones.
pub(crate) struct Feed {
    service: Arc<Service>,
    /// The lock is held while the next page is read, so that one subscriber reads it for all.
    cache: Mutex<EventCache>,
}

impl Feed {
    pub(crate) fn new(service: Arc<Service>) -> Self {
        Self { service, cache: Mutex::default() }
    }

    /// A channel with the number of events so far, which notifies when there are more.
    pub(crate) fn event_count(&self) -> watch::Receiver<u64> {
        self.service.backend.event_count()
    }

    /// The page of events that begins at a number. It can contain events that `reader` does not see, and those of other
    /// proposals than `only`.
    pub(crate) async fn page(
        &self,
        from: u64,
        reader: &ReadAccess,
        only: Option<ProposalNo>,
    ) -> Result<FeedPage, Problem> {
        let behind = self.event_count().borrow().saturating_sub(from);
        let behind = usize::try_from(behind).unwrap_or(usize::MAX);
        if (only.is_some() && behind > PAGE_EVENTS) || (!reader.sees_all() && behind > CACHED_EVENTS_MAX) {
            return self.read(from, reader.clone(), only).await;
        }
        let mut cache = self.cache.lock().await;
        let erased = self.service.backend.last_erasure();
        if cache.erased != erased {
            *cache = EventCache { erased, ..EventCache::default() };
        }
        if from < cache.first {
            drop(cache);
            return self.read(from, reader.clone(), only).await;
        }
        if from < cache.end() {
            let events = cache.page(from);
            let next = from + u64::try_from(events.len()).unwrap_or(u64::MAX);
            return Ok(FeedPage::Events(events, next));
        }
        if from > cache.end() {
            cache.restart(from);
        }
        let page = self.read(from, ReadAccess::everything(), None).await?;
        if let FeedPage::Events(events, next) = &page {
            cache.extend(events);
            // The cache has only events with consecutive numbers, and deleted ones leave gaps.
            if cache.end() != *next {
                cache.restart(*next);
            }
        }
        Ok(page)
    }

    async fn read(&self, from: u64, reader: ReadAccess, only: Option<ProposalNo>) -> Result<FeedPage, Problem> {
        let view = self.service.backend.view(Consistency::Stale).await?;
        self.service.off_thread(Holder::Node, view, move |archive| Ok(read(archive, &reader, only, from)?)).await
    }
}

fn read(
    archive: &dyn Archive,
    reader: &ReadAccess,
    only: Option<ProposalNo>,
    from: u64,
) -> Result<FeedPage, ArchiveError> {
    let page = match only {
        Some(no) => query::events_of_proposal(archive, reader, no, from, PAGE_EVENTS)?,
        None => query::events_for(archive, reader, from, PAGE_EVENTS)?,
    };
    let (mut events, next) = match page {
        EventsPage::Gone { oldest } => return Ok(FeedPage::Gone(oldest)),
        EventsPage::Page { events, next } => (events, next),
    };
    events.retain(|event| only.is_none() || event.kind.proposal() == only);
    let mut rendered = Vec::with_capacity(events.len());
    // The events of a proposal mostly follow each other.
    for run in events.chunk_by(|a, b| a.kind.proposal().is_some_and(|no| b.kind.proposal() == Some(no))) {
        let space = query::space_of_event(archive, &run[0].kind)?.map(Arc::new);
        // The proposals of a deleted space go before its events.
        if space.as_ref().is_some_and(|space| space.is_deleted) {
            continue;
        }
        for event in run {
            rendered.push(Rendered {
                position: event.position,
                text: render(archive, event)?.into(),
                proposal: event.kind.proposal(),
                space: space.clone(),
            });
        }
    }
    Ok(FeedPage::Events(rendered, next))
}

#[cfg(test)]
mod tests {
    use aegis_ledger::LogIndex;

    use super::*;

    fn events(range: std::ops::Range<u32>, len: usize) -> Vec<Rendered> {
        range
            .map(|ordinal| Rendered {
                position: EventPosition { index: LogIndex(1), ordinal },
                text: "x".repeat(len).into(),
                proposal: Some(ProposalNo(1)),
                space: None,
            })
            .collect()
    }

    fn ordinals(page: &[Rendered]) -> Vec<u32> {
        page.iter().map(|event| event.position.ordinal).collect()
    }

    #[test]
    fn a_page_begins_at_the_requested_event_number() {
        let mut cache = EventCache::default();
        cache.restart(10);
        cache.extend(&events(10..20, 1));
        assert_eq!(cache.end(), 20);
        assert_eq!(ordinals(&cache.page(17)), [17, 18, 19]);
        assert!(cache.page(20).is_empty());
    }

    #[test]
    fn the_event_cache_is_limited_in_events_and_bytes() {
        let mut cache = EventCache::default();
        cache.extend(&events(0..5_000, 1));
        assert_eq!((cache.events.len(), cache.end()), (CACHED_EVENTS_MAX, 5_000));
        assert_eq!(ordinals(&cache.page(4_999)), [4_999]);
        cache.extend(&events(5_000..5_100, 100_000));
        assert!(cache.bytes <= CACHED_BYTES_MAX, "{}", cache.bytes);
        assert_eq!(ordinals(&cache.page(5_099)), [5_099]);
    }
}
