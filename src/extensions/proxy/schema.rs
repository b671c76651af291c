//! Compares the names of arguments with a tool's JSON Schema. Where the schema leaves any doubt, the server decides.

use aegis_mcp::Tool;
use serde_json::Value;

const REFERENCES_MAX: usize = 16;

/// JSON pointers to arguments.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Misfits {
    pub(crate) missing: Vec<String>,
    pub(crate) unknown: Vec<String>,
}

pub(crate) struct ToolSchema(Value);

pub(crate) fn pointer_to(name: &str) -> String {
    format!("/{}", name.replace('~', "~0").replace('/', "~1"))
}

/// Returns true if a schema lists the fields of an object, and describes no others.
fn is_complete(schema: &Value) -> bool {
    let has_others = ["additionalProperties", "patternProperties", "allOf", "anyOf", "oneOf"];
    schema["properties"].is_object() && has_others.iter().all(|it| schema.get(it).is_none_or(|it| *it == false))
}

impl ToolSchema {
    pub(crate) fn of(tool: &Tool) -> Self {
        Self((*tool.input_schema).clone().into())
    }

    /// Follows references, and the only alternative to `null`.
    fn resolved<'s>(&'s self, schema: &'s Value) -> &'s Value {
        let next = |schema: &&'s Value| match schema["$ref"].as_str() {
            _ if schema["properties"].is_object() => None,
            Some(reference) => self.0.pointer(reference.strip_prefix('#')?),
            None => {
                let mut others = schema["anyOf"].as_array()?.iter().filter(|it| it["type"] != "null");
                others.next().filter(|_| others.next().is_none())
            }
        };
        std::iter::successors(Some(schema), next).take(REFERENCES_MAX).last().unwrap_or(schema)
    }

    pub(crate) fn misfits(&self, arguments: &Value) -> Misfits {
        let mut found = Misfits::default();
        self.compare(&self.0, arguments, "", &mut found);
        found
    }

    fn compare(&self, schema: &Value, value: &Value, at: &str, found: &mut Misfits) {
        let schema = self.resolved(schema);
        for (index, item) in value.as_array().into_iter().flatten().enumerate() {
            self.compare(&schema["items"], item, &format!("{at}/{index}"), found);
        }
        let Some(fields) = value.as_object() else {
            return;
        };
        let below = |name: &str| at.to_owned() + &pointer_to(name);
        let required = schema["required"].as_array().into_iter().flatten().filter_map(Value::as_str);
        found.missing.extend(required.filter(|name| !fields.contains_key(*name)).map(below));
        for (name, value) in fields {
            match schema["properties"].get(name) {
                Some(inner) => self.compare(inner, value, &below(name), found),
                // Servers also say `additionalProperties: true` about arguments that they ignore.
                None if is_complete(schema) || (at.is_empty() && schema["properties"].is_object()) => {
                    found.unknown.push(below(name))
                }
                None => {}
            }
        }
    }

    /// Returns whether the tool has this argument, or `None` if the schema does not say.
    pub(crate) fn has(&self, pointer: &str) -> Option<bool> {
        let mut schema = self.resolved(&self.0);
        for (depth, name) in pointer.split('/').skip(1).enumerate() {
            let item = schema.get("items").filter(|_| name.parse::<usize>().is_ok());
            match schema["properties"].pointer(&format!("/{name}")).or(item) {
                Some(inner) => schema = self.resolved(inner),
                None => {
                    return (is_complete(schema) || (depth == 0 && schema["properties"].is_object())).then_some(false);
                }
            }
        }
        Some(true)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn misfits_are_found_at_any_depth() {
        let schema = ToolSchema(json!({
            "$defs": {"Edit": {"properties": {"old": {}}, "required": ["old"]}, "Loop": {"$ref": "#/$defs/Loop"}},
            "properties": {
                "dryRun": {}, "free": {"$ref": "#/$defs/Loop"},
                "edits": {"anyOf": [{"items": {"$ref": "#/$defs/Edit"}}, {"type": "null"}]},
            },
            "required": ["dryRun"],
        }));
        let found = schema.misfits(&json!({"dry_run": true, "edits": [{"a/b": 1}], "free": {"any": 1}}));
        assert_eq!(found.missing, ["/dryRun", "/edits/0/old"]);
        assert_eq!(found.unknown, ["/dry_run", "/edits/0/a~1b"]);
        let has = ["/edits/0/old", "/edits/0/odl", "/free/token"].map(|it| schema.has(it));
        assert_eq!(has, [Some(true), Some(false), None]);
    }
}
