//! The versions of the counting rules. A vote keeps the one with which it has opened.

use crate::types::{CountingSettings, LaterCounting, Level, Majority};

/// The version of the counting rules for secret votes.
pub const SECRET_TALLY_VERSION: u32 = 3;
/// The version of the counting rules for votes with [counting settings](crate::CountingSettings).
pub const SETTINGS_TALLY_VERSION: u32 = 4;
/// The version of the counting rules for secret votes with counting settings.
pub const SECRET_SETTINGS_TALLY_VERSION: u32 = 5;
/// The version of the counting rules for votes with counting settings of level 7, such as those of a meeting.
pub const MEETING_TALLY_VERSION: u32 = 8;
const MEETING_DEPARTURES_TALLY_VERSION: u32 = 9;
/// Like [`MEETING_TALLY_VERSION`], for secret votes.
pub(crate) const SECRET_MEETING_TALLY_VERSION: u32 = 10;
/// The version of the counting rules for votes that need a majority of those present, from level 8 on.
const PRESENT_TALLY_VERSION: u32 = 11;
const PRESENT_DEPARTURES_TALLY_VERSION: u32 = 12;
/// Like [`PRESENT_TALLY_VERSION`], for secret votes.
const SECRET_PRESENT_TALLY_VERSION: u32 = 13;
/// The version of the counting rules for secret votes whose options abstentions oppose only from level 10 on.
pub(crate) const SECRET_OPPONENTS_TALLY_VERSION: u32 = 14;
/// Like [`SECRET_OPPONENTS_TALLY_VERSION`], for open votes.
pub(crate) const OPPONENTS_TALLY_VERSION: u32 = 15;

/// Each pair has the version of the counting rules with which a round opens, and the one that its result has if
/// [departures](crate::Departure) have changed the count. Released verifiers know only the first.
const DEPARTURE_TALLY_VERSIONS: [(u32, u32); 5] = [
    (2, 6),
    (SETTINGS_TALLY_VERSION, 7),
    (MEETING_TALLY_VERSION, MEETING_DEPARTURES_TALLY_VERSION),
    (PRESENT_TALLY_VERSION, PRESENT_DEPARTURES_TALLY_VERSION),
    (OPPONENTS_TALLY_VERSION, 16),
];
const VERSIONS_PER_EDITION: u32 = 100;
pub(crate) const TALLY_VERSION_MAX: u32 = 16;
/// The first level that has each version, from version 1 on.
const FIRST_LEVELS: [Level; TALLY_VERSION_MAX as usize] = {
    use Level::{Eight, Five, One, Seven, Six, Ten, Two};
    [One, Two, Five, Six, Six, Seven, Seven, Seven, Seven, Seven, Eight, Eight, Eight, Ten, Ten, Ten]
};

/// The editions of the [safeguards](crate::Safeguards). The tally version of a result names the first edition that gives
/// this result, so older verifiers can check most results.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SafeguardEdition {
    Without = 0,
    /// Shortcuts need supporters.
    Support = 1,
    /// The vote also has [`ElectorRights`](crate::ElectorRights).
    Rights = 2,
}

impl SafeguardEdition {
    pub const LATEST: Self = Self::Rights;

    /// Returns the edition with which a result of this version must be counted.
    pub const fn of_tally(version: u32) -> Self {
        match (version / VERSIONS_PER_EDITION, version % VERSIONS_PER_EDITION) {
            (1, 2..=TALLY_VERSION_MAX) => Self::Support,
            (2, 2..=TALLY_VERSION_MAX) => Self::Rights,
            _ => Self::Without,
        }
    }

    /// Returns the number that a result adds to its tally version.
    pub(crate) const fn offset(self) -> u32 {
        (self as u32).saturating_mul(VERSIONS_PER_EDITION)
    }
}

pub const fn is_secret_tally_version(version: u32) -> bool {
    matches!(
        unsafeguarded(version),
        SECRET_TALLY_VERSION
            | SECRET_SETTINGS_TALLY_VERSION
            | SECRET_MEETING_TALLY_VERSION
            | SECRET_PRESENT_TALLY_VERSION
            | SECRET_OPPONENTS_TALLY_VERSION
    )
}

/// Returns the version that the result of a round names, unless released verifiers would get another outcome.
pub(crate) const fn released_tally_version(version: u32) -> u32 {
    match unsafeguarded(version) {
        PRESENT_TALLY_VERSION => MEETING_TALLY_VERSION,
        PRESENT_DEPARTURES_TALLY_VERSION => MEETING_DEPARTURES_TALLY_VERSION,
        SECRET_PRESENT_TALLY_VERSION => SECRET_MEETING_TALLY_VERSION,
        version => version,
    }
}

const fn unsafeguarded(version: u32) -> u32 {
    version.saturating_sub(SafeguardEdition::of_tally(version).offset())
}

/// Returns the version of the counting rules with which a round has opened whose result has this version.
pub fn opening_tally_version(version: u32) -> u32 {
    let (mut pairs, version) = (DEPARTURE_TALLY_VERSIONS.into_iter(), unsafeguarded(version));
    let pair = pairs.find(|(_, changed)| *changed == version);
    pair.map_or(version, |(opening, _)| opening)
}

/// Returns the version of a result that departures have changed, or `None` if they never change such a round.
pub(crate) fn tally_version_with_departures(version: u32) -> Option<u32> {
    let (mut pairs, opening) = (DEPARTURE_TALLY_VERSIONS.into_iter(), unsafeguarded(version));
    let (_, changed) = pairs.find(|(known, _)| *known == opening)?;
    Some(changed.saturating_add(version.saturating_sub(opening)))
}

impl Level {
    /// Returns the version of the counting rules for votes that open at this level. It stays 2 for all votes that
    /// released verifiers can count.
    pub const fn tally_version(self) -> u32 {
        if self.has_second_tally_version() { 2 } else { 1 }
    }

    /// Returns the safeguards of votes that open at this level.
    pub const fn safeguard_edition(self) -> SafeguardEdition {
        match (self.has_safeguards(), self.has_elector_rights()) {
            (false, _) => SafeguardEdition::Without,
            (true, false) => SafeguardEdition::Support,
            (true, true) => SafeguardEdition::Rights,
        }
    }

    /// Like [`Self::tally_version`], for a vote that can be secret or have counting settings.
    pub fn tally_version_of(self, is_secret: bool, counting: &CountingSettings) -> u32 {
        let is_of_present =
            counting.later.majority == Some(Majority::Present) && self.needs_more_than_half_of_those_present();
        match (is_secret, !counting.is_default()) {
            (false, _) if is_of_present => PRESENT_TALLY_VERSION,
            (true, _) if is_of_present => SECRET_PRESENT_TALLY_VERSION,
            (false, _) if counting.later != LaterCounting::default() => MEETING_TALLY_VERSION,
            (true, _) if counting.later != LaterCounting::default() => SECRET_MEETING_TALLY_VERSION,
            (false, false) => self.tally_version(),
            (true, false) => SECRET_TALLY_VERSION,
            (false, true) => SETTINGS_TALLY_VERSION,
            (true, true) => SECRET_SETTINGS_TALLY_VERSION,
        }
    }

    /// Returns the first level with this version of the counting rules, or the newest level if the version is unknown.
    pub fn of_tally(version: u32) -> Self {
        let mut levels = (1..).zip(FIRST_LEVELS);
        levels.find(|(known, _)| *known == version).map_or(Self::LATEST, |(_, level)| level)
    }
}
