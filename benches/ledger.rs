//! Measures the ledger: applying, parsing and verifying ballots, counting 100,000 of them with each method, and
//! comparing voters. Run with `make bench`.

#![allow(clippy::unwrap_used)]

use std::hint::black_box;
use std::num::NonZeroUsize;

use aegis_crypto::claims::VoteClaims;
use aegis_crypto::{Digest, Jws, Typ};
use aegis_ledger::analysis::{PanelCriteria, VOTERS_MAX};
use aegis_ledger::count::{self, OptionNo, Weight};
use aegis_ledger::*;
use aegis_testkit::{Tables, genesis_with, secret, sign_vote, unattested};
use criterion::{BatchSize, Criterion, Throughput, criterion_group, criterion_main};

const VOTERS: u32 = 1_000;
const NOW_S: u64 = 1_780_000_000;

/// Creates an open proposal with this many voters, and a ballot from each of them.
fn prepared(voters: u32) -> (Genesis, Tables, Vec<Ballot>) {
    let genesis = genesis_with(0);
    let mut tables = Tables::default();
    let mut ledger = Ledger::load(&tables, &genesis).unwrap();
    let mut index = 0;
    let mut apply = |tables: &mut Tables, command| {
        index += 1;
        let entry = Entry { principal: Principal::Administrator, request: None, command };
        let applied = ledger.apply(tables, LogIndex(index), LedgerTime(NOW_S * 1_000), entry).unwrap();
        applied.answer.outcome.as_ref().unwrap();
        tables.write(applied.changes);
    };
    let agents: Vec<_> = (1..=voters).map(unattested).collect();
    for batch in agents.chunks(BATCH_MAX) {
        apply(&mut tables, Command::RegisterAgents(batch.to_vec()));
    }
    let document = r#"{"content":{},"description":"","open":true,"title":"T","type":"decision"}"#.to_owned();
    apply(&mut tables, Command::Propose { document, signature: None });
    let record = query::proposal(&tables, ProposalNo(1)).unwrap().unwrap().record;
    let ballots = (1..=voters).map(|n| ballot(&genesis, &record, n)).collect();
    (genesis, tables, ballots)
}

fn ballot(genesis: &Genesis, record: &ProposalRecord, n: u32) -> Ballot {
    let claims = VoteClaims {
        aud: genesis.cluster_id(),
        sub: format!("a{n}"),
        proposal: record.no.to_string(),
        digest: record.frozen.as_ref().unwrap().voting_digest,
        round: 1,
        said: "for".into(),
        confidence: "0.9".into(),
        justification_sha256: None,
        jti: format!("018f-{n:032}"),
        iat: NOW_S.cast_signed(),
        exp: None,
        seq: None,
    };
    Ballot { jws: sign_vote(n, &claims), justification: None }
}

fn cast(ledger: &mut Ledger, tables: &Tables, index: u64, command: Command) -> AppliedEntry {
    let entry = Entry { principal: Principal::Voters, request: None, command };
    let now = LedgerTime(NOW_S * 1_000);
    ledger.apply(tables, LogIndex(index), now, entry).unwrap()
}

fn ledger(criterion: &mut Criterion) {
    let (genesis, tables, ballots) = prepared(VOTERS);
    let mut group = criterion.benchmark_group("ledger");
    group.throughput(Throughput::Elements(u64::from(VOTERS)));
    for batch in [1, BATCH_MAX] {
        group.bench_function(format!("apply/{VOTERS}_votes_in_entries_of_{batch}"), |bencher| {
            bencher.iter_batched(
                || {
                    let ledger = Ledger::load(&tables, &genesis).unwrap();
                    let commands: Vec<_> = ballots.chunks(batch).map(|b| Command::Cast(b.to_vec())).collect();
                    (ledger, commands)
                },
                |(mut ledger, commands)| {
                    for (index, command) in (100..).zip(commands) {
                        black_box(cast(&mut ledger, &tables, index, command));
                    }
                    ledger
                },
                BatchSize::LargeInput,
            );
        });
    }
    group.finish();
}

/// Measures how long it takes to apply the last ballot of a round, which closes the round.
fn closing(criterion: &mut Criterion) {
    const BALLOTS: u32 = 10_000;
    let (genesis, mut tables, ballots) = prepared(BALLOTS);
    let (last, before) = ballots.split_last().unwrap();
    let mut ledger = Ledger::load(&tables, &genesis).unwrap();
    for (index, batch) in (100..).zip(before.chunks(BATCH_MAX)) {
        let applied = cast(&mut ledger, &tables, index, Command::Cast(batch.to_vec()));
        tables.write(applied.changes);
    }
    criterion.bench_function(&format!("ledger/close_{BALLOTS}_ballots"), |bencher| {
        bencher.iter_batched(
            || Ledger::load(&tables, &genesis).unwrap(),
            |mut ledger| {
                let command = Command::Cast(vec![last.clone()]);
                let applied = cast(&mut ledger, &tables, 1_000, command);
                (ledger, applied)
            },
            BatchSize::LargeInput,
        );
    });
}

fn ballots(criterion: &mut Criterion) {
    let (_, _, ballots) = prepared(VOTERS);
    let ballot = &ballots[0];
    let key = secret(1).public();
    let mut group = criterion.benchmark_group("ballot");
    group.bench_function("parse", |bencher| bencher.iter(|| CheckedBallot::parse(black_box(&ballot.jws)).unwrap()));
    let statement = Jws::parse(&ballot.jws, Typ::VOTE, STATEMENT_BYTES_MAX).unwrap();
    group.bench_function("verify", |bencher| bencher.iter(|| black_box(&statement).verify(&key).unwrap()));
    group.finish();
}

const COUNTED: usize = 100_000;
const OPTIONS: u8 = 20;

/// Creates random rankings. Almost all of them differ, so the count cannot save time by grouping equal rankings.
fn rankings(count: usize) -> Vec<Vec<OptionNo>> {
    let mut seed = 1_u64;
    let mut draw = |below: usize| {
        // A linear congruential generator with Knuth's constants. Its high bits are random enough to shuffle options.
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(seed >> 33).unwrap() % below
    };
    let ranking = |_| {
        let mut options: Vec<OptionNo> = (0..OPTIONS).map(OptionNo).collect();
        for last in (1..options.len()).rev() {
            options.swap(last, draw(last + 1));
        }
        options
    };
    (0..count).map(ranking).collect()
}

fn methods(criterion: &mut Criterion) {
    let rankings = rankings(COUNTED);
    let one = Weight { heads: 1, power: 1_000_000_000 };
    let options = usize::from(OPTIONS);
    let approved = || rankings.iter().map(|ranking| (&ranking[..options / 2], one));
    let spent: Vec<Vec<(OptionNo, u32)>> =
        rankings.iter().map(|ranking| ranking.iter().copied().zip(1..=8).collect()).collect();
    let ranks: Vec<Vec<Vec<OptionNo>>> =
        rankings.iter().map(|ranking| ranking.iter().map(|option| vec![*option]).collect()).collect();
    let costs: Vec<u64> = (1..=u64::from(OPTIONS)).map(|cost| cost * 1_000).collect();
    let mut group = criterion.benchmark_group("count_100000");
    group.sample_size(10);
    group.bench_function("approval", |bencher| bencher.iter(|| count::approval(options, approved())));
    group.bench_function("quadratic", |bencher| {
        bencher.iter(|| count::quadratic(options, spent.iter().map(|spent| (&spent[..], 1))))
    });
    group.bench_function("ranked_choice", |bencher| {
        bencher.iter(|| count::runoff(options, rankings.iter().map(|ranking| (&ranking[..], one))))
    });
    group.bench_function("condorcet", |bencher| {
        bencher.iter(|| count::schulze(options, ranks.iter().map(|ranks| (&ranks[..], one))))
    });
    group.bench_function("budget", |bencher| bencher.iter(|| count::shares(&costs, 50_000, approved())));
    // With 20 options, this is close to the limit up to which `budget` is counted with exact fractions.
    group.bench_function("budget_of_10000_exactly", |bencher| {
        bencher.iter(|| count::shares(&costs, 50_000, approved().take(10_000)))
    });
    group.finish();
}

/// Measures the largest elections for several seats.
fn seats(criterion: &mut Criterion) {
    const SEATS: usize = 5;
    let options = usize::from(OPTIONS);
    let one = Weight { heads: 1, power: 1_000_000_000 };
    let random = rankings(ELECTORATE_MAX);
    // With all rotations of each ranking, the options are tied, so the count is repeated as often as it can be.
    let rotated = |ranking: &Vec<OptionNo>, by: u8| -> Vec<_> {
        let rotate = |option: &OptionNo| OptionNo((option.0 + by) % OPTIONS);
        ranking.iter().map(rotate).collect()
    };
    let tied: Vec<_> = (random.iter().take(ELECTORATE_MAX / options))
        .flat_map(|ranking| (0..OPTIONS).map(move |by| rotated(ranking, by)))
        .collect();
    let mut group = criterion.benchmark_group("five_seats_1000000");
    group.sample_size(10);
    for (name, rankings) in [("stv", &random), ("stv_with_ties", &tied)] {
        let ballots = || rankings.iter().map(|ranking| (&ranking[..], one));
        group.bench_function(name, |bencher| bencher.iter(|| count::stv(options, SEATS, ballots())));
    }
    let ballots = || random.iter().map(|ranking| (ranking.chunks(1), one));
    group.bench_function("condorcet", |bencher| bencher.iter(|| count::schulze_seats(options, SEATS, ballots())));
    group.finish();
}

/// Creates a hundred decisions of voters in two parties. Nine of ten voters follow their party.
fn decided(voters: u32) -> Tables {
    const DECISIONS: u64 = 100;
    let (genesis, mut tables, ballots) = prepared(1);
    let mut ledger = Ledger::load(&tables, &genesis).unwrap();
    let applied = cast(&mut ledger, &tables, 100, Command::Cast(ballots));
    tables.write(applied.changes);
    let (_, closing) = query::closings(&tables, None, 1).unwrap().items.remove(0);
    let mut electorate = query::electorate(&tables, closing.proposal).unwrap().unwrap();
    let elector = electorate.electors.remove(0);
    electorate.electors = (1..=voters)
        .map(|n| Elector { agent: AgentNo(n), id: format!("a{n}").parse().unwrap(), ..elector.clone() })
        .collect();
    let core = CoreRecord { agents: voters, ..query::core(&tables).unwrap() };
    let mut changes = vec![core.put(()), electorate.put((ProposalNo(DECISIONS), 0))];
    for no in 1..=DECISIONS {
        let answered = |n: u32| {
            let follows = Digest::of(format!("{no} {n}")).as_bytes()[0] > 25;
            let is_for = follows == n.is_multiple_of(2);
            Answered {
                agent: AgentNo(n),
                number: n.into(),
                choice: Some(if is_for { Choice::For } else { Choice::Against }),
                words: None,
                excluded: false,
                effect: 0,
            }
        };
        let answers = AnswersRecord { answers: (1..=voters).map(answered).collect() };
        let closing = ClosingRecord { proposal: ProposalNo(no), ballots: voters.into(), ..closing.clone() };
        changes.extend([answers.put((ProposalNo(no), 0)), closing.put(Ordinal(no))]);
    }
    tables.write(changes);
    tables
}

/// Measures the comparison of voters. There are more voters than can be compared, so a random sample is drawn.
fn analyses(criterion: &mut Criterion) {
    let draw = PanelCriteria { answers_min: 12, voters_max: VOTERS_MAX, seed: 0 };
    let mut group = criterion.benchmark_group("compare");
    group.sample_size(10);
    for voters in [10_000, 100_000] {
        let tables = decided(voters);
        let history = || unreachable!("ballots are read only if all voters can be compared");
        let panel = || query::panel(&tables, 100, &draw, history).unwrap();
        let two = NonZeroUsize::new(2).unwrap();
        group.bench_function(format!("sample_of_{voters}"), |bencher| bencher.iter(panel));
        group.bench_function(format!("clusters_of_{voters}"), |bencher| {
            bencher.iter(|| panel().agreement().clusters(two, 12))
        });
        group.bench_function(format!("blocs_of_{voters}"), |bencher| {
            bencher.iter(|| panel().blocs(Ratio::per_mille(900), 12).unwrap())
        });
    }
    group.finish();
}

criterion_group!(benches, ledger, closing, ballots, methods, seats, analyses);
criterion_main!(benches);
