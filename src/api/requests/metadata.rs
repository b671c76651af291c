//! Finds settings of a proposal that are not in `metadata.aegis`, where alone they have an effect.

use std::collections::BTreeMap;

use aegis_ledger::{Level, ProposalSettings};
use serde::Deserialize;
use serde_json::value::RawValue;

use crate::problem::Problem;

const SETTINGS: &str = "aegis";

/// The members of a document's `metadata`.
#[derive(Default, Deserialize)]
pub(crate) struct Metadata {
    #[serde(default)]
    metadata: BTreeMap<String, Box<RawValue>>,
}

impl Metadata {
    /// It is empty if `metadata` is no object, about which the ledger decides.
    pub(crate) fn of(document: &str) -> Self {
        serde_json::from_str(document).unwrap_or_default()
    }

    /// Fails if a key is a misspelling of `aegis`, or joins it to the name of a setting.
    pub(crate) fn check(&self) -> Result<(), Problem> {
        for (key, value) in self.metadata.iter().filter(|(key, _)| *key != SETTINGS) {
            let plain = key.trim().to_lowercase();
            let plain = plain.strip_prefix("metadata.").unwrap_or(&plain);
            let is_near = |word: &str| strsim::osa_distance(word, SETTINGS) <= 1;
            let meant = match plain.split_once(['.', '_', '-', '/', ':']) {
                Some((SETTINGS, name)) if plain.contains('.') => member(name, value),
                Some((word, name)) if is_near(word) && is_setting(name, value) => member(name, value),
                None if is_near(plain) && value.get().starts_with('{') => value.get().to_owned(),
                _ => continue,
            };
            let reason = format!("`{key}` would have no effect; write \"metadata\": {{\"{SETTINGS}\": {meant}}}");
            return Err(Problem::invalid_field("metadata", reason));
        }
        Ok(())
    }

    /// Names a key that would be a valid setting. It may also be the author's own data.
    pub(crate) fn warning(&self) -> Option<String> {
        let (key, _) = self.metadata.iter().find(|(key, value)| is_setting(key, value))?;
        Some(format!(
            "`metadata.{key}` has no effect on the vote; the setting of this name belongs in `metadata.{SETTINGS}`"
        ))
    }
}

fn member(name: &str, value: &RawValue) -> String {
    serde_json::to_string(&BTreeMap::from([(name, value)])).expect("strings and JSON texts are JSON")
}

fn is_setting(name: &str, value: &RawValue) -> bool {
    ProposalSettings::read(Some(&member(name, value)), Level::LATEST).is_ok()
}
