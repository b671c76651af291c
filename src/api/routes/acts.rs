//! Acts: the governance commands, such as delegating or appealing, and all other changes besides submitting proposals,
//! voting and taking steps.
//!
//! The ledger declares the acts; their routes and descriptions are generated from these declarations. A request body
//! has the fields of the act's document, except the field that is in the path, and the additional field `signature`:
//! the signed statement over this document. So a client signs exactly what it sends.

use std::borrow::Cow;
use std::collections::BTreeMap;

use aegis_answers::schema::one_of;
use aegis_crypto::{JsonError, JsonLimits, Jwk, from_slice_strict};
use aegis_http::body::{BODY_BYTES_MAX, BodyRule};
use aegis_ledger::{
    ACT_LIST_MAX, Act, Argument, DelegationScope, ErasureGround, Form, OperationSpec, Ordered, ProblemCode, Role,
    TIER_AMOUNT_MAX,
};
use http::Method;
use serde_json::value::{RawValue, to_raw_value};
use serde_json::{Map, Value, json};
use utoipa::openapi::path::Operation;

use super::describe::{component, describe, text};
use crate::problem::Problem;
use crate::server::call::{Call, JSON_DEPTH_MAX};
use crate::server::declared::method_and_path;
use crate::server::reply::{HandlerResult, Reply};
use crate::server::route::{Handler, Route};

/// The only field of a request body that is not part of the signed document.
const SIGNATURE: &str = "signature";
/// The longest document that an error message quotes, in bytes.
const QUOTED_BYTES_MAX: usize = 1_000;

type BodyMembers<'a> = BTreeMap<Cow<'a, str>, &'a RawValue>;

/// The route of each act.
pub(super) fn routes() -> impl Iterator<Item = Route> {
    const CARRY_OUT: Handler = |call| Box::pin(carry_out(call));
    Act::ALL.iter().map(|act| {
        let (method, path) = method_and_path(act);
        let body = if body_arguments(act).any(|argument| !argument.is_optional) {
            BodyRule::Json(BODY_BYTES_MAX)
        } else {
            BodyRule::OptionalJson(BODY_BYTES_MAX)
        };
        Route::new(method, path, CARRY_OUT).body(body)
    })
}

/// The arguments of an act that are sent in the request body.
fn body_arguments(act: &'static OperationSpec) -> impl Iterator<Item = &'static Argument> {
    let in_path = act.subject().map(|argument| argument.name);
    act.arguments.iter().filter(move |argument| Some(argument.name) != in_path)
}

/// Carries out the act whose route this is.
async fn carry_out(call: &Call) -> HandlerResult {
    let mut acts = Act::ALL.iter();
    let act = acts.find(|act| method_and_path(act) == call.route());
    let act = act.ok_or_else(|| Problem::not_found("there is no such operation"))?;
    let subject = act.subject();
    match subject.map(|argument| argument.form) {
        Some(Form::Agent) => drop(call.agent()?),
        Some(Form::Name) => drop(call.named_space()?),
        Some(Form::Erasure) => drop(call.erasure()?),
        Some(Form::Digest) => drop(super::meetings::id_of(call)?),
        Some(_) => drop(call.proposal()?),
        None => {}
    }
    let mut members: BodyMembers<'_> = call.optional_json()?.unwrap_or_default();
    let signature: Option<String> = match members.remove(SIGNATURE) {
        Some(raw) => serde_json::from_str(raw.get()).map_err(|_| malformed(SIGNATURE, "a string is expected"))?,
        None => None,
    };
    let param = to_raw_value(call.param()).expect("a string is JSON");
    if let Some(subject) = subject
        && members.insert(subject.name.into(), &param).is_some()
    {
        let reason = "this value is in the path; leave it out of the body";
        return Err(Problem::invalid_field(subject.name, reason));
    }
    check_names(act, &members)?;
    // Generated clients write `null` for fields that are left out.
    members.retain(|_, value| value.get() != "null");
    let name = act.name;
    let keys = public_keys(act, &members)?;
    members.extend(keys.iter().map(|(name, key)| ((*name).into(), &**key)));
    let document = serde_json::to_string(&BTreeMap::from([(name, &members)])).expect("strings and JSON texts are JSON");
    let act: Result<Act, _> = from_slice_strict(document.as_bytes(), limits(&document));
    let act = act.map_err(|error| in_body(error, name))?;
    let document = act.document();
    let ordered = call.order(Ordered::Act(act), signature.as_deref()).await;
    let (index, receipt) = ordered.map_err(|problem| match problem.code() {
        ProblemCode::StatementMismatch if document.len() <= QUOTED_BYTES_MAX => {
            problem.with_more_detail(&format!("; `digest` must be the SHA-256 of {document}"))
        }
        _ => problem,
    })?;
    Reply::of_order(index, receipt)
}

/// The public keys among an act's fields, without the additional fields that some libraries write.
fn public_keys(
    act: &'static OperationSpec,
    members: &BodyMembers<'_>,
) -> Result<Vec<(&'static str, Box<RawValue>)>, Problem> {
    let named = act.arguments.iter().filter(|argument| argument.form == Form::Key);
    let given = named.filter_map(|argument| Some((argument.name, members.get(argument.name)?)));
    given
        .map(|(name, raw)| {
            let key = Jwk::given(raw.get()).map_err(|error| malformed(name, &error.to_string()))?;
            Ok((name, to_raw_value(&key).expect("a key is JSON")))
        })
        .collect()
}

/// Refuses unknown fields. The error lists the known ones.
fn check_names(act: &'static OperationSpec, members: &BodyMembers<'_>) -> Result<(), Problem> {
    let is_known = |name: &str| act.arguments.iter().any(|argument| argument.name == name);
    let Some(unknown) = members.keys().find(|name| !is_known(name)) else {
        return Ok(());
    };
    let known = body_arguments(act).map(|argument| argument.name).chain([SIGNATURE]).collect::<Vec<_>>().join("`, `");
    let unknown: String = unknown.chars().take(80).collect();
    let reason = format!("unknown field; the known ones are `{known}`");
    Err(malformed(&unknown, &reason))
}

/// Converts an error in an act's document to one about the request body, which is the inner object of the document.
fn in_body(error: JsonError, act: &str) -> Problem {
    let JsonError::Mismatch { at, reason } = &error else {
        return error.into();
    };
    let inner = at.path.strip_prefix('/').and_then(|path| path.strip_prefix(act));
    match inner.and_then(|path| path.strip_prefix('/')) {
        Some(member) => malformed(member, reason),
        None => malformed("body", reason),
    }
}

fn malformed(member: &str, reason: &str) -> Problem {
    let detail = format!("`{member}`: {reason}");
    Problem::new(ProblemCode::InvalidJson, detail)
}

fn limits(text: &str) -> JsonLimits {
    JsonLimits { depth: JSON_DEPTH_MAX + 1, bytes: text.len() }
}

/// Each act as the OpenAPI document describes it, with its method and its path.
pub(super) fn described() -> impl Iterator<Item = (Method, &'static str, Operation)> {
    Act::ALL.iter().map(|act| {
        let (method, path) = method_and_path(act);
        let described = describe(act, "governance", operation_id(act), &body(act));
        (method, path, described)
    })
}

/// The schema of an act's body.
fn body(act: &'static OperationSpec) -> Value {
    let described = |argument: &Argument| {
        let mut schema = schema(argument.form);
        if argument.is_optional {
            schema = json!({"oneOf": [schema, {"type": "null"}]});
        }
        schema["description"] = text(argument.about).into();
        schema
    };
    let members = body_arguments(act).map(|argument| (argument.name.to_owned(), described(argument)));
    let mut members: Map<String, Value> = members.collect();
    let all: Vec<_> = act.arguments.iter().map(|argument| argument.name).collect();
    members.insert(
        SIGNATURE.to_owned(),
        json!({
            "type": ["string", "null"],
            "description": format!(
                "A signed command: a compact JWS of type `aegis-command+jws` as in `OrderRequest`, with the `command` \
                 `act` and the claim `digest`. This is the SHA-256 of a canonical JSON object with the single \
                 field `{}`, whose value is an object with the fields [{}].",
                act.name,
                all.join(", ")
            ),
        }),
    );
    let required = body_arguments(act).filter(|argument| !argument.is_optional);
    let required: Vec<_> = required.map(|argument| argument.name).collect();
    json!({
        "type": "object",
        "properties": members,
        "required": required,
        "additionalProperties": false,
    })
}

/// The `operationId`. Released clients know one operation by another name than the ledger.
fn operation_id(act: &OperationSpec) -> &'static str {
    match act.kind {
        "analyse" => "detect",
        kind => kind,
    }
}

fn schema(form: Form) -> Value {
    match form {
        Form::Proposal => component("ProposalId"),
        Form::Agent => component("AgentId"),
        Form::Text => json!({"type": "string"}),
        Form::Truth => json!({"type": "boolean"}),
        Form::Count => {
            json!({"type": "integer", "format": "int64", "minimum": 0, "maximum": u32::MAX})
        }
        Form::Share => json!({"type": "number", "format": "double", "minimum": 0, "maximum": 1}),
        Form::Time => json!({"type": "string", "format": "date-time"}),
        Form::Scope => json!({"type": "string", "pattern": one_of(scopes()), "examples": scopes()}),
        Form::Category => component("Category"),
        Form::Policy => component("NewPolicy"),
        Form::Key => component("PublicJwk"),
        Form::Thumbprint => component("Thumbprint"),
        Form::Erasure => json!({"type": "string", "pattern": "^erasure_[1-9][0-9]*$"}),
        Form::Ground => {
            json!({"type": "string", "enum": ErasureGround::ALL.map(ErasureGround::as_str)})
        }
        Form::Name => component("Name"),
        Form::Role => json!({"type": "string", "enum": Role::ALL.map(Role::as_str)}),
        Form::Digest => {
            json!({"type": "string", "pattern": "^[0-9a-f]{64}$", "examples": ["5e".repeat(32)]})
        }
        Form::Invitation => json!({
            "type": "object",
            "properties": {
                "agent": schema(Form::Agent),
                "digest": schema(Form::Digest),
                "weight": schema(Form::Count),
            },
            "required": ["agent", "digest", "weight"],
            "additionalProperties": false,
        }),
        Form::Field => {
            json!({"type": "string", "pattern": "^[^.]+(\\.[^.]+)*$", "maxLength": 200, "examples": ["content.amount"]})
        }
        Form::Seconds => schema(Form::Count),
        Form::Tier => json!({
            "type": "object",
            "description": "A tier has a `category` and may have `absent`, or it has a `need`. The signed form has all \
                            four fields, and `absent` as a decimal if that is exact.",
            "properties": {
                "over": {"type": "integer", "format": "int64", "minimum": 0, "maximum": TIER_AMOUNT_MAX},
                "category": {"oneOf": [schema(Form::Category), {"type": "null"}]},
                "absent": {"oneOf": [component("Ratio"), {"type": "null"}]},
                "need": {"oneOf": [schema(Form::Count), {"type": "null"}]},
            },
            "required": ["over"],
            "additionalProperties": false,
        }),
        Form::List(form) => {
            json!({"type": "array", "items": schema(*form), "maxItems": ACT_LIST_MAX, "uniqueItems": true})
        }
    }
}

fn scopes() -> Vec<String> {
    DelegationScope::every().map(|scope| scope.to_string()).collect()
}
