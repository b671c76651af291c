//! Golden transcripts. Each file in `transcripts/` has commands, and after each command its output.
//! A test runs the commands again and compares the output. With `AEGIS_UPDATE=1` it rewrites the
//! files; review the changes.
//!
//! ```text
//! # What the transcript shows.
//! > committee 4
//! > close 1 approved                 adds closing 1 to every ledger
//! > close 1..8 approved at 0,1       adds several closings at once to some ledgers
//! > close 1 approved objected at 2   adds a closing to which the validator objects
//! > deliver all                      delivers everything until the network is empty
//! > deliver from=0 to=1,2 kind=prepare view=0 seq=1     delivers what matches, once
//! > deliver together to=1            the same, but each receiver handles all at once
//! > drop to=3                        loses what matches, with the same filters
//! > wire                             lists the messages on the network
//! > cut 0 / > heal                   disconnects a validator; reconnects all
//! > advance 250                      advances the clock and wakes validators
//! > delay 500                        tells the validators how long a sync and a message take
//! > crash 2 / > power-loss 2 / > restart 2
//! > record 1 at 0,1                  records the certificate in some ledgers
//! > verdict 1 rejected yes at 2      tells validator 2 that the value is acceptable
//! > forge 0 pre_prepare 1 rejected to 2    signs anything with the key of seat 0
//! > status
//! > quiet close 1 approved           hides the output of any command
//! ```
//!
//! In the output, `0>1 prepare v0 s1 approved` is a delivery, followed by its effects. Deliveries
//! without effects are not shown. `writes` is one write to disk, followed by the messages that may
//! be sent after it.

use std::fs;
use std::path::PathBuf;

use crate::world::{Filter, PbftWorld};

#[test]
fn every_transcript_is_reproduced() {
    let folder = PathBuf::from("tests/transcripts");
    let mut paths: Vec<PathBuf> = fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    assert!(paths.len() > 20, "there are too few transcripts");
    let update = std::env::var_os("AEGIS_UPDATE").is_some();
    let mut differing = Vec::new();
    for path in paths {
        let old = fs::read_to_string(&path).unwrap();
        let output = run_script(&old);
        if output == old {
            continue;
        }
        if update {
            fs::write(&path, output).unwrap();
        } else {
            let line = (1..).zip(output.lines().zip(old.lines())).find(|(_, (output, old))| output != old);
            differing.push(format!("{}: {line:?}", path.display()));
        }
    }
    assert!(differing.is_empty(), "set AEGIS_UPDATE=1 to update these transcripts: {differing:#?}");
}

/// Returns a transcript with the current output of its commands.
fn run_script(script: &str) -> String {
    let mut world = None;
    let mut output = String::new();
    for line in script.lines() {
        let command = line.strip_prefix("> ");
        if command.is_none() && !line.is_empty() && !line.starts_with('#') {
            continue;
        }
        output.push_str(line);
        output.push('\n');
        if let Some(command) = command {
            output.push_str(&run_command(&mut world, command));
        }
    }
    output
}

fn run_command(world: &mut Option<PbftWorld>, command: &str) -> String {
    let mut words: Vec<&str> = command.split_whitespace().collect();
    let quiet = words.first() == Some(&"quiet");
    if quiet {
        words.remove(0);
    }
    if let ["committee", count] = words.as_slice() {
        let mut new_world = PbftWorld::new(count.parse().unwrap());
        new_world.take_output();
        *world = Some(new_world);
        return String::new();
    }
    let world = world.as_mut().unwrap();
    let (words, at) = match words.as_slice() {
        [words @ .., "at" | "to", seats] => (words, numbers(seats)),
        words => (words, world.seats()),
    };
    match words {
        ["close", sequences, outcome] => match range(sequences).as_slice() {
            [one] => world.close(*one, outcome, &at, false),
            many => world.close_many(many, outcome, &at),
        },
        ["close", sequence, outcome, "objected"] => {
            world.close(sequence.parse().unwrap(), outcome, &at, true);
        }
        ["deliver", "all"] => world.deliver_all(),
        ["deliver", "together", filters @ ..] => world.deliver_together(&filter(filters)),
        ["deliver", filters @ ..] => {
            world.deliver(&filter(filters));
        }
        ["drop", filters @ ..] => world.drop(&filter(filters)),
        ["wire"] => world.list_packets(),
        ["cut", seats] => world.cut(&numbers(seats)),
        ["heal"] => world.heal(),
        ["advance", ms] => world.advance(ms.parse().unwrap()),
        ["delay", ms] => world.set_delay(ms.parse().unwrap()),
        ["crash", seat] => world.crash(seat.parse().unwrap()),
        ["power-loss", seat] => world.power_loss(seat.parse().unwrap()),
        ["restart", seat] => world.restart(seat.parse().unwrap()),
        ["record", sequences] => world.record(&range(sequences), &at),
        ["verdict", sequence, outcome, answer] => {
            world.verdict(sequence.parse().unwrap(), outcome, *answer == "yes", &at);
        }
        ["forge", seat, kind, sequence, outcome] => {
            let (seat, sequence) = (seat.parse().unwrap(), sequence.parse().unwrap());
            let draft = match *kind {
                "pre_prepare" => world.forged_proposal(sequence, outcome),
                "prepare" => world.forged_prepare(sequence, outcome),
                "checkpoint" => world.forged_checkpoint(sequence, outcome),
                other => panic!("cannot forge a message of type {other}"),
            };
            world.forge(seat, draft, &at);
        }
        ["status"] => world.status(),
        other => panic!("no such command: {other:?}"),
    }
    let output = world.take_output();
    if quiet { String::new() } else { output }
}

fn numbers(list: &str) -> Vec<u8> {
    list.split(',').map(|seat| seat.parse().unwrap()).collect()
}

/// Parses `3` or `1..8`, with both ends included.
fn range(text: &str) -> Vec<u64> {
    match text.split_once("..") {
        Some((first, last)) => (first.parse().unwrap()..=last.parse().unwrap()).collect(),
        None => vec![text.parse().unwrap()],
    }
}

fn filter(words: &[&str]) -> Filter {
    let mut filter = Filter::default();
    for word in words {
        match word.split_once('=').unwrap() {
            ("from", seats) => filter.from = Some(numbers(seats)),
            ("to", seats) => filter.to = Some(numbers(seats)),
            ("kind", kind) => filter.kind = Some(kind.to_owned()),
            ("view", view) => filter.view = Some(view.parse().unwrap()),
            ("seq", sequence) => filter.sequence = Some(sequence.parse().unwrap()),
            other => panic!("no such filter: {other:?}"),
        }
    }
    filter
}

#[test]
fn a_script_has_the_same_output_each_time() {
    let script = "> committee 4\n> close 1 approved\n> deliver all\n> advance 2000\n> status\n";
    let once = run_script(script);
    assert_eq!(once, run_script(&once));
    assert!(once.contains("DECIDED"), "{once}");
}
