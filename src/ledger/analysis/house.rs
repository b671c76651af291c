//! Tests the analysis with votes of the U.S. House of Representatives of 1984. The analysis does not see the party of
//! each member, so its groups can be compared with the parties.
//!
//! The expected groups and blocs were also computed by a separate program that shares no code with this crate and uses
//! exact fractions.

use std::collections::BTreeMap;
use std::num::NonZeroUsize;

use super::fixture::{everyone, history, voter};
use super::{Agreement, History};
use crate::types::{AgentId, Ratio};

const VOTES: &str = include_str!("../../../tests/data/house-votes-84.csv");

fn members() -> impl Iterator<Item = (&'static str, String)> {
    VOTES.lines().map(|line| {
        let (party, votes) = line.split_once(',').unwrap();
        (party, votes.replace(',', ""))
    })
}

fn house() -> History {
    history(&members().map(|(_, votes)| votes).collect::<Vec<_>>())
}

fn agreement() -> Agreement {
    let house = house();
    everyone(&house).agreement()
}

#[test]
fn nine_in_ten_members_are_grouped_with_their_party() {
    let parties: BTreeMap<AgentId, &str> = (0..).map(voter).zip(members().map(|(party, _)| party)).collect();
    let clusters = agreement().clusters(NonZeroUsize::new(2).unwrap(), 12);
    let found: Vec<_> = clusters
        .groups
        .iter()
        .map(|group| {
            let of = |party| group.iter().filter(|id| parties[*id] == party).count();
            (of("democrat"), of("republican"))
        })
        .collect();
    // 221 + 156 of 421 members are in the group with most members of their party.
    assert_eq!(found, [(221, 6), (38, 156)]);
    assert_eq!(clusters.left_out.len(), 14);
}

#[test]
fn the_blocs_are_few_enough_to_list() {
    let blocs = agreement().blocs(Ratio::per_mille(900), 12).unwrap();
    assert_eq!((blocs.len(), blocs[0].len()), (403, 28));
}

#[test]
fn all_bills_but_one_divided_the_house() {
    // The bill on exports to South Africa had only 62 of 331 votes against it, which is less than a fifth.
    let conflicts = house().conflicts(Ratio::new(1, 5).unwrap());
    assert_eq!((conflicts.divided, conflicts.decisions), (15, 16));
}
