//! The HTTP operations: the list of all handlers, from which the routes and the OpenAPI document are made.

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
mod values;
mod verdicts;
pub(crate) mod votes;

use std::sync::LazyLock;

use aegis_http::body::{BODY_BYTES_MAX, BodyRule};
pub use document::openapi;
use drafting::{changes, drafts, recent, shared, submit, threads};

use crate::server::route::{PathBase, Route};
use crate::settings::{BATCH_BYTES_MAX, TEXT_BODY_BYTES_MAX};

const TEXT: BodyRule = BodyRule::Json(TEXT_BODY_BYTES_MAX);
const BATCH: BodyRule = BodyRule::Json(BATCH_BYTES_MAX);
const ORDER: BodyRule = BodyRule::OptionalJson(BODY_BYTES_MAX);

/// Declares a type with the routes of handlers, and with their part of the OpenAPI document. The method and the path
/// of each come from its `#[utoipa::path]`.
macro_rules! routes {
    ($name:ident { $($module:ident::$handler:ident $(.$option:ident($($value:expr)?))*;)+ }) => {
        #[derive(utoipa::OpenApi)]
        #[openapi(paths($($module::$handler),+))]
        struct $name;

        impl $name {
            fn routes() -> Vec<Route> {
                vec![$({
                    pastey::paste! { type Declared = $module::[<__path_ $handler>]; }
                    static PATH: LazyLock<String> = LazyLock::new(<Declared as utoipa::Path>::path);
                    let route = Route::declared::<Declared>(&PATH, |call| Box::pin($module::$handler(call)));
                    route$(.$option($($value)?))*
                }),+]
            }
        }
    };
}

routes! {
    BelowBase {
        votes::cast.body(TEXT);
        votes::cast_batch.body(BATCH);
        votes::read;
        votes::prove.whole_state();
        proposals::submit.body(TEXT);
        proposals::propose.body(TEXT);
        proposals::list;
        proposals::read;
        proposals::document;
        proposals::author_signature;
        spaces::of_caller;
        proposals::ballot;
        ballot_text::write.body(TEXT);
        proposals::terms;
        proposals::voting;
        proposals::secret_ballot;
        votes::of_proposal;
        turnout::current;
        turnout::bodies;
        turnout::non_voters;
        advice::read;
        results::of_proposal.whole_state();
        rounds::list;
        certified::certificate.whole_state();
        certified::bundle;
        verdicts::read.whole_state();
        governance::evidence;
        governance::electorate;
        governance::appeal;
        governance::effectiveness;
        approvals::ask.body(TEXT);
        approvals::list;
        approvals::read.whole_state();
        approvals::use_once.body(ORDER);
        approval_rules::list;
        approval_rules::read;
        approval_rules::overrides;
        tiers::list;
        meetings::list;
        meetings::read;
        meetings::attendance;
        minutes::read;
        minutes::file;
        signers::list;
        signers::read;
        signers::jwks;
        signers::signature;
        events::follow;
        results::decisions;
        governance::policies;
        governance::policy;
        values::list;
        values::read.whole_state();
        values::history;
        verdicts::list.whole_state();
        governance::modules;
        governance::delegations;
        search::search.whole_state();
        erasures::rules;
        analysis::participation.whole_state();
        analysis::agreement.whole_state();
        analysis::blocs.whole_state();
        analysis::clusters.whole_state();
        analysis::timeliness.whole_state();
        analysis::conflicts.whole_state();
        analysis::deadlocks.whole_state();
        analysis::health.whole_state();
        analysis::summary.whole_state();
        outcomes::read.whole_state();
        sybil::newcomers.whole_state();
        sybil::tipped.whole_state();
        agents::register;
        agents::list;
        agents::register_batch.body(BATCH);
        agents::read;
        agents::remove.body(ORDER);
        votes::of_agent;
        votes::open_of_agent;
        agents::replace_key;
        agents::report;
        people::list;
        people::names;
        people::groups;
        invitations::list;
        invitations::read;
        tokens::list;
        tokens::issue;
        tokens::revoke;
        audit::list;
        audit::verify.whole_state();
        audit::export;
        audit::proof;
        audit::consistency;
        committee::read.at_every_level();
        committee::evidence;
        committee::draft;
        committee::found;
        committee::checkpoint;
        committee::head;
        post_quantum::keys;
        post_quantum::checkpoint;
        node::status.at_every_level();
        node::readings.at_every_level();
        node::activity;
        node::genesis.at_every_level();

        drafts::create.body(TEXT);
        drafts::list;
        drafts::read.whole_state();
        drafts::kept;
        changes::delete;
        changes::edit.body(TEXT);
        changes::settings;
        changes::editors;
        changes::support;
        changes::comment;
        changes::delete_comment;
        changes::suggest.body(TEXT);
        changes::accept;
        changes::reject;
        changes::keep;
        submit::submit.body(TEXT);
        threads::read.whole_state();
        threads::comment;
        threads::delete;
        recent::list.whole_state();
        shared::list;
        shared::read.whole_state();
        shared::register;
        shared::change;
        shared::delete;

        // Operators may see all spaces and all erasures, but not the texts in them.
        spaces::list.open_to_operators();
        spaces::read.open_to_operators();
        spaces::size.open_to_operators();
        looks::read.open_to_operators();
        looks::logo.open_to_operators();
        erasures::list.open_to_operators().at_every_level();
        erasures::read.open_to_operators();

        cluster::transfer_leader.operator_only().at_every_level();
        cluster::add_learner.operator_only();
        cluster::promote.operator_only();
        cluster::remove.operator_only().at_every_level();
        cluster::relocate.operator_only();
        cluster::trust.operator_only();
        cluster::raise_level.operator_only().at_every_level();
        cluster::hold_level.operator_only().at_every_level();
        cluster::compare.body(BodyRule::Nothing).operator_only();
        post_quantum::start.body(BodyRule::Nothing).operator_only();
        cluster::comparison.operator_only();
        cluster::autopilot.operator_only();
        node::settings.operator_only().at_every_level();
        node::log_lines.operator_only().at_every_level();
        backups::snapshot.unlimited().operator_only().at_every_level();
        backups::live_snapshot.operator_only().at_every_level();
        backups::log.operator_only().at_every_level();
        backups::drafts.whole_state().operator_only().at_every_level();
        backups::draft_deletions.whole_state().operator_only().at_every_level();
        backups::report.body(BodyRule::Nothing).operator_only().at_every_level();
    }
}

routes! {
    BelowRoot {
        node::health;
        node::livez;
        node::readyz;
        node::metrics;
        document::served;
        document::pages;
        document::first_page;
        document::file;
    }
}

/// Returns all routes of the API.
pub(crate) fn table() -> Vec<Route> {
    let root = BelowRoot::routes().into_iter().map(|route| Route { under: PathBase::Root, ..route.at_every_level() });
    BelowBase::routes().into_iter().chain(root).chain(steps::routes()).chain(acts::routes()).collect()
}
