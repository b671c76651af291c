//! The HTTP operations: a table of all routes, and the OpenAPI document that describes them.

mod acts;
mod advice;
pub(crate) mod agents;
pub(crate) mod analysis;
pub(crate) mod approval_rules;
pub(crate) mod approvals;
pub(crate) mod audit;
mod backups;
mod ballot_text;
mod bundle;
pub(crate) mod certified;
pub(crate) mod cluster;
pub(crate) mod committee;
mod deleted;
mod describe;
mod document;
mod drafting;
pub(crate) mod erasures;
pub(crate) mod events;
pub(crate) mod governance;
pub(crate) mod invitations;
mod long_poll;
mod looks;
pub(crate) mod meetings;
pub(crate) mod minutes;
pub(crate) mod node;
mod outcomes;
mod parameters;
mod people;
mod post_quantum;
pub(crate) mod proposals;
pub(crate) mod results;
pub(crate) mod rounds;
pub(crate) mod search;
pub(crate) mod signers;
pub(crate) mod spaces;
mod steps;
mod submission;
mod sybil;
pub(crate) mod tiers;
pub(crate) mod tokens;
mod turnout;
pub(crate) mod votes;

use aegis_answers as answers;
use aegis_http::body::{BODY_BYTES_MAX, BodyRule};
use aegis_ledger::TokenRole;
pub use document::openapi;

use crate::server::route::{Handler, Route, delete, get, get_all, get_unlimited, post, put, root};
use crate::settings::{BATCH_BYTES_MAX, TEXT_BODY_BYTES_MAX};

/// Converts a handler function to the type that the table needs.
macro_rules! handler {
    ($handler:path) => {{
        let handler: Handler = |call| Box::pin($handler(call));
        handler
    }};
}

/// Restricts a route to operators.
fn operator_only(route: Route) -> Route {
    Route { role: Some(TokenRole::Operator), ..route }
}

/// Lets operators read the data of all spaces on a route.
fn open_to_operators(route: Route) -> Route {
    Route { operators_read_all: true, ..route }
}

/// Returns all routes of the API.
pub(crate) fn table() -> Vec<Route> {
    let json = BodyRule::Json(BODY_BYTES_MAX);
    let text = BodyRule::Json(TEXT_BODY_BYTES_MAX);
    let batch = BodyRule::Json(BATCH_BYTES_MAX);
    let order = BodyRule::OptionalJson(BODY_BYTES_MAX);
    let routes = vec![
        post(answers::votes::CAST, text, handler!(votes::cast)),
        post(answers::votes::CAST_BATCH, batch, handler!(votes::cast_batch)),
        get(answers::votes::READ, handler!(votes::read)),
        get_all(answers::votes::PROVE, handler!(votes::prove)),
        post(answers::proposals::SUBMIT, text, handler!(proposals::submit)),
        post(answers::proposals::PROPOSE, text, handler!(proposals::propose)),
        get(answers::proposals::LIST, handler!(proposals::list)),
        get(answers::proposals::READ, handler!(proposals::read)),
        get(answers::proposals::DOCUMENT, handler!(proposals::document)),
        get(answers::bundle::AUTHOR_SIGNATURE, handler!(proposals::author_signature)),
        get(answers::spaces::OF_CALLER, handler!(spaces::of_caller)),
        get(answers::proposals::BALLOT, handler!(proposals::ballot)),
        post(answers::votes::WRITE, text, handler!(ballot_text::write)),
        get(answers::proposals::TERMS, handler!(proposals::terms)),
        get(answers::proposals::VOTING, handler!(proposals::voting)),
        get(answers::proposals::SECRET_BALLOT, handler!(proposals::secret_ballot)),
        get(answers::votes::OF_PROPOSAL, handler!(votes::of_proposal)),
        get(answers::votes::CURRENT, handler!(turnout::current)),
        get(answers::votes::OF_BODIES, handler!(turnout::bodies)),
        get(answers::votes::NON_VOTERS, handler!(turnout::non_voters)),
        get(answers::advice::READ, handler!(advice::read)),
        get_all(answers::results::OF_PROPOSAL, handler!(results::of_proposal)),
        get(answers::results::ROUNDS, handler!(rounds::list)),
        get_all(answers::results::CERTIFICATE, handler!(certified::certificate)),
        get(answers::results::BUNDLE, handler!(certified::bundle)),
        get(answers::governance::EVIDENCE, handler!(governance::evidence)),
        get(answers::governance::ELECTORATE, handler!(governance::electorate)),
        get(answers::governance::APPEAL, handler!(governance::appeal)),
        get(answers::governance::EFFECTIVENESS, handler!(governance::effectiveness)),
        post(answers::approvals::ASK, text, handler!(approvals::ask)),
        get(answers::approvals::LIST, handler!(approvals::list)),
        get_all(answers::approvals::READ, handler!(approvals::read)),
        post(answers::approvals::USE_ONCE, order, handler!(approvals::use_once)),
        get(answers::approval_rules::LIST, handler!(approval_rules::list)),
        get(answers::approval_rules::READ, handler!(approval_rules::read)),
        get(answers::approval_rules::OVERRIDES, handler!(approval_rules::overrides)),
        get(answers::tiers::LIST, handler!(tiers::list)),
        get(answers::meetings::LIST, handler!(meetings::list)),
        get(answers::meetings::READ, handler!(meetings::read)),
        get(answers::meetings::ATTENDANCE, handler!(meetings::attendance)),
        get(answers::meetings::MINUTES, handler!(minutes::read)),
        get(answers::meetings::BUNDLE, handler!(minutes::file)),
        get(answers::signers::LIST, handler!(signers::list)),
        get(answers::signers::READ, handler!(signers::read)),
        get(answers::signers::JWKS, handler!(signers::jwks)),
        get(answers::signers::SIGNATURE, handler!(signers::signature)),
        get(answers::events::FOLLOW, handler!(events::follow)),
        get(answers::results::DECISIONS, handler!(results::decisions)),
        get(answers::governance::POLICIES, handler!(governance::policies)),
        get(answers::governance::POLICY, handler!(governance::policy)),
        get(answers::governance::PARAMETERS, handler!(governance::parameters)),
        get(answers::governance::MODULES, handler!(governance::modules)),
        get(answers::governance::DELEGATIONS, handler!(governance::delegations)),
        get_all(answers::search::SEARCH, handler!(search::search)),
        get(answers::erasures::RULES, handler!(erasures::rules)),
        get_all(answers::analysis::PARTICIPATION, handler!(analysis::participation)),
        get_all(answers::analysis::AGREEMENT, handler!(analysis::agreement)),
        get_all(answers::analysis::BLOCS, handler!(analysis::blocs)),
        get_all(answers::analysis::CLUSTERS, handler!(analysis::clusters)),
        get_all(answers::analysis::TIMELINESS, handler!(analysis::timeliness)),
        get_all(answers::analysis::CONFLICTS, handler!(analysis::conflicts)),
        get_all(answers::analysis::DEADLOCKS, handler!(analysis::deadlocks)),
        get_all(answers::analysis::HEALTH, handler!(analysis::health)),
        get_all(answers::analysis::SUMMARY, handler!(analysis::summary)),
        get_all(answers::outcomes::READ, handler!(outcomes::read)),
        get_all(answers::sybil::NEWCOMERS, handler!(sybil::newcomers)),
        get_all(answers::sybil::TIPPED, handler!(sybil::tipped)),
        post(answers::agents::REGISTER, json, handler!(agents::register)),
        get(answers::agents::LIST, handler!(agents::list)),
        post(answers::agents::REGISTER_BATCH, batch, handler!(agents::register_batch)),
        get(answers::agents::READ, handler!(agents::read)),
        Route { body: order, ..delete(answers::agents::REMOVE, handler!(agents::remove)) },
        get(answers::votes::OF_AGENT, handler!(votes::of_agent)),
        get(answers::votes::OPEN_OF_AGENT, handler!(votes::open_of_agent)),
        post(answers::agents::REPLACE_KEY, json, handler!(agents::replace_key)),
        post(answers::agents::REPORT, json, handler!(agents::report)),
        get(answers::people::LIST, handler!(people::list)),
        get(answers::people::NAMES, handler!(people::names)),
        get(answers::people::GROUPS, handler!(people::groups)),
        get(answers::invitations::LIST, handler!(invitations::list)),
        get(answers::invitations::READ, handler!(invitations::read)),
        get(answers::tokens::LIST, handler!(tokens::list)),
        post(answers::tokens::ISSUE, json, handler!(tokens::issue)),
        delete(answers::tokens::REVOKE, handler!(tokens::revoke)),
        get(answers::audit::LIST, handler!(audit::list)),
        get_all(answers::audit::VERIFY, handler!(audit::verify)),
        get(answers::audit::EXPORT, handler!(audit::export)),
        get(answers::audit::PROOF, handler!(audit::proof)),
        get(answers::audit::CONSISTENCY, handler!(audit::consistency)),
        get(answers::committee::READ, handler!(committee::read)),
        get(answers::committee::EVIDENCE, handler!(committee::evidence)),
        get(answers::committee::DRAFT, handler!(committee::draft)),
        post(answers::committee::FOUND, json, handler!(committee::found)),
        get(answers::committee::CHECKPOINT, handler!(committee::checkpoint)),
        get(answers::committee::HEAD, handler!(committee::head)),
        get(answers::committee::KEY_LISTS, handler!(post_quantum::keys)),
        get(answers::committee::POST_QUANTUM_HEAD, handler!(post_quantum::checkpoint)),
        get(answers::node::STATUS, handler!(node::status)),
        get(answers::node::READINGS, handler!(node::readings)),
        get(answers::node::ACTIVITY, handler!(node::activity)),
        get(answers::node::GENESIS, handler!(node::genesis)),
        root(answers::node::HEALTH, handler!(node::health)),
        root(answers::node::LIVEZ, handler!(node::livez)),
        root(answers::node::READYZ, handler!(node::readyz)),
        root(answers::node::METRICS, handler!(node::metrics)),
        root(answers::node::OPENAPI, handler!(document::served)),
        root(answers::node::DOCS, handler!(document::pages)),
        root(answers::node::DOCS_INDEX, handler!(document::first_page)),
        root(answers::node::DOCS_FILE, handler!(document::file)),
    ];
    // Operators may see all spaces and all erasures, but not the texts in them.
    let open_to_operators = [
        get(answers::spaces::LIST, handler!(spaces::list)),
        get(answers::spaces::READ, handler!(spaces::read)),
        get(answers::spaces::SIZE, handler!(spaces::size)),
        get(answers::looks::READ, handler!(looks::read)),
        get(answers::looks::LOGO, handler!(looks::logo)),
        get(answers::erasures::LIST, handler!(erasures::list)),
        get(answers::erasures::READ, handler!(erasures::read)),
    ]
    .map(open_to_operators);
    let operator_only = [
        post(answers::cluster::TRANSFER_LEADER, json, handler!(cluster::transfer_leader)),
        post(answers::cluster::ADD_LEARNER, json, handler!(cluster::add_learner)),
        post(answers::cluster::PROMOTE, json, handler!(cluster::promote)),
        delete(answers::cluster::REMOVE, handler!(cluster::remove)),
        post(answers::cluster::RELOCATE, json, handler!(cluster::relocate)),
        delete(answers::cluster::TRUST, handler!(cluster::trust)),
        post(answers::cluster::RAISE_LEVEL, json, handler!(cluster::raise_level)),
        post(answers::cluster::HOLD_LEVEL, json, handler!(cluster::hold_level)),
        post(answers::cluster::COMPARE, BodyRule::Nothing, handler!(cluster::compare)),
        post(answers::committee::START_POST_QUANTUM, BodyRule::Nothing, handler!(post_quantum::start)),
        get(answers::cluster::COMPARISON, handler!(cluster::comparison)),
        get(answers::cluster::AUTOPILOT, handler!(cluster::autopilot)),
        get(answers::cluster::SETTINGS, handler!(node::settings)),
        get_unlimited(answers::cluster::SNAPSHOT, handler!(backups::snapshot)),
        get(answers::cluster::LIVE_SNAPSHOT, handler!(backups::live_snapshot)),
        get_all(answers::cluster::DRAFTS, handler!(backups::drafts)),
        get_all(answers::cluster::DRAFT_DELETIONS, handler!(backups::draft_deletions)),
        post(answers::cluster::REPORT_BACKUP, BodyRule::Nothing, handler!(backups::report)),
    ]
    .map(operator_only);
    let declared = steps::routes().chain(acts::routes());
    routes.into_iter().chain(drafting_routes()).chain(open_to_operators).chain(operator_only).chain(declared).collect()
}

/// Returns the routes of drafts, threads and shared state.
fn drafting_routes() -> Vec<Route> {
    use drafting::{changes, drafts, recent, shared, submit, threads};

    let json = BodyRule::Json(BODY_BYTES_MAX);
    let text = BodyRule::Json(TEXT_BODY_BYTES_MAX);
    vec![
        post(answers::drafts::CREATE, text, handler!(drafts::create)),
        get(answers::drafts::LIST, handler!(drafts::list)),
        get_all(answers::drafts::READ, handler!(drafts::read)),
        get(answers::drafts::KEPT, handler!(drafts::kept)),
        delete(answers::drafts::DELETE, handler!(changes::delete)),
        post(answers::drafts::EDIT, text, handler!(changes::edit)),
        post(answers::drafts::SET_SETTINGS, json, handler!(changes::settings)),
        post(answers::drafts::SET_EDITORS, json, handler!(changes::editors)),
        post(answers::drafts::SUPPORT, json, handler!(changes::support)),
        post(answers::drafts::COMMENT, json, handler!(changes::comment)),
        post(answers::drafts::DELETE_COMMENT, json, handler!(changes::delete_comment)),
        post(answers::drafts::SUGGEST, text, handler!(changes::suggest)),
        post(answers::drafts::ACCEPT, json, handler!(changes::accept)),
        post(answers::drafts::REJECT, json, handler!(changes::reject)),
        post(answers::drafts::KEEP, json, handler!(changes::keep)),
        post(answers::drafts::SUBMIT, text, handler!(submit::submit)),
        get_all(answers::comments::THREAD, handler!(threads::read)),
        post(answers::comments::ADD, json, handler!(threads::comment)),
        post(answers::comments::DELETE, json, handler!(threads::delete)),
        get_all(answers::comments::RECENT, handler!(recent::list)),
        get(answers::shared::LIST, handler!(shared::list)),
        get_all(answers::shared::READ, handler!(shared::read)),
        put(answers::shared::REGISTER, json, handler!(shared::register)),
        post(answers::shared::CHANGE, json, handler!(shared::change)),
        delete(answers::shared::DELETE, handler!(shared::delete)),
    ]
}
