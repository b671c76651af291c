//! Reads the events of one subscription, for every transport.

use std::sync::Arc;

use aegis_http::Holder;
use aegis_ledger::{EventPosition, LedgerTime, ProposalNo, ReadAccess, SpaceId, query};
use tokio::sync::watch;
use zeroize::Zeroizing;

use crate::backend::{Consistency, LedgerView};
use crate::edge::Edge;
use crate::feed::{FeedPage, Rendered};
use crate::problem::Problem;
use crate::service::CallerIdentity;

/// The events that a client wants.
#[derive(Default)]
pub(crate) struct EventFilter {
    /// The position of the first event. `None` stands for new events only.
    pub(crate) from: Option<EventPosition>,
    /// Only events about this proposal.
    pub(crate) proposal: Option<ProposalNo>,
    /// Only events of this space. The inner `None` stands for `default`.
    pub(crate) space: Option<Option<SpaceId>>,
}

/// Why a subscription cannot go on.
#[derive(Debug)]
pub(super) enum Interruption {
    /// The events are no longer stored. The value is the position of the oldest stored event.
    Gone(EventPosition),
    /// The subscription begins at a position that the leader's log has not reached.
    BeyondLog,
    InvalidToken,
    /// The node has no leader, so it gets no new events.
    CutOff,
    Stopping,
    /// The events cannot be read.
    Failed,
}

impl From<Problem> for Interruption {
    fn from(problem: Problem) -> Self {
        if problem.status() == http::StatusCode::UNAUTHORIZED {
            return Self::InvalidToken;
        }
        tracing::warn!(detail = problem.detail(), "events cannot be read");
        Self::Failed
    }
}

pub(super) struct EventReader {
    edge: Arc<Edge>,
    token: Option<Zeroizing<String>>,
    read_access: ReadAccess,
    filter: EventFilter,
    event_count: watch::Receiver<u64>,
    /// The number of the next event to read from the feed.
    next: u64,
    /// The time since which the node had no leader, as read at the previous heartbeat.
    leaderless_since: Option<LedgerTime>,
}

impl EventReader {
    /// The inner error is the position of the oldest stored event, if the wanted ones are no longer stored.
    pub(super) async fn open(
        edge: &Arc<Edge>,
        token: Option<&str>,
        view: LedgerView,
        filter: EventFilter,
    ) -> Result<Result<Self, EventPosition>, Problem> {
        let mut reader = Self {
            edge: Arc::clone(edge),
            token: token.map(|token| Zeroizing::new(token.to_owned())),
            read_access: ReadAccess::default(),
            filter,
            event_count: edge.feed.event_count(),
            next: query::core(&*view.archive)?.events,
            leaderless_since: None,
        };
        reader.read_access = reader.access_in(&view)?;
        if let Some(from) = reader.filter.from {
            match query::event_number(&*view.archive, from)? {
                Ok(number) => reader.next = number,
                Err(oldest) => return Ok(Err(oldest)),
            }
            if reader.is_beyond_log().await {
                return Err(Problem::beyond_log(from));
            }
        }
        Ok(Ok(reader))
    }

    /// Waits until there is a [page](Self::page).
    pub(super) async fn wait(&mut self) -> Result<(), Interruption> {
        let more = self.event_count.wait_for(|events| *events > self.next).await;
        more.map(drop).map_err(|_| Interruption::Stopping)
    }

    /// Returns the wanted events of the next page. The rights are read after the page, so that no event is newer than they.
    pub(super) async fn page(&mut self) -> Result<Vec<Rendered>, Interruption> {
        let (mut events, next) = match self.edge.feed.page(self.next, &self.read_access, self.filter.proposal).await? {
            FeedPage::Events(events, next) if next > self.next => (events, next),
            FeedPage::Events(..) => {
                tracing::warn!(from = self.next, "announced events are missing");
                return Err(Interruption::Failed);
            }
            FeedPage::Gone(oldest) => return Err(Interruption::Gone(oldest)),
        };
        // With other rights, the page can lack events. It is then read again.
        if self.update_access().await? {
            return Ok(Vec::new());
        }
        self.next = next;
        events.retain(|event| {
            self.filter.from.is_none_or(|first| event.position >= first)
                && self.filter.proposal.is_none_or(|proposal| event.proposal == Some(proposal))
                && self.read_access.sees(event.space.as_deref())
        });
        Ok(events)
    }

    /// Checks that a subscription without events may go on. Call this at each heartbeat.
    pub(super) async fn check(&mut self) -> Result<(), Interruption> {
        self.update_access().await?;
        let since = self.edge.service.backend.status().leaderless_since;
        let before = std::mem::replace(&mut self.leaderless_since, since);
        if since.is_some() && since == before && *self.event_count.borrow() <= self.next {
            return Err(Interruption::CutOff);
        }
        if self.is_beyond_log().await {
            return Err(Interruption::BeyondLog);
        }
        Ok(())
    }

    /// A node that cannot catch up with a leader now may only lag. It tests the position again at the next heartbeat.
    async fn is_beyond_log(&self) -> bool {
        let backend = &self.edge.service.backend;
        let is_ahead = || self.filter.from.is_some_and(|from| from.index.0 > backend.applied_index().0 + 1);
        is_ahead() && backend.view(Consistency::Linearizable).await.is_ok() && is_ahead()
    }

    /// Returns true if the rights have changed. Without a token they never do.
    async fn update_access(&mut self) -> Result<bool, Problem> {
        if self.token.is_none() {
            return Ok(false);
        }
        let access = self.access_in(&self.edge.service.backend.view(Consistency::Stale).await?)?;
        Ok(std::mem::replace(&mut self.read_access, access) != self.read_access)
    }

    fn access_in(&self, view: &LedgerView) -> Result<ReadAccess, Problem> {
        let token = self.token.as_ref().map(|token| token.as_str());
        let access = self.edge.service.subscriber_read_access(&CallerIdentity::of(Holder::Node), token, view)?;
        Ok(ReadAccess { only: self.filter.space.clone(), ..access })
    }
}
