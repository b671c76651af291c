//! OpenAPI descriptions of the operations that the ledger declares.

use aegis_ledger::OperationSpec;
use serde_json::{Value, json};
use utoipa::IntoParams as _;
use utoipa::openapi::path::Operation;

use super::parameters::Idempotent;

/// Describes an operation whose request body has this schema.
pub(super) fn describe(operation: &'static OperationSpec, tag: &str, name: &str, body: &Value) -> Operation {
    let (title, more) = operation.about.split_first().unwrap_or((&"", &[]));
    let more = format!("{}\n\nMay be called by {}.", text(more), operation.who());
    let in_path = operation.subject().map(|argument| {
        json!({
            "name": "id", "in": "path", "required": true, "description": text(argument.about),
            "schema": {"type": "string"},
        })
    });
    let in_head = Idempotent::into_params(|| None);
    let in_head = in_head.iter().map(|parameter| json!(parameter));
    let parameters: Vec<Value> = in_path.into_iter().chain(in_head).collect();
    let content = |kind: &str, schema: &Value| json!({kind: {"schema": schema}});
    let (result, schema) = match operation.kind {
        "erase_texts" | "erase_proposal" => ("The order", "ErasureOrdered"),
        _ => ("The proposal's new status", "ProposalStepped"),
    };
    let described = json!({
        "tags": [tag],
        "summary": title.trim(),
        "description": more.trim(),
        "operationId": name,
        "parameters": parameters,
        "requestBody": {"required": true, "content": content("application/json", body)},
        "responses": {
            "200": {
                "description": result,
                "content": content("application/json", &component(schema)),
            },
            "204": {"description": "Done. No proposal's status has changed."},
        },
    });
    serde_json::from_value(described).expect("the JSON above is a valid OpenAPI operation")
}

/// Joins the lines of a comment.
pub(super) fn text(lines: &[&str]) -> String {
    let lines: Vec<_> = lines.iter().map(|line| line.trim()).collect();
    lines.join("\n").trim().to_owned()
}

/// A reference to a named schema of the document.
pub(super) fn component(name: &str) -> Value {
    json!({"$ref": format!("#/components/schemas/{name}")})
}
