//! Draws how votes moved from round to round of a run-off.

use std::collections::BTreeMap;

use aegis_explain::{runoff_order, vote_count};
use aegis_language::{Text, ToText, t};
use aegis_ledger::count::{OptionNo, Runoff};

/// More options or rounds would not be readable. The table has them all.
const OPTIONS_MAX: usize = 8;
const ROUNDS_MAX: usize = 5;
const WIDTH: f64 = 360.0;
const BAR: f64 = 14.0;
/// The space above each bar, for its label.
const GAP: f64 = 28.0;
/// The height of all votes together.
const HEIGHT: f64 = 240.0;

/// A flow chart: a bar for each option in each round, and bands between them.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FlowChart {
    pub(crate) width: f64,
    pub(crate) height: f64,
    pub(crate) bars: Vec<Bar>,
    pub(crate) bands: Vec<Band>,
    pub(crate) labels: Vec<Label>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Bar {
    pub(crate) class: &'static str,
    pub(crate) x: f64,
    pub(crate) y: f64,
    pub(crate) width: f64,
    pub(crate) height: f64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Band {
    pub(crate) class: &'static str,
    pub(crate) path: String,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Label {
    pub(crate) x: f64,
    pub(crate) y: f64,
    pub(crate) anchor: &'static str,
    pub(crate) name: Text,
    pub(crate) votes: Text,
}

/// A row of the chart: an option, or the ballots that rank no remaining option.
type Row = Option<OptionNo>;

impl FlowChart {
    /// Draws a run-off. Returns `None` if there is nothing to show, or too much.
    pub(crate) fn new(runoff: &Runoff, names: &[String]) -> Option<Self> {
        let rounds = &runoff.rounds;
        let order = runoff_order(runoff);
        if !(2..=ROUNDS_MAX).contains(&rounds.len()) || order.len() > OPTIONS_MAX {
            return None;
        }
        let rows: Vec<Row> = order.iter().copied().map(Some).chain([None]).collect();
        let weights: Vec<BTreeMap<Row, u128>> = rounds
            .iter()
            .map(|round| {
                let options = round.continuing.iter().map(|(option, weight)| (Some(*option), weight.power));
                options.chain([(None, round.exhausted.power)]).collect()
            })
            .collect();
        let whole = weights.first()?.values().fold(0_u128, |sum, power| sum.saturating_add(*power));
        let scale = |power: u128| ratio(power, whole) * HEIGHT;
        let class = |row: &Row| match row {
            Some(option) if Some(*option) == runoff.winner() => "won",
            Some(option) if rounds.last().is_some_and(|last| !last.continuing.contains_key(option)) => "out",
            _ => "lost",
        };
        let step = (WIDTH - BAR) / ratio(rounds.len() as u128 - 1, 1);
        let mut chart = Self { width: WIDTH, height: 0.0, bars: Vec::new(), bands: Vec::new(), labels: Vec::new() };
        // The upper edge of each bar, by round.
        let mut tops: Vec<BTreeMap<Row, f64>> = Vec::new();
        for (number, weights) in weights.iter().enumerate() {
            let x = step * ratio(number as u128, 1);
            let mut y = 0.0;
            let mut edges = BTreeMap::new();
            for row in &rows {
                let Some(power) = weights.get(row).filter(|power| **power > 0) else {
                    continue;
                };
                y += GAP;
                edges.insert(*row, y);
                let height = scale(*power);
                chart.bars.push(Bar { class: class(row), x, y, width: BAR, height });
                let is_first = number == 0;
                if is_first || number + 1 == rounds.len() {
                    chart.labels.push(Label {
                        x: if is_first { 0.0 } else { WIDTH },
                        y: y - 8.0,
                        anchor: if is_first { "start" } else { "end" },
                        name: match row {
                            Some(OptionNo(place)) => names.get(usize::from(*place)).to_text(),
                            None => t!("count-chart-exhausted"),
                        },
                        votes: vote_count(*power).figures(),
                    });
                }
                y += height;
            }
            chart.height = chart.height.max(y);
            tops.push(edges);
        }
        chart.add_bands(runoff, &tops, &rows, step, &scale, &class);
        Some(chart)
    }

    /// Connects the bars of neighbouring rounds. Votes stay where they are, or leave an eliminated option.
    fn add_bands(
        &mut self,
        runoff: &Runoff,
        tops: &[BTreeMap<Row, f64>],
        rows: &[Row],
        step: f64,
        scale: &dyn Fn(u128) -> f64,
        class: &dyn Fn(&Row) -> &'static str,
    ) {
        for (number, (round, edges)) in runoff.rounds.iter().zip(tops.windows(2)).enumerate() {
            let [left, right] = edges else { continue };
            let Some(elimination) = &round.elimination else {
                continue;
            };
            let x = step * ratio(number as u128, 1) + BAR;
            // The next free part of each bar on the left and on the right.
            let (mut from, mut to) = (left.clone(), right.clone());
            let mut connect = |source: Row, target: Row, power: u128| {
                let height = scale(power);
                let (Some(start), Some(end)) = (from.get_mut(&source), to.get_mut(&target)) else {
                    return;
                };
                if power > 0 {
                    self.bands
                        .push(Band { class: class(&source), path: band(x, x + step - BAR, *start, *end, height) });
                }
                *start += height;
                *end += height;
            };
            for row in rows {
                let power = match row {
                    Some(option) if *option == elimination.option => continue,
                    Some(option) => round.continuing.get(option).map(|weight| weight.power),
                    None => Some(round.exhausted.power),
                };
                connect(*row, *row, power.unwrap_or(0));
            }
            let source = Some(elimination.option);
            let transfers = &elimination.transfers;
            for row in rows {
                let power = match row {
                    Some(option) => transfers.to.get(option).map(|weight| weight.power),
                    None => Some(transfers.exhausted.power),
                };
                connect(source, *row, power.unwrap_or(0));
            }
        }
    }
}

/// The outline of a band between two heights.
fn band(left: f64, right: f64, start: f64, end: f64, height: f64) -> String {
    let middle = f64::midpoint(left, right);
    let (low_start, low_end) = (start + height, end + height);
    format!(
        "M{left:.1} {start:.1}C{middle:.1} {start:.1} {middle:.1} {end:.1} {right:.1} {end:.1}V{low_end:.1}\
         C{middle:.1} {low_end:.1} {middle:.1} {low_start:.1} {left:.1} {low_start:.1}z"
    )
}

/// Divides two numbers for drawing, where small errors do not matter.
#[expect(clippy::cast_precision_loss, reason = "a pixel needs no more precision")]
pub(crate) fn ratio(part: u128, whole: u128) -> f64 {
    match whole {
        0 => 0.0,
        whole => part as f64 / whole as f64,
    }
}

#[cfg(test)]
mod tests {
    use aegis_ledger::count::{Weight, runoff};

    use super::*;

    fn heads(heads: u64) -> Weight {
        Weight { heads, power: u128::from(heads) * 1_000_000_000 }
    }

    #[test]
    fn the_bands_of_an_eliminated_option_lead_to_the_next_choices() {
        let [ann, ben, cem] = [0, 1, 2].map(OptionNo);
        let ballots: [(&[OptionNo], Weight); 5] = [
            (&[ann], heads(5)),
            (&[ben], heads(4)),
            (&[cem, ben], heads(1)),
            (&[cem, ann], heads(1)),
            (&[cem], heads(1)),
        ];
        let names = ["ann", "ben", "cem"].map(str::to_owned);
        let chart = FlowChart::new(&runoff(3, ballots), &names).unwrap();
        // Ann and Ben keep their votes, and Cem's go to both and to nobody.
        assert_eq!(chart.bands.len(), 5);
        assert_eq!(chart.bars.len(), 6);
        assert_eq!(chart.labels.last().unwrap().name, "No further choice");
        assert!(FlowChart::new(&runoff(3, [(&[ann][..], heads(1))]), &names).is_none());
    }
}
