//! The pseudo-locale.

pub(crate) const TAG: &str = "en-XA";
const CAPITALS: &str = "ÅƁÇĐÉƑĜĤÎĴĶĻṀÑÖÞǪŔŠŢÛṼŴẊÝŽ";
const SMALL_LETTERS: &str = "åƀçđéƒĝĥîĵķļṁñöþǫŕšţûṽŵẋýž";

/// Gives each letter an accent, and writes two of five letters twice. Tags stay as they are.
pub(crate) fn accented(words: &str) -> String {
    let (mut accented, mut letters, mut is_in_tag) = (String::new(), 0_usize, false);
    for char in words.chars() {
        is_in_tag = char == '<' || (is_in_tag && char != '>');
        let letter = match char {
            _ if is_in_tag => None,
            'A'..='Z' => CAPITALS.chars().nth(char as usize - 'A' as usize),
            'a'..='z' => SMALL_LETTERS.chars().nth(char as usize - 'a' as usize),
            _ => None,
        };
        accented.push(letter.unwrap_or(char));
        letters += usize::from(letter.is_some());
        accented.extend(letter.filter(|_| matches!(letters % 5, 2 | 4)));
    }
    accented
}
