//! Long polling for objects.

use std::time::Duration;

use aegis_answers::schema;
use aegis_drafts::{Crdt, Version};
use tokio::sync::watch;
use tokio::time::{Instant, sleep_until, timeout_at};
use utoipa::IntoParams;

use super::input::parsed;
use crate::problem::Problem;
use crate::routes::long_poll::wait_parameter;
use crate::server::call::Call;

/// The parameters with which a read waits for a change.
#[derive(IntoParams)]
#[into_params(parameter_in = Query)]
#[expect(dead_code, reason = "its fields describe parameters that `Query` reads")]
pub(super) struct WaitParameters {
    /// The `version` or `next` of an earlier answer.
    after: Option<String>,
    /// How long to wait for something newer than `after`, at most 60 s.
    #[param(inline, value_type = Option<schema::Seconds>)]
    wait: Option<String>,
}

/// A request that may wait for a change.
pub(super) struct ObjectPoll {
    pub(super) after: Option<String>,
    deadline: Instant,
    /// Whether the next read must be answered, even if nothing has changed.
    pub(super) is_over: bool,
}

impl ObjectPoll {
    /// Reads the whole query.
    pub(super) fn begin(call: &Call) -> Result<Self, Problem> {
        let mut query = call.query()?;
        let after = query.take("after").map(String::from);
        let wait = wait_parameter(&mut query)?;
        query.finish()?;
        Ok(Self { is_over: after.is_none() || wait == Duration::ZERO, after, deadline: Instant::now() + wait })
    }

    pub(super) fn version(&self) -> Result<Option<Version>, Problem> {
        let after = self.after.as_deref();
        after.map(|after| parsed("after", after)).transpose()
    }

    /// Returns a function that says whether an object can be answered with now.
    pub(super) fn readiness(&self) -> Result<impl Fn(&Crdt) -> bool + use<>, Problem> {
        let awaited = self.version()?.filter(|_| !self.is_over);
        Ok(move |crdt: &Crdt| {
            let is_newer = |after| crdt.knows(after) && crdt.has_news_for(after);
            crdt.is_deleted() || awaited.as_ref().is_none_or(is_newer)
        })
    }

    /// Waits for a change, for the deadline, or until the node stops.
    pub(super) async fn wait(&mut self, call: &Call, changes: &mut watch::Receiver<()>) {
        self.is_over = tokio::select! {
            changed = timeout_at(self.deadline, changes.changed()) => !matches!(changed, Ok(Ok(()))),
            () = call.edge.stop.cancelled() => true,
        };
        self.is_over |= Instant::now() >= self.deadline;
    }

    /// Waits for some time, but not beyond the deadline: a late answer would show that some space has had a change.
    pub(super) async fn pause(&self, duration: Duration) {
        if !self.is_over {
            sleep_until(self.deadline.min(Instant::now() + duration)).await;
        }
    }
}
