//! A naive count that follows the rules elector by elector.

use std::collections::BTreeMap;

use aegis_ledger::*;
use aegis_testkit::World;

/// The greatest number of delegations between an elector and the ballot that counts for it.
const HOPS: usize = 16;

/// Returns the ballot that counts for each voter in a proposal's present round: the last one, or at level 1 the one
/// with the highest `seq`.
pub fn counting_ballots(world: &World, record: &ProposalRecord) -> BTreeMap<AgentId, BallotRecord> {
    let earlier = Some(record.earlier_ballots);
    let ballots = query::ballots(&world.tables, record.no, earlier, 1_000).unwrap();
    let mut counting: BTreeMap<AgentId, BallotRecord> = BTreeMap::new();
    for (_, ballot) in ballots.items {
        if let Some(before) = counting.get(&ballot.voter) {
            let frozen = record.frozen.as_ref().unwrap();
            assert!(frozen.policy.vote_change, "a voter has two ballots although votes are final");
            if !frozen.last_counts() {
                assert_ne!(before.seq, ballot.seq);
                if before.seq > ballot.seq {
                    continue;
                }
            }
        }
        counting.insert(ballot.voter.clone(), ballot);
    }
    counting
}

/// Returns the tally of a proposal's present or last round.
pub fn tally(world: &World, record: &ProposalRecord) -> Tally {
    let mut tally = Tally::default();
    let Some(frozen) = &record.frozen else {
        return tally;
    };
    let electors = query::electorate(&world.tables, record.no).unwrap().unwrap().electors;
    let ballots = counting_ballots(world, record);
    let evidence = query::round_evidence(&world.tables, record.no).unwrap();
    let against = |agent: &AgentId, tells: fn(&EvidenceRecord) -> bool| {
        let mut pieces = evidence.iter().filter(|(against, _)| against == agent);
        pieces.any(|(_, piece)| tells(piece))
    };
    tally.cast = ballots.len() as u64;
    let flagged = |agent: &&AgentId| against(agent, |piece| !piece.kind.is_for_review());
    tally.flagged = ballots.keys().filter(flagged).count() as u64;
    for elector in &electors {
        let mut way = vec![elector];
        while !ballots.contains_key(&way[way.len() - 1].id)
            && way.len() <= HOPS
            && let Some(next) = way[way.len() - 1].delegate
        {
            way.push(&electors[next as usize]);
        }
        let caster = way[way.len() - 1];
        let Some(ballot) = ballots.get(&caster.id) else {
            continue;
        };
        tally.delegated += u64::from(way.len() > 1);
        let side = ballot.marks.side();
        if against(&caster.id, |piece| piece.excludes) {
            tally.excluded[usize::from(side == Some(Choice::Abstain))] += 1;
            continue;
        }
        let power = match &ballot.marks {
            Marks::Credits(_, spent) => {
                let share = u64::from(*spent) * u64::from(elector.credits);
                let own = u128::from(share / u64::from(caster.credits));
                (own * 1_000_000_000_000_000_000).isqrt()
            }
            _ if frozen.method == Method::ConfidenceWeighted => {
                let product = u128::from(elector.power.0) * u128::from(ballot.confidence.0);
                product / 1_000_000_000
            }
            _ => u128::from(elector.power.0),
        };
        match side {
            Some(side) => {
                let index = Choice::ALL.iter().position(|one| *one == side).unwrap();
                tally.heads[index] += 1;
                tally.power[index] += power;
            }
            None => {
                tally.options.heads += 1;
                tally.options.power += power;
            }
        }
        let trusted = frozen.policy.trusted.contains(&elector.id);
        tally.trusted_for += u64::from(trusted && side == Some(Choice::For));
    }
    tally
}
