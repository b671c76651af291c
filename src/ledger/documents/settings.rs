//! The settings of a proposal: the field `aegis` in the `metadata` of its document.
//!
//! The settings are in `metadata` because released verifiers accept any `metadata`, but refuse unknown fields of a
//! document. Below level 3 the ledger ignores this field, so an older document may contain anything there.

use std::fmt;

use aegis_crypto::{Digest, JsonLimits, from_slice_strict};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::documents::{Repeats, ZoneOffsets};
use crate::refusals::Refusal;
use crate::tables::{ArchiveError, Record, key, record};
use crate::types::{
    CountingSettings, LaterCounting, LedgerTime, Level, Majority, Name, ProposalNo, Ratio, SpaceId, TieRule, codec,
};

/// The settings of a proposal. A proposal without any has no record.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ProposalSettings<V = AnswerVisibility> {
    /// The approval rule that a request follows.
    pub rule: Option<NamedRule>,
    /// The latest time at which the step `execute` is accepted. This step uses an approval.
    #[serde(with = "crate::refusals::moment::optional")]
    pub use_until: Option<LedgerTime>,
    /// The time at which voting opens automatically.
    #[serde(with = "crate::refusals::moment::optional")]
    pub opens_at: Option<LedgerTime>,
    /// When the voters' answers and their count are shown.
    pub results: V,
    /// The interval and the end of a series, if the vote recurs.
    pub repeats: Option<Repeats>,
    /// The zone in which a series keeps its local time.
    #[serde(skip)]
    pub time_zone: Option<ZoneOffsets>,
    #[serde(skip)]
    pub counting: CountingSettings,
    /// The signer that the proposal is about.
    #[serde(skip)]
    pub signer: Option<NamedSigner>,
    /// Whether a change of the committee is accepted even if signers could lose their keys.
    #[serde(skip)]
    pub abandon_keys: bool,
    #[serde(skip)]
    pub links: ItemLinks,
    /// Whether the answers of a round are hidden until it has closed. The policy sets this when voting opens.
    #[serde(skip)]
    pub is_blind: bool,
}

/// The other proposals of a meeting from which a proposal derives.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ItemLinks {
    /// The motion whose wording this proposal changes.
    pub amends: Option<ProposalNo>,
    /// The amendment that has passed, if this proposal is the amended motion.
    pub amendment: Option<ProposalNo>,
    /// The election of which this proposal is a run-off, or a copy with other candidates.
    pub narrows: Option<ProposalNo>,
}

impl ItemLinks {
    /// Returns the motion that this proposal asks to change. The amended motion itself has none.
    pub fn motion(self) -> Option<ProposalNo> {
        self.amends.filter(|_| self.amendment.is_none())
    }

    /// Returns the motion or the election of which this proposal is the chair's copy.
    pub fn original(self) -> Option<ProposalNo> {
        self.amendment.and(self.amends).or(self.narrows)
    }
}

/// Defines a JSON form from level 6 on. Refusals list the known fields, so each level keeps its own form.
macro_rules! settings_input {
    ($name:ident, results: $results:ty, { $($later:tt)* }) => {
        #[derive(Default, Deserialize)]
        #[serde(default, deny_unknown_fields)]
        struct $name {
            rule: Option<NamedRule>,
            #[serde(with = "crate::refusals::moment::optional")]
            use_until: Option<LedgerTime>,
            #[serde(with = "crate::refusals::moment::optional")]
            opens_at: Option<LedgerTime>,
            results: $results,
            repeats: Option<Repeats>,
            time_zone: Option<ZoneOffsets>,
            seats: Option<u32>,
            choose: Option<u32>,
            complete: bool,
            tie: TieRule,
            threshold: Option<Ratio>,
            absent: Option<Ratio>,
            hold_s: Option<u64>,
            signer: Option<NamedSigner>,
            abandon_keys: bool,
            $($later)*
        }

        impl $name {
            fn into_settings(self, results: AnswerVisibility, later: LaterCounting, links: ItemLinks) -> ProposalSettings {
                ProposalSettings {
                    rule: self.rule,
                    use_until: self.use_until,
                    opens_at: self.opens_at,
                    results,
                    repeats: self.repeats,
                    time_zone: self.time_zone,
                    signer: self.signer,
                    abandon_keys: self.abandon_keys,
                    links,
                    is_blind: false,
                    counting: CountingSettings {
                        seats: self.seats.unwrap_or(1),
                        choose: self.choose,
                        complete: self.complete,
                        tie: self.tie,
                        threshold: self.threshold,
                        absent: self.absent,
                        hold_s: self.hold_s,
                        later,
                    },
                }
            }
        }
    };
}

settings_input!(SettingsInput, results: AnswerVisibility, {});
settings_input!(NewestSettingsInput, results: GivenVisibility, {
    majority: Option<Majority>,
    none_of_these: bool,
    meeting: Option<Digest>,
    #[serde(with = "crate::tables::statement::optional_text")]
    amends: Option<ProposalNo>,
    #[serde(with = "crate::tables::statement::optional_text")]
    amendment: Option<ProposalNo>,
    #[serde(with = "crate::tables::statement::optional_text")]
    narrows: Option<ProposalNo>,
});

/// The setting `results`, which can be absent but not `null`.
#[derive(Default, Deserialize)]
#[serde(transparent)]
struct GivenVisibility(#[serde(with = "aegis_crypto::json::present")] Option<AnswerVisibility>);

impl From<SettingsInput> for ProposalSettings {
    fn from(input: SettingsInput) -> Self {
        let results = input.results;
        input.into_settings(results, LaterCounting::default(), ItemLinks::default())
    }
}

impl From<NewestSettingsInput> for ProposalSettings {
    fn from(input: NewestSettingsInput) -> Self {
        let results = input.results.0.unwrap_or(match input.meeting {
            Some(_) => AnswerVisibility::AtEnd,
            None => AnswerVisibility::Always,
        });
        let later =
            LaterCounting { meeting: input.meeting, majority: input.majority, none_of_these: input.none_of_these };
        let links = ItemLinks { amends: input.amends, amendment: input.amendment, narrows: input.narrows };
        input.into_settings(results, later, links)
    }
}

/// When answers are shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum AnswerVisibility {
    /// From the first ballot on.
    #[default]
    Always,
    /// After voting has ended. Until then everybody sees only who has voted.
    AtEnd,
    /// The count is shown after voting has ended. The answers are encrypted and never shown.
    Secret,
}

/// The values that levels 3 and 4 know. Refusals list them, so their words must stay the same.
#[derive(Clone, Copy, Default, Deserialize)]
#[serde(rename_all = "snake_case")]
enum PlainVisibility {
    #[default]
    Always,
    AtEnd,
}

/// The rule that a request names.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NamedRule {
    /// The space of the rule and of the request; absent for `default`.
    #[serde(default)]
    pub space: Option<SpaceId>,
    /// The rule's name.
    pub name: Name,
    /// The version of the rule. It must be the newest one when the request is submitted.
    pub version: u32,
}

impl fmt::Display for NamedRule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}, version {}", self.name, self.version)?;
        match &self.space {
            Some(space) => write!(f, ", of the space {space}"),
            None => Ok(()),
        }
    }
}

/// The signer that a proposal names, in the proposal's space.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NamedSigner {
    pub name: Name,
    /// The proposal that has last defined the signer. `None` if this proposal creates it.
    #[serde(default, with = "crate::tables::statement::optional_text")]
    pub definition: Option<ProposalNo>,
}

/// The stored form. The later ones are used only if the proposal has settings that earlier ones lack.
#[derive(Serialize, Deserialize)]
enum StoredSettings<S> {
    V1(S),
    V2(S, CountingSettings, Option<ZoneOffsets>),
    V3(S, CountingSettings, Option<ZoneOffsets>, Option<NamedSigner>, bool),
    V4(S, CountingSettings, Option<ZoneOffsets>, Option<NamedSigner>, bool, LaterCounting, ItemLinks),
    /// Another of these forms, of a blind vote.
    Blind(Vec<u8>),
}

impl Record for ProposalSettings {
    record!(in ProposalSettings, "settings of a proposal", key::proposal(no: ProposalNo));

    fn encode(&self) -> Vec<u8> {
        let stored = match self.counting.is_default() && self.time_zone.is_none() {
            _ if self.is_blind => StoredSettings::Blind(Self { is_blind: false, ..self.clone() }.encode()),
            _ if self.counting.later != LaterCounting::default() => {
                let (zone, signer) = (self.time_zone.clone(), self.signer.clone());
                StoredSettings::V4(
                    self,
                    self.counting,
                    zone,
                    signer,
                    self.abandon_keys,
                    self.counting.later,
                    self.links,
                )
            }
            _ if self.signer.is_some() || self.abandon_keys => {
                let (zone, signer) = (self.time_zone.clone(), self.signer.clone());
                StoredSettings::V3(self, self.counting, zone, signer, self.abandon_keys)
            }
            true => StoredSettings::V1(self),
            false => StoredSettings::V2(self, self.counting, self.time_zone.clone()),
        };
        codec::encode(&stored, self.usual_bytes())
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        let stored: StoredSettings<Self> = codec::decode(bytes, Self::NAME)?;
        Ok(match stored {
            StoredSettings::Blind(settings) => Self { is_blind: true, ..Self::decode(&settings)? },
            StoredSettings::V1(settings) => settings,
            StoredSettings::V2(settings, counting, time_zone) => Self { time_zone, counting, ..settings },
            StoredSettings::V3(settings, counting, time_zone, signer, abandon_keys) => {
                Self { time_zone, counting, signer, abandon_keys, ..settings }
            }
            StoredSettings::V4(settings, counting, time_zone, signer, abandon_keys, later, links) => Self {
                time_zone,
                counting: CountingSettings { later, ..counting },
                signer,
                abandon_keys,
                links,
                ..settings
            },
        })
    }
}

impl ProposalSettings {
    /// Returns true if the answers of an open round are hidden.
    pub(crate) fn hides_answers(&self) -> bool {
        self.is_blind || self.results != AnswerVisibility::Always
    }

    /// Reads the settings of a [document](crate::Document::settings).
    /// Fails if a setting is unknown at this level, or has an impossible value.
    pub fn read(settings: Option<&str>, level: Level) -> Result<Self, Refusal> {
        let Some(settings) = settings else {
            return Ok(Self::default());
        };
        // Serde also reads a struct from an array, in which voters and other verifiers would not see the new settings.
        if level.has_meetings() && settings.starts_with('{') {
            return parse::<NewestSettingsInput>(settings).map(Self::from);
        }
        if level.has_counting_settings() && settings.starts_with('{') {
            return parse::<SettingsInput>(settings).map(Self::from);
        }
        if level.has_secret_votes() {
            return parse(settings);
        }
        let plain: ProposalSettings<PlainVisibility> = parse(settings)?;
        Ok(Self {
            rule: plain.rule,
            use_until: plain.use_until,
            opens_at: plain.opens_at,
            results: match plain.results {
                PlainVisibility::Always => AnswerVisibility::Always,
                PlainVisibility::AtEnd => AnswerVisibility::AtEnd,
            },
            repeats: plain.repeats,
            time_zone: None,
            counting: CountingSettings::default(),
            signer: None,
            abandon_keys: false,
            links: ItemLinks::default(),
            is_blind: false,
        })
    }
}

fn parse<T: DeserializeOwned>(settings: &str) -> Result<T, Refusal> {
    let read = from_slice_strict(settings.as_bytes(), JsonLimits::default());
    read.map_err(|error| Refusal::invalid("metadata.aegis", error))
}
