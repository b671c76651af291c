//! Parameters: the values that a space's decisions set, each with a version and a history.
//!
//! Below level 10 only `default` has parameters, as [`SettingRecord`]s. They become version 1 when the level rises.

use std::collections::BTreeMap;

use aegis_crypto::{JsonLimits, from_slice_strict};
use serde::Deserialize;
use serde_json::value::RawValue;

use crate::documents::Document;
use crate::memory::{
    KEEP_OLD_KEY_PARAMETER, Ledger, SECRET_BALLOTS_PARAMETER, SIGNERS_PARAMETER, SIGNING_KEY_PARAMETER,
};
use crate::refusals::{ParameterFault, Reason, Refusal};
use crate::tables::{
    ArchiveError, ChangesRecord, CommandError, Effect, ParameterChange, ParameterCount, ParameterRecord,
    ParameterVersion, Record, SettingRecord, Transaction, UndoRecord,
};
use crate::types::{Name, ProposalNo, Scalar, SpaceId};

/// The field of a `configuration_change` that has the new values.
pub const PARAMETERS_FIELD: &str = "parameters";
/// The most parameters that a decision can set, and the most conditions.
pub(crate) const PARAMETERS_MAX: usize = 64;
const VALUE_BYTES_MAX: usize = 8 * 1024;
/// The most parameters that a space can have.
const PER_SPACE_MAX: u64 = 200_000;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct ChangeInput {
    parameters: BTreeMap<Name, Box<RawValue>>,
    #[serde(default)]
    if_versions: BTreeMap<Name, u64>,
    #[serde(default)]
    overwrite: bool,
}

impl ParameterChange {
    /// Reads a content with the field `parameters`.
    pub(crate) fn parse(content: &str) -> Result<Self, Refusal> {
        let input = from_slice_strict(content.as_bytes(), JsonLimits::default());
        let ChangeInput { parameters, if_versions, overwrite } =
            input.map_err(|error| Refusal::invalid("content", error))?;
        if parameters.is_empty() {
            return Err(Refusal::invalid("content.parameters", Reason::from(ParameterFault::Empty)));
        }
        let found = parameters.len().max(if_versions.len());
        if found > PARAMETERS_MAX {
            return Err(Refusal::invalid("content", Reason::Parameters { found, max: PARAMETERS_MAX }));
        }
        let value = |(name, value): (Name, Box<RawValue>)| match value.get() {
            "null" => Ok((name, None)),
            text if text.len() <= VALUE_BYTES_MAX => Ok((name, Some(text.to_owned()))),
            text => {
                let fault = ParameterFault::TooLong { len: text.len(), max: VALUE_BYTES_MAX };
                Err(Refusal::invalid(&format!("content.parameters.{name}"), Reason::from(fault)))
            }
        };
        let values = parameters.into_iter().map(value).collect::<Result<_, _>>()?;
        Ok(Self { values, if_versions: if_versions.into_iter().collect(), overwrite })
    }
}

impl Ledger {
    /// Refuses a change of parameters, or the rollback of one, that could not be carried out now.
    pub(crate) fn check_parameter_change(
        &self,
        tx: &Transaction<'_>,
        document: &Document,
        effect: &Effect,
    ) -> Result<(), CommandError> {
        let space = document.space.as_ref();
        let change = if let Effect::Rollback(of) = *effect {
            let change = tx.read::<UndoRecord>(of)?.and_then(|undo| undo.effect.parameter_change());
            if change.is_some() && tx.space_of(of)?.as_ref() != space {
                return Err(Refusal::invalid("target", Reason::NothingToTakeBack(of)).into());
            }
            change
        } else {
            effect.parameter_change()
        };
        let Some(change) = change else {
            return Ok(());
        };
        if let Some((name, expected, found)) = failed_condition(tx, space, &change)? {
            let found = found.map_or(0, |found| found.version);
            let fault = ParameterFault::OtherVersion { name, expected, found };
            return Err(Refusal::violation("if_versions", fault.into()).into());
        }
        let before = tx.read::<ParameterCount>(space)?.unwrap_or_default();
        let mut count = before;
        for (name, value) in &change.values {
            count.replace(tx.read::<ParameterRecord>((space, name))?.as_ref(), value.as_deref());
        }
        if count.0 > PER_SPACE_MAX.max(before.0) {
            return Err(Refusal::violation("parameters", ParameterFault::TooMany { max: PER_SPACE_MAX }.into()).into());
        }
        Ok(())
    }

    /// Sets the parameters of the proposal's space, and returns the change that undoes this.
    pub(crate) fn set_parameters(
        &mut self,
        tx: &mut Transaction<'_>,
        proposal: ProposalNo,
        change: &ParameterChange,
    ) -> Result<ParameterChange, ArchiveError> {
        let space = tx.space_of(proposal)?;
        let space = space.as_ref();
        let mut changes = tx.read::<ChangesRecord>(proposal)?.unwrap_or_default();
        let mut count = tx.read::<ParameterCount>(space)?.unwrap_or_default();
        let mut undo = ParameterChange::default();
        for (name, value) in change.values.iter().cloned() {
            if space.is_none() {
                self.follow_own_parameter(tx, change, &name);
            }
            let before = tx.read::<ParameterRecord>((space, &name))?;
            count.replace(before.as_ref(), value.as_deref());
            let version = before.as_ref().map_or(1, |before| before.version.saturating_add(1));
            let record = ParameterRecord { name: name.clone(), value, version, since: tx.time, proposal };
            changes.parameters.push(record.leaf_hash());
            store(tx, space, record);
            undo.values.push((name, before.and_then(|before| before.value)));
        }
        tx.put(proposal, &changes);
        tx.put(space, &count);
        Ok(undo)
    }

    /// Acts on a parameter of `default`, if Aegis reads it itself.
    pub(crate) fn follow_own_parameter(&mut self, tx: &mut Transaction<'_>, change: &ParameterChange, name: &Name) {
        let flag = |own: &str| {
            let (_, value) = change.values.iter().find(|(name, _)| name.as_str() == own)?;
            value.as_deref().map(|value| value == "true")
        };
        let keeps_old_key = self.core.level.tells_key_changes_apart() && flag(KEEP_OLD_KEY_PARAMETER) == Some(true);
        match name.as_str() {
            SECRET_BALLOTS_PARAMETER => self.key_stock.parameter = flag(SECRET_BALLOTS_PARAMETER),
            SIGNERS_PARAMETER => self.signers.parameter = flag(SIGNERS_PARAMETER),
            SIGNING_KEY_PARAMETER if keeps_old_key => self.retire_signing_key(tx),
            SIGNING_KEY_PARAMETER => self.discard_signing_key(tx),
            _ => {}
        }
    }
}

/// Returns the first condition that does not hold, with the parameter as it is.
pub(crate) fn failed_condition(
    tx: &Transaction<'_>,
    space: Option<&SpaceId>,
    change: &ParameterChange,
) -> Result<Option<(Name, u64, Option<ParameterRecord>)>, ArchiveError> {
    for (name, expected) in &change.if_versions {
        let found = tx.read::<ParameterRecord>((space, name))?;
        if found.as_ref().map_or(0, |found| found.version) != *expected {
            return Ok(Some((name.clone(), *expected, found)));
        }
    }
    Ok(None)
}

pub(crate) fn give_versions_to_parameters(tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
    let mut count = ParameterCount::default();
    SettingRecord::<Scalar>::each(tx.before, &[], None, |row_key, setting| {
        let record = ParameterRecord::of_setting(row_key, &setting)?;
        tx.remove::<SettingRecord<Scalar>>(record.name.as_str());
        count.replace(None, record.value.as_deref());
        store(tx, None, record);
        Ok(())
    })?;
    if count.0 > 0 {
        tx.put(None, &count);
    }
    Ok(())
}

fn store(tx: &mut Transaction<'_>, space: Option<&SpaceId>, record: ParameterRecord) {
    tx.put((space, &record.name), &record);
    tx.put_unread((space, &record.name.clone(), record.version), &ParameterVersion(record));
}
