//! Draws a matrix of agreement with characters.

use aegis_ledger::Ppb;

/// Characters for the agreement of two agents, from never to always.
const SHADES: [char; 5] = ['\u{b7}', '\u{2591}', '\u{2592}', '\u{2593}', '\u{2588}'];
/// The most cells in a row or column. A cell is two characters wide, which makes it nearly square.
const CELLS_MAX: usize = 24;

/// Draws a matrix with its rows and columns in this order. If there are more than [`CELLS_MAX`] rows, each cell shows
/// the mean of several.
pub(super) fn draw(rows: &[Vec<Ppb>], order: &[usize]) -> String {
    let cells = order.len().min(CELLS_MAX);
    let lines: Vec<String> = parts(order, cells)
        .map(|down| {
            let line = parts(order, cells).map(|across| shade(mean(rows, down, across)));
            line.flat_map(|shade| [shade, shade]).collect()
        })
        .collect();
    lines.join("\n")
}

/// Divides the order into `cells` parts of nearly equal size.
fn parts(order: &[usize], cells: usize) -> impl Iterator<Item = &[usize]> {
    let len = order.len();
    let end = move |cell: usize| (cell * len).checked_div(cells).unwrap_or(0);
    (0..cells).map(move |cell| &order[end(cell)..end(cell + 1)])
}

fn mean(rows: &[Vec<Ppb>], down: &[usize], across: &[usize]) -> Ppb {
    let (mut sum, mut count) = (0_u128, 0_u128);
    for row in down.iter().filter_map(|row| rows.get(*row)) {
        for Ppb(agreement) in across.iter().filter_map(|column| row.get(*column)) {
            (sum, count) = (sum + u128::from(*agreement), count + 1);
        }
    }
    let mean = sum.checked_div(count).unwrap_or(0);
    Ppb(u64::try_from(mean).expect("a mean is no greater than the greatest"))
}

fn shade(Ppb(agreement): Ppb) -> char {
    let shades = SHADES.len() as u64;
    let place = agreement * shades / (Ppb::ONE.0 + 1);
    usize::try_from(place).ok().and_then(|place| SHADES.get(place).copied()).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn agents_that_vote_alike_form_blocks_in_the_picture() {
        let one = |same: bool| if same { Ppb::ONE } else { Ppb(0) };
        let rows: Vec<Vec<Ppb>> = (0..4).map(|row| (0..4).map(|column| one(row % 2 == column % 2)).collect()).collect();
        assert_eq!(draw(&rows, &[0, 2, 1, 3]), "████····\n████····\n····████\n····████");
        let many: Vec<Vec<Ppb>> = vec![vec![Ppb(500_000_000); 100]; 100];
        let drawn = draw(&many, &(0..100).collect::<Vec<_>>());
        assert_eq!(drawn.lines().count(), CELLS_MAX);
        assert!(drawn.lines().all(|line| line == "\u{2592}".repeat(2 * CELLS_MAX)));
        assert_eq!(draw(&[], &[]), "");
    }
}
