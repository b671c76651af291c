//! Explains the count of a vote between options: the rounds of a run-off, the pairwise results, the votes of each
//! option, or the funded options. A count refers to options by index; the caller passes their names in the same order.
//!
//! The conclusion says who leads. Whether that decides the vote also depends on the quorum, which is not known here.

mod funding;
mod seats;
mod stv;

use std::cmp::Reverse;
use std::fmt::Display;

use aegis_answers::plain;
use aegis_answers::results::{OfferedOption, ProposalResults};
use aegis_language::{Text, ToText, t};
use aegis_ledger::count::{BrokenTie, OptionNo, Runoff, RunoffRound, Schulze, TiedRunoff, Totals, Weight};
use aegis_ledger::{FullResult, OptionId, Status, Winners};
use serde::Deserialize;
use serde::de::DeserializeOwned;

pub use self::funding::{FundedOption, Funding, GreedyFunding, RaisedShares};
pub use self::seats::{ElectionCount, ElectionFigures, Vacancy};
use crate::sentence::name_list;

/// The power of one vote. Counts have power in parts per billion.
const VOTE_PPB: u128 = 1_000_000_000;

/// The count of a vote between options.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OptionCount {
    Totals(Totals),
    Runoff(Runoff),
    Schulze(Schulze),
    Funded(Funding),
    Election(ElectionCount),
}

/// A count as people read it: a table of figures, and sentences about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CountSheet {
    pub table: FigureTable,
    /// Explains each stage of the single transferable vote, from the first. Empty with other methods.
    pub stages: Vec<Text>,
    /// Explains how ties were broken, or gives the full order.
    pub notes: Vec<Text>,
    /// Says which option leads, or what a budget vote leaves over.
    pub conclusion: Vec<Text>,
}

impl CountSheet {
    fn of(table: FigureTable) -> Self {
        Self { table, stages: Vec::new(), notes: Vec::new(), conclusion: Vec::new() }
    }
}

/// A table of figures. Each row has a name, and a cell in each column.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FigureTable {
    /// The heading above the names of the rows.
    pub heading: Text,
    pub rows: Vec<Text>,
    pub columns: Vec<FigureColumn>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FigureColumn {
    pub heading: Text,
    /// `None` if there is no figure for the row.
    pub cells: Vec<Option<Figure>>,
}

/// A number of votes or of money.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Figure {
    pub value: Text,
    /// The part of the value that was added since the column before.
    pub gained: Option<Text>,
}

impl Figure {
    fn plain(value: Text) -> Option<Self> {
        Some(Self { value, gained: None })
    }
}

impl OptionCount {
    /// Reads the count of a vote. Returns `None` if the vote has no options.
    /// Fails if the count has a form that this version does not know.
    pub fn of(results: &ProposalResults) -> serde_json::Result<Option<Self>> {
        let result = results.full_result.as_ref();
        let mut count = result.map(|result| Self::read(result.get())).transpose()?;
        if let Some(Self::Election(election)) = &mut count
            && results.results.status == Status::Cancelled
        {
            election.winners = Winners::default();
        }
        Ok(count)
    }

    /// Reads the count from the text of a full result.
    /// Fails if the count has a form that this version does not know.
    pub fn read(result: &str) -> serde_json::Result<Self> {
        fn read<T: DeserializeOwned>(text: &str) -> serde_json::Result<T> {
            serde_json::from_str(text)
        }
        let CountedResult { count, rules } = read(result)?;
        let text = with_numbers(&count.to_string());
        let has = |field| count.get(field).is_some();
        let figures = match () {
            () if has("rounds") => return read(&text).map(Self::Runoff),
            () if has("winners") => return read(&text).map(Self::Schulze),
            () if has("funded") => return read(&text).map(Self::Funded),
            () if has("leaders") => return read(&text).map(Self::Totals),
            () if has("stages") => ElectionFigures::Stv(read(&text)?),
            () if has("order") => ElectionFigures::Order(read(&text)?),
            () if has("counts") => {
                let TiedRunoff { counts: rounds } = read(&text)?;
                ElectionFigures::Runoff(Runoff { rounds })
            }
            () => ElectionFigures::Totals(read(&text)?),
        };
        let places = |ids: &[OptionId]| ids.iter().filter_map(|id| rules.place(id)).collect();
        let Winners { elected, tied } = FullResult::winners_in(result)?;
        let seats = rules.seats.as_deref().map_or(Ok(1), read)?;
        Ok(Self::Election(ElectionCount {
            seats,
            winners: Winners { elected: places(&elected), tied: places(&tied) },
            vacancy: None,
            figures,
        }))
    }

    /// Explains the count. `names` are the names of the options, by index.
    pub fn sheet<'n>(&self, names: impl Into<OptionNames<'n>>) -> CountSheet {
        let options = names.into();
        let (table, notes) = match self {
            Self::Totals(totals) => (totals_table(&totals.options, options), Vec::new()),
            Self::Runoff(runoff) => (runoff_table(runoff, options), ties(runoff, options)),
            Self::Schulze(schulze) => {
                let order = schulze.order();
                let table = pairs_table(&schulze.pairwise, &order, options);
                (table, vec![full_order(&order, options)])
            }
            Self::Funded(funding) => return funding.sheet(options),
            Self::Election(election) => return election.sheet(options),
        };

        CountSheet { notes, conclusion: vec![self.lead(options).1], ..CountSheet::of(table) }
    }

    /// Returns the option that leads. Returns `None` if no ballot names an option, for a budget, for several seats, and
    /// in a tie that decides nothing.
    pub fn winner(&self) -> Option<OptionNo> {
        match self {
            Self::Totals(totals) => totals.winner(),
            Self::Runoff(runoff) => runoff.winner(),
            Self::Schulze(schulze) => schulze.winner(),
            Self::Funded(_) | Self::Election(_) => None,
        }
    }

    /// Returns the leading option and the reason, in English. Together they form a sentence.
    pub fn leader<'n>(&self, names: impl Into<OptionNames<'n>>) -> (String, String) {
        let (who, sentence) = self.lead(names.into());
        let (who, sentence) = (who.to_string(), sentence.to_string());
        let reason = sentence.strip_prefix(&who).unwrap_or(&sentence).trim_start();
        let reason = reason.strip_suffix('.').unwrap_or(reason).to_owned();
        (who, reason)
    }

    /// Returns the leading option, and a sentence that begins with it in English.
    fn lead(&self, names: OptionNames<'_>) -> (Text, Text) {
        match self {
            Self::Totals(totals) => match totals.leaders.as_slice() {
                [leader] => {
                    let total = totals.options.get(usize::from(leader.0));
                    let (who, total) = (names.of(*leader), vote_count(total.map_or(0, |total| total.power)));
                    (who.clone(), t!("count-most-votes", who, total))
                }
                tied => names.tied(tied),
            },
            Self::Runoff(runoff) => match (runoff.winner(), runoff.rounds.last()) {
                (Some(winner), Some(last)) => {
                    let powers = last.continuing.values().map(|weight| weight.power);
                    let whole = vote_count(powers.fold(0, u128::saturating_add));
                    let power = last.continuing.get(&winner).map_or(0, |weight| weight.power);
                    let who = names.of(winner);
                    (who.clone(), t!("count-more-than-half", part = vote_count(power), who, whole))
                }
                _ => names.tied(&[]),
            },
            Self::Schulze(schulze) => match schulze.winners.as_slice() {
                [winner] => {
                    let who = names.of(*winner);
                    let sentence = if beaten(&schulze.pairwise, *winner) + 1 == schulze.pairwise.len() {
                        t!("count-preferred-each-others", who)
                    } else {
                        t!("count-wins-along-strongest", who)
                    };
                    (who, sentence)
                }
                tied => names.tied(tied),
            },
            Self::Election(election) => election.leaders(names),
            Self::Funded(funding) => {
                let funded = Vec::from_iter(funding.funded.iter().map(|funded| funded.option));
                match funded.len() {
                    0 => only_in_english("Nothing", "is funded"),
                    1 => only_in_english(names.list(&funded), "is funded"),
                    _ => only_in_english(names.list(&funded), "are funded"),
                }
            }
        }
    }
}

/// Returns a leader and a sentence that only the command line shows.
fn only_in_english(who: impl Display, reason: impl Display) -> (Text, Text) {
    (Text::untranslated(&who), Text::untranslated(format_args!("{who} {reason}.")))
}

/// The parts of a full result from which a count is read.
#[derive(Deserialize)]
struct CountedResult {
    count: serde_json::Value,
    rules: CountedRules,
}

#[derive(Deserialize)]
struct CountedRules {
    options: Vec<OfferedOption>,
    seats: Option<String>,
}

impl CountedRules {
    fn place(&self, id: &OptionId) -> Option<OptionNo> {
        let mut options = (0..).map(OptionNo).zip(&self.options);
        options.find_map(|(place, option)| (option.id == id.as_str()).then_some(place))
    }
}

/// Converts strings of digits back to numbers, except the keys of objects. Full results contain numbers as strings, since
/// many JSON parsers would round them.
fn with_numbers(json: &str) -> String {
    let mut parts = json.split('"');
    let mut text = parts.next().unwrap_or_default().to_owned();
    while let (Some(quoted), Some(after)) = (parts.next(), parts.next()) {
        let is_number = !quoted.is_empty() && quoted.bytes().all(|byte| byte.is_ascii_digit());
        let quote = if is_number && !after.starts_with(':') { "" } else { "\"" };
        text.extend([quote, quoted, quote, after]);
    }
    text
}

/// The names of the options, by index.
#[derive(Clone, Copy, Debug)]
pub struct OptionNames<'n> {
    pub names: &'n [String],
    /// Whether their order is not that of their ids, but one that was set to break ties.
    pub has_tie_order: bool,
}

impl<'n, T: AsRef<[String]> + ?Sized> From<&'n T> for OptionNames<'n> {
    fn from(names: &'n T) -> Self {
        Self { names: names.as_ref(), has_tie_order: false }
    }
}

impl OptionNames<'_> {
    fn tie_order(self) -> Text {
        if self.has_tie_order { t!("count-order-ties") } else { t!("count-order-ids") }
    }

    fn of(self, OptionNo(place): OptionNo) -> Text {
        let name = self.names.get(usize::from(place));
        name.map_or_else(|| t!("count-option", place), |name| plain(name).to_text())
    }

    fn list(self, options: &[OptionNo]) -> Text {
        let names: Vec<_> = options.iter().map(|option| self.of(*option)).collect();
        name_list(&names)
    }

    /// Describes a tie for the first place, which the ledger breaks by the order of the ids. Without options, no ballot names
    /// any.
    fn tied(self, options: &[OptionNo]) -> (Text, Text) {
        match options.split_first() {
            None => (t!("count-nobody"), t!("count-nobody-named-ballot")),
            Some((first, others)) => {
                let (who, others) = (self.of(*first), self.list(others));
                (who.clone(), t!("count-tied-comes-first", order = self.tie_order(), who, others))
            }
        }
    }
}

/// Formats power as a number of votes, without unnecessary decimals.
pub fn votes(ppb: u128) -> String {
    let (whole, rest) = (ppb / VOTE_PPB, ppb % VOTE_PPB);
    let decimals = format!(".{rest:09}");
    format!("{whole}{}", decimals.trim_end_matches('0').trim_end_matches('.'))
}

/// Like [`votes`], for a message.
pub fn vote_count(ppb: u128) -> Text {
    Text::number(votes(ppb))
}

/// Names the row for ballots that rank no remaining option.
fn exhausted_row() -> Text {
    t!("count-exhausted-ballots")
}

/// Joins the rules that have broken a tie.
fn in_turn(rules: Vec<Text>) -> Text {
    let joined = rules.into_iter().reduce(|first, next| t!("count-then", first, next));
    joined.unwrap_or_default()
}

/// The options with their votes, the strongest first.
fn by_votes(totals: &[Weight]) -> Vec<(OptionNo, &Weight)> {
    let mut options: Vec<_> = (0..).map(OptionNo).zip(totals).collect();
    options.sort_by_key(|(option, weight)| (Reverse(weight.power), *option));
    options
}

fn totals_table(totals: &[Weight], names: OptionNames<'_>) -> FigureTable {
    let options = by_votes(totals);
    FigureTable {
        heading: t!("count-heading-option"),
        rows: options.iter().map(|(option, _)| names.of(*option)).collect(),
        columns: vec![FigureColumn {
            heading: t!("count-votes"),
            cells: options.iter().map(|(_, weight)| Figure::plain(vote_count(weight.power))).collect(),
        }],
    }
}

/// The options of a run-off: those of the last round with the strongest first, and then the eliminated ones, the last
/// one first.
pub fn runoff_order(runoff: &Runoff) -> Vec<OptionNo> {
    let Some(last) = runoff.rounds.last() else {
        return Vec::new();
    };
    let mut order: Vec<_> = last.continuing.iter().collect();
    order.sort_by_key(|(option, weight)| (Reverse(weight.power), **option));
    let eliminated = runoff.rounds.iter().rev().filter_map(|round| round.elimination.as_ref());
    let order = order.into_iter().map(|(option, _)| *option);
    order.chain(eliminated.map(|elimination| elimination.option)).collect()
}

fn runoff_table(runoff: &Runoff, names: OptionNames<'_>) -> FigureTable {
    let order = runoff_order(runoff);
    let before = std::iter::once(None).chain(runoff.rounds.iter().map(Some));
    let columns = (1..).zip(before.zip(&runoff.rounds)).map(|(number, (before, round)): (u32, _)| FigureColumn {
        heading: t!("count-round", number),
        cells: round_cells(round, before, &order),
    });
    let rows = order.iter().map(|option| names.of(*option));
    FigureTable {
        heading: t!("count-heading-option"),
        rows: rows.chain([exhausted_row()]).collect(),
        columns: columns.collect(),
    }
}

/// The votes of each option in a round, and how many of them came from the option that was eliminated in the round
/// before. The last cell is for the ballots that rank no remaining option.
fn round_cells(round: &RunoffRound, before: Option<&RunoffRound>, order: &[OptionNo]) -> Vec<Option<Figure>> {
    let elimination = before.and_then(|round| round.elimination.as_ref());
    let transfers = elimination.map(|elimination| &elimination.transfers);
    let figure = |weight: &Weight, gained: Option<&Weight>| Figure {
        value: vote_count(weight.power),
        gained: gained.filter(|gained| gained.power > 0).map(|gained| vote_count(gained.power)),
    };
    let cells = order.iter().map(|option| {
        let weight = round.continuing.get(option)?;
        let gained = transfers.and_then(|transfers| transfers.to.get(option));
        Some(figure(weight, gained))
    });
    let exhausted = transfers.map(|transfers| &transfers.exhausted);
    let exhausted = Some(figure(&round.exhausted, exhausted));
    cells.chain([exhausted]).collect()
}

/// Explains how ties between the weakest options were broken.
fn ties(runoff: &Runoff, names: OptionNames<'_>) -> Vec<Text> {
    let eliminations = (1_u32..).zip(&runoff.rounds);
    let eliminations = eliminations.filter_map(|(number, round)| Some((number, round.elimination.as_ref()?)));
    let ties = eliminations.filter_map(|(number, elimination)| {
        let tie = elimination.tie.as_ref()?;
        Some(describe_tie(number, tie, &names.of(elimination.option), names))
    });
    ties.collect()
}

fn describe_tie(round: u32, tie: &BrokenTie, leaver: &Text, names: OptionNames<'_>) -> Text {
    let rounds = tie.rounds.iter().map(|round| t!("count-round-round", round));
    let by_id = tie.by_id.then(|| names.tie_order());
    let decided: Vec<_> = rounds.chain(by_id).collect();
    t!("count-after-round-tied", tied = names.list(&tie.options), rule = in_turn(decided), round, leaver)
}

/// The power of the ballots that rank `a` above `b`.
fn preferring(pairwise: &[Vec<u128>], a: OptionNo, b: OptionNo) -> u128 {
    let row = pairwise.get(usize::from(a.0));
    row.and_then(|row| row.get(usize::from(b.0))).copied().unwrap_or(0)
}

/// The number of other options to which an option is preferred.
fn beaten(pairwise: &[Vec<u128>], option: OptionNo) -> usize {
    let others = (0..).map(OptionNo).zip(pairwise);
    let beats = |other| preferring(pairwise, option, other) > preferring(pairwise, other, option);
    others.filter(|(other, _)| beats(*other)).count()
}

/// Writes Schulze's order, from groups of equal options.
fn full_order(order: &[Vec<OptionNo>], names: OptionNames<'_>) -> Text {
    let groups = order.iter().map(|group| {
        let group: Vec<_> = group.iter().map(|option| names.of(*option)).collect();
        Text::joined(group, " = ")
    });
    t!("count-full-order", order = Text::joined(groups, " > "))
}

fn pairs_table(pairwise: &[Vec<u128>], order: &[Vec<OptionNo>], names: OptionNames<'_>) -> FigureTable {
    let order = order.concat();
    let columns = (1_u32..).zip(&order).map(|(number, column)| {
        let cells = order.iter().map(|row| {
            Figure::plain(if row == column { "-".to_text() } else { vote_count(preferring(pairwise, *row, *column)) })
        });
        FigureColumn { heading: t!("count-over", number), cells: cells.collect() }
    });
    let rows = (1_u32..).zip(&order);
    FigureTable {
        heading: t!("count-preferred"),
        rows: rows.map(|(number, option)| Text::paragraph([number.to_text(), names.of(*option)])).collect(),
        columns: columns.collect(),
    }
}
