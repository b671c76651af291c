//! The OpenAPI document. It is generated from the handlers. Generated clients depend on it alone.

pub(crate) mod groups;
pub(crate) mod reference;

use std::sync::{Arc, LazyLock};

use aegis_answers::ProblemDocument;
use aegis_answers::erasures::ErasureOrdered;
use aegis_answers::proposals::ProposalStepped;
use aegis_answers::schema::{NewPolicy, ProposalId, Thumbprint};
use aegis_answers::votes::FIRST_VOTE;
use aegis_http::body::BodyRule;
use bytes::Bytes;
use http::header::{ACCESS_CONTROL_ALLOW_ORIGIN, CONTENT_SECURITY_POLICY, LOCATION};
use http::{HeaderValue, Method, StatusCode};
use utoipa::openapi::path::HttpMethod;
use utoipa::openapi::schema::{Schema, SchemaType, Type};
use utoipa::openapi::security::{HttpAuthScheme, HttpBuilder, SecurityScheme};
use utoipa::openapi::{Content, Ref, RefOr, Required, Response, ResponseBuilder};
use utoipa::{Modify, OpenApi};
use utoipa_swagger_ui::Config;

use super::{BelowBase, BelowRoot, acts, steps, table};
use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::declared::declared;
use crate::server::reply::{HandlerResult, Reply};
use crate::server::route::{BASES, PathBase};
use groups::group_by_noun;
use reference::CodesAndEvents;

#[derive(OpenApi)]
#[openapi(
    info(
        title = "Aegis",
        description = "Generate clients from `/openapi.json`. \
            The header `aegis-index` of each answer is the log index that the answer reflects. \
            Each error is a problem document (RFC 9457) with a stable `code`.\n\n\
            Each signed statement is a compact JWS. Its header has `alg` (`EdDSA`), its type as \
            `typ`, and the thumbprint (RFC 7638) of the signer's public key as `kid`. \
            `POST /votes` has an example.\n\n\
            Only requests with an unreadable head get other errors. Over HTTP/1, the node answers \
            a malformed head with an empty `400 Bad Request`, and a head that is too long (by \
            default 16 KiB) or has more than 64 headers with an empty `431 Request Header Fields \
            Too Large`; it then closes the connection. Over HTTP/2, it answers a head that is too \
            long with an empty `431`, and resets streams that violate the protocol.",
        license(name = "Apache-2.0", identifier = "Apache-2.0"),
    ),
    nest((path = "/api/v1/consensus", api = BelowBase)),
    tags(
        (name = "proposals", description = "Submit proposals and take them through their life cycle"),
        (name = "votes", description = "Cast and read signed ballots"),
        (name = "results", description = "Read results, certificates and bundles"),
        (name = "events", description = "Follow events as they happen"),
        (name = "agents", description = "Manage agents, their keys and their tokens"),
        (name = "drafts", description = "Write proposals together, and comment on them, even without a Raft majority. Instead of a token, these routes also accept `Authorization: DraftPass <jws>`"),
        (name = "shared", description = "Counters, sets and registers that the members of a space share. They accept a draft pass too"),
        (name = "approvals", description = "Ask people or agents to permit exactly one action, once"),
        (name = "spaces", description = "Read about spaces, whose members decide separately"),
        (name = "governance", description = "Policies, delegations, appeals, roles and other rules"),
        (name = "analysis", description = "Statistics about votes and voters"),
        (name = "committee", description = "The committee that certifies decisions"),
        (name = "audit", description = "The audit log, in which every change can be detected"),
        (name = "cluster", description = "Status and management of the nodes"),
        (name = "health", description = "Health checks, metrics and documentation"),
    ),
    // Operations that always need a token override this. Whether reads need one depends on the node's settings.
    security((), ("token" = [])),
    // Schemas that no handler refers to.
    components(schemas(ProposalStepped, ErasureOrdered, ProblemDocument, NewPolicy, ProposalId, Thumbprint)),
    modifiers(&RootRoutes, &BearerToken, &LedgerOperations, &AsServed, &CodesAndEvents, &FirstVote),
)]
struct PublicDocument;

struct RootRoutes;

impl Modify for RootRoutes {
    fn modify(&self, document: &mut utoipa::openapi::OpenApi) {
        document.merge(BelowRoot::openapi());
    }
}

struct BearerToken;

impl Modify for BearerToken {
    fn modify(&self, document: &mut utoipa::openapi::OpenApi) {
        let scheme = HttpBuilder::new()
            .scheme(HttpAuthScheme::Bearer)
            .description(Some("The administrator's token, or a token that was issued for an agent or a role."))
            .build();
        document.components.get_or_insert_default().add_security_scheme("token", SecurityScheme::Http(scheme));
    }
}

/// Adds the operations that the ledger declares.
struct LedgerOperations;

impl Modify for LedgerOperations {
    fn modify(&self, document: &mut utoipa::openapi::OpenApi) {
        for (method, path, operation) in steps::described().chain(acts::described()) {
            let method = match method {
                Method::DELETE => HttpMethod::Delete,
                _ => HttpMethod::Post,
            };
            let path = format!("{}{path}", BASES[0]);
            document.paths.add_path_operation(path, vec![method], operation);
        }
    }
}

/// Begins the description with the lines of a first vote.
struct FirstVote;

impl Modify for FirstVote {
    fn modify(&self, document: &mut utoipa::openapi::OpenApi) {
        let introduction = format!(
            "These lines propose, vote and read the result. `aegis dev` starts a test cluster, and prints the values of \
             `API` and `ADMIN` and the folder with the key.\n\n```sh\n{FIRST_VOTE}```\n\n"
        );
        document.info.description.get_or_insert_default().insert_str(0, &introduction);
    }
}

/// Completes the document with facts from the table of routes: who may call an operation, which bodies are optional,
/// and that any request can be answered with a problem. It also corrects the parameters: they can be absent, but never
/// null.
struct AsServed;

fn problem() -> Response {
    let problem = Ref::from_schema_name("Problem");
    ResponseBuilder::new()
        .description("The request failed. `code` identifies the reason, and `detail` says what to do.")
        .content("application/problem+json", Content::new(Some(problem)))
        .build()
}

impl Modify for AsServed {
    fn modify(&self, document: &mut utoipa::openapi::OpenApi) {
        for route in table() {
            let path = document.paths.paths.get_mut(&route.documented_path());
            let operation = path.and_then(|path| match route.method {
                Method::GET => path.get.as_mut(),
                Method::DELETE => path.delete.as_mut(),
                Method::PUT => path.put.as_mut(),
                _ => path.post.as_mut(),
            });
            let Some(operation) = operation else { continue };
            if route.under == PathBase::Base {
                let responses = &mut operation.responses.responses;
                responses.entry("default".to_owned()).or_insert_with(|| RefOr::T(problem()));
            }
            if let Some(declared) = declared(&route.method, route.path) {
                let description = operation.description.get_or_insert_default();
                *description = format!("{description}\n\nMay be called by {}.", declared.who()).trim().to_owned();
            }
            if let Some(role) = route.role {
                let description = operation.description.get_or_insert_default();
                *description = format!(
                    "{description}\n\nMay be called by an operator or an administrator, or with a token of the role `{role}`."
                )
                .trim()
                .to_owned();
            }
            if let Some(RefOr::T(body)) = &mut operation.request_body
                && matches!(route.body, BodyRule::OptionalJson(_))
            {
                body.required = Some(Required::False);
            }
            for parameter in operation.parameters.iter_mut().flatten() {
                if let RefOr::T(parameter) = parameter
                    && let Some(RefOr::T(Schema::Object(schema))) = &mut parameter.schema
                    && let SchemaType::Array(types) = &schema.schema_type
                    && let [kind, Type::Null] = &types[..]
                {
                    schema.schema_type = SchemaType::Type(kind.clone());
                }
            }
        }
    }
}

/// The OpenAPI document, as `GET /openapi.json` returns it.
pub fn openapi() -> utoipa::openapi::OpenApi {
    PublicDocument::openapi()
}

/// Read the OpenAPI document
#[utoipa::path(
    get,
    path = aegis_answers::node::OPENAPI.template(),
    operation_id = "read_openapi",
    tag = "health",
    responses((status = 200, description = "The OpenAPI 3.1 document", body = std::collections::BTreeMap<String, serde_json::Value>)),
)]
pub(crate) async fn served(_: &Call) -> HandlerResult {
    static DOCUMENT: LazyLock<Bytes> = LazyLock::new(|| to_json(&openapi()));
    Ok(document_reply(&DOCUMENT))
}

fn to_json(document: &utoipa::openapi::OpenApi) -> Bytes {
    serde_json::to_vec(document).expect("an OpenAPI document has only text keys").into()
}

fn document_reply(json: &Bytes) -> Reply {
    // It contains no data, so tools on other sites may read it.
    Reply::bytes("application/json", json.clone()).header(ACCESS_CONTROL_ALLOW_ORIGIN, HeaderValue::from_static("*"))
}

/// Read the documentation
#[utoipa::path(
    get,
    path = aegis_answers::node::DOCS.template(),
    operation_id = "read_docs",
    tag = "health",
    responses((status = 308, description = "Redirects to `/docs/`")),
)]
pub(crate) async fn pages(_: &Call) -> HandlerResult {
    let mut reply = Reply::no_content().status(StatusCode::PERMANENT_REDIRECT);
    reply.headers.push((LOCATION, HeaderValue::from_static("/docs/")));
    Ok(reply)
}

/// Read the first page of the documentation
#[utoipa::path(
    get,
    path = aegis_answers::node::DOCS_INDEX.template(),
    operation_id = "read_docs_index",
    tag = "health",
    responses((status = 200, description = "The page", body = String, content_type = "text/html")),
)]
pub(crate) async fn first_page(_: &Call) -> HandlerResult {
    Ok(html(include_str!("docs.html"), OWN_SCRIPT_ONLY))
}

fn html(page: &'static str, policy: &'static str) -> Reply {
    Reply::bytes("text/html", page).header(CONTENT_SECURITY_POLICY, HeaderValue::from_static(policy))
}

/// Read a file of the documentation
#[utoipa::path(
    get,
    path = aegis_answers::node::DOCS_FILE.template(),
    operation_id = "read_docs_file",
    tag = "health",
    params(("file" = String, Path, description = "The name of the file")),
    responses(
        (status = 200, description = "The file", body = String, content_type = "text/html"),
        (status = 404, description = "`not_found`: there is no such file", body = ProblemDocument, content_type = "application/problem+json"),
    ),
)]
pub(crate) async fn file(call: &Call) -> HandlerResult {
    static DOCUMENT: LazyLock<Bytes> = LazyLock::new(|| to_json(&group_by_noun(openapi())));
    match call.param() {
        GROUPED => Ok(document_reply(&DOCUMENT)),
        "frame.html" => Ok(html(include_str!("docs-frame.html"), SANDBOX)),
        name => swagger_file(name),
    }
}

/// The document that the pages show.
const GROUPED: &str = "grouped.json";

/// The first page has the origin of the voters' keys, so it may load no script. It is the same for every request.
const OWN_SCRIPT_ONLY: &str = "default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; \
    connect-src 'self'; frame-src 'self'; frame-ancestors 'none'";

/// Gives the documentation an origin of its own. Its scripts come from a library, and without this they could sign with
/// the keys that browsers keep for the voters of this node.
const SANDBOX: &str =
    "sandbox allow-scripts allow-forms allow-downloads allow-popups allow-popups-to-escape-sandbox; form-action 'none'";

fn swagger_file(name: &str) -> HandlerResult {
    static CONFIG: LazyLock<Arc<Config<'static>>> =
        LazyLock::new(|| Arc::new(Config::from(format!("/docs/{GROUPED}")).use_base_layout()));
    let file = utoipa_swagger_ui::serve(name, Arc::clone(&CONFIG)).map_err(|error| {
        tracing::error!(%error, "documentation cannot be served");
        Problem::internal("the documentation cannot be served")
    })?;
    let file = file.ok_or_else(|| Problem::not_found("the documentation has no such file"))?;
    let content_type = HeaderValue::try_from(file.content_type)
        .map_err(|_| Problem::internal("the documentation cannot be served"))?;
    let mut reply = Reply::bytes("text/html", file.bytes.into_owned())
        .header(CONTENT_SECURITY_POLICY, HeaderValue::from_static(SANDBOX));
    reply.content_type = Some(content_type);
    Ok(reply)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use aegis_ledger::OPERATIONS;

    use super::*;

    /// The description of each operation that changes something says who may call it.
    #[test]
    fn descriptions_of_writes_say_who_may_call_them() {
        let document = serde_json::to_value(openapi()).unwrap();
        for (path, methods) in document["paths"].as_object().unwrap() {
            for (method, operation) in methods.as_object().unwrap() {
                let text = operation["description"].as_str().unwrap_or_default();
                assert!(method == "get" || text.contains("May be called by "), "{method} {path}: {text}");
            }
        }
        for declared in &OPERATIONS {
            let (method, path) = declared.route();
            let path = &document["paths"][format!("{}{path}", BASES[0])];
            let summary = &path[method.to_lowercase()]["summary"];
            assert_eq!(summary, declared.about[0], "{path}");
        }
    }

    /// Generated clients use these ids as names of functions.
    #[test]
    fn operation_ids_are_unique() {
        let document = serde_json::to_value(openapi()).unwrap();
        let paths = document["paths"].as_object().unwrap().values();
        let operations: Vec<_> = paths
            .flat_map(|methods| methods.as_object().unwrap().values())
            .map(|operation| operation["operationId"].as_str().unwrap())
            .collect();
        let names: BTreeSet<_> = operations.iter().collect();
        assert_eq!(names.len(), operations.len());
        assert_eq!(names.len(), table().len());
    }

    /// A client can only be generated if every reference can be resolved.
    #[test]
    fn every_reference_can_be_resolved() {
        let document = serde_json::to_value(openapi()).unwrap();
        let mut references = Vec::new();
        fn collect(value: &serde_json::Value, references: &mut Vec<String>) {
            match value {
                serde_json::Value::Object(members) => {
                    if let Some(reference) = members.get("$ref").and_then(|r| r.as_str()) {
                        references.push(reference.to_owned());
                    }
                    members.values().for_each(|value| collect(value, references));
                }
                serde_json::Value::Array(items) => {
                    items.iter().for_each(|value| collect(value, references));
                }
                _ => {}
            }
        }
        collect(&document, &mut references);
        assert!(references.len() > 30, "{}", references.len());
        for reference in references {
            let pointer = reference.strip_prefix('#').unwrap();
            assert!(document.pointer(pointer).is_some(), "{reference}");
        }
    }
}
