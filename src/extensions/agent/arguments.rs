//! Reads the arguments of tool calls.
//!
//! Some models write numbers, lists and objects as text. Such text is accepted if its meaning is clear. Other mistakes
//! are reported with the name of the argument.

use serde::de::DeserializeOwned;
use serde_json::{Map, Number, Value};

/// Reads the arguments of a call by the schema of its tool.
pub(super) fn read<T: DeserializeOwned>(
    schema: &Map<String, Value>,
    arguments: Map<String, Value>,
) -> Result<T, String> {
    let understood = understood(schema, arguments)?;
    serde_json::from_value(Value::Object(understood)).map_err(|error| error.to_string())
}

fn understood(schema: &Map<String, Value>, arguments: Map<String, Value>) -> Result<Map<String, Value>, String> {
    let none = Map::new();
    let known = schema.get("properties").and_then(Value::as_object).unwrap_or(&none);
    let mut required = schema.get("required").and_then(Value::as_array).into_iter().flatten().filter_map(Value::as_str);
    let is_required = |name: &str| required.clone().any(|it| it == name);
    let mut understood = Map::new();
    for (name, value) in arguments {
        let Some(property) = known.get(&name) else {
            let names: Vec<_> = known.keys().map(|name| format!("`{name}`")).collect();
            let names =
                if names.is_empty() { "it takes none".to_owned() } else { format!("it takes {}", names.join(", ")) };
            return Err(format!("there is no argument `{name}`; {names}"));
        };
        if !value.is_null() && (is_required(&name) || !is_absent(&name, &value)) {
            let value = meant(property, value).map_err(|wanted| format!("`{name}` must be {wanted}"))?;
            understood.insert(name, value);
        }
    }
    match required.find(|name| !understood.contains_key(*name)) {
        Some(missing) => {
            let what = known[missing]["description"].as_str().unwrap_or_default();
            Err(format!("`{missing}` is missing: {what}"))
        }
        None => Ok(understood),
    }
}

/// Strict modes make a model send every argument, so each optional one has a value that means "absent".
fn is_absent(name: &str, value: &Value) -> bool {
    match (name, value) {
        ("old" | "text" | "value", _) => false,
        ("confidence" | "seconds", value) => value.as_f64() == Some(-1.0),
        ("if_version", value) => value == "" || number(value).and_then(|it| it.as_f64()) == Some(-1.0),
        (_, Value::String(text)) => text.is_empty(),
        (_, Value::Array(items)) => items.is_empty(),
        (_, value) => value.as_f64() == Some(0.0),
    }
}

/// Converts a value to the type that the schema asks for. The error describes that type.
fn meant(schema: &Value, value: Value) -> Result<Value, String> {
    let found = value.to_string();
    let wanted = |what: &str| {
        let found: String = found.chars().take(80).collect();
        format!("{what}, not {found}")
    };
    match schema["type"].as_str().unwrap_or_default() {
        "integer" => {
            let least = schema["minimum"].as_u64().unwrap_or(0);
            let number = whole(&value).filter(|number| *number >= least);
            let what = format!("a whole number, at least {least}");
            number.map(Value::from).ok_or_else(|| wanted(&what))
        }
        "number" => number(&value).ok_or_else(|| wanted("a number")),
        "boolean" => truth(&value).ok_or_else(|| wanted("true or false")),
        "array" => {
            let items = list(value).ok_or_else(|| wanted("a list"))?;
            let items = items.into_iter().map(|item| meant(&schema["items"], item));
            items.collect()
        }
        "object" => object(value).ok_or_else(|| wanted("an object, like {\"deploy\": \"4f2a\"}")),
        "string" => match value {
            Value::String(_) => Ok(value),
            Value::Number(_) | Value::Bool(_) => Ok(Value::String(found)),
            _ => Err(wanted("text")),
        },
        _ => Ok(value),
    }
}

fn whole(value: &Value) -> Option<u64> {
    match value {
        Value::String(text) => text.trim().parse().ok(),
        // Some models write 2 as `2.0`.
        Value::Number(number) => number.as_u64().or_else(|| {
            let text = number.to_string();
            text.strip_suffix(".0")?.parse().ok()
        }),
        _ => None,
    }
}

fn number(value: &Value) -> Option<Value> {
    match value {
        Value::Number(_) => Some(value.clone()),
        Value::String(text) => text.trim().parse::<Number>().ok().map(Value::Number),
        _ => None,
    }
}

fn truth(value: &Value) -> Option<Value> {
    match value {
        Value::Bool(_) => Some(value.clone()),
        Value::String(text) => text.trim().to_ascii_lowercase().parse().ok().map(Value::Bool),
        _ => None,
    }
}

/// Reads a list. It can also be JSON in a text, or items separated by commas.
fn list(value: Value) -> Option<Vec<Value>> {
    match value {
        Value::Array(items) => Some(items),
        Value::String(text) if text.trim_start().starts_with('[') => serde_json::from_str(&text).ok(),
        // Ids have no commas. Labels with commas need a list.
        Value::String(text) => {
            let items = text.split(',').map(str::trim).filter(|item| !item.is_empty());
            Some(items.map(Value::from).collect())
        }
        _ => None,
    }
}

fn object(value: Value) -> Option<Value> {
    match value {
        Value::Object(_) => Some(value),
        Value::String(text) => serde_json::from_str(&text).ok().filter(Value::is_object),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn schema() -> Map<String, Value> {
        let schema = json!({
            "properties": {
                "id": {"type": "string"},
                "need": {"type": "integer", "minimum": 1, "description": "How many"},
                "sure": {"type": "number"},
                "open": {"type": "boolean"},
                "of": {"type": "array", "items": {"type": "string"}},
                "action": {"type": "object"},
            },
            "required": ["need"],
        });
        schema.as_object().unwrap().clone()
    }

    fn given(arguments: Value) -> Result<Value, String> {
        understood(&schema(), arguments.as_object().unwrap().clone()).map(Value::Object)
    }

    #[test]
    fn arguments_sent_as_text_are_converted_if_the_meaning_is_clear() {
        let meant = json!({
            "id": "17", "need": 2, "sure": 0.9, "open": true, "of": ["a", "b"], "action": {"x": 1},
        });
        assert_eq!(
            given(json!({
                "id": 17, "need": "2", "sure": "0.9", "open": "True", "of": "[\"a\", \"b\"]", "action": "{\"x\": 1}",
            })),
            Ok(meant)
        );
        assert_eq!(given(json!({"need": 2.0, "of": "a, b"})), Ok(json!({"need": 2, "of": ["a", "b"]})));
        assert_eq!(given(json!({"need": 1, "id": null})), Ok(json!({"need": 1})));
    }

    #[test]
    fn a_wrong_argument_is_named() {
        for (arguments, told) in [
            (json!({"need": "two"}), "`need` must be a whole number, at least 1, not \"two\""),
            (json!({"need": 0}), "`need` must be a whole number, at least 1, not 0"),
            (json!({"need": 1, "sure": "very"}), "`sure` must be a number, not \"very\""),
            (json!({"need": 1, "open": 1}), "`open` must be true or false, not 1"),
            (json!({"need": 1, "of": 7}), "`of` must be a list, not 7"),
            (json!({"need": 1, "of": [["a"]]}), "`of` must be text, not [\"a\"]"),
            (
                json!({"need": 1, "action": "deploy"}),
                "`action` must be an object, like {\"deploy\": \"4f2a\"}, not \"deploy\"",
            ),
            (json!({}), "`need` is missing: How many"),
            (
                json!({"needs": 1}),
                "there is no argument `needs`; it takes `action`, `id`, `need`, `of`, `open`, `sure`",
            ),
        ] {
            assert_eq!(given(arguments), Err(told.to_owned()));
        }
    }
}
