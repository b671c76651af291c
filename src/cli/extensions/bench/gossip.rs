//! `aegis bench gossip`: simulates how news spreads among mirrors, and compares that with Raft and PBFT.

use std::time::Duration;

use aegis_explain::time::parse_seconds;
use aegis_gossip::GossipMode;
use aegis_gossip::simulation::cost::{ConsensusCost, Traffic};
use aegis_gossip::simulation::{FALSE_ADDRESSES, GossipScenario, News, idle_bytes_per_day, spread};
use clap::{Args, ValueEnum, value_parser};
use serde::Serialize;
use serde_json::json;

use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;

/// The idle traffic of a mirror does not depend on the number of mirrors, so it is measured with at most this many.
const IDLE_MIRRORS_MAX: u32 = 100;
const SIMULATED_SECONDS_MAX: u64 = 24 * 60 * 60;

#[derive(Debug, Args)]
pub(super) struct GossipBenchArgs {
    /// The number of mirrors; one run for each number. 100000 need minutes and over 1 GB of memory
    #[arg(long, value_name = "N", value_delimiter = ',', default_value = "100,1000",
          value_parser = value_parser!(u32).range(2..=100_000))]
    mirrors: Vec<u32>,
    /// What spreads; one run for each value
    #[arg(long, value_enum, value_delimiter = ',', default_value = "push-pull,push,pull")]
    spread: Vec<SpreadChoice>,
    /// The percentage of messages that are lost
    #[arg(long, value_name = "PERCENT", default_value_t = 0, value_parser = value_parser!(u8).range(..100))]
    loss: u8,
    /// The percentage of mirrors that answer, but pass on no news
    #[arg(long, value_name = "PERCENT", default_value_t = 0, value_parser = value_parser!(u8).range(..100))]
    silent: u8,
    /// The percentage of mirrors that claim to have all news, and hand out 10,000 false addresses from two networks
    #[arg(long, value_name = "PERCENT", default_value_t = 0, value_parser = value_parser!(u8).range(..100))]
    liars: u8,
    /// For how long the two halves of the world cannot reach each other, from the time of the news on
    #[arg(long, value_name = "DURATION", default_value = "0", value_parser = simulated_time)]
    partition: Duration,
    /// For how long the mirrors look for neighbours before there is news
    #[arg(long, value_name = "DURATION", default_value = "1h", value_parser = warmup_time)]
    warmup: Duration,
    /// The same seed gives the same results
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum SpreadChoice {
    /// A fork proof, as mirrors spread it
    PushPull,
    /// A fork proof, with pushes only
    Push,
    /// A fork proof, with rounds only
    Pull,
    /// A checkpoint, as mirrors spread it
    Checkpoint,
}

fn simulated_time(text: &str) -> Result<Duration, String> {
    match parse_seconds(text)? {
        seconds @ ..=SIMULATED_SECONDS_MAX => Ok(Duration::from_secs(seconds)),
        _ => Err("at most 24 hours can be simulated".to_owned()),
    }
}

fn warmup_time(text: &str) -> Result<Duration, String> {
    let time = Some(simulated_time(text)?).filter(|time| *time >= Duration::from_mins(1));
    time.ok_or_else(|| "the mirrors need a minute to start".to_owned())
}

/// One line of the results. A time is absent if the news never reached that many mirrors.
#[derive(Serialize)]
struct SpreadRow {
    mirrors: u32,
    protocol: &'static str,
    simulated: bool,
    messages: u64,
    bytes: u64,
    busiest_bytes: u64,
    hops_99: Option<u32>,
    ms_99: Option<u128>,
    ms_all: Option<u128>,
    false_neighbours_max: usize,
}

impl SpreadRow {
    const fn new(mirrors: u32, protocol: &'static str, traffic: Traffic) -> Self {
        Self {
            mirrors,
            protocol,
            simulated: false,
            messages: traffic.messages,
            bytes: traffic.bytes,
            busiest_bytes: traffic.busiest_bytes,
            hops_99: None,
            ms_99: None,
            ms_all: None,
            false_neighbours_max: 0,
        }
    }

    fn simulated(scenario: GossipScenario, choice: SpreadChoice) -> Self {
        let (protocol, mode, news) = match choice {
            SpreadChoice::PushPull => ("push-pull", GossipMode::PushPull, News::Fork),
            SpreadChoice::Push => ("push", GossipMode::Push, News::Fork),
            SpreadChoice::Pull => ("pull", GossipMode::Pull, News::Fork),
            SpreadChoice::Checkpoint => ("checkpoint", GossipMode::PushPull, News::Checkpoint),
        };
        let report = spread(GossipScenario { mode, ..scenario }, news);
        Self {
            simulated: true,
            hops_99: report.most.map(|reach| reach.hops),
            ms_99: report.most.map(|reach| reach.time.as_millis()),
            ms_all: report.all.map(|reach| reach.time.as_millis()),
            false_neighbours_max: report.false_neighbours_max,
            ..Self::new(scenario.mirrors, protocol, report.traffic)
        }
    }

    fn calculated(mirrors: u32, protocol: &'static str, cost: ConsensusCost) -> Self {
        Self { ms_all: Some(cost.time.as_millis()), ..Self::new(mirrors, protocol, cost.traffic) }
    }
}

/// Writes a number of thousandths with two decimals.
fn thousandths(number: u128) -> String {
    let hundredths = (number + 5) / 10;
    format!("{}.{:02}", hundredths / 100, hundredths % 100)
}

fn megabytes(bytes: u64) -> String {
    thousandths((bytes / 1_000).into())
}

fn table(rows: &[SpreadRow]) -> TextTable {
    let mut table = TextTable::new(&[
        ">MIRRORS",
        "PROTOCOL",
        ">MESSAGES",
        ">MB",
        ">MB OF BUSIEST",
        ">HOPS TO 99 %",
        ">S TO 99 %",
        ">S TO ALL",
    ]);
    for row in rows {
        let absent = if row.simulated { "never" } else { "-" };
        let cell = |value: Option<String>| value.unwrap_or_else(|| absent.to_owned());
        table.row(&[
            &row.mirrors,
            &row.protocol,
            &row.messages,
            &megabytes(row.bytes),
            &megabytes(row.busiest_bytes),
            &cell(row.hops_99.map(|hops| hops.to_string())),
            &cell(row.ms_99.map(thousandths)),
            &cell(row.ms_all.map(thousandths)),
        ]);
    }
    table
}

pub(super) fn run(context: &mut Context<'_>, args: &GossipBenchArgs) -> Result<(), Failure> {
    if args.silent + args.liars >= 100 {
        let what = "--silent and --liars must add up to less than 100";
        return Err(Failure::say(Exit::Usage, what));
    }
    let scenario = |mirrors| GossipScenario {
        mirrors,
        mode: GossipMode::PushPull,
        loss_percent: args.loss,
        silent_percent: args.silent,
        liars_percent: args.liars,
        warmup: args.warmup,
        partition: args.partition,
        seed: args.seed,
    };
    let mut rows = Vec::new();
    for &mirrors in &args.mirrors {
        context.console.note(format_args!("simulating {mirrors} mirrors"));
        let choices = args.spread.iter();
        rows.extend(choices.map(|choice| SpreadRow::simulated(scenario(mirrors), *choice)));
        rows.push(SpreadRow::calculated(mirrors, "Raft", ConsensusCost::of_raft(mirrors)));
        rows.push(SpreadRow::calculated(mirrors, "PBFT", ConsensusCost::of_pbft(mirrors)));
    }
    let largest = args.mirrors.iter().copied().max().unwrap_or(IDLE_MIRRORS_MAX);
    let idle = idle_bytes_per_day(scenario(largest.min(IDLE_MIRRORS_MAX)));
    context.console.json(&json!({"runs": rows, "idle_bytes_per_day": idle}))?;
    context.console.line(table(&rows));
    context.console.line(format_args!(
        "\nGossip is simulated, and counts what honest mirrors send until all of them know, or for 20 minutes.\n\
         Raft and PBFT are calculated for the same delays and sizes, without losses or faults.\n\
         Without news, a mirror's gossip sends {} MB a day.",
        megabytes(idle)
    ));
    if args.liars == 0 {
        return Ok(());
    }
    let most = rows.iter().map(|row| row.false_neighbours_max).max();
    context.console.line(format_args!(
        "{FALSE_ADDRESSES} false addresses took at most {} neighbours of a mirror.",
        most.unwrap_or(0)
    ));
    Ok(())
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use crate::terminal::failure::Exit;
    use crate::tests::aegis;

    #[test]
    fn gossip_is_compared_with_raft_and_pbft_without_a_cluster() {
        let words = ["bench", "gossip", "--mirrors", "30", "--partition", "1m"];
        let (exit, out, err) = aegis(&words);
        assert_eq!(exit, Exit::Done, "{err}");
        let row = |protocol| out.lines().find(|line| line.contains(protocol)).unwrap();
        assert!(row(" push ").ends_with("never"), "{out}");
        assert!(row("PBFT").contains(" 1740 "), "{out}");
        let (_, out, _) = aegis(&[&["-o", "json"], &words[..]].concat());
        let found: Value = serde_json::from_str(&out).unwrap();
        assert!(found["runs"][0]["ms_all"].as_u64().unwrap() > 60_000, "{out}");
        let too_many = ["bench", "gossip", "--silent", "60", "--liars", "40"];
        assert_eq!(aegis(&too_many).0, Exit::Usage);
    }
}
