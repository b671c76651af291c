//! Says what a change of parameters does.

use std::collections::BTreeMap;

use aegis_answers::plain;
use aegis_language::{Text, t};
use aegis_ledger::{Name, ParameterChange};
use serde_json::value::RawValue;

/// `replaces` has the earlier values, as far as they are known.
pub(crate) fn describe_change(change: &ParameterChange, replaces: &BTreeMap<Name, Box<RawValue>>) -> Text {
    let shown = |value: &str| match value {
        "null" => t!("parameter-unset"),
        value => Text::verbatim(plain(value)),
    };
    let values = change.values.iter().map(|(name, value)| {
        let (before, to) = (replaces.get(name), shown(value.as_deref().unwrap_or("null")));
        let name = Text::verbatim(name);
        match before {
            Some(before) => t!("parameter-sets-from-to", name, from = shown(before.get()), to),
            None => t!("parameter-sets-to", name, to),
        }
    });
    let conditions = change.if_versions.iter().map(|(name, version)| {
        t!("parameter-if-version", name = Text::verbatim(name), version = Text::number(version))
    });
    let overwrite = change.overwrite.then(|| t!("parameter-overwrites"));
    Text::series(values.chain(conditions).chain(overwrite))
}
