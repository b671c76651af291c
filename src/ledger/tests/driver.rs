//! Plays random histories. The seeds are fixed, so each run checks the same histories. A failure names its seed.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::fmt::Debug;
use std::panic::{AssertUnwindSafe, catch_unwind};

use aegis_ledger::{Answer, LedgerTime, Receipt};
use aegis_testkit::World;
use proptest::prelude::*;
use proptest::strategy::ValueTree as _;
use proptest::test_runner::{Config, RngSeed, TestRunner};

use crate::proofs::assert_proofs_verify;
use crate::replay::assert_replicas_agree;

/// The environment variable that selects a single seed, for debugging.
pub const SEED: &str = "AEGIS_LEDGER_SEED";
const SEEDS: u64 = 48;

pub fn chosen_seed() -> Option<u64> {
    std::env::var(SEED).ok().map(|seed| seed.parse().unwrap())
}

pub fn seeds() -> std::ops::RangeInclusive<u64> {
    chosen_seed().map_or(1..=SEEDS, |seed| seed..=seed)
}

fn runner(seed: u64) -> TestRunner {
    TestRunner::new(Config { cases: 1, rng_seed: RngSeed::Fixed(seed), failure_persistence: None, ..Config::default() })
}

pub fn drawn<S: Strategy>(seed: u64, values: S) -> S::Value {
    values.new_tree(&mut runner(seed)).unwrap().current()
}

/// Checks a property of one random value for each seed.
pub fn check<S: Strategy>(values: impl Fn() -> S, property: impl Fn(S::Value) -> Result<(), TestCaseError>) {
    seeds().for_each(|seed| check_seed(seed, &values(), &property));
}

fn check_seed<S: Strategy>(seed: u64, values: &S, property: impl Fn(S::Value) -> Result<(), TestCaseError>) {
    if let Err(error) = runner(seed).run(values, property) {
        panic!("seed {seed}, which {SEED}={seed} runs alone: {error}");
    }
}

/// The situations that have occurred in a history.
pub type Reached = BTreeSet<&'static str>;

/// A cluster that takes random steps, and what a test expects of it. Its methods panic if the cluster differs.
pub trait Model {
    type Start: Debug;
    type Step: Debug;

    const HISTORIES_MAX: usize = usize::MAX;
    /// The ledger must accept and refuse each kind of step at least once, except these.
    const UNCOUNTED: &[&str];
    /// Each of these situations must occur in some history.
    const TO_REACH: &[&str] = &[];

    fn histories() -> impl Strategy<Value = (Self::Start, Vec<Self::Step>)>;

    fn kind(step: &Self::Step) -> String {
        variant_of(step)
    }

    fn begin(start: Self::Start) -> Self;

    /// Returns the cluster, which must be [recording](World::recording).
    fn world(&self) -> &World;

    fn step(&mut self, step: &Self::Step);

    fn finish(&mut self) {}

    fn reached(&self) -> Reached {
        Reached::new()
    }
}

/// Plays the histories of a model, and replays each log in other ways.
pub fn check_model<M: Model>() {
    let (expected, reached) = (RefCell::new(BTreeSet::new()), RefCell::new(BTreeSet::new()));
    let histories = (M::histories(), 2..9_usize);
    for seed in seeds().take(M::HISTORIES_MAX) {
        check_seed(seed, &histories, |((start, steps), batch)| {
            let (mut expected, mut reached) = (expected.borrow_mut(), reached.borrow_mut());
            let mut model = M::begin(start);
            for (position, step) in steps.iter().enumerate() {
                let earlier = model.world().answers.len();
                catch_unwind(AssertUnwindSafe(|| model.step(step)))
                    .map_err(|_| TestCaseError::fail(format!("step {position} fails: {step:?}")))?;
                let ledger = &model.world().ledger;
                if let Some(due) = ledger.next_due() {
                    assert!(ledger.is_due(LedgerTime(due.0 + 1)), "nothing is due after {due:?}, at step {position}");
                }
                let kind = M::kind(step);
                if !M::UNCOUNTED.contains(&kind.as_str()) {
                    expected.extend([true, false].map(|is_accepted| ending(&kind, is_accepted)));
                }
                let last = model.world().answers[earlier..].last();
                reached.extend(last.map(|answer| ending(&kind, is_accepted(answer))));
            }
            model.finish();
            assert_replicas_agree(model.world(), batch);
            assert_proofs_verify(model.world());
            reached.extend(model.reached().into_iter().map(str::to_owned));
            Ok(())
        });
    }
    let situations = M::TO_REACH.iter().map(|it| (*it).to_owned());
    assert_reached(situations.chain(expected.take()), &reached.take());
}

/// Returns the name of an enum's variant, also if it is the first part of a tuple.
pub fn variant_of(step: &impl Debug) -> String {
    let printed = format!("{step:?}");
    let word = printed.chars().skip_while(|it| *it == '(');
    word.take_while(char::is_ascii_alphanumeric).collect()
}

fn ending(kind: &str, is_accepted: bool) -> String {
    let ending = if is_accepted { "accepted" } else { "refused" };
    format!("{kind} {ending}")
}

fn is_accepted(answer: &Answer) -> bool {
    match &answer.outcome {
        Ok(Receipt::Agents(receipts)) => receipts.iter().any(Result::is_ok),
        Ok(Receipt::Cast(receipts)) => receipts.iter().any(Result::is_ok),
        outcome => outcome.is_ok(),
    }
}

/// Random histories prove little if they reach few situations. A single seed need not reach them all.
#[track_caller]
pub fn assert_reached(expected: impl Iterator<Item = String>, reached: &BTreeSet<String>) {
    let missed: Vec<_> = expected.filter(|it| !reached.contains(it)).collect();
    let is_enough = missed.is_empty() || chosen_seed().is_some();
    assert!(is_enough, "missed {missed:?} of {reached:?}");
}
