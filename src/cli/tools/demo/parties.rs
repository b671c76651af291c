//! Shows that the votes alone reveal the voters' parties, which the cluster does not know.

use std::collections::BTreeMap;

use aegis_answers::analysis::{ComparedVoters, VoterClusters};
use aegis_client::Client;

use super::members::HouseVoter;
use super::roll_calls::{BILLS, RollCalls};
use crate::extensions::analysis;
use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};

/// Only members who voted for or against at least 12 bills are compared.
const MEMBERS: ComparedVoters = ComparedVoters { proposals: BILLS.len(), min_answers: 12, voters: None, seed: None };

/// Divides the members into two groups by their votes alone, and compares the groups with the parties.
pub(super) async fn show(
    console: &mut Console,
    client: &Client,
    voters: &[HouseVoter],
    calls: &RollCalls,
) -> Result<(), Failure> {
    let found = client.voter_clusters(MEMBERS, 2).await?;
    let picture = analysis::picture(client, MEMBERS, &found).await?;
    let parties = voters.iter().zip(&calls.members);
    let parties: BTreeMap<&str, &str> =
        parties.map(|(voter, member)| (voter.id.as_str(), member.party.as_str())).collect();
    let (with, all) = with_their_party(&found, &parties);
    console.line(format_args!(
        "\nWho agrees with whom: {all} members in two groups, found by their votes alone:\n\n{picture}\n\n\
         {with} of {all} are in the same group as most of their party"
    ));
    // This check is weak, since other roll calls may have more than two parties.
    if all > 0 && with.saturating_mul(2) < all {
        return Err(Failure::say(Exit::Negative, "the groups do not match the parties"));
    }
    Ok(())
}

/// Returns how many members are in the same group as most of their party, and how many members there are.
fn with_their_party(found: &VoterClusters, parties: &BTreeMap<&str, &str>) -> (usize, usize) {
    let mut counts: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for group in &found.clusters {
        let mut here: BTreeMap<&str, usize> = BTreeMap::new();
        for party in group.iter().filter_map(|id| parties.get(id.as_str())) {
            *here.entry(party).or_default() += 1;
        }
        for (party, count) in here {
            counts.entry(party).or_default().push(count);
        }
    }
    let with = counts.values().filter_map(|counts| counts.iter().max()).sum();
    (with, found.clusters.iter().map(Vec::len).sum())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_partys_group_is_the_one_with_most_of_its_members() {
        let group = |ids: &[&str]| ids.iter().map(|id| id.parse().unwrap()).collect();
        let found = VoterClusters {
            clusters: vec![group(&["a", "b", "c", "x"]), group(&["d", "y"])],
            left_out: group(&["z"]),
            sample: None,
        };
        let parties =
            [("a", "one"), ("b", "one"), ("c", "one"), ("d", "one"), ("x", "two"), ("y", "two"), ("z", "two")];
        assert_eq!(with_their_party(&found, &BTreeMap::from(parties)), (4, 6));
    }
}
