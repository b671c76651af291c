//! The full result of a closing. The closing's statement contains its digest.
//!
//! It is a JSON object in the canonical form of RFC 8785. Numbers are decimal strings, and voting power is in parts per
//! billion:
//!
//! | field | content |
//! | --- | --- |
//! | `choices` | an object with `abstain`, `against` and `for`; each is an object with `heads`, the number of ballots, and `power` |
//! | `count` | absent without options; otherwise the result of the voting method's [count], in which options are given by their position in `rules.options`, from 0 |
//! | `delegated` | number of electors who are counted through a delegate |
//! | `departures` | absent unless [departures](crate::Departure) have changed the count; otherwise SHA-256 over the tag `aegis/departures/1` and then, for each departure in the order of the ids, the id and `after_ballots` |
//! | `elected` | ids of the winning options if there are several seats; absent if there are none |
//! | `excluded` | number of ballots that count towards the quorum, but are excluded from the count |
//! | `flagged` | number of voters against whom there is evidence |
//! | `options` | the ballots that mark options: an object with `heads` and `power` |
//! | `rules` | absent if voting never opened; otherwise the rules of the vote, an object with the fields below |
//! | `rules.budget` | the maximum total cost of the chosen options |
//! | `rules.electorate_size` | number of electors |
//! | `rules.in_meeting` | absent outside of a meeting; otherwise an object with the fields of [`MeetingTerms`] |
//! | `rules.max_rounds` | the maximum number of rounds that the proposal can have |
//! | `rules.method` | the voting method |
//! | `rules.options` | the options in the order of their ids; each is an object with `id` and `cost` |
//! | `rules.policy` | an object with `name` and `version` |
//! | `rules.power_total` | total voting power of all electors |
//! | `rules.quorum_required` | number of electors who must vote |
//! | `rules.tally_version` | version of the counting rules |
//! | `rules.threshold` | share of votes that `for` must reach, as the policy writes it: `0.501` or `2/3` |
//! | `rules.seats`, … | the [counting settings](crate::CountingSettings) that differ from their defaults |
//! | `run_off` | ids of the options for a run-off, best first; absent unless a seat stays empty for lack of a majority |
//! | `support` | absent unless the proposal has failed for lack of supporters; otherwise an object with `needed`, `opponents` and `supporters` |
//! | `tied` | ids of the options that are tied for the last seat; absent if there are none, and below tally version 4 |
//! | `winner` | id of the winning option; absent if there is none, if there are several seats, and with tally version 1 |

mod method;
mod reading;

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::{Digest, canonicalize};
use serde::Serialize;
use serde::de::IgnoredAny;
use serde_json::{Map, Value};

use crate::count::{OptionNo, Weight};
use crate::memory::{Poll, Support, SupportFigures, TallyRules, Voting};
use crate::tables::{Departure, FrozenTerms, MeetingTerms, Tally};
use crate::types::{
    Alternative, Choice, Level, Marks, Name, OptionId, Outcome, SafeguardEdition, released_tally_version,
    tally_version_with_departures,
};
use method::{CountedOptions, MethodResult};

/// The deepest nesting of a result.
const DEPTH_MAX: u8 = 16;

/// The full result, as canonical JSON. The module's documentation describes the fields.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FullResult(String);

/// The result of a round.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RoundResult {
    pub(crate) tally: Tally,
    pub(crate) support: Support,
    pub(crate) outcome: Outcome,
    pub(crate) result: FullResult,
    /// The result without safeguards, if they have changed the outcome.
    pub(crate) usual_result: Option<FullResult>,
    pub(crate) winner: Option<OptionId>,
}

#[derive(Serialize)]
struct ResultForm<'r> {
    choices: SideWeights,
    #[serde(skip_serializing_if = "Option::is_none")]
    count: Option<&'r MethodResult>,
    delegated: u64,
    excluded: u64,
    flagged: u64,
    options: Weight,
    #[serde(skip_serializing_if = "Option::is_none")]
    rules: Option<VoteRules<'r>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    support: Option<SupportFigures>,
    #[serde(flatten)]
    winners: NamedWinners<'r>,
}

#[derive(Default, Serialize)]
struct NamedWinners<'r> {
    #[serde(skip_serializing_if = "Vec::is_empty")]
    elected: Vec<&'r OptionId>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    tied: Vec<&'r OptionId>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    run_off: Vec<&'r OptionId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    winner: Option<&'r OptionId>,
}

impl<'r> NamedWinners<'r> {
    fn of(counted: &CountedOptions, frozen: &'r FrozenTerms) -> Self {
        let winners = &counted.winners;
        let ids = |options: &[OptionNo]| -> Vec<_> {
            let id = |option: &OptionNo| Some(&frozen.options.get(option.index())?.id);
            options.iter().filter_map(id).collect()
        };
        let mut named = Self { elected: ids(&winners.elected), run_off: ids(&counted.run_off), ..Self::default() };
        if frozen.counting.seats == 1 {
            named.winner = named.elected.pop();
        }
        if !frozen.counting.is_default() {
            named.tied = ids(&winners.tied);
        }
        named
    }
}

#[derive(Serialize)]
struct SideWeights {
    abstain: Weight,
    against: Weight,
    r#for: Weight,
}

#[derive(Serialize)]
struct VoteRules<'r> {
    budget: u64,
    electorate_size: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    in_meeting: Option<MeetingTerms>,
    max_rounds: u32,
    method: &'static str,
    options: &'r [Alternative],
    policy: PolicyVersion<'r>,
    power_total: u128,
    quorum_required: u64,
    tally_version: u32,
    threshold: String,
    #[serde(flatten)]
    settings: Map<String, Value>,
}

#[derive(Serialize)]
struct PolicyVersion<'r> {
    name: &'r Name,
    version: u32,
}

/// Returns the result of a secret round before decryption. All voters count towards the quorum, since nobody knows who
/// abstained.
fn count_turnout(tally: Tally, support: Support, frozen: &FrozenTerms) -> RoundResult {
    let has_quorum = tally.heads_cast() >= frozen.quorum_required;
    RoundResult {
        tally,
        support,
        outcome: if has_quorum { Outcome::Sealed } else { Outcome::NoQuorum },
        result: FullResult::new(&tally, Some(frozen)).in_edition(frozen.least_edition()),
        usual_result: None,
        winner: None,
    }
}

/// Counts a round. `round` is its number within the series.
pub(crate) fn count_poll(poll: &Poll, frozen: &FrozenTerms, round: u32) -> RoundResult {
    let (tally, rules) = (poll.tally(), frozen.rules(round));
    let support = poll.support(&rules);
    if frozen.joint_key.is_some() {
        return count_turnout(tally, support, frozen);
    }
    count_tally(tally, support, poll.profile(), frozen, &rules)
}

/// Counts votes. `profile` has the ballots that mark options, grouped by their content.
pub(crate) fn count_tally(
    tally: Tally,
    support: Support,
    profile: &BTreeMap<Marks, Weight>,
    frozen: &FrozenTerms,
    rules: &TallyRules<'_>,
) -> RoundResult {
    let options = rules.has_options.then(|| CountedOptions::of(frozen, &tally, profile));
    let count = |edition| {
        let rules = &rules.in_edition(edition, frozen);
        let counted = match &options {
            Some(options) => tally.outcome_without_sides(rules).unwrap_or(options.outcome),
            None => tally.outcome(rules),
        };
        let outcome = support.decide(counted, rules);
        (
            outcome,
            rules
                .support
                .filter(|_| counted == Outcome::Approved && outcome != counted)
                .map(|rule| support.figures(rule)),
        )
    };
    let describe = |(outcome, lacking)| {
        let deciding = options.as_ref().filter(|options| options.outcome == outcome);
        let mut winners = deciding.map(|options| NamedWinners::of(options, frozen)).unwrap_or_default();
        let winner = winners.winner.cloned();
        winners.winner.take_if(|_| !Level::of_tally(frozen.tally_version).has_second_tally_version());
        let mut result = FullResult::of(&tally, Some(frozen), options.as_ref().map(|it| &it.count), winners, lacking);
        if options.is_none() && tally.depends_on_present_rule(rules) {
            result = result.with_version(frozen.tally_version, None);
        }
        (result, winner)
    };
    let (counted, usual) = (count(SafeguardEdition::LATEST), count(SafeguardEdition::Without));
    let ((result, winner), usual_result) = (describe(counted), (usual != counted).then(|| describe(usual).0));
    let mut earlier = [SafeguardEdition::Without, SafeguardEdition::Support].into_iter();
    let edition = earlier.find(|edition| *edition >= frozen.least_edition() && count(*edition) == counted);
    let result = result.in_edition(edition.unwrap_or(SafeguardEdition::LATEST));
    RoundResult { tally, support, outcome: counted.0, result, usual_result, winner }
}

/// Returns the options that a round elects, or that it funds.
pub(crate) fn chosen_options(poll: &Poll, frozen: &FrozenTerms) -> BTreeSet<OptionId> {
    if frozen.options.is_empty() {
        return BTreeSet::new();
    }
    let counted = CountedOptions::of(frozen, &poll.tally(), poll.profile());
    let chosen = if let MethodResult::Shares(shares) = counted.count {
        shares.funded.iter().map(|it| it.option).collect()
    } else {
        counted.winners.elected
    };
    let id = |option: OptionNo| Some(frozen.options.get(option.index())?.id.clone());
    chosen.into_iter().filter_map(id).collect()
}

impl Voting {
    /// Counts the present round.
    pub(crate) fn count(&self, round: u32) -> RoundResult {
        count_poll(&self.poll, &self.frozen, round)
    }
}

impl RoundResult {
    /// Names the departures in the full result if they have changed the count. It then has another tally version.
    pub(crate) fn with_departures(mut self, poll: &Poll, departures: &[Departure]) -> Self {
        if poll.departures_change_count() {
            for result in self.usual_result.iter_mut().chain([&mut self.result]) {
                if let Some(version) = result.tally_version().and_then(tally_version_with_departures) {
                    *result = result.with_version(version, Some(Departure::digest(departures)));
                }
            }
        }
        self
    }

    /// Returns the result for a round that is cancelled. No rule decides it, so released verifiers can check it unless the
    /// round was lengthened.
    pub(crate) fn cancelled(&self, frozen: &FrozenTerms) -> FullResult {
        let result = self.usual_result.as_ref().unwrap_or(&self.result);
        let released = match result.tally_version() {
            Some(version) if version != released_tally_version(version) => {
                result.with_version(released_tally_version(version), None)
            }
            _ => result.clone(),
        };
        released.in_edition(frozen.least_edition())
    }
}

impl FullResult {
    fn with_version(&self, version: u32, departures: Option<Digest>) -> Self {
        let mut fields: Map<String, Value> = serde_json::from_str(&self.0).expect("a result is an object");
        if let Some(rules) = fields.get_mut("rules").and_then(Value::as_object_mut) {
            rules.insert("tally_version".to_owned(), version.to_string().into());
        }
        fields.extend(departures.map(|digest| ("departures".to_owned(), digest.to_string().into())));
        let text = canonicalize(&Value::from(fields).to_string(), DEPTH_MAX);
        Self(text.expect("what serde_json writes is JSON"))
    }

    fn in_edition(self, edition: SafeguardEdition) -> Self {
        match (edition != SafeguardEdition::Without).then(|| self.tally_version()).flatten() {
            Some(version) => self.with_version(version.saturating_add(edition.offset()), None),
            None => self,
        }
    }

    /// Returns true if departures have changed the count.
    pub fn has_departures(&self) -> bool {
        let fields = serde_json::from_str::<BTreeMap<String, IgnoredAny>>(&self.0);
        fields.is_ok_and(|fields| fields.contains_key("departures"))
    }

    /// Creates the result of a vote between two sides. Without `frozen`, it is the result of a vote that never opened.
    pub fn new(tally: &Tally, frozen: Option<&FrozenTerms>) -> Self {
        Self::of(tally, frozen, None, NamedWinners::default(), None)
    }

    fn of(
        tally: &Tally,
        frozen: Option<&FrozenTerms>,
        count: Option<&MethodResult>,
        winners: NamedWinners<'_>,
        support: Option<SupportFigures>,
    ) -> Self {
        let side = |choice| Weight { heads: tally.heads_of(choice), power: tally.power_of(choice) };
        let [took_part, abstained] = tally.excluded;
        let form = ResultForm {
            choices: SideWeights {
                abstain: side(Choice::Abstain),
                against: side(Choice::Against),
                r#for: side(Choice::For),
            },
            count,
            delegated: tally.delegated,
            excluded: took_part.saturating_add(abstained),
            flagged: tally.flagged,
            options: tally.options,
            rules: frozen.map(VoteRules::by),
            support,
            winners,
        };
        let text = serde_json::to_string(&form).expect("a result has only fields that JSON writes");
        let text = with_texts_for_numbers(&text);
        Self(canonicalize(&text, DEPTH_MAX).expect("what serde_json writes is JSON"))
    }

    /// Creates a result from its stored text.
    pub(crate) fn kept(text: Vec<u8>) -> Self {
        Self(String::from_utf8_lossy(&text).into_owned())
    }

    /// Returns the canonical JSON.
    pub fn as_canonical(&self) -> &str {
        &self.0
    }

    /// Returns the canonical JSON.
    pub fn into_canonical(self) -> String {
        self.0
    }

    /// Returns the SHA-256 of the canonical JSON.
    pub fn digest(&self) -> Digest {
        Digest::of(&self.0)
    }
}

/// Converts all numbers in a JSON text to strings, since some readers would round large numbers. Works only for
/// integers, and for strings without escapes.
fn with_texts_for_numbers(json: &str) -> String {
    let mut text = String::with_capacity(json.len().saturating_add(json.len() / 4));
    let (mut in_string, mut in_number) = (false, false);
    for character in json.chars() {
        let is_digit = character.is_ascii_digit() && !in_string;
        if is_digit != in_number {
            text.push('"');
            in_number = is_digit;
        }
        in_string ^= character == '"';
        text.push(character);
    }
    text
}

impl<'r> VoteRules<'r> {
    fn by(frozen: &'r FrozenTerms) -> Self {
        let mut settings = frozen.counting.to_json();
        settings.remove("threshold");
        Self {
            budget: frozen.budget,
            electorate_size: frozen.electorate_size,
            in_meeting: frozen.meeting,
            max_rounds: frozen.max_rounds,
            method: frozen.method.as_str(),
            options: &frozen.options,
            policy: PolicyVersion { name: &frozen.policy.name, version: frozen.policy.version },
            power_total: frozen.power_total,
            quorum_required: frozen.quorum_required,
            tally_version: released_tally_version(frozen.tally_version),
            threshold: frozen.threshold.to_string(),
            settings,
        }
    }
}
