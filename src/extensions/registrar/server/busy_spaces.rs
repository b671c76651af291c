//! Lets one request at a time invite people to a space. Two at once could both find that somebody is new.

use std::collections::BTreeSet;
use std::sync::Arc;

use aegis_language::t;
use aegis_ledger::SpaceId;
use aegis_locks::Mutex;
use http::StatusCode;

use crate::refusal::{JoinRefusal, refusal};

#[derive(Clone, Default)]
pub(crate) struct BusySpaces(Arc<Mutex<BTreeSet<SpaceId>>>);

/// Keeps a space busy until it is dropped.
pub(crate) struct SpaceTurn(BusySpaces, SpaceId);

impl BusySpaces {
    pub(crate) fn enter(&self, space: &SpaceId) -> Result<SpaceTurn, JoinRefusal> {
        let mut busy = self.0.lock();
        if !busy.insert(space.clone()) {
            let detail = t!("registrar-other-people-being");
            return Err(refusal(StatusCode::TOO_MANY_REQUESTS, "busy", detail));
        }
        Ok(SpaceTurn(self.clone(), space.clone()))
    }
}

impl Drop for SpaceTurn {
    fn drop(&mut self) {
        let mut busy = self.0.0.lock();
        busy.remove(&self.1);
    }
}
