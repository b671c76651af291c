//! Random samples of voters, compared with all voters.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use aegis_ledger::analysis::{Ending, PairAgreement, Panel, PanelCriteria, VOTERS_MAX};
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;

use crate::driver::check;
use crate::random_acts::{acts, beginnings, play};

const ALL: PanelCriteria = PanelCriteria { answers_min: 1, voters_max: VOTERS_MAX, seed: 0 };

fn panel(tables: &Tables, draw: &PanelCriteria) -> Panel {
    let history = || query::history(tables, 1_000).map(Arc::new);
    query::panel(tables, 1_000, draw, history).unwrap()
}

/// Returns the agreement of each pair of voters in a panel.
fn pairs(panel: &Panel) -> BTreeMap<[AgentId; 2], PairAgreement> {
    let agreement = panel.agreement();
    let voters = || agreement.voters().iter().cloned();
    let pairs = voters().flat_map(|one| voters().map(move |other| [one.clone(), other]));
    let accords = agreement.rows().iter().flatten().copied();
    pairs.zip(accords).collect()
}

/// Returns true if the last vote on each proposal was also the one that decided it. Otherwise the stored ballots and
/// the stored answers belong to different votes.
fn decisions_are_last(tables: &Tables) -> bool {
    let mut newest = BTreeMap::new();
    let closings = query::closings(tables, None, 1_000).unwrap().items;
    closings.into_iter().all(|(_, closing)| {
        let decides = !closing.followed && Ending::of(closing.outcome).is_some();
        let stands = *newest.entry(closing.proposal).or_insert(decides);
        let proposal = query::proposal(tables, closing.proposal).unwrap().unwrap();
        !decides || (stands && proposal.record.status != Status::Voting)
    })
}

#[test]
fn a_sample_has_the_same_agreement_as_in_the_whole_panel() {
    check(
        || (beginnings(), acts(1..80), 1..4_usize, 0..5_u32),
        |(beginning, acts, voters_max, seed)| {
            let tables = play(beginning, &acts).tables;
            if !decisions_are_last(&tables) {
                return Ok(());
            }
            let all = panel(&tables, &ALL);
            prop_assert_eq!(all.sample, None);
            let all = pairs(&all);
            let draw = PanelCriteria { voters_max, seed, ..ALL };
            let some = panel(&tables, &draw);
            if let Some(sample) = some.sample {
                prop_assert_eq!(sample.voters.pow(2), all.len() as u64);
                prop_assert_eq!(sample.compared, voters_max as u64);
            }
            for (pair, accord) in pairs(&some) {
                prop_assert_eq!(Some(&accord), all.get(&pair), "{:?}", pair);
            }
            Ok(())
        },
    );
}

#[test]
fn all_voters_have_the_same_chance_to_be_selected() {
    const VOTERS: u32 = 20;
    const SEEDS: u32 = 400;
    let mut world = World::with_agents(VOTERS);
    let no = world.propose();
    world.approve(no, 1..=VOTERS);
    let drawn = |voters_max, seed| {
        let draw = PanelCriteria { voters_max, seed, ..ALL };
        let voters = panel(&world.tables, &draw).agreement().voters().to_vec();
        BTreeSet::from_iter(voters)
    };
    let mut times: BTreeMap<AgentId, u32> = BTreeMap::new();
    for seed in 0..SEEDS {
        let five = drawn(5, seed);
        assert_eq!((five.len(), &five), (5, &drawn(5, seed)));
        assert!(drawn(3, seed).is_subset(&five));
        for voter in five {
            *times.entry(voter).or_default() += 1;
        }
    }
    // Each voter is selected with a probability of a quarter, which is 100 times in 400 samples. Four standard
    // deviations are 35.
    assert_eq!(times.len(), VOTERS as usize);
    assert!(times.values().all(|times| (65..=135).contains(times)), "{times:?}");
}
