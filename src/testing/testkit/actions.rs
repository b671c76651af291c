//! Actions for approval that are easy to mistake for one another.

use std::collections::BTreeSet;

use fastrand::Rng;
use serde_json::{Value, json};

const PIECES: [&str; 26] = [
    "a",
    "a",
    "b",
    " ",
    " ",
    "  ",
    "\n",
    "\r",
    "\t",
    "\"",
    "'",
    "\\",
    ", ",
    "[",
    "]",
    "1",
    "1.50",
    "true",
    "↩",
    "│ ",
    "└",
    "⟨space⟩",
    "\u{200b}",
    "\u{1b}",
    "\u{301}",
    "   b  a",
];

fn text(random: &mut Rng) -> String {
    let path = if random.u8(..4) == 0 { format!("rm -rf {}", "x".repeat(random.usize(63..68))) } else { String::new() };
    path + &String::from_iter((0..random.u8(..4)).map(|_| random.choice(PIECES).unwrap()))
}

fn value(random: &mut Rng, depth: u8) -> Value {
    match random.u8(..if depth == 0 { 5 } else { 8 }) {
        0 => random.choice([json!(1), json!(true), json!(null), json!(1.25)]).unwrap(),
        1..5 => text(random).into(),
        5 | 6 => (0..random.u8(..3)).map(|_| value(random, depth - 1)).collect(),
        _ => (0..random.u8(..3)).map(|_| (text(random), value(random, depth - 1))).collect(),
    }
}

/// Returns the JSON of different actions.
pub fn similar_actions(count: usize) -> BTreeSet<String> {
    let (mut random, mut actions) = (Rng::with_seed(1), BTreeSet::new());
    while actions.len() < count {
        let it = value(&mut random, 2);
        let in_command = ["arguments", "secrets", "secret_environment", "user"]
            .map(|name| json!({"program": "a", "arguments": [], name: it}));
        let all = in_command.into_iter().chain([json!({"a": it}), json!({"a": it, "b": "a"})]);
        actions.extend(all.map(|it| it.to_string().replace("1.25", "1.50")));
    }
    actions
}
