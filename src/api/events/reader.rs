//! Decides which events a subscriber may read, and for how long.

use std::sync::Arc;

use aegis_http::Holder;
use aegis_ledger::{LedgerTime, ReadAccess, SpaceId};
use zeroize::Zeroizing;

use crate::backend::{Consistency, LedgerView};
use crate::edge::Edge;
use crate::feed::{FeedPage, Rendered};
use crate::problem::Problem;
use crate::service::CallerIdentity;

/// A subscriber with its token. A subscription may last for months, so the token is checked again regularly. The
/// subscription ends when the token becomes invalid.
pub(super) struct EventReader {
    edge: Arc<Edge>,
    token: Option<Zeroizing<String>>,
    read_access: ReadAccess,
    /// The time since which the node had no leader, as read at the previous heartbeat.
    leaderless_since: Option<LedgerTime>,
}

impl EventReader {
    /// Creates a reader with this token, if there is one. `only` restricts the reader to the events of one space; the
    /// inner `None` stands for `default`.
    pub(super) fn new(
        edge: &Arc<Edge>,
        token: Option<&str>,
        only: Option<Option<SpaceId>>,
        view: &LedgerView,
    ) -> Result<Self, Problem> {
        let mut reader = Self {
            edge: Arc::clone(edge),
            token: token.map(|token| Zeroizing::new(token.to_owned())),
            read_access: ReadAccess { only, ..ReadAccess::default() },
            leaderless_since: None,
        };
        reader.update_read_access(view)?;
        Ok(reader)
    }

    pub(super) async fn page(&self, from: u64) -> Result<FeedPage, Problem> {
        self.edge.feed.page(from, &self.read_access).await
    }

    pub(super) fn sees(&self, event: &Rendered) -> bool {
        self.read_access.sees(event.space.as_deref())
    }

    pub(super) async fn check_token(&mut self) -> Result<(), Problem> {
        let backend = &self.edge.service.backend;
        let view = backend.view(Consistency::Stale).await?;
        self.update_read_access(&view)
    }

    /// Returns true if the subscriber has all events of this node, and the node has had no leader since the previous
    /// heartbeat. Other nodes may have new events then. Call this at each heartbeat.
    pub(super) fn is_cut_off(&mut self, next: u64) -> bool {
        let since = self.edge.service.backend.status().leaderless_since;
        let before = std::mem::replace(&mut self.leaderless_since, since);
        since.is_some() && since == before && *self.edge.feed.event_count().borrow() <= next
    }

    fn update_read_access(&mut self, view: &LedgerView) -> Result<(), Problem> {
        let token = self.token.as_ref().map(|token| token.as_str());
        let identity = CallerIdentity::of(Holder::Node);
        let read_access = self.edge.service.subscriber_read_access(&identity, token, view)?;
        self.read_access = ReadAccess { only: self.read_access.only.take(), ..read_access };
        Ok(())
    }
}
