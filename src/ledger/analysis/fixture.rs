//! Test histories, written as grids with a row for each voter and a column for each proposal.
//!
//! `y` is a vote for the proposal, `n` one against it, `?` an abstention, `-` an elector who did not vote, and a space
//! an agent that was not an elector. Proposals are numbered from 1; voters are named `v000`, `v001` and so on.

use std::collections::BTreeMap;

use proptest::collection::vec;
use proptest::prelude::*;

use super::{ElectorVote, Ending, History, Panel, PanelCriteria, RollCall, Side, VOTERS_MAX};
use crate::types::{AgentId, LedgerTime, ProposalNo};

pub(super) fn voter(row: usize) -> AgentId {
    format!("v{row:03}").parse().unwrap()
}

/// Converts a grid to roll calls. Each was decided in one round of one second.
pub(super) fn calls(grid: &[impl AsRef<str>]) -> Vec<RollCall> {
    let rows: Vec<Vec<char>> = grid.iter().map(|row| row.as_ref().chars().collect()).collect();
    let columns = rows.first().map_or(0, Vec::len);
    (0..columns)
        .map(|column| RollCall {
            proposal: ProposalNo(column as u64 + 1),
            ending: Ending::Decided,
            rounds: 1,
            opened_at: LedgerTime(0),
            deadline: LedgerTime(1_000),
            closed_at: LedgerTime(1_000),
            electors: electors(rows.iter().map(|row| row[column])),
        })
        .collect()
}

fn electors(column: impl Iterator<Item = char>) -> BTreeMap<AgentId, Option<ElectorVote>> {
    let side = |mark| match mark {
        'y' => Some(Side::For),
        'n' => Some(Side::Against),
        '?' => Some(Side::Neither),
        '-' => None,
        other => panic!("unknown mark {other}"),
    };
    let cast_at = LedgerTime(500);
    column
        .enumerate()
        .filter(|(_, mark)| *mark != ' ')
        .map(|(row, mark)| (voter(row), side(mark).map(|side| ElectorVote { side, cast_at })))
        .collect()
}

pub(super) fn history_of(calls: impl IntoIterator<Item = RollCall>) -> History {
    let mut history = History::default();
    for call in calls {
        history.add(call).unwrap();
    }
    history
}

pub(super) fn history(grid: &[impl AsRef<str>]) -> History {
    history_of(calls(grid))
}

pub(super) fn everyone(history: &History) -> Panel {
    let draw = PanelCriteria { answers_min: 0, voters_max: VOTERS_MAX, seed: 0 };
    history.panel(&draw).unwrap()
}

/// Returns a grid with `pairs` pairs of opponents who agree with everybody else. Choosing one voter from each pair
/// gives a bloc.
pub(super) fn opponents(pairs: usize) -> Vec<String> {
    let mark = |voter: usize, proposal: usize| match voter.checked_sub(2 * proposal) {
        _ if proposal == pairs => 'y',
        Some(0) => 'y',
        Some(1) => 'n',
        _ => '?',
    };
    let row = |voter| (0..=pairs).map(|proposal| mark(voter, proposal)).collect();
    (0..2 * pairs).map(row).collect()
}

/// Generates grids with up to `rows_max` rows and `columns_max` columns. Two thirds of the entries take a side.
pub(super) fn grid(rows_max: usize, columns_max: usize) -> impl Strategy<Value = Vec<String>> {
    let mark = || proptest::sample::select(vec!['y', 'y', 'y', 'n', 'n', 'n', '?', '-', ' ']);
    (0..=rows_max, 0..=columns_max).prop_flat_map(move |(rows, columns)| {
        let row = vec(mark(), columns).prop_map(String::from_iter);
        vec(row, rows)
    })
}
