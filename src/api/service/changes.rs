//! Notifies requests that wait for a change of a proposal. A request is only woken by events about its proposal.

use std::collections::BTreeMap;
use std::sync::Arc;

use aegis_ledger::ProposalNo;
use aegis_ledger::query::{self, EventsPage};
use aegis_locks::Mutex;
use tokio::sync::Notify;

use super::Service;
use crate::backend::Consistency;
use crate::problem::Problem;

/// The number of events that are read at a time.
const EVENTS_READ: usize = 1_000;

/// The proposals for which requests are waiting.
#[derive(Default)]
pub(crate) struct ChangeNotifier(Mutex<WaitingRequests>);

#[derive(Default)]
struct WaitingRequests {
    by_proposal: BTreeMap<ProposalNo, Arc<Notify>>,
    /// Whether a task is reading events for the waiting requests.
    is_followed: bool,
}

impl ChangeNotifier {
    /// Returns a notifier for events about a proposal. It works as long as the caller keeps it.
    pub(crate) fn notifier_for(&self, service: &Arc<Service>, no: ProposalNo) -> Arc<Notify> {
        let mut waiting = self.0.lock();
        let notify = Arc::clone(waiting.by_proposal.entry(no).or_default());
        if !std::mem::replace(&mut waiting.is_followed, true) {
            tokio::spawn(follow(Arc::clone(service)));
        }
        notify
    }

    /// Wakes the requests that wait for these proposals, or all requests for `None`. Returns true if requests are still
    /// waiting.
    fn wake(&self, proposals: Option<&[ProposalNo]>) -> bool {
        let mut waiting = self.0.lock();
        waiting.by_proposal.retain(|_, notify| Arc::strong_count(notify) > 1);
        match proposals {
            None => waiting.by_proposal.values().for_each(|notify| notify.notify_waiters()),
            Some(proposals) => {
                let notify = proposals.iter().filter_map(|no| waiting.by_proposal.get(no));
                notify.for_each(|notify| notify.notify_waiters());
            }
        }
        waiting.is_followed = !waiting.by_proposal.is_empty();
        waiting.is_followed
    }
}

/// Reads all new events as long as requests are waiting.
async fn follow(service: Arc<Service>) {
    let mut event_count = service.backend.event_count();
    let mut next = *event_count.borrow_and_update();
    // Wake all requests once: a request may have read its proposal before an event that happened just before this task
    // began.
    let mut is_waiting = service.changes.wake(None);
    while is_waiting && event_count.changed().await.is_ok() {
        let newest = *event_count.borrow_and_update();
        is_waiting = match read(&service, &mut next, newest).await {
            Ok(proposals) => service.changes.wake(proposals.as_deref()),
            // The requests then read their proposals again, and report the error.
            Err(_) => service.changes.wake(None),
        };
    }
}

/// The proposals in new events, or `None` if some of these events are no longer stored.
async fn read(service: &Service, next: &mut u64, newest: u64) -> Result<Option<Vec<ProposalNo>>, Problem> {
    let mut proposals = Vec::new();
    while *next < newest {
        let view = service.backend.view(Consistency::Stale).await?;
        match query::events(&*view.archive, *next, EVENTS_READ)? {
            EventsPage::Page { events, next: after } => {
                proposals.extend(events.iter().filter_map(|event| event.kind.proposal()));
                *next = after;
            }
            EventsPage::Gone { .. } => {
                *next = newest;
                return Ok(None);
            }
        }
    }
    Ok(Some(proposals))
}
