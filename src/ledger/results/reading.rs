//! Reads the winners, the ties and the order of the options from a full result of any tally version.

use std::collections::BTreeMap;

use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Deserializer};

use super::FullResult;
use crate::count::{Schulze, Winners};
use crate::memory::SupportFigures;
use crate::types::{Level, OptionId, SETTINGS_TALLY_VERSION, SafeguardEdition, opening_tally_version};

/// A number, which a full result contains as a string.
#[derive(Clone, Copy)]
struct QuotedNumber(u128);

impl<'de> Deserialize<'de> for QuotedNumber {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let number = <&str>::deserialize(deserializer)?.parse();
        number.map(Self).map_err(serde::de::Error::custom)
    }
}

/// The fields of a full result that are read here. `C` has those of its `count`.
#[derive(Deserialize)]
struct ResultFields<C> {
    count: Option<C>,
    rules: Option<RuleFields>,
    winner: Option<OptionId>,
    #[serde(default)]
    elected: Vec<OptionId>,
    #[serde(default)]
    tied: Vec<OptionId>,
    #[serde(default)]
    run_off: Vec<OptionId>,
    support: Option<SupportFields>,
}

#[derive(Deserialize)]
struct SupportFields {
    supporters: QuotedNumber,
    opponents: QuotedNumber,
    needed: QuotedNumber,
}

#[derive(Deserialize)]
struct RuleFields {
    options: Vec<OptionFields>,
    tally_version: QuotedNumber,
}

#[derive(Deserialize)]
struct OptionFields {
    id: OptionId,
}

/// The fields that show a tie in results that do not name it.
#[derive(Default, Deserialize)]
#[serde(default)]
struct TieFields {
    #[serde(alias = "winners")]
    leaders: Vec<QuotedNumber>,
    rounds: Vec<RoundFields>,
}

#[derive(Deserialize)]
struct RoundFields {
    continuing: BTreeMap<String, IgnoredAny>,
    elimination: Option<EliminationFields>,
}

#[derive(Deserialize)]
struct EliminationFields {
    tie: Option<BrokenTieFields>,
}

#[derive(Deserialize)]
struct BrokenTieFields {
    options: Vec<QuotedNumber>,
    rounds: Vec<IgnoredAny>,
    by_id: bool,
}

#[derive(Deserialize)]
struct PathFields {
    paths: Vec<Vec<QuotedNumber>>,
    opposition: Option<Vec<Vec<QuotedNumber>>>,
}

#[derive(Deserialize)]
struct HeadFields {
    choices: BTreeMap<String, WeightFields>,
    options: WeightFields,
    delegated: QuotedNumber,
}

#[derive(Deserialize)]
struct WeightFields {
    heads: QuotedNumber,
}

impl FullResult {
    /// Returns `None` if voting never opened.
    pub fn tally_version(&self) -> Option<u32> {
        let rules = ResultFields::<IgnoredAny>::read(self.as_canonical()).ok()?.rules?;
        rules.tally_version.0.try_into().ok()
    }

    /// Returns the first edition of the safeguards that gives this result.
    pub fn edition(&self) -> SafeguardEdition {
        self.tally_version().map_or(SafeguardEdition::Without, SafeguardEdition::of_tally)
    }

    /// Returns `None` unless the proposal of a full result has failed for lack of supporters.
    pub fn lacking_support_in(json: &str) -> Option<SupportFigures> {
        let SupportFields { supporters, opponents, needed } = ResultFields::<IgnoredAny>::read(json).ok()?.support?;
        let [supporters, opponents, needed] = [supporters, opponents, needed].map(|it| u64::try_from(it.0).ok());
        Some(SupportFigures { supporters: supporters?, opponents: opponents?, needed: needed? })
    }

    /// Returns the number of counted voters, and of those who have voted `for`. Delegated votes are subtracted from both.
    pub(crate) fn voters(&self) -> serde_json::Result<(u64, u64)> {
        let fields: HeadFields = serde_json::from_str(self.as_canonical())?;
        let sides = fields.choices.values().chain([&fields.options]);
        let all = sides.fold(0, |sum, side| side.heads.0.saturating_add(sum));
        let in_favour = fields.choices.get("for").map_or(0, |side| side.heads.0);
        let own = |heads: u128| u64::try_from(heads.saturating_sub(fields.delegated.0));
        Ok((own(all).unwrap_or(0), own(in_favour).unwrap_or(0)))
    }

    /// Like [`winners_in`](Self::winners_in), with the `winner` of the closing, which results of tally version 1 do not name.
    /// Fails if the result is damaged.
    pub fn winners(&self, winner: Option<&OptionId>) -> serde_json::Result<Winners<OptionId>> {
        let mut winners = Self::winners_in(self.as_canonical())?;
        if let Some(winner) = winner {
            winners.elected = vec![winner.clone()];
        }
        Ok(winners)
    }

    /// Returns the option that has won a single seat. Fails if the result is damaged.
    pub(crate) fn winner(&self) -> serde_json::Result<Option<OptionId>> {
        Ok(ResultFields::<IgnoredAny>::read(self.as_canonical())?.winner)
    }

    /// Returns the winners and the tied options of a full result. With one seat, `elected` is the winner.
    /// Fails if the text is not a full result.
    pub fn winners_in(json: &str) -> serde_json::Result<Winners<OptionId>> {
        let result = ResultFields::<TieFields>::read(json)?;
        let (mut elected, mut tied) = (result.elected, result.tied);
        elected.extend(result.winner);
        if let Some((count, rules)) = result.count.zip(result.rules) {
            let QuotedNumber(version) = rules.tally_version;
            let version = opening_tally_version(u32::try_from(version).unwrap_or(u32::MAX));
            let may_have_winner = !elected.is_empty() || !Level::of_tally(version).has_second_tally_version();
            if may_have_winner && version < SETTINGS_TALLY_VERSION {
                tied = count.tied(&rules, elected.first());
            }
        }
        Ok(Winners { elected, tied })
    }

    /// Returns the options for a run-off. There are none unless a seat stays empty for lack of a majority.
    /// Fails if the result is damaged.
    pub fn run_off(&self) -> serde_json::Result<Vec<OptionId>> {
        Ok(ResultFields::<IgnoredAny>::read(self.as_canonical())?.run_off)
    }

    /// Returns the order of the options in the full result of a Condorcet vote, in groups of equal options.
    /// Fails if the text is not the full result of such a vote.
    pub fn order_in(json: &str) -> serde_json::Result<Vec<Vec<OptionId>>> {
        let result = ResultFields::<PathFields>::read(json)?;
        let Some((count, rules)) = result.count.zip(result.rules) else {
            return Ok(Vec::new());
        };
        let matrix = |rows: Vec<Vec<QuotedNumber>>| -> Vec<Vec<u128>> {
            let row = |row: Vec<QuotedNumber>| row.into_iter().map(|number| number.0).collect();
            rows.into_iter().map(row).collect()
        };
        let paths = Schulze {
            pairwise: Vec::new(),
            paths: matrix(count.paths),
            opposition: count.opposition.map(matrix),
            winners: Vec::new(),
        };
        let groups = paths.order().into_iter();
        Ok(groups.map(|group| rules.ids(group.into_iter().map(|option| option.0.into()))).collect())
    }
}

impl<C: DeserializeOwned> ResultFields<C> {
    fn read(json: &str) -> serde_json::Result<Self> {
        serde_json::from_str(json)
    }
}

impl RuleFields {
    fn ids(&self, places: impl Iterator<Item = u128>) -> Vec<OptionId> {
        let options = places.filter_map(|place| self.options.get(usize::try_from(place).ok()?));
        options.map(|option| option.id.clone()).collect()
    }
}

impl TieFields {
    /// Returns the options that are tied for the first place. In a run-off these are the options of the first round in
    /// which all have the same power, or in which only its id kept the winner from being eliminated.
    fn tied(self, rules: &RuleFields, winner: Option<&OptionId>) -> Vec<OptionId> {
        let ids = |places: &[QuotedNumber]| rules.ids(places.iter().map(|place| place.0));
        if self.leaders.len() > 1 {
            return ids(&self.leaders);
        }
        let deciding = |round: RoundFields| {
            let tie = round.elimination?.tie?;
            let tied = ids(&tie.options);
            let is_only_by_id = tie.by_id && tie.rounds.is_empty();
            let saves_winner = is_only_by_id && winner.is_some_and(|winner| tied.contains(winner));
            (saves_winner || tied.len() == round.continuing.len()).then_some(tied)
        };
        self.rounds.into_iter().find_map(deciding).unwrap_or_default()
    }
}
