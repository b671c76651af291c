//! Explains a count by the single transferable vote, stage by stage.

use std::cmp::Reverse;

use aegis_language::{Text, t};
use aegis_ledger::Winners;
use aegis_ledger::count::{OptionNo, Stage, StageTie, StageTransfer, Stv, TransferKind};

use super::{CountSheet, Figure, FigureColumn, FigureTable, OptionNames, exhausted_row, in_turn, vote_count};

pub(super) fn sheet(stv: &Stv, winners: &Winners, names: OptionNames<'_>) -> CountSheet {
    let stages = stv.stages.iter().map(|stage| {
        let mut sentences = match &stage.transfer {
            Some(transfer) => transferred(transfer, names),
            None => vec![t!("count-first-choices-counted", quota = vote_count(stv.quota))],
        };
        sentences.extend(elections(stage, stv.quota, winners, names));
        Text::paragraph(sentences)
    });
    CountSheet { stages: stages.collect(), ..CountSheet::of(table(stv, names)) }
}

/// The options in the order of their election, and then by how long they stayed in the count.
fn order(stv: &Stv) -> Vec<OptionNo> {
    let elected = stv.stages.iter().flat_map(|stage| &stage.elected);
    let mut order: Vec<OptionNo> = elected.copied().collect();
    for stage in stv.stages.iter().rev() {
        let mut others: Vec<_> = stage.votes.iter().filter(|(it, _)| !order.contains(it)).collect();
        others.sort_by_key(|(option, votes)| (Reverse(**votes), **option));
        order.extend(others.into_iter().map(|(option, _)| *option));
    }
    order
}

fn table(stv: &Stv, names: OptionNames<'_>) -> FigureTable {
    let order = order(stv);
    let has_losses = stv.stages.iter().any(|stage| stage.lost > 0);
    let figure = |value: u128, gained: Option<u128>| Figure {
        value: vote_count(value),
        gained: gained.filter(|gained| *gained > 0).map(vote_count),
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
            heading: t!("count-stage", number),
            cells: options.chain([Some(exhausted)]).chain(lost).collect(),
        }
    });
    let rows = order.iter().map(|option| names.of(*option));
    let lost = has_losses.then(|| t!("count-lost-rounding"));
    FigureTable {
        heading: t!("count-heading-option"),
        rows: rows.chain([exhausted_row()]).chain(lost).collect(),
        columns: columns.collect(),
    }
}

/// Says whose votes move, why, and where they go.
fn transferred(transfer: &StageTransfer, names: OptionNames<'_>) -> Vec<Text> {
    let (name, votes) = (names.of(transfer.option), vote_count(transfer.votes));
    let tie = transfer.tie.as_ref().map(|tie| {
        let (tied, rule) = (names.list(&tie.options), deciding(tie, names));
        match transfer.kind {
            TransferKind::Surplus => t!("count-same-surplus-decides", tied, rule),
            TransferKind::Exclusion => t!("count-tied-fewest-votes", tied, rule),
        }
    });
    let cause = match transfer.kind {
        TransferKind::Surplus => t!("count-vote-votes-more", name, votes),
        TransferKind::Exclusion => t!("count-fewest-votes-eliminated", name, votes),
    };
    let mut receivers: Vec<_> = transfer.to.iter().collect();
    receivers.sort_by_key(|(option, weight)| (Reverse(weight.power), **option));
    let gains = receivers.iter().map(|(option, weight)| {
        let (name, gain) = (names.of(**option), vote_count(weight.power));
        t!("count-gets-from-ballot-ballots", ballots = weight.heads, name, gain)
    });
    let gains: Vec<_> = gains.collect();
    let gains = (!gains.is_empty()).then(|| t!("language-sentence", words = Text::joined(gains, "; ")));
    let exhausted = (transfer.exhausted.heads > 0).then(|| {
        let worth = t!("count-vote-votes", votes = vote_count(transfer.exhausted.power));
        t!("count-no-further-choice", ballots = transfer.exhausted.heads, worth)
    });
    [tie, Some(cause), gains, exhausted].into_iter().flatten().collect()
}

fn deciding(tie: &StageTie, names: OptionNames<'_>) -> Text {
    let stages = tie.stages.iter().map(|stage| t!("count-stage-stage", stage));
    in_turn(stages.chain(tie.by_id.then(|| names.tie_order())).collect())
}

/// Says who is elected in a stage, and why.
fn elections(stage: &Stage, quota: u128, winners: &Winners, names: OptionNames<'_>) -> Vec<Text> {
    // The count goes on after a tie, also if the tie decides nothing.
    let group_of = |option: &OptionNo| {
        let has_quota = stage.votes.get(option).is_some_and(|votes| *votes >= quota);
        (has_quota, winners.elected.contains(option))
    };
    let groups = stage.elected.chunk_by(|a, b| group_of(a) == group_of(b));
    let sentences = groups.filter_map(|group| {
        let (has_quota, is_elected) = group_of(group.first()?);
        let (names, count) = (names.list(group), group.len());
        Some(match (has_quota, is_elected) {
            (true, true) => t!("count-reaches-quota-reach", names, count),
            (true, false) => t!("count-reaches-reach-quota", names, count),
            (false, true) => t!("count-elected-without-quota", names, count),
            (false, false) => t!("count-would-elected-without", names),
        })
    });
    sentences.collect()
}
