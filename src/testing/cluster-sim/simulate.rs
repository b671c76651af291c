//! Runs seeds. `make simulate` and `make soak` call this.

#![allow(clippy::print_stdout, reason = "it is a command")]

use std::collections::BTreeMap;
use std::io::{self, Write as _};
use std::process::ExitCode;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};
use std::{panic, thread};

use aegis_simulation::invariants::Invariant;
use aegis_simulation::plan::Plan;
use aegis_simulation::run::Run;
use clap::Parser;

/// Many seeds are a good test only if each of these occurs. The texts are parts of lines in the trace.
const RARE_EVENTS: [&str; 14] = [
    " enter_with_value",
    " certify_change",
    "the doctor's headline is tested",
    "replaced the tables",
    "a view has started",
    "the leader is treated as failed",
    "the history has forked",
    "a closing is ahead of this node's clock",
    "a validator contradicted itself",
    r#""outcome":"contested""#,
    "storage failed",
    "restore --from-nodes",
    "restore followed",
    "so a new full backup is saved",
];
/// With this many seeds, a rare event that never occurs is a failure.
const SEEDS_FOR_ALL_EVENTS: u64 = 500;
const SEEDS_FOR_ALL_INVARIANTS: u64 = 200;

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
    /// Let one node falsify its messages during the whole run
    #[arg(long)]
    liar: bool,
}

impl Arguments {
    fn play(&self, seed: u64) -> Run {
        let mut run = Run::new(if self.liar { Plan::with_liar(seed) } else { Plan::of(seed) });
        run.play(Duration::from_secs(self.seconds));
        run
    }
}

/// The figures of a successful run, for the summary.
struct Passed {
    simulated: Duration,
    tested: BTreeMap<Invariant, u64>,
    events: Vec<&'static str>,
}

fn main() -> io::Result<ExitCode> {
    let arguments = Arguments::parse();
    match arguments.seeds {
        Some(count) if run_many(&arguments, count) => Ok(ExitCode::SUCCESS),
        Some(_) => Ok(ExitCode::FAILURE),
        None => print_trace(&arguments.play(arguments.seed)).map(|()| ExitCode::SUCCESS),
    }
}

fn print_trace(run: &Run) -> io::Result<()> {
    match io::stdout().write_all(run.cluster.trace.text().as_bytes()) {
        // A reader such as `head` has seen enough.
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(()),
        written => written,
    }
}

fn try_seed(seed: u64, arguments: &Arguments) -> Option<Passed> {
    let began = Instant::now();
    let passed = panic::catch_unwind(|| {
        let run = arguments.play(seed);
        let trace = run.cluster.trace.text();
        Passed {
            simulated: run.cluster.world.now(),
            tested: Invariant::take_counts(),
            events: RARE_EVENTS.into_iter().filter(|it| trace.contains(it)).collect(),
        }
    });
    let verdict = if passed.is_ok() { "passed" } else { "FAILED" };
    println!("seed {seed} {verdict} after {:.1?}", began.elapsed());
    passed.ok()
}

fn run_many(arguments: &Arguments, count: u64) -> bool {
    let first = arguments.seed;
    let (began, next) = (Instant::now(), AtomicU64::new(first));
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let work = || {
        let seeds = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        let seeds = seeds.take_while(|seed| *seed < first + count);
        Vec::from_iter(seeds.map(|seed| (seed, try_seed(seed, arguments))))
    };
    let results: BTreeMap<_, _> = thread::scope(|scope| {
        let workers = Vec::from_iter((0..cores).map(|_| scope.spawn(work)));
        workers.into_iter().flat_map(|it| it.join().expect("a worker catches panics")).collect()
    });

    let simulated: Duration = results.values().flatten().map(|it| it.simulated).sum();
    println!("{simulated:.0?} were simulated in {:.0?} on {cores} cores", began.elapsed());
    let mut has_all_events = true;
    for event in RARE_EVENTS {
        let runs = results.values().flatten().filter(|it| it.events.contains(&event)).count();
        println!("{runs:>6} runs with: {event}");
        has_all_events &= runs > 0;
    }
    let mut tested = BTreeMap::<_, (u64, u64)>::new();
    for (invariant, count) in results.values().flatten().flat_map(|it| &it.tested) {
        let (runs, tests) = tested.entry(invariant).or_default();
        (*runs, *tests) = (*runs + 1, *tests + count);
    }
    for (invariant, (runs, tests)) in &tested {
        println!("{runs:>6} runs with {tests} tests of {invariant}");
    }
    let has_all_invariants = tested.len() == Invariant::COUNT || count < SEEDS_FOR_ALL_INVARIANTS;
    println!("{} of {} invariants were tested", tested.len(), Invariant::COUNT);
    let failed = Vec::from_iter(results.iter().filter(|(_, it)| it.is_none()).map(|(seed, _)| seed));
    println!("failed seeds: {failed:?}");
    failed.is_empty() && has_all_invariants && (has_all_events || arguments.liar || count < SEEDS_FOR_ALL_EVENTS)
}
