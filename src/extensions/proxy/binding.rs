//! Binds a call to the action that approvers see, and a request to the proxy that has written it.

use aegis_client::proposing::canonical;
use aegis_crypto::{Digest, SecretKey};
use aegis_mcp::Tool;
use serde_json::{Map, Value, json};

use crate::error::{ProxyError, denied};
use crate::policy::{CallTerms, ProxyPolicy, definition};
use crate::schema::{Misfits, ToolSchema};

/// JSON readers agree on whole numbers up to this one.
const EXACT_MAX: f64 = 9_007_199_254_740_991.0;
const HIDDEN: &str = "(hidden)";

/// A guarded call.
pub(crate) struct BoundCall {
    pub(crate) tool: String,
    pub(crate) definition: Digest,
    /// What the server gets. The action was made from this same value.
    pub(crate) arguments: Map<String, Value>,
    pub(crate) action: Value,
    pub(crate) terms: CallTerms,
    /// The same for all calls with this action and these approvers.
    pub(crate) fingerprint: String,
}

/// A digest that only the holder of the key can compute: Ed25519 gives the same signature each time.
fn keyed(key: &SecretKey, purpose: &str, value: &Value) -> Digest {
    let mut sorted = value.clone();
    sorted.sort_all_objects();
    let signature = key.sign(format!("aegis/proxy/{purpose}/1\n{sorted}").as_bytes());
    Digest::of(signature.as_ref() as &[u8])
}

/// Writes `5.0` as `5`, since hosts and models spell the same number in both ways.
fn with_whole_numbers(value: Value) -> Value {
    match value {
        Value::Number(number) => {
            number.as_f64().and_then(|it| it.to_string().parse::<i64>().ok()).map_or(number.into(), Value::from)
        }
        Value::Array(items) => items.into_iter().map(with_whole_numbers).collect(),
        Value::Object(fields) => fields.into_iter().map(|(name, value)| (name, with_whole_numbers(value))).collect(),
        value => value,
    }
}

fn inexact(value: &Value) -> Option<&Value> {
    match value {
        Value::Number(number) => number.as_f64().is_none_or(|it| it.abs() > EXACT_MAX).then_some(value),
        Value::Array(items) => items.iter().find_map(inexact),
        Value::Object(fields) => fields.values().find_map(inexact),
        _ => None,
    }
}

/// Returns the part of a pointer whose value could hold the secret in another form, such as a text of JSON.
fn misshapen<'p>(arguments: &Value, pointer: &'p str) -> Option<&'p str> {
    let mut parts = pointer.rmatch_indices('/').map(|(at, _)| &pointer[..at]);
    let (part, value) = parts.find_map(|part| Some((part, arguments.pointer(part)?)))?;
    let is_hidden = value == HIDDEN;
    let is_index = pointer[part.len() + 1..].starts_with(|it: char| it.is_ascii_digit());
    let fits = value.is_object() || value.is_null() || is_hidden || (value.is_array() && is_index);
    (!fits).then_some(part)
}

impl BoundCall {
    pub(crate) fn new(
        policy: &ProxyPolicy,
        tool: &Tool,
        terms: &CallTerms,
        arguments: Map<String, Value>,
        key: &SecretKey,
    ) -> Result<Self, ProxyError> {
        let (schema, definition, tool) = (ToolSchema::of(tool), definition(tool), &*tool.name);
        let (mut shown, mut hidden) = (Value::Object(arguments.clone()), Map::new());
        if inexact(&shown).is_some() {
            return Err(denied(
                "an argument has a number beyond 2^53, whose digits cannot be kept; write it as a string",
            ));
        }
        for pointer in &terms.secret {
            if let Some(secret) = shown.pointer_mut(pointer) {
                let value = json!([tool, pointer, std::mem::replace(secret, HIDDEN.into())]);
                hidden.insert(pointer.clone(), json!(keyed(key, "secret", &with_whole_numbers(value))));
            } else if let Some(part) = misshapen(&shown, pointer) {
                return Err(denied(format_args!(
                    "the argument {part} must be an object, since {pointer} is kept from the approvers"
                )));
            }
        }
        for (name, value) in policy.address.variables() {
            hidden.insert(format!("${name}"), json!(keyed(key, "variable", &json!([name, value]))));
        }
        let Misfits { missing, unknown } = schema.misfits(&shown);
        if !missing.is_empty() {
            return Err(denied(format_args!("these required arguments are missing: {}", missing.join(", "))));
        }
        let mut action = json!({
            "server": policy.server, "runs": policy.address.shown(), "tool": tool, "definition": definition, "arguments": shown,
        });
        if !unknown.is_empty() {
            // In capitals, it sorts before the arguments.
            action["WARNING"] = json!(format!(
                "The tool's schema lacks these arguments, so the server may ignore them: {}",
                unknown.join(", ")
            ));
        }
        if !hidden.is_empty() {
            action["hidden"] = hidden.into();
        }
        let fingerprint = keyed(key, "fingerprint", &with_whole_numbers(json!([action, terms.approvers]))).to_string();
        Ok(Self { tool: tool.to_owned(), definition, arguments, action, terms: terms.clone(), fingerprint })
    }
}

/// Derives the number of the run from the whole rest of a document. So a model that can sign with the same key, through other
/// tools, can neither write a request that the proxy accepts, nor change the approvers of one.
pub(crate) fn sealed(document: &str, key: &SecretKey) -> Result<String, ProxyError> {
    let mut document: Value = serde_json::from_str(&canonical(document)?).map_err(denied)?;
    let run = document.pointer_mut("/content/run_sha256").ok_or_else(|| denied("this is no request for approval"))?;
    run.take();
    document["content"]["run_sha256"] = json!(keyed(key, "run", &document));
    Ok(canonical(&document.to_string())?)
}

pub(crate) fn is_sealed(document: &[u8], key: &SecretKey) -> bool {
    str::from_utf8(document).is_ok_and(|text| sealed(text, key).is_ok_and(|own| own == text))
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::policy::CallApprovers;

    fn bind(server: &str, tool: &str, need: u32, arguments: Value) -> Result<BoundCall, ProxyError> {
        let policy = ProxyPolicy::parse(&format!("server = 's'\ncommand = ['{server}']"), Path::new("/srv")).unwrap();
        let approvers = CallApprovers::Named { of: Vec::new(), need };
        let terms = CallTerms { approvers, within_s: 60, secret: vec!["/auth/token".to_owned()] };
        let arguments = serde_json::from_value(arguments).unwrap();
        BoundCall::new(
            &policy,
            &Tool::new(tool.to_owned(), "", Map::new()),
            &terms,
            arguments,
            &SecretKey::from_seed(&[1; 32]),
        )
    }

    #[test]
    fn every_part_of_a_call_changes_its_fingerprint_and_no_secret_is_shown() {
        let with = |path: &str, token: &str| json!({"path": path, "auth": {"token": token}});
        let calls = [
            bind("files", "write", 1, with("a", "hunter2")),
            bind("other", "write", 1, with("a", "hunter2")),
            bind("files", "erase", 1, with("a", "hunter2")),
            bind("files", "write", 2, with("a", "hunter2")),
            bind("files", "write", 1, with("b", "hunter2")),
            bind("files", "write", 1, with("a", "hunter3")),
            bind("files", "write", 1, with("a", HIDDEN)),
        ];
        let calls = calls.map(Result::unwrap);
        assert_eq!(std::collections::BTreeSet::from_iter(calls.iter().map(|it| &it.fingerprint)).len(), calls.len());
        assert_eq!(bind("files", "write", 1, with("a", "hunter2")).unwrap().fingerprint, calls[0].fingerprint);
        assert!(!calls[0].action.to_string().contains("hunter2"));
        assert!(bind("files", "pay", 1, json!({"wei": [9_007_199_254_740_993_u64]})).is_err());
    }

    #[test]
    fn the_spelling_of_a_number_changes_no_fingerprint() {
        let of = |number: Value| {
            bind("bank", "pay", 1, json!({"sums": [number], "auth": {"token": number}})).unwrap().fingerprint
        };
        assert_eq!(of(json!(5.0)), of(json!(5)));
        assert_eq!(of(json!(-1e3)), of(json!(-1000)));
        assert!([json!(5.5), json!(6), json!("5")].into_iter().all(|other| of(other) != of(json!(5))));
    }

    #[test]
    fn a_secret_in_another_form_is_refused() {
        let auth = |auth: Value| bind("files", "write", 1, json!({"auth": auth})).is_ok();
        assert!(auth(json!({})) && auth(Value::Null));
        assert!(!auth(json!(r#"{"token": "hunter2"}"#)) && !auth(json!([{"token": "hunter2"}])));
    }

    #[test]
    fn a_sealed_request_cannot_be_changed() {
        let key = SecretKey::from_seed(&[1; 32]);
        let document =
            json!({"electorate": ["ann"], "content": {"run_sha256": "", "action": {"share": 0.1, "far": 1e15}}});
        let text = sealed(&document.to_string(), &key).unwrap();
        assert!(is_sealed(text.as_bytes(), &key));
        assert!(!is_sealed(text.replace("ann", "pal").as_bytes(), &key));
        assert!(!is_sealed(text.as_bytes(), &SecretKey::from_seed(&[2; 32])));
        assert!(!is_sealed(b"[]", &key));
    }
}
