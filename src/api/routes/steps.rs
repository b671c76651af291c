//! The steps of a proposal's life cycle. The author or an administrator takes them, with a token or a signed command. A
//! cluster with a committee only accepts signed commands.

use aegis_http::body::{BODY_BYTES_MAX, BodyRule};
use aegis_ledger::{Ordered, STEPS};
use http::Method;
use serde_json::json;
use utoipa::openapi::path::Operation;

use super::describe::describe;
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::declared::method_and_path;
use crate::server::reply::{HandlerResult, Reply};
use crate::server::route::{Handler, Route};

/// The route of each step.
pub(super) fn routes() -> impl Iterator<Item = Route> {
    const TAKE: Handler = |call| Box::pin(take_step(call));
    STEPS.iter().map(|(_, step)| {
        let (method, path) = method_and_path(step);
        Route::new(method, path, TAKE).body(BodyRule::OptionalJson(BODY_BYTES_MAX))
    })
}

/// Each step as the OpenAPI document describes it, with its method and its path.
pub(super) fn described() -> impl Iterator<Item = (Method, &'static str, Operation)> {
    STEPS.iter().map(|(_, step)| {
        let (method, path) = method_and_path(step);
        let body = json!({"$ref": "#/components/schemas/OrderRequest"});
        let name = format!("{}_proposal", step.kind);
        let mut described = describe(step, "proposals", &name, &body);
        // Every step changes the proposal's status, so the answer always has a body.
        described.responses.responses.remove("204");
        (method, path, described)
    })
}

async fn take_step(call: &Call) -> HandlerResult {
    let mut steps = STEPS.iter();
    let step = steps.find(|(_, step)| method_and_path(step) == call.route());
    let (step, _) = step.ok_or_else(|| Problem::not_found("there is no such operation"))?;
    let (proposal, step) = (call.proposal()?, *step);
    let order = Ordered::Step { proposal, step };
    let signature = call.signature()?;
    let (index, receipt) = call.order(order, signature.as_deref()).await?;
    Reply::of_order(index, receipt)
}
