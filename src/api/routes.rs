//! The HTTP operations: a table of all routes, and the OpenAPI document that describes them.

mod acts;
pub(crate) mod agents;
pub(crate) mod analysis;
pub(crate) mod approval_rules;
pub(crate) mod approvals;
pub(crate) mod audit;
mod backups;
mod bundle;
pub(crate) mod certified;
pub(crate) mod cluster;
pub(crate) mod committee;
mod describe;
mod document;
pub(crate) mod erasures;
pub(crate) mod events;
pub(crate) mod governance;
mod long_poll;
pub(crate) mod node;
mod parameters;
pub(crate) mod proposals;
pub(crate) mod results;
pub(crate) mod rounds;
pub(crate) mod search;
pub(crate) mod spaces;
mod steps;
mod submission;
pub(crate) mod tokens;
pub(crate) mod votes;

use aegis_ledger::TokenRole;
pub use document::openapi;

use crate::server::body::{BATCH_BYTES_MAX, BODY_BYTES_MAX, BodyRule, TEXT_BODY_BYTES_MAX};
use crate::server::route::{Handler, Route, delete, get, get_all, post, root};

/// Converts a handler function to the type that the table needs.
macro_rules! handler {
    ($handler:path) => {{
        let handler: Handler = |call| Box::pin($handler(call));
        handler
    }};
}

/// Restricts a route to operators.
fn operator_only(route: Route) -> Route {
    Route {
        role: Some(TokenRole::Operator),
        ..route
    }
}

/// Returns all routes of the API.
pub(crate) fn table() -> Vec<Route> {
    let json = BodyRule::Json(BODY_BYTES_MAX);
    let text = BodyRule::Json(TEXT_BODY_BYTES_MAX);
    let batch = BodyRule::Json(BATCH_BYTES_MAX);
    let order = BodyRule::OptionalJson(BODY_BYTES_MAX);
    let routes = vec![
        post("/votes", text, handler!(votes::cast)),
        post("/votes/batch", batch, handler!(votes::cast_batch)),
        get("/votes/{id}", handler!(votes::read)),
        get_all("/votes/{id}/proof", handler!(votes::prove)),
        post("/proposals", text, handler!(proposals::submit)),
        post("/propose", text, handler!(proposals::propose)),
        get("/proposals", handler!(proposals::list)),
        get("/proposals/{id}", handler!(proposals::read)),
        get("/proposals/{id}/document", handler!(proposals::document)),
        get("/proposals/{id}/ballot", handler!(proposals::ballot)),
        get("/proposals/{id}/terms", handler!(proposals::terms)),
        get("/proposals/{id}/voting", handler!(proposals::voting)),
        get(
            "/proposals/{id}/secret-ballot",
            handler!(proposals::secret_ballot),
        ),
        get("/proposals/{id}/votes", handler!(votes::of_proposal)),
        get("/proposals/{id}/results", handler!(results::of_proposal)),
        get("/proposals/{id}/rounds", handler!(rounds::list)),
        get_all(
            "/proposals/{id}/certificate",
            handler!(certified::certificate),
        ),
        get("/proposals/{id}/bundle", handler!(certified::bundle)),
        get("/proposals/{id}/evidence", handler!(governance::evidence)),
        get(
            "/proposals/{id}/electorate",
            handler!(governance::electorate),
        ),
        get("/proposals/{id}/appeals", handler!(governance::appeal)),
        get(
            "/proposals/{id}/effectiveness",
            handler!(governance::effectiveness),
        ),
        post("/approvals", text, handler!(approvals::ask)),
        get("/approvals", handler!(approvals::list)),
        get_all("/approvals/{id}", handler!(approvals::read)),
        post("/approvals/{id}/use", order, handler!(approvals::use_once)),
        get("/approval-rules", handler!(approval_rules::list)),
        get("/approval-rules/{name}", handler!(approval_rules::read)),
        get("/approval-overrides", handler!(approval_rules::overrides)),
        get("/events", handler!(events::follow)),
        get("/decisions", handler!(results::decisions)),
        get("/policies", handler!(governance::policies)),
        get("/policies/{name}", handler!(governance::policy)),
        get("/parameters", handler!(governance::parameters)),
        get("/modules", handler!(governance::modules)),
        get("/delegations", handler!(governance::delegations)),
        get_all("/search", handler!(search::search)),
        get("/erasures", handler!(erasures::list)),
        get("/erasures/{id}", handler!(erasures::read)),
        get("/retention-rules", handler!(erasures::rules)),
        get_all("/analysis/participation", handler!(analysis::participation)),
        get_all("/analysis/agreement", handler!(analysis::agreement)),
        get_all("/analysis/blocs", handler!(analysis::blocs)),
        get_all("/analysis/clusters", handler!(analysis::clusters)),
        get_all("/analysis/timeliness", handler!(analysis::timeliness)),
        get_all("/analysis/conflicts", handler!(analysis::conflicts)),
        get_all("/analysis/deadlocks", handler!(analysis::deadlocks)),
        get_all("/analysis/health", handler!(analysis::health)),
        get_all("/analysis/summary", handler!(analysis::summary)),
        post("/agents", json, handler!(agents::register)),
        get("/agents", handler!(agents::list)),
        post("/agents/batch", batch, handler!(agents::register_batch)),
        get("/agents/{id}", handler!(agents::read)),
        Route {
            body: order,
            ..delete("/agents/{id}", handler!(agents::remove))
        },
        get("/agents/{id}/votes", handler!(votes::of_agent)),
        get("/agents/{id}/open-votes", handler!(votes::open_of_agent)),
        post("/agents/{id}/keys", json, handler!(agents::replace_key)),
        post("/agents/{id}/reports", json, handler!(agents::report)),
        get("/spaces", handler!(spaces::list)),
        get("/spaces/{id}", handler!(spaces::read)),
        get("/tokens", handler!(tokens::list)),
        post("/tokens", json, handler!(tokens::issue)),
        delete("/tokens/{id}", handler!(tokens::revoke)),
        get("/audit", handler!(audit::list)),
        get_all("/audit/verify", handler!(audit::verify)),
        get("/audit/export", handler!(audit::export)),
        get("/audit/proof", handler!(audit::proof)),
        get("/audit/consistency", handler!(audit::consistency)),
        get("/committee", handler!(committee::read)),
        get("/committee/evidence", handler!(committee::evidence)),
        get("/committee/founding", handler!(committee::draft)),
        post("/committee/founding", json, handler!(committee::found)),
        get("/checkpoint", handler!(committee::checkpoint)),
        get("/tlog/checkpoint", handler!(committee::head)),
        get("/status", handler!(node::status)),
        get("/status/nodes", handler!(node::readings)),
        get("/genesis", handler!(node::genesis)),
        root("/health", handler!(node::health)),
        root("/livez", handler!(node::livez)),
        root("/readyz", handler!(node::readyz)),
        root("/metrics", handler!(node::metrics)),
        root("/openapi.json", handler!(document::served)),
        root("/docs", handler!(document::pages)),
        root("/docs/", handler!(document::first_page)),
        root("/docs/{file}", handler!(document::file)),
    ];
    let operator_only = [
        post(
            "/cluster/transfer-leader",
            json,
            handler!(cluster::transfer_leader),
        ),
        post("/cluster/learners", json, handler!(cluster::add_learner)),
        post("/cluster/members", json, handler!(cluster::promote)),
        delete("/cluster/members/{id}", handler!(cluster::remove)),
        post(
            "/cluster/members/{id}/address",
            json,
            handler!(cluster::relocate),
        ),
        delete("/cluster/distrusted/{id}", handler!(cluster::trust)),
        post("/cluster/level", json, handler!(cluster::raise_level)),
        post("/cluster/level/hold", json, handler!(cluster::hold_level)),
        post(
            "/cluster/comparisons",
            BodyRule::Nothing,
            handler!(cluster::compare),
        ),
        get("/cluster/comparisons/{id}", handler!(cluster::comparison)),
        get("/cluster/autopilot", handler!(cluster::autopilot)),
        get_all("/cluster/snapshot", handler!(backups::snapshot)),
        post(
            "/cluster/backups",
            BodyRule::Nothing,
            handler!(backups::report),
        ),
    ]
    .map(operator_only);
    let declared = steps::routes().chain(acts::routes());
    routes
        .into_iter()
        .chain(operator_only)
        .chain(declared)
        .collect()
}
