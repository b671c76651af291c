//! Long polling: a request waits until something changes, so that clients need not repeat it.

use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use aegis_ledger::ProposalNo;
use tokio::sync::futures::Notified;
use tokio::sync::{Notify, watch};
use tokio::time::{Instant, sleep_until, timeout_at};

use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::query::Query;

/// The longest time for which a request can wait.
const WAIT_MAX: Duration = Duration::from_secs(60);
/// The proposal is read again at this interval, since some changes have no event, such as the certification of an
/// escalated round.
const REREAD_INTERVAL: Duration = Duration::from_secs(1);

/// A request that waits for a change.
pub(super) struct LongPoll<'c, C = Arc<Notify>> {
    call: &'c Call,
    /// The events of a proposal, unless the handler knows what to wait for.
    changes: C,
    deadline: Instant,
}

impl<'c> LongPoll<'c, ()> {
    pub(super) fn of_query(call: &'c Call, parameters: &mut Query<'_>) -> Result<Self, Problem> {
        Ok(Self { call, changes: (), deadline: Instant::now() + wait_parameter(parameters)? })
    }

    pub(super) fn is_over(&self) -> bool {
        Instant::now() >= self.deadline || self.call.edge.stop.is_cancelled()
    }

    /// Waits for the change, or until the waiting is over.
    pub(super) async fn wait_for(&self, change: &mut watch::Receiver<()>) {
        tokio::select! {
            Ok(()) = change.changed() => {}
            () = sleep_until(self.deadline) => {}
            () = self.call.edge.stop.cancelled() => {}
        }
    }
}

impl<'c> LongPoll<'c> {
    /// Reads `wait` from the query. Without this parameter, the request does not wait.
    pub(super) fn begin(call: &'c Call, no: ProposalNo, parameters: &mut Query<'_>) -> Result<Self, Problem> {
        Ok(Self::new(call, no, wait_parameter(parameters)?))
    }

    pub(super) fn new(call: &'c Call, no: ProposalNo, wait: Duration) -> Self {
        Self { call, changes: call.service().changes.notifier_for(call.service(), no), deadline: Instant::now() + wait }
    }

    /// Subscribes to the next event. Call this before reading the proposal, so that no event is missed in between.
    pub(super) fn subscribe(&self) -> Pin<Box<Notified<'_>>> {
        let mut change = Box::pin(self.changes.notified());
        change.as_mut().enable();
        change
    }

    /// Waits until the proposal should be read again. Returns false if the waiting time is over or the node stops. The
    /// client can then ask again.
    pub(super) async fn wait_for_change(&self, change: impl Future) -> bool {
        let again = self.deadline.min(Instant::now() + REREAD_INTERVAL);
        tokio::select! {
            waited = timeout_at(again, change) => waited.is_ok() || again < self.deadline,
            () = self.call.edge.stop.cancelled() => false,
        }
    }
}

/// Reads `wait` from a query. It is zero if the parameter is absent.
pub(super) fn wait_parameter(parameters: &mut Query<'_>) -> Result<Duration, Problem> {
    let wait = parameters.take_parsed("wait", "seconds like 30s, at most 60s", seconds)?;
    Ok(wait.unwrap_or_default())
}

/// Parses `30s` or `30`.
fn seconds(text: &str) -> Option<Duration> {
    let seconds = text.strip_suffix('s').unwrap_or(text).parse().ok()?;
    Some(Duration::from_secs(seconds)).filter(|wait| *wait <= WAIT_MAX)
}
