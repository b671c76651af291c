//! Says in words how a row is counted.

use aegis_ledger::count::OptionNo;
use aegis_spreadsheets::SheetRow;

use crate::amount::ONE_PPB;
use crate::fault::{listed, quoted};
use crate::{CellContent, Election};

/// `counted` is an election that has only this row.
pub(super) fn in_words(row: &SheetRow, counted: &Election, cells: CellContent) -> String {
    let together = |rank: &[OptionNo]| Vec::from_iter(rank.iter().map(|it| counted.name(*it))).join(" and ");
    let parts = counted.ballots.iter().map(|(ranking, voters)| {
        let mut text = Vec::from_iter(ranking.ranks().map(together)).join(", then ");
        if matches!(cells, CellContent::Ranks | CellContent::Scores) {
            text += " (best first)";
        }
        if counted.is_weighted() {
            let weight = format!("{}.{:09}", voters.power / ONE_PPB, voters.power % ONE_PPB);
            text += &format!(" with the weight {}", weight.trim_end_matches('0').trim_end_matches('.'));
        }
        text
    });
    let marks = Some(Vec::from_iter(parts).join("; ")).filter(|it| !it.is_empty()).unwrap_or("nobody".to_owned());
    let ballots = match counted.voters() {
        1 => "one ballot".to_owned(),
        voters => format!("{voters} ballots"),
    };
    let written = listed(Vec::from_iter(row.cells().map(quoted)).into_iter());
    format!("Line {} ({written}) is {ballots} for {marks}", row.line())
}
