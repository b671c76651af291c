//! Selects the logs that pin a released level, from all that the other tests have played. `make histories` runs it.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;
use std::fs::{self, File};

use aegis_ledger::*;
use aegis_testkit::{EncodedLog, Log, RecordedLog, folder_of_recorded_logs, raising};
use serde::{Deserialize, Serialize};

use crate::replay::{ReplayInterruption, ReplayResult, replay_observed};

/// Some tests play thousands of similar logs. This many bytes of them are enough.
const BYTES_PER_TEST_MAX: usize = 3_000_000;
const ZSTD_LEVEL: i32 = 19;

/// A history that a released version has played.
#[derive(Serialize, Deserialize)]
pub struct ReleasedHistory {
    /// The test that has produced the log.
    pub name: String,
    pub genesis: Vec<u8>,
    /// The level at the end of the log.
    pub level: u32,
    pub log: EncodedLog,
    /// The digest of the tables at the end of the log.
    pub state: [u8; 32],
    /// The digest of all answers and changes.
    pub trace: [u8; 32],
}

pub fn decoded(log: &EncodedLog) -> Log {
    let entries = log.iter();
    entries.map(|(stamp, entry)| (*stamp, Entry::decode(entry).unwrap())).collect()
}

/// Kinds of things that happen in a log, such as "this command is refused for this reason".
type Cases = BTreeSet<String>;

/// Returns the names of the types and variants in a value, without its texts, numbers and keys.
fn names_in(value: &impl Debug) -> BTreeSet<String> {
    let text = format!("{value:?}").replace(r"\\", "").replace(r#"\""#, "");
    let outside_of_texts = text.split('"').step_by(2);
    let words = outside_of_texts.flat_map(|part| part.split([' ', ',', '(', ')', '[', ']', '{', '}']));
    let is_name =
        |word: &&str| word.len() < 40 && word.starts_with(char::is_uppercase) && word.chars().all(char::is_alphabetic);
    words.filter(is_name).map(str::to_owned).collect()
}

fn cases_of(command: &Command, applied: &AppliedEntry) -> Cases {
    let (kind, outcome) = (command.kind(), &applied.answer.outcome);
    let accepted = names_in(command).into_iter().filter(|_| outcome.is_ok());
    let mut cases: Cases = accepted.map(|name| format!("{kind} is accepted with {name}")).collect();
    cases.insert(format!("{kind} is accepted: {}", outcome.is_ok()));
    cases.extend(names_in(outcome).iter().map(|name| format!("an answer has {name}")));
    cases.extend(applied.events.iter().map(|event| format!("event {:?}", names_in(&event.kind))));
    let writes = applied.changes.iter().map(|change| (change.table, change.value.is_some()));
    cases.extend(writes.clone().zip(writes.skip(1)).map(|pair| format!("writes {pair:?}")));
    cases
}

/// Replays a log, and returns the cases of each entry. After the entry at `lowered_at`, the previous level applies.
/// The audit log does not show that, so the certificates in the log stay valid.
fn play(genesis: &Genesis, log: &Log, lowered_at: Option<usize>) -> (ReplayResult, Vec<Cases>) {
    let mut cases = Vec::new();
    let observe = |applied: &mut AppliedEntry| {
        if lowered_at == Some(cases.len()) {
            let change = applied.changes.iter_mut().rfind(|it| it.table == Table::Core).unwrap();
            let mut core = CoreRecord::decode(change.value.as_ref().unwrap()).unwrap();
            core.level = Level::from_number(core.level.number() - 1).unwrap();
            *change = core.put(());
        }
        cases.push(cases_of(&log[cases.len()].1.command, applied));
    };
    let batch = lowered_at.map_or(log.len(), |at| at + 1);
    (replay_observed(genesis, log, batch, ReplayInterruption::Restart, observe), cases)
}

struct Candidate {
    history: ReleasedHistory,
    cases: Cases,
    bytes: usize,
}

impl Candidate {
    /// Returns `None` for a log that does not reach the newest level.
    fn new((name, genesis, encoded): RecordedLog, bytes: usize) -> Option<Self> {
        let (parsed, log) = (Genesis::parse(genesis.clone()).unwrap(), decoded(&encoded));
        let raised_at = log.iter().position(|(_, entry)| *entry == raising(Level::LATEST))?;
        let ((replayed, now), (_, before)) = (play(&parsed, &log, None), play(&parsed, &log, Some(raised_at)));
        let mut cases: Cases = now[raised_at..].iter().flatten().cloned().collect();
        if now != before {
            cases.insert(format!("the level matters in {name}"));
        }
        let history = ReleasedHistory {
            name,
            genesis,
            level: Level::LATEST.number(),
            log: encoded,
            state: *replayed.tables.digest().as_bytes(),
            trace: *replayed.trace.as_bytes(),
        };
        Some(Self { history, cases, bytes })
    }
}

/// Takes the log with the most new cases for its size, until every case occurs.
fn select(mut candidates: Vec<Candidate>) -> Vec<ReleasedHistory> {
    let mut selected = Vec::new();
    loop {
        candidates.retain(|it| !it.cases.is_empty());
        let Some(best) = (0..candidates.len()).min_by_key(|&at| candidates[at].bytes / candidates[at].cases.len())
        else {
            return selected;
        };
        let Candidate { history, cases, .. } = candidates.swap_remove(best);
        selected.push(history);
        for other in &mut candidates {
            other.cases.retain(|case| !cases.contains(case));
        }
    }
}

#[test]
#[ignore = "make histories runs it"]
fn write_the_histories() {
    let path = std::env::var("AEGIS_HISTORIES").unwrap();
    let files = fs::read_dir(folder_of_recorded_logs().unwrap()).unwrap();
    let files: BTreeSet<_> = files.map(|file| file.unwrap().path()).collect();
    let (mut candidates, mut taken) = (Vec::new(), BTreeMap::<String, usize>::new());
    for file in files {
        let file = fs::read(file).unwrap();
        let recorded: RecordedLog = postcard::from_bytes(&file).unwrap();
        let of_test = taken.entry(recorded.0.clone()).or_default();
        *of_test += file.len();
        if *of_test <= BYTES_PER_TEST_MAX {
            candidates.extend(Candidate::new(recorded, file.len()));
        }
    }
    let histories = select(candidates);
    assert!(!histories.is_empty(), "no test has reached the newest level");
    // The histories of a release never change, so an existing file is an error.
    let file = File::create_new(&path).unwrap_or_else(|error| panic!("{path}: {error}"));
    zstd::stream::copy_encode(&postcard::to_vec(&histories).unwrap()[..], file, ZSTD_LEVEL).unwrap();
}
