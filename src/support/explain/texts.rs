//! Reads the document and the full result of a decision, and describes them.
//!
//! Unknown fields are ignored. A result of tally version 1 does not name a winner, so the options with the most votes
//! are shown instead.

pub(crate) mod decision;
mod requirement;
mod verdict;

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt;
use std::num::ParseIntError;

use aegis_answers::proposals::SECRET_VOTE;
use aegis_answers::results::{Counting, VoteRule};
use aegis_crypto::json::{JsonError, Limits, from_slice_strict};
use aegis_language::Text;
use aegis_ledger::{
    Approval, Document, FullResult, Level, Method, NamedRule, Outcome, Ppb, ProposalNo, ProposalSettings, Requirement,
    SafeguardEdition, SpaceId, SupportFigures, is_secret_tally_version,
};
use aegis_verify::ProvenBundle;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::value::RawValue;

use crate::election::ElectionOutcome;
use crate::labels::OptionLabels;
use crate::option_count::votes;
use crate::sentence::{joined, separator};

use crate::standing::absent_rule;
use crate::time::duration;

/// The limits for parsing a text. The committee has certified the text's digest, so its length needs no limit.
const LIMITS: Limits = Limits { depth: 16, bytes: usize::MAX };
const EITHER_SUPPORT: &str =
    "Supporters are needed only if voting opened at level 9 or later; the outcome is the same.";
/// The power of one vote, in parts per billion.
const ONE_PPB: u128 = Ppb::ONE.0 as u128;

/// The document and the full result of a decision.
#[derive(Clone, Debug)]
pub struct DecisionTexts {
    document: DocumentTexts,
    result: ResultTexts,
    /// The approval rule that the document names.
    rule: Option<NamedRule>,
    /// The motion, if the document is an amendment of one.
    motion: Option<ProposalNo>,
    /// `None` for `default`.
    space: Option<SpaceId>,
    labels: OptionLabels,
    /// `None` if the result names no option as elected or tied.
    election: Option<ElectionOutcome>,
    /// Only a bundle has the policy, from which this follows.
    requirement: Option<Requirement>,
    /// The sentences about the rules. Only a bundle has all that they need.
    sentences: Vec<String>,
    lacking_support: Option<SupportFigures>,
}

#[derive(Clone, Debug, Deserialize)]
struct DocumentTexts {
    title: String,
    #[serde(default)]
    content: Box<RawValue>,
    electorate: Option<IgnoredAny>,
}

/// The fields of the full result that are shown.
#[derive(Clone, Debug, Deserialize)]
struct ResultTexts {
    choices: Choices,
    #[serde(default)]
    count: OptionFigures,
    delegated: Number,
    excluded: Number,
    /// Ballots that mark options.
    options: VoterCount,
    /// `None` if voting never opened.
    rules: Option<Rules>,
    #[serde(default)]
    run_off: Vec<String>,
}

#[derive(Clone, Debug, Deserialize)]
struct MeetingFigures {
    is_noticed: bool,
    present: Number,
    represented: Number,
    silent: VoterCount,
}

#[derive(Clone, Debug, Deserialize)]
struct Choices {
    abstain: VoterCount,
    against: VoterCount,
    r#for: VoterCount,
}

#[derive(Clone, Debug, Deserialize)]
struct Rules {
    electorate_size: Number,
    method: String,
    options: Vec<OptionName>,
    policy: AppliedPolicy,
    quorum_required: Number,
    seats: Option<Number>,
    choose: Option<Number>,
    #[serde(default)]
    complete: bool,
    absent: Option<String>,
    hold_s: Option<Number>,
    majority: Option<String>,
    #[serde(default)]
    none_of_these: bool,
    in_meeting: Option<MeetingFigures>,
    tally_version: Number,
    threshold: String,
}

#[derive(Clone, Debug, Deserialize)]
struct OptionName {
    id: String,
}

#[derive(Clone, Debug, Deserialize)]
struct AppliedPolicy {
    name: String,
    version: Number,
}

/// The count by a method with options. Each method has fields of its own. An option is named by its position in
/// [`Rules::options`].
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
struct OptionFigures {
    /// For methods that add up votes: the sum for each option. `leaders` are the options with the highest sum.
    options: Vec<VoterCount>,
    leaders: Vec<Number>,
    /// For ranked choice: the counts, each after another option was eliminated.
    #[serde(alias = "counts")]
    rounds: Vec<RoundFigures>,
    /// For the single transferable vote.
    stages: Vec<StageFigures>,
    /// For Condorcet methods: the options that no other option beats.
    winners: Vec<Number>,
    /// For budgets: the options that get money.
    funded: Vec<FundedFigures>,
}

#[derive(Clone, Debug, Deserialize)]
struct RoundFigures {
    continuing: BTreeMap<Number, VoterCount>,
}

#[derive(Clone, Debug, Deserialize)]
struct StageFigures {
    votes: BTreeMap<Number, Number>,
}

#[derive(Clone, Debug, Deserialize)]
struct FundedFigures {
    option: Number,
    supporters: VoterCount,
}

/// A number of voters, and their total power in parts per billion.
#[derive(Clone, Copy, Debug, Deserialize)]
struct VoterCount {
    heads: Number,
    power: Number,
}

impl fmt::Display for VoterCount {
    /// Writes the number of voters. Adds their voting power, unless each of them has a power of one.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (Number(heads), Number(power)) = (self.heads, self.power);
        write!(f, "{heads}")?;
        if power == heads.saturating_mul(ONE_PPB) {
            return Ok(());
        }
        write!(f, " with power {}", votes(power))
    }
}

/// A number, which JSON has as a decimal string.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(try_from = "String")]
struct Number(u128);

impl TryFrom<String> for Number {
    type Error = ParseIntError;

    fn try_from(text: String) -> Result<Self, ParseIntError> {
        text.parse().map(Self)
    }
}

impl fmt::Display for Number {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl DecisionTexts {
    /// Reads both texts. Their digests must be verified already.
    /// Fails if this version of the program cannot read the document or the result. A newer version may.
    pub fn read(document: &str, result: &str) -> Result<Self, JsonError> {
        let texts: ResultTexts = from_slice_strict(result.as_bytes(), LIMITS)?;
        let labels = OptionLabels::of_document(document.as_bytes());
        let parsed = Document::parse(document).ok();
        let rules = texts.rules.as_ref().filter(|rules| rules.names_winners());
        let election = rules.and_then(|rules| {
            let winners = FullResult::winners_in(result).ok()?;
            ElectionOutcome::new(rules.seats(), &winners, |id| labels.name(id.as_str()))
        });
        Ok(Self {
            document: from_slice_strict(document.as_bytes(), LIMITS)?,
            result: texts,
            labels,
            election,
            requirement: None,
            sentences: Vec::new(),
            lacking_support: FullResult::lacking_support_in(result),
            rule: parsed.as_ref().and_then(Document::rule),
            space: parsed.as_ref().and_then(|it| it.space.clone()),
            motion: parsed
                .and_then(|it| ProposalSettings::read(it.settings.as_deref(), Level::LATEST).ok()?.links.motion()),
        })
    }

    /// Reads the texts of a bundle.
    /// Fails like [`Self::read`].
    pub fn of_bundle(proven: &ProvenBundle) -> Result<Self, JsonError> {
        let texts = Self::read(proven.document(), proven.result().as_canonical())?;
        let Some(record) = Document::parse(proven.document()).ok().map(|it| proven.view(&it).record) else {
            return Ok(texts);
        };
        let mut sentences = Vec::new();
        if let Some(frozen) = &record.frozen {
            let rule = VoteRule::from(frozen);
            sentences.extend(crate::rules(&rule, Counting::of(&frozen.counting).as_ref()).iter().map(Text::to_string));
            let is_proven = proven.result().edition() != SafeguardEdition::Without;
            sentences.extend(rule.support.filter(|_| !is_proven).map(|_| EITHER_SUPPORT.to_owned()));
        }
        Ok(Self { requirement: record.requirement(), sentences, ..texts })
    }

    /// Says why the proposal has failed, if it lacks supporters.
    pub(crate) fn lacking_support(&self, outcome: Outcome) -> Option<Text> {
        let lacking = self.lacking_support.filter(|_| matches!(outcome, Outcome::Rejected | Outcome::NoQuorum))?;
        Some(crate::lacking_support(lacking.into(), outcome == Outcome::Rejected))
    }

    pub(crate) fn has_options(&self) -> bool {
        self.result.rules.as_ref().is_some_and(|rules| !rules.options.is_empty())
    }

    /// Returns true if the author has named or filtered the electors, and no approval rule determines them.
    pub const fn has_chosen_electors(&self) -> bool {
        self.document.electorate.is_some() && self.rule.is_none()
    }

    /// Whether a tie between options has left the vote without a decision.
    pub(crate) fn is_tied(&self) -> bool {
        self.election.as_ref().is_some_and(ElectionOutcome::is_undecided)
    }

    pub(crate) fn title(&self) -> String {
        crate::meeting::labelled_title(&self.document.title, self.motion).to_string()
    }

    /// Returns true if a seat stays empty because no option has the majority that it needs.
    pub(crate) const fn lacks_majority(&self) -> bool {
        !self.result.run_off.is_empty()
    }

    /// The result, and the rules by which it was counted, as names and values.
    pub(crate) fn rows(&self, outcome: Outcome) -> Vec<(&'static str, String)> {
        let Some(rules) = &self.result.rules else {
            return vec![("votes", "none, since voting never opened".to_owned())];
        };
        if rules.method == Method::KOfN.as_str()
            && let Ok(approval) = Approval::read(self.document.content.get())
        {
            let (yes, needed) = (self.result.choices.r#for.heads, rules.quorum_required);
            let asked = rules.electorate_size;
            let rule = self
                .rule
                .as_ref()
                .map_or_else(|| "none; the requester chose the approvers".to_owned(), NamedRule::to_string);
            return vec![
                ("approved", format!("by {yes} of {asked} approvers; {needed} were needed")),
                ("rule", rule),
                ("requester", approval.requester),
                ("action", approval.action.get().to_owned()),
            ];
        }
        let ids = rules.options.iter().map(|option| &option.id);
        let names = self.labels.names(ids);
        let chosen = match (&self.election, outcome) {
            (Some(election), Outcome::Approved | Outcome::NoConsensus) => {
                election.clone().with_reason(self.lacks_majority(), rules.none_of_these).rows()
            }
            (None, Outcome::Approved) => Vec::from_iter(self.result.chosen(&names)),
            _ => Vec::new(),
        };
        let needed = match rules.options.as_slice() {
            [] => self.result.requirement_rows(rules, outcome, self.requirement),
            _ => vec![("method", rules.method_text())],
        };
        let policy = &rules.policy;
        let rest = [("votes", self.result.votes(rules, &names, outcome)), ("voted", self.result.turnout(rules))];
        let policy = ("policy", format!("{}, version {}", policy.name, policy.version));
        let absent = rules.absent.as_deref().map(|share| ("absent", absent_rule(share).to_string()));
        let hold_s = rules.hold_s.and_then(|Number(seconds)| seconds.try_into().ok());
        let hold = hold_s.map(|seconds| ("hold", format!("approved early after passing for {}", duration(seconds))));
        let secret = rules.is_secret().then(|| ("ballots", SECRET_VOTE.to_owned()));
        let electors = format!("{}, chosen by the author", rules.electorate_size);
        let electors = self.has_chosen_electors().then_some(("electors", electors));
        let run_off = self.lacks_majority().then(|| ("run-off", self.labels.names(&self.result.run_off).join(", ")));
        let majority = rules.majority.as_deref().filter(|_| !rules.options.is_empty()).map(|majority| match majority {
            "present" => ("majority", "more than half of all who were present or represented".to_owned()),
            other => ("majority", other.to_owned()),
        });
        let meeting = rules.in_meeting.as_ref().map(|it| {
            let notice = if it.is_noticed { "" } else { "; not in the notice" };
            ("meeting", format!("{} present, {} represented{notice}", it.present, it.represented))
        });
        let amends = self.motion.map(|motion| ("amends", format!("{motion}; this vote decides only the wording")));
        amends
            .into_iter()
            .chain(chosen)
            .chain(run_off)
            .chain(rest)
            .chain(needed)
            .chain(std::iter::once("rule").chain(std::iter::repeat("")).zip(self.sentences.iter().cloned()))
            .chain([policy])
            .chain(majority)
            .chain(meeting)
            .chain(absent)
            .chain(hold)
            .chain(electors)
            .chain(secret)
            .collect()
    }
}

impl Rules {
    fn is_secret(&self) -> bool {
        u32::try_from(self.tally_version.0).is_ok_and(is_secret_tally_version)
    }

    fn names_winners(&self) -> bool {
        self.tally_version > Number(1)
    }

    fn seats(&self) -> u32 {
        self.seats.map_or(1, |Number(seats)| u32::try_from(seats).unwrap_or(u32::MAX))
    }

    /// The method, and the author's settings for it.
    fn method_text(&self) -> String {
        let parts = [
            Some(self.method.replace('_', " ")),
            self.seats.map(|seats| format!("{seats} seats")),
            self.choose.map(|limit| format!("at most {limit} on a ballot")),
            self.complete.then(|| "with raised shares".to_owned()),
        ];
        parts.into_iter().flatten().collect::<Vec<_>>().join(", ")
    }
}

/// The name of the option at a position.
fn name_at(names: &[String], Number(place): Number) -> &str {
    let name = usize::try_from(place).ok().and_then(|place| names.get(place));
    name.map_or("?", String::as_str)
}

impl ResultTexts {
    /// The options that an approved proposal has chosen, if its result elects none. `None` if the vote was only for or
    /// against.
    fn chosen(&self, names: &[String]) -> Option<(&'static str, String)> {
        let funded = self.count.funded.iter();
        let funded: Vec<_> = funded.map(|funded| name_at(names, funded.option)).collect();
        if !funded.is_empty() {
            return Some(("funded", funded.join(separator(&funded))));
        }
        let ahead: Vec<_> = self.count.ahead().into_iter().map(|place| name_at(names, place)).collect();
        let level = if ahead.len() > 1 { ", tied" } else { "" };
        let ahead = joined(&ahead);
        let unnamed = "this version of the result names no winner";
        (!ahead.is_empty()).then(|| ("ahead", format!("{ahead}{level}; {unnamed}")))
    }

    /// The votes for each side, or for each option.
    fn votes(&self, rules: &Rules, names: &[String], outcome: Outcome) -> String {
        let Choices { abstain, against, r#for: favour } = &self.choices;
        // Before the decryption, all voters of a secret vote count as having marked options, and nothing else is known.
        let is_counted = if rules.options.is_empty() {
            self.options.heads == Number(0) && (outcome != Outcome::NoQuorum || favour.heads > Number(0))
        } else {
            !self.count.options.is_empty()
        };
        if rules.is_secret() && !is_counted {
            return "not decrypted".to_owned();
        }
        if rules.options.is_empty() {
            return format!("{favour} for, {against} against, {abstain} abstained");
        }
        let mut behind = self.count.behind();
        behind.sort_by_key(|(_, power, _)| Reverse(*power));
        let behind: Vec<_> =
            behind.into_iter().map(|(place, _, votes)| format!("{} {votes}", name_at(names, place))).collect();
        let behind = match behind.as_slice() {
            [] => format!("{} on the options", self.options),
            behind => behind.join(separator(behind)),
        };
        let last = match self.count.rounds.len() {
            _ if !self.count.stages.is_empty() => " as first choices".to_owned(),
            0 | 1 => String::new(),
            rounds => format!(" in the last of {rounds} counts"),
        };
        // An encrypted ballot that approves nothing looks like any other.
        if rules.is_secret() && rules.method == Method::Approval.as_str() {
            behind
        } else {
            format!("{behind}{last}; {abstain} abstained")
        }
    }

    /// The turnout and the quorum.
    fn turnout(&self, rules: &Rules) -> String {
        let Choices { abstain, against, r#for: favour } = &self.choices;
        let counted = [abstain, against, favour, &self.options];
        let voted = counted.iter().fold(self.excluded.0, |sum, weight| sum.saturating_add(weight.heads.0));
        let mut text = format!("{voted} of {} electors", rules.electorate_size);
        if self.delegated > Number(0) {
            text.push_str(&format!(", {} of them through a delegate", self.delegated));
        }
        if self.excluded > Number(0) {
            let excluded = format!(", {} not counted because of evidence against them", self.excluded);
            text.push_str(&excluded);
        }
        match rules.in_meeting {
            Some(_) => format!("{text}; the meeting had its quorum"),
            None => format!("{text}; the quorum is {}", rules.quorum_required),
        }
    }
}

impl OptionFigures {
    /// The options with the most votes. There are several if they are tied.
    fn ahead(&self) -> Vec<Number> {
        if let Some(last) = self.rounds.last() {
            let powers = last.continuing.values().map(|weight| weight.power);
            let most = powers.max().filter(|most| *most > Number(0));
            let options = last.continuing.iter();
            return options.filter(|(_, weight)| Some(weight.power) == most).map(|(option, _)| *option).collect();
        }
        self.leaders.iter().chain(&self.winners).copied().collect()
    }

    /// The votes for each option, if the method counts them: its position, its power, and how that is written.
    fn behind(&self) -> Vec<(Number, Number, String)> {
        if let Some(first) = self.stages.first() {
            let options = first.votes.iter();
            return options.map(|(option, power)| (*option, *power, votes(power.0))).collect();
        }
        let last = self.rounds.last().into_iter();
        let continuing = last.flat_map(|last| last.continuing.clone());
        let totals = (0..).map(Number).zip(self.options.iter().copied());
        let funded = self.funded.iter().map(|funded| (funded.option, funded.supporters));
        let all = continuing.chain(totals).chain(funded);
        all.map(|(option, weight)| (option, weight.power, weight.to_string())).collect()
    }
}
