//! Checks that the product names a level only where it declares a difference.

use std::fs;

use aegis_ledger::Level;

use crate::project::paths::sources;
use crate::support::files::project;

const DECLARING_FILES: [&str; 2] = ["ledger/types/level.rs", "ledger/types/tally_version.rs"];
/// A level can follow these texts. Released programs use the constant.
const DECLARATIONS: [&str; 4] = ["new::<Self>(", "new::<I>(", "without_input(", "LEVEL_OF_GUESTS:Level="];

fn named_levels(source: &str) -> Vec<String> {
    let code: String = source.split("#[cfg(test)]\nmod tests").next().unwrap().split_whitespace().collect();
    let is_fault = |level: Level, before: &str, after: &str| match level {
        // This is also the level of a new ledger, and of commands that need no level.
        Level::One => is_comparison(before) || after.starts_with(['<', '>', '=']),
        _ => !DECLARATIONS.iter().any(|it| before.ends_with(it)),
    };
    let mut found = Vec::new();
    for level in Level::ALL {
        let name = format!("Level::{level:?}");
        let mut places = code.match_indices(&name).map(|(at, _)| (&code[..at], &code[at + name.len()..]));
        if places.any(|(before, after)| is_fault(level, before, after)) {
            found.push(name);
        }
    }
    found
}

fn is_comparison(text: &str) -> bool {
    ["==", "!=", "<=", ">=", "<", ">"].iter().any(|it| text.ends_with(it)) && !text.ends_with("=>")
}

#[test]
fn the_product_asks_a_method_instead_of_naming_a_level() {
    let files = ["src", "storage"].into_iter().flat_map(|folder| sources(&project(folder)));
    let files = files.filter(|file| !file.starts_with(project("src/testing")));
    for file in files.filter(|file| !DECLARING_FILES.iter().any(|it| file.ends_with(it))) {
        let named = named_levels(&fs::read_to_string(&file).unwrap());
        assert!(named.is_empty(), "{} names {named:?}; declare the difference in `levels!`", file.display());
    }
}

#[test]
fn planted_comparisons_are_found() {
    for code in ["level >= Level::Six", "n < Level::Nine.number()", "level == Level::One", "Level::One => old()"] {
        assert_eq!(named_levels(code).len(), 1, "{code}");
    }
    for code in ["OperationSpec::new::<Self>(\n    Level::Six,", "Self::Tick => Level::One,", "let a = Level::One;"] {
        assert!(named_levels(code).is_empty(), "{code}");
    }
}
