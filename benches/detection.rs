//! Plants dishonest voters among the U.S. House, lets all vote in a ledger, and prints how well they are found.
//!
//! A voter is accused if the ledger has evidence against it, or if the analysis of newcomers names it.

#![allow(clippy::unwrap_used, clippy::print_stdout)]

use std::collections::BTreeSet;
use std::ops::Range;

use aegis_advice::NewcomerCriteria;
use aegis_ledger::{AgentId, Choice, Command, Principal, query};
use aegis_testkit::house::{self, Accusations, BILLS, Conduct, HouseVoter, Joining};
use aegis_testkit::{START_MS, World, id, unattested};

/// The numbers of honest voters, with their seeds. The analysis was tuned on seeds below 1,000.
const RUNS: [(usize, Range<u64>); 4] =
    [(10, 1_000..1_040), (30, 1_000..1_020), (100, 1_000..1_008), (435, 1_000..1_004)];

fn accused(voters: &[HouseVoter], equivocate: bool) -> BTreeSet<AgentId> {
    let mut world = World::new().and_equal_seqs();
    let mut voters = Vec::from_iter((1..).zip(voters));
    voters.sort_by_key(|(_, voter)| voter.day);
    for (number, voter) in &voters {
        world.now = START_MS + voter.day * 86_400_000;
        world.register(vec![unattested(*number)]).remove(0).unwrap();
    }
    let mut accused = BTreeSet::new();
    for bill in 0..BILLS {
        let no = world.propose();
        let mut ballots = Vec::new();
        // The planted voters go first, since the last ballot closes the vote.
        voters.sort_by_key(|(_, voter)| !voter.is_planted);
        for (number, voter) in &voters {
            let (choice, other) = match voter.answers[bill] {
                Some(true) => (Choice::For, Choice::Against),
                Some(false) => (Choice::Against, Choice::For),
                None => (Choice::Abstain, Choice::For),
            };
            let signs_twice = equivocate && voter.is_planted && *number as usize % BILLS == bill;
            for choice in [choice].into_iter().chain(signs_twice.then_some(other)) {
                ballots.push(world.sign(*number, &world.vote(*number, no, choice)));
            }
        }
        for batch in ballots.chunks(256) {
            world.run(Principal::Voters, Command::Cast(batch.to_vec())).unwrap();
        }
        let evidence = query::evidence(&world.tables, no, None, 1_000).unwrap();
        accused.extend(evidence.items.into_iter().map(|(agent, _)| agent));
    }
    let found = aegis_advice::newcomers(&world.tables, BILLS, &NewcomerCriteria::default()).unwrap();
    assert_eq!((found.analysed, found.complete), (BILLS as u64, true));
    accused.extend(found.groups.into_iter().flat_map(|group| group.agents));
    accused
}

fn print_row(name: &str, equivocate: bool, draw: impl Fn(usize, u64) -> Vec<HouseVoter>) {
    let mut columns = [Accusations::default(); RUNS.len() + 1];
    for (column, (size, seeds)) in RUNS.into_iter().enumerate() {
        for voters in seeds.map(|seed| draw(size, seed)) {
            let accused = accused(&voters, equivocate);
            for (number, voter) in (1..).zip(&voters) {
                for column in [column, RUNS.len()] {
                    columns[column].add(voter, accused.contains(&id(number)));
                }
            }
        }
    }
    let percent =
        |share: Option<f64>, digits: usize| share.map_or("–".to_owned(), |it| format!("{:.digits$}", 100.0 * it));
    let cells = columns.map(|it| {
        let precision = it.recall().and(it.precision());
        [percent(precision, 0), percent(it.recall(), 0), percent(it.false_positives(), 1)].join(" / ")
    });
    println!("| {name} | {} |", cells.join(" | "));
}

fn main() {
    println!("Precision / recall / false positives, in per cent.\n");
    let sizes = RUNS.map(|(size, _)| format!("among {size}")).join(" | ");
    println!("| planted voters | {sizes} | all runs |\n| --- |{}", " ---: |".repeat(RUNS.len() + 1));
    let plant = |name: &str, conduct| {
        print_row(name, conduct == Conduct::Equivocate, |size, seed| house::planted(size, conduct, seed));
    };
    plant("equivocate", Conduct::Equivocate);
    for noise in [0, 5, 10, 15, 25] {
        plant(&format!("copy one another, {noise} % noise"), Conduct::Copy(noise));
    }
    for noise in [0, 5, 15] {
        plant(&format!("copy a real member, {noise} % noise"), Conduct::CopyMember(noise));
    }
    plant("join one by one, 10 % noise", Conduct::JoinOneByOne(10));
    plant("always agree", Conduct::AlwaysAgree);
    plant("answer at random", Conduct::AnswerAtRandom);
    for (name, joining) in [
        ("none; a quarter joins later", Joining::QuarterLater),
        ("none; all join one by one", Joining::OneByOne),
        ("none; the Republicans join later", Joining::RepublicansLater),
        ("none; the Democrats join later", Joining::DemocratsLater),
    ] {
        print_row(name, false, |size, seed| house::honest(size, joining, seed));
    }
}
