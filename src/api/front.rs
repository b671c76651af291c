//! The interface for fronts: pages, GraphQL and MCP. They share the API's listener, and read through its routes.

use std::sync::Arc;

use aegis_http::{LimitedResource, RequestSource};
use aegis_ledger::ProposalNo;
use axum::Router;
use axum::extract::Request;
use axum::response::Response;
use tokio::sync::Notify;
use tokio_util::sync::CancellationToken;

use crate::backend::Backend;
use crate::edge::Edge;
pub use crate::fair_queue::{FairQueue, Turn};
pub use crate::page_reader::PageReader;
pub use crate::problem::Problem;
pub use crate::server::call::parse_json;
use crate::server::dispatch::{RouteTarget, dispatch};
pub use crate::server::reply::{HandlerResult, Reply, problem_response};
pub use crate::service::ReadPass;
use crate::settings::ApiSettings;
pub use crate::settings::TEXT_BODY_BYTES_MAX;

/// Gets the routes of the API, and returns further routes for its listener.
pub type Fronts = fn(&Arc<Edge>, Router) -> Router;

pub const NO_FRONTS: Fronts = |_, _| Router::new();

impl Edge {
    pub fn settings(&self) -> &ApiSettings {
        &self.settings
    }

    pub fn backend(&self) -> &dyn Backend {
        &*self.service.backend
    }

    pub fn stop_token(&self) -> &CancellationToken {
        &self.stop
    }

    pub fn body_memory(&self) -> &LimitedResource {
        &self.body_memory
    }

    pub async fn check_read_pass(&self, pass: &str) -> Result<ReadPass, Problem> {
        self.service.check_read_pass(pass).await
    }

    pub async fn is_revoked(&self, pass: &ReadPass) -> Result<bool, Problem> {
        self.service.is_revoked(pass).await
    }

    /// Returns a notifier that wakes its waiters when the proposal changes.
    pub fn changes_of(&self, proposal: ProposalNo) -> Arc<Notify> {
        self.service.changes.notifier_for(&self.service, proposal)
    }

    /// Answers, counts and logs a request for a path that does not exist.
    pub async fn no_route(self: &Arc<Self>, request: Request, source: RequestSource) -> Response {
        dispatch(Arc::clone(self), RouteTarget::Nothing, request, source).await
    }
}
