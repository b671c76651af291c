//! Orders the rows of one voter by their times, since forms and people sort a table in any way.

use std::collections::HashMap;

use super::cells::is_time;
use super::survey::ElectionTable;
use crate::fault::UncountableFile;

/// The year, month, day, hour, minute and second.
type Moment = [u32; 6];

/// Sorts the lines of each voter, the oldest first. They keep their order if the table has no times, or if these allow two orders.
pub(super) fn sort(
    table: &ElectionTable<'_>,
    question: &[usize],
    voters: &mut [Vec<u64>],
) -> Result<(), UncountableFile> {
    let Some(column) = table.columns.iter().find(|it| {
        let has_times = !it.is_empty() && it.examples.iter().all(|cell| is_time(cell));
        has_times && !voters.is_empty() && !it.asks() && !question.contains(&it.at)
    }) else {
        return Ok(());
    };
    let mut times: HashMap<_, _> = voters.iter().flatten().map(|it| (*it, None)).collect();
    table.ballots(|row| {
        if let Some(time) = times.get_mut(&row.line()) {
            *time = moments(row.cell(column.at));
        }
        Ok(())
    })?;
    let sample = table.sample.iter();
    let sample = Vec::from_iter(sample.filter_map(|row| moments(row.cell(column.at))));
    let ways = Vec::from_iter((0..2).filter(|way| sample.iter().all(|it| it[*way][1] <= 12)));
    for lines in voters {
        let mut orders = Vec::from_iter(ways.iter().map(|way| {
            let mut order = lines.clone();
            order.sort_by_key(|line| times[line].map(|it| it[*way]));
            order
        }));
        orders.dedup();
        if let [order] = &orders[..]
            && lines.iter().all(|line| times[line].is_some())
        {
            lines.clone_from(order);
        }
    }
    Ok(())
}

/// Reads a time like `3/4/27 1:05 PM` with the month first, and with the day first. Returns `None` if it has an unknown word, which
/// can be a month or mean "afternoon".
fn moments(cell: &str) -> Option<[Moment; 2]> {
    let letters = String::from_iter(cell.matches(char::is_alphabetic)).to_lowercase();
    let numbers = cell.split(|it: char| !it.is_ascii_digit());
    let mut numbers = numbers.filter_map(|it| it.parse::<u32>().ok());
    let [a, b, c, hour, minute, second] = std::array::from_fn(|_| numbers.next());
    let (a, b, c, minute, second) = (a?, b?, c?, minute?, second.unwrap_or(0));
    let hour = match letters.trim_end_matches("gmt").trim_end_matches("utc") {
        "pm" => hour? % 12 + 12,
        "am" => hour? % 12,
        "" | "t" | "z" | "tz" => hour?,
        _ => return None,
    };
    let dates = match a > 31 {
        true => [[a, b, c]; 2],
        false => [[c, a, b], [c, b, a]],
    };
    Some(dates.map(|[y, m, d]| [y, m, d, hour, minute, second]))
}
