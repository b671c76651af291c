//! Completes the short form of a proposal. Nodes and clients do it alike.

use std::collections::BTreeMap;

use aegis_ledger::ProposalType;
use serde::Serialize;
use serde_json::value::{RawValue, to_raw_value};

/// The members of a JSON object, each as its author has written it.
pub type DocumentMembers = BTreeMap<String, Box<RawValue>>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("`{field}`: {reason}")]
pub struct InvalidShortForm {
    pub field: &'static str,
    pub reason: &'static str,
}

/// Replaces `secret` by its setting, and adds the fields that every document has. Returns the names of those that were missing.
pub fn complete_document(members: &mut DocumentMembers) -> Result<Vec<&'static str>, InvalidShortForm> {
    match members.remove("secret").as_deref().map(RawValue::get) {
        None | Some("false" | "null") => {}
        Some("true") => make_secret(members)?,
        Some(_) => return Err(InvalidShortForm { field: "secret", reason: "it must be true or false" }),
    }
    let defaults = [
        ("description", members.get("title").cloned().unwrap_or_else(|| raw(&""))),
        ("type", raw(&ProposalType::Decision.as_str())),
        ("content", raw(&DocumentMembers::new())),
    ];
    let mut added = Vec::new();
    for (name, value) in defaults {
        members.entry(name.to_owned()).or_insert_with(|| {
            added.push(name);
            value
        });
    }
    Ok(added)
}

fn make_secret(members: &mut DocumentMembers) -> Result<(), InvalidShortForm> {
    let mut metadata = object("metadata", members.get("metadata"))?;
    let mut settings = object("metadata.aegis", metadata.get("aegis"))?;
    let secret = raw(&"secret");
    if settings.insert("results".to_owned(), secret.clone()).is_some_and(|found| found.get() != secret.get()) {
        let reason = "with `secret`, leave out this setting, which says something else";
        return Err(InvalidShortForm { field: "metadata.aegis.results", reason });
    }
    metadata.insert("aegis".to_owned(), raw(&settings));
    members.insert("metadata".to_owned(), raw(&metadata));
    Ok(())
}

/// Reads the members of an object, or none if it is absent.
fn object(field: &'static str, value: Option<&impl AsRef<RawValue>>) -> Result<DocumentMembers, InvalidShortForm> {
    let members = serde_json::from_str::<Option<DocumentMembers>>(value.map_or("null", |value| value.as_ref().get()));
    members.map(Option::unwrap_or_default).map_err(|_| InvalidShortForm { field, reason: "it must be an object" })
}

fn raw(value: &impl Serialize) -> Box<RawValue> {
    to_raw_value(value).expect("strings and JSON texts are JSON")
}
