//! API operations as tools for language models (Model Context Protocol).
//!
//! Descriptions and schemas come from the OpenAPI document.

mod node;

use std::sync::{Arc, LazyLock};

use aegis_mcp::{READ_TOOLS, Tool, ToolAnnotations, UNTRUSTED};
use serde_json::{Map, Value, json};

use crate::api_document::{ApiDocument, DocumentedOperation, request_path};

pub(crate) use node::NodeTools;

/// Parameters that are of no use to a model.
const HIDDEN: [&str; 3] = ["consistency", "wait", "space"];

/// The default number of items in a list.
const LIMIT: u64 = 20;

/// An API operation that is offered as a tool.
#[derive(Debug)]
struct OperationTool {
    /// The description of the tool.
    tool: Tool,
    /// The operation's path below the API's base path, with parameter names in braces.
    path: String,
}

impl OperationTool {
    /// The tools that only read.
    fn reading() -> &'static [Self] {
        static TOOLS: LazyLock<Vec<OperationTool>> = LazyLock::new(|| {
            let document = ApiDocument::new();
            let tools = READ_TOOLS.iter().map(|name| {
                let mut tool = OperationTool::of(&document, name);
                let annotations = ToolAnnotations::new();
                tool.tool.annotations = Some(annotations.read_only(true).open_world(false));
                tool
            });
            tools.collect()
        });
        &TOOLS
    }

    /// Finds a read-only tool by its name.
    fn named(name: &str) -> Option<&'static Self> {
        Self::reading().iter().find(|tool| tool.tool.name == name)
    }

    fn of(document: &ApiDocument, name: &str) -> Self {
        let operation = document.operation(name).expect("every tool is an operation");
        let description = format!("{}\n\n{}", operation.summary, operation.description);
        let mut tool =
            Tool::new(name.to_owned(), description.trim().to_owned(), Arc::new(input_schema(document, &operation)));
        tool.title = Some(operation.summary.to_owned());
        tool.output_schema = Some(Arc::new(output_schema(document, operation.answer)));
        Self { tool, path: operation.path.to_owned() }
    }

    /// Converts the arguments of a call to a path and query below the API's base path. The error says which argument is
    /// wrong.
    fn request(&self, arguments: &Map<String, Value>) -> Result<String, String> {
        let known = &self.tool.input_schema["properties"];
        if let Some(name) = arguments.keys().find(|name| known.get(name).is_none()) {
            return Err(format!("there is no argument `{name}`"));
        }
        let limit = json!(LIMIT);
        let needs_limit = known.get("limit").is_some() && !arguments.contains_key("limit");
        let given = arguments.iter().map(|(name, value)| (name.as_str(), value));
        request_path(&self.path, needs_limit.then_some(("limit", &limit)).into_iter().chain(given))
    }
}

/// The input schema of a tool: the operation's parameters.
fn input_schema(document: &ApiDocument, operation: &DocumentedOperation<'_>) -> Map<String, Value> {
    let (mut properties, mut required) = (Map::new(), Vec::new());
    for parameter in &operation.parameters {
        let mut schema = parameter.schema.clone();
        schema["description"] = json!(parameter.description);
        properties.insert(parameter.name.to_owned(), schema);
        if parameter.is_required {
            required.push(json!(parameter.name));
        }
    }
    HIDDEN.iter().for_each(|name| drop(properties.remove(*name)));
    let schema = json!({
        "type": "object",
        "properties": properties,
        "required": required,
        "additionalProperties": false,
    });
    with_definitions(document, schema)
}

fn output_schema(document: &ApiDocument, answer: &Value) -> Map<String, Value> {
    let schema = json!({
        "type": "object",
        "properties": {UNTRUSTED: answer},
        "required": [UNTRUSTED],
    });
    with_definitions(document, schema)
}

/// Adds all schemas to which a schema refers, in `$defs`.
fn with_definitions(document: &ApiDocument, mut schema: Value) -> Map<String, Value> {
    let mut definitions = Map::new();
    collect_definitions(document, &mut schema, &mut definitions);
    if !definitions.is_empty() {
        schema["$defs"] = definitions.into();
    }
    match schema {
        Value::Object(schema) => schema,
        _ => Map::new(),
    }
}

fn collect_definitions(document: &ApiDocument, schema: &mut Value, definitions: &mut Map<String, Value>) {
    if let Some((name, found)) = document.resolve(schema) {
        let (name, mut found) = (name.to_owned(), found.clone());
        schema["$ref"] = json!(format!("#/$defs/{name}"));
        if !definitions.contains_key(&name) {
            // Insert a placeholder first, since a schema may refer to itself.
            definitions.insert(name.clone(), Value::Null);
            collect_definitions(document, &mut found, definitions);
            definitions.insert(name, found);
        }
    }
    match schema {
        Value::Object(members) => {
            let members = members.values_mut();
            members.for_each(|member| collect_definitions(document, member, definitions));
        }
        Value::Array(items) => {
            let items = items.iter_mut();
            items.for_each(|item| collect_definitions(document, item, definitions));
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn called(name: &str, arguments: Value) -> Result<String, String> {
        OperationTool::named(name).unwrap().request(arguments.as_object().unwrap())
    }

    #[test]
    fn tool_arguments_are_converted_to_a_request_path() {
        assert_eq!(called("read_proposal", json!({"id": "prop_7"})).unwrap(), "/proposals/prop_7");
        assert_eq!(
            called("list_proposals", json!({"status": "voting & more", "type": null})).unwrap(),
            "/proposals?limit=20&status=voting+%26+more"
        );
        assert_eq!(
            called("read_proposal", json!({"id": "../agents/a?x=1"})).unwrap(),
            "/proposals/..%2Fagents%2Fa%3Fx%3D1"
        );
        assert_eq!(called("read_proposal", json!({})).unwrap_err(), "`id` is missing");
        assert_eq!(
            called("read_proposal", json!({"id": "prop_7", "space": "x"})).unwrap_err(),
            "there is no argument `space`"
        );
    }

    /// Clients refuse tools whose schemas have unresolved references.
    #[test]
    fn tool_schemas_contain_all_definitions() {
        for OperationTool { tool, .. } in OperationTool::reading() {
            assert!(tool.description.as_ref().unwrap().len() > 10, "{}", tool.name);
            for schema in [&tool.input_schema, tool.output_schema.as_ref().unwrap()] {
                let text = serde_json::to_string(schema).unwrap();
                assert!(!text.contains("#/components/"), "{}", tool.name);
                for reference in text.split(r##""$ref":"#/$defs/"##).skip(1) {
                    let name = reference.split('"').next().unwrap();
                    assert!(schema["$defs"].get(name).is_some(), "{}: {name}", tool.name);
                }
            }
        }
    }
}
