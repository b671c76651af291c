//! Turns short texts into sentences.

/// Formats an error message as a sentence, with a capital letter and a full stop.
#[must_use]
pub fn sentence(text: &str) -> String {
    let text = capitalised(text);
    match text.ends_with(['.', '!', '?']) {
        true => text,
        false => format!("{text}."),
    }
}

/// Begins a text with a capital letter.
#[must_use]
pub fn capitalised(text: &str) -> String {
    let mut chars = text.chars();
    let first = chars.next().into_iter().flat_map(char::to_uppercase);
    first.chain(chars).collect()
}

/// What stands between names in a list: a comma, or a semicolon if a name has a comma of its own.
#[must_use]
pub fn separator<T: AsRef<str>>(names: &[T]) -> &'static str {
    match names.iter().any(|name| name.as_ref().contains(',')) {
        true => "; ",
        false => ", ",
    }
}

/// Joins names, like `ann, ben and cem`.
#[must_use]
pub fn joined<T: AsRef<str>>(names: &[T]) -> String {
    let names: Vec<&str> = names.iter().map(AsRef::as_ref).collect();
    match (names.as_slice(), separator(&names)) {
        ([first, last], _) => format!("{first} and {last}"),
        ([rest @ .., last], between) if !rest.is_empty() => {
            let before_last = if between == ", " { " " } else { between };
            format!("{}{before_last}and {last}", rest.join(between))
        }
        _ => names.concat(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_names_in_a_list_can_be_told_apart() {
        assert_eq!(joined(&["ann"]), "ann");
        assert_eq!(joined(&["ann", "ben", "cem"]), "ann, ben and cem");
        assert_eq!(joined(&["Arm, Ada", "Bo"]), "Arm, Ada and Bo");
        assert_eq!(joined(&["Arm, Ada", "Bo", "Cy"]), "Arm, Ada; Bo; and Cy");
    }
}
