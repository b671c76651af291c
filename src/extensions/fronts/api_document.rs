//! Access to the operations in the OpenAPI document, from which the GraphQL schema and the tools for language models
//! are generated.

use std::collections::BTreeMap;

use aegis_answers::BASE;
use aegis_api::openapi;
use form_urlencoded::byte_serialize;
use serde_json::Value;

const COMPONENTS: &str = "#/components/schemas/";

/// The OpenAPI document as JSON.
pub(crate) struct ApiDocument(Value);

/// An operation whose answer is JSON.
pub(crate) struct DocumentedOperation<'d> {
    /// The `operationId`.
    pub(crate) name: &'d str,
    pub(crate) summary: &'d str,
    pub(crate) description: &'d str,
    /// `get`, `post` or `delete`.
    pub(crate) method: &'d str,
    /// The path below the API's base path, with parameter names in braces.
    pub(crate) path: &'d str,
    pub(crate) parameters: Vec<Parameter<'d>>,
    /// The schema of the request body, if there is one.
    pub(crate) body: Option<&'d Value>,
    /// The schema of the answer.
    pub(crate) answer: &'d Value,
}

/// A parameter of a path or a query.
pub(crate) struct Parameter<'d> {
    pub(crate) name: &'d str,
    pub(crate) description: &'d str,
    pub(crate) schema: &'d Value,
    pub(crate) is_required: bool,
}

impl ApiDocument {
    pub(crate) fn new() -> Self {
        Self(serde_json::to_value(openapi()).expect("an OpenAPI document has only text keys"))
    }

    /// All operations below the API's base path that answer with JSON.
    pub(crate) fn operations(&self) -> impl Iterator<Item = DocumentedOperation<'_>> {
        let paths = self.0["paths"].as_object().into_iter().flatten();
        paths.flat_map(|(path, methods)| {
            let path = path.strip_prefix(BASE);
            let methods = methods.as_object().into_iter().flatten();
            methods.filter_map(move |(method, operation)| DocumentedOperation::read(path?, method, operation))
        })
    }

    pub(crate) fn operation(&self, name: &str) -> Option<DocumentedOperation<'_>> {
        self.operations().find(|operation| operation.name == name)
    }

    /// The fields of an object schema, including those of the schemas in its `allOf`, and whether each is required.
    pub(crate) fn members<'d>(&'d self, schema: &'d Value) -> BTreeMap<&'d str, (&'d Value, bool)> {
        let schema = self.resolve(schema).map_or(schema, |(_, found)| found);
        let parts = schema["allOf"].as_array().into_iter().flatten();
        let mut members: BTreeMap<_, _> = parts.flat_map(|part| self.members(part)).collect();
        let required = schema["required"].as_array();
        let own = schema["properties"].as_object().into_iter().flatten();
        members.extend(own.map(|(name, schema)| {
            let is_required = required.is_some_and(|names| names.iter().any(|known| known == name));
            (name.as_str(), (schema, is_required))
        }));
        members
    }

    /// The name and content of the schema to which `schema` refers, if it is a reference.
    pub(crate) fn resolve<'d>(&'d self, schema: &'d Value) -> Option<(&'d str, &'d Value)> {
        let name = schema["$ref"].as_str()?.strip_prefix(COMPONENTS)?;
        Some((name, self.0["components"]["schemas"].get(name)?))
    }
}

impl<'d> DocumentedOperation<'d> {
    fn read(path: &'d str, method: &'d str, operation: &'d Value) -> Option<Self> {
        let text = |member: &str| operation[member].as_str().unwrap_or_default();
        let responses = &operation["responses"];
        let answer = responses.get("200").or_else(|| responses.get("201"))?;
        let parameters = operation["parameters"].as_array().into_iter().flatten();
        let parameters = parameters.filter(|parameter| parameter["in"] != "header");
        Some(Self {
            name: operation["operationId"].as_str()?,
            summary: text("summary"),
            description: text("description"),
            method,
            path,
            parameters: parameters.filter_map(Parameter::read).collect(),
            body: json_schema_of(&operation["requestBody"]),
            answer: json_schema_of(answer)?,
        })
    }
}

impl<'d> Parameter<'d> {
    fn read(parameter: &'d Value) -> Option<Self> {
        Some(Self {
            name: parameter["name"].as_str()?,
            description: parameter["description"].as_str().unwrap_or_default(),
            schema: &parameter["schema"],
            is_required: parameter["required"] == true,
        })
    }
}

fn json_schema_of(message: &Value) -> Option<&Value> {
    message["content"]["application/json"].get("schema")
}

/// Inserts the arguments into an operation's path, and adds the others as a query. Fails if an argument of the path is
/// missing.
pub(crate) fn request_path<'a>(
    path: &str,
    arguments: impl IntoIterator<Item = (&'a str, &'a Value)>,
) -> Result<String, String> {
    let (mut path, mut query) = (path.to_owned(), String::new());
    for (name, value) in arguments.into_iter().filter(|(_, value)| !value.is_null()) {
        let text = match value {
            Value::String(text) => text.clone(),
            other => other.to_string(),
        };
        let text: String = byte_serialize(text.as_bytes()).collect();
        let placeholder = format!("{{{name}}}");
        if path.contains(&placeholder) {
            path = path.replace(&placeholder, &text);
        } else {
            let separator = if query.is_empty() { '?' } else { '&' };
            query.push_str(&format!("{separator}{name}={text}"));
        }
    }
    match path.split_once('{').and_then(|(_, rest)| rest.split_once('}')) {
        Some((missing, _)) => Err(format!("`{missing}` is missing")),
        None => Ok(path + &query),
    }
}
