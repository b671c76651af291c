//! Explains a count by the single transferable vote, stage by stage.

use std::cmp::Reverse;

use aegis_ledger::Winners;
use aegis_ledger::count::{OptionNo, Stage, StageTie, StageTransfer, Stv, TransferKind};

use super::{CountSheet, EXHAUSTED, Figure, FigureColumn, FigureTable, OptionNames, votes};

pub(super) fn sheet(stv: &Stv, winners: &Winners, names: OptionNames<'_>) -> CountSheet {
    let stages = stv.stages.iter().map(|stage| {
        let mut sentences = match &stage.transfer {
            Some(transfer) => transferred(transfer, names),
            None => vec![format!(
                "The first choices are counted. The quota for a seat is {}.",
                counted(stv.quota)
            )],
        };
        sentences.extend(elections(stage, stv.quota, winners, names));
        sentences.join(" ")
    });
    CountSheet {
        stages: stages.collect(),
        ..CountSheet::of(table(stv, names))
    }
}

/// The options in the order of their election, and then by how long they stayed in the count.
fn order(stv: &Stv) -> Vec<OptionNo> {
    let elected = stv.stages.iter().flat_map(|stage| &stage.elected);
    let mut order: Vec<OptionNo> = elected.copied().collect();
    for stage in stv.stages.iter().rev() {
        let others = stage.votes.iter();
        let mut others: Vec<_> = others.filter(|(it, _)| !order.contains(it)).collect();
        others.sort_by_key(|(option, votes)| (Reverse(**votes), **option));
        order.extend(others.into_iter().map(|(option, _)| *option));
    }
    order
}

fn table(stv: &Stv, names: OptionNames<'_>) -> FigureTable {
    let order = order(stv);
    let has_losses = stv.stages.iter().any(|stage| stage.lost > 0);
    let figure = |value: u128, gained: Option<u128>| Figure {
        value: votes(value),
        gained: gained.filter(|gained| *gained > 0).map(votes),
    };
    let columns = (1_u32..).zip(&stv.stages).map(|(number, stage)| {
        let transfer = stage.transfer.as_ref();
        let options = order.iter().map(|option| {
            let gained = transfer.and_then(|transfer| transfer.to.get(option));
            Some(figure(*stage.votes.get(option)?, gained.map(|it| it.power)))
        });
        let exhausted = figure(stage.exhausted, transfer.map(|it| it.exhausted.power));
        let lost = has_losses.then(|| Some(figure(stage.lost, None)));
        FigureColumn {
            heading: format!("Stage {number}"),
            cells: options.chain([Some(exhausted)]).chain(lost).collect(),
        }
    });
    let rows = order.iter().map(|option| names.of(*option));
    let lost = has_losses.then(|| "(lost by rounding)".to_owned());
    FigureTable {
        heading: "Option",
        rows: rows.chain([EXHAUSTED.to_owned()]).chain(lost).collect(),
        columns: columns.collect(),
    }
}

/// Says whose votes move, why, and where they go.
fn transferred(transfer: &StageTransfer, names: OptionNames<'_>) -> Vec<String> {
    let (name, moved) = (names.of(transfer.option), counted(transfer.votes));
    let tie = transfer.tie.as_ref();
    let (tie, cause) = match transfer.kind {
        TransferKind::Surplus => (
            tie.map(|tie| broken(tie, "have the same surplus", "which moves first", names)),
            format!(
                "{name} has {moved} more than the quota, so each of these ballots passes on a part of its value."
            ),
        ),
        TransferKind::Exclusion => (
            tie.map(|tie| broken(tie, "are tied for the fewest votes", "between them", names)),
            format!(
                "{name} has the fewest votes, {}, and is eliminated.",
                votes(transfer.votes)
            ),
        ),
    };
    let mut receivers: Vec<_> = transfer.to.iter().collect();
    receivers.sort_by_key(|(option, weight)| (Reverse(weight.power), **option));
    let gains = receivers.iter().map(|(option, weight)| {
        let (name, gain) = (names.of(**option), votes(weight.power));
        format!("{name} gets {gain} from {}", ballots(weight.heads))
    });
    let gains: Vec<_> = gains.collect();
    let gains = (!gains.is_empty()).then(|| format!("{}.", gains.join("; ")));
    let exhausted = (transfer.exhausted.heads > 0).then(|| {
        let (heads, worth) = (transfer.exhausted.heads, counted(transfer.exhausted.power));
        format!(
            "No further choice is left on {}, worth {worth}.",
            ballots(heads)
        )
    });
    [tie, Some(cause), gains, exhausted]
        .into_iter()
        .flatten()
        .collect()
}

fn broken(tie: &StageTie, state: &str, question: &str, names: OptionNames<'_>) -> String {
    let stages = tie.stages.iter().map(|stage| format!("stage {stage}"));
    let by_id = tie.by_id.then(|| names.tie_order().to_owned());
    let deciding: Vec<_> = stages.chain(by_id).collect();
    let (tied, deciding) = (names.list(&tie.options), deciding.join(" and then "));
    format!("{tied} {state}; {deciding} decides {question}.")
}

/// Says who is elected in a stage, and why.
fn elections(stage: &Stage, quota: u128, winners: &Winners, names: OptionNames<'_>) -> Vec<String> {
    // The count goes on after a tie, also if the tie decides nothing.
    let group_of = |option: &OptionNo| {
        let has_quota = stage.votes.get(option).is_some_and(|votes| *votes >= quota);
        (has_quota, winners.elected.contains(option))
    };
    let groups = stage.elected.chunk_by(|a, b| group_of(a) == group_of(b));
    let sentences = groups.filter_map(|group| {
        let (has_quota, is_elected) = group_of(group.first()?);
        let (reach, be) = match group.len() {
            1 => ("reaches", "is"),
            _ => ("reach", "are"),
        };
        let be = if is_elected { be } else { "would be" };
        let names = names.list(group);
        Some(match has_quota {
            true => format!("{names} {reach} the quota and {be} elected."),
            false => format!(
                "{names} {be} elected without the quota, since no more options are left than seats."
            ),
        })
    });
    sentences.collect()
}

fn counted(ppb: u128) -> String {
    match votes(ppb) {
        one if one == "1" => "1 vote".to_owned(),
        many => format!("{many} votes"),
    }
}

fn ballots(count: u64) -> String {
    match count {
        1 => "1 ballot".to_owned(),
        _ => format!("{count} ballots"),
    }
}
