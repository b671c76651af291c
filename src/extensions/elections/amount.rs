//! Reads weights and sums of money as people and programs write them: `1500`, `0.75`, `1.500,25`, `1 500`, `2.5e-7`.

use super::fault::{FileFault, quoted};

/// One vote, or one unit of money, in parts per billion.
pub(super) const ONE_PPB: u128 = 1_000_000_000;
/// The greatest amount. The sum of all amounts in the longest file is far from the end of `u128`.
pub(super) const AMOUNT_PPB_MAX: u128 = 1_000_000_000_000_000 * ONE_PPB;
const MARKS: [char; 2] = ['.', ','];
/// Characters that can only separate thousands.
const SPACES: [char; 6] = [' ', '\u{a0}', '\u{2009}', '\u{202f}', '\'', '’'];

/// Returns the decimal mark of the writer of a number, if the number shows it. `1,500` and `12` do not.
pub(super) fn decimal_mark(text: &str) -> Option<char> {
    let (whole, rest) = text.rsplit_once(MARKS)?;
    let (mark, other) = if text[whole.len()..].starts_with('.') { ('.', ',') } else { (',', '.') };
    if whole.contains(mark) {
        return Some(other);
    }
    let can_group = (1..=3).contains(&whole.len()) && !whole.starts_with('0') && rest.len() == 3;
    (!can_group || !is_digits(whole) || !is_digits(rest)).then_some(mark)
}

/// Parses an amount into parts per billion, rounded half up. `mark` is the file's decimal mark, if it is known. `what` names
/// the amount in the error.
pub(super) fn amount(what: &str, text: &str, mark: Option<char>) -> Result<u128, FileFault> {
    let named = || (what.to_owned(), quoted(text));
    let mark = mark.or_else(|| decimal_mark(text));
    if mark.is_none() && text.contains(MARKS) {
        let (what, found) = named();
        return Err(FileFault::AmbiguousAmount { what, found });
    }
    let ppb = ppb(text, mark.unwrap_or('.')).filter(|ppb| *ppb <= AMOUNT_PPB_MAX);
    ppb.ok_or_else(|| {
        let (what, found) = named();
        FileFault::Amount { what, found }
    })
}

fn ppb(text: &str, mark: char) -> Option<u128> {
    let (number, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, decimals) = number.split_once(mark).unwrap_or((number, ""));
    let mut groups = whole.split(|char| MARKS.contains(&char) || SPACES.contains(&char));
    let mut digits = groups.next()?.to_owned();
    let can_group = (1..=3).contains(&digits.len()) && !digits.starts_with('0');
    for group in groups {
        digits.push_str(Some(group).filter(|group| can_group && group.len() == 3)?);
    }
    let kept = i64::try_from(digits.len()).ok()? + i64::from(exponent.parse::<i8>().ok()?) + 9;
    digits.push_str(decimals);
    if digits.is_empty() || !is_digits(&digits) {
        return None;
    }
    let Ok(kept) = usize::try_from(kept) else {
        return Some(0);
    };
    let mut digits = digits.bytes().map(|digit| u128::from(digit - b'0')).chain(std::iter::repeat(0));
    let ppb = digits.by_ref().take(kept).try_fold(0_u128, |ppb, digit| ppb.checked_mul(10)?.checked_add(digit))?;
    ppb.checked_add(u128::from(digits.next()? >= 5))
}

fn is_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}
