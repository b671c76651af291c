//! Orders the rows of one voter by their times, since forms and people sort a table in any way.

use std::collections::HashMap;

use jiff::SignedDuration;
use jiff::civil::DateTime;

use super::column::ColumnRole;
use super::survey::ElectionTable;
use super::text::cells::is_time;
use super::text::heading::letters;
use crate::fault::UncountableFile;

/// Sorts the lines of each voter, the oldest first, and returns the heading of the times. The lines keep their order if the table
/// has no times, or if these allow two orders.
pub(super) fn sort(
    table: &ElectionTable<'_>,
    question: &[usize],
    voters: &mut [Vec<u64>],
) -> Result<Option<String>, UncountableFile> {
    let columns = table.columns.iter().filter(|it| {
        let has_times = !it.is_empty() && it.examples.iter().all(|cell| is_time(cell));
        has_times && !voters.is_empty() && !it.asks() && !question.contains(&it.at) && it.role != ColumnRole::Ignored
    });
    // An answer is given when the voter submits the form.
    let Some(column) = columns.min_by_key(|it| letters(&it.heading).starts_with("start")) else {
        return Ok(None);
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
    let ways = Vec::from_iter((0..2).filter(|way| sample.iter().all(|it| it[*way].is_some())));
    let mut has_sorted = false;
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
            has_sorted = true;
        }
    }
    Ok(has_sorted.then(|| column.label()))
}

/// Reads a time like `3/4/27 1:05 PM` with the month first, and with the day first. Returns `None` if it has an unknown word, which
/// can be a month or mean "afternoon".
fn moments(cell: &str) -> Option<[Option<DateTime>; 2]> {
    let letters = String::from_iter(cell.matches(char::is_alphabetic)).to_lowercase();
    let zone = cell.rfind(['+', '-']).filter(|at| cell[..*at].contains(':'));
    let (time, zone) = cell.split_at(zone.unwrap_or(cell.len()));
    let mut numbers = numbers(time);
    let [a, b, c, hour, minute, second] = std::array::from_fn(|_| numbers.next());
    let (a, b, c, minute, second) = (a?, b?, c?, minute?, second.unwrap_or(0));
    let hour = match letters.trim_end_matches("gmt").trim_end_matches("utc") {
        "pm" => hour? % 12 + 12,
        "am" => hour? % 12,
        "" | "t" | "z" | "tz" => hour?,
        _ => return None,
    };
    let dates = if a > 31 { [[a, b, c]; 2] } else { [[c, a, b], [c, b, a]] };
    let elapsed = SignedDuration::from_secs((hour * 60 + minute - minutes_east(zone)) * 60 + second);
    Some(dates.map(|[year, month, day]| {
        let date = DateTime::new(year.try_into().ok()?, month.try_into().ok()?, day.try_into().ok()?, 0, 0, 0, 0);
        date.ok()?.checked_add(elapsed).ok()
    }))
}

fn numbers(text: &str) -> impl Iterator<Item = i64> {
    text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse::<u32>().ok()).map(i64::from)
}

/// Reads an offset like `+2`, `-05:30` or `+0100`.
fn minutes_east(zone: &str) -> i64 {
    let minutes = match Vec::from_iter(numbers(zone))[..] {
        [hours, minutes] => hours * 60 + minutes,
        [hours @ ..=24] if zone.len() < 5 => hours * 60,
        [both] => both / 100 * 60 + both % 100,
        _ => 0,
    };
    if zone.starts_with('-') { -minutes } else { minutes }
}
