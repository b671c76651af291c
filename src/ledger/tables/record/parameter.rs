//! The stored parameters.

use aegis_crypto::{Digest, merkle};
use serde::{Deserialize, Serialize};

use super::setting::SettingRecord;
use super::{Record, key, record};
use crate::tables::archive::{Archive, ArchiveError};
use crate::types::{LedgerTime, Name, ProposalNo, Scalar, SpaceId};

/// The newest version of a parameter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ParameterRecord {
    pub name: Name,
    /// Canonical JSON. `None` if this version has deleted the parameter.
    pub value: Option<String>,
    /// From 1, without gaps.
    pub version: u64,
    pub since: LedgerTime,
    pub proposal: ProposalNo,
}

record!(ParameterRecord in ParameterValues, "parameter", key::parameter(space: Option<&'a SpaceId>, name: &'a Name));

/// Any version of a parameter, also the newest.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ParameterVersion(pub ParameterRecord);

record!(
    ParameterVersion in ParameterVersions, "version of a parameter",
    key::parameter_version(space: Option<&'a SpaceId>, name: &'a Name, version: u64)
);

/// The number of a space's parameters that have a value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ParameterCount(pub(crate) u64);

record!(ParameterCount in ParameterCounts, "number of parameters", key::of_space(space: Option<&'a SpaceId>));

impl ParameterCount {
    pub(crate) fn replace(&mut self, before: Option<&ParameterRecord>, after: Option<&str>) {
        let had_value = before.is_some_and(|before| before.value.is_some());
        self.0 = self.0.saturating_add(after.is_some().into()).saturating_sub(had_value.into());
    }
}

impl ParameterRecord {
    /// Reads a parameter at any level.
    pub fn find(archive: &dyn Archive, space: Option<&SpaceId>, name: &Name) -> Result<Option<Self>, ArchiveError> {
        match Self::read(archive, (space, name))? {
            None if space.is_none() => SettingRecord::<Scalar>::read(archive, name.as_str())?
                .map(|setting| Self::of_setting(name.as_str().as_bytes(), &setting))
                .transpose(),
            found => Ok(found),
        }
    }

    /// Returns whether a parameter that Aegis reads itself is `true`, if it has a value.
    pub(crate) fn flag(archive: &dyn Archive, name: &str) -> Result<Option<bool>, ArchiveError> {
        let record = Self::find(archive, None, &name.parse().expect("the name is valid"))?;
        Ok(record.and_then(|record| record.value).map(|value| value == "true"))
    }

    /// Converts a row from below level 10.
    pub(crate) fn of_setting(row_key: &[u8], setting: &SettingRecord<Scalar>) -> Result<Self, ArchiveError> {
        let (name, value) = (key::name_of_setting(row_key)?, Some(setting.value.as_json().to_owned()));
        Ok(Self { name, value, version: 1, since: setting.since, proposal: setting.proposal })
    }

    /// Returns the text by which a verdict covers this version. docs/formats/parameter.md describes it.
    pub fn leaf(&self) -> String {
        let value = self.value.as_deref().unwrap_or("null");
        format!(r#"{{"name":"{}","value":{value},"version":"{}"}}"#, self.name, self.version)
    }

    pub(crate) fn leaf_hash(&self) -> Digest {
        merkle::leaf_hash(self.leaf().as_bytes())
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ParameterChange {
    /// The new values, as canonical JSON. `None` deletes a parameter.
    pub values: Vec<(Name, Option<String>)>,
    /// The versions that parameters must still have. One that was never set has version 0.
    pub if_versions: Vec<(Name, u64)>,
    /// Whether the values also replace those that later proposals have set.
    pub overwrite: bool,
}

impl ParameterChange {
    pub(crate) fn of_scalars(scalars: &[(Name, Option<Scalar>)]) -> Self {
        let text = |scalar: &Scalar| scalar.as_json().to_owned();
        let values = scalars.iter().map(|(name, value)| (name.clone(), value.as_ref().map(text)));
        Self { values: values.collect(), ..Self::default() }
    }
}
