//! Formats the results of measurements as Markdown and JSON.

use std::collections::BTreeMap;

use hdrhistogram::Histogram;
use serde::{Deserialize, Serialize};

use super::load::LoadResult;
use super::us;

/// The result of a run, as a row of a Markdown table or as JSON.
pub trait MeasuredRun: Serialize {
    const HEADING: &'static str;

    fn row(&self) -> String;
}

/// The result of a run. The latencies are those of requests, not of single ballots.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct BallotRun {
    connections: u32,
    batch: u32,
    elapsed_us: u64,
    requests: u64,
    votes: u64,
    votes_per_s: u64,
    p50_us: u64,
    p90_us: u64,
    p99_us: u64,
    p999_us: u64,
    max_us: u64,
    errors: BTreeMap<u16, u64>,
    /// Whether the run ended early because all ballots were used up.
    exhausted: bool,
    /// The CPU time of the processes that `--pids` names, in microseconds.
    cpu_us: BTreeMap<u32, u64>,
    /// The CPU time of this process, in microseconds.
    generator_cpu_us: u64,
    /// The resource that limited the rate; `None` if the nodes do not report their load.
    pub(super) bottleneck: Option<String>,
}

impl BallotRun {
    pub(crate) fn new(batch: u32, measured: LoadResult) -> Self {
        let elapsed_us = us(measured.elapsed);
        let mut cpu_us: BTreeMap<u32, u64> = measured.cpu.into_iter().map(|(pid, used)| (pid, us(used))).collect();
        let latency = &measured.latency;
        Self {
            connections: measured.connections,
            batch,
            elapsed_us,
            requests: measured.requests,
            votes: measured.votes,
            votes_per_s: per_second(measured.votes, elapsed_us),
            p50_us: latency.value_at_quantile(0.5),
            p90_us: latency.value_at_quantile(0.9),
            p99_us: latency.value_at_quantile(0.99),
            p999_us: latency.value_at_quantile(0.999),
            max_us: latency.max(),
            errors: measured.errors,
            exhausted: measured.exhausted,
            generator_cpu_us: cpu_us.remove(&0).unwrap_or(0),
            cpu_us,
            bottleneck: None,
        }
    }

    pub fn bottleneck_line(&self) -> Option<String> {
        let bottleneck = self.bottleneck.as_ref()?;
        Some(format!("{} connections: {bottleneck}", self.connections))
    }
}

impl MeasuredRun for BallotRun {
    const HEADING: &'static str = "\
| connections | batch | votes/s | p50 ms | p90 ms | p99 ms | p99.9 ms | max ms | errors | nodes' CPU us/vote | generator's CPU us/vote |
| ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |";

    fn row(&self) -> String {
        let errors = match self.errors.len() {
            0 => "0".to_owned(),
            _ => self.errors.iter().map(|(status, count)| format!("{count} x {status}")).collect::<Vec<_>>().join(", "),
        };
        let nodes_us: u64 = self.cpu_us.values().sum();
        let nodes = if self.cpu_us.is_empty() { "-".to_owned() } else { per_vote(nodes_us, self.votes) };
        format!(
            "| {} | {} | {}{} | {} | {} | {} | {} | {} | {errors} | {nodes} | {} |",
            self.connections,
            self.batch,
            self.votes_per_s,
            if self.exhausted { " (ballots used up)" } else { "" },
            ms(self.p50_us),
            ms(self.p90_us),
            ms(self.p99_us),
            ms(self.p999_us),
            ms(self.max_us),
            per_vote(self.generator_cpu_us, self.votes),
        )
    }
}

/// The distribution of measured times, in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Latencies {
    pub(crate) p50_us: u64,
    pub(crate) p99_us: u64,
    pub(crate) max_us: u64,
}

impl Latencies {
    pub(crate) fn of(times: &Histogram<u64>) -> Self {
        Self { p50_us: times.value_at_quantile(0.5), p99_us: times.value_at_quantile(0.99), max_us: times.max() }
    }
}

fn per_second(votes: u64, elapsed_us: u64) -> u64 {
    votes.saturating_mul(1_000_000).checked_div(elapsed_us).unwrap_or(0)
}

fn per_vote(us: u64, votes: u64) -> String {
    us.checked_div(votes).map_or("-".to_owned(), |us| us.to_string())
}

/// Formats microseconds as milliseconds with two decimals, rounded down.
pub(crate) fn ms(us: u64) -> String {
    format!("{}.{:02}", us / 1_000, us % 1_000 / 10)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    fn measured() -> LoadResult {
        let mut latency = Histogram::new_with_max(60_000_000, 3).unwrap();
        for us in 1..=1_000 {
            latency.record(us * 10).unwrap();
        }
        LoadResult {
            connections: 64,
            elapsed: Duration::from_secs(2),
            requests: 1_000,
            votes: 900,
            latency,
            errors: BTreeMap::from([(409, 100)]),
            exhausted: false,
            cpu: BTreeMap::from([(0, Duration::from_micros(9_000)), (7, Duration::from_micros(90_000))]),
        }
    }

    #[test]
    fn a_row_contains_the_figures_of_its_run() {
        let run = BallotRun::new(1, measured());
        assert_eq!((run.votes_per_s, run.generator_cpu_us), (450, 9_000));
        assert_eq!(run.cpu_us, BTreeMap::from([(7, 90_000)]));
        assert_eq!(run.row(), "| 64 | 1 | 450 | 5.00 | 9.00 | 9.90 | 9.99 | 10.00 | 100 x 409 | 100 | 10 |");
        let columns = |line: &str| line.matches('|').count();
        assert!(BallotRun::HEADING.lines().all(|line| columns(line) == columns(&run.row())));
    }

    #[test]
    fn a_run_without_votes_is_shown_without_a_division_by_zero() {
        let empty = LoadResult {
            elapsed: Duration::ZERO,
            votes: 0,
            exhausted: true,
            cpu: BTreeMap::new(),
            latency: Histogram::new_with_max(60_000_000, 3).unwrap(),
            errors: BTreeMap::new(),
            ..measured()
        };
        let row = BallotRun::new(256, empty).row();
        assert_eq!(row, "| 64 | 256 | 0 (ballots used up) | 0.00 | 0.00 | 0.00 | 0.00 | 0.00 | 0 | - | - |");
    }
}
