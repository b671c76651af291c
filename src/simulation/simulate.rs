//! Runs seeds. `make simulate` and `make soak` call this.

#![allow(clippy::print_stdout, reason = "it is a command")]

use std::collections::BTreeMap;
use std::process::ExitCode;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};
use std::{mem, panic, thread};

use aegis_simulation::plan::Plan;
use aegis_simulation::run::Run;
use clap::Parser;

/// Many seeds are a good test only if each of these occurs. The texts are parts of lines in the trace.
const RARE_EVENTS: [&str; 8] = [
    "replaced the tables",
    "a view has started",
    "the leader is treated as failed",
    "the history has forked",
    "a closing is ahead of this node's clock",
    "a validator contradicted itself",
    r#""outcome":"contested""#,
    "storage failed",
];
/// With this many seeds, a rare event that never occurs is a failure.
const SEEDS_FOR_ALL_EVENTS: u64 = 500;

/// Run a cluster in virtual time, with the faults that a seed chooses
#[derive(Parser)]
struct Arguments {
    /// The first seed
    seed: u64,
    /// Run this many seeds on all cores, and print a line for each instead of the trace
    #[arg(long)]
    seeds: Option<u64>,
    /// For how many simulated seconds faults occur
    #[arg(long, default_value_t = 120)]
    seconds: u64,
}

/// The figures of a successful run, for the summary.
struct Passed {
    simulated: Duration,
    events: Vec<&'static str>,
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    let duration = Duration::from_secs(arguments.seconds);
    let passed = match arguments.seeds {
        Some(count) => run_many(arguments.seed, count, duration),
        None => {
            run_one(arguments.seed, duration);
            true
        }
    };
    if passed {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}

/// Keeps the calling thread and its future guests on one core. They take turns anyway, and a turn then takes a third less.
/// As batch jobs they do not interrupt the thread that wakes them, which saves another eighth.
#[expect(unsafe_code, reason = "the standard library cannot choose cores")]
fn stay_on_core(number: usize) {
    let size = size_of::<libc::cpu_set_t>();
    // SAFETY: all zeros are an empty set or the priority 0, and `size` is the size of a set.
    unsafe {
        let (mut allowed, mut chosen) = (mem::zeroed(), mem::zeroed());
        assert_eq!(libc::sched_getaffinity(0, size, &raw mut allowed), 0);
        let mut cores = (0..8 * size).filter(|core| libc::CPU_ISSET(*core, &allowed));
        libc::CPU_SET(
            cores.nth(number).expect("the core is available"),
            &mut chosen,
        );
        assert_eq!(libc::sched_setaffinity(0, size, &raw const chosen), 0);
        let priority: libc::sched_param = mem::zeroed();
        assert_eq!(
            libc::sched_setscheduler(0, libc::SCHED_BATCH, &raw const priority),
            0
        );
    }
}

fn run_one(seed: u64, duration: Duration) {
    let mut run = Run::new(Plan::of(seed));
    run.play(duration);
    print!("{}", run.cluster.trace.text());
}

fn try_seed(seed: u64, duration: Duration) -> Option<Passed> {
    let began = Instant::now();
    let passed = panic::catch_unwind(|| {
        let mut run = Run::new(Plan::of(seed));
        run.play(duration);
        let trace = run.cluster.trace.text();
        Passed {
            simulated: run.cluster.world.now(),
            events: RARE_EVENTS
                .into_iter()
                .filter(|it| trace.contains(it))
                .collect(),
        }
    });
    let verdict = if passed.is_ok() { "passed" } else { "FAILED" };
    println!("seed {seed} {verdict} after {:.1?}", began.elapsed());
    passed.ok()
}

fn run_many(first: u64, count: u64, duration: Duration) -> bool {
    let (began, next) = (Instant::now(), AtomicU64::new(first));
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let work = |core| {
        stay_on_core(core);
        let seeds = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        let seeds = seeds.take_while(|seed| *seed < first + count);
        Vec::from_iter(seeds.map(|seed| (seed, try_seed(seed, duration))))
    };
    let results: BTreeMap<_, _> = thread::scope(|scope| {
        let workers = Vec::from_iter((0..cores).map(|core| scope.spawn(move || work(core))));
        workers
            .into_iter()
            .flat_map(|it| it.join().expect("a worker catches panics"))
            .collect()
    });

    let simulated: Duration = results.values().flatten().map(|it| it.simulated).sum();
    println!(
        "{simulated:.0?} were simulated in {:.0?} on {cores} cores",
        began.elapsed()
    );
    let mut has_all_events = true;
    for event in RARE_EVENTS {
        let runs = results
            .values()
            .flatten()
            .filter(|it| it.events.contains(&event))
            .count();
        println!("{runs:>6} runs with: {event}");
        has_all_events &= runs > 0;
    }
    let failed = Vec::from_iter(
        results
            .iter()
            .filter(|(_, it)| it.is_none())
            .map(|(seed, _)| seed),
    );
    println!("failed seeds: {failed:?}");
    failed.is_empty() && (has_all_events || count < SEEDS_FOR_ALL_EVENTS)
}
